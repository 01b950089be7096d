---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# No task of this file changes a node. Each step returns its errors, and the last task shows all of them.
- name: Check the variables of elasticsearch
  steadfast.ha.cluster_params:
    system: elasticsearch
  register: __elasticsearch_params

- name: Read the state of the node
  steadfast.ha.cluster_state:
    system: elasticsearch
  register: __elasticsearch_state

- name: Compute the values that depend on several hosts
  steadfast.ha.cluster_values:
    system: elasticsearch
  register: __elasticsearch_values
  run_once: true

- name: Render the templates
  steadfast.ha.cluster_render:
    system: elasticsearch
  register: __elasticsearch_render

- name: Validate the rendered files on the node
  steadfast.ha.cluster_validate:
    system: elasticsearch
  register: __elasticsearch_validation

- name: Plan the change
  steadfast.ha.cluster_plan:
    system: elasticsearch
  register: __elasticsearch_plan
  run_once: true

- name: Stop if the change is refused
  ansible.builtin.include_tasks: "{{ role_path | dirname }}/cluster/tasks/fail.yml"
  vars:
    cluster_error: "{{ __elasticsearch_plan.error }}"
  when: __elasticsearch_plan.error | length > 0
