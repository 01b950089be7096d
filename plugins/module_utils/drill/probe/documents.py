# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes numbered documents to Elasticsearch. Like an application, it repeats a failed write on another node.

An attempt writes one document to each shard. It is good if all are acknowledged before the timeout of the probe. So
an outage lasts as long as any shard takes no writes. A repeated write is harmless, because the number is the
document's id. An attempt is protected if a replica has confirmed each of its documents.

Requests block, so threads do the writing. A node has failed if it does not answer within half of the probe's
timeout, or within ``REQUEST_TIMEOUT_SECONDS``. It gets writes again when it has a master, or when all nodes have
failed. Client libraries check their nodes in the same way.
"""

from __future__ import annotations

import base64
import contextlib
import http.client
import itertools
import json
import ssl
import threading
import time
from collections import Counter, deque
from dataclasses import dataclass, field
from typing import Any, NamedTuple, Optional

from ..model import Detail, Outcome
from .http import create_tls_context
from .prober import AttemptResult, ReadError, ReadRequest, WriteProber
from .spec import Address, ProbeSpec, list_addresses, read_password
from .thread_pool import ThreadPool

PAUSE_SECONDS = 0.05
REQUEST_TIMEOUT_SECONDS = 2.0
RECHECK_SECONDS = 0.2
READ_TIMEOUT_SECONDS = 10.0
"""For requests that create, read or delete the index. After this time, the next node is tried."""
HAS_MASTER = "/_cluster/health?master_timeout=1s&filter_path=status"
"""Checked first: a node without a master blocks the creation of an index, and may return outdated documents."""
REPLICAS_SECONDS = 30.0
"""How long the replicas of the new, empty index may take."""
WORKERS = 16
"""More would only compete with the cluster for the processor. While all are busy, new attempts are queued."""
PAGE_SIZE = 5000
#: so many routing values are tried to reach each shard
_ROUTINGS_PER_SHARD = 50


class _Result(NamedTuple):
    seq: int
    outcome: Outcome
    detail: Optional[Detail]


@dataclass(frozen=True)
class Server:
    """One node of Elasticsearch, and how to log in there."""

    address: Address
    tls: Optional[ssl.SSLContext]
    #: the value of the header Authorization, or ''
    authorization: str
    #: Open connections, as client libraries keep them. A handshake of TLS costs a node more than the write does.
    idle: deque[http.client.HTTPConnection] = field(default_factory=deque, compare=False)

    def disconnect(self) -> None:
        """Close the idle connections."""
        with contextlib.suppress(IndexError):
            while True:
                self.idle.pop().close()


def list_servers(spec: ProbeSpec) -> list[Server]:
    """Return all nodes that may be asked, the target first. Raises OSError if a file cannot be read."""
    login = f"{spec.options.get('username', 'elastic')}:{read_password(spec.options)}"
    authorization = (
        f"Basic {base64.b64encode(login.encode(errors='surrogateescape')).decode()}"
        if "password_file" in spec.options
        else ""
    )
    tls = create_tls_context(spec.options, checks_name=False)
    return [Server(address, tls, authorization) for address in list_addresses(spec)]


def _format_index_name(spec: ProbeSpec, run_id: str) -> str:
    """Return the name of the index of a probe. Each run has its own, so that drills do not mix their documents."""
    return f"steadfast-drill-{run_id}-{spec.name}".lower()


def send_request(
    server: Server, method: str, path: str, body: Any = None, timeout: float = REQUEST_TIMEOUT_SECONDS
) -> Any:
    """Send a request to one node, and return the parsed JSON.

    Raises OSError without a response, and ValueError for an HTTP error status.
    """
    # There may be no idle connection, or the node has closed it since. Each of our requests can be repeated.
    with contextlib.suppress(IndexError, ConnectionError, ssl.SSLError):
        connection = server.idle.pop()
        connection.sock.settimeout(timeout)
        return _exchange(server, connection, method, path, body)
    if server.tls:
        connection = http.client.HTTPSConnection(*server.address, timeout=timeout, context=server.tls)
    else:
        connection = http.client.HTTPConnection(*server.address, timeout=timeout)
    return _exchange(server, connection, method, path, body)


def _exchange(server: Server, connection: http.client.HTTPConnection, method: str, path: str, body: Any) -> Any:
    headers = {"Authorization": server.authorization} if server.authorization else {}
    try:
        text = None if body is None else json.dumps(body)
        connection.request(method, path, text, {**headers, "Content-Type": "application/json"} if text else headers)
        response = connection.getresponse()
        data = response.read().decode("utf-8", "replace")
    except OSError:
        connection.close()
        raise
    except http.client.HTTPException as error:
        connection.close()
        raise OSError(f"{type(error).__name__}: {error}") from None
    if connection.sock:
        server.idle.append(connection)
    if response.status >= 400:
        raise ValueError(f"{response.status} {data[:160]}")
    return json.loads(data or "null")


class DocumentProber(WriteProber):
    """Writes the documents of each attempt in a worker thread."""

    def open(self) -> None:
        """Make the index, so that the first document does not wait for it. Raises OSError."""
        self._servers = list_servers(self.spec)
        self._request_counter = itertools.count()
        self._timeout_s = min(REQUEST_TIMEOUT_SECONDS, self.spec.timeout_us / 2_000_000)
        self._failed: set[Server] = set()
        self._closed = threading.Event()
        self._index = _format_index_name(self.spec, self.run_id)
        self._routings = self._create_index()
        if self.spec.options.get("wait_for_replicas"):
            self._wait_for_replicas()
        self._waiting: set[int] = set()
        """Attempts that may still be good; only the runner's own thread changes it."""
        self._last_errors: dict[int, str] = {}
        self._pool: ThreadPool[int, _Result] = ThreadPool(self.runner, self._write_documents, self._on_result)
        self._pool.start(WORKERS)
        for server in self._servers:
            threading.Thread(target=self._recheck_server, args=(server,), daemon=True).start()

    def send(self, seq: int) -> None:
        """Queue the write of an attempt."""
        self._waiting.add(seq)
        self._pool.submit(seq)

    def abandon(self, seq: int) -> Optional[AttemptResult]:
        """Give the write up, and return a timeout with its last error."""
        self._waiting.discard(seq)
        reason = self._last_errors.pop(seq, "no writer was free")
        return AttemptResult(Outcome.TIMEOUT, {"why": reason}, self.runner.get_age_us(seq))

    def close(self) -> None:
        """End the threads."""
        self._waiting.clear()
        self._closed.set()
        self._pool.close()
        for server in self._servers:
            server.disconnect()

    def _create_index(self) -> list[int]:
        """Create the index, and return a routing value for each shard. Raises OSError."""
        shards = self.spec.options.get("shards", 1)
        replicas = self.spec.options.get("replicas", 1)
        settings = {"number_of_shards": shards, "number_of_replicas": replicas}
        body = {"settings": settings, "mappings": {"properties": {"number": {"type": "long"}}}}
        problem = ""
        for server in self._servers:
            try:
                send_request(server, "GET", HAS_MASTER)
                try:
                    send_request(server, "PUT", f"/{self._index}", body, READ_TIMEOUT_SECONDS)
                except ValueError as error:
                    if "resource_already_exists" not in str(error):
                        raise
                return _find_routings(server, self._index, shards)
            except (OSError, ValueError) as error:
                problem = str(error)
        _remove_index(self._servers, self._index)
        raise OSError(f"no node could create the index {self._index}: {problem}")

    def _wait_for_replicas(self) -> None:
        """Wait until the index is green, if there are enough data nodes. Otherwise remove it, and raise OSError."""
        deadline = time.monotonic() + REPLICAS_SECONDS
        replicas = self.spec.options.get("replicas", 1)
        for server in itertools.cycle(self._servers):
            with contextlib.suppress(OSError, ValueError):
                health = send_request(server, "GET", f"/_cluster/health/{self._index}")
                if health["status"] == "green" or health["number_of_data_nodes"] <= replicas:
                    return
            if time.monotonic() >= deadline:
                break
            time.sleep(RECHECK_SECONDS)
        _remove_index(self._servers, self._index)
        raise OSError(
            f"a new index has shards with no replica after {REPLICAS_SECONDS:g} s, and would not survive the loss of a "
            "node. Check whether disks are above the low watermark (GET _cat/allocation), and the allocation filters"
        )

    def _recheck_server(self, server: Server) -> None:
        """Check a failed node at intervals, and use it again when it has a master. Runs in its own thread."""
        while not self._closed.wait(RECHECK_SECONDS):
            if server in self._failed:
                with contextlib.suppress(OSError, ValueError):
                    send_request(server, "GET", HAS_MASTER)
                    self._failed.discard(server)

    def _on_result(self, result: _Result) -> None:
        self._waiting.discard(result.seq)
        self._last_errors.pop(result.seq, None)
        self.runner.report_outcome(result.seq, result.outcome, result.detail)

    def _choose_server(self) -> Server:
        """Return the next node, round robin. Skip failed nodes, unless all have failed."""
        usable = [server for server in self._servers if server not in self._failed] or self._servers
        return usable[next(self._request_counter) % len(usable)]

    def _write_documents(self, seq: int) -> Optional[_Result]:
        """Write until a node acknowledges it, and change the node after an error. Return None if it is abandoned."""
        reason = "unanswered"
        while seq in self._waiting:
            self._last_errors[seq] = reason
            server = self._choose_server()
            try:
                copies = []
                for number, routing in enumerate(self._routings, seq * len(self._routings)):
                    query = f"routing={routing}&timeout={round(self._timeout_s * 1000)}ms"
                    response = send_request(
                        server, "PUT", f"/{self._index}/_doc/{number}?{query}", {"number": number}, self._timeout_s
                    )
                    copies.append(response.get("_shards", {}).get("successful", 0))
                return _Result(seq, Outcome.OK, {"by": server.address.host, "protected": min(copies) > 1})
            except (OSError, ValueError) as error:
                self._failed.add(server)
                reason = f"{server.address.host}: {error}"[:200]
            time.sleep(PAUSE_SECONDS)
        return None


def _find_routings(server: Server, index: str, shards: int) -> list[int]:
    routings: dict[int, int] = {}
    for routing in range(_ROUTINGS_PER_SHARD * shards):
        response = send_request(server, "GET", f"/{index}/_search_shards?routing={routing}")
        if not response["shards"][0]:
            raise ValueError("the shards of the index are not allocated. See GET _cluster/allocation/explain")
        routings.setdefault(response["shards"][0][0]["shard"], routing)
        if len(routings) == shards:
            return list(routings.values())
    raise ValueError(f"the index has {len(routings)} shards, not {shards}")


def read_documents(request: ReadRequest) -> list[int]:
    """Return the attempts of which all documents are there, and remove the index. Raises ReadError."""
    shards = request.spec.options.get("shards", 1)
    deadline = time.monotonic() + request.timeout_s
    nodes = list_servers(request.spec)
    index = _format_index_name(request.spec, request.run_id)
    for server in itertools.cycle(nodes):
        try:
            send_request(server, "GET", HAS_MASTER)
            counts = Counter(number // shards for number in _read_document_ids(server, index))
        except (OSError, ValueError) as error:
            if time.monotonic() > deadline:
                advice = "" if _remove_index(nodes, index) else f". Delete the index {index} when the cluster is back"
                raise ReadError(f"{server.address.host}: {error}{advice}") from None
            time.sleep(0.5)
            continue
        _remove_index([server, *nodes], index)
        return [seq for seq, count in counts.items() if count == shards]
    raise ReadError("cannot read the documents back: no Elasticsearch node is configured")


def _remove_index(servers: list[Server], index: str) -> bool:
    """Delete the index through any node, and return whether that worked. The index need not be readable."""
    for server in servers:
        with contextlib.suppress(OSError, ValueError):
            send_request(server, "GET", HAS_MASTER)
            send_request(server, "DELETE", f"/{index}", timeout=READ_TIMEOUT_SECONDS)
            return True
    return False


def _read_document_ids(server: Server, index: str) -> list[int]:
    send_request(server, "POST", f"/{index}/_refresh", timeout=READ_TIMEOUT_SECONDS)
    numbers: list[int] = []
    after: list[Any] = []
    while True:
        query: dict[str, Any] = {"size": PAGE_SIZE, "sort": [{"number": "asc"}], "_source": False}
        if after:
            query["search_after"] = after
        response = send_request(
            server, "POST", f"/{index}/_search?allow_partial_search_results=false", query, READ_TIMEOUT_SECONDS
        )
        hits = response["hits"]["hits"]
        numbers += [int(hit["_id"]) for hit in hits]
        if len(hits) < PAGE_SIZE:
            return numbers
        after = hits[-1]["sort"]
