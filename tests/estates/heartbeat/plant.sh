#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Latent faults for the heartbeat pair of build.sh, which serves from web1.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../common.sh
. ../common.sh

# fault haresources-differs: haresources on web2 lacks the second VIP; after a failover that address is gone.
on web2 <<'EOF'
sed -i 's/ IPaddr2::[^ ]*//' /etc/ha.d/haresources
EOF

# fault resource-script-missing: the script shopjobs was never copied to web2; a takeover cannot start it.
on web2 <<'EOF'
rm /etc/ha.d/resource.d/shopjobs
EOF

# fault standby-nginx-broken: nginx on web2 names a certificate that is not there; at a takeover it does not start.
on web2 <<'EOF'
cat >/etc/nginx/conf.d/shop-ssl.conf <<'CONF'
server {
    listen 443 ssl;
    ssl_certificate /etc/ssl/shop/fullchain.pem;
    ssl_certificate_key /etc/ssl/shop/privkey.pem;
}
CONF
EOF

# fault authkeys-differ: web1 has a new key on disk only; after a restart the nodes reject each other, and both take the VIPs.
on web1 <<'EOF'
sed -i 's/^2 sha1 .*/2 sha1 Zq7x41c07be2a9d5/' /etc/ha.d/authkeys
EOF

# fault crossover-link-blocked: a firewall rule on web2 drops heartbeats on eth1; one failure of the LAN then splits the pair.
on web2 <<'EOF'
nft add table inet backnet
nft add chain inet backnet input '{ type filter hook input priority 0; }'
nft add rule inet backnet input iifname eth1 udp dport 1-1023 drop
wait_for 60 prints dead cl_status hblinkstatus web1 eth1
EOF

# fault timers-differ: ha.cf on web1 says keepalive 15, and web2 has deadtime 10; after a restart web2 takes the living web1 for dead.
on web1 <<'EOF'
sed -i 's/^keepalive.*/keepalive 15/; s/^warntime.*/warntime 30/; s/^deadtime.*/deadtime 60/; s/^initdead.*/initdead 120/' /etc/ha.d/ha.cf
EOF

# fault not-enabled: heartbeat is not enabled on web2; after a reboot there is no standby.
on web2 <<'EOF'
systemctl disable heartbeat
EOF

on web2 <<'EOF'
for address in "$VIP" "$VIP2"; do wait_for 60 prints 'shop on web1' http "http://$address/"; done
EOF
