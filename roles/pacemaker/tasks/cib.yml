---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Push the changes of the CIB
  steadfast.ha.pacemaker_cib:
    configuration: "{{ __cluster_files.config.configuration }}"
    xml: "{{ __cluster_files.config.cib_xml.text }}"
    secrets: "{{ __pacemaker_params.secrets }}"
    scope: "{{ __pacemaker_params.scope }}"
    nodes: "{{ __cluster_files.config.node_names.values() | list }}"
    wait_timeout: "{{ __pacemaker_params.operation_timeout }}"
  register: __pacemaker_cib
  # The plan has shown the diff.
  diff: false
  when: "'cib' in __cluster_steps"

- name: Stop if a declared resource could not be started
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "The cluster has the new configuration. {{ __pacemaker_not_started | join('. ') }}"
    __pacemaker_not_started: "{{ hostvars[__pacemaker_coordinator]['__pacemaker_cib'].not_started | default([]) }}"
  # Otherwise the health check tells whether the failure is new.
  when: __pacemaker_not_started | length > 0 and not __cluster_plan.baseline.is_down

- name: Remove former members from the CIB
  steadfast.ha.pacemaker_node:
    action: remove
    node: "{{ item }}"
  loop: "{{ __cluster_steps.remove_from_cib.names }}"
  when: "'remove_from_cib' in __cluster_steps"
