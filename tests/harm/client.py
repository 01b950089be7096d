# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets a client on another machine read and write during a run, and judges what it has seen."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from steadfast_examples import Example, read_elasticsearch_password
from steadfast_matrix.cells import SYSTEMS
from steadfast_matrix.judge import HANDOVER_MS
from steadfast_matrix.load import SHOP, find_vip
from steadfast_matrix.records import RECORDS, load_records
from steadfast_matrix.watch import watch_holders
from steadfast_verbs import watch_clients

_BEYOND_POWER_LOSS_MS = 15_000
#: The judging is done here. The drill's own verdict only says whether the client is served at the end.
_NO_BUDGET = {"*": {"outage_ms": 3_600_000, "blind_ms": 3_600_000}}
#: one of each shard
_SLOTS = (0, 8000, 16383)


def find_outage_limit_ms(system: str) -> int:
    """Return the longest outage that a harmful change may cost."""
    budget_ms = load_records(RECORDS, system)["power/serving"]["steps"][0]["budget_ms"]
    assert budget_ms
    return budget_ms + _BEYOND_POWER_LOSS_MS


@contextmanager
def watch_service(example: Example, title: str, limit_ms: int | None, *, loses_node: bool = False) -> Iterator[None]:
    """Raise unless the client is served at the end, has lost nothing, and no two nodes have held the service.

    ``limit_ms`` is for the outage: 0 allows no failed request, and None any outage.
    """
    report = example.directory / "reports" / "report.json"
    with (
        watch_holders(example, SYSTEMS[example.system].single_unit) as twice_ms,
        watch_clients(example, title, _prepare_probes(example), _NO_BUDGET),
    ):
        yield
        report.unlink(missing_ok=True)
    (run,) = json.loads(report.read_text(encoding="utf-8"))["runs"]
    failures = [
        f"two nodes had {name} for {milliseconds} ms"
        for name, milliseconds in twice_ms.items()
        if milliseconds > HANDOVER_MS or name.endswith(".service")
    ]
    for probe in run["probes"]:
        measures = probe["measures"]
        print(
            f"{title}: {probe['name']}: longest outage {measures['longest_outage_us'] / 1e6:.1f} s, "
            f"longest silence {measures['silence_us'] / 1e6:.1f} s, {probe['ok']} of {probe['sent']} requests served"
        )
        problems = [*_check_outage(measures, limit_ms), *_check_losses(measures, probe["kind"], loses_node)]
        failures += [f"{probe['name']}: {problem}" for problem in problems]
    assert not failures, f"{title}: {'; '.join(failures)}. See {report.parent}"


def _check_outage(measures: Mapping[str, int], limit_ms: int | None) -> Iterator[str]:
    # A request that is repeated until its timeout hides a part of the outage. The silence shows all of it.
    longest_ms = max(measures["longest_outage_us"], measures["silence_us"]) // 1000
    if limit_ms == 0 and measures["errors"]:
        yield f"{measures['errors']} requests have failed, although a standby can show the harm"
    if limit_ms and longest_ms > limit_ms:
        yield f"an outage of {longest_ms} ms is over the limit of {limit_ms} ms"


def _check_losses(measures: Mapping[str, int], kind: str, loses_node: bool) -> Iterator[str]:
    names = {
        "http": [],
        # Redis copies a write after it has acknowledged it. Only WAIT protects it from a power loss.
        "redis": ["lost_protected_writes" if loses_node else "lost_writes"],
        "elasticsearch": ["lost_writes"],
        "session": ["lost_writes", "lost_sessions"],
    }
    for name in names[kind]:
        if measures.get(name) != 0:
            yield f"{name} is {measures.get(name, 'not measured')}"


def _prepare_probes(example: Example) -> list[dict[str, object]]:
    """Give the client its login, and return its probes."""
    first, *others = map(example.find_address, example.nodes)
    if example.system == "redis_cluster":
        password = example.lab.execute(_find_running(example), "cat", "/etc/steadfast-redis/password")[1]
        writer = {
            "kind": "redis",
            "target": first,
            "port": 7000,
            "seeds": [f"{address}:7000" for address in others],
            "password_file": _give_password(example, password),
            "wait": 1,
            "workers": 16,
            "interval_ms": 200,
            "timeout_ms": 2500,
        }
        return [{**writer, "name": f"slot-{slot}", "slot": slot} for slot in _SLOTS]
    if example.system == "elasticsearch":
        documents = {
            "name": "documents",
            "kind": "elasticsearch",
            "target": first,
            "port": 9200,
            "seeds": [f"{address}:9200" for address in others],
            "password_file": _give_password(example, read_elasticsearch_password(example, _find_running(example))),
            "tls": True,
            "verify_tls": False,
            "shards": 3,
            "interval_ms": 1000,
            "timeout_ms": 15_000,
        }
        return [documents]
    if example.system == "tomcat":
        user = {
            "kind": "session",
            "target": find_vip(example),
            "host": SHOP,
            "path": "/shop/count?n={number}",
            "read_path": "/shop/numbers",
            "expect_body": "numbers",
            # An answer that takes longer counts as a failure. A graceful restart of Apache holds one for a second.
            "interval_ms": 1500,
            "timeout_ms": 15_000,
        }
        return [{**user, "name": node, "cookie": f"JSESSIONID=begin.{node}"} for node in example.groups["tomcat"]]
    vips = {"ipv4": "192.0.2.10", "ipv6": "2001:db8::10"}
    # Linux repeats a SYN after a second. A longer timeout would hide an outage.
    page = {"kind": "http", "interval_ms": 100, "timeout_ms": 900}
    return [
        {**page, "name": name, "target": example.replace_addresses(vip)}
        for name, vip in vips.items()
        if vip in example.read_inventory()
    ]


def _find_running(example: Example) -> str:
    return next(node for node in example.nodes if example.lab.power_state(node) == "on")


def _give_password(example: Example, password: str) -> str:
    """Return the path of the client's password file."""
    path = "/root/probe.password"
    with open(f"/proc/{example.lab.state.nodes['client'].pid}/root{path}", "w", encoding="utf-8") as file:
        file.write(password)
    return path
