---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Save the result for AWX and for the JSON output
  ansible.builtin.set_stats:
    data:
      ha_result: "{{ __checkup_outcome.result | default({}) }}"
    aggregate: false
  run_once: true

- name: Fail if the result calls for it
  steadfast.ha.cluster_stop:
    msg: "{{ __checkup_outcome.error }}"
  when: __checkup_outcome.error | length > 0
  run_once: true
