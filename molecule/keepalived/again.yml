---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A run after failovers must change nothing and move nothing. The tests check that. Variable: rerun_id.
- name: Record the state before the run
  ansible.builtin.import_playbook: record.yml
  vars: {record_name: "{{ rerun_id }}_before"}

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.keepalived

- name: Record the state after the run
  ansible.builtin.import_playbook: record.yml
  vars: {record_name: "{{ rerun_id }}_after"}
