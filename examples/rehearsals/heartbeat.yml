---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The file rehearsal.yml for the first example of docs/systems/heartbeat.md. See docs/rehearse.md.
addresses: {web1: 192.0.2.11, web2: 192.0.2.12}
networks:
  - {subnet: 198.51.100.0/24, interface: eth1}
variables:
  node_packages: [nginx]
