---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# After settings that could cut Ansible off. cluster_timer is the argument of the step that has set the timer.
- name: Connect again; a node that is cut off returns when its timer has run
  ansible.builtin.wait_for_connection:
    timeout: "{{ cluster_timer.change.guard.seconds + 120 }}"

- name: Stop the timer
  steadfast.ha.node_apply:
    change: "{{ cluster_timer.change }}"
    step: keep
  register: __cluster_confirmed

- name: Fail if the timer has undone the settings
  ansible.builtin.fail:
    msg: The new settings have cut Ansible off, and the timer of the node has undone them.
  when:
    - __cluster_confirmed.problems | length > 0
    - not cluster_may_lack_timer | default(false) | bool
