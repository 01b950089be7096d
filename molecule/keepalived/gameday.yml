---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The order is fixed, so that a failure can be repeated. The inventory links to the drills.
- name: Run the game day
  ansible.builtin.import_playbook: steadfast.ha.gameday
  vars:
    drill_confirm: true
    drill_resume_enabled: false
    drill_seed: 1
    drill_report_dir: "{{ scenario_proof }}/gameday"

- name: Run the playbook again
  ansible.builtin.import_playbook: again.yml
  vars: {rerun_id: gameday_rerun}
