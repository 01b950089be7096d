---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# One turn of the way back. The cluster is in maintenance mode.
- name: Restart the daemons of this node, and leave the resources running
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/restore.yml"

- name: Wait until the node has joined again
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/wait_healthy.yml"
