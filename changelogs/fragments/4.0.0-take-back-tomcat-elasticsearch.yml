---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

major_changes:
  - >-
    tomcat - a run asks for the pages through the balancers after each step. After a harm, all Tomcats and balancers that it has changed go back, and not only
    the one that has failed. See ``docs/systems/tomcat-changes.md``.
  - >-
    elasticsearch - a run writes a test document through each node after each step. After a harm, all nodes that it has changed go back, and so do the declared
    templates, repositories, policies and roles. See ``docs/systems/elasticsearch-changes.md``.
breaking_changes:
  - >-
    tomcat - to change the access rules of a running site, add ``-e ha_accept=shuts-out-clients``. To remove a port that has no mounted page, add
    ``-e ha_accept=service-ends``.
  - >-
    elasticsearch - another HTTP port, fewer addresses, a switch of TLS for HTTP, a certificate with fewer names, a new password in ``elasticsearch_users``,
    and fewer rights for a user or a role need ``-e ha_accept=shuts-out-clients``.
  - >-
    tomcat, elasticsearch - in a first run, in a run on a cluster that serves no client, and in ``tomcat_rotate``, a node that fails keeps its new files.
    So does an Elasticsearch node that fails in an upgrade.
minor_changes:
  - >-
    elasticsearch - if a setting changes that acts only on the master, a changed node becomes the master before the former one restarts.
