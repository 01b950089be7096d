# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only the shared functions in host/ delete recursively, or change an owner by path.

They use descriptors, and stop at a mount point. The cleanup of ``tempfile.TemporaryDirectory`` is not meant.
"""

from __future__ import annotations

import ast
import re
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

SHARED = ("plugins/module_utils/host/deletion.py", "plugins/module_utils/host/ownership.py")
#: (file, finding) -> why it cannot use the shared functions, and why it is safe. Each excuses one place.
EXCEPTIONS = {
    ("plugins/plugin_utils/lab/nodes.py", "find -delete"): "in the /dev of a new container, before its first process",
    ("plugins/plugin_utils/lab/other_images.py", "rm -r"): "in the container that builds an image; it has no volume",
    ("plugins/plugin_utils/lab/stand_ins.py", "rm -r"): "in the container that builds an image; it has no volume",
    (
        "plugins/module_utils/daemon/host/paths.py",
        "os.chown",
    ): "the daemon ships alone; the path is that of a descriptor",
    ("roles/redis_cluster/templates/tmpfiles.conf.j2", "tmpfiles"): (
        "systemd ages only the copies of the start guard, by descriptors, and stops at a mount point"
    ),
    ("plugins/module_utils/systems/tomcat/change/mod_jk/lock_directory.py", "tmpfiles"): (
        "systemd creates that directory at boot, in an empty /run, before any user can"
    ),
    ("roles/tomcat/templates/steadfast-tomcat@.service.j2", "rm -r"): (
        "systemd runs it at a start, as Tomcat's user, and only if nothing is mounted below"
    ),
    ("roles/keepalived/templates/tmpfiles.conf.j2", "tmpfiles"): (
        "systemd uses descriptors, and the plan refuses a directory with foreign entries"
    ),
}
FUNCTIONS = {"rmtree", "removedirs", "chown", "lchown", "extractall", "unpack_archive", "atomic_move", "preserved_copy"}
#: shutil.move deletes a tree that it cannot rename. The others are methods of AnsibleModule.
QUALIFIED = re.compile(r"shutil\.(move|\*)|os\.\*|.*\.set_(owner|group|\w+_attributes)_if_different")
_START = r"(?<![\w@.])(?<![\w-]-)"
_WORDS = r"(?: +[^\s;&|]+)*? +"
COMMANDS = {
    "rm -r": rf"{_START}rm{_WORDS}(-[a-zA-Z]*[rR]|--recursive)",
    "find -delete": rf"{_START}find{_WORDS}(-delete|-exec(dir)? +(rm|unlink)(?! -r))",
    "xargs rm": rf"{_START}xargs{_WORDS}rm\b",
    "rsync --delete": rf"{_START}rsync{_WORDS}--del",
    "userdel -r": rf"{_START}(userdel|deluser){_WORDS}(-f?r|--remove)",
    "chown": rf"{_START}(chown|chgrp) +\S",
    "install -o": rf"{_START}install{_WORDS}(-[dD]?[og]\b|--owner|--group)",
    "tmpfiles": r"^([RD]!? +[/{]|[dDefvzZ][+!]? +[/{].* ([0-7]{3,4}|-) +[\w{])",
}
#: saves most of the time
_HINT = re.compile(r"(?m) -|xargs|chown|chgrp|^\w\W? ")
#: What follows these words in a message is for the operator.
_ADVICE = re.compile(r"\b[Rr]un( there)?:? '?")
FILE_MODULES = {
    "file",
    "copy",
    "template",
    "unarchive",
    "get_url",
    "uri",
    "assemble",
    "lineinfile",
    "blockinfile",
    "replace",
}


def scan_text(text: str) -> Iterator[str]:
    """Yield the forbidden commands in shell lines, units and other templates."""
    if not _HINT.search(text):
        return
    for line in re.sub(r"\{\{.*?\}\}", "{}", text).replace("\\\n", " ").splitlines():
        if not line.lstrip().startswith("#"):
            yield from (name for name, pattern in COMMANDS.items() for _match in re.finditer(pattern, line))


def to_word(node: ast.expr) -> str:
    if isinstance(node, ast.JoinedStr):
        return "".join(map(to_word, node.values))
    return node.value if isinstance(node, ast.Constant) and isinstance(node.value, str) else "{}"


def scan_python(source: str) -> Iterator[str]:
    nodes = list(ast.walk(ast.parse(source)))
    aliases = {node.asname: node.name for node in nodes if isinstance(node, ast.alias)}
    skipped = {node.value for node in nodes if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)}
    skipped.update(part for node in nodes if isinstance(node, ast.JoinedStr) for part in node.values)
    for node in nodes:
        names = []
        if isinstance(node, ast.Attribute):
            holder = getattr(node.value, "id", "")
            names = [f"{aliases.get(holder, holder)}.{node.attr}"]
        elif isinstance(node, ast.ImportFrom):
            names = [f"{node.module}.{alias.name}" for alias in node.names]
        elif isinstance(node, (ast.List, ast.Tuple, ast.Call)):
            words = map(to_word, node.args if isinstance(node, ast.Call) else node.elts)
            yield from scan_text(" ".join(word for word in words if " " not in word))
        elif isinstance(node, (ast.Constant, ast.JoinedStr)) and node not in skipped:
            text = to_word(node)
            names = [text] if text in FUNCTIONS else []
            yield from scan_text(_ADVICE.split(text)[0])
        yield from (name for name in names if name.rpartition(".")[2] in FUNCTIONS or QUALIFIED.fullmatch(name))


def scan_task(task: dict[str, Any]) -> Iterator[str]:
    for key, value in task.items():
        module = re.sub(r"^ansible\.(builtin|legacy|posix)\.", "", str(key))
        arguments = value if isinstance(value, dict) else dict(re.findall(r"(\w+)=(\S+)", str(value)))
        arguments = {**arguments, **task["args"]} if isinstance(task.get("args"), dict) else arguments
        if module == "file" and re.search(r"absent|\{\{", str(arguments.get("state"))):
            yield "file: absent"
        if module in FILE_MODULES and arguments.keys() & {"owner", "group", "recurse"}:
            yield f"{module}: owner"
        if module == "unarchive" and "--no-same-owner" not in arguments.get("extra_opts", ()):
            yield "unarchive: owners of the archive"
        if module in ("user", "synchronize") and arguments.keys() & {"remove", "move_home", "delete"}:
            yield f"{module}: remove"


def scan_yaml(node: object) -> Iterator[str]:
    if isinstance(node, dict):
        yield from scan_task(node)
        for key, value in node.items():
            if key not in ("name", "msg", "description"):
                yield from scan_yaml(value)
    elif isinstance(node, list):
        words = [item if isinstance(item, str) and " " not in item else "{}" for item in node]
        yield from scan_text(" ".join(words))
        for item in node:
            yield from scan_yaml(item)
    elif isinstance(node, str):
        # An expression may build a list of arguments.
        yield from scan_text(re.sub(r"[\[\]{}',]", " ", node) if node.startswith("{{ [") else node)


def scan_file(name: str, text: str) -> list[str]:
    if name.endswith(".py"):
        return list(scan_python(text))
    if name.endswith(".yml"):
        return list(scan_yaml(yaml.load(text, yaml.CBaseLoader)))
    return list(scan_text(text))


def test_only_shared_functions_delete_recursively_or_change_owners(project: Path, own_files: list[Path]) -> None:
    findings = [
        (str(path), finding)
        for path in own_files
        if path.parts[0] in ("plugins", "roles", "playbooks") and path.suffix != ".md" and str(path) not in SHARED
        for finding in scan_file(path.name, (project / path).read_text(encoding="utf-8"))
    ]
    unexcused = "\n".join(f"{path}: {finding}" for path, finding in Counter(findings) - Counter(list(EXCEPTIONS)))
    assert not unexcused, f"use host/deletion.py, host/ownership.py, or the module node_files:\n{unexcused}"
    assert set(EXCEPTIONS) <= set(findings), "remove the exception that is no longer needed"


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("a.py", "shutil.rmtree(path)"),
        ("a.py", "from shutil import rmtree as wipe"),
        ("a.py", "import shutil as files; files.move(old, new)"),
        ("a.py", "undo.callback(os.lchown, path, 0, 0)"),
        ("a.py", "getattr(os, 'chown')"),
        ("a.py", "module.set_fs_attributes_if_different(arguments, False)"),
        ("a.py", "run(['/bin/rm', '-f', '-R', path])"),
        ("a.py", "run('find', f'{home}/', '-delete')"),
        ("a.py", "run(['sh', '-c', f'cd {path} && chown {user} .'])"),
        ("a.yml", "- block: [{ansible.builtin.file: {path: /a, state: absent}}]"),
        ("a.yml", "- file: path=/a state=absent"),
        ("a.yml", "- ansible.builtin.copy: {dest: /a, group: web}"),
        ("a.yml", "- ansible.builtin.unarchive: {dest: /a}"),
        ("a.yml", "- command: {argv: [install, --owner=web, a, b]}"),
        ("a.yml", "- command: {argv: \"{{ ['rm', '-r'] + paths }}\"}"),
        ("a.yml", "- shell: rm {{ path | quote }} -rf"),
        ("a.j2", "ExecStartPre=+/bin/chgrp web /a"),
        ("a.j2", "ExecStopPost=-rm -rf /a"),
        ("a.j2", "Z /a - web web"),
    ],
)
def test_each_spelling_is_found(name: str, text: str) -> None:
    assert scan_file(name, text)
