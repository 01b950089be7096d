# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Select the active dialect, and switch it at run time."""

from __future__ import annotations

from ..config.model import DialectChoice
from ..protocol.effects import Level
from ..protocol.events import Command, Verb
from ..protocol.message import Message
from .classic.dialect import ClassicDialect
from .context import Context
from .dialect import NATIVE_FIELD, Dialect, PeerDialect
from .native.dialect import NativeDialect


def select_dialect_name(context: Context) -> str:
    """Return ``classic`` if ha.cf selects it or a peer uses it, otherwise ``native``."""
    dialects = [peer.dialect for peer in context.membership.peers.values()]
    classic = context.configuration.settings.dialect is DialectChoice.CLASSIC or PeerDialect.CLASSIC in dialects
    return PeerDialect.CLASSIC.value if classic else PeerDialect.NATIVE.value


def create_dialect(name: str, context: Context) -> Dialect:
    """Build a dialect by name."""
    return NativeDialect(context) if name == PeerDialect.NATIVE.value else ClassicDialect(context)


def detect_peer_dialect(context: Context, name: str, message: Message) -> bool:
    """Set a peer's dialect from its status. Return True if it has changed."""
    peer = context.membership.peers[name]
    classic = context.configuration.settings.dialect is DialectChoice.CLASSIC or not message.has(NATIVE_FIELD)
    dialect = PeerDialect.CLASSIC if classic else PeerDialect.NATIVE
    if dialect is peer.dialect:
        return False
    peer.dialect = dialect
    context.log(Level.INFO, "peer-speaks", peer=name, dialect=dialect.value)
    return True


def switch_dialect_if_needed(context: Context, dialect: Dialect) -> Dialect:
    """Return the dialect to use from now on. A new one inherits the held groups and a shutdown in progress."""
    name = select_dialect_name(context)
    if name == dialect.name:
        return dialect
    leaving = dialect.is_leaving()
    dialect.deactivate()
    successor = create_dialect(name, context)
    context.log(Level.NOTICE, "dialect", dialect=name)
    if leaving:
        successor.on_command(Command(Verb.SHUTDOWN))
    return successor
