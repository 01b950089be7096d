#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module drill_fault: break one thing on one node, with an auto-heal timer that heals it."""

from __future__ import annotations

DOCUMENTATION = r"""
module: drill_fault
short_description: Break something on purpose, and heal it, whatever happens to the controller
version_added: 0.1.0
description:
  - Starts one fault on the node it runs on, or heals it, or lists the faults.
  - Before a fault starts, an auto-heal timer is armed on the node. It heals the fault after O(max_seconds),
    even if the controller was killed or is cut off. It is a transient systemd
    timer, or a detached process where systemd does not run.
  - A fault of kind V(power_off), V(power_on) or V(unplug) runs on the host of its hook, and so does its timer.
  - Returns the instant of the fault on the node's own clocks, read directly before and after it.
  - Refuses without O(target) and O(confirm), and when more nodes would be broken than the quorum can lose.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: Validates the fault, reports what would be done, and does nothing.
    support: full
  diff_mode:
    description: Shows what is in force before and after, with the packet filter's rules or the files it makes.
    support: full
options:
  state:
    description:
      - V(started) starts the fault O(id). It fails if a fault with this id is in force.
      - V(healed) heals the fault O(id), or without O(id) every fault on this node. It is safe to repeat this.
      - V(report) lists the faults on this node and changes nothing.
    type: str
    choices: [started, healed, report]
    default: started
  id:
    description: Name of the fault, unique on the node. Letters, digits, dots, dashes and underscores.
    type: str
  kind:
    description:
      - What to break. Required with O(state=started).
      - V(service_stop) stops C(unit) cleanly; V(service_start) starts it, which also ends an earlier V(service_stop).
      - V(service_restart) restarts C(unit).
      - V(process_kill) sends SIGKILL to processes of C(unit), or to those that match C(pattern).
      - V(freeze) freezes C(unit), or processes that match C(pattern), until it heals.
      - V(power_off) runs C(off_command) and heals by C(on_command); V(power_on) runs C(on_command), which also ends an
        earlier V(power_off).
      - V(reboot) reboots the node.
      - V(nic_down) takes C(interface) down.
      - V(unplug) runs C(off_command), which switches a port of the network switch off, and heals by C(on_command).
      - V(cut) drops all packets from and to C(peers).
      - V(isolate) cuts the node off from all peers and clients. Only the SSH port stays open.
      - V(icmp_drop) drops ICMP, of ICMPv6 only echo.
      - V(loss) drops C(percent) of the packets at random, each way on its own.
      - V(cpu) keeps C(workers) processes busy.
      - V(disk_full) fills the filesystem of C(path) with a file, up to C(reserve_mb).
      - V(clock) steps the machine's clock by C(shift_ms), or with C(unit) that service's clock.
      - V(clock_prepare) restarts C(unit) with a clock that V(clock) can step. Containers need it, since they share
        their host's clock.
    type: str
    choices:
      - service_stop
      - service_start
      - service_restart
      - process_kill
      - freeze
      - power_off
      - power_on
      - reboot
      - nic_down
      - unplug
      - cut
      - isolate
      - icmp_drop
      - loss
      - cpu
      - disk_full
      - clock
      - clock_prepare
  target:
    description:
      - Name of the node that is broken, as in O(members). It has no default, for safety.
      - The module does not connect to it; run the task there, or for power faults on the host of the hook.
    type: str
  confirm:
    description: Must be true. Confirms that you want to break O(target).
    type: bool
    default: false
  max_seconds:
    description: The auto-heal timer heals after so many seconds from the start of the fault.
    type: float
    default: 60
  members:
    description: All nodes of the cluster. Needed to check the quorum, except for the return of a node.
    type: list
    elements: str
    default: []
  quorum:
    description: How many of O(members) must stay untouched. The majority unless set; for two members it is 1.
    type: int
  faulted:
    description: Those of O(members) that are broken already, by other faults.
    type: list
    elements: str
    default: []
  accept_quorum_loss:
    description:
      - Exactly V(yes, I accept losing quorum) lets a fault start that leaves fewer members than O(quorum), or that does
        not know O(members).
    type: str
  recovery_command:
    description:
      - A shell command that runs after the healing, unless O(state=healed) names this fault by its O(id).
      - It does what an interrupted caller would have done next. With it, V(process_kill) has to be healed, too.
    type: str
  keep_record:
    description: Whether O(state=report) still lists the fault when it is over. If not, no file of it stays.
    type: bool
    default: true
  options:
    description: What O(kind) needs.
    type: dict
    default: {}
    suboptions:
      delay_ms:
        description:
          - Start the fault so much later, by a process of its own, and return before. RV(t0) is the planned instant
            then.
          - Unless set, V(1000) for faults that would cut off the answer, such as V(reboot) or a V(cut) from the host
            that Ansible is connected from by SSH; else V(0).
        type: int
      unit:
        description: A systemd unit; C(.service) is added to a bare name.
        type: str
      managed:
        description:
          - With V(service_stop) and V(service_start), a cluster starts the unit where it belongs. It may run on another
            node by then. So this module starts it only while this node has O(options.vip).
        type: bool
      vip:
        description: With O(options.managed), the address that moves with the unit.
        type: str
      broken:
        description:
          - With V(service_stop), the unit cannot be started again before the fault heals. For
            services, not for units of other types.
        type: bool
      pattern:
        description:
          - Regular expression, searched in the command lines of all processes but the module's own and its parents.
        type: str
      processes:
        description:
          - V(main) takes only the main process of C(unit), V(all) every process of it.
          - Unless set, V(main) for V(process_kill), and V(all) for V(freeze).
        type: str
        choices: [main, all]
      limit:
        description: How many processes C(pattern) may match; more are refused. V(1) unless set.
        type: int
      method:
        description:
          - For V(freeze), V(auto) uses the unit's control group where it can be frozen (cgroup v2) and SIGSTOP
            elsewhere; V(cgroup) and V(signal) choose one.
          - For V(reboot), V(auto) reboots cleanly, V(forced) at once without stopping or unmounting anything.
        type: str
        choices: [auto, cgroup, signal, forced]
      off_command:
        description: The power hook's command and arguments that switch O(target) off, and return when it is off.
        type: list
        elements: str
      on_command:
        description: The power hook's command and arguments that switch O(target) on.
        type: list
        elements: str
      hook_environment:
        description:
          - Variables for the power hook, for its secrets. They are kept, readable for the user alone, until the fault
            is healed.
        type: dict
      interface:
        description: Network interface of V(nic_down).
        type: str
      peers:
        description:
          - IP addresses or networks, for V(cut), V(icmp_drop) and V(loss). A multicast group can be named too.
          - With V(isolate), those that get no answer to ARP, although the node's own address stays open for SSH.
        type: list
        elements: str
      direction:
        description: Which packets are dropped, seen from the node. V(both) unless set.
        type: str
        choices: [both, in, out]
      interfaces:
        description: Only on these network interfaces.
        type: list
        elements: str
      protocol:
        description: Only this protocol, V(tcp), V(udp), V(icmp), V(vrrp), V(sctp), V(esp) or its number.
        type: str
      ports:
        description: Only packets with one of these ports at either end. Needs C(protocol).
        type: list
        elements: int
      percent:
        description: Percentage of packets that V(loss) drops.
        type: int
      workers:
        description: Number of busy processes of V(cpu). Eight for each processor unless set, at most 64 for each.
        type: int
      path:
        description: Directory on the filesystem that V(disk_full) fills.
        type: str
      size_mb:
        description: Fill at most so many MiB.
        type: int
      reserve_mb:
        description: MiB to leave free. V(64) unless set; V(0) is refused on the root filesystem.
        type: int
      shift_ms:
        description: Milliseconds by which V(clock) steps, negative for back.
        type: int
notes:
  - The kinds V(process_kill), V(reboot), V(service_restart), V(service_start) and V(power_on) have nothing to heal.
  - Almost every kind needs root on the node.
seealso:
  - module: steadfast.ha.drill_probe
  - module: steadfast.ha.drill_report
"""

EXAMPLES = r"""
- name: Cut node1 off from node2 for at most a minute
  steadfast.ha.drill_fault:
    id: monday
    kind: cut
    target: node1
    confirm: true
    members: [node1, node2]
    options:
      peers: [192.0.2.12, 10.9.8.12]
  delegate_to: node1
  register: cut

- name: Heal it
  steadfast.ha.drill_fault:
    id: monday
    state: healed
  delegate_to: node1

- name: Take a node's power with a fence agent, run on the controller
  steadfast.ha.drill_fault:
    id: crash
    kind: power_off
    target: node1
    confirm: true
    members: [node1, node2]
    options:
      off_command: [fence_ipmilan, --ip, 192.0.2.201, --password-script, /etc/fence/secret, --action, "off"]
      on_command: [fence_ipmilan, --ip, 192.0.2.201, --password-script, /etc/fence/secret, --action, "on"]
    max_seconds: 180
  delegate_to: localhost

- name: Drop the heartbeats that node2 sends
  steadfast.ha.drill_fault:
    id: heartbeats
    kind: cut
    target: node1
    confirm: true
    members: [node1, node2]
    options: {peers: [192.0.2.12], direction: in, protocol: udp, ports: [694]}

- name: Heal everything on this node
  steadfast.ha.drill_fault:
    state: healed
"""

RETURN = r"""
words:
  description: What the fault does, without subject.
  type: str
  returned: with O(state=started)
  sample: cuts both ways, 192.0.2.12, 10.9.8.12
t0:
  description: The instant of the fault, or of its end, on the node's clocks, V(wall_ns) since 1970 and V(monotonic_ns).
  type: dict
  returned: if a fault was started or healed
  sample: {wall_ns: 1763640000123456789, monotonic_ns: 81123456789}
done:
  description: The same clocks directly after the last step of the fault.
  type: dict
  returned: with O(state=started), not in check mode
  sample: {wall_ns: 1763640000131456789, monotonic_ns: 81131456789}
at:
  description: RV(t0) as text, UTC, with milliseconds.
  type: str
  returned: with O(state=started), not in check mode
  sample: "2025-11-20T12:00:00.123Z"
uncertainty_ns:
  description:
    - How much later than RV(t0) the fault may have come into force.
    - For a power hook that prints no time, it may also have been so much earlier.
    - 0 for a fault that takes time, such as the stop of a service, where RV(t0) is the beginning.
  type: int
  returned: with O(state=started), not in check mode
  sample: 8000000
delayed:
  description: Whether the fault starts only after the answer, at RV(t0).
  type: bool
  returned: with O(state=started), not in check mode
  sample: false
heals:
  description: Whether there is anything to heal.
  type: bool
  returned: with O(state=started)
  sample: true
switch:
  description: What runs the auto-heal timer, V(systemd) or V(process); empty when there is nothing to heal.
  type: str
  returned: with O(state=started), not in check mode
  sample: systemd
notes:
  description: What to know about this fault on this node.
  type: list
  elements: str
  returned: with O(state=started)
  sample: []
healed:
  description: Ids of the faults that were healed now.
  type: list
  elements: str
  returned: with O(state=healed)
  sample: [monday]
faults:
  description:
    - Faults that the node knows of, the oldest first, each with C(id), C(kind), C(target), C(words), C(state)
      (V(armed), V(started), V(healed) or V(over)), C(in_force), C(armed), C(seconds_left) and C(t0).
    - Once healed, C(healing) has the times C(from) and C(to). Its C(by) is V(switch) for the timer, or V(operator).
  type: list
  elements: dict
  returned: with O(state=healed) and O(state=report)
  sample: [{id: monday, kind: cut, target: node1, state: started, in_force: true, armed: true, seconds_left: 41.2}]
reasons:
  description: Why the fault was refused, one message for each cause.
  type: list
  elements: str
  returned: when refused
  sample: ["With node1 and node2 broken, 1 of 3 members would be left, and 2 are needed."]
"""

import os

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.drill.fault.actions import ACTIONS, HealError
from ansible_collections.steadfast.ha.plugins.module_utils.drill.fault.kinds import KINDS
from ansible_collections.steadfast.ha.plugins.module_utils.drill.fault.model import FaultError, FaultRefusedError
from ansible_collections.steadfast.ha.plugins.module_utils.drill.fault.state_directory import (
    StateDirectory,
    detect_manager,
    get_default_directory,
)
from ansible_collections.steadfast.ha.plugins.module_utils.drill.fault.types import Arguments
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.paths import open_directory

OPTIONS = {
    "delay_ms": {"type": "int"},
    "unit": {"type": "str"},
    "broken": {"type": "bool"},
    "managed": {"type": "bool"},
    "vip": {"type": "str"},
    "pattern": {"type": "str"},
    "processes": {"type": "str", "choices": ["main", "all"]},
    "limit": {"type": "int"},
    "method": {"type": "str", "choices": ["auto", "cgroup", "signal", "forced"]},
    "off_command": {"type": "list", "elements": "str"},
    "on_command": {"type": "list", "elements": "str"},
    # With no_log, Ansible would also hide a port or a user name in all later output. See meta/runtime.yml.
    "hook_environment": {"type": "dict"},
    "interface": {"type": "str"},
    "peers": {"type": "list", "elements": "str"},
    "direction": {"type": "str", "choices": ["both", "in", "out"]},
    "interfaces": {"type": "list", "elements": "str"},
    "protocol": {"type": "str"},
    "ports": {"type": "list", "elements": "int"},
    "percent": {"type": "int"},
    "workers": {"type": "int"},
    "path": {"type": "str"},
    "size_mb": {"type": "int"},
    "reserve_mb": {"type": "int"},
    "shift_ms": {"type": "int"},
}
ARGUMENTS = {
    "state": {"type": "str", "choices": list(ACTIONS), "default": "started"},
    "id": {"type": "str"},
    "kind": {"type": "str", "choices": list(KINDS)},
    "target": {"type": "str"},
    "confirm": {"type": "bool", "default": False},
    "max_seconds": {"type": "float", "default": 60},
    "members": {"type": "list", "elements": "str", "default": []},
    "quorum": {"type": "int"},
    "faulted": {"type": "list", "elements": "str", "default": []},
    "accept_quorum_loss": {"type": "str"},
    "recovery_command": {"type": "str"},
    "keep_record": {"type": "bool", "default": True},
    "options": {"type": "dict", "default": {}, "options": OPTIONS},
}


def main() -> None:
    module = NodeModule(
        argument_spec=ARGUMENTS,
        required_if=[("state", "started", ["id", "kind"])],
        supports_check_mode=True,
    )
    state_dir = StateDirectory(get_default_directory(), detect_manager())
    options = {name: value for name, value in module.params["options"].items() if value is not None}
    arguments: Arguments = {**module.params, **options}  # type: ignore[typeddict-item]
    try:
        if module.params["state"] == "started" and os.path.isdir(options.get("path", "")):
            # A link of the service's account could lead to another disk.
            with open_directory(options["path"]) as directory:
                arguments["path"] = os.readlink(f"/proc/self/fd/{directory}")
        result = ACTIONS[module.params["state"]](arguments, state_dir, module.check_mode)
    except FaultRefusedError as error:
        module.fail_json(msg=str(error), reasons=error.reasons)
    except HealError as error:
        module.fail_json(msg=str(error), healed=error.healed, faults=error.faults)
    except (FaultError, OSError, ValueError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result)


if __name__ == "__main__":
    main()
