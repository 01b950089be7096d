# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each verb on three Elasticsearch nodes with TLS and a password, while a client writes."""

from __future__ import annotations

import json
import secrets
from contextlib import AbstractContextManager
from typing import Any

import pytest
from steadfast_examples import read_elasticsearch_password
from steadfast_user import UserExample
from steadfast_verbs import has_changed, run_verb, watch_clients

pytestmark = [pytest.mark.logged, pytest.mark.verbs, pytest.mark.only_for("elasticsearch")]

SNAPSHOTS = "/srv/shared/snapshots"
REQUEST = """
import base64, ssl, sys, urllib.request as web
method, url, body = sys.argv[1:]
login = base64.b64encode(b"elastic:" + open("/root/password", "rb").read()).decode()
headers = {"Authorization": "Basic " + login, "Content-Type": "application/json"}
request = web.Request(url, body.encode() or None, headers, method=method)
print(web.urlopen(request, timeout=60, context=ssl.create_default_context(cafile="/root/ca.crt")).read().decode())
"""
PROBE = {
    "name": "documents",
    "kind": "elasticsearch",
    "target": "{{ hostvars.es1.lab_addresses.service }}",
    "port": 9200,
    "seeds": ["{{ hostvars.es2.lab_addresses.service }}:9200", "{{ hostvars.es3.lab_addresses.service }}:9200"],
    "shards": 3,
    "interval_ms": 1000,
    # As in the scenario: a client that repeats a write notices nothing of a planned change.
    "timeout_ms": 30000,
    "tls": True,
    "ca_file": "/root/ca.crt",
    "password_file": "/root/password",
}


@pytest.fixture(autouse=True)
def _prepare_operator_and_client(example: UserExample) -> None:
    example.add_variables(elasticsearch_settle_timeout=300)
    give_client(example, "password", read_password(example))
    give_client(example, "ca.crt", read_ca(example))


def read_password(example: UserExample) -> str:
    return str(example.read_variables().get("vault_elastic", read_elasticsearch_password()))


def read_ca(example: UserExample) -> str:
    return (example.directory / "authority" / "ca.crt").read_text()


def give_client(example: UserExample, name: str, text: str) -> None:
    example.lab.execute("client", "sh", "-c", f'printf %s "$1" >/root/{name}', "sh", text)


def call(example: UserExample, method: str, path: str, body: object = None) -> Any:
    url = f"https://{example.lab.state.plan.node('es1').cable('service').ipv4}:9200/{path}"
    code, output = example.lab.execute(
        "client", "python3", "-c", REQUEST, method, url, json.dumps(body) if body else ""
    )
    assert code == 0, output
    return json.loads(output)


def get_master(example: UserExample) -> str:
    return str(call(example, "GET", "_cat/master?format=json")[0]["node"])


def read_all(example: UserExample, *command: str) -> set[str]:
    return {example.lab.execute(node, *command)[1] for node in example.nodes}


def watch(example: UserExample, title: str) -> AbstractContextManager[None]:
    return watch_clients(example, title, [PROBE], {"documents": {"outage_ms": 0, "blind_ms": 10000, "lost_writes": 0}})


def test_drain_undrain_and_move(example: UserExample) -> None:
    call(example, "PUT", "everywhere", {"settings": {"number_of_replicas": 2}})
    master = get_master(example)
    with watch(example, "Drain, undrain and move"):
        assert has_changed(run_verb(example, "drain", "--check", ha_node=master))
        assert get_master(example) == master
        run_verb(example, "drain", ha_node=master)
        assert get_master(example) != master
        shards = call(example, "GET", "_cat/shards?format=json")
        assert {row["index"] for row in shards if row["node"] == master} == {"everywhere"}
        assert not has_changed(run_verb(example, "drain", ha_node=master))
        run_verb(example, "undrain", ha_node=master)
        run_verb(example, "move", ha_node=master)
    assert get_master(example) == master


def test_backup_and_restore(example: UserExample) -> None:
    repositories = {"disk": {"type": "fs", "settings": {"location": SNAPSHOTS}}}
    example.add_variables(elasticsearch_repository_paths=[SNAPSHOTS], elasticsearch_snapshot_repositories=repositories)
    run_verb(example, "")
    for index in ("lost", "kept"):
        call(example, "PUT", f"{index}/_doc/1?refresh=true", {"text": "saved"})
    run_verb(example, "backup")
    run_verb(example, "restore_drill")
    call(example, "DELETE", "lost")
    call(example, "PUT", "kept/_doc/2?refresh=true", {"text": "newer"})
    run_verb(example, "restore", ha_backup="disk")
    assert [call(example, "GET", f"{index}/_count")["count"] for index in ("lost", "kept")] == [1, 2]
    call(example, "POST", "kept/_close")
    assert "ha_confirm" in run_verb(example, "restore", fails=True)
    run_verb(example, "restore", ha_confirm=True)
    assert call(example, "GET", "kept/_count")["count"] == 1
    # With a backup, the uninstall would keep its owner.
    example.add_variables(elasticsearch_snapshot_repositories={})
    call(example, "DELETE", "_snapshot/disk")
    example.shell("client", f"find {SNAPSHOTS} -mindepth 1 -delete")


def test_rotate_certificates_and_ca(example: UserExample) -> None:
    keys = read_all(example, "sha256sum", "/etc/elasticsearch/certs/node.key")
    former_ca = read_ca(example)
    with watch(example, "New keys, and a second CA"):
        assert "PRIVATE KEY" not in run_verb(example, "rotate", "-vvv", "--diff")
        assert keys.isdisjoint(read_all(example, "sha256sum", "/etc/elasticsearch/certs/node.key"))
        run_verb(example, "rotate", ha_secrets="ca")
    give_client(example, "ca.crt", read_ca(example))
    with watch(example, "The former CA is revoked"):
        run_verb(example, "rotate", ha_secrets="ca", ha_revoke=True)
    assert former_ca not in read_ca(example)
    assert read_all(example, "cat", "/etc/elasticsearch/certs/ca.crt") == {read_ca(example).strip()}


def test_restart(example: UserExample) -> None:
    command = ("systemctl", "show", "--property=InvocationID", "elasticsearch")
    starts = read_all(example, *command)
    with watch(example, "Restart of the master"):
        run_verb(example, "restart", ha_node=get_master(example))
    assert len(starts & read_all(example, *command)) == 2


def test_patch_night(example: UserExample) -> None:
    boots = read_all(example, "cat", "/proc/sys/kernel/random/boot_id")
    with watch(example, "Patch night"):
        run_verb(example, "maintain", maintain_reboot=True)
    assert boots.isdisjoint(read_all(example, "cat", "/proc/sys/kernel/random/boot_id"))
    assert call(example, "GET", "_cluster/settings")["persistent"] == {}


def test_rotate_password_and_then_nothing_is_left_to_do(example: UserExample) -> None:
    variables = {"ha_secrets": "password", "elasticsearch_former_password": read_password(example)}
    example.add_variables(vault_elastic=f"hidden-{secrets.token_hex(4)}")
    assert "only one password" in " ".join(run_verb(example, "rotate", fails=True, **variables).split())
    assert "hidden-" not in run_verb(example, "rotate", "-v", ha_confirm=True, **variables)
    give_client(example, "password", read_password(example))
    assert get_master(example)
    assert not has_changed(run_verb(example, ""))
