# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes of the first example of keepalived. ``../model.py`` explains them."""

from __future__ import annotations

from tests.harm.model import ABSENT, Change, HarmfulChange, WrongValues
from tests.harm.services import RESTORE_NGINX, SLOW_DOWN_NGINX

WEB = "keepalived_instances/0"
CHECK = f"{WEB}/health_checks/0"
VIP = "{{ lab_networks.service.vips[0] }}"
SECOND_VIP = "{{ lab_networks.service.vips[1] }}/24"
QUICK = {"interval": 1, "timeout": 0.5, "fall": 2, "rise": 1}
#: for the run that goes back
ENDS_SECOND_VIP = ("-e", "ha_accept=service-ends")
INSTALL_LACKS_VIP = """
printf '#!/bin/sh\\n[ $(ip -4 -o address show eth0 | wc -l) = 1 ]\\n' > /usr/local/bin/lacks-vip
chmod 755 /usr/local/bin/lacks-vip
"""
SSH_SETTINGS = "/etc/ssh/sshd_config.d/hide-source.conf"
#: Otherwise the plan sees from where Ansible is connected, and refuses the change.
HIDE_SOURCE_OF_SSH = f"""
echo 'ForceCommand exec env --unset=SSH_CONNECTION sh -c "$SSH_ORIGINAL_COMMAND"' > {SSH_SETTINGS}
systemctl reload ssh
pkill --uid admin --exact sshd || true
"""

HARMFUL = [
    HarmfulChange(
        "wrong_check", {CHECK: {"url": "http://127.0.0.1:81/", **QUICK}}, word="web2: reload", shows_on_standby=True
    ),
    HarmfulChange(
        "wrong_interface",
        {f"{WEB}/interface": "eth1"},
        options=("-e", "ha_accept=vip-on-wrong-interface"),
        word="restart",
    ),
    HarmfulChange(
        "check_fails_on_the_holder",
        {f"{WEB}/health_checks/1": {"command": "/usr/local/bin/lacks-vip", "start_period": 0, **QUICK}},
        prepare={"keepalived": INSTALL_LACKS_VIP},
        word="web1: reload",
    ),
    HarmfulChange(
        "holder_drops_requests",
        {f"{WEB}/options": {"no_accept": True}},
        options=("-e", "ha_accept=strict-mode"),
        word="a request to",
    ),
    HarmfulChange(
        "daemon_cannot_start",
        {"keepalived_unit_extra": "[Service]\nExecStartPre=/bin/false"},
        word="web2",
        shows_on_standby=True,
    ),
    HarmfulChange(
        "all_at_once_with_a_wrong_check",
        {f"{WEB}/virtual_router_id": 52, CHECK: {"url": "http://127.0.0.1:81/", **QUICK}},
        options=("-e", "ha_accept=split-during-change,new-check-fails"),
        word="all at once",
    ),
    HarmfulChange("kernel_setting", {"node_sysctl": {"net.ipv4.conf.all.arp_ignore": 8}}),
    HarmfulChange(
        "firewall_cuts_ansible_off",
        {
            "node_firewall_openings/1": {"name": "ssh", "protocol": "tcp", "port": 22, "from": ["198.51.100.0/24"]},
            "node_rollback_seconds": 20,
        },
        options=("-e", "ha_accept=shuts-out-clients"),
        uses_ssh=True,
        prepare={"keepalived": HIDE_SOURCE_OF_SSH},
        clean_up={"keepalived": f"rm {SSH_SETTINGS}; systemctl reload ssh"},
        word="the timer of the node has undone them",
        shows_on_standby=True,
    ),
    HarmfulChange(
        "rule_cuts_ansible_off",
        {f"{WEB}/virtual_rules": ["ipproto 6 sport 22-22 blackhole"], "node_rollback_seconds": 20},
        uses_ssh=True,
        word="the timer of the node has undone them",
    ),
    HarmfulChange(
        "rule_cuts_ansible_off_after_a_restart",
        {
            f"{WEB}/virtual_rules": ["ipproto 6 sport 22-22 blackhole"],
            "keepalived_unit_extra": "[Service]\nLimitNOFILE=4096",
            "node_rollback_seconds": 20,
        },
        uses_ssh=True,
        word="the timer of the node has undone them",
    ),
    HarmfulChange(
        "rule_cuts_a_new_member_off",
        {"web2:keepalived_extra": "static_rules {\nipproto 6 sport 22-22 blackhole\n}", "node_rollback_seconds": 20},
        prepare={"web2": "systemctl stop keepalived; rm -f /etc/keepalived/keepalived.conf"},
        stops_member=True,
        uses_ssh=True,
        word="the timer of the node has undone them",
        shows_on_standby=True,
        loses_power="web2",
    ),
]
RIGHT = [
    Change("second_vip", {f"{WEB}/addresses/2": SECOND_VIP}, options=ENDS_SECOND_VIP),
    Change(
        "second_instance",
        {"keepalived_instances/1": {"name": "api", "virtual_router_id": 60, "addresses": [SECOND_VIP]}},
        options=ENDS_SECOND_VIP,
    ),
    Change("other_page", {f"{CHECK}/url": "http://127.0.0.1/?health"}),
    Change("second_check", {f"{WEB}/health_checks/1": {"tcp": 80, **QUICK}}),
    Change("prefer_the_standby", {f"{WEB}/preferred": "web2", f"{WEB}/preempt": True}),
    Change("slower_adverts", {f"{WEB}/advert_interval": 2}),
    Change("restart_for_the_unit", {"keepalived_unit_extra": "[Service]\nLimitNOFILE=4096"}),
    Change(
        "restart_with_a_slow_service",
        {"keepalived_unit_extra": "[Service]\nLimitNOFILE=2048"},
        former={
            f"{WEB}/health_checks": [],
            f"{WEB}/notify": {"master": "/usr/bin/systemctl --no-block restart nginx"},
            "keepalived_script_user": "root",
            "ha_client_ports": [80],
        },
        prepare={"keepalived": SLOW_DOWN_NGINX},
        clean_up={"keepalived": RESTORE_NGINX},
    ),
    Change("route", {f"{WEB}/virtual_routes": ["blackhole 203.0.113.0/24"]}),
    Change(
        "route_all_at_once",
        {f"{WEB}/virtual_routes": ["blackhole 203.0.113.0/24"], f"{WEB}/virtual_router_id": 52},
        options=("-e", "ha_accept=split-during-change"),
    ),
    Change("more_arp", {f"{WEB}/garp": {"master_refresh": 30}}),
    Change("kernel_setting", {"node_sysctl": {"net.ipv4.tcp_keepalive_time": 600}}),
    Change(
        "second_opening",
        {"node_firewall_openings/1": {"name": "api", "protocol": "tcp", "port": 8443, "from": ["10.0.0.0/8"]}},
    ),
]
WRONG_VALUES: WrongValues = {
    f"{WEB}/name": ["www"],
    f"{WEB}/virtual_router_id": [15, 510],
    f"{WEB}/addresses/0": [f"{VIP}/32", f"{VIP}/8", "{{ lab_networks.service.router }}/24", SECOND_VIP, ABSENT],
    f"{WEB}/addresses/1": ["2001:db8:1::10/64"],
    f"{WEB}/interface": ["eth1", "eth2", "lo"],
    f"{WEB}/mode": ["multicast"],
    f"{WEB}/advert_interval": [0.1, 10],
    f"{WEB}/track_interfaces": [["eth9"]],
    f"{WEB}/virtual_routes": [["blackhole {{ lab_networks.service.ipv4 }}"]],
    f"{WEB}/virtual_rules": [["to {{ lab_networks.service.ipv4 }} blackhole"]],
    f"{WEB}/options": [{"use_vmac": True}, {"no_accept": True}],
    f"{CHECK}/url": ["http://127.0.0.1/health", "https://127.0.0.1/", "http://127.0.0.1:8080/", f"http://{VIP}/"],
    f"{CHECK}/timeout": [0.001, 1500],
    f"{CHECK}/user": ["nginx"],
    f"{CHECK}/primary_only": [True],
    "keepalived_global_options": [{"vrrp_strict": True}],
    "keepalived_unit_extra": ["[Service]\nPrivateNetwork=yes", "[Service]\nMemoryMax=1M"],
    "node_firewall_openings/0/port": [8080],
    "node_firewall_openings/0/protocol": ["udp"],
    "node_firewall_openings/0/from": [["10.255.0.0/16"], ["0.0.0.0/0"]],
    "node_manage_firewall": [False],
}
