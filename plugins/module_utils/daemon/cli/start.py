# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts the daemon: reads its files, forks its worker, and cleans up if that fails."""

from __future__ import annotations

import contextlib
import gc
import os
import random
import time
from typing import TYPE_CHECKING

from ..config.load import read_node_name
from ..control.protocol import SOCKET_NAME
from ..host.clock import now_ns, wall_s
from ..host.lock import AlreadyRunning, Lock
from ..host.loop import Loop
from ..host.net.deletion import delete_marked_addresses
from ..host.process.loading import load_node_config
from ..host.process.logs import Log
from ..host.process.worker_client import WorkerClient
from ..host.sdnotify import Notifier
from ..host.state import advance_generation, load_or_create_uuid, load_services, make_directories
from ..protocol.effects import Level
from ..protocol.reasons import format_reason
from ..wire.envelope import Identity
from .main import CONFIGURATION, DEGRADED, OK
from .output import print_line

if TYPE_CHECKING:
    import argparse

    from ..config.model import Settings

#: The delay before the exit after a configuration error. systemd restarts the daemon at once, which is right after a
#: crash. But fixing a file takes longer.
RETRY_DELAY_S = 2.0


def start_daemon(args: argparse.Namespace) -> int:
    """Run the daemon. Return 0 after a clean stop, 1 if it cannot start or stop a service, 6 for configuration
    errors.
    """
    notifier = Notifier()
    name = (args.node_name or read_node_name(args.config_dir)).lower()
    loaded = load_node_config(args.config_dir, name)
    for diagnostic in loaded.result.diagnostics:
        print_line(str(diagnostic), ok=False)
    configuration = loaded.result.configuration
    if configuration is None:
        _clean_up_after_failed_start(args.runtime_dir, name, notifier)
        return CONFIGURATION
    worker = WorkerClient(load_node_config, args.runtime_dir)
    # Only now, so that the worker has no copy of what it does not run.
    from ..daemon import Daemon, StartError, StartParams  # noqa: PLC0415

    gc.freeze()
    gc.enable()
    log = Log(lambda: worker.log_socket, now_ns, format_reason)
    log.configure(configuration.settings.logging, os.getpid())
    start_failed = False
    try:
        make_directories([args.runtime_dir])
        with contextlib.suppress(OSError):  # reported later; the node can serve without state files
            make_directories([args.state_dir])
        lock = Lock(args.runtime_dir, name)
        identity, state_errors = _load_identity(args.state_dir, name, configuration.settings, log)
        loop = Loop()
        worker.attach(loop)
        start = StartParams(
            args.config_dir, args.state_dir, identity, configuration, loaded, args.runtime_dir, state_errors
        )
        try:
            daemon = Daemon(start, loop=loop, worker=worker, log=log, notifier=notifier)
        except StartError:
            lock.release()
            start_failed = True
            raise
        else:
            is_clean = daemon.run(os.path.join(args.runtime_dir, SOCKET_NAME))
        lock.release()
    except (AlreadyRunning, StartError, OSError) as error:
        message = f"{error.filename}: {error.strerror}" if isinstance(error, OSError) and error.filename else str(error)
        for line in message.splitlines():
            print_line(f"heartbeat: {line}", ok=False)
        if start_failed:
            _clean_up_after_failed_start(args.runtime_dir, name, notifier)
        return DEGRADED
    finally:
        worker.close()
    return OK if is_clean else DEGRADED


def _clean_up_after_failed_start(runtime_directory: str, name: str, notifier: Notifier) -> None:
    """Remove the VIPs that a crash has left here, because a peer holds them now or will soon.

    Nothing is removed while another daemon runs here. The addresses of services that still run stay too: no peer
    takes their group while this machine answers. Under systemd, wait a moment to slow down the restarts.
    """
    try:
        make_directories([runtime_directory])
        lock = Lock(runtime_directory, name)
    except (AlreadyRunning, OSError):
        return
    try:
        removed = delete_marked_addresses(keep=load_services(runtime_directory).addresses)
    except OSError as error:
        print_line(f"heartbeat: cannot remove VIPs left by a crash: {error.strerror or error}", ok=False)
    else:
        if removed:
            print_line(
                f"heartbeat: removed {', '.join(removed)}, left here by a crash: this node cannot serve now", ok=False
            )
    finally:
        lock.release()
    if notifier.is_enabled:
        notifier.send_status("cannot run with this configuration, see the log; it is tried again")
        time.sleep(RETRY_DELAY_S)


def _load_identity(directory: str, name: str, settings: Settings, log: Log) -> tuple[Identity, tuple[str, ...]]:
    """Return this node's name, uuid and generation, and the errors from their state files."""
    if not os.path.exists(os.path.join(directory, "hb_generation")):
        clock = time.strftime("%Y-%m-%d %H:%M", time.gmtime(wall_s()))
        log.emit(Level.NOTICE, "state-new", {"directory": directory, "clock": clock})
    uuid, uuid_problem = load_or_create_uuid(directory, settings.uuidfrom, name, os.urandom(16))
    fallback_step = random.SystemRandom().randint(1, 1000)
    generation, generation_problem = advance_generation(directory, settings.hbgenmethod, wall_s(), fallback_step)
    if generation_problem is not None or settings.hbgenmethod == "time":
        time.sleep(1)
    errors = [problem for problem in (uuid_problem, generation_problem) if problem is not None]
    problems = tuple(f"{problem}. Fix that before heartbeat starts again" for problem in errors)
    for problem in problems:
        log.emit(Level.ERROR, "state-file", {"detail": problem})
    return Identity(name, uuid, generation), problems
