# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The prerequisite SELinux: booleans, labels of ports and directories, and rules. The mode is never changed.

A setting is 'boolean NAME', 'port tcp/7000' or 'fcontext /directory'; its value is on, off or a type.
'rule SOURCE:TARGET:CLASS:PERMISSION,…' is on while a policy module with this one rule is installed.
'rule SOURCE:permissive' allows this one domain everything, and logs what the policy would have denied.
Source: semanage(8). ``-a`` refuses what has an entry of its own, ``-m`` what has none; a range is no entry of a port.
"""

from __future__ import annotations

from collections.abc import Mapping

from ...host.process import MAY_FAIL
from ...pipeline.errors import ValidationError
from ..change import Change, get_before, list_packages
from ..layout import SUBTREE_PATTERN
from ..state import name_module, resolve_alias
from ..state_types import Command
from ..types import State

#: semodule takes the name of a module from the name of its file.
_INSTALL_MODULE = (
    'cd "$(mktemp -d)" && trap \'rm -df ./*.cil "$PWD"\' EXIT && echo "$2" >"$1.cil" && semodule -i "$1.cil"'
)


def plan_selinux(wanted: Mapping[str, str], state: State) -> Change:
    """Change the settings in one transaction. One that is no longer wanted gets its earlier value."""
    now = state["selinux"]["now"]
    local = state["selinux"]["local"]
    packages = list_packages(state, "semanage")
    if not state["has_selinux"]:
        return Change("forget the SELinux settings")
    unknown = [name for name in wanted if name.startswith("boolean") and name not in now]
    if unknown:
        raise ValidationError(f"node_selinux_booleans: the policy has no {', '.join(unknown)}. See 'getsebool -a'")
    earlier = get_before(state).get("selinux", {})
    differing = {name: value for name, value in earlier.items() if name not in wanted and local.get(name, "") != value}
    differing.update({name: value for name, value in wanted.items() if not _is_same(now.get(name, ""), value)})
    aliases = state["selinux"]["aliases"]
    rules = {name: value for name, value in differing.items() if name.startswith("rule ")}
    lines = [
        _format_import_line(resolve_alias(name, aliases), value, name in now)
        for name, value in differing.items()
        if name not in rules
    ]
    commands: list[Command] = [["sh", "-c", 'printf "%s\\n" "$@" | semanage import', "sh", *lines]] if lines else []
    commands += [_build_rule_command(name, value) for name, value in rules.items()]
    for name in {**earlier, **wanted}:
        kind, directory = name.split()
        if kind == "fcontext":
            # a directory that is created later would inherit the label of its parent
            commands += [["mkdir", "-p", directory]] if name in wanted else []
            commands.append([MAY_FAIL, "restorecon", "-R", directory])
    return Change(
        "set SELinux booleans and labels" if wanted else "restore SELinux booleans and labels",
        [f"{name} is {now.get(name, 'not set')}, not {value or 'the default'}" for name, value in differing.items()],
        packages=packages,
        commands=commands,
        before={} if packages else {name: earlier.get(name, local.get(name, "")) for name in wanted},
    )


def _is_same(first: str, second: str) -> bool:
    """Compare two values. Debian's policy takes EL's NAME_var_run_t as an alias, and lists it as NAME_runtime_t."""
    return first.replace("_runtime_t", "_var_run_t") == second.replace("_runtime_t", "_var_run_t")


def _build_rule_command(setting: str, value: str) -> Command:
    """Install or remove the module of a rule. It is optional: a policy that lacks one of the types ignores it."""
    module = name_module(setting)
    if not value:
        return ["semodule", "--remove", module]
    source, *access = setting.split()[1].replace(",", " ").split(":")
    if access == ["permissive"]:
        rule = f"(typepermissive {source})"
    else:
        target, object_class, permissions = access
        rule = f"(allow {source} {target} ({object_class} ({permissions})))"
    return ["sh", "-c", _INSTALL_MODULE, "sh", module, f"(optional {module} {rule})"]


def _format_import_line(setting: str, value: str, has_entry: bool) -> str:
    kind, name = setting.split()
    if kind == "boolean":
        return f"boolean -m --{value} {name}"
    target = f"-p {name.replace('/', ' ')}" if kind == "port" else name.replace(".", "\\.") + SUBTREE_PATTERN
    return f"{kind} {'-m' if has_entry else '-a'} -t {value} {target}" if value else f"{kind} -d {target}"
