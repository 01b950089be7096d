# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The message after a failed change of a node names each step of the rescue that has failed too."""

from __future__ import annotations

from typing import Any

import jinja2
import pytest
import yaml
from elasticsearch_world import ROLE


@pytest.mark.parametrize(
    ("restore", "allocation", "words"),
    [
        ({"msg": "It runs as before"}, {"is_done": True}, "It runs as before."),
        ({"msg": "It runs as before"}, {"msg": "no master"}, "no master"),
        ({}, {}, "previous files"),
    ],
)
def test_the_message_has_all_failures(restore: dict[str, Any], allocation: dict[str, Any], words: str) -> None:
    *steps, failure = yaml.safe_load((ROLE / "tasks/apply.yml").read_text())[0]["rescue"]
    results = {step.get("register", ""): result for step, result in zip(steps, (restore, allocation))}
    template = jinja2.Template(failure["ansible.builtin.fail"]["msg"], undefined=jinja2.StrictUndefined)
    message = template.render(results, inventory_hostname="es1", ansible_failed_result={"msg": "x"} if restore else {})
    assert words in message
    assert ("allocation may still be limited" in message) == ("is_done" not in allocation)
