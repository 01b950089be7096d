# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for what an application expects of Tomcat and mod_jk: its cookie, its login, and its directories."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ....catalogue.finding import Finding
from ....catalogue.remedy import ValueAdvice
from ....catalogue.rule import Rule
from .cluster import (
    WORKERS_REFERENCE,
    TomcatFacts,
    TomcatRule,
    find_mounted_workers,
    list_balancers,
    list_connections,
    list_tomcats,
    report,
)

_SET_REALM = ValueAdvice("Set tomcat_realm", "tomcat_realm")
_DEFAULT_COOKIE = "JSESSIONID"
_SET_COOKIE = ValueAdvice(
    "Set session_cookie in mod_jk_balancer_options",
    "mod_jk_balancer_options",
    key="session_cookie",
    instead="Check its value",
)
_COOKIE_REMEDY = (
    f"{_SET_COOKIE.text}. If applications have different cookies, mount a balancer of mod_jk_workers for each"
)


def _check_declared_cookies(facts: TomcatFacts) -> Iterator[Finding]:
    for balancer, _name, target, tomcat in list_connections(facts):
        cookies = {path: needs["cookie"] for path, needs in tomcat.files["needs"].items()}
        patterns = [mount["pattern"] for site in balancer.files["sites"] for mount in site["mounts"]]
        for path, cookie in cookies.items():
            pages = [f"{path}/index.jsp", *(pattern for pattern in patterns if path and pattern.startswith(f"{path}/"))]
            pools = {pool for page in pages for pool in find_mounted_workers(balancer.files, page)}
            for pool in sorted(pools.intersection(target["balancers"])):
                worker = balancer.files["workers"][pool]
                directives = worker["directives"]
                expected = directives.get("session_cookie", _DEFAULT_COOKIE)
                is_sticky = directives.get("sticky_session") != "false" and len(worker["members"]) > 1
                if not is_sticky or directives.get("set_session_cookie") == "true" or "${" in cookie:
                    continue
                # Code can rename the cookie, too. So without a name in its files, only another one's name is wrong.
                if expected != (cookie or _DEFAULT_COOKIE) and (cookie or expected in cookies.values()):
                    text = f"{path}/ has the cookie {cookie or _DEFAULT_COOKIE}, but {pool} looks for {expected}"
                    finding = report(balancer.member, text, balancer.locate(pool, "session_cookie"), path or "/")
                    yield finding if cookie else replace(finding, level="medium")


_SESSION_COOKIE_DIFFERS: TomcatRule = Rule(
    "session-cookie-differs",
    "high",
    "data",
    needs=["files"],
    check=_check_declared_cookies,
    title="An application names another session cookie than mod_jk",
    consequence="Each click can go to another Tomcat",
    remedy=_COOKIE_REMEDY,
    advises=[_SET_COOKIE],
    source=WORKERS_REFERENCE,
)


def _check_sent_cookies(facts: TomcatFacts) -> Iterator[Finding]:
    declared = tuple(f"{finding.subject.rstrip('/')}/" for finding in _check_declared_cookies(facts))
    for member, files in list_balancers(facts):
        if not (member.runtime and (balancer := member.runtime.balancer)):
            continue
        workers = files["workers"].values()
        if any(worker["directives"].get("set_session_cookie") == "true" for worker in workers):
            continue
        for page in balancer["pages"]:
            path = page["path"]
            cookie = balancer["session_cookies"].get(path, page["cookie"])
            if cookie != page["cookie"] and page["sticky"] and page["members"][1:] and not path.startswith(declared):
                yield report(
                    member, f"{path} sets the cookie {cookie}, but mod_jk looks for {page['cookie']}", "", path
                )


_SESSION_COOKIE_IGNORED: TomcatRule = Rule(
    "session-cookie-ignored",
    "high",
    "data",
    needs=["runtime"],
    check=_check_sent_cookies,
    title="A page sets a session cookie that mod_jk ignores",
    consequence="Each click can go to another Tomcat",
    remedy=_COOKIE_REMEDY,
    advises=[_SET_COOKIE],
    source=WORKERS_REFERENCE,
)


def _check_realms(facts: TomcatFacts) -> Iterator[Finding]:
    for member, files in list_tomcats(facts.members):
        if any(element["tag"] == "Realm" for element in files["elements"]):
            continue
        for path, needs in files["needs"].items():
            if needs["has_login"] and not needs["has_realm"]:
                text = f"{path}/ has a <login-config>, but without a <Realm> Tomcat refuses each password"
                yield report(member, text, files["locations"]["Engine"], path or "/")


_LOGIN_WITHOUT_REALM: TomcatRule = Rule(
    "login-without-realm",
    "medium",
    "service",
    needs=["files"],
    check=_check_realms,
    title="An application has a login, and Tomcat has no users",
    consequence="No user can log in, unless Apache or a valve does that",
    remedy=f"{_SET_REALM.text}. For conf/tomcat-users.xml, its class is UserDatabaseRealm",
    advises=[_SET_REALM],
    source="Tomcat, Realm Configuration How-To",
)


_DIRECTORY_READ_ONLY: TomcatRule = Rule(
    "directory-read-only",
    "medium",
    "service",
    needs=["runtime"],
    check=None,
    title="An application could not write a file",
    consequence="The unit lets Tomcat write only to its instance, and to tomcat_writable_dirs",
    remedy="Add the directory there. For a home, also add -Duser.home=DIRECTORY to tomcat_java_options",
    source="systemd.exec(5)",
)

RULES: Sequence[TomcatRule] = (
    _SESSION_COOKIE_DIFFERS,
    _SESSION_COOKIE_IGNORED,
    _LOGIN_WITHOUT_REALM,
    _DIRECTORY_READ_ONLY,
)
