---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Write the environment of Pacemaker
  ansible.builtin.blockinfile:
    path: "{{ __pacemaker_params.environment_file }}"
    marker: "# {mark} steadfast.ha.pacemaker"
    block: "{{ __cluster_files.config.environment.text }}"
    create: true
    mode: "0644"
  # The plan has shown the diff.
  diff: false
  when: "'environment' in __cluster_steps"

# See STOP_MARK in host/systemd.py. If the device is declared again, that run starts the client.
- name: Record that the role stops corosync-qdevice, and not an operator
  ansible.builtin.file:
    path: /run/steadfast-stopped-{{ __pacemaker_layout.services.qdevice }}
    state: touch
    mode: "0644"
  when: "'remove_qdevice' in __cluster_steps"

- name: Stop and disable corosync-qdevice
  ansible.builtin.systemd_service:
    name: "{{ __pacemaker_layout.services.qdevice }}"
    state: stopped
    enabled: false
  when: "'remove_qdevice' in __cluster_steps"

# The client exits with an error when a reload removes its device. A pattern, because the name of a unit that is not loaded is an error.
- name: Clear the failed state of corosync-qdevice
  ansible.builtin.command:
    argv: [systemctl, reset-failed, "{{ __pacemaker_layout.services.qdevice }}*"]
  changed_when: true
  when: "'remove_qdevice' in __cluster_steps"

- name: Start corosync and Pacemaker
  ansible.builtin.systemd_service:
    name: "{{ __pacemaker_layout.services[item] }}"
    state: started
    enabled: "{{ __pacemaker_params.enabled }}"
    masked: false
  loop: "{{ __pacemaker_change.services }}"
  when: "'start' in __cluster_steps"
