# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The indexing probe against a server that speaks as much of Elasticsearch as it needs, over real sockets."""

from __future__ import annotations

import socket
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from unittest import mock

import pytest
from fake_http import FakeRunner, HttpRequest, serve_http
from module_utils.drill.analysis.measures import Budget, collect_write_measures
from module_utils.drill.analysis.verdict import Evidence, Result, judge_probe
from module_utils.drill.analysis.writes import compare_writes
from module_utils.drill.model import Outcome
from module_utils.drill.probe.documents import DocumentProber, Server, read_documents, send_request
from module_utils.drill.probe.prober import ReadError, ReadRequest
from module_utils.drill.probe.spec import Address, ProbeSpec, SpecError, parse_probe


class Index:
    """Documents by id. refuses: answers 503 to writes, as a node without a master does."""

    def __init__(self) -> None:
        self.port = 0
        self.documents: dict[str, dict[str, Any]] = {}
        self.made: list[str] = []
        self.refuses = False
        self.loses: set[int] = set()
        self.shards = 1
        self.copies = 2
        self.blocked_shard = -1
        self.write_count = 0
        self.health = {"status": "green", "number_of_data_nodes": 3}

    def respond(self, request: HttpRequest) -> tuple[int, Any]:
        steps = request.path.strip("/").split("/")
        if steps[-1] == "_search_shards":
            return 200, {"shards": [[{"shard": self.find_shard(request)}]]}
        if request.method == "GET":
            return (503, {"error": "no master"}) if self.refuses else (200, self.health)
        if request.method == "DELETE":
            self.made.remove(steps[0])
            return 200, {"acknowledged": True}
        if request.method == "POST":
            return 200, self.search(request.body) if steps[-1] == "_search" else {}
        if len(steps) == 1:
            self.made.append(steps[0])
            return 200, {"acknowledged": True}
        self.write_count += 1
        if self.refuses or self.find_shard(request) == self.blocked_shard:
            return 503, {"error": {"type": "cluster_block_exception", "reason": "no master"}}
        if request.body["number"] not in self.loses:
            self.documents[steps[2]] = request.body
        return 201, {"result": "created", "_shards": {"total": 2, "successful": self.copies}}

    def find_shard(self, request: HttpRequest) -> int:
        return int(request.query["routing"]) // 2 % self.shards

    def search(self, query: Any) -> Any:
        after = (query.get("search_after") or [-1])[0]
        numbers = sorted(doc["number"] for doc in self.documents.values() if doc["number"] > after)
        hits = [{"_id": str(number), "sort": [number]} for number in numbers[: query["size"]]]
        return {"hits": {"hits": hits}}


@pytest.fixture
def index() -> Iterator[Index]:
    fake_index = Index()
    with serve_http(fake_index.respond) as fake_index.port:
        yield fake_index


def build_spec(index: Index, **options: Any) -> ProbeSpec:
    return parse_probe({"name": "Docs", "kind": "elasticsearch", "target": "127.0.0.1", "port": index.port, **options})


@pytest.fixture
def writer(index: Index) -> Iterator[tuple[DocumentProber, FakeRunner]]:
    runner = FakeRunner()
    # Port 1 refuses at once: the node that has gone.
    prober = DocumentProber(build_spec(index, seeds=["127.0.0.1:1"]), runner)
    prober.run_id = "Run7"
    prober.open()
    yield prober, runner
    prober.close()
    runner.selector.close()


def test_what_fails_at_one_node_is_tried_at_another(index: Index, writer: tuple[DocumentProber, FakeRunner]) -> None:
    prober, runner = writer
    for seq in range(10):
        prober.send(seq)
    runner.run_until(lambda: len(runner.ends) == 10)
    assert {outcome for outcome, _detail in runner.ends.values()} == {Outcome.OK}
    assert sorted(index.documents, key=int) == [str(seq) for seq in range(10)]
    # names of indices have no capitals
    assert index.made == ["steadfast-drill-run7-docs"]


def test_a_refused_document_is_not_acknowledged(index: Index, writer: tuple[DocumentProber, FakeRunner]) -> None:
    prober, runner = writer
    index.refuses = True
    prober.send(1)
    deadline = time.monotonic() + 10
    while "503" not in prober._last_errors.get(1, ""):
        assert time.monotonic() < deadline
        time.sleep(0.01)
    answer = prober.abandon(1)
    assert answer is not None
    assert answer.outcome is Outcome.TIMEOUT
    assert runner.ends == {}
    index.refuses = False
    prober.send(2)
    runner.run_until(lambda: len(runner.ends) == 1)
    assert runner.ends[2][0] is Outcome.OK
    assert list(index.documents) == ["2"]


def test_every_number_is_read_back_over_pages_and_lost_ones_are_not(
    index: Index, writer: tuple[DocumentProber, FakeRunner], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("module_utils.drill.probe.documents.PAGE_SIZE", 3)
    prober, runner = writer
    index.loses = {4}
    for seq in range(8):
        prober.send(seq)
    runner.run_until(lambda: len(runner.ends) == 8)
    assert runner.ends[4][0] is Outcome.OK
    assert read_documents(ReadRequest(prober.spec, "Run7")) == [0, 1, 2, 3, 5, 6, 7]
    assert index.made == []


def test_an_attempt_needs_every_shard(index: Index) -> None:
    index.shards = 3
    index.loses = {4}
    runner = FakeRunner()
    prober = DocumentProber(build_spec(index, shards=3), runner)
    prober.open()
    for seq in range(3):
        prober.send(seq)
    runner.run_until(lambda: len(runner.ends) == 3)
    index.blocked_shard = 2
    prober.send(3)
    runner.run_until(lambda: 3 in runner.ends or "503" in prober._last_errors.get(3, ""))
    prober.close()
    assert 3 not in runner.ends
    assert read_documents(ReadRequest(prober.spec, "")) == [0, 2]


def test_a_failed_node_gets_writes_again_only_when_it_has_a_master(index: Index) -> None:
    other = Index()
    runner = FakeRunner()
    with serve_http(other.respond) as other.port:
        prober = DocumentProber(build_spec(index, seeds=[f"127.0.0.1:{other.port}"]), runner)
        prober.open()

        def write() -> None:
            prober.send(seq := len(runner.ends))
            runner.run_until(lambda: seq in runner.ends)

        other.refuses = True
        for _attempt in range(20):
            write()
        assert other.write_count == 1
        other.refuses = False
        while not other.documents:
            assert len(runner.ends) < 20000
            write()
        prober.close()


def test_a_node_that_is_cut_off_is_not_asked_what_there_is(index: Index) -> None:
    other = Index()
    other.refuses = True
    other.documents = {"1": {"number": 1}}
    index.documents = {"1": {"number": 1}, "2": {"number": 2}}
    index.made = ["steadfast-drill-run7-docs"]
    with serve_http(other.respond) as other.port:
        assert read_documents(ReadRequest(build_spec(other, seeds=[f"127.0.0.1:{index.port}"]), "Run7")) == [1, 2]


def test_the_index_is_made_by_a_node_that_has_a_master(index: Index) -> None:
    other = Index()
    other.refuses = True
    with serve_http(other.respond) as other.port:
        runner = FakeRunner()
        prober = DocumentProber(build_spec(other, seeds=[f"127.0.0.1:{index.port}"]), runner)
        prober.run_id = "Run7"
        prober.open()
        prober.close()
        runner.selector.close()
    assert (other.made, index.made) == ([], ["steadfast-drill-run7-docs"])


def test_a_cluster_that_is_gone_is_an_error_and_not_nothing_found() -> None:
    spec = parse_probe({"name": "docs", "kind": "elasticsearch", "target": "127.0.0.1", "port": 1})
    with pytest.raises(ReadError, match=r"refused.*Delete the index steadfast-drill-run-docs"):
        read_documents(ReadRequest(spec, "run", timeout_s=0.2))


def test_an_index_that_cannot_be_read_is_removed(index: Index) -> None:
    index.made = ["steadfast-drill-run7-docs"]
    with (
        mock.patch("module_utils.drill.probe.documents._read_document_ids", side_effect=ValueError("503")),
        pytest.raises(ReadError),
    ):
        read_documents(ReadRequest(build_spec(index), "Run7", timeout_s=0))
    assert index.made == []


def test_mistakes_are_named() -> None:
    with pytest.raises(SpecError) as caught:
        parse_probe(
            {
                "name": "d",
                "kind": "elasticsearch",
                "target": "x",
                "port": 9200,
                "seeds": ["y"],
                "replicas": 11,
                "shard": 1,
            }
        )
    message = str(caught.value)
    assert "replicas is 11" in message
    assert "host:port, not 'y'" in message
    assert "did you mean 'shards'?" in message


@pytest.mark.parametrize(
    ("status", "data_nodes", "is_refused"), [("yellow", 3, True), ("green", 3, False), ("yellow", 1, False)]
)
def test_an_index_whose_replicas_find_no_place_is_refused_and_removed(
    index: Index, monkeypatch: pytest.MonkeyPatch, status: str, data_nodes: int, is_refused: bool
) -> None:
    monkeypatch.setattr("module_utils.drill.probe.documents.REPLICAS_SECONDS", 0)
    index.health = {"status": status, "number_of_data_nodes": data_nodes}
    runner = FakeRunner()
    prober = DocumentProber(build_spec(index, wait_for_replicas=True), runner)
    with runner.selector:
        if is_refused:
            with pytest.raises(OSError, match=r"no replica.*watermark"):
                prober.open()
        else:
            prober.open()
            prober.close()
    assert bool(index.made) != is_refused


@pytest.mark.parametrize(
    ("copies", "loses", "result"), [(2, set(), Result.PASS), (2, {0}, Result.FAIL), (1, set(), Result.UNTESTED)]
)
def test_the_verdict_needs_a_document_that_a_replica_has_confirmed_and_kept(
    index: Index, writer: tuple[DocumentProber, FakeRunner], copies: int, loses: set[int], result: Result
) -> None:
    prober, runner = writer
    index.copies = copies
    index.loses = loses
    prober.send(0)
    runner.run_until(lambda: 0 in runner.ends)
    samples = [mock.Mock(seq=seq, outcome=outcome, detail=detail) for seq, (outcome, detail) in runner.ends.items()]
    writes = compare_writes(samples, read_documents(ReadRequest(prober.spec, "Run7")))
    evidence = Evidence(collect_write_measures(writes), 1, 1, True, 1, 0)
    assert judge_probe("docs", evidence, Budget({"lost_protected_writes": 0}))[-1].result is result


def test_a_connection_is_kept_and_is_replaced_when_the_node_has_closed_it() -> None:
    with socket.create_server(("127.0.0.1", 0)) as listener, ThreadPoolExecutor() as pool:
        listener.settimeout(10)
        server = Server(Address(*listener.getsockname()), None, "")
        answers = pool.submit(lambda: [send_request(server, "GET", "/", timeout=10) for _request in range(4)])
        for number in range(2):
            with listener.accept()[0] as connection:
                connection.settimeout(10)
                for _request in range(2):
                    assert connection.recv(4096)
                    connection.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n%d" % number)
        assert answers.result() == [0, 0, 1, 1]
        server.disconnect()
