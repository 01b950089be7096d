---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs the drills, and runs the playbook again. The inventory links to the drill set of the demo, which defines the probes and the power
# commands.

- name: Run the drills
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
