# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the files in ``vars/`` of a role that apply to a node's distribution."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path
from string import Template
from typing import TypedDict, Union

from ansible.module_utils.common.yaml import yaml_load

from ...module_utils.pipeline.errors import ValidationError
from ...module_utils.pipeline.variables.options import Option
from .resolve import ROLES

_FAMILIES = ("Debian", "RedHat")
#: a variable in one of these files
Value = Union[str, int, list[str], dict[str, str], dict[str, list[str]]]


class Facts(TypedDict, total=False):
    """The facts of Ansible that choose and fill the files."""

    os_family: str
    distribution: str
    distribution_major_version: str
    distribution_version: str
    architecture: str


def list_files(role: str, facts: Facts) -> list[Path]:
    """Return the files for these facts, the most general one first.

    Without a known family they are those of Debian. Ansible reads the defaults of a role before its first task, which
    gathers the facts and calls ``check_family``.
    """
    family = facts["os_family"] if facts.get("os_family") in _FAMILIES else _FAMILIES[0]
    # To Ansible, RedHat is the family and also one distribution of it.
    name = "RHEL" if facts.get("distribution") == "RedHat" else facts.get("distribution")
    major = facts.get("distribution_major_version")
    version = facts.get("distribution_version")
    stems = dict.fromkeys([family, f"{family}-{major}", name, f"{name}-{version}"])
    return [path for stem in stems if (path := ROLES / role / "vars" / f"{stem}.yml").exists()]


def load_distribution(role: str, facts: Facts) -> dict[str, Value]:
    """Return the variables of these files without the prefix ``__ROLE_``. A later file replaces whole variables.

    The files have no Jinja. ``$releasever`` and ``$basearch`` mean what they mean to dnf.
    """
    words = {"releasever": facts.get("distribution_major_version"), "basearch": facts.get("architecture")}
    variables: dict[str, Value] = {}
    for path in list_files(role, facts):
        variables.update(yaml_load(Template(path.read_text(encoding="utf-8")).safe_substitute(words)))
    return {name.removeprefix(f"__{role}_"): value for name, value in variables.items()}


def list_distribution_options(roles: Iterable[str]) -> dict[str, Option]:
    """Return the variables in which ``vars/main.yml`` of these roles has the result of ``load_distribution``."""
    return {f"__{role}_distribution": {"type": "dict"} for role in roles}


def check_family(facts: Facts) -> None:
    """Raise ValidationError if the roles do not know the packages and paths of this distribution."""
    if facts.get("os_family") not in _FAMILIES:
        raise ValidationError(
            f"the distribution {facts.get('distribution')} (family {facts.get('os_family')}) is not supported. "
            "Use Debian, Ubuntu, RHEL, Rocky Linux, AlmaLinux, or a distribution that is derived from one of them"
        )
