# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes the pushes of a change back, on a node. All functions raise HostError and OSError."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection
from xml.etree.ElementTree import Element, fromstring

from ....checkpoint.steps import restore_state
from ....checkpoint.types import Restore
from ....host.process import HostError
from ..config.cib.elements import MONITOR_ID_PREFIXES
from ..config.cib.marks import keep_stopped, stop_resources, strip_marks
from ..config.cib.revert import Push, Reversal, is_same_configuration, list_added, revert_pushes
from ..config.status import Status
from ..read.cli import Cli
from ..read.saved_change import CHECKPOINT, SavedChange, list_failed_checks, read_saved_change

_ATTEMPTS = 10
#: One failure may still come from an action that began before the way back.
_CLEANUPS = 3


def undo_pushes(cli: Cli, adopted: Collection[str], timeout_s: int) -> list[str]:
    """Take all saved pushes back, and clear the failures since. Return a sentence for each thing that stays.

    ``adopted`` are new resources that ran before the change. It may be repeated.
    """
    saved = read_saved_change()
    if saved is None:
        raise HostError("the former CIB is no longer saved on this node")
    # It restores nothing, but records that a way back has begun.
    restore_state(cli.run, CHECKPOINT, Restore())
    pushes = [Push(fromstring(before), fromstring(after)) for before, after in saved["pushes"]]  # noqa: S314 - our own
    failed = {failure["resource"] for failure in cli.read_status()["failures"]}
    plain = strip_marks(cli.query_cib())
    added = list_added(plain, pushes)
    leaving = [name for name in added if name not in adopted and not name.startswith(MONITOR_ID_PREFIXES)]
    # Pacemaker would stop a removed resource in no order, beside the one that returns, and fence if that fails.
    if _list_active(cli.read_status(), leaving):
        _change_cib(cli, lambda live: stop_resources(live, leaving))
        _wait(cli, lambda: not _list_active(cli.read_status(), leaving), timeout_s)
    stuck = _list_active(cli.read_status(), leaving)
    staying = [*stuck, *(name for name in added if name in adopted)]

    def revert(live: Element) -> Reversal:
        return revert_pushes(strip_marks(live), pushes, staying, failed)

    reversal = revert(cli.query_cib())
    _change_cib(cli, lambda live: keep_stopped(revert(live).cib, stuck))
    for _round in range(_CLEANUPS):
        has_cleared = _clear_failures(cli, saved)
        _wait(cli, lambda: bool(_list_clearable(cli.read_status(), saved)), timeout_s)
        if not has_cleared and not _list_clearable(cli.read_status(), saved):
            break
    return [
        *(
            f"the resource {name}, because it did not stop. Stop it by hand, run steadfast.ha.pacemaker_cleanup, "
            "and add it to pacemaker_absent"
            for name in stuck
        ),
        *(f"the resource {name}, because it ran before the change" for name in staying if name not in stuck),
        *(f"{name} in the CIB, because it was later changed or used outside of the run" for name in reversal.foreign),
        *(f"the new secret of {name}, because the former one may be revoked" for name in reversal.with_new_secrets),
    ]


def _list_active(status: Status, names: Collection[str]) -> list[str]:
    """A bundle shows only as the parent of its parts."""
    active = {
        name
        for primitive, resource in status["resources"].items()
        if resource["active"] or resource["blocked"]
        for name in (primitive, resource["parent"])
    }
    return [name for name in names if name in active]


def _change_cib(cli: Cli, change: Callable[[Element], Element]) -> None:
    for attempt in range(1, _ATTEMPTS + 1):
        live = cli.query_cib()
        wanted = change(live)
        if is_same_configuration(live, wanted) or cli.apply_patch(cli.make_patch(live, wanted)):
            return
        time.sleep(0.1 * attempt)
    raise HostError(f"another program changed the CIB {_ATTEMPTS} times while it was taken back")


def _wait(cli: Cli, is_done: Callable[[], bool], timeout_s: int) -> None:
    """Without quorum, the cluster never becomes idle."""
    if cli.read_status()["quorate"]:
        cli.wait_unless(is_done, timeout_s)


def _list_clearable(status: Status, saved: SavedChange) -> set[tuple[str, str]]:
    """Return resource and node of each new failure. After a failed stop, Pacemaker would start the resource twice."""
    blocked = [name for name, resource in status["resources"].items() if resource["blocked"]]
    return {
        (failure["resource"], failure["node"])
        for failure in status["failures"]
        if failure["resource"] not in (*saved["failed"], *blocked)
        and status["nodes"].get(failure["node"], {"online": False})["online"]
    }


def _clear_failures(cli: Cli, saved: SavedChange) -> bool:
    """Return whether there was one. A command fails if Pacemaker has just forgotten a removed resource by itself."""
    commands = [("--cleanup", name, node) for name, node in sorted(_list_clearable(cli.read_status(), saved))]
    checks = [entry for entry in list_failed_checks(cli.query_cib()) if entry not in saved["failed_checks"]]
    commands += [("--refresh", name, node) for name, node in checks]
    for option, name, node in commands:
        cli.run(["crm_resource", option, f"--resource={name}", f"--node={node}"])
    return bool(commands)
