---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Give Apache its former files, and activate its workers
  steadfast.ha.tomcat_step:
    step: restore_apache
    checkpoint: "{{ __cluster_plan.checkpoint }}"
    restore: "{{ __cluster_steps.restore_apache }}"
  # The rolling change stops the way back with the reason.
  register: __cluster_turn_result
