# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys that the three VIP systems share."""

from __future__ import annotations

import http.server
import os
import threading
from pathlib import Path
from typing import Any

import pytest
import yaml
from module_utils.catalogue import new_checks
from module_utils.catalogue.new_checks import NewCheck, try_new_check
from module_utils.pipeline.variables.health_checks import check_health_checks

DEFAULTS = {"interval": 2, "timeout": 1.5, "fall": 3, "rise": 2, "start_period": 30, "primary_only": False}
LISTS = ("heartbeat_vip_groups", "keepalived_instances", "pacemaker_groups", "pacemaker_web_servers")


@pytest.mark.parametrize("variable", LISTS)
def test_they_are_written_alike(project: Path, variable: str) -> None:
    specs = yaml.safe_load((project / "roles" / variable.partition("_")[0] / "meta/argument_specs.yml").read_text())
    entry = specs["argument_specs"]["variables"]["options"][variable]["options"]
    checks, cloud = (
        {name: option.get("default") for name, option in entry[key]["options"].items()}
        for key in ("health_checks", "cloud_address")
    )
    assert checks == {**dict.fromkeys(("url", "tcp", "command", "user")), **DEFAULTS}
    assert cloud == {"assign_command": None, "status_command": None, "timeout": 30, "interval": 90}


@pytest.mark.parametrize(
    ("keys", "advice"),
    [
        ({}, "exactly one"),
        ({"url": "http://me:secret@127.0.0.1/"}, "without a password"),
        ({"url": "http://[::1/"}, "write url"),
        ({"tcp": "db:5432"}, "write tcp"),
        ({"command": "/bin/check 'secret"}, "close its quotes"),
        ({"tcp": "80", "timeout": float("inf")}, "at most a day"),
        ({"command": "/bin/echo 'secret' | /bin/grep up"}, "no shell"),
        ({"command": "/bin/sh -c 'a | b' \"c;\"", "rise": 0}, "1 or more"),
        ({"tcp": "80", "fall": 0}, "1 or more"),
    ],
)
def test_a_wrong_check_gets_one_error_without_its_value(keys: Any, advice: str) -> None:
    (error,) = check_health_checks("checks", [{**DEFAULTS, **keys}])
    assert (advice in error, "secret" in error) == (True, False)


@pytest.mark.parametrize(("path", "is_refused"), [("/", False), ("/no-such-page", True)])
def test_a_new_page_is_asked_on_this_node(path: str, is_refused: bool) -> None:
    with http.server.HTTPServer(("127.0.0.1", 0), http.server.SimpleHTTPRequestHandler) as server:
        threading.Thread(target=server.serve_forever).start()
        check = NewCheck("web", [f"http://shop.invalid:{server.server_port}{path}"], "nobody", 60)
        try:
            findings = try_new_check(check)
        finally:
            server.shutdown()
    assert [finding["rule"] for finding in findings] == ["new-check-fails"] * is_refused


@pytest.mark.parametrize(
    ("errors", "is_refused"), [([""], False), (["no answer", ""], False), (["exit code 1"] * 2, True)]
)
def test_one_slow_answer_refuses_no_new_command(
    errors: list[str], is_refused: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    answers = iter(errors)
    monkeypatch.setattr("module_utils.catalogue.new_checks.run_user_command", lambda *_arguments: next(answers))
    check = NewCheck("web", ["/bin/sh"], "nobody", 1)
    assert bool(try_new_check(check)) == is_refused


@pytest.mark.needs_root
@pytest.mark.parametrize(("wrapper", "admins"), [(["/usr/bin/sudo"], []), ([], [1])], ids=["sudo", "hacluster"])
def test_a_check_that_the_plan_refuses_is_not_tried(
    wrapper: list[str], admins: list[int], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    script = tmp_path / "check"
    script.touch(0o755)
    tried = []
    monkeypatch.setattr(new_checks, "run_user_command", lambda *_arguments: tried.append(script.stat().st_uid))
    for owner in (0, 65534):
        os.chown(script, owner, 0)
        try_new_check(NewCheck("web", [*wrapper, str(script)], "1", 1, admins))
    assert tried == [0]
