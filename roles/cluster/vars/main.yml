---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Task files of a plan that are in this role. All others are in the role of the system.
__cluster_shared: [rolling, load, wait_healthy, replan, remove_members, health, report_change, try_install, record_before, uninstall]
# By way of the directory of all roles, so that both are right in whichever role they are used.
__cluster_shared_tasks: "{{ role_path | dirname }}/cluster/tasks"
__cluster_system_tasks: "{{ role_path | dirname }}/{{ cluster_system }}/tasks"

# What the role of the system has registered, and its variables.
__cluster_params: "{{ lookup('ansible.builtin.vars', '__' ~ cluster_system ~ '_params').params }}"
__cluster_validation: "{{ lookup('ansible.builtin.vars', '__' ~ cluster_system ~ '_validation').validation }}"
__cluster_plan: "{{ lookup('ansible.builtin.vars', '__' ~ cluster_system ~ '_plan') }}"
# Arguments of SYSTEM_info that are the same in all health checks, on all hosts.
__cluster_common_expected: "{{ lookup('ansible.builtin.vars', '__' ~ cluster_system ~ '_expected', default={}) }}"
__cluster_absent: "{{ lookup('ansible.builtin.vars', cluster_system ~ '_absent_members') }}"
__cluster_settle_timeout: "{{ lookup('ansible.builtin.vars', cluster_system ~ '_settle_timeout') }}"

__cluster_turn: "{{ __cluster_plan.turns[__cluster_turn_number] }}"
__cluster_other_turns: "{{ __cluster_plan.turns | map(attribute='name') | list }}"
__cluster_before: "{{ __cluster_other_turns[:__cluster_turn_number] | reject('eq', __cluster_turn.name) | unique | list }}"
__cluster_after: "{{ __cluster_other_turns[__cluster_turn_number:] | reject('eq', __cluster_turn.name) | unique | list }}"
__cluster_begun: "{{ __cluster_before | select('in', __cluster_after) | list }}"
__cluster_progress: >-
  Done: {{ __cluster_before | reject('in', __cluster_begun) | join(', ') | default('none', true) }}.
  {{ 'Begun: ' ~ __cluster_begun | join(', ') ~ '. ' if __cluster_begun else '' -}}
  Not touched: {{ __cluster_after | reject('in', __cluster_begun) | join(', ') | default('none', true) }}.
  Fix the cause and run this again.
  {{ 'To restart one node only, add -e ha_node=NAME.' if __cluster_verb | default('') == 'restart' else 'It goes on where it has stopped.' }}
