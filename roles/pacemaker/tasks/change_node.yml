---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# One turn of the rolling change. The cluster is in maintenance mode.
- name: Stop the daemons of this node, and leave the resources running
  ansible.builtin.systemd_service:
    name: "{{ __pacemaker_layout.services[item] }}"
    state: stopped
  loop: "{{ __cluster_steps.stop_services.names }}"
  when: "'stop_services' in __cluster_steps"

- name: Upgrade the packages of corosync and Pacemaker
  ansible.builtin.include_tasks: ../../cluster/tasks/install_packages.yml
  vars:
    cluster_packages: "{{ __pacemaker_chosen_packages.cluster }}"
    cluster_package_state: latest
  when: "'upgrade' in __cluster_steps"

- name: Configure and start the cluster services
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/services.yml"
