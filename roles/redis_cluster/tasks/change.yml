---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A first run writes the password and the files, starts the instances, and forms the cluster. The other tasks are for a cluster that exists.
- name: Check the lock
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_lock.yml"

- name: Take snapshots before an upgrade or a switch of TLS
  ansible.builtin.include_tasks: snapshot.yml
  when: __cluster_plan.details.snapshots is defined

# Before any instance gets it: a password that this run has generated must survive an interruption.
- name: Write the password file
  steadfast.ha.node_files:
    files:
      - path: ["{{ __redis_cluster_config.password_file }}"]
        content: "{{ __redis_cluster_config.passwords[0] }}\n"
        mode: "0600"
  diff: false
  when: __cluster_plan.details.writes_password

- name: Switch TLS in all instances at once
  steadfast.ha.redis_cluster_step:
    step: switch_tls
    config: "{{ __redis_cluster_config }}"
    tls_switches: "{{ __cluster_plan.details.tls_switches }}"
    ports: ["{{ __cluster_plan.details.tls_port }}"]
  when: __cluster_plan.details.tls_switches is defined and inventory_hostname == __cluster_plan.details.tls_host

- name: Back up the data that instances would lose when they start
  steadfast.ha.redis_cluster_step:
    step: copy_data
    config: "{{ __redis_cluster_config }}"
    ports: "{{ __cluster_plan.details.backed_up[inventory_hostname] }}"
    rollback_dir: "{{ __cluster_values.by_host[inventory_hostname].rollback_dir }}-discarded"
  when: __cluster_plan.details.copies_data

- name: Write the files, start the new instances, and reload the others
  steadfast.ha.redis_cluster_step:
    step: apply
    config: "{{ __redis_cluster_config }}"
    actions: "{{ __cluster_plan.details.actions[inventory_hostname] }}"
    preparations: "{{ __cluster_plan.details.preparations[inventory_hostname] }}"
  when: __cluster_plan.details.applies

- name: Promote the replicas that have better data than their master
  ansible.builtin.include_tasks: take_over.yml
  when: __cluster_plan.details.promotes

- name: Form the cluster, or change its masters, replicas and slots
  ansible.builtin.include_tasks: change_topology.yml
  when: __cluster_plan.details.changes_topology

- name: Restart one instance at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: restart_instance.yml
  when: __cluster_plan.turns | length > 0

- name: Stop the instances that have left the cluster
  ansible.builtin.include_tasks: retire.yml
  when: __cluster_plan.details.retires

- name: Spread the masters over the machines
  module_defaults:
    group/steadfast.ha.redis_cluster: "{{ __redis_cluster_connection }}"
  steadfast.ha.redis_cluster:
    state: spread
    targets: "{{ __cluster_plan.details.new }}"
  when:
    - __cluster_plan.details.spreads
    - __redis_cluster_config.is_coordinator

- name: Finish the change of the firewall
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/close_firewall.yml"
