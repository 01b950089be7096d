# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Client of the fork server that runs Ansible modules on each machine (`inside/fork_server.py`).

A module spends five sixths of its time on starting Python and importing the same thirty files. The server does that
once, and forks for each task.
"""

from __future__ import annotations

import json
import os
import re
import selectors
import shlex
import socket
import tempfile

from plugins.plugin_utils.lab.entering import LIBRARIES, SCRIPTS, run_in

ADDRESS = "/run/steadfast-lab/fork_server"
_PYTHON = re.compile(r"/usr/bin/python3(\.\d+)?")
_NO_TERMINAL = " && sleep 0"  # what Ansible appends where a connection has no terminal
_SETTING = re.compile(r"\w+=.*", re.DOTALL)
Result = tuple[int, bytes, bytes]


def parse_python_environment(line: str) -> dict[str, str] | None:
    """Return the environment variables of a command that starts Python without arguments, else None."""
    try:
        shell, option, command = shlex.split(line)
        *variables, python = shlex.split(command.removesuffix(_NO_TERMINAL))
    except ValueError:
        return None
    if (shell, option) != ("/bin/sh", "-c") or not _PYTHON.fullmatch(python):
        return None
    if any(_SETTING.fullmatch(word) is None for word in variables) or "$" in command:
        return None
    return dict(word.split("=", 1) for word in variables)


def run_program(pid: int, variables: dict[str, str], program: bytes) -> Result | None:
    """Run `program` in the machine whose init is `pid`.

    Return exit code, stdout and stderr, or None if the fork server is not available.
    """
    with socket.socket(socket.AF_UNIX) as connection:
        address = f"/proc/{pid}/root{ADDRESS}"
        if connection.connect_ex(address):
            run_in(pid, ["/usr/bin/python3", f"{SCRIPTS}/fork_server.py", ADDRESS, LIBRARIES])
            if connection.connect_ex(address):
                return None
        with tempfile.TemporaryFile() as source:
            source.write(program)
            source.seek(0)
            (out, out_end) = os.pipe()
            (err, err_end) = os.pipe()
            socket.send_fds(connection, [json.dumps(variables).encode()], [source.fileno(), out_end, err_end])
        os.close(out_end)
        os.close(err_end)
        output, errors = _read_pipes(out, err)
        try:
            code = connection.recv(16)
        except ConnectionResetError:  # the server exited before it read the request
            return None
    return int(code) if code else -9, output, errors


def _read_pipes(*pipes: int) -> tuple[bytes, ...]:
    """Read all pipes to their end, close them, and return the content of each."""
    buffers = {pipe: bytearray() for pipe in pipes}
    with selectors.DefaultSelector() as selector:
        for pipe in pipes:
            selector.register(pipe, selectors.EVENT_READ)
        while selector.get_map():
            for key, _events in selector.select():
                if chunk := os.read(key.fd, 1 << 16):
                    buffers[key.fd] += chunk
                else:
                    selector.unregister(key.fd)
                    os.close(key.fd)
    return tuple(bytes(buffers[pipe]) for pipe in pipes)
