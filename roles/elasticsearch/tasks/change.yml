---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the lock
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_lock.yml"

- name: Find out whether writes work before the change
  ansible.builtin.include_tasks: note_writes.yml
  when: "'note_writes' in __cluster_steps"

- name: Stage the new files, and test them beside the running nodes
  ansible.builtin.include_tasks: ../../cluster/tasks/together.yml
  vars:
    cluster_together_file: stage_node.yml
    cluster_hosts: "{{ __cluster_plan.steps | dict2items | selectattr('value.stage', 'defined') | map(attribute='key') | list }}"
    cluster_note: "{{ __cluster_plan.changes_so_far }}"
  when: "'stage' in __cluster_plan.phases"

# In the plan: start; restart; restart, all at once; write files, leave stopped.
- name: Start or restart several nodes at once
  ansible.builtin.include_tasks: all_at_once.yml
  when: "'at_once' in __cluster_plan.phases"

# In the plan: allow allocation; assign shards again; and with each of the rows above that starts a node.
- name: Allow shard allocation
  ansible.builtin.include_tasks: allow_allocation.yml
  when: "'allow_allocation' in __cluster_steps"

# In the plan: restart; become the master.
- name: Change one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: change_node.yml
  when: "'limit_allocation' in __cluster_plan.phases"

# In the plan: finish; write.
- name: Clean up, and write the declared objects
  ansible.builtin.include_tasks: finish.yml
  when: "'clean_up' in __cluster_plan.phases or 'objects' in __cluster_plan.phases"

- name: Check that the new nodes can write snapshots
  steadfast.ha.elasticsearch_step:
    config: "{{ __elasticsearch_config }}"
    step: repositories
  changed_when: false
  when: "'check_repositories' in __cluster_steps"

- name: Watch the change before the steps that cannot be undone
  ansible.builtin.include_tasks: ../../cluster/tasks/watch.yml
  vars:
    cluster_watched: watch_first
  when: "'watch_first' in __cluster_plan.phases"

# In the plan: revoke passwords; set passwords.
- name: Replace passwords, and remove users
  steadfast.ha.elasticsearch_step:
    config: "{{ __elasticsearch_config }}"
    step: revoke
  when: "'revoke' in __cluster_steps"

# In the plan: move its shards away, and stop; leave stopped, also at boot; remove its secrets.
- name: Remove the nodes that leave
  ansible.builtin.include_tasks: remove_nodes.yml
  when: "'move_shards' in __cluster_plan.phases"

- name: Finish the change of the firewall
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/close_firewall.yml"
