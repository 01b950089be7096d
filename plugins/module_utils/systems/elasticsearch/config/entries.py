# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names that the server and the role write in their directories, as shell patterns. All others are foreign."""

from __future__ import annotations

import glob
import posixpath
import re
from collections.abc import Sequence

from ....host.directories import name_children
from ..types import Config
from .schema import to_list
from .service import EXTRACTED_CA

_DATA = (
    "nodes",
    "_state",
    "indices",
    "snapshot_cache",
    "node.lock",
    "shared_snapshot_cache",
    "ml-local-data",
    ".es_temp_file*",
    ".steadfast-part",
    "java_pid*.hprof",
)
_JVM_LOGS = ("gc.log", "gc.log.[0-9]*", "hs_err_pid*.log", "java_pid*.hprof")
#: After the name of the cluster. Source: the vendor's log4j2.properties.
_LOG_KINDS = ("", "_server", "_deprecation", "_audit", "_access", "_index_*_slowlog", "_esql_querylog", "_querylog")
_LOG_ENDS = (".log", ".json", "-[0-9]*.log*", "-[0-9]*.json*")
_SNAPSHOTS = ("index-[0-9]*", "index.latest", "indices", "meta-*.dat", "snap-*.dat", "tests-*")
#: The vendor's tools elasticsearch-reset-password and elasticsearch-users refuse to run without these.
USER_FILES = ("users", "users_roles")
#: in the directory of the configuration: what the role writes, and what else a package brings
CONFIG_FILES = (
    "elasticsearch.yml",
    "jvm.options",
    "log4j2.properties",
    "jvm.options.d/steadfast.options",
    EXTRACTED_CA,
    *USER_FILES,
)
PACKAGE_FILES = (".elasticsearch.keystore.initial_md5sum", "*.dpkg-dist", "*.rpmnew")
#: what the server reads there, whoever has written it
_CONFIG_INPUTS = (
    "elasticsearch*",
    "jvm.options*",
    "log4j2.*",
    "role*.yml",
    "users*",
    "service_tokens",
    "certs",
    "analysis",
    "hunspell",
    "ingest-*",
)
#: The values of other settings may be secrets, and the entries show in the output of -vvv.
_NAMES_A_FILE = re.compile(r"^path\.|\.files\.|(path|file|certificate(_authorities)?|\.(ssl|signing|encryption)\.key)$")


def list_entries(
    cluster: str, data_dirs: Sequence[str], log_dir: str, repository_dirs: Sequence[str] = ()
) -> dict[str, list[str]]:
    """Return each directory that the server writes -> its entries. One directory may have several purposes."""
    entries = {path: list(_DATA) for path in data_dirs}
    logs = [glob.escape(cluster) + kind + end for kind in _LOG_KINDS for end in _LOG_ENDS]
    entries.setdefault(log_dir, []).extend([*_JVM_LOGS, *logs])
    for path in repository_dirs:
        entries.setdefault(path, []).extend(_SNAPSHOTS)
    return entries


def list_config_entries(config: Config) -> list[str]:
    """Return what belongs to the server in the directory of its configuration, with all that a setting names."""
    directory = config["config_dir"]
    values = [value for name, value in config["settings"].items() if _NAMES_A_FILE.search(name)]
    named = [posixpath.join(directory, item) for value in values for item in to_list(value)]
    children = map(glob.escape, name_children(directory, named))
    return [*CONFIG_FILES, *PACKAGE_FILES, *_CONFIG_INPUTS, *config["plugins"], *children]
