---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Give the Tomcat its former files, and start it if it ran before
  steadfast.ha.tomcat_step:
    step: restore_instances
    checkpoint: "{{ __cluster_plan.checkpoint }}"
    restore: "{{ __cluster_steps.restore_instances }}"
  # The rolling change stops the way back with the reason.
  register: __cluster_turn_result
