---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - drill - the probe of Elasticsearch writes to every shard in each attempt, and keeps writes off a lost node.
  - drill - a service that the cluster manages is not started by the drill, and Pacemaker's record of its failure is cleaned up.
  - drill - a node that is cut off no longer answers the ARP requests of its peers. Over SSH, that kept heartbeat from taking its services over.
  - drill - the reports fail if the cluster is not healthy after a fault. A ``drill_max_downtime`` below the time of a failover is refused.
  - heartbeat - with ping nodes, a holder whose firewall drops all input releases its groups.
  - keepalived - verify names the check that has put an instance into the state fault.
  - mod_jk - verify fails if Apache was stopped by hand and no VIP takes its clients to another balancer.
  - pacemaker - a fenced node that boots quickly no longer stays out of the cluster.
  - redis_cluster - verify warns of an AOF that a full disk has damaged, and a restart by the playbook rewrites it first.
  - redis_cluster - with ``appendfsync always``, a master on a full disk stays down until its replica is elected.
