---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Install corosync, Pacemaker and the agents
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: install
  vars:
    cluster_packages: "{{ __pacemaker_platform.packages + __pacemaker_platform.agent_packages }}"
    cluster_os_family: "{{ __pacemaker_platform.os_family }}"
    cluster_repository: "{{ __pacemaker_platform.repository }}"
  when: __pacemaker_validation.validation.missing_packages | length > 0
