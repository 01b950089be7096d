#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Helpers for the scripts that build clusters by hand and plant faults in them.

# wait_for SECONDS COMMAND...: repeat a command until it succeeds, or fail with its last output.
wait_for() {
    local deadline=$((SECONDS + $1)) output
    shift
    until output=$("$@" 2>&1); do
        if ((SECONDS >= deadline)); then
            echo "$HOSTNAME: gave up waiting for: $*: $output" >&2
            return 1
        fi
        sleep 1
    done
}

# prints PATTERN COMMAND...: succeed if the output of a command matches.
prints() {
    local output
    output=$("${@:2}" 2>&1) || true
    echo "$output"
    grep -Eq -- "$1" <<<"$output"
}

# apt_install PACKAGE...: on a node, install packages without starting their services.
apt_install() {
    local status=0
    printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
    chmod 755 /usr/sbin/policy-rc.d
    DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends "$@" </dev/null >/dev/null || status=$?
    rm /usr/sbin/policy-rc.d
    return "$status"
}

# add_hosts HOST...: on a node, write the service addresses of hosts into /etc/hosts.
add_hosts() {
    local host address
    for host; do
        address=IP_$host
        echo "${!address} $host" >>/etc/hosts
    done
}

# http URL [OPTION...]: print the answer, or fail.
http() {
    curl -sS --fail-with-body --noproxy '*' --max-time 40 "$@"
}

# es METHOD PATH [JSON]: ask the Elasticsearch of this node.
es() {
    http "http://127.0.0.1:9200/$2" -X "$1" -H 'Content-Type: application/json' ${3:+--data-binary "$3"}
}

# rcli ARGUMENT...: redis-cli with the password of the estate.
rcli() {
    REDISCLI_AUTH=Zq7xjijiji1 redis-cli -e "$@"
}

# replicate REPLICA MASTER: make port 7001 of one address follow port 7000 of another.
replicate() {
    wait_for 60 prints '^OK' rcli -h "$1" -p 7001 cluster replicate "$(rcli -h "$2" -p 7000 cluster myid)"
}

# on HOST... <<'EOF': run a script as root on the hosts, in parallel.
# It gets the helpers above, the lab's addresses, and ME, MY_IP and MY_IP2.
on() {
    local script host first second pid pids=() status=0
    script=$(cat)
    for host; do
        first=IP_$host second=IP2_$host
        {
            declare -p "${!IP_@}" "${!IP2_@}" VIP VIP2 ROUTER
            declare -f wait_for prints apt_install add_hosts http es rcli replicate
            printf 'ME=%q MY_IP=%q MY_IP2=%q\n' "$host" "${!first}" "${!second}"
            # The braces make bash read the whole script before a command can eat it.
            printf 'umask 022\n{\n%s\n} </dev/null\n' "$script"
        } | "$LAB_EXEC" "$host" bash -eus || {
            echo "$0: the step at line ${BASH_LINENO[0]} failed on $host" >&2
            exit 1
        } &
        pids+=("$!")
    done
    for pid in "${pids[@]}"; do
        wait "$pid" || status=1
    done
    return "$status"
}

# upload FILE PATH HOST...: copy a file of the controller to the hosts.
upload() {
    local host
    for host in "${@:3}"; do
        "$LAB_EXEC" "$host" dd "of=$2" bs=1M status=none <"$1"
    done
}
