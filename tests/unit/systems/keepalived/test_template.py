# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role's own templates write, and which variables they refuse."""

from __future__ import annotations

from typing import Any

import pytest
import yaml
from keepalived_group import VIP, WEB, Group, find_block, make_idle
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.keepalived.config import header, params, values
from pipeline_run import ROOT, collect_configs

DUAL_STACK = [{"ip": VIP}, {"ip": "2001:db8::100"}]


def render_instance(host: str = "n2", **changes: Any) -> list[Any]:
    return find_block(Group(instances=[{**WEB, **changes}]).render(host), "vrrp_instance web")


def test_peers_source_and_priority_follow_from_the_group() -> None:
    group = Group(instances=[{**WEB, "addresses": DUAL_STACK}])
    # A VIP that a node holds is not its own address.
    group.states["n1"]["vips"] = [VIP]
    group.states["n1"]["interfaces"]["eth0"].insert(0, {"address": VIP, "prefix": 24, "scope": "global"})
    block = find_block(group.render(), "vrrp_instance web")
    for line in (
        "unicast_src_ip 192.0.2.12",
        ("unicast_peer", ["192.0.2.11", "192.0.2.13"]),
        "priority 90",
        "nopreempt",
    ):
        assert line in block


def test_the_preferred_node_comes_first() -> None:
    for host, priority in {"n3": 100, "n1": 90, "n2": 80}.items():
        assert f"priority {priority}" in render_instance(host, preferred="n3")


def test_the_step_shrinks_in_a_large_group() -> None:
    priorities = values.compute_priorities(params.parse_instance(WEB), [f"m{number}" for number in range(40)], 100, 10)
    assert len(set(priorities.values())) == 40
    assert min(priorities.values()) >= 1


def test_two_families_become_two_instances_in_a_sync_group() -> None:
    text = Group(instances=[{**WEB, "version": 3, "advert_interval": 0.2, "addresses": DUAL_STACK}]).render()
    assert find_block(text, "vrrp_sync_group web_pair") == [("group", ["web", "web_6"])]
    for line in (
        "native_ipv6",
        "advert_int 0.2",
        "unicast_src_ip 2001:db8::12",
        ("virtual_ipaddress", ["2001:db8::100"]),
    ):
        assert line in find_block(text, "vrrp_instance web_6")


def test_every_instance_tracks_the_maintenance_file() -> None:
    text = Group().render()
    assert ("track_file", ["steadfast_maintenance"]) in find_block(text, "vrrp_instance web")
    assert find_block(text, "track_file steadfast_maintenance") == ["file /etc/keepalived/maintenance", "weight 0"]


def test_lvs_is_rendered_and_the_unit_may_load_its_module() -> None:
    checks = [
        {"type": "TCP_CHECK", "options": {"connect_timeout": 3}},
        {"type": "HTTP_GET", "options": {"url": [{"path": "/", "status_code": 200}]}},
    ]
    server = {
        "ip": VIP, "port": 80, "scheduler": "rr", "sorry_server": {"ip": "10.0.0.9", "port": 80},
        "real_servers": [{"ip": "10.0.0.1", "port": 80, "weight": 1, "checks": checks}],
    }  # fmt: skip
    config = Group(virtual_servers=[server]).make_run().render().nodes["n1"].config
    real = ["weight 1", ("TCP_CHECK", ["connect_timeout 3"]), ("HTTP_GET", [("url", ["path /", "status_code 200"])])]
    assert find_block(config["conf"]["text"], f"virtual_server {VIP} 80") == [
        "lvs_sched rr",
        "sorry_server 10.0.0.9 80",
        ("real_server 10.0.0.1 80", real),
    ]
    assert "CAP_SYS_MODULE" in config["drop_in"]["content"]


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"addresses": []}, "at least one address"),
        ({"addresses": [{"ip": "192.0.2.300"}]}, "keepalived_instances web: '192.0.2.300' is not an IP address"),
        ({"excluded_addresses": [{"ip": "x"}]}, "keepalived_instances web: 'x' is not an IP address"),
        ({"excluded_addresses": [{"ip": VIP}]}, "192.0.2.100 is listed twice"),
        ({"addresses": [{"ip": "192.0.2.12"}]}, "192.0.2.12 is on eth0 of n2 already, and keepalived did not put"),
        ({"network": "192.0.2/24"}, "Correct network"),
        ({"virtual_router_id": 300}, "between 1 and 255, not 300"),
        ({"advert_interval": 0.5}, "whole seconds"),
        ({"version": 3, "advert_interval": 50}, "between 0.01 and 40.95"),
        ({"preferred": "other"}, "not one of the members"),
        ({"priorities": {"n1": 300}}, "between 1 and 255, not 300"),
        ({"network": "203.0.113.0/24"}, "has no address in"),
        ({"interface": "eth9"}, "n2 has no interface 'eth9'; did you mean 'eth0'?"),
        ({"priorities": {"n11": 90}}, "priorities names the unknown member 'n11'; did you mean 'n"),
        ({"notify": {"matser": "/x"}}, "has no event 'matser'; did you mean 'master'"),
        ({"track_scripts": ["chk_ngnix"]}, "track_script: there is no 'chk_ngnix'; did you mean 'chk_nginx'"),
        ({"track_scripts": [{"weight": 1}]}, "a dictionary with 'name' and 'weight'"),
        ({"track_files": [{"name": "flga", "weight": 1}]}, "there is no 'flga'; did you mean 'flag'"),
        ({"track_processes": ["x"]}, "there is no 'x'; known: none"),
        ({"preempt": "perhaps"}, "'perhaps' is not true or false"),
        ({"virtual_routes": ["default via 192.0.2.1 }"]}, "cannot contain"),
        ({"options": {"a {": 1}}, "cannot contain"),
        ({"options": {"a": ["b #"]}}, "cannot contain"),
        ({"options": {"a": ""}}, "options, a is empty"),
        ({"auth": {"password": "two\nlines"}}, "line break"),
        ({"auth": {"password": 'a"b c'}}, "quotation marks"),
        ({"notify": {"any": "/x | logger"}}, "notify: '|' needs a shell"),
    ],
)
def test_an_instance_that_cannot_work_is_refused(changes: dict[str, Any], message: str) -> None:
    scripts = [{"name": "chk_nginx", "service": "nginx.service"}]
    files = [{"name": "flag", "file": "/run/flag"}]
    assert message in Group(2, instances=[{**WEB, **changes}], scripts=scripts, track_files=files).get_error()


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({"members": [], "group": "wbe"}, "the inventory group 'wbe' has no hosts"),
        ({"members": ["n2", "n2"]}, "n2 is listed twice"),
        ({"absent_members": ["n9"]}, "n9 is not one of keepalived_members"),
        ({"sync_groups": [{"name": "a", "instances": ["wbe"]}]}, "there is no instance 'wbe'; did you mean 'web'?"),
    ],
)
def test_other_variables_that_cannot_work_are_refused(variables: dict[str, Any], message: str) -> None:
    assert message in Group(2, **variables).get_error()


@pytest.mark.parametrize(
    ("variable", "value", "code"),
    [
        ("addresses", {"web": "192.0.2"}, "wrong-format"),
        ("scripts", [{"name": "chk"}], "conflict"),
        ("scripts", [{"name": "chk", "service": "a", "command": "b"}], "conflict"),
        ("sync_groups", [{"name": "a", "instances": ["wbe"]}], "unknown-value"),
        ("virtual_servers", [{"ip": VIP, "fwmark": 1}], "conflict"),
        ("virtual_servers", [{"group": "x"}], "unknown-value"),
        ("instances", [{**WEB, "addresses": []}], "missing"),
        ("instances", [{**WEB, "advert_interval": 1.5}], "out-of-range"),
        ("instances", [{**WEB, "notify": {"mastr": "/x"}}], "unknown-key"),
        ("instances", [{**WEB, "preferred": "n9"}], "unknown-value"),
        ("instances", [{**WEB, "interface": "eth9"}], "unknown-value"),
        ("packages", [], "missing"),
    ],
)
def test_an_error_has_its_code_and_its_variable(variable: str, value: Any, code: str) -> None:
    with pytest.raises(ValidationError) as caught:
        Group(2, **{variable: value}).plan()
    assert caught.value.causes == [(code, f"keepalived_{variable}")]


def test_one_run_names_all_wrong_values() -> None:
    instance = {**WEB, "addresses": [{"ip": "192.0.2"}], "virtual_router_id": 300}
    with pytest.raises(ValidationError) as caught:
        Group(2, instances=[instance], virtual_servers=[{"group": "x"}], packages=[]).plan()
    codes = {cause.code for cause in caught.value.causes}
    assert codes == {"wrong-format", "out-of-range", "unknown-value", "missing"}


@pytest.mark.parametrize(
    ("command", "word"),
    [
        ("cat /etc/passwd | grep -q root", "|"),
        ("/bin/a && /bin/b", "&&"),
        ("/bin/a; /bin/b", ";"),
        ("/bin/a >/dev/null 2>&1", ">"),
        ("/bin/a $HOME", "$H"),
        ("/bin/a `hostname`", "`"),
    ],
)
def test_a_check_that_needs_a_shell_is_refused(command: str, word: str) -> None:
    assert f"chk, script: {word!r} needs a shell" in Group(1, scripts=[{"name": "chk", "command": command}]).get_error()


@pytest.mark.parametrize(
    "command",
    ["/bin/sh -c 'a | b > c; d $e'", "/usr/bin/curl -f http://127.0.0.1/?a=1&b=2;c", "/bin/test 1 -lt 2", "/bin/a * #"],
)
def test_a_check_that_only_looks_like_shell_is_accepted(command: str) -> None:
    group = Group(1, scripts=[{"name": "chk", "command": command}])
    assert find_block(group.render("n1"), "vrrp_script chk")[0] == f"script {command}"
    assert group.list_steps() == [("n1", "start")]


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({"instances": [{**WEB, "auth": {"password": "123456789"}}]}, "first 8 characters"),
        ({"instances": [{**WEB, "version": 3, "auth": {"password": "x"}}]}, "no authentication"),
        ({"sysctl": {}}, "never takes a VIP"),
        ({"instances": [{**WEB, "auth": {"password": "12345678"}}]}, ""),
    ],
)
def test_a_surprising_effect_gets_a_warning(variables: dict[str, Any], message: str) -> None:
    group = Group(1, **variables)
    group.plan()
    assert [message in warning for warning in group.variable_warnings] == ([True] if message else [])


def test_a_boolean_may_be_a_string() -> None:
    assert "nopreempt" in render_instance(preempt="False")
    assert "nopreempt" not in render_instance(preempt="True")


def test_every_section_has_its_keywords_options_and_extra() -> None:
    more = {"options": {"some_word": 7}, "extra": "other words 8"}
    tracks = {"track_bfds": ["gate"], "track_processes": [{"name": "ssh", "weight": -5}], "track_interfaces": ["eth1"]}
    text = Group(
        instances=[{**WEB, **tracks}],
        track_files=[{"name": "flag", "file": "/run/flag", "weight": 2, **more}],
        track_processes=[{"name": "ssh", "process": "sshd", "quorum": 1, **more}],
        bfd_instances=[{"name": "gate", "neighbor_ip": "192.0.2.254", "min_rx": 50, "multiplier": 3, **more}],
        mail={"to": ["root@example.com"], "server": "192.0.2.25 587"},
    ).render()
    rest = ["some_word 7", "other words 8"]
    assert find_block(text, "track_file flag") == ["file /run/flag", "weight 2", *rest]
    assert find_block(text, "vrrp_track_process ssh") == ["process sshd", "quorum 1", *rest]
    assert find_block(text, "bfd_instance gate") == ["neighbor_ip 192.0.2.254", "min_rx 50", "multiplier 3", *rest]
    assert "smtp_server 192.0.2.25 587" in find_block(text, "global_defs")
    for line in (("track_bfd", ["gate"]), ("track_process", ["ssh weight -5"]), ("track_interface", ["eth1"])):
        assert line in find_block(text, "vrrp_instance web")


def test_a_check_has_time_to_restart_its_service() -> None:
    scripts = [
        {"name": "quick", "service": "a", "interval": 1},
        {"name": "slow", "service": "a", "interval": 5},
        {"name": "set", "service": "a", "interval": 1, "timeout": 1},
        {"name": "own", "command": "/bin/true", "interval": 1},
    ]
    text = Group(scripts=scripts).render()
    timeouts = [find_block(text, f"vrrp_script {script['name']}")[2:] for script in scripts]
    assert timeouts == [["timeout 2"], [], ["timeout 1"], []]


def test_a_change_by_hand_is_noticed() -> None:
    text = Group().render()
    assert (header.parse_header(text).members, header.parse_header(text).is_edited) == (["n1", "n2", "n3"], False)
    assert header.parse_header(text.replace("priority 90", "priority 91")).is_edited
    assert header.parse_header(text + "\n").is_edited
    assert header.parse_header("vrrp_instance x {\n}\n") == header.Header()


@pytest.mark.parametrize(
    ("password", "sent"), [("aminglinux>com", "aminglin"), ("1234567é", "1234567"), ("a#b", "a#b")]
)
def test_a_password_is_written_as_it_is_sent(password: str, sent: str) -> None:
    assert ("authentication", ["auth_type PASS", f"auth_pass {sent}"]) in render_instance(auth={"password": password})


def test_the_shared_hash_leaves_out_what_differs_between_nodes() -> None:
    def list_hashes(group: Group) -> set[str]:
        configs = collect_configs(group.make_run().render()).values()
        return {header.parse_header(config["conf"]["content"]).shared_hash for config in configs}

    group = Group(by_host={"n2": {"instances": [{**WEB, "interface": "eth7"}], "host_extra": "other words\n"}})
    group.states["n2"] = make_idle("n2", interface="eth7")
    (shared_hash,) = list_hashes(group)
    assert list_hashes(Group(instances=[{**WEB, "virtual_router_id": "51"}])) == {shared_hash}
    assert shared_hash not in list_hashes(Group(instances=[{**WEB, "priorities": {"n1": 7}}]))
    assert shared_hash not in list_hashes(Group(extra="other words"))


def test_a_single_node_has_no_peers() -> None:
    assert "unicast" not in Group(1).render("n1")


def test_unit_and_support_files() -> None:
    group = Group(1)
    config = group.make_run().render().nodes["n1"].config
    unit = config["drop_in"]["content"].splitlines()
    assert {"NoNewPrivileges=true", "ProtectKernelModules=true", "ReadWritePaths=-/etc/keepalived"} <= set(unit)
    assert "ExecStart=/usr/sbin/keepalived --dont-fork $DAEMON_ARGS --use-file=/etc/keepalived/keepalived.conf" in unit
    files = {entry["path"][0].rpartition("/")[2]: entry.get("content", "") for entry in config["support_files"]}
    assert "\nnet.ipv4.ip_nonlocal_bind = 1\n" in files["60-steadfast-keepalived.conf"]
    assert (
        "d /run/steadfast-keepalived 0755 keepalived_script keepalived_script -" in files["steadfast-keepalived.conf"]
    )
    assert files["steadfast-check"].startswith("#!/bin/sh\n")


def load_example(name: str, network: str, interface: str) -> Group:
    variables = yaml.safe_load((ROOT / "inventories" / name / "group_vars/keepalived.yml").read_text(encoding="utf-8"))
    group = Group(2, **{key.removeprefix("keepalived_"): value for key, value in variables.items()})
    group.variables["instances"] = [{**instance, "preferred": "n1"} for instance in group.variables["instances"]]
    group.states = {member: make_idle(member, network, interface) for member in group.members}
    return group


def test_the_example_does_what_the_tutorial_does() -> None:
    group = load_example("keepalived_tutorial", "192.168.188", "ens33")
    for host, role, priority in (("n1", "MASTER", 100), ("n2", "BACKUP", 90)):
        text = group.render(host)
        assert find_block(text, "vrrp_instance VI_1")[:-1] == [
            f"state {role}", "interface ens33", "virtual_router_id 51", "version 2", f"priority {priority}",
            "advert_int 1", ("authentication", ["auth_type PASS", "auth_pass aminglin"]),
            ("virtual_ipaddress", ["192.168.188.100"]), "promote_secondaries",
            ("track_script", ["chk_nginx", "arp_check_VI_1"]),
        ]  # fmt: skip
        assert find_block(text, "vrrp_script chk_nginx") == [
            "script /usr/libexec/keepalived/steadfast-check nginx.service",
            "interval 3",
        ]
        assert find_block(text, "global_defs") == [
            "script_user keepalived_script", ("notification_email", ["admin@example.com"]),
            "notification_email_from keepalived@example.com", "smtp_server 127.0.0.1", "smtp_connect_timeout 30",
            "router_id LVS_DEVEL", "enable_script_security", "vrrp_higher_prio_send_advert",
        ]  # fmt: skip


@pytest.mark.parametrize("name", ["keepalived_pair", "keepalived_haproxy"])
def test_the_other_examples_are_accepted_without_a_warning(name: str) -> None:
    group = load_example(name, "192.0.2", "eth0")
    assert (group.list_steps(), group.variable_warnings) == ([("n1", "start"), ("n2", "start")], [])
    assert set(group.rules) <= {"arp-not-repeated"}


def test_no_support_file_has_a_variable_that_was_not_rendered() -> None:
    files = Group(1).make_run().render().nodes["n1"].config["support_files"]
    assert [entry["path"] for entry in files if "{{" in entry.get("content", "")] == []


def test_the_arp_check_is_tracked_and_runs_as_root() -> None:
    text = Group(instances=[{**WEB, "arp_check": True}]).render()
    assert ("track_script", ["arp_check_web"]) in find_block(text, "vrrp_instance web")
    script, *settings = find_block(text, "vrrp_script arp_check_web")
    assert f"steadfast-arp-check eth0 {WEB['virtual_router_id']} 1 {VIP} eth0" in script
    assert settings == ["interval 1", "timeout 10", "user root"]
