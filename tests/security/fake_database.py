# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a local user runs to get the password of Redis or Elasticsearch. It writes all that it gets into LOG.

    fake_database.py NAME LOG ADDRESS PORT CONFIG_FILE [WORDS FOR ITS COMMAND LINE]

NAME is redis or java. With su, a setuid program under the name redis-server inherits the sockets.
A file ``nodes`` beside LOG has the reply to CLUSTER NODES. With a file ``endless``, no reply ends.
"""

from __future__ import annotations

import contextlib
import os
import socket
import subprocess
import sys
import threading
from pathlib import Path


def answer_redis(request: bytes, directory: Path, config_file: str) -> bytes:
    replies = b""
    for command in (b"\n" + request).replace(b"\n*\r", b"").split(b"\n*")[1:]:
        text = f"config_file:{config_file}\nredis_version:7.0.0\ncluster_state:ok\nuptime_in_seconds:1\n"
        text += "cluster_enabled:1\nrole:master\nconnected_slaves:0\n"
        if b"NODES" in command:
            text = (directory / "nodes").read_text() if (directory / "nodes").exists() else ""
        replies += b"*0\r\n" if b"CONFIG" in command or b"ACL" in command else f"${len(text)}\r\n{text}\r\n".encode()
    return replies


def serve_client(connection: socket.socket, name: str, log: Path, config_file: str) -> None:
    with contextlib.suppress(OSError), connection:
        while request := connection.recv(65536):
            with log.open("ab") as file:
                file.write(request)
            if (log.parent / "endless").exists():
                connection.sendall(b"HTTP/1.1 200 OK\r\n\r\n" if name == "java" else b"$99999999999\r\n")
                for _megabyte in range(300):
                    connection.sendall(bytes(1 << 20))
            elif name == "java":
                connection.sendall(b"HTTP/1.1 401 No\r\nContent-Length: 0\r\n\r\n")
            else:
                connection.sendall(answer_redis(request, log.parent, config_file))


def main() -> None:
    name, log, address, port, config_file = sys.argv[1:6]
    sockets = [socket.create_server((address, number)) for number in (int(port), int(port) + 10000)]
    if name == "su":
        link = Path(log).with_name("redis-server")
        link.symlink_to("/usr/bin/su")
        descriptors = [entry.fileno() for entry in sockets]
        subprocess.Popen([link, "-c", "[cluster]"], stdin=os.pipe()[0], pass_fds=descriptors)
    else:
        Path("/proc/self/comm").write_text("redis-server" if name == "redis" else name)
    Path(log).touch()
    while True:
        threading.Thread(target=serve_client, args=(sockets[0].accept()[0], name, Path(log), config_file)).start()


if __name__ == "__main__":
    main()
