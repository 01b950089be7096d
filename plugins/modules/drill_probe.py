#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module drill_probe: probes on a client host that go on while Ansible is away."""

from __future__ import annotations

DOCUMENTATION = r"""
module: drill_probe
short_description: Measure from a client host what a service answers, to the millisecond
version_added: 0.1.0
description:
  - Starts probes on a client host that ask a service at a steady pace, and collects what they saw.
  - The probes run detached in a session of their own. They survive the loss of the Ansible connection and of the
    controller, and remove themselves and their writes after O(max_seconds).
  - The client host needs only Python.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: Is skipped.
    support: none
  diff_mode:
    description: There is no configuration that could differ.
    support: none
options:
  state:
    description:
      - V(started) starts the probes, and waits until all are steady. If one is not, it removes them and fails with
        the cause.
      - V(tried) does the same without failing, and removes them in any case.
      - V(collected) waits until all are steady, stops them, reads their writes back, and removes everything.
      - V(absent) stops them, and removes their writes and their files.
    type: str
    choices: [started, tried, collected, absent]
    default: started
  run_id:
    description: Name of the run, unique on the client host. Letters, digits, dots, dashes and underscores.
    type: str
    required: true
  probes:
    description: What to ask. Required with O(state=started).
    type: list
    elements: dict
    suboptions:
      name:
        description: Name of the probe in reports and budgets.
        type: str
        required: true
      kind:
        description:
          - V(icmp) sends echo requests, IPv4 or IPv6.
          - V(udp) sends datagrams to an echo service (RFC 862).
          - V(tcp) opens new connections.
          - V(http) opens a new connection for each GET and checks the answer.
          - V(mysql) logs in to MariaDB or MySQL without an account. A refusal is an answer.
          - V(neighbour) asks the network who holds an address (ARP, neighbour discovery), and sees two at a time.
          - V(command) runs a program, whose exit status is the answer. With O(probes[].read_command) its runs are
            numbered writes, which are read back and accounted for when the run is collected.
          - V(redis) writes numbered keys to a cluster or one instance. When the run is collected, every
            one that was acknowledged is accounted for.
          - V(session) asks like one user with a session cookie, who waits for each answer. A session that is not the
            one before is a wrong answer. With O(probes[].read_path) its requests are numbered writes.
          - V(elasticsearch) writes numbered documents by one node after the other, accounted for in the same way.
          - V(elasticsearch_master) asks all nodes; most of them have to follow the same master, which must answer.
          - V(elasticsearch_health) asks all nodes; red, a shard without a copy that serves, is a wrong answer.
        type: str
        choices: [
          icmp, udp, tcp, http, mysql, neighbour, command, redis, session,
          elasticsearch, elasticsearch_master, elasticsearch_health
        ]
        required: true
      target:
        description:
          - Address or name, as a client would use it. Names are resolved once, at the start.
          - Not needed by V(command).
        type: str
      port:
        description: Port. V(http) takes 80, or 443 with O(probes[].tls).
        type: int
      interval_ms:
        description:
          - Milliseconds between two attempts. Default 1 for V(udp), 5 for V(icmp), 10 for V(tcp), 20 for V(http),
            500 for V(elasticsearch_health), 100 for the others.
        type: float
      timeout_ms:
        description:
          - An attempt unanswered for so long is lost. Default 250 for V(icmp) and V(udp), 500 for V(tcp), 800 for
            V(http), 50 for V(neighbour), where it is also how long answers are collected, 1000 for V(mysql), and for
            V(redis), where it is also how long a write is repeated, 800 for V(elasticsearch_master),
            2000 for V(elasticsearch_health), 5000 for the others.
        type: float
      family:
        description: Address family to resolve names to.
        type: str
        choices: [any, ipv4, ipv6]
        default: any
      source:
        description: Local address to send from.
        type: str
      expect_banner:
        description: V(tcp) only. Regular expression that what the server sends first must match.
        type: str
      accept_refused:
        description: V(tcp) only. A refused connection is a good answer, too.
        type: bool
      path:
        description:
          - V(http) and V(session) only. Path and query to get. With V(session), C({number}) stands for the
            number of the attempt.
        type: str
      host:
        description: V(http) and V(session) only. Host header and TLS server name, when it is not the target.
        type: str
      tls:
        description: Use TLS.
        type: bool
      verify_tls:
        description: Check the server's certificate. True unless set to false.
        type: bool
      ca_file:
        description: CA certificates on the client host, instead of the system's.
        type: path
      expect_status:
        description: V(http) and V(session) only. Status codes that are good answers; 200 to 399 unless set.
        type: list
        elements: int
      expect_body:
        description: V(http) and V(session) only. Regular expression the body must match.
        type: str
      cookie:
        description: V(http) and V(session) only. Cookies to begin with, as C(name=value; name=value).
        type: str
      session:
        description: V(http) only. Send back the cookies that the server sets.
        type: bool
      interface:
        description: V(neighbour) only. Interface to ask on; found by itself where the target is on a local network.
        type: str
      command:
        description:
          - V(command) only. Program and arguments, run without a shell. C({number}) stands for the number of the
            attempt, C({run}) for the run's id. No secrets here - every user of the client host can see them.
        type: list
        elements: str
      read_command:
        description: V(command) only. Program that prints the numbers it finds written, separated by white space.
        type: list
        elements: str
      read_path:
        description: V(session) only. Page that prints the numbers that the session knows, separated by white space.
        type: str
      session_cookie:
        description: V(session) only. Name of the session cookie, V(JSESSIONID) unless set. A route follows its dot.
        type: str
      tcp_keepalive:
        description: V(session) only. Send a TCP keepalive each second, to notice a request that died with its server.
        type: bool
      mode:
        description: V(redis) only. V(cluster) unless set.
        type: str
        choices: [cluster, standalone]
      seeds:
        description: V(redis) and both kinds for Elasticsearch only. Further nodes, as C(host:port).
        type: list
        elements: str
      shards:
        description: V(elasticsearch) only. Shards of the index; each attempt writes to all. 1 unless set.
        type: int
      wait_for_replicas:
        description: V(elasticsearch) only. Start when the index has its replicas. A drill sets this before a fault.
        type: bool
      replicas:
        description: V(elasticsearch) only. Copies of each shard besides the first. 1 unless set.
        type: int
      slot:
        description:
          - V(redis) only. Puts all keys of the probe into this slot, to measure the outage of one shard. Without it
            keys go to all shards in turn.
        type: int
      username:
        description: For Redis and Elasticsearch. Name of the user.
        type: str
      password_file:
        description: For Redis and Elasticsearch. File on the client host whose first line is the password.
        type: path
      cert_file:
        description: For Redis and Elasticsearch. Certificate of the client.
        type: path
      key_file:
        description: Its key.
        type: path
      wait:
        description:
          - V(redis) only. Replicas that C(WAIT) asks for after each write. A write is protected when at least so many
            had it; protected ones are accounted for apart, as C(lost_protected_writes).
        type: int
      wait_ms:
        description: V(redis) only. How long C(WAIT) waits for them. 200 unless set.
        type: float
      workers:
        description: V(redis) only. Threads that write, at most. 64 unless set.
        type: int
      identify:
        description:
          - V(http) and V(session) only. Regular expression that finds out who answered, searched in the
            header lines (names in lower case), an empty line and the body. Its first group, or all of it, names the
            holder.
        type: str
  max_seconds:
    description: The probes end by themselves after so long, whatever happens to the controller.
    type: float
    default: 300
  files:
    description: Name to text of passwords and certificates. A probe names one in an option such as C(password_file).
    type: dict
  steady_ms:
    description: A probe is steady when no attempt was lost for so many milliseconds.
    type: float
    default: 2000
  timeout:
    description: Seconds to wait for that. A probe that is never answered is given up after four seconds.
    type: float
    default: 60
  watch_seconds:
    description: With O(state=collected), go on for so long unless an attempt was lost. A fault may act late.
    type: float
    default: 0
  return_sessions:
    description: With O(state=collected), return the cookies of the V(session) probes. They are secrets.
    type: bool
    default: false
    version_added: 2.0.0
notes:
  - If the user may not ping, V(icmp) connects to the closed TCP port 9 instead. V(neighbour) needs root.
seealso:
  - module: steadfast.ha.drill_report
"""

EXAMPLES = r"""
- name: Start probing the VIP
  steadfast.ha.drill_probe:
    run_id: monday
    max_seconds: 120
    probes:
      - {name: vip-icmp, kind: icmp, target: 192.0.2.100}
      - {name: vip-page, kind: http, target: 192.0.2.100, expect_body: Welcome, interval_ms: 10}
  delegate_to: client

- name: Wait until the service is steady, and fetch the samples
  steadfast.ha.drill_probe:
    run_id: monday
    state: collected
  register: probes
  delegate_to: client
"""

RETURN = r"""
problems:
  description: For each probe that is not steady, the cause.
  type: dict
  returned: unless O(state=absent)
  sample: {page: "connection refused at 192.0.2.10:80"}
latencies_ms:
  description: For each probe that was answered, the time of its fastest answer.
  type: dict
  returned: for O(state=started) and O(state=tried)
mysql_probes:
  description: The probes of the kind V(tcp) that MariaDB or MySQL has greeted. They were run as V(mysql).
  type: list
  returned: for O(state=tried)
sessions:
  description: The cookies. Give them to another run as O(files), and it continues the sessions.
  type: dict
  returned: with O(return_sessions)
samples:
  description: The samples for M(steadfast.ha.drill_report), compressed and in base64.
  type: str
  returned: when O(state=collected)
"""

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.drill.probe.actions import ACTIONS
from ansible_collections.steadfast.ha.plugins.module_utils.drill.probe.base_directory import get_default_base
from ansible_collections.steadfast.ha.plugins.module_utils.drill.probe.run_directory import (
    RunDirectory,
    RunError,
)
from ansible_collections.steadfast.ha.plugins.module_utils.drill.probe.spec import KINDS
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule

PROBE_OPTIONS = {
    "name": {"type": "str", "required": True},
    "kind": {"type": "str", "required": True, "choices": list(KINDS)},
    "target": {"type": "str"},
    "port": {"type": "int"},
    "interval_ms": {"type": "float"},
    "timeout_ms": {"type": "float"},
    "family": {"type": "str", "choices": ["any", "ipv4", "ipv6"], "default": "any"},
    "source": {"type": "str"},
    "expect_banner": {"type": "str"},
    "accept_refused": {"type": "bool"},
    "path": {"type": "str"},
    "host": {"type": "str"},
    "tls": {"type": "bool"},
    "verify_tls": {"type": "bool"},
    "ca_file": {"type": "path"},
    "expect_status": {"type": "list", "elements": "int"},
    "expect_body": {"type": "str"},
    # A session cookie is a secret.
    "cookie": {"type": "str", "no_log": True},
    "session": {"type": "bool"},
    "interface": {"type": "str"},
    "command": {"type": "list", "elements": "str"},
    "read_command": {"type": "list", "elements": "str"},
    "read_path": {"type": "str"},
    "session_cookie": {"type": "str", "no_log": False},
    "tcp_keepalive": {"type": "bool"},
    "mode": {"type": "str", "choices": ["cluster", "standalone"]},
    "seeds": {"type": "list", "elements": "str"},
    "shards": {"type": "int"},
    "replicas": {"type": "int"},
    "wait_for_replicas": {"type": "bool"},
    "slot": {"type": "int"},
    "username": {"type": "str"},
    "password_file": {"type": "path", "no_log": False},
    "cert_file": {"type": "path"},
    "key_file": {"type": "path", "no_log": False},
    "wait": {"type": "int"},
    "wait_ms": {"type": "float"},
    "workers": {"type": "int"},
    "identify": {"type": "str"},
}


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "state": {"type": "str", "choices": list(ACTIONS), "default": "started"},
            "run_id": {"type": "str", "required": True},
            "probes": {"type": "list", "elements": "dict", "options": PROBE_OPTIONS},
            "max_seconds": {"type": "float", "default": 300},
            "files": {"type": "dict"},
            "steady_ms": {"type": "float", "default": 2000},
            "timeout": {"type": "float", "default": 60},
            "watch_seconds": {"type": "float", "default": 0},
            "return_sessions": {"type": "bool", "default": False},
        },
        required_if=[("state", "started", ["probes"]), ("state", "tried", ["probes"])],
    )
    state = module.params["state"]
    try:
        reply = ACTIONS[state](RunDirectory(get_default_base(), module.params["run_id"]), module.params)
    except (RunError, OSError, ValueError) as error:
        module.fail_json(msg=str(error))
    if state == "started" and reply["problems"]:
        module.fail_json(msg="; ".join(f"{name}: {cause}" for name, cause in reply["problems"].items()), **reply)
    module.exit_json(**reply)


if __name__ == "__main__":
    main()
