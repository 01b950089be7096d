---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# One stage of a rotation. See plugins/module_utils/systems/heartbeat/verbs/rotation.py.
- name: Write authkeys
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __heartbeat_config.rendered.authkeys.path }}"], content: "{{ cluster_turn.text }}", mode: "0600"}
  diff: false

# Unlike systemctl, hbctl returns only when the daemon has loaded the file.
- name: Let the daemon load the keys
  steadfast.ha.heartbeat_step:
    step: hbctl
    config:
      argv: ["{{ heartbeat_python }}", "{{ heartbeat_zipapp_path }}", reload]
  when: __cluster_host.state.running

# A daemon signs with another key only after it has heard that its peers have that key.
- name: Wait for two heartbeats
  ansible.builtin.wait_for:
    timeout: "{{ cluster_turn.wait }}"
