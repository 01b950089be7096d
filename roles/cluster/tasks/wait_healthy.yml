---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The last task file of a turn. The plan says what is expected of this node before the next one is changed.
- name: Wait until this node is healthy
  steadfast.ha.cluster_state:
    system: "{{ cluster_system }}"
    wait: "{{ __cluster_settle_timeout }}"
    expected: "{{ cluster_turn.expected | default({}) }}"
  register: __cluster_state

- name: Fail unless this node is healthy
  ansible.builtin.fail:
    msg: "{{ __cluster_state.problems | join('; ') }}. See {{ __cluster_plan.logs }} on this node."
  when: __cluster_state.problems | length > 0
