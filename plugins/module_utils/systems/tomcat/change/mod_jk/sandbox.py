# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests files with a private Apache, in a copy of the node's whole configuration.

``apache2 -t`` is not enough: mod_jk reads its workers later, mod_ssl its keys, and Apache opens logs and ports later.
An error there ends the running Apache at a graceful reload.
"""

from __future__ import annotations

import contextlib
import os
import re
import tempfile
from collections.abc import Iterator, Mapping

from .....host.files import read_text
from .....host.includes import describe_unsafe_config
from .....host.process import Run
from .....parsing.limits import MAX_TEXT_BYTES
from .....trust.commands import describe_unsafe_command
from .....trust.files import describe_unsafe_files
from ...config.file_set import File, read_path, write_path
from ...config.mod_jk.types import Layout
from ...config.ports import Listener
from ..daemon import try_start
from ..sockets import find_free_port

#: Runs Apache as its unit does, but with its runtime files in $1.
_SHELL = """[ ! -e "$1/conf/envvars" ] || . "$1/conf/envvars"
export APACHE_RUN_DIR="$1" APACHE_LOCK_DIR="$1"; shift; exec "$@"
"""
#: What the private Apache must not share with the live one.
_UNSHARED = re.compile(r"(?im)^[ \t]*(PidFile|ScoreBoardFile|DefaultRuntimeDir|JkShmFile|JkLogFile|JkLogLevel)\b.*")
_LISTEN = re.compile(r"(?im)^[ \t]*Listen[ \t]+(\S+).*")
#: The server's name is not known; a certificate cannot be stapled.
_HARMLESS = re.compile(r"AH0055[78]|AH02217|AH02604")


def find_log_errors(log: str) -> list[str]:
    """Return the errors in a log of Apache or mod_jk, without time and process."""
    lines = [line for line in log.splitlines() if re.search(r"[\[:](error|crit|alert|emerg)\]|^[^\[\s]", line)]
    lines = [line for line in lines if not _HARMLESS.search(line)]
    return list(dict.fromkeys(re.sub(r"^(\[[^\]]*\] ?)*(\w+::\S+ \(\d+\): )?", "", line).strip() for line in lines))


class Sandbox:
    """A copy of the configuration with the new files. Its ``Listen`` lines only report what they would open."""

    def __init__(self, run: Run, layout: Layout, files: Mapping[str, File], directory: str) -> None:
        self._run = run
        self._layout = layout
        self._directory = directory
        self._original = layout["config_dir"]
        self._copy = f"{directory}/conf"
        self._listen_count = 0
        for parent, directories, names in os.walk(self._original):
            os.makedirs(self._to_sandbox_paths(parent), 0o700, exist_ok=True)
            for path in (os.path.join(parent, name) for name in directories + names):
                if (
                    os.path.isfile(path)
                    and os.path.getsize(path) <= MAX_TEXT_BYTES
                    and not describe_unsafe_files([path])
                ):
                    # A link is copied as a file, because its target may have a Listen.
                    target = os.path.realpath(path)
                    self._write_copy(path, files[target] if target in files else File(read_path(target)))
                elif os.path.islink(path) or os.path.isfile(path):
                    # A copy of another account's file would look like one of root's.
                    os.symlink(os.path.realpath(path), self._to_sandbox_paths(path))
        for path, file in files.items():
            self._write_copy(path, file)

    def _to_sandbox_paths(self, text: str) -> str:
        return re.sub(rf"(?<![\w/.]){re.escape(self._original)}(?![\w.-])", self._copy, text)

    def _replace_listen(self, match: re.Match[str]) -> str:
        self._listen_count += 1
        return f"Define STEADFAST_LISTEN_{self._listen_count} {match[1]}"

    def _write_copy(self, path: str, file: File) -> None:
        copy = self._to_sandbox_paths(path)
        write_path(copy, file.text if file.target else None)
        if file.content is not None:
            os.makedirs(os.path.dirname(copy), 0o700, exist_ok=True)
            # Not atomic: nothing reads the copy yet, and there are hundreds of files.
            with open(copy, "w", encoding="utf-8", errors="surrogateescape") as stream:
                stream.write(_LISTEN.sub(self._replace_listen, _UNSHARED.sub("", self._to_sandbox_paths(file.content))))
            os.chmod(copy, 0o700)

    def _build_command(self, *arguments: str) -> list[str]:
        directory = self._directory
        directives = [
            f"PidFile {directory}/pid",
            f"DefaultRuntimeDir {directory}",
            f"ErrorLog {directory}/log",
            f"JkShmFile {directory}/shm",
            f"JkLogFile {directory}/jk.log",
            f"Listen 127.0.0.1:{find_free_port()}",
        ]
        program = [self._layout["binary"], "-d", self._copy, "-f", self._to_sandbox_paths(self._layout["main_file"])]
        options = [word for directive in directives for word in ("-c", directive)]
        return ["sh", "-c", _SHELL, "sh", directory, *program, *options, *arguments]

    def _summarize_log(self, log: str) -> str:
        return " ".join(find_log_errors(log)[:4]).replace(self._copy, self._original)[:900]

    def describe_unsafe_files(self) -> str:
        """Return why root must not start Apache with these files, or ''."""
        layout = self._layout
        return (
            describe_unsafe_command([layout["binary"]])
            or describe_unsafe_files([layout["data_dir"]])
            or describe_unsafe_config(layout["main_file"], self._original, {})
            # The new files may include more.
            or describe_unsafe_config(self._to_sandbox_paths(layout["main_file"]), self._copy, {})
        )

    def check_syntax(self) -> tuple[list[Listener], str]:
        """Return each ``Listen`` that is in force, and Apache's error, or ''."""
        code, output, error_output = self._run(self._build_command("-t", "-D", "DUMP_RUN_CFG"))
        endpoints = re.findall(r"(?m)^Define: STEADFAST_LISTEN_\d+=(?:\[?(\S*?)\]?:)?(\d+)$", output)
        error = (self._summarize_log(error_output) or f"exit code {code}") if code else ""
        return [Listener("Listen", address, int(port)) for address, port in endpoints], error

    def try_start(self) -> str:
        """Start Apache on a free port of loopback, and stop it. Return its error or that of mod_jk, or ''."""
        log_path = f"{self._directory}/log"
        is_up = try_start(self._build_command("-D", "FOREGROUND"), log_path, "resuming normal operations")
        # mod_jk goes on after some errors, for example without a worker whose host it cannot resolve.
        log = read_text(f"{self._directory}/jk.log") + ("" if is_up else read_text(log_path))
        if "make_sock" in log:
            # A Listen is in a file outside of Apache's directory, and the live Apache has that port.
            return ""
        for path in re.findall(r"See (/\S+) for more information", log):
            if path != log_path:
                log = self._run(["tail", "-n", "3", path])[1] + log
        return self._summarize_log(log) or ("" if is_up else "it ends without a message")


@contextlib.contextmanager
def open_sandbox(run: Run, layout: Layout, files: Mapping[str, File]) -> Iterator[Sandbox]:
    """Yield a copy of the configuration with these files, and remove it afterwards."""
    with tempfile.TemporaryDirectory(prefix="steadfast-apache-") as directory:
        yield Sandbox(run, layout, files, directory)
