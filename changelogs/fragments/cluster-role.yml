---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - drill - with ``ha_system`` (heartbeat or keepalived), holder and health are judged by the same rules as in the role and its verify.
  - heartbeat, keepalived - the plan says what is unhealthy before the run, also in check mode.
bugfixes:
  - heartbeat - a failure to write ``authkeys`` shows its reason instead of "censored".
  - keepalived - ``--diff`` also hides the password of a hand-written file that has a tab after ``auth_pass``.
  - keepalived, redis_cluster, tomcat - a unit that an interrupted run has written is loaded by the next run.
