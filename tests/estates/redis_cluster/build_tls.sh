#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# Replaces the tutorial's cluster with one that has TLS, client certificates, and neither a password nor an AOF.
# On db1, a user starts it in her home. The others have Debian's units, with one dir for both instances.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../common.sh
. ../common.sh

openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=redis -days 900 -keyout - >"$ESTATE_DIR/redis.pem"
upload "$ESTATE_DIR/redis.pem" /etc/redis.pem db1 db2 db3

on db1 db2 db3 <<'EOF'
apt_install redis-server
systemctl disable --now redis-server
systemctl stop 'steadfast-by-hand-*'
chmod 644 /etc/redis.pem
id ann || useradd -m ann
for port in 7100 7101; do
    file=/etc/redis/redis-$port.conf directory=/var/lib/redis
    [ $ME != db1 ] || file=/home/ann/$port.conf directory=./$port
    printf '%s\n' 'port 0' "tls-port $port" tls-{cert,key,ca-cert}'-file /etc/redis.pem' tls-{cluster,replication}' yes' \
        'protected-mode no' 'daemonize yes' "dir $directory" "dbfilename $port.rdb" \
        'cluster-enabled yes' 'cluster-node-timeout 5000' "cluster-config-file nodes-$port.conf" >$file
    if [ $ME = db1 ]; then
        runuser -u ann -- sh -c "cd /home/ann && mkdir $port && redis-server $port.conf"
    else
        systemctl enable --now redis-server@$port
    fi
done
EOF

on db1 <<'EOF'
tls() { redis-cli --tls --cert /etc/redis.pem --key /etc/redis.pem --cacert /etc/redis.pem "$@"; }
tls --cluster create {"$IP_db1","$IP_db2","$IP_db3"}:{7100,7101} --cluster-replicas 1 --cluster-yes
for address in "$IP_db1" "$IP_db2" "$IP_db3"; do
    wait_for 90 prints master_link_status:up tls -h "$address" -p 7101 info replication
done
for n in {1..200}; do echo "set cart:$n item-$n"; done | tls -c -p 7100 >/dev/null
EOF
