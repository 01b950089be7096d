# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes of the first example of heartbeat. ``../model.py`` explains them."""

from __future__ import annotations

from tests.harm.model import ABSENT, Change, HarmfulChange, WrongValues
from tests.harm.services import RESTORE_NGINX, SLOW_DOWN_NGINX

GROUP = "heartbeat_vip_groups/0"
CHECK = f"{GROUP}/health_checks/0"
VIP = "{{ lab_networks.service.vips[0] }}"
SECOND_VIP = "{{ lab_networks.service.vips[1] }}/24"
QUICK = {"interval": 1, "timeout": 0.5, "fall": 2, "start_period": 2}


def install_unit(text: str) -> dict[str, str]:
    return {"heartbeat": f"printf '{text}' > /etc/systemd/system/app.service; systemctl daemon-reload"}


ENDS_AGAIN = ("-e", "ha_accept=service-ends")
HARMFUL = [
    HarmfulChange(
        "service_cannot_start",
        {f"{GROUP}/services/1": "app"},
        prepare=install_unit("[Service]\\nType=oneshot\\nRemainAfterExit=yes\\nExecStart=/bin/false\\n"),
        word="app",
    ),
    HarmfulChange(
        "daemon_cannot_start",
        {"heartbeat_unit_extra": "[Service]\nExecStartPre=/bin/false"},
        word="web2",
        shows_on_standby=True,
    ),
    HarmfulChange(
        "wrong_check",
        {CHECK: {"url": "http://127.0.0.1:81/", **QUICK}},
        options=("-e", "ha_accept=new-check-fails"),
        word="web1",
    ),
    HarmfulChange(
        "link_without_a_peer",
        {"heartbeat_links/1/peer_addresses": ["{{ lab_networks.cluster.vips[0] }}"]},
        word="eth1",
        shows_on_standby=True,
    ),
    HarmfulChange(
        "service_ends_the_other",
        {f"{GROUP}/services/1": "app"},
        prepare=install_unit("[Unit]\\nConflicts=nginx.service\\n[Service]\\nExecStart=/bin/sleep infinity\\n"),
    ),
    HarmfulChange(
        "wrong_interface_and_a_restart",
        {
            f"{GROUP}/addresses/0": {"ip": VIP, "prefix": 24, "device": "eth1"},
            "heartbeat_unit_extra": "[Service]\nLimitNOFILE=4096",
        },
        options=("-e", "ha_accept=vip-on-wrong-interface"),
        # Otherwise a node answers ARP for the VIP on all interfaces.
        prepare={"heartbeat": "sysctl -w net.ipv4.conf.all.arp_ignore=1"},
        clean_up={"heartbeat": "sysctl -w net.ipv4.conf.all.arp_ignore=0"},
        word="restart",
    ),
    HarmfulChange("kernel_setting", {"node_sysctl": {"net.ipv4.conf.all.arp_ignore": 8}}),
    HarmfulChange(
        "standby_cannot_take_addresses",
        {"heartbeat_unit_extra": "[Service]\nCapabilityBoundingSet=~CAP_NET_ADMIN"},
    ),
]
RIGHT = [
    Change("second_vip", {f"{GROUP}/addresses/1": SECOND_VIP}, options=ENDS_AGAIN),
    Change("second_group", {"heartbeat_vip_groups/1": {"node": "web2", "addresses": [SECOND_VIP]}}, options=ENDS_AGAIN),
    Change(
        "second_service",
        {f"{GROUP}/services/1": "app"},
        prepare=install_unit("[Service]\\nExecStart=/bin/sleep infinity\\n"),
        options=ENDS_AGAIN,
    ),
    Change("other_page", {f"{CHECK}/url": "http://127.0.0.1/?health"}),
    Change("prefer_the_standby", {f"{GROUP}/node": "web2"}),
    Change("longer_deadtime", {"heartbeat_deadtime": "3"}),
    Change("no_failback", {"heartbeat_auto_failback": False}),
    Change("restart_for_the_unit", {"heartbeat_unit_extra": "[Service]\nLimitNOFILE=4096"}),
    Change(
        "restart_with_a_slow_service",
        {"heartbeat_unit_extra": "[Service]\nLimitNOFILE=2048"},
        prepare={"heartbeat": SLOW_DOWN_NGINX},
        clean_up={"heartbeat": RESTORE_NGINX},
    ),
    Change("one_link_less", {"heartbeat_links/1": ABSENT}),
    Change("metrics", {"heartbeat_metrics_textfile_directory": "/var/lib/metrics"}),
]
WRONG_VALUES: WrongValues = {
    "heartbeat_links/0/device": ["eth2", "lo"],
    "heartbeat_links/1/type": ["bcast", "mcast", "serial"],
    "heartbeat_links/1/peer_addresses": [["{{ lab_networks.cluster.router }}"]],
    f"{GROUP}/node": ["web3"],
    f"{GROUP}/addresses/0": [
        f"{VIP}/32",
        f"{VIP}/8",
        "{{ lab_networks.service.router }}/24",
        SECOND_VIP,
        {"ip": VIP, "prefix": 24, "device": "eth1"},
        {"ip": VIP, "prefix": 24, "device": "lo"},
    ],
    f"{GROUP}/services": [["ngnix"], [], ["nginx", "apache2"], ["nginx", "systemd-journal-flush"]],
    f"{CHECK}/url": ["http://127.0.0.1/health", "https://127.0.0.1/", f"http://{VIP}/"],
    f"{CHECK}/timeout": [0.001],
    f"{CHECK}/primary_only": [True],
    "heartbeat_pings": [["{{ lab_networks.service.vips[2] }}"], [VIP]],
    "heartbeat_keepalive": ["200", "1500ms"],
    "heartbeat_deadtime": ["300ms", "2000"],
    "heartbeat_udpport": [695],
    "heartbeat_key_method": ["md5"],
    "heartbeat_dialect": ["classic"],
    "heartbeat_python": ["/usr/bin/python2"],
    "heartbeat_unit_extra": ["[Service]\nPrivateNetwork=yes", "[Service]\nMemoryMax=1M"],
    "node_manage_firewall": [True],
}
