# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Numbered documents, written to an Elasticsearch cluster as an application would: what fails is tried again elsewhere.

An attempt writes one document to each shard, and is good when all are acknowledged before the probe's timeout. So an
outage lasts as long as any shard takes no writes. Writing a number twice is harmless, since it is also the document's
id. Requests block, so threads do the writing; a node that does not answer in half of the probe's timeout,
``PATIENCE_SECONDS`` at most, is given up and another one asked. It gets writes again when it has a master, or when all
nodes have failed. Client libraries check their nodes in the same way.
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
from collections import Counter
from typing import Any, NamedTuple, Optional

from ..model import Detail, Outcome
from .crew import Crew
from .http import create_tls_context
from .prober import Answer
from .spec import Address, ProbeSpec, list_addresses, read_password
from .writes import ReadError, ReadRequest, WriteProber

PAUSE_SECONDS = 0.05
PATIENCE_SECONDS = 2.0
RECHECK_SECONDS = 0.2
READ_PATIENCE_SECONDS = 10.0
"""For one answer before and after the writing, after which another node is asked."""
HAS_MASTER = "/_cluster/health?master_timeout=1s&filter_path=status"
"""A node that is cut off lets an index that is to be made wait, and may find documents: those of before."""
WORKERS = 16
"""More would only compete with the cluster for the processor; what is due while all are busy waits for its turn."""
PAGE = 5000
#: so many routing values are tried to reach each shard
_ROUTINGS_PER_SHARD = 50


class _Result(NamedTuple):
    seq: int
    outcome: Outcome
    detail: Optional[Detail]


class Server(NamedTuple):
    """One node of Elasticsearch, and how to log in there."""

    address: Address
    tls: Optional[ssl.SSLContext]
    #: the value of the header Authorization, or ''
    authorization: str


def list_servers(spec: ProbeSpec) -> list[Server]:
    """Return all nodes that may be asked, the target first. Raises OSError if a file cannot be read."""
    login = f"{spec.options.get('username', 'elastic')}:{read_password(spec.options)}"
    authorization = f"Basic {base64.b64encode(login.encode()).decode()}" if "password_file" in spec.options else ""
    tls = create_tls_context(spec.options, checks_name=False)
    return [Server(address, tls, authorization) for address in list_addresses(spec)]


def _index(spec: ProbeSpec, run_id: str) -> str:
    """The index of this probe in this run: drills of a day do not find each other's documents."""
    return f"steadfast-drill-{run_id}-{spec.name}".lower()


def ask(server: Server, method: str, path: str, body: Any = None, timeout: float = PATIENCE_SECONDS) -> Any:
    """The answer of one node as data. Raises OSError when there is none, ValueError with its words for an error."""
    connection = (
        http.client.HTTPSConnection(*server.address, timeout=timeout, context=server.tls)
        if server.tls
        else http.client.HTTPConnection(*server.address, timeout=timeout)
    )
    headers = {"Authorization": server.authorization} if server.authorization else {}
    try:
        text = None if body is None else json.dumps(body)
        connection.request(method, path, text, {**headers, "Content-Type": "application/json"} if text else headers)
        answer = connection.getresponse()
        data = answer.read().decode("utf-8", "replace")
    except http.client.HTTPException as error:
        raise OSError(f"{type(error).__name__}: {error}") from None
    finally:
        connection.close()
    if answer.status >= 400:
        raise ValueError(f"{answer.status} {data[:160]}")
    return json.loads(data or "null")


class DocumentProber(WriteProber):
    """Hands each document to a thread and reports what it brings back."""

    def open(self) -> None:
        """Make the index, so that the first document does not wait for it. Raises OSError."""
        self._servers = list_servers(self.spec)
        self._turn = itertools.count()
        self._patience = min(PATIENCE_SECONDS, self.spec.timeout_us / 2_000_000)
        self._failed: set[Server] = set()
        self._closed = threading.Event()
        self._index = _index(self.spec, self.run_id)
        self._routings = self._make_index()
        self._waiting: set[int] = set()
        """Attempts that may still be good; only the runner's own thread changes it."""
        self._why: dict[int, str] = {}
        self._crew: Crew[int, _Result] = Crew(self.hub, self._write, self._end)
        self._crew.start(WORKERS)
        for server in self._servers:
            threading.Thread(target=self._recheck, args=(server,), daemon=True).start()

    def send(self, seq: int) -> None:
        """Hand the document to whoever is free next."""
        self._waiting.add(seq)
        self._crew.put(seq)

    def abandon(self, seq: int) -> Optional[Answer]:
        """Give the document up; its thread notices before it would try again."""
        self._waiting.discard(seq)
        why = self._why.pop(seq, "no writer was free")
        return Answer(Outcome.TIMEOUT, {"why": why}, self.hub.age_us(seq))

    def close(self) -> None:
        """Let the threads go."""
        self._waiting.clear()
        self._closed.set()
        self._crew.close()

    def _make_index(self) -> list[int]:
        """Return a routing value for each shard."""
        shards, replicas = self.spec.options.get("shards", 1), self.spec.options.get("replicas", 1)
        settings = {"number_of_shards": shards, "number_of_replicas": replicas}
        body = {"settings": settings, "mappings": {"properties": {"number": {"type": "long"}}}}
        problem = ""
        for server in self._servers:
            try:
                ask(server, "GET", HAS_MASTER)
                try:
                    ask(server, "PUT", f"/{self._index}", body, READ_PATIENCE_SECONDS)
                except ValueError as error:
                    if "resource_already_exists" not in str(error):
                        raise
                return _find_routings(server, self._index, shards)
            except (OSError, ValueError) as error:
                problem = str(error)
        _remove_index(self._servers, self._index)
        raise OSError(f"no node made the index {self._index}: {problem}")

    def _recheck(self, server: Server) -> None:
        while not self._closed.wait(RECHECK_SECONDS):
            if server in self._failed:
                with contextlib.suppress(OSError, ValueError):
                    ask(server, "GET", HAS_MASTER)
                    self._failed.discard(server)

    def _end(self, result: _Result) -> None:
        self._waiting.discard(result.seq)
        self._why.pop(result.seq, None)
        self.hub.done(result.seq, result.outcome, result.detail)

    def _next_server(self) -> Server:
        """Nodes in turn; one that has failed only when all have."""
        good = [server for server in self._servers if server not in self._failed] or self._servers
        return good[next(self._turn) % len(good)]

    def _write(self, seq: int) -> Optional[_Result]:
        """Write until it is acknowledged, each time by another node. None when it was given up before or meanwhile."""
        why = "unanswered"
        while seq in self._waiting:
            self._why[seq] = why
            server = self._next_server()
            try:
                for number, routing in enumerate(self._routings, seq * len(self._routings)):
                    query = f"routing={routing}&timeout={round(self._patience * 1000)}ms"
                    ask(server, "PUT", f"/{self._index}/_doc/{number}?{query}", {"number": number}, self._patience)
                return _Result(seq, Outcome.OK, {"by": server.address.host})
            except (OSError, ValueError) as error:
                self._failed.add(server)
                why = f"{server.address.host}: {error}"[:200]
            time.sleep(PAUSE_SECONDS)
        return None


def _find_routings(server: Server, index: str, shards: int) -> list[int]:
    routings: dict[int, int] = {}
    for routing in range(_ROUTINGS_PER_SHARD * shards):
        answer = ask(server, "GET", f"/{index}/_search_shards?routing={routing}")
        if not answer["shards"][0]:
            raise ValueError("its shards are on no node. See GET _cluster/allocation/explain")
        routings.setdefault(answer["shards"][0][0]["shard"], routing)
        if len(routings) == shards:
            return list(routings.values())
    raise ValueError(f"it has {len(routings)} shards, not {shards}")


def read_documents(request: ReadRequest) -> list[int]:
    """Return the attempts of which all documents are there, and remove the index. Raises ReadError."""
    shards = request.spec.options.get("shards", 1)
    deadline = time.monotonic() + request.patience_s
    nodes, index = list_servers(request.spec), _index(request.spec, request.run_id)
    for server in itertools.cycle(nodes):
        try:
            ask(server, "GET", HAS_MASTER)
            counts = Counter(number // shards for number in _read_from(server, index))
        except (OSError, ValueError) as error:
            if time.monotonic() > deadline:
                advice = "" if _remove_index(nodes, index) else f". Delete the index {index} when the cluster is back"
                raise ReadError(f"{server.address.host}: {error}{advice}") from None
            time.sleep(0.5)
            continue
        _remove_index([server, *nodes], index)
        return [seq for seq, count in counts.items() if count == shards]
    raise ReadError("there is no node to ask")


def _remove_index(servers: list[Server], index: str) -> bool:
    """Return whether a node has deleted it. That also works for an index that cannot be read."""
    for server in servers:
        with contextlib.suppress(OSError, ValueError):
            ask(server, "GET", HAS_MASTER)
            ask(server, "DELETE", f"/{index}", timeout=READ_PATIENCE_SECONDS)
            return True
    return False


def _read_from(server: Server, index: str) -> list[int]:
    ask(server, "POST", f"/{index}/_refresh", timeout=READ_PATIENCE_SECONDS)
    found: list[int] = []
    after: list[Any] = []
    while True:
        query: dict[str, Any] = {"size": PAGE, "sort": [{"number": "asc"}], "_source": False}
        if after:
            query["search_after"] = after
        answer = ask(
            server, "POST", f"/{index}/_search?allow_partial_search_results=false", query, READ_PATIENCE_SECONDS
        )
        hits = answer["hits"]["hits"]
        found += [int(hit["_id"]) for hit in hits]
        if len(hits) < PAGE:
            return found
        after = hits[-1]["sort"]
