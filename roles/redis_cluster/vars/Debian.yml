---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Source: the archives of Debian 12 and 13; the lab installs these packages.
__redis_cluster_flavour: redis
# For each flavour. The first package is the one that redis_cluster_version is about. Its user is named after the flavour.
__redis_cluster_packages:
  redis: [redis-server, redis-tools]
  valkey: [valkey-server, valkey-tools]
__redis_cluster_repositories: {}
__redis_cluster_units: {redis: redis-server.service, valkey: valkey-server.service}
__redis_cluster_build_packages: [build-essential, libssl-dev, libsystemd-dev, pkg-config]
# The policy of Debian 12 lets the server make no socket file at all. That of EL has this rule.
__redis_cluster_selinux_rules: ["redis_t:redis_runtime_t:sock_file:create,getattr,setattr,unlink,write"]
