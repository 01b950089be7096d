---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - role tomcat - what Tomcat objects to in a configuration is noticed on machines whose language is not English, too. Misspelt attributes of valves
    passed there.
  - roles tomcat and mod_jk - a proxy in the environment of a play is not asked for the pages of a balancer's own Apache. Drains failed, and good files
    of Apache were taken back.
  - role mod_jk - check mode on a machine without lists of packages predicts their installation, and does not fail.
  - role tomcat - an empty ``tomcat_instances`` is refused. An instance ``main`` was planned for it, without its folders.
  - role mod_jk - ``verify`` with ``-e tomcat_cluster_enabled=false`` expects no copies of sessions.
