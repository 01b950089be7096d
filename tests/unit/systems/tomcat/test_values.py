# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults in the variables that could go unnoticed: a value in two places, duplicate names, special addresses."""

from __future__ import annotations

import itertools
import re
import zipfile
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import first_examples
import pytest
import role_docs
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.tomcat.change.catalina import files
from module_utils.systems.tomcat.change.catalina.sandbox import summarize_log
from module_utils.systems.tomcat.config.catalina import schema
from module_utils.systems.tomcat.config.file_set import write_path
from tomcat_cluster import (
    SAME_KEY,
    SECRET_FILE,
    TWO,
    get_instance,
    get_workers,
    judge_files,
    list_warnings,
    make_application,
    parse_balancer,
    render_cluster,
)

OLD = "worker.old.host=192.0.2.1\n"


def list_sources(key: str, value: Any) -> list[dict[str, Any]]:
    """Every way to say this directive of app1's worker, on either side."""
    common = {
        "secret": [
            {"ajp_secret": value},
            {"mod_jk_secret": value},
            {"mod_jk_worker_options": {key: value}},
            {"mod_jk_balancer_options": {key: value}},
        ],
        "max_packet_size": [{"ajp_options": {"packetSize": value}}, {"mod_jk_worker_options": {key: value}}],
        "route": [{"hosts": {**TWO, "app1": {**TWO["app1"], "instances": [{"name": "main", "route": value}]}}}],
    }
    return [
        *common[key],
        {"mod_jk_worker_overrides": {"app1": {key: value}}},
        {"mod_jk_workers": [{"name": "more", "host": "app1", key: value}]},
        {"mod_jk_properties": f"{OLD}worker.old.reference=worker.t\nworker.t.{key}={value}"},
    ]


def read_both_sides(key: str, variables: dict[str, Any]) -> set[str]:
    cluster = render_cluster(**variables)
    root = ElementTree.fromstring(get_instance(cluster)["server_xml"]["text"])
    name = {"secret": "secret", "route": "jvmRoute", "max_packet_size": "packetSize"}[key]
    instances = cluster.nodes["lb"].config["balancer"]["instances"]
    theirs = {
        directives[key] for worker, directives in get_workers(cluster).items() if instances.get(worker) == "app1/main"
    }
    return {root.find(f".//*[@{name}]").get(name), *theirs}


@pytest.mark.parametrize("key", ["secret", "route", "max_packet_size"])
def test_one_side_follows_the_other_or_a_difference_is_refused(key: str) -> None:
    first, second = ("16384", "32768") if key == "secret" else (16384, 32768)
    for source in list_sources(key, first):
        assert read_both_sides(key, source) == {"16384"}, source
    refusals = []
    for source, other in itertools.product(list_sources(key, first), list_sources(key, second)):
        try:
            assert len(read_both_sides(key, {**source, **other})) == 1
        except ValidationError as error:
            refusals.append(str(error))
    assert refusals
    assert [
        text for text in refusals if not re.search("differs|no worker", text) or (key == "secret" and "16384" in text)
    ] == []


@pytest.mark.parametrize(("kind", "name"), [("ajp13", "app1"), ("lb", "loadbalancer")])
def test_every_default_of_the_role_gives_way_to_a_reference(kind: str, name: str) -> None:
    computed = {"type", "host", "port", "route", "secret", "max_packet_size", "activation", "balance_workers"}
    keys = get_workers(render_cluster())[name].keys() - computed
    assert len(keys) == {"ajp13": 7, "lb": 3}[kind]
    values = {key: {"ping_mode": "C", "socket_keepalive": "false"}.get(key, "7") for key in keys}
    chain = [{"name": "t", "type": kind, **values}, {"name": "u", "reference": "worker.t"}]
    members = {"balance_workers": "app1"} if kind == "lb" else {}
    workers = get_workers(render_cluster(mod_jk_workers=[*chain, {"name": "w", "reference": "worker.u", **members}]))
    assert workers["w"].items() >= values.items()


def test_no_list_of_either_role_lets_the_second_of_a_name_win() -> None:
    twins = {
        "instances": [{"name": "a"}] * 2,
        "applications": [make_application("shop")] * 2,
        "interceptors": [{"class": "MessageDispatchInterceptor"}, {"class": "MessageDispatch15Interceptor"}],
        "mod_jk_workers": [{"name": "a"}] * 2,
        "mod_jk_sites": [{"name": "shop", "server_name": name} for name in "ab"],
        "mod_jk_uri_map": ["/a app1", "/a|/* app2"],
    }
    all_count = {"valves", "engine_valves", "firewall_openings", "mod_jk_verify_pages"}
    options = [
        role_docs.read_entry_points(role_docs.ROOT / "roles" / role)["main"]["options"] for role in ("tomcat", "mod_jk")
    ]
    lists = {
        name.removeprefix("tomcat_")
        for some in options
        for name, option in some.items()
        if option.get("elements") in ("dict", "raw")
    }
    assert lists == {*twins, *all_count}
    for name, value in twins.items():
        with pytest.raises(ValidationError, match="twice"):
            render_cluster(**{name: value})


@pytest.mark.parametrize("name", ["loadbalancer", "jk-status", "extra", "x" * 70, "192.0.2.1"])
def test_any_host_name_gives_a_member_of_the_balancer(name: str) -> None:
    extra = [{"name": "extra", "type": "lb", "balance_workers": "app2"}]
    workers = get_workers(render_cluster({name: TWO["app1"], "app2": TWO["app2"]}, mod_jk_workers=extra))
    assert [workers[member]["host"] for member in workers["loadbalancer"]["balance_workers"].split(",")] == [
        "192.0.2.1",
        "192.0.2.2",
    ]
    assert max(map(len, workers)) < 64


@pytest.mark.parametrize("special", ["0.0.0.0", "::", "[::]", "::0", "0", "*"])
def test_no_host_is_told_to_connect_to_all_addresses(special: str) -> None:
    for variables in (
        {"hosts": {"app1": {"address": special}}},
        {"cluster_address": special},
        {"mod_jk_worker_options": {"host": special}},
    ):
        with pytest.raises(ValidationError, match="address"):
            render_cluster(**variables)
    assert (
        parse_balancer(render_cluster(mod_jk_status={"address": special})).status_url
        == "http://127.0.0.1:8019/jk-status"
    )


def test_an_attribute_that_the_role_writes_is_never_called_unknown() -> None:
    text = get_instance(render_cluster(executor={"maxThreads": 9}))["server_xml"]["text"]
    tags = {
        "http_options": "Connector",
        "ajp_options": "Connector[@secret]",
        "executor": "Executor",
        "sender_options": "Transport",
    }
    tags.update({f"{tag.lower()}_options": tag for tag in ("Manager", "Membership", "Receiver")})
    refusals = []
    for variable, tag in tags.items():
        for key, value in ElementTree.fromstring(text).find(f".//{tag}").items():
            try:
                render_cluster({"app1": TWO["app1"]}, **{variable: {key: value}})
            except ValidationError as error:
                refusals.append(str(error))
    assert len(refusals) >= len(schema.MANAGED)
    assert [text for text in refusals if "is set by the role" not in text] == []


def test_ajp_as_before_ghostcat_is_given_only_if_it_is_accepted() -> None:
    options = {"secretRequired": False, "address": "0.0.0.0"}
    root = ElementTree.fromstring(
        get_instance(render_cluster(accept=["ajp-without-secret"], ajp_options=options))["server_xml"]["text"]
    )
    connector = root.find(".//Connector[@port='8009']")
    assert [connector.get(name) for name in ("address", "secretRequired", "secret")] == ["0.0.0.0", "false", None]
    with pytest.raises(ValidationError, match="ajp-without-secret:tcp/8009"):
        render_cluster(ajp_options=options)


def test_a_new_cluster_gets_a_secret_of_48_digits() -> None:
    cluster = render_cluster(node_files={host: {SECRET_FILE: b""} for host in ("app1", "app2", "lb")})
    assert re.fullmatch("[0-9a-f]{48}", cluster.nodes["app1"].values["secret"])


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({"environment": {"JAVA_OPTS": "-Xmx2g"}}, "the heap is set twice"),
        ({"java_options": "-DjvmRoute=a"}, "set route in tomcat_instances"),
        ({"applications": [make_application("a", environment={"b": None})]}, "b: invalid 'value'"),
        ({"applications": [make_application("a", resources=[{"name": "b", "type": "DataSource"}])]}, "a full type"),
        ({"applications": [make_application("a", environment={"b": 1, "java:comp/env/b": 2})]}, "b is listed twice"),
        ({"mod_jk_sites": [{"name": "a", "port": 80, "tls": {"certificate_file": "/a", "key_file": "/a"}}]}, "HTTP"),
        ({"ajp_secret": "a#b"}, "tomcat_ajp_secret: contains '#'"),
        ({"ajp_secret": "a${b}"}, "tomcat_ajp_secret: contains '\\${'"),
        (
            {"node_files": {"app2": {SECRET_FILE: b"other"}}},
            "tomcat_ajp_secret is not set",
        ),
        ({"mod_jk_tomcats": ["app1"]}, "disagree on the tomcats"),
        ({"mod_jk_worker_options": {"port": 8010}}, "the AJP port differs"),
        ({"mod_jk_worker_options": {"route": "a"}}, "both have the route a"),
        ({"mod_jk_worker_options": {"lbfactor": 0}}, "lbfactor: the value must be from 1"),
        ({"mod_jk_properties": OLD, "mod_jk_workers": [{"name": "old"}]}, "old is listed twice"),
        ({"mod_jk_properties": OLD, "mod_jk_balancer_options": {"balance_workers": "old,app1"}}, "the same route"),
        ({"mod_jk_balancer_options": {"balance_workers": "loadbalancer"}}, "Members must be ajp13"),
        ({"mod_jk_workers": [{"name": name, "reference": "worker.a"} for name in "ab"]}, "circle"),
        ({"mod_jk_sites": [{"name": "a", "mounts": ["/a/* app1"], "unmounts": ["/a/b app2"]}]}, "not mounted to app2"),
        ({"mod_jk_sites": [{"name": "a", "mounts": ["/a loadbalncer"]}]}, "did you mean 'loadbalancer'"),
        ({"mod_jk_sites": [{"name": "a", "mounts": ["jsp"]}]}, "begins with /"),
        ({"mod_jk_sites": [{"name": "a", "server_name": 'a"b'}]}, "server_name: contains '\"'"),
        ({"mod_jk_sites": [{"name": "../a"}]}, "name: contains '/'"),
        (
            {"mod_jk_sites": [{"name": name, "server_name": name, "server_aliases": ["c"]} for name in "ab"]},
            "both answer for c",
        ),
        ({"mod_jk_sites": [{"name": name, "document_root": name} for name in "ab"]}, "differ in document_root"),
        (
            {"mod_jk_sites": [{"name": "a"}, {"name": "b", "server_name": "b", "port": 80, "extra": "SSLEngine on"}]},
            "only one has TLS",
        ),
    ],
)
def test_what_contradicts_itself_is_refused(variables: dict[str, Any], message: str) -> None:
    with pytest.raises(ValidationError, match=message):
        render_cluster(**variables)


@pytest.mark.parametrize(
    ("variables", "code", "name"),
    [
        ({"quiet_seconds": 90, "drain_seconds": 10}, "conflict", "tomcat_quiet_seconds"),
        ({"former_units": ["tomcat"]}, "wrong-format", "tomcat_former_units"),
        ({"environment": {"CATALINA_HOME": "/a"}}, "conflict", "tomcat_environment"),
        ({"environment": {"a-b": "c"}}, "bad-character", "tomcat_environment"),
        ({"http_options": {"maxThread": 1}}, "unknown-key", "tomcat_http_options"),
        ({"send_options": 200}, "out-of-range", "tomcat_send_options"),
        ({"writable_dirs": ["/home/a"]}, "unsupported", "tomcat_writable_dirs"),
        ({"mod_jk_status_worker": "loadbalancer"}, "conflict", "mod_jk_status_worker"),
        ({"mod_jk_worker_overrides": {"app1": "stopped"}}, "wrong-type", "mod_jk_worker_overrides"),
        ({"mod_jk_uri_map": ["jsp"]}, "wrong-format", "mod_jk_uri_map"),
    ],
)
def test_an_error_has_a_code_and_names_its_variable(variables: dict[str, Any], code: str, name: str) -> None:
    with pytest.raises(ValidationError) as error:
        render_cluster(**variables)
    assert error.value.causes == [(code, name)]


def test_likely_mistakes_give_warnings() -> None:
    assert list_warnings() == []
    sites = [{"name": "a", "port": 443, "mounts": ["/shop/"]}]
    message = str(list_warnings(mod_jk_sites=sites, mod_jk_worker_options={"ping_timeout": 60}))
    assert all(advice in message for advice in ("write 60000", "Add tls", "write /shop/*"))


def test_el_gets_its_own_layout() -> None:
    source = {"url": "http://192.0.2.9/a.tar.gz", "checksum": "sha256:abc"}
    variables = {"tomcat_archive": source, "mod_jk_source": source, "mod_jk_modules": ["ssl"]}
    cluster = judge_files(first_examples.make_run("tomcat", first_examples.make_facts("Rocky 9"), **variables))[0]
    balancer = cluster.nodes["lb1"].config["balancer"]
    assert {"httpd-devel", "mod_ssl"} <= set(balancer["packages"])
    assert balancer["steps"][0]["load"]["path"] == "/etc/httpd/conf.modules.d/90-steadfast-jk.conf"
    assert "/usr/lib64/httpd/modules/mod_jk-abc.so" in balancer["steps"][0]["load"]["text"]
    assert cluster.nodes["app1"].config["tomcat"]["installation"]["home"] == "/opt/steadfast-tomcat/a-abc"


def test_the_prefix_of_the_sites_is_no_pattern() -> None:
    run = first_examples.make_run("tomcat", first_examples.make_facts("Debian 13"), mod_jk_layout={"site_prefix": "*"})
    with pytest.raises(ValidationError, match=r"site_prefix: contains '\*'"):
        judge_files(run)


def test_two_versions_share_one_path() -> None:
    instance = get_instance(render_cluster(applications=[make_application("shop##2"), make_application("shop##1")]))
    assert (list(instance["contexts"]), instance["pages"]) == (["shop##1", "shop##2"], {"/shop": ["/shop/"]})


def archive(path: Path, contents: dict[str, str]) -> str:
    with zipfile.ZipFile(path / "a.war", "w") as made:
        for name, text in contents.items():
            made.writestr(name, text)
    return str(path / "a.war")


def test_all_of_the_archives_context_is_kept_but_what_the_inventory_says(tmp_path: Path) -> None:
    tags = ["Environment", "Resource", "ResourceLink", "Parameter", "Valve", "Realm", "Manager", "CookieProcessor"]
    children = "".join(f"<{tag} name='{tag}'/>" for tag in tags)
    path = archive(
        tmp_path, {"META-INF/context.xml": f"<Context path='/a' docBase='b' useHttpOnly='c'>{children}</Context>"}
    )
    ours = {
        "environment": {"Environment": 2**31},
        "resources": [{"name": "ResourceLink", "type": "a.B", "url": "sesame"}],
    }
    cluster = render_cluster(
        accept=["not-distributable"],
        applications=[{"name": "shop", "file": path, **ours}],
        ajp_secret="sesame",
        environment={"A": "sesame"},
    )
    config = cluster.nodes["app1"].config["tomcat"]
    config["installation"]["archives"]["shop"]["deployed"] = path
    file_set = files.collect_files(config, "main")
    root = ElementTree.fromstring(file_set.files[get_instance(cluster)["contexts"]["shop"]["path"]].content)
    assert sorted(child.get("name") for child in root) == sorted(tags)
    assert (root.get("path"), root.get("useHttpOnly"), root.get("docBase")[-4:]) == (None, "c", ".war")
    assert (root.find("Environment").get("type"), root.find("ResourceLink")) == ("java.lang.Long", None)
    assert "secret=***" in str(file_set.build_diffs())
    assert "sesame" not in str(file_set.build_diffs())


JAVAEE = """<web-app xmlns='http://xmlns.jcp.org/xml/ns/javaee'>
<listener><listener-class>a.B</listener-class></listener></web-app>"""


@pytest.mark.parametrize(
    "contents", [{"WEB-INF/web.xml": JAVAEE}, {"WEB-INF/classes/A.class": "javax/servlet/Servlet"}]
)
def test_an_archive_for_tomcat_9_needs_it_or_a_conversion(tmp_path: Path, contents: dict[str, str]) -> None:
    shop = {"name": "shop", "file": archive(tmp_path, contents)}
    with pytest.raises(ValidationError, match="Set 'convert: true'"):
        render_cluster(accept=["not-distributable"], applications=[shop])
    render_cluster(accept=["not-distributable"], applications=[shop], version=9)
    assert (
        "tomcat-jakartaee-migration"
        in render_cluster(accept=["not-distributable"], applications=[{**shop, "convert": True}])
        .nodes["app1"]
        .config["tomcat"]["installation"]["packages"]
    )
    archive(tmp_path, {**contents, "WEB-INF/classes/a/B.class": "jakarta/servlet/Servlet"})
    render_cluster(accept=["not-distributable"], applications=[shop])


def test_a_value_that_tomcat_could_not_set_is_not_repeated() -> None:
    log = "INFO [a] starting\nWARNING [b] Match [Valve] failed to set property [pasword] to [sesame]\n"
    assert summarize_log(log, has_ended=False) == "WARNING [b] Match [Valve] failed to set property [pasword]"


@pytest.mark.parametrize("more", [{}, {"java_options": "-Xmx1g"}, {"send_options": 8}], ids=str)
@pytest.mark.needs_root
def test_the_last_tomcat_is_not_restarted_only_to_forget_its_peers(tmp_path: Path, more: dict[str, Any]) -> None:
    before = get_instance(render_cluster(base_dir=str(tmp_path), node_files=SAME_KEY))
    for file in (before["server_xml"], before["environment"]):
        write_path(file["path"], file["content"])
    instance = get_instance(render_cluster({"app1": TWO["app1"]}, base_dir=str(tmp_path), node_files=SAME_KEY, **more))
    assert files.has_only_lost_peers(instance) == (not more)
