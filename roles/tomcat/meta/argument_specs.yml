---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

argument_specs:
  main:
    short_description: Set up Tomcat instances that replicate their sessions
    description:
      - Installs Tomcat from the distribution or from an archive, one CATALINA_BASE per instance, and writes server.xml from typed variables,
        with ports, routes and peers worked out from the inventory.
      - Also sets up the balancers, by the variables of the role C(mod_jk). Needs all Tomcat hosts and balancers in one play.
    options:
      tomcat_group:
        type: str
        default: tomcat
        description: Inventory group of the Tomcat hosts.
      tomcat_members:
        type: list
        elements: str
        default: '{{ groups[tomcat_group] | default([]) }}'
        description: Inventory names of all hosts.
      tomcat_absent_members:
        type: list
        elements: str
        default: []
        description:
          - Tomcat hosts or balancers that are known to be down and stay in the configuration. The role goes on without them.
          - Any other member that does not answer, or that C(--limit) leaves out, stops the role before anything is changed.
      tomcat_version:
        type: int
        default: 10
        description: Major version of the packages. Debian 12 has 10, Debian 13 has 10 and 11.
      tomcat_packages:
        type: list
        elements: str
        default: '{{ [''tomcat'' ~ tomcat_version ~ ''-common'', ''tomcat'' ~ tomcat_version ~ ''-user''] if tomcat_archive | length == 0 else
          [''default-jre-headless''] }}'
        description: Packages. With O(tomcat_archive), only the Java that runs it.
      tomcat_archive:
        type: dict
        default: {}
        description: Tomcat as an archive (C(apache-tomcat-VERSION.tar.gz)) instead of packages. Another archive is another folder, so that an
          upgrade goes through the nodes like any change.
        options:
          url:
            type: str
            description: Where nodes fetch it.
          file:
            type: path
            description: File on the controller, instead.
          checksum:
            type: str
            description: Its checksum, such as C(sha512:...). Needed.
      tomcat_instances:
        type: list
        elements: dict
        default:
          - name: main
        description: Instances of a host. Set it per host or group.
        options:
          name:
            type: str
            required: true
            description: Name, of small letters, digits and C(-). The unit is C(steadfast-tomcat@NAME).
          route:
            type: str
            description: jvmRoute and name of the worker. By default the host, or C(HOST-NAME) where a host has several.
          ports:
            type: dict
            default: {}
            description: Ports of this instance, C(http), C(ajp), C(cluster), C(shutdown), where those that are worked out do not fit.
          applications:
            type: list
            elements: str
            description: Names of O(tomcat_applications) that it serves. All, without it.
          java_options:
            type: str
            description: Instead of O(tomcat_java_options).
      tomcat_ports:
        type: dict
        default: {}
        description: Ports of the first instance of a host, by default C(http) 8080, C(ajp) 8009, C(cluster) 4000 and C(shutdown) -1, which is
          none. C(http) -1 is no HTTP connector.
      tomcat_port_step:
        type: int
        default: 100
        description: By how much the ports of the next instance are higher.
      tomcat_address:
        type: str
        default: ''
        description: Address of this host on which the AJP connectors listen and by which balancers reach them. By default that of the default
          route.
      tomcat_cluster_address:
        type: str
        default: ''
        description: Address on which it takes sessions from its peers. By default O(tomcat_address).
      tomcat_http_address:
        type: str
        default: 127.0.0.1
        description: Address of the HTTP connectors.
      tomcat_http_options:
        type: dict
        default: {}
        description: Attributes of the HTTP connector to their values. A misspelt one is refused.
      tomcat_ajp_options:
        type: dict
        default: {}
        description: Attributes of the AJP connector to their values.
      tomcat_ajp_secret:
        type: str
        default: ''
        description: Secret of all AJP connectors, the same on all members. Without it, one is generated for the cluster and kept in C(ajp-secret)
          in O(tomcat_config_dir).
      tomcat_executor:
        type: dict
        default: {}
        description: Attributes of a thread pool that the connectors share. None, without any.
      tomcat_engine_valves:
        type: list
        elements: dict
        default: []
        description: Valves of the Engine, in their order.
        options:
          class:
            type: str
            required: true
            description: Class, short (C(RemoteIpValve)) or full.
          options:
            type: dict
            default: {}
            description: Attributes to their values.
      tomcat_valves:
        type: list
        elements: dict
        default: []
        description: Valves of the Host, in their order.
        options:
          class:
            type: str
            required: true
            description: Class, short (C(RemoteIpValve)) or full.
          options:
            type: dict
            default: {}
            description: Attributes to their values.
      tomcat_is_clustered:
        type: bool
        default: true
        description: Replicate sessions?
      tomcat_send_options:
        type: raw
        default: 6
        description:
          - How a changed session is sent, as a number or as a list of C(use_ack), C(synchronized_ack), C(asynchronous) and others.
          - 6 waits until the peers have it before the user gets the page. 8, as in older tutorials, answers first and may lose the last request.
      tomcat_manager:
        type: str
        choices:
          - delta
          - backup
        default: delta
        description: Every peer has every session (V(delta), for small clusters), or one peer has it (V(backup)).
      tomcat_manager_options:
        type: dict
        default: {}
        description: Attributes of the session manager to their values.
      tomcat_membership:
        type: str
        choices:
          - static
          - multicast
        default: static
        description: Members are those of the inventory (V(static), also where networks carry no multicast), or find each other (V(multicast)).
      tomcat_membership_options:
        type: dict
        default: {}
        description: Attributes of the membership service, such as C(address), C(port), C(frequency) and C(dropTime) for V(multicast).
      tomcat_receiver_options:
        type: dict
        default: {}
        description: Attributes of the receiver.
      tomcat_sender_options:
        type: dict
        default: {}
        description: Attributes of the sending transport.
      tomcat_interceptors:
        type: list
        elements: dict
        default: []
        description: Interceptors of the channel, before TcpPingInterceptor, TcpFailureDetector and MessageDispatchInterceptor, which are there in any
          case. Names of older tutorials are taken for what they are called today; your own are given by their full class name.
        options:
          class:
            type: str
            required: true
            description: Short name of the class.
          options:
            type: dict
            default: {}
            description: Attributes to their values.
      tomcat_replication_filter:
        type: str
        default: ''
        description: Regular expression of requests that never change a session, such as C(.*\.css).
      tomcat_farm:
        type: dict
        default: {}
        description: >-
          Attributes of a FarmWarDeployer. With it, C(<Cluster>) goes into the Host, because that is where the deployer works. One host should have
          C(watchEnabled), and gets the archives into C(watch) below the instance's folder.
      tomcat_applications:
        type: list
        elements: dict
        default: []
        description: Web applications. Each content has a file name of its own on the node.
        options:
          name:
            type: str
            required: true
            description: V(ROOT), or the context path without its first slash, with C(#) for further ones. C(shop##2) is a second version beside the first.
          file:
            type: path
            description: Archive on the controller, or
          url:
            type: str
            description: where nodes fetch it, with
          checksum:
            type: str
            description: its SHA-256 as C(sha256:...).
          pages:
            type: list
            elements: str
            default:
              - /
            description: Pages below it that must answer before an instance counts as well.
          parameters:
            type: dict
            default: {}
            description: Context parameters to their values.
          environment:
            type: dict
            default: {}
            description: JNDI names below C(java:comp/env) to their values.
          resources:
            type: list
            elements: dict
            default: []
            description: JNDI resources such as a database pool, each with C(name), C(type) and the other attributes of C(<Resource>).
          convert:
            type: bool
            default: false
            description: Convert an archive for Tomcat 9 (C(javax)) so that it runs on Tomcat 10 and newer (C(jakarta))?
      tomcat_application_files:
        type: dict
        default: {}
        description: Application to a file on the controller that takes the place of what the inventory says, for one run. The playbook C(tomcat_rolling_deploy)
          sets it.
      tomcat_java_options:
        type: str
        default: -Xms128m -Xmx512m
        description: Options of the Java machine.
      tomcat_environment:
        type: dict
        default: {}
        description: More environment variables of the instances.
      tomcat_user:
        type: str
        default: tomcat
        description: User and group that instances run as.
      tomcat_base_dir:
        type: path
        default: /var/lib/steadfast-tomcat/instances
        description: Folder of the CATALINA_BASEs.
      tomcat_application_dir:
        type: path
        default: /var/lib/steadfast-tomcat/applications
        description: Folder of the applications.
      tomcat_config_dir:
        type: path
        default: /etc/steadfast-tomcat
        description: Folder of the secret.
      tomcat_unit_extra:
        type: str
        default: ''
        description: Lines for the unit, as they are.
      tomcat_balancer_group:
        type: str
        default: ''
        description: Inventory group of the balancers, where the Tomcat hosts do not have C(mod_jk_group).
      tomcat_balancers:
        type: list
        elements: str
        default: '{{ groups[tomcat_balancer_group] | default([]) if tomcat_balancer_group else mod_jk_members }}'
        description: Inventory names of the balancers, where nodes are drained and from which AJP is let in.
      tomcat_status_url:
        type: str
        default: ''
        description: Status worker, as a balancer reaches its own. By default where C(mod_jk_status) of the balancer puts it.
      tomcat_drain_seconds:
        type: int
        default: 30
        description: How long requests that are under way may take before their instance is stopped.
      tomcat_quiet_seconds:
        type: int
        default: 0
        description: Without replication, how long nobody may have come to an instance before it is stopped, within O(tomcat_drain_seconds),
          after which it is stopped all the same. Sessions that are left end with it.
      tomcat_settle_timeout:
        type: int
        default: 120
        description: Seconds within which a started instance has to be well. The last round of questions may end later, since a page that
          hangs is waited for ten seconds.
      tomcat_allow_unsafe_change:
        type: bool
        default: false
        description: Restart all instances at once, without draining? The service is interrupted, and sessions end.
      tomcat_verify_closed:
        type: bool
        default: '{{ node_manage_firewall | default(false) }}'
        description: Have C(verify) fail when a node that is no balancer reaches the AJP connectors of others?
      tomcat_no_log:
        type: bool
        default: '{{ steadfast_no_log | default(true) }}'
        description: Hide what has secrets in it from the output?
      tomcat_firewall_openings:
        type: list
        elements: dict
        default: >-
          {{ __tomcat_openings + (__tomcat_multicast_openings if tomcat_membership == 'multicast' and tomcat_is_clustered | bool else []) }}
        description: >-
          What the playbook has the role M(steadfast.ha.node) open: AJP to the balancers, and the cluster's port to the other nodes, with multicast that of
          the membership, too.
  verify:
    short_description: Check the health of Tomcats and balancers
    description:
      - Takes the variables above. Needs all Tomcat hosts and balancers in the play.
    options: {}
