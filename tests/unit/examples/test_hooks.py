# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The example hooks, run as programs against small servers, with what the daemon gives them."""

from __future__ import annotations

import email
import email.policy
import http.server
import json
import os
import socketserver
import stat
import subprocess
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from module_utils.daemon.protocol.public_events import KINDS, PublicEvent

HOOKS = Path(__file__).resolve().parents[3] / "examples" / "notify.d"


def make_event(code: str = "peer-silent", why: str = "", **facts: str) -> PublicEvent:
    facts = facts or {"group": "10.0.0.9", "peer": "n1"}
    return PublicEvent(
        7, 1_700_000_000_000, "n2", "notice", code, KINDS[code], why or "taken because n1 fell silent", facts
    )


def run_hook(
    name: str, event: PublicEvent, *arguments: str, path: str = os.environ["PATH"]
) -> subprocess.CompletedProcess[str]:
    hook = HOOKS / name
    command = [str(hook)] if hook.read_text().startswith("#!/bin/sh") else [sys.executable, "-I", str(hook)]
    event_json = json.dumps({**event.as_dict(), "replaced": 0, "missed": 0})
    environment = {"PATH": path, **event.build_environment()}
    return subprocess.run(
        [*command, *arguments],
        input=event_json,
        env=environment,
        capture_output=True,
        text=True,
        check=False,
        timeout=60,
    )


@contextmanager
def run_server(server: socketserver.BaseServer) -> Iterator[int]:
    thread = threading.Thread(target=server.serve_forever, args=(0.01,))
    thread.start()
    with server:
        yield server.server_address[1]  # type: ignore[misc]
        server.shutdown()
        thread.join()


def write_secret(path: Path, text: str, mode: int = 0o600) -> Path:
    path.write_text(text + "\n")
    path.chmod(mode)
    return path


def test_hooks_can_be_copied_as_they_are() -> None:
    hooks = sorted(HOOKS.iterdir())
    assert [hook.name for hook in hooks] == ["10-script", "20-mail", "30-webhook"]
    assert all(stat.S_IMODE(hook.stat().st_mode) & 0o111 for hook in hooks)
    assert all(hook.read_text().split("\n")[0] in ("#!/bin/sh", "#!/usr/bin/python3") for hook in hooks)


# --- script ------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("event", "priority"),
    [
        (make_event("group-started", group="web"), "daemon.notice"),
        (make_event("conflict-won", group="web", peer="n1"), "daemon.err"),
        (make_event("notify-test", uid="0"), "daemon.notice"),
        (make_event("link-up", peer="n1", link="eth0"), None),
    ],
)
def test_script(tmp_path: Path, event: PublicEvent, priority: str | None) -> None:
    logger = tmp_path / "logger"
    logger.write_text(f'#!/bin/sh\nprintf "%s|" "$@" >>{tmp_path}/said\n')
    logger.chmod(0o755)
    result = run_hook("10-script", event, path=f"{tmp_path}:/usr/bin:/bin")
    assert (result.returncode, result.stderr) == (0, "")
    log_text = (tmp_path / "said").read_text() if (tmp_path / "said").exists() else ""
    assert (f"--priority|{priority}|" in log_text) if priority else log_text == ""


# --- mail --------------------------------------------------------------------------------------------------


class Smtp(socketserver.StreamRequestHandler):
    """Takes one mail; every recipient but nobody@ is welcome."""

    mails: list[str]

    def handle(self) -> None:
        self.say("220 test")
        for raw in self.rfile:
            word = raw.decode().strip()
            if word.upper().startswith(("EHLO", "HELO", "MAIL", "RSET")):
                self.say("250 ok")
            elif word.upper().startswith("RCPT"):
                self.say("550 nobody here" if "nobody@" in word else "250 ok")
            elif word.upper() == "DATA":
                self.say("354 go on")
                lines = []
                for line in self.rfile:
                    if line == b".\r\n":
                        break
                    lines.append(line.decode())
                self.mails.append("".join(lines))
                self.say("250 taken")
            else:
                self.say("221 bye")
                return

    def say(self, text: str) -> None:
        self.wfile.write(text.encode() + b"\r\n")


def write_mail_conf(directory: Path, port: int, extra: str = "", to: str = "oncall@example.org") -> str:
    path = directory / "mail.conf"
    server_settings = f"host = 127.0.0.1\nport = {port}   ; a comment\nsecurity = none\n"
    path.write_text(f"[mail]\nfrom = hb@example.org\nto = {to}\n{server_settings}{extra}")
    return str(path)


@pytest.fixture
def mails() -> Iterator[tuple[int, list[str]]]:
    class Handler(Smtp):
        mails: list[str] = []  # noqa: RUF012 - one list per test

    with run_server(socketserver.TCPServer(("127.0.0.1", 0), Handler)) as port:
        yield port, Handler.mails


def test_mail_contains_the_event_and_its_reason(tmp_path: Path, mails: tuple[int, list[str]]) -> None:
    port, inbox = mails
    result = run_hook("20-mail", make_event(), write_mail_conf(tmp_path, port))
    assert (result.returncode, result.stdout, result.stderr) == (0, "", "")
    message: Any = email.message_from_string(inbox[0], policy=email.policy.default)
    assert message["Subject"] == "[heartbeat] n2: taken because n1 fell silent"
    assert message["To"] == "oncall@example.org"
    assert message["Auto-Submitted"] == "auto-generated"
    assert "group: 10.0.0.9\npeer: n1\nevent: peer-silent" in message.get_content().replace("\r\n", "\n")


def test_mail_headers_cannot_be_injected(tmp_path: Path, mails: tuple[int, list[str]]) -> None:
    port, inbox = mails
    event = make_event("group-start-failed", "would not start: x\r\nBcc: all@example.org", group="web", detail="x\ny")
    assert run_hook("20-mail", event, write_mail_conf(tmp_path, port)).returncode == 0
    message: Any = email.message_from_string(inbox[0], policy=email.policy.default)
    assert message["Bcc"] is None
    assert message["Subject"] == "[heartbeat] n2: would not start: x Bcc: all@example.org"


def test_mail_only_for_the_wanted_kinds(tmp_path: Path, mails: tuple[int, list[str]]) -> None:
    port, inbox = mails
    assert (
        run_hook("20-mail", make_event("link-up", peer="n1", link="eth0"), write_mail_conf(tmp_path, port)).returncode
        == 0
    )
    assert inbox == []
    conf = write_mail_conf(tmp_path, port, "kinds = link,taken\n")
    assert run_hook("20-mail", make_event("link-up", peer="n1", link="eth0"), conf).returncode == 0
    assert len(inbox) == 1


def test_mail_that_is_refused_says_why(tmp_path: Path, mails: tuple[int, list[str]]) -> None:
    port, _taken = mails
    result = run_hook("20-mail", make_event(), write_mail_conf(tmp_path, port, to="nobody@example.org"))
    assert result.returncode == 1
    assert "nobody here" in result.stdout
    assert run_hook("20-mail", make_event(), str(tmp_path / "missing.conf")).stdout.startswith(
        "no mail: FileNotFoundError"
    )


def test_mail_refuses_a_password_that_others_can_read(tmp_path: Path, mails: tuple[int, list[str]]) -> None:
    port, inbox = mails
    password = write_secret(tmp_path / "password", "hunter2", 0o644)
    result = run_hook(
        "20-mail", make_event(), write_mail_conf(tmp_path, port, f"user = hb\npassword_file = {password}\n")
    )
    assert (result.returncode, inbox) == (1, [])
    assert "can be read by others" in result.stdout
    assert "hunter2" not in result.stdout + result.stderr


# --- webhook -----------------------------------------------------------------------------------------------


class Receiver(http.server.BaseHTTPRequestHandler):
    """Answers with the next of ``codes`` and keeps what it got."""

    codes: list[int]
    requests: list[tuple[str, dict[str, str], Any]]

    def do_POST(self) -> None:
        content = self.rfile.read(int(self.headers["Content-Length"]))
        self.requests.append((self.path, dict(self.headers), json.loads(content)))
        code = self.codes.pop(0) if self.codes else 200
        self.send_response(code)
        if code == 302:
            self.send_header("Location", "/elsewhere")
        self.send_header("Content-Length", "0")
        self.end_headers()

    do_GET = do_POST

    def log_message(self, *_arguments: object) -> None:
        pass


@pytest.fixture
def receiver() -> Iterator[tuple[int, type[Receiver]]]:
    class Handler(Receiver):
        codes: list[int] = []  # noqa: RUF012 - one list per test
        requests: list[tuple[str, dict[str, str], Any]] = []  # noqa: RUF012

    with run_server(http.server.HTTPServer(("127.0.0.1", 0), Handler)) as port:
        yield port, Handler


def write_webhook_conf(directory: Path, port: int, extra: str = "") -> str:
    address = write_secret(directory / "url", f"http://127.0.0.1:{port}/services/SECRET")
    path = directory / "webhook.conf"
    path.write_text(f"[webhook]\nurl_file = {address}   ; a comment\n{extra}")
    return str(path)


def test_webhook_posts_the_event_with_its_token(tmp_path: Path, receiver: tuple[int, type[Receiver]]) -> None:
    port, handler = receiver
    token = write_secret(tmp_path / "token", "t0ken")
    result = run_hook("30-webhook", make_event(), write_webhook_conf(tmp_path, port, f"token_file = {token}\n"))
    assert (result.returncode, result.stdout, result.stderr) == (0, "", "")
    ((path, headers, content),) = handler.requests
    assert path == "/services/SECRET"
    assert headers["Authorization"] == "Bearer t0ken"
    assert (content["event"], content["group"], content["schema_version"]) == ("peer-silent", "10.0.0.9", 1)


def test_webhook_as_text_for_chat_systems(tmp_path: Path, receiver: tuple[int, type[Receiver]]) -> None:
    port, handler = receiver
    assert run_hook("30-webhook", make_event(), write_webhook_conf(tmp_path, port, "format = text\n")).returncode == 0
    assert handler.requests[0][2] == {"text": "n2: taken because n1 fell silent [peer-silent]"}


def test_webhook_retries_after_a_server_error(tmp_path: Path, receiver: tuple[int, type[Receiver]]) -> None:
    port, handler = receiver
    handler.codes[:] = [503]
    assert run_hook("30-webhook", make_event(), write_webhook_conf(tmp_path, port)).returncode == 0
    assert len(handler.requests) == 2


@pytest.mark.parametrize("code", [302, 403])
def test_webhook_does_not_retry_a_refusal_or_print_the_url(
    tmp_path: Path, receiver: tuple[int, type[Receiver]], code: int
) -> None:
    port, handler = receiver
    handler.codes[:] = [code]
    result = run_hook("30-webhook", make_event(), write_webhook_conf(tmp_path, port))
    assert result.returncode == 1
    assert len(handler.requests) == 1
    assert str(code) in result.stdout
    assert "SECRET" not in result.stdout + result.stderr


def test_webhook_refuses_an_address_that_others_can_read(tmp_path: Path, receiver: tuple[int, type[Receiver]]) -> None:
    port, handler = receiver
    conf = write_webhook_conf(tmp_path, port)
    (tmp_path / "url").chmod(0o640)
    result = run_hook("30-webhook", make_event(), conf)
    assert (result.returncode, handler.requests) == (1, [])
    assert "can be read by others" in result.stdout


def test_webhook_with_a_broken_address_does_not_print_it(tmp_path: Path) -> None:
    conf = write_webhook_conf(tmp_path, 1)
    write_secret(tmp_path / "url", "http://127.0.0.1:9/with SECRET")
    result = run_hook("30-webhook", make_event(), conf)
    assert result.returncode == 1
    assert result.stdout.startswith("not posted: ")
    assert "SECRET" not in result.stdout + result.stderr


def test_webhook_only_for_the_wanted_kinds(tmp_path: Path, receiver: tuple[int, type[Receiver]]) -> None:
    port, handler = receiver
    event = make_event("link-up", peer="n1", link="eth0")
    assert run_hook("30-webhook", event, write_webhook_conf(tmp_path, port)).returncode == 0
    assert handler.requests == []
