# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fence devices, complete: parameters that stand in files of their own are read, and every peer must have a device."""

from __future__ import annotations

from dataclasses import replace

from .diagnostics import Diagnostic, Findings, Severity, together
from .fencing import lines_of
from .files import read_file
from .ha_cf import HaCf
from .model import FenceDevice
from .text import Word

_OPEN_TO_OTHERS = 0o044


def with_fence_files(ha_cf: HaCf, mode: int, node_name: str | None, severity: Severity) -> HaCf:
    """``mode``: of ha.cf. ``severity``: of what only concerns the node of this name."""
    draft, name = ha_cf.draft, (node_name or "").lower()
    if not draft.fences:
        return ha_cf
    file, line, column = ha_cf.places["stonith",]
    findings = Findings(file)
    devices = []
    for device in draft.fences:
        where = Word(device.file or device.type, *ha_cf.places["stonith", device.file or device.type][1:])
        if device.file:
            devices.append(_complete(findings, where, device, severity))
            continue
        devices.append(device)
        if device.lines and mode & _OPEN_TO_OTHERS:
            message = "every user can read this line, and it may have a password. Write the parameters into a file of"
            findings.warning(where, f"{message} their own (chmod 600), and here: stonith {device.type} FILE")
    draft = replace(draft, fences=tuple(devices))
    usable = draft.fences_of(name)
    missing = [node for node in draft.nodes if node != name and not any(device.fences(node) for device in usable)]
    if name in draft.nodes and missing:
        message = f"{name} has no device that fences {together(missing)}, so it could take nothing from there"
        findings.add(severity, Word("", line, column), f"{message}. Add a line for it", quote=False)
    diagnostics = sorted((*ha_cf.diagnostics, *findings.result()), key=lambda item: (item.line, item.column))
    settings = None if ha_cf.settings is None or findings.failed else draft
    return replace(ha_cf, settings=settings, draft=draft, diagnostics=tuple(diagnostics))


def _complete(findings: Findings, where: Word, device: FenceDevice, severity: Severity) -> FenceDevice:
    found = read_file(device.file)
    if isinstance(found, Diagnostic):
        findings.add(severity, where, f"{device.file} {found.message}")
        return device
    if found.mode & _OPEN_TO_OTHERS:
        findings.warning(where, f"every user can read {device.file}, and it may have a password: chmod 600")
    return replace(device, lines=lines_of(findings, where, device.type, found.text))
