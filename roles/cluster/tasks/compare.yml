---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# With --limit or serial. The files of a host depend on all members, so those that are not in the batch are read, and never changed.
- name: Read the members that are not in the batch
  vars:
    __cluster_lost: "{{ ansible_play_hosts_all | reject('in', ansible_play_hosts) | list }}"
  block:
    - name: Gather the facts of the other members
      steadfast.ha.cluster_facts:
      delegate_to: "{{ __cluster_other }}"
      delegate_facts: true
      loop: "{{ __cluster_stage.others | select('in', groups.all) | reject('in', __cluster_lost) | list }}"
      loop_control:
        loop_var: __cluster_other
      register: __cluster_facts
      run_once: true

    - name: Check the variables of the other members, and read them
      steadfast.ha.cluster_read:
      delegate_to: "{{ __cluster_other }}"
      loop: "{{ __cluster_facts.results | default([]) | rejectattr('is_down') | map(attribute='__cluster_other') | list }}"
      loop_control:
        loop_var: __cluster_other
      register: __cluster_other_hosts
      run_once: true

- name: Check that the hosts of the batch need no change
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/plan.yml"

- name: End the work on this cluster
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/end.yml"
