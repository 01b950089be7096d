---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

argument_specs:
  main:
    short_description: Form a heartbeat cluster
    description:
      - Installs the heartbeat daemon as one file and a hardened systemd unit, writes ha.cf, authkeys and haresources, and starts or changes the cluster.
      - The change is planned for all nodes, and the plan is shown before any node is changed. A running cluster is changed one node at a time, the
        holder last.
      - Needs all members in the play, because each node's files depend on the others.
      - The entry point C(variables) lists the variables.
  # Under main, Ansible would check them before the role's first task. See docs/decisions.md.
  variables:
    short_description: The variables of the role
    description: Do not call this entry point. The role checks these variables itself.
    options:
      heartbeat_group:
        type: str
        default: heartbeat
        description: Inventory group whose hosts form the cluster.
      heartbeat_members:
        type: list
        default: "{{ groups[heartbeat_group] | default([]) }}"
        elements: str
        description:
          - Inventory names of all nodes of the cluster, in the order of the C(node) lines.
          - The order has no effect.
      heartbeat_absent_members:
        type: list
        default: []
        elements: str
        description:
          - Members that are known to be down and stay in the configuration. The role goes on without them.
          - Any other member that does not answer, or that C(--limit) leaves out, stops a change before it begins.
      heartbeat_node_name:
        type: str
        default: "{{ inventory_hostname }}"
        description: Name of this node in ha.cf and haresources. The host itself may have another name.
      heartbeat_links:
        type: list
        default:
          - type: ucast
        elements: dict
        options:
          type:
            type: str
            choices:
              - ucast
              - bcast
              - mcast
              - serial
            default: ucast
            description: Unicast to each peer, broadcast, multicast, or a serial cable.
          device:
            type: str
            description: Interface. Without it, the one in C(network), and without that the one of the default route. For C(serial), the port (C(/dev/ttyS0)).
          baud:
            type: int
            default: 19200
            description: Speed of a serial link; the same for all of them.
          network:
            type: str
            description: Network in CIDR notation that selects device and addresses, for nodes whose interfaces have different names. IPv4 or IPv6.
          peer_addresses:
            type: list
            elements: str
            description: Addresses (or host names) for the C(ucast) lines of this node, instead of those that are worked out.
          group:
            type: str
            default: 225.0.0.1
            description: Multicast group, IPv4 or IPv6 (for example C(ff12::694)).
          port:
            type: int
            default: 694
            description: UDP port of a multicast link. Other links use O(heartbeat_udpport).
          ttl:
            type: int
            default: 1
            description: Time to live of multicast packets.
          loop:
            type: bool
            default: false
            description: Whether this node hears its own multicast packets.
        description:
          - The links that carry the heartbeats. Two that share no switch are better than one.
          - A C(ucast) link becomes one line per peer, with the address that the peer has on the device or in the network.
      heartbeat_link_addresses:
        type: dict
        default: {}
        description:
          - The address of this host on each device or network. Set it per host in the inventory.
          - Needed only for a member that is down, or where a device has several addresses.
      heartbeat_cluster_network_enabled:
        type: bool
        default: true
        description: Add a ucast link over the cluster network, where C(node_cluster_address) is set and no link uses its interface?
      heartbeat_udpport:
        type: int
        default: 694
        description: UDP port of unicast and broadcast links.
      heartbeat_network_answers_arp:
        type: bool
        default: false
        description:
          - Set it where the network answers ARP also for machines that are off, as in many clouds. Otherwise a power loss moves no service there.
          - A silent node then counts as off unless it answers a ping, so let the nodes ping each other.
      heartbeat_vip_groups:
        type: list
        default: []
        elements: dict
        options:
          node:
            type: str
            required: true
            description: Name of the node that prefers to hold the group.
          addresses:
            type: list
            elements: dict
            default: []
            description: Virtual addresses, IPv4 or IPv6. Taken before services start.
              Write C(192.0.2.10), C(192.0.2.10/24), or a dictionary with the keys below.
            options:
              ip:
                type: str
                required: true
                description: The address.
              prefix:
                type: int
                description: Prefix length of its network. Without it the nodes work it out from their routes.
              device:
                type: str
                description: Interface that gets it. Needs O(heartbeat_vip_groups[].addresses[].prefix).
              broadcast:
                type: str
                description: Broadcast address, when it is not the usual one.
          services:
            type: list
            elements: raw
            default: []
            description:
              - 'Services that run where the addresses are: a systemd unit, an init or resource.d script, or an OCF agent (C(ocf:provider:type)).'
              - A name, or a dictionary of C(name) and C(arguments). Started from first to last, stopped from last to first.
          health_checks:
            type: list
            elements: dict
            default: []
            description:
              - Each has one of C(url), C(tcp) and C(command). Times are in seconds.
              - If one fails, the services of the group are ended and restarted. A group without services moves to a node where all pass.
            options:
              url:
                type: str
                description: Passes with a status below 400. With a host name, the request goes to 127.0.0.1.
              tcp:
                type: str
                description: C(PORT) or C(ADDRESS:PORT). Passes if the connection is accepted.
              command:
                type: str
                description: A program with its full path, and its arguments. Passes with exit code 0. No shell runs it.
              user:
                type: str
                description: Who runs the command. Without it, C(nobody).
              interval:
                type: float
                default: 2
                description: From the start of one try to the start of the next.
              timeout:
                type: float
                default: 1.5
                description: A try that takes longer has failed.
              fall:
                type: int
                default: 3
                description: So many tries in a row must fail.
              rise:
                type: int
                default: 2
                description: After that, so many tries in a row must pass.
              start_period:
                type: float
                default: 30
                description: Failures do not count for so long after a start, or until the first success.
              primary_only:
                type: bool
                default: false
                description: It is meant to pass on one node only. It places the group, and restarts nothing.
          cloud_address:
            type: dict
            description: An address that the API of a provider moves. The commands run as root, without a shell. C(addresses) may then be empty.
            options:
              assign_command:
                type: str
                required: true
                description: Routes the address to the node on which it runs. It must be safe to repeat.
              status_command:
                type: str
                description: Exits with 0 if the address is routed to this node, and with 1 if it is routed elsewhere.
              timeout:
                type: float
                default: 30
                description: Seconds after which a call is ended, and made again.
              interval:
                type: int
                default: 90
                description: Seconds between two calls of C(status_command). Raise it if the provider limits your calls. Repeated moves are up to
                  four intervals apart.
        description:
          - What moves between the nodes. Each entry becomes one line of haresources and moves as a whole.
          - A group that is removed here is released on the nodes.
      heartbeat_service_units:
        type: list
        default: []
        elements: str
        description: More systemd units that must not start at boot by themselves, for example one that a script in C(resource.d) starts. The units
          of the services in haresources need not be listed.
      heartbeat_auto_failback:
        type: bool
        default: true
        description: Does a group return to its preferred node when that is back? C(legacy), the old protocol, is reached through O(heartbeat_directives).
      heartbeat_monitor_interval:
        type: str
        default: '2'
        description:
          - How often each service is asked for its status, on the holder and on standbys. A number is seconds, C(500ms) milliseconds.
          - Left out of ha.cf when empty. The daemon then asks every 10 seconds.
      heartbeat_service_recovery_enabled:
        type: bool
        default: true
        description: Restart a service that has died, and stop one that runs on a standby. If false, C(hbctl status) only reports them.
      heartbeat_service_restarts:
        type: int
        default: 2
        description: How often a service that has died is restarted before its group moves to another node, 0 to 100.
      heartbeat_on_stop_failure:
        type: str
        default: keep
        choices: [keep, reset]
        description:
          - What a node does when a service does not stop. With V(keep) it keeps the group, and no other node starts the service.
          - With V(reset) it reboots at once, and another node takes over.
      heartbeat_keepalive:
        type: str
        default: 200ms
        description: Interval between two heartbeats. A number is seconds, C(200ms) milliseconds.
      heartbeat_deadtime:
        type: str
        default: '2'
        description: Silence after which a node is declared dead. More than twice O(heartbeat_keepalive).
      heartbeat_warntime:
        type: str
        default: ""
        description: Delay after which a heartbeat is reported as late. Half of the deadtime when empty.
      heartbeat_initdead:
        type: str
        default: '30'
        description: How long a starting node waits for peers that it has never heard. At least the deadtime.
      heartbeat_deadping:
        type: str
        default: ""
        description: Silence after which a ping node is declared dead. The deadtime when empty.
      heartbeat_pings:
        type: list
        default: []
        elements: str
        description: IPv4 or IPv6 addresses that answer ping as long as the network does, e.g. routers. They show which node is cut off.
      heartbeat_ping_groups:
        type: list
        default: []
        elements: dict
        options:
          name:
            type: str
            required: true
            description: Name of the group.
          members:
            type: list
            elements: str
            required: true
            description: Its addresses.
        description: Groups of such addresses; a group is lost when all its members are.
      heartbeat_ipfail_enabled:
        type: bool
        default: false
        description: Move everything to the node that reaches more ping nodes.
      heartbeat_respawns:
        type: list
        default: []
        elements: dict
        options:
          user:
            type: str
            required: true
            description: User that runs it.
          command:
            type: str
            required: true
            description: Absolute command line.
          failfast:
            type: bool
            description: If true, the node reboots when the program dies after it has run for 30 seconds.
        description: Programs that are kept running while the node is a member.
      heartbeat_logfile:
        type: str
        default: ""
        description: File for log lines, besides the journal.
      heartbeat_debugfile:
        type: str
        default: ""
        description: File for debug lines.
      heartbeat_logfacility:
        type: str
        default: ""
        description: syslog facility for log lines.
      heartbeat_debug:
        type: raw
        default: ""
        description: Debug level, 0 to 255. Left out of ha.cf when empty, so that the daemon's default holds.
      heartbeat_log_badpack:
        type: raw
        default: ""
        description: Whether malformed and unauthentic packets are logged. Left out of ha.cf when empty, so that the daemon's default holds.
      heartbeat_fence_devices:
        type: list
        default: []
        elements: dict
        options:
          type:
            type: str
            required: true
            description: A fence agent, for example C(fence_ipmilan), or a plugin of cluster-glue.
          file:
            type: path
            description: File on the node with the device's parameters. Put it there before, with mode 0600.
          parameters:
            type: str
            description: The parameters in one line, instead of a file. They go into ha.cf (C(stonith_host)), which then only root can read.
          node:
            type: str
            description: With parameters, the only node that uses this device. Without it, every node does.
        description: Devices that reset a silent node before its groups are taken. Every node needs one that fences it.
      heartbeat_watchdog:
        type: str
        default: ""
        description:
          - Watchdog device, for example C(/dev/watchdog). It resets the node when the daemon hangs, or dies and does not come back. Empty means none.
          - If C(/dev/watchdog) is missing, the role node loads C(softdog), or C(node_watchdog_module).
      heartbeat_realtime:
        type: raw
        default: ""
        description: Whether the daemon asks for realtime priority and locked memory. Left out of ha.cf when empty, so that the daemon's default holds.
      heartbeat_rtprio:
        type: raw
        default: ""
        description: Its realtime priority, 1 to 99. Left out of ha.cf when empty, so that the daemon's default holds.
      heartbeat_dialect:
        type: str
        default: ""
        choices:
          - ""
          - auto
          - classic
        description: V(auto) follows each peer, V(classic) treats every peer as a Linux-HA 3.0.6 daemon. Left out of ha.cf when empty, so that the daemon's
          default holds.
      heartbeat_msgfmt:
        type: str
        default: ""
        choices:
          - ""
          - classic
          - netstring
        description: Message format. Left out of ha.cf when empty, so that the daemon's default holds.
      heartbeat_compression:
        type: str
        default: ""
        choices:
          - ""
          - zlib
          - bz2
        description: Compression of long messages. Left out of ha.cf when empty, so that the daemon's default holds.
      heartbeat_compression_threshold:
        type: raw
        default: ""
        description: Length in KiB from which messages are compressed. Left out of ha.cf when empty, so that the daemon's default holds.
      heartbeat_traditional_compression:
        type: raw
        default: ""
        description: Whether whole messages are compressed, as old versions did. Left out of ha.cf when empty, so that the daemon's default holds.
      heartbeat_max_rexmit_delay:
        type: raw
        default: ""
        description: Longest wait before a retransmission is asked for, in ms. Left out of ha.cf when empty, so that the daemon's default holds.
      heartbeat_hopfudge:
        type: raw
        default: ""
        description: Added to the number of nodes to form the hop limit of messages. Left out of ha.cf when empty, so that the daemon's default holds.
      heartbeat_hbgenmethod:
        type: str
        default: ""
        choices:
          - ""
          - file
          - time
        description: Where the generation number comes from. Left out of ha.cf when empty, so that the daemon's default holds.
      heartbeat_uuidfrom:
        type: str
        default: ""
        choices:
          - ""
          - file
          - nodename
        description: Where the node's UUID comes from. Left out of ha.cf when empty, so that the daemon's default holds.
      heartbeat_env:
        type: dict
        default: {}
        description: Variables for resource scripts; they get the prefix C(HA_).
      heartbeat_directives:
        type: dict
        default: {}
        description:
          - Any directive of ha.cf to its value, or to a list of values for several lines.
          - Replaces what other variables would write for the same directive; an empty value leaves it out.
      heartbeat_ha_cf_extra:
        type: str
        default: ""
        description: Lines that are appended to ha.cf as they are.
      heartbeat_key:
        type: str
        default: ""
        description:
          - Secret of the cluster key, one word of printable ASCII, best from a vault.
          - When empty, the key that any member has is used, and a random one is generated only if none has one.
        no_log: true
      heartbeat_key_id:
        type: int
        default: 1
        description: Number of the key that signs, 0 to 15.
      heartbeat_key_method:
        type: str
        default: sha256
        choices:
          - sha256
          - sha1
          - md5
          - crc
        description:
          - Digest of the key that signs. V(sha256) is known to this daemon only; a cluster with a Linux-HA 3.0.6 node needs V(sha1).
          - V(crc) detects damage and gives no protection.
      heartbeat_extra_keys:
        type: list
        default: []
        elements: dict
        options:
          id:
            type: int
            required: true
            description: Number of the key, 0 to 15.
          method:
            type: str
            default: sha256
            choices:
              - sha256
              - sha1
              - md5
              - crc
            description: Its digest.
          secret:
            type: str
            required: true
            no_log: true
            description: Its secret.
        description:
          - More keys that are accepted but do not sign. To change the key, use the playbook C(heartbeat_rotate).
          - A change after which nodes cannot hear each other is refused.
      heartbeat_config_template:
        type: str
        default: ha.cf.j2
        description: Template of ha.cf. Searched beside the playbook and beside the inventory. A file without Jinja works, too.
      heartbeat_haresources_template:
        type: str
        default: haresources.j2
        description: Template of haresources.
      heartbeat_authkeys_template:
        type: str
        default: authkeys.j2
        description: Template of authkeys.
      heartbeat_unit_template:
        type: str
        default: heartbeat.service.j2
        description: Template of the daemon's systemd unit.
      heartbeat_metrics_unit_template:
        type: str
        default: heartbeat-metrics.service.j2
        description: Template of the unit that writes metrics.
      heartbeat_keep_config:
        type: bool
        default: false
        description: Use ha.cf, authkeys and haresources as they are on the nodes, for example after a migration. The role checks and loads them,
          and never writes them. Variables for their contents have no effect.
      heartbeat_replace_config:
        type: bool
        default: false
        description: Replace ha.cf, authkeys and haresources even if this role did not write them. A copy with the date in its name is kept.
      heartbeat_migration:
        type: str
        default: ""
        choices: ["", forward, back]
        description: Set by the playbook C(heartbeat_migrate). V(forward) replaces a running Linux-HA heartbeat, V(back) returns to it. Both keep
          the files.
      heartbeat_config_dir:
        type: path
        default: /etc/ha.d
        description: Directory of the three files.
      heartbeat_unit_dir:
        type: path
        default: /etc/systemd/system
        description: Directory of the systemd units.
      heartbeat_service_name:
        type: str
        default: heartbeat
        description: Name of the daemon's unit, without C(.service). Another name needs O(heartbeat_classic_tools=absent).
      heartbeat_zipapp_path:
        type: path
        default: /usr/local/lib/steadfast/heartbeat.pyz
        description: Where the daemon goes.
      heartbeat_hbctl_path:
        type: path
        default: "{{ '/usr/sbin' if ansible_facts.os_family | default('') == 'RedHat' else '/usr/local/sbin' }}/hbctl"
        description: Where the command C(hbctl) goes. On EL, sudo does not look in C(/usr/local).
      heartbeat_classic_tools:
        type: str
        default: auto
        choices: [auto, present, absent]
        description:
          - Install C(cl_status), C(hb_standby), the init script and the other commands of Linux-HA heartbeat at the paths of Debian's package.
          - V(auto) installs them on a node that has this package or these commands. V(absent) removes them and puts the package's files back.
      heartbeat_python:
        type: str
        default: /usr/bin/python3
        description: Python interpreter that runs the daemon, 3.9 or newer.
      heartbeat_user:
        type: str
        default: hacluster
        description: System user for C(respawn) programs such as ipfail.
      heartbeat_client_group:
        type: str
        default: haclient
        description: Group whose members may use the daemon's control socket.
      heartbeat_enabled:
        type: bool
        default: true
        description: Whether the daemon starts at boot.
      heartbeat_unit_extra:
        type: str
        default: ""
        description: Lines for the section C([Service]) of the unit, as they are.
      heartbeat_notify_hooks:
        type: list
        default: []
        elements: dict
        options:
          name:
            type: str
            required: true
            description: File name in C(notify.d). Hooks are called in the order of their names.
          src:
            type: path
            description: Program on the controller; either this or O(heartbeat_notify_hooks[].content). The collection's C(examples/notify.d) has some.
          content:
            type: str
            description: The program itself.
          state:
            type: str
            choices:
              - present
              - absent
            default: present
            description: Whether it is there. Hooks that are not named here are left alone.
        description: Programs that the daemon calls for every event, see C(docs/daemon/monitoring.md). They run as root.
      heartbeat_notify_files:
        type: list
        default: []
        elements: dict
        options:
          name:
            type: str
            required: true
            description: File name in the directory C(notify) beside C(notify.d).
          content:
            type: str
            required: true
            description: What is in it.
        description: Files that hooks read, such as their configuration and passwords. Readable by root only, and in no output.
      heartbeat_metrics_textfile_directory:
        type: str
        default: ""
        description: Directory of node_exporter's textfile collector, C(/var/lib/prometheus/node-exporter) on Debian. A service of its own then writes
          C(heartbeat.prom) there. Empty means no metrics; what an earlier run set up is removed.
      heartbeat_metrics_interval:
        type: int
        default: 15
        description: Seconds between two updates of the metrics.
      heartbeat_settle_timeout:
        type: int
        default: 120
        description: Seconds that a node gets to become active, and a cluster to settle. More than C(heartbeat_initdead).
      heartbeat_firewall_openings:
        type: list
        default:
          - name: heartbeat
            protocol: udp
            port: "{{ heartbeat_udpport }}"
            from: "{{ heartbeat_members }}"
        elements: dict
        description: The ports that the role opens in the firewall. Not meant to be changed.
  verify:
    short_description: Check that the cluster is healthy
    description:
      - Asks every member and fails unless all are active, agree on one holder for each group and run the same configuration. Changes nothing.
