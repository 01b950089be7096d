# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The key with which the Tomcats encrypt their sessions, and the file in which each Tomcat host keeps it."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence

from .....pipeline.errors import ValidationError
from .....programs.stored import NewerFormatError, format_stored, parse_stored

INTERCEPTOR = "EncryptInterceptor"
#: in ``tomcat_config_dir``
KEY_FILE = "replication-key.json"
#: for AES-256
KEY_BYTES = 32
_FORMAT = 1


def is_encrypted(replication: Sequence[str]) -> bool:
    """Return whether the settings in ``InstanceState.replication`` encrypt the sessions."""
    return any(setting.startswith(INTERCEPTOR) for setting in replication)


def format_key_file(key: str) -> str:
    """Return the content of the file for a key."""
    return format_stored({"key": key}, _FORMAT)


def read_stored_key(key_file: str, server_xml: str, read_node_file: Callable[[str], bytes]) -> str:
    """Return the key that the role has given a host, or ''. Raises ValidationError, which does not show the key.

    If the file is missing, as after a change of ``tomcat_config_dir``, the role's line in a server.xml has the key.
    """
    if content := read_node_file(key_file):
        return _parse_key_file(key_file, content)
    match = re.search(rb'encryptionKey="([0-9a-f]{64})" replayWindowTime=', read_node_file(server_xml))
    return match[1].decode() if match else ""


def _parse_key_file(path: str, content: bytes) -> str:
    try:
        stored = parse_stored(content, path, _FORMAT)
        if re.fullmatch(r"[0-9a-f]{64}", stored["key"]):
            return str(stored["key"])
    except NewerFormatError as error:
        raise ValidationError(str(error)) from None
    except (ValueError, KeyError, TypeError):
        pass
    raise ValidationError(f"{path} is damaged. Remove it; the host then gets the key of the other Tomcats")
