---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs the drills, and runs the playbook again. The inventory links to the drill set of the demo, which defines the probes and the power
# commands.

# This comes first: after the cuts of the drills, a restart may need consent.
- name: Roll a failed deployment back
  ansible.builtin.import_playbook: rollback.yml

- name: Run the drills
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"

- name: Run the playbooks again
  ansible.builtin.import_playbook: again.yml
