---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# From the other files of this directory. See docs/distributions.md.
__redis_cluster_distribution: "{{ ansible_facts | steadfast.ha.distribution_vars('redis_cluster') }}"

# What the system needs of its machine. See PlayInput in plugins/module_utils/node/params.py.
__redis_cluster_names: ["{{ redis_cluster_address }}"]
__redis_cluster_needs:
  units: ["{{ redis_cluster_service_name }}@*", "{{ redis_cluster_service_name }}-watch@*"]
  sysctl: "{{ redis_cluster_sysctl }}"
  targets: ["{{ redis_cluster_address }}"]
  firewall:
    member_ports:
      openings: [redis bus]
      files: "{{ redis_cluster_config_dir }}/*.acl"
      guarded: {redis bus: [redis bus, redis clients]}
      # The flavour may change, and with it the user.
      users: ["{{ redis_cluster_service_user }}", redis, valkey]
      has_loopback: true
    client_ports: "{{ redis_cluster_firewall_openings | selectattr('name', 'eq', 'redis clients') | map(attribute='port') | flatten }}"
    client_sources: "{{ redis_cluster_client_sources }}"
  selinux_ports: "{{ {'redis_port_t': redis_cluster_firewall_openings | map(attribute='port') | flatten} if redis_cluster_manage_selinux | bool else {} }}"
  selinux_contexts: "{{ __redis_cluster_labels if redis_cluster_manage_selinux | bool else {} }}"
  selinux_rules: "{{ __redis_cluster_distribution.selinux_rules if redis_cluster_manage_selinux | bool else [] }}"
# Not redis_conf_t: Debian's policy does not let the server enter a directory with that label.
__redis_cluster_labels: >-
  {{ {redis_cluster_data_dir: 'redis_var_lib_t', redis_cluster_config_dir: 'redis_var_lib_t', redis_cluster_runtime_dir: 'redis_var_run_t'} }}

# The rendered files of this node, and the other arguments of its modules.
__redis_cluster_config: "{{ __cluster_files.config }}"
# Only the coordinator has the list of all instances. In the plan, a list for each host would fill the memory.
__redis_cluster_nodes: "{{ hostvars[__redis_cluster_config.coordinator]['__cluster_files'].config.connection.nodes }}"
__redis_cluster_connection: "{{ __redis_cluster_config.connection | combine({'nodes': __redis_cluster_nodes}) }}"
# For the time of a restart, an instance with "role: replica" may take over, too.
__redis_cluster_nodes_in_turn: "{{ __redis_cluster_nodes | map('combine', {'role': 'any'}) | list }}"
# Those of this cluster, if a pass has computed them for several.
__redis_cluster_values: "{{ __cluster_values.by_stage[__cluster_stage.id] | default(__cluster_values) }}"
# The health checks compare each node with all instances. Verify renders no files, so it has only the values.
__redis_cluster_expected: >-
  {{ {'nodes': __redis_cluster_values.by_host[__redis_cluster_values.by_host[inventory_hostname].coordinator].connection.nodes}
  if __redis_cluster_values.by_host is defined else {} }}
