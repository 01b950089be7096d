---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The watches ask for a write only where this one works.
- name: Write a document through the node
  module_defaults:
    group/steadfast.ha.elasticsearch: "{{ __cluster_steps.note_writes.login }}"
  steadfast.ha.elasticsearch_node:
    state: noted
  changed_when: false
