---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Watch planned failovers
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: failover}

- name: Move masters to node2
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_move
  vars: {ha_node: node2}

# The loss of that machine would stop the cluster.
- name: Check that verify reports a machine with most masters
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Expect a refusal
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        redis_cluster_settle_timeout: 5
        step: {tasks_from: verify, refusal: "node2 holds 2 of 3 masters"}

- name: Spread the masters again
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_spread

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: failover
    watch_title: Planned failovers
    watch_text: Masters handed over and back
    watch_budgets: "{{ scenario_planned }}"
