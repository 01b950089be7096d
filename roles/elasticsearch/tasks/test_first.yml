---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Test the new configuration before the prerequisites of the machines change
  ansible.builtin.include_tasks: "{{ __cluster_system_tasks }}/stage.yml"
  vars:
    __elasticsearch_staged: "{{ __elasticsearch_plan.details.tested_first }}"
