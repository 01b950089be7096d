---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Close the firewall for former members
  steadfast.ha.node_apply:
    change: "{{ __node_config.changes['last'] }}"
  # After a refusal, they are still members.
  when: __cluster_stop_reason | default('') | length == 0
