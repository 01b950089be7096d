# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the part files: corosync.conf, its key and the CIB, and what the programs say of them."""

from __future__ import annotations

import os
import re
import tempfile
from pathlib import Path
from typing import Optional
from xml.etree.ElementTree import Element

from ....catalogue.finding import Finding, FindingData
from ....catalogue.rules.configs import CONFIG_INVALID
from ....host.files import hash_file, read_text
from ....host.inspection import Inspector
from ....parsing.text import encode_text
from ....trust.files import describe_unsafe_files
from ..config.cib.existing import read_properties
from ..config.cib.schema import is_secret
from ..config.cib.setup import Setup
from ..config.corosync.file import hide_secret_lines
from ..config.corosync.parser import ParseError, parse_config
from ..config.facts import CibFacts, NodeFiles
from ..config.layout import get_config_path, get_key_path
from ..rules.catalogue import RULES
from ..rules.fencing import list_unfenced_storage
from ..rules.files import InCib
from ..types import State
from .cli import NOT_INSTALLED, Cli
from .root_commands import check_root_commands

#: the time, level and subsystem of a log line, and the line that follows each error
_LOG_NOISE = re.compile(r"(?m)^(\w{3} +\d+ [\d:.]+ )?\w+ +\[\w+ *\] |Corosync Cluster Engine exiting.*")


def extract_message(output: str) -> str:
    """Return the output of ``corosync -t`` as one line, without the frame of its log."""
    return " ".join(_LOG_NOISE.sub("", output).split())


def turn_logging_off(text: str) -> str:
    """Return a corosync.conf for ``corosync -t``, which would log "exiting normally" as if the daemon had stopped.

    The line numbers stay. So does what corosync refuses, such as a log file in a missing directory.
    """

    def replace_log_file(line: re.Match[str]) -> str:
        path = line[1].strip()
        is_writable = os.access(os.path.dirname(path), os.W_OK) and not os.path.isdir(path)
        return f"logfile: {os.devnull}" if is_writable else line[0]

    try:
        keys = parse_config(text).keys
    except ParseError:
        return text
    text = re.sub(r"(?m)^[ \t]*logfile[ \t]*:(.*)", replace_log_file, text)
    text = re.sub(r"(?m)^[ \t]*to_syslog[ \t]*:[ \t]*yes\b", "to_syslog: no", text)
    return text if "logging.to_syslog" in keys else f"{text}\nlogging {{\nto_syslog: no\n}}\n"


def read_files(node: Inspector, cli: Cli, state: State, cib: Optional[Element]) -> NodeFiles:
    """Return the files of this node without their secrets. Raises HostError and OSError."""
    path = get_config_path(state["layout"])
    key_path = state["corosync"]["file"]["keys"].get("totem.keyfile", get_key_path(state["layout"]))
    files = describe_files(node, state, read_text(path), cib)
    files["key_path"] = key_path
    files["key_digest"] = node.digest(hash_file(key_path))
    if files["text"]:
        _test_corosync_conf(node, cli, path, files)
    if cib is not None and state["running"]:
        for error in cli.verify_cib(cib):
            files["findings"].append(_describe_error(node.mask(error), "crm_verify --live-check --verbose"))
    return files


def describe_files(node: Inspector, state: State, text: str, cib: Optional[Element]) -> NodeFiles:
    """Return what the text of corosync.conf and a CIB say. ``node.mask`` knows their secrets afterwards."""
    files = NodeFiles(text="", key_path="", key_digest="", cib=None, findings=[], not_checked=[])
    try:
        parse_config(text)
        files["text"] = hide_secret_lines(text, node.hide)
    except ParseError as error:
        files["findings"].append(_describe_error(str(error), f"{get_config_path(state['layout'])}:{error.line}"))
    if cib is None:
        files["not_checked"].append("resources and fencing, because this node has no CIB")
        return files
    files["findings"] += [finding.to_data() for finding in check_root_commands(cib, state["layout"])]
    for pair in cib.findall("configuration//nvpair"):
        if is_secret(pair.get("name", "")):
            node.hide(pair.get("value", ""))
    files["cib"] = describe_cib(Setup(cib, state["corosync"]["loaded"] or state["corosync"]["file"]["keys"]))
    return files


def describe_cib(setup: Setup) -> CibFacts:
    """Run the checks of all rules that need the CIB, and return what may leave the node."""
    checks = [check for rule in RULES if isinstance(rule.check, InCib) for check in rule.check.checks]
    vips = [
        (f"{primitive.address}/{prefix}", primitive.parameters.get("nic", ""))
        for primitive in setup.primitives
        if primitive.address and (prefix := primitive.parameters.get("cidr_netmask", "")).isdecimal()
    ]
    return CibFacts(
        findings={check.__name__: [finding.to_data() for finding in check(setup)] for check in checks},
        has_unfenced_storage=bool(list_unfenced_storage(setup)),
        ignores_quorum=read_properties(setup.cib).get("no-quorum-policy") == "ignore",
        vips=[vip for vip, _interface in vips],
        vip_interfaces={vip: interface for vip, interface in vips if interface},
    )


def _test_corosync_conf(node: Inspector, cli: Cli, path: str, files: NodeFiles) -> None:
    # In corosync 2, -t has no -c.
    if "version '3" not in cli.try_output("corosync", "-v"):
        files["not_checked"].append("corosync.conf was not tested, because that needs corosync 3")
    elif reason := describe_unsafe_files([path]):
        files["not_checked"].append(f"corosync tests its file as root, and {reason}")
    else:
        # corosync also reads uidgid.d beside its file, so the copy needs a directory of its own.
        with tempfile.TemporaryDirectory() as directory:
            copy = Path(directory, os.path.basename(path))
            copy.write_bytes(encode_text(turn_logging_off(read_text(path))))
            copy.with_name("uidgid.d").symlink_to(Path(path).with_name("uidgid.d"))
            code, output, error_output = cli.run(["corosync", "-t", "-c", str(copy)])
        if code not in (0, NOT_INSTALLED):
            reason = node.mask(extract_message(output + error_output).replace(directory, os.path.dirname(path)))
            files["findings"].append(_describe_error(f"'corosync -t' does not accept it: {reason}", path))


def _describe_error(text: str, location: str) -> FindingData:
    return Finding("", text, location, rule=CONFIG_INVALID.name).to_data()
