---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Before the role of a system. That role opens the ports and makes the settings itself.
- name: Find out whether a chore is asked for, or has to be taken back
  steadfast.ha.node_step:
    step: chores
  register: __node_chores
  tags: [always]

- name: Do the chores, such as networks, disks and packages
  ansible.builtin.include_role:
    name: steadfast.ha.node
    rolespec_validate: false
  vars:
    __cluster_node_scope: chores
  when: __node_chores.has_chores | default(false)
  tags: [always]
