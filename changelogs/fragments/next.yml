---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

security_fixes:
  - heartbeat, keepalived, pacemaker - the owner of a script became root if a check or a ``cloud_address`` ran it by an interpreter or a wrapper, as in
    ``/bin/sh /opt/app/check.sh``. So did the owner of the interpreter in a ``#!`` line. One rule now judges the whole command. See ``SECURITY.md``.
  - heartbeat - the daemon asks that rule before each script of a service, fence agent, hook and ``respawn`` command, too.
  - keepalived - while a health check failed on all nodes, any host could take the VIP from them with packets of IP protocol 51.
    ``health_checks`` and ``arp_check`` now believe only the members, and listen to AH only if the instance uses it.
  - tomcat - root converts an application to jakarta only if no other user can change the converter.
  - Verify and the check-up report ``root-command-unsafe`` and ``start-program-unsafe``. A plan also refuses such a command in your own unit.

bugfixes:
  - elasticsearch - verify and the verbs take ``elasticsearch_service_user`` and ``elasticsearch_config_dir`` without ``elasticsearch_install=archive``.
  - The refusal of a script that another user can change names the easy ways first. Give the check another user, or copy the script.

breaking_changes:
  - heartbeat, keepalived, pacemaker - a run is refused while another user can change a script that root runs. Give it another user, or copy it.
  - heartbeat - the Python package in ``heartbeat.pyz`` is now ``module_utils.daemon``. Correct your scripts if they import it.
  - keepalived - ``arp_check`` with multicast needs ``keepalived_addresses`` for a member that is down. In your own template, add the peers to its line.
