# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Renders the daemon's reply to ``metrics`` in the Prometheus text format. These are pure functions.

They run in ``hbctl``, never in the daemon. Every page has every family, even without samples, so that a rule or
dashboard can be checked against one page. Times are in seconds, and states are one-hot. The HELP lines and
docs/daemon/monitoring.md explain the families.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8"

COUNTER = "counter"
GAUGE = "gauge"
HISTOGRAM = "histogram"
Labels = Mapping[str, Any]

NODE_STATES = ("init", "up", "active", "leaving", "dead")
GROUP_STATES = ("idle", "wanting", "taking", "held", "giving", "releasing", "failed")
SERVICE_STATES = ("running", "stopped", "changing", "unknown")
CHECK_STATES = ("idle", "starting", "passing", "failing")
HOOK_RESULTS = ("ok", "failed", "timeout")
_HASH_DIGITS = 12

Json = Mapping[str, Any]
Samples = Iterator[tuple[dict[str, Any], float]]


class Exposition:
    """Collects metric families in order. :meth:`render` returns the page."""

    def __init__(self) -> None:
        self._lines: list[str] = []

    def add_family(self, name: str, kind: str, text: str, samples: Iterable[tuple[Labels, float]]) -> None:
        """Add a metric family with samples (labels, value). HELP and TYPE are written even without samples."""
        self._add_header(name, kind, text)
        self._lines += [f"{name}{_format_labels(labels)} {_format_number(value)}" for labels, value in samples]

    def add_histograms(self, name: str, text: str, samples: Iterable[tuple[Labels, Mapping[str, Any]]]) -> None:
        """Add histograms as ``{"le": {bound as text: cumulative count, "inf": all}, "sum": …}``, in base units."""
        self._add_header(name, HISTOGRAM, text)
        for labels, histogram in samples:
            for bound, count in histogram["le"].items():
                le = {**labels, "le": "+Inf" if bound == "inf" else bound}
                self._lines.append(f"{name}_bucket{_format_labels(le)} {_format_number(count)}")
            self._lines.append(f"{name}_sum{_format_labels(labels)} {_format_number(histogram['sum'])}")
            self._lines.append(f"{name}_count{_format_labels(labels)} {_format_number(histogram['le']['inf'])}")

    def render(self) -> str:
        """Return the whole page."""
        return "\n".join(self._lines) + "\n"

    def _add_header(self, name: str, kind: str, text: str) -> None:
        self._lines += [f"# HELP {name} {_escape(text)}", f"# TYPE {name} {kind}"]


def _format_labels(labels: Labels) -> str:
    if not labels:
        return ""
    return "{" + ",".join(f'{name}="{_quote(str(value))}"' for name, value in labels.items()) + "}"


def _escape(text: str) -> str:
    return text.replace("\\", "\\\\").replace("\n", "\\n")


def _quote(text: str) -> str:
    return _escape(text).replace('"', '\\"')


def _format_number(value: float) -> str:
    """Format a number in its shortest form; integers have no fraction."""
    if float(value).is_integer():
        return str(int(value))
    return repr(float(f"{value:.15g}"))


def render_down_page() -> str:
    """Return the page for a daemon that does not answer: only ``hb_up 0``, without outdated values."""
    page = Exposition()
    _add_up(page, 0)
    return page.render()


def render_metrics(reply: Json) -> str:
    """Return the metrics page of a running daemon."""
    page = Exposition()
    status = reply["status"]
    stats = reply["tally"]
    hooks = reply["hooks"]
    counters = status["counters"]
    _add_up(page, 1)
    info_labels = {"version": status["version"], "node": status["node"], "dialect": status["dialect"]}
    page.add_family("hb_info", GAUGE, "The daemon: its version, its node, and the dialect in use.", [(info_labels, 1)])
    page.add_family(
        "hb_start_time_seconds", GAUGE, "Unix time of the daemon's start.", [({}, reply["started_unix_ms"] / 1000)]
    )
    for name in ("keepalive", "warntime", "deadtime"):
        text = f"{name} as configured in ha.cf."
        page.add_family(f"hb_{name}_seconds", GAUGE, text, [({}, reply["times_ms"][name] / 1000)])
    _add_configuration(page, status)
    _add_membership(page, status, stats)
    _add_groups(page, status)
    _add_services(page, status)
    _add_checks(page, status)
    _add_problems(page, status)
    _add_moves(page, status, stats)
    _add_traffic(page, reply, counters)
    _add_loop_lateness(page, status["loop"], stats)
    events = (({"event": code}, count) for code, count in stats["events"].items())
    page.add_family("hb_events_total", COUNTER, "Events, as hbctl events and the hooks see them.", events)
    page.add_family(
        "hb_hooks_total",
        COUNTER,
        "Calls of notification hooks, by how they ended.",
        (({"result": result}, hooks[result]) for result in HOOK_RESULTS),
    )
    text = "Events that no hook received because the queue was full."
    page.add_family("hb_hook_events_dropped_total", COUNTER, text, [({}, hooks["dropped"])])
    page.add_family("hb_hook_events_waiting", GAUGE, "Events that wait for a hook to end.", [({}, hooks["waiting"])])
    text = "Log lines that were dropped because the log could not keep up."
    page.add_family("hb_log_lines_dropped_total", COUNTER, text, [({}, counters["log_dropped"])])
    text = "How often the worker process had to be replaced."
    page.add_family("hb_worker_restarts_total", COUNTER, text, [({}, counters["worker_restarts"])])
    return page.render()


def _add_up(page: Exposition, value: int) -> None:
    page.add_family("hb_up", GAUGE, "1 if the daemon answered when this page was made, else 0.", [({}, value)])


def _add_configuration(page: Exposition, status: Json) -> None:
    page.add_family(
        "hb_config_hash",
        GAUGE,
        "Digest of what must be configured equally on all nodes of a cluster; the value is always 1.",
        [({"hash": status["cluster_hash"][:_HASH_DIGITS]}, 1)],
    )
    text = "Current warnings about the configuration."
    page.add_family("hb_config_warnings", GAUGE, text, [({}, len(status["warnings"]))])


def _add_membership(page: Exposition, status: Json, stats: Json) -> None:
    def list_states() -> Samples:
        for node in ({"name": status["node"], "state": status["state"]}, *status["peers"]):
            for state in NODE_STATES:
                yield {"node": node["name"], "state": state}, float(node["state"] == state)

    def list_links() -> Iterator[tuple[dict[str, Any], Json]]:
        for peer in status["peers"]:
            for link in peer["links"]:
                yield {"peer": peer["name"], "link": link["name"]}, link

    page.add_family("hb_node_state", GAUGE, "1 for the state that this node sees a node in.", list_states())
    page.add_family(
        "hb_peer_silence_seconds",
        GAUGE,
        "Time since the last authentic message of a peer on a link.",
        ((labels, link["last_heard_ms"] / 1000) for labels, link in list_links()),
    )
    page.add_family(
        "hb_link_up",
        GAUGE,
        "1 if a peer is heard on a link.",
        ((labels, float(link["state"] == "up")) for labels, link in list_links()),
    )
    page.add_family(
        "hb_ping_up",
        GAUGE,
        "1 if a ping node answers.",
        (({"ping": ping["name"]}, float(ping["state"] == "ping")) for ping in status["pings"]),
    )
    page.add_family(
        "hb_late_heartbeats_total",
        COUNTER,
        "Heartbeats of a peer that came later than warntime.",
        (({"peer": peer}, count) for peer, count in stats["late_heartbeats"].items()),
    )


def _add_groups(page: Exposition, status: Json) -> None:
    groups = status["groups"]
    node = status["node"]

    def list_states() -> Samples:
        for group in groups:
            for state in GROUP_STATES:
                yield {"resource": group["key"], "state": state}, float(group["state"] == state)

    def add_group_gauge(text: str, name: str, value: Any) -> None:
        samples = (({"resource": group["key"]}, float(value(group))) for group in groups)
        page.add_family(name, GAUGE, text, samples)

    add_group_gauge(
        "1 if the addresses of a group are on this node.", "hb_resource_held", lambda group: group["addresses_here"]
    )
    add_group_gauge(
        "1 if this node prefers the group.", "hb_resource_preferred", lambda group: group["preferred"] == node
    )
    page.add_family("hb_resource_state", GAUGE, "1 for what this node is doing with a group.", list_states())
    standby = status.get("standby", ())
    add_group_gauge(
        "1 if an operator moved the group away from this node, so that it does not come back by itself.",
        "hb_maintenance",
        lambda group: group["key"] in standby,
    )


def _add_services(page: Exposition, status: Json) -> None:
    # The names have no arguments. If a group has Filesystem twice, two states can be 1.
    states: dict[tuple[str, str], set[str]] = {}
    for group in status["groups"]:
        for service in group.get("services", ()):
            states.setdefault((group["key"], service["name"]), set()).add(service["state"])
    samples = (
        ({"resource": key, "service": name, "state": state}, float(state in present))
        for (key, name), present in states.items()
        for state in SERVICE_STATES
    )
    page.add_family("hb_service_state", GAUGE, "1 for the state of a service on this node.", samples)
    text = "1 after 'hbctl pause': the daemon does not restart or stop services on this node."
    page.add_family("hb_monitoring_paused", GAUGE, text, [({}, float(status.get("monitoring_paused", False)))])


def _add_checks(page: Exposition, status: Json) -> None:
    # The names have no arguments, so two checks can have the same one.
    samples = (
        (
            {"resource": group["key"], "number": number, "check": check["name"], "state": state},
            float(check["state"] == state),
        )
        for group in status["groups"]
        for number, check in enumerate(group.get("checks", ()), 1)
        for state in CHECK_STATES
    )
    page.add_family("hb_health_check_state", GAUGE, "1 for the state of a health check on this node.", samples)


def _add_problems(page: Exposition, status: Json) -> None:
    """Add the exit code of ``hbctl status`` and the problems."""
    problems = status["problems"]
    exit_code = 4 if any(problem["conflict"] for problem in problems) else 1 if problems else 0
    text = "The exit code of 'hbctl status': 0 healthy, 1 degraded, 4 conflict."
    page.add_family("hb_status_code", GAUGE, text, [({}, exit_code)])
    counts = Counter((problem["code"], problem["group"]) for problem in problems)
    samples = (({"code": code, "resource": key}, count) for (code, key), count in counts.items())
    page.add_family("hb_problems", GAUGE, "The problems that 'hbctl status' reports now.", samples)


def _add_moves(page: Exposition, status: Json, stats: Json) -> None:
    page.add_family(
        "hb_transitions_total",
        COUNTER,
        "Groups that came to this node or left it, and why; a missing or unknown node is empty.",
        (({"from": move["from"], "to": move["to"], "reason": move["code"]}, move["count"]) for move in status["moves"]),
    )
    page.add_histograms(
        "hb_takeover_seconds",
        "Takeovers by this node: add the addresses and announce them (garp); after a peer fell silent also how long it"
        " had been silent (detect), and the total.",
        (({"phase": phase}, histogram) for phase, histogram in stats["takeover_s"].items()),
    )
    text = "How long this node and another one held one group, as this node knows."
    page.add_family("hb_conflict_seconds_total", COUNTER, text, [({}, stats["conflict_s"])])


def _add_traffic(page: Exposition, reply: Json, counters: Json) -> None:
    page.add_family(
        "hb_messages_total",
        COUNTER,
        "Received datagrams and messages by result; the peer is empty if the sender is not authenticated.",
        (
            ({"peer": row["peer"], "link": row["link"], "result": row["result"]}, row["count"])
            for row in reply["traffic"]
        ),
    )
    wire = counters["wire"]
    page.add_family("hb_messages_sent_total", COUNTER, "Messages sent to the cluster.", [({}, wire.get("sent", 0))])
    text = "Messages sent again because a peer asked for them."
    page.add_family("hb_messages_resent_total", COUNTER, text, [({}, wire.get("resent", 0))])
    text = "Messages that a live peer has not acknowledged."
    page.add_family("hb_messages_unacknowledged", GAUGE, text, [({}, wire.get("unacknowledged", 0))])
    announced = counters["announcements"]
    text = "Announcements of addresses: gratuitous ARP and unsolicited neighbour advertisements."
    page.add_family("hb_garp_sent_total", COUNTER, text, [({}, announced["sent"])])
    page.add_family("hb_garp_failed_total", COUNTER, "Announcements that failed.", [({}, announced["failed"])])


def _add_loop_lateness(page: Exposition, loop: Json, stats: Json) -> None:
    bounds = {
        bound if bound == "inf" else f"{int(bound) / 1e6:g}": count for bound, count in loop["late_us_le"].items()
    }
    late = {"le": bounds, "sum": loop["late_us_sum"] / 1e6}
    page.add_histograms("hb_loop_late_seconds", "How late the daemon met its own deadlines.", [({}, late)])
    page.add_family(
        "hb_loop_late_max_seconds", GAUGE, "The longest delay since the start.", [({}, loop["late_ms_max"] / 1000)]
    )
    text = "How often the daemon was not run for more than half its dead time."
    page.add_family("hb_loop_stalls_total", COUNTER, text, [({}, stats["stalls"])])
