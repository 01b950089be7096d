---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The classic pair with full host names: multicast, compression, deadtime 8 with warntime 10 and no initdead.
all:
  vars:
    # one SSH call for a task instead of several
    ansible_pipelining: true
  children:
    heartbeat:
      hosts:
        node1.hoo.com:
          ansible_host: 172.16.1.11
        node2.hoo.com:
          ansible_host: 172.16.1.12
      vars:
        node_manage_hostname: true
        node_manage_hosts: true
        node_manage_ssh_trust: true
        node_time_servers: [172.16.0.1]
        # on Debian: apache2
        node_packages: [httpd]
        node_services: {httpd: cluster}
        heartbeat_logfile: /var/log/ha-log
        heartbeat_keepalive: 1000ms
        heartbeat_deadtime: "8"
        heartbeat_warntime: "10"
        heartbeat_initdead: ""
        heartbeat_udpport: 694
        heartbeat_links:
          - type: mcast
            device: eth0
            group: 225.16.1.1
        heartbeat_auto_failback: true
        heartbeat_pings: [172.16.0.1]
        heartbeat_compression: bz2
        heartbeat_compression_threshold: 2
        heartbeat_vip_groups:
          - node: node1.hoo.com
            addresses:
              - ip: 192.168.249.188
                prefix: 24
                device: eth0
            # on Debian: apache2
            services: [httpd]
