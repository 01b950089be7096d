---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The drill as an operator runs it on a secured cluster: it finds the CA, the login and the budgets by itself.
- name: Give the nodes the password, as an inventory does
  hosts: elasticsearch
  gather_facts: false
  tasks:
    - name: Set the variable
      ansible.builtin.set_fact:
        elasticsearch_password: "{{ scenario_password }}"

- name: Take the power from the elected master of the secured cluster
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"
    drill_probes: []
    drill_budget_factor: "{{ drill_room }}"
    drill_series:
      - {title: Power loss, fault: power_off, target: holder}
      - {title: Return, fault: power_on, target: last}
