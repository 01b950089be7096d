---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# After the packages of a system. Only the installed program can test its files. That can still refuse, or add steps.
- name: Test the new files with the installed packages
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/plan.yml"
  vars:
    cluster_done: packages
