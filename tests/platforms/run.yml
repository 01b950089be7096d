---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The scenarios that have passed. `make test-all` and `make molecule RECORD=1` write this file; do not edit it.
# Each run is one line, however long.
# yamllint disable rule:line-length
- {system: elasticsearch, distribution: Debian 12, version: 8.19.21, ansible_core: 2.22.0, scenario: elasticsearch, steps: full, date: '2026-12-30', checksum: 6d550da2f2c6a899}
- {system: elasticsearch, distribution: Debian 13, version: 7.17.29, ansible_core: 2.19.14, scenario: elasticsearch, steps: core, date: '2026-12-31', checksum: 6d550da2f2c6a899}
- {system: elasticsearch, distribution: Debian 13, version: 8.19.21, ansible_core: 2.19.14, scenario: elasticsearch, steps: core, date: '2026-12-31', checksum: 6d550da2f2c6a899}
- {system: elasticsearch, distribution: Debian 13, version: 9.5.3, ansible_core: 2.16.20, scenario: elasticsearch, steps: core, date: '2026-12-31', checksum: 6d550da2f2c6a899}
- {system: elasticsearch, distribution: Debian 13, version: 9.5.3, ansible_core: 2.22.0, scenario: elasticsearch, steps: core, date: '2026-12-31', checksum: 6d550da2f2c6a899}
- {system: elasticsearch, distribution: Debian 13, version: 9.5.3, ansible_core: 2.22.0, scenario: elasticsearch, steps: full, date: '2026-12-31', checksum: 6d550da2f2c6a899}
- {system: heartbeat, distribution: Debian 12, version: 1.0.0, ansible_core: 2.19.14, scenario: heartbeat, steps: full, date: '2026-12-30', checksum: 1111d962dd75d949}
- {system: heartbeat, distribution: Debian 13, version: 1.0.0, ansible_core: 2.16.20, scenario: heartbeat, steps: core, date: '2026-12-30', checksum: 1111d962dd75d949}
- {system: heartbeat, distribution: Debian 13, version: 1.0.0, ansible_core: 2.19.14, scenario: heartbeat, steps: full, date: '2026-12-31', checksum: 1111d962dd75d949}
- {system: heartbeat, distribution: Debian 13, version: 1.0.0, ansible_core: 2.22.0, scenario: heartbeat, steps: core, date: '2026-12-30', checksum: 1111d962dd75d949}
- {system: keepalived, distribution: Debian 12, version: 2.2.7, ansible_core: 2.16.20, scenario: keepalived, steps: core, date: '2026-12-31', checksum: 410d003355bf0869}
- {system: keepalived, distribution: Debian 12, version: 2.2.7, ansible_core: 2.19.14, scenario: keepalived, steps: full, date: '2026-12-31', checksum: 410d003355bf0869}
- {system: keepalived, distribution: Debian 12, version: 2.2.7, ansible_core: 2.22.0, scenario: keepalived, steps: core, date: '2026-12-31', checksum: 410d003355bf0869}
- {system: keepalived, distribution: Debian 13, version: 2.3.3, ansible_core: 2.19.14, scenario: keepalived, steps: full, date: '2026-12-31', checksum: 410d003355bf0869}
- {system: pacemaker, distribution: Debian 12, version: 2.1.5, ansible_core: 2.19.14, scenario: pacemaker, steps: full, date: '2026-12-30', checksum: 1111d962dd75d949}
- {system: pacemaker, distribution: Debian 13, version: 3.0.0, ansible_core: 2.16.20, scenario: pacemaker, steps: core, date: '2026-12-30', checksum: 1111d962dd75d949}
- {system: pacemaker, distribution: Debian 13, version: 3.0.0, ansible_core: 2.19.14, scenario: pacemaker, steps: full, date: '2026-12-30', checksum: 1111d962dd75d949}
- {system: pacemaker, distribution: Debian 13, version: 3.0.0, ansible_core: 2.22.0, scenario: pacemaker, steps: core, date: '2026-12-30', checksum: 1111d962dd75d949}
- {system: redis_cluster, distribution: Debian 12, version: 7.0.15, ansible_core: 2.19.14, scenario: redis_cluster, steps: full, date: '2026-12-31', checksum: c139344c036b8a48}
- {system: redis_cluster, distribution: Debian 12, version: 8.0.2, ansible_core: 2.19.14, scenario: redis_single_host, steps: full, date: '2026-12-30', checksum: e94f5d5c8c4fb43d}
- {system: redis_cluster, distribution: Debian 13, version: 8.0.2, ansible_core: 2.19.14, scenario: redis_single_host, steps: full, date: '2026-12-31', checksum: e94f5d5c8c4fb43d}
- {system: redis_cluster, distribution: Debian 13, version: Valkey 8.1.1, ansible_core: 2.16.20, scenario: redis_cluster, steps: core, date: '2026-12-31', checksum: c139344c036b8a48}
- {system: redis_cluster, distribution: Debian 13, version: Valkey 8.1.1, ansible_core: 2.19.14, scenario: redis_cluster, steps: full, date: '2026-12-31', checksum: c139344c036b8a48}
- {system: redis_cluster, distribution: Debian 13, version: Valkey 8.1.1, ansible_core: 2.22.0, scenario: redis_cluster, steps: core, date: '2026-12-31', checksum: c139344c036b8a48}
- {system: tomcat, distribution: Debian 12, version: 10.1.60, ansible_core: 2.19.14, scenario: tomcat_mod_jk, steps: full, date: '2026-12-30', checksum: 65025a8fe4d071ba}
- {system: tomcat, distribution: Debian 12, version: 10.1.60, ansible_core: 2.19.14, scenario: tomcat_single_host, steps: full, date: '2026-12-30', checksum: 5215945c2ac72e6d}
- {system: tomcat, distribution: Debian 13, version: 10.1.60, ansible_core: 2.19.14, scenario: tomcat_single_host, steps: full, date: '2026-12-30', checksum: 5215945c2ac72e6d}
- {system: tomcat, distribution: Debian 13, version: 11.0.22, ansible_core: 2.16.20, scenario: tomcat_mod_jk, steps: core, date: '2026-12-30', checksum: 65025a8fe4d071ba}
- {system: tomcat, distribution: Debian 13, version: 11.0.22, ansible_core: 2.19.14, scenario: tomcat_mod_jk, steps: full, date: '2026-12-30', checksum: 65025a8fe4d071ba}
- {system: tomcat, distribution: Debian 13, version: 11.0.22, ansible_core: 2.22.0, scenario: tomcat_mod_jk, steps: core, date: '2026-12-30', checksum: 65025a8fe4d071ba}
