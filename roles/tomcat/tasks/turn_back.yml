---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A turn has one of these. The rolling change stops the way back with the reason of a failure.
- name: Wait until the other Tomcats have the sessions
  ansible.builtin.include_tasks: wait_members.yml
  when: "'wait_members' in __cluster_steps"

- name: Drain the Tomcat at the balancers
  ansible.builtin.include_tasks: drain.yml
  when: "'drain' in __cluster_steps"

# In the plan: stop Apache, and restore files.
- name: Stop an Apache that did not run before
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/restore.yml"

- name: Give the Tomcat its former files, and start it if it ran before
  ansible.builtin.include_tasks: restore_instances.yml
  when: "'restore_instances' in __cluster_steps"

- name: Give Apache its former files, and activate its workers
  ansible.builtin.include_tasks: restore_apache.yml
  when: "'restore_apache' in __cluster_steps"
