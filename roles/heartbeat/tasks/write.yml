---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The role cluster runs this file, then reloads or restarts the daemon.
- name: Install the daemon
  steadfast.ha.heartbeat_artefact:
    dest: "{{ heartbeat_artefact_path }}"

- name: Keep a dated copy of files that this role did not write
  ansible.builtin.command:
    argv: [cp, --preserve, "{{ item }}", "{{ item }}.{{ now(fmt='%Y-%m-%d@%H:%M:%S') }}~"]
  loop: "{{ __heartbeat_trial.foreign }}"
  changed_when: true

- name: Write ha.cf, haresources and the unit
  steadfast.ha.node_files:
    files: "{{ __heartbeat_mine.draft.config }}"
  # shown with the plan
  diff: false

# Not by node_files: nodes log the arguments of modules. copy shows its content in a diff only.
- name: Write authkeys
  ansible.builtin.copy:
    content: "{{ __heartbeat_mine.authkeys }}"
    dest: "{{ heartbeat_config_dir }}/authkeys"
    owner: root
    group: root
    mode: "0600"
  diff: false
  when: not __heartbeat_mine.draft.keeps_config

- name: Write a ha.cf that has passwords of fence devices
  ansible.builtin.copy:
    content: "{{ __heartbeat_mine.secret_ha_cf }}"
    dest: "{{ heartbeat_config_dir }}/ha.cf"
    owner: root
    group: root
    mode: "0600"
  diff: false
  when: __heartbeat_mine.secret_ha_cf | length > 0
