---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Prepare the machines as every scenario does
  ansible.builtin.import_playbook: ../lab/prepare.yml

- name: Install the services of the cluster
  hosts: heartbeat:heartbeat_spare
  gather_facts: false
  tasks:
    - name: Install nginx
      ansible.builtin.import_tasks: ../lab/tasks/install.yml
      vars: {packages: [nginx-light]}

    - name: Serve a page that names its node
      ansible.builtin.copy:
        dest: "{{ lab_web_root }}/index.html"
        content: "served by {{ inventory_hostname }}\n"
        mode: "0644"

    - name: Run nginx on every node
      ansible.builtin.systemd_service:
        name: nginx.service
        state: started
        enabled: true

    # For the group that includes its service. It notifies systemd when it is ready, so that its start can be measured.
    - name: Install a web server that the cluster starts
      ansible.builtin.copy:
        dest: /usr/local/lib/steadfast-page.py
        content: |
          import functools, http.server, os, socket
          handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory="{{ lab_web_root }}")
          # With the default of 5, a short delay on a busy machine drops connections, which looks like an outage.
          http.server.ThreadingHTTPServer.request_queue_size = 256
          server = http.server.ThreadingHTTPServer(("", 8080), handler)
          with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
              systemd.sendto(b"READY=1", os.environ["NOTIFY_SOCKET"])
          server.serve_forever()
        mode: "0644"

    - name: Install the unit of that server
      ansible.builtin.copy:
        dest: /etc/systemd/system/steadfast-page.service
        content: |
          [Unit]
          Description=A page on port 8080 that only the holder of the group serves
          [Service]
          Type=notify
          # not a line in the journal per request
          StandardError=null
          ExecStart=/usr/bin/python3 /usr/local/lib/steadfast-page.py
          [Install]
          WantedBy=multi-user.target
        mode: "0644"

    # A package would do the same. The role must disable the unit.
    - name: Enable the unit
      ansible.builtin.systemd_service:
        name: steadfast-page.service
        enabled: true
        daemon_reload: true
