---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Install the agents for links, health checks and cloud addresses, and the start guard
  steadfast.ha.node_files:
    files: "{{ __cluster_files.config.agents }}"
  diff: false
  when: "'agents' in __cluster_steps"

- name: Tell the start guard that Pacemaker has already started in this boot
  ansible.builtin.copy:
    dest: /run/steadfast-pacemaker-may-start
    content: ""
    mode: "0644"
  when: "'allow_start' in __cluster_steps"

- name: Write the systemd drop-ins that keep a fenced node from returning too early
  steadfast.ha.node_files:
    files: "{{ __cluster_steps.drop_ins.files }}"
  diff: false
  register: __pacemaker_drop_ins
  when: "'drop_ins' in __cluster_steps"

- name: Reload systemd  # noqa: no-handler
  ansible.builtin.systemd_service:
    daemon_reload: true
  when:
    - "'drop_ins' in __cluster_steps"
    - __pacemaker_drop_ins is changed

# A unit that runs is not stopped: it may serve clients.
- name: Disable the units that Pacemaker starts
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    enabled: false
  loop: "{{ __cluster_steps.disable_units.names }}"
  when: "'disable_units' in __cluster_steps"
