# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ports of Tomcat and Apache that ask for no login."""

from __future__ import annotations

from ....catalogue.exposure import CLOSE_PORT, Danger

REPLICATION = Danger(
    "replication-open",
    "Any host can reach the replication of sessions",
    "The replication has no login: a stranger can read and forge sessions, and send Java objects that Tomcat loads",
    f"{CLOSE_PORT.text}. Or add an EncryptInterceptor",
    "Tomcat, Security Considerations",
)
CONTROL = Danger(
    "control-port-open",
    "Any host can reach the shutdown port or JMX",
    "A stranger can stop Tomcat by its shutdown port, or run code in it by JMX",
    "Turn the port off, bind it to 127.0.0.1, or give JMX a login",
    "Tomcat, Security Considerations",
)
STATUS = Danger(
    "status-page-open",
    "Any host can use the status worker",
    "A stranger sees all workers of mod_jk. Unless the status worker is read-only, they can stop or redirect them",
    "Limit its <Location> with 'Require ip' (allow in mod_jk_status), and mount it in no other site",
    "Tomcat Connectors, Status Worker Reference",
)
DANGERS = (REPLICATION, CONTROL, STATUS)
