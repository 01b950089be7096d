---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Part of a turn, in both directions of a migration.
- name: Wait until each group has one holder
  when: "'migrate_wait' in __cluster_steps"
  module_defaults:
    steadfast.ha.heartbeat_migration:
      config_dir: "{{ __heartbeat_config.config_dir }}"
      timeout: "{{ __cluster_steps.migrate_wait.timeout }}"
  block:
    - name: Wait until this node has joined its peer
      steadfast.ha.heartbeat_migration:
        step: join
      register: __heartbeat_joined

    # A failback does not show on this node while the peer still stops the services.
    - name: Wait until the peer has finished its hand-over
      steadfast.ha.heartbeat_migration:
        step: wait
        lacks: "{{ __heartbeat_joined.groups }}"
      delegate_to: "{{ __cluster_steps.migrate_wait.peer }}"
      register: __heartbeat_kept

    - name: Wait until this node holds the groups that the peer does not hold
      steadfast.ha.heartbeat_migration:
        step: wait
        holds: "{{ __cluster_steps.migrate_wait.held | reject('in', __heartbeat_kept.groups) | list }}"
        lacks: "{{ __heartbeat_kept.groups }}"
