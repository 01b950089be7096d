---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

major_changes:
  - Plan, verify and check-up have one catalogue of rules. A rule has one name, and runs wherever its facts are known. ``docs/reference/rules.md`` lists all.
  - The variable ``ha_accept`` accepts a risk by its name, ``rule`` or ``rule:subject``. A refusal prints it ready to paste. Consent to lose data or to end
    a service counts only from extra variables.
minor_changes:
  - checkup - the report begins with which machine may fail now. Its picture marks the member at fault. A difference shows each value, file and line.
  - adopt - the variables leave out defaults, and explain what switches a protection off. The command has what only the first run needs.
  - The modules ``SYSTEM_info`` have the option ``parts``, which says how much they read.
breaking_changes:
  - A plan refuses a ``high`` finding that the change would add, such as storage without fencing, or two nodes on one fence plug. A finding that the cluster
    has already is a warning.
  - The levels are ``high``, ``medium`` and ``advice``. Verify fails on each ``high`` finding about service or failover, also on those that only the
    check-up knew. It warns of all others, such as a ``keepalived.conf`` that was changed by hand, or a node of Elasticsearch that the inventory lacks.
  - A limit that you have declared is ``medium``, such as one link or one machine. ``no-backup`` and ``arp-not-repeated`` are ``advice``.
  - checkup - ``report.json`` has the schema version 2. A finding has ``level`` and ``places``, and a cluster has a ``verdict``.
  - heartbeat_info - ``unusable_units``, ``boot_units`` and ``start_programs`` replace the undocumented sentences ``service_errors`` and ``program_errors``.
  - elasticsearch and tomcat - all nodes restart at once only if a change needs that, and you have accepted that reason.
removed_features:
  - >-
    ``ha_accept`` replaces ``checkup_accepted``, ``drill_allow_data_loss``, ``tomcat_allow_data_loss``, and each ``ROLE_allow_unsafe_change`` and
    ``ROLE_allow_data_move``. If one of them is on, the run stops and names the new way.
bugfixes:
  - heartbeat daemon - ``haresources`` takes ``IPaddr::10.0.0.9//8/eth0``.
  - keepalived - the diff is against the file that the daemon was started with, and the plan names the move back of an instance that preempts.
  - role node - a link that is switched off is named as such.
  - adopt - of several ``instance_attributes`` of a Pacemaker resource, the one with the highest score counts.
