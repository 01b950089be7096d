# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""ha.cf: media, their ports, and ping nodes."""

from __future__ import annotations

from module_utils.daemon.config.model import (
    Bcast,
    Mcast,
    Serial,
    Ucast,
)

from .ha_cf_lines import BASE, list_warnings, parse, parse_valid


def test_port_is_read_when_the_medium_is() -> None:
    text = "node a b\nauto_failback off\nucast eth0 10.0.0.2\nudpport 700\nbcast eth1\nmcast eth2 225.0.0.1 800 1 0\n"
    result = parse(text)
    assert result.settings is not None
    assert result.settings.media == (
        Ucast("eth0", "10.0.0.2", 694),
        Bcast("eth1", 700),
        Mcast("eth2", "225.0.0.1", 800, 1, False),
    )
    assert result.settings.udpport == 700
    assert [(item.line, item.column) for item in result.diagnostics] == [(4, 9)]
    assert "too late for 'ucast' in line 3, which keeps port 694" in result.diagnostics[0].message


def test_ipv6_links() -> None:
    text = (
        "node a b\nauto_failback off\nudpport 700\nucast6 eth0 FE80::1%eth0\nucast6 eth1 fd00::0:2\n"
        "mcast6 eth2 ff12::1:2:3:4 800 1 0\nping6 fd00::0:9 fe80::9%eth0\n"
    )
    result = parse(text)
    assert result.settings is not None
    assert result.settings.media == (
        Ucast("eth0", "fe80::1", 700),
        Ucast("eth1", "fd00::2", 700),
        Mcast("eth2", "ff12::1:2:3:4", 800, 1, False),
    )
    assert [ping.name for ping in result.settings.pings] == ["fd00::9", "fe80::9%eth0"]
    assert result.diagnostics == ()


def test_serial_lines_have_the_speed_that_stands_before_them() -> None:
    result = parse("node a b\nauto_failback off\nserial /dev/ttyS0\nbaud 115200\nserial /dev/ttyS1 /dev/ttyS2\n")
    assert result.settings is not None
    assert result.settings.serials == (
        Serial("/dev/ttyS0", 19200),
        Serial("/dev/ttyS1", 115200),
        Serial("/dev/ttyS2", 115200),
    )
    assert result.settings.media == ()
    assert result.diagnostics == ()


def test_port_of_the_service_is_the_default() -> None:
    result = parse(BASE, default_port=12345)
    assert result.settings is not None
    assert result.settings.media == (Bcast("eth0", 12345),)


def test_pings() -> None:
    settings = parse_valid("ping 10.0.0.1 10.0.0.2\nping_group gw 10.0.0.3 10.0.0.4")
    assert [(ping.name, ping.members, ping.kind) for ping in settings.pings] == [
        ("10.0.0.1", ("10.0.0.1",), "ping"),
        ("10.0.0.2", ("10.0.0.2",), "ping"),
        ("gw", ("10.0.0.3", "10.0.0.4"), "ping_group"),
    ]
    assert settings.ttl() == 1 + 2 + 3


def test_repeated_ping_counts_once() -> None:
    settings = parse_valid("ping 10.0.0.1\nping 10.0.0.1")
    assert len(settings.pings) == 1


def test_host_name_is_accepted_with_a_warning() -> None:
    (diagnostic,) = list_warnings(BASE + "ucast eth0 peer.example.org\n")
    assert "looked up" in diagnostic.message


def test_words_after_a_medium_are_ignored_with_a_warning() -> None:
    (diagnostic,) = list_warnings(BASE + "ucast eth1 192.168.0.21  修改下ip\n")
    assert (diagnostic.line, diagnostic.column, diagnostic.word) == (4, 26, "修改下ip")


def test_words_after_the_loop_flag_are_ignored_with_a_warning() -> None:
    (diagnostic,) = list_warnings(BASE + "mcast eth1 225.0.0.1 694 1 0 text\n")
    assert (diagnostic.line, diagnostic.column, diagnostic.word) == (4, 30, "text")
