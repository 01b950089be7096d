---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Pacemaker stops everywhere before corosync stops anywhere, so that no Pacemaker sees the loss of quorum.
# But an sbd without its disks resets a node that runs without Pacemaker. Then the next task stops both at once.
- name: Stop Pacemaker, and leave the resources running
  ansible.builtin.systemd_service:
    name: "{{ __pacemaker_layout.services.pacemaker }}"
    state: stopped
  when: "'stop_pacemaker' in __cluster_steps"

- name: Stop corosync
  steadfast.ha.pacemaker_step:
    step: stop
    layout: "{{ __pacemaker_layout }}"
  when: "'stop' in __cluster_steps"

- name: Write corosync.conf and the key
  steadfast.ha.pacemaker_step:
    step: write
    content: "{{ __cluster_files.config.corosync_conf.content }}"
    authkey: "{{ __pacemaker_values.authkey }}"
    layout: "{{ __pacemaker_layout }}"
  when: "'write' in __cluster_steps"

- name: Reload corosync everywhere
  ansible.builtin.command:
    cmd: corosync-cfgtool -R
  changed_when: true
  when: "'reload' in __cluster_steps"
