---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

argument_specs:
  main:
    short_description: Build or change an Elasticsearch cluster
    description:
      - Installs the program, writes its configuration and a hardened unit, and forms a cluster if there is none.
      - Prints a plan and tests the new configuration first. Changes a running cluster one node at a time, the elected master last.
      - Needs all members in the play.
      - The entry point C(variables) lists the variables.
  # Under main, Ansible would check them before the role's first task. See docs/decisions.md.
  variables:
    short_description: The variables of the role
    description: Do not call this entry point. The role checks these variables itself.
    options:
      elasticsearch_version:
        type: str
        required: true
        description: Exact version, such as V(9.5.3), of version 7, 8 or 9. It is pinned; another one goes through the cluster one node at a time.
      elasticsearch_group:
        type: str
        default: elasticsearch
        description: Inventory group whose hosts form the cluster.
      elasticsearch_members:
        type: list
        default: '{{ groups[elasticsearch_group] | default([]) }}'
        elements: str
        description: Inventory names of all nodes of the cluster.
      elasticsearch_absent_members:
        type: list
        default: []
        elements: str
        description:
          - Members that are known to be down. The role goes on without them; their C(elasticsearch_address) has to be in the inventory.
          - Any other member that does not answer, or that C(--limit) leaves out, stops a change before it begins.
      elasticsearch_leaving:
        type: list
        default: []
        elements: str
        description:
          - Members that are to leave. Their shards are moved away, their votes taken, then they are stopped. Their directories stay.
          - Needs C(-e ha_accept=removes-node:HOST). Take them out of the inventory group afterwards.
      elasticsearch_cluster_name:
        type: str
        default: steadfast
        description: C(cluster.name), the same on all nodes.
      elasticsearch_node_name:
        type: str
        default: '{{ inventory_hostname }}'
        description: C(node.name), another one on each node.
      elasticsearch_node_roles:
        type: list
        elements: str
        description:
          - 'What the node is: V(master), V(data), V(ingest), V(voting_only), V(ml), V(transform), V(remote_cluster_client), or a data tier such
            as V(data_hot). An empty list is a node that only coordinates.'
          - If it is not set, a new cluster gets all default roles of its server, and a running one keeps its roles.
          - Before version 7.9 the role writes C(node.master), C(node.data) and C(node.ingest) instead.
      elasticsearch_zone:
        type: str
        default: ''
        description: What fails together with this node, such as a rack. Where any node has one, copies of a shard are spread over zones.
      elasticsearch_wipe_data:
        type: str
        default: ''
        description: To have one node start empty, say V(lose the data of NODE, ID) with its inventory name and the id of its data, which a
          refusal names. For a copied machine, or a node of another cluster. A node that is in the cluster is left alone, and so is one
          that has started empty since.
      elasticsearch_install:
        type: str
        default: repository
        choices:
          - repository
          - package
          - archive
        description:
          - V(repository) takes the vendor's packages, V(package) one package and V(archive) one archive from O(elasticsearch_source).
      elasticsearch_source:
        type: dict
        default: {}
        options:
          url:
            type: str
            description: Address that the nodes fetch it from; or
          file:
            type: path
            description: file on the controller.
          checksum:
            type: str
            description: Its checksum with the algorithm in front, such as C(sha512:…).
        description: The package or archive.
      elasticsearch_repository_url:
        type: str
        default: https://artifacts.elastic.co
        description: Where the vendor's packages are, or a mirror of them with the same layout.
      elasticsearch_repository_key_fingerprint:
        type: str
        default: 46095ACC8548582C1A2699A9D27D666CD88E42B4
        description: Fingerprint of the key that signs the repository. The default is that of Elastic. Change it if your mirror has its own key.
      elasticsearch_prefix:
        type: path
        default: /opt
        description: Directory below which archives are unpacked, each into a directory of its version.
      elasticsearch_home:
        type: str
        default: ""
        description: Directory of an archive that is unpacked already. Then the role needs no O(elasticsearch_source), and cannot upgrade.
      elasticsearch_java_packages:
        type: list
        default: []
        elements: str
        description: Packages with Java, for archives that bring none.
      elasticsearch_java_home:
        type: str
        default: "{{ '/usr' if elasticsearch_java_packages else '' }}"
        description: Directory that has C(bin/java). Empty for the Java that the program brings.
      elasticsearch_plugins:
        type: list
        default: []
        elements: raw
        description:
          - Names of the vendor's plugins, or entries with C(name), C(checksum), and C(url) or C(file). They are installed again with each version.
          - A plugin that is taken off this list is removed. One that was installed by hand stays.
      elasticsearch_address:
        type: str
        default: >-
          {{ (ansible_facts | steadfast.ha.node_own_addresses(node_cluster_address | default('')) | first) | default('') }}
        description: Address that the node announces. For V(_site_), V(_eth0_), V(0.0.0.0) and the like, the role finds the address on the node.
      elasticsearch_cluster_network_enabled:
        type: bool
        default: false
        description: Take C(node_cluster_address) as the default of O(elasticsearch_transport_address)?
      elasticsearch_transport_address:
        type: str
        default: >-
          {{ (node_cluster_address | default('') | split('/') | first) if elasticsearch_cluster_network_enabled | bool else elasticsearch_address }}
        description: Address at which the other nodes reach this one, if they have a network of their own.
      elasticsearch_bind:
        type: list
        default: '{{ [elasticsearch_address, ''_local_''] }}'
        elements: str
        description: Addresses that the node listens on, or words such as C(_local_).
      elasticsearch_http_port:
        type: int
        default: 9200
        description: Port for clients.
      elasticsearch_transport_port:
        type: int
        default: 9300
        description: Port for other nodes.
      elasticsearch_client_sources:
        type: list
        default: []
        elements: str
        description: Addresses, networks, or inventory names from which clients come, for the firewall. Members always may.
      elasticsearch_heap:
        type: str
        default: ''
        description: Heap of Java, such as V(4g). Empty takes O(elasticsearch_memory_percent) of the memory, 31 GiB at most.
      elasticsearch_memory_percent:
        type: float
        default: 50
        description: How much of the memory the heap may have, by the limit of the control group where there is one. More is refused.
      elasticsearch_jvm_options:
        type: raw
        default: []
        description: A list of more options for Java. A heap here has to equal O(elasticsearch_heap), if that is set.
      elasticsearch_fault_interval_ms:
        type: int
        default: 1000
        description: Milliseconds between the checks of nodes by the master, and of the master by nodes.
      elasticsearch_fault_timeout_ms:
        type: int
        default: 10000
        description: Milliseconds until a check has failed.
      elasticsearch_fault_retries:
        type: int
        default: 3
        description: Checks in a row that have to fail until a node, or the master, counts as gone.
      elasticsearch_publish_timeout_ms:
        type: int
        default: 30000
        description:
          - Milliseconds that the master waits for nodes to take over a change. A new one waits so long for a node that has lost its power,
            and answers no request until then.
          - The longest time without a master after a power loss is O(elasticsearch_fault_retries) times interval and timeout, 5 s for an
            election, and what this is beyond 2 s.
      elasticsearch_config:
        type: dict
        default: {}
        description: More settings of C(elasticsearch.yml), each with its whole name. Settings that have their own variable are refused here, and
          so are removed settings.
      elasticsearch_repository_paths:
        type: list
        default: []
        elements: path
        description: Directories for snapshots, C(path.repo). For a cluster of several machines each has to be a file system that all share.
      elasticsearch_component_templates:
        type: dict
        default: {}
        description: Component templates, name to body, as the cluster's own API takes it. An empty body removes one.
      elasticsearch_index_templates:
        type: dict
        default: {}
        description: Index templates in the same way, such as the shards and replicas of new indices.
      elasticsearch_snapshot_repositories:
        type: dict
        default: {}
        description: Snapshot repositories in the same way. The directories of V(fs) have to be among O(elasticsearch_repository_paths).
      elasticsearch_snapshot_policies:
        type: dict
        default: {}
        description: Snapshot policies in the same way.
      elasticsearch_snapshot_indices:
        type: list
        elements: str
        default: ['*']
        description:
          - Patterns of the indices and data streams for backup, restore and restore drill. A leading C(-) excludes.
          - Hidden and closed indices match, too. Those of the system never do.
      elasticsearch_snapshot_timeout:
        type: int
        default: 3600
        description: Seconds that a backup, a restore or a restore drill may take.
      elasticsearch_security_enabled:
        type: bool
        description:
          - Does the cluster have users and TLS? If it is not set, a new cluster gets both, and one that exists stays as it is.
          - The nodes generate the password and the CA that the inventory lacks, and keep them in C(/etc/steadfast-elasticsearch/secrets.json).
      elasticsearch_ca_dir:
        type: str
        default: ''
        description:
          - Directory on the controller where the role keeps the cluster's own CA, and a certificate for each node. They serve for TLS
            between nodes and for clients, unless O(elasticsearch_transport_tls) or O(elasticsearch_http_tls) names others.
          - With C(ca.key), any machine can join the cluster. If this and O(elasticsearch_transport_tls) are empty, the nodes keep the CA.
      elasticsearch_certificate_names:
        type: list
        default: []
        elements: str
        description: More host names and addresses for the certificate of the own CA, such as the name of a load balancer.
      elasticsearch_certificate_days:
        type: int
        default: 730
        description: Days that a certificate from O(elasticsearch_ca_dir) lasts. One that ends within 30 days is issued again, and loaded without a restart.
      elasticsearch_transport_tls:
        type: dict
        default: {}
        options:
          cert_file:
            type: path
            description: Certificate on the node, in O(elasticsearch_config_dir) or below it, readable for the group C(elasticsearch).
          key_file:
            type: path
            description: Its key.
          ca_file:
            type: path
            description: Certificates of authorities that others are checked against.
          keystore_file: &keystore_file
            type: path
            description: PKCS#12 file with key and certificate, in place of C(cert_file) and C(key_file). It has to be in the same place.
          keystore_password: &store_password
            type: str
            no_log: true
            description: Its password, if it has one. The role puts it into the keystore of Elasticsearch.
          truststore_file:
            type: path
            description: PKCS#12 file with the authorities, in place of C(ca_file). Without both, the authorities in C(keystore_file) count.
          truststore_password: *store_password
          verification:
            type: str
            choices:
              - full
              - certificate
              - none
            default: certificate
            description: How certificates of other nodes are checked.
        description: TLS between nodes.
      elasticsearch_http_tls:
        type: dict
        default: {}
        options:
          cert_file:
            type: path
            description: Certificate on the node, in O(elasticsearch_config_dir) or below it, readable for the group C(elasticsearch).
          key_file:
            type: path
            description: Its key.
          ca_file:
            type: path
            description: Certificates of authorities that the nodes are checked against, the same path on all of them, for the role itself too.
          keystore_file: *keystore_file
          keystore_password: *store_password
          truststore_file:
            type: path
            description: PKCS#12 file with the authorities, in place of C(ca_file). Without both, the role trusts the root in C(keystore_file).
          truststore_password: *store_password
        description: Your own certificate for clients. When empty, HTTP uses the cluster's own CA, or without one no TLS.
      elasticsearch_user:
        type: str
        default: elastic
        description: User that the role logs in as, with O(elasticsearch_security_enabled).
      elasticsearch_password:
        type: str
        default: ''
        description: Its password. If it is empty, the nodes of a new cluster generate one.
      elasticsearch_former_password:
        type: str
        default: ''
        description: Only for C(elasticsearch_rotate), the password that the cluster still has. The new one is in O(elasticsearch_password).
      elasticsearch_security_roles:
        type: dict
        default: {}
        description: Roles, name to body, as the cluster's own API takes it. An empty body removes one.
      elasticsearch_users:
        type: dict
        default: {}
        description:
          - Users, name to C(password), C(roles), C(full_name), C(email), C(metadata) and C(enabled). An empty one removes the user. Others stay.
          - For built-in users, such as V(kibana_system), only the password can be set.
      elasticsearch_keystore:
        type: dict
        default: {}
        description:
          - Secure settings, name to secret; an empty one removes the setting. Others stay. A change is rolled, one node at a time.
          - V(bootstrap.password) is what a new cluster takes for the password of the user C(elastic).
      elasticsearch_sysctl:
        type: dict
        default:
          vm.max_map_count: 1048576
          vm.swappiness: 1
        description: Kernel settings. Empty for none.
      elasticsearch_memory_lock_enabled:
        type: bool
        default: false
        description: Keep all memory of the node out of swap, C(bootstrap.memory_lock)?
      elasticsearch_limit_nofile:
        type: int
        default: 65536
        description: Open files of the node. It refuses to start with fewer than 65535.
      elasticsearch_limit_nproc:
        type: int
        default: 4096
        description: Threads of the node. It refuses to start with fewer than 4096.
      elasticsearch_enabled:
        type: bool
        default: true
        description: Does the node start at boot?
      elasticsearch_unit_extra:
        type: str
        default: ''
        description: Lines for the section C([Service]) of the unit, as they are.
      elasticsearch_config_dir:
        type: path
        default: /etc/elasticsearch
        description: Directory of the configuration.
      elasticsearch_data_dir:
        type: raw
        default: /var/lib/elasticsearch
        description: Directory of the data, or a list of directories. If it changes, the role moves the data in the turn of the node.
      elasticsearch_log_dir:
        type: path
        default: /var/log/elasticsearch
        description: Directory of logs.
      elasticsearch_work_dir:
        type: path
        default: /var/lib/steadfast-elasticsearch
        description: The role's own directory, for downloads and for the new files of a change. After you change it, remove the old one.
      elasticsearch_runtime_dir:
        type: path
        default: /run
        description: Directory of the file with the arguments for the first start. It has to be C(/run) or below it.
      elasticsearch_unit_dir:
        type: path
        default: /etc/systemd/system
        description: Directory of the unit. A change is refused while the old unit exists.
      elasticsearch_service_name:
        type: str
        default: elasticsearch
        description: Name of the unit, without C(.service). A change is refused while the old unit exists.
      elasticsearch_service_user:
        type: str
        default: elasticsearch
        description: System user of the server. Another one needs an archive. A change is refused until the node is stopped and its data belongs to this user.
      elasticsearch_service_group:
        type: str
        default: elasticsearch
        description: System group of the server. Another one needs an archive. A change is refused while the node runs.
      elasticsearch_config_template:
        type: str
        default: elasticsearch.yml.j2
        description: The template of C(elasticsearch.yml). Put your own into C(templates/) beside your playbook or inventory.
      elasticsearch_jvm_options_template:
        type: str
        default: steadfast.options.j2
        description: The template of C(jvm.options.d/steadfast.options). Put your own into C(templates/) beside your playbook or inventory.
      elasticsearch_unit_template:
        type: str
        default: elasticsearch.service.j2
        description: The template of the systemd unit. Put your own into C(templates/) beside your playbook or inventory.
      elasticsearch_replace_config:
        type: bool
        default: false
        description: Replace a configuration that this role did not write, on a node with data. Dated copies are kept.
      elasticsearch_settle_timeout:
        type: int
        default: 120
        description: Seconds to wait for a node to join, and for its shards to recover. Large nodes need more.
      elasticsearch_drain_timeout:
        type: int
        default: 600
        description: Seconds to wait until the shards of nodes that leave have moved.
      elasticsearch_firewall_openings:
        type: raw
        default:
          - name: elasticsearch transport
            protocol: tcp
            port:
              - '{{ elasticsearch_transport_port }}'
            from: '{{ elasticsearch_members }}'
          - name: elasticsearch http
            protocol: tcp
            port:
              - '{{ elasticsearch_http_port }}'
            from: '{{ elasticsearch_members + elasticsearch_client_sources }}'
        description: The ports that the role opens in the firewall. Not meant to be changed.
  verify:
    short_description: Check that the cluster is healthy
    description: The playbook C(steadfast.ha.elasticsearch_verify) calls it.
