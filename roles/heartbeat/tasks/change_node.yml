---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Hand the groups over, if a running daemon has to restart
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/hand_over.yml"

- name: Write the daemon and its files
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/write.yml"

- name: Let heartbeat load them
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/load.yml"

# The new files may have removed the cause. If not, the service fails again.
- name: Clear the failures of groups on this node
  steadfast.ha.heartbeat_step:
    step: hbctl
    config:
      argv: ["{{ __heartbeat_config.python }}", "{{ __heartbeat_config.zipapp_path }}", cleanup]
  when: "'clear_failures' in __cluster_steps"
