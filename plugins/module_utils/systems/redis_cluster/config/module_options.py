# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The types of the options of the public modules."""

from __future__ import annotations

from typing import Optional, TypedDict


class NodeArgument(TypedDict, total=False):
    """An entry of the module option ``nodes``."""

    host: str
    port: int
    name: Optional[str]
    machine: Optional[str]
    weight: Optional[float]
    role: str
    is_down: bool


class TlsArgument(TypedDict, total=False):
    """The module option ``tls``."""

    ca_file: Optional[str]
    cert_file: Optional[str]
    key_file: Optional[str]
    verify: bool


class Connection(TypedDict, total=False):
    """The options that the public modules share; see the documentation fragment ``redis_cluster``."""

    nodes: list[NodeArgument]
    masters: Optional[int]
    replicas: int
    anti_affinity: str
    username: str
    password: Optional[str]
    password_file: Optional[str]
    tls: Optional[TlsArgument]
    service_users: list[str]
    renamed: dict[str, str]
    connect_timeout: float
    timeout: float


class Goal(TypedDict):
    """The options of the module redis_cluster that select the operation."""

    state: str
    targets: list[str]
    target_role: str
    allowed_repairs: list[str]
    allow_data_move: bool
    check_memory: bool
    #: ADDRESS:PORT of the members that may be removed
    leaving: list[str]
