# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each command and each YAML block of the docs is checked by the parser or the specification that it is meant for."""

from __future__ import annotations

import argparse
import contextlib
import functools
import importlib
import re
import shlex
import subprocess
import textwrap
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from changes import read_groups
from module_utils.daemon.cli.main import COMMANDS
from module_utils.pipeline.operations.verbs import VARIABLES
from pipeline_run import ROOT, collection_errors, load_options, resolve_variables

# isort: split
from ansible.parsing.splitter import parse_kv
from ansible.plugins.loader import module_loader

PATTERNS = ("README.md", "CONTRIBUTING.md", "docs/**/*.md", "roles/*/*.md", "inventories/**/*.md", "examples/**/*.md")
PAGES = sorted(path for pattern in PATTERNS for path in ROOT.glob(pattern))
PLAYBOOKS = [*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("examples/**/*.yml")]
BLOCK = re.compile(r"(?ms)^ *```(\w*)\n(.*?)^ *```")
ROLES = [path.name for path in (ROOT / "roles").iterdir()]
PREFIXES = tuple(f"{name}_" for name in (*ROLES, "ha"))
SYSTEMS = ("heartbeat", "keepalived", "pacemaker", "redis_cluster", "elasticsearch", "tomcat")
SECTIONS = ["Set up", "Verify", "Drill", "Day two", "Troubleshoot"]
PLAYBOOK_OPTIONS = {
    "-i",
    "-e",
    "-v",
    "--check",
    "--diff",
    "--tags",
    "--skip-tags",
    "--limit",
    "--ask-become-pass",
    "--ask-vault-pass",
}


class Loader(yaml.SafeLoader):
    """Knows the tags of Ansible."""


for tag in ("!unsafe", "!vault"):
    Loader.add_constructor(tag, lambda loader, node: loader.construct_scalar(node))


@functools.cache
def load_known_variables() -> dict[str, Any]:
    """Return the options of all roles, and the variables that only a playbook reads."""
    code = "".join(re.sub(r"(?m)^ *#.*", "", path.read_text()) for path in PLAYBOOKS)
    names = [
        *re.findall(r"(?<![.\w])([a-z]\w+) (?:\| default|is (?:not )?defined)", code),
        "ha_accept",
        "ha_client_ports",
        "ha_no_log",
        "ha_system",
        "demo_dir",
    ]
    return {**{name: {"type": "raw"} for name in names}, **load_options(ROLES)}


def check_variable(name: str, value: object) -> Iterator[str]:
    options = load_known_variables()
    if name not in options:
        yield f"unknown variable {name}"
        return
    try:
        resolve_variables({name: options[name]}, {name: value}, lambda text: text)
    except collection_errors.ValidationError as error:
        yield from (message for message in error.messages if "{{" not in message)


def check_module(name: str, arguments: object) -> Iterator[str]:
    path = module_loader.find_plugin(name)
    if not path:
        yield f"no module {name}"
    elif name.startswith("steadfast") and isinstance(arguments, dict):
        text = "".join(file.read_text() for file in (Path(path), *ROOT.glob("plugins/doc_fragments/*.py")))
        yield from (f"{name} has no option {option}" for option in arguments if f"\n  {option}:" not in text)


def check_data(data: object) -> Iterator[str]:
    """Check the variables and modules in an inventory, a play, or a part of one."""
    if isinstance(data, list):
        for entry in data:
            yield from check_data(entry)
    if isinstance(data, dict):
        for key, value in data.items():
            is_group = isinstance(value, dict) and bool({"hosts", "children"} & set(value))
            if str(key).startswith(("steadfast.ha.", "ansible.builtin.")):
                yield from check_module(key, value)
            elif str(key).startswith(PREFIXES) and not is_group:
                yield from check_variable(key, value)
            else:
                yield from check_data(value)


def check_playbook_command(words: list[str]) -> Iterator[str]:
    yield from (f"unknown option {word}" for word in words if word.startswith("-") and word not in PLAYBOOK_OPTIONS)
    playbook = next((word.removeprefix("steadfast.ha.") for word in words if word.startswith("steadfast.ha.")), "")
    if playbook and not (ROOT / "playbooks" / f"{playbook}.yml").exists():
        yield f"no playbook {playbook}"
    verb = re.sub(f"^({'|'.join(SYSTEMS)})_", "", playbook)
    verb_variables = {name for names in VARIABLES.values() for name in names}
    for text in (text for option, text in zip(words, words[1:]) if option == "-e" and not text.startswith("@")):
        for name, value in (yaml.safe_load(text) if text.startswith("{") else parse_kv(text)).items():
            yield from check_variable(name, value)
            if name in verb_variables and name not in VARIABLES.get(verb, verb_variables):
                yield f"{playbook} does not read {name}"


def build_hbctl_parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser()
    commands = parser.add_subparsers()
    for name in set(COMMANDS.values()):
        importlib.import_module(f"module_utils.daemon.cli.{name}").add_parser(commands)
    return parser


def check_command(line: str) -> Iterator[str]:
    """Check the syntax of any command, and the arguments of our own."""
    if subprocess.run(["bash", "-n", "-c", line], capture_output=True, check=False).returncode:
        yield f"not a shell command: {line}"
        return
    words = shlex.split(re.split(r" (?:\|\|?|&&|>) ", line)[0] if "hbctl" in line else line, comments=True)
    if "ansible-playbook" in words:
        yield from check_playbook_command(words[words.index("ansible-playbook") :])
    elif "hbctl" in words:
        with contextlib.suppress(SystemExit):
            build_hbctl_parser().parse_args(words[words.index("hbctl") + 1 :])
            return
        yield f"hbctl refuses: {line}"
    elif words[:1] == ["make"]:
        targets = re.findall(r"(?m)^([\w-]+):", (ROOT / "Makefile").read_text()) + read_groups()["ALL"]
        yield from (f"no make target {word}" for word in words[1:] if "=" not in word and word not in targets)
    for path in re.findall(r"ansible_collections/steadfast/ha/(\S+)", line):
        yield from [] if (ROOT / path).exists() else [f"no file {path}"]


def check_page(text: str) -> Iterator[str]:
    for language, indented in BLOCK.findall(text):
        block = textwrap.dedent(indented).replace("\\\n", " ")
        if language == "yaml":
            yield from check_data(list(yaml.load_all(block, Loader)))
        lines = (
            re.findall(r"(?m)^[$#] (.+)", block) if language == "console" else block.splitlines() * (language == "sh")
        )
        for line in lines:
            yield from check_command(line)
    names = {*ROLES, *(path.stem for pattern in ("playbooks/*", "plugins/*/*") for path in ROOT.glob(pattern))}
    yield from (f"no {name}" for name in re.findall(r"steadfast\.ha\.([a-z_]+)\b", text) if name not in names)


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_what_a_page_shows_can_be_copied(page: Path) -> None:
    assert list(check_page(page.read_text(encoding="utf-8"))) == []


@pytest.mark.parametrize(
    "block",
    [
        "yaml\nall: {vars: {heartbeat_dedtime: 3}}",
        "yaml\nelasticsearch_install: tarball",
        "yaml\n- steadfast.ha.elasticsearch_info: {wiat: 1}",
        "console\n$ ansible-playbook steadfast.ha.keepalived_drian",
        "console\n$ ansible-playbook steadfast.ha.keepalived_uninstall -e ha_node=web1",
        "sh\nsudo hbctl stauts",
        "sh\nmake dmeo",
        "sh\necho 'open",
    ],
)
def test_a_mistake_is_found(block: str) -> None:
    assert list(check_page(f"```{block}\n```"))


@pytest.mark.parametrize("system", SYSTEMS)
def test_the_page_of_a_system_has_all_for_the_first_day(system: str) -> None:
    text = (ROOT / "docs" / "systems" / f"{system}.md").read_text(encoding="utf-8")
    introduction, *sections = text.split("\n## ")
    *tasks, troubles = sections
    assert [section.partition("\n")[0] for section in sections] == SECTIONS
    assert re.search(rf"!\[.+\]\(\.\./images/topology-{system}\.svg\)", introduction)
    assert all("\n$ ansible-playbook " in task for task in tasks)
    assert troubles.count("\n\n**") == 3
    verbs = [path.stem for path in ROOT.glob(f"playbooks/{system}_*.yml") if "ha_verb" in path.read_text()]
    assert [verb for verb in verbs if f"steadfast.ha.{verb}" not in text] == []
