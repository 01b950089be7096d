# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Elasticsearch's HTTP interface. The only file that opens connections."""

from __future__ import annotations

import base64
import contextlib
import http.client
import json
import os
import ssl
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Optional
from urllib.parse import quote, urlencode

from ....host.accounts import ROOT, Account
from ....host.copies import pin_file
from ....host.limits import limit_time
from ....host.peers import check_local_peer
from ....host.process import HostError

#: ssl.VERIFY_X509_PARTIAL_CHAIN of Python 3.10. The CA file may have only an intermediate CA, as for the server.
_PARTIAL_CHAIN = 0x80000
#: for one answer, so that a server cannot answer for ever
MAX_ANSWER_BYTES = 256 << 20
MAX_ANSWER_SECONDS = 60


class Unreachable(OSError):
    """The node did not answer."""


class Untrusted(Unreachable):
    """The certificate of the node cannot be verified."""


class ApiError(RuntimeError):
    """The node answered with an error. ``status`` is that of HTTP, ``kind`` is Elasticsearch's type of the error."""

    def __init__(self, where: str, status: int, answer: object) -> None:
        error = answer.get("error") if isinstance(answer, dict) else None
        self.status = status
        self.kind = str(error.get("type", "")) if isinstance(error, dict) else ""
        reason = str(error.get("reason", "")) if isinstance(error, dict) else str(error or answer)[:300]
        super().__init__(f"{where}: {status} {self.kind} {reason}{_describe_cause(error)}".rstrip())


def _describe_cause(error: object) -> str:
    """Return the innermost cause of an error, such as a file that cannot be written. Empty without one."""
    cause = ""
    while isinstance(error, dict) and isinstance(error := error.get("caused_by"), dict):
        cause = f" ({error.get('type')}: {str(error.get('reason'))[:300]})"
    return cause


def format_path(*parts: str) -> str:
    """Return the path of a request. The name of an index may have characters such as % and +."""
    return "".join(f"/{quote(part, safe='')}" for part in parts)


@dataclass(frozen=True)
class Credentials:
    """How to connect and log in. No message contains the password."""

    is_tls: bool = False
    ca_file: str = ""
    user: str = ""
    password: str = ""
    #: Who runs the node. It has named the CA file, and no other user's port gets a request with a login.
    account: Account = ROOT


class Client:
    """The client of one node. Each call has its own connection, because nodes restart between calls."""

    def __init__(self, host: str, port: int, credentials: Credentials) -> None:
        self.host = host
        self.port = port
        self.credentials = credentials
        #: why the certificate is not verified; empty when it is
        self.certificate_error = ""

    def _connect(self, timeout_s: float) -> http.client.HTTPConnection:
        """Return a connection that opens with its first request. Raises Untrusted, OSError."""
        ca_file = self.credentials.ca_file
        if not self.credentials.is_tls:
            return http.client.HTTPConnection(self.host, self.port, timeout=timeout_s)
        # Not the default context: from Python 3.13 on it refuses the CAs of older versions of elasticsearch-certutil.
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.verify_flags |= _PARTIAL_CHAIN
        if self.certificate_error:
            context.check_hostname = False
            context.verify_mode = ssl.CERT_NONE
        elif not ca_file:
            context.load_default_certs()
        elif os.path.isfile(ca_file):
            with pin_file(ca_file, self.credentials.account) as pinned:
                context.load_verify_locations(pinned)
        else:
            raise Untrusted(f"the CA file {ca_file} does not exist")
        return http.client.HTTPSConnection(self.host, self.port, timeout=timeout_s, context=context)

    def get(self, path: str) -> Any:
        """Return the answer to a GET; empty for 404."""
        try:
            return self.call("GET", path) or {}
        except ApiError as error:
            if error.status == 404:
                return {}
            raise

    def call(
        self,
        method: str,
        path: str,
        body: object = None,
        query: Optional[Mapping[str, str]] = None,
        extra_timeout_s: float = 0,
    ) -> Any:
        """Return the parsed JSON of the response, or its text if it is not JSON. Raises Unreachable, ApiError."""
        where = f"{method} {path} at {self.host}:{self.port}"
        credentials = self.credentials
        headers = {} if body is None else {"Content-Type": "application/json"}
        if credentials.password:
            login = base64.b64encode(f"{credentials.user}:{credentials.password}".encode())
            headers["Authorization"] = f"Basic {login.decode()}"
        try:
            limit = limit_time(MAX_ANSWER_SECONDS + extra_timeout_s, "its answer does not end")
            with limit, contextlib.closing(self._connect(10 + extra_timeout_s)) as connection:
                connection.connect()
                if credentials.password:
                    # For each call: the node may have stopped since the last one.
                    check_local_peer(connection.sock, [os.getuid(), credentials.account.uid])
                target = path + (f"?{urlencode(query)}" if query else "")
                connection.request(method, target, None if body is None else json.dumps(body), headers)
                response = connection.getresponse()
                status = response.status
                text = _read_answer(response)
        except Untrusted:
            raise
        except ssl.SSLCertVerificationError as error:
            raise Untrusted(error.verify_message) from None
        except (OSError, HostError, http.client.HTTPException) as error:
            raise Unreachable(f"{where}: {str(error) or type(error).__name__}") from None
        try:
            data = json.loads(text) if text else None
        except (ValueError, RecursionError):
            data = text
        if status >= 400:
            raise ApiError(where, status, data)
        return data


def _read_answer(response: http.client.HTTPResponse) -> str:
    content = bytearray()
    while block := response.read(1 << 16):
        content += block
        if len(content) > MAX_ANSWER_BYTES:
            raise OSError("its answer is too long")
    if response.length:
        raise OSError("its answer is not complete")
    return content.decode("utf-8", "replace")
