---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Watch a rolling restart
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: restart}

- name: Restart every node under writes
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch_restart

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: restart
    watch_title: A rolling restart
    watch_text: One node after the other, the elected master last
    watch_budgets: "{{ scenario_planned }}"
