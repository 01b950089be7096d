---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What tests/unit/distributions takes through the controller's steps: the first example of a system's page, with the
# facts of a distribution. That shows packages, repositories, paths, users and units. No program runs.
#
# `version` is what the distribution ships. For heartbeat it is that of our daemon, for Elasticsearch the major version
# that the test asks for. "(source)" and "(archive)": the role has no package there, and the test sets the variable for it.
# roles/*/vars name the sources. Without a source: keepalived on Ubuntu and EL 10, Tomcat on Ubuntu, Redis on Ubuntu 24.04.
- {system: heartbeat, distribution: Debian 12, version: "2.0"}
- {system: heartbeat, distribution: Debian 13, version: "2.0"}
- {system: heartbeat, distribution: Ubuntu 22.04, version: "2.0"}
- {system: heartbeat, distribution: Ubuntu 24.04, version: "2.0"}
- {system: heartbeat, distribution: RHEL 9, version: "2.0"}
- {system: heartbeat, distribution: Rocky 9, version: "2.0"}
- {system: heartbeat, distribution: Alma 9, version: "2.0"}
- {system: heartbeat, distribution: RHEL 10, version: "2.0"}
- {system: heartbeat, distribution: Rocky 10, version: "2.0"}
- {system: heartbeat, distribution: Alma 10, version: "2.0"}
- {system: keepalived, distribution: Debian 12, version: "2.2"}
- {system: keepalived, distribution: Debian 13, version: "2.3"}
- {system: keepalived, distribution: Ubuntu 22.04, version: "2.2"}
- {system: keepalived, distribution: Ubuntu 24.04, version: "2.2"}
- {system: keepalived, distribution: RHEL 9, version: "2.2"}
- {system: keepalived, distribution: Rocky 9, version: "2.2"}
- {system: keepalived, distribution: Alma 9, version: "2.2"}
- {system: keepalived, distribution: RHEL 10, version: "2.2"}
- {system: keepalived, distribution: Rocky 10, version: "2.2"}
- {system: keepalived, distribution: Alma 10, version: "2.2"}
- {system: pacemaker, distribution: Debian 12, version: "2.1"}
- {system: pacemaker, distribution: Debian 13, version: "3.0"}
- {system: pacemaker, distribution: Ubuntu 22.04, version: "2.1"}
- {system: pacemaker, distribution: Ubuntu 24.04, version: "2.1"}
- {system: pacemaker, distribution: RHEL 9, version: "2.1"}
- {system: pacemaker, distribution: Rocky 9, version: "2.1"}
- {system: pacemaker, distribution: Alma 9, version: "2.1"}
- {system: pacemaker, distribution: RHEL 10, version: "3.0"}
- {system: pacemaker, distribution: Rocky 10, version: "3.0"}
- {system: pacemaker, distribution: Alma 10, version: "3.0"}
- {system: redis_cluster, distribution: Debian 12, version: "7.0"}
- {system: redis_cluster, distribution: Debian 13, version: "8.0"}
- {system: redis_cluster, distribution: Ubuntu 22.04, version: "8.0 (source)"}
- {system: redis_cluster, distribution: Ubuntu 24.04, version: "7.0"}
- {system: redis_cluster, distribution: RHEL 9, version: "Valkey 8"}
- {system: redis_cluster, distribution: Rocky 9, version: "Valkey 8"}
- {system: redis_cluster, distribution: Alma 9, version: "Valkey 8"}
- {system: redis_cluster, distribution: RHEL 10, version: "Valkey 8"}
- {system: redis_cluster, distribution: Rocky 10, version: "Valkey 8"}
- {system: redis_cluster, distribution: Alma 10, version: "Valkey 8"}
- {system: tomcat, distribution: Debian 12, version: "10"}
- {system: tomcat, distribution: Debian 13, version: "10"}
- {system: tomcat, distribution: Ubuntu 22.04, version: "9"}
- {system: tomcat, distribution: Ubuntu 24.04, version: "10"}
- {system: tomcat, distribution: RHEL 9, version: "10 (archive)"}
- {system: tomcat, distribution: Rocky 9, version: "10 (archive)"}
- {system: tomcat, distribution: Alma 9, version: "10 (archive)"}
- {system: tomcat, distribution: RHEL 10, version: "10 (archive)"}
- {system: tomcat, distribution: Rocky 10, version: "10 (archive)"}
- {system: tomcat, distribution: Alma 10, version: "10 (archive)"}
- {system: elasticsearch, distribution: Debian 12, version: "7"}
- {system: elasticsearch, distribution: Debian 13, version: "7"}
- {system: elasticsearch, distribution: Ubuntu 22.04, version: "7"}
- {system: elasticsearch, distribution: Ubuntu 24.04, version: "7"}
- {system: elasticsearch, distribution: RHEL 9, version: "7"}
- {system: elasticsearch, distribution: Rocky 9, version: "7"}
- {system: elasticsearch, distribution: Alma 9, version: "7"}
- {system: elasticsearch, distribution: RHEL 10, version: "7"}
- {system: elasticsearch, distribution: Rocky 10, version: "7"}
- {system: elasticsearch, distribution: Alma 10, version: "7"}
- {system: elasticsearch, distribution: Debian 12, version: "8"}
- {system: elasticsearch, distribution: Debian 13, version: "8"}
- {system: elasticsearch, distribution: Ubuntu 22.04, version: "8"}
- {system: elasticsearch, distribution: Ubuntu 24.04, version: "8"}
- {system: elasticsearch, distribution: RHEL 9, version: "8"}
- {system: elasticsearch, distribution: Rocky 9, version: "8"}
- {system: elasticsearch, distribution: Alma 9, version: "8"}
- {system: elasticsearch, distribution: RHEL 10, version: "8"}
- {system: elasticsearch, distribution: Rocky 10, version: "8"}
- {system: elasticsearch, distribution: Alma 10, version: "8"}
- {system: elasticsearch, distribution: Debian 12, version: "9"}
- {system: elasticsearch, distribution: Debian 13, version: "9"}
- {system: elasticsearch, distribution: Ubuntu 22.04, version: "9"}
- {system: elasticsearch, distribution: Ubuntu 24.04, version: "9"}
- {system: elasticsearch, distribution: RHEL 9, version: "9"}
- {system: elasticsearch, distribution: Rocky 9, version: "9"}
- {system: elasticsearch, distribution: Alma 9, version: "9"}
- {system: elasticsearch, distribution: RHEL 10, version: "9"}
- {system: elasticsearch, distribution: Rocky 10, version: "9"}
- {system: elasticsearch, distribution: Alma 10, version: "9"}
