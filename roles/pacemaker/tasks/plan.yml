---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# No task of this file changes a node. Each step returns its errors, and the last task shows all of them.
- name: Read the CA certificate of qnetd
  ansible.builtin.slurp:
    src: "{{ pacemaker_qnetd_database_dir }}/qnetd-cacert.crt"
  delegate_to: "{{ pacemaker_qdevice.qnetd | default(inventory_hostname) }}"
  # While qnetd is down, the certificates of the nodes stay as they are.
  ignore_unreachable: true
  any_errors_fatal: false
  failed_when: false
  register: __pacemaker_qnetd_ca
  when: pacemaker_qdevice.qnetd is defined

- name: Check the variables of pacemaker
  steadfast.ha.cluster_params:
    system: pacemaker
  register: __pacemaker_params

- name: Read the state of the node
  steadfast.ha.cluster_state:
    system: pacemaker
  register: __pacemaker_state

- name: Compute the values that depend on several hosts
  steadfast.ha.cluster_values:
    system: pacemaker
  register: __pacemaker_values
  run_once: true

- name: Render the templates
  steadfast.ha.cluster_render:
    system: pacemaker
  register: __pacemaker_render

- name: Validate the rendered files on the node
  steadfast.ha.cluster_validate:
    system: pacemaker
  register: __pacemaker_validation

- name: Plan the change
  steadfast.ha.cluster_plan:
    system: pacemaker
  register: __pacemaker_plan
  run_once: true

- name: Stop if the change is refused
  ansible.builtin.include_tasks: "{{ role_path | dirname }}/cluster/tasks/fail.yml"
  vars:
    cluster_error: "{{ __pacemaker_plan.error }}"
  when: __pacemaker_plan.error | length > 0
