# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognises the variables of well-known public roles for the same programs."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from .options import Option

_ADVICE = "for a cluster that runs already, the playbook steadfast.ha.adopt writes the variables of this role"
#: system -> a public role -> variables that its users set, and that we do not have
_NAMES = {
    # No role for Linux-HA is well known. These are named after its files.
    "heartbeat": {"another role": "heartbeat_haresources heartbeat_resources heartbeat_authkeys heartbeat_nodes"},
    "pacemaker": {
        "linux-system-roles.ha_cluster": "ha_cluster_hacluster_password ha_cluster_resource_primitives",
        "ondrejhome.ha-cluster-pacemaker": "cluster_user_pass cluster_configure_fence_xvm cluster_fence_config",
    },
    "redis_cluster": {"geerlingguy.redis": "redis_bind_interface redis_requirepass redis_maxmemory redis_extra_config"},
    "elasticsearch": {
        "geerlingguy.elasticsearch": "elasticsearch_network_host elasticsearch_heap_size_max",
        "elastic.elasticsearch": "es_config es_heap_size",
    },
    "tomcat": {"robertdebock.tomcat": "tomcat_xmx tomcat_non_ssl_connector_port tomcat_directory"},
}
#: Whoever sets one of these has read our page, and may run the other role for another purpose.
_OUR_NAMES = (
    "heartbeat_vip_groups heartbeat_haresources_template heartbeat_keep_config pacemaker_fence_devices "
    "pacemaker_without_fencing pacemaker_resources redis_cluster_instances redis_cluster_maxmemory "
    "elasticsearch_cluster_name tomcat_applications"
).split()
_KEEPALIVED_DICTIONARIES = ("keepalived_instances", "keepalived_scripts", "keepalived_sync_groups")
_TOMCAT_KEYS = {"wars", "xms", "xmx", "java_opts", "non_ssl_connector_port", "ssl_connector_port"}


def check_other_shape(name: str, value: object) -> list[str]:
    """Return an error if a variable of ours has the shape that another role gives to the same name."""
    if name in _KEEPALIVED_DICTIONARIES and isinstance(value, dict):
        if value and all(isinstance(entry, dict) for entry in value.values()):
            return [f"{name} is a dictionary, as for evrardjp.keepalived, and this role takes a list: {_ADVICE}"]
    elif name == "tomcat_instances" and isinstance(value, list):
        keys = sorted(_TOMCAT_KEYS & {key for entry in value if isinstance(entry, dict) for key in entry})
        if keys:
            return [f"{name} has keys of robertdebock.tomcat that this role lacks ({', '.join(keys)}): {_ADVICE}"]
    return []


def find_other_variables(system: str, get: Callable[[str], object], options: Mapping[str, Option]) -> list[str]:
    """Return a warning if the variables that ``get`` reads are written for another role, and not for ``options``."""
    if any(get(name) != options[name].get("default") for name in _OUR_NAMES if name in options):
        return []
    for role, names in _NAMES.get(system, {}).items():
        if ignored := [name for name in names.split() if get(name) is not None]:
            return [f"steadfast.ha.{system} does not read the variables of {role} ({', '.join(ignored)}): {_ADVICE}"]
    return []
