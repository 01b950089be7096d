# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
---

# For verify and the verbs.
- name: End the work on this cluster
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/end.yml"

- name: Save the result for AWX and for the JSON output
  ansible.builtin.set_stats:
    data:
      ha_result: "{{ __cluster_result.statistic }}"
    aggregate: false
  run_once: true
  when: __maintain_node is not defined
