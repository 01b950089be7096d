---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# This comes after the daemon was replaced, because the metrics service runs the same program.
- name: Change the service that writes metrics
  when: __heartbeat_node.metrics_reasons | length > 0
  block:
    - name: Stop the metrics service
      ansible.builtin.systemd_service:
        name: "{{ heartbeat_service_name }}-metrics.service"
        state: stopped
        enabled: false
      when: heartbeat_metrics_textfile_directory | length == 0

    - name: Create the directory of the metrics
      steadfast.ha.node_files:
        files:
          - {path: ["{{ heartbeat_metrics_textfile_directory }}"], state: directory}
      when: heartbeat_metrics_textfile_directory | length > 0

    - name: Write or remove the unit of the metrics exporter, and remove stale metrics
      steadfast.ha.node_files:
        files: "{{ [__heartbeat_config.metrics_unit, {'path': __heartbeat_node.stale_metrics, 'state': 'absent'}] }}"
      diff: false

    - name: Reload systemd
      ansible.builtin.systemd_service:
        daemon_reload: true

    - name: Start the metrics service
      ansible.builtin.systemd_service:
        name: "{{ heartbeat_service_name }}-metrics.service"
        state: restarted
        enabled: "{{ heartbeat_enabled }}"
      when: heartbeat_metrics_textfile_directory | length > 0
