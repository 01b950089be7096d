# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each function measures one contender once, and returns figures by name. Its sleeps are the measured periods."""

from __future__ import annotations

import random
import signal
import subprocess
import time

from netns import wait_for
from trial import Trial, open_tap, read_cpu_seconds, read_frames, read_pss_mib, signal_all

Figures = dict[str, float]


def measure_rest(trial: Trial) -> Figures:
    """Processor time, memory and traffic while nothing happens."""
    trial.start()
    before = [read_cpu_seconds(node) for node in trial.nodes]
    time.sleep(20)
    percent = [100 * (read_cpu_seconds(node) - start) / 20 for node, start in zip(trial.nodes, before, strict=True)]
    return {"holder_cpu": percent[0], "mean_cpu": sum(percent) / len(percent), "memory": read_pss_mib(trial.n1)}


def measure_traffic(trial: Trial) -> Figures:
    """The same, and then the datagrams that all nodes send."""
    figures = measure_rest(trial)
    taps = [open_tap(node) for node in trial.nodes]
    start = time.time()
    time.sleep(10)
    frames = [frame for tap in taps for frame in read_frames(tap) if start <= frame.time < start + 10]
    for tap in taps:
        tap.close()
    return {**figures, "datagrams": sum(frame.is_outgoing and frame.is_cluster_traffic for frame in frames) / 10}


def measure_takeover(trial: Trial) -> Figures:
    """From the end of the detection time until the last address is announced."""
    trial.start()
    with open_tap(trial.n2) as tap:
        time.sleep(0.3)
        trial.power_off(trial.n1)
        time.sleep(3)
        frames = list(read_frames(tap))
    last_beat = max(frame.time for frame in frames if frame.is_heartbeat and not frame.is_outgoing)
    first_times = {
        frame.announced_address: frame.time
        for frame in reversed(frames)
        if frame.is_outgoing and frame.announced_address
    }
    assert len(first_times) == trial.setup.address_count, trial.logs()
    return {"over": 1000 * (max(first_times.values()) - last_beat) - trial.setup.dead_ms}


def measure_outage(trial: Trial) -> Figures:
    """What a client sees of a power loss."""
    trial.start()
    with trial.probe() as probe:
        time.sleep(0.2 + random.random() * trial.setup.beat_ms / 1000)
        trial.power_off(trial.n1)
        time.sleep(trial.setup.dead_ms / 1000 + 1)
    assert max(probe.sent) in probe.answered, trial.logs()
    return {"outage": probe.outage_s()}


def measure_stop(trial: Trial) -> Figures:
    """What a client sees when the holder's daemon is stopped."""
    trial.start()
    with trial.probe(interval_s=0.001) as probe:
        time.sleep(0.2)
        trial.n1.stop()
        wait_for(lambda: trial.holders() == ["n2"], "n2 as the holder", logs=trial.logs)
        time.sleep(1)
    return {"lost": len(probe.lost())}


def measure_disturbance(trial: Trial) -> Figures:
    """Whether the second node takes over under eight busy loops, or when a node pauses for a second."""
    trial.start()
    with open_tap(trial.n2) as tap:
        loops = [subprocess.Popen(["timeout", "15", "sh", "-c", "while :; do :; done"]) for _loop in range(8)]
        for node in trial.nodes * 3:
            time.sleep(1 + random.random() / 2)
            signal_all(node, signal.SIGSTOP)
            time.sleep(1)
            signal_all(node, signal.SIGCONT)
        for loop in loops:
            loop.wait()
        return {"false": float(any(frame.is_outgoing and frame.announced_address for frame in read_frames(tap)))}


def measure_start(trial: Trial) -> Figures:
    """Processor time until the first heartbeat: of the first start after an installation, and of a later one."""
    figures = {}
    for name in ("first", "later"):
        with open_tap(trial.n2) as tap:
            trial.start_daemon(trial.n1)
            next(frame for frame in read_frames(tap, 30) if frame.is_heartbeat)
            figures[name] = 1000 * read_cpu_seconds(trial.n1)
        signal_all(trial.n1, signal.SIGKILL)
        trial.n1.wait()
    return figures
