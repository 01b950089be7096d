---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Wait until each Tomcat lists all others, and has their sessions
  steadfast.ha.tomcat_step:
    step: wait_members
    peers: "{{ __cluster_steps.wait_members.peers }}"
    copy_check: "{{ __cluster_steps.wait_members.copy_check | default(omit, true) }}"
    service_name: "{{ tomcat_service_name }}"
    timeout: "{{ tomcat_settle_timeout }}"
  # The rolling change stops the run with the reason.
  register: __cluster_turn_result
  changed_when: false
  failed_when: false
