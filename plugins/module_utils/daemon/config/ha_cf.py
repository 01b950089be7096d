# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses ha.cf line by line with the table of directives, then checks the rules between the directives.

Rules of Linux-HA heartbeat 3.0.6, as measured: every error is reported before the daemon refuses to start; an option
takes several values, of which the last one wins; media read ``udpport`` when they are parsed.
"""

from __future__ import annotations

import re
from dataclasses import dataclass

from . import checks, fencing, media, rules
from .diagnostics import Diagnostic, Findings, Position, PositionKey, Severity, escape_word, find_nearest
from .directives import DIRECTIVES, Directive, Effect, Kind
from .draft import Draft, ParsedValue
from .model import Failback, Respawn, Settings
from .text import BLANKS, LOOKALIKES, MAX_LINE_BYTES, PASTED_COMMENT, Line, Word, split_lines
from .values import Invalid, parse_variable

#: Port of the service ``ha-cluster/udp`` as registered.
DEFAULT_PORT = 694
#: Speed of serial lines.
DEFAULT_BAUD = 19200
_PATHS = ("path",)
_PINGS = {"ping": media.parse_ping, "ping6": media.parse_ping6, "ping_group": media.parse_ping_group}
_DECIMAL_COMMA = re.compile(r"[0-9]+,[0-9]+(ms)?")


@dataclass(frozen=True)
class HaCf:
    """What ha.cf says. ``settings`` is None after an error; ``draft`` is then still as complete as possible,
    so that the other files can be checked against it."""

    settings: Settings | None
    draft: Settings
    diagnostics: tuple[Diagnostic, ...]
    positions: dict[PositionKey, Position]


def parse_ha_cf(
    text: str,
    *,
    file: str = "ha.cf",
    node_name: str | None = None,
    node_severity: Severity = Severity.ERROR,
    default_port: int = DEFAULT_PORT,
) -> HaCf:
    """Parse ha.cf; never raises, whatever the text.

    ``node_name``: this machine's name, which must be among the nodes (a violation is reported with
    ``node_severity``); None leaves that open. ``default_port``: the port when ``udpport`` is not given."""
    findings = Findings(file)
    parser = _Parser(findings, Draft(udpport=default_port))
    if not findings.check_readable(text):
        return HaCf(None, rules.build_settings(parser.draft, Findings(file)), findings.list_sorted(), {})
    for line in split_lines(text):
        parser.parse_line(line)
    settings = rules.build_settings(parser.draft, findings)
    if node_name is not None:
        rules.check_local_node(parser.draft, findings, node_name.lower(), node_severity)
    return HaCf(None if findings.failed else settings, settings, findings.list_sorted(), findings.positions)


class _Parser:
    """Feeds lines into a draft."""

    def __init__(self, findings: Findings, draft: Draft) -> None:
        self.findings = findings
        self.draft = draft

    def parse_line(self, line: Line) -> None:
        for lookalike in line.lookalikes:
            meant, character = LOOKALIKES[lookalike.text]
            wanted = "a '#'" if meant == "#" else "a blank"
            self.findings.error(lookalike, f"{character} only looks like {wanted}; type {wanted}", quote=False)
        words = line.words()
        if not words:
            return
        name = words[0]
        if line.too_long:
            self.findings.error(name, f"the line is longer than {MAX_LINE_BYTES} bytes")
            return
        directive = DIRECTIVES.get(name.text)
        if directive is None:
            self._report_unknown_directive(name)
            return
        start = name.column - 1 + len(name.text)
        values = line.values(start) if directive.kind is Kind.OPTION else line.words(start)
        values, comment = _cut_pasted_comment(directive, values, line)
        if comment is not None and directive.kind is Kind.LINE:
            self.findings.error(
                comment, f"'{escape_word(comment.text)}': '//' does not start a comment here, '#' does", "#"
            )
        elif comment is not None:
            self.findings.warning(comment, PASTED_COMMENT, "#")
        rest = line.rest(start)
        if comment is not None:
            rest = Word(line.content[rest.column - 1 : comment.column - 1].strip(), rest.line, rest.column)
        if not values:
            if comment is None or directive.kind is not Kind.LINE:
                self.findings.warning(name, f"{name.text} has no value; the line is ignored, as Linux-HA does")
            return
        self._parse_directive(directive, name, values, rest)

    def _report_unknown_directive(self, name: Word) -> None:
        if name.text.startswith("//"):
            self.findings.error(name, "'//' does not start a comment in this file, '#' does", "#")
            return
        base = name.text.split("=", 1)[0].rstrip(":")
        if base != name.text and base in DIRECTIVES:
            message = f"'{escape_word(name.text)}' is not a directive: the value follows '{base}' after a blank"
            self.findings.error(name, message, base)
            return
        self.findings.error(name, f"unknown directive '{escape_word(name.text)}'", find_nearest(name.text, DIRECTIVES))

    def _parse_directive(self, directive: Directive, name: Word, values: list[Word], rest: Word) -> None:
        if directive.effect is Effect.REFUSED:
            self.findings.error(name, f"'{name.text}' is not implemented. {directive.remark}")
            return
        if directive.effect is Effect.NONE:
            self.findings.warning(name, f"'{name.text}' has no effect here: {directive.remark}")
        self._check_repetition(directive, name)
        if directive.kind is Kind.OPTION:
            self._parse_option(directive, name, values, rest)
            return
        if name.text == "stonith_host":  # its text may hold a password, and texts are shown to scripts
            self.draft.fences += fencing.parse_stonith_host(self.findings, values, rest)
            return
        if name.text in ("health_check", "cloud_address"):
            self._parse_group_line(name.text, values, rest)
            return
        self.draft.add_text(name.text, rest.text)
        if name.text == "stonith":
            self.draft.fences += fencing.parse_stonith(self.findings, values)
            return
        if directive.kind is Kind.LINE:
            if name.text in ("respawn", "failfast"):
                self._parse_respawn(name.text, values, rest)
            return
        self._parse_medium(name, values)

    def _parse_group_line(self, name: str, words: list[Word], rest: Word) -> None:
        try:
            if name == "health_check":
                self.draft.health_checks.append(checks.parse_health_check(words, rest))
                group = self.draft.health_checks[-1].group
            else:
                self.draft.cloud_commands.append(checks.parse_cloud_command(words, rest))
                group = self.draft.cloud_commands[-1].group
        except Invalid as problem:
            self.findings.error(words[0], f"{name}: {problem.message}", problem.nearest, quote=False)
        else:
            self.findings.record_position(("group", group), words[0])

    def _check_repetition(self, directive: Directive, name: Word) -> None:
        if directive.many:
            return
        # crm and pacemaker are two names of one switch, of which only one may be given
        alias = {"crm": "pacemaker", "pacemaker": "crm"}.get(name.text, "")
        first = self.draft.lines.get(name.text) or self.draft.lines.get(alias)
        self.draft.lines.setdefault(name.text, name)
        if first is None:
            return
        if directive.once:
            self.findings.error(name, f"'{name.text}' may be given only once; '{first.text}' is in line {first.line}")
        else:
            self.findings.warning(name, f"'{name.text}' is given again; this line counts, not line {first.line}")

    def _parse_option(self, directive: Directive, name: Word, values: list[Word], rest: Word) -> None:
        valid_values: list[ParsedValue] = []
        comma = directive.type == "time" and _DECIMAL_COMMA.fullmatch(rest.text)
        hint = f"; a fraction has a point: {rest.text.replace(',', '.')}" if comma else ""
        for word in values:
            value = None
            try:
                value = directive.check(word.text)
            except Invalid as problem:
                self.findings.error(
                    word, problem.message + (hint or _format_unit_hint(directive, values, word)), problem.nearest
                )
                self.draft.invalid_options.add(name.text)
                continue
            valid_values.append(ParsedValue(value, word))
        if len(values) > 1 and not directive.many and len(valid_values) == len(values):
            self.findings.warning(values[1], f"{name.text} has {len(values)} values; only the last one counts{hint}")
        for parsed in valid_values:
            self._store_option(directive, name, parsed)

    def _store_option(self, directive: Directive, name: Word, parsed: ParsedValue) -> None:
        """Store a valid value of an option, and warn about values that are obsolete or misleading."""
        draft = self.draft
        findings = self.findings
        word = parsed.word
        if name.text == "node":
            node = str(parsed.value)
            if node in draft.nodes:
                findings.warning(
                    word, f"node '{node}' is already there (line {draft.nodes[node].line}); it counts once"
                )
            draft.nodes.setdefault(node, word)
            findings.record_position(("node", node), word)
            draft.add_text(name.text, word.text)
            return
        if name.text in ("crm", "pacemaker") and parsed.value:
            findings.record_position(("crm",), word)
            findings.warning(
                word,
                "this daemon does not start Pacemaker; the resources come from haresources. Remove this line, or use "
                "the role steadfast.ha.pacemaker",
            )
        if name.text == "env":
            draft.env.append(parse_variable(word.text))
            draft.add_text(name.text, word.text)
            return
        if name.text == "udpport":
            self._set_port(parsed)
        if name.text == "nice_failback":
            new = Failback.OFF if parsed.value else Failback.LEGACY
            findings.warning(word, f"nice_failback is obsolete; taken as 'auto_failback {new.value}'", "auto_failback")
            draft.values["auto_failback"] = ParsedValue(new, word)
            return
        if name.text == "watchdog":
            findings.record_position(("watchdog", word.text), word)
        if name.text == "debug" and not word.text.isdigit():
            findings.warning(word, f"'{escape_word(word.text)}' is taken as {parsed.value}, as Linux-HA does")
        if name.text == "auto_failback" and parsed.value is Failback.LEGACY:
            findings.warning(word, "auto_failback legacy behaves like 'on' between our own nodes; use 'on' or 'off'")
        draft.values[name.text] = parsed

    def _set_port(self, parsed: ParsedValue) -> None:
        """Set the UDP port for the following media. Warn if earlier media have used another port."""
        number = int(parsed.word.text)
        earlier_media = [word for word, port in self.draft.media_ports if port != number]
        if earlier_media:
            self.findings.warning(
                parsed.word,
                f"udpport {number} comes too late for '{earlier_media[0].text}' in line "
                f"{earlier_media[0].line}, which keeps port "
                f"{self.draft.udpport}: udpport must come before the media",
            )
        self.draft.udpport = number

    def _parse_medium(self, name: Word, words: list[Word]) -> None:
        draft = self.draft
        findings = self.findings
        parse_pings = _PINGS.get(name.text)
        if parse_pings is not None:
            draft.pings.extend(parse_pings(findings, words, draft.ping_words))
            return
        draft.media_lines += 1
        if name.text == "serial":
            baud = draft.values.get("baud")
            draft.serials += media.parse_serial(findings, words, int(baud.word.text) if baud else DEFAULT_BAUD)
            return
        if name.text in ("mcast", "mcast6"):
            draft.media.extend(media.parse_mcast(findings, name, words))
            return
        draft.media_ports.append((name, draft.udpport))
        if name.text in ("ucast", "ucast6"):
            draft.media.extend(media.parse_ucast(findings, name, words, draft.udpport))
        else:
            draft.media.extend(media.parse_bcast(findings, words, draft.udpport))

    def _parse_respawn(self, name: str, words: list[Word], rest: Word) -> None:
        findings = self.findings
        draft = self.draft
        if len(words) < 2:
            findings.error(words[0], f"{name} needs a user and a command: {name} hacluster /usr/lib/heartbeat/ipfail")
            return
        user = words[0]
        program = words[1]
        if program.text.rsplit("/", 1)[-1] == "ipfail":
            draft.ipfail = program
            return
        if not program.text.startswith("/"):
            findings.error(program, f"'{escape_word(program.text)}' is not an absolute path: {name} needs one")
            return
        command = rest.text[program.column - rest.column :].strip()
        findings.record_position(("respawn", user.text, command), user)
        draft.respawns.append(Respawn(user.text, command, vital=name == "failfast"))


def _format_unit_hint(directive: Directive, values: list[Word], word: Word) -> str:
    index = values.index(word)
    if index and word.text.lower() in ("ms", "us", "usec") and directive.type == "time":
        return f"; write it without a blank: {escape_word(values[index - 1].text + word.text)}"
    if not word.text.isascii():
        return " (a comment starts with '#')"
    return ""


def _cut_pasted_comment(directive: Directive, values: list[Word], line: Line) -> tuple[list[Word], Word | None]:
    """Cut the values at a ``//comment`` that follows a blank, as tutorials annotate their lines. What can be a value is
    left alone: the first word of a path, and arguments of a command unless they are plainly prose."""
    for index, word in enumerate(values):
        if not word.text.startswith("//") or line.content[word.column - 2] not in BLANKS:
            continue
        if directive.type in _PATHS and index == 0 and word.text.isascii() and len(word.text) > 2:
            continue
        if directive.kind is Kind.LINE and word.text.isascii() and len(word.text) > 2:
            continue
        return values[:index], word
    return values, None
