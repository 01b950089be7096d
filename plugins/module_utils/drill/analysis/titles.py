# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the title in a log line: what has happened, without time, process, level and place in the source code.

A node has the lines of several programs, so each line is recognised by its own form.
"""

from __future__ import annotations

import re
from typing import NamedTuple, Optional

#: A longer title ends after a word. The report has the whole line, too.
MAX_TITLE_LENGTH = 200
_APACHE_TIME = r"\[\w{3} \w{3} [ \d]\d [\d:.]+ \d{4}\] "
#: The program, unless the journal names it better; and what stands before its message. The first match counts.
_PREFIXES = [
    (program, re.compile(prefix))
    for program, prefix in (
        # jk_log() in jk_util.c. Since 1.2.49, the id of the request comes first.
        ("mod_jk", rf"{_APACHE_TIME}(?:\[[^\]]*\] ){{2,3}}\w+::\w+\.c \(\d+\): "),
        ("Apache", rf"{_APACHE_TIME}(?:\[[^\]]*\] )+(?P<error>\(\d+\)[^:]+: )?(?:\[[^\]]*\] )*AH\d+: "),
        ("Redis", r"\d+:(?:[MSCX] \d+ \w+ \d+ [\d:.]+ [-.*#]|signal-handler \(\d+\)) "),
        ("Elasticsearch", r"\[[^\]]+\]\[[A-Z]+ *\]\[[^\]]*\] (?:\[[^\]]*\] ?)?"),
        ("Tomcat", r"(?:\d\d-\w{3}-\d{4} [\d:.]+ )?(?:SEVERE|WARNING|INFO) \[[^\]]*\] (?:org\.apache\.[\w.$]+ )?"),
        # corosync, with a time if it writes to its standard error
        ("", r"(?:\w{3} [ \d]\d [\d:.]+ (?:\w+ +)?)? *\[[A-Z ]{4,6}\] "),
        # Pacemaker, its agents, and Linux-HA
        ("", r"(?i) *(?:\[\d+\]: )?(?:emerg|alert|crit|error|warn|warning|notice|info): "),
        # a service, such as MariaDB or Spring Boot
        ("", r"\[?\d{4}[-/]\d\d[-/]\d\d[ T]+\d[\d:.,]*(?:Z|[+-][\d:]+| UTC)?\]? +(?:\[?\d+\]? )?(?:\[\w+\] )?"),
    )
]
#: Lines that say nothing about a failover, or that only repeat the line before them.
_NOISE = re.compile(
    r"""(?x)
    # requests of clients, and output of applications in Apache's error log
      \[r\.suppressed\ *\] | \ HTTP/\d\.\d" | \[pid\ \d+[^\]]*\](?!.*\bAH\d+:)
    # what a program lists when it starts
    | VersionLoggerListener | AprLifecycleListener | PluginsService | oO0OoO0OoO0Oo | AH00094: | mod_jk/\S+\ initialized
    | \.service:\ Consumed\ .*\ CPU\ time
    # Pacemaker announces each action twice before its result, and each step of its own state machine
    | Requesting\ local\ execution | Initiating\ \w+\ operation | Calculated\ transition | State\ transition\ S_
    | Result\ of\ (?:monitor|probe)\ operation\ .*:\ (?i:ok)$
    # what the drill's own questions cause: keepalived's dumps, the logins of the probe for MariaDB, and its connections
    # that MariaDB, PostgreSQL and HAProxy log
    | IP\ address\ '[^']*'\ could\ not\ be\ resolved
    | Printing\ .*\ on\ signal | 'steadfast-probe' | incomplete\ startup\ packet | \bConnect\ from\ \S+\ to\b
    | \ \d+/-?\d+/\+?\d+\ \+?\d+\ [-A-Za-z]{2}\ \d+/\d+/\d+/\d+/\+?\d+\ \d+/\d+$
    # mod_jk reports one failure at each level of its code
    | jk_open_socket:: | \)\ connecting\ to\ (?:backend|tomcat)\ failed | Service\ error=
    | sending\ request\ to\ tomcat\ failed\ \(recoverable\)
    """
)
#: Applied to each message, in this order: first the details that hide it, then plain words for the jargon.
_REWRITES = [
    (re.compile(pattern), replacement)
    for pattern, replacement in (
        # Java: the package of an exception
        (r"\b(?:[a-z]\w*\.)+(?=\w+(?:Exception|Error)\b)", ""),
        # Redis: ids of nodes
        (r"\b([0-9a-f]{8})[0-9a-f]{32}\b(?: \(\))?", r"\1"),
        # Elasticsearch: {name}{id}{address}...
        (r"\{([^{}]+)\}(?:\{[^{}]*\}){2,}", r"\1"),
        (r"^elected-as-master \(\[(\d+)\] nodes joined.*", r"This node is elected as master by \1 nodes"),
        (r"^master node changed \{previous \[[^\]]*\], current \[\]\}.*", "The cluster has no master"),
        (r"^master node changed \{previous \[[^\]]*\], current \[([^\]]+)\]\}.*", r"\1 is the new master"),
        (r"^node-left\[([\w.-]+) (?:reason: )?([^\],]+).*", r"\1 has left the cluster: \2"),
        (r"^node-join\[([\w.-]+).*", r"\1 joins the cluster"),
        (r"^removed \{([^{}]+)\}, term.*", r"\1 is removed from the cluster"),
        (r"^added \{([^{}]+)\}, term.*", r"\1 is added to the cluster"),
        (r".*(Cluster health status changed from \[\w+\] to \[\w+\]).*", r"\1"),
        (r"^(master not discovered[^,:]*).*", r"\1"),
        # Tomcat: org.apache.catalina.tribes.membership.MemberImpl[tcp://host:port,host,port, alive=...]
        (r"tcp://\{(\d+), (\d+), (\d+), (\d+)\}", r"tcp://\1.\2.\3.\4"),
        (r"[\w.]+Member(?:Impl)?\[tcp://([^,]+),[^\]]*\]", r"\1"),
        (r"^Received memberDisappeared\[([^\]]+).*", r"A message to the member \1 has failed, so it is tested"),
        (r"^Received member disappeared:? ?\[?([^\]]+).*", r"The member \1 has disappeared"),
        # mod_jk: counters and sockets would keep repeats apart
        (
            r" ?\((?:attempt|rc|event)=[^)]*\)|\.? Socket = \d+|(?: for)? socket -?\d+\b|, detected by connect check.*",
            "",
        ),
        (
            r"^\((\S+)\) failed sending request, keepalive cping/cpong failure",
            r"An idle connection to worker \1 is dead",
        ),
        (r"^\((\S+)\) failed sending request, prepost cping/cpong failure", r"A request found a dead connection to \1"),
        (r"^\((\S+)\) cping/cpong after connecting .*? failed", r"Worker \1 has failed the ping on a new connection"),
        (r"^\((\S+)\) timeout in reply cpong after (\d+) ms.*", r"Worker \1 did not answer a ping within \2 ms"),
        (r"^\((\S+)\) Failed opening socket to \(([^)]*)\)", r"Cannot connect to worker \1 at \2"),
        (r"^\((\S+)\) can't receive the response header message from tomcat,", r"Worker \1 has sent no answer:"),
        (r" \(errno=-?104\)", ": connection reset"),
        (r" \(errno=-?(?:110|115)\)", ": timeout"),
        (r" \(errno=-?111\)", ": connection refused"),
        (r" \(errno=-?113\)", ": no route to host"),
        # Pacemaker: what follows is for its developers
        (r" \+?\| \S+=.*", ""),
        # corosync
        (r"^A new membership \(\S+\) was formed\. Members (left|joined): (.*)", r"Members have \1, by node id: \2"),
        (r"^Members\[(\d+)\]:", r"The cluster has \1 members, by node id:"),
    )
]


class Title(NamedTuple):
    """The message of a line. ``program`` is empty if the form of the line does not tell."""

    program: str
    text: str


def find_title(line: str) -> Optional[Title]:
    """Return the title of a log line. Return None for noise, and for a line that continues another one."""
    if _NOISE.search(line):
        return None
    for program, prefix in _PREFIXES:
        if match := prefix.match(line):
            message = line[match.end() :]
            if error := match.groupdict().get("error"):
                message = f"{message} {error.rstrip(': ')}"
            return _build_title(program, message)
    return None if line[:1].isspace() else _build_title("", line)


def _build_title(program: str, message: str) -> Optional[Title]:
    text = " ".join(message.split())
    for pattern, replacement in _REWRITES:
        text = pattern.sub(replacement, text)
    if len(text) > MAX_TITLE_LENGTH:
        text = text[: MAX_TITLE_LENGTH - 1].rsplit(" ", 1)[0] + " …"
    return Title(program, text) if text else None
