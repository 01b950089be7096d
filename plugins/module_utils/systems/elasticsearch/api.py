# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Elasticsearch's HTTP interface. The only file that opens connections."""

from __future__ import annotations

import http.client
import json
import os
import ssl
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Optional
from urllib.error import HTTPError, URLError
from urllib.parse import urlencode

from ansible.module_utils.urls import open_url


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
        super().__init__(f"{where}: {status} {self.kind} {reason}".rstrip())


@dataclass(frozen=True)
class Credentials:
    """How to connect and log in. No message contains the password."""

    is_tls: bool = False
    ca_file: str = ""
    user: str = ""
    password: str = ""


def _open_url(url: str, *, validate_certs: bool, **options: object) -> Any:
    """Call Ansible's open_url, and return the response.

    open_url parses all CAs of the machine for each request, even for HTTP. Hide them if none is needed.
    """
    before = os.environ.get("SSL_CERT_FILE")
    if not validate_certs:
        os.environ["SSL_CERT_FILE"] = os.devnull
    try:
        return open_url(url, validate_certs=validate_certs, **options)
    finally:
        if before is None:
            os.environ.pop("SSL_CERT_FILE", None)
        else:
            os.environ["SSL_CERT_FILE"] = before


class Client:
    """The client of one node. Each call has its own connection, because nodes restart between calls."""

    def __init__(self, host: str, port: int, credentials: Credentials) -> None:
        self.host = host
        self.port = port
        self.credentials = credentials
        #: why the certificate is not verified; empty when it is
        self.certificate_error = ""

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
        where, credentials = f"{method} {path} at {self.host}:{self.port}", self.credentials
        host = f"[{self.host}]" if ":" in self.host else self.host
        url = f"{'https' if credentials.is_tls else 'http'}://{host}:{self.port}{path}"
        is_verified = credentials.is_tls and not self.certificate_error
        if is_verified and credentials.ca_file and not os.path.isfile(credentials.ca_file):
            raise Untrusted(f"the CA file {credentials.ca_file} does not exist")
        try:
            try:
                response = _open_url(
                    url + (f"?{urlencode(query)}" if query else ""),
                    method=method,
                    data=None if body is None else json.dumps(body),
                    headers={} if body is None else {"Content-Type": "application/json"},
                    timeout=10 + extra_timeout_s,
                    url_username=credentials.user if credentials.password else None,
                    url_password=credentials.password or None,
                    force_basic_auth=True,
                    validate_certs=is_verified,
                    ca_path=credentials.ca_file if is_verified and credentials.ca_file else None,
                    use_proxy=False,
                    use_netrc=False,
                    follow_redirects="none",
                )
            except HTTPError as error:
                response = error
            with response:
                status, text = response.status, response.read().decode("utf-8", "replace")
        except (OSError, http.client.HTTPException) as error:
            reason = error.reason if isinstance(error, URLError) else error
            if isinstance(reason, ssl.SSLCertVerificationError):
                raise Untrusted(reason.verify_message) from None
            raise Unreachable(f"{where}: {str(reason) or type(reason).__name__}") from None
        try:
            data = json.loads(text) if text else None
        except ValueError:
            data = text
        if status >= 400:
            raise ApiError(where, status, data)
        return data
