---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Write the test keys
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: write}

- name: Watch the cluster grow and shrink
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: reshape}

- name: Grow to four shards
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars:
    scenario_is_grown: true
    # One of the three machines then has two of the four masters.
    ha_accept: [data-move, "masters-on-one-machine:4-masters"]

- name: Shrink without consent
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Expect a refusal
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        step: {refusal: "7002 is a member but is not declared.*member-removal"}

# One instance leaves by name. The other one is only missing from the inventory.
- name: Shrink to three again
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars:
    redis_cluster_instances: "{{ [{'port': 7000}, {'port': 7001}] + ([{'port': 7002}] if inventory_hostname == 'node1' else []) }}"
    redis_cluster_leaving: ["node1:7002"]
    ha_accept: [data-move, member-removal]

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: reshape
    watch_title: From three shards to four and back
    watch_text: Slots moved under load, twice
    watch_budgets: "{{ scenario_planned }}"

- name: Read the test keys
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: read}
