---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The role cluster runs this file, then reloads or restarts the daemon.
- name: Install the daemon
  steadfast.ha.heartbeat_artefact:
    dest: "{{ heartbeat_artefact_path }}"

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
