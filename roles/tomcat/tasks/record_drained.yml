---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# On all nodes, so that a run knows of the drain also while that host is down.
- name: Save which hosts are drained
  steadfast.ha.node_files:
    files:
      - {path: "{{ tomcat_record_file }}.drained", content: "{{ __tomcat_values.by_host[inventory_hostname].drained | join(' ') }}\n", mode: "0600"}
  diff: false
