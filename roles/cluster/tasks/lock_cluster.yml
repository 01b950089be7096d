---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# All runs ask the members in the same order, and stop at the first refusal. So of two runs at the same time, one goes on.
# Outside of a system's role, cluster_locked has the keys system and hosts.
- name: Lock the cluster
  vars:
    __cluster_locked: "{{ cluster_locked if cluster_locked is defined else __cluster_stage }}"
  block:
    - name: Take the lock on each member
      steadfast.ha.cluster_lock:
        system: "{{ __cluster_locked.system }}"
        hosts: "{{ __cluster_locked.hosts }}"
        # While a loop runs, this is the result of its last item.
        error: "{{ __cluster_lock.error | default('') }}"
      delegate_to: "{{ __cluster_member }}"
      loop: "{{ __cluster_locked.hosts | sort }}"
      loop_control:
        loop_var: __cluster_member
      register: __cluster_lock
      run_once: true

    - name: Stop if another run holds the lock
      ansible.builtin.include_tasks: "{{ role_path | dirname }}/cluster/tasks/fail.yml"
      vars:
        cluster_error: "{{ __cluster_lock.results | map(attribute='error') | select | first | default('') }}"
      when: cluster_error | length > 0
