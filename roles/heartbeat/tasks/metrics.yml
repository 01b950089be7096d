---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# This comes after the daemon was replaced, because the metrics service runs the same program.
- name: Stop the metrics service
  ansible.builtin.systemd_service:
    name: "{{ __cluster_steps.metrics.unit }}"
    state: stopped
    enabled: false
  when: "'stop_metrics' in __cluster_steps"

- name: Create the directory of the metrics
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __cluster_steps.start_metrics.directory }}"], state: directory}
  when: "'start_metrics' in __cluster_steps"

- name: Write or remove the unit of the metrics exporter, and remove stale metrics
  steadfast.ha.node_files:
    files: "{{ [__heartbeat_config.metrics_unit, {'path': __cluster_steps.metrics.stale_files, 'state': 'absent'}] }}"
  diff: false

- name: Reload systemd
  ansible.builtin.systemd_service:
    daemon_reload: true

- name: Start the metrics service
  ansible.builtin.systemd_service:
    name: "{{ __cluster_steps.metrics.unit }}"
    state: restarted
    enabled: "{{ __heartbeat_config.enabled }}"
  when: "'start_metrics' in __cluster_steps"
