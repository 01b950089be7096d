# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Renders templates through Ansible's template lookup, for one host."""

from __future__ import annotations

import os
import re
import traceback
from collections import UserDict
from collections.abc import Iterator, Sequence
from typing import Any, Optional

from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import lookup_loader
from ansible.template import Templar
from jinja2 import TemplateSyntaxError

from ...module_utils.parsing.limits import MAX_TEXT_BYTES
from ...module_utils.parsing.text import (
    BYTE_ORDER_MARK,
    TextError,
    check_size,
    check_text,
    check_utf8,
    decode_text,
)
from ...module_utils.parsing.xml_text import declare_utf8
from ...module_utils.pipeline.errors import ValidationError
from ...module_utils.pipeline.render.templates import ComputedT, Template, add_secret_mark
from ...module_utils.pipeline.rendered_files import CommentStyle, RenderedFile, add_header, format_location, format_mark
from ...module_utils.pipeline.types import Variables
from ..runtime.ansible_internals import TRUSTS_ALL_STRINGS, get_command_option, mark_as_data
from .resolve import ROLES
from .secrets import find_secrets

_HIDDEN_OPTIONS = "a byte order mark (BOM) hides the line #jinja2: from Ansible. Save the file as UTF-8 without BOM"
_IS_UNIT = re.compile(r"\.service(\.d/[^/]+)?$")
_UNDEFINED_NAME = re.compile(r"'(\w+)' is undefined|has no attribute '(\w+)'|filter named '([\w.]+)'")


class _SharedVariables(UserDict[str, object]):
    """Variables that the template lookup does not copy deeply. That would take longer than the rendering."""

    def __deepcopy__(self, _memo: object) -> object:
        return self.data.copy()


class Renderer:
    """Implements ``pipeline.render.templates.Render``. Create one for each host: it holds that host's variables."""

    def __init__(
        self,
        loader: DataLoader,
        templar: Templar,
        task_vars: Variables,
        role_variables: Variables,
        search_path: Sequence[str],
    ) -> None:
        """``role_variables`` are the converted variables of the role. ``search_path`` is that of the task."""
        self._loader = loader
        self._templar = templar
        self._role_variables = role_variables
        self._variables = {**task_vars, **mark_as_data(role_variables)}
        directories = _list_user_directories(
            task_vars.get("playbook_dir"), task_vars.get("ansible_inventory_sources", ())
        )
        self._search_path = list(dict.fromkeys([*map(str, search_path), *directories]))
        #: what the user should know, although the files were rendered
        self.warnings: list[str] = []
        #: the values of the user's own secret variables that the role's variables and the templates use
        self.secrets = find_secrets(" ".join(role_variables), templar, role_variables)
        #: systemd units and drop-ins from the user's templates, or with the user's commands
        self.units: list[RenderedFile] = []
        #: path -> text of each file
        self.texts: dict[str, str] = {}

    def __call__(self, template: Template[ComputedT], computed: ComputedT, path: str) -> RenderedFile:
        """Return the file for ``path`` on the node. Raises ValidationError."""
        name = str(self._role_variables.get(template.variable) or template.name)
        source = self._find_template(template, name)
        if name != template.name:
            _check_source(name, source)
            self.secrets += find_secrets(_read_source(source), self._templar, self._role_variables)
            if not template.is_parsed and not _IS_UNIT.search(path):
                self.warnings.append(f"not checked: the role does not parse {path}, which is rendered from {name}")
        # Includes are searched beside the template, in the role, and among the templates that all roles share.
        search_path = [str(ROLES / template.role), *self._search_path, str(ROLES / "cluster")]
        lookup = lookup_loader.get("ansible.builtin.template", loader=self._loader, templar=self._templar)
        defaults = {key: value for key, value in template.former_defaults.items() if self._variables.get(key) is None}
        for variable, switches in template.entry_switches.items():
            defaults[variable] = [{**entry, **switches[entry["name"]]} for entry in self._variables[variable]]
        try:
            [output] = lookup.run(
                [source],
                variables=_SharedVariables(self._variables, ansible_search_path=search_path),
                template_vars={**defaults, "computed": mark_as_data(computed)},
                **({"convert_data": False} if TRUSTS_ALL_STRINGS else {}),
            )
            # A template without output gives None or a line break, depending on the version of Ansible.
            text = "" if output in (None, "\n") else str(output)
        except Exception as error:  # A template can raise anything.
            raise ValidationError(_describe_failure(name, source, error)) from None
        text = _normalize_output(text, template.comment_style)
        try:
            check_utf8(text)
            check_text(text)
        except TextError as error:
            location = format_location(RenderedFile(path=path, template=name, text="", content=""), error.line)
            raise ValidationError(f"{location}: {error}") from None
        text = add_secret_mark(template.finish(text), self.secrets, template.comment_style)
        content = add_header(text, [format_mark(template.role)], template.comment_style)
        file = RenderedFile(path=path, template=name, text=text, content=content)
        self.texts[path] = text
        extra = str(self._role_variables.get(f"{template.role}_unit_extra", ""))
        if _IS_UNIT.search(path) and (name != template.name or re.search("Exec|Environment|WorkingDirectory", extra)):
            self.units.append(file)
        return file

    def _find_template(self, template: Template[Any], name: str) -> str:
        """Return the path of a template. As with any role, the role's own directory is searched first."""
        directories = [str(ROLES / template.role), *self._search_path] if template.variable else []
        candidates = [
            os.path.join(directory, subdirectory, os.path.expanduser(name))
            for directory in directories or [str(ROLES / template.role)]
            for subdirectory in ("templates", "")
        ]
        paths = list(dict.fromkeys(os.path.realpath(path) for path in candidates if os.path.isfile(path)))
        if not paths:
            raise ValidationError(
                f"{template.variable}: the template {name} was not found. Put it into templates/ beside your playbook "
                f"or beside your inventory, or give its absolute path"
            )
        if len(paths) > 1 and os.path.basename(name) == template.name:
            self.warnings.append(
                f"{paths[1]} is not used, because the role has a template of the same name. To use it, rename it and "
                f"set {template.variable} to the new name"
            )
        return paths[0]


def _read_source(path: str) -> str:
    with open(path, "rb") as file:
        return decode_text(file.read(MAX_TEXT_BYTES))


def _check_source(name: str, path: str) -> None:
    """Raise ValidationError unless Ansible can read a user's template as it was meant."""
    try:
        text = _read_source(path)
        check_size(len(text), text.count("\n"))
        check_utf8(text)
        if text.startswith(f"{BYTE_ORDER_MARK}#jinja2:"):
            raise TextError(_HIDDEN_OPTIONS)
    except TextError as error:
        raise ValidationError(f"template {name}, line {error.line}: {error}") from None
    except OSError as error:
        raise ValidationError(f"template {name}: cannot read {path}: {error.strerror}") from None


def _normalize_output(text: str, style: CommentStyle) -> str:
    """Return the text without what editors add. Jinja does not see a file without markup, and keeps each BOM."""
    text = re.sub(f"(?m)^{BYTE_ORDER_MARK}+", "", text).replace("\r\n", "\n")
    if text and not text.endswith("\n"):
        text += "\n"
    # The file is written in UTF-8, whatever its template says.
    return declare_utf8(text) if style == "xml" else text


def _list_user_directories(playbook_dir: str | None, inventories: Sequence[str]) -> list[str]:
    """Return the directories of the playbooks and the inventories on the command line.

    In a playbook of this collection, ``playbook_dir`` is not where the user's files are.
    """
    paths = [*(get_command_option("args") or ()), *inventories]
    directories = [playbook_dir]
    for path in (os.path.abspath(path) for path in paths if os.path.exists(path)):
        directories += [path, os.path.dirname(path)] if os.path.isdir(path) else [os.path.dirname(path)]
    return [str(directory) for directory in directories if directory]


def _describe_failure(name: str, source: str, error: BaseException) -> str:
    """Return a message with the template, the line and the cause."""
    causes = list(_list_causes(error))
    syntax_error = next((cause for cause in causes if isinstance(cause, TemplateSyntaxError)), None)
    reason = (syntax_error.message if syntax_error else "") or _get_message(error)
    lines = _read_source(source).split("\n")
    # Ansible removes the line with Jinja's options before it compiles a template.
    offset = 1 if lines and lines[0].startswith("#jinja2:") else 0
    number = syntax_error.lineno if syntax_error else _find_line_in_traceback(causes)
    line = number + offset if number else _find_line_by_name(lines, reason)
    place = f"{name}, line {line}" if line else name
    if any(isinstance(cause, UnicodeDecodeError) for cause in causes):
        return f"template {place}: a file that it includes is not in UTF-8. Convert that, for example with iconv"
    if any(isinstance(cause, RecursionError) for cause in causes):
        return f"template {place}: its includes, macros or variables repeat without end. Look for one that uses itself"
    return f"template {place}: {reason.rstrip('.')}. Correct the template, or set the variable that it needs"


def _list_causes(error: Optional[BaseException]) -> Iterator[BaseException]:
    while error is not None:
        yield error
        error = error.__cause__ or error.__context__


def _get_message(error: BaseException) -> str:
    message = error.message if isinstance(error, AnsibleError) else f"{type(error).__name__}: {error}"
    # Before 2.19, the whole template follows. It may contain secrets.
    return re.split(r"\. String: |\n| in search paths?: ", str(message))[0]


def _find_line_in_traceback(causes: Sequence[BaseException]) -> int:
    """Return the line of the template that was running, or 0 if the error was raised outside of it."""
    for frame, line in (entry for cause in causes for entry in traceback.walk_tb(cause.__traceback__)):
        if "__jinja_exception__" in frame.f_globals:
            return line
        if "__jinja_template__" in frame.f_globals:
            return int(frame.f_globals["__jinja_template__"].get_corresponding_lineno(line))
    return 0


def _find_line_by_name(lines: Sequence[str], reason: str) -> int:
    """Return the first line on which Jinja code has the undefined name, or 0."""
    match = _UNDEFINED_NAME.search(reason)
    if match is None:
        return 0
    usage = re.compile(rf"(\{{\{{|\{{%).*\b{re.escape(match.group(match.lastindex or 0))}\b")
    return next((number for number, line in enumerate(lines, 1) if usage.search(line)), 0)
