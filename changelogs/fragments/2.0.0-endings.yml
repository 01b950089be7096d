---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - A run that would leave a serving VIP, service, resource, application or mount on no node is refused. If you mean it, add
    ``-e ha_accept=service-ends:NAME``, as the refusal prints it.
bugfixes:
  - A host that the inventory has in another cluster is no longer stopped as a former member, and keeps its secrets.
  - keepalived - a reload of all nodes that was cancelled too late left two masters. Now the other nodes follow, and a slow controller gets more time.
  - Drills, backups, certificates and the conversion to Pacemaker need no sudo on the controller, also with ``ansible_become`` under ``all``.
  - Directories for reports, backups and the CA, and the archives of Elasticsearch, are checked on the controller before a node is changed.
