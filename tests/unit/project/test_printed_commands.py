# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Searches messages and docs for commands that one of the platforms in docs/distributions.md does not have."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]
_PACEMAKER = "help version verbose quiet output-as"
#: Program -> options that its oldest and its newest version have. Add one only after you have found it in both.
#: Sources: tools/ of Pacemaker 2.1.2 and 3.0.1, and the manuals of systemd 247, corosync 3.1.2 and firewalld 0.9.
OPTIONS = {
    "cibadmin": f"{_PACEMAKER} create delete modify patch query replace scope xml-file xml-text xpath",
    "crm_attribute": f"{_PACEMAKER} delete lifetime name node query type update",
    "crm_mon": f"{_PACEMAKER} 1 failcounts inactive include one-shot",
    "crm_resource": f"{_PACEMAKER} ban cleanup clear delete-parameter meta move node parameter-value refresh resource "
    "restart set-parameter wait why",
    "crm_simulate": f"{_PACEMAKER} live-check show-scores simulate xml-file",
    "crm_standby": "delete lifetime node query update",
    "crm_ticket": f"{_PACEMAKER} activate force grant ticket",
    "crm_verify": f"{_PACEMAKER} live-check xml-file",
    "stonith_admin": f"{_PACEMAKER} cleanup confirm fence history list-registered query reboot",
    "corosync-cfgtool": "R s",
    "corosync-cmapctl": "g s",
    "corosync-quorumtool": "s",
    "corosync-qdevice-tool": "s",
    "firewall-cmd": "add-port complete-reload list-all list-all-zones permanent reload state",
    "journalctl": "b e f k o t u boot lines no-pager output output-fields quiet since unit",
    "systemctl": "failed full kill-who no-block no-legend no-pager now plain property quiet signal state type value",
}
#: what only some platforms have -> what the same text has to name for the others
ALTERNATIVES = {
    r"\bredis-(cli|check-aof) \S": "valkey-",
    r"\b(apt|apt-get|apt-mark) (install|purge|remove|hold|manual)\b": "dnf|Debian|heartbeat|cluster-glue",
    r"\bdnf install\b": r"\bapt\b|\bEL\b",
    r"\b(apache2ctl|apache2|a2(en|dis)\w+) -|(systemctl \w+|-u) apache2": "httpd",
    r"\bhttpd -|(systemctl \w+|-u) httpd": "apache2",
    r"(systemctl \w+|-u) chrony\b": "chronyd",
    r"/etc/default/(keepalived|pacemaker|corosync|sbd)": "/etc/sysconfig",
    r"/var/log/(syslog|messages|corosync/|cluster/)": "journal",
    # Ubuntu 22.04 supports crmsh, and pacemaker_manage_pcs may be off. Pacemaker's own tools are always there.
    r"([Rr]un|first:|[Ss]ee|^) ?['`]?pcs (resource|constraint|property|status)": "crm_",
}


def list_strings(path: Path) -> Iterator[str]:
    """Yield the strings of a Python file without its docstrings. A value in an f-string becomes X."""
    nodes = list(ast.walk(ast.parse(path.read_text(encoding="utf-8"))))
    skipped = {id(node.value) for node in nodes if isinstance(node, ast.Expr)}
    for node in nodes:
        if isinstance(node, ast.JoinedStr):
            skipped.update(map(id, node.values))
            yield "".join(str(part.value) if isinstance(part, ast.Constant) else "X" for part in node.values)
        elif isinstance(node, ast.Constant) and isinstance(node.value, str) and id(node) not in skipped:
            yield node.value


@cache
def list_texts() -> list[tuple[str, str]]:
    """Return each string of the plugins, and each line of docs and tasks, with its file."""
    pages = [ROOT / "README.md", *ROOT.glob("docs/*/*.md"), *ROOT.glob("roles/*/tasks/*.yml")]
    # The first two are generated, and an example says for which platform it is.
    pages = [path for path in pages if path.parent.name not in ("reference", "reports", "examples")]
    texts = [(path, line) for path in pages for line in path.read_text(encoding="utf-8").splitlines()]
    texts += [(path, text) for path in ROOT.glob("plugins/**/*.py") for text in list_strings(path) if " " in text]
    return [(str(path.relative_to(ROOT)), text) for path, text in texts]


@pytest.mark.parametrize("program", OPTIONS)
def test_the_oldest_and_the_newest_version_have_each_option(program: str) -> None:
    unknown = [
        (path, option)
        for path, text in list_texts()
        if program in text
        for arguments in re.findall(rf"(?<![\w-]){program}( [^`'|;&\n()]*)", text)
        for option in re.findall(r" --?([a-zA-Z\d][\w-]*)", arguments.partition(". ")[0])
        if option not in OPTIONS[program].split()
    ]
    assert unknown == []


@pytest.mark.parametrize(("pattern", "alternative"), ALTERNATIVES.items())
def test_a_name_of_one_platform_comes_with_that_of_the_others(pattern: str, alternative: str) -> None:
    found = [(path, text) for path, text in list_texts() if re.search(pattern, text)]
    assert [(path, text) for path, text in found if not re.search(alternative, text)] == []
