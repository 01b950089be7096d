# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Record the result, and release the lock
  steadfast.ha.cluster_result:
    system: "{{ cluster_system }}"
  register: __cluster_result
  run_once: true

- name: Save the result for AWX and for the JSON output
  ansible.builtin.set_stats:
    data:
      ha_result: "{{ __cluster_result.statistic }}"
    aggregate: false
  run_once: true
  when: __maintain_node is not defined
