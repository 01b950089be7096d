---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Restore the files, and stop or restart the daemon
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/restore.yml"

- name: Let the daemon reload them
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/load.yml"
