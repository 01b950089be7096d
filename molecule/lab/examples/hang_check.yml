---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Install curl
  ansible.builtin.import_playbook: curl.yml

- name: Turn a hang of nginx into a crash
  hosts: all:!lab_clients
  gather_facts: false
  tasks:
    - name: Write a unit that kills nginx if it does not answer (curl ends with 28 after a timeout)
      ansible.builtin.copy:
        dest: /etc/systemd/system/nginx-hang-check.service
        content: |
          [Service]
          ExecStart=sh -c 'while sleep 0.5; do curl -sm1 -o /dev/null 127.0.0.1; [ $$? != 28 ] || systemctl kill -s KILL nginx; done'
          [Install]
          WantedBy=multi-user.target
        mode: "0644"

    - name: Start that unit
      ansible.builtin.systemd_service:
        name: nginx-hang-check
        state: started
        enabled: true
