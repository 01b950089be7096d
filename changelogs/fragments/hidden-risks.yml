---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
breaking_changes:
  - redis_cluster - takeover is refused in the inventory and in the variables of a play. Give it with -e.
  - tomcat - a replication filter that matches the application itself is refused. A new filter of session attributes needs tomcat_allow_data_loss.
  - mod_jk - mounts that reach no application are refused. The health check follows redirects within a site, and fails if they lead nowhere.
bugfixes:
  - elasticsearch, redis_cluster - verify fails if a firewall keeps the old connections between nodes, but refuses new ones.
  - elasticsearch - gateway.recover_after_* above the number of nodes is refused, and so is a removal that needs a stopped or drained node.
  - heartbeat, pacemaker - verify fails if another program has the port of a service on all standby nodes.
  - pacemaker - once pacemaker_environment had been set, each later plan showed a change.
  - tomcat - the plan also names the sessions that the running archive does not replicate.
