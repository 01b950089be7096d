# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Works out which parts of a role ``--tags`` and ``--skip-tags`` select."""

from __future__ import annotations

from collections.abc import Collection

TAGS = ("install", "config", "verify")


def select_tags(task_tags: Collection[str], run_tags: Collection[str], skip_tags: Collection[str]) -> list[str]:
    """Return those of ``TAGS`` whose tasks Ansible will run.

    ``task_tags`` are the tags of a task of the pipeline: ``always``, and those that the user has given to the role.
    """
    inherited = set(task_tags) - {"always"}
    runs_all = "never" not in inherited and not {"all", "tagged"}.isdisjoint(run_tags)
    return [
        tag
        for tag in TAGS
        if (runs_all or not {tag, *inherited}.isdisjoint(run_tags)) and {tag, "all", "tagged"}.isdisjoint(skip_tags)
    ]
