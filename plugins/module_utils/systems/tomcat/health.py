# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The health rules that span hosts. Each node finds its own problems in ``state.py``."""

from __future__ import annotations

import ipaddress
from collections import Counter
from collections.abc import Iterator, Mapping

from ...host.client import Endpoint
from ...pipeline.errors import group_by_message
from ...pipeline.types import Findings, Health
from .ajp import round_packet_size
from .catalina.types import InstanceState
from .catalina.war import to_context_path
from .mod_jk.types import WorkerState
from .types import State


def collect_instances(states: Mapping[str, State]) -> dict[str, InstanceState]:
    """Return the instances of all hosts by ``HOST/NAME``."""
    return {
        f"{host}/{name}": instance for host, state in states.items() for name, instance in state["instances"].items()
    }


def find_instance(states: Mapping[str, State], worker: WorkerState) -> str:
    """Return ``HOST/NAME`` behind a worker, or ''. A discovered balancer knows only its address and port."""
    matches = (
        f"{host}/{name}"
        for host, state in states.items()
        for name, instance in state["instances"].items()
        if state["is_discovered"] and worker["address"] in state["names"] and worker["port"] == instance["port"]
    )
    return worker["instance"] or next(matches, "")


def list_carried_pages(states: Mapping[str, State]) -> dict[str, bool]:
    """Return page -> whether all discovered balancers could carry its session through the Tomcats, which should."""
    paths = {
        f"{to_context_path(name)}/"
        for instance in collect_instances(states).values()
        for name in instance["applications"]
        if instance["replication"] and name not in instance["not_replicated"]
    }
    balancers = [state["balancer"] for state in states.values() if state["is_discovered"] and state["balancer"]]
    pages = [page for own in balancers for page in own["pages"] if page["session"]]
    pages = [page for page in pages if f"{page['path'].rpartition('/')[0]}/" in paths]
    return {page["path"]: page["replicated"] for page in sorted(pages, key=lambda page: not page["replicated"])}


def format_apache_id(host: str) -> str:
    """Return ``HOST:apache``, which names a host's Apache in the list of services that are down on purpose."""
    return f"{host}:apache"


def list_stopped_by_hand(states: Mapping[str, State]) -> list[str]:
    """Return the instances and the Apaches that an operator has stopped."""
    stopped = [name for name, instance in collect_instances(states).items() if instance["is_stopped_by_hand"]]
    balancers = {host: state["balancer"] for host, state in states.items() if state["balancer"]}
    return stopped + [format_apache_id(host) for host, balancer in balancers.items() if balancer["is_stopped_by_hand"]]


def list_saved_drains(states: Mapping[str, State]) -> list[str]:
    """Return the hosts that the verb has drained. What a host has saved of itself wins: others may have been down."""
    hosts = {host for state in states.values() for host in state["drained"]}
    return sorted(host for host in hosts if host not in states or host in states[host]["drained"])


def list_drained(states: Mapping[str, State]) -> list[str]:
    """Return the Tomcat hosts that are drained by the verb, or by hand at all balancers."""
    balancers = [balancer for state in states.values() if (balancer := state["balancer"]) and balancer["running"]]
    inactive = [
        {name for name, own in entry["switched"].items() if own["activation"] != "active"} for entry in balancers
    ]
    routes = {host: {instance["route"] for instance in state["instances"].values()} for host, state in states.items()}
    return [
        host
        for host, state in states.items()
        if host in state["drained"] or (routes[host] and inactive and all(routes[host] <= names for names in inactive))
    ]


def advise_undrain(host: str) -> str:
    """Return the sentence with the command that ends a drain."""
    return f"To end that, run steadfast.ha.tomcat_undrain -e ha_node={host}"


def list_stale_instances(states: Mapping[str, State]) -> list[str]:
    """Return the instances that lack changes of sessions, because they were out of the cluster for a while.

    One that was cut off has dropped all others too. So these are the ones that most peers have dropped.
    """
    counts = Counter(peer for state in states.values() for peer in state["returned_peers"])
    return sorted(peer for peer, count in counts.items() if count == max(counts.values()))


def list_peers_lacking_writes(states: Mapping[str, State], name: str) -> list[str]:
    """Return the running peers to which the instance ``name`` sent no session writes for a while."""
    host, _slash, own_name = name.rpartition("/")
    running = [peer for peer, instance in collect_instances(states).items() if instance["running"]]
    if host in states:
        return [peer for peer in running if peer in states[host]["dropped_peers"].get(own_name, ())]
    # A host that has left the inventory is not asked. After a cut, it has dropped those that have dropped it.
    return [peer for peer in running if name in states[peer.rpartition("/")[0]]["returned_peers"]]


def list_served(state: State) -> list[str]:
    """Return the addresses of a balancer. Another system moves the VIP among the balancers."""
    return [entry["address"] for entries in state["interfaces"].values() for entry in entries if state["balancer"]]


def list_vips(state: State) -> list[str]:
    """Return the IPv4 addresses that were added to an interface in the network of its first one."""
    vips = []
    for name, entries in state["interfaces"].items():
        addresses = [ipaddress.ip_interface(f"{entry['address']}/{entry['prefix']}") for entry in entries]
        ipv4 = [address for address in addresses if address.version == 4 and name != "lo"]
        vips += [str(address.ip) for address in ipv4[1:] if address.ip in ipv4[0].network]
    return vips


def list_client_ports(state: State) -> list[Endpoint]:
    """Return where a balancer waits for clients."""
    return state["balancer"]["endpoints"] if state["balancer"] else []


def check_health(states: Mapping[str, State]) -> Health:
    """Return the problems of each node, and where a worker and its Tomcat disagree."""
    instances = collect_instances(states)
    problems = [f"{host}: {problem}" for host, state in states.items() for problem in state["problems"]]
    balancers = {host: state["balancer"] for host, state in states.items() if state["balancer"]}
    for host, balancer in balancers.items():
        for name, worker in balancer["workers"].items():
            if instance := instances.get(instance_id := find_instance(states, worker)):
                differences = _list_differences(worker, instance)
                problems += [
                    f"{host}: worker {name} has another {setting} than {instance_id}" for setting in differences
                ]
    lost = [path for path, is_carried in list_carried_pages(states).items() if not is_carried]
    problems += [f"a session of {path} does not reach all Tomcats. Run steadfast.ha.checkup" for path in lost]
    problems = problems or _check_service(states)
    parts = {
        "Applications": sorted({f"{path}/" for instance in instances.values() for path in instance["serves"]})
        or ["none checked"],
        "Tomcats": list(instances),
        "Balancers": [host for host, balancer in balancers.items() if balancer["running"]],
    }
    health = Health(
        problems=problems,
        summary=" ".join(f"{title}: {', '.join(names) or 'none'}." for title, names in parts.items()),
        warnings=[f"{host}: {message}" for host, state in states.items() for message in state["not_checked"]]
        + _check_redundancy(states)
        + group_by_message({name: _warn_of_unreplicated_data(instance) for name, instance in instances.items()}),
    )
    return health.add(_check_requested_pages(states))


def _warn_of_unreplicated_data(instance: InstanceState) -> list[str]:
    """Return a warning for each application and each filter whose session data an instance does not replicate."""
    if not instance["replication"]:
        return []
    return [
        *(f"a failover ends the sessions of {name}: it has no <distributable/>" for name in instance["not_replicated"]),
        *(f"a failover keeps only the attributes that match {setting}" for setting in instance["session_filters"]),
    ]


def _check_requested_pages(states: Mapping[str, State]) -> Findings:
    """Report each application of which a balancer has requested no page. Users may be unable to reach it."""
    served_paths = sorted(
        {f"{path}/" for instance in collect_instances(states).values() for path in instance["serves"]}
    )
    warnings = {}
    unverified = {}
    for host, state in states.items():
        balancer = state["balancer"]
        if not (balancer and balancer["running"]):
            continue
        requested_paths = [f"{page['path']}/" for page in balancer["pages"] if page["members"]]
        warnings[host] = [
            f"no page of {path} was requested through Apache. Mount one of its pages in mod_jk_sites"
            for path in served_paths
            if not any(page.startswith(path) for page in requested_paths)
        ]
        if not requested_paths and not balancer["has_unverified_sites"]:
            unverified[host] = warnings[host]
    return Findings([], group_by_message(warnings), group_by_message(unverified))


def _check_service(states: Mapping[str, State]) -> list[str]:
    """Return a problem for each path that no Tomcat serves, and for clients that reach no running balancer.

    What is down on purpose is no problem of its node. But clients need one Tomcat for each path, and a balancer.
    """
    instances = collect_instances(states).values()
    paths = {path for instance in instances for path in instance["paths"]}
    served_paths = {path for instance in instances for path in instance["serves"]}
    problems = [f"no Tomcat serves {path}/. Start one" for path in sorted(paths - served_paths)]
    balancers = [state["balancer"] for state in states.values() if state["balancer"]]
    if balancers and not any(balancer["running"] for balancer in balancers):
        return [*problems, "no balancer runs. Start Apache on one"]
    return problems + list(_check_stopped_balancers(states))


def _check_stopped_balancers(states: Mapping[str, State]) -> Iterator[str]:
    """Yield a problem for each Apache that was stopped by hand, unless a VIP takes its clients to another one."""
    vips = {host: list_vips(state) for host, state in states.items() if state["balancer"]}
    for host, state in states.items():
        if not (state["balancer"] and state["balancer"]["is_stopped_by_hand"]):
            continue
        if vips[host]:
            yield f"{host} has {vips[host][0]}, but its Apache was stopped by hand. Start it, or move the address"
        elif not any(vips.values()):
            yield (
                f"{host}: Apache was stopped by hand, and the balancers share no VIP. So clients that use {host} are "
                f"not served. Start it. If no client uses it now, add {host} to mod_jk_absent_members"
            )


def _check_redundancy(states: Mapping[str, State]) -> list[str]:
    """Return warnings about redundancy that the user has given up, or that is weakened."""
    warnings = [
        f"{name} was stopped by hand, and cannot take over. Start it with systemctl"
        for name in list_stopped_by_hand(states)
    ]
    warnings += [f"{host} is drained. {advise_undrain(host)}" for host in list_saved_drains(states) if host in states]
    warnings += [_format_stale_warning(states, name) for name in list_stale_instances(states)]
    hosts_by_role = {
        "Tomcat": [
            host for host, state in states.items() if any(own["answers"] for own in state["instances"].values())
        ],
        "Apache": [host for host, state in states.items() if state["balancer"] and state["balancer"]["running"]],
    }
    return warnings + [
        f"{role} runs on {hosts[0]} only. If that host fails, clients are not served"
        for role, hosts in hosts_by_role.items()
        if len(hosts) == 1
    ]


def _format_stale_warning(states: Mapping[str, State], name: str) -> str:
    cause = f"{name} was out of the cluster for a while, and lacks the session changes of that time"
    if not list_peers_lacking_writes(states, name):
        return f"{cause}. Restart it before any other Tomcat; a rolling change does so"
    return (
        f"{cause}. Its restart loses what users wrote on it in that time. When those sessions have ended, or if you "
        "accept the loss, restart it before any other Tomcat; a rolling change needs tomcat_allow_data_loss=true"
    )


def _list_differences(worker: WorkerState, instance: InstanceState) -> list[str]:
    """Return the names of the settings in which a mod_jk worker and its Tomcat differ.

    An instance has an empty value if it needs no secret, or if its server.xml cannot be read.
    """
    packet_size = instance["packet_size"] and round_packet_size(instance["packet_size"])
    values = {
        "route": (instance["route"] if worker["is_member"] else "", worker["route"]),
        "AJP packet size": (packet_size, worker["packet_size"]),
        "AJP secret": (instance["secret_mark"], worker["secret_mark"]),
    }
    return [
        setting
        for setting, (instance_value, worker_value) in values.items()
        if instance_value and instance_value != worker_value
    ]
