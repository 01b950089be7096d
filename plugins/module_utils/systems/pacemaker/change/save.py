# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Saves the CIB before a push, on each node."""

from __future__ import annotations

from xml.etree.ElementTree import Element

from ..config.cib.describe import describe_objects
from ..config.cib.elements import get_id, to_text
from ..config.cib.marks import strip_marks
from ..config.cib.trial import list_new_services, separate_new
from ..config.layout import Layout
from ..config.nodes import build_expectation
from ..read.fence_check import check_fence_devices
from ..read.saved_change import SavedChange, list_failed_checks, read_saved_change, write_saved_change
from ..read.state import Query, read_runtime
from .patch import CibPatcher


def save_push(patcher: CibPatcher, layout: Layout) -> None:
    """Add the next push to the checkpoint. Raises ValidationError, HostError and OSError."""
    cli = patcher.cli
    live = cli.query_cib()
    merged = patcher.merge(live).cib
    saved = read_saved_change() or SavedChange(
        pushes=[],
        failed=sorted({failure["resource"] for failure in cli.read_status()["failures"]}),
        failed_checks=list_failed_checks(live),
        unfenceable=None,
    )
    if saved["unfenceable"] is None and _describe_fencing(live) != _describe_fencing(merged):
        state, _cib = read_runtime(cli, Query(layout, build_expectation()))
        saved["unfenceable"] = list(check_fence_devices(cli, state, live).failures)
    saved["pushes"] += list_pushes(live, merged)
    write_saved_change(saved)


def list_pushes(live: Element, merged: Element) -> list[list[str]]:
    """Return ``SavedChange.pushes``. The way back has to know the CIB of a trial, whether one runs or not."""
    trial = separate_new(merged, list_new_services(live, merged))
    texts = [_format_configuration(cib) for cib in (live, merged if trial is None else trial, merged)]
    return [[before, after] for before, after in zip(texts, texts[1:]) if before != after]


def _describe_fencing(cib: Element) -> list[object]:
    devices = [f"resource {get_id(device)}" for device in cib.findall("configuration//primitive[@class='stonith']")]
    return [
        (label, settings)
        for label, settings in describe_objects(cib).items()
        if label in devices or label.startswith("fencing level") or f"resource {settings.get('rsc')}" in devices
    ]


def _format_configuration(cib: Element) -> str:
    root = Element("cib")
    root.extend(strip_marks(cib).findall("configuration"))
    return to_text(root)
