# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What of a corosync.conf may leave its node."""

from __future__ import annotations

from collections.abc import Callable

from .....host.secret_lines import mask_after_keywords, mask_marked_line
from .....pipeline.rendered_files import format_mark
from ...types import ConfigFile
from .changes import find_secret_keys
from .parser import Keys, ParseError, parse_config


def is_managed(text: str) -> bool:
    """Return whether the role has written a corosync.conf."""
    return f"# {format_mark('pacemaker')}" in text.split("\n")[:2]


def summarize_file(text: str, checksum: str) -> ConfigFile:
    """Return the parsed settings of a corosync.conf without its inline key, or its syntax error."""
    try:
        keys = drop_inline_authkey(parse_config(text).keys)
        secret_keys = find_secret_keys(text)
        error = ""
    except ParseError as parse_error:
        keys = {}
        secret_keys = []
        error = f"line {parse_error.line}: {parse_error}"
    return ConfigFile(checksum=checksum, is_managed=is_managed(text), keys=keys, secret_keys=secret_keys, error=error)


def drop_inline_authkey(keys: Keys) -> dict[str, str]:
    """Return the keys without the secret of the cluster."""
    return {key: value for key, value in keys.items() if key != "totem.key"}


def hide_secret_lines(text: str, hide: Callable[[str], str]) -> str:
    """Return the text without its comments, and with ``hide(value)`` for each secret. The line numbers stay."""
    lines = []
    for line in text.split("\n"):
        name, colon, value = line.partition(":")
        if line.lstrip().startswith("#"):
            lines.append("")
        elif colon and (name.strip() == "key" or mask_after_keywords(mask_marked_line(line, text)) != line):
            lines.append(line if line.rstrip().endswith("{") else f"{name}: {hide(value.strip())}")
        else:
            lines.append(line)
    return "\n".join(lines)
