# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns a parsed keepalived.conf into the variables of the role's page. What has none goes into ``extra``."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence

from ....pipeline.operations.adoption import Adoption
from ....pipeline.types import Value
from ..config.parser import Document, Statement, find_all, get_value, merge_blocks
from ..config.routers import Router
from ..read.scripts import NOTIFY_KEYWORDS

#: keywords of an instance for which the role's template writes lines of its own
_DECLARED = (
    *("state", "interface", "virtual_router_id", "version", "priority", "advert_int", "nopreempt", "native_ipv6"),
    *("unicast_src_ip", "unicast_peer", "authentication", "virtual_ipaddress", "promote_secondaries"),
    "track_script",
)
_GARP_KEYWORDS = (
    *("garp_master_delay", "garp_master_repeat", "garp_master_refresh", "garp_master_refresh_repeat"),
    *("garp_lower_prio_delay", "garp_lower_prio_repeat"),
)
#: keyword of ``global_defs`` -> its key in ``keepalived_mail``
_MAIL_KEYS = {"notification_email_from": "from", "smtp_server": "server", "smtp_helo_name": "helo_name"}
_WORD = re.compile(r"[\w.:/@+-]+")


def declare_file(
    adoption: Adoption,
    document: Document,
    routers: Sequence[Router],
    priorities: Mapping[str, Mapping[str, int]],
    hostname: str,
) -> dict[str, Value]:
    """Return the variables of one host, without their prefix. ``priorities``: instance -> host -> its priority."""
    global_defs = merge_blocks(document.statements, "global_defs")
    bodies = [instance.block for instance in find_all(document.statements, "vrrp_instance")]
    mail = _take_words(global_defs, _MAIL_KEYS)
    recipients = [word for line in merge_blocks(global_defs, "notification_email") for word in line.words]
    declared = {"router_id", "script_user", "enable_script_security", "notification_email", *mail}
    options = _take_options([line for line in global_defs if line.keyword not in declared])
    return {
        "instances": [
            _declare_instance(adoption, router, body, priorities[router["name"]])
            for router, body in zip(routers, bodies)
        ],
        "scripts": [_declare_script(adoption, script) for script in find_all(document.statements, "vrrp_script")],
        "addresses": {router["name"]: router["unicast_src_ip"] for router in routers if router["unicast_src_ip"]},
        "router_id": get_value(global_defs, "router_id", hostname),
        "script_security_enabled": bool(find_all(global_defs, "enable_script_security")),
        "mail": _drop_empty({"to": recipients, **{_MAIL_KEYS[keyword]: value for keyword, value in mail.items()}}),
        "global_options": options,
        "global_extra": _format_lines(global_defs, *declared, *options),
        "extra": adoption.hide_secrets(
            _format_lines(document.statements, "global_defs", "vrrp_script", "vrrp_instance")
        ),
    }


def _declare_script(adoption: Adoption, script: Statement) -> Value:
    command = " ".join(word for line in find_all(script.block, "script")[-1:] for word in line.words[1:])
    settings: dict[str, Value] = {**_take_numbers(script.block, ["timeout", "rise", "fall", "weight"])}
    settings.update(_take_words(script.block, ["user"]))
    if find_all(script.block, "init_fail"):
        settings["init_fail"] = True
    return {
        "name": script.value,
        "command": adoption.hide_secrets(command),
        "interval": get_value(script.block, "interval", "1"),
        **settings,
        "extra": adoption.hide_secrets(_format_lines(script.block, "script", "interval", *settings)),
    }


def _declare_instance(
    adoption: Adoption, router: Router, body: Sequence[Statement], priorities: Mapping[str, int]
) -> Value:
    authentication = merge_blocks(body, "authentication")
    auth_type = get_value(authentication, "auth_type")
    password = get_value(authentication, "auth_pass")
    is_master = get_value(body, "state").upper() == "MASTER"
    delay = _take_numbers(body, ["preempt_delay"]) if router["preempts"] and not is_master else {}
    garp = _take_numbers(body, _GARP_KEYWORDS)
    notify = {line.keyword: line.value for line in _list_single(body, NOTIFY_KEYWORDS)}
    optional: dict[str, Value] = {
        "track_scripts": list(map(_declare_tracked, merge_blocks(body, "track_script"))),
        **delay,
        "garp": {keyword.removeprefix("garp_"): number for keyword, number in garp.items()},
        "notify": {
            keyword.removeprefix("notify").removeprefix("_") or "any": adoption.hide_secrets(command)
            for keyword, command in notify.items()
        },
        "extra": adoption.hide_secrets(_format_lines(body, *_DECLARED, *delay, *garp, *notify)),
    }
    if auth_type and password:
        noun = f"{re.sub(r'[^a-z0-9]+', '_', router['name'].lower())}_password"
        # Members may differ behind the eighth byte, which keepalived does not send.
        sent = password.encode()[:8].decode(errors="ignore")
        optional["auth"] = {"type": auth_type, "password": adoption.add_secret(noun, sent)}
    has_virtual_device = any(line.keyword in ("use_vmac", "use_ipvlan") for line in body)
    default_device = "" if has_virtual_device else router["interface"]
    return {
        "name": router["name"],
        "interface": router["interface"],
        "virtual_router_id": router["virtual_router_id"],
        "addresses": [
            _drop_empty({"ip": line.keyword, "options": _join_options(line, default_device)})
            for line in merge_blocks(body, "virtual_ipaddress")
        ],
        "version": router["version"],
        "mode": "unicast" if router["unicast_peers"] else "multicast",
        "advert_interval": router["advert_int"],
        "priorities": dict(priorities),
        # keepalived ignores nopreempt beside state MASTER.
        "preempt": router["preempts"] or is_master,
        **_drop_empty(optional),
    }


def _join_options(line: Statement, default_device: str) -> str:
    """Return the options of an address. Members may differ in whether they write the default for ``dev``."""
    return f" {' '.join(line.words[1:])} ".replace(f" dev {default_device} ", " ").strip()


def _declare_tracked(line: Statement) -> Value:
    return {"name": line.keyword, "weight": line.words[2]} if line.words[2:] else line.keyword


def _list_single(statements: Sequence[Statement], keywords: Collection[str]) -> list[Statement]:
    """Return the lines with one of these keywords that stand once, and have one value."""
    matches = [find_all(statements, keyword) for keyword in keywords]
    return [lines[0] for lines in matches if len(lines) == 1 and len(lines[0].words) == 2 and not lines[0].block]


def _take_words(statements: Sequence[Statement], keywords: Collection[str]) -> dict[str, str]:
    return {line.keyword: line.value for line in _list_single(statements, keywords) if _WORD.fullmatch(line.value)}


def _take_numbers(statements: Sequence[Statement], keywords: Collection[str]) -> dict[str, int]:
    words = _take_words(statements, keywords)
    return {keyword: int(word) for keyword, word in words.items() if re.fullmatch(r"-?\d+", word)}


def _take_options(statements: Sequence[Statement]) -> dict[str, Value]:
    """Return the lines that ``keepalived_global_options`` can say: a keyword alone, or with one word."""
    keywords = [line.keyword for line in statements]
    switches = {line.keyword: True for line in statements if len(line.words) == 1 and not line.block}
    return {**switches, **_take_words(statements, keywords), **_take_numbers(statements, keywords)}


def _drop_empty(values: Mapping[str, Value]) -> dict[str, Value]:
    return {name: value for name, value in values.items() if value}


def _format_lines(statements: Sequence[Statement], *skipped: str) -> str:
    """Return statements as keepalived reads them, except for some keywords."""
    lines = []
    for statement in statements:
        if statement.keyword not in skipped:
            text = " ".join(word if re.fullmatch(r"[^\s#!{}]+", word) else f'"{word}"' for word in statement.words)
            block = [f"    {line}" for line in _format_lines(statement.block).splitlines()]
            lines += [f"{text} {{", *block, "}"] if block else [text]
    return "\n".join(lines)
