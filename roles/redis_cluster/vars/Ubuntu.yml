---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# 24.04 has the packages of Debian.yml, with Redis 7.0 and Valkey 7.2. Source: Ubuntu's package index.
# Units: its file lists of redis-server in 24.04, and of valkey-server in 25.10.
# Not checked: the unit of Valkey in 24.04 itself, and that the users are those of Debian.
__redis_cluster_repositories: {redis: [universe], valkey: [universe]}
