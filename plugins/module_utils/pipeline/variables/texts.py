# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The characters that each text cannot have, because a file on its way has no escape for them.

What a file can escape is not refused: see ``pipeline/render/quoting.py``.
"""

from __future__ import annotations

import functools
import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from ..errors import CONTROL_CHARACTER, ErrorMessage, describe_character
from .paths import matches


class _Limit(NamedTuple):
    #: finds what the text cannot have; as the group "character", if it needs what stands around it
    forbidden: str
    #: follows "contains X, which"
    reason: str
    #: the paths of the values, see ``matches``
    paths: str
    exceptions: str = ""


#: The text of these is copied into a file in the syntax of that file, or is encoded.
_VERBATIM = "**extra mod_jk_properties keepalived_*.health_checks.* keepalived_*.cloud_address.*"
_NODE_PATHS = """
    heartbeat_python
    keepalived_*_dir keepalived_*_path keepalived_binary
    pacemaker_*_dir pacemaker_environment_file
    redis_cluster_*_dir redis_cluster_*_path redis_cluster_binary redis_cluster_source_prefix
    redis_cluster_source.version elasticsearch_java_home elasticsearch_version
    tomcat_*_dir tomcat_home tomcat_instances.home tomcat_record_file
    mod_jk_build_dir mod_jk_secret_file mod_jk_layout.*
"""
#: These may begin with a variable of Debian's Apache.
_APACHE_PATHS = "mod_jk_layout.shm_file mod_jk_layout.log_dir"
_PLAIN_NAMES = """
    pacemaker_absent pacemaker_resources.name pacemaker_fence_devices.name pacemaker_web_servers.name
    pacemaker_groups.name pacemaker_clones.name pacemaker_*ocations.name pacemaker_orders.name pacemaker_tags.name
    pacemaker_alerts.name pacemaker_alerts.recipients.name pacemaker_acl_roles.name redis_cluster_service_name
    tomcat_instances.name mod_jk_balancer mod_jk_status_worker mod_jk_workers.name mod_jk_sites.name
    mod_jk_layout.site_prefix
"""
_NAMES = """
    *_service_name *_service_user *_service_group heartbeat_user heartbeat_client_group heartbeat_respawns.user
    pacemaker_resources.vip.device pacemaker_web_servers.device keepalived_*.*addresses.device
    keepalived_instances.interface node_package_names.*
    keepalived_*.health_checks.user keepalived_scripts.service pacemaker_user pacemaker_user_group
    pacemaker_services.* tomcat_user redis_cluster_maxmemory_policy mod_jk_modules mod_jk_sites.file_name
"""
_HEARTBEAT_WORDS = """
    heartbeat_node_name heartbeat_ping_groups.name heartbeat_links.group heartbeat_logfile heartbeat_debugfile
    heartbeat_keepalive heartbeat_*time heartbeat_initdead heartbeat_deadping heartbeat_monitor_interval
    heartbeat_debug heartbeat_log_badpack heartbeat_rtprio heartbeat_*compression* heartbeat_max_rexmit_delay
    heartbeat_hopfudge heartbeat_env.* heartbeat_logfacility heartbeat_fence_devices.type heartbeat_fence_devices.file
    heartbeat_fence_devices.node
"""
_COROSYNC = """
    pacemaker_cluster_name pacemaker_node_name pacemaker_addresses pacemaker_totem.* pacemaker_quorum.*
    pacemaker_qdevice.* pacemaker_corosync_logging.*
"""
_ENVIRONMENT_FILES = "pacemaker_environment.* pacemaker_sbd_options.*"
_APACHE_QUOTED = """
    mod_jk_log_file mod_jk_sites.server_name mod_jk_sites.server_aliases
    mod_jk_sites.document_root mod_jk_sites.tls.*_file
"""
_APACHE_WORDS = "mod_jk_status.path mod_jk_status.allow mod_jk_options mod_jk_sites.*mounts* mod_jk_uri_map*"
_WORKERS = """
    tomcat_ajp_secret tomcat_instances.route mod_jk_secret mod_jk_*_options.*
    mod_jk_worker_overrides.* mod_jk_workers.*
"""
_SINGLE_LINES = f"""
    {_COROSYNC} {_ENVIRONMENT_FILES} {_WORKERS} *_sysctl.* keepalived_* pacemaker_hacluster_password
    redis_cluster_instances.* redis_cluster_config.* redis_cluster_users.* redis_cluster_password redis_cluster_bind
    redis_cluster_save_points redis_cluster_*memory* redis_cluster_tls_*_file elasticsearch_zone
    elasticsearch_*address elasticsearch_bind elasticsearch_*_tls.*_file elasticsearch_repository_url
    tomcat_java_options tomcat_instances.* tomcat_environment.* tomcat_farm.* mod_jk_request_log_format
    mod_jk_status.* {_APACHE_QUOTED} {_APACHE_WORDS}
"""
_NOT_IN_PATH = r"[^\w./+@,=:~-]"
_PATH_REASON = "units and commands would not take as a part of the path. Use letters, digits and . _ - + @"

#: The first limit that a text exceeds gives its error.
_LIMITS = (
    _Limit(r"[\x00\ud800-\udfff]", "no program can read. Remove it", "*"),
    _Limit("\t", "a password of Redis cannot have. Remove it", "redis_cluster_password redis_cluster_users.passwords"),
    _Limit(
        CONTROL_CHARACTER,
        "cannot stand in a line of a file. Write the value on one line, and without control characters",
        _SINGLE_LINES,
        f"{_VERBATIM} mod_jk_sites.server_aliases",
    ),
    _Limit(
        r"[\x01-\x08\x0b\x0c\x0e-\x1f\x85\u2028\u2029\ufffe\uffff]",
        "cannot stand in this XML file. Remove it",
        "tomcat_* pacemaker_*",
        "*_extra *_firewall_openings.* pacemaker_secrets.*",
    ),
    _Limit(r"[\x7f-\x9f\u2028\u2029]", "YAML cannot hold. Remove it", "elasticsearch_config.*"),
    _Limit(r"[\t\n\r](?!\Z)", "XML would turn into a blank. Remove it", "tomcat_replication_filter"),
    _Limit(rf"(?!\n){CONTROL_CHARACTER}", "cannot be a part of a name. Remove it", "mod_jk_sites.server_aliases"),
    _Limit(_NOT_IN_PATH, _PATH_REASON, _NODE_PATHS, _APACHE_PATHS),
    _Limit(
        rf"(?:\$\{{APACHE_\w+\}}|^(?!\$\{{APACHE_\w+\}})).*?(?P<character>{_NOT_IN_PATH})", _PATH_REASON, _APACHE_PATHS
    ),
    _Limit(
        r"[^\w./:@+=#-]",
        "cannot be a part of the path of this device. Use another link to it",
        "heartbeat_watchdog heartbeat_links.device pacemaker_sbd_devices pacemaker_sbd_watchdog",
    ),
    # Only an absolute path stands in the unit. Another may have a property of Tomcat.
    _Limit(f"^/.*?(?P<character>{_NOT_IN_PATH})", _PATH_REASON, "tomcat_farm.*Dir"),
    # A unit names only the directory of these.
    _Limit(f"{_NOT_IN_PATH}(?=.*/)", _PATH_REASON, "heartbeat_logfile heartbeat_debugfile keepalived_maintenance_file"),
    _Limit(
        ":",
        "would split the path. Use another directory",
        "tomcat_home tomcat_instances.home tomcat_base_dir tomcat_install_dir redis_cluster_runtime_dir",
    ),
    _Limit(
        r"\$(?=[A-Za-z_{])",
        "Ansible would take for a variable. Use another directory",
        "ha_backup elasticsearch_ca_dir drill_probes.*_file",
    ),
    _Limit("[^A-Za-z0-9_.-]", "cannot be a part of this name. Use letters, digits and . _ -", _PLAIN_NAMES),
    _Limit(r"[^\w.@:+-]", "cannot be a part of this name. Use letters, digits and . _ -", _NAMES),
    _Limit(
        r"[^\w.@ -]",
        "cannot be a part of this name. Write a user, or a user and a group",
        "keepalived_script_user keepalived_scripts.user",
    ),
    _Limit(
        r"[^\w.@:\\-]",
        "cannot be a part of the name of a unit or an agent. Remove it",
        "pacemaker_*.unit pacemaker_*.service.unit pacemaker_*.agent",
    ),
    _Limit(r"[\s,]", "would end the word in ha.cf. Remove it", _HEARTBEAT_WORDS),
    _Limit(
        ",",
        "would split the path. Use another directory",
        "elasticsearch_prefix elasticsearch_log_dir elasticsearch_work_dir",
    ),
    _Limit(r"\$\{?_(?=[A-Z])", "keepalived would replace. Choose another value", "keepalived_*", _VERBATIM),
    _Limit(
        r"^(?:[^']|'[^']*')*(?P<character>')[^']*$",
        "keepalived would take for the start of a quotation. Close it, or put the command into a script",
        "keepalived_scripts.command keepalived_scripts.check keepalived_*.notify.* keepalived_notify_fifo.script",
    ),
    _Limit(r"\{|:$", "corosync.conf cannot hold there. Remove it, or put the command into a script", _COROSYNC),
    _Limit(r"[^\w.@:+-]", "cannot be a part of the name of a node. Remove it", "pacemaker_node_name"),
    _Limit(
        r"""["'\\]""", "redis.conf would take for quoting. Remove it", "redis_cluster_bind redis_cluster_save_points"
    ),
    _Limit(
        r"\$\{",
        "Elasticsearch would replace. Write the value itself",
        "elasticsearch_zone elasticsearch_*_tls.*_file elasticsearch_*address elasticsearch_bind",
    ),
    _Limit(r"""[\s"'#]""", "would end the URL. Write it in the form %20", "elasticsearch_repository_url"),
    _Limit(
        r"#|\t|\$\(|^\s|\s$",
        "mod_jk would drop or replace in workers.properties. Choose another value",
        _WORKERS,
    ),
    _Limit(r"\$\{|[^ -~]", "Tomcat and mod_jk read differently. Choose another secret", "*_ajp_secret mod_jk_secret"),
    # A whole value "${name}" is the usual way to keep a password out of the file.
    _Limit(
        r"(?s)(?!^\$\{[^{}]+\}$)\$\{(?=.*\})",
        "Tomcat would replace. Choose another password, or set a property with -D, and write only ${its.name}",
        "tomcat_**password tomcat_**Password tomcat_**secret tomcat_**Secret tomcat_**Pass",
        "tomcat_environment.* tomcat_instances.*",
    ),
    _Limit(r'["\\]', "Apache would take for quoting. Remove it", _APACHE_QUOTED),
    _Limit(r'"|\\(?=\\|$)', "Apache would take for quoting. Remove it", "mod_jk_request_log_format"),
    _Limit(r"""["'\\]""", "Apache would take for quoting. Remove it", _APACHE_WORDS),
    _Limit("#", "would begin a comment for mod_jk. Remove it", "mod_jk_sites.*mounts* mod_jk_uri_map*"),
    _Limit(r"[^\w.@+/ -]", _PATH_REASON, "tomcat_writable_dirs"),
    _Limit(
        r"[^A-Za-z0-9_.:*%\[\]/-]",
        "cannot be a part of an address. Remove it",
        "tomcat_*address mod_jk_sites.address mod_jk_status.address",
    ),
    _Limit(
        r"[^A-Za-z0-9_.:\[\]-]|(?<!^)\[|\](?!$)",
        "cannot be a part of the name of a host. Remove it",
        "mod_jk_workers.host mod_jk_worker_overrides.*.host",
    ),
    _Limit(
        r"[^A-Za-z0-9_.#-]", "cannot be a part of the name of an application. Remove it", "tomcat_applications.name"
    ),
    _Limit(r"[\s=]", "would end the path for mod_jk. Remove it", "mod_jk_**.path", "mod_jk_verify_pages.path"),
    # Debian's own files use variables such as ${APACHE_LOG_DIR}.
    _Limit(
        r"\$\{(?!APACHE_\w+\})",
        "Apache would replace. Write the value itself",
        f"{_APACHE_QUOTED} {_APACHE_WORDS} mod_jk_request_log_format",
    ),
)


def check_texts(variable: str, value: object) -> list[str]:
    """Return an error for each text in a converted value that would not arrive as it is. No message shows the text."""
    return [ErrorMessage(text, "bad-character") for text in _check_value(variable, variable, value)]


def _check_value(path: str, place: str, value: object) -> Iterator[str]:
    """``place`` is ``path`` with the positions in lists."""
    if isinstance(value, Mapping):
        for key, entry in value.items():
            if match := re.search(CONTROL_CHARACTER, key) or _find_in_name(path, key):
                yield f"{place}: a key contains {describe_character(match[0])}, which cannot be in a name. Remove it"
            else:
                yield from _check_value(f"{path}.{key}", f"{place}.{key}", entry)
    elif isinstance(value, list):
        for index, entry in enumerate(value):
            yield from _check_value(path, f"{place}[{index}]", entry)
    elif isinstance(value, str):
        for limit in _list_limits(path):
            if match := re.search(limit.forbidden, value):
                yield f"{place}: contains {describe_character(match[match.lastgroup or 0])}, which {limit.reason}"
                return


@functools.cache
def _list_limits(path: str) -> list[_Limit]:
    return [limit for limit in _LIMITS if matches(path, limit.paths) and not matches(path, limit.exceptions)]


def _find_in_name(path: str, key: str) -> re.Match[str] | None:
    """Return the first character of a key that its file would not take as a part of the name."""
    if matches(path, "pacemaker_environment pacemaker_sbd_options drill_power_environment"):
        return re.search(r"\W", key, re.ASCII)
    if matches(
        path, "elasticsearch_config pacemaker_qdevice.heuristics tomcat_*_options tomcat_*.options tomcat_*.resources"
    ):
        return re.search(r"[^\w.*/-]" if path == "elasticsearch_config" else r"[^\w.-]", key)
    return None
