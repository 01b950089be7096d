---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

argument_specs:
  main:
    short_description: Let nodes share addresses by VRRP
    description:
      - Installs keepalived from the distribution and writes its configuration, with peers, source addresses and priorities worked out from the
        inventory group.
      - The configuration is checked on every node before any node is changed; a running group is then changed one node at a time, the master
        last, by a reload where that is safe.
      - Needs all members in the play, because each node's configuration depends on the others.
      - The entry point C(variables) lists the variables.
  # Under main, Ansible would check them before the role's first task. See docs/decisions.md.
  variables:
    short_description: The variables of the role
    description: Do not call this entry point. The role checks these variables itself.
    options:
      keepalived_group:
        type: str
        default: keepalived
        description: Inventory group whose hosts share the addresses.
      keepalived_members:
        type: list
        elements: str
        default: '{{ groups[keepalived_group] | default([]) }}'
        description: Inventory names of all nodes. The order is that of the priorities, highest first, unless an instance sets its own.
      keepalived_absent_members:
        type: list
        elements: str
        default: []
        description:
          - Members that are known to be down and stay in the configuration. The role goes on without them.
          - Any other member that does not answer, or that C(--limit) leaves out, stops a change before it begins.
      keepalived_instances:
        type: list
        elements: dict
        default: []
        description:
          - Addresses that move, each entry as a whole. With IPv4 and IPv6 addresses an entry becomes two coupled VRRP instances, C(NAME) and
            C(NAME_6), since VRRP speaks of one family at a time.
          - Peers, source addresses, priorities and states follow from the inventory group.
        options:
          name:
            type: str
            required: true
            description: Name of the instance.
          virtual_router_id:
            type: int
            required: true
            description: Number of the virtual router, 1 to 255. No two on one segment may have the same; the role looks for that in the whole
              inventory.
          addresses:
            type: list
            elements: dict
            default: []
            description: Addresses that the master has.
              Write C(192.0.2.10), C(192.0.2.10/24), or a dictionary with the keys below.
            options: &address
              ip:
                type: str
                required: true
                description: The address, IPv4 or IPv6.
              prefix:
                type: int
                description: Prefix length of its network. Without it, keepalived adds a host address.
              device:
                type: str
                description: Interface for this address, if it differs from that of the instance.
              broadcast:
                type: str
                description: Broadcast address.
              scope:
                type: str
                description: Scope.
              label:
                type: str
                description: Label.
              options:
                type: str
                description: More words for the address, e.g. C(no_track).
          excluded_addresses:
            type: list
            elements: dict
            default: []
            description: More addresses, which are not listed in the adverts.
            options: *address
          interface:
            type: str
            description: Interface. Without it, the one in O(keepalived_instances[].network), and without that the one of the default route.
          network:
            type: str
            description: Network in CIDR notation that selects the interface, for nodes whose interfaces have different names.
          mode:
            type: str
            choices:
              - unicast
              - multicast
            default: unicast
            description: Adverts go to each peer, or to the multicast group.
          version:
            type: int
            choices:
              - 2
              - 3
            default: 2
            description: VRRP version for IPv4; IPv6 always uses 3. Version 3 has no authentication, and adverts faster than once a second.
          advert_interval:
            type: float
            default: 1
            description: Seconds between two adverts. A dead master is noticed after three of them and a fraction of one.
          preferred:
            type: str
            description: Inventory name of the node with the highest priority. The default is the first member.
          priorities:
            type: dict
            default: {}
            description: Priorities by inventory name. They replace the computed ones.
          preempt:
            type: bool
            description: >-
              Does a node with a higher priority take the addresses back when it returns? When not, they stay where they are.
              By default true if the instance tracks anything with a weight, otherwise false.
          preempt_delay:
            type: float
            description: Seconds that a node waits before it preempts.
          arp_check:
            type: bool
            description: A node that hears no adverts does not become master while a living machine has the first IPv4 address.
              By default, a running instance keeps its setting. A new one gets true, unless it has C(cloud_address), a virtual MAC,
              or an C(advert_interval) below 1.
          firewall_check:
            type: bool
            default: false
            description: A node gives up the addresses while its own firewall drops all input. The members have to answer pings.
          health_checks:
            type: list
            elements: dict
            default: []
            description: Checks of the service, which run on each node. A node on which one fails gives up the addresses,
              unless all others fail, are drained or are off.
              Each has exactly one of C(url), C(tcp) and C(command).
            options:
              url:
                type: str
                description: A page of this node, such as C(http://127.0.0.1/). It passes with a status below 400. The role installs curl.
              tcp:
                type: str
                description: C(PORT) or C(ADDRESS:PORT). It passes if the connection is accepted.
              command:
                type: str
                description: A program with its full path, and its arguments. It passes with exit code 0. No shell runs it.
              user:
                type: str
                description: Who runs the command. By default O(keepalived_script_user), or C(nobody) if that is root.
              interval:
                type: float
                default: 2
                description: Seconds from the start of one try to the start of the next. It is rounded up to whole seconds.
              timeout:
                type: float
                default: 1.5
                description: Seconds after which a try has failed.
              fall:
                type: int
                default: 3
                description: Failures in a row until the node gives up the addresses.
              rise:
                type: int
                default: 2
                description: Successes in a row until it may have them again.
              start_period:
                type: float
                default: 30
                description: Seconds after the start of keepalived in which failures do not count. It ends with the first success, or when
                  another node is master.
              primary_only:
                type: bool
                default: false
                description: The check is meant to pass on one node only, such as the primary of a database. It has no start period.
          cloud_address:
            type: dict
            description: An address that the API of a provider moves. O(keepalived_instances[].addresses) may then be empty.
            options:
              assign_command:
                type: str
                required: true
                description: Routes the address to the node on which it runs, and is safe to repeat. Root runs it without a shell. Give the full path.
              status_command:
                type: str
                description: Exits with 0 if the address is routed to this node, and with 1 if it is routed elsewhere.
              timeout:
                type: float
                default: 30
                description: Seconds after which a command is ended.
              interval:
                type: int
                default: 90
                description: Seconds between two calls of C(status_command). Raise it if the provider limits your calls. Repeated moves are up to
                  four intervals apart.
          auth:
            type: dict
            default: {}
            description: Authentication of VRRP version 2.
            options:
              type:
                type: str
                choices:
                  - PASS
                  - AH
                default: PASS
                description: Kind.
              password:
                type: str
                description: Password; VRRP sends its first eight characters in clear.
          garp:
            type: dict
            default: {}
            description: Gratuitous ARP and neighbour advertisements.
            options:
              master_delay:
                type: int
                description: Seconds after which the second round follows.
              master_repeat:
                type: int
                description: Packets per round.
              lower_prio_delay:
                type: int
                description: Seconds until the second round, after an advert with a lower priority.
              lower_prio_repeat:
                type: int
                description: Packets per such round.
              master_refresh:
                type: int
                description: Seconds between refreshing rounds, 0 for none.
              master_refresh_repeat:
                type: int
                description: Packets per such round.
          virtual_routes:
            type: list
            elements: str
            default: []
            description: Routes that the master has, as keepalived writes them.
          virtual_rules:
            type: list
            elements: str
            default: []
            description: Routing rules that the master has.
          track_interfaces: &track_interfaces
            type: list
            elements: raw
            default: []
            description: Interfaces whose loss ends mastership. A name, or a dictionary of C(name) and C(weight), which changes the priority instead.
          track_scripts: &track_scripts
            type: list
            elements: raw
            default: []
            description: Names of O(keepalived_scripts) whose failure ends mastership. A name, or a dictionary of C(name) and C(weight), which
              changes the priority instead.
          track_files: &track_files
            type: list
            elements: raw
            default: []
            description: Names of O(keepalived_track_files) whose number ends mastership. A name, or a dictionary of C(name) and C(weight), which
              changes the priority instead.
          track_processes: &track_processes
            type: list
            elements: raw
            default: []
            description: Names of O(keepalived_track_processes) whose absence ends mastership. A name, or a dictionary of C(name) and C(weight),
              which changes the priority instead.
          track_bfds: &track_bfds
            type: list
            elements: raw
            default: []
            description: Names of O(keepalived_bfd_instances) whose loss ends mastership. A name, or a dictionary of C(name) and C(weight), which
              changes the priority instead.
          notify: &notify
            type: dict
            default: {}
            description: 'The command to run for each event: C(master), C(backup), C(fault), C(stop), C(deleted), C(master_rx_lower_pri), or C(any)
              for all of them. Further words are its arguments. To run it as another user, write the line into C(extra).'
          smtp_alert:
            type: bool
            description: Whether to send a mail when the state changes.
          options: &options
            type: dict
            default: {}
            description: More keywords of keepalived.conf(5) for this section, to their values. true writes the bare keyword, a dictionary a block,
              a list a block of lines.
          extra: &extra
            type: str
            default: ''
            description: Lines for this section, as they are.
      keepalived_addresses:
        type: dict
        default: {}
        description: Device, network or instance to the address (or addresses, IPv4 and IPv6) from which this host sends adverts there, set
          per host in the inventory. Needed only where the role cannot read it, e.g. for an absent member.
      keepalived_priority_start:
        type: int
        default: 100
        description: Priority of the preferred node.
      keepalived_priority_step:
        type: int
        default: 10
        description: Difference between the priorities of two members. It is reduced if there are too many members.
      keepalived_sync_groups:
        type: list
        elements: dict
        default: []
        description: Instances that move together. An entry with IPv4 and IPv6 addresses is such a group by itself.
        options:
          name: &name
            type: str
            required: true
            description: Name.
          instances:
            type: list
            elements: str
            required: true
            description: Names of O(keepalived_instances).
          track_interfaces: *track_interfaces
          track_scripts: *track_scripts
          track_files: *track_files
          track_processes: *track_processes
          track_bfds: *track_bfds
          notify: *notify
          smtp_alert:
            type: bool
            description: Whether to send a mail when the state changes.
          options: *options
          extra: *extra
      keepalived_scripts:
        type: list
        elements: dict
        default: []
        description: Checks. A node whose check fails gives up the addresses of the instances that track it.
        options:
          name: *name
          service:
            type: str
            description: 'systemd unit to watch with the check that this role brings: when it is not healthy, it is restarted once; if that does
              not help, the check fails until it is healthy again.'
          check:
            type: list
            elements: str
            default: []
            description: Program and arguments that exit with 0 if the service really answers, in addition to its unit being active.
              Only with O(keepalived_scripts[].service).
          command:
            type: str
            description: Command line of your own check, in place of C(service).
          interval:
            type: float
            default: 3
            description: Seconds between two runs.
          timeout:
            type: float
            description: Seconds after which a run counts as failed. The default is the interval, but with O(keepalived_scripts[].service) at least
              2, which it takes to restart one.
          rise:
            type: int
            description: Successes until the check counts as passed.
          fall:
            type: int
            description: Failures until it counts as failed.
          weight:
            type: int
            description: Changes the priority by this value instead of ending mastership.
          user:
            type: str
            description: User, and group if wanted, that runs it.
          init_fail:
            type: bool
            default: false
            description: Whether the check counts as failed until its first success.
          extra: *extra
      keepalived_track_files:
        type: list
        elements: dict
        default: []
        description: Files with a number in them that influences the priority, or ends mastership when it is not 0.
        options:
          name: *name
          file:
            type: str
            required: true
            description: Path.
          weight:
            type: int
            description: Factor; 0 ends mastership.
          options: *options
          extra: *extra
      keepalived_track_processes:
        type: list
        elements: dict
        default: []
        description: Processes that have to run.
        options:
          name: *name
          process:
            type: str
            required: true
            description: Name of the process, with arguments if wanted.
          quorum:
            type: int
            description: How many have to run.
          delay:
            type: float
            description: Seconds before a change counts.
          weight:
            type: int
            description: Changes the priority by this value.
          options: *options
          extra: *extra
      keepalived_bfd_instances:
        type: list
        elements: dict
        default: []
        description: Sessions of bidirectional forwarding detection, which notice a lost path faster than VRRP does.
        options:
          name: *name
          neighbor_ip:
            type: str
            description: Address of the other end.
          source_ip:
            type: str
            description: Address of this end. By default, the kernel chooses it.
          min_rx:
            type: int
            description: Milliseconds between two packets that this end can receive.
          min_tx:
            type: int
            description: Milliseconds between two packets that this end sends.
          idle_tx:
            type: int
            description: Milliseconds between two packets while the session is down.
          multiplier:
            type: int
            description: Packets that may be missed.
          ttl:
            type: int
            description: Time to live of IPv4 packets.
          hoplimit:
            type: int
            description: Hop limit of IPv6 packets.
          max_hops:
            type: int
            description: Maximum number of routers between the two ends.
          weight:
            type: int
            description: Changes the priority by this value instead of ending mastership.
          options: *options
          extra: *extra
      keepalived_virtual_server_groups:
        type: list
        elements: dict
        default: []
        description: Groups of virtual services for LVS.
        options:
          name: *name
          members:
            type: list
            elements: str
            required: true
            description: Lines such as C(192.0.2.10 80), C(192.0.2.10-20 80) or C(fwmark 1).
      keepalived_virtual_servers:
        type: list
        elements: dict
        default: []
        description: Virtual services of LVS. Exactly one of C(ip), C(fwmark) and C(group) selects the traffic.
        options:
          ip:
            type: str
            description: Address.
          port:
            type: int
            description: Port.
          fwmark:
            type: int
            description: Mark of the firewall.
          group:
            type: str
            description: Name in O(keepalived_virtual_server_groups).
          delay_loop:
            type: float
            description: Seconds between two checks.
          scheduler:
            type: str
            description: Scheduler, e.g. C(rr) or C(wlc).
          method:
            type: str
            description: 'Forwarding: C(NAT), C(DR) or C(TUN).'
          protocol:
            type: str
            choices:
              - TCP
              - UDP
              - SCTP
            description: Protocol.
          persistence_timeout:
            type: int
            description: Seconds that a client stays with its server.
          virtualhost:
            type: str
            description: Host name for HTTP checks.
          quorum:
            type: int
            description: Minimum total weight of the healthy real servers.
          sorry_server:
            type: dict
            description: Server that answers when all real servers are down.
            options:
              ip: &ip
                type: str
                required: true
                description: Address.
              port:
                type: int
                description: Port.
          real_servers:
            type: list
            elements: dict
            default: []
            description: The servers behind it.
            options:
              ip: *ip
              port:
                type: int
                description: Port.
              weight:
                type: int
                description: Weight.
              method:
                type: str
                description: Forwarding.
              checks:
                type: list
                elements: dict
                default: []
                description: Health checks.
                options:
                  type:
                    type: str
                    required: true
                    choices:
                      - TCP_CHECK
                      - HTTP_GET
                      - SSL_GET
                      - SMTP_CHECK
                      - DNS_CHECK
                      - UDP_CHECK
                      - MISC_CHECK
                      - PING_CHECK
                    description: Kind.
                  options: &options_2
                    type: dict
                    default: {}
                    description: More keywords of keepalived.conf(5) for this section, to their values. true writes the bare keyword, a dictionary
                      a block, a list a block of lines.
              options: *options_2
              extra: *extra
          options: *options
          extra: *extra
      keepalived_mail:
        type: dict
        default: {}
        description: Mail on changes of state.
        options:
          to:
            type: list
            elements: str
            default: []
            description: Recipients.
          from:
            type: str
            description: Sender.
          server:
            type: str
            description: SMTP server, with a port if wanted.
          timeout:
            type: int
            description: Seconds to wait for it.
          helo_name:
            type: str
            description: Name in the SMTP greeting (HELO).
      keepalived_notify_fifo:
        type: dict
        default: {}
        description: Named pipe that gets every change of state.
        options:
          path:
            type: str
            description: Its path.
          script:
            type: str
            description: Program that reads it.
      keepalived_router_id:
        type: str
        default: '{{ inventory_hostname }}'
        description: Name of this node in mails and logs.
      keepalived_global_options:
        type: dict
        default: {}
        description: More keywords of C(global_defs), as keyword and value.
      keepalived_global_extra:
        type: str
        default: ''
        description: Lines for C(global_defs), as they are.
      keepalived_extra:
        type: str
        default: ''
        description: Lines at the end of the file, as they are. They have to be equal on all nodes.
      keepalived_host_extra:
        type: str
        default: ''
        description: Lines after those, which may differ from node to node.
      keepalived_script_user:
        type: str
        default: keepalived_script
        description: User (and group if wanted) that runs checks and notify scripts. Created as a system user.
      keepalived_script_security_enabled:
        type: bool
        default: true
        description: Whether keepalived refuses to run a script as root if another user could change it.
      keepalived_script_dir:
        type: path
        default: /usr/libexec/keepalived
        description: Directory of the check script. The default has the right SELinux label on EL.
      keepalived_maintenance_file:
        type: str
        default: /etc/keepalived/maintenance
        description: While this file is there with a number that is not 0 in it, the node gives up all addresses and takes none. Empty for no
          such switch. Its directory has to exist, and only root may write to it.
      keepalived_config_dir:
        type: path
        default: /etc/keepalived
        description: Directory of keepalived.conf.
      keepalived_packages:
        type: list
        elements: str
        default:
          - keepalived
        description: Packages that are installed when keepalived is not there.
      keepalived_version:
        type: str
        default: ''
        description: Exact version of the first package, as the package manager writes it. A change of it upgrades one node at a time. Empty takes
          what the distribution has and leaves an installed one alone.
      keepalived_enabled:
        type: bool
        default: true
        description: Whether keepalived starts at boot.
      keepalived_sandbox_enabled:
        type: bool
        default: true
        description: Whether systemd runs keepalived and its scripts in a sandbox. It restarts after a crash in both cases.
      keepalived_unit_extra:
        type: str
        default: ''
        description: Lines for the section C([Service]) of the unit, as they are.
      keepalived_sysctl:
        type: dict
        default:
          net.ipv4.ip_nonlocal_bind: 1
          net.ipv6.ip_nonlocal_bind: 1
        description: Kernel settings for the nodes. By default services may bind to an address that is not there yet.
      keepalived_config_template:
        type: str
        default: keepalived.conf.j2
        description: Template of keepalived.conf. Searched beside the playbook and beside the inventory. A file without Jinja works, too.
      keepalived_unit_template:
        type: str
        default: steadfast.conf.j2
        description: Template of the drop-in for the systemd unit.
      keepalived_sysctl_template:
        type: str
        default: sysctl.conf.j2
        description: Template of the file with the kernel settings.
      keepalived_service_name:
        type: str
        default: keepalived
        description: Name of the systemd unit, without C(.service).
      keepalived_binary:
        type: path
        default: /usr/sbin/keepalived
        description: The program. If it exists, the role installs no package for it.
      keepalived_runtime_dir:
        type: path
        default: /run/steadfast-keepalived
        description: Directory in which checks ask for the restart of a service. It belongs to O(keepalived_script_user).
      keepalived_unit_dir:
        type: path
        default: /etc/systemd/system
        description: Directory for the drop-in and for the units of the checks.
      keepalived_sysctl_path:
        type: path
        default: /etc/sysctl.d/60-steadfast-keepalived.conf
        description: File for O(keepalived_sysctl).
      keepalived_tmpfiles_path:
        type: path
        default: /etc/tmpfiles.d/steadfast-keepalived.conf
        description: File that creates the runtime directory of the checks at boot.
      keepalived_replace_config:
        type: bool
        default: false
        description: Replace a configuration that this role did not write, on nodes where keepalived is in use already. A copy with the date in
          its name is kept beside it.
      keepalived_settle_timeout:
        type: int
        default: 60
        description: Seconds that a node gets to be healthy again after a change.
      keepalived_listen_seconds:
        type: float
        default: 3
        description: How long to listen on the segment of a new virtual router for other machines that use its id. 0 for not at all.
      keepalived_firewall_openings:
        type: list
        elements: dict
        description: The ports that the role opens in the firewall. Not meant to be changed.
  verify:
    short_description: Check that the group is healthy
    description:
      - Fails unless every instance has exactly one master, the addresses answer with its hardware address, and the shared configuration is the
        same everywhere.
