# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out whether other machines use the router ids and addresses that a node is about to get."""

from __future__ import annotations

from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple, Optional

from ...host import network
from ...host.process import Run
from .adverts import find_id_conflicts, list_new_routers
from .routers import Router, list_vips
from .types import Config, Validation


class Survey(NamedTuple):
    """What the node has found in its networks."""

    #: an error for each id that another machine uses
    conflicts: list[str]
    free_ids: list[str]
    new_addresses: list[network.AddressProbe]


def survey_network(
    run: Run, config: Config, routers: Sequence[Router], old_routers: Sequence[Router], earlier: Optional[Validation]
) -> Survey:
    """Listen for the new ids, and ask for the new addresses meanwhile. Raises HostError and OSError.

    Silence takes seconds to prove. So the node does not listen again for the ids that were free ``earlier``.
    """
    new_ids = _index_new_ids(run, routers, old_routers) if config["listen_seconds"] > 0 else {}
    unheard = [router for name, router in new_ids.items() if not earlier or name not in earlier["free_ids"]]
    with ThreadPoolExecutor(1) as pool:
        listening = pool.submit(find_id_conflicts, unheard, config["member_addresses"], config["listen_seconds"])
        new_addresses = network.probe_addresses(run, set(list_vips(routers)) - set(list_vips(old_routers)))
    conflicts = listening.result()
    return Survey(conflicts, [] if conflicts else list(new_ids), new_addresses)


def _index_new_ids(run: Run, routers: Sequence[Router], old_routers: Sequence[Router]) -> dict[str, Router]:
    """Name each new id with the addresses of its interface: until the role node has set that up, it hears nothing."""
    new_routers = list_new_routers(routers, old_routers)
    interfaces = network.read_interfaces(run) if new_routers else {}
    return {
        f"{own['virtual_router_id']} IPv{own['family']} {own['interface']} {interfaces.get(own['interface'])}": own
        for own in new_routers
    }
