# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the running client of the quorum device with corosync.conf.

corosync's keys cannot tell: they have the new values after a reload, also if the client was not restarted.
"""

from __future__ import annotations

from .parser import Keys, get_number

_TLS_LABELS = {"off": "Unsupported", "on": "Supported", "required": "Required"}
_FFSPLIT_LABEL = "Fifty-Fifty split"


def has_device(keys: Keys) -> bool:
    """Return whether a configuration has a quorum device."""
    return "quorum.device.model" in keys


def get_algorithm(keys: Keys) -> str:
    """Return the algorithm of the quorum device."""
    return keys.get("quorum.device.net.algorithm", "ffsplit")


def is_client_outdated(status_output: str, desired: Keys) -> bool:
    """Return whether corosync-qdevice runs with other settings than ``desired``.

    ``status_output`` is that of ``corosync-qdevice-tool -s -v``. It is empty while the client is stopped.
    """
    if not has_device(desired):
        return False
    status: dict[str, str] = {}
    for line in status_output.splitlines():
        label, _colon, value = line.partition(":")
        # a label comes twice: for the device, then for its model
        status.setdefault(label.strip(), value.strip())
    if "Algorithm" in status and (status["Algorithm"] == _FFSPLIT_LABEL) != (get_algorithm(desired) == "ffsplit"):
        return True
    return any(status.get(label, value) != value for label, value in _predict_status(desired).items())


def _predict_status(keys: Keys) -> dict[str, str]:
    """Return the status lines that corosync-qdevice-tool would show with these settings.

    The defaults are those of corosync-qdevice(8).
    """
    timeout = get_number(keys, "quorum.device.timeout", 10000)
    tie_breaker = keys.get("quorum.device.net.tie_breaker", "lowest")
    winner = f"{tie_breaker} node ID" if tie_breaker in ("lowest", "highest") else f"node ID {tie_breaker}"
    return {
        "HB interval": f"{timeout}ms",
        "Sync HB interval": f"{get_number(keys, 'quorum.device.sync_timeout', 30000)}ms",
        "QNetd host": f"{keys.get('quorum.device.net.host', '')}:{get_number(keys, 'quorum.device.net.port', 5403)}",
        "TLS": _TLS_LABELS.get(keys.get("quorum.device.net.tls", "on"), ""),
        "Tie-breaker": f"Node with {winner}",
        "Connect timeout": f"{get_number(keys, 'quorum.device.net.connect_timeout', timeout * 4 // 5)}ms",
    }
