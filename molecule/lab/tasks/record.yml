---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Saves `record_data` under `record_name`. The tests run at the end, and use such records to check an earlier moment.
- name: Save the record {{ record_name }}
  ansible.builtin.command:
    argv: [dd, "of={{ scenario_proof }}/{{ record_name }}.record.json"]
    stdin: "{{ record_data | to_json }}"
  delegate_to: localhost
  run_once: true
  changed_when: false
