---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A package can remove another one, as chrony does with systemd-timesyncd.
- name: Record the state before the installation
  steadfast.ha.node_apply:
    change: "{{ __cluster_files.node.config.changes[item] }}"
    step: record
  loop: "{{ __cluster_steps.node_packages.changes }}"

- name: Install packages
  ansible.builtin.include_tasks: ../../cluster/tasks/install_packages.yml
  vars:
    cluster_packages: "{{ __cluster_steps.node_packages.packages }}"
