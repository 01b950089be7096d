# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``make fuzz``: damaged datagrams and files for the daemon's parsers and decisions, until the time is over.

Datagrams are damaged under way between simulated nodes, most of them signed with the right key: what one member says
must not break another, whatever state it is in. Nothing may raise, and nothing may cost more than its length explains.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
import time
import traceback
from collections import Counter
from pathlib import Path
from random import Random, SystemRandom
from typing import TYPE_CHECKING, Any

sys.path.append(str(Path(__file__).resolve().parents[1] / "unit"))
sys.path.append(str(Path(__file__).resolve().parents[2] / "plugins" / "module_utils"))

from cost import instructions
from mutations import damaged, distorted
from recorded import read

from daemon.config.authkeys import parse_authkeys
from daemon.config.ha_cf import parse_ha_cf
from daemon.config.haresources import parse_haresources
from daemon.config.model import Configuration, DialectChoice, Failback
from daemon.config.text import decode as decode_text
from daemon.control.protocol import RequestError, parse_request
from daemon.protocol.clock import SECOND
from daemon.protocol.message import Message
from daemon.simulator.campaign import storm
from daemon.simulator.samples import sample
from daemon.simulator.transport import Parcel, WireCourier
from daemon.simulator.world import World
from daemon.wire.codec import decode, encode, split
from daemon.wire.digest import sign
from daemon.wire.errors import WireError

if TYPE_CHECKING:
    from daemon.simulator.machine import Machine

FIXTURES = Path(__file__).resolve().parents[1] / "unit" / "daemon" / "config" / "fixtures"
PARSERS = {"ha.cf": parse_ha_cf, "authkeys": parse_authkeys, "haresources": lambda text: parse_haresources(text, ())}
REQUESTS = (
    b'{"command":"status"}',
    b'{"command":"standby","scope":"group","key":"IPaddr::10.0.0.9/24/eth0"}',
    b'{"command":"events","follow":true}',
    b"[[[[[[[[[[",
)
#: Instructions of the interpreter for any input, and for each of its bytes. Measured: a tenth of it for ordinary ones.
LEAST, PER_BYTE = 400_000, 1_000
#: Ticks of the simulated clock at one moment.
MOST_TICKS = 1_000


def understood(data: bytes) -> bool:
    """Is it a request?"""
    try:
        parse_request(data)
    except RequestError:
        return False
    return True


class TooDear(Exception):
    """An input costs more than its length explains."""


class Fuzz:
    """Counts inputs, and remembers the last one for the report."""

    def __init__(self) -> None:
        recorded = read()
        self.counts: Counter[str] = Counter()
        self.last = b""
        self.dearest = 0.0
        keyrings = {run: recorded.keyring(run) for run in recorded.runs}
        self.messages = [decode(packet.datagram, keyrings[packet.run]).message for packet in recorded.packets]
        self.datagrams = [packet.datagram for packet in recorded.packets]
        self.files = {
            name: [path.read_bytes() for path in sorted(FIXTURES.glob(f"*/{name}"))]
            + [run[name.replace(".", "_")].encode() for run in recorded.runs.values()]
            for name in PARSERS
        }

    def took(self, kind: str, data: bytes, call: Any, *, count: bool) -> None:
        """Carry out a call for an input; counting instructions takes thirty times as long. Raises TooDear."""
        self.counts[kind] += 1
        self.last = data
        if not count:
            call()
            return
        share = instructions(call) / (LEAST + PER_BYTE * len(data))
        self.dearest = max(self.dearest, share)
        if share > 1:
            raise TooDear(f"{len(data)} bytes cost {share:.1f} times what is allowed")

    def parse(self, rng: Random) -> None:
        """The three files, damaged."""
        for name, parser in PARSERS.items():
            for _time in range(20):
                data = damaged(rng, rng.choice(self.files[name]), self.files[name])
                text = decode_text(data)
                self.took(name, data, lambda text=text, parser=parser: parser(text), count=rng.random() < 0.05)

    def ask(self, rng: Random) -> None:
        """Requests to the control socket, damaged."""
        for _time in range(50):
            data = damaged(rng, rng.choice(REQUESTS), REQUESTS)
            self.took("requests", data, lambda data=data: understood(data), count=rng.random() < 0.05)

    def talk(self, rng: Random) -> None:
        """A cluster whose network damages what it carries, with other faults meanwhile."""
        configuration = sample(
            rng.choice([2, 3]),
            failback=rng.choice(list(Failback)),
            dialect=rng.choice(list(DialectChoice)),
            pings=rng.choice([(), ("gateway",)]),
        )
        world = Hostile(configuration, rng, self)
        plan = storm(configuration, rng.randrange(10**9))
        for step in plan.schedule:
            world.at(step.at_ns, lambda fault=step.fault: fault.strike(world))
        world.run_until(plan.peace_ns + 10 * SECOND)


class Hostile(World):
    """Half of what arrives is damaged."""

    def __init__(self, configuration: Configuration, rng: Random, fuzz: Fuzz) -> None:
        super().__init__(configuration, rng, wire=True)
        self._keyring, self._fuzz = configuration.keyring, fuzz
        self._busy = (0, 0)  # a moment, and how many ticks it has had

    def _receive(self, receiver: Machine, parcel: Parcel, link: str, sent: int) -> None:
        data = self._damage(parcel.datagram) if self.rng.random() < 0.5 else parcel.datagram
        parcel = Parcel(parcel.sender, data)
        take = super()._receive

        def receive() -> None:
            take(receiver, parcel, link, sent)
            if isinstance(receiver.courier, WireCourier):
                receiver.courier._station.foretell(parcel.sender)

        self._fuzz.took("datagrams", data, receive, count=self.rng.random() < 0.01)

    def _tick(self, machine: Machine, ticket: int) -> None:
        """A deadline that stays due keeps the daemon from sleeping."""
        moment, ticks = self._busy
        self._busy = self.now, ticks + 1 if moment == self.now else 0
        if ticks > MOST_TICKS:
            raise TooDear(f"{machine.name} is due again and again at {self.now} ns")
        super()._tick(machine, ticket)

    def _damage(self, datagram: bytes) -> bytes:
        """Unsigned; the bytes signed as they are; or another message, in either form, that is signed."""
        rng, fuzz = self.rng, self._fuzz
        how = rng.random()
        if how < 0.2:
            return damaged(rng, rng.choice([datagram, rng.choice(fuzz.datagrams)]), fuzz.datagrams)
        if how < 0.4:
            signed = damaged(rng, split(datagram).signed, fuzz.datagrams)
            stamp = sign(self._keyring, signed).encode()
            return b"%b%d:%b," % (signed, len(stamp), stamp)
        message = decode(datagram, self._keyring).message
        if how < 0.6:  # what a C daemon once said, from this sender
            envelope = message.without([item.name for item in message if item.name not in _ENVELOPE])
            message = Message((*rng.choice(fuzz.messages).without((*_ENVELOPE, "auth")), *envelope))
        try:
            return encode(distorted(rng, message, [message, *rng.sample(fuzz.messages, 3)]), self._keyring)
        except WireError:
            return datagram  # cannot be said at all


_ENVELOPE = ("src", "srcuuid", "seq", "hg", "ts", "ld", "ttl")


def main() -> int:
    """0: all was well, 1: an input raised or cost too much."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=float, default=30)
    parser.add_argument("--seed", type=int, help="repeats a run; default: a random one, which is printed")
    arguments = parser.parse_args()
    first = seed = SystemRandom().randrange(10**6) if arguments.seed is None else arguments.seed
    fuzz = Fuzz()
    end = time.monotonic() + arguments.minutes * 60
    failed = False
    while not failed and time.monotonic() < end:
        try:
            fuzz.talk(Random(f"datagrams {seed}"))
            fuzz.parse(Random(f"files {seed}"))
            fuzz.ask(Random(f"requests {seed}"))
        except Exception:
            failed = True
            with tempfile.NamedTemporaryFile(prefix=f"fuzz-{seed}-", delete=False) as stream:
                stream.write(fuzz.last)
            print(f"{traceback.format_exc()}\nthe input: {stream.name}\nrepeat it: make fuzz SEED={seed}\n")
        seed += 1
    print(", ".join(f"{count} {kind}" for kind, count in fuzz.counts.items()))
    print(f"the dearest input took {fuzz.dearest:.0%} of what is allowed\nfirst seed: {first}")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
