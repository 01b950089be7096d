# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The recipes of docs/systems/mod_jk.md and docs/applications.md in one site, for a browser and for Apache's tools."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from steadfast_examples import ROOT, Example
from steadfast_matrix.load import SHOP, find_vip
from steadfast_verbs import open_example

pytestmark = pytest.mark.logged
EXAMPLE = Example("tomcat", "workload-recipes")
APPLICATION = "/var/lib/steadfast-tomcat/instances/main/webapps/shop"


def read_recipe(title: str, page: str = "systems/mod_jk") -> Any:
    """Return the variables below a heading: those of its blocks, and those that its text quotes."""
    text = (ROOT / f"docs/{page}.md").read_text("utf-8").partition(f"## {title}\n")[2].partition("\n## ")[0]
    blocks = re.findall(r"(?s)```yaml\n(.*?)```", text)
    return yaml.safe_load("\n".join([*blocks, *re.findall(r"`((?:extra|mod_jk_\w+|tomcat_\w+): [^`]+)`", text)]))


def combine_recipes() -> dict[str, object]:
    https, slashes, cookies, sockets = map(
        read_recipe, ("Serve HTTPS", "Pass encoded slashes", "Pass large cookies", "Pass WebSockets")
    )
    proxy = read_recipe("Read the proxy's headers", "applications")
    proxy["tomcat_engine_valves"][0]["options"]["internalProxies"] = re.escape(EXAMPLE.find_address("app3"))
    [site] = https["mod_jk_sites"]
    [socket_site] = sockets["mod_jk_sites"]
    lines = re.sub(r"//(app\d):", lambda match: f"//{EXAMPLE.find_address(match[1])}:", socket_site["extra"])
    site["extra"] = "\n".join([site["extra"], slashes.pop("extra"), "JkEnvVar eppn somebody", lines])
    site["unmounts"] = socket_site["unmounts"]
    site["tls"].update(
        certificate=(EXAMPLE.directory / "shop.pem").read_text(), key=(EXAMPLE.directory / "shop.key").read_text()
    )
    modules = https["mod_jk_modules"] + sockets["mod_jk_modules"]
    return {**slashes, **cookies, **sockets, **proxy, "mod_jk_sites": [site], "mod_jk_modules": modules}


def shell(node: str, script: str, *arguments: str) -> str:
    code, output = EXAMPLE.lab.execute(node, "sh", "-ec", f"exec 2>&1\n{script}", "sh", *arguments, timeout=600)
    assert code == 0, output
    return output.strip()


@pytest.fixture(scope="module", autouse=True)
def site() -> Iterator[None]:
    with open_example(EXAMPLE):
        names = ["-subj", f"/CN={SHOP}", "-addext", f"subjectAltName=DNS:{SHOP}"]
        request = [
            "openssl",
            "req",
            "-x509",
            "-newkey",
            "rsa:2048",
            "-nodes",
            "-keyout",
            "shop.key",
            "-out",
            "shop.pem",
        ]
        subprocess.run([*request, *names], cwd=EXAMPLE.directory, check=True, capture_output=True)
        (EXAMPLE.directory / "recipes.yml").write_text(yaml.safe_dump(combine_recipes()))
        EXAMPLE.check_playbook("steadfast.ha.tomcat", "-e", "@recipes.yml")
        page = (Path(__file__).with_name("recipes") / "browser.jsp").read_text()
        for node in EXAMPLE.groups["tomcat"]:
            script = 'mkdir -p socket; for name in browser socket/browser a%2Fb; do printf %s "$1" > $name.jsp; done'
            shell(node, f"cd {APPLICATION}; {script}", page)
        yield


def test_a_browser_gets_what_each_recipe_promises(tmp_path: Path) -> None:
    network = ["nsenter", "--net", f"--target={EXAMPLE.lab.state.nodes['client'].pid}"]
    options = ["--headless", "--no-sandbox", "--no-proxy-server", "--ignore-certificate-errors", "--dump-dom"]
    options += [f"--user-data-dir={tmp_path}", f"--host-resolver-rules=MAP {SHOP} {find_vip(EXAMPLE)}, MAP * ~NOTFOUND"]
    browser = [*network, "chromium", *options, f"http://{SHOP}/shop/browser.jsp"]
    # The first time, Tomcat compiles the pages.
    pages = [
        subprocess.run(browser, capture_output=True, text=True, timeout=120, check=True).stdout for _try in range(2)
    ]
    results = dict(re.findall(r"(?m)^(\w+): (.*)$", pages[-1].partition('id="result">')[2].partition("</pre>")[0]))
    client = EXAMPLE.find_address("client")
    assert results == {
        "origin": f"https://{SHOP}",
        "socket": "open",
        "page": f"/shop/browser.jsp https {client} somebody true false",
        "slash": f"/shop/a%2Fb.jsp https {client} somebody false false",
    }


def test_only_the_proxy_may_name_the_client() -> None:
    ask = (
        "import ssl, sys, urllib.request as web\n"
        f"headers = {{'Host': '{SHOP}', 'X-Forwarded-For': '198.51.100.7', 'X-Forwarded-Proto': 'https'}}\n"
        f"request = web.Request('https://{find_vip(EXAMPLE)}/shop/browser.jsp?ask', headers=headers)\n"
        "print(web.urlopen(request, context=ssl._create_unverified_context()).read())"
    )
    assert "https 198.51.100.7" in shell("app3", 'python3 -c "$1"', ask)
    assert "198.51.100.7" not in shell("client", 'python3 -c "$1"', ask)


def test_the_tools_of_apache_and_its_monitoring_work() -> None:
    shell("lb1", "apt-get install --yes --no-install-recommends prometheus-apache-exporter lynx logrotate")
    assert "idle workers" in shell("lb1", "apache2ctl configtest; apache2ctl status")
    shell(
        "lb1",
        "systemctl start prometheus-apache-exporter; apache2ctl graceful; logrotate --force /etc/logrotate.d/apache2",
    )
    assert "apache_up 1" in shell("lb1", "curl -s --retry 5 --retry-connrefused http://localhost:9117/metrics")
    EXAMPLE.check_playbook("steadfast.ha.tomcat_verify", "-e", "@recipes.yml")
    assert not re.search(r"changed=[1-9]", EXAMPLE.check_playbook("steadfast.ha.tomcat", "-e", "@recipes.yml"))
