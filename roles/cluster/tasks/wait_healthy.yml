---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The last task of a turn. The plan says what is expected of this node before the next one is changed.
- name: Wait until this node is healthy
  steadfast.ha.cluster_wait:
    expected: "{{ __cluster_steps.wait.expected }}"
  # end_turn.yml stops the run with the reason. A failure here would print it a second time.
  register: __cluster_turn_result
  when: "'wait' in __cluster_steps"
