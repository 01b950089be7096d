#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# One node from an archive that belongs to its account, started by hand.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../estates/common.sh
. ../common.sh

archive=$(python3 -c 'import json, sys; print(json.load(sys.stdin)["path"])' <"$ESTATE_DIR/elasticsearch.json")
upload "$archive" /root/elasticsearch.tar.gz es1

on es1 <<'EOF'
apt_install openjdk-21-jre-headless curl
useradd --uid 1200 --create-home esuser
useradd --uid 1300 --create-home mallory
mkdir /opt/es
cd /opt/es
tar xzf /root/elasticsearch.tar.gz --strip-components=1
mkdir -p config/jvm.options.d logs plugins
printf '%s\n' -Xms384m -Xmx384m >config/jvm.options.d/heap.options
cat >config/elasticsearch.yml <<CONF
cluster.name: shop
node.name: es1
network.host: 0.0.0.0
network.publish_host: $MY_IP
discovery.seed_hosts: ["$MY_IP"]
cluster.initial_master_nodes: [es1]
cluster.routing.allocation.disk.threshold_enabled: false
xpack.security.enabled: false
CONF
chown -R esuser: .
java=/usr/lib/jvm/java-21-openjdk-$(dpkg --print-architecture)
systemd-run --scope su - esuser -c "ulimit -n 10000; ES_JAVA_HOME=$java setsid /opt/es/bin/elasticsearch -d" >/tmp/start.log 2>&1
wait_for 400 es GET '_cluster/health?wait_for_status=green'
EOF
