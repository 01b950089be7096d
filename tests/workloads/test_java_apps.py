# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The example of docs/examples/java-applications.md, with browsers that log in. The tests build on each other."""

from __future__ import annotations

import contextlib
import json
import re
import subprocess
import threading
import time
import zipfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import yaml
from steadfast_examples import ROOT, Example, read_example
from steadfast_lab.tomcat import MAVEN_COPY_GOAL
from steadfast_verbs import has_changed, open_example, run_verb

pytestmark = pytest.mark.logged

PASSWORD = "open-sesame"
UNIT = "steadfast-tomcat@main"
WEB_XML = """<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
  <distributable/>
  <security-constraint>
    <web-resource-collection><url-pattern>/*</url-pattern></web-resource-collection>
    <auth-constraint><role-name>staff</role-name></auth-constraint>
  </security-constraint>
  <security-constraint>
    <web-resource-collection><url-pattern>/welcome.jsp</url-pattern></web-resource-collection>
  </security-constraint>
  <security-role><role-name>staff</role-name></security-role>
  {}
</web-app>"""
LOGINS = {
    "shop": """<login-config><auth-method>FORM</auth-method><form-login-config>
      <form-login-page>/login.html</form-login-page><form-error-page>/login.html</form-error-page>
    </form-login-config></login-config>""",
    "reports": """<login-config><auth-method>BASIC</auth-method></login-config>
    <session-config><cookie-config><name>REPORTS</name></cookie-config></session-config>""",
}


class JavaExample(Example):
    def provision(self) -> str:
        return self.check_playbook("steadfast.ha.site")

    def boot(self) -> None:
        super().boot()
        options = ["-Dartifact=io.hawt:hawtio-war:4.2.0:war", f"-DoutputDirectory={self.directory}"]
        subprocess.run(["mvn", "-B", "-q", MAVEN_COPY_GOAL, *options], check=True, timeout=600)
        for name, login in LOGINS.items():
            with zipfile.ZipFile(self.directory / f"{name}.war", "w") as war:
                war.writestr("WEB-INF/web.xml", WEB_XML.format(login))
                war.writestr("welcome.jsp", "Welcome")
                war.writestr("login.html", "Log in")
                war.write(Path(__file__).with_name("java_apps") / "index.jsp", "index.jsp")
        page = (ROOT / "docs/examples/java-applications.md").read_text(encoding="utf-8")
        (self.directory / "prepare.yml").write_text(re.findall(r"(?s)```yaml\n(.*?)```", page)[1], encoding="utf-8")
        self.check_playbook("prepare.yml")


@pytest.fixture(scope="module")
def example() -> Iterator[Example]:
    inventory = yaml.safe_load(read_example("java_apps"))["all"]["children"]["tomcat"]["vars"]
    variables = {
        "tomcat_applications": [
            {**entry, "file": entry["file"].replace("/builds", "{{ example_dir }}")}
            for entry in inventory["tomcat_applications"]
        ],
        "tomcat_java_options": f"{inventory['tomcat_java_options']} -XX:+UseSerialGC -XX:TieredStopAtLevel=1",
        "vault_ann": PASSWORD,
    }
    with open_example(JavaExample("java_apps", "workload", variables)) as built:
        yield built


class Browser:
    """curl with its own cookies, in the network of the lab's client."""

    def __init__(self, example: Example) -> None:
        inventory = yaml.safe_load((example.directory / "inventory.yml").read_text(encoding="utf-8"))
        [instance] = inventory["all"]["children"]["keepalived"]["vars"]["keepalived_instances"]
        self.site = f"http://{instance['addresses'][0].partition('/')[0]}"
        jar = str(example.directory / f"cookies-{time.time_ns()}")
        network = ["nsenter", "--net", f"--target={example.lab.state.nodes['client'].pid}"]
        self.command = [*network, "curl", "-sL", "--noproxy", "*", "-m", "30", "-b", jar, "-c", jar]

    def get(self, path: str, *options: str) -> str:
        """Return the page, followed by its status."""
        command = [*self.command, "-w", " %{http_code}", *options, self.site + path]
        return " ".join(subprocess.run(command, capture_output=True, text=True, check=False, timeout=60).stdout.split())


def log_in(example: Example, route: str) -> Browser:
    browser = Browser(example)
    assert browser.get("/shop/", "-b", f"JSESSIONID=begin.{route}") == "Log in 200"
    page = browser.get("/shop/j_security_check", "-d", f"j_username=ann&j_password={PASSWORD}")
    assert re.fullmatch(rf"Hello ann \w+\.{route} 200", page)
    return browser


@contextlib.contextmanager
def watch_logins(example: Example) -> Iterator[None]:
    """Let a user of each Tomcat click during the block. None may be asked to log in again."""
    has_ended = threading.Event()

    def click(browser: Browser) -> list[str]:
        pages = []
        while not has_ended.wait(0.5):
            pages.append(browser.get("/shop/"))
        return [*pages, browser.get("/shop/?logout")]

    browsers = [log_in(example, route) for route in example.groups["tomcat"]]
    with ThreadPoolExecutor() as pool:
        users = [pool.submit(click, browser) for browser in browsers]
        try:
            yield
        finally:
            has_ended.set()
    for pages in (user.result() for user in users):
        errors = [page for page in pages if not page.startswith("Hello ann")]
        print(f"{len(pages)} clicks, errors: {errors}")
        assert "Log in 200" not in errors
        # A connection can end when the address moves.
        assert len(errors) <= 2


def shell(example: Example, node: str, command: str) -> str:
    return example.lab.execute(node, "sh", "-c", command)[1].strip()


def read_starts(example: Example) -> list[str]:
    return [shell(example, node, f"systemctl show -p InvocationID {UNIT}") for node in example.groups["tomcat"]]


def wait_for_tomcat(example: Example, node: str) -> None:
    shell(example, node, "timeout 120 sh -c 'until ss -ltn | grep -q :8009; do sleep 1; done'")


def run_drill(example: Example, **variables: object) -> tuple[int, str]:
    options = json.dumps({"ha_system": "tomcat", "drill_confirm": True, **variables})
    return example.run_playbook("steadfast.ha.drill", "-e", options)


def test_a_second_run_changes_nothing(example: Example) -> None:
    assert not has_changed(run_verb(example, ""))


def test_hawtio_accepts_a_user_of_tomcat(example: Example) -> None:
    """hawtio/hawtio#2455: a user of conf/tomcat-users.xml gets 403."""
    for password, status in (("wrong", "403"), (PASSWORD, "200")):
        login = json.dumps({"username": "ann", "password": password})
        assert Browser(example).get("/hawtio/auth/login", "--json", login).endswith(status)


def test_a_basic_login_works_and_a_renamed_cookie_stays_with_its_tomcat(example: Example) -> None:
    browser = Browser(example)
    assert browser.get("/reports/", "-u", "ann:wrong").endswith("401")
    pages = [browser.get("/reports/", "-u", f"ann:{PASSWORD}") for _click in range(9)]
    assert pages[0].startswith("Hello ann")
    # Tomcat changes the id when it stores the login in the session.
    assert len(set(pages[1:])) == 1


def test_only_the_listed_directory_is_writable_and_verify_names_the_variable(example: Example) -> None:
    browser = log_in(example, "app1")
    assert browser.get("/shop/?save=/srv/shop/order").endswith("200")
    shell(example, "app1", "install -d -o tomcat /srv/other")
    assert browser.get("/shop/?save=/srv/other/order").endswith("500")
    assert "/srv/other/order, which is not in tomcat_writable_dirs" in " ".join(run_verb(example, "verify").split())


def test_a_tomcat_without_heap_is_restarted(example: Example) -> None:
    browser = log_in(example, "app1")
    before = read_starts(example)
    assert browser.get("/shop/?leak").endswith("500")
    # It ends after three seconds.
    time.sleep(5)
    assert browser.get("/shop/").startswith("Hello ann")
    wait_for_tomcat(example, "app1")
    assert [old == new for old, new in zip(before, read_starts(example))] == [False, True]
    run_verb(example, "verify")


def test_users_stay_logged_in_through_maintain(example: Example) -> None:
    with watch_logins(example):
        assert "its sessions of hawtio end" in run_verb(example, "maintain", maintain_reboot=True)


def test_no_tomcat_stops_while_sessions_cannot_be_copied(example: Example) -> None:
    """swaldman/c3p0#75: "Unable to serialize delta request", for an object inside of an attribute."""
    users = [log_in(example, "app1") for _number in range(23)]
    for user in users[20:]:
        user.get("/shop/?unserializable")
    before = read_starts(example)
    code, output = run_drill(example)
    assert code
    assert "session-attributes-not-copied:/shop" in output
    assert read_starts(example) == before

    shell(example, "app2", f"systemctl restart {UNIT}")
    wait_for_tomcat(example, "app2")
    output = run_verb(example, "verify", fails=True)
    for words in ("sessions-not-copied:/shop", "java.lang.Object", "replication-errors"):
        assert words in output
    for user in users[20:]:
        user.get("/shop/?logout")
    for verb in ("restart", "drain"):
        output = run_verb(example, verb, fails=True, ha_node="app1", ha_confirm=True)
        assert re.search(r"-e ha_accept=\S*sessions-not-copied:/shop", output)

    # The Tomcat that lacks the sessions goes first, and now gets them.
    run_verb(example, "restart", ha_confirm=True)
    assert read_starts(example)[0] != before[0]
    assert all(user.get("/shop/").startswith("Hello ann") for user in users[:20])


def test_a_drill_fails_if_the_session_is_lost(example: Example) -> None:
    """With this setting, a Tomcat that stops ends its sessions on all peers. Only the process has it."""
    path = "/var/lib/steadfast-tomcat/instances/main/conf/server.xml"
    edit = """sed -i 's/OnShutdown="[a-z]*"/OnShutdown="{}"/' """ + path
    shell(example, "app1", f"{edit.format('true')}; systemctl restart {UNIT}")
    wait_for_tomcat(example, "app1")
    shell(example, "app1", edit.format("false"))
    run_verb(example, "verify")
    code, output = run_drill(example, drill_fault="service_stop", drill_report_dir="build/lost")
    assert code
    assert re.search(r"FAIL .*sessions lost", output)


def test_users_stay_logged_in_through_the_drill(example: Example) -> None:
    with watch_logins(example):
        code, output = run_drill(example)
    assert code == 0, output[-4000:]
    assert "not tested" not in output
    for text in (output, (example.directory / "build/drill/report.html").read_text(encoding="utf-8")):
        assert "Users of /hawtio/ are logged out" in text
