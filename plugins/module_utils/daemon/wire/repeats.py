# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognizes a peer's status that says the same as its last one. Only its signature and its number need a check.

Such a datagram has the same bytes between token and number, the same generation, and the next number. Its time stamp
does not matter, because the peer says in it that it hears this run of our daemon. All others take the full path.
"""

from __future__ import annotations

import re
from binascii import hexlify
from hmac import compare_digest

from ..config.model import Key, Method
from ..protocol.events import LinkAlive, MessageReceived
from ..protocol.token import LENGTH, OFFSET
from .digest import prepare_hmac
from .errors import Reason
from .inbox import Inbox
from .replay_guard import Incarnation
from .results import ReceiveResult
from .tokens import PREFIX
from .traffic import OK, RESULTS

_BODY_START = OFFSET + LENGTH
_NUMBER = b":(0)seq="
#: From the number to the end: nothing but the header fields of this daemon, and the signatures.
_TAIL = re.compile(
    rb":\(0\)seq=\w+(?P<generation>,\d+:\(0\)hg=\w+,)(?:\d+:\(0\)(?:ts|ld|ttl|auth)=[^,]*,)+%%%\n"
    rb"(?P<trailer>(?P<key>\d+:\d+ )\w+,)"
)
DUPLICATE = RESULTS[Reason.DUPLICATE]


class KnownStatus:
    """The last status of a peer that took the full path."""

    def __init__(
        self, event: MessageReceived, tail: re.Match[bytes], key: Key, inbox: Inbox, incarnation: Incarnation
    ) -> None:
        self.peer = event.peer
        self.inbox = inbox
        self._message = event.message
        self._incarnation = incarnation
        self._newest = tail.string
        self._number_format = _NUMBER + b"%x" + tail["generation"]
        self._trailer_format = tail["key"] + b"%b,"
        self._trailer_start = -len(tail["trailer"])
        self._hmac = prepare_hmac(key.secret, key.method.value)
        self._results: dict[tuple[str, str], ReceiveResult] = {}

    def admit(self, datagram: bytes, number_start: int, now_ns: int) -> str:
        """Record a datagram with the same body. Return OK or DUPLICATE; or '', if it needs the full path."""
        if not datagram.startswith(self._number_format % self.inbox.get_next_seq(), number_start):
            return DUPLICATE if datagram == self._newest else ""
        digest = hexlify(self._hmac.compute(datagram[: self._trailer_start]))
        if not compare_digest(datagram[self._trailer_start :], self._trailer_format % digest):
            return ""
        self._newest = datagram
        self._incarnation.heard_us_ns = self._incarnation.last_message_ns = now_ns
        return OK

    def get_result(self, link: str, verdict: str) -> ReceiveResult:
        """Return the result for a verdict of :meth:`admit`. The core recognizes a repeat by the same message object."""
        result = self._results.get((link, verdict))
        if result is None:
            event = MessageReceived(self.peer, self._message, link) if verdict == OK else LinkAlive(self.peer, link)
            result = self._results[link, verdict] = ReceiveResult(event, sender=self.peer)
        return result


class Repeats:
    """The known statuses, at most one for each peer."""

    def __init__(self) -> None:
        self._by_body: dict[bytes, KnownStatus] = {}

    def admit(self, datagram: bytes, now_ns: int) -> tuple[KnownStatus | None, str]:
        """Return the status that a datagram may repeat, and the verdict of :meth:`KnownStatus.admit`."""
        number_start = datagram.rfind(_NUMBER)
        known = self._by_body.get(datagram[_BODY_START:number_start])
        return known, known.admit(datagram, number_start, now_ns) if known else ""

    def remember(
        self, datagram: bytes, event: MessageReceived, key: Key, inbox: Inbox, incarnation: Incarnation
    ) -> None:
        """Remember the newest status of a peer that hears us, and that signs with our own key."""
        tail = _TAIL.fullmatch(datagram, datagram.rfind(_NUMBER))
        if tail and datagram.startswith(PREFIX) and key.method is not Method.CRC and not inbox.missing:
            known = KnownStatus(event, tail, key, inbox, incarnation)
            self._by_body[datagram[_BODY_START : tail.start()]] = known

    def forget(self, peer: str | None = None) -> None:
        """Forget the status of a peer, or of all."""
        self._by_body = {body: known for body, known in self._by_body.items() if peer not in (None, known.peer)}
