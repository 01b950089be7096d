# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The service of a soak: a script that fails on demand. Its state is in a directory that all nodes share."""

from __future__ import annotations

import enum
from pathlib import Path

from service_judge import Overlap

#: Shell, with $directory, $node and $starter. Of two starts at the same moment at least one sees the other: each writes
#: its own file first. The service counts as running from here to the end of its stop.
RECORD_START = """read now _ </proc/uptime
echo "$now $starter" >$directory/$node.new && mv $directory/$node.new $directory/$node.runs
[ $starter = hand ] || for file in $directory/*.runs; do
  other=${file##*/}; other=${other%.runs}
  [ $other != $node ] && read since <$file && echo "$node $now $other $since" >>$directory/overlaps
done 2>/dev/null"""
SCRIPT = f"""me=$directory/$node starter=daemon
read mode <$me.mode
hang() {{ while read current <$me.mode; [ "$current" = $mode ] && [ -d $directory ]; do sleep 1; done; }}
[ $1 = status ] || echo "$(cut -d' ' -f1 /proc/uptime) $node $1 ($mode)" >>$directory/calls
case $1 in
start)
  [ $mode = start-fails ] && exit 1
  {RECORD_START}
  [ $mode = slow ] && sleep 1.5;;
stop)
  [ -e $me.runs ] && case $mode in
    stop-fails) touch $me.stop-failed; exit 1;;
    stop-lies) touch $me.stop-failed; exit 0;;
    stop-hangs) touch $me.stop-failed; hang;;
    slow) sleep 1.5;;
  esac
  rm $me.delay 2>/dev/null && sleep 2
  rm -f $me.runs $me.stop-failed;;
status)
  [ $mode = status-hangs ] && hang
  [ $mode = crashes ] && rm -f $me.runs
  [ -e $me.runs ] && echo running || {{ echo stopped; exit 3; }};;
esac
exit 0"""


class Mode(enum.Enum):
    """How the script behaves on one node."""

    WORKS = "works"
    SLOW = "slow"
    START_FAILS = "start-fails"
    STOP_FAILS = "stop-fails"
    STOP_LIES = "stop-lies"  # exit code 0, and the service runs on
    STOP_HANGS = "stop-hangs"
    STATUS_HANGS = "status-hangs"
    CRASHES = "crashes"  # the service dies soon after each start


HEALTHY = (Mode.WORKS, Mode.SLOW)
STOP_FAULTS = (Mode.STOP_FAILS, Mode.STOP_LIES, Mode.STOP_HANGS)


def read_uptime() -> float:
    """Return the uptime in seconds. It is the clock that the script uses."""
    return float(Path("/proc/uptime").read_text(encoding="ascii").split()[0])


def read_overlaps(directory: Path) -> list[Overlap]:
    """Return all starts so far that found the service running on another node."""
    path = directory / "overlaps"
    return [Overlap.parse(line) for line in path.read_text().splitlines()] if path.exists() else []


class App:
    """The service on one node. While the file ``delay`` exists, the next stop takes two seconds longer."""

    def __init__(self, directory: Path, node: str) -> None:
        self.script = f"directory={directory} node={node}\n{SCRIPT}"
        self.runs, self.stop_failed, self.delay, self._mode, self._temporary = (
            directory / f"{node}.{name}" for name in ("runs", "stop-failed", "delay", "mode", "draft")
        )
        self.set_mode(Mode.WORKS)

    def set_mode(self, mode: Mode) -> None:
        """Change how the script behaves."""
        self.mode = mode
        self._write(self._mode, mode.value)

    def start_by_hand(self) -> None:
        """Start it without the daemon."""
        if not self.runs.exists():
            self._write(self.runs, f"{read_uptime()} hand")

    def kill(self) -> None:
        """End it without the daemon."""
        self.runs.unlink(missing_ok=True)

    def _write(self, path: Path, line: str) -> None:
        self._temporary.write_text(f"{line}\n")
        self._temporary.replace(path)
