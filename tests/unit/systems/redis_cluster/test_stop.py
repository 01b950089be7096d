# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long a stop waits, what a run makes of a hold, and whose failover it was."""

from __future__ import annotations

import fcntl
import math
from collections.abc import Callable
from pathlib import Path
from typing import Optional

import pytest
from module_utils.systems.redis_cluster.config.hold import MARK
from module_utils.systems.redis_cluster.config.replies import parse_nodes
from module_utils.systems.redis_cluster.programs.handover.by_hand import FailoverDetector
from module_utils.systems.redis_cluster.programs.handover.limit import read_stop_limit_s
from module_utils.systems.redis_cluster.programs.handover.master import Instance, taking_turns
from module_utils.systems.redis_cluster.programs.handover.progress import Progress, Replica, Sync
from redis_servers import NODES, Servers

AS_REPLICA = "a :1 myself,slave b 0 0 1 connected\nb :2 master - 0 0 1 connected 0"
AS_MASTER = "a :1 myself,master - 0 0 1 connected 0\nb :2 slave a 0 0 1 connected"


@pytest.mark.parametrize(
    ("describe", "gives_up_at"),
    [
        pytest.param(lambda now: ("wait_bgsave,offset=0", 1, 0), None, id="snapshot"),
        pytest.param(lambda now: ("online,offset=0", 1, 0), None, id="loads the copy"),
        pytest.param(lambda now: ("", 1, now), None, id="loads its files"),
        pytest.param(lambda now: (f"online,offset={1 + 11 * now}", 1, 0), None, id="catches up"),
        pytest.param(lambda now: (f"online,offset={1 + 9 * now}", 1, 0), 31, id="falls behind"),
        pytest.param(lambda now: ("", 1, min(now, 100)), 131, id="load stands still"),
        pytest.param(lambda now: ("send_bulk,offset=0", now // 20, now), 90, id="loop"),
    ],
)
def test_a_stop_waits_while_there_is_progress(
    describe: Callable[[int], tuple[str, int, int]], gives_up_at: Optional[int]
) -> None:
    progress = Progress(0)
    line = parse_nodes(AS_REPLICA)[0]
    stalls = []
    for now in range(900):
        link, copies, loaded_bytes = describe(now)
        info = {"slave0": f"ip=::1,port=1,state={link}", "sync_full": str(copies)}
        info["master_repl_offset"] = str(1000 + 10 * now)
        progress.observe(info, [Replica(line, Sync.COPYING, loaded_bytes=loaded_bytes)], now)
        if progress.is_stalled(now):
            stalls.append(now)
    assert min(stalls, default=None) == gives_up_at


@pytest.mark.parametrize(
    ("files", "limit_s"),
    [
        ({}, 90),
        ({"copy": "TimeoutStopSec=300s\nTimeoutSec=1h 1min"}, 3660),
        ({"copy": "TimeoutStopSec=300s", "etc/a-b@1.service": "TimeoutStopSec=infinity"}, math.inf),
        ({"copy": "TimeoutStopSec=300s", "run/a-.service.d/x.conf": "TimeoutStopSec=0"}, math.inf),
        ({"etc/a-b@.service.d/x.conf": "TimeoutStopSec=20", "run/service.d/x.conf": "TimeoutStopSec=30"}, 20),
        ({"etc/a-b@.service.d/x.conf": "TimeoutStopSec=20", "run/service.d/y.conf": "TimeoutStopSec=30"}, 30),
    ],
)
def test_the_limit_is_that_of_systemd(tmp_path: Path, files: dict[str, str], limit_s: float) -> None:
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(f"[Service]\n{text}")
    assert read_stop_limit_s("a-b@1.service", tmp_path / "copy", [tmp_path / "etc", tmp_path / "run"]) == limit_s


@pytest.mark.parametrize("gap_s", [1, 99])
@pytest.mark.parametrize(
    ("before", "message", "after", "is_by_hand"),
    [
        (AS_MASTER, "mfstart_received", AS_REPLICA, True),
        (AS_MASTER, "ping_sent", AS_REPLICA, False),
        (AS_REPLICA, "ping_sent", AS_MASTER, True),
        (AS_REPLICA, "mfstart_sent", AS_MASTER, False),
        (AS_REPLICA, "fail_received", AS_MASTER, False),
        (AS_REPLICA.replace("master", "master,fail"), "ping_sent", AS_MASTER, False),
    ],
)
def test_a_failover_by_hand_is_noticed(before: str, message: str, after: str, is_by_hand: bool, gap_s: int) -> None:
    info = {f"cluster_stats_messages_{message}": "1"}
    for is_locked in (False, True):
        detector = FailoverDetector()
        assert not detector.detect(parse_nodes(before), {}, 0, is_locked=is_locked)
        assert not detector.detect(parse_nodes(before), info, 1, is_locked=is_locked)
        result = detector.detect(parse_nodes(after), info, 1 + gap_s, is_locked=is_locked)
        assert result == (is_by_hand and not is_locked)


def test_a_hold_is_neither_a_drain_nor_a_setting_by_hand() -> None:
    servers = Servers(NODES.replace("slave n1:7000", "slave,nofailover n1:7000"))
    servers["n2:7001"].info["slave_priority"] = MARK
    servers["n2:7001"].values.update({"cluster-slave-no-failover": "yes", "replica-priority": MARK})
    state = servers.read().states["n2"]["instances"]["7001"]
    assert not state["is_drained"]
    assert state["files"]["settings"]["cluster-replica-no-failover"] == "no"


def test_the_lock_is_on_a_file_that_other_users_cannot_open(tmp_path: Path) -> None:
    for name, mode in (("6379.conf", 0o644), ("7000.conf", 0o640), ("7001.conf", 0o640)):
        (tmp_path / name).touch()
        (tmp_path / name).chmod(mode)
    instance = Instance(tmp_path / "7001.conf", tmp_path)
    with taking_turns(instance, 0), (tmp_path / "7000.conf").open() as file, pytest.raises(BlockingIOError):
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
