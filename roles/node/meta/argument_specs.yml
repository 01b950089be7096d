---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

argument_specs:
  main:
    short_description: Do the chores of a machine, such as networks, disks and packages
    description:
      - Sets up networks, disks, host name, SSH trust, packages, services and the hours of updates, as far as the variables ask for them.
      - The variables for firewall, kernel, names, clock, watchdog and SELinux also work with the role of a system alone.
      - The entry point C(variables) lists the variables.
  # Under main, Ansible would check them before the role's first task. See docs/decisions.md.
  variables:
    short_description: The variables of the role
    description: Do not call this entry point. The role checks these variables itself.
    options:
      node_members:
        type: list
        elements: str
        default: "{{ __cluster_member.node_members | default(ansible_play_hosts_all) }}"
        description:
          - Inventory names of all nodes of the cluster. By default the members of this host's clusters in the inventory.
          - A host in no cluster is alone. If no host of the play is in a cluster, the default is the hosts of the play.
      node_name:
        type: str
        default: "{{ inventory_hostname }}"
        description:
          - Name by which the other members find this host in C(/etc/hosts).
          - With O(node_manage_hostname) it becomes the name of the host, as C(uname -n) prints it.
      node_addresses:
        type: list
        elements: str
        default: "{{ (ansible_facts | steadfast.ha.node_own_addresses(node_cluster_address))[:1] }}"
        description:
          - Addresses to which the name of this host resolves on all members, IPv4 and IPv6. By default the first address of the interface of
            the default route, or of the first interface.
          - Never list an address that moves between nodes.
      node_firewall_addresses:
        type: list
        elements: str
        default: "{{ ([node_addresses] | flatten | map('regex_replace', '/.*', '') | list + ansible_facts | steadfast.ha.node_own_addresses) | unique }}"
        description:
          - Addresses from which this host's packets come, for the firewalls of the other members. By default O(node_addresses) and the first
            IPv4 address of each interface.
          - An address with a label, such as C(eth0:1), is taken for one that moves. If it stays on this host, list it here.
      node_aliases:
        type: list
        elements: str
        default: []
        description: More names of this host for C(/etc/hosts). A name with dots gets its first part as an alias by itself.
      node_manage_hostname:
        type: bool
        default: false
        description: Rename the host to O(node_name)? Off by default, since other programs of the host may know it by its name.
      node_manage_hosts:
        type: bool
        description:
          - Keep a block with all members in C(/etc/hosts)? If it is not set, only where a system needs the name of a member that does not
            resolve to that member, and where an earlier run has written the block.
          - Other lines are left alone, except those that give one of the members another address (such as Debian's C(127.0.1.1)); these
            become comments, because the first match wins. V(false) restores the file.
      node_manage_ssh_trust:
        type: bool
        default: false
        description:
          - Let root of each member log in on the others by SSH? Nothing of this collection needs it; scripts of an older cluster may.
          - Each host gets a key of its own, which the others take from that host's addresses only, and each knows the others by their host keys.
            Private keys stay where they are. What is there already stays; when turned off again, the keys of the members are removed.
      node_manage_firewall:
        type: bool
        description:
          - Not set, the role opens the declared ports in firewalld or ufw if one of them is switched on. In a new cluster it also closes
            the ports that only members need, with nftables. These are the bus of Redis, the transport of Elasticsearch, and AJP and the replication of Tomcat.
          - V(false) changes no firewall. A first start is then refused if a firewall blocks the cluster's own traffic.
          - V(true) opens the ports with nftables, too. The rules are in the table C(inet steadfast). On the declared ports, it accepts the members and
            drops all other sources.
          - Where another table of the host drops packets by default, the openings are also put before its rules, as rules marked
            C(steadfast). ufw and firewalld get rules of their own kind. Nothing else of the host's ruleset is touched, and everything
            is taken back when there are no openings any more.
          - When turned off again, what an earlier run opened is removed.
      node_firewall_openings:
        type: list
        elements: dict
        default: []
        description: More ports to open, such as that of your web server. The ports of the systems are opened without it.
        options:
          name:
            type: str
            required: true
            description: What it is for; appears in the ruleset as a comment.
          protocol:
            type: str
            default: udp
            choices: [udp, tcp, sctp, vrrp, ah, icmp, igmp]
            description: Protocol. Those without ports are let in as a whole. ufw has no rules for V(sctp), and is refused with it.
          port:
            type: raw
            description: Port, range such as C(6379-6380), or list of these.
          from:
            type: list
            elements: str
            required: true
            description: Inventory names of hosts, or addresses or networks, from which it is open.
      node_cluster_address:
        type: str
        default: ""
        description: >-
          This host's address in the network for the cluster alone, such as C(10.0.0.1/24). Set it in the inventory, where the systems
          find it.
      node_cluster_interfaces:
        type: list
        elements: str
        default: []
        description: >-
          The interface that gets O(node_cluster_address). Two or more become the bond C(habond). Leave it empty if the host has the
          address already.
      node_networks:
        type: list
        elements: dict
        default: []
        description: More networks, for example for storage, or a bond for the clients.
        options:
          name:
            type: str
            required: true
            description: The interface, or the name of the bond.
          addresses:
            type: list
            elements: str
            required: true
            description: IPv4 and IPv6 addresses, each with the length of its prefix.
          ports:
            type: list
            elements: str
            description: The interfaces of a bond.
          mode:
            type: str
            description: Mode of the bond, instead of O(node_bond_mode).
          mtu:
            type: int
            description: MTU in bytes.
          gateway:
            type: str
            description: Default gateway.
          dns:
            type: list
            elements: str
            description: Addresses of name servers. ifupdown needs the package resolvconf for them.
      node_bond_mode:
        type: str
        default: active-backup
        description: >-
          C(active-backup) works with every switch. Others are C(802.3ad), C(broadcast), C(balance-rr), C(balance-xor), C(balance-tlb)
          and C(balance-alb).
      node_network_manager:
        type: str
        default: auto
        description: >-
          C(networkd), C(ifupdown) or C(NetworkManager). C(auto) takes the one that runs; of several, the one with the default route.
      node_replace_network_config:
        type: bool
        default: false
        description: Take over interfaces that are configured already? Your configuration is kept, and is in force again after an undo.
      node_rollback_seconds:
        type: int
        default: 45
        description: Seconds after which a node rolls back a network change that Ansible has not confirmed.
      node_manage_time:
        type: bool
        default: false
        description: Run chrony, in place of another time daemon?
      node_time_servers:
        type: list
        elements: str
        default: []
        description: NTP servers, in place of those in chrony.conf. Turns on O(node_manage_time).
      node_time_max_offset:
        type: float
        default: 0.5
        description: Seconds by which the clock may differ from its source.
      node_iscsi_targets:
        type: list
        elements: dict
        default: []
        description: iSCSI targets to log in to, now and at boot.
        options:
          name:
            type: str
            required: true
            description: IQN of the target.
          portals:
            type: list
            elements: str
            required: true
            description: Addresses of the target, one for each path, such as C(192.0.2.10) or C([2001:db8::10]:3260).
      node_iscsi_initiator:
        type: str
        default: ""
        description: This host's IQN, for O(node_iscsi_targets). Empty keeps the one that it has.
      node_shared_disks:
        type: list
        elements: dict
        default: []
        description: Disks that get the same name on all members.
        options:
          name:
            type: str
            required: true
            description: The disk becomes C(/dev/disk/cluster/NAME).
          wwid:
            type: str
            required: true
            description: Its C(ID_SERIAL) in C(udevadm info /dev/sdX).
          has_our_data:
            type: bool
            description: Accept a disk that is not blank. Not needed once a member has the disk.
      node_manage_multipath:
        type: bool
        default: false
        description: Join the paths of each of O(node_shared_disks) with multipath?
      node_sysctl:
        type: dict
        default: {}
        description: Kernel settings. They win against those that Redis, Elasticsearch and Pacemaker need.
      node_promote_secondaries:
        type: bool
        default: false
        description: Keep the other addresses of a subnet when its first address is removed?
      node_watchdog_module:
        type: str
        default: ""
        description: Watchdog driver to load now and at boot, such as C(iTCO_wdt) or C(softdog).
      node_watchdog_blocked_modules:
        type: list
        elements: str
        default: []
        description: Other watchdog drivers to unload and to block, so that C(/dev/watchdog) is that of O(node_watchdog_module).
      node_selinux_booleans:
        type: dict
        default: {}
        description: SELinux booleans, each true or false. All SELinux variables have no effect where SELinux is disabled.
      node_selinux_ports:
        type: dict
        default: {}
        description: SELinux types, each with a list of ports such as C(8081), C(7000-7005) or C(udp/694).
      node_selinux_contexts:
        type: dict
        default: {}
        description: Directories, each with the SELinux type for it and all below it. A missing directory is created.
      node_ignored_systems:
        type: list
        elements: str
        default: []
        description: >-
          Systems whose needs are not met, or are undone. Name a system here after you have removed it from the host; that also closes
          its openings.
      node_packages:
        type: list
        elements: str
        default: []
        description: Packages to install, such as the web server behind a VIP. Their services are not started.
      node_package_names:
        type: dict
        default: {}
        description: >-
          The package of a program that the role needs, where it is not the distribution's usual one.
          The keys are C(chronyc), C(iscsiadm), C(multipath), C(nft) and C(semanage).
      node_services:
        type: dict
        default: {}
        description: >-
          Services, each with C(started) if it runs on all nodes, or with C(cluster) if the cluster starts it and so it must not start at boot.
          The role never stops a service.
      node_stagger_updates:
        type: bool
        default: false
        description: Give each member an hour of its own for unattended-upgrades or dnf-automatic? It does not turn them on.
      node_update_hour:
        type: int
        default: 1
        description: Hour of the first member, in UTC.
      node_settle_timeout:
        type: int
        default: 60
        description: Seconds to wait after a change until the clock is synchronised and all prerequisites work.
