---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Pacemaker stops everywhere before corosync stops anywhere, so that no Pacemaker sees the loss of quorum.
# But an sbd without its disks resets a node that runs without Pacemaker. Then the next task stops both at once.
- name: Stop Pacemaker, and leave the resources running
  ansible.builtin.systemd_service:
    name: "{{ __pacemaker_layout.services.pacemaker }}"
    state: stopped
  when: inventory_hostname in __pacemaker_hosts.stop and not __cluster_plan.details.sbd.stops_with_pacemaker

- name: Stop corosync
  steadfast.ha.pacemaker_step:
    step: stop
    layout: "{{ __pacemaker_layout }}"
  when: inventory_hostname in __pacemaker_hosts.stop

- name: Write corosync.conf and the key
  steadfast.ha.pacemaker_step:
    step: write
    content: "{{ __cluster_files.config.corosync_conf.content }}"
    authkey: "{{ __cluster_values.by_host[inventory_hostname].authkey }}"
    layout: "{{ __pacemaker_layout }}"

- name: Reload corosync everywhere
  ansible.builtin.command:
    cmd: corosync-cfgtool -R
  changed_when: true
  when: inventory_hostname in __pacemaker_hosts.reload
