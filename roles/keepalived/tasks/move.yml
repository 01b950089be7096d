---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The file has 1 after the verb drain, and 2 during a move. So the next move ends only the drains of an interrupted one.
- name: Drain the other backups, so that they do not take over
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __cluster_steps.drain_backup.path }}"], content: "2\n"}
  when: "'drain_backup' in __cluster_steps"

- name: Drain the masters
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __cluster_steps.drain_master.path }}"], content: "2\n"}
  when: "'drain_master' in __cluster_steps"

# If the target fails now, the others have to come back. The health check reports it.
- name: Wait until the target is master
  steadfast.ha.cluster_wait:
    seconds: 10
    expected: "{{ __cluster_steps.wait_for_master.expected }}"
  ignore_unreachable: true
  any_errors_fatal: false
  failed_when: false
  when: "'wait_for_master' in __cluster_steps"

- name: Undrain the other nodes
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __cluster_steps.end_move.path }}"], state: absent}
  when: "'end_move' in __cluster_steps"
