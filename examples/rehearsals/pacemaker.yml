---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The file rehearsal.yml for the first example of docs/systems/pacemaker.md. See docs/rehearse.md.
addresses: {web1: 192.0.2.11, web2: 192.0.2.12, web3: 192.0.2.13}
variables:
  node_packages: [nginx]
  vault_board_password: stand-in-1
