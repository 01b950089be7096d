#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Latent faults for the Elasticsearch cluster of build.sh, which stays green.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../common.sh
. ../common.sh

# fault index-without-replicas: the index orders has had no replicas since an import; it turns red when a host with one of its shards dies.
on es1 <<'EOF'
es PUT orders/_settings '{"number_of_replicas": 0}'
wait_for 120 es GET '_cluster/health?wait_for_status=green&wait_for_no_relocating_shards=true'
EOF

# fault allocation-left-off: a rolling restart left the cluster allocating primaries only; lost replicas are never rebuilt.
on es1 <<'EOF'
es PUT _cluster/settings '{"persistent": {"cluster.routing.allocation.enable": "primaries"}}'
EOF

# fault voting-exclusion-left: es3 is still excluded from voting; the loss of one voting node leaves no master.
on es1 <<'EOF'
wait_for 90 es POST '_cluster/voting_config_exclusions?node_names=es-node3'
EOF

# fault stale-seed-hosts: the file of es2 names only retired machines as seeds; after a restart it does not find the cluster.
on es2 <<'EOF'
sed -i "s/^discovery.seed_hosts.*/discovery.seed_hosts: [\"${MY_IP%.*}.184\", \"${MY_IP%.*}.185\"]/" /opt/elasticsearch/config/elasticsearch.yml
EOF

# fault cluster-name-differs: the file of es3 has another cluster.name than the process; after a restart the others refuse the node.
on es3 <<'EOF'
sed -i 's/^cluster.name.*/cluster.name: shop-es-prod/' /opt/elasticsearch/config/elasticsearch.yml
EOF

# fault bootstraps-alone: es1 names only itself in cluster.initial_master_nodes; with a new disk it founds a second, empty cluster.
on es1 <<'EOF'
echo 'cluster.initial_master_nodes: ["es-node1"]' >>/opt/elasticsearch/config/elasticsearch.yml
EOF

# fault not-enabled: the unit is not enabled on es1; after a reboot the node stays away.
on es1 <<'EOF'
systemctl disable elasticsearch
EOF

on es1 <<'EOF'
wait_for 120 es GET '_cluster/health?wait_for_status=green&wait_for_nodes=3'
prints '"count":20' es GET orders/_count
EOF
