---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The result of the step render. Its keys are in plugins/module_utils/systems/heartbeat/types.py.
__heartbeat_config: "{{ __cluster_files.config }}"

# What the system needs of its machine. See PlayInput in plugins/module_utils/node/params.py.
__heartbeat_names: "{{ (heartbeat_link_addresses.values() | list + heartbeat_links | map(attribute='peer_addresses', default=[]) | list) | flatten }}"
__heartbeat_needs:
  watchdog: "{{ heartbeat_watchdog in ['/dev/watchdog', '/dev/watchdog0'] }}"
  # A restart of networkd removes the VIPs.
  units: "{{ [heartbeat_service_name, 'systemd-networkd'] + heartbeat_vip_groups | map(attribute='services', default=[]) | flatten }}"
  addresses: "{{ heartbeat_link_addresses.values() | flatten }}"
  firewall:
    multicast: "{{ 'mcast' in heartbeat_links | map(attribute='type', default='') }}"
    has_services: "{{ heartbeat_vip_groups | map(attribute='services', default=[]) | select | list | length > 0 }}"
