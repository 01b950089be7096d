# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each row of tests/platforms/rendered.yml: what the first example of a system asks of a distribution.

The expected values are written here a second time on purpose. They must not come from the files in ``roles/*/vars``.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from typing import Any, NamedTuple

import pytest
import yaml
from first_examples import SYSTEMS, make_facts, make_run
from node_platforms import render_plan
from pipeline_run import ROOT, collect_configs

ROWS = yaml.safe_load((ROOT / "tests" / "platforms" / "rendered.yml").read_text(encoding="utf-8"))
RELEASES = ["Debian 12", "Debian 13", "Ubuntu 22.04", "Ubuntu 24.04"]
RELEASES += [f"{name} {major}" for name in ("RHEL", "Rocky", "Alma") for major in (9, 10)]
#: family -> packages, paths, users and units that only the other family has
FOREIGN = {
    "RedHat": r"apache2|/etc/default/|/etc/apt/|www-data|DAEMON_ARGS|APACHE_RUN_DIR|-(available|enabled)/|000-default"
    r"|default-j[rd]|-jre-|\w-dev\b|build-essential|cli-utils|(redis|valkey)-(tools|server\.service)|tomcat\d+\b"
    r"|open-iscsi|multipath-tools|/etc/chrony/|chrony\.service|apt-daily|\.deb\b|x86_64-linux-gnu|\bnogroup|universe",
    "Debian": r"/httpd\b|httpd[.-](service|devel)|/etc/sysconfig|yum|KEEPALIVED_OPTIONS|java-\d+-openjdk|-devel\b|lib64"
    r"|fence-agents-all|highavailability|iscsi-initiator|device-mapper|chronyd\.service|/etc/chrony\.conf|dnf-|\.rpm\b",
}
DOWNLOAD = {"url": "https://example.org/a.tar.gz", "checksum": "sha256:" + "0" * 64}


class Rendered(NamedTuple):
    """One row, for the first and the last host of the example."""

    release: str
    version: str
    is_el: bool
    config: Any
    last_config: Any
    packages: list[str]
    repositories: list[str]
    urls: list[str]


def choose_variables(system: str, release: str, version: str) -> dict[str, Any]:
    """Return what the user has to add to the example."""
    if system == "elasticsearch":
        return {"elasticsearch_version": {"7": "7.17.28", "8": "8.19.21", "9": "9.5.3"}[version]}
    if version.endswith("(source)"):
        return {"redis_cluster_source": {**DOWNLOAD, "version": "8.0.3"}}
    if version.endswith("(archive)"):
        return {"tomcat_archive": DOWNLOAD, **({"mod_jk_source": DOWNLOAD} if release.endswith(" 10") else {})}
    return {}


def make_validation(config: Any) -> dict[str, Any]:
    """Return the keys by which the systems say that a node has none of their packages."""
    parts = [(config.get("tomcat") or {}).get("installation"), config.get("balancer")]
    packages = [name for part in parts if part for name in part["packages"]]
    return {
        "is_installed": False,
        "missing_packages": ["all"],
        "install": ["all"],
        "packages": packages,
        "check_packages": [],
    }


def check_heartbeat(row: Rendered) -> None:
    assert row.packages == []
    assert "/usr/bin/python3 " in json.dumps(row.config)
    assert row.config["user"] == "hacluster"


def check_keepalived(row: Rendered) -> None:
    assert (row.packages, row.repositories, row.config["service_name"]) == (["keepalived"], [], "keepalived")
    options = "$KEEPALIVED_OPTIONS" if row.is_el else "$DAEMON_ARGS"
    assert f"/usr/sbin/keepalived --dont-fork {options} --use-file=/etc/keepalived/" in row.config["drop_in"]["content"]


def check_pacemaker(row: Rendered) -> None:
    name, major = row.release.split()
    debian = "corosync pacemaker pacemaker-cli-utils pcs"
    packages = {
        "Debian": f"{debian} resource-agents fence-agents ipmitool curl",
        "Ubuntu": f"{debian} resource-agents-base resource-agents-extra fence-agents-base fence-agents-extra "
        "ipmitool curl",
    }.get(name, "corosync libknet1-plugins-all pacemaker pacemaker-cli pcs resource-agents fence-agents-all")
    rhel = f"rhel-{major}-for-x86_64-highavailability"
    repositories = {"Debian": [], "Ubuntu": ["universe"], "RHEL": [f"{rhel}-rpms", f"rhui-{rhel}-rhui-rpms"]}
    assert (row.packages, row.repositories) == (packages.split(), repositories.get(name, ["highavailability"]))
    assert row.config["environment"]["path"] == f"/etc/{'sysconfig' if row.is_el else 'default'}/pacemaker"
    layout = row.config["params"]["layout"]
    assert (layout["user"], layout["services"]["pcsd"]) == ("hacluster", "pcsd.service")


def check_redis_cluster(row: Rendered) -> None:
    if row.version.startswith("Valkey"):
        expected = ["valkey"], "/usr/bin/valkey-server", "valkey", "valkey.service"
    elif row.version.endswith("(source)"):
        tools = ["build-essential", "libssl-dev", "libsystemd-dev", "pkg-config"]
        expected = tools, "/opt/redis-8.0.3/bin/redis-server", "redis", "redis-server.service"
    else:
        expected = ["redis-server", "redis-tools"], "/usr/bin/redis-server", "redis", "redis-server.service"
    server = row.config["server"]
    assert (row.packages, server["binary"], server["user"], server["package_unit"]) == expected
    assert f"User={server['user']}\n" in row.config["instances"][0]["unit"]["text"]


def check_elasticsearch(row: Rendered) -> None:
    tools = ["tar", "dnf-plugins-core", "gnupg2", "openssl"] if row.is_el else ["openssl"]
    assert row.packages == [*tools, f"elasticsearch{'-' if row.is_el else '='}{row.config['version']}"]
    assert row.config["packages"] == tools
    assert row.urls == [f"https://artifacts.elastic.co/packages/{row.version}.x/{'yum' if row.is_el else 'apt'}"]
    assert row.config["home"] == "/usr/share/elasticsearch"
    assert "User=elasticsearch" in json.dumps(row.config)


def check_tomcat(row: Rendered) -> None:
    home = row.config["tomcat"]["installation"]["home"]
    balancer = row.last_config["balancer"]
    layout = [balancer["layout"][key] for key in ("load_file", "modules_dir", "binary", "service_name")]
    if not row.is_el:
        assert row.packages == [
            f"tomcat{row.version}-common",
            f"tomcat{row.version}-user",
            "apache2",
            "libapache2-mod-jk",
        ]
        assert home == f"/usr/share/tomcat{row.version}"
        load_file = "/etc/apache2/mods-available/jk.load"
        assert layout == [load_file, "/usr/lib/apache2/modules", "/usr/sbin/apache2", "apache2.service"]
        return
    if row.release.endswith(" 9"):
        assert row.packages == ["java-17-openjdk-headless", "tar", "httpd", "mod_jk"]
    else:
        assert " ".join(row.packages) == "java-21-openjdk-headless tar httpd httpd-devel gcc make redhat-rpm-config"
    assert home.startswith("/opt/steadfast-tomcat/")
    load_file = "/etc/httpd/conf.modules.d/90-steadfast-jk.conf"
    assert layout == [load_file, "/usr/lib64/httpd/modules", "/usr/sbin/httpd", "httpd.service"]


CHECKS: dict[str, Callable[[Rendered], None]] = {
    "heartbeat": check_heartbeat,
    "keepalived": check_keepalived,
    "pacemaker": check_pacemaker,
    "redis_cluster": check_redis_cluster,
    "elasticsearch": check_elasticsearch,
    "tomcat": check_tomcat,
}


def find_foreign_words(data: object, os_family: str) -> list[str]:
    """Return each foreign word with the text around it. ``distribution`` also has what the example does not use."""
    text = json.dumps(json.loads(json.dumps(data), object_hook=lambda entry: {**entry, "distribution": None}))
    return [text[max(match.start() - 30, 0) : match.end() + 30] for match in re.finditer(FOREIGN[os_family], text)]


@pytest.mark.parametrize("row", ROWS, ids=lambda row: " ".join(row.values()))
def test_the_first_example_fits_the_distribution(row: dict[str, str]) -> None:
    name = row["system"]
    release = row["distribution"]
    version = row["version"]
    facts = make_facts(release)
    list_packages = SYSTEMS[name].list_packages
    cluster = make_run(name, facts, **choose_variables(name, release, version)).render()
    configs = list(collect_configs(cluster).values())
    requests = []
    if list_packages:
        for node in cluster.nodes.values():
            requests += list_packages(node.params, node.config, make_validation(node.config))
    rendered = Rendered(
        release,
        version,
        facts["os_family"] == "RedHat",
        configs[0],
        configs[-1],
        packages=list(dict.fromkeys(package for request in requests for package in request["packages"])),
        repositories=list(dict.fromkeys(entry for request in requests for entry in request["repositories"])),
        urls=list({request["url"] for request in requests} - {""}),
    )
    CHECKS[name](rendered)
    assert find_foreign_words([configs, requests], facts["os_family"]) == []


def test_every_system_is_rendered_for_every_release() -> None:
    assert {(row["system"], row["distribution"]) for row in ROWS} == {
        (system, release) for system in SYSTEMS for release in RELEASES
    }


@pytest.mark.parametrize(("platform", "os_family"), [("Ubuntu 24.04", "Debian"), ("EL 9", "RedHat")])
def test_the_role_node_names_nothing_of_the_other_family(platform: str, os_family: str) -> None:
    assert find_foreign_words(render_plan(platform), os_family) == []


def test_the_firewall_check_of_tomcat_is_off_if_the_firewall_is_not_declared() -> None:
    """Before ansible-core 2.19, a template makes an empty text of null."""
    run = make_run("tomcat", make_facts("Debian 12"), node_manage_firewall=None)
    assert run.resolve_variable("app1", "tomcat_firewall_check_enabled") is False
