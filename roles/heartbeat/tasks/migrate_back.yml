---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Part of a turn, on a node whose daemon is stopped. Each task may be repeated; the start comes last.
- name: Stop and disable the units of this role
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: stopped
    enabled: false
  loop: "{{ __cluster_steps.migrate_back.units }}"

- name: Remove the units of this role
  steadfast.ha.node_files:
    files:
      - {path: "{{ __cluster_steps.migrate_back.unit_files }}", state: absent}
      # our unit has closed it to other users
      - {path: /var/lib/heartbeat, state: directory, mode: "0755", entries: ["*"]}

# The package does this at boot only, and systemd has removed /run/heartbeat with our daemon.
- name: Create the directories of Linux-HA heartbeat
  ansible.builtin.command:
    argv: [systemd-tmpfiles, --create, heartbeat.conf]
  changed_when: true

- name: Start Linux-HA heartbeat
  ansible.builtin.systemd_service:
    name: heartbeat.service
    state: started
    enabled: "{{ __heartbeat_config.enabled }}"
    daemon_reload: true
