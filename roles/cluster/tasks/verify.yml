---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The health check that operators run. It changes nothing.
- name: Check the health of the cluster
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/health.yml"

- name: Verify network, time and the other prerequisites of the nodes
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_node.yml"
  vars:
    cluster_is_strict: true
