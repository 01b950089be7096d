# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where sbd has its files, and what those on a node say."""

from __future__ import annotations

import os
from collections.abc import Mapping

from .....pipeline.rendered_files import format_mark
from ...types import Params
from ..corosync.parser import ParseError
from ..daemons import parse_environment
from .types import DROP_IN_PATH, UNIT


def get_config_path(params: Params) -> str:
    """Return the file with the settings. The distribution has it beside that of Pacemaker."""
    return f"{os.path.dirname(params['distribution']['environment_file'])}/sbd"


def list_paths(params: Params) -> list[str]:
    """Return all that the role writes for sbd, with the links of ``systemctl enable``."""
    return [get_config_path(params), DROP_IN_PATH, f"/etc/systemd/system/*.requires/{UNIT}"]


def is_managed(text: str) -> bool:
    """Return whether the role has written a file."""
    return format_mark("pacemaker") in text


def parse_present_settings(text: str) -> dict[str, str]:
    """Return the settings of a file, which may be foreign; none if it cannot be parsed."""
    try:
        return parse_environment(text)
    except ParseError:
        return {}


def list_devices(settings: Mapping[str, str]) -> list[str]:
    """Return the paths of the disks."""
    return [path.strip() for path in settings.get("SBD_DEVICE", "").split(";") if path.strip()]
