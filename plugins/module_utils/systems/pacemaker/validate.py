# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tries a draft on the node where it runs: what is missing here, and what do corosync and pacemaker object to?"""

from __future__ import annotations

import base64
import fnmatch
import os
import re
from collections.abc import Sequence
from typing import Any

from ..common.cluster import Told
from ..common.files import diffs, text_of
from ..common.refusal import Refused
from . import password, tree
from .cib import Declaration
from .corosync_change import of_ours, restart_reasons
from .corosync_syntax import keys_of, nodes_in
from .renaming import rename
from .tools import CONF, Failed, Tools

_CERTIFICATES = ("certutil", "-L", "-d", "/etc/corosync/qdevice/net/nssdb", "-n")


def trial(tools: Tools, draft: Told, declared: Declaration, secret: str) -> dict[str, Any]:
    """Return what the module pacemaker_trial documents. ``secret``: the declared password of hacluster."""
    missing = _missing(tools, draft["packages"] + draft["agent_packages"])
    written, wanted = (
        of_ours(text_of(draft["environment_file"])),
        {name: str(value) for name, value in draft["environment"].items()},
    )
    found: dict[str, Any] = {
        "missing": missing,
        "upgrades": _upgrades(tools, [name for name in draft["packages"] if name not in missing], draft)
        if draft["is_upgraded"]
        else [],
        "environment": [] if written == wanted else ["pacemaker_environment changes"],
        "restart": [],
        "certificate": certificate(tools, draft["signer"], keys_of(draft["content"])["totem.cluster_name"])
        if draft["is_signed"]
        else "",
        "pcs": _pcs(tools, draft, secret) if draft["manage_pcs"] else "",
        "objections": _tested(tools, draft["content"]),
        "changes": [],
        "moves": [],
        "undeclared": [],
        "diff": diffs([(CONF, text_of(CONF), draft["content"])]),
    }
    process = f"/proc/{draft['pid']}"
    if os.path.exists(f"{process}/exe"):
        found["restart"] = restart_reasons(
            text_of(f"{process}/environ").split("\0"), os.readlink(f"{process}/exe"), wanted, list(written)
        )
    if found["certificate"] and not draft["signer"] and not draft["is_check"]:
        found["objections"].append(
            "qnetd cannot be asked for a certificate. "
            "Run steadfast.ha.pacemaker with that host up, and in the group pacemaker_qnetd"
        )
    try:
        declared.read_agents(are_needed=not missing)
        if draft["speaks"]:
            told = _compared(draft, declared)
            found.update(
                changes=told["changes"],
                moves=[move["says"] for move in told["moves"]],
                diff=found["diff"] + told["diff"],
            )
            found["undeclared"] = told["undeclared"] if declared.scope == "additive" else []
    except (Refused, Failed) as error:
        found["objections"].append(str(error))
    return found


def check(draft: Told, declared: Declaration) -> list[str]:
    """Return what is wrong with the declared CIB. The node is not prepared yet, so agents may be missing."""
    try:
        if draft["speaks"]:
            declared.read_agents(are_needed=False)
            _compared(draft, declared)
    except (Refused, Failed) as error:
        return [str(error)]
    return []


def _compared(draft: Told, declared: Declaration) -> dict[str, Any]:
    live = tree.empty_cib() if draft["reset"] else declared.current()
    rename(live, {str(number): node.name for number, node in nodes_in(keys_of(draft["content"])).items()})
    return declared.compare(live)[0]


def _is_debian() -> bool:
    return os.path.exists("/usr/bin/dpkg-query")


def _missing(tools: Tools, names: Sequence[str]) -> list[str]:
    if not _is_debian():
        return [
            name
            for name in names
            if tools.run(["rpm", "-q", name])[0] and tools.run(["rpm", "-q", "--whatprovides", name])[0]
        ]
    said = tools.said(
        "dpkg-query", "--show", "--showformat=${db:Status-Status} ${Package} ${Package}=${Version} ${Provides}\n"
    )
    there = [word for line in said.splitlines() if line.startswith("installed ") for word in re.split("[ ,]+", line)]
    return [name for name in names if not fnmatch.filter(there, name)]


def _upgrades(tools: Tools, names: Sequence[str], draft: Told) -> list[str]:
    """Read the package lists anew, and name what is newer there. Raises Failed."""
    if not names:
        return []
    if _is_debian():
        tools.ask("apt-get", "update")
        newer = re.findall(
            r"(?m)^Inst (\S+)", tools.ask("apt-get", "--simulate", "--no-install-recommends", "install", *names)
        )
    else:
        asked = ("dnf", "repoquery", "--quiet", "--refresh", "--upgrades", f"--enablerepo={draft['repository']}")
        newer = tools.ask(*asked, *names).split()
    return [f"a newer {name}" for name in newer]


def certificate(tools: Tools, signer: str, cluster_name: str) -> str:
    """Return why this node needs a certificate. ``signer``: that of qnetd in base64, empty while it is down."""
    if f'Subject: "CN={cluster_name}"' not in tools.said(*_CERTIFICATES, "Cluster Cert"):
        return f"it has none for the cluster {cluster_name}"
    signing = "".join(base64.b64decode(signer).decode().split())
    trusted = "".join(tools.said(*_CERTIFICATES, "QNet CA", "-a").split())
    return "qnetd has another authority" if signing and not (trusted and trusted in signing) else ""


def _pcs(tools: Tools, draft: Told, secret: str) -> str:
    if draft["hacluster_is_renewed"] or (secret and not password.is_right(secret, password.stored("hacluster"))):
        return "the password of hacluster changes"
    hosts = text_of("/var/lib/pcsd/known-hosts")
    is_known = (
        draft["runs_pcsd"]
        and not draft["reset"]
        and all(f'"{address}"' in hosts for address in draft["present"].values())
    )
    is_let_in = is_known and tools.said("pcs", "pcsd", "status", *draft["present"]).count(": Online") == len(
        draft["present"]
    )
    return "" if is_let_in else "pcs does not reach all nodes"


def _tested(tools: Tools, content: str) -> list[str]:
    """What ``corosync -t`` objects to; nothing while it is not installed."""
    path = tools.file(content.replace("totem {\n", f"totem {{\n    keyfile: {tools.file('k' * 256)}\n", 1))
    code, out, err = tools.run(["corosync", "-t", "-c", path])
    said = " ".join(re.sub(rf"parser error: |{re.escape(path)}:\d+: ", "", out + err).split())
    return [] if code in (0, 127) else [f"corosync does not accept its configuration: {said}"]
