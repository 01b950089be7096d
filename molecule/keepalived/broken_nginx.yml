---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Change the files of a running nginx
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - {name: Break a file on a backup, at: node3, shell: echo 'garbage;' > /etc/nginx/conf.d/broken.conf}
        - name: Verify with that file
          playbook: keepalived_verify
          fails: true
          prints: "node3: nginx runs, but would not start again: .*garbage"
        - name: Repair it, and name another user
          at: node3
          shell: rm /etc/nginx/conf.d/broken.conf; sed -i 's/^user www-data/user daemon/' /etc/nginx/nginx.conf
        - name: Send requests without a pause
          at: [node1, node3]
          shell: >-
            systemd-run --unit scenario-load --property RuntimeMaxSec=120 python3 -c
            'import urllib.request as web; all(web.urlopen("http://127.0.0.1/").read() for _ in range(10**6))'
        - {name: Verify under that load, playbook: keepalived_verify, prints: ready to take over}
        - {name: End the load. It has had no error, at: [node1, node3], shell: systemctl is-active scenario-load; systemctl stop scenario-load}
        - name: Check that the workers still own their directory, and restore the user
          at: node3
          shell: test "$(stat --format %U /var/lib/nginx/body)" = www-data; sed -i 's/^user daemon/user www-data/' /etc/nginx/nginx.conf
