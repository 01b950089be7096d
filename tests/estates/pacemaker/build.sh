#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A VIP and nginx on three nodes, with two rings and fencing, made with crmsh.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../common.sh
. ../common.sh

on web1 web2 web3 <<'EOF'
apt_install corosync pacemaker pacemaker-cli-utils resource-agents crmsh psmisc curl
add_hosts web1 web2 web3
systemctl disable --now nginx
echo "shop on $ME" >/var/www/html/index.html
{ printf Zq7x; for n in 1 2; do echo "webcluster $n" | sha512sum | head -c 126; done; } >/etc/corosync/authkey
chmod 400 /etc/corosync/authkey
cat >/etc/corosync/corosync.conf <<CONF
# Please read the corosync.conf.5 manual page
# Copy to ALL nodes after a change.
totem {
    version: 2
    cluster_name: webcluster
    token: 5000
    token_retransmits_before_loss_const: 10
    secauth: on
    crypto_cipher: aes256
    crypto_hash: sha1
    rrp_mode: passive
}

system {
    # needed in containers
    allow_knet_handle_fallback: yes
}

logging {
    to_logfile: yes
    logfile: /var/log/corosync/corosync.log
    to_syslog: yes
    timestamp: on
}

quorum {
    provider: corosync_votequorum
    expected_votes: 3
}

nodelist {
    node {
        name: web1
        nodeid: 1
        ring0_addr: $IP2_web1
        ring1_addr: $IP_web1
    }
    node {
        name: web2
        nodeid: 2
        ring0_addr: $IP2_web2
        ring1_addr: $IP_web2
    }
    node {
        name: web3
        nodeid: 3
        ring0_addr: $IP2_web3
        ring1_addr: $IP_web3
    }
}
CONF
EOF

on web1 web2 web3 <<'EOF'
systemctl enable --now corosync pacemaker
wait_for 180 prints 'Online: \[ web1 web2 web3 \]' crm_mon -1
EOF

on web1 <<'EOF'
for node in web1 web2 web3; do
    cat <<CONF
primitive st-$node stonith:fence_steadfast_lab params ip=$ROUTER token_file="/etc/steadfast-lab.token" port=$node pcmk_host_list=$node pcmk_host_check=static-list op monitor interval=60s timeout=60s
location l-st-$node st-$node -inf: $node
CONF
done >/root/cluster.crm
cat >>/root/cluster.crm <<CONF
primitive ClusterIP ocf:heartbeat:IPaddr2 params ip=$VIP cidr_netmask=24 nic=eth0 op monitor interval=10s timeout=30s
primitive WebSite systemd:nginx op monitor interval=15s timeout=100s op start interval=0 timeout=100s op stop interval=0 timeout=100s
group g_web ClusterIP WebSite
location prefer-web1 g_web 50: web1
CONF
crm_attribute --name stonith-enabled --update true
crm -F configure rsc_defaults resource-stickiness=100 migration-threshold=3
crm -F configure load update /root/cluster.crm
timeout 180 crm_resource --wait
for node in web1 web2 web3; do wait_for 60 prints 'is running on' crm_resource --locate -r st-$node; done
wait_for 90 prints 'shop on web1' http "http://$VIP/"
EOF
