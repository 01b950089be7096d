---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The verbs.
- name: End the drain, or exempt the masters from the failback
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: mark_instances.yml
  when: "'mark_before' in __cluster_plan.phases"

- name: Save the valid passwords, or delete the former password
  steadfast.ha.node_files:
    files:
      - path: ["{{ __cluster_steps.rotation.path }}"]
        content: "{{ __cluster_steps.rotation.content }}"
        is_base64: true
        mode: "0600"
  diff: false
  when: "'rotation' in __cluster_steps"

- name: Hand masters over, restart the instances, or load the new secrets
  ansible.builtin.include_tasks: change.yml
  when: "'backup' not in __cluster_plan.phases and 'copy_keys' not in __cluster_plan.phases"

- name: Keep the replicas of the drained node from taking over
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: mark_instances.yml
  when: "'mark_after' in __cluster_plan.phases"

- name: Take a snapshot of each master, and fetch the backup
  ansible.builtin.include_tasks: fetch_snapshots.yml
  when: "'backup' in __cluster_steps"

- name: Read all snapshots of a backup, and copy keys
  ansible.builtin.include_tasks: copy_snapshots.yml
  when: "'copy_keys' in __cluster_steps"
