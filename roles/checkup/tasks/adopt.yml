---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Prepare the run
  ansible.builtin.import_tasks: settings.yml
  vars:
    __checkup_adopts: true

- name: Read each host
  steadfast.ha.checkup_step:
    step: export
  register: __checkup_reading
  ignore_unreachable: true
  any_errors_fatal: false

- name: Write a directory for each cluster
  steadfast.ha.checkup_step:
    step: adopt
  register: __checkup_outcome
  run_once: true

- name: End the run
  ansible.builtin.import_tasks: result.yml
