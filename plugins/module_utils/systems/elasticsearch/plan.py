# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step plan: the change of the whole cluster, from the parsed files, states and validations of its nodes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ...pipeline.errors import group_by_message, raise_errors
from ...pipeline.plan import Plan, Step, Turn, shorten_reasons
from ...pipeline.templates import format_location
from . import bootstrap, health, settings
from .allocation import ALLOCATION, EXCLUDED, LIMIT
from .clients import describe_object_effects, list_node_effects
from .config import CONFIG
from .members import is_data_node, is_master_eligible
from .rules import RESTART_ALL, is_port_open, is_secured, list_members, locate_setting
from .schema import to_list
from .shards import MOVING
from .state import NO_VIEW
from .types import ElasticsearchCluster, Member, NodeView

_ROTATION_ADVICE = (
    "If the password in the inventory is new, put the former one into elasticsearch_former_password, and run "
    "steadfast.ha.elasticsearch_rotate -e ha_secrets=password"
)


def plan_change(cluster: ElasticsearchCluster) -> Plan:
    """Return what the run does. Raises ValidationError with every reason against it."""
    params = cluster.shared_params
    states = cluster.states
    validations = cluster.validations
    members = {member["host"]: member for member in list_members(cluster)}
    staying = [host for host in states if host not in params["leaving"]]
    eligible = [host for host, member in members.items() if is_master_eligible(member)]
    voters = {host: members[host]["name"] for host in eligible if host not in params["leaving"]}
    wiped = bootstrap.find_wiped_host(cluster, max(own["wipe_data"] for own in cluster.params.values()))
    is_new = bootstrap.is_new_cluster(cluster, wiped, voters)
    joined = [host for host in states if states[host]["master"] and host != wiped]
    view: NodeView = {**NO_VIEW, "running": False}
    if joined:
        view = states[joined[0]]
    names = {host: (host in states and states[host]["name"]) or member["name"] for host, member in members.items()}

    changing = [host for host in staying if validations[host]["action"] != "none" or host == wiped or is_new]
    # To name a node in elasticsearch_wipe_data is to ask for its start.
    stopped = [host for host in staying if states[host]["manual_stop"] and host != wiped]
    stop_warnings = [f"{host}: {states[host]['manual_stop']}" for host in stopped]
    running = [host for host in changing if states[host]["running"] and host != wiped]
    # A node outside of the cluster serves no client, and may need the other such nodes to elect a master.
    inside = [host for host in running if names[host] in view["members"]]
    rolling_hosts = [] if params["allow_unsafe_change"] else inside
    together = [host for host in changing if host not in rolling_hosts]
    starting = [host for host in together if host not in stopped]
    size = sum(host not in params["leaving"] or names[host] in view["members"] for host in members)
    settled: NodeView = {**view, "unassigned": [shard for shard in view["unassigned"] if shard["kind"] != MOVING]}
    stop_errors = {host: health.check_stop(settled, names[host], size) for host in rolling_hosts}
    rolling_hosts.sort(key=lambda host: (bool(stop_errors[host]), host in eligible, names[host] == view["master"]))
    known_names = [*view["members"], *to_list(view["cluster_settings"].get(EXCLUDED))]
    leaving = [
        host for host in params["leaving"] if names[host] in known_names or (host in states and states[host]["running"])
    ]

    errors = _check_first_password(cluster, is_new) + _check_losses(cluster, view, names)
    if leaving:
        drained = to_list(view["cluster_settings"].get(EXCLUDED))
        unusable = [host for host in staying if host in stopped or names[host] in drained]
        errors += _check_enough_data_nodes(view, [members[host] for host in staying if host not in unusable], unusable)
    if (rolling_hosts or leaving) and "firewall" not in cluster.pending_prerequisites:
        errors += health.check_connections(states)
    if leaving and not params["allow_data_move"]:
        errors.append(
            f"elasticsearch_leaving: this run would move all shards off {', '.join(leaving)}, and stop the node. "
            "To allow that, run once with -e elasticsearch_allow_data_move=true"
        )
    if not params["allow_unsafe_change"]:
        unsafe = [
            *(stop_errors[rolling_hosts[0]] if rolling_hosts and not starting else []),
            *_check_unsafe_changes(cluster, view, changing),
        ]
        advice = _ROTATION_ADVICE if any(": 401 " in error for error in unsafe) else RESTART_ALL
        errors += [*unsafe, *stop_warnings, advice] if unsafe else []
    raise_errors(errors)

    steps = []
    for host in [*together, *rolling_hosts]:
        reasons = ["REMOVE ITS DATA"] * (host == wiped) + ["form a new cluster"] * is_new + validations[host]["reasons"]
        action = "restart" if states[host]["running"] else "start"
        clients = "nothing"
        if host in stopped:
            action = "write files, leave stopped"
        elif host in rolling_hosts:
            clients = describe_restart_effect(view, names[host])
        elif host in inside:
            action = "restart, all at once"
            clients = "no service until the nodes are back"
        if host in inside:
            effects = list_node_effects(cluster, host)
            clients = "; ".join([*effects, clients] if clients != "nothing" else effects) or clients
        steps.append(Step(host, action, shorten_reasons(reasons), clients))
    is_limited = view["cluster_settings"].get(ALLOCATION) == LIMIT
    objects = list(dict.fromkeys(entry for validation in validations.values() for entry in validation["objects"]))
    installing = [host for host in staying if validations[host]["install"]]
    finishing = [host for host in staying if validations[host]["finish"]]
    steps += [Step("cluster", "allow allocation", "an interrupted run has limited it")] if is_limited else []
    steps += [Step(host, "finish", shorten_reasons(validations[host]["finish"])) for host in finishing]
    steps += [Step("cluster", "write", shorten_reasons(objects), describe_object_effects(objects))] if objects else []
    steps += [
        Step(host, "move its shards away, and stop", "it is in elasticsearch_leaving", "they have to use other nodes")
        for host in leaving
    ]
    tasks = {
        "stage": changing,
        "all_at_once": together,
        "allow_allocation": starting or is_limited,
        "rolling": rolling_hosts,
        "finish": changing or finishing or objects,
        "remove_nodes": leaving,
    }
    tested = [host for host in changing if host in (*running, *stopped) and validations[host]["is_different"]]
    # A test node may need a new address, or what the task file install brings.
    tested_first = [
        host for host in tested if host not in installing and "network" not in cluster.pending_prerequisites
    ]
    return Plan(
        install_steps=[_describe_preparation(cluster, host) for host in installing],
        install_tasks=["install"] if installing else [],
        package_tasks=["test_first"] if tested_first else [],
        steps=steps,
        tasks=[name for name, is_needed in tasks.items() if is_needed],
        turns=[
            Turn(host, {host: {"gate": {"name": names[host], "size": size}}}, ["drain", "apply", "wait_recovered"])
            for host in rolling_hosts
        ],
        details={
            "installing": installing,
            "changing": changing,
            "finishing": finishing,
            "together": together,
            "tested": tested,
            "tested_first": tested_first,
            "outside": [] if params["allow_unsafe_change"] else [host for host in running if host in together],
            "wiped": wiped,
            "stopped": stopped,
            "first": next(host for host in [*joined, *starting, *staying] if host in staying),
            "via": {host: next((other for other in joined if other != host), host) for host in changing},
            "leaving": [names[host] for host in leaving],
            "leaving_voters": [names[host] for host in leaving if host in eligible],
            "arguments": _format_arguments(cluster, sorted(voters.values()) if is_new else []),
        },
        expected={host: {"absent": [*params["absent_members"], *stopped]} for host in states if stopped},
        warnings=stop_warnings
        + _list_overridden_settings(cluster, view)
        + _list_warnings(cluster, staying)
        + _list_untested_templates(cluster, [host for host in starting if host not in running]),
    )


def _format_arguments(cluster: ElasticsearchCluster, initial_masters: Sequence[str]) -> str:
    """Return the -E options for the starts of this run: the initial masters, or the old and the new seed hosts.

    A node has to find the others at their old addresses, too.
    """
    if initial_masters:
        return f"-Ecluster.initial_master_nodes={','.join(initial_masters)}"
    name = "discovery.seed_hosts"
    old = {seed for state in cluster.states.values() for seed in to_list(state["settings"].get(name))}
    new = {seed for config in cluster.configs.values() for seed in to_list(config["settings"].get(name))}
    return f"-E{name}={','.join(sorted(old | new))}" if old - new else ""


def _describe_preparation(cluster: ElasticsearchCluster, host: str) -> Step:
    """Return the row of the plan for the install tasks of a host. A running node loads a new certificate at once."""
    lost_names = cluster.values[host]["lost_names"]
    clients = f"its certificate is no longer valid for {', '.join(lost_names)}" if lost_names else "nothing"
    # Not shortened: no other row names the packages and the account.
    return Step(host, "prepare", "; ".join(cluster.validations[host]["install"]), clients)


def describe_restart_effect(view: NodeView, name: str) -> str:
    """Return what clients notice while this node restarts."""
    if health.is_needed_for_quorum(view, name):
        return "no service until it is back"
    if name in view["only_copies"]:
        return f"unavailable, if still without replica: {shorten_reasons(view['only_copies'][name])}"
    return "writes wait for an election" if name == view["master"] else "nothing"


def _check_unsafe_changes(cluster: ElasticsearchCluster, view: NodeView, changing: Sequence[str]) -> list[str]:
    """Return an error for each change that may interrupt clients, and that the checks between restarts cannot see."""
    is_restarting = any(cluster.states[host]["master"] for host in changing)
    errors = [health.WAITS_FOR_NODES] if view["is_waiting_for_nodes"] and is_restarting else []
    # without a master, nodes cannot read their users: then those that are down have to start first
    is_all_up = all(state["running"] for state in cluster.states.values())
    for host, state in cluster.states.items():
        validation = cluster.validations[host]
        if not view["master"] and state["error"] and state["is_listening"] and (is_all_up or host in changing):
            errors.append(f"{host} runs, but its HTTP API cannot be read: {health.check_joined(state)[0]}")
        if validation["left_behind"] and state["name"] in view["only_copies"]:
            errors.append(
                f"elasticsearch_data_dir: the new directory of {host} has data already, so the only copy of "
                f"{shorten_reasons(view['only_copies'][state['name']])} "
                f"would stay behind in {', '.join(validation['left_behind'])}. "
                "Empty the new directory, or give these indices a replica"
            )
        port = settings.get_http_port(state["settings"])
        open_ports = cluster.params[host]["open_ports"]
        if state["master"] and host in changing and open_ports is not None and not is_port_open(port, open_ports):
            errors.append(
                f"the firewall would close port {port} while {host} still serves there. For this run, name the old and "
                "the new port in elasticsearch_firewall_openings"
            )
        if validation["has_other_ca"] and state["master"]:
            errors.append(f"elasticsearch_ca_dir: {host} trusts another CA. Bring back the old directory")
    return errors


def _check_losses(cluster: ElasticsearchCluster, view: NodeView, names: Mapping[str, str]) -> list[str]:
    """Return an error for each change that loses the quorum or data, also if all nodes restart at once."""
    errors = []
    members = list_members(cluster)
    votes = [item for item in members if is_master_eligible(item) and names[item["host"]] in view["voting"]]
    for member in members:
        if member["host"] not in cluster.states:
            continue
        host = member["host"]
        name = names[member["host"]]
        params = cluster.params[host]
        state = cluster.states[host]
        validation = cluster.validations[host]
        advice = f"With its old roles, remove {host} by elasticsearch_leaving. Then add it with the new ones"
        is_demoted = name in view["eligible"] and name in view["voting"] and not is_master_eligible(member)
        if is_demoted and 2 * len(votes) <= len(view["voting"]):
            errors.append(f"elasticsearch_node_roles: too few votes would be left to elect a master. {advice}")
        if (
            not is_data_node(member)
            and "node.roles changes" in validation["reasons"]
            and state["version"] != params["version"]
        ):
            errors.append(
                f"{host} may not start with its new roles, and an upgrade cannot be undone. Make two runs: "
                "one for the roles, one for the version"
            )
        if validation["left_behind"] and (params["allow_unsafe_change"] or not view["master"]):
            errors.append(
                f"elasticsearch_data_dir: {host} has data in {', '.join(validation['left_behind'])}, "
                "and other data in the new directory. Move away the data that it must not use"
            )
        if host in params["leaving"] and state["running"] and name not in view["members"] and view["status"] == "red":
            errors.append(
                f"elasticsearch_leaving: {host} may have the shards that the cluster lacks. Let it join first"
            )
    return errors


def _list_warnings(cluster: ElasticsearchCluster, staying: Sequence[str]) -> list[str]:
    versions = sorted({cluster.params[host]["version"] for host in staying})
    return [f"elasticsearch_version: the cluster will be a mix of {', '.join(versions)}"] * (len(versions) > 1) + [
        f"{host} has been in a cluster, but starts without data. Check that its data disk is mounted"
        for host in staying
        if cluster.states[host]["joined"] and not cluster.validations[host]["identity"]
    ]


def _list_untested_templates(cluster: ElasticsearchCluster, starting: Sequence[str]) -> list[str]:
    """Return a warning for each user's template that is not tested before the start.

    A test node starts only beside a node that runs, and the role knows few of the server's settings.
    """
    files = {host: cluster.configs[host]["yml"] for host in starting if cluster.validations[host]["is_different"]}
    message = "not checked: the node does not run, so its start is the first test of these settings"
    return group_by_message(
        {
            host: [f"{format_location(file)}: {message}"]
            for host, file in files.items()
            if file["template"] != CONFIG.name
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
        for host, config in cluster.configs.items()
        if is_secured(config) and config["user"] == "elastic" and (is_new or not had_users)
        if config["keystore"].get("bootstrap.password") != config["password"]
    ]
    return [f"{', '.join(hosts)}: {message}"] if hosts else []


def _check_enough_data_nodes(view: NodeView, staying: Sequence[Member], unusable: Sequence[str]) -> list[str]:
    """Return an error if too few data nodes would stay for all copies of the shards."""
    count = sum(is_data_node(member) for member in staying)
    indices = [f"{index} has {copies}" for index, copies in view["copies"].items() if copies > count]
    text = f"elasticsearch_leaving: {count} data nodes would stay, too few for all copies: {shorten_reasons(indices)}"
    advice = f"Start or undrain {', '.join(unusable)} first" if unusable else "Lower number_of_replicas first"
    return [f"{text}. {advice}"] if indices else []


def _list_overridden_settings(cluster: ElasticsearchCluster, view: NodeView) -> list[str]:
    """Return a warning for each cluster setting that overrides elasticsearch.yml, or keeps shards off a node."""
    dynamic = view["cluster_settings"]
    warnings = {
        f"{locate_setting(config, name)}: {name} has no effect, because _cluster/settings has {dynamic[name]} for it"
        for config in cluster.configs.values()
        for name, value in config["settings"].items()
        if name in dynamic and dynamic[name].lower() != str(value).lower()
    }
    return sorted(warnings) + [
        f"{host} gets no shards. To end that: steadfast.ha.elasticsearch_undrain -e ha_node={host}"
        for host, config in cluster.configs.items()
        if config["settings"]["node.name"] in to_list(dynamic.get(EXCLUDED)) and not config["is_leaving"]
    ]
