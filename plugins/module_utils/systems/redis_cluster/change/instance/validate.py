# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out what one instance needs in order to run its rendered files. Changes nothing."""

from __future__ import annotations

import errno
import glob
import ipaddress
import os
import socket
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Optional

from .....catalogue.finding import FindingData
from .....catalogue.rule import Gate
from .....host.mounts import describe_memory_dir, is_in_memory
from .....pipeline.endings import SHUTS_OUT_CLIENTS
from ...config.acl import parse_acl
from ...config.instance import InstanceFiles, RunningInstance, ServerSettings
from ...config.parser import Config, FileError
from ...config.replies import parse_nodes
from ...read.local import LocalInstance, WrongPassword, create_reader, load_rendered_files, read_saved_nodes
from ...read.resp import CommandError, Unreachable
from ...types import InstanceConfig, InstanceData, InstanceValidation, NodeConfig, TlsSwitch
from .. import refusals
from ..effects import describe_change
from ..planned import describe_rendered
from . import clients, compare
from .check import check_instance, format_errors
from .data import read_running_data, read_stopped_data
from .formats import read_data_format
from .sandbox import ConfigRejected, run_test_server

_PORT_DIRECTIVES = ("port", "tls-port", "cluster-port")
_LAYOUT_ERROR = (
    "the instance runs with another redis_cluster_service_name, redis_cluster_unit_dir or "
    "redis_cluster_runtime_dir. Set the "
    "former value. To change it, stop and disable the instances of one machine, remove their units, and run again"
)


@dataclass
class InstanceResult:
    """The action that an instance needs, with errors and warnings."""

    validation: InstanceValidation
    errors: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    #: addresses in ``bind`` that the node does not have
    missing_addresses: list[str] = field(default_factory=list)


def object_to(gate: Gate, text: str, remedy: str, subject: str = "") -> FindingData:
    """Return an entry of ``InstanceValidation.unsafe``. Without a subject, the plan gives it the instance."""
    return gate.refuse("", text, remedy, subject=subject).to_data()


def _report_no_answer(error: Exception, port: int, result: InstanceResult) -> None:
    result.validation["action"] = "start"
    result.validation["reasons"] = [str(error)]
    if isinstance(error, WrongPassword):
        # No consent helps: after a restart with a mistyped password, all clients would be locked out.
        result.errors.append(f"port {port}: {error}")
    else:
        text = f"{error}. It would be restarted without a failover"
        result.validation["unsafe"] = [object_to(refusals.RESTART_WITHOUT_ANSWER, text, "Correct that")]


def validate_instance(node: NodeConfig, instance: InstanceConfig, *, is_installed: bool) -> InstanceResult:
    """Apply the rules with the included files, test the files with the real server, and compare with what runs."""
    desired = load_rendered_files(instance)
    result = InstanceResult(describe_start(desired.config))
    files = describe_rendered(node, instance, create_reader(instance).read_include)
    result.validation["files"] = files
    result.errors = check_instance(node, instance, create_reader(instance).read_include)
    if any(finding["rule"] == "config-invalid" for finding in files["findings"]):
        return result
    result.errors += format_errors(instance, check_bind(desired.config, node["address"]))
    if result.errors:
        return result
    try:
        tested = run_test_server(node["server"]["binary"], node["server"]["user"], desired) if is_installed else None
    except ConfigRejected as rejected:
        error = replace(rejected.error, message=f"the server refuses the configuration: {rejected.error.message}")
        result.errors = format_errors(instance, [error])
        return result

    local = LocalInstance(node["layout"], instance["port"], node["passwords"])
    data_dir = desired.config.get("dir")
    if desired.config.get("appendonly") == "yes" and is_in_memory(data_dir):
        # An instance that has its data there already can still be changed.
        messages = result.warnings if os.path.isdir(data_dir) else result.errors
        messages.append(describe_memory_dir("redis_cluster_data_dir", os.path.dirname(data_dir)))
    if local.is_enabled != node["enabled"] and not local.needs_boot_change(node["enabled"]):
        was, verb = ("enabled", "disable") if local.is_enabled else ("disabled", "enable")
        result.warnings.append(
            f"{local.unit} was {was} by hand and stays so. To undo it: systemctl {verb} {local.unit}"
        )
    if local.port in node["left_stopped"]:
        _inspect_stopped_instance(local, desired.config, result.validation)
        # The unit of a masked instance is a link to /dev/null, and stays one.
        is_written = local.written == desired or not local.written.unit_text
        result.validation["action"] = "none" if is_written else "reload"
        result.validation["reasons"] = [] if is_written else ["its files differ; it stays stopped"]
        result.validation["changes"] = [] if is_written else ["files"]
        return result
    try:
        running = local.read_if_running()
        is_loading = running is not None and running.settings.info["loading"] == "1"
        # With damaged files, it loads and ends again and again.
        if running and is_loading and running.settings.info["role"] == "master" and is_installed:
            data = _read_member_data(node, desired.config)
            if data and data["is_damaged"]:
                _inspect_stopped_instance(local, desired.config, result.validation)
                result.validation["data"] = data
                return result
        if running:
            _compare_running_instance(node, local, running, result, desired=desired, tested=tested)
            if node["counts_keys"] and running.settings.info["cluster_enabled"] == "1" and not is_loading:
                with local.connect() as client:
                    result.validation["data"] = read_running_data(client)
    except (CommandError, Unreachable) as error:
        _report_no_answer(error, instance["port"], result)
        return result
    if running is None:
        if (
            os.path.exists(former := local.written.config.get("unixsocket"))
            and os.path.dirname(former) != local.runtime_dir
        ):
            result.errors = [f"instance {local.port}: {_LAYOUT_ERROR}"]
            return result
        _inspect_stopped_instance(local, desired.config, result.validation)
        # Without the server, files cannot be read. The run plans again after it has installed it.
        if is_installed or not result.validation["data_format"]:
            result.validation["data"] = _read_member_data(node, desired.config)
    result.errors += _check_ports(desired.config, running)
    result.errors = [f"instance {local.port}: {message}" for message in result.errors]
    result.missing_addresses = [
        address for address in desired.config.get("bind").split() if _try_bind(address, 0) == errno.EADDRNOTAVAIL
    ]
    return result


def check_bind(config: Config, address: str) -> list[FileError]:
    """Return an error if a member does not listen on the address that it announces, although the node has it.

    An address that the node does not have may be translated by the network.
    """
    try:
        announced, *bound = map(ipaddress.ip_address, [address, *config.bind_addresses])
    except ValueError:  # a host name
        return []
    is_bound = any(
        entry == announced or (entry.is_unspecified and entry.version == announced.version) for entry in bound
    )
    if config.get("cluster-enabled") != "yes" or is_bound or _try_bind(address, 0):
        return []
    return [config.make_error("bind", f"clients and instances connect to {address}, which bind does not have. Add it")]


def _read_member_data(node: NodeConfig, desired: Config) -> Optional[InstanceData]:
    """Return the shard and keys in the data files of a cluster member, or None for a standalone instance."""
    if desired.get("cluster-enabled") != "yes":
        return None
    return read_stopped_data(node["server"]["binary"], node["server"]["user"], desired)


def _try_bind(address: str, port: int) -> int:
    """Return the error number of an attempt to use a port, or 0 if it is free."""
    try:
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET) as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            probe.bind((address, port))
    except OSError as error:
        return error.errno or 0
    return 0


def describe_start(desired: Config) -> InstanceValidation:
    """Return the validation of an instance that does not run, and so has to be started."""
    myself = next((line for line in read_saved_nodes(desired.get("dir")) if line.is_myself), None)
    return InstanceValidation(
        action="start",
        reasons=["it does not run"],
        changes=[],
        settings=[],
        revokes=False,
        unsafe=[],
        files=None,
        is_volatile=desired.is_volatile,
        id=myself.id if myself else "",
        known_address=myself.host if myself else "",
        data_format=0,
        has_aof=False,
        tls_switch=None,
        data=None,
    )


def _inspect_stopped_instance(local: LocalInstance, desired: Config, validation: InstanceValidation) -> None:
    """Record in ``validation`` which data files a stopped instance has, and whether it would still find them."""
    data_dir = desired.get("dir")
    before = local.written.config
    aof_dir, aof_file = (desired.get(name, compare.STORAGE[name][0]) for name in ("appenddirname", "appendfilename"))
    has_aof_file = bool(glob.glob(f"{data_dir}/{aof_dir}/*.manifest")) or os.path.exists(f"{data_dir}/{aof_file}")
    validation["has_aof"] = has_aof_file and desired.get("appendonly") == "yes"
    validation["data_format"] = read_data_format(data_dir)
    advice = "Move them, or start it with the former value"
    if "/before-" in data_dir and not os.path.isdir(data_dir):
        advice = f"Check the name: {data_dir} does not exist"
    if os.path.isdir(before.get("dir")):
        validation["unsafe"] = [
            object_to(refusals.START_WITHOUT_FILES, f"{label} changes, so it would start without its files", advice)
            for label in compare.find_storage_changes(desired, before, can_enable_aof=False)
            if label != "redis_cluster_data_dir" or not os.path.isdir(data_dir)
        ]


def _check_ports(desired: Config, running: Optional[RunningInstance]) -> list[str]:
    """Return an error for each new port of the instance that another program uses."""
    ports = {desired.get(name, "0") for name in _PORT_DIRECTIVES} - {"0"}
    if running:
        ports -= {running.settings.values.get(name, running.started.config.get(name)) for name in _PORT_DIRECTIVES}
    return [
        f"port {port} of {address} is used by another program. See 'ss -ltnp'"
        for port in sorted(filter(str.isdigit, ports))
        for address in desired.bind_addresses
        if _try_bind(address, int(port)) == errno.EADDRINUSE
    ]


def _compare_running_instance(
    node: NodeConfig,
    local: LocalInstance,
    running: RunningInstance,
    result: InstanceResult,
    *,
    desired: InstanceFiles,
    tested: Optional[ServerSettings],
) -> None:
    """Record in ``result`` whether a running instance needs a reload or a restart, and what prevents that."""
    difference = compare.compare_instance(desired, tested, running)
    validation = result.validation
    changes = [*difference.restart_changes, *difference.settings]
    if difference.loads_users:
        changes.append("users")
    if local.needs_boot_change(node["enabled"]):
        changes.append("boot")
    if not changes and local.written != desired:
        changes.append("files")
    validation["action"] = "restart" if difference.restart_changes else "reload" if changes else "none"
    validation["changes"] = changes
    validation["settings"] = list(difference.settings)
    validation["revokes"] = clients.revokes_secret(parse_acl(local.started.acl_text), parse_acl(desired.acl_text))
    validation["reasons"] = list(map(describe_change, changes))
    validation["unsafe"] = [
        object_to(refusals.LIMIT_TOO_LOW, text, "Raise it", name)
        for name, text in compare.find_exceeded_limits(desired, tested, running)
    ]
    if node["passwords"][0] and parse_acl(local.started.acl_text).accepts("default", ""):
        text = "clients that send no password would be locked out"
        validation["unsafe"].append(
            object_to(refusals.PASSWORD_LOCKS_OUT, text, "Give them the password first", "default")
        )
    connections = _read_connections(local) if changes else []
    validation["unsafe"] += _find_shut_out(desired, tested, running, connections)
    if difference.users_by_hand:
        result.warnings.append(
            f"instance {local.port}: what was changed by hand in the users {', '.join(difference.users_by_hand)} stays "
            "so. A crash or a reboot undoes it. To keep it, put it into redis_cluster_users"
        )
    if not local.written.unit_text:
        result.errors.append(_LAYOUT_ERROR)
    result.errors += compare.find_obstacles(desired, running, difference)
    if difference.restart_changes and running.settings.info["cluster_enabled"] == "1":
        _inspect_member_restart(node["address"], local, desired.config, running, result)
    if difference.switches_tls:
        validation["tls_switch"] = _describe_tls_switch(
            node["address"], local.port, desired.config, running.settings, connections
        )


def _read_connections(local: LocalInstance) -> list[clients.Connection]:
    """The command may be disabled."""
    with local.connect() as client:
        replies = client.pipeline([["CLIENT", "LIST", "TYPE", kind] for kind in ("normal", "pubsub")])
    return clients.parse_connections("".join(reply for reply in replies if isinstance(reply, str)))


def _find_shut_out(
    desired: InstanceFiles,
    tested: Optional[ServerSettings],
    running: RunningInstance,
    connections: Sequence[clients.Connection],
) -> Iterator[FindingData]:
    for name, text in clients.find_shut_out(desired, running, connections):
        yield object_to(SHUTS_OUT_CLIENTS, text, "Change these clients first", name)
    if tested and tested.users and running.settings.users:
        for name in clients.list_locked_out_users(desired, tested, running, connections):
            text = f"clients are logged in as {name}, and that user would lose its login or a right"
            yield object_to(refusals.USER_LOSES_RIGHTS, text, "See redis_cluster_users", name)


def _inspect_member_restart(
    address: str,
    local: LocalInstance,
    desired: Config,
    running: RunningInstance,
    result: InstanceResult,
) -> None:
    """Find the cases in which a member of a cluster cannot simply be restarted in its turn."""
    with local.connect() as client:
        lines = parse_nodes(client.call("CLUSTER", "NODES"))
    myself = next(line for line in lines if line.is_myself)
    validation = result.validation
    if address in desired.bind_addresses and {address, "0.0.0.0", "::"}.isdisjoint(local.started.config.bind_addresses):  # noqa: S104 - compared, not bound
        if _try_bind(myself.host, 0) == errno.EADDRNOTAVAIL:
            validation["action"] = "start"
            validation["reasons"] = [f"its address {myself.host} is gone"]
            return
        # If it announces the address already, this run repairs its bind.
        if myself.host != address:
            result.errors.append(
                f"the instance does not listen on {address} yet. Add that to redis_cluster_bind in one run, "
                "and change redis_cluster_address in the next"
            )
    # It may need the restart to follow its master, so it cannot wait for a healthy cluster.
    has_master = any(line.id == myself.master and line.is_connected and not line.is_failing for line in lines)
    if has_master and running.settings.info.get("master_link_status") == "down":
        validation["action"] = "start"


def _describe_tls_switch(
    address: str, port: int, desired: Config, settings: ServerSettings, connections: Sequence[clients.Connection]
) -> TlsSwitch:
    """Return the present and the new TLS settings of an instance, and the clients that would be locked out."""
    current = {name: settings.values.get(name, off) for name, off in compare.TRANSPORT.items()}
    names = [*compare.TRANSPORT, *desired.tls_file_directives]
    after = {name: desired.get(name, compare.TRANSPORT.get(name, "")) for name in names}
    closed = [current[name] for name in ("port", "tls-port") if current[name] not in ("0", after[name])]
    return TlsSwitch(
        port=port,
        address=address,
        current=current,
        wanted=after,
        closed_ports=closed,
        locked_out=sorted({connection.peer for connection in connections if connection.port in closed}),
    )
