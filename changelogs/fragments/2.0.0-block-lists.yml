---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

security_fixes:
  - role node - with ``node_manage_firewall``, the openings were put before the rules of an nftables chain that only blocks listed sources,
    so blocked hosts reached the service. The next run takes them out of such a chain. Check first that it does not block the members.
