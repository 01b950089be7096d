# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets ``keepalived --config-test`` read a configuration: the present one, or one that is not in place yet."""

from __future__ import annotations

import os
import pwd
import re
import signal
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from ....catalogue.finding import Finding
from ....catalogue.rules.configs import CONFIG_INVALID
from ....host.files import read_text
from ....host.paths import expand_pattern
from ....host.process import Run
from ....trust.commands import describe_unsafe_command
from ....trust.files import describe_unsafe_files
from ..config.parser import parse_config
from ..config.preprocessor import read_matching_files
from ..types import Config

#: A line with one of these words is no error.
_WARNING_MARKERS = (
    *("WARNING", "Warning", "NOTICE", "has no preference specified", "Terminated", "Truncating auth_pass"),
    # An instance without an address. keepalived runs it.
    "No VIP specified; at least one is sensible",
    # Scripts run without enable_script_security. keepalived goes on.
    "SECURITY VIOLATION - scripts are being executed but script_security not enabled",
)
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

    document = parse_config(text, path, config_id, read_files)
    if document.is_cut_off:
        reasons.append(f"not all of its includes are known: {'; '.join(document.unreadable)}")
    return next(iter(reasons), "")


class PresentTest(NamedTuple):
    """What keepalived says about the file that it has."""

    version: str
    errors: Sequence[Finding] = ()
    #: why it was not asked, or ''
    not_checked: str = ""


def check_present_file(run: Run, binary: str, path: str, config_id: str) -> PresentTest:
    """Return the version of keepalived, and the result of its own test. Raises OSError."""
    version = ""
    if not describe_unsafe_command([binary]):
        version = "".join(re.findall(r"Keepalived v([\d.]+)", "".join(run([binary, "--version"])[1:])))
    reason = describe_unsafe_command([binary]) or describe_unsafe_files([path])
    if reason := reason or describe_unsafe_includes(read_text(path), path, config_id):
        return PresentTest(version, not_checked=f"keepalived tests its files as root, and {reason}")
    if [int(number) for number in re.findall(r"\d+", version)] < [2, 0, 7]:
        return PresentTest(version, not_checked="keepalived can test its files only since version 2.0.7")
    code, *outputs = run([binary, "--config-test", f"--config-id={config_id}", f"--use-file={path}"])
    errors = []
    for line in parse_test_output(code, "".join(outputs).replace(f"({path}: ", "(")):
        number, text = split_line_number(line)
        errors.append(describe_test_error(text, f"{path}:{number}" if number else path))
    return PresentTest(version, errors)


def split_line_number(line: str) -> tuple[int, str]:
    """Return the line of keepalived.conf that an error names, or 0, and the rest of its text."""
    match = re.match(r"\(Line (\d+)\) *(.*)", line)
    return (int(match[1]), match[2]) if match else (0, line)


def describe_test_error(text: str, location: str) -> Finding:
    """Return the finding for one error of keepalived's test."""
    if "due to insecure" in text:
        text += " (it may distrust the link /bin: write /usr/bin)"
    return Finding("", f"keepalived does not accept this: {text}", location, rule=CONFIG_INVALID.name)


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
