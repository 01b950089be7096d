# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sorts datagrams into queues by sender, so that a flood from foreign hosts fills only their own queue.

Each receiver has one socket per queue. The kernel sorts by source and token before it copies any data to us. This
module builds the filter programs (classic BPF, see linux/filter.h and socket(7)). They expect plain headers. A
datagram with IP options or extension headers may reach the wrong queue, but is still read.
"""

from __future__ import annotations

import ctypes
import enum
import ipaddress
import socket
import struct
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from itertools import starmap

from ...protocol.token import LENGTH, OFFSET

#: (address, UDP port)
Flow = tuple[str, int]


class ReceiveQueue(enum.IntEnum):
    """The value is the socket's index in its SO_REUSEPORT group. The sorting program returns it."""

    VERIFIED = 0  # has a token that only a peer can know, or is from the last flow of a peer without tokens
    KNOWN = 1  # the address of a peer, as configured or as heard before
    FOREIGN = 2


_SO_ATTACH_FILTER = 26
_SO_ATTACH_REUSEPORT_CBPF = 51
_LOAD_WORD = 0x20
_LOAD_HALF = 0x28
_JUMP_EQUAL = 0x15
_JUMP_NOT_LESS = 0x35
_JUMP = 0x05
_RETURN = 0x06
_LOAD_HEADER_LENGTH = 0xB1
_LOAD_HALF_BEHIND = 0x48
_NETWORK_HEADER = (1 << 32) - 0x100000  # SKF_NET_OFF
#: Where the source address stands in the IP header, and how long that header is: IPv4, IPv6.
_SOURCE = (12, 8)
_LENGTH = (20, 40)
# Of the UDP header: where the source port and the size (which counts this header) stand, and its length.
_PORT = 0
_SIZE = 4
_HEADER = 8
_INSTRUCTION = struct.Struct("=HBBI")
_ACCEPT = 0xFFFFFFFF
_REFUSE = 0

Instruction = tuple[int, int, int, int]  # code, skip if true, skip if false, operand
Program = tuple[Instruction, ...]


@dataclass(frozen=True)
class PeerFilter:
    """Identifies the datagrams of peers: by expected tokens, by flows (peers without tokens) and by addresses.

    All addresses are of one IP version. There are at most 255 tokens, since a jump has one byte.
    """

    tokens: Collection[bytes] = ()
    flows: Collection[Flow] = ()
    addresses: Collection[str] = ()
    ipv6: bool = False


def build_sorting_program(peer_filter: PeerFilter) -> Program:
    """Build the BPF program that selects the queue for a datagram."""
    return _build_program(peer_filter, tuple(ReceiveQueue))


def build_queue_filter(queue: ReceiveQueue, peer_filter: PeerFilter) -> Program:
    """Build a BPF filter that accepts only the datagrams of one queue. Broadcasts bypass the sorting program."""
    return _build_program(peer_filter, tuple(_ACCEPT if queue is candidate else _REFUSE for candidate in ReceiveQueue))


def build_echo_reply_filter(echo_id: bytes) -> Program:
    """Build a BPF filter for a raw ICMP socket that accepts only replies with this id (two bytes)."""
    number = int.from_bytes(echo_id, "big")
    return (
        (_LOAD_HEADER_LENGTH, 0, 0, 0),
        (_LOAD_HALF_BEHIND, 0, 0, 4),
        (_JUMP_EQUAL, 0, 1, number),
        (_RETURN, 0, 0, _ACCEPT),
        (_RETURN, 0, 0, _REFUSE),
    )


def _build_program(peer_filter: PeerFilter, verdicts: Sequence[int]) -> Program:
    """Build a BPF program that classifies a datagram and returns ``verdicts[queue]``."""
    udp = _NETWORK_HEADER + _LENGTH[peer_filter.ipv6]
    program: list[Instruction] = [
        (_LOAD_HALF, 0, 0, udp + _SIZE),
        (_JUMP_NOT_LESS, 1, 0, _HEADER + OFFSET + LENGTH),
        (_JUMP, 0, 0, 3 + len(peer_filter.tokens)),  # too short to have a token
        (_LOAD_WORD, 0, 0, udp + _HEADER + OFFSET),
    ]
    for distance, token in zip(range(len(peer_filter.tokens), 0, -1), peer_filter.tokens):
        program.append((_JUMP_EQUAL, distance, 0, int.from_bytes(token, "big")))
    program += [(_JUMP, 0, 0, 1), (_RETURN, 0, 0, verdicts[ReceiveQueue.VERIFIED])]
    for address, port in peer_filter.flows:
        program += _build_match(
            [(_LOAD_HALF, udp + _PORT, port), *_build_source_tests(address)], verdicts[ReceiveQueue.VERIFIED]
        )
    for address in peer_filter.addresses:
        program += _build_match(_build_source_tests(address), verdicts[ReceiveQueue.KNOWN])
    program.append((_RETURN, 0, 0, verdicts[ReceiveQueue.FOREIGN]))
    return tuple(program)


def _build_match(tests: Sequence[tuple[int, int, int]], verdict: int) -> Program:
    """Build BPF instructions that return ``verdict`` if all tests match, and else continue.

    Each test is (load instruction, offset, expected value).
    """
    program: list[Instruction] = []
    for remaining, (load, offset, value) in zip(range(len(tests), 0, -1), tests):
        program += [(load, 0, 0, offset), (_JUMP_EQUAL, 0, 2 * remaining - 1, value)]
    return (*program, (_RETURN, 0, 0, verdict))


def _build_source_tests(address: str) -> list[tuple[int, int, int]]:
    """Return the tests for ``_build_match`` that compare the source address of a datagram with ``address``."""
    packed = ipaddress.ip_address(address).packed
    source = _NETWORK_HEADER + _SOURCE[len(packed) > 4]
    return [
        (_LOAD_WORD, source + offset, int.from_bytes(packed[offset : offset + 4], "big"))
        for offset in range(0, len(packed), 4)
    ]


def attach_sorting_program(member: socket.socket, program: Program) -> None:
    """Attach a BPF program to all sockets that share this socket's port (SO_REUSEPORT). Raises OSError."""
    _attach_program(member, _SO_ATTACH_REUSEPORT_CBPF, program)


def attach_filter(target: socket.socket, program: Program) -> None:
    """Attach a BPF filter to a socket. Raises OSError."""
    _attach_program(target, _SO_ATTACH_FILTER, program)


def _attach_program(target: socket.socket, option: int, program: Program) -> None:
    code = ctypes.create_string_buffer(b"".join(starmap(_INSTRUCTION.pack, program)))
    target.setsockopt(socket.SOL_SOCKET, option, struct.pack("HL", len(program), ctypes.addressof(code)))
