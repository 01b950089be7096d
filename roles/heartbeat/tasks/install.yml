---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# heartbeat itself needs no package.
- name: Test the new files again
  ansible.builtin.include_tasks: ../../cluster/tasks/retest.yml
  when: __cluster_plan.retests_after_packages

- name: Install the user, the support files and the tools
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/support_files.yml"
