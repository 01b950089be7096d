# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A task that runs seldom must not use an internal variable that has been renamed or removed."""

from __future__ import annotations

import re
from pathlib import Path


def test_each_internal_variable_is_set_somewhere(project: Path) -> None:
    paths = [path for name in ("roles", "playbooks") for path in (project / name).rglob("*")]
    text = "".join(path.read_text(encoding="utf-8") for path in paths if path.suffix in (".yml", ".j2"))
    defined = re.findall(r"""\b(__\w+)['"]?:""", text) + re.findall(r"(?:register|_var): (__\w+)", text)
    assert set(re.findall(r"\b__[a-z]\w+", text)).difference(defined, ("__future__", "__name__")) == set()
