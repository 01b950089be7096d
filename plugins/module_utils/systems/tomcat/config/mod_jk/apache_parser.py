# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses the configuration files of Apache, as far as mod_jk and the health check depend on them.

Source: "Configuration Files" and "Configuration Sections" in the manual of Apache httpd 2.4.
A module in ``<IfModule NAME>`` counts as loaded. What depends on another condition is reported as not checked.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Optional

from .....parsing.budget import Budget, check_depth
from .....parsing.text import BYTE_ORDER_MARK, HAS_BYTE_ORDER_MARK, TextError, check_line_length
from ..lines import Line, check_lines
from ..ports import is_wildcard

_ARGUMENT = re.compile(r""""((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|(\S+)""", re.ASCII)
_VARIABLE = re.compile(r"\$\{(\w+)\}")
#: Sections that only say which requests their directives are for.
_PLAIN_SECTIONS = re.compile(r"virtualhost|(location|directory|files)(match)?|require(all|any|none)|limit(except)?")
#: Directives that decide which site gets a request, and where it goes from there.
_ROUTING = re.compile(r"jk(un)?mount|jkmount(file|copy)|jkworker(sfile|property)|server(name|alias)|sslengine")
_INCLUDES = ("include", "includeoptional", "use")
_RULES_FOR_ALL = ("require all granted", "require all denied", "allow from all", "deny from all")


@dataclass(frozen=True)
class Directive:
    """One directive. Its name is in lower case, and its arguments are without quotation marks."""

    name: str
    arguments: list[str]
    where: str
    #: the <Location> or <LocationMatch> that it is in
    location: Optional[Directive] = None


@dataclass
class Scope:
    """The directives of the main server or of a virtual host, with those of the sections in it."""

    directives: list[Directive] = field(default_factory=list)

    def find(self, name: str) -> list[Directive]:
        """Return all directives of a name that have arguments."""
        return [directive for directive in self.directives if directive.name == name and directive.arguments]

    def get(self, name: str) -> str:
        """Return the first argument of the last directive of a name, or ''."""
        return next((directive.arguments[0] for directive in reversed(self.find(name))), "")


@dataclass(frozen=True)
class VirtualHost:
    """A virtual host on one address. ``address`` is * for all."""

    address: str
    port: int
    where: str
    scope: Scope

    @property
    def names(self) -> list[str]:
        """Its host names in lower case, without its own address."""
        aliases = [alias for directive in self.scope.find("serveralias") for alias in directive.arguments]
        return [name for name in list_host_names(self.scope.get("servername"), aliases) if name != self.address]

    @property
    def is_tls(self) -> bool:
        """Whether it speaks HTTPS."""
        return self.scope.get("sslengine").lower() == "on"

    @property
    def is_redirect(self) -> bool:
        """Whether it redirects all paths."""
        redirects = [*self.scope.find("redirect"), *self.scope.find("redirectpermanent")]
        return any("/" in directive.arguments[:-1] for directive in redirects)

    @property
    def access_rules(self) -> list[str]:
        """The directives that decide who gets a page, and those that may bring more of them. In lower case."""
        directives = [
            entry for entry in self.scope.directives if entry.name in ("require", "allow", "deny", *_INCLUDES)
        ]
        return [" ".join([directive.name, *directive.arguments]).lower() for directive in directives]

    @property
    def rewrite_rules(self) -> list[str]:
        """The directives that may send a request elsewhere, or keep it from mod_jk."""
        lines = [" ".join([entry.name, *entry.arguments]) for entry in self.scope.directives]
        return [line for line in lines if line.startswith(("rewrite", "redirect", "proxypass")) or "no-jk" in line]

    @property
    def may_deny(self) -> bool:
        """Whether it may refuse the health check, and still serve other clients."""
        return any(rule not in _RULES_FOR_ALL for rule in self.access_rules)


@dataclass
class ApacheFile:
    """A parsed file."""

    main: Scope = field(default_factory=Scope)
    virtual_hosts: list[VirtualHost] = field(default_factory=list)
    errors: list[str] = field(default_factory=list)
    unchecked: list[Line] = field(default_factory=list)


def list_host_names(server_name: str, aliases: Iterable[str]) -> list[str]:
    """Return the host names of a site in lower case. ``server_name`` may have a scheme and a port."""
    return [name.lower() for name in (re.sub(r"^\w+://|:\d+$", "", server_name), *aliases) if name]


def join_continued(lines: Iterable[Line]) -> Iterator[Line]:
    """Yield the logical lines. A backslash at the end continues a line, also a comment."""
    where = ""
    parts = []
    for line in lines:
        where = where or line.where
        text = line.text.rstrip("\r")
        parts.append(text.removesuffix("\\"))
        if not text.endswith("\\"):
            yield Line(where, "".join(parts).lstrip())
            where = ""
            parts = []
    if parts:
        yield Line(where, "".join(parts).lstrip())


def split_arguments(text: str) -> list[str]:
    """Return the words of a line, without their quotation marks."""
    return [
        bare or re.sub(r"""\\(["'\\])""", r"\1", double or single) for double, single, bare in _ARGUMENT.findall(text)
    ]


def replace_defines(text: str, defines: Mapping[str, str], budget: Budget) -> str:
    """Return a line with the value of each ``${NAME}`` that is known. Raises TextError."""
    return _VARIABLE.sub(
        lambda match: budget.add_expansion(defines[match[1]]) if match[1] in defines else match[0], text
    )


def _is_conditional(section: Directive) -> bool:
    if section.name == "ifmodule":
        return "".join(section.arguments).startswith("!")
    return not _PLAIN_SECTIONS.fullmatch(section.name)


def parse_apache(lines: Sequence[Line], defines: dict[str, str]) -> ApacheFile:
    """Parse one file. ``defines`` has the variables of ``Define`` in earlier files, and gets those of this one."""
    parsed = ApacheFile(errors=check_lines(lines))
    if parsed.errors:
        return parsed
    budget = Budget()
    sections = list[Directive]()
    scope = parsed.main
    for where, raw_text in join_continued(lines):
        if raw_text.startswith(BYTE_ORDER_MARK):
            parsed.errors.append(f"{where}: {HAS_BYTE_ORDER_MARK}")
        text = raw_text.removeprefix(BYTE_ORDER_MARK).strip()
        if not text or text.startswith("#"):
            continue
        try:
            check_depth(len(sections), "sections")
            text = replace_defines(text, defines, budget)
            check_line_length(len(text))
        except TextError as error:
            parsed.errors.append(f"{where}: {error}")
            return parsed
        is_section = text.startswith("<")
        name, *arguments = split_arguments(text[1:].rpartition(">")[0] if is_section else text) or [""]
        directive = Directive(name.lower(), arguments, where)
        if not is_section:
            _add_directive(directive, sections, scope, parsed)
            if directive.name == "define" and len(arguments) == 2 and not any(map(_is_conditional, sections)):
                defines[arguments[0]] = arguments[1]
        elif not name:
            parsed.errors.append(f"{where}: a section has no closing >")
        elif name.startswith("/"):
            if not sections or sections.pop().name != directive.name[1:]:
                parsed.errors.append(f"{where}: <{name}> does not close the last open section")
            elif directive.name == "/virtualhost":
                scope = parsed.main
        else:
            if directive.name == "virtualhost":
                scope = Scope()
                _add_virtual_hosts(directive, sections, scope, parsed)
            sections.append(directive)
    parsed.errors += [f"{section.where}: this section is not closed" for section in sections]
    return parsed


def _add_directive(directive: Directive, sections: Sequence[Directive], scope: Scope, parsed: ApacheFile) -> None:
    name = directive.name
    arguments = directive.arguments
    where = directive.where
    is_routing = bool(_ROUTING.fullmatch(name))
    is_conditional = any(map(_is_conditional, sections))
    if name in _INCLUDES or (name == "sethandler" and "jakarta-servlet" in arguments):
        parsed.unchecked.append(Line(where, "the role does not know which paths this line sends to Tomcat"))
    if is_routing and (is_conditional or "${" in "".join(arguments)):
        parsed.unchecked.append(Line(where, "this line depends on a condition or a variable of Apache"))
    elif name in ("jkmount", "jkunmount") and len(arguments) == 1 and sections and sections[-1].name == "location":
        scope.directives.append(Directive(name, [*sections[-1].arguments[:1], *arguments], where))
    elif not is_conditional or name in ("require", "deny"):
        location = next((section for section in sections if section.name.startswith("location")), None)
        scope.directives.append(replace(directive, location=location))


def _add_virtual_hosts(section: Directive, outer: Sequence[Directive], scope: Scope, parsed: ApacheFile) -> None:
    endpoints = []
    for argument in section.arguments:
        match = re.fullmatch(r"\[?([^$]*?)\]?:(\d+)", argument)
        if match is None or any(map(_is_conditional, outer)):
            parsed.unchecked.append(Line(section.where, "this site has no fixed port, or has a condition"))
        else:
            endpoints.append(("*" if is_wildcard(match[1]) or match[1] == "_default_" else match[1], int(match[2])))
    parsed.virtual_hosts += [VirtualHost(*endpoint, section.where, scope) for endpoint in dict.fromkeys(endpoints)]
