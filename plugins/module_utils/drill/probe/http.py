# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The probe for HTTP and HTTPS. It checks status and body of a GET, and finds out which node has answered."""

from __future__ import annotations

import re
import selectors
import socket
import ssl
from collections.abc import Callable
from typing import Optional
from urllib.parse import urlsplit

from ..model import Detail, Outcome
from .http_wire import ConnectionEnded, HttpError, Response, ResponseReader, build_get_request
from .prober import AttemptResult, Endpoint, Prober, classify_errno, resolve_target
from .spec import ProbeOptions
from .tcp import Connection, open_connection

READ_BYTES = 65536


def create_tls_context(options: ProbeOptions, checks_name: bool = True) -> Optional[ssl.SSLContext]:
    """Return the client side of TLS, or None without ``tls``. Raises OSError if a file cannot be read."""
    if not options.get("tls"):
        return None
    context = ssl.create_default_context(cafile=options.get("ca_file"))
    is_verified = options.get("verify_tls", True)
    context.check_hostname = is_verified and checks_name
    # Python 3.13 would refuse the certificates of many private CAs.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    if not is_verified:
        context.verify_mode = ssl.CERT_NONE
    if "cert_file" in options:
        context.load_cert_chain(options["cert_file"], options.get("key_file"))
    return context


class HttpCheck:
    """Builds requests, checks responses, and keeps the cookies. No I/O."""

    def __init__(self, options: ProbeOptions, target: str, port: Optional[int]) -> None:
        tls = bool(options.get("tls"))
        self.port = port or (443 if tls else 80)
        url_host = f"[{target}]" if ":" in target else target
        self.host = options.get("host") or (
            url_host if self.port == (443 if tls else 80) else f"{url_host}:{self.port}"
        )
        self.server_name = urlsplit(f"//{self.host}").hostname or target
        self.path = options.get("path") or "/"
        self.statuses = frozenset(int(item) for item in options.get("expect_status") or ())
        body = options.get("expect_body")
        identify = options.get("identify")
        self.body = re.compile(body) if body else None
        self.identify = re.compile(identify) if identify else None
        self.keep_session = bool(options.get("session"))
        self.cookies: dict[str, str] = {}
        for part in (options.get("cookie") or "").split(";"):
            name, equals, value = part.strip().partition("=")
            if equals:
                self.cookies[name] = value

    def build_request(self, keep_alive: bool = False) -> bytes:
        """Return the GET request, with the present cookies."""
        headers = {"User-Agent": "steadfast-drill", "Accept": "*/*"}
        if self.cookies:
            headers["Cookie"] = "; ".join(f"{name}={value}" for name, value in self.cookies.items())
        return build_get_request(self.host, self.path, headers, keep_alive)

    def check_response(self, response: Response) -> tuple[Outcome, Detail]:
        """Return whether the response is the expected one. The detail has the responder, and what is wrong."""
        detail: Detail = {}
        text = response.body.decode("utf-8", "replace")
        if self.identify is not None:
            head = "\n".join(f"{name}: {value}" for name, value in response.headers)
            match = self.identify.search(f"{head}\n\n{text}")
            if match:
                detail["who"] = (match.group(1) if match.groups() else match.group(0))[:64]
        if self.keep_session:
            self._store_cookies(response)
        is_expected = response.status in self.statuses if self.statuses else 200 <= response.status < 400
        if not is_expected:
            return Outcome.WRONG, {**detail, "status": response.status}
        if self.body is not None and not self.body.search(text):
            return Outcome.WRONG, {**detail, "status": response.status, "why": f"body lacks {self.body.pattern!r}"}
        return Outcome.OK, detail

    def _store_cookies(self, response: Response) -> None:
        for line in response.get_headers("set-cookie"):
            name, equals, value = line.split(";")[0].strip().partition("=")
            if equals:
                self.cookies[name] = value


class _Exchange:
    """One request and its answer on an established connection, driven by socket readiness."""

    def __init__(self, prober: HttpProber, seq: int, connection: Connection) -> None:
        self.prober = prober
        self.seq = seq
        self.connection = connection
        self.unsent = prober.check.build_request()
        self.reader = ResponseReader()
        self.handshake: Optional[Callable[[], None]] = None

    def start(self) -> None:
        """Start the TLS handshake if needed, and then the request."""
        context = self.prober.context
        if context is not None:
            # The TLS socket takes the descriptor over; the plain one must no longer be watched.
            self.connection.runner.unwatch(self.connection.sock)
            try:
                wrapped = context.wrap_socket(
                    self.connection.sock, server_hostname=self.prober.check.server_name, do_handshake_on_connect=False
                )
            except OSError as error:
                self.prober.end_attempt(self.seq, classify_errno(error.errno))
                return
            self.connection.sock = wrapped
            self.handshake = wrapped.do_handshake
        self.on_ready(0)

    def on_ready(self, _mask: int) -> None:
        """Continue the exchange until the socket would block. End the attempt on an error."""
        try:
            self._send_and_receive(self.connection.sock)
        except (ssl.SSLWantReadError, BlockingIOError):
            self._wait_for_socket(selectors.EVENT_READ)
        except ssl.SSLWantWriteError:
            self._wait_for_socket(selectors.EVENT_WRITE)
        except (ConnectionEnded, ssl.SSLEOFError) as error:
            self.prober.end_attempt(self.seq, Outcome.RESET, {"why": str(error)[:120]})
        except (HttpError, ssl.SSLError) as error:
            self.prober.end_attempt(self.seq, Outcome.WRONG, {"why": str(error)[:120]})
        except OSError as error:
            self.prober.end_attempt(self.seq, classify_errno(error.errno))

    def _send_and_receive(self, sock: socket.socket) -> None:
        if self.handshake is not None:
            self.handshake()
            self.handshake = None
        while self.unsent:
            try:
                self.unsent = self.unsent[sock.send(self.unsent) :]
            except BlockingIOError:
                self._wait_for_socket(selectors.EVENT_WRITE)
                return
        while True:
            chunk = sock.recv(READ_BYTES)
            response = self.reader.feed(chunk) if chunk else self.reader.finish()
            if response is not None:
                self.prober.end_attempt(self.seq, *self.prober.check.check_response(response))
                return

    def _wait_for_socket(self, events: int) -> None:
        self.connection.runner.watch(self.connection.sock, events, self.on_ready)


class HttpProber(Prober):
    """Each attempt is a GET on a connection of its own; many may be under way at once.

    Options: ``path``, ``host``, ``tls``, ``verify_tls``, ``ca_file``, ``expect_status`` (list,
    default 200-399), ``expect_body`` (regular expression), ``cookie`` ("name=value; …"),
    ``session`` (send back the cookies the server sets), ``identify`` (regular expression over
    "name: value" header lines, an empty line and the body; its first group names who answered).
    """

    def open(self) -> None:
        """Resolve the target, validate the request, and create the TLS context."""
        self.check = HttpCheck(self.spec.options, self.spec.target, self.spec.port)
        self.check.build_request()
        self.context = create_tls_context(self.spec.options)
        family, address = resolve_target(self.spec, socket.SOCK_STREAM)
        self.endpoint = Endpoint(family, (address[0], self.check.port, *address[2:]))
        self.connections: dict[int, Connection] = {}

    def send(self, seq: int) -> None:
        """Start an attempt."""

        def on_failure(outcome: Outcome, reason: str) -> None:
            self.end_attempt(seq, outcome, {"why": reason} if outcome is Outcome.LOCAL else None)

        def on_connect(connection: Connection) -> None:
            _Exchange(self, seq, connection).start()

        connection = open_connection(self.spec, self.endpoint, self.runner, on_connect, on_failure)
        if connection is not None:
            self.connections[seq] = connection

    def end_attempt(self, seq: int, outcome: Outcome, detail: Optional[Detail] = None) -> None:
        """Close the connection of an attempt, and report its outcome."""
        self.abandon(seq)
        self.runner.report_outcome(seq, outcome, detail or None)

    def abandon(self, seq: int) -> Optional[AttemptResult]:
        """Close the connection of an attempt."""
        connection = self.connections.pop(seq, None)
        if connection is not None:
            connection.close()
        return None

    def close(self) -> None:
        """Close all connections."""
        for seq in list(self.connections):
            self.abandon(seq)
