#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Two VIPs in front of nginx, with web1 as master and web2 as backup.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../common.sh
. ../common.sh

on web1 web2 <<'EOF'
apt_install keepalived curl
add_hosts web1 web2
echo "shop on $ME" >/var/www/html/index.html
if [ "$ME" = web1 ]; then state=MASTER priority=100; else state=BACKUP priority=90; fi
mkdir -p /etc/keepalived/conf.d
cd /etc/keepalived
cat >check_ng.sh <<'CONF'
#!/bin/bash
# count the nginx processes
n=`ps -C nginx --no-heading|wc -l`
[ $n -gt 0 ]
CONF
cat >notify.sh <<'CONF'
#!/bin/bash
echo "`date +%Y%m%d_%H:%M:%S` $2 is now $3" >> /var/log/keepalived-state.log
if [ "$3" = MASTER ]; then systemctl start nginx; fi
CONF
chmod 755 check_ng.sh notify.sh
cat >keepalived.conf <<CONF
! Configuration File for keepalived
global_defs {
   notification_email {
     root@localhost
   }
   notification_email_from keepalived@example.com
   smtp_server 127.0.0.1
   smtp_connect_timeout 30
   router_id LVS_DEVEL
   script_user root
   enable_script_security
}

vrrp_script chk_nginx {
    script "/etc/keepalived/check_ng.sh"
    interval 3      # seconds
    fall 2
    weight -20
}

include /etc/keepalived/conf.d/*.conf
CONF
cat >conf.d/shop.conf <<CONF
vrrp_instance VI_1 {
    state $state
    interface eth0
    virtual_router_id 51
    priority $priority    # the higher one wins
    advert_int 1
    authentication {
        auth_type PASS
        auth_pass Zq7xlinux>com
    }
    virtual_ipaddress {
        $VIP
        $VIP2/24 dev eth0 label eth0:1
    }
    track_script {
        chk_nginx
    }
    notify /etc/keepalived/notify.sh
}
CONF
chmod 600 conf.d/shop.conf
EOF

on web1 web2 <<'EOF'
systemctl enable --now nginx keepalived
for address in "$VIP" "$VIP2"; do wait_for 60 prints 'shop on web1' http "http://$address/"; done
EOF
