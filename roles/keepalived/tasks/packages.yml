---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Install keepalived
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: install
  vars:
    cluster_packages: "{{ __keepalived_config.packages + __keepalived_node.check_packages }}"
  when: not __keepalived_node.is_installed
