# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Common mistakes with keepalived end in a sentence that names the cause and the next step."""

from __future__ import annotations

import json
import runpy
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from module_utils.common import network, vips
from module_utils.common.refusal import Refused
from module_utils.keepalived import trial

UNIT = Path(__file__).resolve().parents[1]
Group = runpy.run_path(str(UNIT / "keepalived/test_pipeline.py"))["Group"]
BY_HAND = "vrrp_instance VI_1 {\ninterface eth0\nvirtual_router_id 51\nvirtual_ipaddress {\n192.0.2.100/24\n}\n}\n"


def by_hand(conf: str, **instance: Any) -> Any:
    """A pair that runs VI_1 from a hand-written file. The variables call it web."""
    web = {"name": "web", "virtual_router_id": 51, "addresses": [{"ip": "192.0.2.100"}], "mode": "multicast"}
    group = Group(2, replace_config=True, instances=[{**web, **instance}])
    for name, state in group.states.items():
        group.conf[name] = conf
        state.update(is_foreign=True, instances={"VI_1": state["instances"]["web"]})
    group.states["n1"]["held_here"] = ["VI_1"]
    return group


@pytest.mark.parametrize(
    ("conf", "instance", "words"),
    [
        (BY_HAND, {"mode": "unicast"}, "VI_1 changes between unicast and multicast"),
        (BY_HAND, {"virtual_router_id": 52}, "VI_1 changes virtual_router_id"),
        (BY_HAND, {"auth": {"password": "x"}}, "VI_1 changes authentication"),
        ("global_defs {\nvrrp_version 3\n}\n" + BY_HAND, {}, "VI_1 changes version"),
        ("include conf.d/*.conf\n", {}, "includes other files"),
    ],
    ids=["mode", "id", "password", "version", "include"],
)
def test_a_new_name_does_not_hide_a_change_that_gives_two_masters(conf: str, instance: Any, words: str) -> None:
    with pytest.raises(Refused, match=f"{words}.*write its values into keepalived_instances"):
        by_hand(conf, **instance).plan()


def test_a_renamed_instance_moves_and_does_not_end() -> None:
    last = by_hand(BY_HAND).plan().steps[-1]
    assert (last.why, last.clients) == ("VI_1 is renamed", "VI_1 moves")


def test_a_check_of_an_unknown_service_is_refused() -> None:
    shown = "Id=a.service\nLoadState=loaded\n\nId=b.service\nLoadState=not-found\n"
    group = Group()
    group.trial["n2"]["unknown_services"] = trial.unknown_services(lambda _: (0, shown, ""), ["a", "b"])
    with pytest.raises(Refused, match=r"^n2: keepalived_scripts: b.service is not installed"):
        group.plan()


@pytest.mark.parametrize(("kind", "variable"), [(Group, "instances")])
def test_variables_that_were_not_loaded_remove_no_address(kind: Any, variable: str) -> None:
    cluster = kind()
    cluster.wants(**{variable: []})
    with pytest.raises(Refused, match=f"{variable} is empty.*group_vars"):
        cluster.plan()
    cluster.wants(**{variable: []}, allow_unsafe_change=True)
    cluster.plan()


@pytest.mark.parametrize("kind", [Group])
def test_the_address_of_another_machine_is_noticed(kind: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    def run(command: Sequence[str]) -> tuple[int, str, str]:
        link = {"ifname": "eth0", "addr_info": [{"local": "192.0.2.11", "prefixlen": 24}]}
        return 0, json.dumps([{"gateway": "192.0.2.1"} if "route" in command else link]), ""

    monkeypatch.setattr(network, "neighbours", lambda _run, wanted, _wait: dict.fromkeys(wanted, "02:01"))
    cluster = kind()
    # another machine, a member, and an address behind the router
    cluster.trial["n1"]["new_addresses"] = vips.probe(run, ["192.0.2.7", "192.0.2.12", "2001:db8::1"])
    (warning,) = cluster.plan().warnings
    assert "another machine (02:01) answers at 192.0.2.7" in warning
    cluster.trial["n1"]["new_addresses"] = vips.probe(run, ["192.0.2.1"])
    with pytest.raises(Refused, match="is the default gateway"):
        cluster.plan()
