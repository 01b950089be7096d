---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# operation is an action of the module pacemaker_node. It is also done in a cluster that is not healthy.

- name: Check the variables
  ansible.builtin.import_tasks: pacemaker_variables.yml

- name: Check that ha_node names one host of the inventory
  steadfast.ha.cluster_stop:
    msg: Name one node with -e ha_node=NAME. NAME has to be a host of the inventory.
  when: __playbook.variables.ha_node is defined and __playbook.variables.ha_node not in hostvars

- name: Lock the cluster
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: lock_cluster
  vars:
    cluster_locked: {system: pacemaker, hosts: "{{ ansible_play_hosts }}"}

- name: Read the state of the node
  steadfast.ha.pacemaker_info:
    layout:
      config_dir: "{{ __playbook.variables.pacemaker_config_dir | default(omit) }}"
      cib_dir: "{{ __playbook.variables.pacemaker_cib_dir | default(omit) }}"
      user: "{{ __playbook.variables.pacemaker_user | default(omit) }}"
      services: "{{ __playbook.variables.pacemaker_services | default(omit) }}"
  register: operation_before

# The first node does it. The others find it done.
- name: Run the Pacemaker operation
  steadfast.ha.pacemaker_node:
    action: "{{ operation }}"
    resource: "{{ __playbook.variables.ha_resource | default('') }}"
    node: "{{ (hostvars[operation_host].pacemaker_node_name | default(operation_host, true)) if operation_host else '' }}"
    wait_timeout: "{{ __playbook.variables.pacemaker_operation_timeout | default(omit) }}"
  vars:
    operation_host: "{{ __playbook.variables.ha_node | default('') }}"
  throttle: 1
  when: operation_before.running
  register: operation_result
  failed_when: false  # The next task prints the reason once.

- name: Collect the errors of all hosts
  ansible.builtin.set_fact:
    operation_errors: >-
      {{ ansible_play_hosts | map('extract', hostvars, 'operation_result') | selectattr('msg', 'defined') | map(attribute='msg') | list }}

- name: Stop if the Pacemaker operation has failed
  steadfast.ha.cluster_stop:
    msg: "{{ operation_errors | unique | join(' ') }}"
  when: operation_errors | length > 0

- name: Warn about the nodes that are offline
  ansible.builtin.debug:
    msg: "WARNING: {{ operation_offline | join(', ') }} is offline, and cannot take over."
  vars: &offline
    operation_offline: "{{ operation_before.nodes | dict2items | rejectattr('value.online') | map(attribute='key') | list }}"
  when:
    - inventory_hostname == ansible_play_hosts[0]
    - operation_offline | length > 0

# The operation has not taken them offline. A node that is lost and not fenced still fails the check.
- name: Check the health of the cluster
  ansible.builtin.import_tasks: pacemaker_health.yml
  vars: *offline
