# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts the real server for a moment with the wanted files, in a folder of its own and on spare ports of loopback.

Redis has no test of a configuration. A start finds values out of range, certificates that can't be read, modules
that do not load and wrong ACL rules.
"""

from __future__ import annotations

import os
import pwd
import re
import socket
import subprocess
import tempfile
import time
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

from ...common.refusal import Refused, nearest
from ..resp import Access, Client, CommandError, Unreachable
from .compare import OVERRIDDEN, Answers, Files
from .config import last, renamed
from .local import answers

#: a start without data takes a fraction of one
SECONDS = 15.0


def run(binary: str, user: str, files: Files, attempts: int = 4) -> Answers:
    """Return what the server makes of the files. Raises Refused with the server's own words."""
    try:
        return _once(binary, user, files)
    except Refused as error:
        # another program took a port that was free a moment ago
        if "already in use" in str(error) and attempts > 1:
            return run(binary, user, files, attempts - 1)
        bad = re.search(r">>> '([^ ']+).*Bad directive", str(error))
        near = nearest(bad[1], _once(binary, user, Files()).values) if bad else ""
        raise Refused(f"{error}; did you mean {near}?" if bad and near not in ("", bad[1]) else str(error)) from None


def _free_ports() -> tuple[int, int]:
    """Two unused ports. Both are held at once, so that they differ."""
    with socket.socket() as first, socket.socket() as second:
        for probe in (first, second):
            probe.bind(("127.0.0.1", 0))
        return int(first.getsockname()[1]), int(second.getsockname()[1])


def _harmless(config: str, folder: str) -> str:
    """The configuration without the ports and files of the real instance."""
    port, bus = _free_ports()
    rows = [row for row in config.splitlines() if row.partition(" ")[0] not in OVERRIDDEN]
    rows += ["port 0", f"tls-port {port}"] if last(config, "tls-port") else [f"port {port}"]
    rows += [f"cluster-port {bus}", "bind 127.0.0.1", f"unixsocket {folder}/socket", f"aclfile {folder}/users.acl"]
    return "\n".join(rows) + "\n"


def _once(binary: str, user: str, files: Files) -> Answers:
    account = pwd.getpwnam(user)
    with tempfile.TemporaryDirectory(prefix="steadfast-redis-") as folder, tempfile.TemporaryFile("w+") as log:
        for name, text in (("trial.conf", _harmless(files.config, folder)), ("users.acl", files.acl)):
            Path(folder, name).write_text(text, encoding="utf-8")
            os.chown(Path(folder, name), account.pw_uid, -1)
        os.chown(folder, account.pw_uid, -1)
        access = Access(password=last(files.config, "masterauth"), renamed=renamed(files.config))
        with subprocess.Popen(
            [binary, f"{folder}/trial.conf"], stdin=subprocess.DEVNULL, stdout=log, stderr=log, cwd=folder,
            user=account.pw_uid, group=account.pw_gid, extra_groups=os.getgrouplist(user, account.pw_gid),
        ) as process:  # fmt: skip
            deadline = time.monotonic() + SECONDS
            try:
                while process.poll() is None and time.monotonic() < deadline:
                    try:
                        with Client(path=f"{folder}/socket", access=access) as redis:
                            return _read(redis)
                    except Unreachable:
                        time.sleep(0.02)
            except CommandError as error:
                raise Refused(str(error)) from None
            finally:
                process.kill()
        log.seek(0)
        rows = [row.strip().replace(folder, "…") for row in log if row.strip() and not row.startswith("***")]
        raise Refused(" / ".join(rows[-4:]) or "it does not answer")


def _read(redis: Client) -> Answers:
    found = answers(redis)
    tried = redis.pipeline([["CONFIG", "SET", *pair] for pair in found.values.items()])
    found.immutable = [key for key, answer in zip(found.values, tried) if isinstance(answer, CommandError)]
    if found.values.get("tls-cluster") == "yes":
        _check_certificate(redis, found.values)
    return found


def _check_certificate(redis: Client, values: Mapping[str, str]) -> None:
    """Connect as the cluster bus does: each side checks the certificate of the other."""
    redis.call("CONFIG", "SET", "tls-auth-clients", "yes")
    cert, key = (values[f"tls-client-{kind}-file"] or values[f"tls-{kind}-file"] for kind in ("cert", "key"))
    access = replace(redis.access, uses_tls=True, ca_file=values["tls-ca-cert-file"], cert_file=cert, key_file=key)
    try:
        Client("127.0.0.1", int(values["tls-port"]), access).close()
    except Unreachable as error:
        raise Refused(
            f"the certificate {cert} is not accepted ({str(error).partition(': ')[2]}). It must be valid now, for "
            "servers and for clients (extendedKeyUsage), and signed by a CA in redis_cluster_tls_ca_file"
        ) from None
