# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes of the first example of pacemaker. ``../model.py`` explains them."""

from __future__ import annotations

from tests.harm.model import Change, HarmfulChange, WrongValues
from tests.harm.services import RESTORE_NGINX, SLOW_DOWN_NGINX

WEB = "pacemaker_web_servers/0"
CHECK = f"{WEB}/health_checks/0"
POWER = "pacemaker_fence_devices/0"
APP = {"name": "app", "service": {"unit": "app.service"}}
APP_BEFORE_WEB = {"pacemaker_resources": [APP], "pacemaker_orders": [{"first": "app", "then": "web"}]}
REMOVE_APP = {"pacemaker": "rm /etc/systemd/system/app.service; systemctl reset-failed; systemctl daemon-reload"}
SECOND_VIP = {
    "name": "second",
    "vip": {"address": "{{ lab_networks.service.vips[1] }}/{{ lab_networks.service.prefix }}"},
}
#: for the run that goes back
ENDS_AGAIN = ("-e", "ha_accept=service-ends")
#: from TEST-NET-2, to which the machines have no route
UNROUTED = "198.51.100.77"


def install_app(settings: str) -> dict[str, str]:
    """Return the script that gives each node the unit app."""
    return {
        "pacemaker": f"printf '[Service]\\n{settings}\\n' > /etc/systemd/system/app.service; systemctl daemon-reload"
    }


HARMFUL = [
    HarmfulChange(
        "resource_cannot_start",
        APP_BEFORE_WEB,
        prepare=install_app("Type=oneshot\\nRemainAfterExit=yes\\nExecStart=/bin/false"),
        clean_up=REMOVE_APP,
        word="start of app failed",
        shows_on_standby=True,
    ),
    HarmfulChange(
        "resource_dies_later",
        APP_BEFORE_WEB,
        prepare=install_app('ExecStart=/bin/sh -c "sleep 6; exit 1"'),
        clean_up=REMOVE_APP,
        word="monitor of app failed",
        shows_on_standby=True,
    ),
    HarmfulChange(
        "link_without_route",
        {"web3:pacemaker_addresses": [UNROUTED]},
        prepare={"web3": f"ip address replace {UNROUTED}/32 dev eth0"},
        clean_up={"web3": f"ip address flush to {UNROUTED}"},
        options=("-e", "ha_accept=new-link-fails"),
        word="corosync cannot reach web3",
        shows_on_standby=True,
        loses_power="web2",
    ),
    HarmfulChange("kernel_setting", {"node_sysctl": {"net.ipv4.conf.all.arp_ignore": 8}}),
    HarmfulChange(
        "blocked_port",
        {"pacemaker_links": [{"number": 0, "mcastport": 5410}]},
        # 17 is UDP. A ping still gets through.
        prepare={"web3": "ip rule add ipproto 17 dport 5410 blackhole"},
        clean_up={"web3": "ip rule delete ipproto 17 dport 5410 blackhole || true"},
        word="corosync cannot reach web3",
        shows_on_standby=True,
        loses_power="web2",
    ),
    HarmfulChange("vip_on_missing_device", {f"{WEB}/device": "eth7"}, word="web-vip"),
    HarmfulChange(
        "check_of_missing_page",
        {f"{CHECK}/url": "http://127.0.0.1/health", f"{CHECK}/start_period": 4},
        options=("-e", "ha_accept=new-check-fails"),
        word="web-server",
    ),
    HarmfulChange(
        "fence_device_without_login",
        {f"{POWER}/parameters/token_file": "/etc/hostname"},
        word="start of power failed",
        shows_on_standby=True,
    ),
]

RIGHT = [
    Change("app_before_web", APP_BEFORE_WEB, prepare=install_app("ExecStart=/bin/sleep infinity"), options=ENDS_AGAIN),
    Change("second_vip", {"pacemaker_resources": [SECOND_VIP]}, options=ENDS_AGAIN),
    Change("faster_check", {f"{CHECK}/interval": 1, f"{CHECK}/start_period": 5}),
    Change("preferred_node", {"pacemaker_locations": [{"resource": "web", "node": "web3", "score": "INFINITY"}]}),
    Change(
        "vip_on_named_device_with_a_slow_service",
        {f"{WEB}/device": "eth0"},
        prepare={"pacemaker": SLOW_DOWN_NGINX},
        clean_up={"pacemaker": RESTORE_NGINX},
    ),
    Change("longer_start_timeout", {f"{WEB}/start_timeout": "120s"}),
    Change("fence_delay", {f"{POWER}/parameters/pcmk_delay_max": "1s"}),
    Change("longer_token", {"pacemaker_totem/token": 4000}),
    Change("other_cipher", {"pacemaker_crypto_cipher": "aes128"}),
    Change("environment", {"pacemaker_environment/PCMK_logpriority": "info"}),
]

WRONG_VALUES: WrongValues = {
    f"{WEB}/address": [
        "{{ lab_networks.service.vips[0] }}/32",
        "{{ lab_networks.service.router }}/24",
        "{{ hostvars.web1.lab_addresses.service }}/24",
        "198.51.100.10/24",
    ],
    f"{WEB}/device": ["eth1", "ens192", "lo"],
    f"{WEB}/unit": ["ngnix.service", "apache2.service", "cron.service"],
    f"{WEB}/name": ["www"],
    f"{WEB}/start_timeout": ["100ms"],
    f"{WEB}/meta": [{"target-role": "Stopped"}, {"migration_threshold": 1}],
    f"{CHECK}/url": ["http://127.0.0.1:8080/", "https://127.0.0.1/", "http://127.0.0.1/health"],
    f"{CHECK}/timeout": [0.001],
    f"{CHECK}/user": ["www"],
    f"{POWER}/agent": ["fence_ipmi"],
    f"{POWER}/nodes": [["web1", "web2"], ["web1", "web2", "web4"]],
    f"{POWER}/parameters/ip": ["{{ hostvars.web1.lab_addresses.service }}"],
    f"{POWER}/parameters/token_file": ["/etc/steadfast.token"],
    "pacemaker_locations": [
        [{"resource": "web", "node": "web4"}],
        [{"resource": "power", "node": "web1", "score": "-INFINITY"}],
    ],
    "pacemaker_properties": [
        {"symmetric-cluster": False},
        {"stonith-enabled": False},
        {"no-quorum-policy": "ignore"},
        {"stop-all-resources": True},
    ],
    "pacemaker_operation_defaults": [{"timeout": "20ms"}],
    "pacemaker_totem": [{"token": 3}, {"token": 3000, "consensus": 100}],
    "pacemaker_transport": ["udpu"],
    "pacemaker_links": [[{"number": 0, "mcastport": 22}], [{"number": 1}]],
    "web3:pacemaker_addresses": [[UNROUTED], ["127.0.0.1"]],
    "web3:pacemaker_votes": [3],
    "pacemaker_quorum": [{"expected_votes": 7}],
    "node_firewall_openings/0/port": [8080],
}
