#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Latent faults for the Pacemaker cluster of build.sh, which serves from web1.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../common.sh
. ../common.sh

# fault forgotten-ban: a move left a ban of g_web on web2; when web1 dies, web2 may not take over.
on web1 <<'EOF'
crm_resource --ban -r g_web --node web2
EOF

# fault fence-wrong-plug: the fence device for web3 has the plug of web2; fencing web3 switches off the healthy web2, and web3 runs on.
on web1 <<'EOF'
crm_resource -r st-web3 --set-parameter port --parameter-value web2
EOF

# fault fence-device-stopped: the only fence device for web1 was left stopped; when web1 dies it cannot be fenced, and nothing fails over.
on web1 <<'EOF'
crm_resource -r st-web1 --meta --set-parameter target-role --parameter-value Stopped
EOF

# fault quorum-ignored: the three nodes have no-quorum-policy=ignore, from a tutorial for two; a node that is cut off fences the majority.
on web1 <<'EOF'
crm_attribute --name no-quorum-policy --update ignore
EOF

# fault standby-nginx-broken: nginx includes a file that was never copied to web3; at a failover it does not start there.
on web1 web2 web3 <<'EOF'
echo 'include snippets/shop-limits.conf;' >/etc/nginx/conf.d/shop.conf
[ "$ME" = web3 ] || echo 'client_max_body_size 20m;' >/etc/nginx/snippets/shop-limits.conf
EOF

# fault authkey-differs: web2 has a new corosync key on disk; after a restart it cannot join.
on web2 <<'EOF'
{ printf Zq7x; head -c 252 /dev/urandom; } >/etc/corosync/authkey
EOF

# fault not-enabled: pacemaker is not enabled on web3; after a reboot the node votes but runs nothing.
on web3 <<'EOF'
systemctl disable pacemaker
EOF

on web1 <<'EOF'
timeout 180 crm_resource --wait
wait_for 60 prints 'shop on web1' http "http://$VIP/"
EOF
