---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For the phase remove_secrets.
- name: Remove the secrets from nodes that have left the cluster
  steadfast.ha.cluster_uninstall:
    system: "{{ __cluster_stage.system }}"
    step: secrets
    footprint: "{{ __cluster_plan.footprints[inventory_hostname] }}"
    more_files: "{{ __cluster_steps.remove_secrets.more_files | default([]) }}"
  delegate_to: "{{ item }}"
  loop: "{{ __cluster_steps.remove_secrets.hosts }}"
  register: __cluster_secrets
  ignore_unreachable: true
  # Otherwise an unreachable host ends the play here, with success.
  any_errors_fatal: false
  failed_when: false

- name: Warn about nodes that still have the secrets
  ansible.builtin.debug:
    msg: >-
      WARNING: {{ item.item }} has left the cluster, and still has its secrets ({{ item.msg | default('the module has failed') | trim }}).
      {{ __cluster_steps.remove_secrets.advice | default('Replace them with steadfast.ha.' ~ __cluster_stage.system ~ '_rotate') }}.
  loop: "{{ __cluster_secrets.results | default([]) | rejectattr('paths', 'defined') | list }}"
  loop_control:
    label: "{{ item.item }}"
