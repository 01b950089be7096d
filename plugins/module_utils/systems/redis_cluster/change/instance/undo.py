# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes the change of one instance on this node back. Every function may be interrupted and run again.

All of them raise HostError, CommandError or OSError.
"""

from __future__ import annotations

import contextlib
import operator
from collections.abc import Mapping

from .....host.process import HostError, Run, poll
from .....host.systemd import mark_stop, systemctl
from ...config.acl import parse_acl
from ...config.replies import parse_fields
from ...read.local import LocalInstance, read_settings
from ...read.resp import CommandError, Unreachable
from .change import prepare_aof, remove_loaded_snapshot, repeat_commands, set_settings, start_unit
from .saved import SavedInstance

#: The server gives a manual failover up after 5 s.
_FAILOVER_S = 6


def restore_settings(local: LocalInstance, checkpoint: str) -> list[str]:
    """Give a running instance its former settings. Return the directives that were changed outside of the run."""
    saved = SavedInstance(checkpoint, local.port).read_settings()
    with local.connect() as client:
        current = read_settings(client).values
        former = {name: before for name, (before, after) in saved.items() if before != current.get(name) == after}
        if not parse_acl(local.started.acl_text).accepts("default", former.get("masterauth", "")):
            # That password is revoked.
            former.pop("masterauth", None)
        if former:
            set_settings(client, local, former)
    return [name for name, values in saved.items() if current.get(name, values[0]) not in values]


def restart_with_former_files(run: Run, local: LocalInstance, checkpoint: str, *, is_last_copy: bool) -> None:
    """Start an instance whose files are restored, unless it runs them already.

    A master has to hand over first. The plan says ``is_last_copy`` of one that cannot, and that serves no client.
    """
    if not _runs_written_files(local):
        _restart(run, local, is_last_copy=is_last_copy)
        local = LocalInstance(local.layout, local.port)
    remove_loaded_snapshot(local.written.config)
    repeat_commands(local, SavedInstance(checkpoint, local.port).read_commands_by_hand())
    # It may answer only since the plan.
    restore_settings(local, checkpoint)


def _runs_written_files(local: LocalInstance) -> bool:
    """A unit that has failed is started again and again, and so also with the restored files."""
    with contextlib.suppress(CommandError, Unreachable), local.connect():
        return (local.started.config_text, local.started.unit_text) == (
            local.written.config_text,
            local.written.unit_text,
        )
    return False


def _restart(run: Run, local: LocalInstance, *, is_last_copy: bool) -> None:
    if _is_serving_master(run, local) and not (is_last_copy and not local.started.config.is_volatile):
        raise HostError("it was not restarted, because it is a master, and no replica has taken over")
    with contextlib.suppress(CommandError, Unreachable), local.connect() as client:
        prepare_aof(client, local, local.written.config)
    mark_stop(local.unit)
    systemctl(run, "stop", local.unit)
    start_unit(run, local.unit, local.written.config)


def promote(local: LocalInstance, timeout_s: float) -> None:
    """Make an instance the master of its shard. Its master pauses the writes until it has them all."""

    def read_replication() -> Mapping[str, str]:
        with local.connect() as client:
            return parse_fields(client.call("INFO", "replication"))

    def try_failover() -> bool:
        info = read_replication()
        if info.get("master_link_status") != "up":
            return info["role"] == "master"
        # It refuses until gossip has told it that its master is up.
        with contextlib.suppress(CommandError), local.connect() as client:
            client.call("CLUSTER", "FAILOVER")
            return poll(lambda: read_replication()["role"] == "master", bool, _FAILOVER_S, 0.1)
        return False

    if not poll(try_failover, bool, timeout_s, 0.5):
        raise HostError(f"it has not become a master within {timeout_s:g} s. See 'journalctl -u {local.unit}'")


def _is_serving_master(run: Run, local: LocalInstance) -> bool:
    """Its nodes.conf also tells that of an instance that does not answer."""
    if run(["systemctl", "is-active", "--quiet", local.unit])[0]:
        return False
    if local.started.config.get("cluster-enabled") != "yes":
        return True
    # After a failover, the former master needs a moment to learn that.
    return poll(lambda: any(line.is_myself and line.slots for line in local.read_nodes()), operator.not_, 2, 0.1)
