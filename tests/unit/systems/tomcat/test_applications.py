# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What plan, verify and drill make of the sessions, the login and the directories of an application."""

from __future__ import annotations

import dataclasses
from pathlib import Path
from typing import Any

import pytest
from checkup_world import judge_states
from module_utils.catalogue.acceptance import Acceptance
from module_utils.drill.profile import Profile
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.operations.drill import DrillQuery
from module_utils.pipeline.plan import Plan
from module_utils.pipeline.planning.assessment import verify_cluster
from module_utils.pipeline.types import Request
from module_utils.systems.tomcat.change.catalina.sandbox import summarize_log
from module_utils.systems.tomcat.change.plan import plan_change
from module_utils.systems.tomcat.config.file_set import File, FileSet
from module_utils.systems.tomcat.read.ajp import Response
from module_utils.systems.tomcat.system import TOMCAT
from pipeline_run import consent, decide
from tomcat_cluster import UNCHANGED, get_instance, list_warnings, render_cluster
from tomcat_model import collect_turns
from tomcat_nodes import KEY, Nodes, write_archive

APP1_LACKS = {"app1": "lacks shop 19 192.0.2.12 4000"}
LOGIN = "<distributable/><login-config><auth-method>BASIC</auth-method></login-config>"
COOKIE = "<distributable/><session-config><cookie-config><name>SHOP</name></cookie-config></session-config>"


def declare(directory: Path, **descriptors: str) -> list[dict[str, str]]:
    return [
        {"name": name, "file": write_archive(directory / f"{name}.war", text)} for name, text in descriptors.items()
    ]


def plan_restart(nodes: Nodes, host: str, acceptance: Acceptance) -> Plan:
    cluster = nodes.build_cluster()
    validations = {host: {**UNCHANGED, "instances": {"main": ["differs"]}}}
    return decide(
        TOMCAT, dataclasses.replace(cluster.add_results(validation=validations), request=Request(acceptance))
    ).plan


def describe_drill(nodes: Nodes) -> Profile:
    return TOMCAT.describe_drill(DrillQuery(nodes.read_states(), {}, "", None, lambda _host, _name: None))


def test_the_tomcat_with_the_only_copy_stops_only_with_consent(tmp_path: Path) -> None:
    nodes = Nodes(tmp_path, mod_jk_sites=[{"name": "shop", "mounts": ["/*"], "verify": False}])
    nodes.comparisons = APP1_LACKS
    assert plan_restart(nodes, "app1", consent()).rows[-1].clients == "nothing"
    with pytest.raises(ValidationError, match=r"-e ha_accept=sessions-not-copied:/shop$"):
        plan_restart(nodes, "app2", Acceptance(["sessions-not-copied:/shop"]))
    assert "are lost" in plan_restart(nodes, "app2", consent("sessions-not-copied:/shop")).rows[-1].clients
    assert "Mount one" not in str(judge_states(TOMCAT, nodes.read_states()).not_checked)


@pytest.mark.parametrize(
    ("descriptor", "reports", "refusal"),
    [
        ("<distributable/>", ("has shop 0", "has shop 3"), "it has sessions"),
        ("<distributable/>", ("has shop 0", ""), "it may have sessions"),
        ("<distributable/>", ("has shop 0", "has shop 0\nhas cart 3"), ""),
        # Each restart ends these sessions.
        ("", ("", ""), ""),
    ],
)
def test_a_version_with_sessions_is_replaced_only_with_consent(
    tmp_path: Path, descriptor: str, reports: tuple[str, str], refusal: str
) -> None:
    old = Nodes(tmp_path, applications=declare(tmp_path, shop=descriptor))
    old.comparisons = dict(zip(("app1", "app2"), reports))
    new = Nodes(tmp_path, applications=declare(tmp_path, **{"shop##2": descriptor}))
    findings = plan_change(new.build_cluster().add_results(state=old.read_states())).findings
    assert [finding.name for finding in findings] == (["version-has-sessions:shop"] if refusal else [])
    assert all(refusal in finding.text and finding.refusal == "consent" for finding in findings)


def test_a_tomcat_that_cannot_compare_is_judged_by_its_log(tmp_path: Path) -> None:
    nodes = Nodes(tmp_path)
    nodes.write_members("app1", "pid {}\nmember 192.0.2.12 4000\n")
    assert plan_restart(nodes, "app2", consent()).is_rolling
    nodes.log = "SEVERE [org.apache.catalina.ha.session.DeltaManager] Unable\njava.io.NotSerializableException: a.B"
    with pytest.raises(ValidationError, match="sessions-not-copied:unknown"):
        plan_restart(nodes, "app2", consent())


def test_verify_fails_if_a_comparison_fails(tmp_path: Path) -> None:
    def verify() -> list[str]:
        return [finding.name for finding in judge_states(TOMCAT, nodes.read_states()).errors]

    nodes = Nodes(tmp_path)
    nodes.comparisons = {"app1": "silent 192.0.2.12 4000"}
    assert verify() == ["sessions-not-copied:unknown"]
    # a peer that cannot compare
    nodes.comparisons = {"app1": "unable 192.0.2.12 4000"}
    assert verify() == []
    nodes.log = "SEVERE [org.apache.catalina.ha.session.DeltaManager] Unable\njava.io.NotSerializableException: a.B"
    assert verify() == ["sessions-not-copied:unknown"]


def test_after_a_cut_verify_fails_and_a_drill_spares_the_only_copy(tmp_path: Path) -> None:
    nodes = Nodes(tmp_path)
    nodes.comparisons = APP1_LACKS
    nodes.write_members("app2", f"pid {{}}\nkey {KEY}\nmember 192.0.2.11 4000\ndropped 192.0.2.11 4000\n")
    errors = judge_states(TOMCAT, nodes.read_states()).errors
    assert [finding.name for finding in errors] == ["sessions-out-of-date:app1/main"]
    assert list(describe_drill(nodes).sole_copies) == ["app2"]


@pytest.mark.parametrize(
    ("options", "report", "fails"),
    [
        (8, "differs shop 3 192.0.2.12 4000", False),
        (6, "differs shop 3 192.0.2.12 4000", True),
        (8, "lacks shop 3 192.0.2.12 4000", True),
        (8, "broken shop 3 a.Cart", True),
    ],
)
def test_what_asynchronous_copies_lose_is_a_warning_and_a_stop_waits_for_it(
    tmp_path: Path, options: int, report: str, fails: bool
) -> None:
    nodes = Nodes(tmp_path, send_options=options)
    nodes.comparisons = {"app1": report}
    verdict = judge_states(TOMCAT, nodes.read_states())
    assert bool(verdict.errors) == fails
    assert "not-copied" in str([*verdict.errors, *verdict.warnings])
    assert fails or "tomcat_send_options" in describe_drill(nodes).sole_copies["app2"]
    if fails:
        with pytest.raises(ValidationError, match="not-copied"):
            plan_restart(nodes, "app2", consent())
    else:
        wait = collect_turns(plan_restart(nodes, "app2", consent()), "wait_members")[0]["app1"]
        assert "app2/main" not in wait["copy_check"]["ignored"]


def test_a_masked_tomcat_is_judged_like_a_stopped_one(tmp_path: Path) -> None:
    nodes = Nodes(tmp_path)
    nodes.stopped_by_hand = {"app2"}
    stopped = judge_states(TOMCAT, nodes.read_states())
    nodes.masked = {"app2"}
    masked = judge_states(TOMCAT, nodes.read_states())
    assert masked.errors == []
    assert {finding.name for finding in masked.warnings} == {finding.name for finding in stopped.warnings}
    assert "server.xml" not in str(masked.not_checked)


@pytest.mark.parametrize("asked", [("app1", "app2", "lb1", "lb2"), ("app1", "app2")])
def test_verify_fails_if_all_tomcats_are_masked(tmp_path: Path, asked: tuple[str, ...]) -> None:
    nodes = Nodes(tmp_path)
    nodes.stopped_by_hand = nodes.masked = {"app1", "app2"}
    errors = judge_states(TOMCAT, {host: nodes.read_state(host) for host in asked}).errors
    assert "no-tomcat-serves:/shop" in [finding.name for finding in errors]


def test_a_drill_reads_the_logs_of_each_balancer(tmp_path: Path) -> None:
    log_files = describe_drill(Nodes(tmp_path)).log_files
    assert list(log_files) == ["lb1", "lb2"]
    for name in ("apache2/mod_jk.log", "apache2/error.log", "httpd/mod_jk.log", "httpd/ssl_error_log"):
        assert any(Path("/var/log", name).match(pattern) for pattern in log_files["lb2"])


def test_a_missing_vip_is_reported_by_verify_but_not_by_the_run_that_builds_the_balancers(tmp_path: Path) -> None:
    nodes = Nodes(tmp_path)
    nodes.holder = ""
    for is_verify in (True, False):
        warnings = verify_cluster(TOMCAT, nodes.build_cluster(), None, is_strict=is_verify).warnings
        assert ("balancers-without-vip" in [finding.rule for finding in warnings]) == is_verify


def test_a_drill_asks_a_replicated_application_and_names_the_others(tmp_path: Path) -> None:
    profile = describe_drill(Nodes(tmp_path, applications=declare(tmp_path, admin="", shop="<distributable/>")))
    assert (profile.probes[0]["path"], profile.untested) == ("/shop/", {})
    assert "Users of /admin/ are logged out" in profile.warning


@pytest.mark.parametrize(("web_xml", "status", "reason"), [("", 200, "logged out"), (LOGIN, 401, "no session")])
def test_a_drill_says_that_sessions_are_not_tested(tmp_path: Path, web_xml: str, status: int, reason: str) -> None:
    nodes = Nodes(tmp_path, applications=declare(tmp_path, shop=web_xml))
    nodes.page_status = status
    assert judge_states(TOMCAT, nodes.read_states()).errors == []
    profile = describe_drill(nodes)
    assert reason in profile.untested["user"]["lost_sessions"]
    assert "not tested" in profile.warning


def test_the_probe_ignores_the_ids_of_a_login_form(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def fetch(_nodes: Nodes, _url: str, _host: str = "", cookie: str = "") -> Response:
        return Response(200, (f"JSESSIONID=new{cookie.partition('=')[2]}",))

    monkeypatch.setattr(Nodes, "_fetch", fetch)
    profile = describe_drill(Nodes(tmp_path))
    assert profile.untested
    assert profile.probes[0]["session_cookie"] != "JSESSIONID"


def test_401_without_a_container_login_fails(tmp_path: Path) -> None:
    nodes = Nodes(tmp_path)
    nodes.page_status = 401
    assert "page-fails" in {finding.rule for finding in judge_states(TOMCAT, nodes.read_states()).errors}


def test_the_named_variables_end_the_warnings(tmp_path: Path) -> None:
    variables: dict[str, Any] = {"realm": {"class": "JNDIRealm"}, "mod_jk_balancer_options": {"session_cookie": "SHOP"}}
    assert list_warnings(applications=declare(tmp_path, shop=COOKIE + LOGIN), **variables) == []
    [warning] = list_warnings(applications=declare(tmp_path, shop=COOKIE, cart=LOGIN), **variables)
    assert "session-cookie-differs:/cart" in warning


@pytest.mark.parametrize("path", ["/", "srv", "/srv/..", "/home/shop", "/var/tmp", "/srv/a\nUser=root", "/srv/%i"])
def test_a_directory_that_cannot_be_made_writable_is_refused(path: str) -> None:
    with pytest.raises(ValidationError, match="tomcat_writable_dirs"):
        render_cluster(writable_dirs=[path])


def test_java_ends_without_heap_also_with_the_options_of_the_user() -> None:
    instance = get_instance(render_cluster(java_options="-Xmx1g"))
    assert "kill -9 %p &' -Xmx1g" in instance["environment"]["text"]


def test_the_source_of_mod_jk_on_the_controller_needs_its_checksum() -> None:
    with pytest.raises(ValidationError, match=r"mod_jk_source: .* has the checksum"):
        render_cluster(mod_jk_source={"file": __file__, "checksum": "sha256:0"})


def test_the_password_of_a_realm_is_in_no_diff_and_no_error(tmp_path: Path) -> None:
    realm = {"class": "JNDIRealm", "options": {"connectionPassword": 'open "sesame'}}
    text = get_instance(render_cluster(realm=realm))["server_xml"]["text"]
    [diff] = FileSet({f"{tmp_path}/server.xml": File(text)}).build_diffs()
    assert "sesame" in text
    assert "sesame" not in diff
    assert "sesame" not in summarize_log("WARNING failed to set property [connectionPassword] to [sesame]", True)
