# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The session probe: which answers are those of the same session, and what is read back from it."""

from __future__ import annotations

import json
import socket
import threading
from collections.abc import Iterator, Mapping
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any, Optional

import pytest
from module_utils.drill.model import Outcome
from module_utils.drill.probe import session
from module_utils.drill.probe.http_wire import Response, ResponseReader
from module_utils.drill.probe.prober import ReadError, ReadRequest, RunnerInterface, Selectable
from module_utils.drill.probe.session import SessionCheck, SessionProber, read_session
from module_utils.drill.probe.spec import ProbeSpec, SpecError, parse_probe

OPTIONS = {"name": "user", "kind": "session", "target": "127.0.0.1", "path": "/w?n={number}", "read_path": "/r"}


def make_response(cookie: str = "", status: int = 200) -> Response:
    head = f"HTTP/1.1 {status} X\r\nContent-Length: 2\r\n" + (f"Set-Cookie: {cookie}; Path=/\r\n" if cookie else "")
    response = ResponseReader().feed(f"{head}\r\nok".encode())
    assert response is not None
    return response


@pytest.fixture
def check(tmp_path: Path) -> SessionCheck:
    return SessionCheck(parse_probe(OPTIONS), str(tmp_path / "run" / "cookies.json"))


def test_a_route_may_change_and_the_session_stays(check: SessionCheck) -> None:
    assert check.check_response(make_response("JSESSIONID=AB.one"))[0] is Outcome.OK
    assert check.check_response(make_response())[0] is Outcome.OK
    assert check.check_response(make_response("JSESSIONID=AB.two"))[0] is Outcome.OK
    assert b"Cookie: JSESSIONID=AB.two\r\n" in check.build_request()


def test_another_session_is_a_wrong_answer_once(check: SessionCheck) -> None:
    check.check_response(make_response("JSESSIONID=AB.one"))
    assert check.check_response(make_response("JSESSIONID=CD.two")) == (
        Outcome.WRONG,
        {"has_session": True, "lost_session": True, "why": "the session is lost, another one began"},
    )
    assert check.check_response(make_response())[0] is Outcome.OK


@pytest.mark.parametrize("cookie", ["", "JSESSIONID=begin.one"])
def test_only_the_server_can_give_out_a_session(tmp_path: Path, cookie: str) -> None:
    check = SessionCheck(parse_probe({**OPTIONS, "cookie": cookie}), str(tmp_path / "c"))
    assert check.check_response(make_response("theme=dark", status=302)) == (Outcome.OK, {})
    assert not (tmp_path / "c").exists()
    assert check.check_response(make_response("JSESSIONID=AB.one")) == (Outcome.OK, {"has_session": True})
    assert check.check_response(make_response()) == (Outcome.OK, {"has_session": True})


@pytest.mark.parametrize("cookie", ["JSESSIONID=", "JSESSIONID=AB.one; Max-Age=0"])
def test_a_deleted_cookie_is_a_lost_session(check: SessionCheck, cookie: str) -> None:
    check.check_response(make_response("JSESSIONID=AB.one"))
    assert check.check_response(make_response(cookie))[1]["lost_session"]


def test_the_next_step_goes_on_with_the_saved_session(check: SessionCheck) -> None:
    check.check_response(make_response("JSESSIONID=AB.one"))
    later = SessionCheck(parse_probe({**OPTIONS, "cookie": "JSESSIONID=begin.two"}), check.cookie_path)
    later.resume()
    assert b"Cookie: JSESSIONID=AB.one\r\n" in later.build_request()
    assert later.check_response(make_response("JSESSIONID=CD.two"))[1]["lost_session"]


def test_a_first_cookie_only_chooses_where_the_session_begins(tmp_path: Path) -> None:
    check = SessionCheck(parse_probe({**OPTIONS, "cookie": "JSESSIONID=begin.one"}), str(tmp_path / "c"))
    assert b"Cookie: JSESSIONID=begin.one\r\n" in check.build_request()
    assert check.check_response(make_response("JSESSIONID=AB.one"))[0] is Outcome.OK


def test_an_error_is_an_error_and_no_lost_session(check: SessionCheck) -> None:
    check.check_response(make_response("JSESSIONID=AB.one"))
    assert check.check_response(make_response(status=503)) == (Outcome.WRONG, {"status": 503})
    assert check.check_response(make_response())[0] is Outcome.OK


def test_cookies_are_saved_in_a_private_file(check: SessionCheck) -> None:
    check.check_response(make_response("JSESSIONID=AB.one"))
    kept = Path(check.cookie_path)
    assert json.loads(kept.read_text()) == {"JSESSIONID": "AB.one"}
    assert kept.stat().st_mode & 0o077 == 0


@pytest.fixture
def server() -> Iterator[tuple[int, list[Mapping[str, str]]]]:
    """A page of numbers on loopback: its port, and the headers of who asked."""
    requests: list[Mapping[str, str]] = []

    class Page(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            requests.append(dict(self.headers))
            body = b"1 2\n3" if self.path == "/r" else b"<html>"
            self.send_response(200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_args: object) -> None:
            """Say nothing."""

    with HTTPServer(("127.0.0.1", 0), Page) as listening:
        thread = threading.Thread(target=listening.serve_forever, daemon=True)
        thread.start()
        yield listening.server_port, requests
        listening.shutdown()
        thread.join()


def test_the_numbers_are_read_in_the_session_itself(
    server: tuple[int, list[Mapping[str, str]]], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    port, requests = server
    kept = tmp_path / "c"
    kept.write_text('{"JSESSIONID": "AB.two"}')
    monkeypatch.setattr(session, "get_cookie_path", lambda _run, _name: str(kept))
    assert read_session(ReadRequest(parse_probe({**OPTIONS, "port": port}), "run")) == [1, 2, 3]
    assert requests[0]["Cookie"] == "JSESSIONID=AB.two"
    with pytest.raises(ReadError, match="must return only numbers"):
        read_session(ReadRequest(parse_probe({**OPTIONS, "port": port, "read_path": "/other"}), "run"))
    kept.unlink()
    with pytest.raises(ReadError, match="cannot read the saved session cookie"):
        read_session(ReadRequest(parse_probe({**OPTIONS, "port": port}), "run"))


class RecordingRunner(RunnerInterface):
    """A runner that records the outcomes."""

    def __init__(self) -> None:
        self.outcomes: list[tuple[int, Outcome]] = []

    def watch(self, sock: Selectable, events: int, ready: Any) -> None:
        """Nothing becomes ready here."""

    def unwatch(self, sock: Selectable) -> None:
        """Nothing was watched."""

    def report_outcome(self, seq: int, outcome: Outcome, detail: Optional[Mapping[str, Any]] = None) -> None:
        """Note it."""
        self.outcomes.append((seq, outcome))

    def get_age_us(self, seq: int) -> int:
        """Not used here."""
        return 0


def test_a_user_does_not_ask_twice_at_once(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(session, "get_cookie_path", lambda _run, _name: str(tmp_path / "c"))
    started: list[str] = []

    def send(prober: SessionProber, seq: int) -> None:
        started.append(prober.check.path)
        prober.connections[seq] = None  # type: ignore[assignment]

    monkeypatch.setattr(session.HttpProber, "send", send)
    runner = RecordingRunner()
    prober = SessionProber(parse_probe(OPTIONS), runner)
    prober.open()
    prober.send(7)
    prober.send(8)
    prober.connections.clear()
    prober.send(9)
    assert started == ["/w?n=7", "/w?n=9"]
    assert runner.outcomes == [(8, Outcome.TIMEOUT)]


def test_what_a_session_probe_refuses() -> None:
    with pytest.raises(SpecError, match=r"needs \{number\}"):
        parse_probe({**OPTIONS, "path": "/w"})
    with pytest.raises(SpecError, match="path is missing"):
        parse_probe({**OPTIONS, "path": None, "read_path": None})
    with pytest.raises(SpecError, match="unknown option 'session'"):
        parse_probe({**OPTIONS, "session": True})
    assert isinstance(parse_probe(OPTIONS), ProbeSpec)


@pytest.mark.parametrize("is_asked", [False, True])
def test_tcp_keepalive_is_sent_only_on_request(is_asked: bool) -> None:
    with socket.create_server(("127.0.0.1", 0)) as silent:
        spec = parse_probe({**OPTIONS, "port": silent.getsockname()[1], "tcp_keepalive": is_asked})
        prober = SessionProber(spec, RecordingRunner())
        prober.open()
        prober.send(1)
        is_set = prober.connections[1].sock.getsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE)
        prober.close()
    assert bool(is_set) is is_asked
