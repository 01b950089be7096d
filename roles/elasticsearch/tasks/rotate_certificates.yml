---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Run the stages of the rotation
  ansible.builtin.include_tasks: rotate_stage.yml
  loop: "{{ __cluster_plan.details.stages }}"
  loop_control:
    loop_var: __elasticsearch_stage
  when: inventory_hostname in __cluster_plan.details.hosts
