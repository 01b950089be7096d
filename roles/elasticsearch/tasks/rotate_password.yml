---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Set the new password
  steadfast.ha.elasticsearch_step:
    config: "{{ __elasticsearch_config }}"
    step: password
    former_password: "{{ elasticsearch_former_password }}"
  # The first node sets it for the cluster.
  throttle: 1
  when: inventory_hostname in __cluster_plan.details.hosts
