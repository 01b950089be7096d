# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses and validates the options of probes. All errors are reported together."""

from __future__ import annotations

import difflib
import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple, Optional, TypedDict

NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]{0,63}\Z")
RUN_ID = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]{0,99}\Z")

SEED = re.compile(r"\S+:[0-9]{1,5}\Z")

MIN_INTERVAL_MS = 1
MAX_INTERVAL_MS = 60_000
MAX_TIMEOUT_MS = 60_000
MAX_PROBES = 32
#: The kernel answers these, also while the service is down.
ADDRESS_KINDS = ("icmp", "neighbour")
#: Discard (RFC 863), in place of a ping. Nothing listens there, and the kernel of the holder answers with a reset.
CLOSED_PORT = 9
MAX_SECONDS = 24 * 3600


class ProbeOptions(TypedDict, total=False):
    """One probe as plain data. The module drill_probe documents the keys."""

    name: str
    kind: str
    target: str
    port: int
    interval_ms: float
    timeout_ms: float
    family: str
    source: str
    # tcp, neighbour, command
    expect_banner: str
    accept_refused: bool
    interface: str
    command: list[str]
    read_command: list[str]
    # http, session
    path: str
    host: str
    expect_status: list[int]
    expect_body: str
    cookie: str
    session: bool
    identify: str
    read_path: str
    session_cookie: str
    tcp_keepalive: bool
    # TLS and login
    tls: bool
    verify_tls: bool
    ca_file: str
    cert_file: str
    key_file: str
    username: str
    password_file: str
    # Redis, Elasticsearch
    seeds: list[str]
    mode: str
    slot: int
    wait: int
    wait_ms: float
    workers: int
    shards: int
    replicas: int
    wait_for_replicas: bool


class RunOptions(TypedDict, total=False):
    """One run as plain data."""

    run_id: str
    probes: list[ProbeOptions]
    max_seconds: float
    max_bytes: int


class Address(NamedTuple):
    """Where a server listens."""

    host: str
    port: int

    def __str__(self) -> str:
        return f"[{self.host}]:{self.port}" if ":" in self.host else f"{self.host}:{self.port}"


@dataclass(frozen=True)
class KindRules:
    """What one kind of probe accepts: defaults in ms, whether it needs a port, its own options."""

    interval_ms: int
    timeout_ms: int
    needs_port: bool
    options: Mapping[str, type]


HTTP_OPTIONS: Mapping[str, type] = {
    "path": str,
    "host": str,
    "tls": bool,
    "verify_tls": bool,
    "ca_file": str,
    "expect_status": list,
    "expect_body": str,
    "cookie": str,
    "session": bool,
    "identify": str,
}

SESSION_OPTIONS: Mapping[str, type] = {
    **{name: kind for name, kind in HTTP_OPTIONS.items() if name != "session"},
    "read_path": str,
    "session_cookie": str,
    "tcp_keepalive": bool,
}

LOGIN_OPTIONS: Mapping[str, type] = {
    "seeds": list,
    "username": str,
    "password_file": str,
    "tls": bool,
    "verify_tls": bool,
    "ca_file": str,
    "cert_file": str,
    "key_file": str,
}

REDIS_OPTIONS: Mapping[str, type] = {
    **LOGIN_OPTIONS,
    "mode": str,
    "slot": int,
    "wait": int,
    "wait_ms": float,
    "workers": int,
}

KINDS: Mapping[str, KindRules] = {
    # Linux repeats a SYN after one second. Probes that open connections have a shorter timeout, so that a lost SYN
    # counts as a lost attempt.
    "icmp": KindRules(5, 250, False, {}),
    "udp": KindRules(1, 250, True, {}),
    "tcp": KindRules(10, 500, True, {"expect_banner": str, "accept_refused": bool}),
    "mysql": KindRules(100, 1000, True, {}),
    "http": KindRules(20, 800, False, HTTP_OPTIONS),
    # Replies are collected until the timeout.
    "neighbour": KindRules(100, 50, False, {"interface": str}),
    # A user waits longer than a probe.
    "session": KindRules(100, 5000, False, SESSION_OPTIONS),
    "command": KindRules(100, 5000, False, {"command": list, "read_command": list}),
    # A client repeats what has failed: the timeout is how long an application would let it.
    "redis": KindRules(100, 1000, True, REDIS_OPTIONS),
    # An application tries again, too.
    "elasticsearch": KindRules(
        100, 5000, True, {**LOGIN_OPTIONS, "shards": int, "replicas": int, "wait_for_replicas": bool}
    ),
    "elasticsearch_master": KindRules(100, 800, True, LOGIN_OPTIONS),
    "elasticsearch_health": KindRules(500, 2000, True, LOGIN_OPTIONS),
}

COMMON = frozenset({"name", "kind", "target", "port", "interval_ms", "timeout_ms", "family", "source"})


class SpecError(ValueError):
    """One or more errors in a probe specification; ``errors`` lists them all."""

    def __init__(self, errors: Sequence[str]) -> None:
        super().__init__("; ".join(errors))
        self.errors = list(errors)


@dataclass(frozen=True)
class ProbeSpec:
    """One probe: what to ask, how often, how long to wait for the answer."""

    name: str
    kind: str
    target: str
    port: Optional[int]
    interval_us: int
    timeout_us: int
    family: str = "any"
    source: Optional[str] = None
    options: ProbeOptions = field(default_factory=ProbeOptions)

    def as_public_dict(self) -> ProbeOptions:
        """Return the specification without its cookie, which may open a session."""
        options = self.as_dict()
        options.pop("cookie", None)
        return options

    def as_dict(self) -> ProbeOptions:
        """Return the specification as data that ``parse_probe`` reads back."""
        options: ProbeOptions = {
            "name": self.name,
            "kind": self.kind,
            "target": self.target,
            "interval_ms": _to_milliseconds(self.interval_us),
            "timeout_ms": _to_milliseconds(self.timeout_us),
            "family": self.family,
            **self.options,
        }
        if self.port is not None:
            options["port"] = self.port
        if self.source is not None:
            options["source"] = self.source
        return options


@dataclass(frozen=True)
class RunSpec:
    """A whole run: several probes paced side by side, with hard limits on time and bytes."""

    run_id: str
    probes: Sequence[ProbeSpec]
    max_seconds: float
    max_bytes: int

    def as_dict(self) -> RunOptions:
        """Return the specification as JSON-ready data; ``parse_run`` reads it back."""
        return {
            "run_id": self.run_id,
            "probes": [probe.as_dict() for probe in self.probes],
            "max_seconds": self.max_seconds,
            "max_bytes": self.max_bytes,
        }


def get_port(probe: ProbeOptions) -> int:
    """Return the port that a probe asks, or 0."""
    default_port = (443 if probe.get("tls") else 80) if probe["kind"] in ("http", "session") else 0
    return int(probe.get("port") or default_port)


def can_see_freeze(probe: ProbeOptions) -> bool:
    """Return whether a probe waits for the service itself. The kernel alone answers a ping, and takes a connection."""
    return probe["kind"] not in (*ADDRESS_KINDS, "tcp") or bool(probe.get("expect_banner"))


def format_target(probe: ProbeOptions) -> str:
    """Return where a probe asks: an address, with the port if it has one."""
    port = get_port(probe)
    target = probe.get("target") or probe["name"]
    return str(Address(target, port)) if port else target


def list_addresses(spec: ProbeSpec) -> list[Address]:
    """Return the target and the seeds of a probe."""
    seeds = [seed.rpartition(":") for seed in spec.options.get("seeds", [])]
    return [
        Address(spec.target, spec.port or 0),
        *(Address(host.strip("[]"), int(port)) for host, _colon, port in seeds),
    ]


def read_password(options: ProbeOptions) -> str:
    """Return the first line of ``password_file``, or ''. Raises OSError."""
    if "password_file" not in options:
        return ""
    with open(options["password_file"], encoding="utf-8-sig", errors="surrogateescape") as stream:
        return stream.readline().rstrip("\n")


def _to_milliseconds(value_us: int) -> float:
    return value_us // 1000 if value_us % 1000 == 0 else value_us / 1000


def _suggest_name(word: str, known: Sequence[str]) -> str:
    matches = difflib.get_close_matches(word, known, n=1)
    return f" - did you mean {matches[0]!r}?" if matches else f" - known: {', '.join(sorted(known))}"


def _parse_duration_us(raw: Any, label: str, low: float, high: float, errors: list[str]) -> int:
    try:
        value = float(raw)
    except (TypeError, ValueError):
        errors.append(f"{label} must be a number of milliseconds, not {raw!r}")
        return int(low * 1000)
    if not low <= value <= high:
        errors.append(f"{label} is {value:g}, must be between {low:g} and {high:g}")
        return int(low * 1000)
    return round(value * 1000)


def _parse_port(raw: Any, where: str, errors: list[str]) -> Optional[int]:
    if raw is None:
        return None
    try:
        port = int(raw)
    except (TypeError, ValueError):
        errors.append(f"{where}: port must be a number, not {raw!r}")
        return None
    if not 0 < port < 65536:
        errors.append(f"{where}: port {port} is outside 1-65535")
        return None
    return port


def _parse_options(raw: ProbeOptions, kind: str, where: str, errors: list[str]) -> ProbeOptions:
    rules = KINDS[kind].options
    options = ProbeOptions()
    for key, value in raw.items():
        if key in COMMON or value is None:
            continue
        if key not in rules:
            errors.append(f"{where}: unknown option {key!r} for {kind}{_suggest_name(key, [*rules, *COMMON])}")
        elif not isinstance(value, (int, float) if rules[key] is float else rules[key]):
            errors.append(f"{where}: {key} must be a {rules[key].__name__}, not {value!r}")
        else:
            options[key] = value  # type: ignore[literal-required]
    for key in ("identify", "expect_banner", "expect_body"):
        try:
            re.compile(str(options.get(key, "")))
        except re.error as error:
            errors.append(f"{where}: {key} is not a regular expression: {error}")
    return options


def _check_redis_options(options: ProbeOptions, where: str) -> list[str]:
    errors = []
    if options.get("mode", "cluster") not in ("cluster", "standalone"):
        errors.append(f"{where}: mode must be cluster or standalone, not {options['mode']!r}")
    return errors + _check_ranges(options, where, {"slot": (0, 16383), "wait": (0, 100), "workers": (1, 256)})


def _check_ranges(options: ProbeOptions, where: str, ranges: Mapping[str, tuple[int, int]]) -> list[str]:
    return [
        f"{where}: {key} is {value}, must be between {low} and {high}"
        for key, (low, high) in ranges.items()
        if isinstance(value := options.get(key), int) and not low <= value <= high
    ]


def _check_seeds(options: ProbeOptions, where: str) -> list[str]:
    return [
        f"{where}: seeds must be a list of host:port, not {seed!r}"
        for seed in options.get("seeds", [])
        if not SEED.match(str(seed))
    ]


def parse_probe(raw: ProbeOptions, index: int = 0) -> ProbeSpec:
    """Check one probe as the operator wrote it; raises SpecError naming every error."""
    errors: list[str] = []
    name = str(raw.get("name") or "")
    where = f"probes[{index}]" + (f" ({name})" if name else "")
    if not NAME.match(name):
        errors.append(f"{where}: name must be 1-64 letters, digits, '.', '_' or '-', not {name!r}")
    kind = str(raw.get("kind") or "")
    if kind not in KINDS:
        raise SpecError([*errors, f"{where}: unknown kind {kind!r}{_suggest_name(kind, list(KINDS))}"])
    rules = KINDS[kind]
    target = str(raw.get("target") or ("" if kind != "command" else name))
    if not target:
        errors.append(f"{where}: target is missing: the address or name a client would use")
    port = _parse_port(raw.get("port"), where, errors)
    if rules.needs_port and port is None:
        errors.append(f"{where}: {kind} needs a port")
    family = str(raw.get("family") or "any")
    if family not in ("any", "ipv4", "ipv6"):
        errors.append(f"{where}: family must be any, ipv4 or ipv6, not {family!r}")
    interval_raw = raw.get("interval_ms")
    timeout_raw = raw.get("timeout_ms")
    interval_us = _parse_duration_us(
        rules.interval_ms if interval_raw is None else interval_raw,
        f"{where}: interval_ms",
        MIN_INTERVAL_MS,
        MAX_INTERVAL_MS,
        errors,
    )
    timeout_us = _parse_duration_us(
        rules.timeout_ms if timeout_raw is None else timeout_raw, f"{where}: timeout_ms", 1, MAX_TIMEOUT_MS, errors
    )
    options = _parse_options(raw, kind, where, errors)
    for key, words in (("command", options.get("command")), ("read_command", options.get("read_command"))):
        if words is not None and (not words or not all(isinstance(word, str) for word in words)):
            errors.append(f"{where}: {key} must be a list of words, the program first")
    if kind == "redis":
        errors += _check_redis_options(options, where)
    if kind.startswith("elasticsearch"):
        errors += _check_ranges(options, where, {"shards": (1, 100), "replicas": (0, 10)})
    errors += _check_seeds(options, where)
    if kind == "session" and options.get("read_path") and "{number}" not in str(options.get("path")):
        errors.append(f"{where}: with read_path, path needs {{number}} as the placeholder for the number to store")
    if kind == "session" and not options.get("path"):
        errors.append(f"{where}: path is missing: a page that begins a session and counts in it")
    if kind == "command" and "command" not in options:
        errors.append(f"{where}: command is missing: the program to run, with its arguments")
    if kind == "neighbour" and timeout_us > interval_us:
        # ARP replies have no request id, so only one attempt may be open at a time.
        errors.append(f"{where}: a neighbour probe's timeout_ms must not exceed its interval_ms")
    if errors:
        raise SpecError(errors)
    source = raw.get("source")
    return ProbeSpec(name, kind, target, port, interval_us, timeout_us, family, source, options)


def parse_run(raw: RunOptions) -> RunSpec:
    """Check a whole run; raises SpecError naming every error in every probe."""
    errors: list[str] = []
    run_id = str(raw.get("run_id") or "")
    if not RUN_ID.match(run_id):
        errors.append(f"run_id must be 1-100 letters, digits, '.', '_' or '-', not {run_id!r}")
    probes: list[ProbeSpec] = []
    raw_probes = raw.get("probes") or []
    if not raw_probes:
        errors.append("probes is empty: nothing would be measured")
    if len(raw_probes) > MAX_PROBES:
        errors.append(f"there are {len(raw_probes)} probes; at most {MAX_PROBES} are allowed")
    for index, item in enumerate(raw_probes):
        try:
            probes.append(parse_probe(item, index))
        except SpecError as error:
            errors.extend(error.errors)
    names = [probe.name for probe in probes]
    for name in sorted({name for name in names if names.count(name) > 1}):
        errors.append(f"two probes are named {name!r}")
    max_seconds = float(raw.get("max_seconds") or 300)
    if not 0 < max_seconds <= MAX_SECONDS:
        errors.append(f"max_seconds is {max_seconds:g}, must be above 0 and at most {MAX_SECONDS}")
    max_bytes = int(raw.get("max_bytes") or 64 * 1024 * 1024)
    if max_bytes < 4096:
        errors.append(f"max_bytes is {max_bytes}, must be at least 4096")
    if errors:
        raise SpecError(errors)
    return RunSpec(run_id, probes, max_seconds, max_bytes)


def switch_to_mysql(probes: Sequence[ProbeOptions], names: Collection[str]) -> list[ProbeOptions]:
    """Return the probes, with a login for those of these names. A bare connection would get the client blocked."""
    return [
        {"name": probe["name"], "kind": "mysql", "target": probe["target"], "port": probe["port"]}
        if probe["name"] in names
        else probe
        for probe in probes
    ]
