# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the files of two Tomcats and a balancer. Each rule fires for its fault, and the adopted variables fit."""

from __future__ import annotations

import json
import os
import zipfile
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest import mock

import jinja2
import pytest
from checkup_world import build_facts, build_machine, list_findings, list_firing
from module_utils.catalogue.rules import machines
from module_utils.host.inspection import Inspector
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.tomcat.adopt.variables import adopt_cluster
from module_utils.systems.tomcat.change.catalina.sandbox import isolate_server
from module_utils.systems.tomcat.config.catalina.parser import parse_server, parse_xml
from module_utils.systems.tomcat.config.rollout import Rollout
from module_utils.systems.tomcat.read import ajp, daemons, export, found_pages, state
from module_utils.systems.tomcat.read.apache import read_apache
from module_utils.systems.tomcat.read.cluster import describe_cluster
from module_utils.systems.tomcat.read.reader import READER
from module_utils.systems.tomcat.read.tomcats import FoundTomcat
from module_utils.systems.tomcat.system import TOMCAT
from pipeline_run import PipelineRun
from role_tasks import list_turn_tasks
from tomcat_cluster import NEW_NODE, get_instance, get_workers, judge_files
from tomcat_model import ClusterModel, make_inventory

from plugins.filter.tomcat import tomcat_discovery

CLUSTER = """<Cluster channelSendOptions="6"><Membership port="45000"/><Receiver address="192.0.2.1@"/>
<Valve className="a.ReplicationValve"/><Valve className="a.JvmRouteBinderValve"/></Cluster>"""
SERVER = f"""<Server port="-1"><Service><!-- <Connector keystorePass="Zq7xold"/> -->
<Connector protocol="AJP/1.3" port="${{ajp}}" address="192.0.2.1@" secret="Zq7x" connectionTimeout="60000"/>
<Engine name="Catalina" jvmRoute="w@">{CLUSTER}<Host name="localhost"/></Engine></Service></Server>"""
APACHE = {
    "apache2.conf": "LoadModule jk_module x\nListen 80\nInclude jk.conf\nIncludeOptional sites-available/*.conf\n",
    "jk.conf": "JkWorkersFile workers\n<Location /jk-manager>\nJkMount jk-manager\n</Location>\n",
    "sites-available/shop.conf": "<VirtualHost *:80>\nJkMountCopy On\nJkMount /shop/* lb\n</VirtualHost>\n",
    "workers": """worker.list=lb
t.ping_mode=A
t.socket_connect_timeout=1000
t.connection_pool_timeout=60
t.secret=Zq7x
worker.w1.reference=t
worker.w1.host=192.0.2.11
worker.w2.reference=t
worker.w2.host=192.0.2.12
worker.lb.type=lb
worker.lb.balance_workers=w1,w2
""",
}


#: These machines have no firewall and no units, and there is one balancer.
RULES = [
    rule
    for rule in TOMCAT.rules
    if rule not in machines.RULES and rule.name not in ("one-balancer", "replication-open", "versions-differ")
]


def add_property(line: str) -> dict[str, str]:
    return {"worker.list": f"{line}\nworker.list"}


#: rule -> the replacements in all files and their names
FAULTS = {
    "route-mismatch": {'"w2"': '"w1"'},
    "tomcat-without-worker": {"w1,w2": "w1"},
    "worker-without-tomcat": add_property("worker.w2.port=9"),
    "ajp-mismatch": add_property("worker.w2.secret=other"),
    "mount-without-worker": {"* lb": "* gone"},
    "mount-without-failover": {"* lb": "* w1"},
    "not-distributable": {"<distributable/>": "<!-- <distributable/> -->"},
    "application-missing": {"2/webapps/shop": "2/webapps/blog"},
    "no-replication": {"<Cluster": "<!--", "</Cluster>": "-->"},
    "replication-differs": {'45000"/><Receiver address="192.0.2.12': '45001"/><Receiver address="192.0.2.12'},
    "receiver-on-loopback": {'Receiver address="192.0.2.12': 'Receiver address="127.0.1.1'},
    "replication-loses-sessions": {"a.ReplicationValve": "a.Other"},
    "asynchronous-replication": {'"6"': '"8"'},
    "shared-multicast-group": {"46000": "45000"},
    "default-multicast-group": {"45000": "45564"},
    "no-route-binder": {"a.JvmRouteBinderValve": "a.Other"},
    "no-probing": {"t.ping_mode=A": ""},
    "slow-page-fails-over": add_property("t.reply_timeout=60000"),
    "forced-stickiness": add_property("worker.lb.sticky_session_force=1"),
    "not-sticky": {'"6"': '"8"', **add_property("worker.lb.sticky_session=0")},
    "ajp-without-secret": {'secret="Zq7x"': 'secretRequired="false"'},
    "worker-not-active": add_property("worker.w2.activation=d"),
    "idle-timeouts-differ": {"60000": "20000"},
}


@pytest.fixture(autouse=True)
def _no_network(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(
        ajp, "find_unreachable_ports", lambda ports, _s: {name: "refused" for name in ports if ports[name][1] == 9}
    )
    monkeypatch.setattr(ajp, "get_status", lambda _host, _port, _path, secret, **_options: 200 if secret else 403)
    monkeypatch.setattr(ajp, "cping", lambda *_arguments, **_options: None)
    monkeypatch.setattr(found_pages, "_is_public", lambda *_arguments: False)
    monkeypatch.setattr(daemons, "_test_apache", lambda *_arguments: None)
    monkeypatch.setattr(export, "read_environment", lambda _pid: {"DATABASE": "Zq7xdb", "HOME": "/"})


def read_member(node: Inspector, tomcats: list[FoundTomcat], apache: Any) -> Any:
    with (
        mock.patch.multiple(state, find_tomcats=lambda _node: tomcats, find_apache=lambda _node: apache),
        mock.patch("module_utils.systems.tomcat.read.reader.read_record", return_value=None),
    ):
        [node_state] = READER.find_states(node)
    [member] = READER.list_members(json.loads(json.dumps(node_state)))
    return member


def build(root: Path, edits: dict[str, str]) -> tuple[Any, Any]:
    """Return the cluster of app1, app2 and lb, and its exports. app3 belongs to another cluster."""

    def edit(text: str) -> str:
        for old, new in edits.items():
            text = text.replace(old, new)
        return text

    def write(name: str, text: str) -> Path:
        path = root / edit(name)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(edit(text))
        return path

    members = {}
    exports = {}
    node = Inspector(lambda _command: (0, "", ""), "salt")
    node.listeners = []
    for number, port in enumerate(("45000", "45000", "46000"), 1):
        host = f"app{number}"
        write(f"{host}/conf/server.xml", SERVER.replace("@", str(number)).replace("45000", port))
        write(f"{host}/webapps/ROOT/index.html", "")
        write(f"{host}/lib/driver.jar", "")
        with zipfile.ZipFile(write(f"{host}/webapps/shop.war", ""), "w") as archive:
            archive.writestr("WEB-INF/web.xml", edit("<web-app><distributable/></web-app>"))
        node.interfaces = build_machine(host, number)["interfaces"]
        tomcat = FoundTomcat(str(root / host), "/opt/tomcat", "tomcat.service", os.getpid(), ["-Dajp=8009"])
        members[host] = read_member(node, [tomcat], None)
        exports[f"{host}:tomcat"] = {"tomcat": export.export_tomcat(node, tomcat)}
    for name, text in APACHE.items():
        write(name, text)
    apache = read_apache("apache2.service", 0, str(root / "apache2.conf"), str(root))
    members["lb"] = read_member(node, [], replace(apache, pid=os.getpid()))
    exports["lb"] = {"apache": export.export_apache(apache)}
    for host, member in members.items():
        member.host = host
    other = members.pop("app3")
    return build_facts("tomcat", list(members.values()), [other]), exports


def test_a_sound_cluster_has_no_finding_and_shows_no_secret(tmp_path: Path) -> None:
    cluster = build(tmp_path, {})[0]
    assert list_findings(RULES, cluster) == []
    assert all(set(member.keys) & set(cluster.members[-1].keys) for member in cluster.members)
    assert "Zq7x" not in repr(cluster)


@pytest.mark.parametrize("name", FAULTS)
def test_each_rule_finds_its_fault(tmp_path: Path, name: str) -> None:
    assert name in list_firing(RULES, build(tmp_path, FAULTS[name])[0])


def test_a_hot_standby_is_disabled_on_purpose(tmp_path: Path) -> None:
    assert list_firing(RULES, build(tmp_path, add_property("worker.w2.activation=d\nworker.w1.redirect=w2"))[0]) == []


def render_adopted(tmp_path: Path, cluster: Any, exports: Any) -> Any:
    adoption = adopt_cluster(cluster, exports)
    assert "Zq7x" not in repr([adoption.variables, adoption.host_variables, adoption.files, adoption.notes])
    for name, text in adoption.files.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text)
    shared = {**adoption.variables, **adoption.secrets, "adopted_tomcat_dir": str(tmp_path)}
    hosts = {host: {**shared, **adoption.host_variables.get(host, {})} for host in cluster.hosts}
    run = PipelineRun(
        TOMCAT, json.loads(jinja2.Template(json.dumps(hosts)).render(shared)), dict.fromkeys(hosts, NEW_NODE)
    )
    # A plan refuses only what the cluster does not have already.
    return judge_files(run, [finding.name for finding in list_findings(RULES, cluster)])[0]


def test_the_adopted_variables_render_the_same_cluster(tmp_path: Path) -> None:
    cluster, exports = build(tmp_path, {})
    rendered = render_adopted(tmp_path, cluster, exports)
    for name, directives in exports["lb"]["apache"]["workers"].items():
        assert directives.items() <= get_workers(rendered)[name].items()
    instance = get_instance(rendered, "app2")
    server = parse_server(instance["server_xml"]["text"], instance["environment"]["text"])
    assert (server.address, server.port, server.route, server.secret) == ("192.0.2.12", 8009, "w2", "Zq7x")
    assert server.document.root.find(".//Context[@path='']").get("docBase") == f"{tmp_path}/app2/webapps/ROOT"
    assert instance["links"]["lib/driver.jar"] == f"{tmp_path}/app2/lib/driver.jar"
    [site] = rendered.nodes["lb"].config["balancer"]["steps"][0]["sites"]
    assert APACHE[site["path"].removeprefix("/etc/apache2/")] == site["text"]


@pytest.mark.parametrize(
    "edits",
    [
        FAULTS["not-sticky"],
        add_property("t.reply_timeout=5000"),
        {'<Server port="-1"': '<Server port="-1" portOffset="9"', "${ajp}": "8000"},
        {"list=lb": "list=lb,w1", "sites-available": "other"},
        {'secret="Zq7x"': 'secretRequired="false"', "t.secret=Zq7x": "ps=/\nworkers.java_home=/x\nt.cachesize=10"},
        {"JkMount /shop/* lb": "JkMount /*.do lb"},
        # The members differ in harmless ways.
        add_property("worker.w2.lbfactor=3\nworker.w1.cachesize=9\nworker.w2.connection_pool_size=9"),
        {'jvmRoute="w2">': 'jvmRoute="w2"><Valve className="a.AccessLogValve"/>'},
        {'45000"/><Receiver address="192.0.2.12': '45000" address="228.0.0.4"/><Receiver address="192.0.2.12'},
    ],
)
def test_what_a_cluster_runs_with_is_not_refused(tmp_path: Path, edits: dict[str, str]) -> None:
    assert set(get_workers(render_adopted(tmp_path, *build(tmp_path, edits)))) >= {"lb", "w1", "w2"}


def test_the_applications_of_several_hosts_stay_where_they_are(tmp_path: Path) -> None:
    edits = {"</Engine>": '<!-- <Host name="old"/> --><Host name="b" appBase="more"></Host></Engine>'}
    instance = get_instance(render_adopted(tmp_path, *build(tmp_path, edits)), "app2")
    root = parse_xml(instance["server_xml"]["text"]).root
    assert [(host.get("appBase"), host.get("xmlBase"), len(host)) for host in root.iter("Host")] == [
        (f"{tmp_path}/app2/webapps", f"{tmp_path}/app2/conf/Catalina/localhost", 1),
        (f"{tmp_path}/app2/more", f"{tmp_path}/app2/conf/Catalina/b", 0),
    ]
    assert instance["contexts"] == {}
    assert str(tmp_path) not in isolate_server(instance["server_xml"]["text"], 1)


@pytest.mark.parametrize(
    "cluster", [CLUSTER, "<Cluster/>", '<Cluster><Channel><Receiver port="4000"/></Channel></Cluster>']
)
def test_a_receiver_has_the_port_that_it_has_taken(tmp_path: Path, cluster: str) -> None:
    (tmp_path / "conf").mkdir()
    (tmp_path / "conf/server.xml").write_text(SERVER.replace(CLUSTER, cluster))
    assert FoundTomcat(str(tmp_path), "", "", 1, ["-Dajp=4001"], [4001, 4002, 9999]).server.receiver.port == 4002


def test_the_tomcats_of_one_machine_are_replaced_one_at_a_time() -> None:
    former: Any = {"a": {"balancer": None, "instances": {"x.service": {"ports": [2]}, "y.service": {"ports": [1]}}}}
    targets: Any = {"a/one": {"ports": [1]}, "a/two": {"ports": [2]}}
    batches = Rollout(former, targets, {}, targets).batches
    assert [batch.ids for batch in batches] == [["a/one", "a/y.service"], ["a/two", "a/x.service"]]


def test_a_wrong_route_is_not_corrected_in_silence(tmp_path: Path) -> None:
    with pytest.raises(ValidationError, match="app2:tomcat: its jvmRoute"):
        adopt_cluster(*build(tmp_path, FAULTS["route-mismatch"]))


class FormerCluster(ClusterModel):
    """Its Tomcats run as tomcat.service, and do not report their members."""

    def __init__(self, *, shares_sessions: bool) -> None:
        super().__init__(make_inventory("12"))
        self.running = {name.replace("main", "tomcat.service"): config for name, config in self.running.items()}
        self.recorded = {}
        for page in self.expected["lb"]["balancer"]["pages"]:
            page.update(session=True, replicated=shares_sessions)

    def read_instance(self, name: str) -> dict[str, Any]:
        return {**super().read_instance(name), "membership": None}

    def read_states(self, hosts: list[str]) -> dict[str, Any]:
        return {host: {**state, "is_discovered": True} for host, state in super().read_states(hosts).items()}


def test_the_second_tomcat_is_replaced_only_when_the_first_lists_it() -> None:
    model = FormerCluster(shares_sessions=True)
    plan = model.plan(make_inventory("12", former_units=["tomcat.service"]))
    assert [tasks[0] for tasks in list_turn_tasks("tomcat", plan)] == [
        "load_apache",
        "drain",
        "restart",
        "wait_members",
        "drain",
        "restart",
    ]
    for action in model.list_actions(plan):
        model.apply_action(*action)
        model.check()
    assert list(model.running) == ["app1/main", "app2/main"]


def test_tomcats_that_do_not_share_a_session_are_replaced_only_with_consent() -> None:
    with pytest.raises(ValidationError, match="members-unknown"):
        FormerCluster(shares_sessions=False).plan(make_inventory("12", former_units=["tomcat.service"]))


def test_verify_goes_by_the_variables_unless_all_nodes_are_foreign() -> None:
    results: Any = [{"state": {"is_discovered": True, "instances": {"x": {"paths": ["/shop"]}}}}, {"state": {}}]
    named, unnamed = ({"tomcats": [], "balancers": hosts} for hosts in (["a"], []))
    discovery = {"discovers": True, "paths": ["/shop"]}
    assert tomcat_discovery(results[:1], named) == tomcat_discovery(results, unnamed) == discovery
    assert tomcat_discovery(results, named) == {}


def test_a_port_of_catalina_properties_is_written_out(tmp_path: Path) -> None:
    for host in ("app1", "app2", "app3"):
        (tmp_path / host / "conf").mkdir(parents=True)
        (tmp_path / host / "conf/catalina.properties").write_text("ajp.port=8009\n")
    rendered = render_adopted(tmp_path, *build(tmp_path, {"${ajp}": "${ajp.port}"}))
    assert 'port="8009"' in get_instance(rendered, "app2")["server_xml"]["text"]


def test_a_summary_does_not_deny_applications_that_are_left_alone() -> None:
    assert describe_cluster({}).startswith("Applications: none checked.")


def test_the_variables_read_as_a_person_writes_them(tmp_path: Path) -> None:
    adoption = adopt_cluster(*build(tmp_path, {}))
    assert set(adoption.secrets) == {"vault_tomcat_ajp_secret", "vault_tomcat_database", "vault_tomcat_keystore_pass"}
    assert adoption.variables["mod_jk_worker_options"]["socket_connect_timeout"] == 1000
    assert adoption.variables["mod_jk_workers"][-1]["balance_workers"] == ["w1", "w2"]
    assert all(adoption.host_variables["app1"]["tomcat_instances"][0].values())


def test_the_pattern_of_a_user_is_not_tried_on_the_controller(tmp_path: Path) -> None:
    edits = {"connectionTimeout=": 'allowedRequestAttributesPattern="(a+)+b" connectionTimeout='}
    cluster = build(tmp_path, {**edits, "JkMountCopy On": f"JkEnvVar {'a' * 60}"})[0]
    assert "request-attribute-refused" not in list_firing(RULES, cluster)
