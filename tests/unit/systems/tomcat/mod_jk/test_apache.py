# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What users get from a real Apache with the role's files."""

from __future__ import annotations

import dataclasses
import itertools
from pathlib import Path
from typing import Any

import pytest
import yaml
from module_utils.checkpoint import store
from module_utils.checkpoint.steps import save_state
from module_utils.checkpoint.types import Change, Restore, Scope
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.tomcat.change.mod_jk.certificates import check_certificates
from module_utils.systems.tomcat.change.mod_jk.restore import restore_apache
from module_utils.systems.tomcat.change.mod_jk.service import Apache
from module_utils.systems.tomcat.config.mod_jk import schema
from module_utils.systems.tomcat.config.mod_jk.parser import find_worker
from module_utils.systems.tomcat.config.mod_jk.types import RestoreApache
from module_utils.systems.tomcat.read import drains, status
from pipeline_run import ROOT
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


def test_paths_go_where_the_mounts_say(local_apache: Any) -> None:
    local_apache.serve(
        {
            "mounts": ["/shop/* shoplb", "/shop/api/* app2"],
            "unmounts": ["/shop/static/*", "/shop/*.gif *"],
            "extra": "AllowEncodedSlashes NoDecode\nJkStripSession On",
        },
        mod_jk_workers=[{"name": "shoplb", "type": "lb", "balance_workers": "app1,app1,app2"}],
        mod_jk_options=["+ForwardURICompatUnparsed"],
    )
    assert (
        local_apache.get("/shop/static/a.png")
        == local_apache.get("/shop/a.gif")
        == local_apache.get("/shopping")
        == "404"
    )
    assert local_apache.routes("/shop") == BOTH
    assert (
        local_apache.routes("/shop/api/a")
        == local_apache.routes("/shop/", cookie="JSESSIONID=1.gone; JSESSIONID=2.app2")
        == {"app2"}
    )
    assert local_apache.get("/shop/a%2Fb").endswith(" /shop/a%2Fb")
    assert local_apache.get("/pid;jsessionid=1.app1").strip() == str(local_apache.pid())


def test_sites_with_one_server_name_both_serve_and_no_site_hides_another(local_apache: Any) -> None:
    local_apache.serve(
        {"name": "a", "server_name": "any.example", "server_aliases": ["*.example"], "mounts": ["/* app1"]},
        {"name": "b", "server_name": "x.example"},
        {"name": "c", "server_name": "X.example", "mounts": ["/cart/*"]},
        {"name": "rest", "mounts": ["/* app2"]},
        applications=[make_application("shop"), make_application("cart"), make_application("ROOT")],
    )
    assert local_apache.routes("/shop/", host="x.example") == local_apache.routes("/cart/", host="x.example") == BOTH
    assert local_apache.get("/", "y.example") == "app1 /"
    assert local_apache.get("/jk-status", "unknown") == "app2 /jk-status"


def test_a_host_may_be_called_as_the_balancer_or_have_dots(local_apache: Any) -> None:
    local_apache.serve(hosts={"loadbalancer": {}, "app2.example.net": {}})
    assert local_apache.routes("/shop/") == {"loadbalancer", "app2-example-net"}


def test_tomcat_follows_the_route_and_the_packet_size_of_its_worker(local_apache: Any) -> None:
    local_apache.serve(
        mod_jk_worker_overrides={"app1": {"route": "tomcatA"}}, mod_jk_worker_options={"max_packet_size": 65536}
    )
    assert local_apache.routes("/shop/", cookie="JSESSIONID=1.tomcatA; ticket=" + "x" * 20_000) == {"tomcatA"}


def test_an_old_file_serves_the_tomcats_of_the_inventory(local_apache: Any) -> None:
    local_apache.serve({"mounts": []}, mod_jk_properties=OLD_FILE)
    assert local_apache.routes("/shop/") == BOTH
    assert local_apache.routes("/shop/", cookie="JSESSIONID=1.app1") == {"app1"}
    assert "worker.tomcat1.reply_timeout=120000\n" in (local_apache.root / "steadfast/workers.properties").read_text()


def test_an_application_goes_only_to_the_tomcats_that_have_it(local_apache: Any) -> None:
    hosts = {
        "app1": {"applications": [make_application("shop"), make_application("ROOT")]},
        "app2": {"applications": [make_application("shop"), make_application("cart")]},
    }
    local_apache.serve({"mounts": ["/*"]}, hosts=hosts)
    assert [local_apache.routes(path) for path in ("/", "/shop/", "/cart/a", "/cart")] == [
        {"app1"},
        BOTH,
        {"app2"},
        {"app2"},
    ]


def test_on_el_the_default_site_of_mod_ssl_hides_no_site(local_apache: Any, certificates: list[dict[str, str]]) -> None:
    layout = yaml.safe_load((ROOT / "roles/mod_jk/vars/RedHat.yml").read_text(encoding="utf-8"))["__mod_jk_layout"]
    local_apache.layout.update({key: layout[key] for key in layout if layout[key].startswith(("conf.", "site"))})
    root = local_apache.root
    endpoint = f"{local_apache.address}:18443"
    with (root / "apache2.conf").open("a") as stream:
        stream.write("IncludeOptional conf.modules.d/*.conf\nIncludeOptional conf.d/*.conf\n")
    (root / "conf.d").mkdir()
    (root / "localhost.pem").write_text("".join(certificates[1].values()))
    default_site = f"<VirtualHost _default_:18443>\nSSLEngine on\nSSLCertificateFile {root}/localhost.pem\n"
    (root / "conf.d/ssl.conf").write_text(f"Listen {endpoint} https\n{default_site}</VirtualHost>\n")
    for name in ("shop", "jk"):
        local_apache.serve({"name": name, "address": "*", "port": 18443, "tls": certificates[0]})
        assert local_apache.routes("/shop/", base=f"https://{endpoint}") == BOTH
    # A site may use a Define of jk.conf. The file of the former site is gone.
    assert [path.name for path in sorted((root / "conf.d").iterdir())] == [
        "jk_steadfast.conf",
        "mod_jk_steadfast.conf",
        "site-steadfast-jk.conf",
        "ssl.conf",
    ]
    assert "Listen" not in (root / layout["generated_file"]).read_text()


def test_https_comes_by_a_reload(local_apache: Any, certificates: list[dict[str, str]]) -> None:
    local_apache.serve()
    pid = local_apache.pid()
    pem = local_apache.root.parent / "own.pem"
    pem.write_text("".join(certificates[1].values()))
    sites = [
        {
            "server_name": "a.example",
            "port": 18443,
            "tls": {**certificates[0], "redirect_from_port": local_apache.port},
        },
        {"name": "extra", "port": 18444, "extra": f"SSLEngine on\nSSLCertificateFile {pem}\nHeader set A b"},
        {"name": "files", "port": 18445, "tls": {"certificate_file": str(pem), "key_file": str(pem)}},
    ]
    assert "PRIVATE KEY" not in str(local_apache.balancer(*sites).files.build_diffs())
    local_apache.serve(*sites, mod_jk_modules=["headers"])
    for port in (18443, 18444, 18445):
        assert local_apache.routes("/shop/", host="a.example", base=f"https://{local_apache.address}:{port}") == BOTH
    assert local_apache.pid() == pid
    local_apache.wait(lambda: local_apache.get("/shop/") == "301")
    assert (local_apache.root / "steadfast/shop.key.pem").stat().st_mode & 0o777 == 0o600
    assert local_apache.balancer(*sites, mod_jk_modules=["headers"]).decide_action(pid) == ("none", [])
    pem.write_text("".join(certificates[0].values()))
    assert local_apache.balancer(*sites, mod_jk_modules=["headers"]).decide_action(pid)[0] == "reload"
    # refusals and warnings: as it is; the certificate of another name; a name that it never had
    for site, counts in (({}, [0, 0]), ({"tls": certificates[1]}, [1, 0]), ({"server_aliases": ["c"]}, [0, 1])):
        parsed = local_apache.balancer({**sites[0], **site}).parsed
        findings = check_certificates(parsed.sites, local_apache.cluster.nodes["lb"].config["balancer"]["certificates"])
        assert list(map(len, findings)) == counts


def test_the_role_and_mod_jk_agree_on_the_worker_of_every_path(local_apache: Any) -> None:
    patterns = ["/*", "/*.jsp", "/a/*", "/a/b|/*", "/a/b*", "/?/c.jsp"]
    sites = [
        {
            "name": f"s{number}",
            "server_name": f"s{number}",
            "mounts": [f"{first} app1", f"{second} app2"],
            "unmounts": [third],
            "verify": False,
        }
        for number, (first, second, third) in enumerate(itertools.permutations(patterns, 3))
    ]
    local_apache.serve(*sites, applications=[make_application("ROOT")])
    for site, path in itertools.product(
        parse_balancer(local_apache.cluster).sites, ["/a", "/a/b", "/a/bc", "/a/b/c.jsp", "/a/c.jsp"]
    ):
        assert local_apache.get(path, site.host.names[0]).split()[0] == (find_worker(site.rules, path) or "404"), (
            site.rules,
            path,
        )


def test_health_finds_a_fault_on_each_way_to_a_page(local_apache: Any) -> None:
    site = {"server_name": "a.example", "server_aliases": ["b.example"]}
    local_apache.serve(site)
    healthy = local_apache.servers[1].instance
    for wrong, words_said in (({"secret": "x"}, "403"), ({"pages": []}, "404"), ({"route": "x"}, "asked for app2")):
        local_apache.servers[1].instance = {**healthy, **wrong}
        assert words_said in local_apache.problems()[0]
    local_apache.servers[1].instance = healthy
    broken = """<If "%{HTTP_HOST} == 'b.example' && %{REQUEST_URI} == '/shop'">\nRedirect 410\n</If>"""
    local_apache.balancer({**site, "extra": broken}).apply()
    local_apache.wait(
        lambda: (
            local_apache.problems()
            == [f"http://{local_apache.address}:{local_apache.port}/shop as b.example: answers with 410"]
        )
    )


def test_what_apache_refuses_after_its_syntax_test_is_refused_first(
    local_apache: Any, certificates: list[dict[str, str]]
) -> None:
    local_apache.serve()
    pid = local_apache.pid()
    for site, variables, message in [
        ({"extra": "JkMout /a b"}, {}, "Invalid command 'JkMout'"),
        ({"extra": "<IfDefine !A>\nJkMount /a missing\n</IfDefine>"}, {}, "Could not find worker with name 'missing'"),
        ({"extra": "CustomLog /proc/a.log common"}, {}, "/proc/a.log"),
        ({"tls": {**certificates[0], "key": certificates[1]["key"]}}, {}, "do not match"),
        ({"extra": "SSLEngine on"}, {}, "certificate"),
        ({"address": "127.0.0.1", "port": local_apache.servers[0].server_address[1]}, {}, "is used by another program"),
        ({}, {"mod_jk_log_file": "/nonexistent/jk.log"}, "a directory that exists"),
        ({}, {"mod_jk_modules": ["header"]}, "did you mean 'headers'?"),
    ]:
        changed, failure = local_apache.balancer(site, **variables).apply()
        assert not changed
        assert message in failure
    assert local_apache.pid() == pid
    assert local_apache.routes("/shop/") == BOTH


def save_files(apache: Apache, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    monkeypatch.setattr(store, "DIRECTORY", str(tmp_path / "checkpoints"))
    files = {path: [digest] for path, digest in apache.files.compute_digests().items()}
    save_state(lambda _command: (0, "", ""), "tomcat", Change(id="1", hosts=[], since="", notes={}), Scope(files=files))
    return list(files)


def take_back(local_apache: Any, paths: list[str], stopped: list[str], **switched: str) -> str:
    layout = local_apache.cluster.nodes["lb"].config["balancer"]["layout"]
    arguments = RestoreApache(
        layout=layout, restore=Restore(paths=paths), needs_restart=False, switched=switched, stopped=stopped, timeout=30
    )
    return restore_apache(local_apache.run, "tomcat", arguments)


def test_an_apache_that_ends_all_the_same_says_why_at_once_and_serves_after_the_way_back(
    local_apache: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    local_apache.serve()
    monkeypatch.setattr(Apache, "validate", lambda *_: ([], []))
    # it would not end if it waited for the timeout
    apache = local_apache.balancer({"extra": "CustomLog /proc/a.log common"}, mod_jk_settle_timeout=600)
    paths = save_files(apache, tmp_path, monkeypatch)
    assert "/proc/a.log" in apache.apply()[1]
    assert take_back(local_apache, paths, []) == ""
    assert local_apache.routes("/shop/") == BOTH


def test_the_former_files_send_no_user_to_a_tomcat_that_still_has_the_change(
    local_apache: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    local_apache.serve()
    apache = local_apache.balancer({"extra": "Redirect 503 /shop"})
    paths = save_files(apache, tmp_path, monkeypatch)
    workers = Path(local_apache.layout["config_dir"], "steadfast/workers.properties")
    written_at = workers.stat().st_mtime_ns
    assert apache.apply() == (True, "")
    with monkeypatch.context() as patch:
        # Apache has to know it from its first request on, and not only from the status worker.
        patch.setattr(status, "set_activation", lambda *_arguments: None)
        assert take_back(local_apache, paths, ["app2"]) == ""
    local_apache.wait(lambda: local_apache.routes("/shop/") == {"app1"})
    assert drains.read_temporary_drains() == {"app2": "active"}
    assert workers.stat().st_mtime_ns == written_at
    assert local_apache.balancer().files.list_differing_paths() == []
    assert take_back(local_apache, [], [], app1="disabled") == ""
    assert (local_apache.routes("/shop/"), drains.read_temporary_drains()) == ({"app2"}, {})


def test_a_worker_in_error_is_tried_again_as_soon_as_its_tomcat_is_back(local_apache: Any) -> None:
    local_apache.serve()
    url = local_apache.balancer().parsed.status_url
    member = status.read_members(url)[0]
    port = {"w": member.balancer, "sw": member.name, "from": "list"}
    status.send_command(url, "update", **port, vaprt=9)
    local_apache.wait(lambda: local_apache.routes("/shop/") and not status.read_members(url)[0].is_healthy)
    status.send_command(url, "update", **port, vaprt=member.port)
    status.set_activation(url, member, "stopped")
    assert local_apache.balancer().apply() == (True, "")
    assert local_apache.problems() == []


@pytest.mark.parametrize("value", ["x" * 60, "x" * 63, 0, 1, 8192, "A"], ids=lambda value: f"{value}"[:5])
def test_mod_jk_takes_every_directive_that_the_role_takes(local_apache: Any, value: Any) -> None:
    """One worker for each directive. Host names are left out: the test asks no name server."""
    workers = []
    for kind, table in schema.DIRECTIVES.items():
        for key in sorted(table.keys() - {"host", "source", "balance_workers"}):
            try:
                schema.parse_value("", kind, key, str(value), is_strict=True)
            except ValidationError:
                continue
            name = f"w{len(workers)}"
            worker = {"name": name, "type": kind, key: str(value) if key == "secret" else value}
            if kind == "lb":
                worker["balance_workers"] = "app1"
            workers.append(worker)
            workers += [{"name": f"{name}b", "type": "lb", "balance_workers": name}] if kind == "ajp13" else []
    assert workers
    assert local_apache.balancer(mod_jk_workers=workers).validate(0) == ([], [])


def test_a_worker_is_drained_only_while_another_answers_and_the_next_run_ends_the_drain_of_the_role(
    local_apache: Any,
) -> None:
    local_apache.serve()
    url = local_apache.balancer().parsed.status_url
    drains.record_activation_change(status.read_members(url)[:1], is_temporary=True)
    status.set_activation(url, status.read_members(url)[0], "stopped")
    assert local_apache.problems() == ["worker app1 is stopped"]
    assert local_apache.balancer().decide_action(local_apache.pid())[0] == "activate"
    local_apache.serve()
    first, second = status.read_members(url)
    assert status.find_balancers_without_spare([first, second], ["app1"]) == []
    local_apache.balancer(mod_jk_worker_options={"activation": "stopped"}).apply()
    local_apache.wait(lambda: local_apache.problems() == ["all workers are stopped: users get 503"])
    # mod_jk still reports it as healthy
    assert status.find_balancers_without_spare(
        [first, dataclasses.replace(second, host=local_apache.address, port=9)], ["app1"]
    ) == ["loadbalancer"]


def test_a_site_that_refuses_all_clients_does_not_serve(local_apache: Any) -> None:
    local_apache.serve({"extra": "<Location />\nRequire all granted\n</Location>"})
    assert local_apache.read_state()["unverified"] == []
    local_apache.balancer({"extra": "<Location />\nRequire all denied\n</Location>"}).apply()
    local_apache.wait(lambda: "answers with 403" in str(local_apache.problems()))


def test_a_site_that_refuses_the_check_fails_until_the_advice_is_followed(local_apache: Any) -> None:
    rules = "<Location />\nRequire env FRIEND\n{}</Location>"
    local_apache.serve({"extra": rules.format("Require local\n")})
    local_apache.balancer({"extra": rules.format("")}).apply()
    local_apache.wait(lambda: "its access rules refuse the balancer itself" in str(local_apache.problems()))
    local_apache.balancer({"extra": rules.format(""), "verify": False}).apply()
    assert local_apache.problems() == []
