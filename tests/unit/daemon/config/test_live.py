# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The configuration against a machine made of data."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from module_utils.daemon.config.diagnostics import Diagnostic, Severity
from module_utils.daemon.config.live import check_directory, check_live
from module_utils.daemon.config.load import LoadResult, load_directory
from module_utils.daemon.config.machine import LocalAddress, LocalNetwork, Machine, NetworkFile
from module_utils.daemon.config.model import Service
from module_utils.daemon.config.resolve import Kind, find_boot_unit, resolve_service
from module_utils.daemon.config.staticnet import find_static_addresses

Write = Callable[..., str]
BASE = "node node1 node2\nbcast eth0\nauto_failback on\n"


def check_on_machine(path: str, machine: Any) -> LoadResult:
    (Path(path) / "nodeinfo").write_text("node1\n")
    return check_directory(path, None, live=True, machine=machine)


def get_only_diagnostic(result: LoadResult) -> Diagnostic:
    assert len(result.diagnostics) == 1, [str(item) for item in result.diagnostics]
    return result.diagnostics[0]


def test_fits(directory: Write, machine: Any) -> None:
    result = check_on_machine(directory(), machine)
    assert result.diagnostics == ()
    assert result.configuration is not None


def test_interface_that_does_not_exist(directory: Write, machine: Any) -> None:
    result = check_on_machine(directory("node node1 node2\nbcast eht0\nauto_failback on\n"), machine)
    diagnostic = get_only_diagnostic(result)
    assert (Path(diagnostic.file).name, diagnostic.line, diagnostic.column) == ("ha.cf", 2, 7)
    assert (diagnostic.word, diagnostic.nearest, result.configuration) == ("eht0", "eth0", None)


def test_an_interface_may_be_given_by_another_of_its_names(directory: Write, machine: Any) -> None:
    machine.other_names = {"enp0s3": "eth0"}
    ha_cf = "node node1 node2\nbcast enp0s3\nauto_failback on\n"
    assert check_on_machine(directory(ha_cf, haresources="node1 10.0.0.9/24/enp0s3\n"), machine).diagnostics == ()


def test_a_watchdog_device_that_is_missing(directory: Write, machine: Any) -> None:
    ha_cf = BASE + "watchdog /dev/watchdog\n"
    diagnostic = get_only_diagnostic(check_on_machine(directory(ha_cf), machine))
    assert (diagnostic.line, diagnostic.column, diagnostic.word) == (4, 10, "/dev/watchdog")
    assert "modprobe softdog" in diagnostic.message
    machine.paths = ("/dev/watchdog",)
    assert check_on_machine(directory(ha_cf), machine).diagnostics == ()


def test_an_interface_before_the_address_gets_a_hint(directory: Write, machine: Any) -> None:
    diagnostic = get_only_diagnostic(check_on_machine(directory(haresources="node1 eth0 10.0.0.9\n"), machine))
    assert "'eth0' is an interface: it belongs behind the address, as 10.0.0.9/24/eth0" in diagnostic.message


def test_interface_is_only_a_warning_elsewhere(directory: Write, machine: Any) -> None:
    path = directory("node node1 node2\nbcast eht0\nauto_failback on\n", haresources="node1 10.0.0.9/24/eht1\n")
    (Path(path) / "nodeinfo").write_text("laptop\n")
    result = check_directory(path, None, live=False, machine=machine)
    assert result.configuration is not None
    assert [Path(item.file).name for item in result.warnings()] == ["ha.cf", "ha.cf", "haresources"]
    assert result.errors() == ()


def test_node_name_asked_for_must_be_there(directory: Write, machine: Any) -> None:
    assert check_directory(directory(), "laptop", live=False, machine=machine).configuration is None
    assert check_directory(directory(), "node2", live=False, machine=machine).configuration is not None


def test_interface_and_syntax_errors_come_together(directory: Write, machine: Any) -> None:
    result = check_on_machine(directory("node node1 node2\nbcast eht0\nauto_failback on\nkeepalive 1s\n"), machine)
    assert [(item.line, item.column) for item in result.errors()] == [(2, 7), (4, 11)]


def test_findings_in_one_line_are_in_order(directory: Write, machine: Any) -> None:
    result = check_on_machine(directory("node node1 node2\nbcast eht0 a/b eht1\nauto_failback on\n"), machine)
    assert [item.column for item in result.errors()] == [7, 12, 16]


@pytest.mark.parametrize(
    ("machine_facts", "kind", "target"),
    [
        ({"executables": ("/cfg/resource.d/httpd", "/etc/init.d/httpd"), "units": ("httpd.service",)},
         Kind.RESOURCE_D, "/cfg/resource.d/httpd"),
        ({"executables": ("/etc/init.d/httpd",), "units": ("httpd.service",)}, Kind.SYSTEMD, "httpd.service"),
        ({"executables": ("/etc/init.d/httpd",), "units": ("httpd.service",), "systemd": False},
         Kind.INIT_D, "/etc/init.d/httpd"),
        ({"units": ("httpd.service",)}, Kind.SYSTEMD, "httpd.service"),
    ],
)  # fmt: skip
def test_order_of_resolution(machine: Any, machine_facts: dict[str, Any], kind: Kind, target: str) -> None:
    resolution = resolve_service("httpd", replace(machine, **machine_facts), "/cfg")
    assert resolution is not None
    assert (resolution.kind, resolution.target) == (kind, target)


@pytest.mark.parametrize(
    ("name", "machine_facts", "target"),
    [
        ("ocf:heartbeat:apache", {"executables": ("/usr/lib/ocf/resource.d/heartbeat/apache",)},
         "/usr/lib/ocf/resource.d/heartbeat/apache"),
        ("systemd:nginx", {"executables": ("/etc/init.d/nginx",), "units": ("nginx.service",)}, "nginx.service"),
        ("lsb:nginx", {"executables": ("/etc/init.d/nginx",)}, "/etc/init.d/nginx"),
        ("nginx.service", {"units": ("nginx.service",)}, "nginx.service"),
    ],
)  # fmt: skip
def test_spelled_out_resolution(machine: Any, name: str, machine_facts: dict[str, Any], target: str) -> None:
    resolution = resolve_service(name, replace(machine, **machine_facts))
    assert resolution is not None
    assert resolution.target == target
    assert resolve_service(name, machine) is None


@pytest.mark.parametrize("units", [("apache2.service",), ()])
def test_httpd_on_debian_names_apache2(directory: Write, machine: Any, units: tuple[str, ...]) -> None:
    path = directory(haresources="node1 10.0.0.9/24/eth0 httpd\n")
    diagnostic = get_only_diagnostic(check_on_machine(path, replace(machine, units=units)))
    assert (diagnostic.line, diagnostic.column, diagnostic.word, diagnostic.nearest) == (1, 24, "httpd", "apache2")
    for text in (f"{path}/resource.d/httpd", "/etc/init.d/httpd", "httpd.service"):
        assert text in diagnostic.message
    assert diagnostic.severity.value == "error"
    assert "'apache2'" in diagnostic.message


@pytest.mark.parametrize(
    ("name", "machine_facts", "nearest"),
    [
        ("mysqld", {"units": ("mariadb.service",)}, "mariadb"),
        ("apache2", {"units": ("httpd.service",)}, "httpd"),
        ("exportfs", {"executables": ("/usr/lib/ocf/resource.d/heartbeat/exportfs",)}, "ocf:heartbeat:exportfs"),
        ("ngnix", {"names": ("nginx", "ssh")}, "nginx"),
        ("qqqq", {"names": ("nginx", "ssh")}, None),
        ("ocf:heartbeat:nope", {}, None),
    ],
)
def test_nearest_service(
    directory: Write, machine: Any, name: str, machine_facts: dict[str, Any], nearest: str | None
) -> None:
    diagnostic = get_only_diagnostic(
        check_on_machine(directory(haresources=f"node1 10.0.0.9/24/eth0 {name}\n"), replace(machine, **machine_facts))
    )
    assert diagnostic.nearest == nearest


def test_services_are_not_looked_for_elsewhere(directory: Write, machine: Any) -> None:
    result = check_directory(directory(haresources="node1 httpd\n"), "node1", live=False, machine=machine)
    assert result.configuration is not None
    assert machine.lookups == []


def test_vip_outside_any_local_network(directory: Write, machine: Any) -> None:
    result = check_on_machine(directory(haresources="node1 172.16.249.188\n"), machine)
    diagnostic = get_only_diagnostic(result)
    assert (diagnostic.line, diagnostic.column, result.configuration) == (1, 7, None)
    assert "no local network contains 172.16.249.188" in diagnostic.message


@pytest.mark.parametrize("word", ["172.16.249.188/24", "172.16.249.188//eth0", "IPaddr::192.168.249.188/24/eth0"])
def test_vip_outside_with_mask_or_interface_is_a_warning(directory: Write, machine: Any, word: str) -> None:
    result = check_on_machine(directory(haresources=f"node1 {word}\n"), machine)
    assert get_only_diagnostic(result).severity.value == "warning"
    assert result.configuration is not None


@pytest.mark.parametrize("word", ["10.0.0.9", "10.0.0.9/32", "10.0.0.9//eth0", "fd00::9"])
def test_vip_inside_a_local_network(directory: Write, machine: Any, word: str) -> None:
    assert check_on_machine(directory(haresources=f"node1 {word}\n"), machine).diagnostics == ()


@pytest.mark.parametrize(
    ("word", "expected"), [("10.0.0.0", "the network's own address"), ("10.0.0.255", "the broadcast")]
)
def test_a_vip_that_no_host_can_have_in_the_network_it_falls_into(
    directory: Write, machine: Any, word: str, expected: str
) -> None:
    assert expected in get_only_diagnostic(check_on_machine(directory(haresources=f"node1 {word}\n"), machine)).message


def test_vip_in_another_interface_s_network(directory: Write, machine: Any) -> None:
    machine.devices = ("eth0", "eth1")
    diagnostic = get_only_diagnostic(check_on_machine(directory(haresources="node1 10.0.0.9/24/eth1\n"), machine))
    assert "no local network of eth1" in diagnostic.message


STATIC = [
    ("/etc/sysconfig/network-scripts/ifcfg-eth0:1", "#x\nDEVICE=eth0:1\nIPADDR=10.0.0.9\nNETMASK=255.0.0.0\n",
     3, "eth0:1"),
    ("/etc/sysconfig/network-scripts/ifcfg-eth0:1", 'IPADDR="10.0.0.9"\r\n', 1, "eth0:1"),
    ("/etc/sysconfig/network-scripts/ifcfg-eth0", "IPADDR=10.0.0.1\nIPADDR1=10.0.0.9\n", 2, "eth0"),
    ("/etc/network/interfaces", "auto eth0:1\niface eth0:1 inet static\n  address 10.0.0.9/24\n", 3, "eth0:1"),
    ("/etc/network/interfaces.d/x", "iface eth0 inet static\n up ip addr add 10.0.0.9/24 dev $IFACE\n", 2, "eth0"),
    ("/etc/network/interfaces", "iface eth0 inet manual\n up ifconfig eth0:1 10.0.0.9 up\n", 2, "eth0:1"),
    ("/etc/netplan/50.yaml", "network:\n  ethernets:\n    eth0:\n      addresses:\n        - 10.0.0.9/24\n", 5, "eth0"),
    ("/etc/netplan/50.yaml", "    eth0:\n      addresses: [10.0.0.1/24, '10.0.0.9/24']\n", 2, "eth0"),
    ("/etc/NetworkManager/system-connections/a.nmconnection",
     "[connection]\ninterface-name=eth0\n[ipv4]\naddress1=10.0.0.1/24,10.0.0.254\naddress2=10.0.0.9/24\n", 5, "eth0"),
    ("/etc/systemd/network/10.network", "[Match]\nName=eth0\n[Network]\nAddress=10.0.0.9/24\n", 4, "eth0"),
    ("/etc/rc.local", "#!/bin/sh\n/sbin/ifconfig eth0:1 10.0.0.9 netmask 255.255.255.0\n", 2, "eth0:1"),
]  # fmt: skip


@pytest.mark.parametrize(("path", "text", "line", "interface"), STATIC)
def test_vip_that_is_also_configured_statically(  # noqa: PLR0917 - fixtures and columns
    directory: Write, machine: Any, path: str, text: str, line: int, interface: str
) -> None:
    machine.files = (NetworkFile(path, text),)
    result = check_on_machine(directory(), machine)
    diagnostic = get_only_diagnostic(result)
    assert result.configuration is None
    assert (
        f"the VIP 10.0.0.9 is also configured statically as {interface} by the operating system" in diagnostic.message
    )
    assert f"({path}:{line})" in diagnostic.message


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("/etc/sysconfig/network-scripts/ifcfg-eth0", "#IPADDR=10.0.0.9\nGATEWAY=10.0.0.9\n"),
        ("/etc/sysconfig/network-scripts/ifcfg-eth0:1", "IPADDR=10.0.0.9\nONBOOT=no\n"),
        ("/etc/network/interfaces", "iface eth0 inet static\n  address 10.0.0.1/24\n  gateway 10.0.0.9\n"),
        ("/etc/network/interfaces", "iface eth0 inet static\n  address 10.0.0.1/24 # once 10.0.0.9\n"),
        ("/etc/network/interfaces", "iface eth0 inet static\n  address 10.0.0.99/24\n"),
        (
            "/etc/netplan/50.yaml",
            "    eth0:\n      gateway4: 10.0.0.9\n      nameservers:\n        addresses: [10.0.0.9]\n",
        ),
        ("/etc/NetworkManager/system-connections/a", "[ipv4]\naddress1=10.0.0.1/24,10.0.0.9\ndns=10.0.0.9;\n"),
        ("/etc/systemd/network/10.network", "[Network]\nAddress=10.0.0.1/24\nGateway=10.0.0.9\nDNS=10.0.0.9\n"),
    ],
)
def test_other_mentions_of_the_vip(directory: Write, machine: Any, path: str, text: str) -> None:
    machine.files = (NetworkFile(path, text),)
    assert check_on_machine(directory(), machine).diagnostics == ()


def test_ipv6_static() -> None:
    addresses = find_static_addresses("/etc/network/interfaces", "iface eth0 inet6 static\n address fd00:0::9/64\n")
    assert [item.ip for item in addresses] == ["fd00::9"]


def test_vip_present_without_a_daemon(directory: Write, machine: Any) -> None:
    machine.local += (LocalAddress("10.0.0.9", "eth0:1"),)
    diagnostic = get_only_diagnostic(check_on_machine(directory(), machine))
    assert diagnostic.severity.value == "warning"
    assert "already configured as eth0:1 although no heartbeat daemon runs here" in diagnostic.message
    machine.daemon = True
    assert check_on_machine(directory(), machine).diagnostics == ()


def test_the_own_address_is_refused_as_a_vip(directory: Write, machine: Any) -> None:
    haresources = "node1 10.0.0.1/24/eth0 10.0.0.9/24/eth0\n"
    machine.daemon = True
    diagnostic = get_only_diagnostic(check_on_machine(directory(haresources=haresources), machine))
    assert diagnostic.severity.value == "error"
    assert "the VIP 10.0.0.1 is this machine's own address, the only one on eth0" in diagnostic.message
    machine.local += (LocalAddress("10.0.0.9", "eth0:0"),)
    assert get_only_diagnostic(check_on_machine(directory(haresources=haresources), machine)) == diagnostic
    elsewhere = get_only_diagnostic(
        check_directory(directory(haresources=haresources), None, live=False, machine=machine)
    )
    assert (elsewhere.severity.value, elsewhere.message) == ("warning", diagnostic.message)
    machine.local += (LocalAddress("10.0.0.3", "eth0"),)  # 10.0.0.1 may be a VIP that came before the own address
    assert check_on_machine(directory(haresources=haresources), machine).diagnostics == ()


def test_a_vip_that_the_machine_has_for_itself_does_not_keep_the_daemon_from_starting(
    directory: Write, machine: Any
) -> None:
    path = directory(haresources="node1 10.0.0.1/24/eth0\nnode1 10.0.0.9/24/eth0\n")
    machine.files = (NetworkFile("/etc/network/interfaces", "iface eth0 inet static\n address 10.0.0.9/24\n"),)
    result = check_live(load_directory(path, "node1"), machine, path, Severity.WARNING)
    assert result.configuration is not None
    assert len(result.warnings()) == 2


def test_ucast_to_oneself_only(directory: Write, machine: Any) -> None:
    diagnostic = get_only_diagnostic(
        check_on_machine(directory("node node1 node2\nucast eth0 10.0.0.1\nauto_failback on\n"), machine)
    )
    assert "this machine's own address" in diagnostic.message
    both = "node node1 node2\nucast eth0 10.0.0.1\nucast eth0 10.0.0.2\nauto_failback on\n"
    assert check_on_machine(directory(both), machine).diagnostics == ()


def test_respawn_client(directory: Write, machine: Any) -> None:
    path = directory(BASE + "respawn nobody9 /opt/tool -v\n")
    errors = check_on_machine(path, machine).errors()
    assert [item.word for item in errors] == ["nobody9", "/opt/tool"]
    fits = replace(machine, users=("nobody9",), executables=("/opt/tool",))
    assert check_on_machine(path, fits).diagnostics == ()


@pytest.mark.parametrize(
    ("changes", "unit_text", "arguments", "expected"),
    [
        ({}, b"ExecStart=/usr/sbin/web\n", (), (Kind.SYSTEMD, False, "web.service")),
        ({}, b"ExecStart=/bin/true\n", (), (Kind.INIT_D, False, "web.service")),
        ({}, b"", ("instance",), (Kind.INIT_D, False, None)),
        ({"started_scripts": ("/etc/init.d/web",)}, b"", (), (Kind.INIT_D, False, "web.service")),
        ({"unit_directory": "/run/systemd/generator.late"}, b"", (), (Kind.INIT_D, True, "web.service")),
        ({"units": ()}, b"", (), (Kind.INIT_D, False, None)),
        ({"executables": ("/cfg/resource.d/web",)}, b"", (), (Kind.RESOURCE_D, False, None)),
    ],
)
def test_init_script_or_unit(
    machine: Machine, changes: dict[str, object], unit_text: bytes, arguments: tuple[str, ...], expected: object
) -> None:
    vars(machine).update(
        executables=("/etc/init.d/web",), units=("web.service",), read_file_start=lambda _path: unit_text
    )
    vars(machine).update(changes)
    resolution = resolve_service("web", machine, "/cfg", arguments)
    assert resolution is not None
    boot_unit = find_boot_unit(Service("web", arguments), machine, "/cfg")
    assert (resolution.kind, bool(resolution.launcher), boot_unit) == expected


@pytest.mark.parametrize(
    ("label", "path", "text"),
    [
        ("lo:0", "/etc/network/interfaces", "auto lo:0\niface lo:0 inet static\n  address 10.0.0.9/32\n"),
        ("lo", "/etc/network/interfaces", "iface eth0 inet dhcp\n  post-up ip addr add 10.0.0.9/32 dev lo\n"),
        ("lo", "/etc/netplan/a.yaml", "network:\n  ethernets:\n    lo:\n      addresses:\n        - 10.0.0.9/32\n"),
        ("lo:0", "/etc/sysconfig/network-scripts/ifcfg-lo:0", "IPADDR=10.0.0.9\n"),
        ("dummy0", "/etc/systemd/network/a.network", "[Match]\nName=dummy0\n[Network]\nAddress=10.0.0.9/32\n"),
        ("tunl0", "/etc/rc.local", "ifconfig tunl0 10.0.0.9 netmask 255.255.255.255\n"),
    ],
)
def test_a_vip_on_a_hidden_interface_is_accepted(
    directory: Write, machine: Machine, label: str, path: str, text: str
) -> None:
    """The directors of LVS with direct routing that also serve."""
    local = (*machine.list_addresses(), LocalAddress("10.0.0.9", label))
    vars(machine).update(files=(NetworkFile(path, text),), local=local, devices=("lo", "eth0", "dummy0", "tunl0"))
    config_dir = directory(haresources="node1 IPaddr2::10.0.0.9/24/eth0\n")
    assert check_on_machine(config_dir, machine).diagnostics == ()
    vars(machine).update(arp_ignore=False)
    assert "arp_ignore=1" in get_only_diagnostic(check_on_machine(config_dir, machine)).message
    assert check_on_machine(config_dir, machine).errors() == ()
    # But not if the daemon has to move it from that very interface.
    assert check_on_machine(directory(haresources=f"node1 IPaddr2::10.0.0.9/32/{label}\n"), machine).errors()


def test_a_link_local_vip_belongs_to_its_link(directory: Write, machine: Machine) -> None:
    vars(machine).update(devices=("eth0", "eth1", "eth2"), local=(LocalAddress("fe80::1", "eth2"),))
    vars(machine).update(routes=tuple(LocalNetwork("fe80::/64", name) for name in machine.list_interfaces()))
    first = "node1 IPaddr::fe80::1/64/eth0"
    assert check_on_machine(directory(haresources=f"{first} IPaddr::fe80::1/64/eth1\n"), machine).diagnostics == ()
    for second in ("fe80::1/64/eth0", "fe80::1/64"):
        assert (
            "one VIP, one group"
            in check_on_machine(directory(haresources=f"{first} {second}\n"), machine).errors()[0].message
        )


@pytest.mark.parametrize("arguments", [(), ("instance",)])
@pytest.mark.parametrize(
    ("name", "path"), [("web", "/etc/init.d/web"), ("lsb:web", "/etc/init.d/web"), ("web", "/cfg/resource.d/web")]
)
@pytest.mark.parametrize("text", [b". /lib/lsb/init-functions", b"#!/lib/init/init-d-script", b""])
def test_a_script_that_obeys_the_mask_of_its_unit_is_absent(
    machine: Machine, name: str, path: str, arguments: tuple[str, ...], text: bytes
) -> None:
    vars(machine).update(executables=(path,), read_file_start=lambda _path: text, is_masked="web.service".__eq__)
    assert (resolve_service(name, machine, "/cfg", arguments) is None) == bool(text)


@pytest.mark.parametrize("name", ["apache2", "systemd:apache2"])
def test_a_masked_service_is_not_called_missing(directory: Write, machine: Any, name: str) -> None:
    machine.is_masked = "apache2.service".__eq__
    diagnostic = get_only_diagnostic(check_on_machine(directory(haresources=f"node1 10.0.0.9/24 {name}\n"), machine))
    assert "apache2.service is masked. Run: systemctl unmask apache2.service" in diagnostic.message
