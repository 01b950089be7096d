# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options that corosync 3.1 reads. It ignores all others without a message, also in ``corosync -t``.

Sources: corosync.conf(5), votequorum(5) and corosync-qdevice(8).
"""

from __future__ import annotations

import re

_LOGGER = "debug logfile logfile_priority syslog_facility syslog_priority to_logfile to_stderr to_syslog"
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


def list_options_beside(key: str) -> list[str]:
    """Return the options of the section in which a key stands; none if corosync has no such section."""
    section = key.rpartition(".")[0]
    return _OPTIONS.get(_INSTANCE.sub(r"\1", section), "").split()


def is_known_key(key: str) -> bool:
    """Tell whether corosync or corosync-qdevice reads a key, such as ``totem.interface.0.mcastport``."""
    return key.rpartition(".")[2] in list_options_beside(key) or key.startswith("quorum.device.heuristics.exec_")
