---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Prepare the machines as every scenario does
  ansible.builtin.import_playbook: ../lab/prepare.yml

- name: Install the fence agent of the lab
  ansible.builtin.import_playbook: ../lab/fence_agent.yml
  vars:
    lab_fenced_group: heartbeat

- name: Install the devices
  hosts: heartbeat
  gather_facts: false
  tasks:
    - name: Install the plugins of cluster-glue
      ansible.builtin.apt:
        name: cluster-glue
        install_recommends: false

    - name: Install the stand-ins for hardware
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: /usr/local/bin/{{ item }}
        mode: "0755"
      loop: [ipmitool, lab_devices.py]

    - name: Write the parameters of the fence agent
      ansible.builtin.copy:
        dest: /etc/power-of-node1
        content: |
          ip={{ lab_networks.service.router }}
          token_file=/etc/steadfast-lab.token
          plug=node1
          action=off
          hostlist=node1
        mode: "0600"

    - name: Write the unit of serial cable and watchdog
      ansible.builtin.copy:
        dest: /etc/systemd/system/lab-devices.service
        content: |
          [Unit]
          Before=heartbeat.service
          [Service]
          Type=notify
          ExecStart=/usr/local/bin/lab_devices.py {{ inventory_hostname }} {{ groups['heartbeat'] | reject('eq', inventory_hostname) | first }}
          [Install]
          WantedBy=multi-user.target
        mode: "0644"

    - name: Start serial cable and watchdog
      ansible.builtin.systemd_service:
        name: lab-devices.service
        state: started
        enabled: true
        daemon_reload: true
