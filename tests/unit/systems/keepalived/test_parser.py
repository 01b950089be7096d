# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parser reads what keepalived reads: both get generated variants of one instance, and have to agree."""

from __future__ import annotations

import json
import os
import subprocess
from pathlib import Path
from typing import Any

import pytest
from keepalived_group import WEB, Group, parse, to_lines
from module_utils.systems.keepalived.config import parser, preprocessor, routers
from module_utils.systems.keepalived.read import dump

INSTANCE = """\
vrrp_instance NAME {
    interface eth0
    virtual_router_id ID
    priority 120
    advert_int 2
    virtual_ipaddress {
        192.0.2.ID/24
    }
}
"""
#: what is replaced in INSTANCE. All variants are in one file, so that keepalived starts only once.
VARIANTS = [
    ("NAME {", "NAME\n{"),
    ("NAME {", '"NAME"{'),
    ("{\n    interface", "{ interface"),
    ("{\n        192.0.2.ID/24\n    }\n}", "{192.0.2.ID/24}}"),
    ("    priority 120\n", ""),
    ("priority 120", "priority 010"),
    ("priority 120", "priority 120#5"),
    ("priority 120", "priority\t120 ! 5\r"),
    ("priority 120", "# priority 120 }"),
    ("priority 120", "priority 120\npriority 121"),
    ("priority 120", "@me priority 50\n@other priority 60"),
    ("priority 120", "@^me priority 50\n@^other priority 60"),
    ("priority 120", "$P=77\npriority $P"),
    ("priority 120", "$P=7\npriority 1${P}1"),
    ("priority 120", "$A=1\n$B=${A}2\n$A=3\npriority $B"),
    ("priority 120", "@me $P=41\n@other $P=42\npriority $P"),
    ("priority 120", "$LINES= \\\n  priority 33 \\\n  version 3\n$LINES"),
    ("priority 120", "$WHO=me\n@$WHO priority 34"),
    ("advert_int 2", "version 3\nadvert_int 0.25"),
    ("advert_int 2", "virtual_ipaddress { 198.51.100.ID }"),
    ("advert_int 2", "virtual_ipaddress_excluded { 2001:DB8:0::ID/64 }"),
    ("advert_int 2", "track_interface { eth1 } priority 35"),
    ("192.0.2.ID/24", "2001:db8::ID/64"),
    ("192.0.2.ID/24", "192.0.2.ID/24 dev eth0 label eth0:ID"),
    ("192.0.2.ID/24", "~SEQ(N, 3) 10.ID.0.${N}"),
    ("192.0.2.ID/24", "~SEQ(N, 4, 6) 10.ID.0.${N}"),
    ("192.0.2.ID/24", "~SEQ(N, 9, -3, 2) 10.ID.0.${N}"),
    ("192.0.2.ID/24", "~SEQx(N, 9, 11) 2001:db8:ID::${N}"),
    ("192.0.2.ID/24", "~LST(N, 5, 8) ~SEQ(M, 2) 10.ID.${N}.${M}"),
    ("NAME {", "NAME_${_INSTANCE} {"),
    ("priority 120", "include parts/priority.conf"),
    ("priority 120", "include ${_PWD}/parts/p*.conf"),
    ("priority 120", "@me include parts/{none,nested}.conf"),
    ("priority 120", "include parts/none*.conf"),
    ("advert_int 2", "virtual_routes { 203.0.113.0/24 dev eth0 }"),
]
#: Runs in namespaces of its own, so the adverts go nowhere, and all processes end with it.
START = """
mount -t tmpfs none /run
ip link add eth0 type veth peer name eth1 && ip address add 192.0.2.254/24 dev eth0
ip link set eth0 up && ip link set eth1 up
keepalived --config-id=me --dont-fork --log-console --vrrp --use-file="$TMPDIR/keepalived.conf" >"$TMPDIR/log" 2>&1 &
until grep -q Entering "$TMPDIR/log"; do kill -0 $!; sleep 0.05; done
kill -"$(keepalived --signum=JSON)" $!
until python3 -m json.tool "$TMPDIR/keepalived.json" 2>/dev/null; do sleep 0.05; done
"""
TOO_DEEP = "includes, parameters and sequences are nested more than 64 deep. Look for one that does not end"
TOO_LONG = "this line has more than 100000 characters. Shorten it"


def run_keepalived(project: Path, directory: Path) -> Any:
    """Return the instances that the real daemon makes of keepalived.conf in a directory."""
    subprocess.run([project / "collection/tools/unpack-programs", "keepalived", "keepalived"], check=True)
    root = project / "build/keepalived"
    environment = {
        "PATH": f"{root}/usr/sbin:/usr/sbin:{os.environ['PATH']}",
        "LD_LIBRARY_PATH": os.pathsep.join({str(path.parent) for path in root.rglob("*.so.*")}),
        "TMPDIR": str(directory),
    }
    namespaces = [
        "unshare",
        "--net",
        "--mount",
        "--pid",
        "--kill-child",
        *(["--map-root-user"] if os.geteuid() else []),
    ]
    output = subprocess.check_output([*namespaces, "sh", "-ec", START], env=environment, text=True, timeout=60)
    return dump.parse_dump(output)


@pytest.mark.programs
@pytest.mark.parametrize("last_lines", ["", "global_defs {\nvrrp_version 3\n}\n"])
def test_the_parser_agrees_with_keepalived(project: Path, tmp_path: Path, last_lines: str) -> None:
    (tmp_path / "parts").mkdir()
    (tmp_path / "parts/priority.conf").write_text("priority 66\n")
    (tmp_path / "parts/nested.conf").write_text("include priority.conf\n")
    blocks = [INSTANCE.replace(old, new) for old, new in VARIANTS]
    assert INSTANCE not in blocks
    text = "".join(block.replace("NAME", "VI_ID").replace("ID", str(number)) for number, block in enumerate(blocks, 1))
    path = tmp_path / "keepalived.conf"
    path.write_text(text + last_lines)

    document = parser.parse_config(text + last_lines, str(path), "me", preprocessor.read_matching_files)
    parsed, unreadable = routers.read_routers(document)
    assert (len(parsed), unreadable) == (len(VARIANTS), [])
    assert {
        router["name"]: (
            router["virtual_router_id"], router["interface"], router["version"], router["priority"],
            router["advert_int"], sorted(routers.list_vips([router])),
        )
        for router in parsed
    } == {
        name: (
            instance["virtual_router_id"], instance["interface"], instance["version"], instance["priority"],
            instance["advert_interval"], sorted(instance["addresses"]),
        )
        for name, instance in run_keepalived(project, tmp_path).items()
    }  # fmt: skip


def test_comment_signs_and_braces_in_quotation_marks_are_text() -> None:
    assert to_lines(parse('a {\nscript "/b #c !d {e}" # f\n}').statements) == [("a", ["script /b #c !d {e}"])]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("a\n}", "keepalived.conf:2: this '}' belongs to no block"),
        ("~LST({a, b}, {1, 2}) c", "keepalived.conf:1: this form of ~SEQ or ~LST is not understood"),
        ("$A=x $A $A\n$A", f"keepalived.conf:2: {TOO_LONG}"),
        ("$A=\\\n$A \\\n$A\n$A", f"keepalived.conf:4: {TOO_DEEP}"),
    ],
)
def test_what_is_not_understood_is_reported(text: str, message: str) -> None:
    assert parse(text).unreadable == [message]


def test_a_file_that_includes_itself_is_reported() -> None:
    document = parser.parse_config("include a", "/a", read_files=lambda path: [(path, "include a")])
    assert document.unreadable == ["a:1: the files include each other: /a is open already. Remove this include"]


@pytest.mark.programs
def test_keepalived_gets_awkward_passwords_and_names_as_typed(project: Path, tmp_path: Path) -> None:
    passwords = ["Tr0ub$do", "a #b !c", "{a} }", "it's", "${x} @~", "grün%&", " a ", "<a>|*?;"]
    instances = [
        {**WEB, "name": f"a{password}", "virtual_router_id": number, "addresses": [f"192.0.2.{100 + number}"]}
        | {"auth": {"password": password}, "arp_check": False}
        for number, password in enumerate(passwords, 1)
    ]
    text = Group(instances=instances, maintenance_file="", script_user="nobody").render()
    (tmp_path / "keepalived.conf").write_text(text, encoding="utf-8")
    run_keepalived(project, tmp_path)
    running = [entry["data"] for entry in json.loads((tmp_path / "keepalived.json").read_bytes())]
    assert [(data["iname"], data["auth_data"]) for data in running] == [(f"a{text}", text) for text in passwords]
