---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# On all nodes, so that a run knows of the drain also while that host is down. Tomcat reads it, too; see restart.jspf.
- name: Save which hosts are drained
  steadfast.ha.node_files:
    files:
      - {path: "{{ __tomcat_config.record_file }}.drained", content: "{{ __cluster_steps.save_drained.hosts | join(' ') }}\n", mode: "0644"}
  diff: false
