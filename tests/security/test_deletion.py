# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks delete only what they wrote, on a machine with shares, shared directories and other applications."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator, Mapping
from contextlib import contextmanager

import pytest
from steadfast_examples import Example
from steadfast_verbs import has_changed, run_verb

NODE = "node1"
STANDALONE = {"redis_cluster_mode": "standalone", "redis_cluster_instances": [{"port": 7000}]}


class OneNode(Example):
    """A system on a single machine."""

    @property
    def groups(self) -> Mapping[str, tuple[str, ...]]:
        return {self.system: (NODE,)}

    def write_inventory(self) -> None:
        super().write_inventory()
        inventory = {group: {"hosts": {NODE: None}} for group in super().groups}
        (self.directory / "inventory.yml").write_text(json.dumps(inventory))

    def shell(self, script: str) -> str:
        code, output = self.lab.execute(NODE, "sh", "-ec", f"exec 2>&1; {script}", timeout=180)
        assert code == 0, f"{script}: {output}"
        return output.strip()

    def refuse(self, verb: str, **variables: object) -> str:
        output = run_verb(self, verb, fails=True, **variables)
        assert not has_changed(output)
        return " ".join(output.split())


@contextmanager
def boot(system: str, **variables: object) -> Iterator[OneNode]:
    machine = OneNode(system, purpose="deletion", variables=variables)
    try:
        machine.boot()
        machine.shell("mkdir /srv/share; echo canary >/srv/share/photo")
        yield machine
        assert machine.shell("cat /srv/share/photo") == "canary"
    finally:
        if not os.environ.get("STEADFAST_KEEP"):
            machine.remove()


def test_tomcat_leaves_a_share_in_an_application_and_the_site_of_another() -> None:
    uploads = "/var/lib/steadfast-tomcat/instances/main/webapps/shop/uploads"
    with boot(
        "tomcat",
        tomcat_applications=[{"name": "shop", "file": "{{ example_dir }}/demo-{{ release | default(1) }}.war"}],
        tomcat_drain_seconds=1,
        mod_jk_sites=[{"name": "shop", "server_name": "shop.example.org", "mounts": ["/shop/*"]}],
    ) as machine:
        run_verb(machine, "")
        machine.shell(f"chown -R tomcat /srv/share; mkdir {uploads}; mount --bind /srv/share {uploads}")
        assert f"mounted at {uploads}" in machine.refuse("", release=2, ha_accept="restart-without-spare")
        assert f"mounted at {uploads}" in machine.refuse("uninstall", ha_confirm=True)
        assert not has_changed(run_verb(machine, ""))
        # With another date, Tomcat itself would delete the application at its start.
        machine.shell("touch /var/lib/steadfast-tomcat/applications/*.war")
        assert f"mounted at {uploads}" in machine.refuse("restart", ha_confirm=True)
        machine.shell(f"umount {uploads}")
        run_verb(machine, "", release=2, ha_accept="restart-without-spare")
        machine.shell("echo 'Listen 81' >/etc/apache2/sites-available/wiki.conf; a2ensite wiki")
        key_store = "/var/lib/steadfast-tomcat/instances/main/conf/keystore.p12"
        machine.shell(f"echo key >{key_store}")
        run_verb(machine, "uninstall", ha_confirm=True)
        machine.shell(f"test -s {key_store}")
        run_verb(machine, "uninstall", ha_confirm=True, ha_delete_data="tomcat")
        machine.shell("systemctl is-active apache2; systemctl is-enabled apache2; apache2ctl -t")
        machine.shell("test ! -e /var/lib/steadfast-tomcat; test ! -e /etc/apache2/steadfast")


@pytest.mark.parametrize("use", ["runs", "is enabled", "has data"])
def test_redis_cluster_leaves_the_server_of_another_application(use: str) -> None:
    with boot("redis_cluster", **STANDALONE) as machine:
        run_verb(machine, "")
        machine.shell("systemctl start redis-server; redis-cli set key canary; redis-cli save")
        if use != "runs":
            machine.shell("systemctl stop redis-server")
        if use == "is enabled":
            machine.shell("systemctl enable redis-server")
        run_verb(machine, "uninstall", ha_confirm=True)
        machine.shell("grep -q canary /var/lib/redis/dump.rdb; id redis")
        if use == "is enabled":
            machine.shell("systemctl start redis-server")
        if use != "has data":
            assert machine.shell("test -e /etc/redis/redis.conf; redis-cli get key") == "canary"


def test_redis_cluster_stands_beside_foreign_entries() -> None:
    with boot("redis_cluster", **STANDALONE, redis_cluster_data_dir="/srv") as machine:
        machine.shell("chgrp staff /srv; chmod 775 /srv")
        run_verb(machine, "")
        assert not has_changed(run_verb(machine, ""))
        machine.shell("mkdir /srv/7000/share; mount --bind /srv/share /srv/7000/share")
        deleting = {"ha_confirm": True, "ha_delete_data": "redis_cluster"}
        assert "mounted at /srv/7000/share" in machine.refuse("uninstall", **deleting)
        machine.shell("umount /srv/7000/share; rmdir /srv/7000/share")
        run_verb(machine, "uninstall", **deleting)
        assert machine.shell("stat -c '%G %a' /srv") == "staff 775"
        machine.shell("test ! -e /srv/7000; test ! -e /usr/bin/redis-cli; ! id redis")


def test_elasticsearch_takes_and_empties_no_shared_directory() -> None:
    with boot(
        "elasticsearch",
        elasticsearch_ca_dir="{{ example_dir }}/authority",
        elasticsearch_security_enabled=True,
        elasticsearch_password="a-password-for-the-lab",
        elasticsearch_keystore={"bootstrap.password": "{{ elasticsearch_password }}"},
    ) as machine:
        shared = {
            "elasticsearch_log_dir": "/var/log",
            "elasticsearch_data_dir": "/srv",
            "elasticsearch_config_dir": "/etc",
        }
        output = machine.refuse("", **shared)
        assert all(f"{variable}: {path} has entries" in output for variable, path in shared.items())
        disk = {"elasticsearch_data_dir": "/srv/disk"}
        machine.shell("mkdir -p /srv/disk/postgres /srv/disk/lost+found; chmod 1777 /srv/disk")
        run_verb(machine, "", **disk)
        assert not has_changed(run_verb(machine, "", **disk))
        machine.shell("echo canary >/srv/disk/postgres/table")
        run_verb(machine, "uninstall", ha_confirm=True, ha_delete_data="elasticsearch", **disk)
        assert machine.shell("cd /srv/disk; stat -c %U:%a .; ls -A; cat postgres/table").split() == [
            "root:1777",
            "lost+found",
            "postgres",
            "canary",
        ]
        assert not machine.shell("find /etc /opt /var/lib /var/log -maxdepth 1 -name '*elasticsearch*'")
