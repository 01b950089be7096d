---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

argument_specs:
  main:
    short_description: Bring a Redis or Valkey cluster to what is declared
    description:
      - Installs the server, writes a configuration, an ACL file and a systemd instance per port, and reconciles masters, replicas and slots with
        what is declared.
      - Everything is checked on every machine, with a test start of the real server, before anything is changed. A running cluster is changed
        one instance at a time, replicas first.
      - Needs all members in the play, because where masters and replicas belong depends on all of them.
      - The entry point C(variables) lists the variables.
  # Under main, Ansible would check them before the role's first task. See docs/decisions.md.
  variables:
    short_description: The variables of the role
    description: Do not call this entry point. The role checks these variables itself.
    options:
      redis_cluster_group:
        type: str
        default: redis_cluster
        description: Inventory group whose hosts form the cluster.
      redis_cluster_members:
        type: list
        default: "{{ groups[redis_cluster_group] | default([]) }}"
        elements: str
        description: Inventory names of all machines of the cluster.
      redis_cluster_absent_members:
        type: list
        default: []
        elements: str
        description:
          - Members that are known to be down. The role goes on without them and leaves their instances in the cluster alone.
          - Any other member that does not answer, or that C(--limit) leaves out, stops a change before it begins.
      redis_cluster_mode:
        type: str
        default: cluster
        choices:
          - cluster
          - standalone
        description: A cluster, or instances that know nothing of each other.
      redis_cluster_instances:
        type: list
        default:
          - port: 6379
        elements: dict
        options:
          port:
            type: int
            required: true
            description: Port for clients. The bus between instances is at the port 10000 above it.
          weight:
            type: float
            description: Share of the slots for the shard of this instance, relative to other shards.
          role:
            type: str
            choices:
              - any
              - replica
            description: V(replica) is never made a master by the role.
          machine:
            type: str
            description: Instead of O(redis_cluster_machine).
          maxmemory:
            type: str
            description: Instead of O(redis_cluster_maxmemory).
          config:
            type: dict
            default: {}
            description: More directives for this instance, over those of O(redis_cluster_config).
        description: Instances of this machine. Set it per host where machines differ.
      redis_cluster_leaving:
        type: list
        default: []
        elements: str
        description:
          - Instances that are to leave, as C(HOST:PORT) with inventory names. Their slots are moved away, which needs
            C(data-move) in C(ha_accept). Then the others forget them, and they are stopped. Their data directories stay.
          - Use it to empty a host before you take it out of the group. A single instance can simply be removed from O(redis_cluster_instances).
      redis_cluster_failed_nodes:
        type: list
        default: []
        elements: str
        description: Addresses, as C(ADDRESS:PORT), of instances that will never come back and that are no longer in the inventory.
          The members forget them.
      redis_cluster_replicas:
        type: int
        default: 1
        description: Replicas of each master, at least.
      redis_cluster_masters:
        type: int
        default: 0
        description: Number of masters. 0 makes as many as the instances allow with that many replicas.
      redis_cluster_anti_affinity:
        type: str
        default: required
        choices:
          - required
          - preferred
        description: Whether a master and its replica may be on one machine. V(preferred) avoids it and warns, V(required) refuses.
      redis_cluster_machine:
        type: str
        default: "{{ inventory_hostname }}"
        description: What fails together with this host. Set it to the hypervisor or the rack where several hosts share one.
      redis_cluster_failback_enabled:
        type: bool
        default: true
        description: >-
          Whether a machine with more than its share of masters gives them back by itself, one shard after each minute of health.
          The hand-over before a stop and on a full disk does not depend on this.
      redis_cluster_allowed_repairs:
        type: list
        default: []
        elements: str
        choices:
          - remove
          - lose_data
          - takeover
          - reset_copy
          - merge_keys
          - start_stopped
        description:
          - Repairs that can lose data or undo an operator's step, and that this run may make.
            V(start_stopped) starts the instances that were stopped by hand, after it has compared their keys.
            V(remove) drains and removes members that are not in the inventory.
            V(lose_data) gives up the keys that the plan names, and keeps a copy of those that it can reach.
            V(takeover) promotes a replica without a vote, when most masters are down or when it has more keys than its master.
            These two also need C(-e ha_accept=repair-loses-data).
            V(reset_copy) empties an instance that has a copy of the C(nodes.conf) of another one. V(merge_keys) copies keys into the
            cluster from an instance that has lost its C(nodes.conf), or that comes back with keys that the cluster lacks.
      redis_cluster_cluster_network_enabled:
        type: bool
        default: false
        description: Take C(node_cluster_address) as the default of O(redis_cluster_address)? Clients have to reach that network, too.
      redis_cluster_address:
        type: str
        default: >-
          {{ (node_cluster_address | default('') | split('/') | first) if redis_cluster_cluster_network_enabled | bool
          else (ansible_facts | steadfast.ha.node_own_addresses(node_cluster_address | default('')) | first) | default('') }}
        description: Address that the instances of this machine announce. Clients and all members have to reach it.
      redis_cluster_bind:
        type: list
        default: "{{ [redis_cluster_address, '127.0.0.1'] }}"
        elements: str
        description: Addresses that instances listen on. The order has no effect. The routes of the node decide where they connect from.
      redis_cluster_protected_mode:
        type: bool
        default: true
        description: Refuse commands from other machines while no password is set?
      redis_cluster_client_sources:
        type: list
        default: []
        elements: str
        description: Addresses, networks, or inventory names from which clients come, for the firewall. Members always may.
      redis_cluster_flavour:
        type: str
        choices:
          - redis
          - valkey
        description: The server to run, version 7.0 or newer. By default V(redis) on Debian and Ubuntu, and V(valkey) on EL.
      redis_cluster_packages:
        type: list
        default: []
        elements: str
        description: Packages instead of the distribution's usual ones. The first is the one that O(redis_cluster_version) is about.
      redis_cluster_version:
        type: str
        default: ''
        description: Exact version of the packages, as the package manager writes it. A change of it goes through the cluster one machine at a
          time. Empty takes what the distribution has and leaves an installed one alone.
      redis_cluster_source:
        type: dict
        default: {}
        options:
          url:
            type: str
            description: Address of the archive.
          checksum:
            type: str
            description: Its checksum with the algorithm in front, e.g. C(sha256:…).
          version:
            type: str
            description: Names the directory that it is installed in.
        description: Build the server from a source archive instead of a package. Another version is built beside the present one, and instances
          are restarted in turn.
      redis_cluster_build_packages:
        type: list
        elements: str
        description: Compiler and libraries for O(redis_cluster_source). By default those of the distribution.
      redis_cluster_source_prefix:
        type: path
        default: /opt
        description: Directory below which built servers are installed.
      redis_cluster_binary:
        type: path
        default: >-
          {{ (redis_cluster_source_prefix ~ '/' ~ redis_cluster_flavour ~ '-' ~ redis_cluster_source.version | default(''))
          if redis_cluster_source else '/usr' }}/bin/{{ redis_cluster_flavour }}-server
        description: The server program. By default that of the package, or the one that is built from O(redis_cluster_source).
      redis_cluster_node_timeout:
        type: int
        default: 5000
        description: C(cluster-node-timeout) in milliseconds. A dead master costs at most one and a half of it and two seconds.
      redis_cluster_appendonly:
        type: bool
        default: true
        description: Write every change to the append-only file (AOF), so that a restarted instance has its keys?
      redis_cluster_append_fsync:
        type: str
        default: everysec
        choices:
          - always
          - everysec
          - "no"
        description: C(appendfsync), that is when the AOF is flushed to disk.
      redis_cluster_save_points:
        type: list
        default:
          - 3600 1
          - 300 100
          - 60 10000
        elements: str
        description: Snapshots, each after so many seconds when so many keys have changed. An empty list for none.
      redis_cluster_maxmemory:
        type: str
        default: ''
        description: Limit of each instance, e.g. C(4gb). Empty shares O(redis_cluster_memory_percent) of the memory among the instances of the
          machine, by the limit of its control group where there is one.
      redis_cluster_maxmemory_policy:
        type: str
        default: noeviction
        description: What happens at the limit, as in redis.conf.
      redis_cluster_memory_percent:
        type: float
        default: 60
        description: How much of the machine's memory all instances together may have. More is refused. Copies for snapshots need the rest.
      redis_cluster_require_full_coverage:
        type: bool
        default: false
        description: Stop answering everywhere while a slot has no master? Redis itself does, so that the loss of one shard stops all.
      redis_cluster_config:
        type: dict
        default: {}
        description: More directives of redis.conf. A list writes one line each, true and false become yes and no. Directives that have their own
          variable (such as the port) are refused here.
      redis_cluster_password_enabled:
        type: bool
        default: true
        description:
          - False is for an adopted cluster whose clients send no password. Whoever reaches a port then has all rights.
            With O(redis_cluster_protected_mode), only the node itself does.
      redis_cluster_password:
        type: raw
        default: ''
        description:
          - Password of the user C(default), which replicas, this role and operators use. If it is empty, the role keeps the password
            of the members, or generates one. It is in C(password) in O(redis_cluster_config_dir), for root only.
          - At least 16 characters, at least 8 of them different.
      redis_cluster_former_passwords:
        type: list
        default: []
        elements: str
        description: Passwords that are still accepted. To change it put the present one here, and take it out when no client uses it any more.
      redis_cluster_users:
        type: list
        default: []
        elements: dict
        options:
          name:
            type: str
            required: true
            description: Name.
          passwords:
            type: list
            elements: raw
            default: []
            description: Passwords. With two, one can be changed while both are accepted.
          password_hashes:
            type: list
            elements: str
            default: []
            description: SHA-256 of passwords, as 64 hexadecimal digits.
          rules:
            type: str
            description: What the user may do, in the syntax of the ACL file, e.g. C(~app:* &* +@read +@write).
          enabled:
            type: bool
            default: true
            description: May the user log in?
        description: More users. Only hashes of passwords are written.
      redis_cluster_tls_enabled:
        type: bool
        default: false
        description: Use TLS with clients, between instances and on the bus?
      redis_cluster_tls_cert_file:
        type: str
        default: ''
        description: Certificate on the node, readable for the user of the instances.
      redis_cluster_tls_key_file:
        type: str
        default: ''
        description: Its key.
      redis_cluster_tls_ca_file:
        type: str
        default: ''
        description: Certificates of authorities that the others are checked against.
      redis_cluster_tls_client_auth:
        type: str
        default: "no"
        choices:
          - "yes"
          - "no"
          - optional
        description: Whether clients need a certificate.
      redis_cluster_tls_port_offset:
        type: int
        default: 0
        description: TLS is at the port of the instance plus this. With 1000 the instance 7000 has TLS at 8000. Its name and its bus port stay.
      redis_cluster_keep_clear_port:
        type: bool
        default: false
        description: Also serve clients without TLS, while they move to it? Needs O(redis_cluster_tls_port_offset).
      redis_cluster_sysctl:
        type: dict
        default:
          vm.overcommit_memory: 1
          net.core.somaxconn: 4096
        description: Kernel settings. With V({}), the role sets none.
      redis_cluster_transparent_hugepages:
        type: str
        default: madvise
        choices:
          - madvise
          - never
          - unmanaged
        description: Where the kernel may use huge pages.
      redis_cluster_manage_selinux:
        type: bool
        default: true
        description: Label ports, and the directories of configurations and data, where SELinux is enabled?
      redis_cluster_limit_nofile:
        type: int
        default: 65536
        description: Open files per instance. Clients and other instances need one each.
      redis_cluster_memory_max:
        type: str
        default: ''
        description:
          - C(MemoryMax) of each unit, above which the kernel kills the instance, e.g. C(4G). Empty for none. An explicit maxmemory has to be
            below it; one that is worked out takes O(redis_cluster_memory_percent) of it at most.
      redis_cluster_enabled:
        type: bool
        default: true
        description: Do instances start at boot?
      redis_cluster_unit_extra:
        type: str
        default: ''
        description: Lines for the section C([Service]) of the unit, as they are.
      redis_cluster_config_dir:
        type: path
        default: /etc/steadfast-redis
        description: Directory of configurations, ACL files and the password.
      redis_cluster_data_dir:
        type: path
        default: /var/lib/steadfast-redis
        description: Directory with a directory per instance.
      redis_cluster_runtime_dir:
        type: path
        default: /run/steadfast-redis
        description: Directory below C(/run) with the Unix socket of each instance.
      redis_cluster_unit_dir:
        type: path
        default: /etc/systemd/system
        description: Directory of the units.
      redis_cluster_tmpfiles_path:
        type: path
        default: /etc/tmpfiles.d/steadfast-redis.conf
        description: The file that sets O(redis_cluster_transparent_hugepages) at boot.
      redis_cluster_service_name:
        type: str
        default: steadfast-redis
        description: The unit of an instance is C(SERVICE_NAME@PORT.service).
      redis_cluster_service_user:
        type: str
        default: "{{ redis_cluster_flavour }}"
        description: The user and group that the instances run as. The package or the build from source creates the default one.
      redis_cluster_config_template:
        type: str
        default: redis.conf.j2
        description: Template of C(PORT.conf). It is rendered once for each instance.
      redis_cluster_acl_template:
        type: str
        default: users.acl.j2
        description: Template of the ACL file C(PORT.acl). It is rendered once for each instance.
      redis_cluster_unit_template:
        type: str
        default: steadfast-redis@.service.j2
        description: Template of the unit. It is rendered once for each instance.
      redis_cluster_tmpfiles_template:
        type: str
        default: tmpfiles.conf.j2
        description: Template of O(redis_cluster_tmpfiles_path).
      redis_cluster_move_batch:
        type: int
        default: 100
        description: Keys per step when slots move.
      redis_cluster_move_pause:
        type: int
        default: 0
        description: Milliseconds between such steps.
      redis_cluster_replace_config:
        type: bool
        default: false
        description:
          - Take over the declared instances that this role did not make, and accept a short password. C(steadfast.ha.adopt) gives it to the first run.
      redis_cluster_settle_timeout:
        type: int
        default: 60
        description: 'Seconds to wait for each condition: instances that know each other, replicas in sync, a failover.'
      redis_cluster_firewall_openings:
        type: raw
        default: >-
          {{ [{'name': 'redis clients', 'protocol': 'tcp', 'from': redis_cluster_members + redis_cluster_client_sources,
               'port': redis_cluster_instances | map(attribute='port') | map('int') | product([0, redis_cluster_tls_port_offset | int]) | map('sum') | unique}]
             + ([{'name': 'redis bus', 'protocol': 'tcp', 'from': redis_cluster_members,
                  'port': redis_cluster_instances | map(attribute='port') | map('int') | product([10000]) | map('sum') | list}]
                if redis_cluster_mode == 'cluster' else []) }}
        description: The ports that the role opens in the firewall. Not meant to be changed.
  verify:
    short_description: Check that the cluster is healthy
    description:
      - Fails unless every slot has a master that takes a write, with its replicas in sync on other machines. Uses the variables above.
  reconcile:
    short_description: One operation on a running cluster
    description: The playbooks for a running cluster use this. It also takes the variables of the role.
  verb:
    short_description: Run a verb, such as drain or restore
    description: The playbooks C(redis_cluster_VERB) use this. The role C(cluster) lists the variables that all systems share.
  verb_variables:
    short_description: More variables for C(reconcile) and C(verb)
    description: Do not call this entry point. The role checks these variables itself.
    options:
      redis_cluster_state:
        type: str
        choices: [present, spread, balanced]
        description:
          - C(reconcile) requires it.
          - V(present) repairs and completes, V(spread) hands masters over until no machine has more than its share, V(balanced) moves slots until
            each shard has its exact share.
      redis_cluster_restore_replaces:
        type: bool
        default: false
        description: Whether C(restore) overwrites keys that are there. That needs C(ha_confirm).
