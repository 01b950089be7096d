---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Makes real servers of the machines of a twin. These settings last until the next boot.
- name: Set up the real servers
  hosts: direct:nat
  become: true
  gather_facts: false
  tasks:
    - name: Install nginx
      ansible.builtin.apt:
        name: nginx-light
        install_recommends: false
        cache_valid_time: 86400

    - name: Take requests for the VIP, and answer no ARP for it
      ansible.builtin.shell: |
        set -e
        echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore
        echo 2 >/proc/sys/net/ipv4/conf/all/arp_announce
        ip address replace 192.0.2.10/32 dev lo
      changed_when: true
      when: "'direct' in group_names"

    - name: Answer through the master
      ansible.builtin.command: ip route replace default via 198.51.100.1
      changed_when: true
      when: "'nat' in group_names"
