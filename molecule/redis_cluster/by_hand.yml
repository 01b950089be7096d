---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# An instance that an operator has stopped stays stopped.
- name: Stop a replica by hand, and change the cluster
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - name: Stop and disable a replica
          at: node3
          shell: |
            for port in 7000 7001; do grep -q myself,slave "/var/lib/steadfast-redis/$port/nodes.conf" && break; done
            systemctl disable --now "steadfast-redis@$port"
            echo "$port" > /run/scenario-port
        - {name: Change a setting, playbook: redis_cluster, with: {redis_cluster_config: {lfu-log-factor: 30}}}
        - {name: Verify without the replica, playbook: redis_cluster_verify, fails: true, prints: no replica in sync}
        - name: Check that the replica has the new file and is still stopped
          at: node3
          shell: |
            port=$(cat /run/scenario-port)
            grep -x 'lfu-log-factor 30' "/etc/steadfast-redis/$port.conf"
            test "$(systemctl show --value --property=ActiveState "steadfast-redis@$port")" = inactive
        - {name: Start the replica with consent, playbook: redis_cluster, with: {redis_cluster_allowed_repairs: [start_stopped]}}
        - name: Check that the replica runs and is still disabled, then enable it
          at: node3
          shell: |
            unit=steadfast-redis@$(cat /run/scenario-port)
            systemctl is-active "$unit"
            if systemctl is-enabled "$unit"; then exit 1; fi
            systemctl enable "$unit"
