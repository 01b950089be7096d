# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The recipes of Elasticsearch's pages with the official client, the vendor's tools and Debian's exporter."""

from __future__ import annotations

import json
import re
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
import yaml
from module_utils.host.process import poll
from module_utils.systems.elasticsearch.config.built_in import check_names
from module_utils.systems.elasticsearch.config.declared import BUILT_IN_USERS
from steadfast_examples import ROOT, Example
from steadfast_verbs import has_changed, open_example, run_verb

pytestmark = pytest.mark.logged
PAGES = "".join(page.read_text(encoding="utf-8") for page in sorted(ROOT.glob("docs/systems/elasticsearch-*.md")))
ELASTIC = ["elastic", "hidden-example-1"]
SHOP = ["shop", "hidden-example-2"]


def read_block(language: str, word: str) -> str:
    """Return the first block of code on the pages that has a word."""
    return next(block for block in re.findall(rf"(?s)```{language}\n(.*?)```", PAGES) if word in block)


VARIABLES = {
    **yaml.safe_load(read_block("yaml", "elasticsearch_ca_dir")),
    **yaml.safe_load(read_block("yaml", "elasticsearch_users")),
    **yaml.safe_load(read_block("yaml", "elasticsearch_index_templates").replace("/srv/", "/srv/shared/")),
    # The lab's server lacks the module for them.
    "elasticsearch_snapshot_policies": {},
    "elasticsearch_certificate_names": ["search.example.net"],
    "vault_shop": SHOP[1],
    "vault_kibana": "hidden-example-3",
    "vault_exporter": "hidden-example-4",
}
EXAMPLE = Example("elasticsearch", "workload", VARIABLES)
CA = EXAMPLE.directory / "authority" / "ca.crt"
#: the timeouts and retries of the page
OPTIONS = {
    name: json.loads(value.lower()) for name, value in re.findall(r"(\w+)=(\d+|True)", read_block("python", "retry"))
}


def shell(node: str, command: str) -> str:
    code, output = EXAMPLE.lab.execute(node, "bash", "-ec", f"exec 2>&1; {command}", timeout=300)[:2]
    assert not code, output
    return output


def get_url(node: str) -> str:
    hosts = json.loads((EXAMPLE.directory / "lab-inventory.yml").read_text())["all"]["hosts"]
    return f"https://{hosts[node]['lab_addresses']['service']}:9200"


def start_application(function: str, **options: object) -> subprocess.Popen[str]:
    defaults = {"hosts": list(map(get_url, EXAMPLE.nodes)), "ca_certs": str(CA), "basic_auth": SHOP, **OPTIONS}
    network = ["nsenter", "--net", f"--target={EXAMPLE.lab.state.nodes['client'].pid}"]
    program = [sys.executable, str(Path(__file__).with_name("elasticsearch_application.py")), function]
    return subprocess.Popen(
        ["timeout", "900", *network, *program, json.dumps({**defaults, **options})],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    )


def ask_application(function: str, **options: object) -> Any:
    """Return the result, or None after an error."""
    return json.loads(start_application(function, **options).communicate(timeout=120)[0] or "null")


def count_documents() -> int:
    return int(ask_application("count", basic_auth=ELASTIC)["documents"])


@contextmanager
def watch(longest_pause_s: float) -> Iterator[None]:
    """Write during the block. No request may fail, and each document has to be there once."""
    before = count_documents()
    with start_application("write") as application:
        time.sleep(10)
        yield
        result = json.loads(application.communicate(timeout=120)[0])
    print("official client:", result)
    assert count_documents() - before == result["documents"] > 0
    assert max(result["pauses_s"], default=0) < longest_pause_s


@pytest.fixture(scope="module", autouse=True)
def _cluster() -> Iterator[None]:
    with open_example(EXAMPLE):
        with start_application("write") as application:
            time.sleep(5)
            assert json.loads(application.communicate(timeout=120)[0])["documents"]
        yield


def test_a_new_cluster_has_the_default_roles_and_the_declared_template() -> None:
    for roles in ask_application("describe", basic_auth=ELASTIC)["roles"].values():
        assert {"master", "data", "ingest", "ml", "remote_cluster_client", "transform"} <= set(roles)
    assert ask_application("count", basic_auth=ELASTIC)["shards"] == 3
    assert not has_changed(run_verb(EXAMPLE, ""))


def test_the_client_finds_all_nodes_by_sniffing() -> None:
    url = get_url("es1").replace("//", f"//{':'.join(SHOP)}@")
    assert ask_application("describe", hosts=[url], sniff_on_start=True)["answers"] == EXAMPLE.nodes


def test_the_certificates_pass_the_strict_check_that_python_3_13_makes() -> None:
    subprocess.run(["openssl", "verify", "-x509_strict", "-CAfile", CA, CA.with_name("es1.crt")], check=True)


@pytest.mark.parametrize(("name", "is_valid"), [("es1", True), ("search.example.net", True), ("es2", False)])
def test_the_client_checks_the_name_in_the_certificate(name: str, is_valid: bool) -> None:
    assert bool(ask_application("describe", hosts=[get_url("es1")], ssl_assert_hostname=name)) == is_valid


def test_each_built_in_role_and_user_of_the_server_is_known() -> None:
    roles, users = ask_application("list_reserved", basic_auth=ELASTIC)
    assert set(users) == BUILT_IN_USERS
    assert "superuser" in roles
    for name in roles:
        assert check_names([{"kind": "security_role", "name": name, "body": {}}], (9, 5, 3), True), name


def test_the_tools_of_the_vendor_work_as_the_page_says() -> None:
    commands = re.sub(r"(?m)^\$ ", "", read_block("console", "elasticsearch-reset-password"))
    commands = commands.replace("sudo -u elasticsearch", "runuser -u elasticsearch --").replace("sudo ", "")
    assert "New value" in shell("es1", f"export ES_JAVA_HOME=/usr\n{commands}")
    # The run sets the declared password again.
    assert re.search(r"kibana_system\s+\(password\)", run_verb(EXAMPLE, ""))


def test_the_exporter_of_debian_reads_all_that_it_asks_for() -> None:
    shell("client", "apt-get update; apt-get install -y --no-install-recommends prometheus-elasticsearch-exporter curl")
    shell("client", f"echo '{CA.read_text()}' >/root/ca.crt")
    metrics = shell(
        "client",
        f"ES_USERNAME=exporter ES_PASSWORD={VARIABLES['vault_exporter']} timeout 8 prometheus-elasticsearch-exporter "
        f"--es.uri={get_url('es1')} --es.ca=/root/ca.crt --es.all --es.indices --es.shards --es.timeout=6s "
        "--collector.clustersettings --web.listen-address=:9115 & sleep 2; curl -s localhost:9115/metrics",
    )
    assert re.search(r'elasticsearch_cluster_health_status{.*"green"} 1', metrics)
    assert 'index="orders-1"' in metrics
    assert not re.findall(r"(?m)^elasticsearch_(?:\w+_up|scrape_success\S*) 0|level=(?:WARN|ERROR).*", metrics)


def test_a_snapshot_brings_the_documents_back() -> None:
    before = count_documents()
    run_verb(EXAMPLE, "backup")
    assert ask_application("close", basic_auth=ELASTIC)
    run_verb(EXAMPLE, "restore", ha_confirm="yes")
    assert count_documents() == before


def test_no_write_fails_during_a_restart_of_all_nodes() -> None:
    with watch(10):
        run_verb(EXAMPLE, "restart")


def test_no_write_fails_or_hangs_when_the_master_loses_its_power() -> None:
    """In olivere/elastic#882, requests hang for ten minutes. In elastic/elasticsearch#19286, retries add documents."""
    master = re.findall(r"Master: (\w+)", run_verb(EXAMPLE, "verify"))[-1]
    with watch(OPTIONS["request_timeout"] + 5):
        EXAMPLE.lab.power_off(master)
        time.sleep(60)
        EXAMPLE.lab.power_on(master)
        assert (
            poll(lambda: EXAMPLE.run_playbook("steadfast.ha.elasticsearch_verify")[0], lambda code: not code, 180, 5)
            == 0
        )
