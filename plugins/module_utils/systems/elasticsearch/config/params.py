# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step params: checks the variables of one host."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Sequence
from typing import Any, Optional, TypedDict

from ....node.state_types import Opening
from ....pipeline.errors import ErrorMessage, check_single_line, check_unique, name_character, raise_errors, suggest
from ....pipeline.inventory.members import check_members
from ....pipeline.types import HostInput, Variables, select_keys
from ..types import Params, ServiceOptions, TlsOptions
from . import heap
from .declared import check_users, list_objects
from .generated import FIRST_USER
from .schema import WIPE, check_extra_settings, check_roles, parse_version, to_list
from .service import PACKAGE_CONFIG, Service
from .settings import SECURITY

_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]*")
_CHECKSUM = re.compile(r"(md5|sha1|sha224|sha256|sha384|sha512):[0-9a-f]+")
#: whole numbers, with the smallest that the server takes
_MINIMUMS = {"fault_interval_ms": 100, "fault_timeout_ms": 1, "fault_retries": 1, "publish_timeout_ms": 1}
_NEED_SECURITY = ("transport_tls", "http_tls", "ca_dir", "certificate_names", "security_roles", "users")
_PORTS = ("http_port", "transport_port")
_LISTS = "absent_members leaving node_roles data_dir repository_paths certificate_names java_packages".split()
_TEXTS = "cluster_name node_name zone address transport_address heap wipe_data password former_password".split()
_DIRECTORIES = ("config_dir", "log_dir", "prefix", "unit_dir", "work_dir", "runtime_dir")
#: The server replaces ${NAME} and ${NAME:default}, and has no escape. A name with a dot is that of another setting.
_PLACEHOLDER = re.compile(r"\$\{(?!(?:HOSTNAME|ES_\w+|\w+\.[\w.-]+|[\w.]+:[^}]*)\})(\w*)")
#: lines of a unit that would overrule a variable
_IN_UNIT = {
    "-Xm[sx]|HeapSize|RAMPercentage": "heap",
    "ES_PATH_CONF": "config_dir",
    "ES_JAVA_HOME": "java_home",
    r"(?m)^\s*User=": "service_user",
    r"(?m)^\s*Group=": "service_group",
    "LimitNOFILE": "limit_nofile",
    "LimitNPROC": "limit_nproc",
}


class _SourceVariables(TypedDict):
    install: str
    home: str
    source: dict[str, str]
    plugins: list[dict[str, str]]
    repository_key_fingerprint: str


def parse_params(host_input: HostInput) -> Params:
    """Return the checked variables of one host. Raises ValidationError."""
    variables = _normalize_variables(host_input.variables)
    errors = check_members("elasticsearch", host_input) + _check_values(variables) + _check_paths(variables)
    errors += _check_service(select_keys(ServiceOptions, variables))
    errors += [error for key in _LISTS for error in check_unique(f"elasticsearch_{key}", variables[key])]
    errors += check_single_line("elasticsearch_jvm_options", variables["jvm_options"]) + _check_placeholders(variables)
    errors += (
        _check_sources(select_keys(_SourceVariables, variables))
        + check_extra_settings(variables["config"])
        + _check_security(variables)
    )
    version = parse_version(variables["version"] or "9.0.0")
    errors += [
        ErrorMessage(f"elasticsearch_node_roles: {error}", error.code)
        for error in check_roles(variables["node_roles"], version)
    ]
    errors += _check_blanks(variables["jvm_options"]) if version < (8,) else []
    raise_errors(errors)
    size, options = heap.split_heap(variables["heap"], variables["jvm_options"])
    open_ports = _list_open_ports(variables["firewall_openings"]) if variables.get("node_manage_firewall") else None
    node_roles = None if host_input.variables["node_roles"] is None else variables["node_roles"]
    derived = {
        "objects": list_objects(variables),
        "open_ports": open_ports,
        "node_roles": node_roles,
        "has_transport_tls": bool(variables["transport_tls"]),
        "security_variables": [key for key in _NEED_SECURITY if variables[key]],
    }
    tools = variables["__elasticsearch_distribution"]["tool_packages"][variables["install"]]
    return select_keys(Params, {**variables, **derived, "heap": size, "jvm_options": options, "tool_packages": tools})


def check_directory(path: str, unit_extra: str) -> list[ErrorMessage]:
    """Return an error if the unit cannot use a directory."""
    if not re.fullmatch(r"/[\w.+@/-]+", path):
        character = name_character(r"[^\w.+@/-]", path)
        return [
            ErrorMessage(f"{path!r} must be an absolute path of letters, digits and ._+@-{character}", "wrong-format")
        ]
    if re.match(r"/(home|root|tmp|var/tmp)(/|$)", path) and "Protect" not in unit_extra:
        return [ErrorMessage(f"the hardened unit cannot reach {path}. Use a directory such as /srv", "unsupported")]
    return []


def _list_open_ports(openings: Sequence[Opening]) -> list[str]:
    return [port for opening in openings for port in to_list(opening.get("port"))]


def _to_text(value: object) -> str:
    return "" if value is None else str(value)


def _normalize_variables(raw_variables: Variables) -> Variables:
    """Return the variables with one form for each that the argument spec leaves open."""
    variables: dict[str, Any] = {"version": "", **raw_variables}
    variables.update({key: _to_text(raw_variables[key]) for key in _TEXTS})
    variables.update({key: to_list(raw_variables[key]) for key in (*_LISTS, "bind")})
    variables.update({key: posixpath.normpath(raw_variables[key]) for key in _DIRECTORIES})
    for key in ("data_dir", "repository_paths"):
        variables[key] = [posixpath.normpath(path) for path in to_list(raw_variables[key])]
    if variables["security_enabled"] is None and str(variables["config"].get(SECURITY)).lower() == "false":
        variables["security_enabled"] = False
    options = raw_variables["jvm_options"]
    variables["jvm_options"] = options.split() if isinstance(options, str) else to_list(options)
    variables["plugins"] = [
        entry if isinstance(entry, dict) else {"name": str(entry)} for entry in raw_variables["plugins"]
    ]
    secrets = {
        **_list_tls_secrets("transport", raw_variables["transport_tls"]),
        **_list_tls_secrets("http", raw_variables["http_tls"]),
        **raw_variables["keystore"],
    }
    variables["keystore"] = {name: _to_text(secret) for name, secret in secrets.items()}
    return variables


def _list_tls_secrets(layer: str, tls: TlsOptions) -> dict[str, Optional[str]]:
    """Return the keystore settings for the passwords of PKCS#12 files. An empty one removes an older password."""
    secrets = {}
    prefix = f"xpack.security.{layer}.ssl"
    if tls.get("keystore_file"):
        secrets[f"{prefix}.keystore.secure_password"] = tls.get("keystore_password")
    if tls.get("truststore_file"):
        secrets[f"{prefix}.truststore.secure_password"] = tls.get("truststore_password")
    elif layer == "transport" and tls.get("keystore_file") and not tls.get("ca_file"):
        # The template makes the keystore the truststore, too.
        secrets[f"{prefix}.truststore.secure_password"] = tls.get("keystore_password")
    return secrets


def _check_values(variables: Variables) -> list[str]:
    """Return the errors in names, numbers, ports, leaving members and extra unit lines."""
    names = [
        (key, variables[key]) for key in ("cluster_name", "node_name", "service_name", "service_user", "service_group")
    ]
    names += [("keystore", name) for name in variables["keystore"]]
    names += [("plugins", str(plugin.get("name", ""))) for plugin in variables["plugins"]]
    errors: list[str] = [
        ErrorMessage(
            f"elasticsearch_{key}: invalid name {name!r}{name_character('[^A-Za-z0-9._-]', name)}. "
            "Use letters, digits, '.', '_' and '-'",
            "bad-character",
        )
        for key, name in names
        if not _NAME.fullmatch(name)
    ]
    errors += [
        ErrorMessage(f"elasticsearch_{key} must be at least {minimum}", "out-of-range")
        for key, minimum in _MINIMUMS.items()
        if variables[key] < minimum
    ]
    errors += [
        ErrorMessage(f"elasticsearch_{key} must be between 1 and 65535", "out-of-range")
        for key in _PORTS
        if not 0 < variables[key] < 65536
    ]
    if variables["http_port"] == variables["transport_port"]:
        errors.append(
            ErrorMessage(
                f"elasticsearch_http_port and elasticsearch_transport_port are both {variables['http_port']}. "
                "Change one of them",
                "conflict",
            )
        )
    if variables["wipe_data"] and not WIPE.fullmatch(variables["wipe_data"]):
        errors.append(
            ErrorMessage("elasticsearch_wipe_data must have the form 'lose the data of NODE, ID'", "wrong-format")
        )
    unknown_hosts = [host for host in variables["leaving"] if host not in variables["members"]]
    errors += [
        ErrorMessage(
            f"elasticsearch_leaving: there is no member {suggest(host, variables['members'])}", "unknown-value"
        )
        for host in unknown_hosts
    ]
    if variables["leaving"] and set(variables["members"]) <= {*variables["leaving"], *variables["absent_members"]}:
        errors.append(
            ErrorMessage("elasticsearch_leaving: at least one member that is not absent has to stay", "conflict")
        )
    return errors + [
        ErrorMessage(
            f"elasticsearch_unit_extra: remove {match.group().strip()}, and set elasticsearch_{key}", "conflict"
        )
        for pattern, key in _IN_UNIT.items()
        if (match := re.search(pattern, variables["unit_extra"]))
    ]


def _check_placeholders(variables: Variables) -> list[str]:
    """Return an error for each setting with a ``${`` that names no variable of the unit."""
    if "EnvironmentFile" in variables["unit_extra"] or variables["unit_template"] != "elasticsearch.service.j2":
        return []
    defined = re.findall(r"(\w+)=", variables["unit_extra"])
    return [
        ErrorMessage(
            f"elasticsearch_config.{key}: contains '${{', which Elasticsearch would replace. Write the value itself, "
            "put it into elasticsearch_keystore, or set the variable with Environment= in elasticsearch_unit_extra",
            "bad-character",
        )
        for key, value in variables["config"].items()
        if any(name not in defined for name in _PLACEHOLDER.findall(str(value)))
    ]


def _check_blanks(options: Sequence[str]) -> list[str]:
    """Return an error for each option that the start script of version 7 would tear apart. Two options are fine."""
    return [
        ErrorMessage(
            f"elasticsearch_jvm_options entry {number}: contains a blank, where version 7 would split the option. "
            "Remove it",
            "bad-character",
        )
        for number, option in enumerate(options, 1)
        if re.match(r"[^#]\S*(\s+-\S*)*\s+[^\s-]", option.strip()) and not option.startswith("--")
    ]


def _check_paths(variables: Variables) -> list[str]:
    errors: list[str] = []
    if not variables["data_dir"]:
        errors.append(ErrorMessage("elasticsearch_data_dir is empty. Name at least one directory", "missing"))
    if variables["home"] and variables["install"] != "archive":
        errors.append(ErrorMessage("elasticsearch_home needs elasticsearch_install=archive", "conflict"))
    # Root copies files from there, and empties its subdirectories.
    work_dir = f"{variables['work_dir']}/"
    errors += [
        ErrorMessage(
            f"elasticsearch_work_dir overlaps with {path} (elasticsearch_{key}). Give the role a directory of its own",
            "conflict",
        )
        for key in ("data_dir", "log_dir", "config_dir", "repository_paths")
        for path in to_list(variables[key])
        if work_dir.startswith(f"{path}/") or path.startswith(work_dir)
    ]
    return errors + [
        ErrorMessage(f"elasticsearch_{key}: {error}", error.code)
        for key in ("data_dir", "home", *_DIRECTORIES, "repository_paths")
        for path in to_list(variables[key])
        for error in check_directory(path, variables["unit_extra"])
    ]


def check_installation(params: Params) -> list[str]:
    """Return the errors that concern only a run that installs. Verify and the verbs take any cluster."""
    errors: list[str] = [
        ErrorMessage(
            f"elasticsearch_{key}: the vendor's packages give their files to '{default}' at each upgrade. "
            f"Remove this variable, or set elasticsearch_install=archive",
            "unsupported",
        )
        for key, default in (("service_user", Service.service_user), ("service_group", Service.service_group))
        if params.get(key) != default and params["install"] != "archive"
    ]
    if params["install"] != "archive" and params["config_dir"] != PACKAGE_CONFIG:
        errors.append(
            ErrorMessage(
                f"elasticsearch_config_dir: the start script of the vendor's packages reads {PACKAGE_CONFIG}, not "
                f"{params['config_dir']}. Remove this variable, or set elasticsearch_install=archive",
                "unsupported",
            )
        )
    if not params["version"]:
        errors.append(
            ErrorMessage(
                "elasticsearch_version: is required. Set it to the version that the nodes shall run, such as 9.5.3",
                "missing",
            )
        )
    return errors


def _check_service(service: ServiceOptions) -> list[str]:
    errors: list[str] = []
    if service["service_user"] == "root":
        errors.append(
            ErrorMessage(
                "elasticsearch_service_user: Elasticsearch does not run as root. Name another user", "unsupported"
            )
        )
    if service["service_name"].endswith(".service"):
        errors.append(ErrorMessage("elasticsearch_service_name: remove '.service' from the name", "wrong-format"))
    if not re.search(r"/systemd/system$", service["unit_dir"]):
        errors.append(
            ErrorMessage(
                "elasticsearch_unit_dir: systemd does not read units there. Use, for example, /etc/systemd/system",
                "wrong-format",
            )
        )
    if not re.match(r"/run(/|$)", service["runtime_dir"]):
        errors.append(
            ErrorMessage(
                "elasticsearch_runtime_dir must be /run or below it: its files must not survive a reboot",
                "wrong-format",
            )
        )
    return errors


def _check_sources(variables: _SourceVariables) -> list[str]:
    """Return the errors in the url, file and checksum of the program and of each plugin."""
    errors = check_unique("elasticsearch_plugins", [plugin.get("name") for plugin in variables["plugins"]])
    sources = {f"plugins {item.get('name')}": item for item in variables["plugins"] if set(item) != {"name"}}
    sources.update({} if variables["install"] == "repository" or variables["home"] else {"source": variables["source"]})
    if not re.fullmatch(r"[0-9A-Fa-f]{40}", variables["repository_key_fingerprint"]):
        errors.append(
            ErrorMessage(
                "elasticsearch_repository_key_fingerprint must have 40 hexadecimal digits, without blanks",
                "wrong-format",
            )
        )
    keys = ("name", "url", "file", "checksum")
    for where, source in sources.items():
        unknown_keys = [] if where == "source" else [key for key in source if key not in keys]
        errors += [
            ErrorMessage(f"elasticsearch_{where}: unknown key {suggest(key, keys)}", "unknown-key")
            for key in unknown_keys
        ]
        if ("url" in source) == ("file" in source) or not (source.get("url") or source.get("file")):
            errors.append(ErrorMessage(f"elasticsearch_{where} needs either url or file", "missing"))
        if not _CHECKSUM.fullmatch(_to_text(source.get("checksum"))):
            errors.append(
                ErrorMessage(
                    f"elasticsearch_{where} needs a checksum such as sha512:… with hexadecimal digits", "wrong-format"
                )
            )
    return errors


def _check_tls_keys(variable: str, tls: TlsOptions) -> list[str]:
    """Return the errors in the combination of PEM files, PKCS#12 files and passwords."""
    keys = {key for key, value in tls.items() if value}
    errors: list[str] = []
    if keys & {"cert_file", "key_file", "keystore_file"} not in ({"cert_file", "key_file"}, {"keystore_file"}):
        errors.append(
            ErrorMessage(f"{variable} needs cert_file and key_file (PEM), or only keystore_file (PKCS#12)", "missing")
        )
    if {"ca_file", "truststore_file"} <= keys:
        errors.append(ErrorMessage(f"{variable} has ca_file and truststore_file. Remove one of them", "conflict"))
    return errors + [
        ErrorMessage(
            f"{variable} has {store}_password, but no {store}_file. Add the file, or remove the password", "missing"
        )
        for store in ("keystore", "truststore")
        if f"{store}_password" in keys and f"{store}_file" not in keys
    ]


def _check_security(variables: Variables) -> list[str]:
    errors: list[str] = []
    directory = variables["config_dir"]
    is_enabled = variables["security_enabled"]
    for key in ("transport_tls", "http_tls"):
        errors += _check_tls_keys(f"elasticsearch_{key}", variables[key]) if variables[key] else []
        errors += [
            ErrorMessage(
                f"elasticsearch_{key}: {option} is {path}, has to be in {directory}: the server reads it nowhere else",
                "wrong-format",
            )
            for option, path in variables[key].items()
            if option.endswith("_file") and path and not posixpath.normpath(path).startswith(f"{directory}/")
        ]
    if variables["certificate_names"] and variables["transport_tls"] and not variables["ca_dir"]:
        errors.append(ErrorMessage("elasticsearch_certificate_names needs elasticsearch_ca_dir", "conflict"))
    if str(variables["config"].get(SECURITY, is_enabled)).lower() != str(is_enabled).lower():
        errors.append(
            ErrorMessage(f"elasticsearch_config: remove {SECURITY}, and set elasticsearch_security_enabled", "conflict")
        )
    if is_enabled is False:
        keys = [key for key in _NEED_SECURITY if variables[key]]
        return errors + [
            ErrorMessage(f"elasticsearch_{key} needs elasticsearch_security_enabled", "conflict") for key in keys
        ]
    if variables["ca_dir"] and not variables["ca_dir"].startswith("/"):
        errors.append(
            ErrorMessage(
                "elasticsearch_ca_dir must be an absolute path, for example below inventory_dir", "wrong-format"
            )
        )
    if is_enabled and not variables["password"] and variables["user"] != FIRST_USER:
        errors.append(
            ErrorMessage(
                f"elasticsearch_password is empty. The role needs it to log in as {variables['user']}", "missing"
            )
        )
    return errors + check_users(variables["users"], variables["user"])
