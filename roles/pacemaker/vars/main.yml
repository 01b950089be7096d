---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# From the other files of this directory. See docs/distributions.md.
__pacemaker_distribution: "{{ ansible_facts | steadfast.ha.distribution_vars('pacemaker') }}"

# Results of the steps up to the plan.
__pacemaker_params: "{{ __cluster_files.config.params }}"
__pacemaker_values: "{{ __cluster_files.config['values'] }}"
__pacemaker_layout: "{{ __pacemaker_params.layout }}"
__pacemaker_coordinator: "{{ __pacemaker_values.coordinator }}"
__pacemaker_change: "{{ __cluster_files.config.change }}"
__pacemaker_chosen_packages: "{{ __cluster_files.config.packages }}"

# What the system needs of its machine. See PlayInput in plugins/module_utils/node/params.py.
__pacemaker_names: "{{ [pacemaker_addresses] | flatten }}"
__pacemaker_needs:
  # Without it, stopping a VIP removes all later addresses of its subnet.
  sysctl: {net.ipv4.conf.all.promote_secondaries: 1}
  addresses: "{{ pacemaker_addresses }}"
  # A restart of networkd removes the VIPs.
  units: [corosync, corosync-qdevice, pacemaker, sbd, systemd-networkd]
  firewall:
    optional_openings: [pcsd]
    has_services: "{{ pacemaker_web_servers | length > 0 }}"
  time: "{{ pacemaker_manage_time_sync | bool }}"
  selinux_rules: "{{ __pacemaker_distribution.selinux_rules if pacemaker_manage_selinux | bool else [] }}"
  selinux_booleans: "{{ {'daemons_enable_cluster_mode': true} if pacemaker_manage_selinux | bool else {} }}"

# The ports of every cluster, and those of links that use SCTP.
__pacemaker_openings:
  - name: corosync
    protocol: udp
    port: &ports "{{ ['5404-5412'] + (pacemaker_links | map(attribute='mcastport', default=5405) | reject('in', range(5404, 5413)) | unique | list) }}"
    from: "{{ pacemaker_members }}"
  - name: pcsd
    protocol: tcp
    port: 2224
    from: "{{ pacemaker_members }}"
__pacemaker_sctp_openings:
  - name: corosync over sctp
    protocol: sctp
    port: *ports
    from: "{{ pacemaker_members }}"
