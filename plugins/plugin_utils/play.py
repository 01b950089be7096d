# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads which roles a play has."""

from __future__ import annotations

from ansible.playbook.play import Play
from ansible.playbook.role import Role

from ..module_utils.pipeline.types import Variables
from .systems import SYSTEMS

PREFIX = "steadfast.ha."


def list_roles(play: Play) -> list[Role]:
    """Return the roles under ``roles:`` of a play, in their order."""
    return [role for role in play.get_roles() if not role.from_include]


def list_systems(play: Play) -> list[tuple[str, Role]]:
    """Return name and role of each system under ``roles:``, except node. A system may be listed more than once."""
    names = {f"{PREFIX}{name}": name for name in SYSTEMS if name != "node"}
    return [(names[role.get_name()], role) for role in list_roles(play) if role.get_name() in names]


def get_own_variables(role: Role) -> Variables:
    """Return the variables that a play gives to this role alone, not templated. Extra variables override them."""
    own = {**role.vars, **role.get_role_params()}
    extra = role.get_variable_manager().extra_vars
    return {name: value for name, value in own.items() if name not in extra}
