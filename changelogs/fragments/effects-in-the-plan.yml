---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - keepalived - an instance that tracks something with a weight preempts, unless ``preempt`` is set. Under ``nopreempt`` such a check never moved the
    address. The plan warns of a weight that has no effect.
  - heartbeat - the plan names the services that end or restart.
bugfixes:
  - keepalived - the plan says that an address moves when a reload lets another node preempt.
  - keepalived - ``keepalived_verify`` compares version and advert interval of the running daemons, and says when it cannot compare their files.
  - the plan calls a bare host new, and no longer advises to start a service that it does not have.
  - heartbeat - the conversion to Pacemaker takes no script of ``resource.d`` for a systemd unit, and knows the agents of all scripts of Linux-HA.
