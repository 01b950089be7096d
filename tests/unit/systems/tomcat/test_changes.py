# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For each variable of both roles: what a change of it does to a cluster that serves, and what the plan says."""

from __future__ import annotations

import copy
import functools
import re
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
import role_docs
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.tomcat.change.plan import plan_change
from tomcat_cluster import make_application
from tomcat_model import ClusterModel, make_inventory

NOTHING = "^nothing$"
SOURCE = {"url": "http://192.0.2.9/a.tar.gz", "checksum": "sha256:abc"}
SITE = {"name": "default", "mounts": ["/*"]}
#: Variables that clients cannot notice, with another value. They change together, and the model has to stay served.
HARMLESS: dict[str, Any] = {
    "tomcat_version": 11,
    # Without such a unit on the node. test_checkup.py has the takeover.
    "tomcat_former_units": ["tomcat10.service"],
    "mod_jk_context_paths": ["/shop"],
    "tomcat_packages": ["a"],
    "tomcat_archive": SOURCE,
    "tomcat_port_step": 10,
    "tomcat_http_options": {"maxThreads": 9},
    "tomcat_ajp_options": {"packetSize": 16384},
    "tomcat_ajp_secret": "new",
    "tomcat_executor": {"maxThreads": 9},
    "tomcat_engine_valves": [{"class": "RemoteIpValve"}],
    "tomcat_valves": [{"class": "AccessLogValve"}],
    "tomcat_realm": {"class": "UserDatabaseRealm", "credential_handler": {"algorithm": "SHA-256"}},
    "tomcat_writable_dirs": ["/srv/shop"],
    "tomcat_send_options": 8,
    "tomcat_receiver_options": {"maxThreads": 9},
    "tomcat_sender_options": {"poolSize": 9},
    "tomcat_replication_filter": r".*\.css",
    "tomcat_java_options": "-Xmx1g",
    "tomcat_environment": {"A": "b"},
    "tomcat_base_dir": "/srv/a",
    "tomcat_application_dir": "/srv/b",
    "tomcat_install_dir": "/srv/d",
    "tomcat_home": "/srv/e",
    "tomcat_skeleton_dir": "/srv/f",
    "tomcat_record_file": "/srv/g",
    "tomcat_connection_host": "a.example",
    "tomcat_unit_extra": "Nice=1",
    "tomcat_status_url": "http://127.0.0.1:81/a",
    "tomcat_drain_seconds": 9,
    "tomcat_quiet_seconds": 1,
    "tomcat_settle_timeout": 9,
    "tomcat_firewall_check_enabled": True,
    "tomcat_firewall_openings": [],
    "mod_jk_addresses": ["192.0.2.8"],
    "mod_jk_secret": "new",
    "mod_jk_secret_file": "/srv/h",
    "mod_jk_balancer": "farm",
    "mod_jk_workers": [{"name": "other", "host": "192.0.2.7"}],
    "mod_jk_properties": "worker.more.host=192.0.2.6",
    "mod_jk_modules": ["headers"],
    "mod_jk_log_level": "warn",
    "mod_jk_log_file": "/srv/i",
    "mod_jk_request_log_format": "%w",
    "mod_jk_options": ["+FlushPackets"],
    "mod_jk_status_worker": "admin",
    "mod_jk_status": {"port": 81},
    "mod_jk_maintain_seconds": 9,
    "mod_jk_sysctl": {},
    "mod_jk_packages": ["a"],
    "mod_jk_source": SOURCE,
    "mod_jk_manage_selinux": False,
    "mod_jk_settle_timeout": 9,
    "mod_jk_verify_pages": [{"path": "/shop/a"}],
    "mod_jk_layout": {"log_dir": "/srv/j"},
    "mod_jk_build_dir": "/srv/k",
}
#: The variable, a new value, and the effect in the plan or the refusal.
CHANGES: list[tuple[str, Any, str]] = [
    ("tomcat_group", "other", "refused: this host is neither in the group"),
    ("tomcat_members", ["app1", "app2", "app9"], "refused: app9: its address is not known"),
    ("tomcat_absent_members", ["app9"], "refused: unknown member"),
    ("tomcat_balancer_group", "other", "refused: the hosts disagree on the balancers"),
    ("tomcat_balancers", [], "refused: the hosts disagree on the balancers"),
    ("tomcat_instances", [{"name": "main"}, {"name": "second"}], NOTHING),
    ("tomcat_instances", [{"name": "main", "applications": []}], "no answer for /shop/"),
    ("tomcat_ports", {"ajp": 8010}, NOTHING),
    ("tomcat_ports", {"cluster": 4001}, "sessions may end"),
    ("tomcat_address", "192.0.2.5", "sessions may end"),
    ("tomcat_cluster_address", "192.0.2.5", "sessions may end"),
    ("tomcat_cluster_address", "127.0.0.1", "refused: other hosts cannot send sessions to 127.0.0.1"),
    ("tomcat_http_address", "0.0.0.0", "connections to its HTTP port end"),
    ("tomcat_cluster_enabled", False, "its sessions end"),
    ("tomcat_config_dir", "/srv/c", NOTHING),
    ("tomcat_encryption_enabled", True, NOTHING),
    ("tomcat_encryption_enabled", False, "sessions may end"),
    ("tomcat_manager", "backup", "sessions may end"),
    ("tomcat_manager_options", {"expireSessionsOnShutdown": True}, "refused: each restart ends the sessions"),
    ("tomcat_manager_options", {"stateTransferTimeout": 0}, "refused: serves before it has the sessions"),
    ("tomcat_membership", "multicast", "sessions may end"),
    ("tomcat_membership_options", {"pingInterval": 400}, NOTHING),
    ("tomcat_interceptors", [{"class": "EncryptInterceptor", "options": {"encryptionKey": "ab"}}], "sessions may end"),
    ("tomcat_interceptors", [{"class": "GzipInterceptor"}], "sessions may end"),
    ("tomcat_farm", {"watchEnabled": False}, "sessions may end"),
    ("tomcat_applications", [make_application("cart")], "no answer for /shop/"),
    ("tomcat_applications", [make_application("shop##2")], "sessions of shop end"),
    ("tomcat_application_files", {"shop": "/nonexistent"}, "refused: cannot read the file"),
    ("tomcat_user", "other", "refused: tomcat_user was tomcat in the last run"),
    ("tomcat_service_name", "other", "refused: tomcat_service_name was steadfast-tomcat in the last run"),
    ("tomcat_unit_dir", "/srv/a", "refused: tomcat_unit_dir was /etc/systemd/system in the last run"),
    ("mod_jk_group", "other", "refused: this host is neither in the group"),
    ("mod_jk_members", [], "refused: this host is neither in the group"),
    ("mod_jk_absent_members", ["lb"], "refused: lb is in this run"),
    ("mod_jk_tomcat_group", "other", "refused: the hosts disagree on the tomcats"),
    ("mod_jk_tomcats", ["app1"], "refused: the hosts disagree on the tomcats"),
    ("mod_jk_balancer_options", {"sticky_session": False}, "sessions without a copy end"),
    ("mod_jk_balancer_options", {"session_cookie": "OTHER"}, "sessions without a copy end"),
    ("mod_jk_worker_options", {"activation": "stopped"}, "refused: no-active-worker"),
    ("mod_jk_worker_options", {"reply_timeout": 5000}, "refused: users lose their sessions while one Tomcat hangs"),
    ("mod_jk_worker_overrides", {"app1": {"route": "first"}}, NOTHING),
    ("mod_jk_sites", [], r"no answer for \*:80/shop"),
    ("mod_jk_sites", [{**SITE, "port": 81}], r"no answer for \*:80/shop"),
    ("mod_jk_sites", [{**SITE, "address": "192.0.2.8"}], r"no answer for \*:80/shop"),
    ("mod_jk_sites", [{**SITE, "mounts": ["/cart/*"]}], "refused: users cannot reach the application at /shop/"),
    ("mod_jk_sites", [{**SITE, "extra": "Redirect /shop https://a.example/"}], "they may be sent elsewhere"),
    ("tomcat_manager_options", {"sessionAttributeNameFilter": "user"}, "refused: session-filter-added"),
    ("mod_jk_sites", [{**SITE, "server_name": "a.example", "verify": False}], NOTHING),
    ("mod_jk_sites", [{**SITE, "extra": "JkEnvVar eppn"}], NOTHING),
    (
        "mod_jk_sites",
        [{**SITE, "extra": "<Location />\nRequire local\n</Location>"}],
        "refused: may get 401 or 403.*shuts-out-clients:site-80",
    ),
    ("mod_jk_sites", [{**SITE, "extra": "<Location />\nRequire all granted\n</Location>"}], NOTHING),
    ("mod_jk_uri_map", ["!/shop/* *"], "refused: users cannot reach the application at /shop/"),
]
#: Each has a test of its own below. A template has the effect of what it renders, like any other file.
#: Only the node knows whether Apache needs a restart for more workers: see tests/workloads/test_busy_tomcat.py.
OTHERS = {"mod_jk_disabled_sites", "mod_jk_max_request_workers"}


@functools.cache
def start_model() -> ClusterModel:
    return ClusterModel(make_inventory("12"))


def describe_change(changes: dict[str, Any], accept: Sequence[str] = (), **more: Any) -> str:
    """Return what the plan says that clients will notice. If that is nothing, check it on the model."""
    model = copy.copy(start_model())
    variables = make_inventory("12", **more)
    model.running = dict(model.running)
    for name, value in changes.items():
        is_own = name in ("tomcat_address", "tomcat_cluster_address")
        (variables["hosts"]["app1"] if is_own else variables)[name.removeprefix("tomcat_")] = value
    try:
        plan = model.plan(variables, accept=[*accept, "service-ends", "replication-changes", "version-has-sessions"])
    except ValidationError as error:
        return f"refused: {' '.join(error.messages)}"
    effects = "; ".join(sorted({step.clients for step in plan.rows} - {"nothing"}))
    # Whatever the variable: consent is needed if, and only if, the shop ends.
    is_ending = bool(re.search(r"no answer for \S*/shop", effects))
    assert any(finding.rule == "service-ends" for finding in plan.findings) == is_ending
    # The same for sessions that have copies now.
    loses_sessions = bool(re.search(r"sessions (?!without a copy)[^;]*end", effects))
    consents = {finding.rule for finding in plan.findings} & {"replication-changes", "version-has-sessions"}
    assert bool(consents) == loses_sessions
    if not effects:
        for action in model.list_actions(plan):
            model.apply_action(*action)
            model.check()
    return effects or "nothing"


def list_variables() -> set[str]:
    roles = (role_docs.ROOT / "roles" / role for role in ("tomcat", "mod_jk"))
    return {name for role in roles for name in role_docs.read_entry_points(role)["main"]["options"]}


def test_each_variable_has_a_case() -> None:
    templates = {name for name in list_variables() if name.endswith("_template")}
    assert {*HARMLESS, *(name for name, _value, _effect in CHANGES), *OTHERS, *templates} == list_variables()


def test_clients_notice_nothing_of_the_harmless_variables() -> None:
    assert describe_change(HARMLESS) == "nothing"


@pytest.mark.parametrize(("name", "value", "effect"), CHANGES, ids=[name for name, _value, _effect in CHANGES])
def test_the_plan_names_the_effect_or_refuses(name: str, value: Any, effect: str) -> None:
    text = describe_change({name: value})
    assert text.startswith("refused") == effect.startswith("refused"), text
    assert re.search(effect.removeprefix("refused: "), text), text


def test_a_template_has_the_effect_of_what_it_renders(tmp_path: Path) -> None:
    (tmp_path / "site").write_text("<VirtualHost *:81>\nJkMount /* loadbalancer\n</VirtualHost>\n")
    assert describe_change({"mod_jk_site_template": f"{tmp_path}/site"}) == "no answer for *:80/shop"
    (tmp_path / "site").write_text("<VirtualHost *:80>\nJkMount /* loadbalancer\nJkEnvVar a\n</VirtualHost>\n")
    changes: dict[str, Any] = {"mod_jk_site_template": f"{tmp_path}/site"}
    assert "does not allow the attribute a" in describe_change(changes)
    changes["tomcat_ajp_options"] = {"allowedRequestAttributesPattern": "a"}
    assert "JkEnvVar a would be sent before app1/main allows it" in describe_change(changes)


def test_a_site_that_is_disabled_is_named() -> None:
    model = copy.copy(start_model())
    model.plan(make_inventory("12"))
    validation = {**model.cluster.nodes["lb"].validation, "apache_action": "reload", "ending_sites": ["wiki"]}
    cluster = model.cluster.add_results(validation={"lb": validation})
    assert [step.clients for step in plan_change(cluster).rows] == ["no answer from the site wiki"]


def test_effects_that_take_two_variables() -> None:
    restart = {"tomcat_java_options": "-Xmx1g"}
    port = {"tomcat_ports": {"ajp": 8010}}
    forced = {**restart, "mod_jk_balancer_options": {"sticky_session_force": True}}
    assert "[high: forced-stickiness]" in describe_change(forced)
    assert describe_change(forced, ["forced-stickiness"]) == "its users get 503 until it is back (sticky_session_force)"
    assert "the firewall would close port 8009" in describe_change(port, node_manage_firewall=True)
    openings = [{"name": "a", "protocol": "tcp", "port": [8009, 8010, 4000]}]
    assert describe_change({**port, "tomcat_firewall_openings": openings}, node_manage_firewall=True) == "nothing"
