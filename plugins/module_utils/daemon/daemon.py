# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connects the parts: bytes -> wire -> node.handle(event, now) -> effects -> host. It makes no decisions."""

from __future__ import annotations

import os
import random
import signal
from collections import deque
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from . import __version__
from .config.fingerprint import hash_cluster_settings, hash_configuration
from .control.protocol import Request, build_reply
from .control.public import build_public_status
from .control.reloads import Reloads
from .control.report import HostFacts, build_report, format_status_line
from .control.scripts import Directories, Scripts
from .control.server import ControlServer, Credentials, Reply
from .control.telemetry import Telemetry
from .core.node import CoreNode
from .core.reload import Reloaded
from .host import realtime
from .host.clock import wall_s
from .host.load_average import LoadAverage
from .host.signals import Signals
from .host.state import list_newer_files, load_memory
from .host.watchdog import Watchdog
from .local_host import Host
from .protocol import effects as fx
from .protocol.clock import MS
from .protocol.effects import Level
from .protocol.events import CarrierChanged, Command, Event, MessageReceived, ProcessResumed, Tick, Verb
from .wire.endpoint import Endpoint
from .wire.refusals import Refusals, describe_rejection
from .wire.results import ReceiveResult, Rejection

if TYPE_CHECKING:
    from .config.model import Configuration
    from .host.loop import Loop
    from .host.process.loading import LoadedConfig
    from .host.process.logs import Log
    from .host.process.worker_client import WorkerClient
    from .host.sdnotify import Notifier
    from .wire.envelope import Identity

_TICK = Tick()
_GROUP_EFFECTS = (fx.TakeGroup, fx.StopServices, fx.ReleaseGroup, fx.AbandonGroup, fx.Announce, fx.StopAnnouncing)


class StartError(RuntimeError):
    """The daemon cannot start on this machine. The message has one error per line."""


@dataclass(frozen=True)
class StartParams:
    """The parameters of a daemon's start. ``loaded.result.configuration`` is not None."""

    config_directory: str
    state_directory: str
    identity: Identity
    configuration: Configuration
    loaded: LoadedConfig
    runtime_directory: str
    #: errors from reading or writing the state files
    state_errors: tuple[str, ...] = ()


class Daemon:
    """One running node."""

    def __init__(self, start: StartParams, *, loop: Loop, worker: WorkerClient, log: Log, notifier: Notifier) -> None:
        """Open all sockets and devices except the control socket. Raises StartError."""
        self._loop = loop
        self._worker = worker
        self._log = log
        self._notifier = notifier
        self._config_directory = start.config_directory
        self._identity = start.identity
        self._state_directory = start.state_directory
        self._memory = load_memory(start.state_directory, start.configuration.settings.initdead_ms)
        self._configuration = start.configuration
        self._names = start.loaded.names  # what the host names in this configuration were resolved to
        self._events: deque[Event | Reloaded] = deque()
        self._dispatching = False
        self._active = False
        self._leaving = False
        self._exiting = False
        self._clean = True
        self._load_average = LoadAverage()
        self._last_status: fx.Send | None = None
        self._requests: dict[int, Reply] = {}
        self._request_number = 0
        self._reloads = Reloads(
            log,
            notifier,
            load=lambda on_loaded: worker.load((start.config_directory, start.identity.name), on_loaded),
            apply=self._apply_configuration,
            get_status_line=lambda: self._status_line,
        )
        self._state_errors = start.state_errors
        self._config_warnings: tuple[str, ...] = tuple(item.describe() for item in start.loaded.result.warnings())
        self._status_line = ""
        self._refusals = Refusals()
        self._watchdog_due = 0
        self._telemetry = Telemetry(start.identity.name, loop, worker, log)
        self._telemetry.configure(start.loaded.hooks)
        self._endpoint = Endpoint(start.identity, self._configuration, random.SystemRandom().randint)
        self._host = Host(
            loop,
            worker,
            log,
            on_event=self._dispatch_event,
            on_datagram=self._handle_datagram,
            on_ping_reply=lambda content, address: self._handle_receive_result(
                self._endpoint.receive_ping(content, address), address, address
            ),
            build_ping_payload=lambda name: self._endpoint.build_ping_payload(name, wall_s()),
            predict_tokens=self._endpoint.predict_tokens,
            runtime_directory=start.runtime_directory,
        )
        self._host.hooks.set_scripts(start.loaded.scripts)
        worker.on_death = lambda: log.emit(Level.ERROR, "worker-died")
        self._control = ControlServer(loop, self._handle_request)
        self._scripts = Scripts(
            start.identity.name,
            self._host.hooks,
            log,
            serve=self._handle_request,
            send=lambda message: self._send_message(fx.Send(message)),
        )
        self._telemetry.subscribe(self._control.publish)
        self._watchdog = Watchdog()
        problems = self._host.apply(
            self._configuration, start.loaded.names, self._config_directory, start.identity.name
        )
        problems = problems or self._configure_watchdog(self._configuration)
        if problems:
            raise StartError("\n".join(problems))
        self._leftovers = self._host.adopt_leftovers(self._configuration)
        self._host.probes.restore_sources(self._memory.sources)

    def run(self, control_path: str) -> bool:
        """Run until a shutdown is complete. Return False if a resource could not be stopped."""
        self._control.open(control_path)
        directories = Directories(self._config_directory, os.path.dirname(control_path), self._state_directory)
        self._scripts.open(self._loop, directories, self._build_public_status)
        self._signals = Signals(self._loop, self._handle_signal)
        settings = self._configuration.settings
        if settings.realtime:
            for problem in realtime.enable_realtime(settings.rtprio):
                self._log.emit(Level.WARNING, "realtime", {"detail": problem})
        self._log.emit(Level.NOTICE, "started", {"version": __version__, "node": self._identity.name})
        for path in list_newer_files(self._state_directory, os.path.dirname(control_path)):
            self._log.emit(Level.WARNING, "state-newer", {"path": path})
        self._notifier.send_ready("starting: waiting for peers")
        # initdead counts from here, because no peer could be heard before
        now = self._loop.now()
        configuration = self._host.resolve_configuration(self._configuration)
        self._node = CoreNode(
            self._identity.name,
            configuration,
            leftover_keys=self._leftovers,
            memory=self._memory,
            services=self._host.services.list_states(),
            now=now,
        )
        self._perform_effects(self._node.start(now))
        for device in self._host.list_unplugged_devices():
            self._dispatch_event(CarrierChanged(device, False))
        self._host.start_monitoring()
        self._dispatch_event(Tick())
        self._loop.run(self._find_next_deadline, self._on_wakeup, self._on_tick)
        self._worker.save_memory(self._state_directory, self._memory)  # its age shows the downtime
        self._control.close()
        self._scripts.close()
        self._host.close()
        self._release_watchdog_if_safe()
        self._log.emit(Level.NOTICE, "stopped")
        return self._clean

    # --- input: time, signals, datagrams ------------------------------------------------------------------

    def _find_next_deadline(self) -> int | None:
        deadline = self._node.next_deadline()
        for other in (self._endpoint.next_deadline(), self._watchdog_due, self._watchdog.due_ns):
            if other and other < deadline:
                deadline = other
        return deadline

    def _on_wakeup(self, late_ns: int) -> None:
        """Inform the node if the loop woke up more than half a dead time late."""
        if late_ns > self._configuration.settings.deadtime_ms * MS // 2:
            self._dispatch_event(ProcessResumed(late_ns // MS))

    def _on_tick(self) -> None:
        self._dispatch_event(_TICK)
        for datagram in self._endpoint.build_due_requests(self._loop.now(), wall_s()):
            self._send_datagram(datagram)
        if self._notifier.watchdog_ns:
            self._notifier.send_watchdog()
            self._watchdog_due = self._loop.now() + self._notifier.watchdog_ns
        try:
            self._watchdog.feed(self._loop.now())
        except OSError as error:
            self._log.emit_throttled(Level.CRITICAL, "watchdog-error", "", {"detail": error.strerror or str(error)})

    def _configure_watchdog(self, configuration: Configuration) -> list[str]:
        """Open or change the watchdog device. Return error messages."""
        settings = configuration.settings
        before = self._watchdog.due_ns
        problem = self._watchdog.configure(settings.watchdog, settings.deadtime_ms, self._loop.now())
        if self._watchdog.due_ns is not None and before is None:
            facts = {"device": settings.watchdog, "seconds": str(self._watchdog.timeout_s)}
            self._log.emit(Level.NOTICE, "watchdog-open", facts)
        return [problem] if problem else []

    def _release_watchdog_if_safe(self) -> None:
        """Disarm the watchdog, unless a group could not be stopped.

        A peer may start that group too, so the watchdog must reset this machine.
        """
        held_groups = self._node.summarize()[1]
        if held_groups and self._watchdog.due_ns is not None:
            facts = {"groups": ", ".join(held_groups), "seconds": str(self._watchdog.timeout_s)}
            self._log.emit(Level.CRITICAL, "watchdog-left", facts)
        else:
            self._watchdog.release()

    def _handle_signal(self, number: int) -> None:
        if number in (signal.SIGTERM, signal.SIGINT) and not self._leaving:
            self._leaving = True
            self._log.emit(Level.NOTICE, "stopping", {"by": signal.Signals(number).name})
            self._notifier.send_stopping("handing over")
            self._dispatch_event(Command(Verb.SHUTDOWN))
        elif number == signal.SIGHUP:
            self._reloads.request(None)
        elif number in (signal.SIGUSR1, signal.SIGUSR2):
            self._log.change_debug_level(1 if number == signal.SIGUSR1 else -1)

    def _handle_datagram(self, data: bytes, link: str, source: str) -> str | None:
        result = self._endpoint.receive(data, link, self._loop.now())
        self._handle_receive_result(result, link, source)
        return result.sender

    def _handle_receive_result(self, result: ReceiveResult, link: str, source: str) -> None:
        for datagram in result.datagrams:
            self._send_datagram(datagram)
        if result.rejected is not None:
            self._record_rejection(result.rejected, link, source)
        if result.foreign_daemon is not None:
            self._dispatch_event(result.foreign_daemon)
        for entry in result.logs:
            self._log.emit(entry.level, entry.code, entry.facts)
        if result.event is not None:
            if isinstance(result.event, MessageReceived) and result.event.restarted:
                self._refusals.clear_replay_warnings(result.event.peer)
            self._dispatch_event(result.event)
            if (
                isinstance(result.event, MessageReceived)
                and result.event.for_us
                and result.event.message.kind != "status"
            ):
                self._scripts.handle_peer_message(result.event.message)

    def _record_rejection(self, rejected: Rejection, link: str, source: str) -> None:
        if self._host.is_implicit_link(link):
            return  # another cluster may use the port there
        self._refusals.record_rejection(rejected, source, self._loop.now())
        if self._configuration.settings.log_badpack:
            reason = rejected.reason.value
            peer = rejected.peer or "?"
            facts = {"link": link, "source": source, "reason": reason, "peer": peer, "detail": rejected.text}
            self._log.emit_throttled(
                Level.WARNING, "bad-packet", f"{link} {reason} {peer}", facts, describe_rejection(rejected, source)
            )

    # --- events and effects -------------------------------------------------------------------------------

    def _dispatch_event(self, event: Event | Reloaded) -> None:
        """Pass an event to the node and perform its effects. Events that these effects cause are queued."""
        self._events.append(event)
        if self._dispatching:
            return
        self._dispatching = True
        try:
            while self._events:
                effects = self._node.handle(self._events.popleft(), self._loop.now())
                if len(effects) == 1 and isinstance(effects[0], fx.Send):
                    self._send_message(effects[0])
                elif effects:
                    self._perform_effects(effects)
        finally:
            self._dispatching = False

    def _perform_effects(self, effects: fx.Effects) -> None:
        for effect in effects:
            if isinstance(effect, _GROUP_EFFECTS):
                self._host.work_queue.add(effect)
            elif isinstance(effect, fx.Send):
                self._send_message(effect)
            elif isinstance(effect, fx.Log):
                self._log.emit(effect.level, effect.code, effect.facts)
            elif isinstance(effect, fx.Answer):
                reply = self._requests.pop(effect.request, None)
                if reply is not None:
                    reply(build_reply(effect.ok, effect.text))
            elif isinstance(effect, fx.PeerStatusChanged):
                self._endpoint.set_peer_status(effect.peer, effect.status)
            elif isinstance(effect, fx.BecameActive):
                self._active = True
                self._host.start_clients(self._configuration)
            elif not isinstance(effect, fx.Exit):
                self._host.perform(effect)
            elif not self._exiting:
                self._exiting = True
                self._clean = effect.clean
                self._host.clients.stop(self._loop.stop)
        self._host.hooks.handle_effects(effects)

    def _send_message(self, effect: fx.Send) -> None:
        now = self._loop.now()
        for datagram in self._endpoint.send(effect.message, now, wall_s(), self._load_average.read(now)):
            self._send_datagram(datagram)
        if effect is self._last_status and self._host.probes.list_sources() == self._memory.sources:
            self._host.pings.send_requests()  # the core repeats its status, so there is nothing new to save or show
        elif effect.message.kind == "status":
            self._last_status = effect
            self._host.pings.send_requests()
            self._save_memory()
            if self._notifier.is_enabled and not self._leaving:
                line = format_status_line(*self._node.summarize())
                if line != self._status_line:
                    self._status_line = line
                    self._notifier.send_status(line)

    def _save_memory(self) -> None:
        memory = replace(self._node.get_persistent_state(), sources=self._host.probes.list_sources())
        if memory != self._memory:
            self._memory = memory
            self._worker.save_memory(self._state_directory, memory)

    def _send_datagram(self, datagram: bytes) -> None:
        self._host.links.send(datagram)
        if self._host.serials:
            self._host.serials.send(self._endpoint.to_text_form(datagram))

    # --- operators ----------------------------------------------------------------------------------------

    def _handle_request(self, request: Request, peer: Credentials, reply: Reply) -> None:
        if request.command == "status":
            reply(self._build_status_report())
        elif request.command == "metrics":
            traffic = self._endpoint.traffic.as_list()
            reply(
                self._telemetry.build_metrics_reply(self._build_status_report(), traffic, self._configuration.settings)
            )
        elif request.command == "events":
            reply(self._telemetry.build_events_reply())
        elif request.command == "notify":
            reply(build_reply(True, self._telemetry.emit_test_event(peer.uid)))
        elif request.command == "version":
            reply(build_reply(True, f"heartbeat (steadfast.ha) {__version__}"))
        elif request.command == "reload":
            self._reloads.request(reply)
        else:
            facts = {"verb": request.command, "scope": request.key or request.scope, "uid": str(peer.uid)}
            self._log.emit(Level.NOTICE, "command-by", {**facts, "pid": str(peer.pid)})
            if request.command == "cleanup":
                self._telemetry.hook_failures.entries.clear()
                self._host.hooks.failures.entries.clear()
            self._request_number += 1
            self._requests[self._request_number] = reply
            self._dispatch_event(Command(Verb(request.command), request.scope, request.key, self._request_number))
            self._scripts.notify_takeover(request, lambda: self._build_status_report()["dialect"])

    def _build_public_status(self) -> dict[str, Any]:
        snapshot = self._node.snapshot(self._loop.now())
        return build_public_status(snapshot, self._configuration.settings, self._host.list_own_addresses(self._names))

    def _list_warnings(self) -> list[str]:
        now = self._loop.now()
        wire_warnings = [*self._endpoint.list_warnings(now), *self._refusals.list_warnings(now)]
        return [
            *self._state_errors,
            *self._config_warnings,
            *self._host.list_warnings(),
            *self._telemetry.list_problems(),
            *wire_warnings,
        ]

    def _build_status_report(self) -> dict[str, Any]:
        wire = self._endpoint.counters()
        late = self._loop.lateness.snapshot()
        counters = {"wire": wire, "log_dropped": self._log.dropped, "worker_restarts": self._worker.restarts}
        failures = (
            self._telemetry.hook_failures,
            self._host.hooks.failures,
            self._host.clients.failures,
            self._host.services.failures,
        )
        host = HostFacts(
            pid=os.getpid(),
            generation=self._identity.generation,
            configuration_hash=hash_configuration(self._configuration),
            cluster_hash=hash_cluster_settings(self._configuration),
            warnings=self._list_warnings(),
            hooks=self._telemetry.list_hooks(),
            problems=[problem.describe() for problem in self._host.cloud_addresses.list_problems()],
            failed_scripts=[failure for source in failures for failure in source.list_latest()],
            skipped_scripts=(*self._telemetry.list_problems(), *self._host.hooks.problems),
            addresses=self._host.list_vips(),
            counters={**counters, **self._host.get_counters()},
            loop={**late, "turns": self._loop.iterations, "scheduling": realtime.get_scheduling_policy()},
        )
        return build_report(self._node.snapshot(self._loop.now()), host)

    def _apply_configuration(self, new: Configuration, loaded: LoadedConfig) -> list[str]:
        """Apply a reloaded configuration. Return error messages; after an error, only hooks and scripts are new."""
        self._config_warnings = tuple(item.describe() for item in loaded.result.warnings())
        self._telemetry.configure(loaded.hooks)
        self._host.hooks.set_scripts(loaded.scripts)
        if new == self._configuration:
            self._log.emit(Level.INFO, "reload-same")
            return []
        problems = self._host.apply(
            new, loaded.names, self._config_directory, self._identity.name
        ) or self._configure_watchdog(new)
        if problems:  # it may be partly applied, so restore the old configuration
            self._host.apply(self._configuration, self._names, self._config_directory, self._identity.name)
            return problems
        self._log.configure(new.settings.logging, os.getpid())
        self._configuration = new
        self._names = loaded.names
        self._endpoint.reconfigure(new)
        self._dispatch_event(Reloaded(self._host.resolve_configuration(new)))
        self._host.refresh_state()
        if self._active and not self._exiting:
            self._host.start_clients(new)
        self._log.emit(Level.NOTICE, "reload-done")
        return []
