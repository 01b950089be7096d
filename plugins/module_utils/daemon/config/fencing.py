# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fence devices of ha.cf. Their parameters may be passwords, so no finding quotes them."""

from __future__ import annotations

from collections.abc import Sequence

from .diagnostics import Findings, shown
from .model import FenceDevice
from .text import Word


def parse_stonith(findings: Findings, words: Sequence[Word]) -> list[FenceDevice]:
    """``stonith TYPE FILE``; the file is read later."""
    findings.mark(("stonith",), words[0])
    if len(words) != 2 or not words[1].text.startswith("/"):
        findings.error(words[0], "stonith needs a type and the path of a file: stonith fence_ipmilan /etc/ha.d/bmc-n2")
        return []
    findings.mark(("stonith", words[0].text), words[0])
    findings.mark(("stonith", words[1].text), words[1])
    return [FenceDevice(words[0].text, file=words[1].text)]


def parse_stonith_host(findings: Findings, words: Sequence[Word], rest: Word) -> list[FenceDevice]:
    """``stonith_host NODE TYPE PARAMETERS``; ``rest``: all of it, as written."""
    findings.mark(("stonith",), words[0])
    if len(words) < 2:
        findings.error(words[0], "stonith_host needs a node (or *), a type and its parameters")
        return []
    findings.mark(("stonith", words[1].text), words[1])
    node, kind = words[0].text.lower(), words[1].text
    if len(words) == 2:
        return [FenceDevice(kind, node)]
    whole = rest.text[words[2].column - rest.column :].strip()
    lines = tuple(word.text for word in words[2:]) if FenceDevice(kind).is_agent() else (whole,)
    return [FenceDevice(kind, node, lines=lines)] if _are_good(findings, words[2], kind, lines) else []


def lines_of(findings: Findings, where: Word, kind: str, text: str) -> tuple[str, ...]:
    """The parameters in a device's file, as its program reads them."""
    lines = [line.strip() for line in text.splitlines()]
    found = tuple(line for line in lines if line and not line.startswith("#"))
    if not FenceDevice(kind).is_agent():
        found = found[:1]  # the rest means nothing to cluster-glue
    return found if _are_good(findings, where, kind, found) else ()


def _are_good(findings: Findings, where: Word, kind: str, lines: Sequence[str]) -> bool:
    if not FenceDevice(kind).is_agent() or all(line.find("=") > 0 for line in lines):
        return True
    message = f"{shown(kind)} takes its parameters as name=value, for example ip=10.0.0.5 (see {shown(kind)} --help)"
    findings.error(where, message, quote=False)
    return False
