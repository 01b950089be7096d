---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Bring the lab's fence agent
  ansible.builtin.import_playbook: ../fence_agent.yml

- name: Bring curl
  ansible.builtin.import_playbook: curl.yml

- name: Name the fence device, and turn a hang of nginx into a crash
  hosts: heartbeat
  gather_facts: false
  tasks:
    - name: Write the parameters of the fence device
      ansible.builtin.copy:
        dest: /etc/fence-device
        content: |
          ip={{ lab_networks.service.router }}
          token_file=/etc/steadfast-lab.token
        mode: "0600"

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
