# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""TLS, named users, and a cluster that has too few masters for a vote."""

from __future__ import annotations

import subprocess
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from module_utils.drill.probe.run_directory import RunDirectory
from module_utils.drill.probe.samples import read_recording_file
from module_utils.drill.probe.spec import parse_run
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.change.topology.reconcile import read_settled_topology
from module_utils.systems.redis_cluster.read.discovery import read_view
from module_utils.systems.redis_cluster.read.report import check_writes
from module_utils.systems.redis_cluster.read.resp import CommandError, Credentials

OPENSSL = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=test".split()


def test_a_cluster_with_tls_only(servers: Any, tmp_path: Path) -> None:
    cert = str(tmp_path / "cert.pem")
    key = str(tmp_path / "key.pem")
    subprocess.run([*OPENSSL, "-keyout", key, "-out", cert], capture_output=True, check=True)
    servers.credentials = replace(servers.credentials, uses_tls=True, ca_file=cert, cert_file=cert, key_file=key)
    desired = servers.declare("aabbcc")
    tls = ["--tls-cluster", "yes", "--tls-replication", "yes", "--tls-cert-file", cert, "--tls-key-file", key]
    # On a busy machine 30 handshakes take longer than a short timeout, and all links would start over for ever.
    tls += ["--cluster-node-timeout", "10000"]
    for instance in desired.instances:
        port = str(instance.port)
        servers.start(instance.address, more=[*tls, "--tls-ca-cert-file", cert, "--port", "0", "--tls-port", port])
    servers.operate(desired)
    assert servers.problems(desired, 10) == []
    topology = read_settled_topology(desired.instances, servers.credentials, 10)[1]
    assert check_writes(topology, servers.credentials) == []
    # Slots move by TLS, too: this one with a key, from one master to another.
    source, target = topology.list_serving_masters()[:2]
    slot = min(source.slots)
    with servers.client(source.address) as first, servers.client(target.address) as second:
        name = next(f"k{n}" for n in range(10**6) if first.call("CLUSTER", "KEYSLOT", f"k{n}") == slot)
        first.call("SET", name, "kept")
        second.call("CLUSTER", "SETSLOT", slot, "IMPORTING", source.id)
        first.call("CLUSTER", "SETSLOT", slot, "MIGRATING", target.id)
    servers.operate(desired)
    with servers.client(target.address) as second:
        assert second.call("GET", name) == "kept"
    without = Credentials(password=servers.credentials.password, timeout=2)
    assert read_view(desired.instances[0].address, "a0", without).error != ""
    without_ca = replace(servers.credentials, ca_file="")
    assert "certificate verify failed" in read_view(desired.instances[0].address, "a0", without_ca).error

    secret = tmp_path / "password"
    secret.write_text(servers.credentials.password)
    probe = {"name": "keys", "kind": "redis", "target": desired.instances[0].host, "port": desired.instances[0].port}
    probe.update(tls=True, ca_file=cert, cert_file=cert, key_file=key, password_file=str(secret), wait=1)
    run = RunDirectory(str(tmp_path / "runs"), "r1")
    run.start(parse_run({"run_id": "r1", "max_seconds": 600, "probes": [probe]}))
    try:
        servers.wait_until(lambda: len(read_recording_file(run.get_samples_path()).samples[0]) >= 20)
    finally:
        run.stop()
    run.read_back()
    recording = read_recording_file(run.get_samples_path())
    # On a busy machine a request can be late; none was refused.
    outcomes = [sample.outcome.value for sample in recording.samples[0]]
    assert set(outcomes) <= {"ok", "timeout", "local"}
    answered = outcomes.count("ok")
    assert 0 < answered <= len(recording.readbacks[0]["numbers"]) <= len(outcomes)


@pytest.mark.slow
def test_a_named_user_is_let_in_and_moves_slots_as_itself(six: Any) -> None:
    servers, desired = six
    for instance in desired.instances:
        with servers.client(instance.address) as client:
            client.call("ACL", "SETUSER", "keeper", "on", ">another-long-secret", "~*", "&*", "+@all")
            client.call("ACL", "SETUSER", "reader", "on", ">reader-long-secret", "~*", "+@read")
    plain = servers.credentials
    servers.credentials = replace(plain, username="reader", password="reader-long-secret")
    with pytest.raises(ValidationError, match="not permitted"):
        servers.operate(desired)
    servers.credentials = replace(plain, username="keeper", password="another-long-secret")
    servers.operate(desired)
    with servers.client(desired.instances[0].address) as client:
        client.call("ACL", "SETUSER", "default", "nopass", "allcommands")
        assert client.call("ACL", "WHOAMI") == "keeper"
    more = servers.declare("aaabbbcc")
    servers.start(*(i.address for i in more.instances if i.address not in servers.processes))
    for address in (i.address for i in more.instances if i not in desired.instances):
        named = servers.credentials
        servers.credentials = plain
        with servers.client(address) as client:
            client.call("ACL", "SETUSER", "keeper", "on", ">another-long-secret", "~*", "&*", "+@all")
        servers.credentials = named
    outcome = servers.operate(more)
    assert outcome.moved_slots == 4096


@pytest.mark.slow
def test_a_takeover_without_a_quorum_needs_consent(six: Any) -> None:
    servers, desired = six
    servers.operate(desired)
    topology = read_settled_topology(desired.instances, servers.credentials, 10)[1]
    dead = [master.address for master in topology.list_serving_masters()][:2]
    for address in dead:
        servers.kill(address)
        (servers.directory / address.replace(":", "-") / "nodes.conf").unlink()
        servers.start(address)
    with pytest.raises(ValidationError, match="takeover"):
        servers.operate(desired, timeout=4)
    with_takeover = servers.declare("aabbcc", allowed_repairs=["takeover"])
    servers.operate(with_takeover, timeout=15)
    servers.wait_until(lambda: [p for p in servers.problems(desired) if "would stop the cluster" not in p] == [])


def test_an_error_has_the_message_of_the_server(six: Any) -> None:
    servers, desired = six
    with servers.client(desired.instances[0].address) as client, pytest.raises(CommandError, match="unknown command"):
        client.call("NONSENSE")
