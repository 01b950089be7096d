# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every directive of ha.cf as one table: the parser, the reference page and the role's variables follow it.

Names, kinds, defaults and ranges are those of Linux-HA heartbeat 3.0.6, as measured. Those in
``OWN_DIRECTIVES`` are our own.
"""

from __future__ import annotations

import enum
from dataclasses import dataclass

from . import values
from .values import Checker


class Kind(enum.Enum):
    """How the rest of the line is read."""

    OPTION = "option"  # words split at blanks, tabs and commas; each is a value of its own
    LINE = "whole line"  # unsplit
    MEDIUM = "medium"  # words split at blanks, understood together


class Effect(enum.Enum):
    """What a directive does in this daemon."""

    FULL = "as Linux-HA"
    ADAPTED = "adapted"
    FIXED = "one value"  # only the value that describes this daemon is accepted
    NONE = "none"  # accepted with a warning that says so
    REFUSED = "refused"  # an error: ignoring it would be dangerous


@dataclass(frozen=True)
class Directive:
    """One directive. ``default`` is the text that ``hbparameter`` shows when it is not given; None: no default."""

    name: str
    kind: Kind
    type: str
    default: str | None
    effect: Effect
    meaning: str
    #: how this daemon differs, or why the directive has no effect; empty when there is nothing to say
    remark: str = ""
    check: Checker = values.keep_text
    #: several values add up (``node a b``) instead of the last one winning
    many: bool = False
    #: a second line is an error
    once: bool = False


def _define_option(  # noqa: PLR0917 - the columns of the table below
    name: str,
    type_: str,
    default: str | None,
    check: Checker,
    meaning: str,
    remark: str = "",
    effect: Effect = Effect.FULL,
    *,
    many: bool = False,
    once: bool = False,
) -> Directive:
    return Directive(name, Kind.OPTION, type_, default, effect, meaning, remark, check, many, once)


def _define_ignored(  # noqa: PLR0917 - the columns of the table below
    name: str, type_: str, default: str | None, check: Checker, meaning: str, remark: str
) -> Directive:
    return Directive(name, Kind.OPTION, type_, default, Effect.NONE, meaning, remark, check)


def _define_line(name: str, type_: str, meaning: str, remark: str = "", effect: Effect = Effect.FULL) -> Directive:
    return Directive(name, Kind.LINE, type_, None, effect, meaning, remark, many=True)


def _define_medium(name: str, type_: str, meaning: str, remark: str = "", effect: Effect = Effect.FULL) -> Directive:
    return Directive(name, Kind.MEDIUM, type_, None, effect, meaning, remark, many=True)


_BOOL = values.parse_boolean
_PACEMAKER = "belongs to the pacemaker resource manager, which this daemon does not run"
_NO_LOGD = "there is no logging daemon: log lines go to the journal, and to logfile, debugfile or logfacility"
_NO_CORE = "a Python program leaves tracebacks in the journal instead of core files"

_TABLE: tuple[Directive, ...] = (
    _define_option(
        "node", "names", None, values.parse_node_name,
        "The cluster's nodes, by what `uname -n` prints on them. At least one, at most 100; the local node among them.",
        "Folded to lower case. A name given twice counts once, with a warning.",
        many=True,
    ),
    _define_option(
        "keepalive", "time", "1000ms", values.parse_positive_time_ms,
        "Interval between two heartbeats.",
    ),
    _define_option(
        "deadtime", "time", "30000ms", values.parse_positive_time_ms,
        "Silence after which a peer is declared dead. Must be more than twice `keepalive`.",
    ),
    _define_option(
        "warntime", "time", "half of deadtime", values.parse_positive_time_ms,
        "Lateness from which a heartbeat is reported as late.",
        "More than `deadtime` is accepted with a warning: a late heartbeat is then never reported.",
    ),
    _define_option(
        "initdead", "time", "deadtime if that is over 10 s; 12 s if it is under 6 s; else twice deadtime",
        values.parse_positive_time_ms,
        "How long a starting node waits for peers that it has never heard. Must not be less than `deadtime`; "
        "under 10 s gives a warning.",
    ),
    _define_option(
        "deadping", "time", "deadtime", values.parse_positive_time_ms,
        "Silence after which a ping node is declared dead. Must be more than twice `keepalive`.",
    ),
    _define_option(
        "hopfudge", "integer", "1", values.make_integer_parser(0, 255),
        "Added to the number of nodes to form the `ttl` field of messages (0 to 255).",
    ),
    _define_option(
        "udpport", "port", "service ha-cluster/udp, else 694", values.make_integer_parser(1, 65535),
        "UDP port of `bcast`, `ucast` and `ucast6`. Must stand before the media that are to use it.",
        "A medium that stands before it keeps the earlier port, as in Linux-HA; here a warning says so.",
    ),
    _define_option(
        "auto_failback", "on, off or legacy", "legacy", values.parse_failback,
        "Whether a group returns to its preferred node when that node is back.",
        "`legacy` (also when the line is missing) behaves like `on` between two of our nodes; towards a C daemon "
        "it is the old protocol.",
        Effect.ADAPTED,
    ),
    _define_option(
        "dialect", "auto or classic", "auto", values.make_choice_parser("auto", "classic"),
        "Our own directive, unknown to the C daemon. `auto` recognises each peer and uses our own, faster protocol "
        "with our own nodes; `classic` treats every peer as a C daemon.",
        effect=Effect.ADAPTED,
    ),
    _define_option(
        "address_in_use", "refuse or take", "refuse", values.make_choice_parser("refuse", "take"),
        "When the cluster starts, a machine outside of it may already use an address of a group: `refuse` leaves the "
        "address alone and reports it, `take` takes it all the same.",
        "Our own; the C daemon does not know it.",
        effect=Effect.ADAPTED,
    ),
    _define_option(
        "resource_timeout", "time", None, values.parse_positive_time_ms,
        "How long the start or stop of one resource may take. After that it is killed and has failed. Without this "
        "line: 60 s, and one hour for the start of `Filesystem`, which may run fsck.",
        "Our own; the C daemon waits for ever.",
        effect=Effect.ADAPTED,
    ),
    _define_option(
        "monitor_interval", "time", "10000ms", values.parse_positive_time_ms,
        "How often each service is asked for its status, on the holder and on standbys. `hbctl status` reports a "
        "service that has died, or that runs on a standby.",
        "Our own; the C daemon does not monitor services.",
        effect=Effect.ADAPTED,
    ),
    _define_option(
        "service_restarts", "integer", None, values.make_integer_parser(0, 100),
        "How often a service that has died is restarted before its group moves (0 to 100). A service that runs on a "
        "standby is stopped. Without this line, both are only reported.",
        "Our own; the C daemon does not monitor services.",
        effect=Effect.ADAPTED,
    ),
    _define_option(
        "on_stop_failure", "keep or reset", "keep", values.make_choice_parser("keep", "reset"),
        "What a node does when a service does not stop. `keep`: it keeps the group, and no peer starts it. `reset`: it "
        "reboots at once, and a peer takes over.",
        "Our own; the C daemon does not know it.",
        effect=Effect.ADAPTED,
    ),
    _define_line(
        "health_check", "group options kind target",
        "Asks whether a group's service answers: `health_check 192.0.2.10 fall=3 url http://127.0.0.1/`. See "
        "[services.md](services.md#a-service-hangs).",
        "Our own; the C daemon does not know it.",
        Effect.ADAPTED,
    ),
    _define_line(
        "cloud_address", "group options kind command",
        "Lets a provider route an address to the holder: `cloud_address 192.0.2.10 assign /usr/local/bin/assign-ip`. "
        "See [clouds.md](clouds.md).",
        "Our own; the C daemon does not know it.",
        Effect.ADAPTED,
    ),
    _define_option(
        "network_answers_arp", "boolean", "off", _BOOL,
        "The network answers ARP and neighbour solicitations also for machines that are off. Such answers are then "
        "ignored, and a silent peer is pinged instead. See [clouds.md](clouds.md).",
        "Our own; the C daemon does not know it.",
        effect=Effect.ADAPTED,
    ),
    _define_option(
        "nice_failback", "boolean", None, _BOOL,
        "Obsolete name of `auto_failback`, with the opposite sense.",
        "`on` is taken as `auto_failback off`, `off` as `auto_failback legacy`, with a warning.",
        Effect.ADAPTED,
    ),
    _define_option("logfile", "path", None, values.parse_absolute_path, "File for log lines, besides the journal."),
    _define_option("debugfile", "path", None, values.parse_absolute_path, "File for debug lines."),
    _define_option(
        "logfacility", "syslog facility", None, values.parse_facility,
        "Syslog facility for log lines, besides the journal; `none` for no syslog.",
    ),
    _define_option(
        "debug", "integer", "0", values.parse_debug_level,
        "Debug level, 0 to 255. Only digits at the beginning count, as in Linux-HA.",
    ),
    _define_option(
        "log_badpack", "boolean", "true", _BOOL, "Log malformed and unauthentic packets.",
        "They are counted in any case; log lines are rate-limited.", Effect.ADAPTED,
    ),
    _define_option(
        "realtime", "boolean", "true", _BOOL, "Run with real-time priority and locked memory where permitted.",
    ),
    _define_option(
        "rtprio", "integer", "1", values.make_integer_parser(1, 99), "Real-time priority (SCHED_FIFO), 1 to 99.",
    ),
    _define_option(
        "msgfmt", "classic or netstring", "classic", values.make_choice_parser("classic", "netstring"),
        "Message format. On the wire it only decides whether datagrams carry the inner `auth` field.",
    ),
    _define_option(
        "compression", "zlib or bz2", "zlib", values.make_choice_parser("zlib", "bz2"),
        "Compression of long messages. What arrives is understood in either form.",
    ),
    _define_option(
        "compression_threshold", "KiB", "2", values.make_integer_parser(1, 1 << 20),
        "Messages longer than this are compressed, with `traditional_compression`.",
    ),
    _define_option(
        "traditional_compression", "boolean", "no", _BOOL,
        "Compress every message over the threshold; without it only those of 256 KiB and more.",
    ),
    _define_option(
        "max_rexmit_delay", "milliseconds", "250", values.make_integer_parser(1, 2**31 - 1),
        "Longest random delay before a retransmission is asked for.",
    ),
    _define_option(
        "hbgenmethod", "file or time", "file", values.make_choice_parser("file", "time"),
        "Where the generation number of a start comes from.",
    ),
    _define_option(
        "uuidfrom", "file or nodename", "file", values.make_choice_parser("file", "nodename"),
        "Where the node's UUID comes from.",
    ),
    _define_line(
        "failfast", "user command", "Like `respawn`, but the machine reboots at once when the client dies.",
        "Only when it has run for 30 s; before, it is started again. So a client that cannot start costs no reboots.",
        Effect.ADAPTED,
    ),
    _define_option(
        "watchdog", "path", None, values.parse_absolute_path,
        "Watchdog device, for example `/dev/watchdog`. It resets the machine when the daemon hangs, or dies and does "
        "not come back, within a second after `deadtime` (2 s at least).",
        "A device that is missing or in use is an error. When a service would not stop at the end, the device resets "
        "the machine.",
        Effect.ADAPTED, once=True,
    ),
    _define_option(
        "env", "NAME=value", None, values.parse_variable,
        "Environment variable `HA_NAME` for scripts and `respawn` clients.",
        many=True,
    ),
    _define_line(
        "respawn", "user command", "A client that is started when the node is active, and started again when it ends.",
        "`ipfail` is not started: its work, arbitration by ping nodes, is built in and switched on by this line.",
        Effect.ADAPTED,
    ),
    _define_line(
        "stonith", "type file",
        "A device that resets a silent peer before its groups are taken; the file has the device's parameters. See "
        "[fencing.md](fencing.md).",
        "The type may be a fence agent (`fence_ipmilan`) besides the plugins of cluster-glue, and there may be several "
        "lines.",
        Effect.ADAPTED,
    ),
    _define_line(
        "stonith_host", "node type parameters",
        "The same with the parameters in the line. `node`: who can use the device; `*` for every node.",
        "As `stonith`. Passwords are better in a file of their own.",
        Effect.ADAPTED,
    ),
    _define_medium(
        "ucast", "device address", "Heartbeats by unicast to one address. The node's own address may be listed too.",
        "Words after the address are ignored with a warning.",
    ),
    _define_medium("bcast", "devices", "Heartbeats by broadcast on these interfaces."),
    _define_medium("udp", "devices", "Old name of `bcast`."),
    _define_medium(
        "mcast", "device group port ttl loop",
        "Heartbeats by multicast: group in 224.0.0.0/4, its own port, ttl 0 to 4, loop 0 or 1; all five are needed.",
    ),
    _define_medium(
        "ucast6", "device address",
        "Heartbeats by IPv6 unicast to one address, on the port of `udpport`. Link-local addresses will do. Names are "
        "not looked up.",
    ),
    _define_medium(
        "mcast6", "device group port hops loop",
        "Heartbeats by IPv6 multicast, as `mcast`. A group of `ff12::/16` stays on the link and needs 1 hop.",
    ),
    _define_medium(
        "serial", "devices",
        "Heartbeats through a null modem cable with all its wires, to the other one of two nodes: `/dev/ttyS0`.",
        "A device that is missing is an error. Hundreds of groups are more than a line carries.", Effect.ADAPTED,
    ),
    _define_option(
        "baud", "speed", "19200",
        values.make_choice_parser("9600", "19200", "38400", "57600", "115200", "230400", "460800"),
        "Speed of the `serial` lines after it, the same on both nodes.", once=True,
    ),
    _define_medium("ping", "hosts", "Ping nodes: hosts outside the cluster that tell whether the network works."),
    _define_medium(
        "ping6", "addresses",
        "Ping nodes reached over IPv6. Link-local addresses need the interface: `fe80::1%eth0`. Names are not looked "
        "up.",
    ),
    _define_medium("ping_group", "name hosts", "A ping node that counts as reachable while one of its hosts answers."),
    _define_option(
        "autojoin", "none", "none", values.parse_autojoin,
        "Nodes that may join without a `node` line.",
        "Anything but `none` is an error, as it is in Linux-HA with haresources.",
        Effect.FIXED,
    ),
    *(
        _define_option(
            name, "boolean", "false", values.parse_crm,
            "Run the pacemaker resource manager.",
            "The resources always come from `haresources`. On is a warning; it is an error if the machine has a "
            "Pacemaker configuration, or if `haresources` has no group.",
            Effect.FIXED, once=True,
        )
        for name in ("crm", "pacemaker")
    ),
    *(
        _define_medium(name, "…", "A medium of a Linux-HA plugin.", "Use ucast, bcast or mcast", Effect.REFUSED)
        for name in ("hbaping", "openais", "ppp", "rds", "tipc")
    ),
    _define_ignored("use_logd", "boolean", "off", _BOOL, "Use the logging daemon.", _NO_LOGD),
    _define_ignored(
        "conn_logd_time", "time", "60", values.parse_positive_time_ms, "Wait for the logging daemon.", _NO_LOGD,
    ),
    _define_ignored(
        "syslogmsgfmt", "boolean", "true", _BOOL, "Syslog-like time stamps in log files.",
        "the format of log files is fixed",
    ),
    _define_ignored(
        "memreserve", "KiB", "6500", values.make_integer_parser(1, 2**31 - 1), "Memory touched in advance.",
        "the daemon allocates what it needs before it locks its memory",
    ),
    _define_ignored("coredumps", "boolean", "true", _BOOL, "Write core files.", _NO_CORE),
    _define_ignored("coreroot", "path", None, values.keep_text, "Directory for core files.", _NO_CORE),
    _define_ignored(
        "use_apphbd", "boolean", "off", _BOOL, "Be watched by the application heartbeat daemon.",
        "systemd watches the daemon instead",
    ),
    _define_ignored(
        "cluster", "name", "linux-ha", values.keep_text, "An informational name of the cluster.", "nothing uses it",
    ),
    _define_line(
        "apiauth", "client uid=… gid=…", "Who may use the client interface.",
        "the control socket is open to root and to the group haclient", Effect.NONE,
    ),
    _define_ignored("crm_daemon_dir", "path", None, values.keep_text, "Where pacemaker's programs are.", _PACEMAKER),
    _define_ignored("crmd_spawns_pengine", "boolean", None, _BOOL, "Who starts pacemaker's policy engine.", _PACEMAKER),
    _define_ignored(
        "quorum_server", "host", None, values.keep_text, "A quorum server.", "only pacemaker clusters ask it",
    ),
    _define_ignored(
        "record_config_changes", "boolean", "on", _BOOL, "Keep pacemaker's configuration history.", _PACEMAKER,
    ),
    _define_ignored("record_pengine_inputs", "boolean", "on", _BOOL, "Keep the policy engine's inputs.", _PACEMAKER),
    _define_ignored("enable_config_writes", "boolean", "on", _BOOL, "Write pacemaker's configuration.", _PACEMAKER),
)  # fmt: skip

#: All directives by name, in the order of the reference page.
DIRECTIVES: dict[str, Directive] = {directive.name: directive for directive in _TABLE}
#: The directives that Linux-HA refuses as unknown.
OWN_DIRECTIVES = (
    "dialect", "address_in_use", "resource_timeout", "monitor_interval", "service_restarts", "on_stop_failure",
    "health_check", "cloud_address", "network_answers_arp",
)  # fmt: skip
