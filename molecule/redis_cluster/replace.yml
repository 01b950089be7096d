---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A machine is lost with everything on it, and an empty one takes its name and address.
- name: Write the test keys
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: write}

- name: Lose a machine
  hosts: node3
  gather_facts: false
  tasks:
    - name: Stop and disable its instances
      ansible.builtin.systemd_service:
        name: "steadfast-redis@{{ item }}.service"
        state: stopped
        enabled: false
      loop: [7000, 7001]

    - name: Remove the server
      ansible.builtin.apt:
        name: "{{ redis_cluster_flavour }}-server"
        state: absent
        purge: true

    - name: Delete its data and configuration
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: [/etc/steadfast-redis, /var/lib/steadfast-redis, /etc/systemd/system/steadfast-redis@7000.service, /etc/systemd/system/steadfast-redis@7001.service]

- name: Set up the empty machine
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster

- name: Verify the cluster, and that the new machine has a master
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_verify

- name: Read the test keys
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: read}
