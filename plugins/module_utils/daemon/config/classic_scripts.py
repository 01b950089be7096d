# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The scripts that the C package has in ``resource.d``. Each passes its arguments to the OCF agent of the same name.

Without that package the daemon calls the agent itself, with the same parameters. The instance name is the same, too:
some agents keep their state under it, so a resource that the script has started is still found.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple


class Script(NamedTuple):
    """``keys``: the agent's parameters, in the order of the arguments. ``needed``: how many of them must be given.
    ``in_instance``: how many of them are part of the instance name. ``default``: the first one, if none is given."""

    keys: tuple[str, ...]
    needed: int
    in_instance: int
    default: str = ""


SCRIPTS = {
    "AudibleAlarm": Script(("nodelist",), 0, 0),
    "Delay": Script(("startdelay", "stopdelay"), 0, 1),
    "Filesystem": Script(("device", "directory", "fstype", "options"), 2, 1),
    "ICP": Script(("driveid", "device"), 2, 1),
    "IPsrcaddr": Script(("ipaddress",), 1, 0),
    "LVM": Script(("volgrpname",), 1, 0),
    "LinuxSCSI": Script(("scsi",), 1, 1),
    "MailTo": Script(("email", "subject"), 1, 0),
    "Raid1": Script(("raidconf", "raiddev"), 2, 1),
    "SendArp": Script(("ip", "nic"), 2, 1),
    "ServeRAID": Script(("serveraid", "mergegroup"), 2, 1),
    "WAS": Script(("config",), 0, 0),
    "WinPopup": Script(("hostfile",), 0, 0, "hosts"),
    "Xinetd": Script(("service",), 1, 0),
    "apache": Script(("configfile",), 0, 1),
    "db2": Script(("instance",), 1, 1),
    "ids": Script(("informixdir", "informixserver", "onconfig"), 0, 0),
    "portblock": Script(("protocol", "portno", "action"), 3, 3),
}
#: What to do when a well-known script is missing.
REMEDIES = {
    **dict.fromkeys(SCRIPTS, "install the package resource-agents"),
    **dict.fromkeys(("drbddisk", "drbdupper"), "install the package drbd-utils"),
    "ldirectord": "install the package ldirectord",
    "OCF": "write ocf:heartbeat:AGENT::NAME=VALUE instead",
}


def build_ocf_parameters(name: str, arguments: Sequence[str]) -> dict[str, str]:
    """Return the agent's parameters for the arguments in haresources."""
    values = _normalize_arguments(name, arguments)
    is_port = name == "WAS" and "".join(values).isdigit()
    return dict(zip(("port",) if is_port else SCRIPTS[name].keys, values))


def build_instance_name(name: str, arguments: Sequence[str]) -> str:
    """Return the value of ``OCF_RESOURCE_INSTANCE`` that the script would set."""
    script = SCRIPTS[name]
    parameters = build_ocf_parameters(name, arguments)
    keys = ("informixserver",) if name == "ids" else script.keys[: script.in_instance]
    return "_".join([name, *(parameters.get(key, "10" if name == "Delay" else "") for key in keys)])


def check_argument_count(name: str, arguments: Sequence[str]) -> str:
    """Return the script's usage line if the number of arguments is wrong, else an empty string."""
    script = SCRIPTS[name]
    if script.needed <= len(_normalize_arguments(name, arguments)) <= len(script.keys):
        return ""
    if name == "SendArp":
        return "SendArp::IP/INTERFACE"
    words = [f"::{key.upper()}" for key in script.keys]
    return "".join([name, *words[: script.needed], *(f"[{word}]" for word in words[script.needed :])])


def _normalize_arguments(name: str, arguments: Sequence[str]) -> list[str]:
    values = [argument for argument in arguments if argument]
    if name == "SendArp":
        return "/".join(values).split("/")
    if name == "AudibleAlarm":
        return [" ".join(values)]
    return values or SCRIPTS[name].default.split()
