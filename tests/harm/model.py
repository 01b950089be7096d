# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a file in ``cases`` is made of.

A *path* names a value of the inventory: ``keepalived_instances/0/interface``. The number after the last entry of a list
adds an entry. The variable is set in the group that has it, else in the group that its name begins with, else in the
group of the system. ``web2:PATH`` and ``mod_jk:PATH`` set it for that host or group.
Values can use the lab's variables, such as ``{{ lab_networks.service.vips[1] }}`` and ``{{ example_dir }}``.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

#: As a value, it removes the key or the entry of a list.
ABSENT = "(absent)"

#: path -> value
Variables = Mapping[str, object]
#: path -> plausible wrong values
WrongValues = Mapping[str, Sequence[object]]


@dataclass(frozen=True)
class Change:
    """A change of the first example."""

    #: for ``-k``: letters, digits and underscores
    name: str
    variables: Variables
    #: how the former inventory differs from the first example. A run brings that about before the test begins.
    former: Variables = field(default_factory=dict)
    #: name -> text of the files that the operator has in ``{{ example_dir }}``, for both inventories
    files: Mapping[str, str] = field(default_factory=dict)
    #: host or group -> a shell script that root runs there before the change
    prepare: Mapping[str, str] = field(default_factory=dict)
    #: the same after the test
    clean_up: Mapping[str, str] = field(default_factory=dict)
    #: more arguments of ansible-playbook, such as ``("-e", "ha_accept=NAME")``. The run that goes back has them, too.
    options: Sequence[str] = ()
    #: Whether Ansible connects by SSH, so that the change can cut it off. Only keepalived's machines have sshd.
    uses_ssh: bool = False
    #: Whether ``prepare`` takes a member out. Then verify passes only after a run has brought it back.
    stops_member: bool = False


@dataclass(frozen=True)
class HarmfulChange(Change):
    """A change that no rule refuses, and that the run has to take back."""

    #: what the last message has to say of the cause
    word: str = ""
    #: A standby can show the harm, so clients must notice nothing.
    shows_on_standby: bool = False
    #: the node that loses its power in the test of that. Without it: the last one that the run has not just changed.
    loses_power: str = ""
