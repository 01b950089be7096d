# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How each directive of ha.cf is converted for Pacemaker. Directives that are not listed are dropped."""

from __future__ import annotations

from dataclasses import dataclass

from .conversion import Verdict


@dataclass(frozen=True)
class DirectiveRule:
    """How a directive is converted, whatever its value."""

    verdict: Verdict
    reason: str
    needs_action: bool = False


def _keep(reason: str) -> DirectiveRule:
    return DirectiveRule(Verdict.KEPT, reason)


def _map(reason: str) -> DirectiveRule:
    return DirectiveRule(Verdict.MAPPED, reason)


def _drop(reason: str, *, needs_action: bool = False) -> DirectiveRule:
    return DirectiveRule(Verdict.DROPPED, reason, needs_action)


_JOURNAL = "corosync and pacemaker log to the journal"
_WIRE = "only about heartbeat's own messages"
_MEDIUM = "its device becomes a link of pacemaker_addresses, and corosync speaks unicast on it"
_FENCE = "becomes a fence device, whose parameters have other names: declare it in pacemaker_fence_devices"
_IPV6 = "links follow from pacemaker_addresses: add the IPv6 addresses there"
_CRM = "was about the resource manager inside heartbeat, which pacemaker is today"

RULES: dict[str, DirectiveRule] = {
    "node": _keep("a member: a host of the inventory group, whose name in the cluster is what `uname -n` says"),
    "deadtime": _map("becomes pacemaker_totem.token, so that a dead node is noticed within that time"),
    "keepalive": _drop("corosync passes its token on as fast as the network lets it"),
    "warntime": _drop("corosync warns when three quarters of the token's time have passed"),
    "initdead": _drop(
        "a node that starts in a pair waits until it has seen the other one (wait_for_all), however long that takes"
    ),
    "udpport": _drop("corosync has ports of its own, which the role opens"),
    "ucast": _map(_MEDIUM),
    "bcast": _map(_MEDIUM),
    "udp": _map(_MEDIUM),
    "mcast": _map(_MEDIUM),
    "ucast6": _drop(_IPV6, needs_action=True),
    "mcast6": _drop(_IPV6, needs_action=True),
    "serial": _drop("corosync has no serial links: give the cluster a second network", needs_action=True),
    "baud": _drop("corosync has no serial links"),
    "auto_failback": _map("becomes the score with which a group prefers its node, against resource-stickiness"),
    "nice_failback": _map("becomes the score with which a group prefers its node, against resource-stickiness"),
    "stonith": _drop(_FENCE, needs_action=True),
    "stonith_host": _drop(_FENCE, needs_action=True),
    "watchdog": _drop(
        "a watchdog belongs to SBD: declare fence_sbd, or diskless SBD, where you want one", needs_action=True
    ),
    "failfast": _drop("a resource with on_fail: fence does that", needs_action=True),
    "quorum_server": _drop("becomes a quorum device: declare pacemaker_qdevice", needs_action=True),
    "deadping": _drop("the ping resource is asked every 10 seconds, and dampens for 5"),
    "ping6": _drop("add the host to the ping resource", needs_action=True),
    "crm": _drop(_CRM),
    "pacemaker": _drop(_CRM),
    "logfile": _drop(_JOURNAL),
    "debugfile": _drop(_JOURNAL),
    "logfacility": _drop(_JOURNAL),
    "debug": _drop(_JOURNAL),
    "use_logd": _drop(_JOURNAL),
    "conn_logd_time": _drop(_JOURNAL),
    "syslogmsgfmt": _drop(_JOURNAL),
    "log_badpack": _drop(_JOURNAL),
    "cluster": _drop("the name is pacemaker_cluster_name, and has to be the same on all nodes"),
    "env": _drop("agents get their parameters, and systemd units their own environment", needs_action=True),
    "realtime": _drop("corosync runs with real-time priority by itself"),
    "rtprio": _drop("corosync runs with real-time priority by itself"),
    "apiauth": _drop("pacemaker_acl_users sets who may use the cluster"),
    "autojoin": _drop("members are declared"),
    "resource_timeout": _drop("in Pacemaker each operation of a resource has its own timeout"),
    "monitor_interval": _drop("in Pacemaker each resource has its own monitor operation"),
    "service_restarts": _drop("in Pacemaker that is the migration-threshold of a resource"),
    "on_stop_failure": _drop("Pacemaker fences a node after a failed stop; on_fail of the operation changes that"),
    "health_check": _drop("declare it in health_checks of Pacemaker's group", needs_action=True),
    "cloud_address": _drop("declare it in cloud_address of Pacemaker's group", needs_action=True),
    "network_answers_arp": _drop("Pacemaker fences a silent node, and does not probe it"),
    "address_in_use": _drop("IPaddr2 takes an address without asking who else has it"),
    **dict.fromkeys(
        (
            "compression", "compression_threshold", "traditional_compression", "msgfmt", "hopfudge", "max_rexmit_delay",
            "hbgenmethod", "uuidfrom", "dialect", "memreserve", "coredumps", "coreroot", "use_apphbd",
        ),
        _drop(_WIRE),
    ),
}  # fmt: skip
#: for a directive that RULES does not list
DEFAULT_RULE = _drop("only heartbeat itself could use it")
#: The parser does not see these directives: an error in them must not stop the conversion.
NOT_PARSED = frozenset(
    "stonith stonith_host watchdog failfast serial ucast6 mcast6 ping6 hbaping openais ppp rds tipc crm pacemaker "
    "autojoin baud".split()
)
