---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The plain package redis is 6.2, which is too old. The module stream redis:7 has 7.2. Valkey 8.0 is there in 9.7.
# Sources: ALSA-2026:23229, ALSA-2026:25219 and ALSA-2026:3507 of AlmaLinux, and 7/Dockerfile.rhel9 at
# github.com/sclorg/redis-container.
# With the name of the profile, dnf needs no default profile. Not checked in EL 9's own metadata: that name. It is the
# one that 'dnf module list redis' shows on EL 8, and that public install scripts use with this stream.
__redis_cluster_packages:
  redis: [redis, "@redis:7/common"]
  valkey: [valkey]
