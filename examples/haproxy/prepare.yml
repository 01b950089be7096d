---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Stands in for your own roles: installs two web servers and HAProxy on Debian.
- name: Set up the web servers
  hosts: web
  become: true
  gather_facts: false
  tasks:
    - name: Install nginx
      ansible.builtin.apt:
        name: nginx-light
        install_recommends: false
        cache_valid_time: 86400

- name: Set up the balancers
  hosts: keepalived
  become: true
  gather_facts: false
  tasks:
    - name: Install HAProxy
      ansible.builtin.apt:
        name: haproxy
        install_recommends: false
        cache_valid_time: 86400

    - name: Add the web servers, and the page for the health check
      ansible.builtin.blockinfile:
        path: /etc/haproxy/haproxy.cfg
        block: |
          frontend alive
              bind 127.0.0.1:8404
              monitor-uri /alive

          listen web
              bind :80
              option redispatch 1
              server web1 web1:80 check
              server web2 web2:80 check
        validate: haproxy -c -f %s
      notify: Reload HAProxy

  handlers:
    - name: Reload HAProxy
      ansible.builtin.systemd_service:
        name: haproxy
        state: reloaded
