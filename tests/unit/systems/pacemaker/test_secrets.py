# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Secrets of operations, alerts, recipients and nodes, and the password of pcs."""

from __future__ import annotations

import copy
import sys
from typing import Any
from xml.etree.ElementTree import Element, fromstring

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.render.templates import add_secret_mark
from module_utils.systems.pacemaker.change.pcs import verify_password
from module_utils.systems.pacemaker.config.cib import describe, elements
from module_utils.systems.pacemaker.config.cib.export import Export
from module_utils.systems.pacemaker.config.corosync.file import summarize_file
from module_utils.systems.pacemaker.config.corosync.parser import parse_config
from pacemaker_variables import make_run, render_text
from pipeline_run import Renderer

SCOPES = ("additive", "full", "refuse_on_drift")
#: where an operator has put a secret by hand, and under which name
SECRET_PATHS = (
    ("resources//op[@id='app-monitor-interval-10s']", "passwd"),
    ("alerts/alert[@id='mail']", "trap_community"),
    ("alerts/alert[@id='mail']/recipient", "api_token"),
    ("nodes/node[@uname='node1']", "password"),
)

#: the hash of "right horse", made by `openssl passwd -6`
PASSWORD_HASH = "$6$abcdefgh$d3JU7opb2UkJZux2SwBmGX8Hkza1nQ9YCB6fmlRP0qoYXSC7r5OhNEIDazC8SzaMoIByP9GLcjGV8VBWXaMRW0"


@pytest.fixture
def cib_with_secrets(live: Element, builder: Any) -> Element:
    for number, (path, name) in enumerate(SECRET_PATHS):
        owner = builder.find(live, path)
        attribute_set = owner.find("instance_attributes")
        if attribute_set is None:
            attribute_set = fromstring(f'<instance_attributes id="s{number}"/>')
            owner.append(attribute_set)
        attribute_set.append(fromstring(f'<nvpair id="p{number}" name="{name}" value="HORSE{number}"/>'))
    return live


@pytest.mark.parametrize("scope", SCOPES)
def test_nested_secrets_stay_and_an_export_names_them(scope: str, cib_with_secrets: Element, builder: Any) -> None:
    export = Export(cib_with_secrets)
    assert export.secrets == {"power": ["password"], "mail": ["trap_community"]}
    assert export.not_expressible == [
        "the secret passwd of operation monitor of resource app, which stays in the cluster",
        "the secret api_token of recipient ops@example.org of alert mail, which stays in the cluster",
        "the secret password of node node1, which stays in the cluster",
    ]
    assert "HORSE" not in str([export.to_variables(), export.secrets, export.not_expressible])
    variables = {name[len("pacemaker_") :]: value for name, value in export.to_variables().items()}
    result = builder.merge(variables, cib_with_secrets, scope, secrets={})
    assert result.changes == ()
    assert result.kept_secrets == {"power": ("password",), "mail": ("trap_community",)}
    assert elements.to_text(result.cib) == elements.to_text(cib_with_secrets)


def test_nested_secrets_are_not_shown(
    cib_with_secrets: Element, full_configuration: dict[str, Any], builder: Any
) -> None:
    full_configuration["node_attributes"] = {"node1": {"site": "a", "password": "CORRECT"}}
    full_configuration["alerts"][0]["recipients"][0]["options"] = {"colour": "red"}
    full_configuration["resources"][1]["operations"] = [
        {"action": "monitor", "interval": "10s", "parameters": {"OCF_CHECK_LEVEL": 10}}
    ]
    secrets = {"power": {"password": "correct horse"}, "mail": {"url": "https://CORRECT"}}
    result = builder.merge(full_configuration, cib_with_secrets, secrets=secrets)
    messages = "\n".join(result.changes)
    assert "changes attribute of node node1: password: is changed" in messages
    assert "changes alert mail: parameters.url is set; " in messages
    assert "operations.monitor.10000ms from" in messages
    assert "name='OCF_CHECK_LEVEL' value='10'" in messages
    assert f"name='passwd' value='{describe.HIDDEN}'" in messages
    with pytest.raises(ValidationError) as error_info:
        builder.merge(full_configuration, cib_with_secrets, "refuse_on_drift", secrets=secrets)
    for text in (messages, str(error_info.value)):
        assert not [word for word in ("HORSE", "CORRECT") if word in text], text
    # The CIB itself has all secrets.
    cib_text = elements.to_text(result.cib)
    assert [word in cib_text for word in ("HORSE0", "HORSE1", "HORSE2", "CORRECT")] == [True] * 4
    assert describe.read_parameter_values(result.cib, {("mail", "url")}) == {"https://CORRECT"}


def test_a_secret_of_an_alert_is_set_and_removed(
    full_configuration: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    secrets = {"power": {"password": "x"}, "mail": {"trap_community": "public"}}
    root = builder.merge(full_configuration, new_cib, secrets=secrets).cib
    assert elements.read_pairs(builder.find(root, "alerts/alert"), "instance_attributes") == {
        "from": "cluster@example.org",
        "trap_community": "public",
    }
    result = builder.merge(full_configuration, root, secrets={"mail": {"trap_community": None}})
    assert result.changes == ("changes alert mail: parameters.trap_community is removed",)
    with pytest.raises(
        ValidationError, match=r"pacemaker_secrets: unknown resource or alert 'mial'; did you mean 'mail'\?"
    ):
        builder.merge(full_configuration, new_cib, secrets={"mial": {"trap_community": "public"}})


def test_an_export_of_a_cluster_without_fencing_has_a_warning() -> None:
    root = elements.make_empty_cib()
    assert Export(root).warnings == []
    property_set = elements.make_set("cluster_property_set", "cib-bootstrap-options", {"stonith-enabled": "false"})
    elements.append_children(elements.ensure_section(root, "crm_config"), property_set)
    (warning,) = Export(root).warnings
    assert warning.startswith("Fencing is disabled in this cluster, so the export sets pacemaker_without_fencing:")


def test_a_removed_node_stays_in_an_exported_host_list(live: Element, builder: Any) -> None:
    spare = builder.find(live, "resources/primitive[@id='spare']/instance_attributes/nvpair[@name='pcmk_host_list']")
    spare.set("value", "node1 gone")
    export = Export(live)
    assert export.not_expressible == []
    (device,) = [entry for entry in export.to_variables()["pacemaker_fence_devices"] if entry["name"] == "spare"]
    assert device["parameters"]["pcmk_host_list"] == "node1 gone"
    assert "nodes" not in device


def test_the_former_nodes_of_a_fence_device_are_no_secret(live: Element, builder: Any) -> None:
    cibs = [live, copy.deepcopy(live)]
    for cib, nodes in zip(cibs, ("node1 node2", "node1")):
        builder.find(cib, "resources/primitive[@id='spare']//nvpair[@name='pcmk_host_list']").set("value", nodes)
    (change,) = describe.list_changes(*map(describe.describe_objects, cibs))
    assert change.message.endswith("from node1 node2 to node1")
    assert describe.find_former_values(*cibs) == set()


@pytest.mark.parametrize("path", [path for path, _name in SECRET_PATHS])
@pytest.mark.parametrize("new_value", ["other", None])
def test_a_former_value_is_not_shown_whatever_its_name(
    cib_with_secrets: Element, builder: Any, path: str, new_value: Any
) -> None:
    cibs = [cib_with_secrets, copy.deepcopy(cib_with_secrets)]
    for cib, value in zip(cibs, ("pw42-former", new_value)):
        if value:
            builder.find(cib, f"{path}/instance_attributes").append(
                Element("nvpair", id="dsn", name="dsn", value=value)
            )
    changes = [change.message for change in describe.list_changes(*map(describe.describe_objects, cibs))]
    assert changes
    assert "pw42" not in "".join(changes) + describe.format_configuration(cibs[0], describe.find_former_values(*cibs))


@pytest.mark.parametrize("is_former_secret", [True, False])
def test_no_reason_has_a_secret_of_corosync(is_former_secret: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    former_secrets, new_secrets = (["4141", "pw41"], []) if is_former_secret else ([], ["4242", "pw42"])
    text = add_secret_mark(render_text(totem={"token": 4141}, cluster_name="pw41"), former_secrets, "hash")
    run = make_run(totem={"token": 4242}, cluster_name="pw42")
    monkeypatch.setattr(sys.modules[Renderer.__module__], "find_secrets", lambda *_arguments: new_secrets)
    cluster = run.compute_values()
    monkeypatch.setattr(run, "compute_values", lambda: cluster)
    run.states["node1"]["corosync"].update(loaded=parse_config(text).keys, file=summarize_file(text, ""))
    reasons = run.render().nodes["node1"].config["change"]["reasons"]
    assert {"totem.cluster_name changes", "totem.token changes"} <= set(reasons), reasons


@pytest.mark.parametrize(
    ("password", "password_hash", "is_correct"),
    [
        ("right horse", PASSWORD_HASH, True),
        ("wrong horse", PASSWORD_HASH, False),
        ("", "!", False),
        ("!", "!", False),
        ("", "", False),
    ],
)
def test_a_password_is_compared_by_its_hash(password: str, password_hash: str, is_correct: bool) -> None:
    assert verify_password(password, password_hash) is is_correct
