---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - tomcat - Java now ends when its heap is full, and systemd starts it again. To keep it running, add ``-XX:-ExitOnOutOfMemoryError`` to
    ``tomcat_java_options``. The first run after the upgrade restarts each Tomcat, one at a time.
  - tomcat - verify fails, and no Tomcat is drained or stopped, while sessions have no copy. A version of an application that cannot read the present
    sessions is rolled back. To go on and lose them, add ``-e ha_accept=sessions-not-copied:PATH``, as the refusal prints it.
  - mod_jk - a new application that renames its session cookie is refused, until ``session_cookie`` of its balancer has that name.
minor_changes:
  - tomcat - ``tomcat_realm`` makes container logins work, and ``tomcat_writable_dirs`` lets applications write files. Warnings name both.
  - tomcat - verify names errors of session replication that are in the journal.
  - mod_jk - ``mod_jk_source`` can be a ``file`` on the controller.
bugfixes:
  - tomcat - a page with a login form of the container counted as a Tomcat that does not answer.
  - The session probe of a drill took its own cookie for a session. Now plan and report say when sessions were not tested, and whose users are logged out.
  - tomcat - verify no longer fails for a redirect to a TLS proxy, or for the 401 of a container login.
  - tomcat - verify no longer advises to mount a page of a site that it was told not to ask.
