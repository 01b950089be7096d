#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# vrrp_strict, as in keepalived's sample file, so that the VIPs answer no client. And Redis with Sentinel beside it.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../common.sh
. ../common.sh

on web1 web2 <<'EOF'
apt_install redis-server redis-sentinel
systemctl start redis-server redis-sentinel
sed -i 's/^global_defs {/&\n   vrrp_strict/' /etc/keepalived/keepalived.conf
systemctl restart keepalived
EOF

on web1 <<'EOF'
wait_for 60 prints "inet $VIP/" ip -4 address show eth0
EOF

on web2 <<'EOF'
wait_for 60 prints 'timed out|Timeout' http "http://$VIP/" --max-time 2
EOF
