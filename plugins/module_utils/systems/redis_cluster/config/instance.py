# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files and the settings of one instance."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from .parser import Config


@dataclass(frozen=True)
class InstanceFiles:
    """The files of one instance. Two are equal if their texts are."""

    #: redis.conf with the files that it includes
    config: Config = field(default=Config(), compare=False)
    config_text: str = ""
    acl_text: str = ""
    unit_text: str = ""


@dataclass(frozen=True)
class ServerSettings:
    """The replies to INFO, CONFIG GET and ACL LIST. The last two are empty if the command is disabled."""

    info: Mapping[str, str]
    values: Mapping[str, str]
    users: Sequence[str]
    #: only from a test start: the directives that CONFIG SET rejects
    immutable: Sequence[str] = ()


@dataclass(frozen=True)
class RunningInstance:
    """The settings and files that a running instance uses."""

    settings: ServerSettings
    started: InstanceFiles
    #: the directives that the role has changed with CONFIG SET
    set_since_start: Sequence[str]
    #: A TLS file, or an included file, is newer than what the instance has loaded.
    has_new_certificate: bool
    has_new_include: bool
