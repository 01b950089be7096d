# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the running and the new configuration of one node, and decides what the change takes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Optional

from ....pipeline.types import Action
from ..config.calls import list_calls
from ..config.checks import compute_trial_s, describe_checks, list_sections
from ..config.parser import Document, Statement, find_all, merge_blocks
from ..config.routers import Router, list_advert_differences, list_protocol_differences, read_routers
from ..config.virtual_servers import compute_lvs_trial_s
from ..types import Change

#: global keywords that keepalived reads only when it starts (keepalived.conf(5))
_READ_AT_START = ("net_namespace", "net_namespace_ipvs", "instance", "use_pid_dir", "nftables", "vrrp_notify_fifo")


@dataclass(frozen=True)
class RunningConfig:
    """The configuration of a running keepalived."""

    document: Document
    #: why it needs a restart or a reload, even if both documents mean the same
    restart_reasons: Sequence[str] = ()
    reload_reasons: Sequence[str] = ()


def decide_change(running: Optional[RunningConfig], new_document: Document) -> Change:
    """Return the smallest action (none, reload, restart or start) that applies the new file, with its risks."""
    if running is None:
        return Change(
            action="start",
            reasons=["keepalived does not run"],
            other_reasons=["keepalived does not run"],
            split_brain_risks=[],
            synchronized_changes=[],
            removed=[],
            changes_interface=False,
            changes_routes=bool(_list_routes(new_document)),
            newly_checked=[],
            trial_s=0,
            keeps_notify=bool(_list_notify_scripts(new_document)),
            regrouped=[],
        )
    old_routers, unreadable = read_routers(running.document)
    new_routers = read_routers(new_document)[0]
    pairs = _pair_routers(old_routers, new_routers)
    restart_reasons = [*running.restart_reasons, *_list_global_restart_reasons(running.document, new_document)]
    # keepalived loses addresses when a reload removes an instance, or changes what it is bound to.
    for old in old_routers:
        if all(new["name"] != old["name"] for new in new_routers):
            restart_reasons.append(
                f"{old['name']} is {'renamed' if any(old is pair[0] for pair in pairs) else 'removed'}"
            )
    restart_reasons += _format_changed_keywords([(old, _list_binding_differences(old, new)) for old, new in pairs])
    differences = _describe_differences(running.document, new_document)
    reload_reasons = differences or list(running.reload_reasons)
    other_differences = _describe_differences(running.document, new_document, ignored="authentication")
    action: Action = "restart" if restart_reasons else "reload" if reload_reasons else "none"
    risks = _format_changed_keywords([(old, list_protocol_differences(old, new)) for old, new in pairs])
    if action != "none":
        risks += [f"the running configuration cannot be compared ({entry})" for entry in unreadable]
    regrouped = _list_regrouped_instances(new_document, {new["name"] for _old, new in pairs})
    new_checks = [
        (old["name"], new["name"], checks)
        for old, new in pairs
        if (checks := describe_checks(new_document, new["name"]) - describe_checks(running.document, old["name"]))
    ]
    # Also after a restart, which waits for the first result of each script: a check may fail only on the master.
    trials = [compute_trial_s(new_document, name, checks) for _old, name, checks in new_checks]
    notify_scripts = _list_notify_scripts(running.document)
    return {
        "action": action,
        "regrouped": regrouped,
        "reasons": restart_reasons or reload_reasons,
        "other_reasons": restart_reasons or (other_differences if differences else reload_reasons),
        "split_brain_risks": risks,
        "synchronized_changes": [
            *_format_changed_keywords([(old, list_advert_differences(old, new)) for old, new in pairs]),
            *(f"the sync group of {name} gets a new instance" for name in regrouped),
        ],
        "removed": sorted(_list_servers_and_routes(running.document) - _list_servers_and_routes(new_document)),
        "changes_interface": any(_changes_interface(old, new) for old, new in pairs),
        "changes_routes": _list_routes(running.document) != _list_routes(new_document),
        "newly_checked": [old_name for old_name, _name, _checks in new_checks],
        "trial_s": max([compute_lvs_trial_s(running.document, new_document), *trials]),
        "keeps_notify": bool(notify_scripts) and notify_scripts <= _list_notify_scripts(new_document),
    }


def _list_notify_scripts(document: Document) -> set[str]:
    """Return the lines that run a program when a node becomes master."""
    sections = [*find_all(document.statements, "vrrp_instance"), *find_all(document.statements, "vrrp_sync_group")]
    return {
        " ".join(line.words)
        for section in sections
        for keyword in ("notify", "notify_master")
        for line in find_all(section.block, keyword)
    }


def _list_regrouped_instances(new_document: Document, existing_names: set[str]) -> list[str]:
    """Return the existing instances whose sync group gets a new instance.

    A new instance follows its sync group. Loaded on a backup alone, it would never get a master.
    """
    return [
        name
        for name in sorted(existing_names)
        if any(
            entry.value not in existing_names for entry in find_all(list_sections(new_document, name), "vrrp_instance")
        )
    ]


def _list_servers_and_routes(document: Document) -> set[str]:
    """Return the virtual servers that have real servers, these, and all routes and rules."""
    servers = find_all(document.statements, "virtual_server")
    servers = [server for server in servers if find_all(server.block, "real_server")]
    names = {" ".join(entry.words) for server in servers for entry in (server, *find_all(server.block, "real_server"))}
    names |= {
        f"virtual_server {' '.join(line.words)}" for line in merge_blocks(document.statements, "virtual_server_group")
    }
    return names | _list_routes(document)


def _list_routes(document: Document) -> set[str]:
    """Return the routes and rules that keepalived sets: always, or on the master of an instance."""
    blocks = [("static", document.statements)]
    blocks += [("virtual", instance.block) for instance in find_all(document.statements, "vrrp_instance")]
    return {
        f"{kind} {' '.join(line.words)}"
        for prefix, block in blocks
        for kind in ("route", "rule")
        for line in merge_blocks(block, f"{prefix}_{kind}s")
    }


def _list_binding_differences(old: Router, new: Router) -> list[str]:
    """Return the changed settings of an instance that need a restart: its device, and its identity in VRRP."""
    before, after = ({"interface": router["interface"], **router["bindings"]} for router in (old, new))
    changed = [keyword for keyword in {**before, **after} if before.get(keyword) != after.get(keyword)]
    return changed + [name for name in list_protocol_differences(old, new) if not name.startswith("mode")]


def _changes_interface(old: Router, new: Router) -> bool:
    """An address can have an interface of its own."""
    has_moved = any(old["devices"].get(address, device) != device for address, device in new["devices"].items())
    return has_moved or (old["interface"], old["bindings"]) != (new["interface"], new["bindings"])


def _format_changed_keywords(differences: Sequence[tuple[Router, list[str]]]) -> list[str]:
    return [f"{router['name']} changes {', '.join(keywords)}" for router, keywords in differences if keywords]


def _pair_routers(old_routers: Sequence[Router], new_routers: Sequence[Router]) -> list[tuple[Router, Router]]:
    """Return each instance that stays, before and after. A renamed one is recognised by its addresses."""
    existing_names = {router["name"] for router in old_routers} & {router["name"] for router in new_routers}
    return [
        (old, new)
        for old in old_routers
        for new in new_routers
        if old["name"] == new["name"]
        or (
            existing_names.isdisjoint([old["name"], new["name"]])
            and set(old["virtual_ipaddress"]) & set(new["virtual_ipaddress"])
        )
    ]


def _list_global_restart_reasons(old: Document, new: Document) -> list[str]:
    before, after = ([*entry.statements, *merge_blocks(entry.statements, "global_defs")] for entry in (old, new))
    changed = [keyword for keyword in _READ_AT_START if find_all(before, keyword) != find_all(after, keyword)]
    return [f"{keyword} is read only at the start" for keyword in changed]


def _describe_differences(old: Document, new: Document, ignored: str = "") -> list[str]:
    """Return a few words for each block that differs. They never contain a value, which might be secret."""
    before = _index_blocks(old)
    after = _index_blocks(new)
    new_checks = _describe_new_commands(old, new)
    differences = [f"new {title}" for title in after if title not in before]
    differences += [f"no {title} any more" for title in before if title not in after]
    for title in before:
        if title in after and before[title] != after[title]:
            keywords = dict.fromkeys(statement.keyword for statement in [*before[title], *after[title]])
            changed = [word for word in keywords if find_all(before[title], word) != find_all(after[title], word)]
            if title in new_checks:
                differences.append(new_checks[title])
                others = ", ".join(word for word in changed if word != "script")
                differences += [f"{title.split()[-1]} changes {others}"] if others else []
            elif changed != [ignored]:
                differences.append(f"{title.split()[-1]} changes {', '.join(changed or ['the order of its lines'])}")
    return differences


def _describe_new_commands(old: Document, new: Document) -> dict[str, str]:
    """Return the title of each ``vrrp_script`` whose command changes -> words that say so."""
    before, after = (
        {" ".join(call.section.words): call for call in list_calls(document) if call.line.keyword == "script"}
        for document in (old, new)
    )
    return {
        title: f"the check {call.section.value} {'asks another URL' if call.page else 'runs another command'}"
        for title, call in after.items()
        if title in before and call.command != before[title].command
    }


def _index_blocks(document: Document) -> dict[str, list[Statement]]:
    """Return the content of the top-level blocks by their titles, such as ``vrrp_instance web``."""
    blocks: dict[str, list[Statement]] = {}
    for statement in document.statements:
        title = " ".join(statement.words) if statement.block else statement.keyword
        blocks.setdefault(title, []).extend(statement.block or [statement])
    return blocks
