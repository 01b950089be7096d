---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Watch a change of settings
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: settings}

- name: Change a setting that needs no restart
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars:
    redis_cluster_config: {lfu-log-factor: 20}

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: settings
    watch_title: A change of settings without a restart
    watch_text: CONFIG SET on one machine after the other
    watch_budgets: "{{ scenario_planned }}"

- name: Restore the setting
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
