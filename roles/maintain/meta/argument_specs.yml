---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

argument_specs:
  main:
    short_description: Patch and reboot the nodes of all clusters, one at a time
    description:
      - Drains all systems on a node, runs your tasks, reboots it if you ask for that, waits until its clusters are healthy, and undrains it.
      - Idle nodes come first. The run stops at the first node that does not come back. With C(ha_node), it works on that node only.
    options:
      maintain_tasks:
        type: str
        default: ""
        description: A file with the tasks to run on each drained node, as root. It is searched in the current directory, then beside the inventory.
      maintain_reboot:
        type: bool
        default: false
        description: Whether to reboot each node after the tasks.
      maintain_timeout:
        type: int
        default: 600
        description: Seconds to wait for a node to boot, and again for each of its clusters to be healthy.
