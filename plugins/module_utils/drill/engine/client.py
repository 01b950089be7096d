# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The phases on the client: CLIENT chooses it, PROBE starts the probes there, COLLECT takes their samples."""

from __future__ import annotations

from collections.abc import Sequence

from ..analysis.measures import COARSE_MS
from ..probe.spec import (
    ADDRESS_KINDS,
    MAX_PROBES,
    ProbeOptions,
    SpecError,
    get_port,
    parse_probe,
    parse_run,
    switch_to_mysql,
)
from ..profile import Profile
from .pace import TRIAL_INTERVAL_MS, choose_intervals, is_paced
from .services import Service, find_service
from .state import Machine, Phase
from .types import CONTROLLER, Assess, DrillError, Reply, Request, Settings

HEALED_BY_TIMER = "The auto-heal timer healed the fault while it was being measured."
#: to find out whether a host reaches the service
_TRY_STEADY_MS = 300
_TRY_TIMEOUT_S = 4
#: seconds to wait for a steady service before a fault
_BASELINE_TIMEOUT_S = 30
#: seconds that the probes last longer if the user's playbook rebuilds a node
_REJOIN_S = 600
#: One run tests the client with all probes.
_MOST_OTHER_VIPS = MAX_PROBES // 2
#: These kinds write. Before the drill is confirmed, they only open a connection.
_WRITING_KINDS = ("redis", "session", "elasticsearch", "elasticsearch_master", "elasticsearch_health")


def list_probes(machine: Machine) -> list[ProbeOptions]:
    """Return the user's probes, or those of the system that the client can use. Raises DrillError."""
    settings = machine.settings
    profile = machine.cluster.profile
    probes = list(settings.probes or (profile.probes if profile else ()))
    if not probes and settings.vip and not machine.cluster.profile_error:
        probes = [{"name": "ping", "kind": "icmp", "target": settings.vip}]
    if not probes:
        error = machine.cluster.profile_error
        raise DrillError(
            f"{error}. Or set drill_probes." if error else "No probes are known for this cluster. Set drill_probes."
        )
    try:
        parse_run({"run_id": settings.id, "probes": probes})
    except SpecError as error:
        raise DrillError(f"drill_probes: {error}.") from None
    return _apply_client_test(machine, probes)


def _apply_client_test(machine: Machine, probes: Sequence[ProbeOptions]) -> list[ProbeOptions]:
    """Return the probes that the client can use, each of the kind and at the pace that its service needs."""
    return [
        {**probe, "interval_ms": machine.intervals[probe["name"]]} if probe["name"] in machine.intervals else probe
        for probe in switch_to_mysql(probes, machine.mysql_probes)
        if probe["name"] not in machine.dropped_probes
    ]


def list_probes_at(machine: Machine, vip: str) -> list[ProbeOptions]:
    """Return the probes of a drill that asks this VIP. Raises DrillError."""
    if vip not in machine.cluster.other_profiles:
        return list_probes(machine)
    probe = _list_other_probes(machine).get(vip)
    return _apply_client_test(machine, [probe] if probe else [])


def _list_other_probes(machine: Machine) -> dict[str, ProbeOptions]:
    """Return each other VIP -> the probe for its first port. Their names differ, so that one run can try them all."""
    probes: dict[str, ProbeOptions] = {}
    for vip, profile in machine.cluster.other_profiles.items():
        if isinstance(profile, Profile) and profile.watched is not None:
            for probe in [entry for entry in profile.probes if entry["kind"] not in ADDRESS_KINDS][:1]:
                probes[vip] = {**probe, "name": f"{probe['name']}-at-{vip.replace(':', '-')}"}
    return dict(list(probes.items())[:_MOST_OTHER_VIPS])


def find_services(machine: Machine) -> dict[str, Service]:
    """Return each VIP with its service. Raises DrillError."""
    settings = machine.settings
    cluster = machine.cluster
    if not (cluster.profile and cluster.profile.vip):
        return {}
    services = {}
    for vip in (cluster.profile.vip, *cluster.profile.other_vips):
        is_first = vip == cluster.profile.vip
        profile = cluster.profile if is_first else cluster.other_profiles.get(vip)
        layer = f" -e ha_system={settings.systems[-1]}" if settings.is_stack else ""
        alone = f"Drill it alone:{layer} -e drill_vip={vip}"
        probe = _list_other_probes(machine).get(vip)
        if not isinstance(profile, Profile):
            services[vip] = Service(vip, obstacle=profile or f"the probes ask another address. {alone}")
        elif not is_first and machine.client in (profile.holder, *profile.standbys):
            services[vip] = Service(vip, obstacle=f"the client can become its holder. {alone}")
        elif not (is_first or probe) and profile.watched is not None and profile.service_probes:
            services[vip] = Service(vip, obstacle=f"one series asks at most {_MOST_OTHER_VIPS} more VIPs. {alone}")
        elif probe and probe["name"] in machine.dropped_probes:
            problem = machine.dropped_probes[probe["name"]]
            services[vip] = Service(vip, obstacle=f"{problem}. Use another client: -e drill_client=HOST")
        else:
            facts = cluster.facts[profile.balancer or profile.holder]
            services[vip] = find_service(profile, facts, list_probes_at(machine, vip), settings.vip_unit * is_first)
    return services


def describe_client(machine: Machine) -> str:
    """Return who the client is, and why."""
    if machine.settings.client:
        return f"{machine.client} (drill_client)"
    if machine.client != CONTROLLER and machine.cluster.profile and machine.cluster.profile.is_one_machine:
        return f"{machine.client}, which has all members"
    return "the controller" if machine.client == CONTROLLER else f"{machine.client}, which cannot become the holder"


def list_candidates(machine: Machine) -> list[str]:
    """Return the hosts that are tried as the client, in this order. Raises DrillError."""
    settings = machine.settings
    cluster = machine.cluster
    probes = _list_test_probes(settings, list_probes(machine))
    has_paced_probe = any(is_paced(settings, probe) for probe in settings.probes)
    if settings.client and ((settings.probes and not has_paced_probe) or not probes):
        machine.client = settings.client
        return []
    if settings.client:
        return [settings.client]
    if cluster.profile and cluster.profile.is_one_machine and probes:
        return [cluster.profile.holder]
    bystanders = list(cluster.profile.bystanders[:1]) if cluster.profile else []
    if any(facts.get("is_controller") for facts in cluster.facts.values()):
        machine.rejected_clients["the controller"] = "it is a node of the cluster"
        return bystanders
    if not probes:
        machine.client = CONTROLLER
        return []
    return [CONTROLLER, *bystanders]


def list_unasked(machine: Machine) -> dict[str, str]:
    """Return each service, or port of ``ha_client_ports``, whose outage no probe measures -> why."""
    profile = machine.cluster.profile
    if not profile:
        return {}
    if not machine.settings.probes:
        dropped = {
            name: f"{problem}. Correct that, or use another client: -e drill_client=HOST"
            for name, problem in machine.dropped_probes.items()
            if name in profile.service_probes
        }
        return {**profile.unasked, **dropped}
    # A command may ask any port. So the plan names the others, and no verdict depends on them.
    return {} if _has_command(machine) else _list_unasked_by_user(machine.settings.probes, profile)


def describe_gaps(machine: Machine) -> list[str]:
    """Return the sentences of the plan about what the probes leave out."""
    profile = machine.cluster.profile
    if profile and _has_command(machine):
        names = ", ".join(_list_unasked_by_user(machine.settings.probes, profile))
        return [f"Not asked, unless your command in drill_probes does that: {names}."] if names else []
    if unasked := list_unasked(machine):
        return [f"The outage of {name} is not tested: {reason}." for name, reason in unasked.items()]
    if not machine.settings.probes and all(probe["kind"] in ADDRESS_KINDS for probe in list_probes(machine)):
        return ["Only ping is measured. To measure a service, too, name its ports in ha_client_ports."]
    return []


def _has_command(machine: Machine) -> bool:
    return any(probe["kind"] == "command" for probe in machine.settings.probes or ())


def _list_unasked_by_user(all_probes: Sequence[ProbeOptions], profile: Profile) -> dict[str, str]:
    probes = [probe for probe in all_probes if probe["kind"] != "command"]
    ports = {get_port(probe) for probe in probes if probe["kind"] not in ADDRESS_KINDS}
    required = [probe for probe in profile.probes if probe["name"] not in profile.optional_probes]
    wanted = [probe for probe in profile.probes if probe["name"] in profile.service_probes] or (
        [] if ports else required
    )
    missing = {get_port(probe) for probe in wanted if probe["kind"] not in ADDRESS_KINDS} - ports
    # A probe of another port, or of another address, may be for what the drill could not have asked by itself.
    known = {(probe["target"], get_port(probe)) for probe in profile.probes}
    asks_more = any(
        (probe["target"], get_port(probe)) not in known for probe in probes if probe["kind"] not in ADDRESS_KINDS
    )
    unasked = {f"port {port}": "drill_probes has no probe for it" for port in sorted(missing)}
    return unasked if asks_more else {**profile.unasked, **unasked}


def request_client_test(machine: Machine, _host: str) -> Request:
    """Return the request that tests whether a host reaches the service, and how long an answer takes."""
    probes = _list_test_probes(machine.settings, [*list_probes(machine), *_list_other_probes(machine).values()])
    commands_s = [parse_probe(probe).timeout_us / 10**6 for probe in probes if probe["kind"] == "command"]
    timeout_s = _TRY_TIMEOUT_S + max(commands_s, default=0)
    return Request(
        probe={
            "state": "tried",
            "run_id": f"{machine.settings.id}-try",
            "probes": probes,
            "max_seconds": 26 + timeout_s,
            "steady_ms": _TRY_STEADY_MS,
            "timeout": timeout_s,
        }
    )


def handle_client_test(machine: Machine, host: str, reply: Reply) -> None:
    """Make the host the client if it has reached the service. Otherwise record why it is rejected."""
    profile = machine.cluster.profile
    of_other_vips = [probe["name"] for probe in _list_other_probes(machine).values()]
    problems = {name: cause for name, cause in reply.probe.get("problems", {}).items() if name not in of_other_vips}
    optional = profile.optional_probes if profile and not machine.settings.probes else ()
    if reply.error or set(problems) - set(optional) or len(problems) == len(list_probes(machine)):
        machine.rejected_clients["the controller" if host == CONTROLLER else host] = reply.error or _format_problems(
            problems
        )
        return
    machine.client = host
    probes = [*list_probes(machine), *_list_other_probes(machine).values()]
    machine.intervals = choose_intervals(machine.settings, probes, reply.probe.get("latencies_ms", {}))
    machine.dropped_probes = dict(reply.probe.get("problems", {}))
    machine.mysql_probes = reply.probe.get("mysql_probes", [])
    machine.pending = []
    machine.messages += [
        f"The answers to {name} take long, so it asks only every {interval:g} ms."
        for name, interval in machine.intervals.items()
        if interval > COARSE_MS
    ]
    machine.messages += [f"Probes left out: {_format_problems(problems)}."] if problems else []


def finish_client_choice(machine: Machine, _assess: Assess) -> Phase:
    """Go on to the plan. Raises DrillError if no host has reached the service."""
    if machine.client:
        return Phase.PLAN
    reasons = " ".join(f"From {host}: {reason}." for host, reason in machine.rejected_clients.items())
    raise DrillError(
        f"No client is served, so nothing was broken. {reasons} If the service works for other hosts, add one of "
        "them to the inventory, and name it: -e drill_client=HOST. It needs only Python."
    )


def list_probe_hosts(machine: Machine) -> list[str]:
    """Return the node whose process needs a unit, those that have files for the probes, and then the client."""
    targets = [machine.current.planned.target] if machine.current.process else []
    return [*targets, *dict.fromkeys(node for node, _path in _list_missing_files(machine).values()), machine.client]


def request_probes(machine: Machine, host: str) -> Request:
    """Give a process its unit, read passwords and certificates on a node, or start the probes."""
    settings = machine.settings
    profile = machine.cluster.profile
    if machine.current.process:
        return Request(node={"process": machine.current.process})
    if missing := _list_missing_files(machine):
        return Request(node={"files": {name: path for name, (node, path) in missing.items() if node == host}})
    files = profile.files if profile and not settings.probes else {}
    waiting_s = max(settings.timeout_seconds, _compute_timeout_s(machine))
    rejoin_s = _REJOIN_S if machine.current.planned.rejoins else 0
    texts = {name: machine.client_files.get(name, file.text) for name, file in files.items()}
    return Request(
        reads_clock=host not in machine.clocks,
        probe={
            "state": "started",
            "run_id": machine.current.id,
            "probes": [_require_replicas(machine, probe) for probe in machine.probes],
            "files": {**texts, **machine.sessions},
            "max_seconds": 2 * _BASELINE_TIMEOUT_S + 2 * waiting_s + rejoin_s,
            "steady_ms": settings.baseline_ms,
            "timeout": min(settings.timeout_seconds, _BASELINE_TIMEOUT_S) + settings.baseline_ms / 1000,
        },
    )


def _require_replicas(machine: Machine, probe: ProbeOptions) -> ProbeOptions:
    """Let a probe's own index have its replicas before a fault. While a node is broken, they may have no place."""
    if probe["kind"] != "elasticsearch":
        return probe
    return {"wait_for_replicas": not machine.faults, **probe}


def handle_probe_start(machine: Machine, host: str, reply: Reply) -> None:
    """Store the files that a node has returned. Fail the series if the probes did not start or are not steady."""
    files = machine.cluster.profile.files if machine.cluster.profile else {}
    machine.client_files.update({name: files[name].extract(text) for name, text in reply.node.get("files", {}).items()})
    machine.current.process = None
    machine.current.began_ns = reply.at_ns
    if reply.error:
        where = "the controller" if host == CONTROLLER else host
        machine.fail(f"'{machine.current.planned.title}' was not started. On {where}: {reply.error}")
        machine.pending = []


def finish_probes(machine: Machine, _assess: Assess) -> Phase:
    """Go on to the fault. After an error, heal the faults of earlier steps, or end."""
    if not machine.error:
        return Phase.BREAK
    return Phase.HEAL if machine.faults else Phase.END


def request_samples(machine: Machine, _host: str) -> Request:
    """Wait until the service is steady again. If nothing was broken, only remove the probes."""
    measurement = machine.current
    if measurement.fault is None:
        return Request(probe={"state": "absent", "run_id": measurement.id})
    return Request(
        probe={
            "state": "collected",
            "run_id": measurement.id,
            "steady_ms": machine.settings.steady_ms,
            "timeout": _compute_timeout_s(machine),
            "watch_seconds": measurement.planned.watch_s,
            "return_sessions": machine.settings.is_stack and not machine.settings.probes,
        }
    )


def handle_samples(machine: Machine, host: str, reply: Reply) -> None:
    """Store the samples. A service that has not come back gives a note, not an error."""
    measurement = machine.current
    measurement.samples = reply.probe.get("samples", "")
    machine.sessions = reply.probe.get("sessions", {})
    if reply.error:
        machine.fail(f"The samples of '{measurement.planned.title}' are lost. On {host}: {reply.error}")
    if any(0 < fault.deadline_ns < reply.done_ns for fault in machine.faults):
        measurement.notes.append(HEALED_BY_TIMER)
    if problems := reply.probe.get("problems"):
        measurement.is_served = False
        measurement.notes.append(f"The service was not steady again. {_format_problems(problems)}.")


def _compute_timeout_s(machine: Machine) -> float:
    """Return how long to wait for a steady service after the fault.

    At twice the budget the verdict is certain. To wait longer would only keep the cluster broken.
    """
    planned = machine.current.planned
    settings = machine.settings
    spare_s = settings.steady_ms / 1000 + 15
    if planned.restarts_unit and not (settings.budgets or planned.step.get("budgets")):
        return min(settings.timeout_seconds, spare_s)
    if planned.bound is None and "vip" in machine.queue[0]:
        # Before the auto-heal timer: its end of the outage would look like the work of a check.
        return max(planned.max_seconds - spare_s, spare_s)
    if planned.bound is None:
        return settings.timeout_seconds
    return 2 * max(planned.watch_s, planned.bound.outage_ms / 1000) + spare_s


def _list_missing_files(machine: Machine) -> dict[str, tuple[str, str]]:
    profile = machine.cluster.profile
    files = profile.files if profile and not machine.settings.probes else {}
    return {
        name: (file.node, file.path) for name, file in files.items() if file.path and name not in machine.client_files
    }


def _list_test_probes(settings: Settings, probes: Sequence[ProbeOptions]) -> list[ProbeOptions]:
    """Return the probes for the test of a client. Writing kinds become TCP probes.

    A command may write, too. It runs only to find its pace, and only in a drill that is confirmed.
    """
    tested: list[ProbeOptions] = []
    for probe in probes:
        if probe["kind"] in _WRITING_KINDS:
            port = get_port(probe)
            tested.append(
                {"name": probe["name"], "kind": "tcp", "target": probe["target"], "port": port, "interval_ms": 50}
            )
        elif is_paced(settings, probe) and (settings.may_break or probe["kind"] != "command"):
            tested.append({**probe, "interval_ms": TRIAL_INTERVAL_MS})
        elif probe["kind"] != "command":
            tested.append(probe)
    return tested


def _format_problems(problems: dict[str, str]) -> str:
    return "; ".join(f"{name}: {cause}" for name, cause in problems.items())
