# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parser of corosync.conf reads what the real corosync reads."""

from __future__ import annotations

import itertools
import os
import random
import subprocess
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from module_utils.host.inspection import Inspector
from module_utils.systems.pacemaker.change.validate import is_name_resolution_error, run_corosync_test
from module_utils.systems.pacemaker.config.corosync.changes import COMPARED_SECTIONS, compare_keys
from module_utils.systems.pacemaker.config.corosync.file import summarize_file
from module_utils.systems.pacemaker.config.corosync.parser import (
    ParseError,
    get_declared_link,
    index_nodes,
    list_nodes,
    parse_cmap,
    parse_config,
)
from module_utils.systems.pacemaker.read import files as read_files

#: Starts corosync without a network and with its own /run, and prints its keys. It ends with its PID namespace.
DUMP_KEYS = """
ip link set lo up
for directory in /run /var/lib /dev/shm; do mount -t tmpfs none $directory; done
mkdir /var/lib/corosync
corosync -f -c "$0" >&2 &
for attempt in $(seq 200); do corosync-cmapctl && exit; kill -0 $!; sleep 0.05; done
exit 1
"""
SYSTEM = ("system", ["allow_knet_handle_fallback=yes", "sched_rr=no", "move_to_root_cgroup=no"])
QUORUM = ("quorum", ["provider=corosync_votequorum", "two_node=1"])
LOGGING = (
    "logging",
    [
        "to_stderr=yes",
        ("logger_subsys", ["subsys=QUORUM", "debug=off"]),
        ("logging_daemon", ["name=other", "debug=off"]),
    ],
)


def make_node(number: int, *options: str) -> tuple[str, list[Any]]:
    return "node", [f"ring0_addr=127.0.0.{number}", *options]


KNET_NODES = [make_node(n, f"ring1_addr=127.0.1.{n}", f"nodeid={n}", f"name=n{n}") for n in (1, 2)]
FILES = {
    "knet": [
        (
            "totem",
            [
                "version=2",
                "cluster_name=lab # not a comment",
                "token=01500",
                "join=60",
                "join=70",
                ("interface", ["linknumber=1", "knet_link_priority=5", "mcastport=5420"]),
                ("interface", ["knet_ping_interval=300", "knet_ping_timeout=900"]),
            ],
        ),
        ("totem", ["max_messages=20"]),
        ("nodelist", KNET_NODES),
    ],
    "ringnumber": [
        (
            "totem",
            [
                "version=2",
                "cluster_name=lab",
                ("interface", ["ringnumber=0", "knet_link_priority=3"]),
                ("interface", ["ringnumber=1", "knet_link_priority=3", "mcastport=5420"]),
            ],
        ),
        ("nodelist", KNET_NODES),
    ],
    "without nodeid": [
        ("totem", ["version=2", "cluster_name=lab", "transport=udpu", ("interface", ["bindnetaddr=127.0.0.0"])]),
        ("nodelist", [make_node(1), make_node(2, "name=b", "quorum_votes=2")]),
    ],
}


def format_variant(entries: list[Any], rng: random.Random) -> str:
    """Return the settings as text in a random order, with random blanks, comments and line ends."""

    def choose_blanks() -> str:
        return rng.choice(["", " ", "\t", "  \t "])

    text = ""
    for entry in rng.sample(entries, len(entries)):
        end = choose_blanks() + rng.choice(["\n", "\r\n", "\n\n", "\n # comment { a: b }\n"])
        if isinstance(entry, str):
            name, value = entry.split("=", 1)
            text += f"{choose_blanks()}{name}{choose_blanks()}:{choose_blanks()}{value}{end}"
        else:
            text += f"{choose_blanks()}{entry[0]}{choose_blanks()}{{{end}"
            text += f"{format_variant(entry[1], rng)}{choose_blanks()}}}{end}"
    return text


@pytest.mark.skipif(os.geteuid() != 0, reason="corosync needs root")
@pytest.mark.usefixtures("pacemaker_programs")
@pytest.mark.parametrize(("name", "seed"), list(itertools.product(FILES, range(4))))
def test_the_keys_are_those_of_the_running_corosync(name: str, seed: int, tmp_path: Path) -> None:
    text = format_variant([*FILES[name], SYSTEM, QUORUM, LOGGING], random.Random(seed))
    (tmp_path / "corosync.conf").write_bytes(text.encode())
    command = ["unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "sh", "-ec", DUMP_KEYS]
    result = subprocess.run(
        [*command, tmp_path / "corosync.conf"], capture_output=True, text=True, timeout=60, check=False
    )
    assert result.returncode == 0, result.stderr
    running_keys = {key: value for key, value in parse_cmap(result.stdout).items() if key.startswith(COMPARED_SECTIONS)}
    keys = parse_config(text).keys
    assert compare_keys(running_keys, keys) == {}
    assert len(index_nodes(running_keys)) == 2
    assert index_nodes(running_keys) == index_nodes(keys)


@pytest.mark.usefixtures("pacemaker_programs")
@pytest.mark.parametrize(
    ("text", "line"),
    [
        ("totem {\n", 1),
        ("}\n", 1),
        ("totem {\n  token\n}\n", 2),
        ("totem\n{\n}\n", 1),
        ("\n{\n}\n", 2),
        ("totem { version: 2 }\n", 1),
        ("totem { # comment\n}\n", 1),
        ("totem {\n} # comment\n", 2),
    ],
)
def test_a_syntax_error_is_refused_with_its_line(text: str, line: int, programs: Any) -> None:
    with pytest.raises(ParseError) as error:
        parse_config(text)
    assert error.value.line == line
    with programs.write_temporary_file(text) as path:
        code, output, error_output = programs.run(["corosync", "-t", "-c", path])
    assert code != 0
    assert "parser error" in output + error_output


@pytest.mark.usefixtures("pacemaker_programs")
def test_corosync_tests_any_layout_before_the_key_exists(programs: Any, tmp_path: Path) -> None:
    text = format_variant(
        [*FILES["knet"], ("totem", ["secauth=on"]), ("system", [f"state_dir={tmp_path}"]), QUORUM], random.Random(0)
    )
    file = {"path": "/etc/corosync/corosync.conf", "template": "mine.j2", "text": text}
    assert run_corosync_test(programs, file) == []
    (error,) = run_corosync_test(programs, {**file, "text": "totem{\n\ttoken: soon\n}\n" + text})
    assert error.startswith("corosync.conf:2 (rendered from mine.j2): corosync does not accept it")
    assert not is_name_resolution_error(error)
    # the role node may still add the address
    (error,) = run_corosync_test(programs, {**file, "text": text.replace("127.0.", "198.18.")})
    assert is_name_resolution_error(error)


@pytest.mark.usefixtures("pacemaker_programs")
def test_a_test_writes_no_log_and_still_finds_wrong_logging(programs: Any, tmp_path: Path) -> None:
    path = tmp_path / "corosync.conf"
    base = format_variant([*FILES["knet"], ("system", [f"state_dir={tmp_path}"]), QUORUM], random.Random(0))

    def count_errors(options: str) -> tuple[int, int]:
        text = f"{base}logging {{\nto_logfile: yes\n{options}\n}}\n"
        path.write_text(text)
        files: Any = {"findings": [], "not_checked": []}
        with mock.patch.object(read_files, "describe_unsafe_files", return_value=""):
            read_files._test_corosync_conf(Inspector(programs.run), programs, str(path), files)
        errors = run_corosync_test(programs, {"path": str(path), "template": "mine.j2", "text": text})
        return len(files["findings"]), len(errors)

    options = f"logfile: {tmp_path}/all.log\nlogger_subsys {{\nsubsys: MAIN\nlogfile : {tmp_path}/main.log\n}}"
    assert count_errors(options) == (0, 0)
    assert list(tmp_path.glob("*.log")) == []
    assert count_errors(f"logfile: {tmp_path}/missing/all.log") == (1, 1)
    assert count_errors(f"{options}\nto_syslog: perhaps") == (1, 1)


@pytest.mark.parametrize("options", ["", "to_syslog: yes", "logger_subsys {\nsubsys: MAIN\n\tto_syslog:yes\r\n}"])
def test_a_test_writes_nothing_to_the_journal(options: str) -> None:
    keys = parse_config(read_files.turn_logging_off(f"logging {{\n{options}\n}}")).keys
    assert keys["logging.to_syslog"] == "no"
    assert "yes" not in keys.values()


def test_a_file_of_corosync_2_keeps_its_rings_and_its_nodes() -> None:
    rings = "".join(f"interface {{\nringnumber: {n}\nbindnetaddr: 10.0.{n}.0\n}}\n" for n in (0, 1))
    nodes = "".join(f"node {{\nring0_addr: {address}\n}}\n" for address in ("192.0.2.1", "db2"))
    config = parse_config(f"totem {{\nclear_node_high_bit: yes\n{rings}}}\nnodelist {{\n{nodes}}}\n")
    interfaces = config.root.find_sections("totem", "interface")
    assert {get_declared_link(section): section.get("bindnetaddr") for section in interfaces} == {
        0: "10.0.0.0",
        1: "10.0.1.0",
    }
    assert [(node_id, node.name) for node_id, node in list_nodes(config.keys)] == [
        (0x40000201, "192.0.2.1"),
        (None, "db2"),
    ]
    assert len(index_nodes(config.keys)) == 2


def test_the_state_has_no_inline_key_and_no_comment() -> None:
    assert "horse" not in str(summarize_file("# horse\ntotem {\nkey: horse\n}\n", ""))
    assert "horse" not in str(summarize_file("horse\n", ""))
