# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step plan: the change of the whole cluster, from the parsed files, states and validations of its nodes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from ....pipeline.errors import group_by_message, shorten_reasons
from ....pipeline.phases import RemoveSecrets, SharedPhase
from ....pipeline.plan import Plan, Step, Turn
from ....pipeline.refusal import RefusalError
from ....pipeline.rendered_files import format_location
from ..config import settings
from ..config.addresses import is_data_node, is_master_eligible
from ..config.declared import UNKNOWN_OBJECTS
from ..config.generated import BOOTSTRAP_PASSWORD, FIRST_USER
from ..config.protection import OPEN_WARNING
from ..config.render import CONFIG
from ..config.schema import to_list
from ..config.settings import ALLOCATION, EXCLUDED, LIMIT
from ..config.view import NodeView
from ..read.view import NO_VIEW
from ..rules.node import check_stop, is_needed_for_quorum
from ..rules.shards import GIVEN_UP, MOVING
from ..types import ClusterNode, ElasticsearchCluster, ElasticsearchNode
from . import bootstrap, gates
from .check import is_secured, list_members
from .clients import describe_object_effects, list_ending_endpoints, list_node_effects, list_revocations
from .details import find_final_reason
from .phases import Apply, Gate, MoveShards, Phase, Trial
from .steps import (
    allow_allocation,
    choose_via,
    end_allocation_limit,
    limit_allocation,
    plan_apply,
    plan_election,
    plan_preparation,
    plan_recovery,
)
from .watches import MASTER_WATCH_S, compute_watch_s, list_master_settings, plan_write_notes, watch_step

_OWN_TEMPLATE_ADVICE = ". Your template needs the lines for security from that of the role"
_SECRETS_ADVICE = (
    "Replace them with steadfast.ha.elasticsearch_rotate -e ha_secrets=ca, and then with -e ha_secrets=password"
)


@dataclass(frozen=True)
class _Change:
    """What the plan has decided. The lists have hosts."""

    cluster: ElasticsearchCluster
    #: the cluster as one of its nodes sees it
    view: NodeView
    #: host -> the name of its node, for all members
    names: Mapping[str, str]
    #: how many nodes the cluster has when none is missing
    size: int
    #: the master-eligible nodes of a cluster that this run forms; otherwise empty
    initial_masters: Sequence[str]
    is_new: bool
    #: whether a gate has objected to a rolling change
    is_at_once: bool
    wiped: str
    joined: Sequence[str]
    stopped: Sequence[str]
    #: those that change and run, and those of them that the cluster has
    running: Sequence[str]
    inside: Sequence[str]
    together: Sequence[str]
    rolling: Sequence[str]
    #: the node that runs the tasks for the whole cluster
    first: ElasticsearchNode


def plan_change(cluster: ElasticsearchCluster) -> Plan:
    """Return what the run does. Raises ValidationError with every reason against it."""
    params = cluster.shared_params
    states = cluster.states
    nodes = cluster.nodes
    members = {member["host"]: member for member in list_members(cluster)}
    staying = [host for host in states if host not in params["leaving"]]
    eligible = [host for host, member in members.items() if is_master_eligible(member)]
    voters = {host: members[host]["name"] for host in eligible if host not in params["leaving"]}
    wiped = bootstrap.find_wiped_host(cluster, max(node.params["wipe_data"] for node in cluster.nodes.values()))
    is_new = bootstrap.is_new_cluster(cluster, wiped, voters)
    joined = [host for host in states if states[host]["master"] and host != wiped]
    view: NodeView = {**NO_VIEW, "running": False}
    if joined:
        view = states[joined[0]]
    names = {host: (host in states and states[host]["name"]) or member["name"] for host, member in members.items()}

    changing = [host for host in staying if nodes[host].validation["action"] != "none" or host == wiped or is_new]
    # To name a node in elasticsearch_wipe_data is to ask for its start.
    stopped = [host for host in staying if states[host]["manual_stop"] and host != wiped]
    stop_warnings = [f"{host}: {states[host]['manual_stop']}" for host in stopped]
    running = [host for host in changing if states[host]["running"] and host != wiped]
    # A node outside of the cluster serves no client, and may need the other such nodes to elect a master.
    inside = [host for host in running if names[host] in view["members"]]
    size = sum(host not in params["leaving"] or names[host] in view["members"] for host in members)
    settled: NodeView = {
        **view,
        "unassigned": [shard for shard in view["unassigned"] if shard["kind"] not in (MOVING, GIVEN_UP)],
    }
    checks = gates.select_checks(cluster)
    stop_errors = {host: check_stop(settled, names[host], size, checks["needs_copy"]) for host in inside}
    order = sorted(inside, key=lambda host: (bool(stop_errors[host]), host in eligible, names[host] == view["master"]))
    findings = [*gates.check_split(cluster), *gates.check_stops(cluster, view, changing)]
    # Nodes that start first may make the first stop safe. Then the gate of its turn decides.
    if order and not findings and set(changing) <= {*inside, *stopped}:
        findings = [gates.refuse_stop(order[0], reason, stop_warnings) for reason in stop_errors[order[0]]]
    is_at_once = bool(findings)
    rolling_hosts = [] if is_at_once else order
    # One consent is enough.
    if not any(finding.rule == gates.SPLIT.name for finding in findings):
        findings += gates.check_clients(cluster, [host for host in joined if host in staying])
    findings += gates.check_logins(_list_objects(cluster))
    findings += gates.check_blocked_replicas(view, [names[host] for host in rolling_hosts])
    together = [host for host in changing if host not in rolling_hosts]
    starting = [host for host in together if host not in stopped]
    known_names = [*view["members"], *to_list(view["cluster_settings"].get(EXCLUDED))]
    leaving = [
        host for host in params["leaving"] if names[host] in known_names or (host in states and states[host]["running"])
    ]

    errors = _check_first_password(cluster, is_new) + _check_losses(cluster, view, names, is_at_once=is_at_once)
    if leaving:
        drained = to_list(view["cluster_settings"].get(EXCLUDED))
        unusable = [host for host in staying if host in stopped or names[host] in drained]
        errors += _check_enough_data_nodes(view, [members[host] for host in staying if host not in unusable], unusable)
    lost_connections = list(gates.check_connections(states)) if rolling_hosts or leaving else []
    # This run may be about to open the ports between them.
    awaits_firewall = bool(lost_connections) and "firewall" in cluster.pending_prerequisites
    if not awaits_firewall:
        errors += lost_connections
    for host in leaving:
        text = "this run would move all its shards away, and stop it"
        findings.append(gates.REMOVES_NODE.refuse(host, text, "Check elasticsearch_leaving", subject=host))
    if errors:
        refused = [finding for finding in findings if not cluster.request.acceptance.accepts(finding)]
        raise RefusalError(refused, cluster.request.acceptance, errors)

    change = _Change(
        cluster=cluster,
        view=view,
        names=names,
        size=size,
        initial_masters=sorted(voters.values()) if is_new else [],
        is_new=is_new,
        is_at_once=is_at_once,
        wiped=wiped,
        joined=joined,
        stopped=stopped,
        running=running,
        inside=inside,
        together=together,
        rolling=rolling_hosts,
        first=next(nodes[host] for host in [*joined, *starting, *staying] if host in staying),
    )
    staying_nodes = [nodes[host] for host in staying]
    steps = [step for node in staying_nodes if node.validation["install"] for step in plan_preparation(node)]
    steps += [step for host in [*together, *rolling_hosts] for step in _plan_node(change, nodes[host])]
    steps += _plan_allocation(change)
    steps += [step for node in staying_nodes if node.validation["finish"] for step in _plan_finish(change, node)]
    steps += _plan_objects(change)
    if not is_new and any(not nodes[host].validation["identity"] for host in starting):
        steps.append(Step(Phase.CHECK_REPOSITORIES, change.first.host))
    last_steps = [*_plan_revocations(change), *(_plan_leaving(change, leaving, eligible) if leaving else ())]
    return Plan(
        steps=_add_watches(change, steps, last_steps),
        ending=[endpoint for node in nodes.values() for endpoint in list_ending_endpoints(node)],
        awaits_settings=awaits_firewall,
        expected={host: {"absent": [*params["absent_members"], *stopped]} for host in states if stopped},
        local_files=[
            source["file"]
            for node in cluster.nodes.values()
            for source in node.validation["downloads"]
            if "file" in source
        ],
        findings=findings,
        warnings=_list_warnings(staying_nodes)
        + (gates.warn_of_unchecked_room(cluster) if leaving else [])
        + _list_untested_templates([nodes[host] for host in starting if host not in running]),
    )


def _add_watches(change: _Change, steps: list[Step], last_steps: list[Step]) -> list[Step]:
    """Return all steps. What took no turn is watched before ``last_steps``, which cannot be undone."""
    if not change.joined:
        return [*steps, *last_steps]
    phase = Phase.WATCH_FIRST if last_steps else SharedPhase.WATCH
    watches = [
        watch_step(step, compute_watch_s(change.cluster.nodes[step.host]) if step.phase is Phase.START else 0, phase)
        for step in steps
        if step.phase in (Phase.START, Phase.OBJECTS) and not step.turn
    ]
    is_watched = any(step.action for step in (*steps, *last_steps))
    notes = plan_write_notes(change.cluster.nodes.values()) if is_watched else ()
    return [*notes, *steps, *watches, *last_steps]


def _describe_node_change(change: _Change, node: ElasticsearchNode) -> Step:
    """Return the first step of a node that changes. Its other steps have the same words."""
    host = node.host
    reasons = list(node.validation["reasons"])
    if change.is_new:
        reasons.insert(0, "form a new cluster")
    if host == change.wiped:
        reasons.insert(0, "REMOVE ITS DATA")
    action = "restart" if node.state["running"] else "start"
    clients = "nothing"
    if host in change.stopped:
        action = "write files, leave stopped"
    elif host in change.rolling:
        clients = describe_restart_effect(change.view, change.names[host])
    elif host in change.inside:
        action = "restart, all at once"
        clients = "no service until the nodes are back"
    if host in change.inside and (effects := list_node_effects(node)):
        if clients != "nothing":
            effects.append(clients)
        clients = "; ".join(effects)
    return Step(
        Phase.STAGE,
        host,
        action,
        shorten_reasons(reasons),
        clients,
        is_final=bool(find_final_reason(node, change.wiped)),
    )


def _plan_node(change: _Change, node: ElasticsearchNode) -> Iterator[Step]:
    """Yield the steps that test the new files of a node, apply them, and clean up. They share one row."""
    host = node.host
    row = _describe_node_change(change, node)
    yield from _plan_trial_of_master(change, node)
    yield row
    if host in (*change.running, *change.stopped) and node.validation["is_different"]:
        yield replace(row, phase=Phase.TEST, arguments=Trial(is_early=host in change.running))
    via = choose_via(change.cluster, node, change.joined)
    if host in change.rolling:
        row = replace(row, turn=Turn(host))
        needs_copy = gates.select_checks(change.cluster)["needs_copy"]
        yield limit_allocation(node, row, Gate(name=change.names[host], size=change.size, needs_copy=needs_copy), via)
    else:
        if host in change.running and not change.is_at_once:
            yield Step(Phase.OUTSIDE, host)
        yield replace(row, phase=Phase.AT_ONCE)
    arguments = _format_arguments(change.cluster, change.initial_masters)
    yield from plan_apply(node, row, Apply(arguments=arguments, is_wiped=host == change.wiped, via=via))
    if host not in change.stopped:
        yield replace(row, phase=Phase.START)
        if host in change.together:
            # As at the end of a turn. The new files may have repaired shards that the cluster has given up on.
            step = allow_allocation(change.first, row.action, row.reason)
            yield replace(step, subject=host, clients=row.clients)
    yield replace(row, phase=Phase.CLEAN_UP, turn=None)
    if host in change.rolling:
        yield watch_step(row, compute_watch_s(node))
        yield plan_recovery(node, needs_copy=gates.select_checks(change.cluster)["needs_copy"])


def _plan_trial_of_master(change: _Change, node: ElasticsearchNode) -> Iterator[Step]:
    """Let a changed node be the master while the present one is unchanged. That can take over again at once."""
    view = change.view
    if node.host not in change.rolling or change.names[node.host] != view["master"]:
        return
    for host in change.rolling[: change.rolling.index(node.host)]:
        other = change.cluster.nodes[host]
        name = change.names[host]
        roles = settings.get_roles(other.config["settings"])
        may_lead = "master" in roles and "voting_only" not in roles and name not in view["excluded_voters"]
        is_known = name in view["eligible"] and other.config["settings"].get("node.name") == name
        if may_lead and is_known and (names := list_master_settings(other)):
            step = plan_election(other, view, name, f"only a master shows the effect of {shorten_reasons(names)}")
            yield from (step, watch_step(step, MASTER_WATCH_S))
            return


def _plan_allocation(change: _Change) -> Iterator[Step]:
    """Yield the steps for shards that the cluster does not assign by itself."""
    if change.view["cluster_settings"].get(ALLOCATION) == LIMIT:
        yield end_allocation_limit(change.first)
    if given_up := [shard["shard"] for shard in change.view["unassigned"] if shard["kind"] == GIVEN_UP]:
        yield allow_allocation(change.first, "assign shards again", f"it has given up on {shorten_reasons(given_up)}")


def _plan_finish(change: _Change, node: ElasticsearchNode) -> Iterator[Step]:
    """Yield the steps of a node that need no restart."""
    reason = shorten_reasons(node.validation["finish"])
    if node.host not in (*change.together, *change.rolling, *change.stopped):
        yield Step(Phase.BOOT, node.host, "finish", reason)
    yield Step(Phase.CLEAN_UP, node.host, "finish", reason)


def _plan_objects(change: _Change) -> Iterator[Step]:
    """Yield the step that writes the declared objects. An upgrade or a loss of data can make them differ, too."""
    host = change.first.host
    differences = _list_objects(change.cluster)
    only_secrets = [phrase for phrase in list_revocations(differences) if ", " not in phrase]
    if objects := [phrase for phrase in differences if phrase not in only_secrets]:
        yield Step(Phase.OBJECTS, host, "write", shorten_reasons(objects), describe_object_effects(objects), "cluster")
    elif (change.together or change.rolling) and change.first.config["objects"]:
        reason = "templates, repositories, roles and users, if they differ by then"
        yield Step(Phase.OBJECTS, host, "write", reason, subject="cluster")


def _plan_revocations(change: _Change) -> Iterator[Step]:
    """Yield the step that replaces passwords, and removes users."""
    differences = _list_objects(change.cluster)
    has_users = any(row["kind"] == "user" for row in change.first.config["objects"])
    step = Step(Phase.REVOKE, change.first.host, "revoke passwords", subject="cluster", is_final=True)
    if revoked := list_revocations(differences):
        yield replace(step, reason=shorten_reasons(revoked), clients=describe_object_effects(revoked))
    elif has_users and UNKNOWN_OBJECTS in differences:
        yield replace(step, action="set passwords", reason="those of users that differ", is_final=not change.is_new)


def _list_objects(cluster: ElasticsearchCluster) -> list[str]:
    return list(dict.fromkeys(entry for node in cluster.nodes.values() for entry in node.validation["objects"]))


def _plan_leaving(change: _Change, leaving: Sequence[str], eligible: Sequence[str]) -> Iterator[Step]:
    """Yield the steps that remove these hosts from the cluster, and that finish the removal of earlier ones."""
    first = change.first
    installed = [node.host for node in change.cluster.nodes.values() if node.state["version"]]
    reason = "it is in elasticsearch_leaving"
    for host in leaving:
        name = change.names[host]
        arguments = MoveShards(
            names=[name],
            voters=[name] if host in eligible else [],
            check_disks=gates.select_checks(change.cluster)["check_disks"],
            wait=first.params["drain_timeout"],
        )
        row = Step(
            Phase.LEAVE, host, "move its shards away, and stop", reason, "they have to use other nodes", is_final=True
        )
        yield replace(row, phase=Phase.MOVE_SHARDS, host=first.host, subject=host, arguments=arguments)
        if host in installed:
            yield row
    for host in first.params["leaving"]:
        if host in installed and host not in leaving:
            yield Step(Phase.LEAVE, host, "leave stopped, also at boot", reason)
    for host in first.params["leaving"]:
        secrets = RemoveSecrets(hosts=[host], advice=_SECRETS_ADVICE)
        yield Step(
            SharedPhase.REMOVE_SECRETS, first.host, "remove its secrets", reason, subject=host, arguments=secrets
        )


def _format_arguments(cluster: ElasticsearchCluster, initial_masters: Sequence[str]) -> str:
    """Return the -E options for the starts of this run: the initial masters, or the old and the new seed hosts.

    A node has to find the others at their old addresses, too.
    """
    if initial_masters:
        return f"-Ecluster.initial_master_nodes={','.join(initial_masters)}"
    name = "discovery.seed_hosts"
    old = {seed for state in cluster.states.values() for seed in to_list(state["settings"].get(name))}
    new = {seed for node in cluster.nodes.values() for seed in to_list(node.config["settings"].get(name))}
    return f"-E{name}={','.join(sorted(old | new))}" if old - new else ""


def describe_restart_effect(view: NodeView, name: str) -> str:
    """Return what clients notice while this node restarts."""
    if is_needed_for_quorum(view, name):
        return "no service until it is back"
    if name in view["only_copies"]:
        return f"unavailable, if still without replica: {shorten_reasons(view['only_copies'][name])}"
    return "writes wait for an election" if name == view["master"] else "nothing"


def _check_losses(
    cluster: ElasticsearchCluster, view: NodeView, names: Mapping[str, str], *, is_at_once: bool
) -> list[str]:
    """Return an error for each change that loses the quorum or data, also if all nodes restart at once."""
    errors = []
    members = list_members(cluster)
    votes = [item for item in members if is_master_eligible(item) and names[item["host"]] in view["voting"]]
    for member in members:
        if member["host"] not in cluster.nodes:
            continue
        host = member["host"]
        name = names[host]
        node = cluster.nodes[host]
        params = node.params
        state = node.state
        validation = node.validation
        advice = f"With its old roles, remove {host} by elasticsearch_leaving. Then add it with the new ones"
        is_demoted = name in view["eligible"] and name in view["voting"] and not is_master_eligible(member)
        if is_demoted and 2 * len(votes) <= len(view["voting"]):
            errors.append(f"elasticsearch_node_roles: too few votes would be left to elect a master. {advice}")
        if (
            not is_data_node(member)
            and "node.roles" in validation["changed_settings"]
            and state["version"] != params["version"]
        ):
            errors.append(
                f"{host} may not start with its new roles, and an upgrade cannot be undone. Make two runs: "
                "one for the roles, one for the version"
            )
        if validation["left_behind"] and (is_at_once or not view["master"]):
            errors.append(
                f"elasticsearch_data_dir: {host} has data in {', '.join(validation['left_behind'])}, "
                "and other data in the new directory. Move away the data that it must not use"
            )
        if validation["left_behind"] and state["name"] in view["only_copies"]:
            errors.append(
                f"elasticsearch_data_dir: the new directory of {host} has data already, so the only copy of "
                f"{shorten_reasons(view['only_copies'][state['name']])} "
                f"would stay behind in {', '.join(validation['left_behind'])}. "
                "Empty the new directory, or give these indices a replica"
            )
        if host in params["leaving"] and state["running"] and name not in view["members"] and view["status"] == "red":
            errors.append(
                f"elasticsearch_leaving: {host} may have the shards that the cluster lacks. Let it join first"
            )
    return errors


def _list_warnings(staying: Sequence[ElasticsearchNode]) -> list[str]:
    versions = sorted({node.params["version"] for node in staying})
    warnings = []
    if len(versions) > 1:
        warnings.append(f"elasticsearch_version: the cluster will be a mix of {', '.join(versions)}")
    is_undecided = any(node.params["security_enabled"] is None for node in staying)
    is_open = not all(is_secured(node.config) for node in staying)
    has_own_template = any(node.config["yml"]["template"] != CONFIG.name for node in staying)
    if is_undecided and is_open:
        warnings.append(OPEN_WARNING + (_OWN_TEMPLATE_ADVICE if has_own_template else ""))
    return warnings + [
        f"{node.host} has been in a cluster, but starts without data. Check that its data disk is mounted"
        for node in staying
        if node.state["joined"] and not node.validation["identity"]
    ]


def _list_untested_templates(starting: Sequence[ElasticsearchNode]) -> list[str]:
    """Return a warning for each user's template that is not tested before the start.

    A test node starts only beside a node that runs, and the role knows few of the server's settings.
    """
    message = "not checked: the node does not run, so its start is the first test of these settings"
    return group_by_message(
        {
            node.host: [f"{format_location(node.config['yml'])}: {message}"]
            for node in starting
            if node.validation["is_different"] and node.config["yml"]["template"] != CONFIG.name
        }
    )


def _check_first_password(cluster: ElasticsearchCluster, is_new: bool) -> list[str]:
    """Return an error if security is switched on and bootstrap.password is not the password of the role.

    A cluster that gets its users now knows only the password in its keystore.
    """
    had_users = any(state["settings"].get(settings.TLS) == "true" for state in cluster.states.values())
    message = (
        "the first password of the user elastic comes from the keystore. Set bootstrap.password in "
        "elasticsearch_keystore to the value of elasticsearch_password"
    )
    hosts = [
        host
        for host, node in cluster.nodes.items()
        if is_secured(node.config) and node.config["user"] == FIRST_USER and (is_new or not had_users)
        if node.config["keystore"].get(BOOTSTRAP_PASSWORD, "") != node.config["password"]
    ]
    return [f"{', '.join(hosts)}: {message}"] if hosts else []


def _check_enough_data_nodes(view: NodeView, staying: Sequence[ClusterNode], unusable: Sequence[str]) -> list[str]:
    """Return an error if too few data nodes would stay for all copies of the shards."""
    count = sum(is_data_node(member) for member in staying)
    indices = [f"{index} has {copies}" for index, copies in view["copies"].items() if copies > count]
    text = f"elasticsearch_leaving: {count} data nodes would stay, too few for all copies: {shorten_reasons(indices)}"
    advice = f"Start or undrain {', '.join(unusable)} first" if unusable else "Lower number_of_replicas first"
    return [f"{text}. {advice}"] if indices else []
