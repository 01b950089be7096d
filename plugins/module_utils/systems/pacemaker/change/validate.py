# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step validate: lets corosync and Pacemaker test the new configuration on a node, and finds what the node lacks."""

from __future__ import annotations

import base64
import ipaddress
import os
import re
import shlex
import socket
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Optional
from xml.etree.ElementTree import Element

from ....catalogue.finding import FindingData
from ....catalogue.new_checks import NewCheck, try_new_check
from ....catalogue.rule import Gate
from ....catalogue.rules.root_commands import ROOT_COMMAND_UNSAFE
from ....host import network, systemd
from ....host.files import diff_entries, diff_texts, find_differing, read_text
from ....host.packages import detect_os_family, find_missing
from ....host.process import HostError, read_environment
from ....pipeline.endings import refuse_endings
from ....pipeline.errors import ValidationError
from ....pipeline.rendered_files import RenderedFile, format_location
from ....trust.files import describe_unsafe_files, format_refusal
from ..config import daemons
from ..config.cib.elements import MONITOR_ID_PREFIXES, Primitive, get_id, list_primitives, make_empty_cib
from ..config.cib.existing import ExistingObjects, is_in_run_maintenance, read_properties
from ..config.cib.group_agents import CHECK_AGENT, add_group_agents
from ..config.cib.merge import Scope
from ..config.cib.monitors import compute_watch_s
from ..config.cib.partners import separates_vip
from ..config.cib.rename import rename_nodes
from ..config.cib.resources import AgentInputs, build_resources
from ..config.cib.schema import parse_boolean
from ..config.cib.sections import build_alerts
from ..config.cib.setup import Setup
from ..config.cib.template import parse_template
from ..config.corosync import qdevice
from ..config.corosync.parser import Keys, find_value_line, list_nodes, parse_config
from ..config.layout import AGENT_DIR, FENCE_AGENT_DIR, LIBRARY_DIR
from ..read.cli import NOT_INSTALLED, Cli, MissingAgentError, are_tools_installed
from ..read.files import describe_cib, extract_message, turn_logging_off
from ..read.group_agents import list_agents
from ..read.local import read_local_resources
from ..read.replicas import refuse_demotion, wait_for_replicas
from ..read.root_commands import check_alert, check_commands, list_admins
from ..read.status import Move
from ..read.summary import read_promotion_scores
from ..rules.local import find_starts_beside_unit
from ..types import Config, Validation
from .endings import find_endings, name_clients
from .keys import list_outdated_keys
from .links import try_new_links
from .patch import CibPatcher
from .pcs import check_pcs_setup, find_new_password
from .sbd_validate import make_no_change, validate_sbd, validate_sbd_fencing
from .staging import find_trial

STARTS_OUTSIDE_CLUSTER = Gate(
    "starts-outside-cluster", "A declared resource also starts without Pacemaker", "It would run on two nodes", "always"
)


def validate_node(cli: Cli, config: Config, *, check_mode: bool) -> Validation:
    """Test the new configuration on this node, and return errors and pending changes. Raises HostError."""
    params = config["params"]
    file = config["corosync_conf"]
    keys = parse_config(file["text"]).keys
    cluster_packages = config["packages"]["cluster"]
    missing = find_missing(cli.run, cluster_packages + config["packages"]["agents"], detect_os_family())
    upgradable = [name for name in cluster_packages if name not in missing and params["upgrade"]]
    old_block = daemons.extract_environment_block(read_text(params["environment_file"]))
    new_block = config["environment"]["text"]
    diffs = [
        diff_texts(file["path"], read_text(file["path"]), file["content"], secret_keywords=["key"]),
        diff_texts(params["environment_file"], old_block, new_block),
        *diff_entries(config["agents"]),
    ]
    for support in config["drop_ins"]:
        diffs.append(diff_texts(support["path"], read_text(support["path"]), support["content"]))
    test_errors = run_corosync_test(cli, file)
    has_pcs = params["manage_pcs"] and not config["values"]["is_pcsd_stopped"]
    new_password = find_new_password(params) if has_pcs else ""
    validation = Validation(
        errors=[*(error for error in test_errors if not is_name_resolution_error(error)), *check_directories(config)],
        unmet=[
            {"prerequisites": ["network", "hosts", "hostname"], "message": error}
            for error in (*filter(is_name_resolution_error, test_errors), *check_loopback_addresses(file, keys))
        ],
        findings=[],
        warnings=[],
        is_pending=False,
        diffs=list(filter(None, diffs)),
        missing_packages=missing,
        upgrades=find_upgrades(cli, upgradable),
        environment_differs=old_block != new_block,
        outdated_keys=list_outdated_keys(config["keys"], params["layout"]),
        agents_differ=bool(find_differing(config["agents"])),
        drop_ins_differ=any(read_text(file["path"]) != file["content"] for file in config["drop_ins"]),
        sbd=make_no_change(),
        enabled_units=[],
        active_resources=[],
        new_addresses=[],
        restart_reasons=_list_restart_reasons(config["units"]["pacemaker"]["pid"], old_block, new_block),
        certificate_reason=_find_certificate_reason(cli, config, keys),
        pcs_reason=check_pcs_setup(cli, config, new_password) if has_pcs else None,
        new_password=new_password,
        cib=None,
        cib_changes=[],
        cib_moves=[],
        trial=[],
        watch_s=0,
        restarts_service=False,
        ending=[],
        join_moves=[],
        undeclared=[],
    )
    # in check mode, qnetd may not be set up yet
    if validation["certificate_reason"] and not params["qnetd_ca"] and not check_mode:
        validation["errors"].append(
            "qnetd cannot be asked for a certificate. "
            "Run steadfast.ha.pacemaker with that host up, and in the group pacemaker_qnetd"
        )
    links = try_new_links(params["host"], config["change"]["node_id"], config["loaded_nodes"], keys)
    validation["findings"] += [finding.to_data() for finding in links]
    validate_sbd(cli.run, config, validation)
    _validate_cib(cli, config, validation)
    validation["is_pending"] = _has_pending_changes(config, validation)
    return validation


def run_corosync_test(cli: Cli, file: RenderedFile) -> list[str]:
    """Return the error of ``corosync -t``. While corosync is not installed there is none; the run tests again."""
    # The real key may not be written yet. The last keyfile wins, and the line numbers stay.
    with (
        cli.write_temporary_file("k" * 256) as key,
        cli.write_temporary_file(f"{turn_logging_off(file['text'])}totem {{\nkeyfile: {key}\n}}\n") as path,
    ):
        code, output, error_output = cli.run(["corosync", "-t", "-c", path])
    if code in (0, NOT_INSTALLED):
        return []
    line = re.search(rf"{re.escape(path)}:(\d+): ", output + error_output)
    text = re.sub(rf"parser error: |{re.escape(path)}:\d+: ", "", output + error_output)
    message = extract_message(text)
    paths = [word.rstrip(".:,") for word in message.split() if word.startswith("/")]
    location = format_location(file, int(line[1]) if line else find_value_line(file["text"], *paths))
    return [f"{location}: corosync does not accept it: {message}"]


def is_name_resolution_error(error: str) -> bool:
    """Return whether corosync cannot resolve a name, or cannot find this node in the nodelist."""
    return re.search(r"No valid name found for local host|failed to parse (bindnet|node) address", error) is not None


def check_loopback_addresses(file: RenderedFile, keys: Keys) -> Iterator[str]:
    """Yield an error for each address that is a loopback address on this node. ``corosync -t`` accepts it."""
    nodes = [node for _id, node in list_nodes(keys)]
    addresses = [address for node in nodes for address in node.addresses.values() if len(nodes) > 1]
    for address in addresses:
        try:
            resolved = [str(entry[4][0]) for entry in socket.getaddrinfo(address, None)]
        except (OSError, UnicodeError):
            # corosync -t reports it
            continue
        if ipaddress.ip_address(resolved[0]).is_loopback:
            yield (
                f"{format_location(file, find_value_line(file['text'], address))}: {address} is {resolved[0]} on this "
                "node, so corosync would stay alone. Correct /etc/hosts, or put IP addresses into pacemaker_addresses"
            )


def check_directories(config: Config) -> Iterator[str]:
    """Yield an error if the cluster runs, but ``pacemaker_config_dir`` or ``pacemaker_cib_dir`` does not exist.

    These variables tell the role where the daemons look. They cannot move anything.
    Also yield one if another user can change the directories of the agents.
    """
    if reason := describe_unsafe_files([LIBRARY_DIR, f"{AGENT_DIR}/steadfast", FENCE_AGENT_DIR]):
        yield format_refusal("the role's agents run", reason)
    layout = config["params"]["layout"]
    for name, directory in (("config_dir", layout["config_dir"]), ("cib_dir", layout["cib_dir"])):
        if config["units"]["pacemaker"]["pid"] and not os.path.isdir(directory):
            yield (
                f"pacemaker_{name}: {directory} does not exist, but the cluster runs. "
                "Set the directory that it uses, or create it if it was deleted"
            )


def _list_restart_reasons(pid: int, old_block: str, new_block: str) -> list[str]:
    """Return why the running pacemakerd has to restart: its environment or its program has changed."""
    if not os.path.exists(f"/proc/{pid}/exe"):
        return []
    managed = re.findall(r"(?m)^[ \t]*(\w+)\s*=", old_block)
    desired = daemons.parse_environment(new_block)
    return daemons.list_restart_reasons(read_environment(pid), os.readlink(f"/proc/{pid}/exe"), desired, managed)


def _find_certificate_reason(cli: Cli, config: Config, keys: Keys) -> Optional[str]:
    """Return why this node needs a new certificate from qnetd. None if it needs none, or does not use TLS."""
    params = config["params"]
    if not (params["qdevice"].get("qnetd") and qdevice.has_device(keys)) or keys.get("quorum.device.net.tls") == "off":
        return None
    if "certificate" in params["rotates"]:
        return "the certificate is replaced"
    database = f"{params['layout']['config_dir']}/qdevice/net/nssdb"
    return check_certificate(cli, database, params["qnetd_ca"], params["cluster_name"])


def check_certificate(cli: Cli, database: str, qnetd_ca: str, cluster_name: str) -> Optional[str]:
    """Return why this node needs a new certificate, or None. ``qnetd_ca`` is in base64, and empty if it is unknown."""
    show = ("certutil", "-L", "-d", database, "-n")
    if f'Subject: "CN={cluster_name}"' not in cli.try_output(*show, "Cluster Cert"):
        return f"it has none for the cluster {cluster_name}"
    current_ca = "".join(base64.b64decode(qnetd_ca).decode().split())
    trusted_ca = "".join(cli.try_output(*show, "QNet CA", "-a").split())
    return "qnetd has a new CA" if current_ca and not (trusted_ca and trusted_ca in current_ca) else None


def _validate_cib(cli: Cli, config: Config, validation: Validation) -> None:
    """Check that this node has the declared agents. On the coordinator, also compare the CIB with the variables."""
    params = config["params"]
    values = config["values"]
    scope = Scope(params["scope"])
    members = list(config["node_names"].values())
    patcher = CibPatcher(cli, config["configuration"], params["secrets"], scope, members, xml=config["cib_xml"])
    try:
        try:
            patcher.load_agents(required=not validation["missing_packages"])
        except MissingAgentError as error:
            # the role node may be about to install the package, or the unit
            validation["unmet"].append({"prerequisites": ["packages", "services"], "message": str(error)})
            patcher.load_agents(required=False)
        _validate_local_resources(cli, config, validation)
        if params["host"] != values["coordinator"]:
            return
        live = make_empty_cib() if values["reset_reason"] else patcher.read_current_cib(params["layout"])
        rename_nodes(live, config["node_names"])
        validate_sbd_fencing(patcher, live, config, validation)
        compare_cib(patcher, live, config, validation)
    except (ValidationError, HostError) as error:
        validation["errors"].append(str(error))


def compare_cib(patcher: CibPatcher, live: Element, config: Config, validation: Validation) -> None:
    """Add the changes, the moves and the facts of the new CIB to the validation. Raises ValidationError, HostError."""
    report, _patch = patcher.compare(live)
    merged = patcher.merge(live).cib
    keys = parse_config(config["corosync_conf"]["text"]).keys
    can_predict = config["joining_nodes"] and not config["values"]["reset_reason"] and are_tools_installed()
    join_moves = patcher.predict_join(merged, config["joining_nodes"]) if can_predict else []
    validation["cib"] = describe_cib(Setup(merged, keys))
    if parse_boolean(read_properties(merged).get("maintenance-mode")) and not is_in_run_maintenance(merged):
        validation["warnings"].append(
            "maintenance-mode is on after this run, so nothing is restarted or moved until it ends"
        )
    is_running = bool(live.findall("status/*")) and are_tools_installed()
    trial = find_trial(patcher.cli, live, merged) if report["changed"] and is_running else None
    all_moves = trial.moves if trial else report["moves"]
    visible_moves = [move for move in all_moves if _affects_clients(move, live, merged)]
    validation["trial"] = trial.names if trial else []
    validation["watch_s"] = min(compute_watch_s(live, merged), config["params"]["settle_timeout"])
    validation["restarts_service"] = bool(visible_moves) and not separates_vip(live, merged)
    validation["cib_changes"] = report["changes"] + [move["message"] for move in all_moves if move not in visible_moves]
    validation["cib_moves"] = [move["message"] for move in visible_moves]
    leaving = [node["name"] for node in config["change"]["removed_nodes"]]
    if (report["changed"] or leaving) and is_running:
        ending = find_endings(patcher.cli, live, merged, config["joining_nodes"], leaving)
        validation["cib_moves"] += [f"{name} ends" for name in ending]
        validation["ending"] = name_clients(live, ending)
        findings = refuse_endings("its resource, its target-role, its constraints and their tickets", ending)
        moves = [move for move in visible_moves if move["resource"].partition(":")[0] not in ending]
        findings = [*findings, *refuse_demotion(_wait_for_successors(patcher.cli, live, moves, config))]
        validation["findings"] = [*validation["findings"], *(finding.to_data() for finding in findings)]
    validation["join_moves"] = [move["message"] for move in join_moves if _affects_clients(move, merged)]
    validation["undeclared"] = report["left_alone"]
    validation["diffs"] += report["diffs"]


def _wait_for_successors(cli: Cli, live: Element, moves: Sequence[Move], config: Config) -> list[str]:
    """Return why no replica is ready for a promoted instance that these moves stop. Raises HostError."""
    reasons = []
    for name in read_promotion_scores(live):
        actions = [move for move in moves if move["resource"].partition(":")[0] == name]
        target = next((move["target"] for move in actions if move["action"] == "promote"), "")
        for node in sorted({move["source"] for move in actions} - {"", target}):
            reasons += wait_for_replicas(cli, node, [name], config["params"]["settle_timeout"], target)
    return reasons


def _affects_clients(move: Move, *cibs: Element) -> bool:
    """Return whether clients notice a move. They do not for a fence device or a link monitor."""
    devices = {get_id(device) for cib in cibs for device in cib.findall(".//primitive[@class='stonith']")}
    return move["resource"].partition(":")[0] not in devices and not move["resource"].startswith(MONITOR_ID_PREFIXES)


def _validate_local_resources(cli: Cli, config: Config, validation: Validation) -> None:
    """Find what would start a declared resource beside the cluster. Raises ValidationError."""
    template = parse_template(config["cib_xml"])
    configuration = add_group_agents(config["configuration"], ExistingObjects())
    index = build_resources(configuration, AgentInputs({}, {}, {}), (), template)
    resources = [index.by_name[name] for name in index.top_level]
    local = read_local_resources(cli.run, resources, network.read_links(cli.run))
    # A new node has no CIB yet, so every address would be new to it.
    if config["params"]["host"] == config["values"]["coordinator"]:
        addresses = {resource["address"] for resource in local.values()} - {"", *config["current_addresses"]}
        validation["new_addresses"] = network.probe_addresses(cli.run, addresses)
    layout = config["params"]["layout"]
    unsafe = [finding for primitive in list_primitives(resources) for finding in check_commands(primitive, layout)]
    for alert in build_alerts(configuration, {}) + template.list_objects("alerts"):
        unsafe += check_alert(alert, layout)
    validation["findings"] += [ROOT_COMMAND_UNSAFE.complete(finding).to_data() for finding in unsafe]
    for primitive in list_primitives(resources):
        resource = local[primitive.name]
        if primitive.agent == CHECK_AGENT and "unit" in primitive.parameters:
            validation["findings"] += _try_check(cli, primitive, list_admins(layout))
        if parse_boolean(primitive.meta.get("is-managed")) is False:
            continue
        if resource["is_enabled"]:
            validation["enabled_units"].append(resource["unit"])
        if resource["is_active"] and not primitive.is_cloned:
            validation["active_resources"].append(primitive.name)
        for start in find_starts_beside_unit(primitive.name, resource):
            refusal = STARTS_OUTSIDE_CLUSTER.refuse(
                config["params"]["host"], start.text, start.remedy, subject=start.subject
            )
            validation["findings"].append(replace(refusal, command=start.command).to_data())


def _try_check(cli: Cli, check: Primitive, admins: Sequence[int]) -> list[FindingData]:
    """Try a check if it is new, and a running cluster has its service here."""
    options = check.parameters
    if not systemd.is_running(systemd.read_unit(cli.run, options["unit"], "ActiveState", "MainPID")):
        return []
    try:
        cib = cli.query_cib()
    except HostError:
        return []
    units = [primitive.unit for primitive in list_primitives(cib.findall("configuration/resources/*"))]
    if options["unit"] not in units or any(known.parameters == options for known in list_agents(cib, CHECK_AGENT)):
        return []
    target = [options["url"]] if "url" in options else shlex.split(options["command"])
    return try_new_check(NewCheck(options["group"], target, options["user"], float(options["seconds"]), admins))


def _has_pending_changes(config: Config, validation: Validation) -> bool:
    change = config["change"]
    return any(
        (
            change["action"] != "none",
            change["service_changes"],
            change["restarts_qdevice"],
            change["removed_nodes"],
            config["in_run_maintenance"],
            config["record_files"],
            validation["diffs"],
            validation["outdated_keys"],
            validation["agents_differ"],
            validation["drop_ins_differ"],
            validation["sbd"]["reasons"],
            validation["sbd"]["files_differ"],
            validation["enabled_units"],
            validation["missing_packages"],
            validation["upgrades"],
            validation["restart_reasons"],
            validation["certificate_reason"],
            validation["pcs_reason"],
        )
    )


def find_upgrades(cli: Cli, names: Sequence[str]) -> list[str]:
    """Update the package lists, and return the packages that an upgrade would install. Raises HostError."""
    if not names:
        return []
    if detect_os_family() == "RedHat":
        return cli.check_output("dnf", "repoquery", "--quiet", "--refresh", "--upgrades", *names).split()
    cli.check_output("apt-get", "update")
    output = cli.check_output("apt-get", "--simulate", "--no-install-recommends", "install", *names)
    return re.findall(r"(?m)^Inst (\S+)", output)
