# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fence devices, complete: parameters that stand in files of their own are read, and every peer must have a device."""

from __future__ import annotations

from dataclasses import replace

from .diagnostics import Diagnostic, Findings, Severity, join_with_and
from .fencing import parse_parameter_file
from .files import read_file
from .ha_cf import HaCf
from .model import FenceDevice
from .text import Word

_OPEN_TO_OTHERS = 0o044


def load_fence_files(ha_cf: HaCf, mode: int, node_name: str | None, severity: Severity) -> HaCf:
    """Read the parameter files of the fence devices, and check that this node can fence every peer.

    ``mode``: the file mode of ha.cf. ``severity``: for problems that concern only the node ``node_name``.
    """
    draft, name = ha_cf.draft, (node_name or "").lower()
    if not draft.fences:
        return ha_cf
    file, line, column = ha_cf.positions["stonith",]
    findings = Findings(file)
    devices = []
    for device in draft.fences:
        where = Word(device.file or device.type, *ha_cf.positions["stonith", device.file or device.type][1:])
        if device.file:
            devices.append(_read_device_file(findings, where, device, severity))
            continue
        devices.append(device)
        if device.lines and mode & _OPEN_TO_OTHERS:
            message = "every user can read this line, and it may have a password. Write the parameters into a file of"
            findings.warning(where, f"{message} their own (chmod 600), and here: stonith {device.type} FILE")
    draft = replace(draft, fences=tuple(devices))
    usable = draft.list_usable_fences(name)
    missing = [node for node in draft.nodes if node != name and not any(device.can_fence(node) for device in usable)]
    if name in draft.nodes and missing:
        message = f"{name} has no device that fences {join_with_and(missing)}, so it could not take over from there"
        findings.add(severity, Word("", line, column), f"{message}. Add a line for it", quote=False)
    diagnostics = sorted((*ha_cf.diagnostics, *findings.list_sorted()), key=lambda item: (item.line, item.column))
    settings = None if ha_cf.settings is None or findings.failed else draft
    return replace(ha_cf, settings=settings, draft=draft, diagnostics=tuple(diagnostics))


def _read_device_file(findings: Findings, where: Word, device: FenceDevice, severity: Severity) -> FenceDevice:
    """Return the fence device with the parameters from its file."""
    file = read_file(device.file)
    if isinstance(file, Diagnostic):
        findings.add(severity, where, f"{device.file} {file.message}")
        return device
    if file.mode & _OPEN_TO_OTHERS:
        findings.warning(where, f"every user can read {device.file}, and it may have a password: chmod 600")
    return replace(device, lines=parse_parameter_file(findings, where, device.type, file.text))
