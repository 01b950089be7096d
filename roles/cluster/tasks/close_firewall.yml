---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A member that leaves talks to the others until it is stopped, and a daemon uses its former port until it restarts.
- name: Close the firewall for former members and ports
  steadfast.ha.node_apply:
    change: "{{ __cluster_files.node.config.changes['last'] }}"
  when: "'node_last' in __cluster_steps"
