---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Part of a turn, in both directions of a migration.
- name: Drain this node and stop its daemon
  when: "'migrate_drain' in __cluster_steps"
  module_defaults:
    steadfast.ha.heartbeat_migration:
      config_dir: "{{ __heartbeat_config.config_dir }}"
      timeout: "{{ __cluster_steps.migrate_drain.timeout }}"
  block:
    - name: Hand all groups to the peer
      steadfast.ha.heartbeat_migration:
        step: hand_over
      register: __heartbeat_hand_over

    - name: Wait until the peer has started the groups
      steadfast.ha.heartbeat_migration:
        step: wait
        holds: "{{ __heartbeat_hand_over.groups }}"
      delegate_to: "{{ __cluster_steps.migrate_drain.peer }}"

    - name: Stop heartbeat
      steadfast.ha.heartbeat_migration:
        step: stop

    - name: Wait until the peer has finished starting and stopping groups
      steadfast.ha.heartbeat_migration:
        step: alone
      delegate_to: "{{ __cluster_steps.migrate_drain.peer }}"
