---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the variables
  steadfast.ha.checkup_step:
    step: settings
  register: __checkup_settings
  run_once: true

- name: Stop if the variables have errors
  steadfast.ha.cluster_stop:
    msg: "{{ __checkup_settings.error }}"
  when: __checkup_settings.error | length > 0
  run_once: true
