---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# After a step with other routes or rules. The timer of the node goes on running.
- name: Connect again; a node that is cut off returns when its timer has run
  ansible.builtin.wait_for_connection:
    timeout: "{{ __cluster_steps.reconnect.guard.seconds + 120 }}"

- name: Read whether the timer still runs
  ansible.builtin.stat:
    path: "{{ __cluster_steps.reconnect.pending_file }}"
  register: __keepalived_pending

- name: Fail if the timer has undone the routes and rules
  ansible.builtin.fail:
    msg: The new routes or rules of keepalived have cut Ansible off, and the timer of the node has undone them.
  when: not __keepalived_pending.stat.exists
