---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Drain the Tomcat at the balancers
  steadfast.ha.mod_jk_worker:
    names: "{{ __cluster_steps.drain.names }}"
    missing_ok: true
    temporary: true
    activation: "{{ __cluster_steps.drain.activation }}"
    spare_seconds: "{{ __cluster_steps.drain.spare_seconds }}"
    drain_seconds: "{{ __cluster_steps.drain.drain_seconds }}"
    quiet_seconds: "{{ __cluster_steps.drain.quiet_seconds }}"
    url: "{{ __cluster_steps.drain.url }}"
  # The rolling change stops the run with the reason.
  register: __cluster_turn_result
  failed_when: false
