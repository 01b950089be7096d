---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# In check mode, this takes the place of all task files of the plan.
- name: Report the nodes that would change
  ansible.builtin.debug:
    msg: Without --check, the steps of the plan would change this node.
  changed_when: true
  when: __cluster_validation.is_pending
