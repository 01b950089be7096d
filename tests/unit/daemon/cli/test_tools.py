# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tools and the FIFO do without a daemon."""

from __future__ import annotations

import pytest
from module_utils.daemon.cli.main import main
from module_utils.daemon.cli.tools.nodes import add_nodes, remove_nodes
from module_utils.daemon.cli.tools.retired import REPLACEMENTS
from module_utils.daemon.control.fifo import extract_messages


@pytest.mark.parametrize("command", [*REPLACEMENTS, "ResourceManager takegroup 10.0.0.9", "ResourceManager givegroup"])
def test_a_tool_without_a_counterpart_says_what_to_use(command: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["tool", *command.split()]) != 0
    assert " use " in capsys.readouterr().err.lower()


def test_only_the_named_nodes_change_in_ha_cf() -> None:
    before = b"#node c\nnode  a\r\nnode b,C # \xff\r\n node d\nnode e # old\nping c"
    assert remove_nodes(before, ["c", "d", "e"]) == b"#node c\nnode  a\r\nnode b # \xff\r\n# old\nping c"
    assert add_nodes(before, ["f"]) == before + b"\nnode f\n"


def test_messages_come_in_pieces_and_between_junk() -> None:
    stream = b"junk>>>\nt=half\n>>>\nt=a\nx=1=2\n(2)y=1\nz=\0\n<<<\n>>>\nt=" + b"x" * 9000 + b"\n<<<\n>>>\nt=b\n<<<\n"
    buffer = bytearray()
    found = []
    for start in range(0, len(stream), 7):
        buffer += stream[start : start + 7]
        found += extract_messages(buffer)
    assert found == [{"t": "a", "x": "1=2"}, {}, {"t": "b"}]
