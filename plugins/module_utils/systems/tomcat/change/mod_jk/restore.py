# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives Apache its former files, while some Tomcats may still have the change."""

from __future__ import annotations

import contextlib
import os
import re
from collections.abc import Iterator, Mapping

from .....checkpoint.steps import restore_state
from .....host.files import read_text
from .....host.process import Run
from .....pipeline.rendered_files import mask_secrets
from ...config.file_set import read_path, write_path
from ...config.mod_jk.parser import ParsedBalancer, parse_live_files
from ...config.mod_jk.types import Layout, RestoreApache
from ...read import drains, status
from . import loading


def restore_apache(run: Run, checkpoint: str, apache: RestoreApache) -> str:
    """Restore and load the files, and activate the workers. Return why it failed, or ''.

    Raises HostError and OSError.
    """
    layout = apache["layout"]
    restore_state(run, checkpoint, apache["restore"])
    parsed = parse_live_files(layout)
    workers = parsed.workers.workers
    lasting = {name: apache["switched"].get(name, worker.activation) for name, worker in workers.items()}
    stopped = {name: "stopped" for name in apache["stopped"] if name in workers}
    drains.write_drains({**{name: lasting[name] for name in stopped}, **drains.read_temporary_drains()})
    is_running = bool(loading.read_pid(run, layout))
    if apache["restore"].get("paths") or not is_running:
        verb = "reload" if is_running and not apache["needs_restart"] else "restart"
        with _write_activations(layout, stopped):
            cause = _load(run, layout, verb, parsed, apache["timeout"])
            # A reload ends Apache if a port moves to other addresses.
            if cause and verb == "reload":
                cause = _load(run, layout, "restart", parsed, apache["timeout"])
        if cause:
            return f"Apache does not serve with its former files either: {cause}"
    _activate(parsed.status_url, {**lasting, **stopped})
    drains.write_drains({name: lasting[name] for name in stopped})
    return ""


def _load(run: Run, layout: Layout, verb: str, parsed: ParsedBalancer, timeout_s: float) -> str:
    run(["systemctl", "reset-failed", layout["service_name"]])
    revision = status.parse_revision(read_text(layout["generated_file"]))
    workers = parsed.workers.workers.values()
    secrets = [worker.directives["secret"] for worker in workers if "secret" in worker.directives]
    return mask_secrets(loading.load_files(run, layout, verb, parsed, revision=revision, timeout_s=timeout_s), secrets)


@contextlib.contextmanager
def _write_activations(layout: Layout, activations: Mapping[str, str]) -> Iterator[None]:
    """A reload gives each worker the activation in the file. So it is there for that moment, and no user slips in."""
    path = f"{layout['data_dir']}/workers.properties"
    former = read_path(path) if activations else None
    if not former:
        yield
        return
    times = os.stat(path)
    text = former
    for name, activation in activations.items():
        key = f"worker.{name}.activation"
        text = re.sub(rf"(?m)^[ \t]*{re.escape(key)}[ \t]*=.*", "", text) + f"\n{key}={activation}\n"
    write_path(path, text, 0o600)
    try:
        yield
    finally:
        write_path(path, former, 0o600)
        # With a later date, verify would say that Apache has not read it.
        os.utime(path, ns=(times.st_atime_ns, times.st_mtime_ns))


def _activate(url: str, activations: Mapping[str, str]) -> None:
    """Also end the error states that the change has caused. mod_jk would keep them for ``recover_time``."""
    for member in (status.try_read_members(url) if url else None) or ():
        activation = activations.get(member.name, member.activation)
        if activation != "stopped" and not member.is_healthy:
            status.mark_for_recovery(url, member)
        if activation != member.activation:
            status.set_activation(url, member, activation)
