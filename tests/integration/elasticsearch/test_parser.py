# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parsers against the server's own classes. One JVM reads all variants of a file."""

from __future__ import annotations

import json
import os
import random
import re
import subprocess
import tarfile
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, TypeVar

import pytest
import yaml
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.rendered_files import RenderedFile
from module_utils.systems.elasticsearch.config.parser import parse_config, parse_jvm_options, parse_settings
from steadfast_lab.elasticsearch import ensure_archive

ResultT = TypeVar("ResultT")
Server = Callable[[str, Sequence[str]], list[Any]]
SETTINGS = {
    "cluster.name": 'it\'s "prod" #1: a\\b',
    "cluster.routing.allocation.awareness.attributes": "zone, rack",
    "node.name": "es 1 in a row of many words",
    "node.roles": ["master", "data"],
    "node.attr.note": "first line\n\nthird line\n  indented\nZürich\n",
    "node.attr.empty": "",
    "path.data": ["/srv/a", "/srv/b c"],
    "path.repo": [],
    "http.port": 9201,
    "network.host": "::1",
    "discovery.seed_hosts": ["10.0.0.1:9300", "[fd00::2]:9300", "_eth0:ipv4_"],
    "xpack.security.enabled": False,
}
#: what an emitter does not write
BY_HAND = [
    "", "# only a comment\n", "\ufeffa: 1\n", "a: 1\r\nb:\r\n  c: 2\r\n", "  a: 1\n  b: 2", "a : 1\n", "a:\t1\t# c\n",
    "%YAML 1.1\n---\na: 1\n...\n", "a: 1\n---\nb: 2\n", "--- {a: 1}\n", "a:\n  1\n", "a:\n\n  # c\n  [b,\n c, ]\n",
    "a: 010\nb: 0x1F\nc: 1e3\nd: 1_000\ne: 1.50\nf: True\ng: yes\nh: OFF\ni: +1\n", "a: b#c\nd: e #f\n", "a: 'null'\n",
    "a: null\n", "a: ~\n", "a:\n", "a:\nb: 1\n", "a: Null\n", "a: {}\nb: 1\n", "a: {b}\n", "a: [null]\n", "a: [[b]]\n",
    "a:\n- b: c\n", "a: [b: c]\n", "a: [{b: c}]\n", "a: &x 1\n", "a: &x\n  b: 1\n", "a: !!str 1\n", "? a\n: 1\n",
    "a.0: x\na.1: y\n", "a:\n  0: x\n  1: y\n", "a.1: x\n", "a: 1\na: 2\n", "a:\n  b: 1\na:\n  c: 2\n",
    "a: 1\na.b: 2\n", "a:1\n", "a: b: c\n", "a: 1\n b: 2\n", "a:\n\tb: 1\n", "- a\n", "a: [b\n", "a: 'b\n",
    'a: "\\q"\n', 'a: "\\ud83d\\ude00 \\x41"\n', 'a: "b\\\n  c"\n', "a: >\n  b\n  c\n\n  d\ne: |+\n  f\n\n", "a: - b\n",
    "a: [10.0.0.1:9300, http://b/c]\n", "a: [::1]\n", '{"a":1,"b":{"c":["d"]}}', "a: @b\n", "a: -1\n", "a: b,\n  c\n",
    "a: [y, N, yEs, On, NO, TRUE, tRue, 'yes']\n", "a: !!str yes\n", "a: y\nb: yEs\nc: NO\nd: {on: On}\n",
    "a: nULL\n", "on: 1\n", "a: ['']\n", "a: 1 \t# c\n",
    "a: {b: 1, b: 2}\n", "a: 'b' c\n",
]  # fmt: skip
#: The server accepts these. The role refuses them, because they are almost certainly mistakes.
MISTAKES = {"a: &x 1\nb: *x\n": "an alias", "a.b: 1\na:\n  b: 2\n": "also set in line 1"}


# The classes of version 9 need Java 21, which Debian 12 lacks.
@pytest.fixture(scope="module", params=["8", pytest.param("7", marks=pytest.mark.slow)])
def server(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Server:
    """Return a function that has the server read texts under a file name. A result is None if it refuses the text."""
    root = tmp_path_factory.mktemp("server")
    with tarfile.open(ensure_archive(request.param)["path"]) as tar:
        for member in tar:
            if re.fullmatch(r"[^/]+/lib/(tools/server-cli/)?[^/]+\.jar", member.name) and (
                jar := tar.extractfile(member)
            ):
                (root / Path(member.name).name).write_bytes(jar.read())
    package = "tools.launchers" if request.param == "7" else "server.cli"

    def read(name: str, texts: Sequence[str]) -> list[Any]:
        variants = tmp_path_factory.mktemp("variants")
        for index, text in enumerate(texts):
            (variants / str(index)).mkdir()
            (variants / str(index) / name).write_bytes(text.encode())
        command = [
            "java",
            "-XX:TieredStopAtLevel=1",
            "-Dfile.encoding=UTF-8",
            "-Dstdout.encoding=UTF-8",
            "-cp",
            f"{root}/*",
        ]
        command += [str(Path(__file__).with_name("ReadConfig.java")), str(variants)]
        command += [f"org.elasticsearch.{package}.JvmOptionsParser"]
        output = subprocess.check_output(command, env={**os.environ, "RACK": "r1"}, timeout=120)
        results = json.loads(output.splitlines()[-1])
        return [results[str(index)] for index in range(len(texts))]

    return read


def try_parse(parse: Callable[[RenderedFile], ResultT], text: str) -> ResultT | ValidationError:
    try:
        return parse({"path": "/file", "template": "my.j2", "text": text, "content": text})
    except ValidationError as error:
        return error


def generate_variant(seed: int) -> str:
    """Return SETTINGS with random nesting, styles, quotes, line width and comments."""
    choose = random.Random(seed).choice
    tree = dict[str, Any]()
    for name, value in SETTINGS.items():
        *parents, leaf = re.sub(r"\.", lambda _match: choose(". "), name).split()
        branch = tree
        for parent in parents:
            branch = branch.setdefault(parent, {})
        branch[leaf] = value
    events = list(yaml.parse(yaml.safe_dump(tree)))
    for event in events:
        if isinstance(event, yaml.CollectionStartEvent):
            event.flow_style = choose([False, False, False, True])
        elif isinstance(event, yaml.ScalarEvent):
            event.style = choose([None, None, None, "'", '"', "|", ">"])
            event.implicit = (bool(event.value), True)
    text = yaml.emit(events, indent=choose([2, 3, 4]), width=choose([20, 80]), allow_unicode=choose([False, True]))
    return re.sub(r"(?m)(?<=[a-z]:)$", lambda _match: choose(["", " # a: [b", "\n\n# c: 'd"]), str(text))


def test_every_layout_means_what_it_means_to_the_server(server: Server) -> None:
    variants = [generate_variant(seed) for seed in range(300)]
    expected = {
        name: value if isinstance(value, (str, list)) else json.dumps(value) for name, value in SETTINGS.items()
    }
    del expected["node.attr.empty"]
    texts = [*variants, *BY_HAND]
    results = server("elasticsearch.yml", texts)
    assert all(result == expected for result in results[: len(variants)])
    differences = []
    for text, result in zip(texts, results):
        parsed = try_parse(parse_config, text)
        if (None if isinstance(parsed, ValidationError) else parsed[0]) != result:
            differences.append((text, result, parsed))
        elif result is not None:
            assert parse_settings(text) == result
    assert differences == []


def test_the_parser_differs_from_the_server_only_where_the_role_says_so(server: Server) -> None:
    placeholders = "a: ${RACK}\nb: ${UNSET:x}\nc: ${d}\nd: $RACK\n"
    substituted, *results = server("elasticsearch.yml", [placeholders, *MISTAKES])
    assert substituted == {"a": "r1", "b": "x", "c": "$RACK", "d": "$RACK"}
    # The rules report each value with "${" as not checked.
    assert all(
        ("${" in str(value)) == (value != substituted[name]) for name, value in parse_settings(placeholders).items()
    )
    for (text, words), result in zip(MISTAKES.items(), results):
        assert result is not None
        assert words in str(try_parse(parse_config, text))


def test_jvm_options_are_those_of_the_server(server: Server) -> None:
    prefixes = ["", " ", "\t", "#", " #", "8-:", "8-99:", "99-8:", "8 -:", "-8:", ":", "x"]
    texts = [
        f"-Xss1m{end}{end} {end}{prefix}{option}{end}"
        for prefix in prefixes
        for option in ("-Xmx1g", "-Da=b c ", "-Xms1g -Xmx1g # d", "Xmx1g", "")
        for end in ("\n", "\r\n")
    ]
    for text, result in zip(texts, server("jvm.options", texts)):
        parsed = try_parse(parse_jvm_options, text)
        if result is None:
            assert isinstance(parsed, ValidationError), text
        else:
            assert isinstance(parsed, dict), text
            assert [re.sub(r"^8-(99)?:", "", line) for line in parsed.values()] == [line.rstrip() for line in result]
