---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - drill - after an interruption, the dead man's switch also starts a killed daemon, and lets the cluster forget the failure of a service.
  - elasticsearch, redis_cluster - a new data directory in RAM is refused.
  - elasticsearch - the plan says if the effect of a setting is not known. verify warns of a closed index, and of a node that would not start again.
  - heartbeat - a new service is tried on the holder first, so that its group can move to a node with the old files. A reload ends the failed state of a group.
  - heartbeat - verify fails for a masked service, and warns of a pause of the monitoring.
  - pacemaker - a VIP no longer stays on an interface that was set down, where it answered again beside the new holder.
  - pacemaker - verify asks the fence devices from each node. Two resources for one unit are refused.
  - redis_cluster - a takeover by a replica that was stopped says that writes are lost. verify finds a masterauth that was changed by hand.
  - pacemaker - in a pair with one link, the node without a cable no longer wins the fence race over a management network.
  - pacemaker - pcsd and the client of the quorum device stay stopped if they were stopped by hand.
  - redis_cluster - keys that are on their way to another master are kept in a file, also if the run is killed.
  - redis_cluster - lose_data covers only the losses that the plan shows, and a takeover by a replica that was stopped needs it.
  - heartbeat - the plan says that a group moves home when a run clears its failure.
  - pacemaker - on Pacemaker 3.0, verify and the plan saw no effect of a node that fails or starts.
  - pacemaker - a healthy pair no longer fails the check of its fence device.
  - drill - it fails if the holder of the VIP is lost and the client notices nothing, because a proxy answers.
  - redis_cluster - a master's keys in the slots of a dead shard are counted, and no longer deleted as an old copy.
  - heartbeat - the status tells when a group may return to its preferred node. A drill waits for that, so that it breaks the real holder.
