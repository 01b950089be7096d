# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One open node of Elasticsearch 7 from an apt repository is upgraded to 8, and then gets its login."""

from __future__ import annotations

import subprocess

import pytest
from steadfast_examples import ROOT, format_elasticsearch_request
from steadfast_lab.elasticsearch import ensure_archive
from steadfast_user import UserExample
from steadfast_verbs import has_changed, run_verb

pytestmark = [pytest.mark.logged, pytest.mark.verbs, pytest.mark.only_for("elasticsearch"), pytest.mark.spoils_cluster]

FORMER_SOURCE = "/etc/apt/sources.list.d/steadfast-elasticsearch.sources"
KEYRING = "/usr/share/keyrings/elasticsearch-keyring.asc"
WRITE = """
import urllib.request as web
web.urlopen(web.Request("http://localhost:9200/kept/_doc/1", b'{"n": 4711}', {"Content-Type": "application/json"}))
"""


def serve_repository(machines: UserExample, archives: list[str]) -> tuple[str, str]:
    """Return the address of a repository with these versions, and the fingerprint of its key."""
    directory = ROOT / "build" / "lab" / machines.lab_name / "shared" / "repository"
    command = [ROOT / "molecule/elasticsearch/files/build-repository", directory, "openjdk-21-jre-headless", *archives]
    fingerprint = subprocess.check_output(command, text=True).strip()
    machines.shell("client", "systemd-run --unit=repository python3 -m http.server --directory /srv/shared 8080")
    address = machines.find_address("client")
    machines.shell("es1", f"""echo 'Acquire::http::Proxy::{address} "DIRECT";' >/etc/apt/apt.conf.d/99-repository""")
    return f"http://{address}:8080/repository", fingerprint


def test_a_package_is_upgraded_beside_the_source_of_the_vendor_and_stays_open(machines: UserExample) -> None:
    old = ensure_archive("7")
    new = ensure_archive("8")
    url, fingerprint = serve_repository(machines, [old["path"], new["path"]])
    # As on the vendor's page.
    line = f"deb [signed-by={KEYRING}] {url}/packages/8.x/apt stable main"
    machines.shell("es1", f"cp /srv/shared/repository/GPG-KEY-elasticsearch {KEYRING}")
    machines.shell("es1", f"echo '{line}' >/etc/apt/sources.list.d/elastic-8.x.list")
    machines.add_variables(
        target="es1",
        elasticsearch_members=["es1"],
        elasticsearch_install="repository",
        elasticsearch_repository_url=url,
        elasticsearch_repository_key_fingerprint=fingerprint,
        elasticsearch_java_home="",
        elasticsearch_version=old["version"],
        elasticsearch_security_enabled=False,
    )
    run_verb(machines, "")
    assert machines.lab.execute("es1", "python3", "-c", WRITE)[0] == 0
    machines.shell("es1", f"touch {FORMER_SOURCE}")

    machines.add_variables(elasticsearch_version=new["version"], elasticsearch_security_enabled=None)
    assert "has no login and no TLS, and stays so" in " ".join(run_verb(machines, "").split())
    assert machines.shell("es1", "dpkg-query --show --showformat='${Version}' elasticsearch") == new["version"]
    machines.shell("es1", f"test ! -e {FORMER_SOURCE} && apt-get update --error-on=any")
    assert machines.lab.execute("es1", "python3", "-c", WRITE)[0] == 0

    machines.add_variables(elasticsearch_security_enabled=True)
    run_verb(machines, "", ha_accept="split-during-change")
    assert "4711" in machines.shell("es1", format_elasticsearch_request("kept/_doc/1"))
    machines.add_variables(elasticsearch_security_enabled=None)
    assert not has_changed(run_verb(machines, ""))
    run_verb(machines, "verify")
