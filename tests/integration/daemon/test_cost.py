# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a heartbeat costs the whole daemon, in function calls. That count does not depend on the load."""

from __future__ import annotations

import pstats
import signal
import sys
from pathlib import Path

from netns import Cluster, wait_for

#: Before the daemon was tuned, it made 1,700.
MAX_CALLS = 250
#: Runs the daemon. The first SIGALRM starts a profile, and the second one writes it.
PROFILER = """
import cProfile, os, runpy, signal, sys
path, profile = sys.argv[1], cProfile.Profile()
steps = [profile.enable, lambda: profile.dump_stats(path + ".new") or os.rename(path + ".new", path)]
signal.signal(signal.SIGALRM, lambda *_arguments: steps.pop(0)())
sys.argv = sys.argv[4:]
runpy.run_module(sys.argv[0], run_name="__main__")
"""


def test_to_send_and_to_receive_a_heartbeat_takes_few_calls(cluster: Cluster, tmp_path: Path) -> None:
    def wait_for_heartbeats(count: int) -> None:
        # A request for the status would be a part of the profile, so the peer counts.
        goal = cluster.n2.status()["counters"]["wire"]["received"] + count
        wait_for(lambda: cluster.n2.status()["counters"]["wire"]["received"] >= goal, "heartbeats")

    path = tmp_path / "profile"
    cluster.configure(keepalive="20ms", deadtime="3", initdead="10")
    cluster.n1.start(within=[sys.executable, "-c", PROFILER, str(path)])
    cluster.n2.start()
    wait_for(lambda: cluster.holders() and cluster.n2.active(), "a holder", logs=cluster.logs)
    for count in (100, 250):
        wait_for_heartbeats(count)
        cluster.n1.signal(signal.SIGALRM)
    wait_for(path.exists, "the profile")
    profile = pstats.Stats(str(path)).sort_stats("cumulative").print_stats(40)
    heartbeats = int(profile.get_stats_profile().func_profiles["_send_message"].ncalls)
    assert profile.total_calls / heartbeats < MAX_CALLS
