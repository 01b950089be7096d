---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# With __node_is_checking, cluster_plan ends a role after its draft.
- name: Check the variables of the systems before anything is changed
  ansible.builtin.include_tasks: "{{ __node_plan.systems }}"
