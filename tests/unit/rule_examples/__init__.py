# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One example for each rule. ``catalogue/test_same_answer.py`` sends each through plan, verify and check-up.

Each file is named like its system, and has:

* ``build_sound(directory)``: a ``Scene`` in which no rule finds anything high
* ``EXAMPLES``: the name of each rule -> a function like that, whose scene breaks it
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Optional

from module_utils.catalogue.facts import Clients
from module_utils.pipeline.types import AnyCluster


@dataclass
class Scene:
    """A cluster that runs what its variables say."""

    #: As the step plan gets it, rendered by the real templates. Its states have all parts, also the machine.
    cluster: AnyCluster
    clients: Optional[Clients] = None
    #: host -> the states of other clusters, which only a check-up reads
    others: Mapping[str, Sequence[Any]] = field(default_factory=dict)
    #: plan, verify or checkup -> why it cannot have the facts of this example, although it has their parts
    blind: Mapping[str, str] = field(default_factory=dict)


Example = Callable[[Path], Scene]
