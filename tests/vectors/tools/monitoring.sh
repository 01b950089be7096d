#!/bin/sh
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# What scripts and monitoring ask a node of a settled pair: each command, its standard output and its exit code.
# Run it as root. It changes nothing. Process ids and the build after the version are masked.
share=/usr/share/heartbeat
heartbeat=/usr/libexec/heartbeat/heartbeat

show() {
    echo "\$ $*"
    { "$@" 2>/dev/null </dev/null; echo "exit code $?"; } | sed -E 's/pid [0-9]+/pid N/; s/(3\.0\.6) \(.*\)/\1/'
}

show cl_status hbstatus
show cl_status hbstatus -v
show cl_status listnodes -p
show cl_status rscstatus -m
show cl_status hbparameter -p deadtime
show cl_status nodestatus no-such-node
# The C program waits only for a fraction of a second by default, and ends with code 13 on a busy machine.
show cl_status clientstatus "$(uname -n)" ipfail 10000
for node in $(cl_status listnodes -n); do
    show cl_status nodestatus "$node"
    for link in $(cl_status listhblinks "$node"); do
        show cl_status hblinkstatus "$node" "$link"
    done
done
show runuser -u nobody -- cl_status rscstatus
show "$heartbeat" -s
show "$heartbeat" -V
show sh -c '/etc/init.d/heartbeat status >/dev/null'
show sh -c 'xargs -I PID test -d /proc/PID </run/heartbeat.pid'
show "$share/hb_standby" wrong
show "$share/hb_takeover" --help
for key in $("$share/ResourceManager" allkeys); do
    show "$share/ResourceManager" status "$key"
done
show timeout 20 sh -c 'printf ">>>\nt=monitoring\n<<<\n" >>/var/lib/heartbeat/fifo'
