---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - redis_cluster role - a guard in the unit refuses a start with a lost AOF or at another address, and keeps the data files before other starts.
  - redis_cluster role - before a start, keys are compared by name. A former master gives up keys only with consent.
  - redis_cluster role - an instance that was stopped by hand stays stopped. ``redis_cluster_allowed_repairs=[start_stopped]`` starts it.
  - redis_cluster role - users, directives, masters and the start at boot that were changed by hand stay so, also over a rolling restart.
  - redis_cluster role - the health check names declared users that cannot log in, and writes to a standalone instance by the network.
  - node role - the plan names a source that is taken out of a firewall opening.
bugfixes:
  - redis_cluster role - a change of the name or the directory of the units is refused while instances run. It made a second unit for each.
  - redis_cluster role - no refusal advises ``CLUSTER FAILOVER TAKEOVER``, or a stop without ``SAVE``. Both could lose keys.
