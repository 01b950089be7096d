# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables of the role redis_cluster that are not about one running instance, each with a change and its result.

tests/integration/redis_cluster/test_changes.py changes the others on a real server, and checks that none is left out.
"""

from __future__ import annotations

THREE_PORTS = [{"port": 7000}, {"port": 7001}, {"port": 7002}]
MOVE = {"accept": ["data-move"]}
#: variable, the change of a cluster of six instances, and a pattern for the plan ("step: effect") or the refusal
TOPOLOGY = [
    ("group", {"group": "other"}, "refused.*other"),
    ("members", {"members": ["n1", "n2"]}, "refused.*n3"),
    ("absent_members", {"absent_members": ["n3"]}, "refused.*n3"),
    ("instances", {"instances": THREE_PORTS}, "refused.*move .*data-move"),
    ("instances", {"instances": THREE_PORTS, **MOVE}, "make .*: reads from it fail.*move .*: redirects"),
    ("leaving", {"leaving": ["n1:7001"]}, "refused.*needs at least 3"),
    ("failed_nodes", {"failed_nodes": ["192.0.2.1:7001"]}, "refused.*declared as a node and as leaving"),
    ("replicas", {"replicas": 0, **MOVE}, "reset .*: it stops serving reads.*move .*: redirects"),
    ("masters", {"masters": 4}, "refused.*need 8 instances"),
    ("machine", {"machine": "rack"}, "refused.*cannot be kept on different machines"),
    ("anti_affinity", {"machine": "rack", "anti_affinity": "preferred"}, "^warning: .*they fail together"),
    ("cluster_network_enabled", {"cluster_network_enabled": True}, "refused.*redis_cluster_address must be an IP"),
]
SOURCE = {"url": "https://example.org/redis.tgz", "checksum": f"sha256:{'0' * 64}", "version": "8.0.2"}
#: variable, the change, and a part of the new package name or program path. Another program needs a rolling restart.
INSTALLATION = [
    ("packages", {"packages": ["my-redis"]}, "my-redis"),
    ("version", {"version": "5:8.0.2-3"}, "redis-server=5:8.0.2-3"),
    ("source", {"source": SOURCE}, "/opt/redis-8.0.2/bin"),
    ("source_prefix", {"source": SOURCE, "source_prefix": "/srv"}, "/srv/redis-8.0.2/bin"),
    ("build_packages", {"source": SOURCE, "build_packages": ["my-compiler"]}, "my-compiler"),
]
#: variable, its new value. These change a support file and no file of an instance, so clients notice nothing.
SUPPORT_FILES = [
    ("failback_enabled", False),
    ("transparent_hugepages", "never"),
    ("tmpfiles_path", "/etc/tmpfiles.d/other.conf"),
    ("tmpfiles_template", "{tmp_path}/other.j2"),
]
#: variable, its new value, a pattern for the effect. Before, clients came from 198.51.100.0/24.
FIREWALL = [
    ("client_sources", ["198.51.100.0/25"], "new connections from 198.51.100.0/24 are dropped"),
    ("client_sources", ["198.51.0.0/16"], "^nothing$"),
    (
        "firewall_openings",
        [{"name": "redis clients", "protocol": "tcp", "port": [7000, 7001], "from": ["n1"]}],
        "198.51.100.0/24 are dropped",
    ),
]
#: variable, its new value. The role node applies these without a restart. No file of this role changes.
KERNEL = [("sysctl", {"net.core.somaxconn": 8192}), ("manage_selinux", False)]
#: variable -> why a change of it alone changes nothing on a node
WITHOUT_EFFECT = {
    "allowed_repairs": "consent for steps that the plan names",
    "replace_config": "consent for steps that the plan names",
    "move_batch": "the pace of a move that another variable asks for",
    "move_pause": "the pace of a move that another variable asks for",
    "settle_timeout": "how long the run waits",
}
