---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Stops and starts all instances at once, then kills all. Data and slots must survive.
- name: Write the test keys
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: write}

- name: Stop everything and start it again
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Stop all instances
      ansible.builtin.systemd_service:
        name: "steadfast-redis@{{ item }}.service"
        state: stopped
      loop: [7000, 7001]

    - name: Start all instances
      ansible.builtin.systemd_service:
        name: "steadfast-redis@{{ item }}.service"
        state: started
      loop: [7000, 7001]

# Some masters have handed over. The failback would take a minute.
- name: Spread the masters again
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_spread

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_verify

- name: Read the test keys
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: read}

# The AOF is synced every second, and these keys are older. systemd restarts the instances.
- name: Kill everything
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Kill all instances
      ansible.builtin.command:
        argv: [systemctl, kill, --signal=KILL, "steadfast-redis@7000.service", "steadfast-redis@7001.service"]
      changed_when: true

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_verify

- name: Read the test keys
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: read}
