---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Read the state of the node
  steadfast.ha.cluster_state:
    system: heartbeat
    absent: "{{ heartbeat_absent_members }}"
  register: __heartbeat_state

- name: Check the variables
  steadfast.ha.cluster_request:
    system: heartbeat
    files: "{{ __heartbeat_files }}"
    programs: "{{ heartbeat_notify_hooks | selectattr('src', 'defined') | map(attribute='src') | list }}"
    reads: ["{{ heartbeat_config_dir }}/{{ 'ha.cf' if heartbeat_keep_config | bool or heartbeat_migration else 'authkeys' }}"]
  register: __heartbeat_request

- name: Draft the configuration of every node
  steadfast.ha.cluster_plan:
    system: heartbeat
    step: draft
  register: __heartbeat_draft
  run_once: true

- name: Compare the node with its draft
  steadfast.ha.heartbeat_trial:
    authkeys: "{{ __heartbeat_mine.authkeys }}"
    secret_ha_cf: "{{ __heartbeat_mine.secret_ha_cf }}"
    secrets: "{{ __heartbeat_mine.secrets }}"
    draft: "{{ __heartbeat_mine.draft }}"
  register: __heartbeat_trial
  when: __heartbeat_draft.tasks | length == 0

- name: Plan the change of the cluster
  steadfast.ha.cluster_plan:
    system: heartbeat
  register: __heartbeat_plan
  run_once: true

# In check mode the plan has no tasks, unless it refuses: each node that would change has said so above.
- name: Carry out the plan
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    rolespec_validate: false
  vars:
    cluster_system: heartbeat
  when: __heartbeat_plan.tasks | length > 0
