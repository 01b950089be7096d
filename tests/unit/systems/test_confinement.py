# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Searches what the example inventories render for EL for a path, a port or a unit setting that SELinux would refuse.

A path needs a label: one that the role sets, or one of the policy, which docs/systems/security-modules.md names.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

import pytest
import redis_world
import tomcat_cluster
import yaml
from first_examples import make_facts
from keepalived_group import Group
from module_utils.node import layout
from module_utils.node.prerequisites import selinux
from module_utils.node.state import name_module, resolve_alias
from node_platforms import build_params, build_state, plan_hosts
from pipeline_run import ROOT, PipelineRun

PAGE = (ROOT / "docs" / "systems" / "security-modules.md").read_text(encoding="utf-8")
EL = {"os_family": "RedHat", "has_selinux": True}
#: systemd.exec(5), NoNewPrivileges=: for a unit with User=, each of these turns it on
IMPLY_NO_NEW_PRIVILEGES = re.compile(
    r"(?m)^(NoNewPrivileges|DynamicUser|LockPersonality|MemoryDenyWriteExecute|PrivateDevices|ProtectClock"
    r"|ProtectHostname|ProtectKernel\w+|Restrict(AddressFamilies|Namespaces|Realtime|SUIDSGID)|SystemCall\w+)="
)
#: corenetwork.te.in of the policy
HTTP_PORTS = {80, 81, 443, 488, 8008, 8009, 8443, 9000}


def list_examples(system: str) -> list[Any]:
    """Return the variables of a system in each example inventory that has some, without their prefix."""
    examples = []
    for directory in sorted((ROOT / "inventories").iterdir()):
        texts = (path.read_text(encoding="utf-8") for path in directory.glob("group_vars/*.yml"))
        variables = {
            name: value for text in texts if "!vault" not in text for name, value in yaml.safe_load(text).items()
        }
        system_variables = {
            name: value for name, value in variables.items() if name.startswith(f"{system}_") and "{{" not in str(value)
        }
        if system_variables:
            examples.append(
                pytest.param(
                    {name[len(system) + 1 :]: value for name, value in system_variables.items()}, id=directory.name
                )
            )
    return examples


def list_labelled_paths(daemon: str) -> list[str]:
    """Return the paths in the table of a daemon that the policy itself labels."""
    section = PAGE.partition(f"\n### {daemon}\n")[2].partition("\n#")[0]
    rows = [row.split("|") for row in section.splitlines() if row.startswith("|")]
    return [path for row in rows if "the policy" in row[3] for path in re.findall(r"`(/[^`]+)`", row[1])]


def list_texts(value: object) -> Iterator[str]:
    """Yield the path and the content of each rendered file."""
    if isinstance(value, Mapping) and isinstance(value.get("content"), str):
        yield from (str(value.get("path", "")), value["content"])
    elif isinstance(value, (Mapping, list)):
        for entry in value.values() if isinstance(value, Mapping) else value:
            yield from list_texts(entry)


def find_unlabelled(texts: Iterable[str], labelled: Iterable[str]) -> set[str]:
    text = re.sub(r"(?m)^\s*#.*", "", "\n".join(texts))
    paths = re.findall(r"(?<![\w/.}])/(?:bin|dev|etc|home|opt|proc|run|srv|sys|tmp|usr|var)/[\w/.@%-]+", text)
    assert paths
    return {path for path in paths if not any(f"{path}/".startswith(f"{known}/") for known in labelled)}


def read_needs(run: PipelineRun, host: str) -> Any:
    return run.resolve_role_variable(host, f"__{run.system.name}_needs")


@pytest.mark.parametrize("variables", list_examples("redis_cluster"))
@pytest.mark.parametrize("more", [{}, {"runtime_dir": "/run/cache", "data_dir": "/srv/cache"}])
def test_redis(variables: dict[str, Any], more: dict[str, Any]) -> None:
    run = redis_world.make_run(**variables, **more)
    run.states = {host: redis_world.make_state(**EL) for host in run.states}
    instances = run.render().nodes["n1"].config["instances"]
    needs = read_needs(run, "n1")
    assert find_unlabelled(list_texts(instances), [*list_labelled_paths("Redis"), *needs["selinux_contexts"]]) == set()
    ports = re.findall(r"(?m)^(?:\w+-)?port ([1-9]\d*)", "\n".join(list_texts(instances)))
    assert set(map(int, ports)) == set(needs["selinux_ports"]["redis_port_t"])
    assert not any(IMPLY_NO_NEW_PRIVILEGES.search(instance["unit"]["content"]) for instance in instances)


@pytest.mark.parametrize("variables", list_examples("keepalived"))
def test_keepalived(variables: dict[str, Any]) -> None:
    instances = [{**instance, "preferred": "n1", "interface": "eth0"} for instance in variables["instances"]]
    group = Group(2, **{**variables, "instances": instances})
    group.states = {member: {**state, **EL} for member, state in group.states.items()}
    run = group.make_run()
    run.hosts = {
        host: {**host_variables, "ansible_facts": make_facts("Rocky 9")} for host, host_variables in run.hosts.items()
    }
    config = run.render().nodes["n1"].config
    labelled = [*list_labelled_paths("keepalived"), *read_needs(run, "n1")["selinux_contexts"]]
    # systemd runs that shell, and not the confined daemon.
    texts = [re.sub(r"(?m)^ExecStartPre=.*", "", text) for text in list_texts([config["conf"], config["drop_in"]])]
    assert find_unlabelled(texts, labelled) <= {
        "/usr/bin/curl",
        "/dev/null",
    }, "of a health check, only the system's own files need no label"
    # The daemon starts as root, so no other setting implies it.
    assert re.findall(r"(?m)^(?:NoNewPrivileges|User)=.*", config["drop_in"]["content"])[-1] == "NoNewPrivileges=false"


TLS_SITE = {"name": "a", "server_name": "a", "port": 8444, "mounts": ["/*"], "tls": {"redirect_from_port": 8081}}
TLS_SITE["tls"].update(certificate_file="/etc/pki/tls/certs/a.crt", key_file="/etc/pki/tls/private/a.key")


@pytest.mark.parametrize("variables", [*list_examples("mod_jk"), {"sites": [TLS_SITE]}])
def test_apache(variables: dict[str, Any]) -> None:
    variables = {**variables, "source": {"url": "https://192.0.2.9/jk.tar.gz", "checksum": "sha256:" + "0" * 64}}
    run = tomcat_cluster.make_run(states={"lb": EL}, **{f"mod_jk_{name}": value for name, value in variables.items()})
    run.hosts = {**run.hosts, "lb": {**run.hosts["lb"], "ansible_facts": make_facts("Rocky 9")}}
    texts = list(list_texts(run.render().nodes["lb"].config["balancer"]["steps"]))
    assert find_unlabelled(texts, list_labelled_paths("Apache with mod_jk")) == set()
    assert "\nJkShmFile /var/cache/httpd/" in "".join(texts)
    ports = set(map(int, re.findall(r"<VirtualHost \S+:(\d+)>", "\n".join(texts))))
    assert ports - HTTP_PORTS == set(read_needs(run, "lb")["selinux_ports"]["http_port_t"])


def test_systemd_may_read_the_environment_files_of_tomcat() -> None:
    run = tomcat_cluster.make_run()
    paths = re.findall(r"(?m)^EnvironmentFile=-?(.*)", run.render().nodes["app1"].config["tomcat"]["unit"]["content"])
    assert find_unlabelled(paths, read_needs(run, "app1")["selinux_contexts"]) == set()


def test_chrony_gets_only_the_files_that_its_profile_and_its_policy_name() -> None:
    assert find_unlabelled([path for _unit, path in layout.CHRONY.values()], list_labelled_paths("chrony")) == set()


@pytest.mark.parametrize(
    ("aliases", "expected"),
    [
        ({"/run": "/var/run", "/run/lock": "/var/lock"}, "/var/run/redis"),
        ({"/var/run": "/run", "/ru": "/x"}, "/run/redis"),
    ],
)
def test_a_directory_is_labelled_by_the_name_that_the_policy_has(aliases: dict[str, str], expected: str) -> None:
    assert resolve_alias("fcontext /run/redis", aliases) == f"fcontext {expected}"


def test_debians_policy_has_other_names_than_that_of_el() -> None:
    """It lists a type by another name, and lacks a boolean. Neither is an error or a change."""
    labels = {"fcontext /run/redis": "redis_runtime_t"}
    state = {**build_state("EL 9"), "selinux": {"now": labels, "local": labels, "aliases": {}}}
    needs = {"selinux_contexts": {"/run/redis": "redis_var_run_t"}, "selinux_booleans": {"only_on_el": True}}
    params = build_params("a", manage_hosts=False, needs={"redis_cluster": needs})
    state["programs"].append("semanage")
    assert "semanage" not in str(plan_hosts(["a"], {"a": params}, {"a": state})[1]["a"]["changes"]["selinux"])


def test_a_rule_is_installed_once_and_removed_when_no_system_needs_it() -> None:
    setting = "rule redis_t:redis_runtime_t:sock_file:create,unlink"
    module = name_module(setting)
    state = {**build_state("EL 9"), "selinux": {"now": {}, "local": {}, "aliases": {}}}
    state["programs"].append("semanage")
    change = selinux.plan_selinux({setting: "on"}, state)
    rule = "(allow redis_t redis_runtime_t (sock_file (create unlink)))"
    assert [command[-2:] for command in change.commands] == [[module, f"(optional {module} {rule})"]]
    state["selinux"].update(now={setting: "on"}, local={setting: "on"})
    state["record"] = {"selinux": {"wanted": {setting: "on"}, "before": change.before}}
    assert selinux.plan_selinux({setting: "on"}, state).commands == []
    assert selinux.plan_selinux({}, state).commands == [["semodule", "--remove", module]]


def test_a_permissive_domain_is_a_rule_too() -> None:
    state = {**build_state("EL 9"), "selinux": {"now": {}, "local": {}, "aliases": {}}}
    [command] = selinux.plan_selinux({"rule pacemaker_t:permissive": "on"}, state).commands
    assert command[-1].endswith(" (typepermissive pacemaker_t))")
