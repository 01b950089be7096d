---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Take snapshots for a rollback
  steadfast.ha.redis_cluster_step:
    step: snapshot
    config: "{{ __redis_cluster_config }}"
    ports: "{{ __cluster_steps.snapshot.ports }}"
    rollback_dir: "{{ __cluster_steps.snapshot.directory }}"

- name: Show how to roll back
  ansible.builtin.debug:
    msg: "{{ __cluster_steps.snapshot.rollback }}"
  run_once: true
