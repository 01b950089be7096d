---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# All nodes change together, because each needs the others for its test. If the run ends here, their timers roll them back.
- name: Change the network
  vars:
    __node_changing: "{{ __cluster_plan.steps | dict2items | selectattr('value.node_network', 'defined') | map(attribute='key') | list }}"
    __node_problems: "{{ __node_changing | map('extract', hostvars, ['__node_network_test', 'problems']) | flatten }}"
  block:
    - name: Set the rollback timer, and change the network
      steadfast.ha.node_apply:
        change: "{{ __cluster_files.node.config.changes.network }}"
        step: start

    - name: Connect again; a node that is cut off returns after its rollback
      ansible.builtin.wait_for_connection:
        delay: 3
        timeout: "{{ node_rollback_seconds | int + 120 }}"

    - name: Test the new network
      steadfast.ha.node_apply:
        change: "{{ __cluster_files.node.config.changes.network }}"
        step: test
      register: __node_network_test

    - name: Keep the network change if it works on all nodes, or roll it back
      steadfast.ha.node_apply:
        change: "{{ __cluster_files.node.config.changes.network }}"
        step: "{{ (__node_problems | length > 0) | ternary('undo', 'keep') }}"
      register: __node_kept

    - name: Fail if the network change was rolled back
      ansible.builtin.fail:
        msg: >-
          The network change was rolled back:
          {{ (__node_network_test.problems + __node_kept.problems) | join('; ') or 'it failed on another node' }}.
          {{ 'Only this node is known to be back on its former network: the others may have kept the change.' if not __node_problems else '' }}
          The step was: {{ __cluster_files.node.config.changes.network.action }}.
          Check addresses, interfaces and cables. If the network only needs more time, raise node_rollback_seconds.
      when: (__node_problems + __node_kept.problems) | length > 0
