# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Creates and removes labs, and cleans up after earlier runs."""

from __future__ import annotations

import secrets
import signal
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path
from typing import Any

import yaml

from ...module_utils.host.deletion import remove_tree
from . import agent_process, cache, faults, freezer, host, images, other_images, process, stand_ins, state
from .engine import Engine, find_engine
from .errors import LabError, log_progress
from .fabric import Fabric, list_host_networks, list_namespaces
from .faults import Faults
from .identity import CHECKOUT_LABEL, LAB_LABEL, PREFIX, Identity, hash_checkout
from .inventory import make_inventory
from .lab import Lab
from .nodes import Machines
from .state import LabState, NodeState
from .topology import NodePlan, Plan, make_plan

PARALLEL_BOOTS = 4


def read_topology(path: Path) -> Any:
    """Return the parsed topology file. Raises LabError when it cannot be read."""
    try:
        return yaml.safe_load(path.read_text(encoding="utf-8"))
    except FileNotFoundError:
        raise LabError(f"there is no topology file {path}") from None
    except yaml.YAMLError as error:
        raise LabError(f"{path} is not valid YAML: {error}") from None


def up(root: Path, topology: Path, *, name: str | None = None, release: str | None = None, base_image: str = "") -> Lab:
    """Bring a lab up: every node on and ready, every cable plugged, no fault in force. Reuses what is there.

    The nodes are made of `base_image` if that is given, else of the Debian `release` or that of the topology.
    """
    host.check_host()
    data = read_topology(topology)
    plan = make_plan(data, seed=hash_checkout(root), taken=list_host_networks(), name=name, release=release)
    return build_lab(root, plan, base_image)


def build_lab(root: Path, plan: Plan, base_image: str) -> Lab:
    """Do what `up` does, for a finished plan. Raises LabError."""
    identity = Identity(root, plan.lab)
    engine = find_engine()
    host.raise_limits()
    if base_image:
        distribution = other_images.read_distribution(engine, base_image)
        plan = replace(plan, release=distribution.release, os_family=distribution.os_family)
        image = other_images.ensure_image(engine, base_image)
    elif plan.release in stand_ins.STAND_INS:
        plan = replace(plan, os_family=stand_ins.STAND_INS[plan.release].os_family)
        image = stand_ins.ensure_image(engine, plan.release)
    else:
        image = images.ensure_image(engine, plan.release)
    with state.lock_lab(identity):
        old_state = _try_load_state(identity)
        if old_state is None and identity.directory.exists():
            _remove_lab(identity, engine)
        if old_state is not None and (
            old_state.plan != plan or old_state.image != image or old_state.engine != engine.name
        ):
            log_progress(f"lab {plan.lab} has a new topology, image or engine: creating it again")
            _remove_lab(identity, Engine(old_state.engine))
            old_state = None
        lab_state = old_state or LabState(
            plan=plan,
            image=image,
            engine=engine.name,
            power_token=secrets.token_hex(16),
            nodes={node.name: NodeState() for node in plan.nodes},
        )
        state.save(identity, lab_state)
        _start_lab(identity, engine, lab_state)
    lab = Lab(identity, lab_state)
    if not plan.is_twin:  # That has the user's inventory, and its networks may be too small for the lab's VIPs.
        write_inventory(lab)
    agent_process.ensure_running(identity)
    wait_for_boot(lab, plan.nodes)
    log_progress(f"lab {plan.lab} ({plan.release}) is up: {_format_nodes(plan)}")
    return lab


def _format_nodes(plan: Plan) -> str:
    return ", ".join(f"{node.name} {node.cables[0].ipv4}" for node in plan.nodes)


def _start_lab(identity: Identity, engine: Engine, lab_state: LabState) -> None:
    """Create missing containers, boot nodes that are off, and heal all faults. The caller holds the lock."""
    fabric = Fabric(identity.netns)
    machines = Machines(identity, engine, fabric, lab_state)
    fabric.ensure(lab_state.plan)
    lab_state.faults = Faults()
    lab_state.deadlines = {}
    faults.apply_rules(identity.netns, lab_state.plan, lab_state.faults)
    containers = engine.list_containers(f"{LAB_LABEL}={identity.lab}")
    containers = {
        name: labels for name, labels in containers.items() if labels.get(CHECKOUT_LABEL) == identity.checkout
    }
    wanted = {identity.container(node.name): machines.choose_image(node) for node in lab_state.plan.nodes}
    stray = [name for name in containers if engine.read_image_name(name) != wanted.get(name)]
    if stray:
        log_progress(f"removing {', '.join(stray)} of an earlier run")
        engine.remove(stray)

    links = fabric.read_links()
    nodes_to_boot: list[NodePlan] = []
    for node in lab_state.plan.nodes:
        is_intact = lab_state.nodes[node.name].power == "on" and all(links.get(cable.port) for cable in node.cables)
        if machines.is_running(node) and is_intact and identity.container(node.name) not in stray:
            continue
        nodes_to_boot.append(node)
    if nodes_to_boot:
        log_progress(f"powering on {', '.join(node.name for node in nodes_to_boot)} …")

    def boot_node(node: NodePlan) -> None:
        container = identity.container(node.name)
        container_state = engine.read_state(container)
        if container_state["status"] == "absent":
            machines.create(node)
        elif container_state["pid"]:
            # Running, but not as the state says: a paused or unplugged machine, or cables lost with the fabric.
            _kill_container(engine, container, int(container_state["pid"]), lab_state.nodes[node.name])
        machines.boot(node)

    try:
        with ThreadPoolExecutor(PARALLEL_BOOTS) as pool:
            list(pool.map(boot_node, nodes_to_boot))
    finally:
        state.save(identity, lab_state)


def _kill_container(engine: Engine, container: str, pid: int, node_state: NodeState) -> None:
    if node_state.power == "paused":
        freezer.set_frozen(pid, False)
    process.kill(pid, process.read_start_time(pid), signal.SIGKILL, wait=10)


def wait_for_boot(lab: Lab, nodes: Iterable[NodePlan]) -> None:
    """Wait until all nodes are ready."""
    with ThreadPoolExecutor(PARALLEL_BOOTS) as pool:
        list(pool.map(lab.machines.wait_ready, nodes))


def write_inventory(lab: Lab) -> Path:
    """Write `build/lab/<lab>/inventory.yml` (it holds the power token: mode 0600) and return its path."""
    path = lab.identity.directory / "inventory.yml"
    data = make_inventory(lab.identity, lab.state.plan, lab.state.engine, lab.state.power_token)
    text = "# Written by the lab driver; changes are lost.\n" + yaml.safe_dump(data, sort_keys=False)
    state.write_private(path, text)
    return path


def down(identity: Identity) -> bool:
    """Remove a lab and its state, also an incomplete one. Return whether it existed."""
    host.require_root()
    with state.lock_lab(identity):
        return _remove_lab(identity, find_engine())


def _remove_lab(identity: Identity, engine: Engine) -> bool:
    agent_process.stop(identity)
    labelled = engine.list_containers(f"{LAB_LABEL}={identity.lab}")
    own_containers = [name for name, labels in labelled.items() if labels.get(CHECKOUT_LABEL) == identity.checkout]
    lab_state = _try_load_state(identity)
    for name in own_containers:
        # Killed directly: an orderly stop of systemd takes seconds, and the disk is removed anyway.
        pid = int(engine.read_state(name)["pid"])
        node = name[len(identity.stem) + 1 :]
        node_state = lab_state.nodes.get(node, NodeState()) if lab_state else NodeState()
        if pid:
            _kill_container(engine, name, pid, node_state)
    engine.remove(own_containers)
    fabric = Fabric(identity.netns)
    has_existed = fabric.exists() or identity.directory.exists() or bool(own_containers)
    fabric.remove()
    remove_tree(str(identity.directory.resolve()))
    return has_existed


def _try_load_state(identity: Identity) -> LabState | None:
    try:
        return state.load(identity)
    except LabError:
        return None


def list_labs(root: Path) -> list[Identity]:
    """Return every lab of this checkout of which anything is left: state, containers or network namespace."""
    names = {path.parent.name for path in (root / "build" / "lab").glob("*/lab.json")}
    containers = find_engine().list_containers(f"{CHECKOUT_LABEL}={hash_checkout(root)}")
    names |= {labels[LAB_LABEL] for labels in containers.values() if LAB_LABEL in labels}
    prefix = f"{PREFIX}-{hash_checkout(root)}-"
    names |= {namespace[len(prefix) :] for namespace in list_namespaces(prefix)}
    return [Identity(root, name) for name in sorted(names)]


def gc(root: Path, *, everything: bool = False) -> list[str]:
    """Remove what earlier runs of this checkout left: labs without a state, or whose wiring or agent is gone.

    `everything`: all labs of this checkout. Returns the names of the labs removed.
    """
    host.require_root()
    removed = []
    for identity in list_labs(root):
        is_intact = (
            _try_load_state(identity) is not None
            and Fabric(identity.netns).exists()
            and agent_process.is_running(identity)
        )
        if everything or not is_intact:
            log_progress(f"removing lab {identity.lab}")
            down(identity)
            removed.append(identity.lab)
    return removed


def clean(root: Path) -> list[str]:
    """Remove all labs of this checkout, images, package cache; restore host settings. Return messages."""
    messages = [f"lab {name} is gone" for name in gc(root, everything=True)]
    remove_tree(str((root / "build" / "lab").resolve()))
    engine = find_engine()
    removed, in_use = images.remove_images(engine)
    messages += [f"image {image} is gone" for image in removed]
    messages += [f"image {image} stays: a lab of another checkout uses it" for image in in_use]
    cache.PackageCache().clear()
    messages.append("the package cache is empty")
    if list_namespaces(f"{PREFIX}-"):
        messages.append("host settings stay: labs of another checkout are up")
    else:
        messages += host.restore_limits()
    return messages
