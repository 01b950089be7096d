# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All rules for Pacemaker. To add one, put it into ``RULES`` of the file with its topic."""

from __future__ import annotations

from collections.abc import Sequence

from ....catalogue.rules import machines, members, other_owners, standbys, vips
from ....catalogue.rules.clients import CLIENTS_NOT_SERVED
from ....catalogue.rules.root_commands import ROOT_COMMAND_UNSAFE
from ..types import PacemakerRule
from . import (
    change,
    cib,
    corosync,
    corosync_errors,
    databases,
    exposure,
    fencing,
    group_agents,
    local,
    membership,
    sbd,
    status,
    template,
)

RULES: Sequence[PacemakerRule] = (
    CLIENTS_NOT_SERVED,
    *membership.RULES,
    *status.RULES,
    *change.RULES,
    *local.RULES,
    *template.RULES,
    *databases.RULES,
    *group_agents.RULES,
    *fencing.RULES,
    *sbd.RULES,
    *cib.RULES,
    *corosync_errors.RULES,
    *corosync.RULES,
    *exposure.RULES,
    vips.REAL_SERVER_ARP,
    vips.VIPS_LEAVE_TOGETHER,
    vips.VIP_HIDES_MEMBERS,
    vips.VIP_ON_WRONG_INTERFACE,
    standbys.SERVICE_CONFIG,
    standbys.SERVICE_PORT,
    *members.RULES,
    members.DECLARED_NOT_IN_USE,
    *machines.RULES,
    *other_owners.RULES,
    ROOT_COMMAND_UNSAFE,
)
