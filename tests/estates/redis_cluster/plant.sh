#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Latent faults for the Redis cluster of build.sh.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../common.sh
. ../common.sh

# fault replica-beside-master: db1:7001 follows db1:7000; when db1 dies, a third of the slots has no copy and the cluster stops.
on db1 <<'EOF'
replicate "$IP_db1" "$IP_db1"
replicate "$IP_db2" "$IP_db3"
EOF

# fault masterauth-missing: the master db2:7000 has no masterauth; after a failover it returns as a replica that can never sync.
on db2 <<'EOF'
sed -i '/^masterauth/d' /usr/local/redis_cluster/7000/redis.conf
rcli -p 7000 config set masterauth ''
EOF

# fault replica-never-promoted: db3:7001 still has no-failover from a maintenance, in memory only; when db2 dies, nobody takes its slots.
on db3 <<'EOF'
rcli -p 7001 config set cluster-slave-no-failover yes
EOF

# fault small-replica: db2:7001 has 8 MB and evicts, its master has 64 MB and does not; once promoted, it drops keys that the master would keep.
on db2 <<'EOF'
printf '# db2 was short of memory\nmaxmemory 8mb\nmaxmemory-policy allkeys-lru\n' >>/usr/local/redis_cluster/7001/redis.conf
rcli -p 7001 config set maxmemory 8mb maxmemory-policy allkeys-lru
EOF

# fault master-without-persistence: db1:7000 saves nothing; after a crash systemd restarts it at once with old data or none, and its replica copies that.
on db1 <<'EOF'
printf '# latency! the slave has a copy anyway\nappendonly no\nsave ""\n' >>/usr/local/redis_cluster/7000/redis.conf
rcli -p 7000 config set appendonly no save ''
EOF

# fault old-password-on-disk: the file of db3:7000 has an older requirepass than the process; after a restart it refuses the clients.
on db3 <<'EOF'
sed -i 's/^requirepass.*/requirepass "Zq7xold2019"/' /usr/local/redis_cluster/7000/redis.conf
EOF

# fault not-enabled: redis_7001 on db1 is not enabled; after a reboot its master has no replica.
on db1 <<'EOF'
systemctl disable redis_7001
EOF

on db1 db2 db3 <<'EOF'
wait_for 90 prints master_link_status:up rcli -p 7001 info replication
wait_for 60 prints item-200 rcli -c -p 7000 get cart:200
EOF
