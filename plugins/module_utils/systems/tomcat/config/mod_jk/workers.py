# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Works out the workers of a balancer: one for each Tomcat of the inventory, a balancer, and the user's own.

The pseudo directive ``instance`` names the Tomcat instance behind a worker. It is not written to the file.
"""

from __future__ import annotations

import itertools
from collections.abc import Container, Sequence

from .....pipeline.errors import ValidationError
from .schema import split_list
from .types import Backend, BalancerParams, Directives, Workers
from .workers_parser import get_endpoint

LOOPBACK_NAMES = ("localhost", "127.0.0.1", "::1")


def find_free_name(preferred_name: str, used_names: Container[str]) -> str:
    """Return an unused worker name: the preferred one, with a number if necessary."""
    names = (preferred_name[:60] if number == 1 else f"{preferred_name[:56]}-{number}" for number in itertools.count(1))
    return next(name for name in names if name not in used_names)


def list_members(workers: Workers, name: str) -> list[str]:
    """Return the defined workers that get the requests of a worker: the members of a balancer, or itself."""
    members = split_list(workers.get(name, {}).get("balance_workers", name))
    return [member for member in members if member in workers]


def is_host_of(host: str, backend: Backend, balancer_host: str) -> bool:
    """Return whether a name or an address means the host of a Tomcat, as seen from a balancer."""
    local_names = LOOPBACK_NAMES if backend["host"] == balancer_host else ()
    return host.lower() in (backend["address"].lower(), *backend["aliases"], *local_names)


def points_to(directives: Directives, backend: Backend, balancer_host: str) -> bool:
    """Return whether a worker connects to this Tomcat."""
    host, port = get_endpoint(directives)
    return directives["type"] == "ajp13" and port == backend["port"] and is_host_of(host, backend, balancer_host)


def declare_workers(params: BalancerParams, backends: Sequence[Backend]) -> Workers:
    """Return all workers with their declared directives. The last is the status worker. Raises ValidationError."""
    balancer = params["balancer"]
    status = params["status_worker"]
    added = params["added_workers"]
    overrides = params["worker_overrides"]
    default_names = [backend["worker"] for backend in backends]
    workers: Workers = {}
    members = []
    for backend in backends:
        name = backend["worker"]
        matching_workers = {
            other: directives for other, directives in added.items() if points_to(directives, backend, params["host"])
        }
        if name in (balancer, status) or (name in added and added[name]["type"] != "ajp13"):
            name = find_free_name(name, [balancer, status, *added, *default_names])
        elif name in added and name not in matching_workers:
            raise ValidationError(
                f"worker {name}: {backend['id']} has this name too, but another host or port. Rename the worker"
            )
        members.append(next(iter(matching_workers), name))
        for worker_name, directives in {name: {}, **matching_workers}.items():
            workers[worker_name] = {
                **params["worker_options"],
                **{key: value for key, value in directives.items() if key not in ("host", "port")},
                **overrides.get(backend["worker"], {}),
                "instance": backend["id"],
            }
    workers.update({name: dict(directives) for name, directives in added.items() if name not in workers})
    for name, directives in overrides.items():
        if workers.get(name, {}).get("type") == "ajp13":
            workers[name].update(directives)
        elif name not in default_names:
            raise ValidationError(
                f"mod_jk_worker_overrides: there is no worker {name!r}. If its Tomcat left, remove the entry. "
                f"Workers: {', '.join(workers)}"
            )
    if members:
        workers.setdefault(balancer, {"type": "lb", "balance_workers": ",".join(members)})
    if workers.get(balancer, {}).get("type") == "lb":
        workers[balancer].update(params["balancer_options"])
    # The role drains through its own status worker, because that of the user may be read-only.
    workers[find_free_name(status, workers)] = {"type": "status"}
    return workers


def connect_workers(declared: Workers, backends: Sequence[Backend], default_secret: str) -> Workers:
    """Return the workers with the address, route, secret and packet size of their Tomcats."""
    by_id = {backend["id"]: backend for backend in backends}
    workers = {name: dict(directives) for name, directives in declared.items()}
    for directives in workers.values():
        if backend := by_id.get(directives.get("instance", "")):
            # A worker with its own host goes through a tunnel or a NAT, and may have its own port too.
            if "host" not in directives:
                directives.update(host=backend["address"], port=str(backend["port"]))
            directives.setdefault("port", str(backend["port"]))
            directives.update(
                route=backend["route"], secret=backend["secret"], max_packet_size=str(backend["packet_size"])
            )
            if backend["is_stopped"]:
                directives["activation"] = "stopped"
    with_secret = {member for name in workers if "secret" in workers[name] for member in list_members(workers, name)}
    for name, directives in workers.items():
        # Users name a worker here, but mod_jk wants a route.
        if directives.get("redirect") in workers:
            directives["redirect"] = workers[directives["redirect"]].get("route", directives["redirect"])
        if default_secret and directives["type"] != "status" and name not in with_secret:
            directives.setdefault("secret", default_secret)
    return workers
