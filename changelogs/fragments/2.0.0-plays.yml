---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

major_changes:
  - The roles work in any linear play, with several clusters, with conditions, and beside hosts that are not members.
  - A lock on the members refuses a second run, verb or drill on the same cluster.
minor_changes:
  - With ``--limit`` or ``serial``, a role passes if the hosts of the batch need no change.
  - Before a role refuses or stops, the handlers that earlier roles have notified run.
  - The verdict or the refusal is in the last task, as plain text.
breaking_changes:
  - Without ``target``, a playbook takes all clusters of its system that the inventory names in ``SYSTEM_group`` or ``SYSTEM_members``, and not only
    the group with the name of the system. To work on one, add ``-e target=GROUP``.
  - "In your own play, a role only warns of an outage that was there before it began. To fail for it, run the role with ``tasks_from: verify`` afterwards."
  - A host in two clusters of one system is refused. The role ``node`` refuses the strategy ``free``, as the others do.
bugfixes:
  - Verify, the verbs, ``maintain`` and drills gather all facts, so variables that use one work there, too.
  - A playbook that reaches no host fails, also with an empty inventory or a ``--limit`` beside the cluster. So does a check-up that can read no host.
