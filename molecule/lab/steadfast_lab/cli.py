# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Command line of the lab driver. Results go to standard output as JSON, progress to standard error."""

from __future__ import annotations

import argparse
import json
import os
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from plugins.plugin_utils.lab import host, lifecycle
from plugins.plugin_utils.lab.errors import LabError, log_progress
from plugins.plugin_utils.lab.identity import Identity, find_checkout_root
from plugins.plugin_utils.lab.lab import Lab
from plugins.plugin_utils.lab.topology import RELEASES

from . import elasticsearch, tomcat

#: System -> the function that builds its archive.
ARCHIVES = {"elasticsearch": elasticsearch.ensure_archive, "tomcat": tomcat.ensure_archive}


def _build_parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="lab", description="Systemd containers that stand in for machines, and their faults."
    )
    commands = parser.add_subparsers(dest="command", required=True, metavar="COMMAND")
    lab_option = argparse.ArgumentParser(add_help=False)
    lab_option.add_argument("--lab", "-l", help="which lab (default: $STEADFAST_LAB, or the only one there is)")
    heal_option = argparse.ArgumentParser(add_help=False)
    heal_option.add_argument(
        "--heal-after", type=float, metavar="SECONDS", help="end the fault by itself after this time"
    )

    def add_command(name: str, text: str, *parents: argparse.ArgumentParser) -> argparse.ArgumentParser:
        return commands.add_parser(name, help=text, description=text, parents=list(parents))

    command = add_command("up", "bring a lab up, reusing what is there; heals all faults")
    command.add_argument("topology", type=Path)
    command.add_argument("--name", help="name of the lab (default: from the file)")
    command.add_argument("--release", choices=RELEASES, help="default: $STEADFAST_RELEASE, then the file's")
    command.add_argument("--image", help="make the nodes of this container image (default: $STEADFAST_IMAGE)")
    command.add_argument("--json", action="store_true", help="print the status when it is up")
    add_command("down", "remove a lab", lab_option).add_argument(
        "--if-exists", action="store_true", help="no error when it is not up"
    )
    add_command("status", "show the nodes, cables and active faults", lab_option).add_argument(
        "--json", action="store_true"
    )
    add_command("inventory", "write the Ansible inventory and print its path", lab_option)
    command = add_command("gc", "remove what earlier runs of this checkout left")
    command.add_argument("--all", action="store_true", help="all labs of this checkout")
    add_command("clean", "remove labs, images and caches; restore host settings")
    command = add_command("archive", "build and cache the archive of a system; print its path and checksum")
    command.add_argument("system", choices=sorted(ARCHIVES))
    command.add_argument("--version", help="version of the system")
    add_command("requirements", "list the Debian packages that the host lacks")
    command = add_command("exec", "run a command on a node", lab_option)
    command.add_argument("node")
    command.add_argument("argv", nargs=argparse.REMAINDER, metavar="-- COMMAND")
    add_command("shell", "open a shell on a node", lab_option).add_argument("node")

    command = add_command("power", "switch a node on or off", lab_option, heal_option)
    command.add_argument("action", choices=("on", "off", "cycle"))
    command.add_argument("node")
    command.add_argument("--no-wait", action="store_true", help="on: do not wait until systemd is ready")
    for name, text in (("unplug", "pull a cable"), ("replug", "put a cable back")):
        command = add_command(name, text, lab_option, *([heal_option] if name == "unplug" else []))
        command.add_argument("node")
        command.add_argument("network")
    command = add_command(
        "partition", "cut two sides from each other; a side is NODE[,NODE…] or router", lab_option, heal_option
    )
    command.add_argument("first")
    command.add_argument("second")
    command.add_argument("--one-way", action="store_true", help="only what the first sends to the second")
    command.add_argument("--network", action="append", default=[], help="only on this network (may be repeated)")
    command = add_command("loss", "drop frames at random; 0 ends it", lab_option, heal_option)
    command.add_argument("node")
    command.add_argument("network")
    command.add_argument("percent", type=int)
    command = add_command("pause", "freeze a machine", lab_option, heal_option)
    command.add_argument("node")
    command.add_argument("--kernel-alive", action="store_true", help="freeze only processes, not the network")
    add_command("resume", "unfreeze a machine", lab_option).add_argument("node")
    add_command("heal", "end all cuts and losses, put all cables back", lab_option)
    return parser


def _choose_lab_name(arguments: argparse.Namespace, root: Path) -> str:
    name = arguments.lab or os.environ.get("STEADFAST_LAB")
    if name:
        return str(name)
    names = sorted(path.parent.name for path in (root / "build" / "lab").glob("*/lab.json"))
    if len(names) == 1:
        return names[0]
    raise LabError(
        f"choose a lab with --lab; running: {', '.join(names)}" if names else "no lab is up; run: lab up TOPOLOGY.yml"
    )


def _print_json(data: Any) -> None:
    print(json.dumps(data, ensure_ascii=False))


def _print_status(lab: Lab) -> None:
    data = lab.status()
    print(f"lab {data['lab']}  {data['release']}  agent {'runs' if data['agent'] else 'is gone: run lab up'}")
    for name, node in data["nodes"].items():
        cables = "  ".join(
            f"{network} {address}{'' if node['cables'][network] == 'up' else ' (down)'}"
            for network, address in node["addresses"].items()
        )
        print(f"  {name:12} {node['power']:7} {cables}")
    for cut in data["faults"]["cuts"]:
        print(f"  cut: {cut['source']} -> {cut['target']} on {cut['network']}")
    for node, network, percent in data["faults"]["loss"]:
        print(f"  loss: {percent} % at {node} on {network}")


def _run_fault(lab: Lab, arguments: argparse.Namespace) -> dict[str, Any]:
    command = arguments.command
    heal_after = getattr(arguments, "heal_after", None)
    if command == "power":
        report: dict[str, Any] = {}
        if arguments.action in ("off", "cycle"):
            report = lab.power_off(arguments.node, heal_after=heal_after)
        if arguments.action in ("on", "cycle"):
            report = lab.power_on(arguments.node, wait=not arguments.no_wait)
        return report
    if command == "unplug":
        return lab.unplug(arguments.node, arguments.network, heal_after=heal_after)
    if command == "replug":
        return lab.replug(arguments.node, arguments.network)
    if command == "partition":
        first = arguments.first.split(",")
        second = arguments.second.split(",")
        return lab.partition(
            first, second, networks=arguments.network, one_way=arguments.one_way, heal_after=heal_after
        )
    if command == "loss":
        return lab.loss(arguments.node, arguments.network, arguments.percent, heal_after=heal_after)
    if command == "pause":
        return lab.pause(arguments.node, kernel_alive=arguments.kernel_alive, heal_after=heal_after)
    if command == "resume":
        return lab.resume(arguments.node)
    return lab.heal()


def _check_requirements() -> None:
    missing = host.list_missing_packages()
    _print_json({"missing": missing})
    if missing:
        raise LabError(f"missing on this host: {', '.join(missing)}; run: make prerequisites")


def _exec_on_node(lab: Lab, arguments: argparse.Namespace) -> None:
    if arguments.command == "shell":
        argv = ["/bin/bash", "--login"]
    else:
        argv = arguments.argv[1:] if arguments.argv[:1] == ["--"] else arguments.argv
    if not argv:
        raise LabError("give a command: lab exec NODE -- COMMAND")
    tty = arguments.command == "shell" or (sys.stdin.isatty() and sys.stdout.isatty())
    command = lab.engine.build_exec_command(lab.container(arguments.node), argv, tty=tty)
    os.execvp(command[0], command)


def _run_command(arguments: argparse.Namespace, root: Path) -> None:
    command = arguments.command
    if command == "up":
        release = arguments.release or os.environ.get("STEADFAST_RELEASE") or None
        image = arguments.image or os.environ.get("STEADFAST_IMAGE", "")
        lab = lifecycle.up(root, arguments.topology, name=arguments.name, release=release, base_image=image)
        if arguments.json:
            _print_json(lab.status())
    elif command == "requirements":
        _check_requirements()
    elif command == "archive":
        build_archive = ARCHIVES[arguments.system]
        _print_json(build_archive(arguments.version) if arguments.version else build_archive())
    elif command == "gc":
        _print_json({"removed": lifecycle.gc(root, everything=arguments.all)})
    elif command == "clean":
        for message in lifecycle.clean(root):
            log_progress(message)
    elif command == "down":
        identity = Identity(root, _choose_lab_name(arguments, root))
        if lifecycle.down(identity):
            log_progress(f"lab {identity.lab} is gone")
        elif not arguments.if_exists:
            raise LabError(f"lab {identity.lab} is not up")
    else:
        host.require_root()
        lab = Lab.open(_choose_lab_name(arguments, root), root)
        if command == "status":
            if arguments.json:
                _print_json(lab.status())
            else:
                _print_status(lab)
        elif command == "inventory":
            print(lifecycle.write_inventory(lab))
        elif command in ("exec", "shell"):
            _exec_on_node(lab, arguments)
        else:
            _print_json(_run_fault(lab, arguments))


def main(argv: Sequence[str] | None = None) -> int:
    """Run the command. Return 0, 1 after a LabError, or 130 after Ctrl-C."""
    arguments = _build_parser().parse_args(argv)
    try:
        _run_command(arguments, find_checkout_root())
    except LabError as error:
        print(f"lab: {error}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        print("lab: interrupted; run `lab up` to continue or `lab down` to remove", file=sys.stderr)
        return 130
    return 0
