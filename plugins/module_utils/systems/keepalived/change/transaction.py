# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a change of keepalived saves, how it is judged, and how it is taken back."""

from __future__ import annotations

from ....checkpoint.types import ABSENT, Scope
from ....pipeline.plan import Plan
from ....pipeline.transaction import vip_way_back
from ....pipeline.transaction.interface import Situation, Transaction, WayBack, hash_entries, hash_text
from ..config.timing import compute_bounds
from ..rules.runtime import list_ready_nodes
from ..types import Config, KeepalivedCluster, KeepalivedNode, Params, State, Validation, Values

#: for the service on the next master, and for the clients' ARP caches
_MARGIN_S = 3


def compute_patience_s(state: State, *, is_handed_over: bool = True) -> float:
    """Return how long a planned move may leave clients without an answer. Without a hand-over, there is an election."""
    bounds = [
        compute_bounds(instance["advert_interval"], instance["version"], 1) for instance in state["instances"].values()
    ]
    return (
        max((bound["clean_stop" if is_handed_over else "silent_loss"] for bound in bounds), default=0) / 1000
        + _MARGIN_S
    )


def is_upgrade(node: KeepalivedNode) -> bool:
    """Return whether a running daemon gets another version."""
    return any(reason.startswith(f"version {node.config['version']} ") for reason in node.validation["reasons"])


def _describe_scopes(cluster: KeepalivedCluster, plan: Plan) -> dict[str, Scope]:
    return {host: _describe_scope(node, plan) for host, node in cluster.nodes.items()}


def _describe_scope(node: KeepalivedNode, plan: Plan) -> Scope:
    config = node.config
    daemon_files = {config["conf"]["path"]: [hash_text(config["conf"]["content"])], **hash_entries([config["drop_in"]])}
    details = vip_way_back.Details(
        service_name=config["service_name"],
        daemon_paths=list(daemon_files),
        action=node.validation["action"],
        must_agree=node.validation["action"] != "none" and not plan.is_rolling,
        is_upgrade=is_upgrade(node),
        changes_interface=node.validation["changes_interface"],
        peer_wait_s=compute_patience_s(node.state, is_handed_over=False),
        # The password of VRRP is in each advert, and so it is no secret.
        revoking_paths=[],
    )
    return Scope(
        files={
            **{path: [ABSENT] for path in node.validation["leftovers"]},
            **hash_entries(config["support_files"]),
            **daemon_files,
        },
        units=[f"{config['service_name']}.service", *config["restart_units"], *node.validation["obsolete_units"]],
        kernel_settings=dict(config["sysctl"]),
        log_noise=["Printing ", "Track script "],
        details=dict(details),
    )


def _plan_way_back(situation: Situation[Params, State]) -> WayBack:
    states = situation.cluster.states
    held = {host: state["held_here"] for host, state in states.items()}
    # A reload leaves some of a master's state, such as the rules of no_accept. A restart costs less than an outage.
    restarting = [host for host in held if held[host] and situation.has_outage]
    return vip_way_back.plan_way_back(situation, held, list_ready_nodes(states), restarting)


TRANSACTION: Transaction[Params, State, Values, Config, Validation] = Transaction(
    describe_scopes=_describe_scopes,
    plan_way_back=_plan_way_back,
    step_rules=("real-server-down", "cloud-address-not-routed"),
    outage_arguments={"waits_for_vips": False},
    merge_details=vip_way_back.merge_details,
)
