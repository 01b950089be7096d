---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Load the configuration into Apache, and activate its workers
  steadfast.ha.tomcat_step:
    step: load_apache
    config: "{{ __tomcat_config.balancer }}"
    files_index: "{{ __cluster_steps.load_apache.files_index }}"
  # The rolling change stops the run with the reason.
  register: __cluster_turn_result
  failed_when: false
