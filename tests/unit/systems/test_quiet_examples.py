# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first example of a page prints no warning. What only a node can tell about its machine is not tested here."""

from __future__ import annotations

import importlib
import itertools
from pathlib import Path

import pytest
from first_examples import SYSTEMS, make_facts, make_run
from heartbeat_pair import read_files
from keepalived_group import Group
from pipeline_run import collect_configs, decide, list_messages

#: The page says that its example has this risk, and how to remove it.
RISKS = {"pacemaker": ["[medium: single-link]"]}


@pytest.mark.parametrize("name", SYSTEMS)
def test_the_plan_of_the_first_example_has_no_warning(name: str, tmp_path: Path) -> None:
    run = make_run(name, make_facts("Debian 13"), has_all_hosts=True)
    if name == "pacemaker":
        for host, state in run.states.items():
            address = {**run.hosts[host]["ansible_facts"]["eth0"]["ipv4"], "prefix": 24, "scope": "global"}
            state.update(host_name=host, interfaces={"eth0": [address]})
    cluster = run.render()
    sound = importlib.import_module(f"rule_examples.{name}").build_sound(tmp_path).cluster
    like_sound = itertools.cycle(node.validation for node in sound.nodes.values())
    validations = {host: dict(next(like_sound)) for host in cluster.nodes}
    # These two parse their files on the node.
    for number, (host, config) in enumerate(collect_configs(cluster).items(), start=1):
        if name == "heartbeat":
            validations[host]["files"] = read_files(config, is_planned=True)
        if name == "keepalived":
            validations[host] = Group(2)._validate(f"n{number}", config)
    decision = decide(SYSTEMS[name], cluster.add_results(validation=validations))
    warnings = [*run.warnings, *list_messages(decision)]
    assert [warning[warning.rfind("[") :] for warning in warnings] == RISKS.get(name, []), warnings
