---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Configure the node
  steadfast.ha.node_apply:
    change: "{{ __node_config.changes[item] }}"
  loop: "{{ __node_config.apply }}"
  loop_control:
    label: "{{ __node_config.changes[item].action }}"
