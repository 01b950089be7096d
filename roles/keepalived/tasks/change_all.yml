---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the lock
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_lock.yml"

# In the plan: reload, all at once.
- name: Reload on all nodes at the same moment
  ansible.builtin.include_tasks: synchronized_reload.yml
  when: "'reload_together' in __cluster_steps"

- name: Write the configuration
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/write.yml"

- name: Let keepalived load the new configuration
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/load.yml"
