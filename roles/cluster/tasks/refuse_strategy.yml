---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop, because the hosts do not reach each task together
  ansible.builtin.include_tasks: "{{ role_path | dirname }}/cluster/tasks/fail.yml"
  vars:
    cluster_error: "strategy: with free or host_pinned, the hosts cannot be planned together. Give this role a play of its own, with the strategy linear."
    cluster_stopping_hosts: ["{{ inventory_hostname }}"]
