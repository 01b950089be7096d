---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Configure the node
  steadfast.ha.node_apply:
    change: "{{ __cluster_files.node.config.changes[item] }}"
  loop: "{{ __cluster_steps.node_settings.changes }}"
  loop_control:
    label: "{{ __cluster_files.node.config.changes[item].action }}"
  when: "'node_settings' in __cluster_steps"
