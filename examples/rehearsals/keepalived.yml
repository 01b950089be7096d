---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The file rehearsal.yml for the first example of docs/systems/keepalived.md. See docs/rehearse.md.
addresses: {web1: 192.0.2.11, web2: 192.0.2.12}
variables:
  node_packages: [nginx]
  node_services: {nginx: started}
