# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Everything of this machine that the daemon handles, assembled, and brought in line with a configuration."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any, Callable

from ..config.addresses import is_link_local
from ..config.model import Ucast
from ..config.this_machine import first_name
from ..protocol import effects as fx
from ..protocol.effects import Level
from ..protocol.events import AddressesSeen, CarrierChanged, Event, GroupReport, Stage, Unmanaged
from .links.ping import Pings
from .links.serial_lines import SerialLines
from .links.sources import Own
from .links.udp import Links, spare_media
from .net.addresses import Addresses
from .net.altnames import with_first_names
from .net.announce import Announcer
from .net.audit import is_own, ours
from .net.duplicates import Duplicates
from .net.netlink import Monitor, Netlink
from .net.placement import Plan, located, plan
from .net.probes import Probes
from .net.redirect import Redirects
from .net.rtnl import ARPHRD_ETHER, Device, KernelAddress, Spot
from .process.clients import Clients
from .process.hooks import Hooks
from .resources.agents import Toolbox, script_environment
from .resources.fencing import Fencer
from .resources.groups import Groups
from .resources.services import Services
from .resources.work_queue import Orders
from .state import SavedServices, load_services

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from ..config.model import Configuration, Medium, Service
    from .links.receiver import Foretell
    from .loop import Loop
    from .process.logs import Log
    from .process.worker_client import WorkerClient


class Host:
    """The machine's side of the daemon. Events go to ``feed``, datagrams to the two receivers."""

    def __init__(
        self,
        loop: Loop,
        worker: WorkerClient,
        log: Log,
        *,
        feed: Callable[[Event], None],
        on_datagram: Callable[[bytes, str, str], str | None],
        on_ping_reply: Callable[[bytes, str], None],
        ping_payload: Callable[[str], bytes],
        foretell: Foretell,
        runtime_directory: str,
    ) -> None:
        self._runtime_directory = runtime_directory
        self._feed, self._log = feed, log
        self._netlink = Netlink()
        self._monitor = Monitor(self._device, self._address, self._overrun)
        loop.add_reader(self._monitor.socket, self._kernel_news)
        self._devices: dict[str, Device] = {}
        self._used: frozenset[str] = frozenset()
        self._renamed: dict[str, str] = {}  # interface as configured -> its present name
        self._plan = Plan({})
        self._environment: dict[str, str] = {}
        self._systemd = False
        self._take = on_datagram
        self.links = Links(
            loop,
            self._datagram,
            lambda medium, why: self._complain("link-error", "medium", medium, why),
            foretell,
        )
        self.serials = SerialLines(
            loop,
            lambda text, device: on_datagram(text, device, device),
            lambda line, why: self._complain("link-error", "medium", line, why),
        )
        self.pings = Pings(
            loop,
            ping_payload,
            on_ping_reply,
            lambda target, why: self._complain("ping-error", "target", target, why),
            self._passable,
        )
        self._addresses = Addresses(
            self._netlink,
            lambda key, text, interface: feed(GroupReport(key, Stage.ADDRESS_LOST, text, interface)),
            lambda address: log.emit(Level.NOTICE, "address-leftover", {"address": address}),
        )
        self.announcer = Announcer(loop, lambda device, why: self._complain("announce-error", "device", device, why))
        self._duplicates = Duplicates(loop, self._tell)
        self._redirects = Redirects(loop, self.announcer, self._duplicates.ask)
        self.probes = Probes(loop, self._duplicates.ask, feed)
        self._duplicates.on_answer = self._answered
        self._duplicates.is_held = self._addresses.is_up
        self._reported: tuple[object, ...] = ()
        self._foreign: dict[Spot, KernelAddress] = {}  # what the daemon did not add
        self._ip_versions: dict[str, frozenset[int]] = {}  # interface -> those of the own addresses that it has had
        self._speaking: frozenset[str] = frozenset()  # the interfaces of the heartbeat links
        self._spare: tuple[Medium, ...] = ()
        self.services = Services(loop, worker, report=feed, save=partial(self._save_services, worker), log=log.emit)
        self.groups = Groups(loop, worker, self._addresses, self.announcer, self.services, report=feed, log=log.emit)
        self.orders = Orders(loop, self.groups, self.announcer)
        self.clients = Clients(loop, worker, log.emit)
        self.hooks = Hooks(worker, log.emit)
        self.fencer = Fencer(worker, feed)

    def apply(
        self, configuration: Configuration, names: Mapping[str, str], config_directory: str, node_name: str
    ) -> list[str]:
        """Make everything as ``configuration`` says; what stays is not touched.

        Returns what stands in the way, as sentences; addresses without a place leave all as it was."""
        devices, present = self._netlink.devices(), self._netlink.addresses()
        configuration = with_first_names(configuration, first_name)
        new = plan(configuration.groups, self._netlink.routes(), devices, present)
        if new.errors:
            return list(new.errors)
        settings = configuration.settings
        self._devices, self._plan, self._renamed = devices, new, {}
        vips = {place.device for places in new.places.values() for place in places}
        self._speaking = frozenset(medium.device for medium in settings.media)
        self._used = frozenset(vips | self._speaking)
        self._spare = spare_media(configuration, vips, devices)
        moving = {place.ip for places in new.places.values() for place in places}
        own = {address.ip for address in present} - moving
        self._foreign = _foreign(present)
        problems = self.links.open(settings.media, devices, names, self._sources(), self._spare)
        problems += self.serials.open(settings.serials)
        problems += self.pings.open(settings.pings, names)
        self._addresses.prepare(new.places, devices)
        self._prepare_announcements()
        names_by_index = {device.index: name for name, device in devices.items()}
        fixed = [(item.ip, names_by_index.get(item.index, "")) for item in present if item.ip in own]
        targets = [(place.name(), place.device) for places in new.places.values() for place in places]
        self._duplicates.prepare(targets, fixed, devices)
        env = self._environment = script_environment(settings.parameters, settings.env, node_name, config_directory)
        tools = Toolbox.of_this_machine(config_directory, env, settings.resource_timeout_ms)
        services = [service for group in configuration.groups for service in group.services()]
        self.services.configure(services, replace(tools, lock_directory=self._runtime_directory), settings)
        self.groups.configure(configuration.groups, self.orders.waiting())
        ucast = {
            names.get(item.address, item.address).partition("%")[0]
            for item in settings.media
            if isinstance(item, Ucast)
        }
        self.probes.configure({medium.device: medium.port for medium in (*self._spare, *settings.media)}, ucast - own)
        self.hooks.configure(env, configuration, systemd=tools.systemd)
        self._systemd = tools.systemd
        self.fencer.configure(settings.fences_of(node_name), systemd=tools.systemd)
        return problems

    def located(self, configuration: Configuration) -> Configuration:
        """What was applied last, with the interface and prefix of each address, and the kernel's interface names."""
        return located(with_first_names(configuration, first_name), self._plan.places)

    def start_clients(self, configuration: Configuration) -> None:
        """Start respawn clients, or bring the running ones in line."""
        self.clients.configure(configuration.settings.respawns, self._environment, systemd=self._systemd)

    def leftovers(self, configuration: Configuration) -> frozenset[str]:
        """Groups of which an earlier daemon has left addresses or services on this machine."""
        return self.groups.inherit(configuration.groups, load_services(self._runtime_directory).services)

    def watch(self) -> None:
        """Begin to look for addresses of groups where they should not be, and to monitor services."""
        self.services.start_monitoring()
        self._duplicates.start()
        self._tell()

    def look(self) -> None:
        """The groups have changed: compare again."""
        self._addresses.look()
        self.services.publish()
        self._tell()

    def is_spare(self, link: str) -> bool:
        """Does this interface carry heartbeats only because it has VIPs?"""
        return any(medium.device == link for medium in self._spare)

    def perform(self, effect: fx.Effect) -> None:
        """Carry out an effect that concerns services, the network or this machine, and needs no place in a queue."""
        if isinstance(effect, fx.AllowStart):
            self.services.allow_start(effect.service)
        elif isinstance(effect, fx.StopService):
            self.groups.stop_unwanted(effect.service)
        elif isinstance(effect, fx.ForgetMissingServices):
            self.services.forget_missing()
        elif isinstance(effect, fx.ProbeMachines):
            ipv4_first = (sorted(self._list_targets(key), key=lambda vip: ":" in vip[0]) for key in effect.keys)
            self.probes.probe(effect.peers, [vips[0] for vips in ipv4_first if vips])
        elif isinstance(effect, fx.AskAgain):
            self._duplicates.ask_again(effect.macs)
        elif isinstance(effect, fx.Redirect):
            self._redirects.begin(effect.key, self._list_targets(effect.key))
        elif isinstance(effect, fx.Avoid):
            self._addresses.avoid(effect.addresses)
            self._prepare_announcements()
        elif isinstance(effect, fx.Fence):
            self.fencer.fence(effect.peer)
        elif isinstance(effect, fx.ResetMachine):
            self.clients.reset(systemd=self._systemd)

    def _save_services(self, worker: WorkerClient, services: tuple[Service, ...]) -> None:
        keys = [key for service in services for key in self.groups.list_users(service)]
        addresses = tuple(ip.partition("%")[0] for key in keys for ip, _device in self._list_targets(key))
        worker.save_services(self._runtime_directory, SavedServices(services, addresses))

    def _list_targets(self, key: str) -> list[tuple[str, str]]:
        return [(place.ip, place.device) for place in self._plan.places.get(key, ())]

    def own_addresses(self, names: Mapping[str, str]) -> set[str]:
        """The addresses that the daemon did not add, and those of ``names`` that stand for one of them."""
        own = {address.ip for address in self._foreign.values()}
        return own | {name for name, ip in names.items() if ip in own}

    def missing_carriers(self) -> list[str]:
        """Devices in use that have no carrier now."""
        return [name for name, device in self._devices.items() if name in self._used and not device.carrier]

    def _passable(self, ip: str) -> bool:
        unplugged = {self._devices[name].index for name in self.missing_carriers()}
        return not unplugged or self._netlink.interface_to(ip) not in unplugged

    def warnings(self) -> tuple[str, ...]:
        """Standing warnings about the configuration on this machine."""
        return (
            *self.hooks.problems,
            *(
                f"the interface {name} is called {now} now. Name it {name} again, or correct the files on this node: "
                "heartbeat cannot start again with them"
                for name, now in self._renamed.items()
            ),
        )

    def vips(self) -> dict[str, list[str]]:
        """Per group its addresses, complete with prefix and device."""
        return {key: [str(place) for place in places] for key, places in self._plan.places.items()}

    def counters(self) -> dict[str, Any]:
        """For the status report."""
        announced = {"sent": self.announcer.sent, "failed": self.announcer.failed}
        return {"links": self.links.counters(), "announcements": announced, "last_take": self.groups.last_take_us}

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

    def _datagram(self, data: bytes, link: str, source: str) -> str | None:
        speaker = self._take(data, link, source)
        if speaker is not None:
            self._duplicates.spoke(speaker, source)
        self.probes.note_datagram(speaker, source)
        return speaker

    def _answered(self, ip: str, mac: str, device: str) -> None:
        self._redirects.answered(ip, mac, device)
        self.probes.note_answer(self._duplicates.get_name(ip, device), mac, device)

    # --- what the kernel reports --------------------------------------------------------------------------

    def _device(self, device: Device, gone: bool) -> None:
        device = self._as_configured(device)
        before = self._devices.get(device.name)
        if device.name not in self._used or (before == device and not gone):
            return
        now = replace(device, carrier=device.carrier and not gone)
        self._devices[device.name] = replace(now, index=0) if gone else now  # the kernel may give the number to another
        self.links.device_changed(now, gone)
        self._addresses.device_changed(now, gone)
        self.announcer.device_changed(now, gone)
        if before is None or (before.index, before.mac) != (now.index, now.mac):
            self._duplicates.device_changed(now)
        if before is None or before.carrier != now.carrier:
            self._feed(CarrierChanged(device.name, now.carrier))

    def _as_configured(self, device: Device) -> Device:
        """A device that is renamed while it is in use stays what it was for us, as do its addresses and our sockets."""
        name = next((name for name in self._used if self._index_of(name) == device.index), device.name)
        self._renamed.pop(name, None)
        if name == device.name:
            return device
        self._renamed[name] = device.name
        return replace(device, name=name)

    def _index_of(self, name: str) -> int:
        return self._devices[name].index if name in self._devices else 0

    def _kernel_news(self) -> None:
        before = dict(self._foreign)
        self._monitor.ready()
        if self._foreign != before:
            self.links.speak_as(self._sources())
        self._addresses.settle()
        self._duplicates.plan_check()
        self._tell()

    def _address(self, address: KernelAddress, gone: bool) -> None:
        self._addresses.heard(address, gone)
        if gone:
            self._foreign.pop(address.spot, None)
        elif not ours(address):
            self._foreign[address.spot] = address

    def _sources(self) -> Own:
        places = [place for places in self._plan.places.values() for place in places]
        serving = {self._devices[place.device].index for place in places if place.device in self._devices}
        return Own(tuple(self._foreign.values()), {place.ip for place in places}, serving)

    def _prepare_announcements(self) -> None:
        announced = {
            key: [(place.ip, place.device) for place in self._addresses.places(key)] for key in self._plan.places
        }
        self.announcer.prepare(announced, self._devices)

    def _tell(self) -> None:
        """Tell the core what others have done, if that has changed."""
        devices = {device.index: device for device in self._devices.values()}
        macs = frozenset(device.mac.hex(":") for device in devices.values() if device.kind == ARPHRD_ETHER)
        unmanaged = tuple(
            item for item in self._addresses.unmanaged if item.index in devices and not devices[item.index].hidden
        )
        mute = self.links.mute({device.name for device in devices.values() if device.carrier})
        facts = unmanaged, macs, self._duplicates.answers, self._duplicates.peers, mute, self._list_flushed()
        if facts == self._reported:
            return
        self._reported = facts
        own = self._own(unmanaged)
        described = tuple(
            Unmanaged(owner[1].name(), f"{item.ip}/{item.prefix} dev {devices[item.index].name}", item in own)
            for item in unmanaged
            if (owner := self._addresses.find_owner(item))
        )
        self._feed(AddressesSeen(described, *facts[1:]))

    def _list_flushed(self) -> frozenset[str]:
        """IPv6 addresses count only where there was no IPv4 one: routers hand them out, and take them back."""
        own = [item for item in self._foreign.values() if not is_link_local(item.ip)]
        flushed = set()
        for name in self._used:
            versions = {6 if ":" in item.ip else 4 for item in own if item.index == self._index_of(name)}
            former = self._ip_versions[name] = self._ip_versions.get(name, frozenset()) | versions
            if former and min(former) not in versions:
                flushed.add(name)
        return frozenset(flushed)

    def _own(self, unmanaged: tuple[KernelAddress, ...]) -> frozenset[KernelAddress]:
        if not unmanaged:
            return frozenset()
        speaking = {(route.index, ":" in route.network) for route in self._netlink.routes() if route.gateway}
        speaking |= {(self._devices[name].index, False) for name in self._speaking if name in self._devices}
        present, vips = self._netlink.addresses(), {p.ip for places in self._plan.places.values() for p in places}
        return frozenset(item for item in unmanaged if is_own(item, present, vips, speaking))

    def _overrun(self) -> None:
        self._foreign = _foreign(self._netlink.addresses())
        for device in self._netlink.devices().values():
            self._device(device, False)
        self._addresses.look()

    def _complain(self, code: str, name: str, subject: str, why: str) -> None:
        self._log.seldom(Level.WARNING, code, f"{subject} {why}", {name: subject, "detail": why})


def _foreign(present: Iterable[KernelAddress]) -> dict[Spot, KernelAddress]:
    return {address.spot: address for address in present if not ours(address)}
