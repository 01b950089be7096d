# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The search paths for scripts, and the commands that run a script in a transient systemd unit."""

from __future__ import annotations

from collections.abc import Sequence

OCF_ROOT = "/usr/lib/ocf"
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
#: Without this, systemd starts no transient unit while the machine shuts down.
ALLOW_DURING_SHUTDOWN = "--property=DefaultDependencies=no"
#: The tools of providers look for their credentials there.
HOME = "--setenv=HOME=/root"
#: The output of systemd-run and systemctl begins like this if they did not reach the script or unit.
LAUNCH_ERRORS = ("Failed to start transient", "Failed to connect to bus", "Failed to connect to system scope bus")
_NO_JOURNAL = ("--property=LogLevelMax=err",)


def wrap_in_transient_unit(
    unit: str, argv: Sequence[str], env: Sequence[tuple[str, str]], *, quiet: bool = False
) -> tuple[str, ...]:
    """Return a command that runs ``argv`` in a transient systemd unit.

    It runs outside the daemon's sandbox, and the processes that it starts outlive it.
    """
    options = ("--quiet", "--wait", "--collect", "--pipe", f"--unit={unit}", "--service-type=oneshot")
    settings = ("--property=KillMode=process", "--property=SendSIGHUP=no", ALLOW_DURING_SHUTDOWN, *_NO_JOURNAL * quiet)
    return ("systemd-run", *options, *settings, HOME, *(f"--setenv={name}={value}" for name, value in env), "--", *argv)


def build_kill_command(unit: str) -> tuple[str, ...]:
    """Return the command that kills all processes of a systemd unit."""
    return ("systemctl", "kill", "--signal=KILL", unit)
