---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A turn is of one kind. For a running Tomcat they come in this order.
- name: Wait until the other Tomcats have the sessions
  ansible.builtin.include_tasks: wait_members.yml
  when: cluster_turn_kind == 'copies'

- name: Drain the Tomcat at the balancers
  ansible.builtin.include_tasks: drain.yml
  when: cluster_turn_kind == 'drain'

- name: Load new files into Apache
  ansible.builtin.include_tasks: load_apache.yml
  when: cluster_turn_kind == 'balancer'

- name: Start or restart the Tomcat
  ansible.builtin.include_tasks: restart.yml
  when: cluster_turn_kind == 'instance'

- name: Stop a Tomcat that has left
  ansible.builtin.include_tasks: remove_instances.yml
  when: cluster_turn_kind == 'removal'

- name: Restart Apache gracefully
  ansible.builtin.include_tasks: reload_apache.yml
  when: cluster_turn_kind == 'graceful'
