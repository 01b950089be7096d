# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A remedy fits its system, and does not advise what the inventory has already."""

from __future__ import annotations

import ast
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from first_examples import SYSTEMS
from module_utils.catalogue.finding import Finding
from module_utils.catalogue.remedy import ValueAdvice, fit_remedy
from module_utils.pipeline.planning.policy import Verdict, fit_remedies
from pipeline_run import ROOT

CODE = ROOT / "plugins" / "module_utils"
ROLE_OF_VARIABLE = {
    name: path.parts[-3]
    for path in ROOT.glob("roles/*/defaults/main.yml")
    for name in re.findall(r"(?m)^(\w+):", path.read_text(encoding="utf-8"))
}
#: In each, the group is a name that may be a variable.
ADVICE = (
    r"(?<= )(\w+)(?:: |=)\S",
    r"\b[Ss]et (?:[\w-]+ \(|[\w-]+ in )?(\w+)",
    r"(\w+)\)? to (?:true|false|\d)",
    r"\((\w+_enabled)\)",
)
NOT_SET_THEN = {
    # The gate refuses only while the variable lacks that value.
    "keepalived_replace_config",
    "pacemaker_replace_config",
    "redis_cluster_allowed_repairs",
    # It is given with -e, to the playbook that the advice names.
    "maintain_reboot",
    # The advice is to undo a change.
    "redis_cluster_flavour",
    "tomcat_farm",
}
ADVISED = [
    (name, entry, advice)
    for name, system in SYSTEMS.items()
    for entry in (*system.rules, *system.gates)
    for advice in entry.advises
]


def find_texts(node: ast.AST, is_remedy: bool) -> Iterator[str]:
    """Yield the strings that may be a remedy, and are not a part of a ``ValueAdvice``."""
    if isinstance(node, ast.Constant) and isinstance(node.value, str) and is_remedy:
        yield node.value
    callee = ast.unparse(node.func) if isinstance(node, ast.Call) else ""
    if callee == "ValueAdvice" or (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)):
        return
    is_remedy |= callee.endswith((".refuse", "Finding")) or getattr(node, "arg", "") == "remedy"
    for child in ast.iter_child_nodes(node):
        yield from find_texts(child, is_remedy)


def list_texts(directory: Path) -> list[str]:
    return [
        text
        for path in directory.rglob("*.py")
        for text in find_texts(
            ast.parse(path.read_text(encoding="utf-8")),
            is_remedy=bool({"catalogue", "rules", "gates.py"} & set(path.relative_to(CODE).parts)),
        )
    ]


@pytest.mark.parametrize("part", ["catalogue", "pipeline", *(f"systems/{name}" for name in SYSTEMS)])
def test_a_remedy_names_only_its_own_variables_and_advises_a_value_only_by_a_value_advice(part: str) -> None:
    texts = list_texts(CODE / part)
    assert texts
    variables = ROLE_OF_VARIABLE.keys() - NOT_SET_THEN
    assert [text for text in texts if any(variables & set(re.findall(pattern, text)) for pattern in ADVICE)] == []
    system = SYSTEMS.get(part.removeprefix("systems/"))
    roles = {"node", "cluster", "maintain", *([system.name, *system.other_roles] if system else [])}
    words = {word for text in texts for word in re.findall(r"\w+", text)}
    assert [word for word in words if ROLE_OF_VARIABLE.get(word, "node") not in roles] == []


def test_each_advice_belongs_to_its_rule_and_to_a_variable_of_the_system() -> None:
    texts = {advice.text for _name, _entry, advice in ADVISED}
    modules = [module for name, module in sys.modules.items() if name.startswith("module_utils.")]
    assert {
        value.text for module in modules for value in vars(module).values() if isinstance(value, ValueAdvice)
    } <= texts
    for name, entry, advice in ADVISED:
        assert ROLE_OF_VARIABLE[advice.variable] in ("node", name, *SYSTEMS[name].other_roles), entry.name
    for system in SYSTEMS.values():
        for rule in system.rules:
            assert {text for text in texts if text in rule.remedy} <= {advice.text for advice in rule.advises}


@pytest.mark.parametrize(("host", "is_set"), [("a", True), ("b", False), ("", False), ("not-a-member", False)])
def test_the_firewall_is_not_advised_to_a_host_that_has_it(host: str, is_set: bool) -> None:
    [rule] = [rule for rule in SYSTEMS["keepalived"].rules if rule.name == "vrrp-open"]
    finding = rule.complete(Finding(host, "it is open"))
    variables = {"a": {"node_manage_firewall": True}, "b": {"node_manage_firewall": False}}
    verdict = fit_remedies(SYSTEMS["keepalived"], Verdict([finding], [finding]), variables)
    [error] = verdict.errors
    assert verdict.warnings == [error]
    assert ("node_manage_firewall: true" in error.remedy) != is_set
    assert ("node_manage_firewall is true already" in error.remedy) == is_set


@pytest.mark.parametrize(
    ("fields", "value", "remedy"),
    [
        ({}, ["x"], "v is set already. Look. Or wait"),
        ({}, [], "Set v. Or wait"),
        ({"value": False}, False, "v is false already. Look. Or wait"),
        ({"value": False}, None, "Set v. Or wait"),
        ({"value": 1, "key": "k"}, {"k": "1"}, "k in v is 1 already. Look. Or wait"),
        ({"value": 1, "key": "k"}, {"other": 1}, "Set v. Or wait"),
    ],
)
def test_only_the_sentence_that_is_done_is_replaced(fields: Any, value: Any, remedy: str) -> None:
    advice = ValueAdvice("Set v", "v", instead="Look", **fields)
    finding = Finding("", "it is so", remedy="Set v. Or wait")
    assert fit_remedy(finding, [advice], {"a": {"v": value}, "b": {"v": value}}).remedy == remedy
    assert fit_remedy(finding, [advice], {}) == finding
