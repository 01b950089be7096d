---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

argument_specs:
  main:
    short_description: Set up Tomcat instances that replicate their sessions
    description:
      - Installs Tomcat from the distribution or from an archive, one CATALINA_BASE per instance, and renders server.xml from a template.
        Ports, routes and peers come from the inventory.
      - Also sets up the balancers, by the variables of the role C(mod_jk). Needs all Tomcat hosts and balancers in one play.
      - The entry point C(variables) lists the variables.
  # Under main, Ansible would check them before the role's first task. See docs/decisions.md.
  variables:
    short_description: The variables of the role
    description: Do not call this entry point. The role checks these variables itself.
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
          - Any other member that does not answer, or that C(--limit) leaves out, stops a change before it begins.
      tomcat_version:
        type: int
        description: Major version of the packages. By default 10, and 9 on Ubuntu 22.04. Debian 13 also has 11.
      tomcat_packages:
        type: list
        elements: str
        description: Packages, by default those of the distribution. With O(tomcat_archive), only the Java that runs it, and C(tar) on EL.
      tomcat_archive:
        type: dict
        default: {}
        description: Tomcat as an archive (C(apache-tomcat-VERSION.tar.gz)) instead of packages. Each archive gets its own directory, so an
          upgrade is a rolling change like any other.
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
            description: Name, of lower-case letters, digits and C(-). The unit is C(steadfast-tomcat@NAME).
          route:
            type: str
            description: jvmRoute and name of the worker. By default the host, or C(HOST-NAME) where a host has several.
          ports:
            type: dict
            default: {}
            description: Ports of this instance, C(http), C(ajp), C(cluster), C(shutdown), in place of the computed ones.
          applications:
            type: list
            elements: str
            description: Names of O(tomcat_applications) that it serves. By default all.
          environment:
            type: dict
            description: Environment variables of this instance. They win over O(tomcat_environment).
          home:
            type: path
            description: An installed Tomcat that this instance runs, in place of that of its host. The role neither installs nor upgrades it.
          links:
            type: dict
            description: Files of the node that the instance uses, as C(conf/NAME), C(lib/NAME) or C(bin/NAME) with the path to link to.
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
        description: Attributes of a thread pool that the connectors share. By default there is none.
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
      tomcat_realm:
        type: dict
        default: {}
        description: Where Tomcat looks up the users of applications with a C(<login-config>). Without it, no such login works.
        options:
          class:
            type: str
            description: Class, short (C(JNDIRealm)) or full. C(UserDatabaseRealm) reads C(conf/tomcat-users.xml) of the instance.
          options:
            type: dict
            description: Attributes to their values.
          credential_handler:
            type: dict
            description: Attributes of its C(<CredentialHandler>), such as C(algorithm), if the stored passwords are hashed.
      tomcat_cluster_enabled:
        type: bool
        default: true
        description: Whether the instances form a cluster that replicates sessions.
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
      tomcat_encryption_enabled:
        type: bool
        description:
          - Whether the Tomcats encrypt the sessions that they send to each other. The role generates the key, and keeps it on the Tomcat hosts.
          - Not set, a new cluster encrypts, and a running one stays as it is. To switch a running cluster ends its sessions, and needs your consent.
          - An C(EncryptInterceptor) in O(tomcat_interceptors) takes the place of this.
      tomcat_interceptors:
        type: list
        elements: dict
        default: []
        description: Interceptors of the channel, before TcpPingInterceptor, TcpFailureDetector and MessageDispatchInterceptor, which are there in any
          case. Former names are accepted. Give your own classes by their full names.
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
          C(watchEnabled), and gets the archives into C(watch) below the instance's directory.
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
            description: Archive on the controller. Set either this or C(url).
          url:
            type: str
            description: URL from which the nodes download the archive. Needs C(checksum).
          checksum:
            type: str
            description: SHA-256 of the archive, as C(sha256:...).
          pages:
            type: list
            elements: str
            default:
              - /
            description: Pages below it that must answer before an instance counts as healthy.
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
            description: Whether to convert an archive for Tomcat 9 (C(javax)), so that it runs on Tomcat 10 and newer (C(jakarta)).
      tomcat_application_files:
        type: dict
        default: {}
        description: Application to a file on the controller that replaces that of the inventory, for one run.
      tomcat_writable_dirs:
        type: list
        elements: str
        default: []
        description: Directories outside of the instance that applications may write to. They have to exist. All others are read-only for Tomcat.
      tomcat_java_options:
        type: str
        default: -Xms128m -Xmx512m
        description: Options of the Java machine. Blanks separate them, and quotes keep one together. Characters such as C($) and C(&) reach Java as they are.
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
        description: Directory of the CATALINA_BASEs.
      tomcat_application_dir:
        type: path
        default: /var/lib/steadfast-tomcat/applications
        description: Directory of the applications.
      tomcat_config_dir:
        type: path
        default: /etc/steadfast-tomcat
        description: Directory of the AJP secret, and of the key for sessions.
      tomcat_install_dir:
        type: path
        default: /opt/steadfast-tomcat
        description: Directory below which O(tomcat_archive) is unpacked.
      tomcat_home:
        type: path
        default: ''
        description: C(CATALINA_HOME). By default that of the packages, or a directory in O(tomcat_install_dir).
      tomcat_skeleton_dir:
        type: path
        default: ''
        description: Directory with C(web.xml) and C(catalina.properties) for the instances. By default that of the installed Tomcat.
      tomcat_record_file:
        type: path
        default: /var/lib/steadfast-tomcat/expected.json
        description: File in which each Tomcat host and each balancer records what it has to serve.
      tomcat_service_name:
        type: str
        default: steadfast-tomcat
        description: Name of the template unit, without C(@). A later change is refused.
      tomcat_former_units:
        type: list
        elements: str
        default: []
        description: Units of Tomcats that the instances replace, one at a time. C(steadfast.ha.adopt) sets it for all hosts. An uninstall starts them again.
      tomcat_unit_dir:
        type: path
        default: /etc/systemd/system
        description: Directory of the template unit. A later change is refused.
      tomcat_config_template:
        type: str
        default: server.xml.j2
        description: Template of C(server.xml).
      tomcat_context_template:
        type: str
        default: context.xml.j2
        description: Template of the context file of each application.
      tomcat_environment_template:
        type: str
        default: environment.j2
        description: Template of the environment file, which has the options of Java.
      tomcat_logging_template:
        type: str
        default: logging.properties.j2
        description: Template of C(logging.properties).
      tomcat_unit_template:
        type: str
        default: steadfast-tomcat@.service.j2
        description: Template of the systemd unit.
      tomcat_connection_host:
        type: str
        default: '{{ ansible_host | default(inventory_hostname) }}'
        description: Address at which the role stops this Tomcat after the host has left the inventory.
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
        description: URL at which a balancer reaches its own status worker for a drain. By default that in its C(jk.conf).
      tomcat_drain_seconds:
        type: int
        default: 30
        description: How long requests that are under way may take before their instance is stopped.
      tomcat_quiet_seconds:
        type: int
        default: 0
        description: Without replication, an instance is stopped when it has had no request for this many seconds, or at the latest after
          O(tomcat_drain_seconds). Its remaining sessions end.
      tomcat_settle_timeout:
        type: int
        default: 120
        description: Seconds within which a started instance has to be healthy. A page that hangs can make the last check take longer.
      tomcat_firewall_check_enabled:
        type: bool
        description:
          - Whether the health check warns (C(ajp-port-reachable)) if a Tomcat host that is not a balancer reaches the AJP port of another one.
          - The default is the value of C(node_manage_firewall).
      tomcat_firewall_openings:
        type: list
        elements: dict
        description: >-
          The ports that the role opens: AJP to the balancers, and the ports of the cluster to the other Tomcat hosts.
  verify:
    short_description: Check the health of Tomcats and balancers
    description:
      - Takes the variables above. Needs all Tomcat hosts and balancers in the play.
