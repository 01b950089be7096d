# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long corosync takes to notice the loss of a node. All times are milliseconds.

``totem`` has the options of the section totem. An option that is missing or None has corosync's default.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Union

Totem = Mapping[str, Union[int, str, None]]

#: defaults from corosync.conf(5), for 3.1 and newer
_TOKEN = 3000
_TOKEN_COEFFICIENT = 650
_TOKEN_RETRANSMITS = 4
#: for messages to go round and daemons to write, after the wait for the token
_SETTLING = 100


def select_totem(keys: Mapping[str, str]) -> Totem:
    """Return the options of the section totem, from keys as ``corosync-cmapctl`` names them."""
    return {key.removeprefix("totem."): value for key, value in keys.items() if key.startswith("totem.")}


def compute_token_timeout(totem: Totem, node_count: int) -> int:
    """Return after how long a silent node counts as lost: token + (nodes - 2) * token_coefficient."""
    coefficient = _get_option(totem, "token_coefficient", _TOKEN_COEFFICIENT)
    return _get_option(totem, "token", _TOKEN) + max(0, node_count - 2) * coefficient


def compute_consensus_timeout(totem: Totem, node_count: int) -> int:
    """Return how long the survivors take at most to agree on a membership."""
    return _get_option(totem, "consensus", compute_token_timeout(totem, node_count) * 6 // 5)


def compute_detection_time(totem: Totem, node_count: int) -> int:
    """Return when the survivors have a new membership at the latest."""
    return compute_token_timeout(totem, node_count) + compute_consensus_timeout(totem, node_count)


def compute_hold_time(totem: Totem, node_count: int) -> int:
    """Return how long an idle ring holds the token: ``runtime.config.totem.hold`` of ``corosync-cmapctl``."""
    retransmits = _get_option(totem, "token_retransmits_before_loss_const", _TOKEN_RETRANSMITS)
    interval = _get_option(
        totem, "token_retransmit", int(compute_token_timeout(totem, node_count) / (retransmits + 0.2))
    )
    return _get_option(totem, "hold", max(0, int(interval * 0.8) - 10))


def compute_settling_time(totem: Totem, node_count: int) -> int:
    """Return how long the DC waits at most for its own updates about a lost node."""
    return compute_hold_time(totem, node_count) + _SETTLING


def _get_option(totem: Totem, name: str, default: int) -> int:
    value = totem.get(name)
    return default if value is None else int(value)
