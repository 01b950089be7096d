# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Creates the parts of the package ``host``, connects them, and applies a configuration to them."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any, Callable

from .config.addresses import is_link_local
from .config.model import Ucast
from .config.this_machine import lookup_primary_name
from .host.links.ping import Pings
from .host.links.probes import Probes
from .host.links.serial_lines import SerialLines
from .host.links.sources import LocalAddresses
from .host.links.udp import Links, list_implicit_media
from .host.net.addresses import Addresses
from .host.net.announce import Announcer
from .host.net.audit import is_managed, is_needed_by_machine
from .host.net.duplicates import DuplicateDetector
from .host.net.netlink import Monitor, Netlink
from .host.net.placement import PlacementPlan, apply_placements, plan_placements, use_primary_names
from .host.net.redirect import Redirects
from .host.net.rtnl import ARPHRD_ETHER, AddressId, Device, KernelAddress
from .host.process.clients import Clients
from .host.process.hooks import Hooks
from .host.resources.agents import AgentPaths, build_script_environment
from .host.resources.cloud_addresses import CloudAddresses
from .host.resources.fencing import Fencer
from .host.resources.groups import Groups
from .host.resources.health_checks import HealthChecks
from .host.resources.services import Services
from .host.resources.work_queue import WorkQueue
from .host.state import SavedServices, load_services
from .protocol import effects as fx
from .protocol.effects import Level
from .protocol.events import AddressReport, CarrierChanged, Event, GroupReport, Stage, UnmanagedAddress

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from .config.model import Configuration, Medium, Service
    from .host.links.receiver import TokenPredictor
    from .host.loop import Loop
    from .host.process.logs import Log
    from .host.process.worker_client import WorkerClient


class Host:
    """The daemon's interface to this machine. It reports events, datagrams and ping replies through callbacks."""

    def __init__(
        self,
        loop: Loop,
        worker: WorkerClient,
        log: Log,
        *,
        on_event: Callable[[Event], None],
        on_datagram: Callable[[bytes, str, str], str | None],
        on_ping_reply: Callable[[bytes, str], None],
        build_ping_payload: Callable[[str], bytes],
        predict_tokens: TokenPredictor,
        runtime_directory: str,
    ) -> None:
        self._runtime_directory = runtime_directory
        self._on_event = on_event
        self._log = log
        self._netlink = Netlink()
        self._monitor = Monitor(
            self._on_device_change, self._on_address_change, self._on_netlink_overrun, self._netlink.port
        )
        loop.add_reader(self._monitor.socket, self._handle_kernel_notifications)
        self._devices: dict[str, Device] = {}
        self._used_interfaces: frozenset[str] = frozenset()
        self._renamed: dict[str, str] = {}  # interface as configured -> its present name
        self._plan = PlacementPlan({})
        self._environment: dict[str, str] = {}
        self._systemd = False
        self._on_datagram = on_datagram
        self.links = Links(
            loop,
            self._handle_datagram,
            lambda medium, reason: self._log_warning("link-error", "medium", medium, reason),
            predict_tokens,
        )
        self.serials = SerialLines(
            loop,
            lambda text, device: on_datagram(text, device, device),
            lambda line, reason: self._log_warning("link-error", "medium", line, reason),
        )
        self.pings = Pings(
            loop,
            build_ping_payload,
            on_ping_reply,
            lambda target, reason: self._log_warning("ping-error", "target", target, reason),
            self._has_carrier_to,
        )
        self._addresses = Addresses(
            self._netlink,
            lambda key, text, interface: on_event(GroupReport(key, Stage.ADDRESS_LOST, text, interface)),
            lambda address: log.emit(Level.NOTICE, "address-leftover", {"address": address}),
        )
        self.announcer = Announcer(
            loop, lambda device, reason: self._log_warning("announce-error", "device", device, reason)
        )
        self._duplicates = DuplicateDetector(loop, self._report_addresses)
        self._redirects = Redirects(loop, self.announcer, self._duplicates.send_probe)
        self.probes = Probes(loop, self._duplicates.send_probe, on_event)
        self._duplicates.on_answer = self._on_probe_answer
        self._duplicates.is_held = self._addresses.is_up
        self._reported: tuple[object, ...] = ()
        self._own_addresses: dict[AddressId, KernelAddress] = {}  # addresses that the daemon did not add
        self._ip_versions: dict[str, frozenset[int]] = {}  # interface -> IP versions of its own addresses so far
        self._link_interfaces: frozenset[str] = frozenset()  # the interfaces of the heartbeat links
        self._implicit_media: tuple[Medium, ...] = ()
        self.services = Services(loop, worker, report=on_event, save=partial(self._save_services, worker), log=log.emit)
        self.groups = Groups(
            loop, worker, self._addresses, self.announcer, self.services, report=self._on_group_report, log=log.emit
        )
        self._checks = HealthChecks(loop, worker, self.services, on_event)
        self.cloud_addresses = CloudAddresses(loop, worker, log.emit)
        self.announcer.on_change = self.cloud_addresses.set_announced
        self.work_queue = WorkQueue(loop, self.groups, self.announcer)
        self.clients = Clients(loop, worker, log.emit)
        self.hooks = Hooks(worker, log.emit)
        self.fencer = Fencer(worker, on_event)

    def apply(
        self, configuration: Configuration, names: Mapping[str, str], config_directory: str, node_name: str
    ) -> list[str]:
        """Apply a configuration to links, addresses, services, hooks and fencing. Unchanged parts are not touched.

        Return error messages. If a VIP cannot be placed, nothing is changed.
        """
        devices = self._netlink.list_devices()
        present = self._netlink.list_addresses()
        configuration = use_primary_names(configuration, lookup_primary_name)
        plan = plan_placements(configuration.groups, self._netlink.list_routes(), devices, present)
        if plan.errors:
            return list(plan.errors)
        settings = configuration.settings
        self._devices = devices
        self._plan = plan
        self._renamed = {}
        vip_interfaces = {placement.device for placements in plan.placements.values() for placement in placements}
        self._link_interfaces = frozenset(medium.device for medium in settings.media)
        self._used_interfaces = frozenset(vip_interfaces | self._link_interfaces)
        self._implicit_media = list_implicit_media(configuration, vip_interfaces, devices)
        vip_ips = {placement.ip for placements in plan.placements.values() for placement in placements}
        local_ips = {address.ip for address in present} - vip_ips
        self._own_addresses = _index_own_addresses(present)
        problems = self.links.open(settings.media, devices, names, self._build_local_addresses(), self._implicit_media)
        problems += self.serials.open(settings.serials)
        problems += self.pings.open(settings.pings, names)
        self._addresses.prepare(plan.placements, devices)
        self._prepare_announcements()
        names_by_index = {device.index: name for name, device in devices.items()}
        own_targets = [(item.ip, names_by_index.get(item.index, "")) for item in present if item.ip in local_ips]
        targets = [
            (placement.name(), placement.device) for placements in plan.placements.values() for placement in placements
        ]
        # All uses of ARP and neighbour discovery as evidence go through the detector. Without devices, it asks nothing.
        self._duplicates.prepare(targets, own_targets, {} if settings.network_answers_arp else devices)
        env = self._environment = build_script_environment(
            settings.parameters, settings.env, node_name, config_directory
        )
        agent_paths = AgentPaths.for_this_machine(config_directory, env, settings.resource_timeout_ms)
        services = [service for group in configuration.groups for service in group.services()]
        self.services.configure(services, replace(agent_paths, lock_directory=self._runtime_directory), settings)
        self.groups.configure(configuration.groups, self.work_queue.list_queued_groups())
        ucast = {
            names.get(item.address, item.address).partition("%")[0]
            for item in settings.media
            if isinstance(item, Ucast)
        }
        self.probes.configure(
            {medium.device: medium.port for medium in (*self._implicit_media, *settings.media)},
            ucast - local_ips,
            uses_ping=settings.network_answers_arp,
        )
        self._checks.configure(configuration, systemd=agent_paths.systemd)
        self.cloud_addresses.configure(configuration, node_name, systemd=agent_paths.systemd)
        self.hooks.configure(env, configuration, systemd=agent_paths.systemd)
        self._systemd = agent_paths.systemd
        self.fencer.configure(settings.list_usable_fences(node_name), systemd=agent_paths.systemd)
        return problems

    def resolve_configuration(self, configuration: Configuration) -> Configuration:
        """Return the last applied configuration with the interface and prefix of each VIP, and primary interface
        names.
        """
        return apply_placements(use_primary_names(configuration, lookup_primary_name), self._plan.placements)

    def start_clients(self, configuration: Configuration) -> None:
        """Start the configured respawn clients, and stop those that are no longer configured."""
        self.clients.configure(configuration.settings.respawns, self._environment, systemd=self._systemd)

    def adopt_leftovers(self, configuration: Configuration) -> frozenset[str]:
        """Adopt the addresses and services that an earlier daemon has left here, and return the keys of their
        groups.
        """
        return self.groups.adopt_leftovers(configuration.groups, load_services(self._runtime_directory).services)

    def start_monitoring(self) -> None:
        """Start to monitor services and to detect duplicate addresses."""
        self.services.start_monitoring()
        self._checks.publish()
        self._duplicates.start()
        self._report_addresses()

    def refresh_state(self) -> None:
        """Audit the addresses, and report addresses and services to the core. Call this after the groups have
        changed.
        """
        self._addresses.audit()
        self.services.publish()
        self._checks.publish()
        self._report_addresses()

    def is_implicit_link(self, link: str) -> bool:
        """Return whether an interface carries heartbeats only because it has VIPs."""
        return any(medium.device == link for medium in self._implicit_media)

    def perform(self, effect: fx.Effect) -> None:
        """Perform an effect that does not go through the work queue: on services, the network or this machine."""
        if isinstance(effect, fx.AllowStart):
            self.services.allow_start(effect.service)
        elif isinstance(effect, fx.MarkHung):
            self.groups.mark_hung(effect.key)
        elif isinstance(effect, fx.StartAgain):
            self.groups.start_again(effect.key)
        elif isinstance(effect, fx.StopService):
            self.groups.stop_unwanted(effect.service)
        elif isinstance(effect, fx.ForgetMissingServices):
            self.services.forget_missing()
        elif isinstance(effect, fx.ProbeMachines):
            ipv4_first = (sorted(self._list_targets(key), key=lambda vip: ":" in vip[0]) for key in effect.keys)
            self.probes.probe(effect.peers, [vips[0] for vips in ipv4_first if vips])
        elif isinstance(effect, fx.RepeatAddressProbes):
            self._duplicates.probe_again(effect.macs)
        elif isinstance(effect, fx.Redirect):
            self._redirects.redirect_clients(effect.key, self._list_targets(effect.key))
        elif isinstance(effect, fx.ExcludeAddresses):
            self._addresses.exclude_addresses(effect.addresses)
            self._prepare_announcements()
        elif isinstance(effect, fx.Fence):
            self.fencer.fence(effect.peer)
        elif isinstance(effect, fx.ResetMachine):
            self.clients.reset(systemd=self._systemd)

    def _on_group_report(self, report: GroupReport) -> None:
        self._checks.on_group_report(report)
        self._on_event(report)

    def _save_services(self, worker: WorkerClient, services: tuple[Service, ...]) -> None:
        keys = [key for service in services for key in self.groups.list_groups_with(service)]
        addresses = tuple(ip.partition("%")[0] for key in keys for ip, _interface in self._list_targets(key))
        worker.save_services(self._runtime_directory, SavedServices(services, addresses))

    def _list_targets(self, key: str) -> list[tuple[str, str]]:
        return [(placement.ip, placement.device) for placement in self._plan.placements.get(key, ())]

    def list_own_addresses(self, names: Mapping[str, str]) -> set[str]:
        """Return the addresses that the daemon did not add, and the host names in ``names`` that resolve to them."""
        local_ips = {address.ip for address in self._own_addresses.values()}
        return local_ips | {name for name, ip in names.items() if ip in local_ips}

    def list_unplugged_devices(self) -> list[str]:
        """Return the devices in use that have no carrier now."""
        return [name for name, device in self._devices.items() if name in self._used_interfaces and not device.carrier]

    def _has_carrier_to(self, ip: str) -> bool:
        unplugged = {self._devices[name].index for name in self.list_unplugged_devices()}
        return not unplugged or self._netlink.find_route_interface(ip) not in unplugged

    def list_warnings(self) -> tuple[str, ...]:
        """Return the current warnings about rc.d scripts and renamed interfaces."""
        return (
            *self.hooks.problems,
            *(
                f"the interface {name} is called {new_name} now. Name it {name} again, "
                "or correct the files on this node: "
                "heartbeat cannot start again with them"
                for name, new_name in self._renamed.items()
            ),
        )

    def list_vips(self) -> dict[str, list[str]]:
        """Return the addresses of each group, with prefix and device."""
        return {key: [str(placement) for placement in placements] for key, placements in self._plan.placements.items()}

    def get_counters(self) -> dict[str, Any]:
        """Return the counters of links and announcements, and the timing of the last takeover."""
        announced = {"sent": self.announcer.sent, "failed": self.announcer.failed}
        return {"links": self.links.get_counters(), "announcements": announced, "last_take": self.groups.last_take_us}

    def close(self) -> None:
        """Close every socket. Addresses that are still here stay."""
        for part in (
            self.probes,
            self._duplicates,
            self.announcer,
            self.links,
            self.serials,
            self.pings,
            self._monitor,
            self._netlink,
        ):
            part.close()

    def _handle_datagram(self, data: bytes, link: str, source: str) -> str | None:
        peer = self._on_datagram(data, link, source)
        if peer is not None:
            self._duplicates.record_peer_source(peer, source)
        self.probes.note_datagram(peer, source)
        return peer

    def _on_probe_answer(self, ip: str, mac: str, device: str) -> None:
        self._redirects.on_answer(ip, mac, device)
        self.probes.note_answer(self._duplicates.get_name(ip, device), mac, device)

    # --- what the kernel reports --------------------------------------------------------------------------

    def _on_device_change(self, device: Device, removed: bool) -> None:
        device = self._restore_configured_name(device)
        before = self._devices.get(device.name)
        if device.name not in self._used_interfaces or (before == device and not removed):
            return
        current = replace(device, carrier=device.carrier and not removed)
        self._devices[device.name] = (
            replace(current, index=0) if removed else current
        )  # the kernel may give the number to another
        self.links.on_device_change(current, removed)
        self._addresses.on_device_change(current, removed)
        self.announcer.on_device_change(current, removed)
        if before is None or (before.index, before.mac) != (current.index, current.mac):
            self._duplicates.on_device_change(current)
        if before is None or before.carrier != current.carrier:
            self._on_event(CarrierChanged(device.name, current.carrier))

    def _restore_configured_name(self, device: Device) -> Device:
        """Return a device under its configured name, even if it was renamed. Its addresses and our sockets still
        work.
        """
        name = next(
            (name for name in self._used_interfaces if self._get_device_index(name) == device.index), device.name
        )
        self._renamed.pop(name, None)
        if name == device.name:
            return device
        self._renamed[name] = device.name
        return replace(device, name=name)

    def _get_device_index(self, name: str) -> int:
        return self._devices[name].index if name in self._devices else 0

    def _handle_kernel_notifications(self) -> None:
        before = dict(self._own_addresses)
        self._monitor.read_notifications()
        if self._own_addresses != before:
            self.links.set_local_addresses(self._build_local_addresses())
        self._addresses.audit_if_needed()
        self._duplicates.schedule_check()
        self._report_addresses()

    def _on_address_change(self, address: KernelAddress, removed: bool) -> None:
        self._addresses.on_address_change(address, removed)
        if removed:
            self._own_addresses.pop(address.address_id, None)
        elif not is_managed(address):
            self._own_addresses[address.address_id] = address

    def _build_local_addresses(self) -> LocalAddresses:
        placements = [placement for placements in self._plan.placements.values() for placement in placements]
        vip_interfaces = {
            self._devices[placement.device].index for placement in placements if placement.device in self._devices
        }
        return LocalAddresses(
            tuple(self._own_addresses.values()), {placement.ip for placement in placements}, vip_interfaces
        )

    def _prepare_announcements(self) -> None:
        announced = {
            key: [(placement.ip, placement.device) for placement in self._addresses.get_placements(key)]
            for key in self._plan.placements
        }
        self.announcer.prepare(announced, self._devices)

    def _report_addresses(self) -> None:
        """Report unmanaged, duplicate and flushed addresses to the core, if they have changed."""
        devices = {device.index: device for device in self._devices.values()}
        macs = frozenset(device.mac.hex(":") for device in devices.values() if device.kind == ARPHRD_ETHER)
        unmanaged = tuple(
            item for item in self._addresses.unmanaged if item.index in devices and not devices[item.index].hidden
        )
        has_no_source = self.links.has_no_source_address({device.name for device in devices.values() if device.carrier})
        facts = unmanaged, macs, self._duplicates.answers, self._duplicates.peers, has_no_source, self._list_flushed()
        if facts == self._reported:
            return
        self._reported = facts
        needed = self._find_needed_addresses(unmanaged)
        described = tuple(
            UnmanagedAddress(owner[1].name(), f"{item.ip}/{item.prefix} dev {devices[item.index].name}", item in needed)
            for item in unmanaged
            if (owner := self._addresses.find_owner(item))
        )
        self._on_event(AddressReport(described, *facts[1:]))

    def _list_flushed(self) -> frozenset[str]:
        """Return the interfaces in use that have lost their own addresses.

        IPv6 addresses count only where there was never an IPv4 one, because routers assign and withdraw them.
        """
        routable = [item for item in self._own_addresses.values() if not is_link_local(item.ip)]
        flushed = set()
        for name in self._used_interfaces:
            versions = {6 if ":" in item.ip else 4 for item in routable if item.index == self._get_device_index(name)}
            former = self._ip_versions[name] = self._ip_versions.get(name, frozenset()) | versions
            if former and min(former) not in versions:
                flushed.add(name)
        return frozenset(flushed)

    def _find_needed_addresses(self, unmanaged: tuple[KernelAddress, ...]) -> frozenset[KernelAddress]:
        """Return the unmanaged VIPs that this machine needs as its own addresses."""
        if not unmanaged:
            return frozenset()
        uplinks = {(route.index, ":" in route.network) for route in self._netlink.list_routes() if route.gateway}
        uplinks |= {(self._devices[name].index, False) for name in self._link_interfaces if name in self._devices}
        present = self._netlink.list_addresses()
        vips = {placement.ip for placements in self._plan.placements.values() for placement in placements}
        return frozenset(item for item in unmanaged if is_needed_by_machine(item, present, vips, uplinks))

    def _on_netlink_overrun(self) -> None:
        """Read all devices and addresses again, because kernel notifications were lost."""
        self._own_addresses = _index_own_addresses(self._netlink.list_addresses())
        for device in self._netlink.list_devices().values():
            self._on_device_change(device, False)
        self._addresses.audit()

    def _log_warning(self, code: str, name: str, subject: str, reason: str) -> None:
        self._log.emit_throttled(Level.WARNING, code, f"{subject} {reason}", {name: subject, "detail": reason})


def _index_own_addresses(present: Iterable[KernelAddress]) -> dict[AddressId, KernelAddress]:
    return {address.address_id: address for address in present if not is_managed(address)}
