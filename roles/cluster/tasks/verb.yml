---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Run the verb
  vars:
    __cluster_verb: "{{ ha_verb }}"
  block:
    - name: Begin the verb {{ ha_verb }}
      ansible.builtin.set_fact:
        __cluster_phase: ""

    - name: Run the first phase
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/phase.yml"

    - name: Show the result
      steadfast.ha.cluster_result:
        system: "{{ cluster_system }}"
      register: __cluster_result
      run_once: true

    - name: Save the result for AWX and for the JSON output
      ansible.builtin.set_stats:
        data:
          ha_result: "{{ __cluster_result.result }}"
        aggregate: false
      run_once: true
      when: __maintain_node is not defined
