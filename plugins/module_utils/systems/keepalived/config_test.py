# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets ``keepalived --config-test`` read a configuration that is not in place yet."""

from __future__ import annotations

import os
import pwd
import re
import signal
import tempfile
from pathlib import Path

from ...host.process import Run
from ...host.trust import describe_unsafe_files, expand_pattern
from .parser import parse_config
from .preprocessor import read_matching_files
from .types import Config

#: A line with one of these words is no error.
_WARNING_MARKERS = ("WARNING", "Warning", "NOTICE", "has no preference specified", "Terminated", "Truncating auth_pass")
_TERMINATED = (-signal.SIGTERM, 128 + signal.SIGTERM)
_RELATIVE_INCLUDE = re.compile(r"(?m)^([ \t]*(?:@\S+[ \t]+)?include[rmwba]?[ \t]+)(?![/$\s])")


def has_user(name: str) -> bool:
    """Return whether a user exists on this machine."""
    try:
        pwd.getpwnam(name)
    except KeyError:
        return False
    return True


def describe_unsafe_includes(text: str, path: str, config_id: str) -> str:
    """Return why root must not let keepalived read what a configuration includes, or ''. Raises OSError."""
    reasons = []

    def read_files(pattern: str) -> list[tuple[str, str]]:
        if reason := describe_unsafe_files(expand_pattern(pattern)):
            reasons.append(reason)
            return []
        return read_matching_files(pattern)

    parse_config(text, path, config_id, read_files)
    return next(iter(reasons), "")


def run_config_test(run: Run, config: Config, config_id: str) -> list[str]:
    """Return keepalived's errors. The user and the check script that the role has yet to install do not count."""
    text = config["conf"]["text"]
    config_dir = os.path.dirname(config["conf"]["path"])
    text = _RELATIVE_INCLUDE.sub(lambda match: f"{match[1]}{config_dir}/", text).replace("${_PWD}", config_dir)
    if not has_user(config["user"]):
        text = re.sub(r"(?m)^([ \t]*script_user) .*$", r"\1 root", text)
    # keepalived does not trust a script below a directory that others can write to, such as /tmp.
    with tempfile.TemporaryDirectory(prefix="steadfast-validate-", dir="/run") as directory:
        os.chmod(directory, 0o755)  # noqa: S103 - new; the checks' user has to enter
        for entry in config["support_files"]:
            if "content" in entry and not os.path.exists(entry["path"][0]) and entry["path"][0] in text:
                copy = Path(directory, os.path.basename(entry["path"][0]))
                copy.write_text(entry["content"], encoding="utf-8")
                copy.chmod(0o755)
                text = text.replace(entry["path"][0], str(copy))
        path = Path(directory, "keepalived.conf")
        path.touch(0o600)
        path.write_text(text, encoding="utf-8")
        code, output, error_output = run(
            [config["binary"], "--config-test", f"--config-id={config_id}", f"--use-file={path}"]
        )
    return parse_test_output(code, (output + error_output).replace(str(path), "keepalived.conf"))


def parse_test_output(code: int, output: str) -> list[str]:
    """Return the errors, given the exit code (negative for a signal) and the output of the test.

    The exit code alone is not enough. It is not 0 after a warning, and version 2.2.7 ends every test of a configuration
    with scripts by sending SIGTERM to itself.
    """
    # Some messages come twice, once with the name of the file.
    lines = [line.strip().replace("(keepalived.conf: ", "(") for line in output.splitlines() if line.strip()]
    if code == 0:
        return []
    if not lines and code not in _TERMINATED:
        return [f"keepalived --config-test ended with {code} as exit code, and printed nothing"]
    return list(dict.fromkeys(line for line in lines if not any(word in line for word in _WARNING_MARKERS)))
