# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``make fuzz``: damaged datagrams and files for the daemon's parsers and decisions, until the time is over.

Datagrams are damaged in transit between simulated nodes, most of them signed with the right key: what one member sends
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
sys.path.append(str(Path(__file__).resolve().parents[1] / "simulation"))
sys.path.append(str(Path(__file__).resolve().parents[2] / "plugins"))

from c_recording import read_recording
from cost import count_instructions
from module_utils.daemon.config.authkeys import parse_authkeys
from module_utils.daemon.config.ha_cf import parse_ha_cf
from module_utils.daemon.config.haresources import parse_haresources
from module_utils.daemon.config.model import Configuration, DialectChoice, Failback
from module_utils.daemon.control.protocol import RequestError, parse_request
from module_utils.daemon.protocol.clock import SECOND
from module_utils.daemon.protocol.message import Message
from module_utils.daemon.wire.codec import decode, encode, split
from module_utils.daemon.wire.digest import sign
from module_utils.daemon.wire.errors import WireError
from module_utils.parsing.text import decode_text
from mutations import mutate_bytes, mutate_message

from simulator.campaign import plan_random_faults
from simulator.samples import build_sample
from simulator.transport import Packet, WireTransport
from simulator.world import World

if TYPE_CHECKING:
    from simulator.machine import Machine

FIXTURES = Path(__file__).resolve().parents[1] / "unit" / "daemon" / "config" / "fixtures"
PARSERS = {"ha.cf": parse_ha_cf, "authkeys": parse_authkeys, "haresources": lambda text: parse_haresources(text, ())}
REQUESTS = (
    b'{"command":"status"}',
    b'{"command":"standby","scope":"group","key":"IPaddr::10.0.0.9/24/eth0"}',
    b'{"command":"events","follow":true}',
    b"[[[[[[[[[[",
)
#: Instructions of the interpreter for any input, and for each of its bytes. Measured: a tenth of it for ordinary ones.
BASE_INSTRUCTIONS = 400_000
INSTRUCTIONS_PER_BYTE = 1_000
#: Ticks of the simulated clock at one moment.
MAX_TICKS = 1_000


def is_valid_request(data: bytes) -> bool:
    """Return whether the data is a valid control request."""
    try:
        parse_request(data)
    except RequestError:
        return False
    return True


class CostExceeded(Exception):
    """An input takes more instructions than its length allows, or causes a busy loop."""


class Fuzzer:
    """Counts inputs, and remembers the last one for the report."""

    def __init__(self) -> None:
        recorded = read_recording()
        self.counts: Counter[str] = Counter()
        self.last_input = b""
        self.max_cost_share = 0.0
        keyrings = {run: recorded.keyring(run) for run in recorded.runs}
        self.messages = [decode(packet.datagram, keyrings[packet.run]).message for packet in recorded.packets]
        self.datagrams = [packet.datagram for packet in recorded.packets]
        self.files = {
            name: [path.read_bytes() for path in sorted(FIXTURES.glob(f"*/{name}"))]
            + [run[name.replace(".", "_")].encode() for run in recorded.runs.values()]
            for name in PARSERS
        }

    def run_input(self, kind: str, data: bytes, call: Any, *, count: bool) -> None:
        """Process one input. ``count``: also count instructions, which is thirty times slower. Raises CostExceeded."""
        self.counts[kind] += 1
        self.last_input = data
        if not count:
            call()
            return
        share = count_instructions(call) / (BASE_INSTRUCTIONS + INSTRUCTIONS_PER_BYTE * len(data))
        self.max_cost_share = max(self.max_cost_share, share)
        if share > 1:
            raise CostExceeded(f"{len(data)} bytes cost {share:.1f} times what is allowed")

    def fuzz_files(self, rng: Random) -> None:
        """Parse damaged versions of the three files."""
        for name, parser in PARSERS.items():
            for _time in range(20):
                data = mutate_bytes(rng, rng.choice(self.files[name]), self.files[name])
                text = decode_text(data)
                self.run_input(name, data, lambda text=text, parser=parser: parser(text), count=rng.random() < 0.05)

    def fuzz_requests(self, rng: Random) -> None:
        """Parse damaged control requests."""
        for _time in range(50):
            data = mutate_bytes(rng, rng.choice(REQUESTS), REQUESTS)
            self.run_input("requests", data, lambda data=data: is_valid_request(data), count=rng.random() < 0.05)

    def fuzz_datagrams(self, rng: Random) -> None:
        """Simulate a cluster with damaged datagrams and random faults."""
        configuration = build_sample(
            rng.choice([2, 3]),
            failback=rng.choice(list(Failback)),
            dialect=rng.choice(list(DialectChoice)),
            pings=rng.choice([(), ("gateway",)]),
        )
        world = CorruptingWorld(configuration, rng, self)
        plan = plan_random_faults(configuration, rng.randrange(10**9))
        for step in plan.schedule:
            world.call_at(step.at_ns, lambda fault=step.fault: fault.inject(world))
        world.run_until(plan.repair_ns + 10 * SECOND)


class CorruptingWorld(World):
    """A simulation that damages half of all datagrams."""

    def __init__(self, configuration: Configuration, rng: Random, fuzz: Fuzzer) -> None:
        super().__init__(configuration, rng, wire=True)
        self._keyring = configuration.keyring
        self._fuzz = fuzz
        self._busy = (0, 0)  # a moment, and how many ticks it has had

    def _receive(self, receiver: Machine, packet: Packet, link: str, sent: int) -> None:
        data = self._damage(packet.datagram) if self.rng.random() < 0.5 else packet.datagram
        packet = Packet(packet.sender, data)
        deliver = super()._receive

        def receive() -> None:
            deliver(receiver, packet, link, sent)
            if isinstance(receiver.transport, WireTransport):
                receiver.transport._endpoint.predict_tokens(packet.sender, 32)

        self._fuzz.run_input("datagrams", data, receive, count=self.rng.random() < 0.01)

    def _tick(self, machine: Machine, ticket: int) -> None:
        """Detect a busy loop: a deadline that stays due keeps the daemon from sleeping."""
        moment, ticks = self._busy
        self._busy = self.now, ticks + 1 if moment == self.now else 0
        if ticks > MAX_TICKS:
            raise CostExceeded(f"{machine.name} is due again and again at {self.now} ns")
        super()._tick(machine, ticket)

    def _damage(self, datagram: bytes) -> bytes:
        """Return damaged bytes with a wrong or a valid signature, or a signed message with damaged fields."""
        rng = self.rng
        fuzz = self._fuzz
        choice = rng.random()
        if choice < 0.2:
            return mutate_bytes(rng, rng.choice([datagram, rng.choice(fuzz.datagrams)]), fuzz.datagrams)
        if choice < 0.4:
            signed = mutate_bytes(rng, split(datagram).signed, fuzz.datagrams)
            signature = sign(self._keyring, signed).encode()
            return b"%b%d:%b," % (signed, len(signature), signature)
        message = decode(datagram, self._keyring).message
        if choice < 0.6:  # a recorded message of the C daemon, from this sender
            envelope = message.without([item.name for item in message if item.name not in _ENVELOPE])
            message = Message((*rng.choice(fuzz.messages).without((*_ENVELOPE, "auth")), *envelope))
        try:
            return encode(mutate_message(rng, message, [message, *rng.sample(fuzz.messages, 3)]), self._keyring)
        except WireError:
            return datagram  # the message cannot be encoded


_ENVELOPE = ("src", "srcuuid", "seq", "hg", "ts", "ld", "ttl")


def main() -> int:
    """Run the fuzzer. Return 1 if an input raised an exception or cost too much, else 0."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=float, default=30)
    parser.add_argument("--seed", type=int, help="repeats a run; default: a random one, which is printed")
    arguments = parser.parse_args()
    first_seed = seed = SystemRandom().randrange(10**6) if arguments.seed is None else arguments.seed
    fuzz = Fuzzer()
    end = time.monotonic() + arguments.minutes * 60
    failed = False
    while not failed and time.monotonic() < end:
        try:
            fuzz.fuzz_datagrams(Random(f"datagrams {seed}"))
            fuzz.fuzz_files(Random(f"files {seed}"))
            fuzz.fuzz_requests(Random(f"requests {seed}"))
        except Exception:
            failed = True
            with tempfile.NamedTemporaryFile(prefix=f"fuzz-{seed}-", delete=False) as stream:
                stream.write(fuzz.last_input)
            print(f"{traceback.format_exc()}\nthe input: {stream.name}\nrepeat it: make fuzz SEED={seed}\n")
        seed += 1
    print(", ".join(f"{count} {kind}" for kind, count in fuzz.counts.items()))
    print(f"the most expensive input took {fuzz.max_cost_share:.0%} of what is allowed\nfirst seed: {first_seed}")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
