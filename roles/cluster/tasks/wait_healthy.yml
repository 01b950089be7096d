---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The last task file of a turn. The plan says what is expected of this node before the next one is changed.
- name: Wait until this node is healthy
  steadfast.ha.cluster_state:
    system: "{{ cluster_system }}"
    wait: "{{ __cluster_settle_timeout }}"
    parts: [runtime]
    expected: "{{ cluster_turn.expected | default({}) | combine(__cluster_common_expected) }}"
  register: __cluster_state

# At the end of a turn, the role stops the run with this reason. A failure here would print it a second time.
- name: Record why this node is not healthy
  ansible.builtin.set_fact:
    __cluster_failure: "on {{ inventory_hostname }}: {{ __cluster_reason }}"
  vars: &reason
    # A service that was down before must not stop the play that may repair it.
    __cluster_problems: >-
      {{ __cluster_state.problems | reject('in', __cluster_plan.baseline.problems[inventory_hostname] | default([])) | list }}
    __cluster_reason: "{{ __cluster_problems | join('; ') }}. See {{ __cluster_plan.logs }} on this node."
    __cluster_ends_turn: "{{ __cluster_turn_number is defined and __cluster_turn.tasks[-1] == 'wait_healthy' }}"
  when: __cluster_problems | length > 0 and __cluster_ends_turn | bool

- name: Fail unless this node is healthy
  ansible.builtin.fail:
    msg: "{{ __cluster_reason }}"
  vars: *reason
  when: __cluster_problems | length > 0 and not __cluster_ends_turn | bool
