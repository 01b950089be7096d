# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Switches TLS on or off in all running instances of a cluster at the same moment.

The cluster bus speaks either TLS or not, so instances can't change one at a time. CONFIG SET changes what new
connections speak and leaves the open ones alone. The restarts that follow end those.
"""

from __future__ import annotations

import contextlib
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ...common.refusal import Refused
from ..resp import Access, Client, CommandError, Unreachable
from .compare import TRANSPORT
from .local import answers


def switch(instances: Sequence[Mapping[str, Any]], access: Access) -> None:
    """Switch all, or none. Raises Refused.

    Each instance has ``name``, ``host``, and the directives of TRANSPORT as they are ``now`` and as they are
    ``wanted``. ``wanted`` also has the files of the certificate.
    """
    with contextlib.ExitStack() as connections, contextlib.ExitStack() as undo:
        one, opened = instances[0], []
        try:
            for one in instances:
                redis = connections.enter_context(_connect(one["host"], one["now"], access))
                before = answers(redis).values
                files = [word for pair in one["wanted"].items() if pair[0] not in TRANSPORT for word in pair]
                if files:
                    redis.call("CONFIG", "SET", *files)
                opened.append((one, redis, before))
            for one, redis, before in opened:
                undo.callback(_undo, redis, before)
                # "optional" makes it check the certificate of this node, as its bus will
                checks = "yes" if before["tls-auth-clients"] == "yes" and before["tls-port"] != "0" else "optional"
                _set(redis, {**before, **one["wanted"], "tls-auth-clients": checks})
            for one in instances:
                _connect(one["host"], one["wanted"], access).close()
        except (CommandError, Unreachable) as error:
            raise Refused(
                f"The change of TLS failed at {one['name']}, and was undone: {error}. Check that the firewall lets the "
                "port through, and that redis_cluster_tls_ca_file trusts the certificates of all members, as servers "
                "and as clients"
            ) from None
        undo.pop_all()


def _connect(host: str, values: Mapping[str, str], access: Access) -> Client:
    tls_port = int(values["tls-port"])
    return Client(host, tls_port or int(values["port"]), replace(access, uses_tls=bool(tls_port)))


def _undo(redis: Client, before: Mapping[str, str]) -> None:
    with contextlib.suppress(CommandError, Unreachable):
        _set(redis, before)


def _set(redis: Client, values: Mapping[str, str]) -> None:
    """One packet, so that the server does nothing else in between."""
    # close a port before it is opened for the other protocol
    keys = sorted(TRANSPORT, key=lambda key: values[key] != "0")
    settings = [(key, values[key]) for key in (*keys, "tls-auth-clients")]
    # the server updates the ports that it tells about itself only when one of cluster-announce-*port changes
    settings += [("cluster-announce-bus-port", port) for port in ("1", values["cluster-announce-bus-port"])]
    for answer in redis.pipeline([["CONFIG", "SET", *pair] for pair in settings]):
        if isinstance(answer, CommandError):
            raise answer
