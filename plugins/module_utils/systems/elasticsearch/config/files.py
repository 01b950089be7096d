# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part files of the facts: what elasticsearch.yml says, be it the present file or the rendered one."""

from __future__ import annotations

import re
from collections.abc import Mapping

from ..types import Files, Settings
from .schema import to_list
from .settings import SECURITY, TLS, get_http_port, get_transport_port

#: Only these settings leave the node. Others may be secret.
_JUDGED = re.compile(
    r"cluster\.(name|initial_\w+|routing\..*)|discovery\.(type|seed_\w+|zen\..*)|gateway\..*|path\..*"
    r"|node\.(name|roles|master|data|ingest|attr\.zone)|.*\.allow_unsafe_democertificates"
    r"|(network|transport|http)\.((bind_|publish_)?host|(tcp\.)?port)"
    r"|(xpack|plugins)\.security\.(disabled|ssl_only|enabled|authc\.anonymous\.roles)"
    r"|xpack\.security\.(http|transport)\.ssl\.(enabled|client_authentication|verification_mode)"
    r"|.*\.(ssl\.certificate|ssl\.certificate_authorities|pemcert_filepath|keystore_filepath)"
)


def select_judged(settings: Mapping[str, str]) -> dict[str, str]:
    """Return those of the cluster settings that rules judge."""
    return {name: value for name, value in settings.items() if _JUDGED.fullmatch(name)}


def describe_files(
    settings: Settings, places: Mapping[str, str], version: str, cluster_settings: Mapping[str, str]
) -> Files:
    """Return the facts that follow from the settings alone. ``places``: see ``Files.places``."""
    errors = {
        name: f"{name} belongs to an index, not to a node. Put it into an index template"
        for name in settings
        if name.startswith("index.")
    }
    if get_http_port(settings) == get_transport_port(settings):
        errors["http.port"] = "HTTP and transport use the same port. Change one of them"
    return {
        "settings": {name: value for name, value in settings.items() if _JUDGED.fullmatch(name)},
        "places": dict(places),
        "version": version,
        "cluster_settings": select_judged(cluster_settings),
        "overridden": [
            name
            for name, value in settings.items()
            if name in cluster_settings and cluster_settings[name].lower() != ",".join(to_list(value)).lower()
        ],
        "from_environment": [name for name, value in settings.items() if "${" in f"{name}{value}"],
        "errors": [{"location": places.get(name, places[""]), "text": text} for name, text in errors.items()],
        "address": "",
        "absent": [],
        "plugins": [],
        "in_memory": [],
        "paths": [],
        "certificates": [],
    }


def get_settings(files: Files) -> dict[str, str]:
    """Return the settings that are in force on a node. A cluster setting wins over the file."""
    written = {name: ",".join(to_list(value)) for name, value in files["settings"].items()}
    return {**written, **files["cluster_settings"]}


def locate(files: Files, *names: str) -> str:
    """Return the place of the first of these settings that the file has, or else the file."""
    return next((files["places"][name] for name in names if name in files["places"]), files["places"][""])


def has_security(settings: Settings, version: str) -> bool:
    """Return whether a node of Elasticsearch has users. From version 8 on, that is the default."""
    major = version.partition(".")[0]
    default = "true" if major.isdecimal() and int(major) >= 8 else "false"
    return settings.get(SECURITY, default) == "true"


def describe_shared(files: Files) -> dict[str, str]:
    """Return the settings that have to be equal, or the nodes cannot join each other."""
    settings = files["settings"]
    return {
        "cluster.name": str(settings.get("cluster.name", "elasticsearch")),
        SECURITY: str(has_security(settings, files["version"])).lower(),
        TLS: str(settings.get(TLS, "false")),
    }
