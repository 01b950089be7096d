# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives the node of this machine its former files and plugins. Its data stays as it is, and follows the files."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from ....checkpoint import store
from ....checkpoint.steps import restore_state
from ....checkpoint.types import Restore
from ....pipeline.errors import ValidationError
from ..read import state
from ..read.local import LocalNode, locate_node
from ..read.previous import parse_previous
from ..rules.node import check_joined
from . import saved
from .apply import replacing_files


def restore_node(node: LocalNode, checkpoint: str, restore: Restore, wait_s: float, *, starts: bool) -> None:
    """Stop the node, restore it, and wait until it has joined again. Raises ValidationError, HostError and OSError."""
    entry = store.read_entry(checkpoint, saved.NODE)
    if entry is None:
        raise ValidationError("the saved state does not say where the node was. It keeps its present files")
    previous = parse_previous(entry.decode(), f"the entry {saved.NODE} of the saved state")
    data_dirs = node.data_dirs if node.settings else previous["data_dir"]
    # From here on, the next run knows that a way back has begun.
    restore_state(node.run, checkpoint, Restore())
    if starts and node.unit.get("LoadState") != "not-found":
        node.stop()
    with replacing_files(node, previous, store.get_tree(checkpoint, saved.PLUGINS), data_dirs):
        restore_state(node.run, checkpoint, restore)
        node.run_checked("systemctl", "daemon-reload")
    if not starts:
        return
    node = locate_node(replace(node), previous["config_dir"])
    # Its log is read from this time on.
    Path(node.service.arguments_file).touch()
    node.run(["systemctl", "reset-failed", previous["unit"]])
    node.run(["systemctl", "start", previous["unit"]])
    node = replace(node, service=replace(node.service, service_name=previous["unit"].removesuffix(".service")))
    if problems := state.read_state(node, check_joined, wait_s)["problems"]:
        raise ValidationError(f"it has its former files, but has not joined the cluster: {'; '.join(problems)}")
