# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step render: renders the files of one host, and derives from the parsed corosync.conf what the node needs."""

from __future__ import annotations

import hashlib
import math
import os
from collections.abc import Iterator

from ....host.files import FileEntry
from ....pipeline.errors import ValidationError
from ....pipeline.render.program_files import describe_script, describe_zipapp
from ....pipeline.render.templates import NoValues, Render, Template
from ....pipeline.rendered_files import RenderedFile, format_location
from ....pipeline.types import Action, Host
from ..types import BootDelayValues, Config, CorosyncValues, NodeChange, Params, State, Values
from .cib.existing import list_fencing_ids, read_properties
from .cib.link_fencing import add_link_fencing, can_fence_without_link
from .cib.template import CibTemplate, parse_template
from .cib.types import Configuration
from .corosync import qdevice
from .corosync.changes import COMPARED_SECTIONS, compare_keys, find_secret_keys, needs_restart
from .corosync.options import do_both_halves_fence
from .corosync.parser import Config as ParsedConfig
from .corosync.parser import Keys, ParseError, index_nodes, parse_config
from .corosync.qdevice import has_device
from .corosync.timers import compute_detection_time, select_totem
from .daemons import parse_environment
from .databases import PAF, get_type
from .keys import select_needed_keys
from .layout import (
    AGENT_DIR,
    BUSY_PATH,
    CHECK_AGENT_PATH,
    CIB_DIR_PATH,
    CLOUD_AGENT_PATH,
    COMMON_PATH,
    LIBRARY_DIR,
    LINK_AGENT_PATH,
    LINK_FENCE_AGENT_PATH,
    START_GUARD_PATH,
    TEMPLATE_RECORD_PATH,
    TRUST_PATH,
    get_boot_delay_path,
    get_config_path,
    list_guard_drop_ins,
)
from .packages import choose_packages
from .sbd.fencing import DISK_DEVICE, WATCHDOG_DEVICE, add_sbd_fencing
from .sbd.settings import render_sbd
from .template_record import describe_template, format_record

COROSYNC_CONF = Template("pacemaker", "corosync.conf.j2", CorosyncValues, "pacemaker_config_template")
#: becomes a marked block in the distribution's file: its text, without the header
ENVIRONMENT = Template("pacemaker", "pacemaker.j2", NoValues, "pacemaker_environment_template")
#: is merged into the CIB, and never written to a node
CIB_XML = Template("pacemaker", "cib.xml.j2", NoValues, "pacemaker_cib_template", comment_style="xml")
#: path -> the file of the role. Pacemaker may start one at any time, so each comes after those that it needs.
_SCRIPTS = {
    COMMON_PATH: "common.sh",
    LINK_AGENT_PATH: "link",
    LINK_FENCE_AGENT_PATH: "fence-link",
    CHECK_AGENT_PATH: "check",
    CLOUD_AGENT_PATH: "cloud-address",
    START_GUARD_PATH: "start_guard.py",
}
GUARD_DROP_IN = Template("pacemaker", "start-guard.conf.j2", NoValues)
BOOT_DELAY = Template("pacemaker", "boot-delay.conf.j2", BootDelayValues)

PacemakerHost = Host[Params, State, Values]


def render_config(host: PacemakerHost, render: Render) -> Config:
    """Return the files of a host, and the action they need. Raises ValidationError for invalid syntax."""
    params = host.params
    values = host.values
    corosync_conf = render(COROSYNC_CONF, CorosyncValues(nodes=values["nodes"]), get_config_path(params["layout"]))
    environment = render(ENVIRONMENT, NoValues(), params["environment_file"])
    try:
        parse_environment(environment["text"])
    except ParseError as error:
        raise ValidationError(f"{format_location(environment, error.line)}: {error}") from None
    keys = parse_rendered(corosync_conf).keys
    nodes = index_nodes(keys)
    state = host.state
    cib_xml = render(CIB_XML, NoValues(), "cib.xml")
    template = parse_template(cib_xml)
    sbd = render_sbd(params, keys, render) if params["sbd_enabled"] else None
    configuration = add_sbd_fencing(params["configuration"], sbd) if sbd else params["configuration"]
    configuration = _adapt_fencing(host, configuration, keys, template)
    online_ids = {
        node_id
        for node_id, node in index_nodes(state["corosync"]["loaded"]).items()
        if node.name in state["nodes"] and state["nodes"][node.name]["online"]
    }
    delay_ms = 0 if configuration["without_fencing"] else compute_detection_time(select_totem(keys), len(nodes))
    agents = [get_type(resource.get("agent") or "") for resource in configuration["resources"]]
    agents += map(get_type, template.list_agent_names())
    boot_delay = BootDelayValues(delay_seconds=math.ceil(delay_ms / 1000))
    drop_ins = [render(BOOT_DELAY, boot_delay, get_boot_delay_path(params["layout"]))]
    if PAF in agents or state["cib"]["has_paf"]:
        drop_ins += [render(GUARD_DROP_IN, NoValues(), path) for path in list_guard_drop_ins(params["layout"])]
    change = _derive_change(host, keys, corosync_conf["content"])
    return Config(
        corosync_conf=corosync_conf,
        packages=choose_packages(params, template.list_agent_names(), has_qdevice=has_device(keys), sbd=sbd),
        environment=environment,
        agents=_list_agent_files(params["layout"]["cib_dir"]),
        drop_ins=drop_ins,
        sbd=sbd,
        sbd_state=state["sbd"],
        configuration=configuration,
        cib_xml=cib_xml,
        record_files=_list_record_files(host, template),
        keys=select_needed_keys(values["keys"], configuration, template),
        is_proven=params["adopted"] and state["quorate"] and change["action"] in ("none", "write"),
        current_addresses=state["cib"]["addresses"],
        joining_nodes={
            str(node_id): node.name
            for node_id, node in nodes.items()
            if state["quorate"] and node_id not in online_ids and node.name in values["present_nodes"]
        },
        loaded_nodes={key: value for key, value in state["corosync"]["loaded"].items() if key.startswith("nodelist.")},
        change=change,
        params=params,
        values=values,
        node_names={str(node_id): node.name for node_id, node in nodes.items()},
        pcs_hosts={
            node.name: next(iter(node.addresses.values()), "")
            for node in nodes.values()
            if node.name in values["pcs_nodes"]
        },
        units=host.state["units"],
        in_run_maintenance=host.state["cib"]["in_run_maintenance"],
    )


def _list_record_files(host: PacemakerHost, template: CibTemplate) -> list[FileEntry]:
    """A cluster that has never had a template gets no record. A verb may not see the variables of the user's play."""
    newest = host.values["template_record"]
    record = describe_template(template, newest)
    is_needed = newest or template.list_objects() or host.params["declared"]["has_template"]
    if not is_needed or host.params["rotates"] or record == host.state["template_record"]:
        return []
    return [
        FileEntry(path=[os.path.dirname(TEMPLATE_RECORD_PATH)], state="directory"),
        FileEntry(path=[TEMPLATE_RECORD_PATH], content=format_record(record)),
    ]


def _list_agent_files(cib_dir: str) -> list[FileEntry]:
    return [
        FileEntry(path=[LIBRARY_DIR, f"{AGENT_DIR}/steadfast"], state="directory"),
        FileEntry(path=[CIB_DIR_PATH], content=f"{cib_dir}\n"),
        describe_zipapp(TRUST_PATH, "trust.approval"),
        describe_zipapp(BUSY_PATH, "programs.busy_service"),
        *(describe_script("pacemaker", name, path) for path, name in _SCRIPTS.items()),
    ]


def _adapt_fencing(
    host: PacemakerHost, configuration: Configuration, keys: Keys, template: CibTemplate
) -> Configuration:
    """Return the CIB variables with the fence delay and link fencing that fit this corosync.conf.

    Only in a pair whose halves both fence does it matter which one is faster.
    """
    nodes = index_nodes(keys).values()
    properties = {**read_properties(template.cib), **configuration["properties"]}
    if not do_both_halves_fence(keys, str(properties.get("no-quorum-policy"))):
        return {**configuration, "fence_delay": 0}
    links = [address for node in nodes if node.name == host.params["node_name"] for address in node.addresses.values()]
    if len(links) == 1 and can_fence_without_link(configuration["fence_devices"], links[0], host.state["interfaces"]):
        remaining_ids = [] if host.params["scope"] == "full" else host.state["cib"]["fencing_ids"]
        if host.state["sbd"]["is_managed"]:
            # These are declared, or leave with SBD.
            remaining_ids = [name for name in remaining_ids if name not in (DISK_DEVICE, WATCHDOG_DEVICE)]
        return add_link_fencing(
            configuration, [node.name for node in nodes], [*remaining_ids, *list_fencing_ids(template.cib)]
        )
    return configuration


def parse_rendered(file: RenderedFile) -> ParsedConfig:
    """Parse a rendered corosync.conf. Raises ValidationError, which names the template and the line."""
    try:
        return parse_config(file["text"])
    except ParseError as error:
        raise ValidationError(f"{format_location(file, error.line)}: {error}") from None


def list_secrets(host: PacemakerHost) -> list[str]:
    """Return the values that no message and no diff may show."""
    declared = [value for pairs in host.params["secrets"].values() if pairs for value in _list_secret_values(pairs)]
    declared += [key["content"] for key in host.values["keys"]]
    return [host.values["authkey"], host.values["hacluster_password"], *declared]


def _list_secret_values(pairs: object) -> list[str]:
    """Return the values of one entry of ``pacemaker_secrets`` as text. Its type is validated later."""
    return [str(value) for value in pairs.values() if value is not None] if isinstance(pairs, dict) else [str(pairs)]


def _derive_change(host: PacemakerHost, keys: Keys, content: str) -> NodeChange:
    """Return what the new corosync.conf needs on one node: the action, the services, and the nodes to remove."""
    params = host.params
    state = host.state
    values = host.values
    nodes = index_nodes(keys)
    action, reasons = _choose_action(host, keys, content)
    # a node that has missed a change restarts alone
    has_missed_change = (
        action in ("reload", "restart") and values["is_cluster_quorate"] and not state["corosync"]["quorate"]
    )
    stops_first = (has_missed_change and not values["stays_stopped"]) or bool(values["reset_reason"])
    services = ["corosync", "qdevice", "pacemaker"] if qdevice.has_device(keys) else ["corosync", "pacemaker"]
    services = [name for name in services if name not in state["stopped_helpers"] and not values["stays_stopped"]]
    client = state["units"]["qdevice"]
    removes_qdevice = not qdevice.has_device(keys) and bool(client["pid"] or client["is_enabled"])
    service_changes = list(_compare_services(host, services))
    if removes_qdevice:
        service_changes.append("the quorum device is removed")
    return NodeChange(
        # 0 if the file lacks this node, which the rules refuse
        node_id=next((node_id for node_id, node in nodes.items() if node.name == params["node_name"]), 0),
        action="start" if stops_first else action,
        reasons=["it joins the cluster"] if values["reset_reason"] else reasons,
        stops_first=stops_first,
        services=services,
        service_changes=service_changes,
        removes_qdevice=removes_qdevice,
        restarts_qdevice=qdevice.is_client_outdated(state["corosync"]["device"], keys),
        removed_nodes=[node for node in values["known_nodes"] if not node["is_member"] and node["id"] not in nodes],
    )


def _choose_action(host: PacemakerHost, keys: Keys, content: str) -> tuple[Action, list[str]]:
    """Return the action that brings corosync to the new file (none, write, reload, restart, start), and why."""
    corosync = host.state["corosync"]
    is_same_text = corosync["file"]["checksum"] == hashlib.sha256(content.encode()).hexdigest()
    if not corosync["loaded"] and host.values["stays_stopped"]:
        is_same = is_same_text and host.params["current_authkey"] == host.values["authkey"]
        return ("none", []) if is_same else ("write", ["it is needed at the next start"])
    if not corosync["loaded"]:
        return "start", ["corosync does not run"]
    differences = compare_keys(corosync["loaded"], keys, [*corosync["file"]["secret_keys"], *find_secret_keys(content)])
    if host.params["current_authkey"] != host.values["authkey"]:
        differences = {"totem.keyfile": "the key changes", **differences}
    elif not host.values["is_key_loaded"]:
        differences = {"totem.keyfile": "the key file is newer than the start of corosync", **differences}
    # corosync does not show these as they are written, so compare with the old file
    for key in sorted({*keys, *corosync["file"]["keys"]}):
        if not key.startswith(COMPARED_SECTIONS) and keys.get(key) != corosync["file"]["keys"].get(key):
            differences[key] = f"{key} changes"
    if differences:
        reasons = [differences[setting] for setting in sorted(differences, key=needs_restart, reverse=True)]
        return "restart" if any(map(needs_restart, differences)) else "reload", reasons
    return ("none", []) if is_same_text else ("write", ["only its text differs"])


def _compare_services(host: PacemakerHost, services: list[str]) -> Iterator[str]:
    """Yield a message for each service that is stopped, or wrongly enabled or disabled at boot."""
    for service in services:
        unit = host.state["units"][service]
        name = host.params["layout"]["services"][service].removesuffix(".service")
        if not unit["pid"]:
            yield f"{name} does not run"
        elif unit["is_enabled"] != host.params["enabled"]:
            yield f"{name} is {'enabled' if unit['is_enabled'] else 'disabled'} at boot"
