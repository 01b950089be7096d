#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Six instances with a password on one machine, and a user who has a systemd of her own.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../estates/common.sh
. ../common.sh

on db1 <<'EOF'
apt_install redis-server libpam-systemd dbus-user-session
systemctl disable --now redis-server
useradd --uid 1300 --create-home mallory
systemctl unmask systemd-logind
systemctl start dbus systemd-logind
loginctl enable-linger mallory
systemctl start user@1300
for port in {7000..7005}; do
    install -d -o redis -g redis /var/lib/redis/$port
    printf '%s\n' "port $port" "bind $MY_IP 127.0.0.1" "dir /var/lib/redis/$port" {requirepass,masterauth}' Zq7xjijiji1' \
        'appendonly yes' 'cluster-enabled yes' 'cluster-node-timeout 5000' >/etc/redis/redis-$port.conf
    chown redis: /etc/redis/redis-$port.conf
    chmod 640 /etc/redis/redis-$port.conf
    systemctl enable --now redis-server@$port
done
rcli --cluster create "$MY_IP":{7000..7005} --cluster-replicas 1 --cluster-yes
for port in {7003..7005}; do wait_for 90 prints master_link_status:up rcli -p $port info replication; done
wait_for 60 prints OK rcli -c -p 7000 set cart item
EOF
