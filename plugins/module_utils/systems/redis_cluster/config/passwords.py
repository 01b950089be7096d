# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses the password of the user default, and the others that stay valid during a rotation.

The file ``rotation`` on each node lists them, the newest last. It is written before any instance learns a new password,
and emptied by ``ha_revoke``. So every run can log in, wherever an earlier one has stopped.
"""

from __future__ import annotations

import secrets
from collections.abc import Sequence

from ....pipeline.errors import ValidationError, raise_errors
from ....pipeline.operations.verbs import select_secrets
from ....pipeline.types import Request
from ..types import RedisCluster

#: The second round of a rotation. All instances accept the new password, so replicas can begin to use it.
SWITCH = "switch"
NO_PASSWORD = "There is no password: whoever reaches a port has all rights. See redis_cluster_password_enabled"  # noqa: S105 - a name or text, no secret
ADVISE_REVOKE = "When all clients have the new one, run steadfast.ha.redis_cluster_rotate -e ha_revoke=yes"


def list_rotated(request: Request) -> Sequence[str]:
    """Return the names of the secrets that this run rotates. Raises ValidationError."""
    return select_secrets(request, ["password", "certificate"], ["password"]) if request.verb == "rotate" else []


def choose_passwords(cluster: RedisCluster) -> tuple[str, list[str]]:
    """Return the password that replicas and the role use, and the lines of ``rotation``. Raises ValidationError."""
    declared = cluster.shared_params["password"]
    request = cluster.request
    stored = sorted({node.params["stored_password"] for node in cluster.nodes.values()} - {""})
    rotation = max((node.params["stored_rotation"] for node in cluster.nodes.values()), key=len)
    # A cluster that exists has its password already, and its clients have it, too.
    if not (cluster.shared_params["is_existing"] or declared in stored):
        raise_errors(cluster.shared_params["password_errors"])
    if not cluster.shared_params["password_enabled"]:
        if declared or stored or "password" in list_rotated(request):
            raise ValidationError(
                "redis_cluster_password_enabled is false, but a password is declared, in use or to be rotated. "
                "Set it to true"
            )
        return "", []
    if len(stored) > 1 and not declared and not set(stored) <= set(rotation):
        raise ValidationError(
            f"The members have {len(stored)} different passwords in {cluster.shared_params['config_dir']}/password. "
            "Set redis_cluster_password, and put the others into redis_cluster_former_passwords"
        )
    known = [*rotation, *(password for password in stored if password not in rotation)]
    current = next((password for password in reversed(known) if password in stored), "")
    if "password" not in list_rotated(request) or not current:
        return declared or current or secrets.token_urlsafe(24), rotation
    if request.revoke:
        if stored != [declared or known[-1]]:
            raise ValidationError("ha_revoke: not all nodes use the new password yet. Run without ha_revoke first")
        return current, []
    new = declared or (known[-1] if rotation else secrets.token_urlsafe(24))
    if new != known[-1]:
        known.append(new)
    return new if request.round == SWITCH else current, known if len(known) > 1 else []
