---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Break it on purpose, run the playbook again. What the drills ask and how they switch power is in the demo's drill set, which the inventory
# brings along.

- name: Break the pair on purpose
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"

- name: Cut the serving node off
  ansible.builtin.import_playbook: ../pacemaker/partition.yml

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: Use a template of the user
  ansible.builtin.import_playbook: template.yml
