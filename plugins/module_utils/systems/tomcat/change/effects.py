# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Works out what clients notice of each step, for the column "clients will notice" of the plan."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from fnmatch import fnmatchcase

from ..config.catalina.names import is_found_unit
from ..config.mod_jk.parser import ParsedBalancer, find_worker, parse_rendered
from ..config.mod_jk.types import Page
from ..config.ports import is_loopback
from ..config.rollout import ANY_PATH, Batch, Rollout
from ..types import TomcatCluster, TomcatNode
from .catalina.check import ParsedInstance

NOTHING = "nothing"


def join_effects(effects: Sequence[str]) -> str:
    """Join the effects on clients into one text for the plan, without duplicates."""
    return "; ".join(dict.fromkeys(effect for effect in effects if effect != NOTHING)) or NOTHING


def list_restart_effects(
    rollout: Rollout, batch: Batch, instances: Mapping[str, ParsedInstance], balancers: Mapping[str, ParsedBalancer]
) -> Iterator[str]:
    """Yield what clients notice when these instances are drained and restarted, beside sessions without a copy."""
    # The successor of a former Tomcat also has the applications that the adoption has left alone.
    former = [name for name in rollout.instances if is_found_unit(name) and name not in batch.ids]
    paths = sorted(rollout.list_served_paths(batch.ids) - rollout.list_served_paths(former) - {ANY_PATH})
    unserved = [f"{path}/" for path in paths if not rollout.list_spare_instances(batch.ids, path)]
    workers = {host: rollout.find_workers(host, batch.start) for host in balancers}
    unserved += sorted(
        {f"mounts of {name}" for uses in workers.values() for name, use in uses.items() if use["is_direct"]}
    )
    if unserved:
        yield f"no answer for {', '.join(unserved)}"
    if any(rollout.has_new_replication(name) and rollout.targets[name]["replication"] for name in batch.start):
        yield "sessions may end"
    for host, balancer in balancers.items():
        for worker in balancer.workers.workers.values():
            is_forced = worker.directives.get("sticky_session_force") == "true"
            if is_forced and not workers[host].keys().isdisjoint(worker.members):
                yield "its users get 503 until it is back (sticky_session_force)"
    for name in batch.start:
        yield from (f"sessions of {application} end" for application in rollout.list_replaced_versions(name))
        listeners = [listener for listener, _line in instances[name].server.listeners]
        if any(listener.kind == "http" and not is_loopback(listener.address) for listener in listeners):
            yield "connections to its HTTP port end"


def list_reload_effects(node: TomcatNode) -> Iterator[str]:
    """Yield what clients notice when a balancer gets its new files."""
    state = node.state["balancer"]
    config = node.config
    if node.validation["apache_action"] == "restart":
        yield "connections end"
    yield from (f"no answer from the site {name}" for name in node.validation["ending_sites"])
    if not state or not config["balancer"] or not config["expected"]["balancer"]:
        return
    parsed = parse_rendered(config["balancer"]["steps"][0])
    pages = _list_mounted_pages(node, parsed)
    unserved = [
        _format_page(page, name) for page in pages for name in page["names"] if not _is_page_served(parsed, page, name)
    ]
    if unserved := list(dict.fromkeys(unserved)):
        yield f"no answer for {', '.join(unserved[:2])}{' and more' if unserved[2:] else ''}"
    for port in list_restricted_ports(node):
        yield f"other access rules on port {port}: they may get 401 or 403"
    rewrites = {(page["port"], page["path"], *page["names"]): page["rewrite_checksum"] for page in pages}
    for page in config["expected"]["balancer"]["pages"]:
        if rewrites.get((page["port"], page["path"], *page["names"])) not in (None, page["rewrite_checksum"]):
            yield f"other rewrite rules on port {page['port']}: they may be sent elsewhere"
    sticky = {(page["path"], page["cookie"]) for page in pages if page["sticky"]}
    for page in config["expected"]["balancer"]["pages"]:
        was_sticky = any(path == page["path"] for path, _cookie in sticky)
        is_same = page["sticky"] and (page["path"], page["cookie"]) in sticky
        if was_sticky and not is_same and not page["replicated"]:
            yield "sessions without a copy end"


def list_restricted_ports(node: TomcatNode) -> list[int]:
    """Return the ports at which a balancer gets other access rules for a page that it serves now."""
    config = node.config["balancer"]
    expected = node.config["expected"]["balancer"]
    if not (config and expected) or node.validation["apache_action"] == "none":
        return []
    pages = _list_mounted_pages(node, parse_rendered(config["steps"][0]))
    rules = {(page["port"], page["path"], *page["names"]): page["access_rules"] for page in pages}
    return sorted(
        {
            page["port"]
            for page in expected["pages"]
            if page["access_rules"]
            and rules.get((page["port"], page["path"], *page["names"])) not in (None, page["access_rules"])
        }
    )


def list_ending_ports(cluster: TomcatCluster) -> list[str]:
    """Return each ``ADDRESS:PORT`` at which a balancer has pages now, and will have no site."""
    ending = []
    for node in cluster.nodes.values():
        state = node.state["balancer"]
        config = node.config["balancer"]
        if not (state and config) or node.validation["apache_action"] == "none" or node.params["former_units"]:
            continue
        sites = [site.host for site in parse_rendered(config["steps"][0]).sites]
        ending += [
            f"{endpoint['address']}:{endpoint['port']}"
            for endpoint in state["endpoints"]
            if not any(site.port == endpoint["port"] and site.address in ("*", endpoint["address"]) for site in sites)
        ]
    return ending


def list_ending_paths(rollout: Rollout) -> list[str]:
    """Return the context paths that a Tomcat serves now, and that none will have."""
    remaining = {path for target in rollout.targets.values() for path in target["paths"]}
    restarting = {name for batch in rollout.batches for name in batch.ids}
    changing = [name for name in rollout.instances if name in restarting or name not in rollout.targets]
    # An adoption leaves applications where they are.
    managed = [name for name in changing if not is_found_unit(name)]
    return sorted(rollout.list_served_paths(managed) - remaining - {ANY_PATH})


def list_ending_pages(cluster: TomcatCluster, rollout: Rollout) -> Iterator[str]:
    """Yield the pages that a balancer serves now, and that none will pass on, although their application stays."""
    balancers = {
        host: parse_rendered(balancer["steps"][0])
        for host, node in cluster.nodes.items()
        if (balancer := node.config["balancer"]) and not balancer["is_stopped_by_hand"]
    }
    paths = {path for state in rollout.instances.values() for path in state["paths"]}
    staying = rollout.list_served_paths(list(rollout.instances)).difference(list_ending_paths(rollout))
    for host, parsed in balancers.items():
        node = cluster.nodes[host]
        state = node.state["balancer"]
        if not (state and state["running"]) or node.validation["apache_action"] == "none":
            continue
        for page in _list_mounted_pages(node, parsed):
            owners = [path for path in paths if f"{page['path']}/".startswith(f"{path}/")]
            if max(owners, key=len, default=ANY_PATH) not in staying:
                continue
            for name in page["names"]:
                if not any(_is_page_served(balancer, page, name) for balancer in balancers.values()):
                    yield _format_page(page, name)


def _list_mounted_pages(node: TomcatNode, parsed: ParsedBalancer) -> list[Page]:
    """Return the present pages of a balancer that depend on its new files."""
    state = node.state["balancer"]
    # An adoption may leave the mounts where they were.
    if not state or (node.params["former_units"] and not any(site.mounts for site in parsed.sites)):
        return []
    return [page for page in state["pages"] if page["members"]]


def _format_page(page: Page, host_name: str) -> str:
    return f"{host_name or page['address']}:{page['port']}{page['path'].rstrip('/')}"


def _is_page_served(balancer: ParsedBalancer, page: Page, host_name: str) -> bool:
    """Return whether a balancer with these files serves a page under a host name.

    Apache answers from the first site that has the name, or else from the first one on that address and port.
    """
    sites = [site for site in balancer.sites if site.host.port == page["port"]]
    sites = [site for site in sites if site.host.address == page["address"]] or [
        site for site in sites if site.host.address == "*"
    ]
    matching_sites = [site for site in sites if any(fnmatchcase(host_name, pattern) for pattern in site.host.names)]
    return any(
        site.host.is_tls == page["is_tls"] and (site.host.is_redirect or find_worker(site.rules, page["path"]))
        for site in (matching_sites or sites)[:1]
    )
