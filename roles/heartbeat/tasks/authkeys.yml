---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# One stage of a rotation. See plugins/module_utils/systems/heartbeat/verbs/rotation.py.
- name: Write authkeys
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __heartbeat_config.rendered.authkeys.path }}"], content: "{{ __cluster_steps.write_keys.text }}", mode: "0600"}
  diff: false
  when: "'write_keys' in __cluster_steps"

# Unlike systemctl, hbctl returns only when the daemon has loaded the file.
- name: Let the daemon load the keys
  steadfast.ha.heartbeat_step:
    step: hbctl
    config:
      argv: ["{{ __heartbeat_config.python }}", "{{ __heartbeat_config.zipapp_path }}", reload]
  when: "'load_keys' in __cluster_steps"

# A daemon signs with another key only after it has heard that its peers have that key.
- name: Wait for two heartbeats
  ansible.builtin.wait_for:
    timeout: "{{ __cluster_steps.write_keys.wait_s }}"
  when: "'write_keys' in __cluster_steps"
