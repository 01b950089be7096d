# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for a parsed corosync.conf. They need nothing but the file, so they also fit a cluster that others built.

Sources: corosync.conf(5), votequorum(5) and corosync-qdevice(8).
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from typing import NamedTuple

from ...pipeline.errors import find_nearest
from .corosync import qdevice, timers
from .corosync.changes import COMPARED_SECTIONS
from .corosync.parser import (
    MAX_LINKS,
    Config,
    Keys,
    Node,
    get_declared_link,
    get_effective_link,
    get_number,
    list_nodes,
    parse_number,
)

_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]*")
_NAME_HINT = "Use letters, digits, '.', '-' and '_'"
_SHORTEST_TOKEN_MS = 1000
#: options of votequorum that a quorum device replaces
_CONFLICTS_WITH_DEVICE = (
    "two_node",
    "auto_tie_breaker",
    "auto_tie_breaker_node",
    "last_man_standing",
    "last_man_standing_window",
)
#: option -> the option that enables it
_DEPENDENT_OPTIONS = {"auto_tie_breaker_node": "auto_tie_breaker", "last_man_standing_window": "last_man_standing"}

_LOGGER = "debug logfile logfile_priority syslog_facility syslog_priority to_logfile to_stderr to_syslog"
#: The options of corosync 3.1. It ignores all others without a message, also in ``corosync -t``.
#: section, without the numbers and names of its instances -> its options
_OPTIONS = {
    "totem": """
        block_unlisted_ips cancel_token_hold_on_retransmit clear_node_high_bit cluster_name config_version consensus
        crypto_cipher crypto_hash crypto_model downcheck fail_recv_const heartbeat_failures_allowed hold ip_dscp
        ip_version join key keyfile knet_compression_level knet_compression_model knet_compression_threshold knet_mtu
        knet_pmtud_interval link_mode max_messages max_network_delay merge miss_count_const netmtu nodeid rrp_mode
        secauth send_join seqno_unchanged_const threads token token_coefficient token_retransmit
        token_retransmits_before_loss_const token_warning transport version window_size""",
    "totem.interface": """
        bindnetaddr broadcast knet_link_priority knet_ping_interval knet_ping_precision knet_ping_timeout
        knet_pong_count knet_transport linknumber mcastaddr mcastport ringnumber ttl""",
    "nodelist.node": "name nodeid quorum_votes " + " ".join(f"ring{link}_addr" for link in range(8)),
    "quorum": """
        allow_downscale auto_tie_breaker auto_tie_breaker_node expected_votes expected_votes_tracking last_man_standing
        last_man_standing_window leaving_timeout provider two_node votes wait_for_all""",
    "quorum.device": "master_wins model sync_timeout timeout votes",
    "quorum.device.net": """
        algorithm connect_timeout force_ip_version host keep_active_partition_tie_breaker port tie_breaker tls""",
    "quorum.device.heuristics": "interval mode sync_timeout timeout",
    "logging": f"blackbox fileline function_name timestamp {_LOGGER}",
    "logging.logger_subsys": f"subsys {_LOGGER}",
    "logging.logging_daemon": f"name subsys {_LOGGER}",
    "system": "allow_knet_handle_fallback move_to_root_cgroup priority qb_ipc_type sched_rr state_dir",
}
_INSTANCE = re.compile(r"(totem\.interface|nodelist\.node|logging\.logger_subsys|logging\.logging_daemon)\..*")


class Finding(NamedTuple):
    """An error or a warning in corosync.conf. Line 0 means the whole file."""

    line: int
    message: str
    #: the variable from which the role's own template takes the setting
    variable: str = ""


def find_errors(config: Config) -> Iterator[Finding]:
    """Yield the errors of a corosync.conf: settings with which the cluster cannot work."""
    for rule in ERROR_RULES.values():
        yield from rule(config)


def find_warnings(config: Config) -> Iterator[Finding]:
    """Yield the warnings for a corosync.conf: unsafe settings, and options that are not checked."""
    for rule in WARNING_RULES.values():
        yield from rule(config)


def _check_link_count(config: Config) -> Iterator[Finding]:
    nodes = [node for _id, node in list_nodes(config.keys)]
    if len(nodes) > 1 and len(nodes[0].addresses) == 1:
        message = "there is one link, so one cable or switch can split the cluster. Add a link on another network"
        yield Finding(find_node_line(config, nodes[0], "ring"), message, "pacemaker_addresses")


def _check_wait_for_all(config: Config) -> Iterator[Finding]:
    if _is_option_enabled(config.keys, "quorum.two_node") and not get_number(config.keys, "quorum.wait_for_all", 1):
        message = "without wait_for_all, a fenced node that boots during a split fences the other one. Enable it"
        yield Finding(config.find_line("quorum.wait_for_all"), message, "pacemaker_quorum")


def _check_qnetd_host(config: Config) -> Iterator[Finding]:
    host = config.keys.get("quorum.device.net.host")
    for _id, node in list_nodes(config.keys):
        if host in (node.name, *node.addresses.values()):
            message = f"qnetd runs on the member {node.name}, so its vote is lost with that node. Use a third host"
            yield Finding(config.find_line("quorum.device.net.host"), message, "pacemaker_qdevice")


def _check_token_timeout(config: Config) -> Iterator[Finding]:
    if get_number(config.keys, "totem.token", _SHORTEST_TOKEN_MS) < _SHORTEST_TOKEN_MS:
        message = f"with a token below {_SHORTEST_TOKEN_MS} ms, a node that is only busy can be fenced. Raise it"
        yield Finding(config.find_line("totem.token"), message, "pacemaker_totem")


def _check_tie_breaker(config: Config) -> Iterator[Finding]:
    keys = config.keys
    has_tie_breaker = _is_option_enabled(keys, "quorum.two_node") or _is_option_enabled(keys, "quorum.auto_tie_breaker")
    votes = [node.votes for _id, node in list_nodes(keys)]
    if len(votes) == 2 and votes[0] == votes[1] and not has_tie_breaker and not qdevice.has_device(keys):
        message = "if one of the two nodes fails, the other has no quorum. Set two_node, or add a quorum device"
        yield Finding(config.find_line("quorum."), message, "pacemaker_quorum")


def _check_unknown_options(config: Config) -> Iterator[Finding]:
    keys = config.keys
    for section in dict.fromkeys(key.partition(".")[0] for key in keys if not key.startswith(COMPARED_SECTIONS)):
        message = (
            f"not checked: the role reloads corosync when '{section}' changes, but cannot tell whether that is enough"
        )
        yield Finding(config.find_line(section), message)
    for key in keys:
        if key.startswith(COMPARED_SECTIONS) and not is_known_key(key):
            nearest = find_nearest(key.rpartition(".")[2], list_section_options(key))
            advice = f"Did you mean {nearest}?" if nearest else "Check its name and its section"
            yield Finding(
                config.find_line(key), f"not checked: corosync 3.1 has no option {key}, and ignores it. {advice}"
            )


def get_transport(keys: Keys) -> str:
    """Return the transport that corosync 3 uses."""
    return keys.get("totem.transport", "knet")


def get_crypto(keys: Keys) -> tuple[str, str]:
    """Return the cipher and the hash. ``secauth: on`` gives both a default."""
    cipher, digest = ("aes256", "sha256") if keys.get("totem.secauth") == "on" else ("none", "none")
    return keys.get("totem.crypto_cipher", cipher), keys.get("totem.crypto_hash", digest)


def find_node_line(config: Config, node: Node, option: str = "") -> int:
    """Return the line of an option of a node, or the node's first line."""
    prefix = f"nodelist.node.{node.position}."
    return config.find_line(prefix + option) or config.find_line(prefix)


def _is_option_enabled(keys: Keys, key: str) -> bool:
    return keys.get(key, "") != "" and parse_number(keys[key]) != 0


def _check_totem(config: Config) -> Iterator[Finding]:
    """Yield the errors in the section totem: cluster name, encryption and consensus timeout."""
    keys = config.keys
    name = keys.get("totem.cluster_name", "")
    if not _NAME.fullmatch(name):
        message = f"invalid cluster_name {name!r}. {_NAME_HINT}"
        yield Finding(config.find_line("totem.cluster_name"), message, "pacemaker_cluster_name")
    cipher, digest = get_crypto(keys)
    crypto_line = config.find_line("totem.crypto_") or config.find_line("totem.secauth")
    if get_transport(keys) != "knet" and (cipher, digest) != ("none", "none"):
        yield Finding(crypto_line, f"{get_transport(keys)} neither signs nor encrypts. Use knet", "pacemaker_transport")
    elif cipher != "none" and digest == "none":
        yield Finding(crypto_line, f"crypto_cipher {cipher} needs a crypto_hash", "pacemaker_crypto_hash")
    totem = {key.removeprefix("totem."): parse_number(value) for key, value in keys.items() if key.startswith("totem.")}
    node_count = len(list_nodes(keys))
    consensus = totem.get("consensus")
    token = timers.compute_token_timeout(totem, node_count)
    minimum = -(-token * 6 // 5)
    if consensus is not None and consensus < minimum:
        message = (
            f"consensus is {consensus} ms, less than 1.2 times the token timeout of {node_count} nodes ({token} ms). "
            f"Set it to at least {minimum}"
        )
        yield Finding(config.find_line("totem.consensus"), message, "pacemaker_totem")


def _check_nodes(config: Config) -> Iterator[Finding]:
    """Yield the errors in the nodelist: invalid names, ids, votes and addresses."""
    nodes = list_nodes(config.keys)
    if not nodes:
        yield Finding(0, "there is no nodelist. Add a section 'node' for each member")
    for section in config.root.find_sections("nodelist")[1:]:
        yield Finding(section.line, "this nodelist overwrites the first one. Put all nodes into one nodelist")
    for node_id, node in nodes:
        line = find_node_line(config, node)
        first = nodes[0][1]
        if not _NAME.fullmatch(node.name):
            message = f"invalid node name {node.name!r}. {_NAME_HINT}"
            yield Finding(find_node_line(config, node, "name"), message, "pacemaker_node_name")
        has_explicit_id = f"nodelist.node.{node.position}.nodeid" in config.keys
        if node_id is None or node_id < 0 or (get_transport(config.keys) == "knet" and not has_explicit_id):
            yield Finding(line, f"{node.name} needs a nodeid greater than 0", "pacemaker_node_id")
        if node.votes < 0:
            message = f"quorum_votes of {node.name} must not be negative"
            yield Finding(find_node_line(config, node, "quorum_votes"), message, "pacemaker_votes")
        if not node.addresses:
            yield Finding(line, f"{node.name} has no address. Add ring0_addr", "pacemaker_addresses")
        elif node.addresses.keys() != first.addresses.keys():
            message = (
                f"{node.name} has the links {_format_links(node)}, but {first.name} has {_format_links(first)}. "
                "Give each node one address for each link"
            )
            yield Finding(line, message, "pacemaker_addresses")


def _format_links(node: Node) -> str:
    return ", ".join(map(str, node.addresses)) or "none"


def _check_node_uniqueness(config: Config) -> Iterator[Finding]:
    first_lines: dict[tuple[str, object], int] = {}
    for node_id, node in list_nodes(config.keys):
        settings: list[tuple[str, object, str, str]] = [("name", node.name, "name", "pacemaker_node_name")]
        if node_id is not None:
            settings.append(("nodeid", node_id, "nodeid", "pacemaker_node_id"))
        for link, address in node.addresses.items():
            settings.append(("address", address, f"ring{link}_addr", "pacemaker_addresses"))
        for kind, value, option, variable in settings:
            line = find_node_line(config, node, option)
            if (kind, value) in first_lines:
                message = f"the {kind} {value} is already used in line {first_lines[kind, value]}. Change one of them"
                yield Finding(line, message, variable)
            first_lines.setdefault((kind, value), line)


def _check_links(config: Config) -> Iterator[Finding]:
    """Yield the errors in the links: too many, or an interface section that fits no link."""
    transport = get_transport(config.keys)
    links = {link for _id, node in list_nodes(config.keys) for link in node.addresses}
    limit = MAX_LINKS if transport == "knet" else 1
    if max(links, default=0) >= limit:
        message = (
            f"{transport} has at most {limit} link{'s' if limit > 1 else ''}, so ring{max(links)}_addr cannot work"
        )
        yield Finding(config.find_line(f"nodelist.node.0.ring{max(links)}_addr"), message, "pacemaker_addresses")
    links_with_section = set()
    for section in config.root.find_sections("totem", "interface"):
        link = get_declared_link(section)
        if link != get_effective_link(section):
            message = f"corosync 3 ignores ringnumber, and applies this section to link 0. Write 'linknumber: {link}'"
            yield Finding(section.options["ringnumber"].line, message)
        if link not in links:
            yield Finding(section.line, f"there is no link {link}: no node has ring{link}_addr", "pacemaker_links")
        if link in links_with_section:
            yield Finding(section.line, f"link {link} has two interface sections. Merge them", "pacemaker_links")
        links_with_section.add(link)
        for name, option in section.options.items():
            if transport != "knet" and name.startswith("knet_"):
                yield Finding(option.line, f"{name} has no effect with {transport}. Remove it", "pacemaker_links")


def _check_quorum(config: Config) -> Iterator[Finding]:
    """Yield the errors in the section quorum: a wrong provider, or options that contradict each other."""
    keys = config.keys
    nodes = [node for _id, node in list_nodes(config.keys)]

    def make_quorum_finding(option: str, message: str) -> Finding:
        return Finding(config.find_line(f"quorum.{option}"), f"{option} {message}", "pacemaker_quorum")

    if keys.get("quorum.provider") != "corosync_votequorum":
        message = "Pacemaker needs 'provider: corosync_votequorum' in the section quorum"
        yield Finding(config.find_line("quorum."), message)
    if _is_option_enabled(keys, "quorum.two_node"):
        if len(nodes) != 2:
            yield make_quorum_finding("two_node", f"is for two nodes, and there are {len(nodes)}. Remove it")
        if _is_option_enabled(keys, "quorum.auto_tie_breaker"):
            yield make_quorum_finding("auto_tie_breaker", "cannot be used together with two_node. Remove one of them")
    for option, switch in _DEPENDENT_OPTIONS.items():
        if f"quorum.{option}" in keys and not _is_option_enabled(keys, f"quorum.{switch}"):
            yield make_quorum_finding(option, f"has no effect without {switch}. Enable that, or remove it")
    if qdevice.has_device(keys):
        for option in _CONFLICTS_WITH_DEVICE:
            if _is_option_enabled(keys, f"quorum.{option}"):
                yield make_quorum_finding(option, "cannot be used together with a quorum device. Remove it")
    total = sum(node.votes for node in nodes) + count_device_votes(keys)
    if get_number(keys, "quorum.expected_votes", total) != total:
        yield make_quorum_finding(
            "expected_votes", f"differs from the {total} votes of the cluster, so quorum is wrong. Remove it"
        )


def count_device_votes(keys: Keys) -> int:
    """Return the votes of the quorum device, or 0 without one."""
    return get_number(keys, "quorum.device.votes", len(list_nodes(keys)) - 1) if qdevice.has_device(keys) else 0


def _check_quorum_device(config: Config) -> Iterator[Finding]:
    keys = config.keys
    line = config.find_line("quorum.device.")
    if not qdevice.has_device(keys):
        return
    if not keys.get("quorum.device.net.host"):
        yield Finding(line, "the quorum device has no host. Set the address of qnetd", "pacemaker_qdevice")
    if qdevice.get_algorithm(keys) == "ffsplit" and any(node.votes != 1 for _id, node in list_nodes(keys)):
        yield Finding(line, "the algorithm ffsplit needs one vote for each node", "pacemaker_votes")


_Rules = dict[str, Callable[[Config], Iterator[Finding]]]
#: name -> rule. Those for the CIB are in ``cib/rules.py``.
ERROR_RULES: _Rules = {
    "invalid-totem": _check_totem,
    "invalid-node": _check_nodes,
    "node-listed-twice": _check_node_uniqueness,
    "invalid-link": _check_links,
    "contradictory-quorum": _check_quorum,
    "invalid-quorum-device": _check_quorum_device,
}
WARNING_RULES: _Rules = {
    "two-nodes-without-tie-breaker": _check_tie_breaker,
    "two-nodes-without-wait-for-all": _check_wait_for_all,
    "single-link": _check_link_count,
    "quorum-device-on-member": _check_qnetd_host,
    "short-token": _check_token_timeout,
    "unknown-option": _check_unknown_options,
}


def list_section_options(key: str) -> list[str]:
    """Return the options of the section in which a key stands; none if corosync has no such section."""
    section = key.rpartition(".")[0]
    return _OPTIONS.get(_INSTANCE.sub(r"\1", section), "").split()


def is_known_key(key: str) -> bool:
    """Return whether corosync or corosync-qdevice reads a key, such as ``totem.interface.0.mcastport``."""
    return key.rpartition(".")[2] in list_section_options(key) or key.startswith("quorum.device.heuristics.exec_")
