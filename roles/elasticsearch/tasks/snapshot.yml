---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Take or restore a snapshot on one node
  module_defaults:
    group/steadfast.ha.elasticsearch: "{{ __elasticsearch_login }}"
  block:
    # Not run_once: an unreachable node would end the play with success, and without a snapshot.
    - name: Find the nodes that are in the cluster
      steadfast.ha.elasticsearch_info:
      register: __elasticsearch_info
      ignore_unreachable: true
      any_errors_fatal: false

    - name: Wait until the snapshot is {{ __elasticsearch_snapshot_state | default('taken') }}
      steadfast.ha.elasticsearch_snapshot:
        repository: "{{ elasticsearch_repository }}"
        state: "{{ __elasticsearch_snapshot_state | default('taken') }}"
        name: "{{ elasticsearch_snapshot_name }}"
        indices: "{{ elasticsearch_snapshot_indices }}"
        wait: "{{ elasticsearch_snapshot_timeout }}"
        service_name: "{{ hostvars[__elasticsearch_member].__elasticsearch_info.service_name | default(elasticsearch_service_name) }}"
      delegate_to: "{{ __elasticsearch_member }}"
      vars:
        __elasticsearch_member: >-
          {{ ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, '__elasticsearch_info'))
             | selectattr('1.master', 'defined') | selectattr('1.master') | map('first') | first | default(inventory_hostname) }}
      register: __elasticsearch_snapshot
      run_once: true

    - name: Show the result of the snapshot or the test restore
      ansible.builtin.debug:
        msg: "{{ __elasticsearch_snapshot.msg }}"
      run_once: true
