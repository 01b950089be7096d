---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Read the state of the node
  steadfast.ha.cluster_state:
    system: keepalived
  register: __keepalived_state

- name: Check the variables
  steadfast.ha.cluster_request:
    system: keepalived
    files: "{{ __keepalived_files }}"
  register: __keepalived_request

- name: Draft the configuration of every node
  steadfast.ha.cluster_plan:
    system: keepalived
    step: draft
  register: __keepalived_draft
  run_once: true

- name: Compare the nodes with their drafts, and plan the change
  ansible.builtin.import_tasks: plan.yml

# In check mode the plan has no tasks, unless it refuses: each node that would change has said so above.
- name: Carry out the plan
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    rolespec_validate: false
  vars:
    cluster_system: keepalived
  when: __keepalived_plan.tasks | length > 0
