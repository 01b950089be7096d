# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables of a host as the action cluster_request hands them over: the role's defaults, and its real unit."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import jinja2
import pytest
import yaml

ROLE = Path(__file__).resolve().parents[3] / "roles" / "redis_cluster"
DEFAULTS = {
    name.removeprefix("redis_cluster_"): value
    for name, value in yaml.safe_load((ROLE / "defaults" / "main.yml").read_text()).items()
}
JINJA = jinja2.Environment(trim_blocks=True, undefined=jinja2.StrictUndefined)
JINJA.filters["bool"] = bool
UNIT = JINJA.from_string((ROLE / "templates" / "unit.service.j2").read_text())


def variables_of(host: str = "n1", prefix: str = "/usr", **changes: Any) -> dict[str, Any]:
    address = f"192.0.2.{host[1]}"
    found = {
        **DEFAULTS, "host": host, "machine": host, "members": ["n1", "n2", "n3"], "address": address, "bind": [address],
        "instances": [{"port": 7000}, {"port": 7001}], "found": {}, **changes,
    }  # fmt: skip
    known = {f"redis_cluster_{name}": value for name, value in found.items()}
    unit = UNIT.render(known, __redis_cluster_prefix=prefix, role_path="", lookup=lambda *_words: "")
    return {**found, "files": [{"content": unit}]}


@pytest.fixture(scope="session")
def variables() -> Any:
    return variables_of
