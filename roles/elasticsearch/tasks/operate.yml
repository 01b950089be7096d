---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Carry out the verb
  module_defaults:
    group/steadfast.ha.elasticsearch: "{{ __elasticsearch_login }}"
  block:
    - name: Drain, undrain, or move the elected master
      steadfast.ha.elasticsearch_node:
        state: "{{ __cluster_plan.details.state }}"
        names: "{{ __cluster_plan.details.names }}"
        voters: "{{ __cluster_plan.details.voters }}"
        check_disks: "{{ __cluster_plan.details.check_disks }}"
        needs_copy: "{{ __cluster_plan.details.needs_copy }}"
        wait: "{{ elasticsearch_drain_timeout }}"
      when: __cluster_verb in ['drain', 'undrain', 'move'] and inventory_hostname == __cluster_plan.details.first

    - name: Allow the shard allocation that an interrupted run has limited
      ansible.builtin.include_tasks: allow_allocation.yml
      when: __cluster_verb == 'restart' and __cluster_plan.details.allows_allocation

    - name: Restart one node at a time
      ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
      vars:
        cluster_turn_file: restart_node.yml
      when: __cluster_verb == 'restart'

    - name: Replace the certificates
      ansible.builtin.include_tasks: rotate_certificates.yml
      when: __cluster_verb == 'rotate' and __cluster_plan.details.stages is defined

    - name: Give all nodes a new generated password
      ansible.builtin.include_tasks: secrets.yml
      vars:
        __elasticsearch_stage: password
        __elasticsearch_takers: "{{ __cluster_plan.details.hosts }}"
      when: __cluster_verb == 'rotate' and __cluster_plan.details.stages is undefined and __cluster_plan.details.is_generated

    - name: Replace the password
      steadfast.ha.elasticsearch_step:
        config: "{{ __elasticsearch_config }}"
        step: password
        former_password: "{{ elasticsearch_former_password }}"
      # The first node sets it for the cluster.
      throttle: 1
      when: __cluster_verb == 'rotate' and __cluster_plan.details.stages is undefined and inventory_hostname in __cluster_plan.details.hosts

    - name: Take or restore a snapshot
      ansible.builtin.include_tasks: snapshot.yml
      when: __cluster_verb in ['backup', 'restore', 'restore_drill']
