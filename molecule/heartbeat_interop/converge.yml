---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Install Linux-HA heartbeat
  hosts: heartbeat
  gather_facts: false
  tasks:
    - name: Install Debian's package
      ansible.builtin.apt:
        # without netbase the C daemon crashes at a ping line; its IPaddr needs ifconfig
        name: [heartbeat, netbase, net-tools]
        install_recommends: false
        update_cache: true
        cache_valid_time: 43200
