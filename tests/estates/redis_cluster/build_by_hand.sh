#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# The tutorial's cluster: root starts six instances on one machine, in the directory of the program. They have no
# password, and share their data files. Two of them have CONFIG and ACL renamed or disabled.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../common.sh
. ../common.sh

on db1 <<'EOF'
apt_install redis-server
systemctl disable --now redis-server
mkdir -p /www/server/redis/src /usr/local/redis_cluster/{7000..7005}
cd /www/server/redis/src
cp /usr/bin/redis-server .
for port in {7000..7005}; do
    file=/usr/local/redis_cluster/$port/redis.conf
    sed -e 's|^dir .*|dir ./|' -e 's|^logfile .*|logfile ""|' /etc/redis/redis.conf >$file
    cat >>$file <<CONF
port $port
cluster-enabled yes
cluster-config-file nodes_$port.conf
cluster-node-timeout 5000
appendonly yes
daemonize yes
protected-mode no
pidfile /var/run/redis_$port.pid
CONF
    [ $port != 7001 ] || printf 'rename-command %s ""\n' CONFIG ACL >>$file
    [ $port != 7004 ] || echo 'rename-command CONFIG Zq7xconfig' >>$file
    ./redis-server $file
    wait_for 60 prints PONG redis-cli -p $port ping
done
redis-cli --cluster create 127.0.0.1:{7000..7005} --cluster-replicas 1 --cluster-yes
for port in {7003..7005}; do wait_for 90 prints master_link_status:up redis-cli -p $port info replication; done
for port in {7000..7005}; do wait_for 60 prints cluster_state:ok redis-cli -p $port cluster info; done
for n in {1..200}; do echo "set cart:$n item-$n"; done | redis-cli -c -p 7000 >/dev/null
EOF
