# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""No other account can hold what a program of ours needs, and each listener is known.

These tests search the text, so that a new place gets a review. Add it to its table, with the reason why it is safe.
"""

from __future__ import annotations

import re
from pathlib import Path

import pytest

#: Whoever can open a file or a directory for reading can lock it.
LOCKS = {
    "daemon/host/lock.py": "mode 0600",
    "daemon/cli/tools/nodes.py": "by open_lock_file",
    "daemon/host/resources/agents.py": "mode 0600",
    "drill/fault/record.py": "mode 0600",
    "drill/probe/run_directory.py": "mode 0600",
    "pipeline/operations/lock.py": "umask 077",
    "plugins/plugin_utils/lab/images.py": "in the cache of root, on a machine for tests",
    "plugins/plugin_utils/lab/state.py": "on a machine for tests, and the wait has a limit",
    "plugins/plugin_utils/rehearsal/kept.py": "mode 0600",
    "plugins/plugin_utils/runtime/locks.py": "in Ansible's private directory",
    "systems/keepalived/programs/cloud.py": "in a directory with mode 0700",
    "systems/redis_cluster/programs/handover/master.py": "only Redis can read the file, and the wait has a limit",
    "trust/launchers.py": "only names the program",
}
#: Any user can bind an abstract socket name, or the port id of a netlink socket.
SOCKET_NAMES = {
    "daemon/host/lock.py": "the name is random, and the kernel tells its owner",
    "daemon/host/sdnotify.py": "only sends, to the name that systemd gives",
}
#: Any user can create a name in these directories first.
SHARED_DIRECTORIES = {
    "drill/fault/state_directory.py": "only without root, and it checks the owner",
    "drill/probe/base_directory.py": "only without root, and RunDirectory checks the owner",
    "roles/mod_jk/vars/Debian.yml": "systemd creates it at boot, before any user can",
    "plugins/modules/fetch_large_file.py": "an example",
    "plugins/modules/redis_restore.py": "an example",
}
#: file -> its words in the table of SECURITY.md
LISTENERS = {
    "host/echo.py": "ICMP",
    "daemon/cli/metrics_http.py": "hbctl metrics --listen",
    "daemon/control/fifo.py": "/var/lib/heartbeat/fifo",
    "daemon/control/public.py": "/run/heartbeat/status.sock",
    "daemon/control/server.py": "/run/heartbeat/control.sock",
    "daemon/host/links/ping.py": "ICMP",
    "daemon/host/links/probes.py": "ARP",
    "daemon/host/loop.py": "udp/694",
    "daemon/host/net/duplicates.py": "ARP",
    "plugins/plugin_utils/lab/cache.py": "tcp/3142",
    "plugins/plugin_utils/lab/power_service.py": "tcp/8440",
    "systems/keepalived/programs/peers.py": "vrrp",
    "systems/keepalived/change/adverts.py": "vrrp",
}
SEARCHES = {
    "locks": (r"\bflock\b|\blockf\b|F_(OFD_)?SETLK", LOCKS),
    "socket names": (
        r"""(bind\(| = )[bf]?["']\\(0|x00)(?!\\|["']\.join)|Listen\w+=@|bind\(\(([1-9]|os\.getpid)""",
        SOCKET_NAMES,
    ),
    "shared directories": (r"(?<![\w}])(/var/tmp|/tmp|/run/lock|/var/lock|/dev/shm)/[\w.{$%]", SHARED_DIRECTORIES),
    "listeners": (
        r"\.listen\(|\.accept\(\)|\.recvfrom\(|(HTTP|TCP|UDP)Server|mkfifo|Listen(Stream|Datagram)=",
        LISTENERS,
    ),
}


@pytest.fixture(scope="module")
def sources(project: Path, own_files: list[Path]) -> dict[str, str]:
    return {
        str(path).removeprefix("plugins/module_utils/"): (project / path).read_text(errors="replace")
        for path in own_files
        if path.parts[0] in ("plugins", "roles", "playbooks") and path.suffix != ".md"
    }


@pytest.mark.parametrize("kind", SEARCHES)
def test_each_place_has_had_a_review(kind: str, sources: dict[str, str]) -> None:
    pattern, reviewed = SEARCHES[kind]
    assert {name for name, text in sources.items() if re.search(pattern, text)} == set(reviewed)


def test_each_listener_is_in_the_table_of_the_security_policy(project: Path) -> None:
    rows = "".join(re.findall(r"(?m)^\|.*", (project / "SECURITY.md").read_text(encoding="utf-8")))
    assert [name for name, words in LISTENERS.items() if words not in rows] == []
