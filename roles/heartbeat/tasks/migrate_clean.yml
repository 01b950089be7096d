---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The end of the way back. Until here our tools have called the originals.
- name: Restore the tools of Linux-HA heartbeat
  steadfast.ha.heartbeat_step:
    step: tools
    config: "{{ __heartbeat_config.tools | combine({'state': 'absent'}) }}"

- name: Remove the daemon and hbctl
  steadfast.ha.node_files:
    files:
      - {path: "{{ __cluster_steps.migrate_clean.leftovers }}", state: absent}
