---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# From the other files of this directory. See docs/distributions.md.
__keepalived_distribution: "{{ ansible_facts | steadfast.ha.distribution_vars('keepalived') }}"

# The result of the step render. Its keys are in plugins/module_utils/systems/keepalived/types.py.
__keepalived_config: "{{ __cluster_files.config }}"

# What keepalived needs of its machine. See PlayInput in plugins/module_utils/node/params.py.
__keepalived_vip_entries: >-
  {{ (keepalived_instances | map(attribute='addresses', default=[]) | list + keepalived_instances | map(attribute='excluded_addresses', default=[]) | list)
     | flatten }}
__keepalived_needs:
  # A restart of networkd removes the VIPs.
  units: "{{ [keepalived_service_name, 'systemd-networkd'] + keepalived_scripts | map(attribute='service', default='') | list }}"
  addresses: "{{ keepalived_addresses.values() | flatten }}"
  vips: >-
    {{ (__keepalived_vip_entries | select('string') | list + __keepalived_vip_entries | map(attribute='ip', default='') | map('string') | list)
       | select | map('regex_replace', '/.*', '') | list }}
  # The daemon watches the directory of its maintenance file. The policy of EL does not allow that for etc_t.
  selinux_contexts: "{{ {keepalived_config_dir: 'keepalived_var_run_t'} if ansible_facts.os_family | default('') == 'RedHat' else {} }}"
  # At a stop or a reload, the daemon asks for the process group of each running check. If it may not, it signals systemd instead.
  selinux_rules: ["keepalived_t:keepalived_unconfined_script_t:process:getpgid"]
  firewall:
    multicast: "{{ 'multicast' in keepalived_instances | map(attribute='mode', default='') }}"
    has_services: >-
      {{ keepalived_scripts | map(attribute='service', default='') | select | list | length > 0
         or keepalived_instances | map(attribute='health_checks', default=[]) | select | list | length > 0 }}
__keepalived_openings:
  - {name: keepalived, protocol: vrrp, from: "{{ keepalived_members }}"}
__keepalived_ah_openings:
  - {name: keepalived with ah, protocol: ah, from: "{{ keepalived_members }}"}
