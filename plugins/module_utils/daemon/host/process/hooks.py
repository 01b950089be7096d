# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The user's scripts in ``rc.d``, as Linux-HA heartbeat 3.0.6 calls them: by the type of a message, with its fields as
``HA_<name>``. Where this daemon has no such message, the script is called for the same event.

Calls go out one at a time and in order: a slow script delays later calls, never the daemon. With systemd they run
outside of the daemon's sandbox.
"""

from __future__ import annotations

import os
import re
from collections import deque
from typing import TYPE_CHECKING, Callable

from ...config.model import Configuration, Failback
from ...protocol import effects as fx
from ...protocol.effects import Level
from ...protocol.message import STRING, Message
from ..resources.agents import OCF_ROOT, PATH, kill_unit, transient
from .notifydir import Found
from .worker import Outcome, Runner, Task

if TYPE_CHECKING:
    from collections.abc import Mapping

#: The C daemon handles these types itself, and calls no script.
INTERNAL = frozenset(
    "addnode ask_resources delnode repnodes reqnodes resource setsite setweight shutdone starting".split()
)
#: These scripts are called for what this node sees or does, not for a peer's message.
OWN_EVENTS = frozenset({"status", "ifstat", "stonith", "ip-request", "ip-request-resp", "local_giveip"})
TIMEOUT_S = 30.0
_MAX_WAITING = 256
_VARIABLE = re.compile(r"\w+", re.ASCII)


class Hooks:
    """The scripts that may run, and the calls that wait."""

    def __init__(self, runner: Runner, log: Callable[[Level, str, Mapping[str, str]], None]) -> None:
        self._runner, self._log = runner, log
        self._paths: dict[str, str] = {}
        #: Why scripts are not run, as sentences.
        self.problems: tuple[str, ...] = ()
        self._environment: dict[str, str] = {}
        self._name, self._status = "", "up"
        self._preferred: dict[str, str] = {}
        self._pings: set[str] = set()
        self._held: set[str] = set()
        self._systemd = self._is_legacy = self._has_fences = self._busy = False
        self._waiting: deque[tuple[str, Task]] = deque()
        self._calls = 0

    def configure(self, environment: Mapping[str, str], configuration: Configuration, *, systemd: bool) -> None:
        """Scripts are called with this environment. ``systemd``: in transient units."""
        settings = configuration.settings
        self._environment = {"PATH": PATH, "OCF_ROOT": OCF_ROOT, **environment}
        self._name, self._systemd = environment["HA_CURHOST"], systemd
        self._preferred = {group.key: group.preferred for group in configuration.groups}
        self._pings = {ping.name for ping in settings.pings}
        self._is_legacy = settings.auto_failback is Failback.LEGACY
        self._has_fences = bool(settings.fences_of(self._name))

    def use(self, found: Found) -> None:
        """Call these scripts from now on, and no others."""
        gone = set(self._paths.values()) - set(found.hooks)
        self._paths, self.problems = {os.path.basename(path): path for path in found.hooks}, found.problems
        self._waiting = deque(call for call in self._waiting if call[0] not in gone)
        for problem in found.problems:
            self._log(Level.WARNING, "hook-skipped", {"detail": problem})

    def has(self, name: str) -> bool:
        """Is there such a script?"""
        return name in self._paths

    def heard(self, message: Message) -> None:
        """A message for this node."""
        if self.has(message.kind) and message.kind not in OWN_EVENTS:
            texts = {item.name: item.text() for item in message if item.type == STRING and b"\0" not in item.value}
            self._call(message.kind, {name: text for name, text in texts.items() if _VARIABLE.fullmatch(name)})

    def performed(self, effects: fx.Effects) -> None:
        """What the daemon has just decided."""
        for effect in effects:
            if isinstance(effect, fx.BecameActive):
                self._status = "active"
            elif isinstance(effect, fx.PeerStatusChanged):
                self._peer_status(effect.peer, effect.status)
            elif isinstance(effect, fx.TakeGroup):
                self._taken(effect.key)
            elif isinstance(effect, fx.ReleaseGroup):
                self._released(effect.key)
            elif isinstance(effect, fx.Log):
                self._logged(effect.code, effect.facts)

    def run(self, title: str, argv: tuple[str, ...], environment: Mapping[str, str]) -> None:
        """Run a program after those that wait. ``title`` names it in the log."""
        if len(self._waiting) >= _MAX_WAITING:
            return
        env = tuple(sorted({"PATH": PATH, **environment}.items()))
        task = Task(argv, env, TIMEOUT_S)
        if self._systemd:
            self._calls += 1
            unit = f"heartbeat-rc-{os.getpid()}-{self._calls}.service"
            task = Task(transient(unit, argv, env), env, TIMEOUT_S, on_timeout=kill_unit(unit))
        self._waiting.append((title, task))
        self._next()

    def _peer_status(self, peer: str, status: str) -> None:
        self._call("status", {"src": peer, "st": status, "info": "ping" if peer in self._pings else ""})
        if peer in self._pings:
            self._call("ifstat", {"node": peer, "ifname": peer, "st": "up" if status == "ping" else "dead"})
        elif status == "dead" and not self._has_fences:
            self._call("stonith", {"src": self._name, "node": peer, "result": "n_stnth"})

    def _logged(self, code: str, facts: Mapping[str, str]) -> None:
        if code in ("link-up", "link-dead") and facts["peer"] not in self._pings:
            self._call("ifstat", {"node": facts["peer"], "ifname": facts["link"], "st": code[len("link-") :]})
        elif code in ("fenced", "fencing-failed"):
            result = "OK" if code == "fenced" else "bad"
            self._call("stonith", {"src": self._name, "node": facts["peer"], "result": result})

    def _taken(self, key: str) -> None:
        if key not in self._held and self._preferred.get(key) == self._name:
            fields = {"src": self._name, "dest": self._name, "ipaddr": key, "weown": "yes", "ok": "OK"}
            self._call("ip-request-resp", fields)
        self._held.add(key)

    def _released(self, key: str) -> None:
        owner = self._preferred.get(key, self._name)
        if key in self._held and self._is_legacy and owner != self._name:
            for script in ("ip-request", "local_giveip"):
                self._call(script, {"t": "ip-request", "src": owner, "ipaddr": key})
        self._held.discard(key)

    def _call(self, script: str, fields: Mapping[str, str]) -> None:
        if not self.has(script):
            return
        told = {f"HA_{name}": text for name, text in {"t": script, **fields, "OSTATUS": self._status}.items()}
        # Scripts run the file that HA_FUNCS names: no message may change it, or its like.
        fixed = {name: text for name, text in self._environment.items() if name.isupper()}
        path = self._paths[script]
        self.run(path, (path, told["HA_t"]), {**self._environment, **told, **fixed})

    def _next(self) -> None:
        if self._waiting and not self._busy:
            self._busy = True
            title, task = self._waiting.popleft()
            self._runner.run(task, lambda outcome: self._done(title, outcome))

    def _done(self, title: str, outcome: Outcome) -> None:
        self._busy = False
        if not outcome.ok:
            self._log(Level.WARNING, "hook-failed", {"hook": title, "detail": outcome.describe()})
        self._next()
