# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""verify finds a standby node whose service would not start."""

from __future__ import annotations

import pytest
from module_utils.catalogue.rules.standbys import check_config_tests, check_free_ports, list_units
from module_utils.host.listeners import build_offer, parse_listeners

BROKEN = 'unknown directive "garbage" in /etc/nginx/conf.d/x.conf:1'


@pytest.mark.parametrize(("unit", "expected"), [("nginx", ["nginx"]), ("pacemaker", [])])
def test_only_a_standby_tests_and_only_the_files_of_the_packaged_unit(unit: str, expected: list[str]) -> None:
    sockets = parse_listeners('tcp LISTEN 0 5 *:80 *:* users:(("nginx",pid=7,fd=5))', {"7": unit})
    offers = {"n1": [build_offer("web", ["192.0.2.10"], ["nginx"], sockets)], "n2": []}
    assert [list_units(host, offers) for host in ("n1", "n2", "stopped")] == [[], expected, []]


@pytest.mark.parametrize(
    ("outcomes", "errors", "warnings"),
    [
        ([""], 0, 0),
        ([BROKEN], 1, 0),
        ([BROKEN, BROKEN], 2, 0),
        ([BROKEN, ""], 0, 1),
        (["bind() to 192.0.2.10:80 failed (99: Cannot assign requested address)"], 0, 1),
        (['open() "/shared/site.conf" failed (2: No such file or directory)'], 0, 1),
    ],
)
def test_it_is_an_error_if_no_standby_could_start(outcomes: list[str], errors: int, warnings: int) -> None:
    results = {f"n{number}": {"nginx": outcome} for number, outcome in enumerate(outcomes)}
    findings = check_config_tests({"holder": {}, **results})
    assert (len(findings.errors), len(findings.warnings)) == (errors, warnings)


@pytest.mark.parametrize(
    ("standbys", "errors", "warnings"),
    [
        ([("0.0.0.0:80", "python3")], 1, 0),
        ([("127.0.0.1:80", "python3"), ("0.0.0.0:81", "python3")], 0, 1),
        ([("0.0.0.0:80", "nginx")], 0, 0),
        ([("[::1]:80", "python3")], 0, 0),
    ],
)
def test_another_program_must_not_have_the_port(standbys: list[tuple[str, str]], errors: int, warnings: int) -> None:
    sockets = {
        f"n{number}": parse_listeners(f'tcp LISTEN 0 5 {address} *:* users:(("{name}",pid=7,fd=5))', {})
        for number, (address, name) in enumerate([("0.0.0.0:80", "nginx"), *standbys])
    }
    offers = {host: [] for host in sockets} | {"n0": [build_offer("web", ["192.0.2.10"], ["nginx"], sockets["n0"])]}
    findings = check_free_ports(offers, sockets)
    assert (len(findings.errors), len(findings.warnings)) == (errors, warnings)
