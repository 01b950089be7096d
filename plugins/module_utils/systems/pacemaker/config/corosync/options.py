# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options of corosync.conf, and what some of them mean. Sources: corosync.conf(5) and votequorum(5)."""

from __future__ import annotations

import re
from collections.abc import Collection

from . import qdevice
from .parser import Config, CorosyncNode, Keys, get_number, index_nodes, list_nodes, parse_number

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


def list_section_options(key: str) -> list[str]:
    """Return the options of the section in which a key stands; none if corosync has no such section."""
    section = key.rpartition(".")[0]
    return _OPTIONS.get(_INSTANCE.sub(r"\1", section), "").split()


def is_known_key(key: str) -> bool:
    """Return whether corosync or corosync-qdevice reads a key, such as ``totem.interface.0.mcastport``."""
    return key.rpartition(".")[2] in list_section_options(key) or key.startswith("quorum.device.heuristics.exec_")


def get_transport(keys: Keys) -> str:
    """Return the transport that corosync 3 uses."""
    return keys.get("totem.transport", "knet")


def get_crypto(keys: Keys) -> tuple[str, str]:
    """Return the cipher and the hash. ``secauth: on`` gives both a default."""
    cipher, digest = ("aes256", "sha256") if keys.get("totem.secauth") == "on" else ("none", "none")
    return keys.get("totem.crypto_cipher", cipher), keys.get("totem.crypto_hash", digest)


def count_device_votes(keys: Keys) -> int:
    """Return the votes of the quorum device, or 0 without one."""
    return get_number(keys, "quorum.device.votes", len(list_nodes(keys)) - 1) if qdevice.has_device(keys) else 0


def is_option_enabled(keys: Keys, key: str) -> bool:
    """Return whether a switch is set, and not 0."""
    return keys.get(key, "") != "" and parse_number(keys[key]) != 0


def find_node_line(config: Config, node: CorosyncNode, option: str = "") -> int:
    """Return the line of an option of a node, or the node's first line."""
    prefix = f"nodelist.node.{node.position}."
    return config.find_line(prefix + option) or config.find_line(prefix)


def list_fixed_keys() -> list[str]:
    """Return the known keys of the sections that a file has only once."""
    sections = [section for section in _OPTIONS if not _INSTANCE.fullmatch(f"{section}.")]
    return [f"{section}.{option}" for section in sections for option in _OPTIONS[section].split()]


def has_quorum(keys: Keys, node_ids: Collection[int], *, has_device_vote: bool, after_restart: bool = False) -> bool:
    """Return whether these nodes have quorum under a configuration."""
    nodes = index_nodes(keys)
    is_two_node = get_number(keys, "quorum.two_node")
    if after_restart and get_number(keys, "quorum.wait_for_all", is_two_node):
        return set(nodes) <= set(node_ids)
    device_votes = count_device_votes(keys)
    total = sum(node.votes for node in nodes.values()) + device_votes
    votes = sum(node.votes for node_id, node in nodes.items() if node_id in node_ids)
    if has_device_vote:
        votes += device_votes
    wins_tie = bool(is_two_node or (get_number(keys, "quorum.auto_tie_breaker") and min(nodes) in node_ids))
    return votes * 2 > total or (votes * 2 == total and wins_tie)


def do_both_halves_fence(keys: Keys, no_quorum_policy: str) -> bool:
    """Return whether the cluster has two nodes, and each of them fences the other after a split."""
    return len(list_nodes(keys)) == 2 and (bool(get_number(keys, "quorum.two_node")) or no_quorum_policy == "ignore")
