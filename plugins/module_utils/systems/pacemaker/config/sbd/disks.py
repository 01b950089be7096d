# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the loss of disks means for a running sbd. Source: ``quorum_read`` and ``quorum_write`` of sbd."""

from __future__ import annotations

from .types import SbdState


def can_send_message(sbd: SbdState) -> bool:
    """Return whether this node reads most of its disks. A message counts only if it is on most of them."""
    return 2 * len(sbd["lost_disks"]) < len(sbd["disks"]) or not sbd["disks"]


def needs_pacemaker(sbd: SbdState) -> bool:
    """Return whether sbd has too few disks, and so feeds the watchdog only while Pacemaker is healthy."""
    is_one_of_two = (len(sbd["lost_disks"]), len(sbd["disks"])) == (1, 2)
    return not can_send_message(sbd) and not is_one_of_two


def describe_reset_danger(sbd: SbdState) -> str:
    """Return the start of a refusal for such a node."""
    return f"sbd cannot read {', '.join(sbd['lost_disks'])}, so it resets this node seconds after Pacemaker has stopped"
