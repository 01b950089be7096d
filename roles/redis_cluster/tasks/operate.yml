---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The verbs.
- name: End the drain, or exempt the masters from the failback
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: mark_instances.yml
  when: __cluster_verb in ['undrain', 'move'] and __cluster_plan.turns | length > 0

- name: Hand masters over
  ansible.builtin.include_tasks: change_topology.yml
  when: __cluster_verb in ['drain', 'undrain', 'move'] and __cluster_plan.details.changes_topology

- name: Keep the replicas of the drained node from taking over
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: mark_instances.yml
  when: __cluster_verb == 'drain' and __cluster_plan.turns | length > 0

- name: Save the passwords that are valid until ha_revoke
  steadfast.ha.node_files:
    files:
      - path: ["{{ redis_cluster_config_dir }}/rotation"]
        content: "{{ (__cluster_values.by_host[inventory_hostname].rotation + ['']) | join('\n') | b64encode }}"
        is_base64: true
        mode: "0600"
  diff: false
  when: __cluster_plan.details.writes_rotation | default(false)

- name: Restart the instances, or load the new secrets
  ansible.builtin.include_tasks: change.yml
  when: __cluster_verb in ['restart', 'rotate']

- name: Fetch a backup
  ansible.builtin.include_tasks: fetch_snapshots.yml
  when: __cluster_verb == 'backup'

- name: Restore a backup
  ansible.builtin.include_tasks: copy_snapshots.yml
  when: __cluster_verb == 'restore'
