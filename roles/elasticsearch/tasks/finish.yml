---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Set whether the node starts at boot
  ansible.builtin.systemd_service:
    name: "{{ __elasticsearch_config.service_name }}.service"
    enabled: "{{ __elasticsearch_config.enabled }}"
  when: "'boot' in __cluster_steps"

- name: Remove the staged files
  steadfast.ha.elasticsearch_step:
    config: "{{ __elasticsearch_config }}"
    step: finish
  when: "'clean_up' in __cluster_steps"

- name: Write templates, snapshot repositories, policies, roles and users
  steadfast.ha.elasticsearch_step:
    config: "{{ __elasticsearch_config }}"
    step: objects
    checkpoint: "{{ __cluster_plan.checkpoint }}"
  when: "'objects' in __cluster_steps"
