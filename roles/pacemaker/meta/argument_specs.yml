---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

argument_specs:
  main:
    short_description: Form a corosync and pacemaker cluster, and change it without stopping what it runs
    description:
      - Installs corosync, pacemaker, pcs and agents, writes C(corosync.conf) from a template, gives all members one key, and brings
        the cluster's configuration to what is declared.
      - Everything is checked on every node before any node is changed. A change of C(corosync.conf) is reloaded where corosync can do
        that, else carried out while resources are unmanaged, so that none of them stops.
      - Needs all members in the play, because each node's configuration depends on the others.
      - The entry point C(variables) lists the variables.
  # Under main, Ansible would check them before the role's first task. See docs/decisions.md.
  variables:
    short_description: The variables of the role
    description: Do not call this entry point. The role checks these variables itself.
    options:
      # Members
      pacemaker_group:
        type: str
        default: pacemaker
        description: Inventory group whose hosts form the cluster.
      pacemaker_members:
        type: list
        elements: str
        default: "{{ groups[pacemaker_group] | default([]) }}"
        description: Inventory names of all nodes of the cluster.
      pacemaker_absent_members:
        type: list
        elements: str
        default: []
        description:
          - Members that are known to be down and stay in the configuration. The role goes on without them.
          - Any other member that does not answer, or that C(--limit) leaves out, stops a change before it begins.
      pacemaker_node_name:
        type: str
        default: "{{ inventory_hostname }}"
        description: Name of this node in the cluster, best what C(uname -n) prints. A change restarts corosync on all nodes while resources run on.
      pacemaker_node_id:
        type: int
        default: 0
        description: Id of this node. V(0) keeps the id that it has in the cluster, or takes the lowest free one.
      pacemaker_votes:
        type: int
        default: 1
        description: Votes of this node, if nodes count differently.
      pacemaker_cluster_name:
        type: str
        default: "{{ pacemaker_group }}"
        description: Name of the cluster. A change restarts corosync on all nodes while resources are unmanaged.

      # Network and timers
      pacemaker_transport:
        type: str
        choices: [knet, udpu]
        default: knet
        description: V(knet) has up to eight links and signs and encrypts; V(udpu) has one link and does neither.
      pacemaker_cluster_network_enabled:
        type: bool
        default: true
        description: Add C(node_cluster_address), where it is set, to the default of O(pacemaker_addresses) as a second link? Needs knet.
      pacemaker_addresses:
        type: list
        elements: str
        default: >-
          {{ ((ansible_facts | steadfast.ha.node_own_addresses(node_cluster_address | default('')))[:1]
          + ([node_cluster_address | default('') | split('/') | first] if pacemaker_cluster_network_enabled | bool and pacemaker_transport == 'knet' else []))
          | select | unique | list }}
        description:
          - Addresses of this node, one per link, in the order of the links. All nodes need as many. By default one link, on the first
            address of the interface of the default route, or of the first interface.
          - Two links on separate networks prevent a split of the cluster when one cable breaks.
      pacemaker_links:
        type: list
        elements: dict
        default: []
        description: Options of single links. Links without an entry have corosync's defaults.
        options:
          number:
            type: int
            required: true
            description: Number of the link, from 0.
          priority:
            type: int
            description: Of the links that work, the one with the highest priority is used (O(pacemaker_link_mode=passive)).
          transport:
            type: str
            choices: [udp, sctp]
            description: Protocol of the link. A change restarts corosync on all nodes while resources are unmanaged.
          mcastport:
            type: int
            description: Its UDP port. 5405 plus the link's number by default.
          ping_interval:
            type: int
            description: Milliseconds between two pings of the link.
          ping_timeout:
            type: int
            description: Milliseconds without an answer after which the link is down.
          ping_precision:
            type: int
            description: Weight of older latencies in the average.
          pong_count:
            type: int
            description: Answers after which a link is up again.
      pacemaker_link_mode:
        type: str
        choices: [passive, active, rr]
        default: passive
        description: Whether one link is used at a time, all at once, or each in turn.
      pacemaker_crypto_cipher:
        type: str
        choices: [aes256, aes192, aes128, none]
        default: aes256
        description: How packets between the nodes are encrypted.
      pacemaker_crypto_hash:
        type: str
        choices: [sha512, sha384, sha256, sha1, md5, none]
        default: sha256
        description: How packets are signed. V(none) lets any host join that reaches the port.
      pacemaker_totem:
        type: dict
        default: {}
        description:
          - Timers of corosync, in milliseconds where they are times; see corosync.conf(5). What is left out has corosync's own value. These
            go out by a reload.
          - A silent node counts as lost after C(token + (nodes - 2\) * token_coefficient), and the others have a new membership after
            C(consensus) more at the latest.
        options:
          token: {type: int, description: "Time without a token after which a node counts as lost, for two nodes. 3000 when left out."}
          token_coefficient: {type: int, description: Time that each further node adds to C(token). 650 when left out.}
          token_warning: {type: int, description: Percent of the time after which a slow token is logged.}
          token_retransmit: {type: int, description: Time after which a token is sent again.}
          token_retransmits_before_loss_const: {type: int, description: How often a token is sent again.}
          hold: {type: int, description: How long a token is held while there is nothing to send.}
          join: {type: int, description: How long to wait for join messages.}
          send_join: {type: int, description: Upper bound of a random wait before a join message.}
          consensus:
            type: int
            description: How long to wait for an agreement before a new membership is tried. 1.2 times the token's time when left out, and at least that.
          merge: {type: int, description: How long to wait before looking for other partitions.}
          downcheck: {type: int, description: How long to wait before looking whether a network is back.}
          fail_recv_const: {type: int, description: Rotations without a message that was expected after which a membership is formed again.}
          seqno_unchanged_const: {type: int, description: Rotations without traffic after which holding of the token begins.}
          miss_count_const: {type: int, description: How often a lost message is asked for again.}
          max_messages: {type: int, description: Messages that a node may send while it has the token.}
          window_size: {type: int, description: Messages in one rotation of the token.}
          knet_pmtud_interval: {type: int, description: Seconds between two runs of the path MTU discovery.}
          knet_mtu: {type: int, description: "Fixed MTU, in place of the path MTU discovery."}
          knet_compression_model: {type: str, description: "Compression algorithm, such as C(zlib) or C(lz4)."}
          knet_compression_threshold: {type: int, description: Size in bytes from which messages are compressed.}
          knet_compression_level: {type: int, description: Compression level.}
          netmtu: {type: int, description: Largest packet with udpu. A change restarts corosync on all nodes while resources are unmanaged.}
          ip_version:
            type: str
            choices: [ipv4, ipv6, ipv4-6, ipv6-4]
            description: IP version to which names are resolved. A change restarts corosync on all nodes while resources are unmanaged.
      pacemaker_corosync_logging:
        type: dict
        default: {}
        description: Where corosync logs. To the journal by way of syslog when left out.
        options:
          to_syslog: {type: bool, description: "Log to syslog?"}
          to_logfile: {type: bool, description: "Log to a file?"}
          to_stderr: {type: bool, description: "Log to standard error?"}
          logfile: {type: path, description: The file.}
          debug:
            type: str
            choices: ["on", "off", trace]
            description: Whether to log debug messages.
          timestamp:
            type: str
            choices: ["on", "off", hires]
            description: Whether lines in the file begin with the time.
          syslog_facility: {type: str, description: Facility of syslog.}
          syslog_priority: {type: str, description: Least priority that goes to syslog.}

      # Quorum
      pacemaker_quorum:
        type: dict
        default: {}
        description:
          - Options of votequorum(5). Two nodes without O(pacemaker_qdevice) and C(auto_tie_breaker) get C(two_node) by themselves, and with it
            C(wait_for_all).
          - Except for C(two_node), a change restarts corosync on all nodes while resources are unmanaged.
        options:
          two_node: {type: bool, description: One of two nodes may go on alone. Fencing decides which one.}
          wait_for_all: {type: bool, description: After a start as a whole there is no quorum until all nodes have been seen once.}
          auto_tie_breaker: {type: bool, description: "Of two equal halves, the one with a certain node goes on."}
          auto_tie_breaker_node: {type: str, description: "Which node: V(lowest), V(highest) or numbers."}
          last_man_standing: {type: bool, description: The number of expected votes follows nodes that are lost one after the other.}
          last_man_standing_window: {type: int, description: Milliseconds before the expected votes are recalculated.}
          expected_votes_tracking: {type: bool, description: The number of expected votes follows nodes that join.}
          allow_downscale: {type: bool, description: The number of expected votes follows nodes that leave cleanly.}
      pacemaker_qdevice:
        type: dict
        default: {}
        description:
          - A quorum device, C(corosync-qnetd) on a host outside of the cluster. Needed where two nodes, or two sites, have to know which of
            them goes on. Not for C(two_node), C(auto_tie_breaker) and C(last_man_standing).
        options:
          host: {type: str, description: Address of the host that runs qnetd. Required.}
          algorithm:
            type: str
            choices: [ffsplit, lms]
            default: ffsplit
            description: V(ffsplit) lets exactly one of two halves go on; V(lms) lets the last node go on that qnetd sees.
          qnetd:
            type: str
            description: Inventory name of that host, which then signs the cluster's certificate. Without it, you manage the certificates.
          tls:
            type: str
            choices: ["off", "on", required]
            default: required
            description: Whether nodes and qnetd use TLS.
          port:
            type: int
            description:
              - TCP port of qnetd. 5403 when left out.
              - It is opened on the third host, and the nodes use it. Set the port of qnetd yourself, with C(-p) in
                C(COROSYNC_QNETD_OPTIONS) of C(/etc/default/corosync-qnetd), or C(/etc/sysconfig/corosync-qnetd) on EL.
          tie_breaker: {type: str, description: "Which half when qnetd sees no difference: V(lowest), V(highest) or a node's number."}
          connect_timeout: {type: int, description: Milliseconds for connecting.}
          timeout: {type: int, description: Milliseconds without a vote after which the device has none. 10000 when left out.}
          sync_timeout: {type: int, description: The same while a membership is being formed. 30000 when left out.}
          heuristics_mode:
            type: str
            choices: ["on", "off", sync]
            description: When the heuristics are run. V(sync) when there are any.
          heuristics: {type: dict, description: "Name to command of programs that tell by exit code 0 that a node can serve, e.g. by a ping."}
      pacemaker_qnetd_ca:
        type: str
        default: "{{ __pacemaker_qnetd_ca.content | default('') }}"
        description: CA certificate of qnetd in base64. By default it is read from the host O(pacemaker_qdevice.qnetd).

      # SBD
      pacemaker_sbd_enabled:
        type: bool
        default: false
        description:
          - Fence by SBD? A change restarts the cluster in maintenance mode. Refused in a container.
          - V(false) switches off only an SBD that the role has set up.
      pacemaker_sbd_devices:
        type: list
        elements: str
        default: []
        description: Up to three blank disks that all nodes share, by their paths in C(/dev/disk/by-id). Empty means the watchdog alone.
      pacemaker_sbd_watchdog:
        type: str
        default: /dev/watchdog
        description: The watchdog of this host. C(node_watchdog_module) loads its driver.
      pacemaker_sbd_options:
        type: dict
        default: {}
        description: Settings of sbd(8), such as C(SBD_WATCHDOG_TIMEOUT) (5 seconds), C(SBD_DELAY_START), C(SBD_STARTMODE) and C(SBD_TIMEOUT_ACTION).
      pacemaker_sbd_template:
        type: str
        default: sbd.j2
        description: Template for C(/etc/default/sbd), or C(/etc/sysconfig/sbd) on EL.

      # Templates
      pacemaker_config_template:
        type: str
        default: corosync.conf.j2
        description: Template for C(corosync.conf). It must give the same text on all hosts.
      pacemaker_cib_template:
        type: str
        default: cib.xml.j2
        description: >-
          Template with CIB XML for what the variables cannot say, such as bundles, tickets and defaults with rules. It is merged into the CIB.
          It must give the same text on all hosts.
      pacemaker_environment_template:
        type: str
        default: pacemaker.j2
        description: Template for the role's block in O(pacemaker_environment_file).

      # Paths, units and the user
      pacemaker_config_dir:
        type: str
        default: /etc/corosync
        description: Directory from which corosync reads C(corosync.conf) and C(authkey).
      pacemaker_cib_dir:
        type: str
        default: /var/lib/pacemaker/cib
        description: Directory in which Pacemaker keeps the CIB.
      pacemaker_pcsd_dir:
        type: str
        default: /var/lib/pcsd
        description: Directory in which pcs keeps its tokens.
      pacemaker_environment_file:
        type: str
        default: ""
        description: File with the environment of Pacemaker. When empty, C(/etc/default/pacemaker), or C(/etc/sysconfig/pacemaker) on EL.
      pacemaker_user:
        type: str
        default: hacluster
        description: User that owns the CIB, and that pcs logs in as.
      pacemaker_user_group:
        type: str
        default: haclient
        description: Group that owns the CIB.
      pacemaker_services:
        type: dict
        default: {corosync: corosync.service, qdevice: corosync-qdevice.service, pacemaker: pacemaker.service, pcsd: pcsd.service}
        description: Full names of the systemd units.
        options:
          corosync: {type: str, default: corosync.service, description: Unit of corosync.}
          qdevice: {type: str, default: corosync-qdevice.service, description: Unit of the client of the quorum device.}
          pacemaker: {type: str, default: pacemaker.service, description: Unit of Pacemaker.}
          pcsd: {type: str, default: pcsd.service, description: Unit of pcsd.}
      pacemaker_qnetd_database_dir: &qnetd_database_dir
        type: str
        default: /etc/corosync/qnetd/nssdb
        description: Directory with the certificates of qnetd, on its host.
      pacemaker_qnetd_packages: &qnetd_packages
        type: list
        elements: str
        default:
          - corosync-qnetd
        description: Packages of the host that runs qnetd.
      pacemaker_qnetd_service_name: &qnetd_service_name
        type: str
        default: corosync-qnetd.service
        description: Unit of qnetd, on its host.

      # Key and password
      pacemaker_authkey:
        type: str
        default: ""
        no_log: true
        description:
          - The cluster's key in base64, 128 to 4096 bytes, best from a vault.
          - When empty, the key that any member has is used, and a random one is made only if none has one.
      pacemaker_remote_key:
        type: str
        default: ""
        no_log: true
        description:
          - The key of Pacemaker Remote, C(/etc/pacemaker/authkey), in base64, 16 to 4096 bytes, best from a vault.
          - When empty, the key that any member has is used. A random one is made only if none has one, and a remote node or a bundle needs it.
      pacemaker_fence_xvm_key:
        type: str
        default: ""
        no_log: true
        description: The same for the agent C(fence_xvm), and C(/etc/cluster/fence_xvm.key).
      pacemaker_hacluster_password:
        type: str
        default: ""
        no_log: true
        description:
          - Password of the user C(hacluster), for the login to pcs and its web interface.
          - When empty, the role makes a random one whenever pcs has to log in, and does not keep it.
      pacemaker_manage_pcs:
        type: bool
        default: true
        description: Install pcs and let all nodes reach each other by it? The role itself does not need it.

      # Packages and services
      pacemaker_packages:
        type: list
        elements: str
        default: []
        description: Packages of the cluster itself, when they are not the distribution's usual ones.
      pacemaker_agent_packages:
        type: list
        elements: str
        default: []
        description: >-
          Packages with resource and fence agents. All that the distribution has, when empty; on Debian that is a gigabyte. On Debian 12 and
          Ubuntu, each C(fence-agents-NAME) means all fence agents. On Ubuntu, C(resource-agents) means its parts C(-base) and C(-extra).
      pacemaker_repository:
        type: str
        default: ""
        description: >-
          ID of the repository with the cluster software on EL. The role enables it for good, if the packages are not available without it.
          When empty, C(highavailability), or C(rhel-N-for-ARCH-highavailability-rpms) on RHEL.
      pacemaker_upgrade:
        type: bool
        default: false
        description:
          - Upgrade the packages in this run, one node at a time, in maintenance mode. The package lists are updated first.
      pacemaker_manage_time_sync:
        type: bool
        default: true
        description: Install and run chrony if no time service runs? Set it to false in a container.
      pacemaker_manage_selinux:
        type: bool
        default: true
        description:
          - Let confined daemons talk to the cluster where SELinux is enabled?
          - On Debian, it also makes the domains of corosync and Pacemaker permissive.
      pacemaker_environment:
        type: dict
        default: {}
        description:
          - Variables of pacemaker's own environment, such as C(PCMK_debug), for C(/etc/default/pacemaker) or C(/etc/sysconfig/pacemaker).
          - A change restarts pacemaker one node at a time while resources are unmanaged.
      pacemaker_enabled:
        type: bool
        default: true
        description: Whether the cluster starts at boot. A run and C(maintain) start it in both cases. Set it to false for a replicated database.

      # The CIB
      # CIB variables: begin
      pacemaker_scope:
        type: str
        choices: [additive, full, refuse_on_drift]
        default: additive
        description:
          - What happens to objects in the CIB that these variables do not declare.
          - V(additive) changes what they name and leaves the rest. V(full) removes what they do not name. V(refuse_on_drift) adds what is
            missing and
            refuses when something is there that they do not name, or name otherwise.
          - Whatever the scope, what operators switch by hand (C(target-role), C(is-managed), C(maintenance), C(maintenance-mode), standby, bans,
            the constraints of a move) is left alone unless it is declared. So are bundles that were made by hand.
      pacemaker_absent:
        type: list
        elements: str
        default: []
        description: >-
          Names of resources, constraints, alerts and so on to remove, with the constraints that need them. Running resources are stopped.
      pacemaker_without_fencing:
        type: str
        default: ''
        choices: ['', I accept that data may be lost]
        description: >-
          The sentence that disables fencing. Without it, fencing is on, and the role refuses to configure a cluster that has no fence device.
      pacemaker_properties:
        type: dict
        default: {}
        description:
          - Properties of the cluster by Pacemaker's names, e.g. C(no-quorum-policy).
          - C(stonith-enabled) is not among them, see O(pacemaker_without_fencing).
      pacemaker_default_properties:
        type: dict
        default:
          transition-delay: "{{ pacemaker_totem | steadfast.ha.pacemaker_settling_ms(pacemaker_members | length) }}ms"
        description:
          - Defaults for O(pacemaker_properties). Each is set only while no operator has chosen another value, in every scope. A value that the role
            has set follows this variable.
          - With the default, the coordinator lets its own updates of a lost node arrive before it plans. Without it, it would find them missing and
            sleep for a second, or for two. They take as long as an idle ring holds the token, which follows from O(pacemaker_totem).
      pacemaker_resource_defaults:
        type: dict
        default: {}
        description: Meta attributes of all resources that do not set their own.
      pacemaker_default_resource_defaults:
        type: dict
        default:
          resource-stickiness: 100
        description:
          - Defaults for O(pacemaker_resource_defaults). Each is set only while no operator has chosen another value, in every scope. A value that the
            role has set follows this variable.
          - With the default, a node that comes back does not take resources back.
      pacemaker_operation_defaults:
        type: dict
        default: {}
        description:
          - Options of all operations that do not set their own.
      pacemaker_secrets:
        type: dict
        default: {}
        description:
          - Name of a resource, fence device or alert to its secret parameters, e.g. power with its password.
          - They are hidden in logs and diffs. A parameter whose name tells that it is a secret is accepted here only.
          - Such a parameter that the cluster has and that is not named here stays as it is, whatever the scope. One that is null here is removed.
      pacemaker_fence_devices:
        type: list
        elements: dict
        default: []
        description:
          - Devices that switch failed nodes off. Each member has to be one that a device fences, declared here or left alone by O(pacemaker_scope).
        options:
          name:
            type: str
            required: true
            description: Name of the device.
          description:
            type: str
            description: Free text.
          agent:
            type: str
            required: true
            description: The agent, e.g. V(fence_ipmilan).
          nodes:
            type: list
            elements: str
            description: >-
              Nodes that it fences, where it knows them by their names. Without O(pacemaker_fence_devices[].ports) either, it is asked which.
          ports:
            type: dict
            description: Nodes that it fences, each with the device's name for it (a plug, a slot, a virtual machine).
          parameters:
            type: dict
            default: {}
            description: Parameters of the agent, and Pacemaker's own that begin with C(pcmk_).
          meta:
            type: dict
            default: {}
            description: Meta attributes by Pacemaker's names, e.g. C(migration-threshold).
          operations:
            type: list
            elements: dict
            default: []
            description: Operations. Each replaces what the agent recommends for its action and role; the others stay as recommended.
            options:
              action:
                type: str
                required: true
                choices: [start, stop, monitor, promote, demote, notify, migrate_to, migrate_from, reload, reload-agent, validate-all]
                description: What the agent is asked to do.
              interval:
                type: str
                description: How often, e.g. V(10s). V(10s) for a monitor without it, V(0s) for the others.
              timeout:
                type: str
                description: How long it may take.
              role:
                type: str
                choices: [Started, Stopped, Promoted, Unpromoted]
                description: Only in this role.
              on_fail:
                type: str
                choices: [ignore, block, stop, restart, fence, standby, restart-container, demote]
                description: Reaction to a failure of the operation.
              start_delay:
                type: str
                description: Delay before the first run of the operation.
              enabled:
                type: bool
                description: Whether the operation runs. True by default.
              parameters:
                type: dict
                description: Parameters of the agent for this operation only.
          recommended_operations:
            type: bool
            default: true
            description: Add the operations that the agent recommends to the declared ones?
      pacemaker_fence_levels:
        type: list
        elements: dict
        default: []
        description:
          - The order in which fence devices are tried for a node.
        options:
          node:
            type: str
            description: The node.
          pattern:
            type: str
            description: Or a regular expression for the names of nodes.
          attribute:
            type: dict
            description: Or the nodes with this attribute.
            options:
              name:
                type: str
                required: true
                description: Its name.
              value:
                type: str
                required: true
                description: Its value.
          level:
            type: int
            required: true
            description: 1 to 9, lower ones first.
          devices:
            type: list
            elements: str
            required: true
            description: Devices that all have to succeed.
      pacemaker_fence_delay:
        type: int
        default: 10
        description:
          - For two nodes without a quorum device. Seconds to wait before the node whose name sorts first is fenced, so that it survives a split.
            A failover after the loss of that node takes so much longer.
          - It has no effect if it is V(0), if a fence device has a delay of its own, or with the property C(priority-fencing-delay).
      pacemaker_link_monitor_enabled:
        type: bool
        default: true
        description: Move the address of a C(vip) or a web server away from a node whose interface has no carrier?
      pacemaker_resources:
        type: list
        elements: dict
        default: []
        description:
          - Resources. Each has an agent, or is one of the common cases O(pacemaker_resources[].vip), O(pacemaker_resources[].service),
            O(pacemaker_resources[].filesystem).
        options:
          name:
            type: str
            required: true
            description: Name of the resource.
          description:
            type: str
            description: Free text.
          agent:
            type: str
            description: The agent, e.g. V(ocf:heartbeat:pgsql), V(systemd:nginx).
          vip:
            type: dict
            description: An address that moves.
              Write C(192.0.2.10), C(192.0.2.10/24), or a dictionary with the keys below.
            options:
              address:
                type: str
                required: true
                description: The address, IPv4 or IPv6, with or without C(/PREFIX).
              prefix:
                type: int
                description: Prefix length of its network. Without it, the agent takes that of a route to the address.
              device:
                type: str
                description: Interface. Without it, the agent takes the one with a route to the address.
          service:
            type: dict
            description: A systemd unit. The role disables it at boot, because the cluster starts it.
            options:
              unit:
                type: str
                required: true
                description: Its name, with or without C(.service).
          filesystem:
            type: dict
            description: A filesystem on storage that all nodes reach.
            options:
              device:
                type: str
                required: true
                description: Block device, UUID or export.
              directory:
                type: str
                required: true
                description: Where it is mounted.
              type:
                type: str
                required: true
                description: Type of the filesystem.
              options:
                type: str
                description: Mount options.
          parameters:
            type: dict
            default: {}
            description: Parameters of the agent, checked against its metadata.
          meta:
            type: dict
            default: {}
            description: Meta attributes by Pacemaker's names, e.g. C(migration-threshold).
          utilization:
            type: dict
            default: {}
            description: Capacity that the resource uses on its node.
          operations:
            type: list
            elements: dict
            default: []
            description: Operations. Each replaces what the agent recommends for its action and role; the others stay as recommended.
            options:
              action:
                type: str
                required: true
                choices: [start, stop, monitor, promote, demote, notify, migrate_to, migrate_from, reload, reload-agent, validate-all]
                description: What the agent is asked to do.
              interval:
                type: str
                description: How often, e.g. V(10s). V(10s) for a monitor without it, V(0s) for the others.
              timeout:
                type: str
                description: How long it may take.
              role:
                type: str
                choices: [Started, Stopped, Promoted, Unpromoted]
                description: Only in this role.
              on_fail:
                type: str
                choices: [ignore, block, stop, restart, fence, standby, restart-container, demote]
                description: Reaction to a failure of the operation.
              start_delay:
                type: str
                description: Delay before the first run of the operation.
              enabled:
                type: bool
                description: Whether the operation runs. True by default.
              parameters:
                type: dict
                description: Parameters of the agent for this operation only.
          recommended_operations:
            type: bool
            default: true
            description: Add the operations that the agent recommends to the declared ones?
      pacemaker_web_servers:
        type: list
        elements: dict
        default: []
        description:
          - Services with an address of their own. Each becomes a group of C(NAME-vip) and C(NAME-server).
        options:
          name:
            type: str
            required: true
            description: Name of the group.
          address:
            type: str
            required: true
            description: The address, IPv4 or IPv6, with or without C(/PREFIX).
          prefix:
            type: int
            description: Prefix length of its network. Without it, the agent takes that of a route to the address.
          device:
            type: str
            description: Interface. Without it, the agent takes the one with a route to the address.
          unit:
            type: str
            required: true
            description: The systemd unit, e.g. V(nginx.service). The role disables it at boot, because the cluster starts it.
          start_timeout:
            type: str
            description: >-
              How long a start may take, e.g. V(10s), 100 seconds without it. Pacemaker looks whether a unit has come up after a tenth of
              that, and after two seconds at the latest, so a short one shortens every failover.
          stop_timeout:
            type: str
            description: >-
              How long a stop may take, 100 seconds without it; looked at in the same way, so a short one shortens every planned move. A node whose unit
              takes longer to stop is fenced.
          health_checks: &health_checks
            type: list
            elements: dict
            description: If one fails, the last service of the group is killed and restarted. A group without a service moves.
            options:
              url:
                type: str
                description: A page that has to answer with a status below 400. A host name is asked at 127.0.0.1.
              tcp:
                type: str
                description: A port, or C(ADDRESS:PORT), that has to accept a connection.
              command:
                type: str
                description: A program with its full path and its arguments, which has to exit with 0.
              user:
                type: str
                description: Who runs the command. Without it, V(nobody).
              interval:
                type: float
                default: 2
                description: Seconds between two tries.
              timeout:
                type: float
                default: 1.5
                description: Seconds after which a try has failed.
              fall:
                type: int
                default: 3
                description: Failures in a row until the check has failed.
              rise:
                type: int
                default: 2
                description: Successes in a row until it passes again.
              start_period:
                type: float
                default: 30
                description: Seconds after a start in which failures do not count. The first success ends it.
              primary_only:
                type: bool
                default: false
                description: The check is meant to pass on one node. It places the group there, and restarts nothing.
          cloud_address: &cloud_address
            type: dict
            description: An address that the API of a provider moves with the group.
            options:
              assign_command:
                type: str
                required: true
                description: Routes the address to the node on which it runs. It runs as root, and is repeated.
              status_command:
                type: str
                description: Exits with 0 if the address is routed to this node, and with 1 if not.
              timeout:
                type: float
                default: 30
                description: Seconds that each command may take.
              interval:
                type: int
                default: 90
                description: Seconds between two calls of C(status_command). Raise it if the provider limits your calls. Repeated moves are up to
                  four intervals apart.
          meta:
            type: dict
            default: {}
            description: Meta attributes by Pacemaker's names, e.g. C(migration-threshold).
      pacemaker_groups:
        type: list
        elements: dict
        default: []
        description:
          - Resources that run together, started one after the other.
        options:
          name:
            type: str
            required: true
            description: Name of the group.
          description:
            type: str
            description: Free text.
          members:
            type: list
            elements: str
            required: true
            description: Names of resources, in the order of their start.
          health_checks: *health_checks
          cloud_address: *cloud_address
          meta:
            type: dict
            default: {}
            description: Meta attributes by Pacemaker's names, e.g. C(migration-threshold).
      pacemaker_clones:
        type: list
        elements: dict
        default: []
        description:
          - Resources or groups that run on several nodes.
        options:
          name:
            type: str
            required: true
            description: Name of the clone.
          description:
            type: str
            description: Free text.
          resource:
            type: str
            required: true
            description: The resource or group.
          promotable:
            type: bool
            default: false
            description: Whether instances can be promoted.
          meta:
            type: dict
            default: {}
            description: Meta attributes by Pacemaker's names, e.g. C(migration-threshold).
      pacemaker_locations:
        type: list
        elements: dict
        default: []
        description:
          - Where resources run, or do not.
        options:
          name:
            type: str
            description: Name of the constraint. By default it is made from the names of its resources.
          resource:
            type: str
            description: The resource, group or clone.
          resources:
            type: list
            elements: str
            description: Or several of them.
          pattern:
            type: str
            description: Or a regular expression for their names.
          node:
            type: str
            description: The node.
          score:
            type: str
            description: How much it is preferred, V(-INFINITY) for never. V(INFINITY) by default.
          role:
            type: str
            choices: [Started, Stopped, Promoted, Unpromoted]
            description: Only in this role.
          discovery:
            type: str
            choices: [always, never, exclusive]
            description: Does the cluster look on the node whether the resource runs there?
          rule:
            type: dict
            description: A rule instead of a node.
            options:
              score:
                type: str
                description: How much nodes are preferred for which it is true.
              score_attribute:
                type: str
                description: Or the node attribute that has the score.
              role:
                type: str
                choices: [Started, Stopped, Promoted, Unpromoted]
                description: Only in this role.
              operator:
                type: str
                choices: [and, or]
                default: and
                description: How the expressions are joined.
              expressions:
                type: list
                elements: dict
                required: true
                description: >-
                  Each has C(attribute), C(operation) (V(eq), V(ne), V(lt), V(gt), V(lte), V(gte), V(defined), V(not_defined)), C(value) and
                  C(type), or C(date)
                  with C(operation), C(start), C(end), C(duration), C(date_spec), or a nested C(rule).
      pacemaker_colocations:
        type: list
        elements: dict
        default: []
        description:
          - Resources that run on the same node, or never.
        options:
          name:
            type: str
            description: Name of the constraint. By default it is made from the names of its resources.
          resource:
            type: str
            description: The resource that follows.
          with:
            type: str
            description: The one that it follows.
          score:
            type: str
            description: How much, V(-INFINITY) for never together. V(INFINITY) by default.
          role:
            type: str
            choices: [Started, Stopped, Promoted, Unpromoted]
            description: Role of the one that follows.
          with_role:
            type: str
            choices: [Started, Stopped, Promoted, Unpromoted]
            description: Role of the other one.
          node_attribute:
            type: str
            description: Attribute that has to be the same, instead of the node.
          influence:
            type: bool
            description: May the one that follows move the other one?
          sets:
            type: list
            elements: dict
            description: Sets of resources instead of two of them.
            options:
              resources:
                type: list
                elements: str
                required: true
                description: Names of the resources.
              sequential:
                type: bool
                description: Do the members of the set depend on each other, too? True by default.
              require_all:
                type: bool
                description: Must all members of the set be active? True by default.
              action:
                type: str
                choices: [start, stop, promote, demote]
                description: Action of the members that counts.
              role:
                type: str
                choices: [Started, Stopped, Promoted, Unpromoted]
                description: Role of the members that counts.
      pacemaker_orders:
        type: list
        elements: dict
        default: []
        description:
          - Resources that start one after the other.
        options:
          name:
            type: str
            description: Name of the constraint. By default it is made from the names of its resources.
          first:
            type: str
            description: The resource that starts first.
          then:
            type: str
            description: The resource that starts second.
          first_action:
            type: str
            choices: [start, stop, promote, demote]
            description: Action of the first. V(start) by default.
          then_action:
            type: str
            choices: [start, stop, promote, demote]
            description: Action of the one after it. That of the first by default.
          kind:
            type: str
            choices: [Mandatory, Optional, Serialize]
            default: Mandatory
            description: How strict it is.
          symmetrical:
            type: bool
            description: Are they stopped in the opposite order? True by default.
          sets:
            type: list
            elements: dict
            description: Sets of resources instead of two of them.
            options:
              resources:
                type: list
                elements: str
                required: true
                description: Names of the resources.
              sequential:
                type: bool
                description: Do the members of the set depend on each other, too? True by default.
              require_all:
                type: bool
                description: Must all members of the set be active? True by default.
              action:
                type: str
                choices: [start, stop, promote, demote]
                description: Action of the members that counts.
              role:
                type: str
                choices: [Started, Stopped, Promoted, Unpromoted]
                description: Role of the members that counts.
      pacemaker_node_attributes:
        type: dict
        default: {}
        description:
          - Attributes by node name. Other attributes of a node stay.
      pacemaker_node_utilization:
        type: dict
        default: {}
        description:
          - Capacities by node name.
      pacemaker_alerts:
        type: list
        elements: dict
        default: []
        description:
          - Programs that Pacemaker runs for events.
        options:
          name:
            type: str
            required: true
            description: Name of the alert.
          description:
            type: str
            description: Free text.
          path:
            type: str
            required: true
            description: The program, on every node.
          options:
            type: dict
            default: {}
            description: Its environment.
          meta:
            type: dict
            default: {}
            description: C(timeout), C(timestamp-format).
          select:
            type: list
            elements: str
            choices: [nodes, fencing, resources, attributes]
            description: Events for which it runs. By default all but attributes.
          attributes:
            type: list
            elements: str
            description: Names of the node attributes for which it runs.
          recipients:
            type: list
            elements: dict
            default: []
            description: Its recipients.
            options:
              name:
                type: str
                description: A name.
              description:
                type: str
                description: Free text.
              value:
                type: str
                required: true
                description: What the program gets as its recipient.
              options:
                type: dict
                default: {}
                description: Its environment for this one.
              meta:
                type: dict
                default: {}
                description: C(timeout), C(timestamp-format) for this one.
      pacemaker_acl_roles:
        type: list
        elements: dict
        default: []
        description:
          - Roles that users of the host have in the cluster. They count when O(pacemaker_properties) has C(enable-acl).
        options:
          name:
            type: str
            required: true
            description: Name of the role.
          description:
            type: str
            description: Free text.
          permissions:
            type: list
            elements: dict
            default: []
            description: Permissions of the role.
            options:
              kind:
                type: str
                required: true
                choices: [read, write, deny]
                description: What is allowed or not.
              xpath:
                type: str
                description: Where, as an XPath.
              reference:
                type: str
                description: Or the id of an element.
              object_type:
                type: str
                description: Or the name of elements.
              attribute:
                type: str
                description: Those of O(pacemaker_acl_roles[].permissions[].object_type) with this attribute.
              description:
                type: str
                description: Free text.
      pacemaker_acl_users:
        type: list
        elements: dict
        default: []
        description:
          - Roles of users of the host.
        options:
          name:
            type: str
            required: true
            description: The user.
          roles:
            type: list
            elements: str
            required: true
            description: Its roles.
      pacemaker_acl_groups:
        type: list
        elements: dict
        default: []
        description:
          - Roles of groups of the host.
        options:
          name:
            type: str
            required: true
            description: The group.
          roles:
            type: list
            elements: str
            required: true
            description: Its roles.
      pacemaker_tags:
        type: list
        elements: dict
        default: []
        description:
          - Names for several resources or constraints.
        options:
          name:
            type: str
            required: true
            description: The tag.
          members:
            type: list
            elements: str
            required: true
            description: Names of the tagged resources and constraints.
      pacemaker_operation_timeout:
        type: int
        default: 120
        description: Seconds that the cluster may take to carry out a change of its resources.
      pacemaker_maintenance:
        type: bool
        default: false
        description:
          - Build the cluster in maintenance mode, and without startup probes?
          - For a cluster that is built while something else still runs its resources. When you end the maintenance, the cluster starts them.
          - The role does not enable the probes again. When the cluster runs everything, run
            C(crm_attribute --type crm_config --name enable-startup-probes --delete). Until then C(verify) fails.
      # CIB variables: end

      # Changes
      pacemaker_reset_members:
        type: list
        elements: str
        default: []
        description:
          - Members whose leftovers may be set aside, that is the C(corosync.conf) of another cluster, or a CIB that would replace this cluster's.
            The cluster software is stopped there, dated copies are kept, and the machine joins empty. No effect on a member without leftovers.
      pacemaker_removed_members:
        type: list
        elements: str
        default: []
        description:
          - Hosts that have left the group, and that the role may take out of the cluster. Their resources move, the cluster software is stopped and
            disabled there, and their files are set aside as dated copies.
          - A node that still runs is removed only if it is named here. An offline node is removed from the cluster anyway, but its machine is not touched.
      pacemaker_adopted:
        type: bool
        default: false
        description: Was this cluster built without the role? C(steadfast.ha.adopt) sets it. Keep it, so that an uninstall leaves the cluster running.
      pacemaker_replace_config:
        type: bool
        default: false
        description: Replace a C(corosync.conf) of this cluster that the role did not write? A dated copy is kept.
      pacemaker_settle_timeout:
        type: int
        default: 180
        description: Seconds that nodes get to come online, the cluster to settle, and a replica to catch up.
      pacemaker_firewall_openings:
        type: list
        elements: dict
        description: The ports that the role opens in the firewall.
  verify:
    short_description: Check that the cluster is healthy
    description:
      - Asks every member and fails unless the cluster is quorate, all nodes are online, no action has failed, everything runs where it may and
        nothing twice, clones run on every node that they may run on and promotable ones have a promoted instance, fencing is on unless it was
        disabled by C(pacemaker_without_fencing), every fence device runs and every member is one that a device fences, and no link is down. Changes nothing.
  qnetd:
    short_description: Run qnetd, the server of the quorum device
    description:
      - Installs C(corosync-qnetd) on a host outside of the clusters, which may serve many of them. Keeps its certificates.
    options:
      pacemaker_repository:
        type: str
        default: ""
        description: >-
          ID of the repository with the cluster software on EL. The role enables it for good, if the packages are not available without it.
          When empty, C(highavailability), or C(rhel-N-for-ARCH-highavailability-rpms) on RHEL.
      pacemaker_qnetd_database_dir: *qnetd_database_dir
      pacemaker_qnetd_packages: *qnetd_packages
      pacemaker_qnetd_service_name: *qnetd_service_name
