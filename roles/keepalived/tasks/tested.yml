---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The configuration could not be tested before keepalived was installed.
- name: Test the configuration with the package that was just installed
  ansible.builtin.import_tasks: plan.yml

- name: Stop if it is refused
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: refused
  when: "'refused' in __keepalived_plan.tasks"
