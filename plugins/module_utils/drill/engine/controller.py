# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The phases on the controller: PLAN prints what will be broken, JUDGE gives a verdict and chooses the next step."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Optional

from ...catalogue.output import format_findings
from ..analysis.clock import Clock
from ..analysis.measures import EVERY_PROBE
from ..probe.spec import KINDS as PROBE_KINDS
from ..probe.spec import can_see_freeze, format_target
from ..profile import NO_OUTAGE, Effect
from ..report.formatting import describe_not_tried, format_seconds
from ..report.text import format_table
from .client import describe_client, describe_gaps, find_services, list_probes, list_probes_at, list_unasked
from .coverage import find_service_fault, list_not_tried
from .gates import DESTROYS_DATA
from .names import find_missing_names
from .series import add_drills, format_title, suggest_word
from .services import NO_REQUEST, Service, build_service_drills, explain_failed_start, explain_failure
from .state import Machine, Measurement, Phase
from .steps import (
    PlannedStep,
    describe_other_systems,
    find_data_risk,
    has_local_standby,
    list_outage_budgets,
    plan_steps,
)
from .types import Assess, DrillError, Reply, Request

_GOOD = ("pass", "measured", "untested")
_UNKNOWN_CLOCK = Clock(offset_ns=0, uncertainty_ns=10**9)


def finish_plan(machine: Machine, _assess: Assess) -> Phase:
    """Print the plan. Raises DrillError if one of its steps must not run."""
    settings = machine.settings
    cluster = machine.cluster
    probes = list_probes(machine)
    if cluster.profile and cluster.profile.is_one_machine and not (settings.drills or machine.progress):
        machine.queue = [drill for drill in machine.queue if drill["steps"][-1]["fault"] == "service_start"]
    machine.services = find_services(machine)
    if not settings.drills:
        added = build_service_drills(settings, list(machine.services.values()))
        machine.queue = add_drills(machine.queue, added, machine.progress)
    played = _plan_series(machine)
    steps = [planned for _vip, planned in played]
    profile = cluster.profile
    progress = machine.progress
    subject = " behind ".join(settings.systems) or "Cluster"
    lines = [f"{subject}: {', '.join(settings.nodes)}. {profile.summary if profile else ''}"]
    targets = ", ".join(f"{probe['name']} ({format_target(probe)})" for probe in probes)
    lines.append(f"The client is {describe_client(machine)}. It asks: {targets}.")
    lines += [_describe_service(service) for service in machine.services.values() if service.unit]
    if progress:
        lines.append(
            f"Game day with seed {progress['seed']}: {len(progress['done'])} of {len(progress['order'])} done."
        )
    rows = [[planned.title, planned.target, _describe_effect(planned)] for planned in steps]
    lines += ["", format_table(["FAULT", "NODE (NOW)", "CLIENTS NOTICE"], rows)]
    lines += ["", profile.warning] if profile and profile.warning else []
    lines += _describe_rebuild(machine, steps)
    if warnings := describe_other_systems(settings, cluster, steps):
        lines += ["", *warnings]
    if profile and profile.processes:
        lines += [
            "",
            f"On {', '.join(profile.processes)}, the process has no unit. The drill gives it one until the next boot, "
            "with its user, command and environment. After a restart, its standard output is in the journal.",
        ]
    if gaps := describe_gaps(machine):
        lines += ["", *gaps]
    lines += ["", *describe_not_tried([list_not_tried(machine, played)])]
    machine.messages.append("\n".join(line.rstrip() for line in lines))
    _check_steps(machine, steps)
    return _begin_step(machine) if settings.may_break and machine.queue else Phase.END


def _plan_series(machine: Machine) -> list[tuple[str, PlannedStep]]:
    """Return each step that will be played, with the VIP at which the client asks. Raises DrillError."""
    played: list[tuple[str, PlannedStep]] = []
    for drill in machine.queue:
        vip = drill.get("vip") or next(iter(machine.services), "")
        cluster = machine.cluster.select_vip(vip)
        last_target = played[-1][1].target if played else ""
        steps = plan_steps(machine.settings, cluster, drill["steps"], list_probes_at(machine, vip), last_target)
        played += [(vip, planned) for planned in steps]
        if steps[-1].is_last:
            break
    return played


def _describe_rebuild(machine: Machine, steps: Sequence[PlannedStep]) -> list[str]:
    loss = next((planned for planned in steps if planned.rebuild), None)
    if loss is None:
        return []
    if not loss.is_last:
        return ["", f"After '{loss.title}', the drill runs {machine.settings.rejoin_playbook} to rebuild that node."]
    advice = "Do that yourself, or name a playbook in drill_rejoin_playbook."
    return ["", f"WARNING: The drill ends after '{loss.title}'. {loss.rebuild} {advice}"]


def _describe_service(service: Service) -> str:
    source = f", which has port {service.port}" if service.port else ""
    return f"The service at {service.vip} is {service.unit}{source}."


def _list_unseen(machine: Machine) -> dict[str, str]:
    """Return each service whose outage in the present step no probe can see -> why."""
    if "vip" in machine.queue[0]:
        return {}
    planned = machine.current.planned
    is_frozen = planned.fault == "freeze" and planned.effect is Effect.SERVICE
    if is_frozen and not any(map(can_see_freeze, machine.probes)):
        return {planned.options.get("unit") or "the frozen process": NO_REQUEST}
    return list_unasked(machine)


def _describe_doubt(machine: Machine) -> str:
    """Return why the present step proves nothing if the client notices nothing, or ''."""
    service = machine.services.get(machine.vip)
    if not service or service.port or not find_service_fault(service, machine.current.planned):
        return ""
    return f"the client has noticed nothing, so {service.unit} may not be what serves it. Set drill_vip_unit"


def _explain_failure(machine: Machine) -> str:
    """Return why the service has not taken over in the present step, or ''."""
    measurement = machine.current
    if not measurement.inspected:
        return ""
    service = machine.services[machine.vip]
    if measurement.is_served:
        # The auto-heal timer may have ended the outage while the drill waited for the nodes.
        return explain_failed_start(service, measurement.planned.target, measurement.inspected)
    fault = find_service_fault(service, measurement.planned)
    return explain_failure(service, fault, measurement.planned.target, measurement.inspected)


def request_verdict(machine: Machine, _host: str) -> Request:
    """Judge the samples, and add them to the report."""
    settings = machine.settings
    measurement = machine.current
    profile = machine.view.profile
    if not measurement.samples or measurement.fault is None:
        return Request()
    about = {**settings.about, **machine.about, "client": describe_client(machine)}
    if machine.progress:
        about.update(seed=machine.progress["seed"], order=", ".join(machine.progress["order"]))
    reader = settings.log_reader or ("any" if settings.system else "key-value")
    subject = " behind ".join(settings.systems) or ", ".join(settings.nodes)
    return Request(
        report={
            "report_dir": machine.report_dir,
            "title": settings.title or f"Failover drill: {subject}",
            "about": about,
            "run_id": _format_run_id(machine),
            "run_title": ": ".join(filter(None, [settings.label, measurement.planned.title])),
            "samples": measurement.samples,
            "fault": measurement.fault,
            "client_clock": machine.clocks[machine.client],
            "logs": [
                {
                    "node": node,
                    "text": text,
                    "format": log_format,
                    "reader": reader,
                    "clock": machine.clocks.get(node, _UNKNOWN_CLOCK),
                }
                for (node, log_format), text in measurement.logs.items()
            ],
            "budgets": measurement.planned.budgets,
            "cause": measurement.planned.cause,
            "notes": measurement.notes + ([profile.warning] if profile and profile.warning else []),
            "error": machine.error,
            "expects_outage": measurement.planned.loses_vip_holder and not settings.probes,
            "untested": profile.untested if profile and not settings.probes else {},
            "unasked": _list_unseen(machine),
            "doubt_without_outage": _describe_doubt(machine),
            "failure": _explain_failure(machine),
            "not_tried": list_not_tried(machine, [(machine.vip, measurement.planned)]),
        }
    )


def handle_verdict(machine: Machine, _host: str, reply: Reply) -> None:
    """Record the verdict of a step, and print it."""
    if reply.error:
        machine.fail(f"The report could not be written: {reply.error}")
    if reply.report:
        machine.verdicts[_format_run_id(machine)] = reply.report["verdict"]
        if reply.report.get("is_only_partial"):
            machine.partial_runs.append(_format_run_id(machine))
        machine.step_verdicts.append(reply.report["verdict"])
        machine.messages += [reply.report["result"], *machine.current.notes]
        machine.causes += filter(None, [_explain_failure(machine)])


def finish_verdict(machine: Machine, _assess: Assess) -> Phase:
    """Go on with the next step, repeat a drill that could not be judged, or end. Raises DrillError."""
    verdicts = machine.step_verdicts
    name = machine.queue[0]["name"]
    if machine.error:
        # The cluster may have become unhealthy while a fault was left in force for the next step.
        machine.current.samples = ""
        return Phase.HEAL if machine.faults else Phase.END
    if len(verdicts) < len(machine.steps):
        return _begin_step(machine)
    machine.step_verdicts = []
    can_go_on = not machine.current.planned.is_last
    if can_go_on and "inconclusive" in verdicts and "fail" not in verdicts and machine.attempt < machine.settings.tries:
        machine.attempt += 1
        machine.messages.append(
            f"The drill could not be judged. Try {machine.attempt} of {machine.settings.tries} follows."
        )
        return _begin_step(machine)
    if machine.progress and not set(verdicts) <= set(_GOOD):
        raise DrillError(f"The drill '{name}' did not pass. The verdicts of its steps: {', '.join(verdicts)}.")
    if machine.progress:
        machine.progress["done"].append(name)
    machine.attempt = 1
    # A check that has missed a stopped service would miss a frozen one, too. That would only cost another outage.
    failed_vip = machine.queue[0].get("vip") if _explain_failure(machine) else None
    machine.queue = [drill for drill in machine.queue[1:] if drill.get("vip", "") != failed_vip]
    return _begin_step(machine) if machine.queue and can_go_on else Phase.END


def find_failure(machine: Machine) -> str:
    """Return why the series has failed, or ''. For a machine that has ended."""
    causes = "".join(f"{cause}. " for cause in dict.fromkeys(machine.causes))
    if machine.error:
        can_resume = machine.progress and machine.verdicts
        advice = " The same command goes on from here. For a new day, add -e drill_resume_enabled=false."
        cluster = f"{machine.settings.label}: " if machine.settings.label else ""
        return cluster + causes + machine.error + (advice if can_resume else _describe_steps_left(machine))
    verdicts = list(machine.verdicts.values())
    counts = {"failed": verdicts.count("fail"), "could not be judged": verdicts.count("inconclusive")}
    if machine.settings.probes:
        # Then each limit is one that the user has asked for.
        counts["did not test a measure of their budget"] = sum(
            verdict == "untested" and run not in machine.partial_runs for run, verdict in machine.verdicts.items()
        )
    failures = [f"{count} of {len(verdicts)} drills {outcome}" for outcome, count in counts.items() if count]
    if failures and machine.settings.enforce:
        ending = "" if machine.broken_nodes else " All faults have ended."
        return f"{', and '.join(failures)}. {causes}See {machine.report_dir}/report.html.{ending}"
    return ""


def has_passed(machine: Machine) -> Optional[bool]:
    """Return whether all drills of the present cluster have passed; None if it had none."""
    verdicts = {verdict for run, verdict in machine.verdicts.items() if run not in machine.earlier_runs}
    return verdicts <= set(_GOOD) and not machine.error if verdicts else None


def _describe_steps_left(machine: Machine) -> str:
    titles = [f"'{format_title(step)}'" for drill in machine.queue for step in drill["steps"]]
    titles = titles[len(machine.step_verdicts) :] if machine.settings.may_break else []
    titles += [settings.label for settings in machine.following if settings.may_break]
    return f" Not measured: {', '.join(titles)}." if machine.verdicts and titles else ""


def _describe_effect(planned: PlannedStep) -> str:
    outages = list_outage_budgets(planned.budgets)
    if not outages and planned.restarts_unit:
        return f"not known: the cluster does not watch {planned.restarts_unit}. The drill starts it again afterwards"
    if not outages:
        return "not known; there is no budget"
    longest_ms = max(outages)
    if not longest_ms or (planned.bound and not planned.cause):
        return "nothing" if longest_ms <= NO_OUTAGE.outage_ms else f"nothing (budget {format_seconds(longest_ms)})"
    return f"no answer for up to {format_seconds(longest_ms)}: {planned.cause if planned.bound else 'your budget'}"


def _check_steps(machine: Machine, steps: Sequence[PlannedStep]) -> None:
    settings = machine.settings
    known = [*(probe["name"] for probe in list_probes(machine)), *machine.dropped_probes, *PROBE_KINDS, EVERY_PROBE]
    known += [probe["name"] for vip in machine.services for probe in list_probes_at(machine, vip)]
    missing = [
        f"'{planned.title}': {planned.target} has no {name}."
        for planned in steps
        for name in find_missing_names(planned.options, machine.cluster.facts[planned.target])
    ]
    if missing:
        raise DrillError(f"{' '.join(missing)} Check the spelling.")
    for planned in steps:
        for name in {**settings.budgets, **planned.step.get("budgets", {})}:
            if name not in known:
                raise DrillError(f"A budget has no effect: there is no probe {suggest_word(name, known)}.")
        # A step with its own max_seconds may be a short interruption on purpose.
        if planned.missed_failover_ms and not planned.step.get("max_seconds"):
            raise DrillError(
                f"'{planned.title}' would heal before the cluster has failed over, which may take "
                f"{format_seconds(planned.missed_failover_ms)}. Raise drill_max_downtime."
            )
        if planned.fault in ("power_off", "reboot") and _get_process(machine, planned.target):
            raise DrillError(
                f"After '{planned.title}', no unit would start the process on {planned.target}. "
                "Use the fault 'isolate', or adopt the cluster first."
            )
        if planned.target == machine.client and not has_local_standby(planned, machine.cluster):
            raise DrillError(f"'{planned.title}' would break the client {machine.client}. Set another drill_client.")
        is_controller = machine.cluster.facts[planned.target].get("is_controller")
        if is_controller and planned.fault in ("isolate", "reboot"):
            raise DrillError(f"'{planned.title}' would break this controller. Run the drill from another host.")
    _check_data_risks(machine, steps)


def _check_data_risks(machine: Machine, steps: Sequence[PlannedStep]) -> None:
    acceptance = machine.settings.acceptance
    findings = [
        DESTROYS_DATA.refuse("", f"'{planned.title}' can destroy stored data: {risk}", "", subject=planned.fault)
        for planned in steps
        if (risk := find_data_risk(planned, machine.cluster))
    ]
    if refused := [finding for finding in findings if not acceptance.accepts(finding)]:
        advice = acceptance.format_advice(refused, [DESTROYS_DATA.name])
        raise DrillError("\n".join([*format_findings(refused), advice]))


def _get_process(machine: Machine, node: str) -> Optional[Mapping[str, object]]:
    profile = machine.cluster.profile
    return profile.processes.get(node) if profile and not machine.settings.service else None


def _begin_step(machine: Machine) -> Phase:
    """Start the next step. All steps of a drill are planned before its first one, while there is no fault."""
    if not machine.step_verdicts:
        machine.probes = list_probes_at(machine, machine.vip)
        machine.sessions = {}
        machine.cluster_before = machine.cluster
        steps = machine.queue[0]["steps"]
        machine.steps = plan_steps(machine.settings, machine.view, steps, machine.probes, machine.last_target)
        _check_steps(machine, machine.steps)
        if len(machine.steps) > len(steps):
            machine.queue[0] = {**machine.queue[0], "steps": [planned.step for planned in machine.steps]}
    planned = machine.steps[len(machine.step_verdicts)]
    machine.measurement_count += 1
    machine.measurement = Measurement(f"{machine.settings.id}-{machine.measurement_count}", planned)
    if planned.target not in machine.broken_nodes:
        machine.measurement.process = _get_process(machine, planned.target)
    machine.last_target = planned.target
    return Phase.PROBE


def _format_run_id(machine: Machine) -> str:
    """Return the id of the present step in the report. A repetition has the same id, and replaces that run."""
    series_id = machine.progress["id"] if machine.progress else machine.settings.id
    return f"{series_id}-{machine.queue[0]['name']}-{len(machine.step_verdicts) + 1}"
