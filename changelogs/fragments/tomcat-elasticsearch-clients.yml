---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - elasticsearch, tomcat - another node asks each HTTP port, so a firewall fails the health check. ``ha_client_ports`` chooses the ports.
  - elasticsearch - a node that was stopped by hand gets its files and stays stopped. The plan and verify warn.
  - elasticsearch - the plan names what clients lose with a role, a plugin, a user, a name in the certificate, a setting or a major version.
  - tomcat - verify only warns about an instance or an Apache that was stopped by hand, while clients are served. A masked unit stays stopped.
bugfixes:
  - elasticsearch - the removal of a node cleared the voting exclusions of an operator, and verify failed because of such an exclusion.
  - elasticsearch - a new HTTP port closed the old one in the managed firewall while the nodes still used it. That is refused now.
  - mod_jk - a site that refused all clients with 403 passed the health check. The plan names a change of access rules.
  - tomcat - the reason of a failed turn is printed once.
