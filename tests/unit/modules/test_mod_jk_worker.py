# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The mod_jk modules, against a fake status worker that stores activations."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any
from urllib.parse import parse_qs, urlsplit

import pytest
from module_run import run_module

ACTIVATION_CODES = {"0": "ACT", "1": "DIS", "2": "STP"}


class StatusWorker(HTTPServer):
    """A status worker with app1 and app2."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), StatusHandler)
        self.activations = {("loadbalancer", "app1"): "ACT", ("loadbalancer", "app2"): "ACT"}
        self.updates = 0
        #: how many requests the workers have served, and are still to serve, one before each answer
        self.elected = 0
        self.pending_requests = 0


class StatusHandler(BaseHTTPRequestHandler):
    """One request."""

    server: StatusWorker

    def do_GET(self) -> None:
        """Apply an update, and answer with the state of all workers."""
        query = {key: values[0] for key, values in parse_qs(urlsplit(self.path).query).items()}
        if query["cmd"] == "update":
            self.server.updates += 1
            self.server.activations[query["w"], query["sw"]] = ACTIVATION_CODES[query["vwa"]]
        if self.server.pending_requests:
            self.server.pending_requests -= 1
            self.server.elected += 1
        rows = [
            f"worker.{balancer}.balance_workers={name}\nworker.{name}.activation={activation}\nworker.{name}.state=OK"
            f"\nworker.{name}.elected={self.server.elected}"
            for (balancer, name), activation in self.server.activations.items()
        ]
        self.send_response(200)
        self.end_headers()
        self.wfile.write(("\n".join(rows) + "\n").encode())

    def log_message(self, *_arguments: Any) -> None:
        """Log nothing."""


@pytest.fixture
def status() -> Iterator[StatusWorker]:
    server = StatusWorker()
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield server
    server.shutdown()
    server.server_close()


def run(
    status: StatusWorker,
    arguments: dict[str, Any],
    *,
    check: bool = False,
    module: str = "mod_jk_worker",
    **environment: str,
) -> dict[str, Any]:
    """Run a module against the status worker, and return its result."""
    with_url = {"url": f"http://127.0.0.1:{status.server_port}/jk-status", **arguments}
    return run_module(module, {**with_url, "_ansible_check_mode": check}, **environment)


def test_a_worker_is_stopped_except_in_check_mode(status: StatusWorker) -> None:
    arguments = {"names": ["app1"], "activation": "stopped"}
    prediction = run(status, arguments, check=True)
    assert (prediction["changed"], status.updates) == (True, 0)
    result = run(status, arguments)
    assert result["changed"]
    assert result["workers"] == {"app1": {"before": "active", "after": "stopped", "busy": 0}}
    assert list(status.activations.values()) == ["STP", "ACT"]


def test_users_are_waited_for_until_they_are_gone(status: StatusWorker) -> None:
    arguments = {"names": ["app1"], "activation": "disabled", "quiet_seconds": 1}
    refusal = run(status, arguments)
    assert refusal["msg"] == "quiet_seconds must not be more than drain_seconds"
    arguments.update(drain_seconds=60, idle_required=True)
    prediction = run(status, arguments, check=True)
    assert prediction["workers"] == {"app1": {"before": "active", "after": "disabled", "busy": 0, "quiet": False}}
    assert status.updates == 0
    status.pending_requests = 12
    result = run(status, arguments)
    assert result["workers"]["app1"]["quiet"]
    assert status.pending_requests == 0
    status.pending_requests = 10**6
    assert (
        run(status, {**arguments, "drain_seconds": 2})["msg"]
        == "the drain timed out: app1 still got requests. Raise drain_seconds"
    )


def test_an_unknown_worker_is_refused_or_skipped(status: StatusWorker) -> None:
    arguments = {"names": ["app1", "ap2"], "activation": "disabled"}
    refusal = run(status, arguments)
    assert refusal["msg"] == "this balancer has no worker 'ap2'; did you mean 'app2'?"
    assert status.updates == 0
    result = run(status, {**arguments, "missing_ok": True})
    assert list(result["workers"]) == ["app1"]
    assert list(status.activations.values()) == ["DIS", "ACT"]


def test_a_balancer_that_does_not_answer_fails_the_task(status: StatusWorker) -> None:
    arguments = {"names": ["app1"], "activation": "stopped", "url": "http://127.0.0.1:1/jk-status"}
    assert "Connection refused" in run(status, arguments)["msg"]


def test_a_worker_is_stopped_in_each_of_its_balancers(status: StatusWorker) -> None:
    status.activations = {
        ("one", "app1"): "ACT",
        ("two", "app1"): "STP",
        ("three", "app1"): "ACT",
        ("two", "app2"): "ACT",
    }
    result = run(status, {"names": ["app1"], "activation": "stopped"})
    assert result["workers"] == {"app1": {"before": "active", "after": "stopped", "busy": 0}}
    assert list(status.activations.values()) == ["STP", "STP", "STP", "ACT"]
    assert status.updates == 2


def test_local_requests_use_no_proxy(status: StatusWorker) -> None:
    # A play may set a proxy for all addresses.
    proxied = {"http_proxy": "http://127.0.0.1:1", "no_proxy": "", "NO_PROXY": ""}
    result = run(status, {"names": ["app1"], "activation": "stopped"}, **proxied)
    assert result["workers"]["app1"]["after"] == "stopped"
    assert run(status, {}, module="mod_jk_info", **proxied)["running"]
    page = {"url": f"http://127.0.0.1:{status.server_port}/?cmd=page", "required": False}
    assert run(status, page, module="mod_jk_session", **proxied)["routes"] == [""] * 4
