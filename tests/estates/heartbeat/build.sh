#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Debian's heartbeat with haresources: two VIPs, nginx and a home-made resource, at home on web1.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../common.sh
. ../common.sh

on web1 web2 <<'EOF'
apt_install heartbeat netbase net-tools curl
add_hosts web1 web2
systemctl disable --now nginx
echo "shop on $ME" >/var/www/html/index.html
if [ "$ME" = web1 ]; then peer=$IP_web2 peer2=$IP2_web2; else peer=$IP_web1 peer2=$IP2_web1; fi
cd /etc/ha.d
cat >ha.cf <<CONF
#debugfile /var/log/ha-debug
logfile /var/log/ha-log
logfacility local0
keepalive 1000ms
warntime 5
deadtime 10
# at least twice the deadtime
initdead 30
udpport 694
#serial /dev/ttyS0
# the crossover cable, then the LAN
ucast eth1 $peer2
ucast eth0 $peer
auto_failback on
# must match uname -n
node web1
node web2
ping $ROUTER
respawn hacluster $(dpkg -L heartbeat | grep -m1 '/ipfail$')
CONF
cat >authkeys <<CONF
#1 crc
auth 2
2 sha1 Zq7x9d3d86e1556f
CONF
chmod 600 authkeys
cat >haresources <<CONF
# must be the same on both nodes
web1 IPaddr::$VIP/24/eth0 IPaddr2::$VIP2/24/eth0 nginx shopjobs
CONF
cat >resource.d/shopjobs <<'CONF'
#!/bin/sh
# The nightly jobs run only where this flag is.
case "$1" in
    start) touch /var/run/shopjobs.active ;;
    stop) rm -f /var/run/shopjobs.active ;;
    status) if [ -e /var/run/shopjobs.active ]; then echo running; else echo stopped; exit 3; fi ;;
esac
CONF
chmod 755 resource.d/shopjobs
systemd-tmpfiles --create heartbeat.conf
EOF

on web1 web2 <<'EOF'
systemctl enable --now heartbeat
for node in web1 web2; do wait_for 120 prints '^active' cl_status nodestatus $node; done
for address in "$VIP" "$VIP2"; do wait_for 120 prints 'shop on web1' http "http://$address/"; done
wait_for 120 prints '^(all|local|foreign|none)' cl_status rscstatus
[ "$ME" != web1 ] || wait_for 60 test -e /var/run/shopjobs.active
EOF
