# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What users get from a real Apache with the role's files."""

from __future__ import annotations

import dataclasses
import itertools
from typing import Any

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.tomcat.mod_jk import drains, mounts, schema, status
from module_utils.systems.tomcat.mod_jk.certificates import check_certificates
from module_utils.systems.tomcat.mod_jk.service import Apache
from tomcat_cluster import make_application, parse_balancer

BOTH = {"app1", "app2"}
OLD_FILE = """
worker.list=loadbalancer,jk-status
worker.jk-status.type=status
worker.jk-status.read_only=true
worker.template.reply_timeout=120000
worker.balancing.type=lb
worker.loadbalancer.reference=worker.balancing
worker.loadbalancer.balance_workers=tomcat1,tomcat2
worker.loadbalancer.mount=/shop/*
worker.tomcat1.reference=worker.template
worker.tomcat1.host=127.0.0.1
worker.tomcat1.port=PORT1
worker.tomcat2.host=app2
worker.tomcat2.port=PORT2
"""


def test_paths_go_where_the_mounts_say(stage: Any) -> None:
    stage.serve(
        {
            "mounts": ["/shop/* shoplb", "/shop/api/* app2"],
            "unmounts": ["/shop/static/*", "/shop/*.gif *"],
            "extra": "AllowEncodedSlashes NoDecode\nJkStripSession On",
        },
        mod_jk_workers=[{"name": "shoplb", "type": "lb", "balance_workers": "app1,app1,app2"}],
        mod_jk_options=["+ForwardURICompatUnparsed"],
    )
    assert stage.get("/shop/static/a.png") == stage.get("/shop/a.gif") == stage.get("/shopping") == "404"
    assert stage.routes("/shop") == BOTH
    assert (
        stage.routes("/shop/api/a") == stage.routes("/shop/", cookie="JSESSIONID=1.gone; JSESSIONID=2.app2") == {"app2"}
    )
    assert stage.get("/shop/a%2Fb").endswith(" /shop/a%2Fb")
    assert stage.get("/pid;jsessionid=1.app1").strip() == str(stage.pid())


def test_sites_with_one_server_name_both_serve_and_no_site_hides_another(stage: Any) -> None:
    stage.serve(
        {"name": "a", "server_name": "any.example", "server_aliases": ["*.example"], "mounts": ["/* app1"]},
        {"name": "b", "server_name": "x.example"},
        {"name": "c", "server_name": "X.example", "mounts": ["/cart/*"]},
        {"name": "rest", "mounts": ["/* app2"]},
        applications=[make_application("shop"), make_application("cart"), make_application("ROOT")],
    )
    assert stage.routes("/shop/", host="x.example") == stage.routes("/cart/", host="x.example") == BOTH
    assert stage.get("/", "y.example") == "app1 /"
    assert stage.get("/jk-status", "unknown") == "app2 /jk-status"


def test_a_host_may_be_called_as_the_balancer_or_have_dots(stage: Any) -> None:
    stage.serve(hosts={"loadbalancer": {}, "app2.example.net": {}})
    assert stage.routes("/shop/") == {"loadbalancer", "app2-example-net"}


def test_tomcat_follows_the_route_and_the_packet_size_of_its_worker(stage: Any) -> None:
    stage.serve(
        mod_jk_worker_overrides={"app1": {"route": "tomcatA"}}, mod_jk_worker_options={"max_packet_size": 65536}
    )
    assert stage.routes("/shop/", cookie="JSESSIONID=1.tomcatA; ticket=" + "x" * 20_000) == {"tomcatA"}


def test_an_old_file_serves_the_tomcats_of_the_inventory(stage: Any) -> None:
    stage.serve({"mounts": []}, mod_jk_properties=OLD_FILE)
    assert stage.routes("/shop/") == BOTH
    assert stage.routes("/shop/", cookie="JSESSIONID=1.app1") == {"app1"}
    assert "worker.tomcat1.reply_timeout=120000\n" in (stage.root / "steadfast/workers.properties").read_text()


def test_an_application_goes_only_to_the_tomcats_that_have_it(stage: Any) -> None:
    hosts = {
        "app1": {"applications": [make_application("shop"), make_application("ROOT")]},
        "app2": {"applications": [make_application("shop"), make_application("cart")]},
    }
    stage.serve({"mounts": ["/*"]}, hosts=hosts)
    assert [stage.routes(path) for path in ("/", "/shop/", "/cart/a", "/cart")] == [{"app1"}, BOTH, {"app2"}, {"app2"}]


def test_https_comes_by_a_reload(stage: Any, certificates: list[dict[str, str]]) -> None:
    stage.serve()
    pid, pem = stage.pid(), stage.root.parent / "own.pem"
    pem.write_text("".join(certificates[1].values()))
    sites = [
        {"server_name": "a.example", "port": 18443, "tls": {**certificates[0], "redirect_from_port": stage.port}},
        {"name": "extra", "port": 18444, "extra": f"SSLEngine on\nSSLCertificateFile {pem}\nHeader set A b"},
        {"name": "files", "port": 18445, "tls": {"certificate_file": str(pem), "key_file": str(pem)}},
    ]
    assert "PRIVATE KEY" not in str(stage.balancer(*sites).files.build_diffs())
    stage.serve(*sites, mod_jk_modules=["headers"])
    for port in (18443, 18444, 18445):
        assert stage.routes("/shop/", host="a.example", base=f"https://{stage.address}:{port}") == BOTH
    assert stage.pid() == pid
    stage.wait(lambda: stage.get("/shop/") == "301")
    assert (stage.root / "steadfast/shop.key.pem").stat().st_mode & 0o777 == 0o600
    assert stage.balancer(*sites, mod_jk_modules=["headers"]).decide_action(pid) == ("none", [])
    pem.write_text("".join(certificates[0].values()))
    assert stage.balancer(*sites, mod_jk_modules=["headers"]).decide_action(pid)[0] == "reload"
    # refusals and warnings: as it is; the certificate of another name; a name that it never had
    for site, counts in (({}, [0, 0]), ({"tls": certificates[1]}, [1, 0]), ({"server_aliases": ["c"]}, [0, 1])):
        parsed = stage.balancer({**sites[0], **site}).parsed
        findings = check_certificates(parsed.sites, stage.cluster.configs["lb"]["balancer"]["certificates"])
        assert [len(findings.errors), len(findings.warnings)] == counts


def test_the_role_and_mod_jk_agree_on_the_worker_of_every_path(stage: Any) -> None:
    patterns = ["/*", "/*.jsp", "/a/*", "/a/b|/*", "/a/b*", "/?/c.jsp"]
    sites = [
        {
            "name": f"s{number}",
            "server_name": f"s{number}",
            "mounts": [f"{one} app1", f"{two} app2"],
            "unmounts": [three],
            "verify": False,
        }
        for number, (one, two, three) in enumerate(itertools.permutations(patterns, 3))
    ]
    stage.serve(*sites, applications=[make_application("ROOT")])
    for site, path in itertools.product(
        parse_balancer(stage.cluster).sites, ["/a", "/a/b", "/a/bc", "/a/b/c.jsp", "/a/c.jsp"]
    ):
        assert stage.get(path, site.host.names[0]).split()[0] == (mounts.find_worker(site.rules, path) or "404"), (
            site.rules,
            path,
        )


def test_health_finds_a_fault_on_each_way_to_a_page(stage: Any) -> None:
    site = {"server_name": "a.example", "server_aliases": ["b.example"]}
    stage.serve(site)
    healthy = stage.servers[1].instance
    for wrong, words_said in (({"secret": "x"}, "403"), ({"pages": []}, "404"), ({"route": "x"}, "asked for app2")):
        stage.servers[1].instance = {**healthy, **wrong}
        assert words_said in stage.problems()[0]
    stage.servers[1].instance = healthy
    broken = """<If "%{HTTP_HOST} == 'b.example' && %{REQUEST_URI} == '/shop'">\nRedirect 410\n</If>"""
    stage.balancer({**site, "extra": broken}).apply()
    stage.wait(lambda: stage.problems() == [f"http://{stage.address}:{stage.port}/shop as b.example: answers with 410"])


def test_what_apache_refuses_after_its_syntax_test_is_refused_first(
    stage: Any, certificates: list[dict[str, str]]
) -> None:
    stage.serve()
    pid = stage.pid()
    for site, variables, said in [
        ({"extra": "JkMout /a b"}, {}, "Invalid command 'JkMout'"),
        ({"extra": "<IfDefine !A>\nJkMount /a missing\n</IfDefine>"}, {}, "Could not find worker with name 'missing'"),
        ({"extra": "CustomLog /proc/a.log common"}, {}, "/proc/a.log"),
        ({"tls": {**certificates[0], "key": certificates[1]["key"]}}, {}, "do not match"),
        ({"extra": "SSLEngine on"}, {}, "certificate"),
        ({"address": "127.0.0.1", "port": stage.servers[0].server_address[1]}, {}, "is used by another program"),
        ({}, {"mod_jk_log_file": "/nonexistent/jk.log"}, "a directory that exists"),
        ({}, {"mod_jk_modules": ["header"]}, "did you mean 'headers'?"),
    ]:
        changed, failure = stage.balancer(site, **variables).apply()
        assert not changed
        assert said in failure
    assert stage.pid() == pid
    assert stage.routes("/shop/") == BOTH


def test_an_apache_that_ends_all_the_same_gets_its_files_back_at_once(
    stage: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    stage.serve()
    monkeypatch.setattr(Apache, "validate", lambda *_: ([], []))
    # it would not end if it waited for the timeout
    failure = stage.balancer({"extra": "CustomLog /proc/a.log common"}, mod_jk_settle_timeout=600).apply()[1]
    assert "/proc/a.log" in failure
    assert failure.endswith("It has its former files back, and serves with them.")
    assert stage.routes("/shop/") == BOTH


@pytest.mark.parametrize("value", ["x" * 60, "x" * 63, 0, 1, 8192, "A"], ids=lambda value: f"{value}"[:5])
def test_mod_jk_takes_every_directive_that_the_role_takes(stage: Any, value: Any) -> None:
    """One worker for each directive. Host names are left out: the test asks no name server."""
    workers = []
    for kind, table in schema.DIRECTIVES.items():
        for key in sorted(table.keys() - {"host", "source", "balance_workers"}):
            try:
                schema.parse_value("", kind, key, str(value), is_strict=True)
            except ValidationError:
                continue
            name = f"w{len(workers)}"
            workers.append(
                {"name": name, "type": kind, key: value, **({"balance_workers": "app1"} if kind == "lb" else {})}
            )
            workers += [{"name": f"{name}b", "type": "lb", "balance_workers": name}] if kind == "ajp13" else []
    assert workers
    assert stage.balancer(mod_jk_workers=workers).validate(0) == ([], [])


def test_a_worker_is_drained_only_while_another_answers_and_the_next_run_ends_the_drain_of_the_role(stage: Any) -> None:
    stage.serve()
    url = stage.balancer().parsed.status_url
    drains.note_change(status.read_members(url)[:1], is_temporary=True)
    status.set_activation(url, status.read_members(url)[0], "stopped")
    assert stage.problems() == ["worker app1 is stopped"]
    assert stage.balancer().decide_action(stage.pid())[0] == "activate"
    stage.serve()
    one, two = status.read_members(url)
    assert status.find_without_spare([one, two], ["app1"]) == []
    stage.balancer(mod_jk_worker_options={"activation": "stopped"}).apply()
    stage.wait(lambda: stage.problems() == ["all workers are stopped: users get 503"])
    # mod_jk still calls it well
    assert status.find_without_spare([one, dataclasses.replace(two, host=stage.address, port=9)], ["app1"]) == [
        "loadbalancer"
    ]


def test_a_site_that_refuses_all_clients_does_not_serve(stage: Any) -> None:
    stage.serve({"extra": "<Location />\nRequire all granted\n</Location>"})
    assert stage.read_state()["warnings"] == []
    stage.balancer({"extra": "<Location />\nRequire all denied\n</Location>"}).apply()
    stage.wait(lambda: "answers with 403" in str(stage.problems()))


def test_a_site_that_refuses_the_check_fails_until_the_advice_is_followed(stage: Any) -> None:
    rules = "<Location />\nRequire env FRIEND\n{}</Location>"
    stage.serve({"extra": rules.format("Require local\n")})
    stage.balancer({"extra": rules.format("")}).apply()
    stage.wait(lambda: "its access rules refuse the balancer itself" in str(stage.problems()))
    stage.balancer({"extra": rules.format(""), "verify": False}).apply()
    assert stage.problems() == []
