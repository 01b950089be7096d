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
      when: &has_no_manager lab_release is not search('stand-in')

    - name: Set the route
      ansible.builtin.systemd_service:
        name: default-route
        state: started
        enabled: true
      when: *has_no_manager

    - name: Provide the web server
      when: example in ['readme', 'heartbeat', 'keepalived', 'pacemaker']
      block:
        - name: Install it on Debian
          ansible.builtin.apt:
            name: nginx-light
            install_recommends: false
            policy_rc_d: "{{ 101 if example == 'pacemaker' else omit }}"
          when: lab_os_family == 'Debian'

        - name: Install it on EL
          ansible.builtin.dnf:
            name: nginx
          when: lab_os_family == 'RedHat'

        - name: Start it, as the package does on Debian
          ansible.builtin.systemd_service:
            name: nginx
            state: started
            enabled: true
          when: lab_os_family == 'RedHat' and example != 'pacemaker'

    - name: Let an administrator log in by SSH, and use sudo
      when: example_uses_ssh
      block:
        - name: Install sshd and sudo
          ansible.builtin.apt:
            name: [openssh-server, sudo]
            install_recommends: false
          when: lab_os_family == 'Debian'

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
    # It needs apt.
    demo_builder: "{{ ('client' if hostvars[groups.tomcat[0]].lab_os_family == 'RedHat' else groups.tomcat[0]) if 'tomcat' in groups else 'tomcat' }}"
    demo_dir: "{{ example_dir }}"
