# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who leaves out an option of an entry gets what its documentation calls the default.

Ansible checks the entries of lists and dictionaries against the argument spec, but fills nothing in: readers have to.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Any

import pytest
import role_docs
from module_utils.redis_cluster import draft as redis
from tomcat_cluster import config_of, drafted

Entries = dict[str, Any]
SUM = "sha256:" + "0" * 64
#: role -> variable without the role's name -> entries with nothing but what they need
ENTRIES: dict[str, Entries] = {
    "mod_jk": {"sites": [{"name": "shop"}]},
    "redis_cluster": {
        "instances": [{"port": 7000}],
        "users": [{"name": "app", "rules": "+get", "passwords": ["x" * 20]}],
    },
    "tomcat": {
        "instances": [{"name": "main"}],
        "engine_valves": [{"class": "RemoteIpValve"}],
        "valves": [{"class": "AccessLogValve"}],
        "interceptors": [{"class": "TcpFailureDetector"}],
        "applications": [{"name": "shop", "url": "http://192.0.2.9/", "checksum": SUM}],
    },
}
#: read by tasks alone, where a word for the missing one has to stand beside each
IN_TASKS = {"mod_jk_status", "mod_jk_verify_pages"}


def options_of(role: str) -> Mapping[str, Any]:
    found: Mapping[str, Any] = role_docs.entry_points(role_docs.ROOT / "roles" / role)["main"]["options"]
    return found


def of_role(role: str, entries: Entries) -> Entries:
    """All variables of a role without its name, as they are by default but for these."""
    return {name[len(role) + 1 :]: option.get("default") for name, option in options_of(role).items()} | entries


def of_redis(entries: Entries) -> Any:
    request = of_role("redis_cluster", entries) | {"address": "192.0.2.1", "bind": [], "password": "x" * 20}
    return redis.files(request, request["password"], 2**30)


def of_tomcat(entries: Entries) -> Any:
    return drafted(**entries).drafts["app1"]["instances"]


def of_mod_jk(entries: Entries) -> Any:
    return config_of(drafted(mod_jk_sites=entries["sites"]))


READERS: dict[str, Callable[[Entries], Any]] = {
    "mod_jk": of_mod_jk,
    "redis_cluster": of_redis,
    "tomcat": of_tomcat,
}


def filled(entry: Any, options: Mapping[str, Any]) -> Any:
    """An entry, or a list of them, with the documented defaults written out, those of its own entries too."""
    if isinstance(entry, list):
        return [filled(one, options) for one in entry]
    found = {name: option["default"] for name, option in options.items() if "default" in option} | entry
    return {
        name: filled(value, options[name]["options"]) if value and "options" in options.get(name, {}) else value
        for name, value in found.items()
    }


def has_defaults(option: Mapping[str, Any]) -> bool:
    return any("default" in one or has_defaults(one) for one in (option.get("options") or {}).values())


@pytest.mark.parametrize("role", sorted(READERS))
def test_an_option_that_is_left_out_has_its_documented_default(role: str) -> None:
    options = options_of(role)
    written_out = {name: filled(entry, options[f"{role}_{name}"]["options"]) for name, entry in ENTRIES[role].items()}
    assert written_out != ENTRIES[role]
    assert READERS[role](ENTRIES[role]) == READERS[role](written_out)


def variables() -> Iterator[str]:
    """Those of all roles that have entries with documented defaults."""
    for role in role_docs.roles():
        # its request is composed and tested as a whole
        if role.name not in ("elasticsearch", "keepalived", "heartbeat", "node", "pacemaker"):
            yield from (name for name, option in options_of(role.name).items() if has_defaults(option))


def test_every_variable_with_such_entries_is_looked_at() -> None:
    looked_at = {f"{role}_{name}" for role, entries in ENTRIES.items() for name in entries}
    assert set(variables()) - looked_at == IN_TASKS
