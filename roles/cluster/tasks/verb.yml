---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Run the verb
  vars:
    __cluster_verb: "{{ ha_verb }}"
  block:
    - name: Begin the verb {{ ha_verb }}
      ansible.builtin.set_fact:
        __cluster_round: ""

    - name: Run the first round
      ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/round.yml"

    - name: Report the result
      ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/result.yml"
