# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules between directives of ha.cf, and the settings that result.

Rules and defaults of Linux-HA heartbeat 3.0.6, as measured: deadtime more than twice keepalive (equal is fatal),
initdead not less than deadtime, at least one node and one medium, the local node among the nodes.
"""

from __future__ import annotations

from .diagnostics import Findings, Severity, find_nearest_node, join_with_and
from .directives import DIRECTIVES
from .draft import Draft
from .model import DialectChoice, Failback, Logging, MessageFormat, Settings, Ucast
from .text import Word

MAX_NODES = 100
_LONG_TIMEOUT_MS = 10_000
_SHORT_TIMEOUT_MS = 6_000


def compute_default_initdead_ms(deadtime_ms: int) -> int:
    """Return the ``initdead`` that holds when none is given, in milliseconds."""
    if deadtime_ms > _LONG_TIMEOUT_MS:
        return deadtime_ms
    if deadtime_ms < _SHORT_TIMEOUT_MS:
        return 12_000
    return 2 * deadtime_ms


def build_settings(draft: Draft, findings: Findings) -> Settings:
    """Build the settings from the parsed values, and report violated rules. An invalid value gets its default."""
    values = _Values(draft)
    keepalive = values.get_integer("keepalive", 1000)
    deadtime = values.get_integer("deadtime", 30_000)
    settings = Settings(
        nodes=tuple(draft.nodes),
        media=tuple(draft.media),
        keepalive_ms=keepalive,
        deadtime_ms=deadtime,
        warntime_ms=values.get_integer("warntime", deadtime // 2),
        initdead_ms=values.get_integer("initdead", compute_default_initdead_ms(deadtime)),
        deadping_ms=values.get_integer("deadping", deadtime),
        udpport=draft.udpport,
        auto_failback=Failback(values.get_failback("auto_failback", Failback.LEGACY)),
        hopfudge=values.get_integer("hopfudge", 1),
        pings=tuple(draft.pings),
        ipfail=draft.ipfail is not None,
        respawns=tuple(draft.respawns),
        msgfmt=MessageFormat(values.get_text("msgfmt", "classic")),
        compression=values.get_text("compression", "zlib"),
        compression_threshold_kib=values.get_integer("compression_threshold", 2),
        traditional_compression=values.get_boolean("traditional_compression", False),
        max_rexmit_delay_ms=values.get_integer("max_rexmit_delay", 250),
        hbgenmethod=values.get_text("hbgenmethod", "file"),
        uuidfrom=values.get_text("uuidfrom", "file"),
        dialect=DialectChoice(values.get_text("dialect", "auto")),
        take_used_addresses=values.get_text("address_in_use", "refuse") == "take",
        resource_timeout_ms=values.get_integer("resource_timeout", 0),
        monitor_interval_ms=values.get_integer("monitor_interval", Settings.monitor_interval_ms),
        service_restarts=values.get_integer("service_restarts", 0) if "service_restarts" in draft.values else None,
        reset_on_stop_failure=values.get_text("on_stop_failure", "keep") == "reset",
        network_answers_arp=values.get_boolean("network_answers_arp", False),
        health_checks=tuple(dict.fromkeys(draft.health_checks)),
        cloud_commands=tuple(draft.cloud_commands),
        log_badpack=values.get_boolean("log_badpack", True),
        realtime=values.get_boolean("realtime", True),
        rtprio=values.get_integer("rtprio", 1),
        logging=Logging(
            logfile=values.get_optional_text("logfile"),
            debugfile=values.get_optional_text("debugfile"),
            facility=values.get_optional_text("logfacility"),
            debug=values.get_integer("debug", 0),
        ),
        env=tuple(draft.env),
        watchdog=values.get_text("watchdog", ""),
        fences=tuple(draft.fences),
        serials=tuple(dict.fromkeys(draft.serials)),
    )
    settings.parameters.update(_collect_parameter_texts(draft, settings))
    _check_times(draft, findings, settings)
    _check_members(draft, findings, settings)
    return settings


def check_local_node(draft: Draft, findings: Findings, local: str, severity: Severity) -> None:
    """Check that this machine is one of the configured nodes. ``local``: its name in lower case."""
    if local in draft.nodes or not draft.nodes:
        return
    names = list(draft.nodes)
    message = (
        f"this machine is '{local}' (uname -n), but ha.cf names only {join_with_and(names)}: the node lines must hold "
        "exactly what 'uname -n' prints on each node, and be the same on all of them"
    )
    findings.add(severity, draft.nodes[names[0]], message, find_nearest_node(local, names))


def _check_times(draft: Draft, findings: Findings, settings: Settings) -> None:
    keepalive = settings.keepalive_ms
    deadtime = settings.deadtime_ms
    if not draft.invalid_options & {"keepalive", "deadtime"} and deadtime <= 2 * keepalive:
        findings.error(
            _find_value_word(draft, "deadtime", "keepalive"),
            f"deadtime ({deadtime} ms) must be more than twice keepalive ({keepalive} ms)",
        )
    if "deadtime" not in draft.invalid_options:
        if "initdead" in draft.values and settings.initdead_ms < deadtime:
            findings.error(
                _find_value_word(draft, "initdead"),
                f"initdead ({settings.initdead_ms} ms) must not be less than deadtime ({deadtime} ms)",
            )
        if "warntime" in draft.values and settings.warntime_ms > deadtime:
            findings.warning(
                _find_value_word(draft, "warntime"),
                f"warntime ({settings.warntime_ms} ms) is more than deadtime ({deadtime} ms): a peer is declared dead "
                "before its heartbeat is reported as late",
            )
    if "initdead" in draft.values and settings.initdead_ms < _LONG_TIMEOUT_MS and settings.initdead_ms >= deadtime:
        findings.warning(
            _find_value_word(draft, "initdead"),
            f"initdead ({settings.initdead_ms} ms) is under 10 s: a network that is slow to come up after boot looks "
            "like a dead peer",
        )
    if (
        "deadping" in draft.values
        and "keepalive" not in draft.invalid_options
        and settings.deadping_ms <= 2 * keepalive
    ):
        findings.error(
            _find_value_word(draft, "deadping"),
            f"deadping ({settings.deadping_ms} ms) must be more than twice keepalive ({keepalive} ms)",
        )


def _check_members(draft: Draft, findings: Findings, settings: Settings) -> None:
    if not draft.nodes and "node" not in draft.invalid_options:
        findings.error(None, "no node is configured: write 'node' and what 'uname -n' prints on each node")
    for word in list(draft.nodes.values())[MAX_NODES:][:1]:
        findings.error(word, f"more than {MAX_NODES} nodes")
    if not draft.media and not draft.media_lines:
        findings.error(None, "no medium is configured: write at least one ucast, bcast or mcast line")
    _check_ucast_count(draft, findings, settings)
    for ping in settings.pings:
        if ping.name.lower() in draft.nodes:
            findings.error(draft.ping_words[ping.name], f"'{ping.name}' is already the name of a node")
    if draft.ipfail is not None and not settings.pings:
        findings.warning(draft.ipfail, "ipfail has nothing to ask: there is no 'ping' or 'ping_group' line")
    if "auto_failback" not in draft.values and "auto_failback" not in draft.invalid_options:
        findings.warning(
            None,
            "auto_failback is not set: the default is 'legacy', which behaves like 'on' between our own nodes; "
            "write 'auto_failback on' or 'off'",
        )


def _check_ucast_count(draft: Draft, findings: Findings, settings: Settings) -> None:
    reached = {medium.address for medium in settings.media if isinstance(medium, Ucast)}
    only_ucast = not settings.serials and all(isinstance(medium, Ucast) for medium in settings.media)
    if only_ucast and 0 < len(reached) < len(settings.nodes) - 1:
        findings.warning(
            draft.media_ports[-1][0],
            f"there are {len(settings.nodes)} nodes, and ucast lines to {len(reached)} of them: a node without a line "
            "does not hear this one and takes what it holds; write a line for each node",
        )


def _find_value_word(draft: Draft, *names: str) -> Word | None:
    for name in names:
        if name in draft.values:
            return draft.values[name].word
    return None


def _collect_parameter_texts(draft: Draft, settings: Settings) -> dict[str, str]:
    """Directive -> text as written, else the default; derived times as ``<n>ms``, as the C daemon shows them."""
    texts = {name: item.default for name, item in DIRECTIVES.items() if item.default is not None}
    texts["warntime"] = f"{settings.warntime_ms}ms"
    texts["initdead"] = f"{settings.initdead_ms}ms"
    texts["deadping"] = f"{settings.deadping_ms}ms"
    texts["udpport"] = str(settings.udpport)
    texts.update({name: parsed.word.text for name, parsed in draft.values.items()})
    texts["auto_failback"] = settings.auto_failback.value if "nice_failback" in draft.lines else texts["auto_failback"]
    texts.update({name: " ".join(words) for name, words in draft.texts.items()})
    return texts


class _Values:
    """Typed access to a draft's values, with defaults for what is missing."""

    def __init__(self, draft: Draft) -> None:
        self._draft = draft

    def get_integer(self, name: str, default: int) -> int:
        value = self._get_value(name)
        return value if isinstance(value, int) else default

    def get_boolean(self, name: str, default: bool) -> bool:
        value = self._get_value(name)
        return value if isinstance(value, bool) else default

    def get_text(self, name: str, default: str) -> str:
        return self.get_optional_text(name) or default

    def get_optional_text(self, name: str) -> str | None:
        value = self._get_value(name)
        return value if isinstance(value, str) else None

    def get_failback(self, name: str, default: Failback) -> Failback:
        value = self._get_value(name)
        return value if isinstance(value, Failback) else default

    def _get_value(self, name: str) -> object:
        parsed = self._draft.values.get(name)
        return parsed.value if parsed is not None else None
