---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Break it on purpose, run the playbook again. What the drills ask and how they switch power is in the demo's drill set,
# which the inventory brings along.

- name: Break workers and balancers on purpose
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"

- name: Roll a failed deployment back
  ansible.builtin.import_playbook: rollback.yml

- name: Run the playbooks again
  ansible.builtin.import_playbook: again.yml
