---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: "Inject the fault: {{ fault.title }}" # noqa: command-instead-of-shell
  ansible.builtin.shell: "{{ fault.command }}"
  changed_when: true
  environment: {OTHER: "{{ scenario_other }}"}

- name: Repair the cluster
  ansible.builtin.include_role:
    name: steadfast.ha.redis_cluster
  vars:
    # An outage that is not repaired fails the run.
    __cluster_is_own_playbook: true
    redis_cluster_address: "{{ scenario_other if fault.is_moved is defined else lab_addresses.service }}"
    redis_cluster_allowed_repairs: "{{ fault.allow | default([]) }}"
