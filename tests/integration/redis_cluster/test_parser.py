# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parsers against the real server: generated variants of a file mean the same to both, or both refuse them."""

from __future__ import annotations

import contextlib
import os
import random
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Optional

import pytest
from module_utils.host.accounts import ROOT
from module_utils.systems.redis_cluster.adopt.directives import _STOCK_LINES
from module_utils.systems.redis_cluster.config.acl import hash_password, parse_acl
from module_utils.systems.redis_cluster.config.parser import parse_config
from module_utils.systems.redis_cluster.read.config_reader import ConfigReader
from module_utils.systems.redis_cluster.read.resp import Client, CommandError, Credentials, Unreachable

sys.path.insert(0, str(Path(__file__).parents[2] / "unit"))

from redis_world import render_node

PROGRAM = os.environ.get("REDIS_SERVER", "/usr/bin/redis-check-rdb")
#: Directives that take any text, so that CONFIG GET returns what the server has read.
TEXT_DIRECTIVES = ("masterauth", "masteruser", "syslog-ident", "tls-key-file-pass", "cluster-announce-ip")
PIECES = ["a", "B", "7", "#", " ", "\t", "\r", "\v", '"', "'", "\\", "\\x41", "\\x4", "\\n", '\\"', "\\'", "é", "\\xff"]


@pytest.fixture
def directory() -> Iterator[Path]:
    # Not tmp_path: it is too long for a Unix socket.
    with tempfile.TemporaryDirectory() as name:
        yield Path(name)


@contextlib.contextmanager
def start_server(directory: Path, text: str, password: str = "") -> Iterator[Optional[Client]]:
    """Yield a connection to a server with this file, or None if the server refuses the file."""
    (directory / "redis.conf").write_bytes(text.encode())
    socket = str(directory / "socket")
    command = ["redis-server", str(directory / "redis.conf"), "--port", "0", "--unixsocket", socket]
    with subprocess.Popen(command, executable=PROGRAM, cwd=directory, stdout=subprocess.DEVNULL) as process:
        try:
            client = None
            deadline = time.monotonic() + 10
            while client is None and process.poll() is None:
                assert time.monotonic() < deadline
                with contextlib.suppress(Unreachable):
                    client = Client(path=socket, credentials=Credentials(password=password))
                time.sleep(0.002)
            with client or contextlib.nullcontext():
                yield client
        finally:
            process.kill()


def generate_line(rng: random.Random) -> str:
    name = "".join(rng.choice([letter, letter.upper()]) for letter in rng.choice(TEXT_DIRECTIVES))
    quote = rng.choice(["", '"', '"', "'"])
    value = rng.choice(["", "", "x"]) + quote + "".join(rng.choices(PIECES, k=rng.randint(1, 3))) + quote
    start = rng.choice(["", "", "  ", "\t", " #"])
    gap = rng.choice([" ", "\t", " \t "])
    end = rng.choice(["", " ", "\r"])
    return start + rng.choice(["{}", '"{}"', "'{}'"]).format(name) + gap + value + end


def test_generated_files_mean_the_same_to_parser_and_server(directory: Path) -> None:
    rng = random.Random(30)
    accepted = 0
    for _variant in range(200):
        (directory / "more.conf").write_bytes(
            f"{generate_line(rng)}\n# With one line, a CR in it would count as its end.".encode()
        )
        lines = [generate_line(rng), "", generate_line(rng)]
        lines.insert(rng.randint(0, 3), rng.choice(["", f"INCLUDE {directory}/more.conf", f'include "{directory}/m*"']))
        text = "\n".join(lines)
        config = parse_config(text, "redis.conf", ConfigReader(ROOT, is_from_root=True).read_include)
        is_valid = not config.errors and all(len(directive.arguments) == 1 for directive in config.directives)
        with start_server(directory, text) as server:
            assert (server is not None) == is_valid, text
            if server is not None:
                accepted += 1
                for name in set(config.names) - {"include"}:
                    assert server.call("CONFIG", "GET", name)[1] == config.get(name), text
                # The sandbox writes the parsed directives out again.
                again = parse_config("\n".join(directive.format() for directive in config.directives))
                assert [line.arguments for line in again.directives] == [line.arguments for line in config.directives]
    assert 50 < accepted < 150


@pytest.mark.parametrize("text", ["", 'save ""', 'save 1 2\nSAVE ""', 'save ""\nsave "900 1"', "save 1 2\nsave 3 4"])
def test_save_points(directory: Path, text: str) -> None:
    with start_server(directory, text) as server:
        assert server is not None
        assert bool(server.call("CONFIG", "GET", "save")[1]) == parse_config(text).has_save_points


def test_lists_switches_and_renamed_commands(directory: Path) -> None:
    text = 'bind 127.0.0.3\nBind "127.0.0.1 -127.0.0.2"\nappendonly YES\nrename-command echo a\nrename-command A b\n'
    config = parse_config(text)
    with start_server(directory, text) as server:
        assert server is not None
        assert server.call("CONFIG", "GET", "bind")[1].replace("-", "").split() == config.bind_addresses
        assert server.call("CONFIG", "GET", "appendonly")[1] == config.get("appendonly")
        assert server.call(config.renamed_commands["ECHO"], "x") == "x"


def test_generated_acl_rules_mean_the_same_to_parser_and_server(directory: Path) -> None:
    rng = random.Random(30)
    secret_hash = hash_password("secret")
    rules = [
        "ON",
        "on",
        "off",
        "reset",
        "nopass",
        "resetpass",
        ">secret",
        f"#{secret_hash}",
        ">secret <secret",
        ">other",
    ]
    rules += ["resetkeys ~*", "allkeys", "resetkeys", "+@all", "allcommands", "-@all", "-get", "(~x* -@all +get)"]
    lines = [f"user u{number}  {' '.join(rng.choices(rules, k=7))}" for number in range(200)]
    text = "\n".join(["user default on nopass ~* +@all", *lines])
    (directory / "users.acl").write_text(text)
    acl = parse_acl(text)
    with start_server(directory, f"aclfile {directory}/users.acl") as server:
        assert server is not None
        for user in acl.users[1:]:
            reply = server.call("ACL", "GETUSER", user.name)
            fields = dict(zip(reply[::2], reply[1::2]))
            assert ("on" in fields["flags"], "nopass" in fields["flags"]) == (user.is_on, user.needs_no_password)
            assert set(fields["passwords"]) == user.password_hashes
            assert (fields["keys"] == "~*", fields["commands"] == "+@all") == (user.has_all_keys, user.has_all_commands)
        with pytest.raises(CommandError, match="WRONGPASS"):
            server.call("AUTH", next(user.name for user in acl.users if not user.is_on), "secret")


def test_the_lines_that_adopt_leaves_out_are_defaults(directory: Path) -> None:
    def read_settings(lines: list[str]) -> dict[str, str]:
        with start_server(directory, "\n".join(lines)) as client:
            assert client
            words = client.call("CONFIG", "GET", "*", *(line.split()[0] for line in _STOCK_LINES))
        return dict(zip(words[::2], words[1::2]))

    defaults = read_settings([])
    known = [line for line in _STOCK_LINES if line.split()[0] in defaults]
    # Three have come with Redis 7.2.
    assert len(known) >= len(_STOCK_LINES) - 3
    assert read_settings(known) == defaults


@pytest.mark.parametrize("text", ["Tr0ub$dor #1 of 16 chars", 'it\'s "16" chars \\n\\', "grün-😀-%h-{{ 1234567 }}"])
def test_the_server_gets_the_texts_of_the_role_as_typed(directory: Path, text: str) -> None:
    variables = {"tls_enabled": True, "tls_cert_file": "/a", "tls_key_file": text, "tls_ca_file": "/c"}
    config = {"tls-key-file-pass": text, "syslog-ident": text}
    rendered = render_node(password=text, config=config, **variables)["instances"][0]["config"]["text"]
    names = ("masterauth", "tls-key-file", *config)
    lines = [line for line in rendered.splitlines() if line.partition(" ")[0] in names]
    with start_server(directory, "\n".join(lines)) as client:
        assert client
        assert [client.call("CONFIG", "GET", name)[1] for name in names] == [text] * len(names)
