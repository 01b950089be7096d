---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - role elasticsearch - verify fails if filters, zones, tiers or a shard limit leave one copy of a shard that has replicas declared.
  - role elasticsearch - after a failed change of a node, the message says if shard allocation could not be allowed again.
  - role elasticsearch - ``cluster.routing.allocation.same_shard.host`` is on if some, but not all, data nodes share an address.
  - role tomcat - a rolling change needs ``tomcat_allow_data_loss`` after a cut, and if a Tomcat does not report its members.
  - role mod_jk - verify fails if the access rules of a site refuse all its requests for a page. Allow the balancer, or switch off ``verify`` of the site.
