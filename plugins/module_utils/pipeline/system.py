# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The interface of a system: one function for each step of the pipeline.

``docs/architecture.md`` explains the steps. Two of them are calls of the module ``SYSTEM_info`` on each node:

* With ``wait`` (seconds), ``parts``, ``salt`` and the result of ``build_state_arguments``, it returns the state.
* With ``tests``, which has the result of ``render_config``, it returns the validation.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Generic, Optional

from ..catalogue.facts import Facts, Member
from ..catalogue.rule import Gate, Rule
from ..drill.profile import Profile
from ..host.availability import PackageRequest
from ..host.client import Endpoint
from ..host.listeners import Offer
from ..uninstall.types import Footprint
from .operations.adoption import Adoption
from .operations.drill import DrillQuery
from .operations.uninstall import plan_uninstall
from .operations.verbs import Verb
from .plan import Plan
from .render.templates import Render, Template
from .transaction.interface import Transaction
from .types import (
    Arguments,
    Cluster,
    ConfigT,
    Host,
    HostInput,
    ParamsT,
    StateQuery,
    StateT,
    ValidationT,
    ValuesT,
)


@dataclass(frozen=True)
class System(Generic[ParamsT, StateT, ValuesT, ConfigT, ValidationT]):
    """A system. All functions run on the controller, and those up to ``plan_change`` may raise ValidationError."""

    #: the name of its role, the prefix of its variables and of its modules
    name: str
    #: the templates that ``render_config`` uses; the documentation is generated from them
    templates: Sequence[Template[Any]]

    #: params, for each host: check all variables
    parse_params: Callable[[HostInput], ParamsT]
    #: state, for each host: return the arguments for the module SYSTEM_info
    build_state_arguments: Callable[[StateQuery[ParamsT]], Arguments]
    #: values, once: work out what depends on several hosts, and return it for each host
    compute_values: Callable[[Cluster[ParamsT, StateT, ValuesT, ConfigT, ValidationT]], Mapping[str, ValuesT]]
    #: render, for each host: return the files, and all else that the node needs to validate and apply them
    render_config: Callable[[Host[ParamsT, StateT, ValuesT], Render], ConfigT]
    #: plan, once: check what the role itself relies on in the rendered files of all hosts. Returns warnings.
    check_configs: Callable[[Cluster[ParamsT, StateT, ValuesT, ConfigT, ValidationT]], Sequence[str]]
    #: plan, once: decide the steps. Not called after an error, or after a finding that is always refused.
    plan_change: Callable[[Cluster[ParamsT, StateT, ValuesT, ConfigT, ValidationT]], Plan]
    #: what a change saves, and how it is taken back
    transaction: Transaction[ParamsT, StateT, ValuesT, ConfigT, ValidationT]

    #: for plan, verify, check-up and drills; with the shared ones
    rules: Sequence[Rule[Any, Any]]
    #: all that its plans and verbs can name
    gates: Sequence[Gate]
    #: Return the members that a state describes, from whichever parts it has. See ``Reader.list_members``.
    list_members: Callable[[StateT], Sequence[Member[Any, Any]]]
    #: Return the members of a host as its rendered files describe them: the part files.
    list_planned_members: Callable[[ParamsT, ConfigT, ValidationT], Sequence[Member[Any, Any]]]
    #: Return one sentence that says who serves.
    describe_cluster: Callable[[Mapping[str, StateT]], str]

    #: Return what this node serves to clients: addresses, or the ports or names of its masters. Drills use this.
    list_served: Callable[[StateT], Sequence[str]]
    #: Return the secrets of a host. The pipeline replaces them with *** in messages and diffs.
    list_secrets: Callable[[Host[ParamsT, StateT, ValuesT]], Sequence[str]]

    #: where the operator finds the logs, as in "See ... on these nodes"
    logs: str
    #: Return the variables with which the role builds a cluster that a check-up has found. It gets the result of
    #: ``Reader.read_export`` for each ``Member.label``.
    adopt: Callable[[Facts[Any, Any], Mapping[str, Any]], Adoption]
    #: Return what a drill has to know: who serves, what a client asks, and how long each fault may hurt.
    describe_drill: Callable[[DrillQuery[StateT]], Profile]
    #: Return the hosts that are drained, by the verb or by hand.
    list_drained: Callable[[Mapping[str, StateT]], Sequence[str]]
    #: For the verb uninstall: return what the system brings to a host, from its variables without prefix, its params,
    #: and its rendered files if there are any.
    describe_footprint: Callable[[Any, ParamsT, Optional[ConfigT]], Footprint]
    #: Return the variables beside ``target`` that drill, verify and backup need for such a cluster. Best is none.
    list_variables: Optional[Callable[[Facts[Any, Any]], Mapping[str, str]]] = None
    #: validate: return the packages that this run would install on a node. The package manager is asked for them.
    list_packages: Optional[Callable[[ParamsT, ConfigT, ValidationT], Sequence[PackageRequest]]] = None
    #: For systems with VIPs: return what this node offers there. Another node then asks it as a client would.
    list_offers: Optional[Callable[[StateT], Sequence[Offer]]] = None
    #: For systems without VIPs: return where this node waits for clients. Another node then asks it there.
    list_client_ports: Optional[Callable[[StateT], Sequence[Endpoint]]] = None
    #: For verify, if the state module does not compare them: return what a running node lacks of its variables.
    list_missing: Optional[Callable[[ParamsT, StateT], Sequence[str]]] = None
    #: Return the arguments of ``Monitor.read_state``, if they are not those of ``build_state_arguments``.
    build_health_arguments: Optional[Callable[[StateQuery[ParamsT]], Arguments]] = None
    #: the playbooks ``SYSTEM_VERB``, by the names in ``verbs.VARIABLES``
    verbs: Mapping[str, Verb[ParamsT, StateT, ValuesT, ConfigT, ValidationT]] = field(default_factory=dict)
    #: For maintain, if ``list_served`` does not say it: return how much a node serves. 0 means that it is idle.
    count_served: Optional[Callable[[StateT], int]] = None
    #: Return the units that the role maintain has to start after a reboot, in their order.
    list_disabled_units: Callable[[StateT], Sequence[str]] = lambda _state: ()
    #: For systems with several daemons on a node: return the names of those that were stopped by hand.
    list_stopped: Optional[Callable[[Mapping[str, StateT]], Iterable[str]]] = None
    #: other roles whose variables belong to this system; they keep their prefix
    other_roles: Sequence[str] = ()
    #: subsets of facts that the role's defaults use; they are gathered if the play has not done so
    facts: Sequence[str] = ()

    def __post_init__(self) -> None:
        """Add the verb that is the same for all systems."""
        verbs = {**self.verbs, "uninstall": Verb(lambda cluster: plan_uninstall(self.name, cluster))}
        object.__setattr__(self, "verbs", verbs)


#: A system of any type. The pipeline passes the data between its steps without looking at the system's own keys.
AnySystem = System[Any, Any, Any, Any, Any]
