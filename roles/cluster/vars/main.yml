---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Task files of a plan that are in this role. All others are in the role of the system.
__cluster_shared: [refused, departed, act, in_turn, health]
# By way of the folder of all roles, so that both are also right inside the role rolling.
__cluster_shared_tasks: "{{ role_path | dirname }}/cluster/tasks"
__cluster_system_tasks: "{{ role_path | dirname }}/{{ cluster_system }}/tasks"

# What the role of the system has registered, and its variables.
__cluster_requests: "__{{ cluster_system }}_request"
__cluster_plan: "{{ lookup('ansible.builtin.vars', '__' ~ cluster_system ~ '_plan') }}"
__cluster_action: "{{ lookup('ansible.builtin.vars', '__' ~ cluster_system ~ '_trial').action }}"
__cluster_absent: "{{ lookup('ansible.builtin.vars', cluster_system ~ '_absent_members') }}"
__cluster_is_enabled: "{{ lookup('ansible.builtin.vars', cluster_system ~ '_is_enabled') }}"
__cluster_settle_timeout: "{{ lookup('ansible.builtin.vars', cluster_system ~ '_settle_timeout') }}"

__cluster_refusal: "{{ __cluster_plan.msg }}"
