---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Run the stages of the rotation
  ansible.builtin.include_tasks: rotate_stage.yml
  loop: "{{ __cluster_plan.details.stages }}"
  loop_control:
    loop_var: __elasticsearch_stage
  when: not __cluster_plan.details.is_generated and inventory_hostname in __cluster_plan.details.hosts

- name: Run the stages of the rotation, with the generated CA
  ansible.builtin.include_tasks: secrets.yml
  loop: "{{ __cluster_plan.details.stages }}"
  loop_control:
    loop_var: __elasticsearch_stage
  vars:
    __elasticsearch_takers: "{{ __cluster_plan.details.hosts }}"
  when: __cluster_plan.details.is_generated
