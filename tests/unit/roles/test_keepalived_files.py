# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role keepalived writes on platforms that no lab has, and the variables that it does not take."""

from __future__ import annotations

import importlib.util
import json
import shutil
import sys
from pathlib import Path
from typing import Any

import pytest

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]

spec = importlib.util.spec_from_file_location("roles_conftest", HERE / "conftest.py")
assert spec is not None
assert spec.loader is not None
conftest = importlib.util.module_from_spec(spec)
spec.loader.exec_module(conftest)

REQUEST: dict[str, Any] = {
    "keepalived_instances": [
        {
            "name": "web",
            "virtual_router_id": "{{ vrid | default(51) }}",
            "network": "192.0.2.0/24",
            "addresses": [{"ip": "192.0.2.100", "prefix": 24}, {"ip": "2001:db8::100", "prefix": 64}],
            "track_scripts": ["chk_nginx"],
        }
    ],
    "keepalived_scripts": [{"name": "chk_nginx", "service": "nginx.service"}],
}


def state(family: str, number: int) -> dict[str, Any]:
    """What keepalived_info tells of a node where keepalived does not run, as far as a draft needs it."""
    own = [{"address": f"192.0.2.1{number}", "prefix": 24}, {"address": f"2001:db8::1{number}", "prefix": 64}]
    return {"os_family": family, "interfaces": {"lo": [], "eth0": own}, "default_interface": "eth0", "moving": []}


@pytest.fixture(scope="module")
def drafted(tmp_path_factory: pytest.TempPathFactory) -> dict[str, dict[str, Any]]:
    """PLAY-HOST -> its draft, and why there is none."""
    place = tmp_path_factory.mktemp("keepalived")
    role = place / "roles" / "rendered"
    shutil.copytree(ROOT / "roles" / "keepalived", role)
    environment = conftest.rendering(HERE / "keepalived" / "tasks.yml", role)
    shutil.rmtree(role / "meta")
    groups = {
        group: {
            "hosts": {f"{group}{number}": {"given_state": state(family, number)} for number in (1, 2)},
            "vars": {"keepalived_group": group, **REQUEST, "vrid": vrid},
        }
        for group, family, vrid in (("debian", "Debian", 51), ("redhat", "RedHat", 52))
    }
    (place / "inventory.json").write_text(json.dumps({"all": {"children": groups}}))
    done = conftest.ansible_playbook(
        "--inventory", place / "inventory.json", HERE / "keepalived" / "render.yml", "--extra-vars",
        json.dumps({"out": str(place / "out"), "ansible_python_interpreter": sys.executable}),
        cwd=place, ANSIBLE_FORKS="4", **environment,
    )  # fmt: skip
    assert done.returncode == 0, done.stdout + done.stderr
    assert "chk_nginx" not in done.stdout, "a request or a draft was printed, and either may have secrets"
    assert "keepalived_instnces has no effect: did you mean keepalived_instances?" in " ".join(done.stderr.split())
    assert "keepalived_vip" not in done.stderr
    return {path.stem.lower(): json.loads(path.read_text()) for path in (place / "out").iterdir()}


@pytest.mark.parametrize("group", ["debian", "redhat"])
def test_a_pair_is_derived_on_every_platform(group: str, drafted: dict[str, dict[str, Any]]) -> None:
    texts = [drafted[f"{group}-{group}{number}"]["draft"]["config"] for number in (1, 2)]
    assert texts[1].count("    interface eth0\n") == 2
    assert "    unicast_src_ip 192.0.2.12\n    unicast_peer {\n        192.0.2.11\n    }\n" in texts[1]
    assert "    unicast_src_ip 2001:db8::12\n    unicast_peer {\n        2001:db8::11\n    }\n" in texts[1]
    # the folder for which SELinux on EL has a label
    assert 'script "/usr/libexec/keepalived/steadfast-check nginx.service"' in texts[1]
    assert texts[0].splitlines()[1] == texts[1].splitlines()[1]


@pytest.mark.parametrize(("group", "options"), [("debian", "$DAEMON_ARGS"), ("redhat", "$KEEPALIVED_OPTIONS")])
def test_units_and_settings_come_with_it(group: str, options: str, drafted: dict[str, dict[str, Any]]) -> None:
    files = {
        path.rpartition("/")[2]: entry["content"].splitlines()
        for entry in drafted[f"{group}-{group}1"]["draft"]["draft"]["files"]
        for path in entry["path"]
        if "content" in entry
    }
    unit = files["steadfast.conf"]
    assert {"NoNewPrivileges=true", "Restart=always", "ReadWritePaths=-/etc/keepalived"} <= set(unit)
    # whatever these options say, the last file is the one that counts
    assert f"ExecStart=/usr/sbin/keepalived --dont-fork {options} --use-file=/etc/keepalived/keepalived.conf" in unit
    assert "net.ipv4.ip_nonlocal_bind = 1" in files["60-steadfast-keepalived.conf"]
    assert (
        "d /run/steadfast-keepalived 0755 keepalived_script keepalived_script -" in files["steadfast-keepalived.conf"]
    )


@pytest.mark.parametrize(
    ("drafted_by", "words"),
    [
        ("serial-debian1", "serial: remove it from the play"),
        ("free-debian2", "strategy: remove 'free' from the play"),
        ("limited-debian1", "debian2: not in this play, not reached, or failed above"),
        ("wrong-debian1", "debian1, debian2: keepalived_scripts: 'no_such_variable' is undefined"),
        ("wrong-debian1", "debian1, debian2: keepalived_replace_config: must be true or false"),
    ],
)
def test_a_play_that_would_end_in_a_wrong_plan_is_refused(
    drafted_by: str, words: str, drafted: dict[str, dict[str, Any]]
) -> None:
    found = drafted[drafted_by]
    assert found["draft"] == {}
    assert found["refusal"].startswith("No configuration was changed on any node.\n")
    assert f"\n- {words}" in found["refusal"]


INSTANCE = REQUEST["keepalived_instances"][0]
#: host -> variables that are wrong, and the words that have to be in the refusal
WRONG: dict[str, tuple[dict[str, Any], list[str]]] = {
    "misspelt": ({"keepalived_instances": [{**INSTANCE, "preemt": True}]}, ["keepalived_instances.preemt", "preempt"]),
    "nested": (
        {"keepalived_instances": [{**INSTANCE, "addresses": [{"ip": "192.0.2.1", "prefx": 24}]}]},
        ["keepalived_instances.addresses.prefx", "prefix"],
    ),
    "missing": ({"keepalived_instances": [{"name": "web"}]}, ["virtual_router_id", "keepalived_instances"]),
    "type": (
        {"keepalived_instances": [{**INSTANCE, "virtual_router_id": "fifty"}]},
        ["virtual_router_id", "keepalived_instances", "fifty"],
    ),
    "choice": ({"keepalived_instances": [{**INSTANCE, "mode": "unicst"}]}, ["mode", "unicast, multicast", "unicst"]),
    "lvs": (
        {"keepalived_virtual_servers": [{"ip": "192.0.2.1", "real_servers": [{"ip": "192.0.2.2", "wight": 1}]}]},
        ["keepalived_virtual_servers.real_servers.wight", "weight"],
    ),
}


@pytest.fixture(scope="module")
def refusals(tmp_path_factory: pytest.TempPathFactory) -> dict[str, dict[str, str]]:
    """Host -> the task that failed and what it said."""
    place = tmp_path_factory.mktemp("refusals")
    (place / "out").mkdir()
    hosts = {name: {**variables, "keepalived_members": [name]} for name, (variables, _) in WRONG.items()}
    (place / "inventory.json").write_text(json.dumps({"all": {"hosts": hosts}}))
    conftest.ansible_playbook(
        "--inventory", place / "inventory.json", HERE / "keepalived" / "validate.yml", "--extra-vars",
        json.dumps({"out": str(place / "out"), "ansible_python_interpreter": sys.executable}),
        cwd=place, ANSIBLE_FORKS="8",
    )  # fmt: skip
    return {path.name: json.loads(path.read_text()) for path in (place / "out").iterdir()}


@pytest.mark.parametrize("host", WRONG)
def test_wrong_variables_are_refused_with_their_path(host: str, refusals: dict[str, dict[str, str]]) -> None:
    assert refusals[host]["task"].startswith("Validating arguments against arg spec")
    for word in WRONG[host][1]:
        assert word in refusals[host]["said"], refusals[host]
