---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the variables of heartbeat
  steadfast.ha.cluster_read:
    parts: []
  register: __cluster_host

- name: Verify the cluster and its nodes
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/verify.yml"
