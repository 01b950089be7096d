# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out whether other machines use the router ids and addresses that a node is about to get."""

from __future__ import annotations

from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from ....host import network
from ....host.process import Run
from ..config.routers import Router, list_vips
from ..types import Config
from .adverts import find_id_conflicts, list_new_routers


class Survey(NamedTuple):
    """What the node has found in its networks."""

    #: an error for each id that another machine uses
    conflicts: list[str]
    new_addresses: list[network.AddressProbe]


def survey_network(run: Run, config: Config, routers: Sequence[Router], old_routers: Sequence[Router]) -> Survey:
    """Listen for the new ids, and ask for the new addresses meanwhile. Raises HostError and OSError."""
    new_routers = list_new_routers(routers, old_routers) if config["listen_seconds"] > 0 else []
    with ThreadPoolExecutor(1) as pool:
        listening = pool.submit(find_id_conflicts, new_routers, config["member_addresses"], config["listen_seconds"])
        new_addresses = network.probe_addresses(run, set(list_vips(routers)) - set(list_vips(old_routers)))
    return Survey(listening.result(), new_addresses)
