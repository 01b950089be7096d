# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the settings of elasticsearch.yml, with the names and defaults of the versions 7 to 9."""

from __future__ import annotations

import json
import re
from collections.abc import Sequence

from ..types import Settings
from .schema import to_list

ALLOCATION = "cluster.routing.allocation.enable"
#: The server ignores the case. Capitals tell the role's limit from one that an operator has set.
LIMIT = "PRIMARIES"
#: names of nodes, with commas, that shards have to leave
EXCLUDED = "cluster.routing.allocation.exclude._name"
#: the names of the gates that a node judges
LACKS_DISK = "target-lacks-disk"
LAST_COPY = "stops-last-copy"

SECURITY = "xpack.security.enabled"
TLS = "xpack.security.transport.ssl.enabled"
HTTP_TLS = "xpack.security.http.ssl.enabled"
HTTP_CA = "xpack.security.http.ssl.certificate_authorities"
HTTP_STORES = ("xpack.security.http.ssl.keystore.path", "xpack.security.http.ssl.truststore.path")
#: In each of these lists, the first setting that is present wins. Version 7 still takes the older names.
SEED_HOSTS = ("discovery.seed_hosts", "discovery.zen.ping.unicast.hosts")
TRANSPORT_PORTS = ("transport.port", "transport.tcp.port")
TRANSPORT_HOSTS = ("transport.publish_host", "transport.host", "network.publish_host", "network.host")
HTTP_HOSTS = ("http.publish_host", "http.host", "network.publish_host", "network.host")
#: The settings of a node that the controller compares. Others may be secret, and stay on the node.
SHARED = (TLS, "transport.port", "discovery.seed_hosts", "network.publish_host", "transport.publish_host")
#: What a client has to know. The controller compares these, too.
FOR_CLIENTS = (
    *("http.port", "http.host", "http.bind_host", "network.host", "network.bind_host", HTTP_TLS, SECURITY),
    *("node.roles", "node.master", "node.data", "node.ingest", "path.repo"),
)
#: The settings by which the modules find the node and its data.
READ_ON_NODE = (*SHARED, *HTTP_HOSTS, *TRANSPORT_PORTS, HTTP_TLS, HTTP_CA, "http.port", "path.data", "node.roles")
#: The default roles that plan and rules look at.
BASIC_ROLES = ("master", "data", "ingest")
_MILLISECONDS = {"ms": 1, "s": 1000, "m": 60000}


def get_first_setting(settings: Settings, names: Sequence[str], default: str = "") -> str | list[str]:
    """Return the value of the first of these settings that is not empty."""
    return next((settings[name] for name in names if settings.get(name)), default)


def get_http_port(settings: Settings) -> int:
    """Return the port for clients; of a range, the first."""
    match = re.match(r"[0-9]+", str(settings.get("http.port", "")))
    return int(match.group()) if match else 9200


def get_transport_port(settings: Settings) -> int:
    """Return the port for other nodes; of a range, the first."""
    match = re.match(r"[0-9]+", str(get_first_setting(settings, TRANSPORT_PORTS)))
    return int(match.group()) if match else 9300


def has_default_roles(settings: Settings) -> bool:
    """Return whether a file leaves the roles to the server."""
    return "node.roles" not in settings and not any(f"node.{role}" in settings for role in BASIC_ROLES)


def get_roles(settings: Settings) -> list[str]:
    """Return node.roles. Without it, a node has each basic role that the older settings do not turn off."""
    if "node.roles" in settings:
        return to_list(settings["node.roles"])
    return [role for role in BASIC_ROLES if settings.get(f"node.{role}") != "false"]


def compute_fault_detection_ms(settings: Settings) -> int:
    """Return how long the other nodes need to notice that the master is silent."""
    check = "cluster.fault_detection.leader_check"
    retries = str(settings.get(f"{check}.retry_count", ""))
    check_ms = _get_duration_ms(settings, f"{check}.interval", 1000) + _get_duration_ms(
        settings, f"{check}.timeout", 10000
    )
    return (int(retries) if retries.isdigit() else 3) * check_ms


def compute_keepalive_ms(settings: Settings) -> int:
    """Return how long a connection to a silent machine stays open. Unset values count as in a default Linux."""
    texts = [
        str(get_first_setting(settings, (f"transport.tcp.keep_{name}", f"network.tcp.keep_{name}")))
        for name in ("alive", "idle", "interval", "count")
    ]
    idle, interval, count = (
        int(text) if text.isdecimal() and texts[0] != "false" else default
        for text, default in zip(texts[1:], (7200, 75, 9))
    )
    return 1000 * (idle + interval * count)


def compute_longest_election_ms(settings: Settings) -> int:
    """Return how long the cluster can be without a master after that node has frozen."""
    # Checks have to fail, an election takes 5 s, and the new master waits for the dead one; 2 s of that overlap.
    return (
        compute_fault_detection_ms(settings)
        + 5000
        + max(0, _get_duration_ms(settings, "cluster.publish.timeout", 30000) - 2000)
    )


def compute_full_disk_ms(settings: Settings) -> int:
    """Return how long a full disk can block writes: until its node leaves, and the master looks at the disks again."""
    return _get_duration_ms(settings, "monitor.fs.health.refresh_interval", 120000) + _get_duration_ms(
        settings, "cluster.info.update.interval", 30000
    )


def _get_duration_ms(settings: Settings, name: str, default: int) -> int:
    """Return a time setting such as ``30s`` in milliseconds, or the default."""
    match = re.fullmatch(r"([0-9]+)(ms|s|m)", str(settings.get(name, "")))
    return int(match.group(1)) * _MILLISECONDS[match.group(2)] if match else default


def isolate_settings(settings: Settings) -> Settings:
    """Return the settings for a test node beside the real one: no peers, free ports, data below its own logs."""
    ports = ("http.", "transport.", "readiness.", "remote_cluster.")
    dropped = ("shared_cache.size", "discovery.seed_providers")
    isolated = {name: value for name, value in settings.items() if not name.endswith(dropped)}
    isolated.update({name: "0" for name in settings if name.startswith(ports) and name.endswith(".port")})
    isolated.update({name: [] for name in SEED_HOSTS if name in settings})
    if "data_frozen" in get_roles(settings):
        # A frozen tier would take most of the disk.
        isolated["node.roles"] = ["data"]
    return {
        **isolated,
        "cluster.name": "steadfast-trial",
        "path.data": f"{to_list(settings['path.logs'])[0]}/data",
        "http.port": "0",
        TRANSPORT_PORTS[TRANSPORT_PORTS[1] in settings]: "0",
        "http.publish_port": "1",
        "transport.publish_port": "1",
        "discovery.initial_state_timeout": "0s",
        "node.portsfile": "true",
    }


def format_settings(settings: Settings) -> str:
    """Return the elasticsearch.yml of the test node. A value in JSON is one in YAML, too."""
    return "".join(f"{name}: {json.dumps(settings[name], ensure_ascii=False)}\n" for name in sorted(settings))


def relocate_jvm_paths(text: str, data_dir: str, log_dir: str) -> str:
    """Return the archive's jvm.options with directories that the node may write to, as in the vendor's packages.

    Its relative paths are below the program, which is read-only, and Java does not start without its log.
    """

    def relocate(line: str) -> str:
        if line.lstrip().startswith("#"):
            return line
        line = re.sub(r"(?<=[=:])logs/", lambda _match: f"{log_dir}/", line)
        return re.sub(r"(?<==)data(?=/|\s*$)", lambda _match: data_dir, line)

    return "".join(relocate(line) for line in text.splitlines(keepends=True))
