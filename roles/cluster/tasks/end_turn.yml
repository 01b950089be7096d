---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Answer the roll call of a way back
  ansible.builtin.set_fact:
    __cluster_roll_call: "{{ __cluster_roll_call + ['answers'] }}"
  when: __cluster_roll_call | default([]) | length > 0

- name: Watch what the turn has done
  ansible.builtin.include_tasks: ../../cluster/tasks/observe.yml
  when:
    - __cluster_turn.is_watched
    - __cluster_lock_check.error | length == 0
    - __cluster_turn_failures | length == 0

# Every host fails. If only one did, and the caller rescued it, the others would go on to the next turn.
- name: Stop the rolling change  # noqa: jinja[invalid] - the linter has no number for the slices
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "STOPPED: {{ __cluster_lock_check.error or __cluster_turn_error }}"
    __cluster_turn_error: >-
      the change of {{ __cluster_turn.name }} failed{{ ' ' if __cluster_failures | join is match('on |at ') else ': ' -}}
      {{ __cluster_failures | join('; ') }} -- {{ __cluster_progress }}
    __cluster_failures: "{{ __cluster_turn_failures or [__cluster_judge.msg | default('') if __cluster_turn.is_watched else ''] | select | list }}"
    __cluster_names: "{{ __cluster_plan.turns | map(attribute='name') | list }}"
    __cluster_before: "{{ __cluster_names[:__cluster_turn_number] | reject('eq', __cluster_turn.name) | unique | list }}"
    __cluster_after: "{{ __cluster_names[__cluster_turn_number:] | reject('eq', __cluster_turn.name) | unique | list }}"
    __cluster_begun: "{{ __cluster_before | select('in', __cluster_after) | list }}"
    __cluster_progress: >-
      Done: {{ __cluster_before | reject('in', __cluster_begun) | join(', ') | default('none', true) }}.
      {{ 'Begun: ' ~ __cluster_begun | join(', ') ~ '. ' if __cluster_begun else '' -}}
      Not touched: {{ __cluster_after | reject('in', __cluster_begun) | join(', ') | default('none', true) }}.
      Fix the cause and run this again.
      {{ 'To restart one node only, add -e ha_node=NAME.' if __cluster_verb | default('') == 'restart' else 'It goes on where it has stopped.' }}
  when: __cluster_lock_check.error | length > 0 or __cluster_failures | length > 0
