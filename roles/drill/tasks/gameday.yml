---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Run a game day
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/run.yml"
  vars:
    __drill_kind: gameday
