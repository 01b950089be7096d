---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# From the other files of this directory. See docs/distributions.md.
__tomcat_distribution: "{{ ansible_facts | steadfast.ha.distribution_vars('tomcat') }}"

# Those of this cluster, if a pass has computed them for several.
__tomcat_values: "{{ __cluster_values.by_stage[__cluster_stage.id] | default(__cluster_values) }}"
__tomcat_config: "{{ __cluster_files.config }}"
__tomcat_installation: "{{ __tomcat_config.tomcat.installation }}"
# A balancer needs the result of the host that has restarted instances in this turn.
__tomcat_restart_failure: "{{ hostvars[__cluster_steps.activate.tomcat_host].__cluster_turn_result.failure | default('The restart did not finish.') }}"
__tomcat_discovery: >-
  {{ ansible_play_hosts | select('in', __cluster_stage.hosts) | map('extract', hostvars, '__cluster_host') | list
     | steadfast.ha.tomcat_discovery(__cluster_host.params | default(none)) }}

# What the system needs of its machine. See PlayInput in plugins/module_utils/node/params.py.
__tomcat_names: ["{{ tomcat_address | default('') }}", "{{ tomcat_cluster_address | default('') }}"]
__tomcat_needs: >-
  {{ __mod_jk_needs | combine(__tomcat_sources, __tomcat_own_needs if inventory_hostname in tomcat_members else {}, recursive=true, list_merge='append') }}
__tomcat_sources:
  targets: >-
    {{ __tomcat_names + tomcat_members | select('in', hostvars) | map('extract', hostvars) | map(attribute='tomcat_address', default='') | list }}
  # Java and Apache look it up at their start.
  own_name: "{{ ansible_facts.nodename | default('') }}"
__tomcat_own_needs:
  units: ["{{ tomcat_service_name }}@*"]
  # systemd reads the environment file of each instance there. The policy of EL does not let it read var_lib_t.
  selinux_contexts: "{{ {tomcat_base_dir: 'usr_t'} }}"
  selinux_rules: "{{ __tomcat_distribution.selinux_rules }}"
  firewall:
    member_ports:
      openings: "{{ ['tomcat ajp'] + (['tomcat cluster', 'tomcat membership'] if tomcat_cluster_enabled | bool else []) }}"
      files: "{{ tomcat_base_dir }}/*/conf/server.xml"
      guarded: {tomcat cluster: [tomcat cluster, tomcat ajp], tomcat membership: []}
      users: ["{{ tomcat_user }}"]
      # Otherwise another program may have the same port on loopback.
      has_loopback: "{{ tomcat_cluster_address | default(tomcat_address, true) is match('127[.]|::1$|localhost$') }}"
    multicast: "{{ tomcat_membership == 'multicast' and tomcat_cluster_enabled | bool }}"

__tomcat_openings:
  - name: tomcat ajp
    protocol: tcp
    port: "{{ tomcat_instances | steadfast.ha.tomcat_ports(tomcat_ports, tomcat_port_step, 'ajp') }}"
    from: "{{ tomcat_balancers | steadfast.ha.tomcat_balancer_addresses(hostvars) }}"
  - name: tomcat cluster
    protocol: tcp
    port: "{{ tomcat_instances | steadfast.ha.tomcat_ports(tomcat_ports, tomcat_port_step, 'cluster') }}"
    from: "{{ tomcat_members }}"
__tomcat_multicast_openings:
  - name: tomcat membership
    protocol: udp
    port: "{{ tomcat_membership_options.port | default(45564) }}"
    from: "{{ tomcat_members }}"
