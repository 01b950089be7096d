# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a change of Redis saves, and how it is judged."""

from __future__ import annotations

from typing import Optional

from ....checkpoint.types import Scope
from ....pipeline.plan import Plan
from ....pipeline.transaction.interface import Transaction, hash_entries, hash_text
from ..config.hosts import list_foreign
from ..config.unit import BOOT_MARKS
from ..types import InstanceConfig, NodeConfig, Params, RedisCluster, RedisNode, State, Validation, Values
from .details import Details, InstanceDetails, merge_details
from .way_back import plan_way_back

#: The server marks its notices, such as those of each snapshot, with a star.
_NO_NOTICE = r"^(?!\d+:\w \d.* \* )"


def _describe_scopes(cluster: RedisCluster, plan: Plan) -> Optional[dict[str, Scope]]:
    """An adoption has a way back of its own for each instance. A repair or a rebalance has none."""
    if list_foreign(cluster.states) or cluster.shared_params["state"]:
        return None
    return {host: _describe_scope(node, plan) for host, node in cluster.nodes.items()}


def _describe_scope(node: RedisNode, plan: Plan) -> Scope:
    """The password file and the ACL files are left out: clients may already use a new secret."""
    config = node.config
    files = hash_entries(config["support_files"])
    instances = {}
    for instance in config["instances"]:
        details = _describe_instance(node, instance, plan)
        instances[str(instance["port"])] = details
        unit = instance["unit"]["content"]
        files[instance["config"]["path"]] = [hash_text(instance["config"]["content"])]
        files[instance["unit"]["path"]] = [hash_text(unit), hash_text(unit.removesuffix(BOOT_MARKS[config["enabled"]]))]
        if details["is_new"]:
            files[instance["acl"]["path"]] = [hash_text(instance["acl"]["content"])]
    units = [details["unit"] for details in instances.values()]
    return Scope(
        files=files,
        units=units,
        log_matches=[*(f"--unit={unit}" for unit in units), f"--grep={_NO_NOTICE}"] if units else [],
        details=dict(Details(instances=instances, tmpfiles_path=node.params["tmpfiles_path"])),
    )


def _describe_instance(node: RedisNode, instance: InstanceConfig, plan: Plan) -> InstanceDetails:
    port = str(instance["port"])
    state = node.state["instances"][port]
    validation = node.validation["instances"][port]
    layout = node.config["layout"]
    watch_unit = f"{layout['unit_dir']}/{layout['service_name']}-watch@{port}.service"
    return InstanceDetails(
        unit=f"{layout['service_name']}@{port}.service",
        paths=[file["path"] for file in (instance["config"], instance["acl"], instance["unit"])],
        support_paths=[watch_unit, f"{node.params['config_dir']}/{port}.json"],
        is_new=f"{node.host}:{port}" in plan.new_members,
        run_id=state["run_id"],
        was_master=bool(state["slots"]),
        restarts=validation["action"] in ("start", "restart"),
        replaces_server="program" in validation["changes"],
        switches_tls=bool(validation["tls_switch"]),
        changes_password="masterauth" in validation["changes"],
        revokes=validation["revokes"],
    )


def _is_serving(state: State) -> bool:
    """The other shards go on while one is down."""
    failing = [finding["subject"] for finding in state["findings"] if finding["rule"] == "write-fails"]
    return any(
        instance["slots"] and instance["is_cluster_ok"] and set(failing).isdisjoint(instance["addresses"])
        for instance in state["instances"].values()
    )


TRANSACTION: Transaction[Params, State, Values, NodeConfig, Validation] = Transaction(
    describe_scopes=_describe_scopes,
    plan_way_back=plan_way_back,
    step_rules=(
        "write-fails",
        "cluster-down",
        "address-shared",
        "bus-unreachable",
        "member-stopped",
        "member-unreachable",
        "replica-link-down",
        "saves-fail",
    ),
    # Each node writes to each master that its own instances know. The variables may be the mistake.
    watch_arguments={"write_test": True},
    merge_details=merge_details,
    is_serving=_is_serving,
)
