---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Make the node the master
  module_defaults:
    group/steadfast.ha.elasticsearch: "{{ __cluster_steps.elect.login }}"
  steadfast.ha.elasticsearch_node:
    state: elected
    names: "{{ __cluster_steps.elect.names }}"
    voters: "{{ __cluster_steps.elect.voters }}"
