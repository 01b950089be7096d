---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Enable the repository of the cluster software on EL
  steadfast.ha.cluster_packages:
    packages: "{{ dict(__cluster_steps.packages.names | product(['pacemaker_packages or pacemaker_agent_packages'])) }}"
    repositories: "{{ __pacemaker_chosen_packages.repositories }}"
    repository_variable: pacemaker_repository
    prepare: true
  when:
    - "'packages' in __cluster_steps"
    - ansible_facts['os_family'] == 'RedHat'

- name: Install corosync, Pacemaker and the agents
  ansible.builtin.include_tasks: ../../cluster/tasks/install_packages.yml
  vars:
    cluster_packages: "{{ __pacemaker_chosen_packages.cluster + __pacemaker_chosen_packages.agents }}"
  when: "'packages' in __cluster_steps"

# Debian's package enables it. If this run ended here, the next boot would start sbd with the settings of the package.
- name: Disable sbd until it has its settings
  ansible.builtin.systemd_service:
    name: sbd.service
    enabled: false
  when: "'disable_new_sbd' in __cluster_steps"

- name: Test the new files again
  ansible.builtin.include_tasks: ../../cluster/tasks/retest.yml
  when: __cluster_plan.retests_after_packages
