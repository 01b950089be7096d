# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step render: the templates of keepalived, and the files that they become."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from ....host.files import FileEntry
from ....host.packages import pin_version
from ....host.secret_lines import remove_secret_mark
from ....host.systemd import add_revision
from ....pipeline.errors import raise_errors
from ....pipeline.render.program_files import describe_script, describe_zipapp
from ....pipeline.render.templates import NoValues, Render, Template
from ....pipeline.rendered_files import RenderedFile
from ..types import Config, ConfValues, KeepalivedHost, Params, UnitValues
from .calls import RUNNER, ZIPAPP_SUFFIX, is_for_one_node
from .header import NOT_SHARED, OWN_TEMPLATE, add_header, hash_text
from .launcher import add_launcher, format_launcher
from .parser import LAUNCHER, Statement, find_all, parse_config
from .restart_units import name_restart_units
from .script_blocks import needs_homes

CONF = Template("keepalived", "keepalived.conf.j2", ConfValues, "keepalived_config_template")
DROP_IN = Template("keepalived", "steadfast.conf.j2", UnitValues, "keepalived_unit_template", is_parsed=False)
SYSCTL = Template("keepalived", "sysctl.conf.j2", NoValues, "keepalived_sysctl_template", is_parsed=False)
TMPFILES = Template("keepalived", "tmpfiles.conf.j2", NoValues)
CHECK_SETTINGS = Template("keepalived", "steadfast-check.conf.j2", NoValues)
RESTART_PATH = Template("keepalived", "steadfast-keepalived-restart@.path.j2", NoValues)
RESTART_SERVICE = Template("keepalived", "steadfast-keepalived-restart@.service.j2", NoValues)
TEMPLATES = (CONF, DROP_IN, SYSCTL, TMPFILES, CHECK_SETTINGS, RESTART_PATH, RESTART_SERVICE)


def render_config(host: KeepalivedHost, render: Render) -> Config:
    """Return all files of one node. Raises ValidationError."""
    params = host.params

    def launch_commands(text: str) -> str:
        return add_launcher(text, format_launcher(text, params["script_dir"])) if host.state["has_selinux"] else text

    switches = {name: {"arp_check": is_on} for name, is_on in host.values["arp_checks"].items()}
    template = replace(CONF, entry_switches={"keepalived_instances": switches}, finish=launch_commands)
    conf = render(template, host.values["conf"], f"{params['config_dir']}/keepalived.conf")
    conf["content"] = add_header(conf["text"], _hash_shared_part(conf, host), params["members"])
    raise_errors(
        f"keepalived_instances {name}: {conf['template']} leaves out {script['name']}. Copy the lines with "
        "computed.scripts from the role's template, or remove health_checks and cloud_address"
        for name, scripts in host.values["conf"]["scripts"].items()
        for script in scripts
        if any(line not in conf["text"] for line in (script["script"], *script["routes"]))
    )
    document = parse_config(conf["text"], conf["path"])
    unit_values: UnitValues = {
        "options_variable": params["options_variable"],
        "has_virtual_servers": bool(find_all(document.statements, "virtual_server")),
        "needs_homes": needs_homes(document),
        "has_selinux": host.state["has_selinux"],
    }
    drop_in = render(DROP_IN, unit_values, f"{_get_drop_in_dir(params)}/steadfast.conf")
    return {
        "conf": conf,
        "drop_in": {"path": [drop_in["path"]], "content": add_revision(drop_in["content"])},
        "support_files": _list_support_files(params, render, conf["text"]),
        "service_name": params["service_name"],
        "binary": params["binary"],
        "runtime_dir": params["runtime_dir"],
        "sysctl": params["sysctl"],
        "restart_units": name_restart_units(params["services"]),
        "needs_curl": params["needs_curl"],
        "services": params["services"],
        "user": params["script_user"].split()[0],
        "enabled": params["enabled"],
        "is_stopped_by_hand": bool(host.state["manual_stop"]),
        "lost_interfaces": sorted(set(host.state["lost_interfaces"].values())),
        "package": params["packages"][0],
        "packages": [
            pin_version(params["packages"][0], params["version"], host.state["os_family"]),
            *params["packages"][1:],
        ],
        "version": params["version"],
        "member_addresses": host.values["member_addresses"],
        "listen_seconds": params["listen_seconds"],
        "salt": host.values["salt"],
    }


def list_secrets(host: KeepalivedHost) -> list[str]:
    """Return the passwords in the variables. Those in a user's template are masked on the node."""
    return host.params["secrets"]


def _get_drop_in_dir(params: Params) -> str:
    return f"{params['unit_dir']}/{params['service_name']}.service.d"


def _list_support_files(params: Params, render: Render, conf_text: str) -> list[FileEntry]:
    files = [
        (CHECK_SETTINGS, f"{params['script_dir']}/steadfast-check.conf"),
        (RESTART_PATH, f"{params['unit_dir']}/steadfast-keepalived-restart@.path"),
        (RESTART_SERVICE, f"{params['unit_dir']}/steadfast-keepalived-restart@.service"),
        (SYSCTL, params["sysctl_path"]),
        (TMPFILES, params["tmpfiles_path"]),
    ]
    entries: list[FileEntry] = [
        {"path": [path], "content": render(template, NoValues(), path)["content"], "mode": "0644"}
        for template, path in files
    ]
    return [
        {"path": [params["config_dir"], _get_drop_in_dir(params)], "state": "directory"},
        {"path": [params["script_dir"]], "state": "directory", "mode": "0755", "entries": ["steadfast-*"]},
        *entries,
        *list_programs(params["script_dir"], conf_text),
    ]


def list_programs(directory: str, conf_text: str) -> Iterator[FileEntry]:
    """Yield the role's programs. keepalived may start one at any time, so each comes after those that it needs."""
    if any(f"/{program} " in conf_text for program in (RUNNER, LAUNCHER, "steadfast-check")):
        yield describe_zipapp(
            f"{directory}/{RUNNER}{ZIPAPP_SUFFIX}", "systems.keepalived.programs.program", "programs.bytecode"
        )
        yield describe_script("keepalived", "steadfast_run.py", f"{directory}/{RUNNER}")
    yield describe_script("keepalived", "steadfast-check", f"{directory}/steadfast-check")
    yield describe_script("keepalived", "steadfast_arp_check.py", f"{directory}/steadfast-arp-check")
    if f"/{LAUNCHER} " in conf_text:
        yield describe_script("keepalived", LAUNCHER, f"{directory}/{LAUNCHER}")
    if "/steadfast-firewall-check " in conf_text:
        yield describe_script("keepalived", "steadfast_firewall_check.py", f"{directory}/steadfast-firewall-check")


def _hash_shared_part(conf: RenderedFile, host: KeepalivedHost) -> str:
    """Return a hash that is equal on all nodes of a group, unless one has missed a change."""
    if conf["template"] != CONF.name:
        return OWN_TEMPLATE
    text = remove_secret_mark(conf["text"]).rstrip()
    host_extra = host.params["host_extra"].strip()
    # By its number of lines, because the launcher may have changed them.
    shared_text = text.rsplit("\n", host_extra.count("\n") + 1)[0] if host_extra else text
    lines = list(_list_shared_lines(parse_config(shared_text, conf["path"]).statements))
    priorities = [sorted(blocks[0]["priorities"].items()) for blocks in host.values["conf"]["instances"].values()]
    return hash_text(f"{lines} {priorities}")


def _list_shared_lines(statements: Iterable[Statement]) -> Iterator[str]:
    for statement in statements:
        if statement.keyword not in NOT_SHARED:
            yield "" if is_for_one_node(statement) else " ".join(statement.words)
            yield from _list_shared_lines(statement.block)
