#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Three nodes from the archive, in /opt, with security switched off as the tutorials do. es3 is started by hand.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../common.sh
. ../common.sh

archive=$(python3 -c 'import json, sys; print(json.load(sys.stdin)["path"])' <"$ESTATE_DIR/elasticsearch.json")
upload "$archive" /root/elasticsearch.tar.gz es1 es2 es3

on es1 es2 es3 <<'EOF'
apt_install openjdk-21-jre-headless curl
add_hosts es1 es2 es3
useradd --uid 1200 --create-home esuser
tar xzf /root/elasticsearch.tar.gz -C /opt
rm /root/elasticsearch.tar.gz
ln -s /opt/elasticsearch-* /opt/elasticsearch
cd /opt/elasticsearch
mkdir -p config/jvm.options.d logs plugins /data/es /srv/shared/es-backup
printf '%s\n' -Xms384m -Xmx384m >config/jvm.options.d/heap.options
cat >config/elasticsearch.yml <<CONF
# the same on every node
cluster.name: shop-es-cluster
# different on every node
node.name: es-node${ME#es}
path:
  data: /data/es
  repo: ["/srv/shared/es-backup"]
network.host: 0.0.0.0
network.publish_host: $MY_IP
http.port: 9200
discovery.seed_hosts: ["$IP_es1", "$IP_es2", "$IP_es3"]
cluster.initial_master_nodes: ["es-node1", "es-node2", "es-node3"]
#discovery.zen.minimum_master_nodes: 2
# the disk is shared, so percentages are of no use
cluster.routing.allocation.disk.watermark.low: 1gb
cluster.routing.allocation.disk.watermark.high: 500mb
cluster.routing.allocation.disk.watermark.flood_stage: 200mb
# internal network only
xpack.security.enabled: false
#xpack.security.transport.ssl.keystore.password: Zq7xcerts
CONF
chown -R esuser: /opt/elasticsearch-* /data/es /srv/shared/es-backup
[ "$ME" != es3 ] || exit 0
cat >/etc/systemd/system/elasticsearch.service <<CONF
[Unit]
Description=Elasticsearch
Wants=network-online.target
After=network-online.target

[Service]
User=esuser
WorkingDirectory=/opt/elasticsearch
Environment=ES_JAVA_HOME=/usr/lib/jvm/java-21-openjdk-$(dpkg --print-architecture)
ExecStart=/opt/elasticsearch/bin/elasticsearch
LimitNOFILE=10000
SuccessExitStatus=143
Restart=on-failure

[Install]
WantedBy=multi-user.target
CONF
# The unit of es2 has no User=, like an init script.
[ "$ME" != es2 ] || sed -i 's/^User=.*/Type=forking\nTimeoutStartSec=400/; s|^ExecStart=\(.*\)|ExecStart=/usr/sbin/runuser -u esuser -- sh -c "ulimit -n 10000; \1 -d"|' /etc/systemd/system/elasticsearch.service
systemctl daemon-reload
EOF

on es1 es2 es3 <<'EOF'
if [ "$ME" = es3 ]; then
    java=/usr/lib/jvm/java-21-openjdk-$(dpkg --print-architecture)
    systemd-run --scope su - esuser -c "ulimit -n 10000; ES_JAVA_HOME=$java setsid /opt/elasticsearch/bin/elasticsearch -d" >/tmp/start.log 2>&1
else
    systemctl enable --now elasticsearch
fi
wait_for 400 es GET '_cluster/health?wait_for_nodes=3'
sed -i 's/^cluster.initial_master_nodes/#&/' /opt/elasticsearch/config/elasticsearch.yml
EOF

on es1 <<'EOF'
for index in products orders; do
    es PUT $index '{"settings": {"number_of_shards": 3, "number_of_replicas": 1}}'
    for n in {1..20}; do es PUT "$index/_doc/$n" "{\"name\": \"item $n\"}" >/dev/null; done
done
es POST _refresh
wait_for 120 es GET '_cluster/health?wait_for_status=green'
es PUT _snapshot/my_backup '{"type": "fs", "settings": {"location": "/srv/shared/es-backup"}}'
es PUT '_snapshot/my_backup/snapshot_1?wait_for_completion=true'
EOF
