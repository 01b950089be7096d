# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names of templates and security roles that the vendor's distribution has by itself.

The server replaces a template of such a name, and refuses such a role. Sources, at github.com/elastic/elasticsearch:
IndexTemplateRegistry with its subclasses, the resources of apm-data and otel-data, and ReservedRolesStore.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from ..types import ApiObject
from .schema import Version

#: With false, the server leaves the templates in _STACK alone.
STACK_TEMPLATES = "stack.templates.enabled"
#: the kind, the first version that has the names, and their pattern
_STACK = (
    ("index_template", (7, 9, 0), r"logs|metrics|synthetics"),
    ("index_template", (9, 0, 0), r"agentless"),
    ("component_template", (7, 9, 0), r"(logs|metrics|synthetics)-(mappings|settings)|data-streams-mappings"),
    ("component_template", (8, 0, 0), r"(logs|metrics|synthetics|traces|agentless)@(mappings|settings)"),
    ("component_template", (8, 0, 0), r"(data-streams|ecs)@mappings|metrics@tsdb-settings|kibana-reporting@settings"),
)
_OTHERS = (
    ("index_template", (7, 9, 0), r"(ilm|\.slm|\.watch)-history(-\d+)?|\.deprecation-indexing-template(-\d+)?"),
    ("index_template", (7, 9, 0), r"\.ml-(anomalies-|state|stats|notifications-\d+)|\.monitoring-[a-z-]+-mb"),
    ("index_template", (8, 0, 0), r"(logs|metrics|traces)-(apm(\.[\w.]+)?|([\w.]+\.)?otel)@template"),
    ("component_template", (8, 0, 0), r"((logs|metrics|traces)-)?(apm(\.[\w.]+)?|otel)@(mappings|settings)"),
    ("security_role", (7, 0, 0), r"superuser|transport_client|ingest_admin|(apm|beats|kibana|logstash)_system"),
    ("security_role", (7, 0, 0), r"(beats|logstash)_admin|(kibana|monitoring|reporting|snapshot)_user"),
    ("security_role", (7, 0, 0), r"(machine_learning|rollup|watcher)_(admin|user)|remote_monitoring_(agent|collector)"),
    ("security_role", (7, 13, 0), r"editor|viewer|enrich_user|kibana_admin|transform_(admin|user)"),
    ("security_role", (8, 15, 0), r"inference_(admin|user)"),
)
_ADVICE = {
    "index_template": "which would replace yours. Choose another name, and a priority above that of the built-in one",
    "component_template": "which would replace yours. Choose another name. To add settings, use one like logs@custom",
    "security_role": "and cannot be changed. Choose another name. A user can have this role without a declaration",
}


def check_names(objects: Sequence[ApiObject], version: Version, has_stack_templates: bool) -> list[str]:
    """Return an error for each declared object that has a built-in name."""
    built_in = _STACK + _OTHERS if has_stack_templates else _OTHERS
    return [
        f"elasticsearch_{kind}s: {entry['name']} is built into Elasticsearch, {_ADVICE[kind]}"
        for entry in objects
        for kind, first_version, pattern in built_in
        if kind == entry["kind"] and version >= first_version and re.fullmatch(pattern, entry["name"])
    ]
