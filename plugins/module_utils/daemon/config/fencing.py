# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fence devices of ha.cf. Their parameters may be passwords, so no finding quotes them."""

from __future__ import annotations

from collections.abc import Sequence

from ...parsing.text import BYTE_ORDER_MARK
from .diagnostics import Findings, escape_word
from .model import FenceDevice
from .text import Word


def parse_stonith(findings: Findings, words: Sequence[Word]) -> list[FenceDevice]:
    """Parse ``stonith TYPE FILE``; the file is read later."""
    findings.record_position(("stonith",), words[0])
    if len(words) != 2 or not words[1].text.startswith("/"):
        findings.error(words[0], "stonith needs a type and the path of a file: stonith fence_ipmilan /etc/ha.d/bmc-n2")
        return []
    findings.record_position(("stonith", words[0].text), words[0])
    findings.record_position(("stonith", words[1].text), words[1])
    return [FenceDevice(words[0].text, file=words[1].text)]


def parse_stonith_host(findings: Findings, words: Sequence[Word], rest: Word) -> list[FenceDevice]:
    """Parse ``stonith_host NODE TYPE PARAMETERS``; ``rest``: all of it, as written."""
    findings.record_position(("stonith",), words[0])
    if len(words) < 2:
        findings.error(words[0], "stonith_host needs a node (or *), a type and its parameters")
        return []
    findings.record_position(("stonith", words[1].text), words[1])
    node = words[0].text.lower()
    kind = words[1].text
    if len(words) == 2:
        return [FenceDevice(kind, node)]
    parameter_text = rest.text[words[2].column - rest.column :].strip()
    lines = tuple(word.text for word in words[2:]) if FenceDevice(kind).is_agent() else (parameter_text,)
    return [FenceDevice(kind, node, lines=lines)] if _check_parameters(findings, words[2], kind, lines) else []


def parse_parameter_file(findings: Findings, where: Word, kind: str, text: str) -> tuple[str, ...]:
    """Return the parameters in a device's file, as its program reads them."""
    lines = [line.strip() for line in text.removeprefix(BYTE_ORDER_MARK).split("\n")]
    parameters = tuple(line for line in lines if line and not line.startswith("#"))
    if not FenceDevice(kind).is_agent():
        parameters = parameters[:1]  # the rest means nothing to cluster-glue
    return parameters if _check_parameters(findings, where, kind, parameters) else ()


def _check_parameters(findings: Findings, where: Word, kind: str, lines: Sequence[str]) -> bool:
    """Check that a fence agent's parameters have the form name=value. Report an error if not."""
    if not FenceDevice(kind).is_agent() or all(line.find("=") > 0 for line in lines):
        return True
    message = (
        f"{escape_word(kind)} takes its parameters as name=value, "
        f"for example ip=10.0.0.5 (see {escape_word(kind)} --help)"
    )
    findings.error(where, message, quote=False)
    return False
