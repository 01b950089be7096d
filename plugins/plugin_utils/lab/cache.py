# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A caching HTTP proxy for apt and dnf. It is the only way out of a lab, and reaches only Debian's archive.

The mirrors of another image are not known. For such a lab the proxy is open: it reaches the web ports of any host, and
passes HTTPS through without caching it. That of a twin is never open: it reaches the package sources of its plan.

Package files and by-hash index files never change and are kept; everything else is fetched again when it is older
than `FRESH_SECONDS`, and served stale when the archive cannot be reached. Several processes may share one directory:
files appear by rename only.
"""

from __future__ import annotations

import contextlib
import email.utils
import functools
import http.client
import os
import re
import select
import shutil
import socket
import subprocess
import tempfile
import threading
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from ...module_utils.host.deletion import remove_tree
from .errors import LabError
from .identity import get_cache_directory

FRESH_SECONDS = 300.0
UPSTREAM_TIMEOUT = 30.0
CACHE_LIMIT = 6 * 2**30
HTTPS_PORT = 443
_HOST_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9.-]*")
_SAFE_PATH = re.compile(r"^/[A-Za-z0-9][A-Za-z0-9._+~:%@/-]*$")


@functools.lru_cache(maxsize=1)
def find_mirror() -> str:
    """Return the Debian mirror: an http URL that ends in the archive's directory.

    It is `STEADFAST_DEBIAN_MIRROR`, else the first archive called `debian` among this machine's own apt sources.
    Ubuntu has none, so there it is the default of mmdebstrap. Raises `LabError` if that is no http URL.
    """
    url = os.environ.get("STEADFAST_DEBIAN_MIRROR", "") or _read_host_mirror() or _read_default_mirror()
    if not url.startswith("http://"):
        raise LabError(
            f"no Debian mirror that the lab could cache ({url or 'none'} in this machine's apt sources); "
            "name one, by http: STEADFAST_DEBIAN_MIRROR=http://HOST/debian"
        )
    return url.rstrip("/")


def _read_host_mirror() -> str:
    try:
        lines = subprocess.run(
            ["apt-get", "indextargets", "--format", "$(SITE)"],  # noqa: S607 - it is in the PATH of root
            capture_output=True,
            text=True,
            check=True,
            timeout=60,
        ).stdout.splitlines()
    except (OSError, subprocess.SubprocessError):
        return ""
    sites = [site.strip().rstrip("/") for site in lines if site.strip().rstrip("/").endswith("/debian")]
    return next((site for site in sites if site.startswith("http://")), sites[0] if sites else "")


def _read_default_mirror() -> str:
    program = shutil.which("mmdebstrap")
    text = Path(program).read_text(encoding="utf-8") if program else ""
    return next(iter(re.findall(r"['\"](http://[\w.]+/debian)['\"]", text)), "")


def list_allowed_hosts() -> frozenset[str]:
    """Return the host names that nodes may fetch from."""
    return frozenset({urlsplit(find_mirror()).netloc})


def is_immutable(path: str) -> bool:
    """Return whether the file at `path` never changes once published (package pool, by-hash indexes)."""
    return path.endswith((".deb", ".udeb", ".rpm")) or "/by-hash/" in path


def make_cache_key(url: str, hosts: frozenset[str], *, is_open: bool = False) -> str | None:
    """Return the relative file name for a proxied URL, or None when the proxy must refuse it."""
    parts = urlsplit(url)
    is_allowed = parts.netloc in hosts or (is_open and _HOST_NAME.fullmatch(parts.netloc.removesuffix(":80")))
    if parts.scheme != "http" or not is_allowed or parts.query or parts.fragment:
        return None
    if not _SAFE_PATH.match(parts.path) or any(
        step == "" or step.startswith(".") for step in parts.path[1:].split("/")
    ):
        return None
    return parts.netloc.replace(":", "_") + parts.path


class PackageCache:
    """The directory of cached files, and the connection to the archive."""

    def __init__(
        self,
        directory: Path | None = None,
        hosts: frozenset[str] | None = None,
        *,
        tunnels: frozenset[str] = frozenset(),
        is_open: bool = False,
    ) -> None:
        self.is_open = is_open
        #: the hosts whose HTTPS is passed through
        self.tunnels = tunnels
        self.directory = directory or get_cache_directory() / "packages"
        self.hosts = frozenset() if is_open else hosts or list_allowed_hosts()
        self._locks: dict[str, threading.Lock] = {}
        self._guard = threading.Lock()

    def get_lock(self, key: str) -> threading.Lock:
        """Return the download lock of a file. It prevents two clients from fetching the same file."""
        with self._guard:
            return self._locks.setdefault(key, threading.Lock())

    def lookup(self, key: str, *, stale: bool = False) -> Path | None:
        """Return the cached file if it may be served (with `stale`: if it is there at all)."""
        path = self.directory / key
        try:
            age = time.time() - path.stat().st_ctime
        except OSError:
            return None
        return path if stale or is_immutable(key) or age < FRESH_SECONDS else None

    def open_upstream(self, url: str) -> tuple[http.client.HTTPConnection, http.client.HTTPResponse]:
        """Request a URL from the archive, through `http_proxy` if that is set."""
        parts = urlsplit(url)
        proxy = urlsplit(os.environ.get("http_proxy", ""))
        target = url if proxy.hostname else parts.path
        host = proxy.netloc.rpartition("@")[2] if proxy.hostname else parts.netloc
        connection = http.client.HTTPConnection(host, timeout=UPSTREAM_TIMEOUT)
        try:
            connection.request("GET", target, headers={"Host": parts.netloc, "User-Agent": "steadfast-lab"})
            return connection, connection.getresponse()
        except BaseException:
            connection.close()
            raise

    def open_tunnel(self, host: str) -> socket.socket:
        """Connect to the HTTPS port of a host, through `https_proxy` if that is set. Raises OSError."""
        proxy = urlsplit(os.environ.get("https_proxy", ""))
        if not proxy.hostname:
            return socket.create_connection((host, HTTPS_PORT), UPSTREAM_TIMEOUT)
        connection = http.client.HTTPConnection(proxy.hostname, proxy.port, timeout=UPSTREAM_TIMEOUT)
        connection.set_tunnel(host, HTTPS_PORT)
        connection.connect()
        tunnel: socket.socket = connection.sock
        return tunnel

    def trim(self) -> int:
        """Remove the files used longest ago until the cache is below its limit; return how many."""
        files = []
        for path in self.directory.rglob("*"):
            with contextlib.suppress(OSError):
                status = path.stat()
                if path.is_file():
                    files.append((max(status.st_atime, status.st_ctime), status.st_size, path))
        total = sum(size for _used, size, _path in files)
        removed = 0
        for _used, size, path in sorted(files):
            if total <= CACHE_LIMIT:
                break
            with contextlib.suppress(OSError):
                path.unlink()
                removed += 1
            total -= size
        return removed

    def clear(self) -> None:
        """Remove everything."""
        remove_tree(str(self.directory.resolve()))


def _read_chunks(response: http.client.HTTPResponse) -> Iterator[bytes]:
    """Yield the body in chunks. Stop without an error if the connection breaks."""
    while True:
        try:
            chunk = response.read(262144)
        except (OSError, http.client.HTTPException):
            return
        if not chunk:
            return
        yield chunk


def _relay(first: socket.socket, second: socket.socket) -> None:
    """Copy bytes both ways, until one side closes or both are silent for UPSTREAM_TIMEOUT."""
    while readable := select.select([first, second], [], [], UPSTREAM_TIMEOUT)[0]:
        for source in readable:
            if not (chunk := source.recv(262144)):
                return
            (second if source is first else first).sendall(chunk)


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    timeout = 60
    disable_nagle_algorithm = True
    server: CacheServer

    def log_message(self, format: str, *args: Any) -> None:
        """Log nothing: apt prints what it fetches."""

    def do_HEAD(self) -> None:
        self._handle_request(with_body=False)

    def do_GET(self) -> None:
        self._handle_request(with_body=True)

    def do_CONNECT(self) -> None:
        self.close_connection = True
        host, _colon, port = self.path.rpartition(":")
        if not (self.server.cache.is_open or host in self.server.cache.tunnels) or port != str(HTTPS_PORT):
            self._send_status(403, "this lab reaches package archives only")
            return
        try:
            upstream = self.server.cache.open_tunnel(host)
        except OSError as error:
            self._send_status(504, f"{host} cannot be reached: {error}")
            return
        with upstream:
            self.send_response(200)
            self.end_headers()
            _relay(self.connection, upstream)

    def _handle_request(self, *, with_body: bool) -> None:
        cache = self.server.cache
        key = make_cache_key(self.path, cache.hosts, is_open=cache.is_open)
        if key is None:
            self._send_status(403, "this lab reaches Debian's archive only, over http")
            return
        cached_file = cache.lookup(key)
        if cached_file is None:
            with cache.get_lock(key):
                cached_file = cache.lookup(key)
                if cached_file is None and self._fetch_upstream(key, with_body=with_body):
                    return
        if cached_file is None:
            cached_file = cache.lookup(key, stale=True)
        if cached_file is None:
            self._send_status(504, "the archive cannot be reached and the cache does not have this file")
            return
        self._send_file(cached_file, with_body=with_body)

    def _fetch_upstream(self, key: str, *, with_body: bool) -> bool:
        """Fetch from the archive, passing it on while it arrives; False when the archive gave no answer at all."""
        cache = self.server.cache
        try:
            connection, response = cache.open_upstream(self.path)
        except (OSError, http.client.HTTPException):
            return False
        with contextlib.closing(connection):
            if response.status != 200:
                if response.status >= 500:
                    return False
                location = response.getheader("Location")
                self._send_status(response.status, response.reason, {"Location": location} if location else {})
                return True
            length = response.getheader("Content-Length")
            if length is None:
                return False
            modified = response.getheader("Last-Modified")
            self.send_response(200)
            self.send_header("Content-Length", length)
            if modified:
                self.send_header("Last-Modified", modified)
            self.end_headers()
            self._store_and_forward(cache.directory / key, response, int(length), modified, with_body=with_body)
        return True

    def _store_and_forward(
        self, path: Path, response: http.client.HTTPResponse, length: int, modified: str | None, *, with_body: bool
    ) -> None:
        path.parent.mkdir(parents=True, exist_ok=True)
        descriptor, temporary = tempfile.mkstemp(prefix=".part-", dir=path.parent)
        received = 0
        is_forwarding = with_body
        try:
            with os.fdopen(descriptor, "wb") as file:
                for chunk in _read_chunks(response):
                    file.write(chunk)
                    received += len(chunk)
                    if is_forwarding:
                        try:
                            self.wfile.write(chunk)
                        except OSError:
                            # The client went away; the file is still worth having.
                            is_forwarding = False
                            self.close_connection = True
            if received != length:
                self.close_connection = True
                return
            if modified:
                mtime = email.utils.parsedate_to_datetime(modified).timestamp()
                os.utime(temporary, (time.time(), mtime))
            os.chmod(temporary, 0o644)
            os.replace(temporary, path)
        finally:
            with contextlib.suppress(FileNotFoundError):
                os.unlink(temporary)

    def _send_file(self, path: Path, *, with_body: bool) -> None:
        with open(path, "rb") as file:
            status = os.fstat(file.fileno())
            modified = email.utils.formatdate(status.st_mtime, usegmt=True)
            if self.headers.get("If-Modified-Since") == modified:
                self.send_response(304)
                self.send_header("Content-Length", "0")
                self.end_headers()
                return
            self.send_response(200)
            self.send_header("Content-Length", str(status.st_size))
            self.send_header("Last-Modified", modified)
            self.end_headers()
            if with_body:
                try:
                    self.wfile.flush()
                    self.connection.sendfile(file)
                except OSError:
                    self.close_connection = True

    def _send_status(self, status: int, text: str, headers: dict[str, str] | None = None) -> None:
        message = (text + "\n").encode()
        self.send_response(status)
        for name, value in (headers or {}).items():
            self.send_header(name, value)
        self.send_header("Content-Length", str(len(message)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(message)


class CacheServer(ThreadingHTTPServer):
    """The proxy, on a socket that the caller has opened, possibly in another network namespace."""

    daemon_threads = True

    def __init__(self, listener: socket.socket, cache: PackageCache) -> None:
        self.cache = cache
        super().__init__(listener.getsockname()[:2], _Handler, bind_and_activate=False)
        self.socket.close()
        self.socket = listener

    def handle_error(self, request: Any, client_address: Any) -> None:
        """Ignore errors such as a client that disconnects."""


@contextlib.contextmanager
def serve_locally(cache: PackageCache) -> Iterator[str]:
    """Run the proxy on a free loopback port for the length of a `with` block; gives its URL."""
    listener = socket.create_server(("127.0.0.1", 0))
    with CacheServer(listener, cache) as server:
        thread = threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.1}, daemon=True)
        thread.start()
        try:
            yield f"http://127.0.0.1:{listener.getsockname()[1]}"
        finally:
            server.shutdown()
            thread.join()
