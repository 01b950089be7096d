---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Containers share these with their host.
redis_cluster_sysctl: {}
redis_cluster_transparent_hugepages: unmanaged
redis_cluster_limit_nofile: 10000
redis_cluster_maxmemory: 64mb
