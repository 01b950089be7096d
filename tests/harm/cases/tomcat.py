# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes of the first example of tomcat. ``../model.py`` explains them."""

from __future__ import annotations

from tests.harm.model import Change, HarmfulChange, WrongValues

_ARCHIVE = "tomcat_applications/0/file"
_BROKEN = "{{ example_dir }}/broken.war"
_JAVA = "-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
_ONLY_LOOPBACK = {"class": "RemoteAddrValve", "options": {"allow": r"127\.0\.0\.1"}}

HARMFUL: list[HarmfulChange] = [
    HarmfulChange("application_does_not_start", {_ARCHIVE: _BROKEN}, word="NoSuchClass", shows_on_standby=True),
    HarmfulChange(
        "site_answers_with_an_error", {"mod_jk_sites/0/extra": "Redirect 503 /shop"}, word="503", shows_on_standby=True
    ),
    HarmfulChange(
        "site_drops_the_cookie",
        {"mod_jk_modules": ["headers"], "mod_jk_sites/0/extra": "RequestHeader unset Cookie"},
        word="session",
        shows_on_standby=True,
    ),
    # Tomcat serves its own host, so only a request through Apache shows it.
    HarmfulChange("valve_refuses_clients", {"tomcat_valves": [_ONLY_LOOPBACK]}, word="403"),
    # Two Tomcats have another port and secret by then, which the former files of the balancers do not know.
    HarmfulChange(
        "last_tomcat_fails",
        {"tomcat_ports": {"ajp": 8109}, "tomcat_ajp_secret": "another-secret-of-the-test", f"app3:{_ARCHIVE}": _BROKEN},
        word="app3",
        shows_on_standby=True,
        loses_power="app2",
    ),
]

RIGHT: list[Change] = [
    Change("log_level", {"mod_jk_log_level": "warn"}),
    Change("new_version", {_ARCHIVE: "{{ example_dir }}/demo-2.war"}),
    Change("more_heap", {"tomcat_java_options": f"-Xms48m -Xmx112m {_JAVA}"}),
    Change("ajp_port", {"tomcat_ports": {"ajp": 8109}}),
    Change("ajp_secret", {"tomcat_ajp_secret": "another-secret-of-the-test"}),
    Change("server_alias", {"mod_jk_sites/0/server_aliases": ["www.example.org"]}),
    Change("balancing_method", {"mod_jk_balancer_options": {"method": "Busyness"}}),
    Change("response_header", {"mod_jk_modules": ["headers"], "mod_jk_sites/0/extra": "Header set X-Shop open"}),
    Change("packet_size", {"tomcat_ajp_options": {"packetSize": 16384}}),
    Change("one_tomcat_gets_more_users", {"mod_jk_worker_overrides": {"app1": {"lbfactor": 2}}}),
]

WRONG_VALUES: WrongValues = {
    _ARCHIVE: [_BROKEN, "{{ example_dir }}/local.war", "{{ example_dir }}/shop-9.war"],
    "tomcat_applications/0/name": ["store"],
    "tomcat_applications/0/pages": [["/shop/"], ["/", "/health.jsp"]],
    "tomcat_java_options": [f"-Xmx4m {_JAVA}", f"-Xmx96 {_JAVA}", f"-Xmx96m -XX:MaxMetaspaceSize=20m {_JAVA}"],
    "tomcat_ports": [{"ajp": 8080}, {"ajp": 22}, {"cluster": 8009}],
    "tomcat_address": ["127.0.0.1"],
    "tomcat_ajp_options": [{"address": "127.0.0.1"}, {"secretRequired": False, "secret": ""}, {"maxParameterCount": 0}],
    "tomcat_valves": [[_ONLY_LOOPBACK], [{"class": "RemoteAdrValve"}]],
    "tomcat_environment": [{"JAVA_HOME": "/usr/lib/jvm/java-8-openjdk"}],
    "tomcat_unit_extra": ["[Service]\nIPAddressDeny=any\nIPAddressAllow=localhost", "[Service]\nLimitNOFILE=16"],
    "tomcat_cluster_enabled": [False],
    "tomcat_encryption_enabled": [False],
    "mod_jk_secret": ["not-the-secret-of-the-tomcats"],
    "mod_jk_sites/0/mounts": [["/shop"], ["/store/*"]],
    "mod_jk_sites/0/port": [8080],
    "mod_jk_sites/0/address": ["127.0.0.1"],
    "mod_jk_sites/0/extra": ["Require all denied", "<Location />\nRequire local\n</Location>", "Redirect / /shop/"],
    "mod_jk_worker_options": [{"port": 8080}, {"max_packet_size": 65536}],
    "mod_jk_worker_overrides": [{"app1": {"host": "127.0.0.1"}}, {"app2": {"route": "app1"}}],
    "mod_jk_balancer_options": [{"session_cookie": "SESSION"}, {"sticky_session": False}],
    "mod_jk_log_file": ["/var/log/httpd/mod_jk.log"],
}
