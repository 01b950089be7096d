# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each place that starts a program by its path asks the rule in ``trust``, and no template is a program."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from module_utils.trust.launchers import INTERPRETERS, WRAPPERS, normalize_name
from module_utils.trust.shell_text import list_commands

STARTS = re.compile(
    r"(subprocess\.)?(Popen|check_call|check_output|getoutput)|subprocess\.(run|call)|AnsibleModule"
    r"|os\.(exec\w+|spawn\w+|posix_spawnp?|system|popen)"
)
ASKS = re.compile(r"describe_unsafe_command\(|_guard\.wrap\(")
_BY_NAME = "a tool of the system, by its name"
_DRILL = "Ansible's own Python, with a program in a directory that the rule has checked"
#: file and function -> why it need not ask
FUNCTIONS = {
    "worker.py _run_timeout_command": _BY_NAME,
    "facts.py _run_command": _BY_NAME,
    "heal_timer.py is_armed": _BY_NAME,
    "heal_timer.py disarm": _BY_NAME,
    "certificates.py _run_openssl": _BY_NAME,
    "heal_timer.py _arm_systemd_timer": _DRILL,
    "heal_timer.py _arm_process": _DRILL,
    "executor.py _spawn_process": _DRILL,
    "run_directory.py _spawn_agent": _DRILL,
    "guard.py run_handover": "only the unit runs it, as the user of the server",
    "command.py send": "the probe has asked at its start",
    "snapshot.py run_server": "check_program has asked",
}
#: task file -> where the rule was asked
TASKS = {
    "mod_jk/tasks/build.yml": "the plan has checked mod_jk_build_dir, and root unpacks the archive as its own",
    "redis_cluster/tasks/source.yml": "the same for the build of Redis",
    "tomcat/tasks/packages.yml": "the plan has checked the converter",
    "keepalived/tasks/synchronized_reload.yml": _BY_NAME,
    "pacemaker/tasks/certificate.yml": _BY_NAME,
    "pacemaker/tasks/qnetd.yml": _BY_NAME,
}


def needs_rule(program: str) -> bool:
    return "/" in program or normalize_name(program) in (*WRAPPERS, *INTERPRETERS)


def find_starts(node: ast.AST, function: str = "") -> Iterator[str]:
    """Yield each function that starts a program without asking."""
    if isinstance(node, ast.FunctionDef):
        if ASKS.search(ast.unparse(node)):
            return
        function = node.name
    if isinstance(node, ast.Call) and STARTS.fullmatch(ast.unparse(node.func)):
        literal = re.match(r"[\w.]+\([\[(]'([^']+)'[,\]]", ast.unparse(node))
        if not literal or needs_rule(literal[1]):
            yield function
    for child in ast.iter_child_nodes(node):
        yield from find_starts(child, function)


def list_task_programs(tasks: object) -> Iterator[str]:
    """Yield the programs of command tasks. A Jinja expression counts as a path."""
    if isinstance(tasks, list):
        for task in tasks:
            yield from list_task_programs(task)
    if not isinstance(tasks, dict):
        return
    for key, value in tasks.items():
        if not re.fullmatch(r"ansible\.builtin\.(command|shell|raw|script)", str(key)):
            yield from list_task_programs(value)
            continue
        command = value if isinstance(value, str) else value.get("cmd") or value["argv"]
        text = re.sub(r"(?s){{.*?}}", "/variable", command if isinstance(command, str) else command[0])
        yield from (words[0] for words in list_commands(text) if "=" not in words[0])


def test_python_asks_before_it_starts_a_program(project: Path) -> None:
    paths = [*project.glob("plugins/module*/**/*.py"), *project.glob("roles/*/files/*.py")]
    sources = {path: text for path in paths if STARTS.search(text := path.read_text())}
    places = [f"{path.name} {name}" for path, text in sources.items() for name in find_starts(ast.parse(text))]
    assert sorted(places) == sorted(FUNCTIONS)


def test_no_task_starts_a_program_by_its_path(project: Path) -> None:
    paths = [*project.glob("roles/*/[th]*/**/*.yml"), *project.glob("playbooks/**/*.yml")]
    sources = {path: text for path in paths if re.search(r"\.(command|shell|raw|script):", text := path.read_text())}
    files = [path for path, text in sources.items() if any(map(needs_rule, list_task_programs(yaml.safe_load(text))))]
    assert {"/".join(path.parts[-3:]) for path in files} == set(TASKS)


def test_a_shell_script_asks_before_it_runs_its_arguments(project: Path) -> None:
    texts = [path.read_text() for path in project.glob("roles/*/files/*") if path.is_file()]
    runners = [text for text in texts if text.startswith("#!/bin/sh") and re.search(r'"\$@"|\beval ', text)]
    assert runners
    assert all(re.search(r'may_root_run .*"\$@"', text) for text in runners)


def test_one_function_packs_programs(project: Path) -> None:
    packs = re.compile(r"""ZipFile\([^)]*["'][wax]["']|create_archive|make_archive""")
    assert [path.name for path in project.glob("plugins/**/*.py") if packs.search(path.read_text())] == ["packing.py"]


def test_no_template_is_a_program(project: Path) -> None:
    templates = [path for path in project.glob("roles/*/templates/**/*.j2") if re.search("(?m)^#!", path.read_text())]
    assert [path.name for path in templates] == ["hbctl.j2"]


@pytest.mark.parametrize(
    "call", ["subprocess.run(argv)", "Popen(['/opt/x'])", "subprocess.call(['env', x])", "AnsibleModule({})"]
)
def test_a_start_is_found(call: str) -> None:
    assert list(find_starts(ast.parse(f"def f():\n {call}"))) == ["f"]
