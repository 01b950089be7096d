---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the variables of heartbeat
  steadfast.ha.cluster_params:
    system: heartbeat
    # The name of the group may be known only to the play that built the cluster.
    members: "{{ ansible_play_hosts_all }}"
  register: __heartbeat_params

- name: Verify the cluster
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: verify
  vars:
    cluster_system: heartbeat
