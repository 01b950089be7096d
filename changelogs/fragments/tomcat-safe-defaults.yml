---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - role tomcat - no Tomcat is drained until every running one lists every other as a member, and ``tomcat_verify`` checks the same.
    The first run restarts each Tomcat once, one at a time.
  - role tomcat - ``allowedRequestAttributesPattern`` follows each ``JkEnvVar`` in ``mod_jk_sites``.
  - role tomcat - settings and archives that lose sessions are refused, and the plan names pages and sessions that a change ends.
  - roles tomcat and mod_jk - a worker that was drained by hand, and a Tomcat or an Apache that was stopped by hand, stay so.
  - role mod_jk - there is no default ``reply_timeout`` any more. A worker that has one does not repeat requests by default.
bugfixes:
  - role tomcat - a Tomcat starts its applications only when its peers list it. After a short pause it could start without sessions.
  - role mod_jk - a slow page runs once, and does not put a healthy Tomcat out.
