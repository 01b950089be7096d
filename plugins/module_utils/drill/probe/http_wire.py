# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""HTTP/1.1 as far as a probe needs it: bytes in, a response out. No socket, no clock (RFC 9112)."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Optional

HEAD_LIMIT = 64 * 1024
BODY_LIMIT = 1024 * 1024


class HttpError(ValueError):
    """The data is not valid HTTP, or is too long."""


class ConnectionEnded(HttpError):
    """The server closed the connection before the response was complete. This counts as a reset."""


@dataclass(frozen=True)
class Response:
    """A whole response; header names are lower case, repeated headers keep all values."""

    status: int
    headers: tuple[tuple[str, str], ...]
    body: bytes

    def get_headers(self, name: str) -> list[str]:
        """Return all values of a header."""
        return [value for key, value in self.headers if key == name]


def build_get_request(host: str, path: str, headers: Mapping[str, str], keep_alive: bool = False) -> bytes:
    """Return a GET request. Raises HttpError for a header that contains a line break."""
    lines = [f"GET {path} HTTP/1.1", f"Host: {host}", f"Connection: {'keep-alive' if keep_alive else 'close'}"]
    lines += [f"{name}: {value}" for name, value in headers.items()]
    if any("\r" in line or "\n" in line for line in lines):
        raise HttpError("line break in the request's path, host or headers")
    return ("\r\n".join(lines) + "\r\n\r\n").encode("utf-8")


class ResponseReader:
    """Parses one HTTP response incrementally."""

    def __init__(self) -> None:
        self._data = bytearray()
        self._status = 0
        self._headers: tuple[tuple[str, str], ...] = ()
        self._body_at: Optional[int] = None

    def feed(self, chunk: bytes) -> Optional[Response]:
        """Add bytes. Return the response if it is complete now. Raises HttpError."""
        self._data.extend(chunk)
        if self._body_at is None:
            self._body_at = self._read_head()
            if self._body_at is None:
                return None
        body = self._read_body(self._body_at, at_end=False)
        return None if body is None else Response(self._status, self._headers, body)

    def finish(self) -> Response:
        """Return the response after the connection has closed. Raises ConnectionEnded if it is incomplete, or
        HttpError.
        """
        if self._body_at is None:
            raise ConnectionEnded(
                "connection closed in the middle of the HTTP headers"
                if self._data
                else "connection closed without an answer"
            )
        body = self._read_body(self._body_at, at_end=True)
        if body is None:
            raise ConnectionEnded("connection closed in the middle of the body")
        return Response(self._status, self._headers, body)

    def _read_head(self) -> Optional[int]:
        """Parse status line and headers. Return the offset of the body, or None if more bytes are needed."""
        while True:
            end = self._data.find(b"\r\n\r\n")
            if end < 0:
                if len(self._data) > HEAD_LIMIT:
                    raise HttpError("HTTP headers longer than 64 KiB")
                return None
            lines = self._data[:end].decode("latin-1").split("\r\n")
            words = lines[0].split(" ", 2)
            if len(words) < 2 or not words[0].startswith("HTTP/1.") or not words[1].isdigit():
                raise HttpError(f"not an HTTP status line: {lines[0][:60]!r}")
            self._status = int(words[1])
            pairs = (line.partition(":") for line in lines[1:])
            self._headers = tuple((name.strip().lower(), value.strip()) for name, _colon, value in pairs)
            if self._status >= 200:
                return end + 4
            # 1xx: an interim answer; the real one follows.
            del self._data[: end + 4]

    def _get_header(self, name: str) -> str:
        return next((value for key, value in self._headers if key == name), "")

    def _read_body(self, body_at: int, at_end: bool) -> Optional[bytes]:
        rest = bytes(self._data[body_at:])
        if len(rest) > BODY_LIMIT:
            raise HttpError("HTTP body longer than 1 MiB")
        if self._status in (204, 304):
            return b""
        if "chunked" in self._get_header("transfer-encoding").lower():
            return _decode_chunks(rest)
        length = self._get_header("content-length")
        if length:
            if not length.isdigit():
                raise HttpError(f"bad Content-Length {length[:20]!r}")
            return rest[: int(length)] if len(rest) >= int(length) else None
        return rest if at_end else None


def _decode_chunks(data: bytes) -> Optional[bytes]:
    """Return the decoded body of a chunked response, or None if it is incomplete."""
    body = bytearray()
    offset = 0
    while True:
        end = data.find(b"\r\n", offset)
        if end < 0:
            return None
        try:
            size = int(data[offset:end].split(b";")[0], 16)
        except ValueError:
            raise HttpError(f"bad chunk size {data[offset:end][:20]!r}") from None
        if size == 0:
            # Trailers end with an empty line.
            if data.startswith(b"\r\n", end + 2):
                return bytes(body)
            last = data.find(b"\r\n\r\n", end)
            return bytes(body) if last >= 0 else None
        if len(data) < end + 2 + size + 2:
            return None
        body += data[end + 2 : end + 2 + size]
        offset = end + 2 + size + 2
