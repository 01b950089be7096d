# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step params: checks the variables of one host, as far as that is possible without the other hosts."""

from __future__ import annotations

import base64
import re
from collections.abc import Sequence
from typing import TypedDict

from ....daemon.config.authkeys import parse_authkeys
from ....host.files import FileEntry
from ....node.state_types import Opening
from ....parsing.text import decode_text, show_undecoded
from ....pipeline.errors import ErrorMessage, name_character, raise_errors
from ....pipeline.inventory.members import check_members
from ....pipeline.types import HostInput, Variables, select_keys
from ..types import MARK, Params
from . import syntax

_HOOK_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9_-]*([.](sh|py))?")
_FILE_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]*")
_NOT_IN_FILE_NAME = "[^A-Za-z0-9_.-]"
_ABSOLUTE_PATH = re.compile(r"(/[A-Za-z0-9_.@:+-]+)+/?")
_SERVICE_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9_-]*")
#: They stand in units without quotes.
_PATH_VARIABLES = ("config_dir", "unit_dir", "zipapp_path", "hbctl_path", "metrics_textfile_directory")
#: Variables that do not become a value of ha.cf. All others are checked as such, also one that is added later.
_NOT_IN_HA_CF = (
    "host", "group", "members", "absent_members", "vip_groups", "key", "extra_keys", "ha_cf_extra", "unit_extra",
    "notify_hooks", "notify_files", "firewall_openings",
)  # fmt: skip


class _SecretVariables(TypedDict):
    key: str
    extra_keys: list[dict[str, str]]
    fence_devices: list[dict[str, str]]
    notify_files: list[dict[str, str]]


def parse_params(host_input: HostInput) -> Params:
    """Return the checked variables. Raises ValidationError with all errors."""
    variables = host_input.variables
    raise_errors(
        [
            *check_members("heartbeat", host_input),
            *_check_files(variables),
            *_check_installation(variables),
            *_check_hooks(variables["notify_hooks"], variables["notify_files"]),
        ]
    )
    config_dir = variables["config_dir"].rstrip("/")
    keep_config = bool(variables["keep_config"] or variables["migration"])
    present = show_undecoded(
        decode_text(host_input.read_node_file(f"{config_dir}/{'ha.cf' if keep_config else 'authkeys'}"))
    )
    present_authkeys = "" if keep_config else present
    opens_ports = variables.get("node_manage_firewall") or variables.get("opens_ports_for_first_start")
    derived = {
        "config_dir": config_dir,
        "node_name": variables["node_name"].lower(),
        "cluster_address": str(variables.get("node_cluster_address") or "").partition("/")[0],
        "vips": [address["ip"] for group in variables["vip_groups"] for address in group["addresses"]],
        "services": [
            str(service.get("name") if isinstance(service, dict) else service).partition("::")[0]
            for group in variables["vip_groups"]
            for service in group["services"]
        ],
        "open_ports": _list_open_ports(variables["firewall_openings"]) if opens_ports else None,
        "present_key": find_signing_secret(present_authkeys),
        "present_authkeys": present_authkeys,
        "secrets": _list_secrets(select_keys(_SecretVariables, variables)),
        "present_ha_cf": present if keep_config else "",
        "has_foreign_authkeys": bool(present_authkeys) and MARK not in present_authkeys,
        "keep_config": keep_config,
        "hooks": [_build_hook(f"{config_dir}/notify.d", hook, host_input) for hook in variables["notify_hooks"]],
        "hook_files": [
            {"path": [f"{config_dir}/notify/{file['name']}"], "content": file["content"], "mode": "0600"}
            for file in variables["notify_files"]
        ],
    }
    return select_keys(Params, {**variables, **derived})


def find_signing_secret(authkeys: str) -> str:
    """Return the secret of the key that an authkeys file signs with; '' if it has none."""
    keyring = parse_authkeys(authkeys).keyring
    return keyring.signing_key().secret.decode(errors="replace") if keyring else ""


def _check_files(variables: Variables) -> list[str]:
    """Check the variables that the three files of the daemon are made from."""
    errors = [
        error
        for name, value in variables.items()
        if name not in _NOT_IN_HA_CF and not name.endswith("_template") and not name.startswith("node_cluster")
        for error in syntax.check_directive_value(f"heartbeat_{name}", value)
    ]
    for name in variables["directives"]:
        errors += syntax.check_word("heartbeat_directives, the name of a directive", name)
    for name in variables["env"]:
        errors += syntax.check_word("heartbeat_env, the name of a variable", name, "=")
    errors += syntax.check_vip_groups(variables["vip_groups"])
    errors += syntax.check_keys(variables["key_id"], variables["key"], variables["extra_keys"])
    errors += [
        ErrorMessage(
            f"heartbeat_fence_devices entry {number}: needs either file, or parameters (and perhaps node)", "conflict"
        )
        for number, device in enumerate(variables["fence_devices"], 1)
        if ("file" in device) == ("parameters" in device) or ("file" in device and "node" in device)
    ]
    serial_links = {number: link for number, link in enumerate(variables["links"], 1) if link["type"] == "serial"}
    errors += [
        ErrorMessage(f"heartbeat_links entry {number}: a serial link needs device, for example /dev/ttyS0", "missing")
        for number, link in serial_links.items()
        if not link.get("device")
    ]
    speeds = sorted({str(link["baud"]) for link in serial_links.values()})
    if len(speeds) > 1:
        errors.append(
            ErrorMessage(
                f"heartbeat_links: serial links have baud {' and '.join(speeds)}. Give all the same", "conflict"
            )
        )
    if variables["keep_config"] and variables["replace_config"]:
        errors.append(
            ErrorMessage(
                "heartbeat_keep_config and heartbeat_replace_config are both true. Remove one of them", "conflict"
            )
        )
    return errors


def _check_installation(variables: Variables) -> list[str]:
    errors: list[str] = [
        ErrorMessage(
            f"heartbeat_{name}: has to be an absolute path without blanks, not {variables[name]!r}"
            + name_character("[^A-Za-z0-9_.@:+/-]", variables[name]),
            "wrong-format",
        )
        for name in _PATH_VARIABLES
        if not _ABSOLUTE_PATH.fullmatch(variables[name]) and (variables[name] or name != "metrics_textfile_directory")
    ]
    if variables["metrics_interval"] < 1:
        errors.append(ErrorMessage("heartbeat_metrics_interval: has to be at least 1", "out-of-range"))
    name = variables["service_name"]
    if not _SERVICE_NAME.fullmatch(name):
        errors.append(
            ErrorMessage(
                f"heartbeat_service_name: invalid name {name!r}. Write it without '.service', for example heartbeat",
                "wrong-format",
            )
        )
    elif name != "heartbeat" and (variables["migration"] or variables["classic_tools"] != "absent"):
        errors.append(
            ErrorMessage(
                "heartbeat_service_name: the migration and the tools of Linux-HA need the name heartbeat. Remove the "
                "variable, or set heartbeat_classic_tools=absent and do not migrate",
                "conflict",
            )
        )
    return errors


def _check_hooks(hooks: Sequence[dict[str, str]], files: Sequence[dict[str, str]]) -> list[str]:
    errors: list[str] = []
    for hook in hooks:
        variable = f"heartbeat_notify_hooks {hook['name']}"
        if not _HOOK_NAME.fullmatch(hook["name"]):
            errors.append(
                ErrorMessage(
                    f"{variable}: a name may have only letters, digits, '-' and '_', and may end in .sh or .py"
                    + name_character(_NOT_IN_FILE_NAME, hook["name"]),
                    "wrong-format",
                )
            )
        if hook["state"] != "absent" and ("src" in hook) == ("content" in hook):
            errors.append(ErrorMessage(f"{variable}: needs either src or content", "conflict"))
    return errors + [
        ErrorMessage(
            f"heartbeat_notify_files {file['name']}: has to be the name of a file, without a directory"
            + name_character(_NOT_IN_FILE_NAME, file["name"]),
            "wrong-format",
        )
        for file in files
        if not _FILE_NAME.fullmatch(file["name"])
    ]


def _build_hook(directory: str, hook: dict[str, str], host_input: HostInput) -> FileEntry:
    path = [f"{directory}/{hook['name']}"]
    if hook["state"] == "absent":
        return {"path": path, "state": "absent"}
    if "content" in hook:
        return {"path": path, "content": hook["content"], "mode": "0755"}
    program = base64.b64encode(host_input.read_local_file(hook["src"])).decode()
    return {"path": path, "content": program, "is_base64": True, "mode": "0755"}


def _list_open_ports(openings: Sequence[Opening]) -> list[str]:
    ports = [opening["port"] for opening in openings if opening.get("protocol") == "udp"]
    return [str(port) for entry in ports for port in (entry if isinstance(entry, list) else [entry])]


def _list_secrets(variables: _SecretVariables) -> list[str]:
    return [
        variables["key"],
        *(key["secret"] for key in variables["extra_keys"]),
        *(device.get("parameters", "") for device in variables["fence_devices"]),
        *(file["content"] for file in variables["notify_files"]),
    ]
