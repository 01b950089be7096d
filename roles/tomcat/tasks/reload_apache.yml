---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Restart Apache gracefully
  steadfast.ha.tomcat_step:
    step: reload_apache
    config: "{{ __tomcat_config.balancer }}"
  # The rolling change stops the run with the reason.
  register: __cluster_turn_result
  failed_when: false
