---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Switch TLS in all instances at once
  steadfast.ha.redis_cluster_step:
    step: switch_tls
    config: "{{ __redis_cluster_config }}"
    tls_switches: "{{ __cluster_plan.details.tls_switches }}"
    ports: ["{{ __cluster_plan.details.tls_port }}"]
  when: inventory_hostname == __cluster_plan.details.tls_host
