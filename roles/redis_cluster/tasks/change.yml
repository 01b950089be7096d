---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A first run writes the password and the files, starts the instances, and forms the cluster. The other tasks are for a cluster that exists.
- name: Check the lock
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_lock.yml"

- name: Try the settings that need no restart, on one shard first
  ansible.builtin.include_tasks: trial.yml
  when: "'try_replicas' in __cluster_plan.phases or 'try_master' in __cluster_plan.phases"

- name: Take snapshots before an upgrade or a switch of TLS
  ansible.builtin.include_tasks: snapshot.yml
  when: "'snapshot' in __cluster_steps"

# Before any instance gets it: a password that this run has generated must survive an interruption.
- name: Write the password file
  steadfast.ha.node_files:
    files:
      - path: ["{{ __redis_cluster_config.password_file }}"]
        content: "{{ __redis_cluster_config.passwords[0] }}\n"
        mode: "0600"
  diff: false
  when: "'password' in __cluster_steps"

- name: Switch TLS, all at once
  steadfast.ha.redis_cluster_step:
    step: switch_tls
    config: "{{ __redis_cluster_config }}"
    tls_switches: "{{ __cluster_steps.switch_tls.switches }}"
    ports: ["{{ __cluster_steps.switch_tls.port }}"]
  when: "'switch_tls' in __cluster_steps"

# In the plan: copy its data; take a snapshot of N keys, keep a copy.
- name: Back up the data that instances would lose when they start
  steadfast.ha.redis_cluster_step:
    step: copy_data
    config: "{{ __redis_cluster_config }}"
    ports: "{{ __cluster_steps.copy_data.ports }}"
    rollback_dir: "{{ __cluster_steps.copy_data.directory }}"
  when: "'copy_data' in __cluster_steps"

# In the plan: start; reload; prepare the restarts; and what happens to the data of an instance when it starts, such as set its data aside.
- name: Write the files, start the new instances, and reload the others
  steadfast.ha.redis_cluster_step:
    step: apply
    config: "{{ __redis_cluster_config }}"
    actions: "{{ __cluster_steps.apply.actions }}"
    preparations: "{{ __cluster_steps.apply.preparations }}"
    checkpoint: "{{ __cluster_plan.checkpoint }}"
  when: "'apply' in __cluster_steps"

- name: Watch what the reload has done
  ansible.builtin.include_tasks: ../../cluster/tasks/watch.yml
  vars:
    cluster_watched: watch_apply
  when: "'watch_apply' in __cluster_plan.phases"

# In the plan: take over without a vote.
- name: Promote the replicas that have better data than their master
  ansible.builtin.include_tasks: take_over.yml
  when: "'take_over' in __cluster_plan.phases"

# In the plan: change; repair; fail over; take masters back; promote a replica without a vote.
- name: Form the cluster, or change its masters, replicas and slots
  ansible.builtin.include_tasks: change_topology.yml
  when: "'topology' in __cluster_plan.phases and 'watch_first' not in __cluster_plan.phases"

# In the plan: restart; fail over, restart, fail back.
- name: Restart one instance at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: restart_instance.yml
  when: "'restart' in __cluster_plan.phases"

- name: Watch the restarted instances before the steps that cannot be undone
  ansible.builtin.include_tasks: ../../cluster/tasks/watch.yml
  vars:
    cluster_watched: watch_first
  when: "'watch_first' in __cluster_plan.phases"

- name: Move slots and remove members, now that the restarts have done no harm
  ansible.builtin.include_tasks: change_topology.yml
  when: "'watch_first' in __cluster_plan.phases"

- name: Stop the instances that have left the cluster
  ansible.builtin.include_tasks: retire.yml
  when: "'retire' in __cluster_steps"

# In the plan: promote new instances.
- name: Spread the masters over the machines
  module_defaults:
    group/steadfast.ha.redis_cluster: "{{ __redis_cluster_connection }}"
  steadfast.ha.redis_cluster:
    state: spread
    targets: "{{ __cluster_steps.spread.targets }}"
  when: "'spread' in __cluster_steps"

- name: Finish the change of the firewall
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/close_firewall.yml"
