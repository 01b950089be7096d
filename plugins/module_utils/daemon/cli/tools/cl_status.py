# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``cl_status``. Every user may call it."""

from __future__ import annotations

import getopt
import socket
from typing import Any

from ...control.client import NotRunning, fetch_public_status
from .call import VERSION, Call, Result

FAILED = 1
BAD_PARAMETER = 11
TIMEOUT = 12
OTHER_ERROR = 13
View = dict[str, Any]
Options = dict[str, str]

#: sub-command -> its options for getopt, its arguments, what it prints
_COMMANDS = {
    "hbstatus": ("mv", "[-v]", "whether heartbeat runs here"),
    "listnodes": ("mvnp", "[-n] [-p] [-v]", "the nodes; -n: without ping nodes, -p: only ping nodes"),
    "nodestatus": ("m", "NODE", "init, up, active, ping or dead"),
    "nodetype": ("m", "NODE", "normal or ping"),
    "nodeweight": ("m", "NODE", "always 100"),
    "nodesite": ("m", "NODE", "always empty"),
    "listhblinks": ("mv", "[-v] NODE", "the links to a node"),
    "hblinkstatus": ("m", "NODE LINK", "up or dead"),
    "clientstatus": ("m", "NODE CLIENT", "online or offline; the only client is ipfail"),
    "rscstatus": ("m", "", "all, local, foreign, none or transition"),
    "hbparameter": ("mp:", "-p directive", "a value of ha.cf"),
}
#: with -m; the fields are the value, then the arguments
_SENTENCES = {
    "nodestatus": "The cluster node {1} is {0}",
    "nodetype": "The node {1}'s type: {0}",
    "nodeweight": "The weight of the cluster node {1} is {0}",
    "nodesite": "The site of the cluster node {1} is {0}",
    "hblinkstatus": "The node {1}'s heartbeat link {2} is {0}",
    "clientstatus": "{0}",
    "rscstatus": "This node is holding {0} resources.",
    "hbparameter": "Heartbeat parameter {1}'s value: {0}",
}
_USAGE = (
    "Usage: cl_status <sub-command> [<options>] [<parameters>]",
    "",
    "Sub-commands (-m prints whole sentences):",
    *(f"{name + ' ' + usage:27} {prints}" for name, (_letters, usage, prints) in _COMMANDS.items()),
)


def run(call: Call) -> Result:
    """Run a cl_status sub-command. A daemon that still waits for its peers counts as stopped, as in the C daemon."""
    name = call.arguments[0] if call.arguments else "-h"
    if name == "-h":
        return Result(0, _USAGE)
    if name not in _COMMANDS:
        return Result(BAD_PARAMETER, message=f"{name}: invalid sub-command. See 'cl_status -h'")
    try:
        view = fetch_public_status(call.runtime_directory)
    except NotRunning:
        return _report_stopped(name, call.arguments, "it is not running")
    except socket.timeout:
        return Result(TIMEOUT, message="heartbeat does not answer. See 'systemctl status heartbeat'")
    if not view["is_started"]:
        return _report_stopped(name, call.arguments, "it is still starting")
    return _run_subcommand(view, name, call.arguments[1:])


def _parse_flags(arguments: list[str]) -> Options:
    """Parse single-letter options without validation: hbstatus ignores unknown options."""
    return {f"-{letter}": "" for word in arguments if word.startswith("-") for letter in word[1:]}


def _report_stopped(name: str, arguments: list[str], reason: str) -> Result:
    if name != "hbstatus":
        return Result(FAILED, message=f"Cannot signon with heartbeat: {reason}")
    details = ("(hb_api_signon: Can't initiate connection to heartbeat)",) if "-v" in _parse_flags(arguments) else ()
    return Result(FAILED, ("Heartbeat is stopped on this machine.", *details))


def _run_subcommand(view: View, name: str, arguments: list[str]) -> Result:
    if name == "hbstatus":
        return Result(0, _format_overview(view, _parse_flags(arguments)))
    letters, usage, _prints = _COMMANDS[name]
    try:
        pairs, words = getopt.gnu_getopt(arguments, letters)
    except getopt.GetoptError as error:
        return Result(BAD_PARAMETER, message=f"{error}. Usage: cl_status {name} {usage}")
    options = dict(pairs)
    if len(words) < sum(word.isupper() for word in usage.split()) or (name == "hbparameter" and "-p" not in options):
        return Result(BAD_PARAMETER, message=f"Not enough parameters. Usage: cl_status {name} {usage}")
    if "NODE" in usage:
        return _query_node(view, name, options, words)
    return _query_cluster(view, name, options)


def _query_cluster(view: View, name: str, options: Options) -> Result:
    if name == "listnodes":
        return Result(0, _format_nodes(view, options))
    if name == "rscstatus":
        return Result(0, _format_value(name, options, view["rscstatus"]))
    value = {**view["parameters"], "hbversion": VERSION}.get(options["-p"])
    if value is None:
        return Result(FAILED, message=f"Cannot get parameter {options['-p']}'s value")
    return Result(0, _format_value(name, options, value, options["-p"]))


def _query_node(view: View, name: str, options: Options, words: list[str]) -> Result:
    node = next((node for node in view["nodes"] if node["name"].lower() == words[0].lower()), None)
    if node is None:
        code = BAD_PARAMETER if name.startswith("node") else OTHER_ERROR
        return Result(code, message=f"incorrect node name '{words[0]}'. See 'cl_status listnodes'")
    if name == "listhblinks":
        return Result(0, _format_links(node, options))
    if name == "hblinkstatus":
        value = node["links"].get(words[1])
        if value is None:
            return Result(OTHER_ERROR, message=f"unknown link '{words[1]}'. See 'cl_status listhblinks {words[0]}'")
    elif name == "clientstatus":
        value = "online" if words[1] == "ipfail" and view["ipfail"] and node["status"] == "active" else "offline"
    else:
        value = {"nodestatus": node["status"], "nodetype": node["type"], "nodeweight": "100", "nodesite": ""}[name]
    return Result(FAILED if value in ("dead", "init", "offline") else 0, _format_value(name, options, value, *words))


def _format_value(name: str, options: Options, value: str, *words: str) -> tuple[str, ...]:
    """Return the output line for a value: a whole sentence with ``-m``, else only the value."""
    return (_SENTENCES[name].format(value, *words) if "-m" in options else value,)


def _format_overview(view: View, options: Options) -> tuple[str, ...]:
    if "-v" not in options:
        return ("Heartbeat is running on this machine.",)
    if "-m" in options:
        return (f"Heartbeat version {VERSION}", 'Resources controlled by "haresources"', *_format_nodes(view, options))
    return (f"version:\t{VERSION}", 'managed by:\t"haresources"', *_format_nodes(view, options))


def _format_nodes(view: View, options: Options) -> tuple[str, ...]:
    types = [kind for option, kind in (("-n", "normal"), ("-p", "ping")) if option in options] or ["normal", "ping"]
    lines = ["The nodes are as follow:"] if "-m" in options else []
    for node in reversed(view["nodes"]):
        if node["type"] not in types:
            continue
        verbose_lines = [
            "",
            f"{node['name']}\t{node['status']}\t(nodetype: {node['type']})",
            *_format_links(node, options),
        ]
        lines += verbose_lines if "-v" in options else [node["name"]]
    return tuple(lines)


def _format_links(node: View, options: Options) -> tuple[str, ...]:
    title = ["\tthis node has the following heartbeat links:"] if "-m" in options else []
    links = reversed(node["links"].items())
    return (*title, *(f"\t{name}\t{state}" if "-v" in options else f"\t{name}" for name, state in links))
