---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# EL 10 has Valkey 8, and no Redis. Sources: the errata of AlmaLinux (github.com/AlmaLinux/osv-database),
# the package lists of CentOS Stream 10 (github.com/minimization/content-resolver-input),
# and for units and users the spec files at github.com/openela-main/valkey and github.com/openela-main/redis.
__redis_cluster_flavour: valkey
__redis_cluster_packages:
  redis: []
  valkey: [valkey]
__redis_cluster_repositories: {}
__redis_cluster_units: {redis: redis.service, valkey: valkey.service}
__redis_cluster_build_packages: [gcc, make, openssl-devel, systemd-devel, tar]
__redis_cluster_selinux_rules: []
