#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Latent faults for the keepalived pair of build.sh, which serves from web1.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../common.sh
. ../common.sh

# fault weight-too-small: web1 has priority 150, web2 has 90, and the check takes off 20; when nginx dies on web1, the VIPs stay there.
on web1 <<'EOF'
sed -i 's/priority 100/priority 150/' /etc/keepalived/conf.d/shop.conf
systemctl restart keepalived
wait_for 60 prints "inet $VIP/" ip -4 address show eth0
EOF

# fault vip-missing-on-backup: the file of web2 has lost the second VIP, and is not loaded yet; after a restart web2 does not take that address over.
on web2 <<'EOF'
sed -i '/label eth0:1/d' /etc/keepalived/conf.d/shop.conf
EOF

# fault password-differs: web1 has a new auth_pass on disk only; after its next reload both nodes are master.
on web1 <<'EOF'
sed -i 's/auth_pass .*/auth_pass 24Zq7xnw/' /etc/keepalived/conf.d/shop.conf
EOF

# fault backup-not-listening-on-vip: nginx on web2 listens on the host's own address only; after a failover the VIPs refuse connections.
on web2 <<'EOF'
sed -i "s/listen 80 default_server/listen $MY_IP:80 default_server/; /listen \[::\]:80/d" /etc/nginx/sites-available/default
systemctl restart nginx
EOF

# fault notify-not-executable: the notify script on web2 has lost its mode; it does not run when web2 becomes master.
on web2 <<'EOF'
chmod 644 /etc/keepalived/notify.sh
EOF

# fault saved-firewall-drops-vrrp: the firewall that web2 loads at boot does not let VRRP in; after a reboot both nodes are master.
on web2 <<'EOF'
cat >/etc/nftables.conf <<'CONF'
#!/usr/sbin/nft -f
flush ruleset
table inet filter {
    chain input {
        type filter hook input priority 0; policy drop;
        iif lo accept
        ct state established,related accept
        meta l4proto { 1, 58 } accept
        tcp dport { 22, 80, 443 } accept
    }
}
CONF
systemctl enable nftables
EOF

# fault not-enabled: keepalived is not enabled on web1; after a reboot web2 is alone, and nobody notices.
on web1 <<'EOF'
systemctl disable keepalived
EOF

on web2 <<'EOF'
for address in "$VIP" "$VIP2"; do wait_for 60 prints 'shop on web1' http "http://$address/"; done
EOF
