# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The reasons to refuse a step of a change. They judge the model of the rolling change."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from ....catalogue.finding import Finding
from ....catalogue.rule import Gate
from ....pipeline import endings
from ..config.ajp_settings import hash_secret, round_packet_size
from ..config.attributes import list_refused_attributes
from ..config.catalina.types import InstanceState
from ..config.mod_jk.parser import parse_rendered
from ..config.mod_jk.types import BalancerConfig
from ..config.mod_jk.workers_parser import Worker
from ..config.ports import is_loopback, is_wildcard
from ..config.rollout import ANY_PATH, Batch, Rollout
from ..config.states import list_carried_pages, list_peers_lacking_writes
from ..read.cluster import describe_rendered_balancer
from ..rules.copies import leave_out_delays, refuse_gaps, refuse_unknown
from ..rules.workers import find_config_errors, find_mount_errors, find_shadowed_sites
from ..types import TomcatCluster
from .effects import list_ending_pages, list_ending_paths, list_ending_ports, list_restricted_ports
from .mod_jk.check import check_balancer

_ALL_AT_ONCE = "All Tomcats restart at once. The service is interrupted, and sessions end"
#: added to the settings for replication that an instance has after such an upgrade
NEW_MESSAGE_FORMAT = "another format of encrypted messages"
REMOVAL_WITHOUT_SPARE = Gate(
    "removal-without-spare",
    "A Tomcat leaves, and none that stays can take its users",
    "Its sessions end, and clients are not served until another Tomcat has started",
    is_for_availability=True,
)
RESTART_WITHOUT_SPARE = Gate(
    "restart-without-spare",
    "A Tomcat has to restart, and no other one can take its users",
    "Its sessions end, and clients are not served until it is back",
    is_for_availability=True,
)
NO_ACTIVE_WORKER = Gate("no-active-worker", "A balancer would have no active worker", "Its users get 503")
FIREWALL_CLOSES_PORT = Gate(
    "firewall-closes-port",
    "The firewall would close a port that a Tomcat still uses",
    "That Tomcat gets no users or no sessions until it has restarted",
    is_for_availability=True,
)
ROUTE_IN_USE = Gate("route-in-use", "A Tomcat is to get the route that another one has", _ALL_AT_ONCE)
FILES_DO_NOT_FIT = Gate("files-do-not-fit", "A balancer's files would not fit between two restarts", _ALL_AT_ONCE)
SESSION_WRITES_LOST = Gate(
    "session-writes-lost",
    "A Tomcat has to stop, and a peer may lack its session writes",
    "Users lose what they wrote on it during a cut or a pause",
)
MEMBERS_UNKNOWN = Gate(
    "members-unknown",
    "A Tomcat has to stop, and one does not report its members",
    "Sessions that have no copy are lost",
)
SESSION_FILTER_ADDED = Gate(
    "session-filter-added",
    "A new filter keeps attributes of sessions from the peers",
    "The present sessions lose each attribute that does not match",
)
REPLICATION_CHANGES = Gate(
    "replication-changes",
    "Tomcats get other settings for replication",
    "Old and new instances may not share their sessions, and then users are logged out",
)
VERSION_HAS_SESSIONS = Gate(
    "version-has-sessions",
    "A version of an application is removed while it has sessions",
    "Its users are logged out, because the other version does not get their sessions",
)
TOMCAT_VERSIONS_DO_NOT_FIT = Gate(
    "tomcat-versions-do-not-fit",
    "A Tomcat has to start, and the installed versions encrypt in different ways",
    "It would get no session of the others",
    "always",
)
GATES = (
    REMOVAL_WITHOUT_SPARE,
    RESTART_WITHOUT_SPARE,
    NO_ACTIVE_WORKER,
    FIREWALL_CLOSES_PORT,
    ROUTE_IN_USE,
    FILES_DO_NOT_FIT,
    SESSION_WRITES_LOST,
    MEMBERS_UNKNOWN,
    SESSION_FILTER_ADDED,
    REPLICATION_CHANGES,
    VERSION_HAS_SESSIONS,
    TOMCAT_VERSIONS_DO_NOT_FIT,
    *endings.GATES,
)


def check_endings(cluster: TomcatCluster, rollout: Rollout) -> Iterator[Finding]:
    """Yield the applications and the mounts that clients lose, or else the ports."""
    paths = [path or "/" for path in list_ending_paths(rollout)]
    pages = list(list_ending_pages(cluster, rollout))
    ports = [] if paths or pages else [f":{entry.rpartition(':')[2]}" for entry in list_ending_ports(cluster)]
    yield from endings.refuse_endings("tomcat_applications", paths)
    yield from endings.refuse_endings("the sites and mounts of mod_jk", [*pages, *ports])


def check_access_rules(cluster: TomcatCluster) -> Iterator[Finding]:
    """Yield the ports whose clients may be refused from now on. No node can ask from where they are."""
    for port in sorted({port for node in cluster.nodes.values() for port in list_restricted_ports(node)}):
        text = f"the pages at port {port} get other access rules, so clients that are served now may get 401 or 403"
        remedy = "Check that the rules name all your clients"
        yield endings.SHUTS_OUT_CLIENTS.refuse("", text, remedy, subject=f"site-{port}")


def check_removals(rollout: Rollout, leaving: Sequence[str]) -> Iterator[Finding]:
    """Yield a finding for each leaving instance, unless others can take their users."""
    has_users = any(worker["answers"] and worker["instance"] in leaving for worker in rollout.live_workers)
    is_serving = has_users or rollout.list_served_paths(leaving)
    if (is_serving and not rollout.list_spare_instances([], ANY_PATH)) or rollout.list_unserved_paths(leaving):
        for name in leaving:
            text = f"{name} would be stopped, but no Tomcat that stays can take the sessions"
            remedy = "Add or repair the other Tomcats in one run, and remove this one in the next"
            yield REMOVAL_WITHOUT_SPARE.refuse("", text, remedy, subject=name)


def check_active_workers(cluster: TomcatCluster, rollout: Rollout) -> Iterator[Finding]:
    """Yield the running balancers that a change leaves without an active worker."""
    for host, workers in rollout.workers.items():
        node = cluster.nodes[host]
        state = node.state["balancer"]
        changes = node.validation["apache_action"] != "none"
        if state and state["workers"] and changes and all(use["activation"] != "active" for use in workers.values()):
            text = "it would have no active worker, and users would get 503"
            remedy = "Remove an activation from mod_jk_worker_overrides, or activate a worker that was drained by hand"
            yield NO_ACTIVE_WORKER.refuse(host, text, remedy, subject=host)


def check_firewall(cluster: TomcatCluster, rollout: Rollout) -> Iterator[Finding]:
    """Yield the instances that use a port until their restart which the role would close."""
    for name, target in rollout.targets.items():
        state = rollout.find_serving_state(name)
        tomcat = cluster.nodes[name.rpartition("/")[0]].params["tomcat"]
        if state is None or tomcat is None or tomcat["open_ports"] is None or is_loopback(state["address"]):
            continue
        if closing := sorted(_list_ports(state) - _list_ports(target) - set(tomcat["open_ports"])):
            text = f"the firewall would close port {', '.join(closing)} while {name} still uses it"
            remedy = "For this run, name the old and the new port in tomcat_firewall_openings"
            yield FIREWALL_CLOSES_PORT.refuse("", text, remedy, subject=name)


def _list_ports(state: InstanceState) -> set[str]:
    return {str(state["port"]), state["receiver"].rpartition(":")[2]} - {""}


def check_routes_are_free(rollout: Rollout) -> Iterator[Finding]:
    """Yield the instances that get a route which another one still has.

    A balancer cannot have two members with one route, not even for a moment.
    """
    owners = {state["route"]: name for name in rollout.targets if (state := rollout.find_serving_state(name))}
    for name, target in rollout.targets.items():
        owner = owners.get(target["route"], name)
        if owner != name:
            text = (
                f"{name} is to get the route {target['route']}, which {owner} has now. All would have to restart at "
                "once, and sessions would end"
            )
            yield ROUTE_IN_USE.refuse("", text, f"Give {owner} an unused route in a run of its own first", subject=name)


def check_takeover(rollout: Rollout, batch: Batch, reason: str) -> list[Finding]:
    """Return a finding unless others can take the users of the instances that restart."""
    unserved = rollout.list_unserved_paths(batch.ids)
    if not unserved:
        return []
    what = ", ".join(f"{path}/" for path in unserved if path != ANY_PATH) or "its users"
    text = (
        f"{', '.join(batch.ids)} has to restart ({reason}), but no other Tomcat can take {what}: the inventory has "
        "none that is healthy, active and reached by the balancers. The service and its sessions would end"
    )
    advice = [
        f"On {host}, worker {name} is {use['activation']}"
        for host, workers in rollout.workers.items()
        for name, use in workers.items()
        if use["activation"] != "active"
    ]
    if advice:
        advice.append("If that node is drained, run steadfast.ha.tomcat_undrain for it")
    remedy = ". ".join([*advice, "Add one or bring one back first"])
    return [RESTART_WITHOUT_SPARE.refuse("", text, remedy, subject=batch.start[0])]


def check_missed_writes(cluster: TomcatCluster, ids: Sequence[str], finished: Collection[str]) -> Iterator[Finding]:
    """Yield those of these instances whose writes a peer lacks. The ``finished`` peers have got them at a restart."""
    for name in ids:
        if peers := set(list_peers_lacking_writes(cluster.states, name)).difference(finished, ids):
            text = (
                f"{name} may have session writes that did not reach {', '.join(sorted(peers))} during a cut or a "
                "pause. This run would stop it, and lose them"
            )
            yield SESSION_WRITES_LOST.refuse(
                "", text, "To lose none, wait until those sessions have ended", subject=name
            )


def check_reported_members(
    cluster: TomcatCluster, rollout: Rollout, ids: Sequence[str], peers: Sequence[str]
) -> Iterator[Finding]:
    """Yield the peers that do not report their members while these instances stop."""
    if all(name in rollout.targets and not rollout.find_serving_state(name) for name in ids):
        return
    unchecked = [
        name for name in rollout.list_clustered_instances() if name in peers and not rollout.reports_members(name)
    ]
    if (carried := list_carried_pages(cluster.states)) and all(carried.values()):
        unchecked = [name for name in unchecked if name not in rollout.list_successors()]
    for name in unchecked:
        text = f"no list of members from {name}, so the stop of a Tomcat may lose session writes"
        remedy = "Look for /.steadfast in its log"
        yield MEMBERS_UNKNOWN.refuse("", text, remedy, subject=name)


def check_copies(rollout: Rollout, ignored: Collection[str]) -> Iterator[Finding]:
    """Yield the sessions that have no copy now, except those of ``ignored`` peers. The nodes check again later.

    By then, an asynchronous peer has sent the attributes again that its copies lack.
    """
    asynchronous = rollout.list_asynchronous_instances()
    for name, state in rollout.instances.items():
        copies = state["copies"]
        if not copies or name not in rollout.targets:
            continue
        yield from refuse_gaps(name, leave_out_delays(copies, asynchronous), ignored)
        if copies.get("lacks_resending"):
            reason = "it cannot send the values that were changed in place"
            remedy = "It has the files of version 2.0.0, so its next stop loses them. Choose a time with few users"
            yield replace(refuse_unknown(name, reason), remedy=remedy)
        for fault in state["faults"]:
            if copies["is_partial"] and fault["rule"] == "replication-errors":
                yield refuse_unknown(name, fault["text"])


def check_new_filters(rollout: Rollout, ids: Sequence[str]) -> Iterator[Finding]:
    """Yield the new filters with which these instances would drop attributes that they copy now."""
    for name in ids:
        state = rollout.find_serving_state(name)
        target = rollout.targets.get(name)
        if not (state and target and state["replication"]):
            continue
        for setting in target["session_filters"]:
            if setting not in state["session_filters"]:
                text = f"with {setting}, the present sessions lose each attribute that does not match"
                remedy = "Set it when no session has such an attribute"
                yield SESSION_FILTER_ADDED.refuse("", text, remedy, subject=setting.partition("=")[0])


def check_new_replication(rollout: Rollout) -> Iterator[Finding]:
    """Yield a finding if instances that share their sessions now may not do so during the change, or after it."""
    changing = [name for name in _find_sharing_instances(rollout) if rollout.has_new_replication(name)]
    if any(NEW_MESSAGE_FORMAT in rollout.targets[name]["replication"] for name in changing):
        text = f"the new Tomcat on {', '.join(changing)} cannot read the encrypted sessions of the running one"
        yield REPLICATION_CHANGES.refuse("", text, "Restart the Tomcats in a maintenance window")
    elif changing:
        text = f"the settings for replication change on {', '.join(changing)}, so the present sessions may end"
        is_turned_off = not any(rollout.targets[name]["replication"] for name in changing)
        setting = "tomcat_cluster_enabled" if is_turned_off else "the <Cluster> of server.xml"
        yield REPLICATION_CHANGES.refuse("", text, f"Keep {setting} as it was until a maintenance window")


def check_message_formats(rollout: Rollout, installed: Mapping[str, str]) -> Iterator[Finding]:
    """Yield a finding if an instance starts, and the installed Tomcats cannot read each other's messages."""
    older = [name for name, message_format in installed.items() if message_format == "without-times"]
    if rollout.batches and 0 < len(older) < len(installed):
        text = f"the Tomcat of {', '.join(older)} is older than the others, and cannot read their encrypted sessions"
        yield TOMCAT_VERSIONS_DO_NOT_FIT.refuse("", text, "Install the same version of Tomcat on all hosts")


def check_replaced_versions(rollout: Rollout) -> Iterator[Finding]:
    """Yield the versions that would end with sessions which outlive other restarts."""
    for name, state in _find_sharing_instances(rollout).items():
        for application in rollout.list_replaced_versions(name):
            if application in state["not_replicated"]:
                continue
            verb = "has" if state["copies"] and application in state["copies"]["session_counts"] else "may have"
            text = f"{application} would be removed, but it {verb} sessions. No other version gets them"
            remedy = f"Keep {application} beside the new version in tomcat_applications, until its sessions have ended"
            yield VERSION_HAS_SESSIONS.refuse("", text, remedy, subject=application)


def _find_sharing_instances(rollout: Rollout) -> dict[str, InstanceState]:
    """Return the present states of the instances that share their sessions with another one."""
    states = {name: state for name in rollout.targets if (state := rollout.find_serving_state(name))}
    settings = [state["replication"] for state in states.values() if state["replication"]]
    return {name: state for name, state in states.items() if settings.count(state["replication"]) > 1}


def check_intermediate_files(host: str, config: BalancerConfig, step: int, rollout: Rollout) -> Iterator[Finding]:
    """Yield why the files that a balancer loads between two restarts do not fit each Tomcat at that moment.

    They do not if a template has fixed values in place of the computed ones.
    """

    def refuse(text: str, location: str, remedy: str, subject: str) -> Finding:
        text = f"{text}. All Tomcats would have to restart at once, and sessions would end"
        return FILES_DO_NOT_FIT.refuse(host, text, remedy, subject=subject, location=location)

    files = config["steps"][step]
    parsed = parse_rendered(files)
    for error in check_balancer(parsed, files):
        yield refuse(f"between two restarts of this change: {error}", "", "Correct it", "template")
    facts = describe_rendered_balancer(files, {})
    for finding in (*find_config_errors(facts), *find_mount_errors(facts), *find_shadowed_sites(facts)):
        yield refuse(f"between two restarts of this change: {finding.text}", finding.location, "Correct it", "template")
    for name, use in rollout.workers[host].items():
        worker = parsed.workers.workers.get(name)
        instance = use["instance"]
        state = rollout.find_serving_state(instance)
        if worker is None or state is None or worker.activation == "stopped" or instance not in rollout.targets:
            continue
        for attribute in list_refused_attributes(state["attribute_pattern"], parsed.request_attributes):
            text = f"JkEnvVar {attribute} would be sent before {instance} allows it, so users would get 403"
            remedy = "Change tomcat_ajp_options in a run of its own first"
            yield refuse(text, parsed.request_attributes[attribute], remedy, attribute)
        fits = {
            "secret": state["secret_mark"] in ("", hash_secret(parsed.workers.get_secret(name))),
            "route": use["is_direct"] or state["route"] in ("", worker.route),
            "max_packet_size": worker.packet_size == round_packet_size(state["packet_size"]),
            "port": name in config["forwarded"] or worker.endpoint[1] == state["port"],
            "host": not _has_only_new_address(worker, state, rollout.targets[instance]),
        }
        for directive, is_right in fits.items():
            if not is_right:
                text = f"worker {name} would get its new {directive} before {instance} has restarted with it"
                remedy = "Take the value from computed.tomcat_workers in the template"
                yield refuse(text, worker.locate(directive), remedy, directive)


def _has_only_new_address(worker: Worker, state: InstanceState, target: InstanceState) -> bool:
    return worker.endpoint[0] == target["address"] != state["address"] and not is_wildcard(state["address"])
