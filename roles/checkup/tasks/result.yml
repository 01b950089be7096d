---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Save the result for AWX and for the JSON output
  ansible.builtin.set_stats:
    data:
      ha_result: "{{ __checkup_outcome.result | default({}) }}"
    aggregate: false
  run_once: true

- name: Show the result, and fail if it calls for that
  steadfast.ha.cluster_verdict:
    title: "{{ __checkup_outcome.title | default('') }}"
    msg: "{{ __checkup_outcome.text | default('') }}"
    error: "{{ __checkup_outcome.error }}"
  run_once: true
