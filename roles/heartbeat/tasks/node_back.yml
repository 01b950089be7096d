---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Restore the files, and stop or restart the daemon
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/restore.yml"

- name: Let the daemon reload them
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/load.yml"

- name: Clear the failures of groups that the change has caused
  steadfast.ha.heartbeat_step:
    step: hbctl
    config:
      argv: ["{{ __cluster_steps.clear_failures.python }}", "{{ __cluster_steps.clear_failures.zipapp_path }}", cleanup]
  when: "'clear_failures' in __cluster_steps"
