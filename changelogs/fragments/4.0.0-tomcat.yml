---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

major_changes:
  - >-
    tomcat - a Tomcat that lacks session writes after a cut or a pause restarts itself. It does so only if it has no write that a peer lacks, and if a peer
    serves. Only one restarts at a time, and at most five times in 15 minutes. See ``docs/systems/tomcat-sessions.md``.
breaking_changes:
  - >-
    tomcat - verify fails with ``sessions-out-of-date`` while a Tomcat lacks session writes; it only warned. Until step 3 of the upgrade,
    no Tomcat restarts itself, and each Tomcat that was cut off counts as out of date.
  - >-
    tomcat - a new cluster encrypts its sessions with a generated key. A running cluster stays as it is, and its plan warns. To switch it, set
    ``tomcat_encryption_enabled`` to true, and run once with ``-e ha_accept=replication-changes``; that ends all sessions. Set it to false to keep clear text.
  - >-
    tomcat - verify fails with ``directory-not-writable`` if only some Tomcats can write to a directory of ``tomcat_writable_dirs``. If the hosts share it,
    give the user of Tomcat the same id on all.
  - >-
    tomcat - the plan refuses to stop or drain a Tomcat of a cluster that still runs with the files of 2.0.0, because it cannot send the session values that
    were changed in place. Its first restart loses those values. So choose a time with few users, and add
    ``-e ha_accept=sessions-not-copied:unknown`` to that run.
  - >-
    tomcat - with encrypted sessions, an upgrade from a Tomcat before 10.1.56 to a later one needs your consent, because the two cannot read each other's
    messages. Add the ``ha_accept`` that the refusal prints. Verify names such a mix as ``encryption-versions-differ``.
  - tomcat - the default of ``tomcat_firewall_check_enabled`` is false, and no longer empty, if ``node_manage_firewall`` is null. You need no step.
security_fixes:
  - mod_jk - on Debian and Ubuntu, systemd creates ``/run/lock/apache2`` at boot. A local user could take that name first, and Apache then did not start.
bugfixes:
  - tomcat - a Tomcat that starts takes the sessions from a peer that serves and has all writes. It took them from the oldest peer, which could lack some.
  - tomcat - a cut or a pause in which no user wrote no longer makes a restart need your consent.
  - tomcat - a new host no longer gives a shared ``tomcat_application_dir`` to its own group, after which the other hosts could not read it. The plan refuses.
  - tomcat - with asynchronous copies, a rolling change could fail for attributes that a copy lacked. A Tomcat now sends them again before it stops.
