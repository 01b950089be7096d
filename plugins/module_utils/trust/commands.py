# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides whether root may run a command. SECURITY.md has the rule, and says what it cannot see."""

from __future__ import annotations

import errno
import os
import pwd
import re
import shlex
from collections.abc import Collection, Iterator, Sequence

from .files import Evidence, find_unsafe_part
from .launchers import (
    CODE_VARIABLES,
    HAS_OPERAND,
    INTERPRETERS,
    OPTION_VARIABLES,
    PROPERTIES,
    SCRIPT_MODULES,
    TAKES_CODE,
    WRAPPERS,
    normalize_name,
    split_options,
    split_wrapper,
)
from .shell_text import list_commands, split_words

#: as systemd sets it
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
#: of programs that start each other
_MAX_DEPTH = 30


def is_root(user: str, owners: Collection[int] = (0,)) -> bool:
    """Return whether a name or a number means root, or another uid that counts as root. An unknown user does not."""
    if user.isdecimal():
        return int(user) in owners
    try:
        return pwd.getpwnam(user).pw_uid in owners
    except KeyError:
        return False


def select_root_part(command: Sequence[str], user: str) -> Sequence[str]:
    """Return what root may run of a user's command: all for root, and otherwise what begins with sudo or doas."""
    if is_root(user):
        return command
    for start, word in enumerate(command):
        if normalize_name(word) in ("sudo", "doas"):
            return command[start:]
        if normalize_name(word) == "sh":
            options, operands = split_options(command[start + 1 :], INTERPRETERS["sh"])
            if ("flag", "-c") in options and operands:
                parts = [select_root_part(words, user) for words in list_commands(operands[0], operands[1:])]
                return ["/bin/sh", "-c", "\n".join(map(shlex.join, parts))] if any(parts) else ()
    return ()


def describe_unsafe_command(
    command: Sequence[str],
    directory: str = "/",
    *,
    search_path: str = PATH,
    evidence: Evidence | None = None,
    owners: Collection[int] = (0,),
) -> str:
    """Return why root must not run a command in a directory, or ''. Without root, it is always ''.

    With an empty ``search_path``, a program without a path is not looked up: only what it starts is judged.
    ``owners`` are the uids that count as root. The text ends with the path that has to be corrected.
    It has no other argument than a file that root would run.
    """
    if os.getuid() != 0:
        return ""
    try:
        # Each file is judged before the reader opens it.
        for path in _Reader(directory, search_path, owners).list_files(command):
            if part := find_unsafe_part(path, evidence, owners):
                # Name only existing files: another argument may be a secret.
                is_named = path != part and os.path.isfile(path)
                return f"another user than root can change {f'{path} through {part}' if is_named else part}"
    except OSError as error:
        return f"its files cannot be checked: {error.strerror}"
    return ""


def parse_first_line(script: bytes) -> list[str]:
    """Return the interpreter of a script, and its one argument if it has one. See execve(2)."""
    line = script.partition(b"\n")[0].partition(b"\0")[0]
    return [os.fsdecode(word) for word in line[2:].strip().split(maxsplit=1)] if line.startswith(b"#!") else []


def _read_first_line(path: str) -> list[str]:
    if not os.path.isfile(path):
        return []
    with open(path, "rb") as file:
        return parse_first_line(file.read(256))


def _find_ip_command(arguments: Sequence[str]) -> Sequence[str]:
    """Return what follows ``netns exec NAME`` or ``vrf exec NAME``. ip takes the beginnings of its words, too."""
    for index, (kind, verb) in enumerate(zip(arguments, arguments[1:])):
        if kind.startswith(("net", "v")) and "exec".startswith(verb):
            has_name = {"-a", "-all", "--all"}.isdisjoint(arguments[:index])
            return arguments[index + (3 if has_name else 2) :]
    return ()


class _Reader:
    """Follows a command from program to program. Each method yields the paths of the code that root runs."""

    def __init__(self, directory: str, search_path: str, owners: Collection[int], depth: int = 0) -> None:
        self._directory = directory
        self._search_path = search_path
        self._owners = owners
        self._depth = depth

    def list_files(self, command: Sequence[str]) -> Iterator[str]:
        if self._depth > _MAX_DEPTH:
            raise OSError(errno.ELOOP, "too many programs start each other")
        if not command:
            return
        program, *arguments = command
        names = [normalize_name(program)]
        if candidates := self._search(program, os.X_OK):
            yield from candidates
            path = candidates[-1]
            if interpreter := _read_first_line(path):
                yield from self._start([self._locate(interpreter[0]), *interpreter[1:], path, *arguments])
            names.append(normalize_name(os.path.realpath(path)))
        name = next((name for name in names if name in WRAPPERS or name in INTERPRETERS), names[0])
        if name == "setarch" != names[0]:  # Its other names, such as x86_64, are the architecture.
            yield from self._read_wrapper("linux", arguments)
        elif name in WRAPPERS:
            yield from self._read_wrapper(name, arguments)
        elif name in INTERPRETERS:
            yield from self._read_interpreter(name, arguments)
        elif name == "ip":
            yield from self._start(_find_ip_command(arguments))

    def _start(self, command: Sequence[str]) -> Iterator[str]:
        """As in a new process, a change of the directory ends with that command."""
        return _Reader(self._directory, self._search_path, self._owners, self._depth + 1).list_files(command)

    def _locate(self, path: str) -> str:
        return os.path.join(self._directory, path)

    def _search(self, name: str, mode: int) -> list[str]:
        """Return each path at which a program is looked for, up to the one that has it."""
        if "/" in name:
            return [self._locate(name)]
        if not self._search_path:
            return []
        paths = []
        for directory in self._search_path.split(":"):
            paths.append(self._locate(os.path.join(directory, name)))
            if os.path.isfile(paths[-1]) and os.access(paths[-1], mode):
                break
        return paths

    def _read_wrapper(self, name: str, arguments: Sequence[str]) -> Iterator[str]:
        options, command = split_wrapper(name, arguments)
        starts_shell = name in ("su", "runuser") and "user" not in dict(options)
        if starts_shell:
            options += [("user", user) for user in command[:1]]
        elif name == "chroot" and command:
            yield self._locate(command[0])
        elif name == "systemd-run":
            for key, _equals, value in [value.partition("=") for _meaning, value in options]:
                if key in PROPERTIES:
                    options += [(PROPERTIES[key], word) for word in split_words(value)]
                elif key.startswith("Exec"):
                    yield from self._start(split_words(value.lstrip("@-:+!")))
        elif name == "start-stop-daemon" and {("flag", "--start"), ("flag", "-S")}.isdisjoint(options):
            return
        # setarch takes its operand only as the first argument.
        if starts_shell or (name in HAS_OPERAND and not (name == "setarch" and options)):
            more, command = split_options(command[1:], WRAPPERS[name])
            options += more
        values = dict(options)
        # The programs do not agree on which of several users counts.
        users = [value.lstrip("#").partition(":")[0] for meaning, value in options if meaning == "user"]
        if users and all(user and "$" not in user and not is_root(user, self._owners) for user in users):
            yield from self._start(select_root_part(command, users[0]))
            return
        yield from self._read_options(options)
        if "words" in values:
            yield from self._read_wrapper(name, [*split_words(values["words"].replace("\\_", " ")), *command])
        elif "shell" in values:
            yield from self._read_text(values["shell"], command)
        elif name == "sg":
            yield from self._read_text(" ".join(command), ())
        elif "script" in values:
            yield from self._start([values["script"], *command])
        elif starts_shell:
            yield from self._read_interpreter("sh", command)
        elif name != "script":
            yield from self._read_variables(command)
            yield from self._start(command)

    def _read_interpreter(self, name: str, arguments: Sequence[str]) -> Iterator[str]:
        options, operands = split_options(arguments, INTERPRETERS[name])
        yield from self._read_options(options)
        # Python looks for modules beside its script, or else in the working directory.
        has_local_modules = name == "python" and ("flag", "-I") not in options
        values = dict(options)
        if has_local_modules and "module" in values and self._search_path:
            yield self._directory
        if values.get("module") in SCRIPT_MODULES:
            options, operands = split_options(operands, SCRIPT_MODULES[values["module"]])
            values = dict(options)
        takes_code = name in TAKES_CODE and not values.get("mode", "").startswith("e")
        if not operands or takes_code or {"code", "module", "script"} & values.keys():
            return
        if name == "sh" and list(arguments) == ["-n", *operands]:  # It only tests the syntax.
            return
        if name == "sh" and ("flag", "-c") in options:
            yield from self._read_text(operands[0], operands[1:])
            return
        script = self._locate(operands[0])
        yield script
        if has_local_modules:
            yield os.path.dirname(os.path.realpath(script))
        if os.path.isdir(script):
            for entry in sorted(os.listdir(script)):
                yield from self._start([f"{script}/{entry}"])
        elif name == "sh" and not os.path.exists(script):
            yield from self._search(operands[0], os.R_OK)
        elif name in ("perl", "ruby"):
            yield from self._read_own_first_line(name, script)
        elif name == "node" and options and "/" not in operands[0]:
            # That was the value of one of its many options.
            yield from self._read_interpreter(name, operands[1:])

    def _read_own_first_line(self, name: str, script: str) -> Iterator[str]:
        """Perl and Ruby take options from the ``#!`` line. If it names another interpreter, Perl starts that."""
        words = " ".join(_read_first_line(script)).split()
        for index, word in enumerate(words, 1):
            if name in word:
                yield from self._read_options(split_options(words[index:], INTERPRETERS[name])[0])
                return
        if words and name == "perl":
            yield from self._start([*words, script])

    def _read_options(self, options: Sequence[tuple[str, str]]) -> Iterator[str]:
        for meaning, value in options:
            if meaning == "directory":
                self._directory = self._locate(value)
            elif meaning == "variable":
                yield from self._read_variables([value])
            elif meaning == "script":
                yield self._locate(value)
            elif meaning == "library":
                yield from map(self._locate, value.split(":"))
            elif meaning == "use" and re.match(r"lib\b", value):
                yield from map(self._locate, re.findall(r"[^\s=,'\"()]+", value)[1:])

    def _read_variables(self, words: list[str]) -> Iterator[str]:
        """Take each NAME=VALUE off the start of ``words``."""
        while words and "=" in words[0].partition("/")[0]:
            name, _equals, value = words.pop(0).partition("=")
            if interpreter := OPTION_VARIABLES.get(name):
                yield from self._read_options(split_options(split_words(value), INTERPRETERS[interpreter])[0])
            value = ":".join(map(os.path.expanduser, value.split(":")))
            if name == "PATH":
                if value == PATH and not self._search_path:
                    continue
                value = value.replace("${PATH}", "$PATH").replace("$PATH", self._search_path or PATH)
                self._search_path = value or "."
            if name in CODE_VARIABLES:
                yield from map(self._locate, value.replace(" /", ":/").split(":"))

    def _read_text(self, text: str, parameters: Sequence[str]) -> Iterator[str]:
        outer_directories = []
        former_directory = self._directory
        is_fallback = False
        for words in list_commands(text, parameters):
            if words[0] in ("(", "pushd"):
                outer_directories.append(self._directory)
            elif words[0] in (")", "popd") and outer_directories:
                self._directory = outer_directories.pop()
            was_fallback = is_fallback
            is_fallback = words == ["||"]
            if words in (["("], [")"], ["||"]):
                continue
            if words[0] == "export":
                del words[0]
            yield from self._read_variables(words)
            if words[:1] in (["exec"], ["command"]):
                del words[0]
            # Only these two can have left options here.
            options, words[:] = split_options(words, {"value": "-a"})
            if ("flag", "-v") in options or ("flag", "-V") in options:
                continue
            if words[:1] in (["cd"], ["pushd"]):
                target = former_directory if words[-1] == "-" else self._locate(words[-1])
                former_directory = self._directory
                if was_fallback:  # The next commands may run in either one.
                    yield self._directory
                self._directory = target
            elif words[:1] in (["."], ["source"]):
                yield from self._read_interpreter("sh", words[1:])
            elif words[:1] == ["eval"]:
                yield from self._start(["sh", "-c", " ".join(words[1:])])
            elif words[:1] == ["trap"]:
                yield from self._start(["sh", "-c", *words[1:]])
            else:
                yield from self._start(words)
