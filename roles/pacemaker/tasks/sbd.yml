---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# sbd starts and stops with corosync. If its settings change, both are stopped now.
# Pacemaker's unit requires that of sbd, so the CIB gets SBD only after sbd runs on all nodes.
- name: Write the new timeouts on the disks of SBD
  steadfast.ha.pacemaker_step:
    step: write_sbd_disks
    disks: "{{ __cluster_steps.renew_sbd_headers.disks }}"
    watchdog_timeout: "{{ __cluster_files.config.sbd.watchdog_timeout }}"
  when: "'renew_sbd_headers' in __cluster_steps"

- name: Switch SBD on
  when: "'sbd_on' in __cluster_steps"
  block:
    - name: Write the drop-in for the unit of sbd
      steadfast.ha.node_files:
        files:
          - {path: ["{{ __cluster_files.config.sbd.drop_in.path | dirname }}"], state: directory}
          - {path: ["{{ __cluster_files.config.sbd.drop_in.path }}"], content: "{{ __cluster_files.config.sbd.drop_in.content }}"}
      # The plan has shown the diff.
      diff: false

    - name: Write the settings of sbd
      ansible.builtin.copy:
        dest: "{{ __cluster_files.config.sbd.file.path }}"
        content: "{{ __cluster_files.config.sbd.file.content }}"
        mode: "0644"
        backup: "{{ __cluster_steps.sbd_on.needs_backup }}"
      diff: false

    - name: Let sbd start with corosync
      ansible.builtin.systemd_service:
        name: sbd.service
        enabled: true
        daemon_reload: true

- name: Switch SBD off
  when: "'sbd_off' in __cluster_steps"
  block:
    - name: Let corosync start without sbd
      ansible.builtin.systemd_service:
        name: sbd.service
        enabled: false

    - name: Remove the files of sbd
      steadfast.ha.node_files:
        files:
          - {path: "{{ __cluster_steps.sbd_off.names }}", state: absent}
      diff: false

    - name: Reload systemd
      ansible.builtin.systemd_service:
        daemon_reload: true
