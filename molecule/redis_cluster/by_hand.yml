---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What an operator has switched by hand stays so.
- name: Stop and disable a replica by hand
  hosts: node3
  gather_facts: false
  tasks:
    - name: Stop and disable it
      ansible.builtin.shell: |
        for port in 7000 7001; do grep -q myself,slave "/var/lib/steadfast-redis/$port/nodes.conf" && break; done
        systemctl disable --now "steadfast-redis@$port" && echo "$port"
      register: scenario_stopped
      changed_when: true

- name: Change a setting
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars:
    redis_cluster_config: {lfu-log-factor: 30}

- name: Verify the cluster without it
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_verify

- name: Check that it is still stopped
  hosts: node3
  gather_facts: false
  tasks:
    - name: Check its unit and its file
      ansible.builtin.shell: >-
        grep -x 'lfu-log-factor 30' /etc/steadfast-redis/{{ scenario_stopped.stdout }}.conf &&
        test "$(systemctl show --value --property=ActiveState steadfast-redis@{{ scenario_stopped.stdout }})" = inactive
      changed_when: false

- name: Start it with consent
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars: {redis_cluster_allowed_repairs: [start_stopped]}

- name: Enable it again
  hosts: node3
  gather_facts: false
  tasks:
    - name: Enable its unit
      ansible.builtin.systemd_service:
        name: steadfast-redis@{{ scenario_stopped.stdout }}.service
        enabled: true
      register: scenario_enabled
      failed_when: scenario_enabled is not changed or scenario_enabled.status.ActiveState != 'active'
