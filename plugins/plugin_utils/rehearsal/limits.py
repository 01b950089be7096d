# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a twin must not or cannot do on the machine that runs it. Pure."""

from __future__ import annotations

import re
from collections.abc import Sequence

from ..lab.errors import LabError
from .settings import FILE_NAME
from .survey import Host, Survey

#: a variable that needs a device or a driver of the kernel -> what it needs, and the value that switches it off
_NEEDS_OF_THE_MACHINE = {
    "heartbeat_watchdog": ("a watchdog", "''"),
    "node_watchdog_module": ("a watchdog", "''"),
    "node_shared_disks": ("disks", "[]"),
    "node_iscsi_targets": ("disks", "[]"),
}
#: role -> the variables that keep it from writing to /sys
_REPLACEMENTS = {"redis_cluster": {"redis_cluster_transparent_hugepages": "unmanaged"}}
#: the kernel settings outside of net.* that our roles set, and those that playbooks often do
_USUAL_SYSCTLS = """
    vm.max_map_count vm.overcommit_memory vm.overcommit_ratio vm.swappiness vm.dirty_ratio vm.dirty_background_ratio
    vm.min_free_kbytes vm.nr_hugepages vm.vfs_cache_pressure fs.file-max fs.aio-max-nr fs.nr_open fs.suid_dumpable
    fs.inotify.max_user_instances fs.inotify.max_user_watches fs.protected_hardlinks fs.protected_symlinks
    kernel.core_pattern kernel.core_uses_pid kernel.dmesg_restrict kernel.kptr_restrict kernel.panic
    kernel.panic_on_oops kernel.pid_max kernel.randomize_va_space kernel.sem kernel.shmall kernel.shmmax kernel.sysrq
""".split()
#: MiB that an idle node needs, beside its heaps: systemd, sshd, the daemons, and a module or the package manager
_NODE_MIB = 250
_JAVA_MIB = 200
_DEFAULT_TOMCAT_MIB = 512
_MIB_PER_UNIT = {"k": 1 / 1024, "m": 1, "g": 1024}


def check_devices(hosts: Sequence[Host]) -> None:
    """Raise LabError if a role would need a part of the real machine."""
    if names := [host.name for host in hosts if _is_on(host.variables.get("pacemaker_sbd_enabled"))]:
        raise LabError(
            f"pacemaker_sbd_enabled is set on {', '.join(names)}. In a twin, SBD would reset this machine. To rehearse "
            f"the rest, write \"pacemaker_sbd_enabled: false\" under 'variables' in {FILE_NAME}. If SBD is the only "
            'fencing, add "pacemaker_without_fencing: I accept that data may be lost"'
        )
    for variable, (need, off) in _NEEDS_OF_THE_MACHINE.items():
        if names := [host.name for host in hosts if host.variables.get(variable)]:
            raise LabError(
                f"{variable} needs {need} on {', '.join(names)}. In a twin that would be of this machine. "
                f"Switch it off for the twin: under 'variables' in {FILE_NAME}, write \"{variable}: {off}\""
            )


def check_lvs(hosts: Sequence[Host], *, has_lvs: bool) -> None:
    """Raise LabError if keepalived would balance, and the kernel of this machine cannot."""
    names = [host.name for host in hosts if host.variables.get("keepalived_virtual_servers")]
    if names and not has_lvs:
        raise LabError(
            f"keepalived_virtual_servers needs the kernel module ip_vs on {', '.join(names)}, and a twin uses the "
            "kernel of this machine. Load it: sudo modprobe ip_vs. To rehearse only the VIPs, write "
            f"\"keepalived_virtual_servers: []\" under 'variables' in {FILE_NAME}"
        )


def _is_on(value: object) -> bool:
    """An inventory in INI format has booleans as text."""
    return str(value).lower() in ("true", "yes", "on", "1")


def list_replacements(survey: Survey) -> dict[str, object]:
    """Return the variables that the rehearsal overrides."""
    roles = [role for host in survey.hosts for role in host.roles]
    return {name: value for role in roles for name, value in _REPLACEMENTS.get(role, {}).items()}


def list_sysctl_stand_ins(survey: Survey) -> tuple[str, ...]:
    """Return the kernel settings that the twin can write without an effect. All others but net.* are read-only."""
    tables = [value for host in survey.hosts for name, value in host.variables.items() if name.endswith("_sysctl")]
    asked = [str(name) for table in tables if isinstance(table, dict) for name in table]
    return tuple(sorted({*_USUAL_SYSCTLS, *(name for name in asked if re.fullmatch(r"(?!net\.)\w[\w.-]*", name))}))


def estimate_memory(survey: Survey, total_mib: int) -> int:
    """Return the MiB that the twin needs. A node sees all ``total_mib`` of this machine as its own."""
    needed = _NODE_MIB * (len(survey.hosts) + 1)
    for host in survey.hosts:
        variables = host.variables
        if "elasticsearch" in host.roles:
            share = total_mib * float(variables.get("elasticsearch_memory_percent") or 50) / 100
            needed += _JAVA_MIB + (_parse_size(str(variables.get("elasticsearch_heap")), "") or round(share))
        if "tomcat" in host.roles:
            heap = _parse_size(str(variables.get("tomcat_java_options")), "-Xmx") or _DEFAULT_TOMCAT_MIB
            needed += (_JAVA_MIB + heap) * len(variables.get("tomcat_instances") or [None])
    return needed


def check_memory(survey: Survey, total_mib: int, available_mib: int) -> int:
    """Return the MiB that the twin needs. Raises LabError if this machine does not have them."""
    needed = estimate_memory(survey, total_mib)
    if needed > available_mib:
        raise LabError(
            f"the {len(survey.hosts)} hosts need about {needed} MiB of memory, and only {available_mib} are free. "
            f"In {FILE_NAME}, name hosts or groups under 'leave_out'. Or set smaller heaps under 'variables', such as "
            "'elasticsearch_heap: 512m' and 'tomcat_java_options: -Xmx128m'"
        )
    return needed


def _parse_size(text: str, prefix: str) -> int:
    """Return the last size such as ``4g`` after the prefix, in MiB; 0 if there is none."""
    sizes = re.findall(rf"{prefix}(\d+)([kmg])", text, re.IGNORECASE)
    return round(int(sizes[-1][0]) * _MIB_PER_UNIT[sizes[-1][1].lower()]) if sizes else 0
