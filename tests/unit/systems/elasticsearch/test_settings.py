# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""From variables to settings and heap for each version, and the variables that are refused."""

from __future__ import annotations

import ipaddress
import json
from pathlib import Path
from typing import Any

import pytest
from elasticsearch_world import DEFAULTS, HOSTS, SECURED, TLS, FakeCluster
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.elasticsearch.config.declared import VARIABLES
from module_utils.systems.elasticsearch.config.heap import compute_heap_bytes
from module_utils.systems.elasticsearch.config.parser import parse_settings
from module_utils.systems.elasticsearch.config.settings import (
    compute_longest_election_ms,
    isolate_settings,
    relocate_jvm_paths,
)
from role_tasks import list_tasks

PEERS = ["10.0.0.1:9300", "10.0.0.2:9300", "10.0.0.3:9300"]
VERSIONS = ("7.0.1", "7.17.28", "8.15.3", "9.1.0")

GIB = 1024**3


def make_new_cluster(**variables: Any) -> FakeCluster:
    return FakeCluster(**variables).update_states(master="", members=[])


@pytest.mark.parametrize("version", VERSIONS)
def test_each_version_gets_its_own_setting_names(version: str) -> None:
    cluster = make_new_cluster(version=version, config={"node.attr.rack": "a: b #c"}, node_roles=["master", "data"])
    rendered_settings = cluster.render_settings()
    assert "cluster.initial_master_nodes" not in rendered_settings
    assert rendered_settings["node.attr.rack"] == "a: b #c"
    assert rendered_settings["discovery.seed_hosts"] == PEERS
    is_early = version == VERSIONS[0]
    if is_early:
        assert (rendered_settings["node.master"], rendered_settings["transport.tcp.port"]) == (True, 9300)
    else:
        assert rendered_settings["node.roles"] == ["master", "data"]
    assert (
        'Environment="ES_JAVA_OPTS=-Xms4096m -Xmx4096m -XX:+ExitOnOutOfMemoryError"' in cluster.render_file(".service")
    ) == is_early
    assert [value for key, value in rendered_settings.items() if "xpack" in key] == [False] * (
        3 if version > "8" else 0
    )


@pytest.mark.parametrize("version", VERSIONS)
def test_a_test_node_shares_no_port_peer_or_data_with_the_real_one(version: str) -> None:
    text = json.dumps(isolate_settings(make_new_cluster(version=version).check().nodes["es1"].config["settings"]))
    assert [word for word in ("9200", "9300", "/var/lib", '"steadfast"') if word in text] == []


def test_an_absent_member_changes_no_file() -> None:
    assert (
        FakeCluster(HOSTS[:2], members=HOSTS, absent_members=["es3"]).render_settings()
        == FakeCluster().render_settings()
    )


@pytest.mark.parametrize(
    ("variables", "code", "name"),
    [
        ({"version": "7.x"}, "wrong-format", "version"),
        ({"repository_key_fingerprint": "D88E42B4"}, "wrong-format", "repository_key_fingerprint"),
        ({"cluster_name": "two words"}, "bad-character", "cluster_name"),
        ({"config": {"cluster": {"routing": 1}}}, "wrong-type", "config"),
        ({"config": {"index.number_of_shards": 3}}, "unsupported", "config"),
        ({"node_roles": ["voting_only", "data"]}, "conflict", "node_roles"),
        ({"version": "7.3.2", "node_roles": ["master", "data_hot"]}, "unsupported", "node_roles"),
        ({"plugins": [{"name": "x", "url": "u"}]}, "wrong-format", "plugins"),
        ({"plugins": ["x", {"name": "x"}]}, "duplicate", "plugins"),
        ({"data_dir": ["/a", "/a/"]}, "duplicate", "data_dir"),
        ({"data_dir": "data"}, "wrong-format", "data_dir"),
        ({"data_dir": "/home/data"}, "unsupported", "data_dir"),
        ({"http_port": "9300"}, "conflict", "http_port"),
        ({"security_enabled": True, "user": "admin"}, "missing", "password"),
        ({**SECURED, "ca_dir": "ca"}, "wrong-format", "ca_dir"),
        ({**SECURED, "certificate_names": ["a"]}, "conflict", "certificate_names"),
        ({"wipe_data": "yes"}, "wrong-format", "wipe_data"),
        ({"leaving": ["es9"]}, "unknown-value", "leaving"),
        ({"leaving": HOSTS}, "conflict", "leaving"),
        ({"unit_extra": "Environment=ES_JAVA_OPTS=-Xmx1g"}, "conflict", "unit_extra"),
        ({"jvm_options": ["-XX:MaxRAMPercentage=90"]}, "conflict", "jvm_options"),
    ],
)
def test_an_error_has_a_code_and_names_its_variable(variables: dict[str, Any], code: str, name: str) -> None:
    with pytest.raises(ValidationError) as error:
        make_new_cluster(**variables).check()
    assert error.value.causes == [(code, f"elasticsearch_{name}")]


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({"version": "6.8.23"}, "versions 7 to 9. Upgrade an older cluster to 7.17 by hand"),
        ({"version": "10.0.0"}, "versions 7 to 9. Update the collection"),
        ({"config_dir": "/srv/config"}, "packages reads /etc/elasticsearch"),
        ({"address": "_eth7_"}, "no address for '_eth7_'. Its interfaces: lo, eth0"),
        ({"node_name": "same"}, "es1 and es2 both have same"),
        ({"address": "_local_"}, "both have 127.0.0.1:9300"),
        ({"config": {"node.master": True}}, "put 'master' into elasticsearch_node_roles"),
        ({"config": {"cluster.initial_master_nodes": ["es1"]}}, "forms a cluster of its own"),
        ({"config": {"clustername": "x"}}, "did you mean 'cluster.name'"),
        ({"config": {"clutser.routing.x": 1}}, "did you mean 'cluster'"),
        ({"node_roles": ["masterr"]}, "did you mean 'master'"),
        ({"node_roles": ["data"]}, "needs a node with the role 'master'"),
        ({"version": "7.3.2", "jvm_options": ["8:-Da=b"]}, "given in ES_JAVA_OPTS"),
        ({"install": "archive"}, "needs either url or file"),
        ({"install": "archive", "source": {"file": __file__, "checksum": "sha256:00"}}, "has the checksum"),
        ({"transport_port": 70000}, "between 1 and 65535"),
        ({"fault_interval_ms": 50}, "50 milliseconds is not plausible"),
        ({"users": {"a": {}}}, "needs elasticsearch_security_enabled"),
        ({"http_tls": {"ca_file": "/etc/elasticsearch/../ca"}}, "needs cert_file.*reads it nowhere else"),
    ],
)
def test_invalid_variables_are_refused(variables: dict[str, Any], message: str) -> None:
    with pytest.raises(ValidationError, match=message):
        make_new_cluster(**variables).check()


@pytest.mark.parametrize("versions", ["", "17-:"])
@pytest.mark.parametrize("option", ["-Xmx", "-Xms", "-XX:MaxHeapSize=", "-XX:InitialHeapSize=", "-XX:MinHeapSize="])
def test_the_heap_is_set_in_one_place(versions: str, option: str) -> None:
    assert FakeCluster(jvm_options=[f"{versions}{option}300m"]).render_file(".options").splitlines()[2:4] == [
        "-Xms300m",
        "-Xmx300m",
    ]
    with pytest.raises(ValidationError, match="also set to 256m"):
        FakeCluster(heap="256m", jvm_options=[f"{versions}{option}300m"]).check()
    with pytest.raises(ValidationError, match="50 % of the 8192 MiB"):
        FakeCluster(jvm_options=[f"{versions}{option}9g"]).check()


@pytest.mark.parametrize("version", VERSIONS)
def test_no_setting_of_the_role_can_be_overridden_silently(version: str) -> None:
    variables = {**SECURED, "http_tls": TLS, "zone": "a", "repository_paths": ["/r"], "transport_address": "_eth1_"}
    accepted_settings = {}
    for key in make_new_cluster(version=version, **variables).render_settings():
        try:
            accepted_settings[key] = make_new_cluster(
                version=version, config={key: "other"}, **variables
            ).render_settings()[key]
        except ValidationError:
            continue
    # From 7.4 on, these are defaults without a variable.
    keepalive = {f"transport.tcp.keep_{name}": "other" for name in ("idle", "interval", "count") if version != "7.0.1"}
    assert accepted_settings == {"cluster.routing.allocation.awareness.attributes": "zone,other", **keepalive}


@pytest.mark.parametrize("key", ["address", "transport_address"])
@pytest.mark.parametrize(
    ("address", "expected"),
    [
        *(
            (address, "10.0.0.1")
            for address in ("_site_", "_eth0_", "_eth0:ipv4_", "_site:ipv4_", "0.0.0.0", "0", "::", "")
        ),
        *((address, "198.51.100.1") for address in ("_global_", "_eth1_")),
        ("_eth0:ipv6_", "fd00::1"),
    ],
)
def test_no_special_address_is_taken_literally(key: str, address: str, expected: str) -> None:
    rendered_settings = FakeCluster(**{key: address}).render_settings()
    assert rendered_settings.get("transport.publish_host", rendered_settings["network.publish_host"]) == expected
    assert ipaddress.ip_address(rendered_settings["network.publish_host"])
    assert rendered_settings["discovery.seed_hosts"][0] == (
        f"[{expected}]:9300" if ":" in expected else f"{expected}:9300"
    )
    bind_addresses = rendered_settings.get("transport.bind_host", rendered_settings["network.host"])
    assert expected in bind_addresses or bind_addresses == [address]


def test_every_list_refuses_an_entry_that_it_has_twice() -> None:
    # A duplicate pattern, option or source does no harm.
    harmless = {"client_sources", "firewall_openings", "jvm_options", "snapshot_indices"}
    for key in {"members", "data_dir", *(key for key, value in DEFAULTS.items() if isinstance(value, list))} - harmless:
        with pytest.raises(ValidationError, match=f"elasticsearch_{key}: es2 is listed twice"):
            FakeCluster(**{key: ["es2", "es2"]}).check()


def test_every_variable_of_a_node_reaches_its_files(tmp_path: Path) -> None:
    """A change of a variable is detected only if it changes the rendered config."""
    run_variables = (
        "group members absent_members wipe_data repository_url client_sources former_password snapshot_indices "
        "snapshot_timeout certificate_days user password sysctl replace_config drain_timeout firewall_openings "
        "repository_key_fingerprint "
        # only the default of transport_address reads it
        "cluster_network_enabled "
        # shared by the cluster, or tested with the templates
        "cluster_name security_enabled ca_dir leaving config_template "
        "jvm_options_template unit_template"
    ).split()
    source = {"url": "u", "checksum": "md5:0"}
    variables = {**SECURED, "ca_dir": str(tmp_path), "install": "archive", "source": source, "transport_tls": {}}
    new_values = {
        "source": {**source, "url": "v"}, "heap": "1g", "config": {"node.attr.a": 1}, "keystore": {"a": "b"},
        "node_roles": ["master"], "transport_tls": TLS, "http_tls": TLS, "repository_paths": ["/r"], "bind": ["::"],
        "install": "package", "home": "/opt/es", "enabled": False, "memory_lock_enabled": True,
        "unit_dir": "/run/systemd/system", "runtime_dir": "/run/es", "jvm_options": ["-Xss2m"],
    }  # fmt: skip
    resolved = {"node_name": "es1", "transport_address": "10.0.0.1", "java_home": ""}

    def render(cluster: FakeCluster) -> object:
        plan_input = cluster.start_run().render()
        return plan_input.nodes["es1"].config, plan_input.nodes["es1"].values["names"]

    before = render(make_new_cluster(**variables))
    for key in set(DEFAULTS) - {*run_variables, *VARIABLES}:
        cluster = make_new_cluster(**variables)
        old = {**DEFAULTS, **resolved, **cluster.variables["es1"]}[key]
        cluster.variables["es1"][key] = (
            new_values[key] if key in new_values else old + {str: "x", list: ["x"]}.get(type(old), 1)
        )
        assert render(cluster) != before, key


def test_members_agree_on_the_cluster_name() -> None:
    cluster = make_new_cluster()
    cluster.variables["es2"]["cluster_name"] = "other"
    with pytest.raises(ValidationError, match=r"es2 has other .elasticsearch.yml:1 .*es1 and es3 have steadfast"):
        cluster.check()


@pytest.mark.parametrize("directories", [["/mnt/d1", "/mnt/d2/"], "/mnt/d1,/mnt/d2"])
def test_the_node_may_write_to_each_data_directory(directories: Any) -> None:
    assert FakeCluster(data_dir=directories).render_settings()["path.data"] == ["/mnt/d1", "/mnt/d2"]
    assert " /mnt/d1 /mnt/d2 /var/log/elasticsearch" in FakeCluster(data_dir=directories).render_file(".service")


def test_a_secret_may_be_digits() -> None:
    cluster = make_new_cluster(**{**SECURED, "password": "123456", "keystore": {"bootstrap.password": "123456"}})
    assert list_tasks("elasticsearch", cluster.plan())
    assert cluster.check().nodes["es1"].config["keystore"] == {"bootstrap.password": "123456"}


def test_the_longest_election_follows_from_the_settings() -> None:
    lab = FakeCluster(fault_interval_ms=500, fault_timeout_ms=1500, fault_retries=2, publish_timeout_ms=2000)
    assert [
        compute_longest_election_ms(item.check().nodes["es1"].config["settings"]) for item in (lab, FakeCluster())
    ] == [
        9000,
        66000,
    ]


def test_a_file_written_by_hand_is_read() -> None:
    text = "#path.data: /no\npath: # two\n  data:\n  - /a\n  - '/b'\n  logs: /l # c\nhttp.port: 9201\nx: [a, b]\n"
    assert parse_settings(text) == {
        "path.data": ["/a", "/b"],
        "path.logs": "/l",
        "http.port": "9201",
        "x": ["a", "b"],
    }


def test_a_node_is_found_although_its_file_is_broken() -> None:
    text = 'a: b: c\nhttp: {port: 9201}\nd: "open\npath.data: /a\ne: [\n'
    assert parse_settings(text) == {"http.port": "9201", "path.data": "/a"}


def test_relative_jvm_paths_point_to_the_data_and_log_directories() -> None:
    text = "# -Xloggc:logs/a\n-XX:HeapDumpPath={}\n-Da=database\n8:-Xloggc:{}/gc.log\n-Xlog:file=/srv/logs/gc.log\n"
    assert relocate_jvm_paths(text.format("data", "logs"), "/d", "/l") == text.format("/d", "/l")


def test_half_of_the_memory_is_the_heap_and_31_gib_at_most() -> None:
    assert compute_heap_bytes("", 50, 8 * GIB, "x") == 4 * GIB
    assert compute_heap_bytes("", 50, 256 * GIB, "x") == 31 * GIB


def test_the_smallest_heap_is_128_mib() -> None:
    assert compute_heap_bytes("128m", 50, 8 * GIB, "x") == compute_heap_bytes("", 50, GIB // 8, "x") == GIB // 8


@pytest.mark.parametrize(
    ("heap", "message"), [("5g", "4096 MiB"), ("5 apples", "has to be a size"), ("64m", "128 MiB at least")]
)
def test_a_heap_that_does_not_fit_is_refused(heap: str, message: str) -> None:
    with pytest.raises(ValidationError, match=message):
        compute_heap_bytes(heap, 50, 8 * GIB, "/sys/fs/cgroup/memory.max")
