# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks TCP services as a client would. Of all protocols, it knows only HTTP, and the login of MySQL."""

from __future__ import annotations

import errno
import ipaddress
import re
import selectors
import socket
import ssl
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import TypedDict
from urllib.parse import urlsplit

from . import mysql
from .process import ENV, Run

TIMEOUT_S = 3.0
#: begins the error of an answer with a status of 500 or more
SERVER_ERROR = "HTTP status"
_NO_ANSWER = "no answer within"
#: A page may take longer than a reaction.
_PAGE_TIMEOUT_FACTOR = 4
_PARALLEL_CONNECTIONS = 32
#: how long an unknown service gets to speak first
_GREETING_S = 0.5
#: the ``url`` of an endpoint of MariaDB or MySQL
MYSQL = "mysql:///"
#: Where a check connects if it names no address. A host name would lead to the VIP, and so to another node.
LOOPBACK = "127.0.0.1"


class _Page(TypedDict, total=False):
    #: What to ask for, such as ``https://www.example.com/health``. The host is only named in the request, and may be
    #: empty. Without a URL, nothing is sent.
    url: str


class Endpoint(_Page):
    """Where a client connects."""

    address: str
    port: int


class Answer(Endpoint):
    """What a client gets there."""

    #: why it is not served, or ''
    error: str
    #: whether this node has the address itself
    is_local: bool


def ask_services(endpoints: Sequence[Endpoint], timeout_s: float = TIMEOUT_S) -> list[Answer]:
    """Return the answer of each endpoint. Each has ``timeout_s`` seconds to accept, and as many to react."""
    with ThreadPoolExecutor(_PARALLEL_CONNECTIONS) as pool:
        return list(pool.map(lambda endpoint: _ask_endpoint(endpoint, timeout_s), endpoints))


def ask_as_new_client(run: Run, answers: Sequence[Answer], timeout_s: float = TIMEOUT_S) -> list[Answer]:
    """Ask other machines again, without what this node remembers of them. Return the answers, with the new errors.

    A node that has the MAC address in its cache is served even if the holder does not answer ARP. A new client is not.
    """
    if any(answer["error"] for answer in answers):
        return list(answers)
    remote = [answer for answer in answers if not answer["is_local"]]
    for address in dict.fromkeys(answer["address"] for answer in remote):
        # This leaves the permanent entries. A node without the program is only asked again.
        run([*ENV, "ip", "neighbour", "flush", "to", address])
    again = iter(ask_services(remote, timeout_s))
    return [answer if answer["is_local"] else next(again) for answer in answers]


def may_be_starting(answer: Answer) -> bool:
    """Return whether a service that is still starting could give this answer, at an address that works."""
    if answer["error"].startswith(SERVER_ERROR):
        return answer["error"].startswith(f"{SERVER_ERROR} 503")
    return not answer["error"].startswith((_NO_ANSWER, "no route to host", "network is unreachable"))


def check_ports(endpoints: Sequence[Endpoint], timeout_s: float = TIMEOUT_S) -> list[str]:
    """Return for each endpoint why it accepts no connection within ``timeout_s`` seconds, or ''. Nothing is sent."""

    def connect(endpoint: Endpoint) -> str:
        try:
            socket.create_connection((endpoint["address"], endpoint["port"]), timeout_s).close()
        except OSError as error:
            return (error.strerror or str(error)).lower()
        return ""

    with ThreadPoolExecutor(_PARALLEL_CONNECTIONS) as pool:
        return list(pool.map(connect, endpoints))


def _ask_endpoint(endpoint: Endpoint, timeout_s: float) -> Answer:
    error = _ask_service(endpoint, timeout_s)
    if not error and endpoint.get("url", MYSQL) != MYSQL:
        error = _ask_page(endpoint, timeout_s * _PAGE_TIMEOUT_FACTOR)
    return {**endpoint, "error": error, "is_local": _is_local(endpoint)}


def _ask_page(endpoint: Endpoint, timeout_s: float) -> str:
    """Request the page. Return an error for a timeout or a status of 500 or more, otherwise ''.

    An answer that is not HTTP is accepted: the server may want a client certificate, or another protocol.
    """
    path = get_path(endpoint["url"])
    try:
        status = request_status(endpoint, timeout_s)
    except socket.timeout:
        return f"no answer to GET {path} within {timeout_s:g} s"
    except OSError:
        return ""
    return f"{SERVER_ERROR} {status} for GET {path}" if 500 <= status < 600 else ""


def get_path(url: str) -> str:
    """Return what a request for this URL names: its path and its query."""
    parts = urlsplit(url)
    return (parts.path or "/") + (f"?{parts.query}" if parts.query else "")


def request_status(endpoint: Endpoint, timeout_s: float) -> int:
    """Request the page, and return its status; 0 if the answer is not HTTP. Raises OSError."""
    url = urlsplit(endpoint["url"])
    name = url.hostname or endpoint["address"]
    host = f"[{name}]" if ":" in name else name
    request = f"GET {get_path(endpoint['url'])} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n"
    connection = socket.create_connection((endpoint["address"], endpoint["port"]), timeout_s)
    if url.scheme == "https":
        # The question is whether it serves. The nodes need not trust its certificate.
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        connection = context.wrap_socket(connection, server_hostname=name)
    with connection, connection.makefile("rb") as response:
        connection.sendall(request.encode())
        status = re.match(rb"HTTP/\S+ (\d\d\d)", response.readline(200))
    return int(status[1]) if status else 0


def _ask_service(endpoint: Endpoint, timeout_s: float) -> str:
    """Connect to a port. Return why the program does not react, or ''.

    The kernel also accepts connections for a frozen process. Only a live one reacts to the end of the request.
    """
    try:
        connection = socket.create_connection((endpoint["address"], endpoint["port"]), timeout_s)
    except socket.timeout:
        return f"{_NO_ANSWER} {timeout_s:g} s"
    except OSError as error:
        return (error.strerror or str(error)).lower()
    with connection:
        try:
            if endpoint.get("url") == MYSQL or ("url" not in endpoint and _is_greeted_by_mysql(connection)):
                return complete_login(connection, mysql.Login())
            connection.shutdown(socket.SHUT_WR)
            connection.recv(4096)
        except socket.timeout:
            return f"the port is open, but the program does not react within {timeout_s:g} s"
        except OSError as error:
            return "" if error.errno in (errno.ECONNRESET, errno.ENOTCONN) else str(error)
    return ""


def complete_login(connection: socket.socket, login: mysql.Login) -> str:
    """Return why MariaDB or MySQL does not serve, or ''. Raises OSError."""
    try:
        while login.error is None:
            if reply := login.receive(connection.recv(4096)):
                connection.sendall(reply)
    except socket.timeout:
        connection.sendall(login.give_up())
        raise
    return login.error


def _is_greeted_by_mysql(connection: socket.socket) -> bool:
    """A proxy for MySQL can have any port. Nothing is taken from the connection. Raises OSError."""
    with selectors.DefaultSelector() as selector:
        selector.register(connection, selectors.EVENT_READ)
        return bool(selector.select(_GREETING_S)) and mysql.is_greeting(connection.recv(5, socket.MSG_PEEK))


def is_mysql_at(address: str, port: int) -> bool:
    """Return whether MariaDB or MySQL greets there. If so, it gets a whole login."""
    try:
        with socket.create_connection((address, port), _GREETING_S) as connection:
            if is_greeted := _is_greeted_by_mysql(connection):
                complete_login(connection, mysql.Login())
            return is_greeted
    except OSError:
        return False


def _is_local(endpoint: Endpoint) -> bool:
    """Return whether this node has the address: the kernel then chooses it as the source. Nothing is sent."""
    address = endpoint["address"]
    try:
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as probe:
            probe.connect((address, endpoint["port"]))
            return bool(probe.getsockname()[0] == address)
    except OSError:
        return False


def find_address(url: str) -> str:
    """Return the IP address in a URL, or '' if it has a name."""
    try:
        return str(ipaddress.ip_address(urlsplit(url).hostname or ""))
    except ValueError:
        return ""


def build_tcp_command(address: str, port: int) -> list[str]:
    """Return a command that connects once."""
    return ["/bin/bash", "-c", f":</dev/tcp/{address}/{port}"]
