---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs the drills, and runs the playbook again.

- name: Run the drills
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster

- name: Refuse a wrong template
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Expect a refusal
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        redis_cluster_config_template: wrong-redis.conf.j2
        step: {refusal: "node1: 7005.conf:2 .rendered from wrong-redis.conf.j2.: dir has another value"}

- name: Add a standalone instance
  ansible.builtin.import_playbook: standalone.yml
