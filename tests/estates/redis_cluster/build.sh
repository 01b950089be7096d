#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Three masters on port 7000. Each has a replica on port 7001 of the next host.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../common.sh
. ../common.sh

on db1 db2 db3 <<'EOF'
apt_install redis-server
add_hosts db1 db2 db3
systemctl disable --now redis-server
mkdir -p /usr/local/redis_cluster/{7000,7001} /var/lib/redis/{7000,7001}
cd /usr/local/redis_cluster
cat >common.conf <<CONF
# for both instances
bind $MY_IP 127.0.0.1
protected-mode no
daemonize yes
cluster-enabled yes
cluster-node-timeout 5000
appendonly yes
save 900 1
save 300 10
maxmemory 64mb
maxclients 4000
slave-read-only yes
hash-max-ziplist-entries 512
CONF
for port in 7000 7001; do
    cat >$port/redis.conf <<CONF
include /usr/local/redis_cluster/common.conf
port $port
pidfile /var/run/redis_$port/redis.pid
logfile /var/log/redis/redis_$port.log
dir /var/lib/redis/$port
# made at the first start, do not edit
cluster-config-file nodes_$port.conf
# master and slave need both
masterauth "Zq7xjijiji1"
requirepass "Zq7xjijiji1"
CONF
    chmod 640 $port/redis.conf
    cat >/etc/systemd/system/redis_$port.service <<CONF
[Unit]
Description=Redis cluster node $port
Wants=network-online.target
After=network-online.target

[Service]
Type=forking
User=redis
RuntimeDirectory=redis_$port
PIDFile=/run/redis_$port/redis.pid
ExecStart=/usr/bin/redis-server /usr/local/redis_cluster/$port/redis.conf
Restart=on-failure
LimitNOFILE=10000

[Install]
WantedBy=multi-user.target
CONF
done
chown -R redis:redis . /var/lib/redis
systemctl daemon-reload
systemctl enable --now redis_7000 redis_7001
for port in 7000 7001; do wait_for 60 prints PONG rcli -p $port ping; done
EOF

# The replicas are placed by hand, so that none lands beside its master.
on db1 <<'EOF'
rcli --cluster create "$IP_db1:7000" "$IP_db2:7000" "$IP_db3:7000" --cluster-yes
for address in "$IP_db1" "$IP_db2" "$IP_db3"; do rcli -p 7000 cluster meet "$address" 7001; done
replicate "$IP_db2" "$IP_db1"
replicate "$IP_db3" "$IP_db2"
replicate "$IP_db1" "$IP_db3"
EOF

on db1 db2 db3 <<'EOF'
knows_replicas() { [ "$(rcli -p "$1" cluster nodes | grep -c slave)" = 3 ]; }
wait_for 90 prints master_link_status:up rcli -p 7001 info replication
for port in 7000 7001; do
    wait_for 60 prints cluster_state:ok rcli -p $port cluster info
    wait_for 60 knows_replicas $port
done
EOF

on db1 <<'EOF'
for n in {1..200}; do echo "set cart:$n item-$n"; done | rcli -c -p 7000 >/dev/null
prints item-200 rcli -c -p 7000 get cart:200
EOF
