---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Prepare the run
  ansible.builtin.import_tasks: settings.yml

- name: Read each host
  steadfast.ha.checkup_step:
    step: read
  register: __checkup_reading
  ignore_unreachable: true
  any_errors_fatal: false

- name: Compare the hosts
  steadfast.ha.checkup_step:
    step: compare
  register: __checkup_comparison
  run_once: true

- name: Read each host again if a failover may have been under way
  steadfast.ha.checkup_step:
    step: read
  register: __checkup_second_reading
  ignore_unreachable: true
  any_errors_fatal: false
  when: __checkup_comparison.is_in_doubt and 'survey' in __checkup_reading

- name: Write the report
  steadfast.ha.checkup_step:
    step: report
  register: __checkup_outcome
  run_once: true

- name: End the run
  ansible.builtin.import_tasks: result.yml
