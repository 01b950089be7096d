---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A turn has one of these. For a running Tomcat they come in this order.
- name: Wait until the other Tomcats have the sessions
  ansible.builtin.include_tasks: wait_members.yml
  when: "'wait_members' in __cluster_steps"

# In the plan: drain, restart; let its users finish; send its users to the others.
- name: Drain the Tomcat at the balancers
  ansible.builtin.include_tasks: drain.yml
  when: "'drain' in __cluster_steps"

- name: Save which hosts are drained
  ansible.builtin.include_tasks: drain_node.yml
  when: "'save_drained' in __cluster_steps"

# In the plan: start, reload or restart Apache; activate workers; update workers.
- name: Load new files into Apache
  ansible.builtin.include_tasks: load_apache.yml
  when: "'load_apache' in __cluster_steps"

# In the plan: start; drain, restart; restart, all at once; write files, leave stopped.
- name: Start or restart the Tomcat
  ansible.builtin.include_tasks: restart.yml
  when: "'restart' in __cluster_steps or 'activate' in __cluster_steps"

# In the plan: drain, stop; stop; remove its secrets.
- name: Stop a Tomcat that has left
  ansible.builtin.include_tasks: remove_instances.yml
  when: "'remove' in __cluster_steps"

- name: Restart Apache gracefully
  ansible.builtin.include_tasks: reload_apache.yml
  when: "'reload_apache' in __cluster_steps"
