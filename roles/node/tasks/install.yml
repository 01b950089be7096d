---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Install the packages
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/install_for_node.yml"

- name: Read the nodes again, because a package can bring files that the other steps change
  ansible.builtin.include_tasks: plan.yml
  vars:
    cluster_done: packages
