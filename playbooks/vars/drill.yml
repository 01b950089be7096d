---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What drill.yml and gameday.yml make of the variables that an operator gives. Every default of a drill_* variable that
# is used in more than one place is here, and nowhere else.

__drill_steps: >-
  {{ drill_series | default([{'fault': drill_fault | default(''), 'target': drill_target | default('')}]) }}
__drill_nodes: >-
  {{ (drill_nodes | default([])) if (drill_nodes | default([])) is not string
     else (groups[drill_nodes] | default([drill_nodes])) }}
# Nodes that a drill has switched off are not asked anything until a drill switches them on again. (Where they are left
# out, `reject` keeps the order; `difference` forgets it.)
__drill_off_nodes: >-
  {{ __drill_broken | default([]) | selectattr('returned_by', 'match', 'power_on ') | map(attribute='target') | list }}
__drill_client: >-
  {{ (groups[drill_client] | first) if (drill_client | default('')) in groups else (drill_client | default('')) }}
__drill_holder_by_state: "{{ ha_system is defined and lookup('ansible.builtin.varnames', '^drill_holder_command$') | length == 0 }}"
__drill_become: "{{ drill_become | default(false) | bool }}"
__drill_dir: "{{ drill_report_dir | default(lookup('ansible.builtin.env', 'PWD') ~ '/build/drill') }}"
__drill_lead_ms: "{{ drill_lead_ms | default(2000) | float }}"
__drill_steady_ms: "{{ drill_steady_ms | default(3000) | float }}"
__drill_seconds: "{{ drill_timeout_seconds | default(120) | int }}"
__drill_budgets: >-
  {{ ({'*': drill_budget_ms} if (drill_budget_ms | default({})) is not mapping else drill_budget_ms | default({}))
     | combine(drill_budgets | default({})) }}
# Where power hooks run, and with them the dead man's switch of a node that is off.
__drill_power_host: "{{ drill_power_host | default('localhost') }}"
# A fault ends by itself after so long, whatever happens to the controller; one that a later drill heals may last.
__drill_fault_seconds: "{{ drill_fault_seconds | default(60) | float }}"
__drill_away_seconds: "{{ drill_away_seconds | default(600) | float }}"
__drill_returns: [heal, power_on, service_start]
__drill_faults: >-
  {{ __drill_returns + ['service_stop', 'process_kill', 'freeze', 'power_off', 'reboot', 'nic_down', 'cut', 'icmp_drop',
                        'loss', 'cpu', 'disk_full', 'clock', 'clock_prepare'] }}
__drill_stamp: "{{ now(utc=true, fmt='%Y%m%dT%H%M%S') }}"
__gameday_base: "{{ gameday_dir | default(lookup('ansible.builtin.env', 'PWD') ~ '/build/gameday') }}"
