---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The parts that `make test` leaves out. Each part restores the cluster at its end.

- name: Try invalid variables
  ansible.builtin.import_playbook: refusals.yml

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

- name: Watch a change of settings
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: settings}

- name: Change a setting that needs no restart
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars:
    redis_cluster_config: {lfu-log-factor: 20}

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: settings
    watch_title: A change of settings without a restart
    watch_text: CONFIG SET on one machine after the other
    watch_budgets: "{{ scenario_planned }}"

- name: Add a user by hand, and record the masters
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Add a user, and set a directive that the role does not write
      ansible.builtin.shell:
        cmd: set -o pipefail; printf 'acl setuser night off\nconfig set slowlog-max-len 77\n' | {{ scenario_local_cli }}
        executable: /bin/bash
      changed_when: true

    - name: Read the user, the directive and the role
      ansible.builtin.shell: &read_by_hand
        executable: /bin/bash
        cmd: >-
          set -o pipefail;
          printf 'acl users\nconfig get slowlog-max-len\ninfo replication\n' | {{ scenario_local_cli }} | grep -E '^(night|77|role:)'
      register: scenario_by_hand
      changed_when: false

- name: Watch a rolling restart
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: restart}

- name: Make a change that needs a restart
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars:
    redis_cluster_config: {lfu-log-factor: 20}
    redis_cluster_unit_extra: Environment=STEADFAST_SCENARIO=changed

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: restart
    watch_title: A rolling restart
    watch_text: Replicas restarted, then each master after a replica took over
    watch_budgets: "{{ scenario_planned }}"

- name: Check that the restart has kept the manual changes
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Read the user, the directive and the role again
      ansible.builtin.shell: *read_by_hand
      register: scenario_after_restart
      changed_when: false
      failed_when: scenario_after_restart.stdout != scenario_by_hand.stdout or scenario_by_hand.stdout_lines | length != 3

- name: Watch the cluster grow and shrink
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: reshape}

- name: Grow to four shards
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars:
    scenario_is_grown: true
    redis_cluster_allow_data_move: true
    redis_cluster_config: {lfu-log-factor: 20}
    redis_cluster_unit_extra: Environment=STEADFAST_SCENARIO=changed

- name: Shrink without consent
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Expect a refusal
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        step: {refusal: "7002 is a member but is not declared.*redis_cluster_allow_data_move"}

# One instance leaves by name. The other one is only missing from the inventory.
- name: Shrink to three again
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars:
    redis_cluster_instances: "{{ [{'port': 7000}, {'port': 7001}] + ([{'port': 7002}] if inventory_hostname == 'node1' else []) }}"
    redis_cluster_leaving: ["node1:7002"]
    redis_cluster_allow_data_move: true
    redis_cluster_config: {lfu-log-factor: 20}
    redis_cluster_unit_extra: Environment=STEADFAST_SCENARIO=changed

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: reshape
    watch_title: From three shards to four and back
    watch_text: Slots moved under load, twice
    watch_budgets: "{{ scenario_planned }}"

- name: Stop everything and start it again
  ansible.builtin.import_playbook: outage.yml

- name: Repair a half-built cluster
  ansible.builtin.import_playbook: halfbuilt.yml

- name: Restore the settings
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster

- name: Leave an instance stopped that was stopped by hand
  ansible.builtin.import_playbook: by_hand.yml

- name: Replace a lost machine
  ansible.builtin.import_playbook: replace.yml

- name: Change the password while it is used
  ansible.builtin.import_playbook: rotation.yml

- name: Restore a backup, and change to TLS
  ansible.builtin.import_playbook: tls.yml

- name: Rename and disable commands
  ansible.builtin.import_playbook: renamed.yml

- name: Change to Valkey, and back
  ansible.builtin.import_playbook: valkey.yml
  when: lab_release == 'bookworm'

- name: Remove the AOF of a master that systemd starts again
  ansible.builtin.import_playbook: emptied.yml

- name: Damage the AOF of a master
  ansible.builtin.import_playbook: damaged.yml

- name: Repair outages
  ansible.builtin.import_playbook: repairs.yml

- name: Run the game day
  ansible.builtin.import_playbook: ../lab/gameday.yml

# After the game day, the masters are not spread evenly.
- name: Spread the masters once more
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_spread
