# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds values that YAML or INI has changed before the role gets them, such as ``0123``, ``8.10`` or ``no``."""

from __future__ import annotations

import ast
import datetime
import re
import shlex
import warnings
from collections.abc import Callable, Iterator, Mapping
from enum import Enum, auto
from typing import NamedTuple, Optional

from ansible.module_utils.common.yaml import yaml_load

from ..errors import ErrorMessage
from .options import Option
from .paths import is_secret, matches
from .ranges import find_range


class SourceLine(NamedTuple):
    """The line of a file in which a value was written."""

    #: returns the line. That may have to decrypt a file
    read: Callable[[], str]
    #: where the value begins, from 0. None in an INI inventory.
    column: Optional[int]


#: Returns the line of a value, or None if that is unknown.
FindLine = Callable[[object], Optional[SourceLine]]


class _Kind(Enum):
    #: a number or a switch: ``0.50`` and ``yes`` arrive as what was meant
    SETTING = auto()
    #: text for a program that also takes numbers and switches
    PARAMETER = auto()
    TEXT = auto()
    SECRET = auto()


#: These are text by their type, and hold a number.
_NUMBERS = "**.interval **timeout **.start_delay **.score **maxmemory"
#: The places that the argument specs leave open, and that hold text.
_TEXTS = """
    heartbeat_vip_groups.services* heartbeat_env.* tomcat_environment.* tomcat_instances.environment.*
    drill_power_environment.* drill_*_command
"""
_PARAMETERS = """
    pacemaker_**.parameters.* pacemaker_environment.* pacemaker_fence_devices.ports.* pacemaker_node_attributes.*
    tomcat_applications.parameters.* elasticsearch_config.node.attr.* drill_about.*
"""
#: These are written as true or false, and a program may want the word, such as the country NO.
_TRUE_OR_FALSE = "tomcat_applications.parameters.* elasticsearch_config.node.attr.*"
#: The places that the argument specs leave open, and where a dictionary can only be a text with ": ".
_WITHOUT_DICTIONARIES = """
    *_sysctl.* *_environment.* heartbeat_env.* heartbeat_directives.* heartbeat_vip_groups.services.arguments
    keepalived_*.notify.* pacemaker_**.parameters.* pacemaker_**.meta.* pacemaker_sbd_options.* pacemaker_*properties.*
    pacemaker_qdevice.heuristics.* redis_cluster_password redis_cluster_users.passwords redis_cluster_config.*
    redis_cluster_instances.config.* elasticsearch_jvm_options elasticsearch_data_dir elasticsearch_keystore.*
    tomcat_*_options.* tomcat_*.options.* tomcat_executor.* tomcat_farm.* tomcat_*.environment.*
    tomcat_applications.parameters.* tomcat_applications.resources.* mod_jk_*_options.*
"""
#: Ansible splits a text at its commas if a list is expected. The entries of these lists can have commas.
_WITH_COMMAS = "redis_cluster_*passwords redis_cluster_users.passwords keepalived_scripts.check"
_YAML_SCALAR = re.compile(r"(?:&\S+\s+)?(\d{4}-\d\d-\d\d +\d[^,\]}#]*|[-+]?[\d.][\w.:+-]*)")
_SWITCH_AFTER_KEY = re.compile(r"(?i)\S+:\s+(yes|no|on|off)\b")
_INI_ASSIGNMENT = re.compile(r"\w\s*=\s*(\S+)")
_OCTAL_OR_SEXAGESIMAL = re.compile(r"[-+]?0[0_]*[1-7]_*[0-7][0-7_]*|.*:.*")


def check_literals(variable: str, option: Option, value: object, find_line: FindLine) -> list[str]:
    """Return an error for each part of a value that is not what the user has typed. No message shows a secret.

    ``value`` is templated, and not converted yet.
    """
    return [
        ErrorMessage(text, "changed-by-parser") for text in _check_value(variable, variable, option, value, find_line)
    ]


def _check_value(path: str, place: str, option: Option, value: object, find_line: FindLine) -> Iterator[str]:
    """``place`` is ``path`` with the positions in lists."""
    if isinstance(value, Mapping):
        if option.get("type", "raw") == "raw" and matches(path, _WITHOUT_DICTIONARIES):
            yield f"{place}: is a dictionary. YAML makes one of a text with ': ' or in {{ }}. Put the text into quotes"
            return
        for key, entry in value.items():
            nested = option.get("options", {}).get(key, {})
            yield from _check_scalar(f"{place}, a key", _Kind.TEXT, key, find_line)
            if isinstance(entry, bool) and matches(f"{path}.{key}", _TRUE_OR_FALSE):
                yield from _check_switch(f"{place}.{key}", entry, find_line(key))
            yield from _check_value(f"{path}.{key}", f"{place}.{key}", nested, entry, find_line)
    elif isinstance(value, (list, tuple)):
        element: Option = {**option, "type": option.get("elements", "raw")}
        for index, entry in enumerate(value):
            yield from _check_value(path, f"{place}[{index}]", element, entry, find_line)
    elif option.get("type") == "list" and isinstance(value, str) and "," in value and matches(path, _WITH_COMMAS):
        yield f"{place}: contains ',', where Ansible would split it. Write a list, and put each entry into quotes"
    elif value is not None and "choices" not in option:
        yield from _check_scalar(place, _classify(path, option, value), value, find_line)


def _classify(path: str, option: Option, value: object) -> _Kind:
    declared = option.get("elements" if option.get("type") == "list" else "type", "raw")
    if declared not in ("str", "path", "raw"):
        return _Kind.SETTING
    if is_secret(path):
        return _Kind.SECRET
    if declared != "raw":
        return _Kind.SETTING if matches(path, _NUMBERS) or find_range(path) else _Kind.TEXT
    if matches(path, _TEXTS) or (isinstance(value, float) and path.lower().endswith("version")):
        return _Kind.TEXT
    return _Kind.PARAMETER if matches(path, _PARAMETERS) else _Kind.SETTING


def _check_scalar(place: str, kind: _Kind, value: object, find_line: FindLine) -> Iterator[str]:
    is_text = kind in (_Kind.TEXT, _Kind.SECRET)
    if isinstance(value, bool):
        if is_text:
            yield f"{place}: must be text, but YAML reads words such as yes, no and on as a switch. {_advise('no')}"
        return
    line = find_line(value)
    spelling = line and _find_spelling(line, value)
    if isinstance(value, str):
        if spelling and (lost := re.search(r"[#\\]", spelling)):
            yield f"{place}: contains '{lost[0]}', which an INI inventory drops. Put the value into single quotes"
    elif line and spelling:
        is_changed = _OCTAL_OR_SEXAGESIMAL.fullmatch(spelling) if kind is _Kind.SETTING else spelling != str(value)
        if is_changed and spelling != str(value):
            yield f"{place}: {_describe_change(spelling, value, kind, is_ini=line.column is None)}"
    elif isinstance(value, (datetime.datetime, bytes)) or (is_text and isinstance(value, float)):
        yield f"{place}: must be text, but was read as a number or a time, which can change it. {_advise('8.10')}"
    elif kind is _Kind.SECRET and isinstance(value, int):
        yield f"{place}: must be text, but was read as a number, which can change it. {_advise('0123')}"


def _check_switch(place: str, value: bool, key_line: Optional[SourceLine]) -> Iterator[str]:
    """Ansible knows the line of a key, but not that of a boolean."""
    word = key_line and key_line.column is not None and _SWITCH_AFTER_KEY.match(key_line.read(), key_line.column)
    if word:
        yield f"{place}: {_describe_change(word[1], str(value).lower(), _Kind.TEXT, is_ini=False)}"


def _advise(example: str) -> str:
    return f"Put it into quotes, as in '{example}'"


def _describe_change(spelling: str, value: object, kind: _Kind, *, is_ini: bool) -> str:
    reader = "an INI inventory" if is_ini else "YAML"
    example = "0123" if kind is _Kind.SECRET else spelling
    advice = _advise(example) + (f""", or "'{example}'" in the line of a host""" if is_ini else "")
    if kind is _Kind.SECRET:
        return f"{reader} reads it as a number or a time, and changes it. {advice}"
    return f"{reader} reads {spelling} as {value}. {advice}. If you mean {value}, write that"


def _find_spelling(line: SourceLine, value: object) -> Optional[str]:
    """Return how a value is written in its line. None if it is not there, because a template has computed it."""
    if line.column is not None:
        match = None if isinstance(value, str) else _YAML_SCALAR.match(line.read(), line.column)
        return match[1].strip() if match and _is_same(_parse_yaml(match[1]), value) else None
    words = [word for word in _INI_ASSIGNMENT.findall(line.read()) if _is_same(_parse_ini(word), value)]
    if isinstance(value, str):
        return next((word for word in words if word != value and word[0] not in "\"'"), None)
    spellings = [word.strip("\"'") for word in words]
    return next((spelling for spelling in spellings if spelling != str(value)), spellings[0] if spellings else None)


def _is_same(parsed: object, value: object) -> bool:
    return parsed == value and isinstance(value, type(parsed))


def _parse_yaml(word: str) -> object:
    try:
        return yaml_load(word)
    except ValueError:
        return word


def _parse_ini(word: str) -> object:
    """Return the value of a word in the line of a host: Ansible splits it like a shell, and reads Python's literals."""
    try:
        word = "".join(shlex.split(word, comments=True))
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")
            return ast.literal_eval(word)
    except (ValueError, SyntaxError, TypeError):
        return word
