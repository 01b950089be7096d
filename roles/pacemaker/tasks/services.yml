---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Write the environment of pacemaker
  ansible.builtin.blockinfile:
    path: "{{ __pacemaker_platform.environment_file }}"
    marker: "# {mark} steadfast.ha.pacemaker"
    block: "{% for name, value in pacemaker_environment | dictsort %}{{ name }}={{ value }}\n{% endfor %}"
    create: true
    mode: "0644"
  when: __pacemaker_trial.environment | length > 0

- name: Disable the client of the quorum device
  ansible.builtin.systemd_service:
    name: corosync-qdevice.service
    state: stopped
    enabled: false
  when: __pacemaker_mine.drops_device

# The client exits with an error when a reload removes its device. A pattern, because the name of a unit that is not loaded is an error.
- name: Clear the failed state of that client
  ansible.builtin.command:
    argv: [systemctl, reset-failed, corosync-qdevice.*]
  changed_when: true
  when: __pacemaker_mine.drops_device

- name: Start corosync and pacemaker
  ansible.builtin.systemd_service:
    name: "{{ item }}.service"
    state: started
    enabled: "{{ pacemaker_is_enabled }}"
    masked: false
  loop: "{{ __pacemaker_mine.units }}"
