# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each parser refuses quickly past its limits, and below them its cost grows as its input does."""

from __future__ import annotations

import contextlib
import math
import os
import re
import resource
import time
from collections.abc import Callable
from pathlib import Path

import pytest
from cost import count_instructions
from file_formats import RefusedError, read_file
from module_utils.host.limits import limit_memory
from module_utils.parsing import limits

Files = dict[str, str]


def repeat(line: str, count: int) -> str:
    """Return the line many times, with a number for each @, and the one before it for each ^."""
    return "".join(line.replace("@", str(number)).replace("^", str(number - 1)) for number in range(1, count + 1))


def include_each_other(keyword: str) -> Files:
    return dict.fromkeys(("main", "a.conf", "b.conf", "c.conf", "d.conf"), f"{keyword} DIR/*.conf\n")


def include_twice(keyword: str) -> Files:
    return {str(number or "main"): f"{keyword} DIR/{number + 1}\n" * 2 for number in range(30)} | {"30": ""}


def include_deeply(keyword: str) -> Files:
    return {str(number or "main"): f"{keyword} DIR/{number + 1}\n" for number in range(100)}


LINE_FORMATS = (
    "ha.cf haresources authkeys keepalived.conf corosync.conf redis.conf users.acl elasticsearch.yml apache.conf "
    "workers.properties"
).split()
INCLUDES = {"keepalived.conf": "include", "redis.conf": "include", "apache.conf": "Include"}
ENTITIES = f'<!DOCTYPE a [<!ENTITY e0 "lol">{repeat("<!ENTITY e@ ~&e^;&e^;~>", 40)}]><a b="&e40;"/>'.replace("~", '"')
#: format, the cause in the message, and the files
EXCESSES: list[tuple[str, str, Callable[[], Files]]] = [
    *((name, "200000 lines", lambda: {"main": "a\n" * 300_000}) for name in (*LINE_FORMATS, "rehearsal.yml")),
    *((name, "8000000 characters", lambda: {"main": "a" * 9_000_000}) for name in (*LINE_FORMATS, "server.xml")),
    *((name, "line has more than", lambda: {"main": "a" * 200_000}) for name in LINE_FORMATS),
    *((name, "is open already", lambda word=word: include_each_other(word)) for name, word in INCLUDES.items()),
    *((name, "20000 includes", lambda word=word: include_twice(word)) for name, word in INCLUDES.items()),
    *((name, "64 deep", lambda word=word: include_deeply(word)) for name, word in INCLUDES.items()),
    *(
        (name, "4096 characters", lambda word=word: {"main": f"{word} /{'[' * 9000}"})
        for name, word in INCLUDES.items()
    ),
    ("keepalived.conf", "names are replaced", lambda: {"main": "~SEQ(a, 99999) ~SEQ(b, 99999) c\n"}),
    ("keepalived.conf", "names are replaced", lambda: {"main": f"$A={'a' * 90_000}\nb{' $A' * 30_000}\n"}),
    ("keepalived.conf", "names are replaced", lambda: {"main": f"include {'{a,b}' * 40}\n"}),
    ("keepalived.conf", "64 deep", lambda: {"main": "a {\n" * 5000}),
    ("corosync.conf", "64 deep", lambda: {"main": "a {\n" * 5000}),
    (
        "corosync.conf",
        "full name",
        lambda: {"main": f"{'a' * 90_000} {{\n{repeat('b@: 1~', 50_000)}}}".replace("~", "\n")},
    ),
    ("elasticsearch.yml", "64 deep", lambda: {"main": "{a: " * 5000}),
    ("elasticsearch.yml", "full name", lambda: {"main": "a" * 90_000 + ":\n" + repeat(" b@: 1\n", 50_000)}),
    ("elasticsearch.yml", "an alias", lambda: {"main": "a0: &a0 b\n" + repeat("a@: &a@ [*a^, *a^]\n", 40)}),
    ("apache.conf", "64 deep", lambda: {"main": "<IfModule a>\n" * 5000}),
    ("apache.conf", "names are replaced", lambda: {"main": "Define a b\n" + "Define a ${a}${a}\n" * 40}),
    ("files of a web server", "names are replaced", lambda: {"main": "Define a b\n" + "Define a ${a}${a}\n" * 40}),
    ("files of a web server", "64 deep", lambda: include_deeply("Include")),
    ("workers.properties", "line has more than", lambda: {"main": "a=b\n" + "a=$(a)$(a)\n" * 40}),
    ("workers.properties", "names are replaced", lambda: {"main": f"a={'b' * 90_000}\nc={'$(a)' * 20_000}\n"}),
    (
        "workers.properties",
        "64 deep",
        lambda: {"main": "t0.port=1\n" + repeat("t@.reference=t^\n", 99) + "worker.a.reference=t99"},
    ),
    *((name, "could add more than", lambda: {"main": ENTITIES}) for name in ("server.xml", "cib.xml")),
    *((name, "64 deep", lambda: {"main": "<a>" * 5000}) for name in ("server.xml", "cib.xml")),
    ("server.xml", "100000 elements", lambda: {"main": f"<a>{'<b/>' * 200_000}</a>"}),
    (
        "server.xml",
        "could add",
        lambda: {"main": f"<!DOCTYPE a [<!ATTLIST b c CDATA '{'d' * 90_000}'>]><a>{'<b/>' * 90_000}</a>"},
    ),
    ("rehearsal.yml", "64 deep", lambda: {"main": "[\n" * 5000}),
    # libyaml reads ahead within a line, and meets its own limit first.
    ("rehearsal.yml", "maximum nesting depth", lambda: {"main": "[" * 5000}),
    ("rehearsal.yml", "aliases add", lambda: {"main": "a0: &a0 {b: c}\n" + repeat("a@: &a@ {<<: [*a^, *a^]}\n", 40)}),
]


def read_with_caps(name: str, directory: Path) -> tuple[str, float]:
    """Return the refusal, and the seconds of processor time. A child reads, with caps on that time and on memory."""
    pid = os.fork()
    if not pid:
        try:
            resource.setrlimit(resource.RLIMIT_CPU, (3, 3))
            started_at = time.process_time()
            try:
                with limit_memory(200 << 20):
                    read_file(name, directory / "main")
            except RefusedError as refusal:
                (directory / "result").write_text(f"{time.process_time() - started_at} {refusal}")
        finally:
            os._exit(0)
    os.waitpid(pid, 0)
    result = directory / "result"
    seconds, _blank, message = result.read_text().partition(" ") if result.exists() else (math.inf, "", "no refusal")
    return message, float(seconds)


@pytest.mark.filterwarnings("ignore:.*use of fork:DeprecationWarning")
@pytest.mark.parametrize(("name", "cause", "build"), EXCESSES, ids=[f"{case[0]}: {case[1]}" for case in EXCESSES])
def test_past_a_limit_it_refuses_within_a_second(
    tmp_path: Path, name: str, cause: str, build: Callable[[], Files]
) -> None:
    for file_name, text in build().items():
        (tmp_path / file_name).write_text(text.replace("DIR", str(tmp_path)))
    message, seconds = read_with_caps(name, tmp_path)
    assert cause in message
    assert seconds < 1


#: format, and the text before, within and after what grows
GROWTH = [
    ("ha.cf", "node a\nbcast eth0\n", "keepalive 1\n", ""),
    ("haresources", "a", " service@ \\\n", " last"),
    ("authkeys", "auth 1\n", "1 sha1 a-long-key-@\n", ""),
    ("keepalived.conf", "", "$A@=1\nblock@ {\n key $A@\n}\n", ""),
    ("corosync.conf", "nodelist {\n", "node {\nname: n@\n}\n", "}\n"),
    (
        "cib.xml",
        "<configuration><resources>",
        '<primitive id="a@" class="lsb" type="a"/>\n',
        "</resources></configuration>",
    ),
    ("sysconfig", "", "A@=1\n", ""),
    ("redis.conf", "", "name@ 1\nrename-command a@ b@\n", ""),
    ("users.acl", "", "user a@ on\n", ""),
    ("elasticsearch.yml", "", "a@:\n  b: [1]\n", ""),
    ("jvm.options", "", "-Da@=1\n", ""),
    ("server.xml", "<a>", '<b c="@"/>\n', "</a>"),
    ("catalina.properties", "", "a@=1\n", ""),
    ("environment", "", "A@=1\n", ""),
    ("apache.conf", "", "<VirtualHost *:@>\nJkMount /a b\n</VirtualHost>\n", ""),
    ("workers.properties", "t.port=1\n", "worker.list=w@\nworker.w@.reference=t\n", ""),
    ("workers.properties", "", "worker.w@.reference=unknown@\n", ""),
    ("unit", "[Service]\n", "A@=1\nB=\n", ""),
    ("rehearsal.yml", "variables:\n", "  a@: 1\n", ""),
]


@pytest.mark.parametrize(("name", "start", "line", "end"), GROWTH, ids=[case[0] for case in GROWTH])
def test_ten_times_the_input_costs_ten_times_as_much(
    tmp_path: Path, name: str, start: str, line: str, end: str
) -> None:
    def read() -> None:
        with contextlib.suppress(RefusedError) if "unknown" in line else contextlib.nullcontext():
            read_file(name, tmp_path / "file")

    costs = []
    # The first call fills caches.
    for count in (30, 30, 300):
        (tmp_path / "file").write_text(start + repeat(line, count) + end)
        costs.append(count_instructions(read))
    assert 0 < costs[2] < 12 * costs[1]


def test_the_page_has_each_limit_with_its_value(project: Path) -> None:
    page = (project / "docs" / "your-files.md").read_text(encoding="utf-8")
    rows = re.findall(r"(?m)^\| `(MAX_\w+)` \| ([\d,]+)( MiB| GiB|) \|", page)
    factors = {"": 1, " MiB": 1 << 20, " GiB": 1 << 30}
    listed = {name: int(number.replace(",", "")) * factors[unit] for name, number, unit in rows}
    assert listed == {name: value for name, value in vars(limits).items() if name.startswith("MAX_")}
