# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A local user and the account of the node attack the playbooks for Elasticsearch. The tests run in order."""

from __future__ import annotations

import hashlib
import io
import json
import shlex
import zipfile
from collections.abc import Iterator, Mapping
from pathlib import Path

import pytest
from steadfast_estates import SECRET_MARK, Estate
from steadfast_verbs import has_changed, open_example, run_verb

FAKE = Path(__file__).with_name("fake_database.py")
PASSWORD = f"{SECRET_MARK}-of-elastic"
CHANGE = {
    "elasticsearch_keystore": {"keystore.seed": "a-seed-for-this-test"},
    "elasticsearch_replace_config": True,
    "elasticsearch_settle_timeout": 300,
}


class OneNode(Estate):
    @property
    def groups(self) -> Mapping[str, tuple[str, ...]]:
        return {"elasticsearch": ("es1",)}

    def build(self) -> None:
        self.boot()
        self.run_script(str(Path(__file__).with_name("build_elasticsearch.sh")))


@pytest.fixture(scope="module")
def estate() -> Iterator[Estate]:
    with open_example(OneNode("elasticsearch", "hostile")) as opened:
        yield opened


@pytest.fixture(autouse=True)
def remove_fakes(estate: Estate) -> None:
    shell(estate, "pkill -9 -U mallory -f 'fake.py|server' || true; rm -rf /home/mallory/*")
    shell(estate, f"echo {shlex.quote(FAKE.read_text())} >/opt/fake.py; chmod 644 /opt/fake.py")


def shell(estate: Estate, command: str) -> str:
    code, output = estate.lab.execute("es1", "bash", "-ec", command)
    assert code == 0, command
    return output


def start_fake(estate: Estate) -> None:
    shell(
        estate,
        "cd /home/mallory; mkdir config; grep seed_hosts /opt/es/config/elasticsearch.yml >config/elasticsearch.yml; "
        "echo 'http.port: 9500' >>config/elasticsearch.yml; chown -R mallory .; "
        "setsid -f setpriv --reuid=1300 --regid=1300 --clear-groups python3 /opt/fake.py java $PWD/log 0.0.0.0 9500 - "
        "-Des.path.home=$PWD org.elasticsearch.bootstrap.Elasticsearch &>/dev/null; "
        "until [ -e log ]; do sleep 0.1; done",
    )


def plant_marker(estate: Estate) -> None:
    shell(estate, "install -m 666 /dev/null /srv/mark")
    shell(estate, "sed -i '1a id -un >>/srv/mark' /opt/es/bin/elasticsearch-{keystore,plugin}")


def build_plugin(estate: Estate) -> dict[str, str]:
    version = json.loads((estate.directory / "elasticsearch.json").read_text())["version"]
    path = estate.directory / "empty.zip"
    jar = io.BytesIO()
    with zipfile.ZipFile(jar, "w") as archive:
        archive.writestr("readme", "")
    with zipfile.ZipFile(path, "w") as archive:
        descriptor = f"name=empty\ndescription=none\nversion=1\njava.version=21\nelasticsearch.version={version}\n"
        archive.writestr("stable-plugin-descriptor.properties", descriptor)
        archive.writestr("named_components.json", "{}")
        archive.writestr("empty.jar", jar.getvalue())
        archive.writestr("config/words.txt", "word")
    return {"name": "empty", "file": str(path), "checksum": f"sha256:{hashlib.sha256(path.read_bytes()).hexdigest()}"}


def test_a_node_that_was_started_by_hand_is_verified_without_variables(estate: Estate) -> None:
    assert "shop is green" in " ".join(run_verb(estate, "verify", target="all").split())


def test_only_the_named_account_gets_the_password(estate: Estate) -> None:
    start_fake(estate)
    variables = {"target": "all", "elasticsearch_password": PASSWORD}
    assert "shop is green" in " ".join(
        run_verb(estate, "verify", **variables, elasticsearch_service_user="esuser").split()
    )
    assert "Authorization" not in shell(estate, "cat /home/mallory/log")


def test_a_fake_does_not_get_into_the_adopted_cluster(estate: Estate) -> None:
    start_fake(estate)
    estate.forget_adoption()
    estate.run_playbook("steadfast.ha.adopt")
    texts = "".join(path.read_text() for path in estate.directory.glob("adopted/*/**/*.yml"))
    assert "esuser" in texts
    assert "mallory" not in texts


def test_check_mode_does_not_run_the_accounts_tool_as_root(estate: Estate) -> None:
    plant_marker(estate)
    run_verb(estate, "", "--check", target=estate.adopt(), **CHANGE)
    assert set(shell(estate, "cat /srv/mark").split()) == {"esuser"}


def test_keystore_plugins_and_data_change_with_the_rights_of_the_account(estate: Estate) -> None:
    plant_marker(estate)
    variables = {**CHANGE, "elasticsearch_plugins": [build_plugin(estate)], "elasticsearch_data_dir": "/srv/es"}
    run_verb(estate, "", target="es1", **variables)
    assert not has_changed(run_verb(estate, "", target="es1", **variables))
    assert set(shell(estate, "cat /srv/mark").split()) == {"esuser"}
    assert shell(estate, "stat -c %U /opt/es/plugins/empty/empty.jar; cat /opt/es/config/empty/*") == "root\nword"


def test_a_fake_gets_no_password_on_a_host_without_a_node(estate: Estate) -> None:
    estate.forget_adoption()
    shell(estate, "systemctl disable --now elasticsearch || true")
    shell(estate, "rm -f /etc/systemd/system/elasticsearch.service; systemctl daemon-reload")
    start_fake(estate)
    output = run_verb(estate, "verify", fails=True, target="all", elasticsearch_password=PASSWORD)
    assert "Authorization" not in shell(estate, "cat /home/mallory/log")
    assert "of the user mallory" in " ".join(output.split())
