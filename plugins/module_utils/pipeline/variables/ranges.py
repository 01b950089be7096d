# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plausible range of each timer. A value far outside of it was probably given in another unit."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase

from ..errors import ErrorMessage


@dataclass(frozen=True)
class Range:
    """The plausible values of a number, with both ends."""

    unit: str
    lowest: float
    highest: float
    #: whether 0 has a meaning of its own, such as "off" or "do not wait"
    allows_zero: bool = False


def _seconds(lowest: float, highest: float, *, allows_zero: bool = False) -> Range:
    return Range("seconds", lowest, highest, allows_zero)


def _milliseconds(lowest: float, highest: float, *, allows_zero: bool = False) -> Range:
    return Range("milliseconds", lowest, highest, allows_zero)


#: Variable, or ``variable.key``, as a shell pattern -> its range. The first that fits counts.
#: Where it can, a range leaves out the usual value times 1,000, and that value divided by 1,000.
RANGES: Mapping[str, Range] = {
    "*.health_checks.interval": _seconds(0.05, 600),
    "*.health_checks.timeout": _seconds(0.01, 600),
    "*.health_checks.start_period": _seconds(0, 3600),
    "*.cloud_address.interval": _seconds(1, 7200),
    "*.cloud_address.timeout": _seconds(1, 900),
    "elasticsearch_settle_timeout": _seconds(1, 86400),
    "redis_cluster_settle_timeout": _seconds(1, 21600),
    "*_settle_timeout": _seconds(0, 14400),
    "drill_baseline_ms": _milliseconds(100, 600_000, allows_zero=True),
    "drill_steady_ms": _milliseconds(100, 600_000, allows_zero=True),
    "drill_budget_ms": _milliseconds(20, 3_600_000, allows_zero=True),
    "drill_timeout_seconds": _seconds(1, 14400),
    "drill_max_downtime": _seconds(1, 7200),
    "drill_*.max_seconds": _seconds(0.1, 7200),
    "elasticsearch_fault_interval_ms": _milliseconds(100, 60_000),
    "elasticsearch_fault_timeout_ms": _milliseconds(200, 600_000),
    "elasticsearch_publish_timeout_ms": _milliseconds(1000, 900_000),
    "elasticsearch_snapshot_timeout": _seconds(5, 604_800),
    "elasticsearch_drain_timeout": _seconds(1, 432_000),
    "elasticsearch_certificate_days": Range("days", 1, 36500),
    "heartbeat_keepalive": _seconds(0.01, 60),
    "heartbeat_deadtime": _seconds(0.05, 900),
    "heartbeat_warntime": _seconds(0.02, 900),
    "heartbeat_deadping": _seconds(0.05, 900),
    "heartbeat_initdead": _seconds(0.1, 3600),
    "heartbeat_monitor_interval": _seconds(0.1, 900, allows_zero=True),
    "heartbeat_metrics_interval": _seconds(1, 3600),
    "keepalived_instances.advert_interval": _seconds(0.01, 60),
    "keepalived_instances.preempt_delay": _seconds(0, 1000),
    "keepalived_instances.garp.master_delay": _seconds(0, 900),
    "keepalived_instances.garp.lower_prio_delay": _seconds(0, 900),
    "keepalived_instances.garp.master_refresh": _seconds(0, 3600),
    "keepalived_scripts.interval": _seconds(0.1, 900),
    "keepalived_scripts.timeout": _seconds(0.1, 900),
    "keepalived_track_processes.delay": _seconds(0, 900),
    "keepalived_bfd_instances.min_?x": _milliseconds(2, 60_000),
    "keepalived_bfd_instances.idle_tx": _milliseconds(1000, 600_000),
    "keepalived_virtual_servers.delay_loop": _seconds(0.1, 900),
    "keepalived_virtual_servers.persistence_timeout": _seconds(0, 172_800),
    "keepalived_mail.timeout": _seconds(1, 900),
    "keepalived_listen_seconds": _seconds(0, 600),
    "maintain_timeout": _seconds(5, 86400),
    "mod_jk_maintain_seconds": _seconds(1, 3600, allows_zero=True),
    "node_rollback_seconds": _seconds(1, 3600),
    "node_time_max_offset": _seconds(0.001, 90),
    "pacemaker_links.ping_interval": _milliseconds(20, 60_000),
    "pacemaker_links.ping_timeout": _milliseconds(50, 120_000),
    "pacemaker_totem.token": _milliseconds(200, 300_000),
    "pacemaker_totem.token_coefficient": _milliseconds(10, 60_000, allows_zero=True),
    "pacemaker_totem.token_retransmit": _milliseconds(20, 100_000),
    "pacemaker_totem.consensus": _milliseconds(200, 600_000),
    "pacemaker_totem.hold": _milliseconds(10, 60_000),
    "pacemaker_totem.join": _milliseconds(10, 30_000),
    "pacemaker_totem.send_join": _milliseconds(0, 30_000),
    "pacemaker_totem.merge": _milliseconds(10, 60_000),
    "pacemaker_totem.downcheck": _milliseconds(10, 60_000),
    "pacemaker_totem.knet_pmtud_interval": _seconds(1, 14400),
    "pacemaker_quorum.last_man_standing_window": _milliseconds(1000, 600_000),
    "pacemaker_qdevice.*timeout": _milliseconds(500, 600_000),
    "pacemaker_fence_delay": _seconds(0, 600),
    "pacemaker_operation_timeout": _seconds(1, 14400),
    "redis_cluster_node_timeout": _milliseconds(500, 300_000),
    "redis_cluster_move_pause": _milliseconds(0, 60_000),
    "tomcat_drain_seconds": _seconds(0, 14400),
    "tomcat_quiet_seconds": _seconds(0, 14400),
}
_NUMBER = re.compile(r"-?\d+(\.\d+)?")


def find_range(path: str) -> Range | None:
    """Return the range of a variable, or of ``variable.key``."""
    return next((limits for pattern, limits in RANGES.items() if fnmatchcase(path, pattern)), None)


def check_ranges(variable: str, value: object) -> list[str]:
    """Return an error for each implausible number in a converted value. A time with a unit is not judged."""
    return [ErrorMessage(text, "out-of-range") for text in _check_value(variable, variable, variable, value)]


def _check_value(variable: str, path: str, place: str, value: object) -> Iterator[str]:
    """``place`` is ``path`` with the positions in lists."""
    if isinstance(value, dict):
        for key, entry in value.items():
            yield from _check_value(variable, f"{path}.{key}", f"{place}.{key}", entry)
    elif isinstance(value, list):
        for index, entry in enumerate(value):
            yield from _check_value(variable, path, f"{place}[{index}]", entry)
    elif _NUMBER.fullmatch(str(value)) and (limits := find_range(path)):
        number = float(str(value))
        if not (limits.lowest <= number <= limits.highest or (limits.allows_zero and not number)):
            yield (
                f"{place}: {value} {limits.unit} is not plausible. Write a value from {limits.lowest:g} to "
                f"{limits.highest:.0f}, in {limits.unit}. If you mean it, add {variable} to ha_accept"
            )
