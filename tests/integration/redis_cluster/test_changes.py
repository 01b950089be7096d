# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Searches for a change that a running instance does not survive: every variable, and every directive of the server.

A change is refused, or carried out so that the instance keeps its keys and its identity, also if it is started again
half-way, and the next run finds nothing to do. The server is real; systemd is played by ``Machine.run``.
"""

from __future__ import annotations

import pwd
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
import role_docs
from module_utils.host.files import write_atomically
from module_utils.host.inspection import Inspector
from module_utils.host.process import HostError, poll
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.change.apply import apply_action
from module_utils.systems.redis_cluster.change.effects import describe_effects
from module_utils.systems.redis_cluster.change.instance.change import retire_instance, save_snapshot
from module_utils.systems.redis_cluster.change.instance.tls import switch_tls
from module_utils.systems.redis_cluster.change.validate import validate_node
from module_utils.systems.redis_cluster.config.acl import hash_password
from module_utils.systems.redis_cluster.config.unit import parse_service
from module_utils.systems.redis_cluster.read.local import LocalInstance
from module_utils.systems.redis_cluster.read.resp import Client, Credentials
from module_utils.systems.redis_cluster.read.state import read_state
from module_utils.systems.redis_cluster.types import Layout

sys.path.insert(0, str(Path(__file__).parents[2] / "unit"))

from redis_variables import FIREWALL, INSTALLATION, KERNEL, SUPPORT_FILES, TOPOLOGY, WITHOUT_EFFECT
from redis_world import PASSWORD, TEMPLATES, check_run, make_run

pytestmark = pytest.mark.needs_root


def certificate(path: Path, usage: str = "serverAuth,clientAuth") -> dict[str, Any]:
    """Write one that is its own CA, and return the variables for it."""
    words = f"openssl req -x509 -newkey ed25519 -noenc -subj /CN=test -keyout - -addext extendedKeyUsage={usage}"
    write_atomically(str(path), subprocess.check_output(words.split()))
    return {"tls_enabled": True, **{f"tls_{kind}_file": str(path) for kind in ("cert", "key", "ca")}}


class Machine:
    """One instance that has all slots and a key."""

    def __init__(self, root: Path, runtime_dir: str, port: int) -> None:
        self.root = root
        self.port = port
        self.effects: list[str] = []
        self.warnings: list[str] = []
        self.process: subprocess.Popen[bytes] | None = None
        self.layout = Layout(service_name="steadfast-redis", unit_dir=str(root), runtime_dir=runtime_dir)
        self.variables: dict[str, Any] = {
            **self.layout, "binary": f"{root}/bin/redis-server", "service_user": "nobody", "password": PASSWORD,
            "config_dir": f"{root}/etc", "data_dir": f"{root}/data", "replicas": 0,
            "instances": [{"port": port}], "address": "127.0.0.1", "bind": ["127.0.0.1"],
            "tls_cert_file": f"{root}/one.pem", "tls_key_file": f"{root}/one.pem", "tls_ca_file": f"{root}/one.pem",
        }  # fmt: skip

    @property
    def local(self) -> LocalInstance:
        return LocalInstance(self.layout, self.port)

    def run(self, words: Sequence[str]) -> tuple[int, str, str]:
        local = self.local
        if words[1] == "stop" and self.process:
            self.process.terminate()
            self.process.wait(60)
            shutil.rmtree(local.runtime_dir)
            self.process = None
        elif words[1] == "start":
            files = local.written
            service = parse_service(files.unit_text, self.port)
            user, group = pwd.getpwnam(service.find("User").value)[2:4]
            Path(local.runtime_dir).mkdir()
            shutil.chown(local.runtime_dir, user, group)
            for kind, text in {"conf": files.config_text, "acl": files.acl_text, "service": files.unit_text}.items():
                Path(local.runtime_dir, f"known.{kind}").write_text(text)
            self.process = subprocess.Popen(service.find("ExecStart").words[:4], user=user, group=group, cwd="/")
            assert poll(self.is_loaded, bool, 60, 0.01)
        elif words[1] in ("enable", "disable"):
            link = self.root / "multi-user.target.wants" / local.unit
            (link.touch if words[1] == "enable" else link.unlink)()
        return int(words[1] == "is-active"), "", ""

    def is_loaded(self) -> bool:
        assert self.process
        assert self.process.poll() is None
        running = self.local.read_if_running()
        return running is not None and running.settings.info["loading"] == "0"

    def call(self, *words: Any) -> Any:
        with self.local.connect() as client:
            return client.pipeline([words])[0]

    def render(self, **changes: Any) -> Any:
        """Return the config of this machine. Two more members exist only in the inventory."""
        run = make_run(**{**self.variables, **changes}, absent_members=["n2", "n3"])
        run.hosts = {"n1": run.hosts["n1"]}
        run.states = {"n1": run.states["n1"]}
        run.inventory = {"n2": {"address": "192.0.2.2"}, "n3": {"address": "192.0.2.3"}}
        return {**check_run(run).nodes["n1"].config, "is_coordinator": False}

    def change(self, **changes: Any) -> str:
        """Do what the role does. Return the action, or 'refused: why'."""
        try:
            config = self.render(**changes)
        except ValidationError as error:
            return f"refused: {error}"
        validation = validate_node(self.run, config)
        instance = validation["instances"][str(self.port)]
        invalid = [
            f"{entry['location']}: {entry['text']}"
            for entry in instance["files"]["findings"]
            if entry["rule"] == "config-invalid"
        ]
        unsafe = [f"{entry['text']}. {entry['remedy']}" for entry in instance["unsafe"]]
        if errors := [*validation["errors"], *validation["unmet"], *invalid, *unsafe]:
            return f"refused: {errors}"
        self.effects = describe_effects(instance["changes"])
        self.warnings = validation["warnings"]
        if instance["action"] == "start":
            apply_action(self.run, config, self.port, "start")
        elif instance["action"] != "none":
            identity = self.call("CLUSTER", "MYID")
            if instance["tls_switch"]:
                switch_tls(
                    {"it": instance["tls_switch"]},
                    Credentials(
                        password=PASSWORD, ca_file=f"{self.root}/one.pem", server_uids=[self.local.account.uid]
                    ),
                )
            apply_action(self.run, config, self.port, instance["action"])
            if instance["action"] == "restart":
                self.run(["systemctl", "stop"])
                self.run(["systemctl", "start"])
                apply_action(self.run, config, self.port, "restart_now")
            assert (self.call("DBSIZE"), self.call("CLUSTER", "MYID")) == (1, identity), changes
            assert validate_node(self.run, config)["instances"][str(self.port)]["reasons"] == [], changes
        self.variables.update(changes)
        return instance["action"]


@pytest.fixture
def machine(servers: Any, monkeypatch: pytest.MonkeyPatch) -> Iterator[Machine]:
    monkeypatch.setattr("module_utils.host.systemd.STOP_MARK", f"{servers.directory}/stopped-")
    # not tmp_path: other users have to get in
    with tempfile.TemporaryDirectory() as directory, tempfile.TemporaryDirectory(dir="/run") as runtime_dir:
        root = Path(directory)
        for path in (root / name for name in (".", "bin", "etc", "data", runtime_dir, "multi-user.target.wants")):
            path.mkdir(exist_ok=True)
            path.chmod(0o755)
        for flavour in ("redis", "valkey"):
            (root / "bin" / f"{flavour}-server").symlink_to("/usr/bin/redis-check-rdb")
        certificate(root / "one.pem")
        result = Machine(root, runtime_dir, servers.first)
        try:
            assert result.change() == "start"
            result.call("CLUSTER", "ADDSLOTSRANGE", 0, 16383)
            servers.wait_until(lambda: result.call("SET", "key", "value") == "OK")
            yield result
        finally:
            if result.process:
                result.process.kill()
                result.process.wait()


#: one after the other: variable, its new value, what that takes
VARIABLES = [
    ("mode", "standalone", "refused.*redis_cluster_mode"),
    ("data_dir", "/elsewhere", "refused.*redis_cluster_data_dir"),
    ("config_dir", "/elsewhere", "refused.*redis_cluster_config_dir"),
    ("service_name", "other", "refused.*runs with another redis_cluster_service_name"),
    ("unit_dir", "{root}/etc", "refused.*runs with another .*redis_cluster_unit_dir"),
    ("runtime_dir", "/run/elsewhere", "refused.*runs with another .*redis_cluster_runtime_dir"),
    ("password_enabled", False, "refused.*a password is declared"),
    ("password", PASSWORD + "!", "refused(?!.*restarted).*former_passwords"),
    ("maxmemory", "1kb", "refused.*less than the instance uses"),
    ("bind", ["127.0.0.1", "192.0.2.77"], "refused.*has no address"),
    ("config", {"maxmemory-polcy": "x"}, "refused.*did you mean maxmemory-policy"),
    ("config", {"appenddirname": "x"}, "refused.*appenddirname"),
    ("config", {"rename-command": "INFO x"}, "refused.*INFO needs one name"),
    ("limit_nofile", 32, "refused.*too low for the . clients"),
    ("config_template", "{root}/redis.conf.j2", "reload"),
    ("acl_template", "{root}/users.acl.j2", "reload"),
    ("unit_template", "{root}/steadfast-redis@.service.j2", "restart"),
    ("flavour", "valkey", "restart"),
    ("bind", ["127.0.0.1", "127.0.0.2"], "restart"),
    ("address", "127.0.0.2", "reload"),
    ("service_user", "daemon", "restart"),
    ("binary", "{root}/bin/valkey-server", "restart"),
    ("appendonly", False, "restart"),
    ("appendonly", True, "restart"),
    ("protected_mode", False, "reload"),
    ("node_timeout", 3000, "reload"),
    ("append_fsync", "no", "reload"),
    ("save_points", [], "reload"),
    ("maxmemory_policy", "allkeys-lru", "reload"),
    ("memory_percent", 50, "reload"),
    ("require_full_coverage", True, "reload"),
    ("enabled", False, "reload"),
    ("tls_enabled", True, "restart"),
    ("tls_cert_file", "/nonexistent", "refused.*server refuses"),
    ("tls_key_file", "/nonexistent", "refused.*server refuses"),
    ("tls_ca_file", "/nonexistent", "refused.*server refuses"),
    ("tls_client_auth", "optional", "reload"),
    ("tls_port_offset", 1, "restart"),
    ("keep_clear_port", True, "restart"),
    ("tls_enabled", False, "restart"),
    ("config", {"rename-command": ["CONFIG other", "ACL hidden"]}, "restart"),
    ("former_passwords", ["1234567890123456"], "reload"),
    ("maxmemory", "64mb", "reload"),
    ("config", {"rename-command": ['CONFIG ""', 'ACL ""']}, "restart"),
    ("users", [{"name": "app", "passwords": [PASSWORD]}], "restart"),
    ("tls_enabled", True, "refused.*needs CONFIG"),
    ("appendonly", False, "refused.*appendonly"),
    ("limit_nofile", 2000, "restart"),
    ("memory_max", "1G", "restart"),
    ("unit_extra", "Nice=1", "restart"),
]
#: variable -> what the plan says that clients notice, apart from a restart. Of the others they notice nothing.
EFFECTS = {
    "bind": "address that is removed",
    "address": "sent to the new address",
    "appendonly": "a crash loses",
    "append_fsync": "a crash loses",
    "save_points": "a crash loses",
    "node_timeout": "duration of a failover",
    "maxmemory": "evicted",
    "maxmemory_policy": "evicted",
    "memory_percent": "evicted",
    "memory_max": "the kernel kills",
    "require_full_coverage": "while a shard is down",
    "tls_enabled": "port that is closed",
    "tls_port_offset": "port that is closed",
    "keep_clear_port": "port that is closed",
    "tls_client_auth": "need a certificate",
    "config": "under its former name",
    "former_passwords": "removed password",
    "users": "removed password",
    "enabled": "after a reboot",
    "limit_nofile": "connections are refused",
    "unit_extra": "^not known for Nice$",
    "config_template": "closed at the new limit",
    "acl_template": "removed password",
    "unit_template": "^not known for IPAddressDeny$",
}
#: template of the role -> the line that the user's copy has in addition
ADDED_LINES = {
    "redis.conf.j2": "timeout 9000",
    "users.acl.j2": "user other off",
    "steadfast-redis@.service.j2": "[Service]\nIPAddressDeny=192.0.2.0/24",
}


def test_every_variable_is_changed_without_a_loss_or_refused(machine: Machine) -> None:
    options = role_docs.read_entry_points(role_docs.ROOT / "roles" / "redis_cluster")["main"]["options"]
    tested = {row[0] for row in (*VARIABLES, *TOPOLOGY, *INSTALLATION, *SUPPORT_FILES, *FIREWALL, *KERNEL)}
    assert {name.removeprefix("redis_cluster_") for name in options} == tested | set(WITHOUT_EFFECT)
    for name, line in ADDED_LINES.items():
        (machine.root / name).write_text(f"{(TEMPLATES / name).read_text()}{line}\n")
    for name, value, expected in VARIABLES:
        machine.call("CONFIG", "REWRITE")
        result = machine.change(**{name: value.format(root=machine.root) if isinstance(value, str) else value})
        assert re.match(expected, result), (name, result)
        if not result.startswith("refused"):
            effects = "; ".join(machine.effects)
            assert re.search(EFFECTS.get(name, "^$"), effects), (name, effects)
            assert ("not known" in effects) == name.startswith("unit_"), (name, effects)


@pytest.mark.slow
def test_every_directive_is_changed_and_removed_without_a_loss_or_refused(machine: Machine) -> None:
    reply = machine.call("CONFIG", "GET", "*")
    for key, value in sorted(zip(reply[::2], reply[1::2])):
        other = {"yes": "no", "no": "yes"}.get(value) or (str(int(value) + 1) if value.isdigit() else f"{value}x")
        if not machine.change(config={key: other}).startswith("refused"):
            assert machine.change(config={}) in ("reload", "restart"), key
            assert machine.call("CONFIG", "GET", key) == [key, value]


def test_a_certificate_is_checked_before_it_is_used_and_loaded_when_it_is_renewed(machine: Machine) -> None:
    first = machine.root / "one.pem"
    other = machine.root / "other.pem"
    assert "is not accepted" in machine.change(**certificate(other, "serverAuth"))
    # good by itself, but the node that switches has another CA
    with pytest.raises(HostError, match=r"was undone.*certificate verify failed"):
        machine.change(**certificate(other))
    assert machine.change() == "none"
    assert machine.change(tls_enabled=True) == "restart"
    assert machine.change(**certificate(first)) == "reload"
    login = Credentials(password=PASSWORD, uses_tls=True, ca_file=str(first), server_uids=[machine.local.account.uid])
    Client("127.0.0.1", machine.port, login).close()


def test_an_instance_starts_from_the_snapshot_for_a_rollback(machine: Machine) -> None:
    identity = machine.call("CLUSTER", "MYID")
    directory = f"{machine.root}/data/before"
    save_snapshot(machine.local, directory)
    machine.call("FLUSHALL")
    machine.run(["systemctl", "stop"])
    assert "without its files. Check the name" in machine.change(data_dir=f"{directory}-misspelt")
    assert machine.change(data_dir=directory) == "start"
    assert (machine.call("DBSIZE"), machine.call("CLUSTER", "MYID")) == (1, identity)


def test_a_template_of_the_user_with_an_include(machine: Machine) -> None:
    template = machine.root / "my.conf.j2"
    included = machine.root / "site.conf"
    template.write_text(f"include {included}\n{(TEMPLATES / 'redis.conf.j2').read_text()}\nHZ '17'\n")
    assert f".conf:1 (rendered from {template}): cannot read" in machine.change(config_template=str(template))
    write_atomically(str(included), b"port 6379\nslowlog-max-len many\n")
    assert f"{included}:2 (included by {template}): the server refuses" in machine.change(config_template=str(template))
    write_atomically(str(included), b"port 6379\ntcp-backlog 77\n")
    assert machine.change(config_template=str(template)) == "restart"
    assert machine.call("CONFIG", "GET", "hz") + machine.call("CONFIG", "GET", "tcp-backlog") == [
        "hz", "17", "tcp-backlog", "77",
    ]  # fmt: skip
    assert machine.change() == "none"
    # The directive is gone from the file, so only the age of the file shows the change.
    write_atomically(str(included), b"port 6379\n")
    assert machine.change() == "restart"


@pytest.mark.parametrize(("name", "value"), [("cluster-replica-no-failover", "yes"), ("slowlog-max-len", "77")])
def test_a_restart_keeps_a_directive_that_was_set_by_hand(machine: Machine, name: str, value: str) -> None:
    machine.call("CONFIG", "SET", name, value)
    apply_action(machine.run, machine.render(), machine.port, "restart_now")
    assert machine.call("CONFIG", "GET", name)[1] == value


def test_users_that_were_changed_by_hand_stay_so(machine: Machine) -> None:
    def declare_users(password: str, *names: str) -> list[dict[str, Any]]:
        return [
            {"name": name, "passwords": [password if name == "off" else PASSWORD], "rules": "~* +@all"}
            for name in names
        ]

    def read_users() -> dict[str, list[str]]:
        return {line.split()[1]: line.split()[2:] for line in machine.call("ACL", "LIST")}

    assert machine.change(users=declare_users(PASSWORD, "off", "deleted", "limited", "removed")) == "reload"
    for words in ("SETUSER off off", "DELUSER deleted", "SETUSER limited -set", "SETUSER added on >x (~a +get)"):
        machine.call("ACL", *words.split())
    assert machine.change() == "none"
    assert "users added, deleted, limited, off stays so" in machine.warnings[0]
    assert machine.change(users=declare_users(f"{PASSWORD}!", "off", "deleted", "limited", "new")) == "reload"
    after_reload = read_users()
    apply_action(machine.run, machine.render(), machine.port, "restart_now")
    for users in (after_reload, read_users()):
        assert sorted(users) == ["added", "default", "limited", "new", "off"]
        assert {"off", f"#{hash_password(f'{PASSWORD}!')}"} <= set(users["off"])
        assert ("-set" in users["limited"], "(~a" in users["added"]) == (True, True)


def test_verify_names_users_that_cannot_log_in(machine: Machine) -> None:
    machine.change(users=[{"name": name, "passwords": [PASSWORD]} for name in ("off", "other")])
    machine.call("ACL", "SETUSER", "off", "off")
    machine.call("ACL", "SETUSER", "other", "resetpass", ">x")
    arguments: Any = {
        **machine.layout,
        "ports": [machine.port],
        "nodes": [],
        "service_users": ["nobody"],
        "absent": [],
        "write_test": True,
        "check_majority": False,
    }
    state = read_state(Inspector(machine.run), arguments)
    assert "cannot log in as other with a declared password" in state["problems"][0]
    assert "cannot log in as off: it was switched off by hand" in state["instance_warnings"][0]


def test_a_unit_that_was_disabled_by_hand_stays_so(machine: Machine) -> None:
    machine.run(["systemctl", "disable"])
    assert machine.change(node_timeout=3000) == "reload"
    assert "was disabled by hand and stays so" in machine.warnings[0]
    assert not machine.local.is_enabled
    assert [machine.change(enabled=value) for value in (False, True)] == ["reload", "reload"]
    assert machine.local.is_enabled


def test_an_instance_with_slots_is_not_retired(machine: Machine) -> None:
    with pytest.raises(HostError, match="still a member"):
        retire_instance(machine.run, machine.local)
    assert machine.call("GET", "key") == "value"


@pytest.mark.parametrize(
    ("old", "new", "refusal"),
    [("guard.py", "other.py", "no ExecStartPre runs guard.py"), ("/usr/bin/python3", "/no/python", "need /no/python")],
)
def test_a_unit_whose_start_guard_cannot_run_is_refused(machine: Machine, old: str, new: str, refusal: str) -> None:
    template = machine.root / "my.service.j2"
    template.write_text((TEMPLATES / "steadfast-redis@.service.j2").read_text().replace(old, new))
    assert refusal in machine.change(unit_template=str(template))


def test_an_instance_that_was_stopped_by_hand_gets_its_files_and_stays_stopped(machine: Machine) -> None:
    machine.run(["systemctl", "stop"])
    config = {**machine.render(node_timeout=3000), "left_stopped": [machine.port]}
    for action in ("reload", "none"):
        assert validate_node(machine.run, config)["instances"][str(machine.port)]["action"] == action
        apply_action(machine.run, config, machine.port, "reload")
    assert (machine.process, machine.local.written.config.get("cluster-node-timeout")) == (None, "3000")
    arguments: Any = {
        **machine.layout,
        "nodes": [],
        "service_users": ["nobody"],
        "write_test": False,
        "check_majority": False,
    }
    with mock.patch.object(LocalInstance, "is_stopped_by_hand", return_value=True):
        assert read_state(Inspector(machine.run), {**arguments, "ports": [machine.port]})["problems"] == []
        assert "stopped by hand" in read_state(Inspector(machine.run), {**arguments, "ports": None})["problems"][0]
