---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What an operator has before the first run: machines with a default route, SSH, and the service that the cluster is for.
- name: Prepare the machines as every scenario does
  ansible.builtin.import_playbook: ../prepare.yml

- name: Prepare the nodes
  hosts: all:!lab_clients
  gather_facts: false
  tasks:
    - name: Write a unit that sets the default route
      ansible.builtin.copy:
        dest: /etc/systemd/system/default-route.service
        content: |
          [Unit]
          Before=network-online.target
          [Service]
          Type=oneshot
          ExecStart=ip route replace default via {{ lab_networks.service.router }}
          [Install]
          WantedBy=multi-user.target
        mode: "0644"

    - name: Set the route
      ansible.builtin.systemd_service:
        name: default-route
        state: started
        enabled: true

    - name: Install the web server
      ansible.builtin.apt:
        name: nginx-light
        install_recommends: false
        policy_rc_d: "{{ 101 if example == 'pacemaker' else omit }}"
      when: example in ['readme', 'heartbeat', 'keepalived', 'pacemaker']

    - name: Let an administrator log in by SSH, and use sudo
      when: example_uses_ssh
      block:
        - name: Install sshd and sudo
          ansible.builtin.apt:
            name: [openssh-server, sudo]
            install_recommends: false

        - name: Add the user
          ansible.builtin.user:
            name: admin
            password: "*"

        - name: Allow the key and sudo
          ansible.builtin.lineinfile:
            path: "{{ item.path }}"
            line: "{{ item.line }}"
            create: true
            mode: "0444"
          loop:
            - {path: /home/admin/.ssh/authorized_keys, line: "{{ lookup('ansible.builtin.file', example_dir ~ '/key.pub', errors='ignore') }}"}
            - {path: /etc/sudoers.d/admin, line: "admin ALL=(ALL) NOPASSWD: ALL"}

- name: Install the fence agent of the lab
  ansible.builtin.import_playbook: ../fence_agent.yml

- name: Build the application
  ansible.builtin.import_playbook: ../../../examples/tomcat_demo/build.yml
  vars:
    demo_builder: "{{ groups.tomcat | default(['tomcat']) | first }}"
    demo_dir: "{{ example_dir }}"
