# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a change of Tomcats and balancers saves, and how it is judged."""

from __future__ import annotations

from ....checkpoint.types import ANY, Scope
from ....pipeline.plan import Plan
from ....pipeline.transaction.interface import Transaction, hash_text
from ..config.catalina.names import format_unit, is_found_unit
from ..config.catalina.types import UPGRADED
from ..config.mod_jk.types import BalancerConfig
from ..types import Config, Params, State, TomcatCluster, TomcatNode, Validation, Values
from .details import Details, FormerApache, FormerInstance, merge_details
from .way_back import plan_way_back


def _describe_scopes(cluster: TomcatCluster, _plan: Plan) -> dict[str, Scope]:
    return {host: _describe_scope(node) for host, node in cluster.nodes.items()}


def _describe_scope(node: TomcatNode) -> Scope:
    config = node.config
    validation = node.validation
    service_name = node.params["service_name"]
    instances = _describe_instances(node)
    tomcat = config["tomcat"]
    shared_paths = [tomcat["unit"]["path"], tomcat["secret_file"], tomcat["key_file"]] if tomcat else []
    bases = tuple(f"{instance['base']}/" for instance in instances.values() if instance["base"])
    files = {path: [digest] for path, digest in validation["digests"].items()}
    units = [format_unit(service_name, name) for name in instances]
    apache = None
    balancer = config["balancer"]
    if balancer and not balancer["is_stopped_by_hand"]:
        needs_restart = validation["apache_action"] == "restart"
        apache = FormerApache(
            layout=balancer["layout"],
            state=node.state["balancer"],
            needs_restart=needs_restart,
            timeout=balancer["settle_timeout"],
        )
        units.append(f"{balancer['layout']['service_name'].removesuffix('.service')}.service")
        # Some of them come with the packages. The plan after those saves them.
        if "Apache" not in validation["missing"]:
            files.update(_hash_steps(balancer))
    details = Details(
        service_name=service_name,
        instances=instances,
        shared_paths=shared_paths,
        apache=apache,
        apache_paths=[path for path in files if path not in shared_paths and not path.startswith(bases)],
        peers=node.values["peers"],
    )
    files[config["record_file"]] = [hash_text(config["record_text"])]
    if balancer and "tmpfiles" in validation["missing"]:
        files[balancer["tmpfiles_file"]] = [hash_text(validation["tmpfiles"])]
    units += [unit for unit in validation["units"] if "@" in unit and unit not in units]
    return Scope(files=files, units=units, log_noise=["INFO "], details=dict(details))


def _describe_instances(node: TomcatNode) -> dict[str, FormerInstance]:
    """Return those that get files or a restart, and those that leave."""
    configs = node.config["tomcat"]["instances"] if node.config["tomcat"] else {}
    reasons = node.validation["instances"]
    states = node.state["instances"]
    base_dir = node.params["tomcat"]["base_dir"] if node.params["tomcat"] else ""
    return {
        name: FormerInstance(
            base="" if is_found_unit(name) or not base_dir else f"{base_dir}/{name}",
            state=states.get(name),
            is_upgrade=UPGRADED in reasons.get(name, ()),
        )
        for name in (*reasons, *node.validation["stopped_instances"], *(name for name in states if name not in configs))
    }


def _hash_steps(balancer: BalancerConfig) -> dict[str, list[str]]:
    """Return the files that Apache gets between two restarts, and at the end."""
    files = {balancer["layout"]["generated_file"]: [ANY]}
    for step in balancer["steps"]:
        for file in (step["workers"], step["uri_map"], step["load"], step["conf"], *step["sites"]):
            files.setdefault(file["path"], []).append(hash_text(file["content"]))
    return files


def _is_serving(state: State) -> bool:
    workers = state["balancer"]["workers"].values() if state["balancer"] else ()
    return any(instance["serves"] for instance in state["instances"].values()) or any(
        worker["answers"] for worker in workers
    )


TRANSACTION: Transaction[Params, State, Values, Config, Validation] = Transaction(
    describe_scopes=_describe_scopes,
    plan_way_back=plan_way_back,
    step_rules=(
        "member-stopped",
        "tomcat-not-answering",
        "balancer-not-answering",
        "page-fails",
        "no-worker-serves",
        "session-not-kept",
    ),
    is_serving=_is_serving,
    merge_details=merge_details,
)
