---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop, because a keyword of the play would give a wrong plan
  ansible.builtin.include_tasks: "{{ role_path | dirname }}/cluster/tasks/fail.yml"
  vars:
    cluster_error: "{{ lookup('ansible.builtin.vars', '__' ~ role_path | basename ~ '_membership').errors | join(' ') }}"
    cluster_stopping_hosts: ["{{ inventory_hostname }}"]
