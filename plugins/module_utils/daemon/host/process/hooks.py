# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Calls the user's scripts in ``rc.d`` as Linux-HA heartbeat 3.0.6 does.

A script is named after a message type and gets the fields as ``HA_<name>``. If this daemon has no such message, the
script is called for the equivalent event.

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
from .notifydir import HookScan
from .transient_units import OCF_ROOT, PATH, build_kill_command, wrap_in_transient_unit
from .worker import Outcome, Runner, ScriptFailures, Task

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
    """The allowed rc.d scripts and the queue of their calls."""

    def __init__(self, runner: Runner, log: Callable[[Level, str, Mapping[str, str]], None]) -> None:
        self._runner = runner
        self._log = log
        self._paths: dict[str, str] = {}
        #: A message for each script that is not run.
        self.problems: tuple[str, ...] = ()
        self._environment: dict[str, str] = {}
        self._name = ""
        self._status = "up"
        self._preferred: dict[str, str] = {}
        self._pings: set[str] = set()
        self._held: set[str] = set()
        self._systemd = self._is_legacy = self._has_fences = self._busy = False
        self._queue: deque[tuple[str, Task]] = deque()
        self._calls = 0
        self.failures = ScriptFailures()

    def configure(self, environment: Mapping[str, str], configuration: Configuration, *, systemd: bool) -> None:
        """Set the environment and the cluster settings for script calls. ``systemd``: run them in transient units."""
        settings = configuration.settings
        self._environment = {"PATH": PATH, "OCF_ROOT": OCF_ROOT, **environment}
        self._name = environment["HA_CURHOST"]
        self._systemd = systemd
        self._preferred = {group.key: group.preferred for group in configuration.groups}
        self._pings = {ping.name for ping in settings.pings}
        self._is_legacy = settings.auto_failback is Failback.LEGACY
        self._has_fences = bool(settings.list_usable_fences(self._name))

    def set_scripts(self, scan: HookScan) -> None:
        """Set the scripts that may run, and drop the queued calls of all others."""
        removed = set(self._paths.values()) - set(scan.hooks)
        self._paths = {os.path.basename(path): path for path in scan.hooks}
        self.problems = scan.problems
        self.failures.keep(scan.hooks)
        self._queue = deque(call for call in self._queue if call[0] not in removed)
        for problem in scan.problems:
            self._log(Level.WARNING, "hook-skipped", {"detail": problem})

    def has_script(self, name: str) -> bool:
        """Return whether rc.d has a script of this name."""
        return name in self._paths

    def handle_message(self, message: Message) -> None:
        """Call the script for the type of a received message, with the message's text fields."""
        if self.has_script(message.kind) and message.kind not in OWN_EVENTS:
            texts = {item.name: item.text() for item in message if item.type == STRING and b"\0" not in item.value}
            self._call_script(message.kind, {name: text for name, text in texts.items() if _VARIABLE.fullmatch(name)})

    def handle_effects(self, effects: fx.Effects) -> None:
        """Call the scripts that correspond to the effects that the daemon has just performed."""
        for effect in effects:
            if isinstance(effect, fx.BecameActive):
                self._status = "active"
            elif isinstance(effect, fx.PeerStatusChanged):
                self._on_peer_status(effect.peer, effect.status)
            elif isinstance(effect, fx.TakeGroup):
                self._on_group_taken(effect.key)
            elif isinstance(effect, fx.ReleaseGroup):
                self._on_group_released(effect.key)
            elif isinstance(effect, fx.Log):
                self._on_log_entry(effect.code, effect.facts)

    def run(self, title: str, argv: tuple[str, ...], environment: Mapping[str, str]) -> None:
        """Queue a program; it is dropped if the queue is full. ``title`` names it in the log."""
        if len(self._queue) >= _MAX_WAITING:
            return
        env = tuple(sorted({"PATH": PATH, **environment}.items()))
        task = Task(argv, env, TIMEOUT_S)
        if self._systemd:
            self._calls += 1
            unit = f"heartbeat-rc-{os.getpid()}-{self._calls}.service"
            task = Task(wrap_in_transient_unit(unit, argv, env), env, TIMEOUT_S, on_timeout=build_kill_command(unit))
        self._queue.append((title, task))
        self._run_next()

    def _on_peer_status(self, peer: str, status: str) -> None:
        self._call_script("status", {"src": peer, "st": status, "info": "ping" if peer in self._pings else ""})
        if peer in self._pings:
            self._call_script("ifstat", {"node": peer, "ifname": peer, "st": "up" if status == "ping" else "dead"})
        elif status == "dead" and not self._has_fences:
            self._call_script("stonith", {"src": self._name, "node": peer, "result": "n_stnth"})

    def _on_log_entry(self, code: str, facts: Mapping[str, str]) -> None:
        if code in ("link-up", "link-dead") and facts["peer"] not in self._pings:
            self._call_script("ifstat", {"node": facts["peer"], "ifname": facts["link"], "st": code[len("link-") :]})
        elif code in ("fenced", "fencing-failed"):
            result = "OK" if code == "fenced" else "bad"
            self._call_script("stonith", {"src": self._name, "node": facts["peer"], "result": result})

    def _on_group_taken(self, key: str) -> None:
        if key not in self._held and self._preferred.get(key) == self._name:
            fields = {"src": self._name, "dest": self._name, "ipaddr": key, "weown": "yes", "ok": "OK"}
            self._call_script("ip-request-resp", fields)
        self._held.add(key)

    def _on_group_released(self, key: str) -> None:
        owner = self._preferred.get(key, self._name)
        if key in self._held and self._is_legacy and owner != self._name:
            for script in ("ip-request", "local_giveip"):
                self._call_script(script, {"t": "ip-request", "src": owner, "ipaddr": key})
        self._held.discard(key)

    def _call_script(self, script: str, fields: Mapping[str, str]) -> None:
        if not self.has_script(script):
            return
        message_env = {f"HA_{name}": text for name, text in {"t": script, **fields, "OSTATUS": self._status}.items()}
        # Scripts source the file that HA_FUNCS names. A message must not override this or similar variables.
        protected_env = {name: text for name, text in self._environment.items() if name.isupper()}
        path = self._paths[script]
        self.run(path, (path, message_env["HA_t"]), {**self._environment, **message_env, **protected_env})

    def _run_next(self) -> None:
        if self._queue and not self._busy:
            self._busy = True
            title, task = self._queue.popleft()
            self._runner.run(task, lambda outcome: self._on_script_exit(title, outcome))

    def _on_script_exit(self, title: str, outcome: Outcome) -> None:
        self._busy = False
        self.failures.record(title, "its last call", outcome)
        if not outcome.ok:
            self._log(Level.WARNING, "hook-failed", {"hook": title, "detail": outcome.describe()})
        self._run_next()
