# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A near miss of a variable is refused with the right name. The cases are generated from the argument specs."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from module_utils.pipeline.variables.acceptance import check_names as check_accepted
from module_utils.pipeline.variables.near_misses import find_meant, split_name
from pipeline_run import ROOT, collection_errors, load_options

# isort: split
from ansible_collections.steadfast.ha.plugins.plugin_utils.variables.names import check_names, load_shared_options

RUNS = {
    **{name: [name, "node"] for name in ("heartbeat", "keepalived", "pacemaker", "redis_cluster", "elasticsearch")},
    "tomcat": ["tomcat", "mod_jk", "node"],
    **{name: [name] for name in ("drill", "maintain", "checkup")},
}
OTHER_PREFIXES = {"redis_cluster": "redis", "elasticsearch": "es", "mod_jk": "modjk", "pacemaker": "corosync"}
#: as the public roles for exporters, Node.js, HAProxy and log shippers name them
OF_OTHER_ROLES = """
    redis_exporter_version redis_exporter_password redis_exporter_addr redis_exporter_web_listen_address
    keepalived_exporter_version keepalived_exporter_port keepalived_exporter_user keepalived_exporter_enabled
    node_exporter_version node_exporter_textfile_dir node_exporter_enabled_collectors node_version node_env node_port
    elasticsearch_exporter_version elasticsearch_url elasticsearch_host ha_cluster_exporter_port ha_proxy_version
    haproxy_frontend_port nodejs_version nodejs_packages filebeat_output_elasticsearch_hosts tomcat_exporter_port
    ha_enabled ha_version app_version version environment timezone users packages
""".split()


def list_known(run: str) -> list[str]:
    return list({**load_shared_options(), **load_options(RUNS[run])})


def misspell(name: str) -> Iterator[str]:
    """Yield the usual slips."""
    prefix = split_name(name).prefix
    stem = split_name(name).stem
    for index in range(len(prefix) + 1, len(name)):
        yield name[:index] + name[index + 1 :]
        yield name[:index] + name[index] + name[index:]
        yield name[:index] + "q" + name[index + 1 :]
        yield name[:index] + name[index + 1 : index + 2] + name[index] + name[index + 2 :]
    yield from (name.removesuffix("_enabled"), name.removesuffix("s"), f"{name}s", name.upper())
    yield name if name.endswith("_enabled") else f"{name}_enabled"
    yield f"{prefix}_enable_{stem.removesuffix('_enabled')}" if stem.endswith("_enabled") else name
    yield f"{prefix}_{'_'.join(reversed(stem.split('_')))}"
    yield re.sub(r"_dir$", "_path", name)
    if prefix not in ("ha", "node") or "_" in stem:
        yield f"{prefix[:-1]}_{stem}"
        yield f"{prefix[1]}{prefix[0]}{prefix[2:]}_{stem}"
        yield f"{OTHER_PREFIXES.get(prefix, prefix)}_{stem}"


@pytest.mark.parametrize("run", RUNS)
def test_each_usual_slip_gets_the_right_name(run: str) -> None:
    known = list_known(run)
    names = [name for name in known if split_name(name).prefix and (run == "heartbeat" or "node_" not in name[:5])]
    # With stems such as key, a slip gives other words.
    cases = [(wrong, name) for name in names for wrong in misspell(name) if wrong not in known and "_" in wrong]
    cases = [(wrong, name) for wrong, name in cases if split_name(wrong).stem and wrong != split_name(name).prefix]
    assert len(cases) > 200
    assert [(wrong, find_meant(wrong, known)) for wrong, name in cases if name not in find_meant(wrong, known)] == []


@pytest.mark.parametrize(
    ("run", "wrong", "right"),
    [
        ("redis_cluster", "redis_cluster_tls", "redis_cluster_tls_enabled"),
        ("redis_cluster", "redis_cluster_ssl", "redis_cluster_tls_enabled"),
        ("redis_cluster", "redis_cluster_timeout", "redis_cluster_node_timeout"),
        ("redis_cluster", "redis_cluster_node_timeout_ms", "redis_cluster_node_timeout"),
        ("redis_cluster", "redis_cluster_manage_firewall", "node_manage_firewall"),
        ("elasticsearch", "elasticsearch_security", "elasticsearch_security_enabled"),
        ("elasticsearch", "elasticsearch_tls_enabled", "elasticsearch_security_enabled"),
        ("elasticsearch", "elasticsearch_data_path", "elasticsearch_data_dir"),
        ("elasticsearch", "elasticsearch_heap_size", "elasticsearch_heap"),
        ("pacemaker", "pacemaker_sbd", "pacemaker_sbd_enabled"),
        ("pacemaker", "pacemaker_stonith_devices", "pacemaker_fence_devices"),
        ("heartbeat", "heartbeat_fencing", "heartbeat_fence_devices"),
        ("heartbeat", "ha_deadtime", "heartbeat_deadtime"),
        ("keepalived", "node_manage_firewal", "node_manage_firewall"),
        ("keepalived", "ha_manage_firewall", "node_manage_firewall"),
        ("keepalived", "ha_acept", "ha_accept"),
        ("keepalived", "keepalived_client_ports", "ha_client_ports"),
        ("tomcat", "tomcat_java_opts", "tomcat_java_options"),
        ("tomcat", "tomcat_worker_options", "mod_jk_worker_options"),
    ],
)
def test_a_plausible_wrong_name_gets_the_right_one(run: str, wrong: str, right: str) -> None:
    assert right in find_meant(wrong, list_known(run))


@pytest.mark.parametrize(
    ("run", "wrong", "right"),
    [
        *(("keepalived", wrong, "target") for wrong in ("ha_target", "traget", "targets", "cluster", "TARGET")),
        *(("keepalived", wrong, "ha_node") for wrong in ("node", "ha_nodes", "keepalived_node", "ha_ndoe", "host")),
        ("redis_cluster", "backup", "ha_backup"),
        ("drill", "fault", "drill_fault"),
        ("drill", "dril_fault", "drill_fault"),
        ("maintain", "reboot", "maintain_reboot"),
        ("maintain", "ha_reboot", "maintain_reboot"),
    ],
)
def test_a_name_of_the_command_line_needs_no_prefix_to_be_a_slip(run: str, wrong: str, right: str) -> None:
    assert right in find_meant(wrong, list_known(run), is_extra=True)


@pytest.mark.parametrize("run", RUNS)
def test_no_variable_of_another_role_is_taken_for_a_slip(run: str) -> None:
    known = list_known(run)
    ours = set(load_options(path.name for path in (ROOT / "roles").iterdir())) - {*known, "cluster_file"}
    assert {name: meant for name in (*OF_OTHER_ROLES, *ours) if (meant := find_meant(name, known))} == {}


@pytest.fixture
def repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "hosts.yml").write_text(
        "redis_cluster_tls: true  # or redis_cluster_tls_enabled?\n# redis_cluster_tls\n"
    )
    return tmp_path


def check(variables: dict[str, Any], *, extra: tuple[str, ...] = (), accepted: tuple[str, ...] = ()) -> list[str]:
    task_vars = {"ansible_inventory_sources": [str(Path("hosts.yml").resolve())], **variables}
    return list(check_names(task_vars, load_options(RUNS["redis_cluster"]), extra, accepted))


@pytest.mark.usefixtures("repository")
def test_a_near_miss_is_refused_unless_it_is_accepted() -> None:
    with pytest.raises(collection_errors.ValidationError, match="did you mean redis_cluster_tls_enabled"):
        check({"redis_cluster_tls": True})
    assert check({"redis_cluster_tls": True}, accepted=("redis_cluster_tls",)) == []
    assert not check_accepted(["redis_cluster_tls", "host"], ["no-standby", "no-backup"])
    assert check_accepted(["no_standby"], ["no-standby"])


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("templates/my.conf.j2", "{% if redis_cluster_tls %}"),
        ("roles/app/templates/app.ini", "# TLS is {{ redis_cluster_tls }}"),
        ("roles/app/tasks/main.yml", "  when: redis_cluster_tls == true"),
        ("group_vars/web", "scheme: \"{{ redis_cluster_tls | ternary('rediss', 'redis') }}\""),
        ("site.yml", "  when: redis_cluster_tls"),
    ],
)
def test_a_name_that_a_file_of_the_user_reads_is_no_typo(repository: Path, path: str, text: str) -> None:
    (repository / path).parent.mkdir(parents=True, exist_ok=True)
    (repository / path).write_text(text)
    assert check({"redis_cluster_tls": True}) == []


@pytest.mark.usefixtures("repository")
def test_a_name_that_a_variable_reads_is_no_typo_and_neither_is_one_beside_ours() -> None:
    assert check({"redis_cluster_tls": True, "app": [{"tls": "{{ redis_cluster_tls }}"}]}) == []
    assert check({"redis_password": "a", "redis_cluster_password": "b"}) == []
    with pytest.raises(collection_errors.ValidationError, match="did you mean redis_cluster_password"):
        check({"redis_password": "a"})


@pytest.mark.usefixtures("repository")
def test_other_names_with_a_prefix_of_the_run_are_only_listed() -> None:
    names = ["node_exporter_version", "redis_cluster_owner", "keepalived_exporter_port", "timezone"]
    assert check(dict.fromkeys(names, 1)) == names[:2]


@pytest.mark.usefixtures("repository")
def test_an_empty_target_does_not_mean_all_clusters() -> None:
    with pytest.raises(collection_errors.ValidationError, match="target is empty"):
        check({"target": ""}, extra=("target",))


def list_variables(data: Any) -> Iterator[str]:
    """Yield the keys of a file of variables, and of the groups and hosts of an inventory."""
    if not isinstance(data, dict):
        return
    for key, value in data.items():
        yield str(key)
        if not split_name(str(key)).prefix:
            yield from list_variables(value)


def test_no_example_has_a_near_miss() -> None:
    paths = [*ROOT.glob("inventories/**/*_vars/**/*.yml"), *ROOT.glob("examples/**/*_vars/**/*.yml")]
    names = {name for path in paths for name in list_variables(yaml.load(path.read_text(), yaml.CBaseLoader))}
    assert len(names) > 50
    for run in RUNS:
        known = list_known(run)
        assert [name for name in names if name not in known and find_meant(name, known)] == []


def test_each_variable_that_a_page_names_is_in_an_argument_spec() -> None:
    pages = [ROOT / "README.md", ROOT / "SECURITY.md", *ROOT.glob("docs/**/*.md"), *ROOT.glob("roles/*/README.md")]
    text = "\n".join(page.read_text(encoding="utf-8") for page in pages)
    names = {*re.findall(r"-e (\w+)=", text), *re.findall(r"(?m)(?:^ *|`)(\w+_\w+)(?=: |`)", text)}
    of_commands = set(re.findall(r"-e (\w+)=", text))
    known = {*load_options(path.name for path in (ROOT / "roles").iterdir())}
    known |= {path.stem for pattern in ("playbooks/*", "plugins/*/*", "inventories/*") for path in ROOT.glob(pattern)}
    # Results, probes, groups, names of SELinux, and words of other programs.
    others = re.compile(
        r"\w+_result|elasticsearch_(health|master)|pacemaker_qnetd|\w+_t|keepalived_(connect_any|script)|demo_\w+"
        r"|ha_(clustermsg|config|logger|propagate|suspend)|node_(exporter|list)"
        # The page about typos shows some.
        r"|redis_cluster_(tls)?|keepalived_exporter_port|node"
        # The drill gives it to a playbook of the user.
        r"|lost_node"
    )
    unknown = [name for name in names - known if split_name(name).prefix or name in of_commands]
    assert [name for name in unknown if not others.fullmatch(name)] == []
