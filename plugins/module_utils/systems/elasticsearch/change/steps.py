# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the steps of one node: its installation, and its start or restart. ``plan.py`` decides which get them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial

from ....pipeline.plan import Step, Turn
from ..config.service import FORMER_APT_FILES
from ..config.view import View
from ..types import ElasticsearchCluster, ElasticsearchNode
from .phases import (
    Account,
    Apply,
    AskNode,
    Certificate,
    Download,
    Elect,
    Gate,
    InstallPackage,
    LimitAllocation,
    Login,
    Paths,
    Phase,
    Recover,
    Repository,
    Via,
)


def build_login(node: ElasticsearchNode) -> Login:
    """Return how a module reaches the node on its host."""
    params = node.params
    return Login(
        user=params["user"],
        password=params["password"],
        service_name=params["service_name"],
        service_user=params["service_user"],
    )


def choose_via(cluster: ElasticsearchCluster, node: ElasticsearchNode, joined: Sequence[str]) -> Via:
    """Return another node of the cluster, if there is one: this one may be the trouble."""
    other = cluster.nodes[next((host for host in joined if host != node.host), node.host)]
    login = build_login(node)
    login["service_name"] = other.state["service_name"]
    login["service_user"] = other.params["service_user"]
    return Via(host=other.host, login=login)


def describe_certificate(node: ElasticsearchNode) -> Certificate:
    """Return the certificate that the CA on the controller issues for a node."""
    params = node.params
    return Certificate(
        directory=params["ca_dir"],
        cluster=params["cluster_name"],
        names=node.values["names"],
        days=params["certificate_days"],
    )


def plan_preparation(node: ElasticsearchNode) -> Iterator[Step]:
    """Yield the steps of the tag install. They share one row. A running node loads a new certificate at once."""
    params = node.params
    config = node.config
    validation = node.validation
    clients = "nothing"
    if lost_names := node.values["lost_names"]:
        clients = f"its certificate is no longer valid for {', '.join(lost_names)}"
    # Not shortened: no other row names the packages and the account.
    step = partial(Step, host=node.host, action="prepare", reason="; ".join(validation["install"]), clients=clients)
    yield step(Phase.ACCOUNT, arguments=_describe_account(node))
    if any(f"remove {path}" in validation["install"] for path in FORMER_APT_FILES):
        yield step(Phase.REMOVE_APT_SOURCE, arguments=Paths(paths=list(FORMER_APT_FILES)))
    if config["packages"]:
        yield step(Phase.PACKAGES)
    if params["install"] == "repository" and not validation["is_installed"]:
        repository = Repository(url=params["repository_url"], fingerprint=params["repository_key_fingerprint"])
        yield step(Phase.REPOSITORY, arguments=repository)
    if sources := validation["downloads"]:
        download = Download(
            from_urls=[source for source in sources if "url" in source],
            from_controller=[source for source in sources if "file" in source],
        )
        yield step(Phase.DOWNLOAD, arguments=download)
    if config["renewal"] or config["lacks_gitignore"]:
        yield step(Phase.ISSUE_CERTIFICATE, arguments=describe_certificate(node))
    if config["certificates"]:
        yield step(Phase.CERTIFICATES)
    if validation["needs_secrets"]:
        yield step(Phase.GENERATE, host=config["generation"]["source"], subject=node.host)
        yield step(Phase.SECRETS)


def _describe_account(node: ElasticsearchNode) -> Account:
    kept = node.validation["kept_directories"]
    account = Account(directories=[entry for entry in node.config["directory_files"] if entry["path"][0] not in kept])
    if not (node.params["replace_config"] and node.state["version"]):
        account["home"] = "/nonexistent"
        account["shell"] = "/usr/sbin/nologin"
    return account


def plan_apply(node: ElasticsearchNode, row: Step, apply: Apply) -> Iterator[Step]:
    """Yield the steps that give a node its program and files. They have the words and the turn of ``row``."""
    yield replace(row, phase=Phase.APPLY, arguments=apply)
    if node.params["install"] == "archive":
        return
    yield replace(row, phase=Phase.PIN_PACKAGE)
    if node.validation["is_installed"]:
        return
    if node.params["install"] == "package":
        package = InstallPackage(name=node.config["download"], repositories=[], is_file=True)
    else:
        name = f"elasticsearch-{node.config['version']}"
        package = InstallPackage(name=name, repositories=["steadfast-elasticsearch"], is_file=False)
    yield replace(row, phase=Phase.INSTALL_PACKAGE, arguments=package)


def limit_allocation(node: ElasticsearchNode, row: Step, gate: Gate, via: Via) -> Step:
    """Return the step that keeps shards in place during the turn of a node. It has the words of ``row``."""
    arguments = LimitAllocation(gate=gate, login=build_login(node), via=via)
    return replace(row, phase=Phase.LIMIT_ALLOCATION, arguments=arguments)


def plan_recovery(node: ElasticsearchNode, *, needs_copy: bool) -> Step:
    """Return the turn that follows on that of ``limit_allocation``. The watch between them sees a harm earlier."""
    arguments = Recover(login=build_login(node), needs_copy=needs_copy)
    return Step(Phase.RECOVER, node.host, arguments=arguments, turn=Turn(node.host))


def plan_election(node: ElasticsearchNode, view: View, name: str, reason: str) -> Step:
    """Return the turn that makes a node the master."""
    voters = [other for other in view["eligible"] if other != name and other not in view["excluded_voters"]]
    arguments = Elect(login=build_login(node), names=[name], voters=voters)
    clients = "writes wait for an election"
    return Step(Phase.ELECT, node.host, "become the master", reason, clients, arguments=arguments, turn=Turn(node.host))


def allow_allocation(node: ElasticsearchNode, action: str, reason: str) -> Step:
    """Return the step that ends the role's limit, and lets the cluster try the shards that it has given up on."""
    arguments = AskNode(login=build_login(node))
    return Step(Phase.ALLOW_ALLOCATION, node.host, action, reason, subject="cluster", arguments=arguments)


def end_allocation_limit(node: ElasticsearchNode) -> Step:
    """Return the step for a cluster that an interrupted run has left with limited allocation."""
    return allow_allocation(node, "allow allocation", "an interrupted run has limited it")
