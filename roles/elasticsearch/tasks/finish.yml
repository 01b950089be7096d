---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Set the start at boot, and clean up after the change
  when: inventory_hostname in __cluster_plan.details.changing + __cluster_plan.details.finishing
  block:
    - name: Set whether the node starts at boot
      ansible.builtin.systemd_service:
        name: "{{ elasticsearch_service_name }}.service"
        enabled: "{{ elasticsearch_enabled }}"
      when: inventory_hostname not in __cluster_plan.details.changing + __cluster_plan.details.stopped

    - name: Remove the staged and the previous files
      steadfast.ha.elasticsearch_step:
        config: "{{ __elasticsearch_config }}"
        step: finish

- name: Write templates, snapshot repositories, policies, roles and users
  steadfast.ha.elasticsearch_step:
    config: "{{ __elasticsearch_config }}"
    step: objects
  when: inventory_hostname == __cluster_plan.details.first and __elasticsearch_config.objects | length > 0
