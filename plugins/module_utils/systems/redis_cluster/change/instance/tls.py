# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Switches TLS on or off in all running instances of a cluster at the same moment.

The cluster bus uses either TLS or not, so instances cannot change one at a time. CONFIG SET changes the protocol of new
connections, and leaves the open ones alone. The restarts that follow end those.
"""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from dataclasses import replace

from .....host.process import HostError
from ...read.local import read_settings
from ...read.resp import Client, CommandError, Credentials, Unreachable
from ...types import TlsSwitch
from .compare import TRANSPORT


def switch_tls(switches: Mapping[str, TlsSwitch], credentials: Credentials) -> None:
    """Switch all instances, or none. ``switches`` has them by name. Raises HostError."""
    with contextlib.ExitStack() as connections, contextlib.ExitStack() as rollback:
        name = ""
        clients = {}
        before = {}
        try:
            for name, switch in switches.items():
                clients[name] = connections.enter_context(_connect(switch["address"], switch["current"], credentials))
                before[name] = read_settings(clients[name]).values
                files = [word for pair in switch["wanted"].items() if pair[0] not in TRANSPORT for word in pair]
                if files:
                    clients[name].call("CONFIG", "SET", *files)
            for name, switch in switches.items():
                rollback.callback(_restore_transport, clients[name], before[name])
                # With "optional" the server checks the certificate of this node, as its bus will.
                requires_certificate = before[name]["tls-auth-clients"] == "yes" and before[name]["tls-port"] != "0"
                client_auth = "yes" if requires_certificate else "optional"
                _set_transport(clients[name], {**before[name], **switch["wanted"], "tls-auth-clients": client_auth})
            for name in switches:
                _connect(switches[name]["address"], switches[name]["wanted"], credentials).close()
        except (CommandError, Unreachable) as error:
            raise HostError(
                f"The change of TLS failed at {name}, and was undone: {error}. Check that the firewall lets the "
                "port through, and that redis_cluster_tls_ca_file trusts the certificates of all members, as servers "
                "and as clients"
            ) from None
        rollback.pop_all()


def _connect(address: str, values: Mapping[str, str], credentials: Credentials) -> Client:
    tls_port = int(values["tls-port"])
    return Client(address, tls_port or int(values["port"]), replace(credentials, uses_tls=bool(tls_port)))


def _restore_transport(client: Client, before: Mapping[str, str]) -> None:
    """Set the ports and TLS settings of an instance back after a failed switch. Errors are ignored."""
    with contextlib.suppress(CommandError, Unreachable):
        _set_transport(client, before)


def _set_transport(client: Client, values: Mapping[str, str]) -> None:
    """Set the ports and TLS settings of an instance.

    They go in one packet, so that the server does nothing else in between.
    """
    # A port is closed before it is opened for the other protocol.
    names = sorted(TRANSPORT, key=lambda name: values[name] != "0")
    settings = [(name, values[name]) for name in (*names, "tls-auth-clients")]
    # The server updates the ports that it announces only when one of cluster-announce-*port changes.
    settings += [("cluster-announce-bus-port", port) for port in ("1", values["cluster-announce-bus-port"])]
    for reply in client.pipeline([["CONFIG", "SET", *pair] for pair in settings]):
        if isinstance(reply, CommandError):
            raise reply
