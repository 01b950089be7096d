#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes docs/reference/<role>.md from the argument specs and the templates of each role."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import rule_docs
import template_docs
import yaml

ROOT = Path(__file__).resolve().parents[2]
INDEX = ROOT / "docs" / "reference" / "README.md"
RULES = ROOT / "docs" / "reference" / "rules.md"

#: markup of Ansible's documentation: one argument, in which a backslash protects what would end it, and itself
MARKUP = re.compile(r"\b(?P<kind>[BCEIMOPUV]|RV)\((?P<inner>(?:\\.|[^\\)])+)\)")
#: the section of a guide with which the reference page begins
COMMON_VARIABLES = re.compile(r"## The ten variables that most people need\n\n(?:\|.*\n)+")

Spec = dict[str, Any]


def list_roles() -> list[Path]:
    """Return the directories of all roles, sorted by name."""
    return sorted(path for path in (ROOT / "roles").glob("*") if any(path.rglob("*.yml")))


def get_page_path(role: Path) -> Path:
    """Return the path of a role's page, whether or not it exists."""
    return ROOT / "docs" / "reference" / f"{role.name}.md"


def read_entry_points(role: Path) -> dict[str, Spec]:
    """Return the argument specs of a role, ``main`` first and with the options of ``variables``.

    Raises yaml.YAMLError for a file that is not YAML.
    """
    path = role / "meta" / "argument_specs.yml"
    if not path.exists():
        return {}
    specs = (yaml.safe_load(path.read_text(encoding="utf-8")) or {}).get("argument_specs") or {}
    if "variables" in specs:
        specs["main"]["options"] = specs.pop("variables")["options"]
    return dict(sorted(specs.items(), key=lambda item: (item[0] != "main", item[0])))


def convert_markup(text: str) -> str:
    """Return Ansible's documentation markup (``C(code)``, ``O(option)``, ``B(bold)`` ...) as Markdown."""

    def replace(match: re.Match[str]) -> str:
        inner = re.sub(r"\\([\\)])", r"\1", match["inner"])
        return {"B": f"**{inner}**", "I": f"*{inner}*", "U": f"<{inner}>"}.get(match["kind"], f"`{inner}`")

    return MARKUP.sub(replace, text)


def format_description(text: Any) -> str:
    """Return a description (string or list of paragraphs) as one line that is safe inside a table cell."""
    paragraphs = text if isinstance(text, list) else [text or ""]
    line = " ".join(" ".join(str(paragraph).split()) for paragraph in paragraphs)
    return convert_markup(line).replace("|", "\\|")


def format_value(value: Any) -> str:
    """Return a default or choice as code; YAML's flow style is JSON's, and JSON has one spelling for everything."""
    text = value if isinstance(value, str) and value else json.dumps(value, ensure_ascii=False)
    text = " ".join(str(text).split()).replace("|", "\\|")
    return f"`{text}`" if "`" not in text else f"`` {text} ``"


def format_type(option: Spec) -> str:
    """Return the type of an option, with that of its elements."""
    kind = str(option.get("type", "str"))
    return f"{kind} of {option['elements']}" if "elements" in option else kind


def list_rows(options: Spec, prefix: str = "") -> Iterator[str]:
    """Yield one table row per option, parents before children; ``[]`` marks a list's element."""
    for name, option in options.items():
        path = prefix + name
        default = (
            "*required*" if option.get("required") else format_value(option["default"]) if "default" in option else ""
        )
        text = format_description(option.get("description"))
        if option.get("choices"):
            text += " One of " + ", ".join(format_value(choice) for choice in option["choices"]) + "."
        yield f"| `{path}` | {format_type(option)} | {default} | {text} |"
        if option.get("options"):
            yield from list_rows(option["options"], path + ("[]." if option.get("type") == "list" else "."))


def render_tables(specs: dict[str, Spec]) -> str:
    """Return one table of variables for each entry point."""
    parts = []
    for name, spec in specs.items():
        title = "## Variables" if name == "main" else f"## Entry point `{name}`"
        parts += [title, ""]
        if name != "main" or spec.get("short_description"):
            parts += [format_description(spec.get("short_description")), ""]
        if spec.get("options"):
            parts += [
                "| variable | type | default | meaning |",
                "| --- | --- | --- | --- |",
                *list_rows(spec["options"]),
                "",
            ]
        else:
            parts += ["No variables of its own.", ""]
    return "\n".join(parts)


def render_page(role: Path) -> str:
    """Return the reference page of a role."""
    guide = {"drill": "drills/run.md", "maintain": "systems/day-two.md"}.get(role.name, f"systems/{role.name}.md")
    head = (
        f"# Role `steadfast.ha.{role.name}`\n\n<!-- Generated by `make docs`. -->\n\n"
        f"[The guide](../{guide}) shows how to use this role.\n"
    )
    more = [] if role.name == "checkup" else template_docs.format_section(role.name)
    common = COMMON_VARIABLES.findall((ROOT / "docs" / guide).read_text(encoding="utf-8"))
    return "\n".join([head, *common, render_tables(read_entry_points(role)), *more])


def render_index() -> str:
    """Return the page that lists the reference pages."""
    summaries = {role.name: read_entry_points(role)["main"]["short_description"] for role in list_roles()}
    rows = [f"| [{name}]({name}.md) | {format_description(summary)} |\n" for name, summary in summaries.items()]
    return (
        "# Variables and template values\n\n<!-- Generated by `make docs`. -->\n\n"
        f"| role | what it does |\n| --- | --- |\n{''.join(rows)}\n"
        "[All rules](rules.md) has the names for `ha_accept`.\n"
        "`ansible-doc --list steadfast.ha` lists the modules, and `--type filter` the filters.\n"
        "The site of `make site` has a page for each.\n"
        "[The faults of drills](../drills/faults.md) have a guide. "
        "Their reference is that of the module `drill_fault`.\n"
    )


def main() -> None:
    """Write the pages of all roles, their index, and the list of rules."""
    INDEX.write_text(render_index(), encoding="utf-8")
    RULES.write_text(rule_docs.render_page(), encoding="utf-8")
    for role in list_roles():
        get_page_path(role).write_text(render_page(role), encoding="utf-8")


if __name__ == "__main__":
    main()
