# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step render: the templates of the role heartbeat, and the files that a node gets from them."""

from __future__ import annotations

import os
from collections.abc import Sequence
from typing import TypedDict

from ....daemon.config.ha_cf import parse_ha_cf
from ....host.files import FileEntry
from ....host.systemd import add_revision
from ....pipeline.errors import ValidationError
from ....pipeline.render.templates import ComputedT, NoValues, Render, Template
from ....pipeline.rendered_files import RenderedFile
from ..types import SECRET_DIRECTIVE, AuthkeysValues, Config, HaCfValues, HeartbeatHost, Params


class UnitValues(TypedDict):
    """``computed`` of heartbeat.service.j2. It follows from the ha.cf that the node is going to have."""

    #: the directories of ``logfile`` and ``debugfile``
    log_directories: list[str]
    #: the ports of the ``serial`` lines
    serial_devices: list[str]
    #: the device of the ``watchdog`` line, or an empty string
    watchdog: str


HA_CF = Template("heartbeat", "ha.cf.j2", HaCfValues, "heartbeat_config_template")
HARESOURCES = Template("heartbeat", "haresources.j2", NoValues, "heartbeat_haresources_template")
AUTHKEYS = Template("heartbeat", "authkeys.j2", AuthkeysValues, "heartbeat_authkeys_template")
UNIT = Template("heartbeat", "heartbeat.service.j2", UnitValues, "heartbeat_unit_template", is_parsed=False)
METRICS_UNIT = Template(
    "heartbeat", "heartbeat-metrics.service.j2", NoValues, "heartbeat_metrics_unit_template", is_parsed=False
)
HBCTL = Template("heartbeat", "hbctl.j2", NoValues)
TEMPLATES = (HA_CF, HARESOURCES, AUTHKEYS, UNIT, METRICS_UNIT, HBCTL)


def render_config(host: HeartbeatHost, render: Render) -> Config:
    """Return all files of one node. Raises ValidationError."""
    params = host.params
    sha256 = host.values["zipapp_sha256"]
    rendered = {} if params["keep_config"] else _render_daemon_files(host, render)
    ha_cf = rendered["ha.cf"]["text"] if rendered else params["present_ha_cf"]
    unit_path = f"{params['unit_dir']}/{params['service_name']}.service"
    unit = add_revision(render(UNIT, _compute_unit_values(ha_cf), unit_path)["content"], sha256)
    daemon_files: list[FileEntry] = [{"path": [unit_path], "content": unit}, *map(_to_entry, rendered.values())]
    if rendered:
        # With this file, the host name of the machine does not matter.
        daemon_files.append({"path": [f"{params['config_dir']}/nodeinfo"], "content": f"{params['node_name']}\n"})
    return {
        "rendered": rendered,
        "daemon_files": daemon_files,
        "support_files": _list_support_files(params, render),
        "hook_files": params["hook_files"],
        "metrics_unit": _render_metrics_unit(params, render, sha256),
        "hooks": {os.path.basename(hook["path"][0]): "content" in hook for hook in params["hooks"]},
        "unit_path": unit_path,
        "config_dir": params["config_dir"],
        "node_name": params["node_name"],
        "migration": params["migration"],
        "zipapp_path": params["zipapp_path"],
        "zipapp_sha256": sha256,
        "hbctl_path": params["hbctl_path"],
        "python": params["python"],
        "tools": {
            "state": params["classic_tools"],
            "program": [params["python"], params["zipapp_path"]],
            "config_dir": params["config_dir"],
            "unit": unit_path,
        },
        "user": params["user"],
        "group": params["client_group"],
        "service_units": params["service_units"],
        "enabled": params["enabled"],
        "is_stopped_by_hand": bool(host.state["manual_stop"]),
        "salt": host.values["salt"],
    }


def list_secrets(host: HeartbeatHost) -> list[str]:
    """Return the keys, the parameters of fence devices, and the files of hooks."""
    return [*host.params["secrets"], host.params["present_key"], host.values["authkeys"].get("key", "")]


def describe_foreign_files(paths: Sequence[str]) -> str:
    """Return the error for files that the role did not write, and may not replace."""
    return (
        f"this role did not write {', '.join(paths)}. To go on using the files of the node, set "
        "heartbeat_keep_config=true. To write them from your variables, set heartbeat_replace_config=true; a dated "
        "copy is kept"
    )


def _render_daemon_files(host: HeartbeatHost, render: Render) -> dict[str, RenderedFile]:
    params = host.params
    values = host.values

    def render_file(template: Template[ComputedT], computed: ComputedT, errors: Sequence[str]) -> RenderedFile:
        """Render one file. If that fails, raise ``errors``: they explain why a key of ``computed`` is missing."""
        try:
            return render(template, computed, f"{params['config_dir']}/{template.name.removesuffix('.j2')}")
        except ValidationError:
            if not errors:
                raise
        # A migrated pair has no variables to correct. It only lacks heartbeat_keep_config.
        if params["has_foreign_authkeys"] and not params["replace_config"]:
            raise ValidationError(describe_foreign_files([f"{params['config_dir']}/authkeys"]))
        raise ValidationError(*errors)

    return {
        "ha.cf": render_file(HA_CF, values["ha_cf"], values["ha_cf_errors"]),
        "haresources": render_file(HARESOURCES, NoValues(), []),
        "authkeys": render_file(AUTHKEYS, values["authkeys"], values["authkeys_errors"]),
    }


def _to_entry(file: RenderedFile) -> FileEntry:
    is_secret = file["path"].endswith("/authkeys") or SECRET_DIRECTIVE in file["text"]
    return {"path": [file["path"]], "content": file["content"], "mode": "0600" if is_secret else "0644"}


def _compute_unit_values(ha_cf: str) -> UnitValues:
    settings = parse_ha_cf(ha_cf).draft
    logs = (settings.logging.logfile, settings.logging.debugfile)
    return {
        "log_directories": list(dict.fromkeys(os.path.dirname(path) for path in logs if path)),
        "serial_devices": [serial.device for serial in settings.serials],
        "watchdog": settings.watchdog,
    }


def _render_metrics_unit(params: Params, render: Render, zipapp_sha256: str) -> FileEntry:
    path = f"{params['unit_dir']}/{params['service_name']}-metrics.service"
    if not params["metrics_textfile_directory"]:
        return {"path": [path], "state": "absent"}
    return {"path": [path], "content": add_revision(render(METRICS_UNIT, NoValues(), path)["content"], zipapp_sha256)}


def _list_support_files(params: Params, render: Render) -> list[FileEntry]:
    config_dir = params["config_dir"]
    # If the operator's files stay, their directories keep their permissions, too.
    directories = [] if params["keep_config"] else [config_dir, f"{config_dir}/resource.d"]
    hook_files = [os.path.basename(path) for file in params["hook_files"] for path in file["path"]]
    hbctl = render(HBCTL, NoValues(), params["hbctl_path"])
    return [
        {
            "path": [*directories, f"{config_dir}/notify.d", os.path.dirname(params["zipapp_path"])],
            "state": "directory",
        },
        # What the hooks read may be secret.
        {"path": [f"{config_dir}/notify"], "state": "directory", "mode": "0700", "entries": hook_files},
        {"path": [hbctl["path"]], "content": hbctl["content"], "mode": "0755"},
        *params["hooks"],
    ]
