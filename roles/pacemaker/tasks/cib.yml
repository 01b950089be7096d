---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Push the changes of the CIB
  steadfast.ha.pacemaker_cib:
    configuration: "{{ __pacemaker_mine.trial.configuration }}"
    secrets: "{{ pacemaker_secrets }}"
    scope: "{{ pacemaker_scope }}"
    nodes: "{{ __pacemaker_mine.names }}"
    wait_timeout: "{{ pacemaker_operation_timeout }}"
  register: __pacemaker_cib
  # shown with the plan
  diff: false
  when: __pacemaker_speaks

# Every host fails, so that a rescue goes on with all of them.
- name: Stop if a declared resource could not be started
  ansible.builtin.fail:
    msg: "The cluster has the new configuration. {{ __pacemaker_not_started | join('. ') }}"
  when: __pacemaker_not_started | length > 0
  vars:
    __pacemaker_not_started: "{{ hostvars[__pacemaker_mine.speaker]['__pacemaker_cib'].not_started | default([]) }}"

- name: Remove former members from the CIB
  steadfast.ha.pacemaker_node:
    action: forget
    node: "{{ item }}"
  loop: "{{ __pacemaker_mine.departed | list }}"
  when: __pacemaker_speaks
