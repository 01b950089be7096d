# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which files of ``roles/*/vars`` apply to a node, what the user can change, and what is refused."""

from __future__ import annotations

from typing import Any

import pytest
import yaml
from first_examples import make_facts, make_run
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.change.validate import check_version
from pipeline_run import ROOT, collection_errors

# isort: split
# pipeline_run has made the collection importable
from ansible_collections.steadfast.ha.plugins.plugin_utils.variables.distributions import check_family, list_files

FILES = sorted(path for path in ROOT.glob("roles/*/vars/*.yml") if path.name != "main.yml")


@pytest.mark.parametrize(
    ("facts", "expected"),
    [
        (make_facts("Debian 12"), "Debian Debian-12"),
        (make_facts("Ubuntu 24.04"), "Debian Ubuntu"),
        (make_facts("RHEL 9"), "RedHat RHEL"),
        (make_facts("Rocky 9"), "RedHat"),
        ({**make_facts("Rocky 9"), "distribution": "OracleLinux"}, "RedHat"),
        ({**make_facts("Debian 12"), "distribution": "OSMC"}, "Debian Debian-12"),
    ],
)
def test_a_node_gets_the_files_of_its_family_and_then_its_own(facts: dict[str, str], expected: str) -> None:
    assert [path.stem for path in list_files("pacemaker", facts)] == expected.split()


def test_another_family_is_refused() -> None:
    check_family(make_facts("Alma 10"))
    with pytest.raises(collection_errors.ValidationError, match=r"SLES \(family Suse\) is not supported"):
        check_family({"distribution": "SLES", "os_family": "Suse"})


def test_both_families_have_every_variable_and_no_file_has_another() -> None:
    names = {path: set(yaml.safe_load(path.read_text(encoding="utf-8"))) for path in FILES}
    for path, file_names in names.items():
        assert file_names <= names[path.with_name("Debian.yml")] == names[path.with_name("RedHat.yml")], path


def test_every_file_names_its_source_or_says_that_it_has_none() -> None:
    texts = {path: path.read_text(encoding="utf-8") for path in FILES}
    assert [path for path, text in texts.items() if "Source" not in text and "Not checked" not in text] == []
    assert [path for path, text in texts.items() if "{{" in text] == []


@pytest.mark.parametrize(
    ("release", "expected"),
    [
        ("Debian 12", "resource-agents fence-agents"),
        ("Debian 13", "resource-agents fence-agents-ipmilan fence-agents-sbd"),
        ("Ubuntu 24.04", "resource-agents-base resource-agents-extra fence-agents-base fence-agents-extra"),
        ("Rocky 9", "resource-agents fence-agents-ipmilan fence-agents-sbd"),
    ],
)
def test_the_agents_of_an_inventory_get_the_names_of_the_distribution(release: str, expected: str) -> None:
    agents = ["resource-agents", "fence-agents-ipmilan", "fence-agents-sbd"]
    run = make_run("pacemaker", make_facts(release), pacemaker_agent_packages=agents, pacemaker_web_servers=[])
    # The example has fence_ipmilan. Debian's package of it does not require ipmitool.
    programs = ["ipmitool"] if release != "Rocky 9" else []
    assert run.render().nodes["web1"].config["packages"]["agents"] == [*expected.split(), *programs]


def test_variables_replace_the_values_of_the_distribution() -> None:
    variables = {"packages": ["a"], "agent_packages": ["b"], "repository": "c", "environment_file": "/d"}
    run = make_run("pacemaker", make_facts("RHEL 9"), **{f"pacemaker_{name}": variables[name] for name in variables})
    config = run.render().nodes["web1"].config
    assert config["packages"] == {"cluster": ["a"], "agents": ["b"], "repositories": ["c"]}
    assert config["environment"]["path"] == "/d"


def test_pcs_and_the_quorum_device_are_installed_only_if_they_are_used() -> None:
    variables = {"pacemaker_manage_pcs": False, "pacemaker_qdevice": {"host": "192.0.2.9"}}
    packages = make_run("pacemaker", make_facts("Debian 13"), **variables).render().nodes["web1"].config["packages"]
    assert packages["cluster"] == ["corosync", "pacemaker", "pacemaker-cli-utils", "corosync-qdevice"]


@pytest.mark.parametrize(
    ("variables", "packages"),
    [
        ({"redis_cluster_version": "8.0.7"}, ["valkey-8.0.7"]),
        ({"redis_cluster_flavour": "redis", "redis_cluster_version": "7.2.14"}, ["redis-7.2.14", "@redis:7/common"]),
    ],
)
def test_el_9_has_valkey_and_a_module_stream_of_redis(variables: dict[str, str], packages: list[str]) -> None:
    run = make_run("redis_cluster", make_facts("Rocky 9"), **variables)
    assert run.render().nodes["db1"].config["server"]["packages"] == packages


@pytest.mark.parametrize(
    ("release", "packages"), [("Rocky 9", ["java", "tar", "openssl"]), ("Debian 13", ["java", "openssl"])]
)
def test_an_archive_of_elasticsearch_gets_tar_on_el(release: str, packages: list[str]) -> None:
    source = {"url": "https://example.org/a.tar.gz", "checksum": "sha256:" + "0" * 64}
    variables = {"install": "archive", "source": source, "java_packages": ["java"]}
    run = make_run(
        "elasticsearch", make_facts(release), **{f"elasticsearch_{key}": variables[key] for key in variables}
    )
    assert run.render().nodes["es1"].config["packages"] == packages


@pytest.mark.parametrize(
    ("system", "release", "variables", "message"),
    [
        ("redis_cluster", "Ubuntu 22.04", {}, "no package of redis 7.0 or newer. Set redis_cluster_source"),
        ("redis_cluster", "Alma 10", {"redis_cluster_flavour": "redis"}, "Set redis_cluster_flavour: valkey"),
        ("tomcat", "Rocky 9", {}, "Set tomcat_archive"),
        ("tomcat", "RHEL 10", {}, "no package of mod_jk. Set mod_jk_source"),
    ],
)
def test_what_a_distribution_lacks_is_refused(system: str, release: str, variables: Any, message: str) -> None:
    with pytest.raises(ValidationError, match=message):
        make_run(system, make_facts(release), **variables).compute_values()


def test_a_server_before_version_7_is_refused() -> None:
    assert "redis 6.2.22 is too old" in check_version("redis 6.2.22")[0]
    assert [check_version(server) for server in ("redis 7.0.15", "valkey 10.0", "redis")] == [[], [], []]
