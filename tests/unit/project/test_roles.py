# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A role's variables: named after the role, and the same in defaults, argument specs and documents."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import pytest
import role_docs
import yaml

#: variables of Ansible itself that a task may set
ANSIBLE_VARIABLE = re.compile(r"ansible_\w+$")


class Loader(yaml.CSafeLoader):
    """YAML with Ansible's tags, which are text to us."""


for tag in ("!vault", "!unsafe"):
    Loader.add_constructor(tag, lambda loader, node: loader.construct_scalar(node))  # type: ignore[arg-type]


@cache
def load_yaml(path: Path) -> Any:
    return yaml.load(path.read_text(encoding="utf-8"), Loader=Loader) if path.is_file() else None


def lacks_role_prefix(role: str, name: str) -> bool:
    """Return whether a variable is named neither ``<role>_x`` nor ``__<role>_x``."""
    return not re.match(rf"(__)?{re.escape(role)}_\w+$", name) and not ANSIBLE_VARIABLE.match(name)


def walk_tasks(tasks: Any) -> Iterator[dict[str, Any]]:
    """Yield all tasks of a file, those in blocks behind their block."""
    for task in tasks or ():
        yield task
        for block in ("block", "rescue", "always"):
            yield from walk_tasks(task.get(block))


def list_task_keys(task: dict[str, Any]) -> set[str]:
    """Return the keys of a task, its module among them, without their collection."""
    return {key.split(".")[-1] for key in task}


def list_fact_names(task: dict[str, Any]) -> Iterator[str]:
    """Yield the names that a task registers or sets as facts. A host has them until the end of the run."""
    if isinstance(task.get("register"), str):
        yield task["register"]
    for module in ("ansible.builtin.set_fact", "set_fact"):
        yield from (name for name in task.get(module) or {} if name != "cacheable")


def list_task_vars(task: dict[str, Any]) -> Iterator[str]:
    """Yield the names of a task's vars. Those given to another role are named after that one, and left out."""
    if not list_task_keys(task) & {"include_role", "import_role"}:
        yield from task.get("vars") or {}


def list_assigned_names(tasks: Any) -> Iterator[str]:
    """Yield the names that tasks register, set as facts or give as vars."""
    for task in walk_tasks(tasks):
        yield from list_fact_names(task)
        yield from list_task_vars(task)


def find_overridden_vars(role: Path) -> list[str]:
    """Return ``file: name`` for each task variable that a registered result or a fact overrides.

    Ansible prefers what is registered or a fact. Only vars of ``include_tasks`` win against both.
    """
    files = {path: list(walk_tasks(load_yaml(path))) for path in sorted((role / "tasks").rglob("*.yml"))}
    known = {name for tasks in files.values() for task in tasks for name in list_fact_names(task)}
    return [
        f"{path.relative_to(role)}: {name}"
        for path, tasks in files.items()
        for task in tasks
        if "include_tasks" not in list_task_keys(task)
        for name in list_task_vars(task)
        if name in known
    ]


def find_unprefixed_variables(role: Path) -> list[str]:
    """Return ``file: name`` for each variable of a role that is not named after it."""
    errors = []
    for directory in ("defaults", "vars", "tasks", "handlers"):
        for path in sorted((role / directory).rglob("*.yml")):
            content = load_yaml(path)
            names = list(content or {}) if directory in ("defaults", "vars") else list(list_assigned_names(content))
            if directory == "tasks":
                # The arguments of the task files that the role cluster shares, and the results of the steps.
                names = [name for name in names if not name.startswith(("cluster_", "__cluster_"))]
            errors += [f"{path.relative_to(role)}: {name}" for name in names if lacks_role_prefix(role.name, name)]
    return errors


def compare_defaults(defaults: dict[str, Any], options: dict[str, Any]) -> list[str]:
    """Return how defaults and argument spec differ; a required option has no default and so stands in one only."""
    required = {name for name, option in options.items() if option.get("required")}
    errors = [f"{name}: required, and yet in defaults" for name in sorted(required & set(defaults))]
    errors += [f"{name}: in defaults, not in the spec" for name in sorted(set(defaults) - set(options))]
    errors += [f"{name}: in the spec, not in defaults" for name in sorted(set(options) - required - set(defaults))]
    for name in sorted(set(defaults) & set(options)):
        # a spec's default only documents; where it is given, it must not lie
        if "default" in options[name] and options[name]["default"] != defaults[name]:
            errors.append(f"{name}: default {defaults[name]!r}, but the spec says {options[name]['default']!r}")
        if not options[name].get("description"):
            errors.append(f"{name}: no description")
    return errors


def test_defaults_equal_argument_specs() -> None:
    errors = {}
    for role in role_docs.list_roles():
        spec = role_docs.read_entry_points(role).get("main")
        if spec is None:
            errors[role.name] = ["no argument spec for main"]
            continue
        defaults = load_yaml(role / "defaults" / "main.yml") or {}
        errors[role.name] = compare_defaults(defaults, spec.get("options") or {})
    assert {name: lines for name, lines in errors.items() if lines} == {}


def test_documents_equal_argument_specs() -> None:
    stale = [
        role.name
        for role in role_docs.list_roles()
        if not role_docs.get_page_path(role).exists()
        or role_docs.get_page_path(role).read_text(encoding="utf-8") != role_docs.render_page(role)
    ]
    assert stale == [], "run: make docs"


def test_every_page_has_its_role(project: Path) -> None:
    pages = {page.stem for page in (project / "docs" / "reference").glob("*.md") if page != role_docs.INDEX}
    assert pages <= {"rules", *(role.name for role in role_docs.list_roles())}


def test_variables_are_named_after_their_role() -> None:
    errors = {role.name: find_unprefixed_variables(role) for role in role_docs.list_roles()}
    assert {name: lines for name, lines in errors.items() if lines} == {}


def test_no_secret_is_an_argument_of_a_module_that_logs_its_arguments() -> None:
    """Who turns `*_no_log` off to see an error would find the secret in the system log of the node."""
    errors = [
        f"{path.relative_to(role_docs.ROOT)}: {task['name']}"
        for path in sorted((role_docs.ROOT / "roles").glob("*/tasks/**/*.yml"))
        for task in walk_tasks(load_yaml(path))
        if "steadfast.ha.node_files" in task and "no_log" in task
    ]
    assert errors == []


def find_templates_rendered_twice(role: Path) -> list[str]:
    """Return the templates that more than one task of a role renders: what was checked is not what is written then."""
    text = "\n".join(path.read_text(encoding="utf-8") for path in sorted((role / "tasks").rglob("*.yml")))
    counts = Counter(re.findall(r"[\w@.-]+[.]j2\b", text))
    return sorted(name for name, times in counts.items() if times > 1)


def test_what_was_checked_is_what_is_written() -> None:
    assert {role.name for role in role_docs.list_roles() if find_templates_rendered_twice(role)} == set()


def test_a_template_that_is_rendered_twice_is_found(tmp_path: Path) -> None:
    (tmp_path / "tasks").mkdir()
    (tmp_path / "tasks" / "plan.yml").write_text(
        "x: lookup('template', 'a.conf.j2') ~ lookup('template', 'b.conf.j2')\n"
    )
    (tmp_path / "tasks" / "act.yml").write_text("- template: {src: a.conf.j2}\n")
    assert find_templates_rendered_twice(tmp_path) == ["a.conf.j2"]


def test_no_fact_overrides_a_task_variable() -> None:
    errors = {role.name: find_overridden_vars(role) for role in role_docs.list_roles()}
    assert {name: lines for name, lines in errors.items() if lines} == {}


@pytest.mark.parametrize(
    ("defaults", "options", "error"),
    [
        ({"web_port": 1}, {}, "web_port: in defaults, not in the spec"),
        ({}, {"web_port": {"description": "x"}}, "web_port: in the spec, not in defaults"),
        (
            {"web_port": 1},
            {"web_port": {"description": "x", "required": True}},
            "web_port: required, and yet in defaults",
        ),
        ({"web_port": 1}, {"web_port": {"description": "x", "default": 2}}, "web_port: default 1, but the spec says 2"),
        ({"web_port": 1}, {"web_port": {}}, "web_port: no description"),
    ],
)
def test_a_disagreement_is_found(defaults: dict[str, Any], options: dict[str, Any], error: str) -> None:
    assert compare_defaults(defaults, options) == [error]


def test_agreement_is_left_alone() -> None:
    options = {"web_port": {"description": "x", "default": 1}, "web_name": {"description": "x", "required": True}}
    assert compare_defaults({"web_port": 1}, options) == []


def test_variables_without_the_role_prefix_are_found(tmp_path: Path) -> None:
    role = tmp_path / "web"
    for directory in ("defaults", "tasks"):
        (role / directory).mkdir(parents=True)
    (role / "defaults" / "main.yml").write_text("web_port: 1\nport: 2\n")
    (role / "tasks" / "main.yml").write_text(
        "- block:\n"
        "    - ansible.builtin.command: x\n      register: out\n"
        "    - ansible.builtin.set_fact: {__web_x: 1, fact: 2, cacheable: true}\n"
        "  rescue:\n    - ansible.builtin.debug: {}\n      vars: {note: 1, ansible_become: true}\n"
        "- ansible.builtin.include_role: {name: other}\n  vars: {other_port: 1}\n"
    )
    assert find_unprefixed_variables(role) == [
        "defaults/main.yml: port",
        "tasks/main.yml: out",
        "tasks/main.yml: fact",
        "tasks/main.yml: note",
    ]


def test_vars_that_have_no_effect_are_found(tmp_path: Path) -> None:
    (tmp_path / "tasks").mkdir()
    (tmp_path / "tasks" / "before.yml").write_text(
        "- ansible.builtin.command: x\n  register: a\n- block:\n    - ansible.builtin.set_fact: {b: 1}\n"
    )
    (tmp_path / "tasks" / "main.yml").write_text(
        "- block:\n    - ansible.builtin.debug: {}\n      vars: {a: 2, c: 2}\n"
        "- ansible.builtin.import_tasks: x.yml\n  vars: {b: 2}\n"
        "- ansible.builtin.include_tasks: x.yml\n  vars: {a: 2}\n"
    )
    assert find_overridden_vars(tmp_path) == ["tasks/main.yml: a", "tasks/main.yml: b"]


def test_ansible_markup_becomes_markdown() -> None:
    assert (
        role_docs.format_description("See O(web_port) or C(f(\\)), B(never) I(x).")
        == "See `web_port` or `f()`, **never** *x*."
    )
    assert role_docs.format_description(r"Such as C(.*\.css), C(a\\b).") == r"Such as `.*\.css`, `a\b`."
    assert role_docs.format_description("RFC(1) and ABC(x) stay") == "RFC(1) and ABC(x) stay"


def test_a_table_shows_nested_options_and_survives_bars() -> None:
    table = role_docs.render_tables(
        {
            "main": {
                "options": {
                    "web_sites": {
                        "type": "list",
                        "elements": "dict",
                        "default": [],
                        "description": ["One | site.", "Each with\n a name."],
                        "options": {"name": {"required": True, "description": "Its name.", "choices": ["a", "b"]}},
                    }
                }
            },
            "verify": {"short_description": "Check it"},
        }
    )
    assert "| `web_sites` | list of dict | `[]` | One \\| site. Each with a name. |" in table
    assert "| `web_sites[].name` | str | *required* | Its name. One of `a`, `b`. |" in table
    assert table.index("## Variables") < table.index("## Entry point `verify`")


def find_foreign_defaults(project: Path, play: dict[str, Any]) -> set[str]:
    """Return the variables that a play gives to its roles and that only the defaults of a role it does not run have."""
    roles = {(role if isinstance(role, str) else role["role"]).split(".")[-1] for role in play.get("roles", [])}
    text = str(play.get("roles", []))
    names = {
        name
        for path in project.glob("roles/*/defaults/main.yml")
        if path.parts[-3] not in roles
        for name in load_yaml(path) or {}
    }
    return {name for name in names if name in text and re.search(rf"\b{name}\b(?!\s*\|\s*default\b)(?!')", text)}


def test_playbooks_use_the_defaults_of_roles_that_they_run(project: Path) -> None:
    errors = {
        (path.name, play["name"]): missing
        for path in sorted((project / "playbooks").glob("*.yml"))
        for play in load_yaml(path)
        if (missing := find_foreign_defaults(project, play))
    }
    assert errors == {}


def test_a_play_without_the_role_whose_defaults_it_uses_is_found(project: Path) -> None:
    node = {"role": "steadfast.ha.node", "vars": {"node_members": "{{ pacemaker_members }}"}}
    assert find_foreign_defaults(project, {"roles": [node]}) == {"pacemaker_members"}
    assert find_foreign_defaults(project, {"roles": [node, "steadfast.ha.pacemaker"]}) == set()


def test_no_task_file_of_the_user_can_replace_one_of_ours() -> None:
    """In a file that was itself found by a relative path, Ansible first looks for an import beside the playbook."""
    relative = r": ([\w/]+\.yml)"
    errors = []
    for role in role_docs.list_roles():
        texts = {path: path.read_text(encoding="utf-8") for path in role.glob("tasks/**/*.yml")}
        names = re.findall(f"(?:import_tasks|include_tasks|cluster_\\w*file){relative}", "".join(texts.values()))
        # The role cluster includes these of each system.
        for name in {*names, "check_cluster.yml", "operate.yml", "way_back.yml"}:
            inner = re.findall(f"import_tasks{relative}", texts.get(role / "tasks" / name, ""))
            errors += [f"{role.name}/tasks/{name}: import {{{{ role_path }}}}/tasks/{file}" for file in inner]
    assert errors == []


def test_an_ignored_unreachable_host_does_not_end_the_play() -> None:
    """With any_errors_fatal, which run_once implies, Ansible would stop there and report no failure."""
    errors = {
        f"{path.relative_to(role_docs.ROOT)}: {task['name']}"
        for path in role_docs.ROOT.glob("roles/*/tasks/**/*.yml")
        for outer in walk_tasks(load_yaml(path))
        for task in walk_tasks([outer])
        if task.get("ignore_unreachable") and (outer.get("run_once") or task.get("any_errors_fatal", True))
    }
    assert errors == set()


def test_no_template_hides_a_variable_of_its_role_in_a_raw_block() -> None:
    """It would reach the node as it is written."""
    for path in role_docs.ROOT.joinpath("roles").glob("*/templates/**/*.j2"):
        for block in re.findall(r"(?s){% raw %}.*?{% endraw %}", path.read_text(encoding="utf-8")):
            assert not re.search(rf"{{{{ *({path.parts[-3]}_|ha_|computed)", block), path
