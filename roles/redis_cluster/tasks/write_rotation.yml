---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Save the passwords that are valid until ha_revoke
  steadfast.ha.node_files:
    files:
      - path: ["{{ redis_cluster_config_dir }}/rotation"]
        content: "{{ (__redis_cluster_values.by_host[inventory_hostname].rotation + ['']) | join('\n') | b64encode }}"
        is_base64: true
        mode: "0600"
  diff: false
