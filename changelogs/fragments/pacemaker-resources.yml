---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

major_changes:
  - pacemaker_cib - a module that makes the configuration of a Pacemaker cluster what typed data declares. It checks the request against the metadata of
    agents, lets crm_verify and crm_simulate judge it, and pushes the difference alone; scopes ``additive``, ``full`` and ``refuse_on_drift`` choose what
    happens to what is not declared.
  - heartbeat_to_pacemaker - a playbook that takes a heartbeat pair over into a pacemaker cluster on the same nodes, with one outage and a way back.
minor_changes:
  - pacemaker_info - a module that tells the state of a Pacemaker cluster and what is wrong with it, and exports its configuration as role variables.
  - pacemaker_node - a module for standby, maintenance, moves and cleanup, which waits until they are done.
  - heartbeat - ``python3 -m heartbeat migrate --to pacemaker`` turns ``ha.cf`` and ``haresources`` into variables of the role pacemaker, with the result for
    every line.
