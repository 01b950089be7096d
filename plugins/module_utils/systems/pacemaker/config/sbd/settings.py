# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Renders the files of sbd, and checks what they say. Source: sbd(8)."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from .....pipeline.errors import ValidationError, raise_errors, suggest
from .....pipeline.render.templates import NoValues, Render, Template
from .....pipeline.rendered_files import RenderedFile, format_location
from ...types import Params
from ..cib.schema import parse_boolean
from ..corosync.parser import Keys, ParseError, get_number
from ..corosync.qdevice import has_device
from ..daemons import parse_environment
from .fencing import compute_message_timeout
from .files import get_config_path, list_devices
from .types import DROP_IN_PATH, SbdConfig, UnitValues

SBD_FILE = Template("pacemaker", "sbd.j2", NoValues, "pacemaker_sbd_template")
SBD_DROP_IN = Template("pacemaker", "sbd.service.conf.j2", UnitValues)

_YES = "yes|true|on|1"
_NO = "no|false|off|0"
_ACTION = "flush|noflush|reboot|crashdump|off"
_PATH = r"/[\w./:@+=#-]+"
#: setting -> the pattern of its values, and the same in words. sbd ignores other names without a message.
_SETTINGS = {
    "SBD_DEVICE": (
        f"({_PATH}(;{_PATH}){{0,2}})?",
        "up to three paths without blanks or commas (pacemaker_sbd_devices)",
    ),
    "SBD_WATCHDOG_DEV": (_PATH, "a path (pacemaker_sbd_watchdog)"),
    "SBD_WATCHDOG_TIMEOUT": (r"[1-9]\d*", "a number of seconds"),
    "SBD_DELAY_START": (rf"{_YES}|{_NO}|\d+", "yes, no or a number of seconds"),
    "SBD_STARTMODE": ("always|clean", "always or clean"),
    "SBD_TIMEOUT_ACTION": (f"({_ACTION})(,({_ACTION}))?", "flush or noflush, and reboot, crashdump or off"),
    "SBD_MOVE_TO_ROOT_CGROUP": (f"{_YES}|{_NO}|auto", "yes, no or auto"),
    "SBD_PACEMAKER": (_YES, "yes, so that sbd watches the cluster"),
    "SBD_SYNC_RESOURCE_STARTUP": (_YES, "yes, or sbd resets a node whose Pacemaker restarts in maintenance mode"),
    "SBD_OPTS": (".*", "options of sbd"),
}
#: These options of sbd win over the settings that the role has checked: disk, watchdog, its timeout, and switches.
_OVERRIDING_OPTION = re.compile(r"(?:^|\s)(-[dw1WPZ])")
#: of systemd, and of corosync-qdevice
_DEFAULT_START_TIMEOUT_S = 90
_DEFAULT_SYNC_TIMEOUT_MS = 30000


def render_sbd(params: Params, corosync_keys: Keys, render: Render) -> SbdConfig:
    """Return the files of sbd for a host. Raises ValidationError."""
    file = render(SBD_FILE, NoValues(), get_config_path(params))
    try:
        settings = parse_environment(file["text"])
    except ParseError as error:
        raise ValidationError(f"{format_location(file, error.line)}: {error}") from None
    raise_errors([*_check_variables(params), *_check_settings(file, settings, params["node_name"])])
    devices = list_devices(settings)
    timeout = int(settings["SBD_WATCHDOG_TIMEOUT"])
    if not devices:
        raise_errors(_check_quorum(corosync_keys, timeout))
    unit = UnitValues(start_timeout=_DEFAULT_START_TIMEOUT_S + _compute_start_delay(settings, timeout))
    return SbdConfig(
        file=file,
        drop_in=render(SBD_DROP_IN, unit, DROP_IN_PATH),
        devices=devices,
        watchdog=settings.get("SBD_WATCHDOG_DEV", "/dev/watchdog"),
        watchdog_timeout=timeout,
    )


def _compute_start_delay(settings: Mapping[str, str], watchdog_timeout: int) -> int:
    delay = settings.get("SBD_DELAY_START", "no")
    if parse_boolean(delay):
        return compute_message_timeout(watchdog_timeout)
    return int(delay) if delay.isdecimal() else 0


def _check_variables(params: Params) -> Iterator[str]:
    if params["configuration"]["without_fencing"]:
        yield "pacemaker_sbd_enabled: SBD is fencing. Remove pacemaker_without_fencing, or switch SBD off"
    for name, variable in (("SBD_DEVICE", "pacemaker_sbd_devices"), ("SBD_WATCHDOG_DEV", "pacemaker_sbd_watchdog")):
        if name in params["sbd_options"]:
            yield f"pacemaker_sbd_options.{name}: has its own variable. Use {variable}"


def _check_settings(file: RenderedFile, settings: Mapping[str, str], node_name: str) -> Iterator[str]:
    location = format_location(file)
    for name, value in settings.items():
        if name not in _SETTINGS:
            yield f"{location}: unknown setting {suggest(name, list(_SETTINGS))}"
        elif not re.fullmatch(_SETTINGS[name][0], value):
            yield f"{location}: {name} must be {_SETTINGS[name][1]}, not {value!r}"
    for name in ("SBD_WATCHDOG_TIMEOUT", "SBD_SYNC_RESOURCE_STARTUP"):
        if name not in settings:
            yield f"{location}: {name} is missing, and its default differs between systems. Add it"
    options = settings.get("SBD_OPTS", "")
    if re.findall(r"(?:^|\s)-n\s*(\S+)", options) != [node_name]:
        yield f"{location}: SBD_OPTS must have '-n {node_name}' once, so that sbd knows the name of this node"
    for option in _OVERRIDING_OPTION.findall(options):
        yield f"{location}: {option} in SBD_OPTS changes how a node is fenced, and the role cannot check it. Remove it"


def _check_quorum(keys: Keys, watchdog_timeout: int) -> Iterator[str]:
    """Without a disk, only the loss of quorum tells a node to reset itself."""
    if get_number(keys, "quorum.two_node"):
        yield (
            "pacemaker_sbd_enabled: two nodes with the watchdog alone cannot tell which of them goes on. Add a disk "
            "(pacemaker_sbd_devices) or a quorum device (pacemaker_qdevice). Or set 'pacemaker_quorum: "
            "{auto_tie_breaker: true}': then the loss of the node with the lowest id also resets the other one"
        )
    sync_seconds = get_number(keys, "quorum.device.sync_timeout", _DEFAULT_SYNC_TIMEOUT_MS) // 1000
    if has_device(keys) and watchdog_timeout <= sync_seconds:
        yield (
            f"pacemaker_sbd_options: the quorum device may take {sync_seconds} s to decide, and the watchdog waits "
            f"only {watchdog_timeout} s. Set 'SBD_WATCHDOG_TIMEOUT: {sync_seconds + 5}'"
        )
