# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of the vendor's tools for the keystore and for plugins."""

from __future__ import annotations

from ....host.accounts import Account
from ....host.paths import UnsafePathError

#: A plugin may have to be downloaded.
_TIMEOUT_S = {"keystore": 120, "plugin": 3600}


def build_command(account: Account, home: str, config_dir: str, java_home: str, name: str) -> list[str]:
    """Return the command with which an account runs bin/elasticsearch-NAME, with this configuration and Java.

    Raises UnsafePathError for root. The tool loads scripts, libraries and settings that a node's account may own.
    """
    if account.uid == 0:
        raise UnsafePathError(f"{home}/bin/elasticsearch-{name} is not run as root. Check elasticsearch_service_user")
    # before version 7.12 only JAVA_HOME counts
    java = [f"ES_JAVA_HOME={java_home}", f"JAVA_HOME={java_home}"]
    return [
        "timeout",
        "--signal=KILL",
        str(_TIMEOUT_S[name]),
        "env",
        f"ES_PATH_CONF={config_dir}",
        *java,
        f"{home}/bin/elasticsearch-{name}",
    ]
