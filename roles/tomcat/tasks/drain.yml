---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Drain the Tomcat at the balancers
  steadfast.ha.mod_jk_worker:
    names: "{{ cluster_turn.names }}"
    missing_ok: true
    temporary: true
    activation: "{{ cluster_turn.activation }}"
    spare_seconds: "{{ cluster_turn.spare_seconds }}"
    drain_seconds: "{{ cluster_turn.drain_seconds }}"
    quiet_seconds: "{{ cluster_turn.quiet_seconds }}"
    url: "{{ cluster_turn.url }}"
  # The rolling change stops the run with the reason.
  register: __cluster_turn_result
  failed_when: false
