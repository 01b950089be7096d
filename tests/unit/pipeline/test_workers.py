# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preparation of Ansible's workers leaves the process alone that loads an action."""

from __future__ import annotations

import gc
import os

import pipeline_run  # noqa: F401 # It lets Python find the collection.
import pytest
from ansible_collections.steadfast.ha.plugins.plugin_utils.runtime.workers import prepare_workers


def test_only_a_worker_hides_its_objects_from_the_garbage_collector(monkeypatch: pytest.MonkeyPatch) -> None:
    hooks = {}
    monkeypatch.setattr(os, "register_at_fork", hooks.update)
    frozen = gc.get_freeze_count()
    prepare_workers.__wrapped__()
    assert gc.get_freeze_count() <= frozen
    assert hooks == {"after_in_child": gc.freeze}
