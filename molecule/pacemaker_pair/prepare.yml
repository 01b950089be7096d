---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Prepare the machines as every scenario does
  ansible.builtin.import_playbook: ../lab/prepare.yml

- name: Install the fence agent of the lab
  ansible.builtin.import_playbook: ../lab/fence_agent.yml

- name: Install the service of the cluster
  hosts: pacemaker
  gather_facts: false
  tasks:
    # Only the cluster may start nginx.
    - name: Install nginx without starting it
      ansible.builtin.apt:
        name: nginx-light
        install_recommends: false
        policy_rc_d: 101

    - name: Disable the unit, because the cluster starts it
      ansible.builtin.systemd_service:
        name: nginx.service
        enabled: false

    - name: Serve a page that names its node
      ansible.builtin.copy:
        dest: /var/www/html/index.html
        content: "served by {{ inventory_hostname }}\n"
        mode: "0644"
