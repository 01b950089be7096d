# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drills: break a running cluster on purpose, measure what a client saw, keep the proof.

The folders::

    model      what all of them share: Outcome, Sample
    probe/     touches the network: one file per kind of probe, a runner that paces them
    timeline/  pure: samples -> outages, blind time, statistics
    events/    pure: log lines of the cluster and clocks -> events on the client's axis
    verdict/   pure: measures against budgets -> pass, fail, inconclusive, each with a reason
    report/    pure: a versioned JSON document -> text, pictures, JUnit
    fault/     touches the node: one file per kind of fault, and the dead man's switch
    profile    what a system tells a drill about itself
    engine/    pure: the state machine of a series

Standard library only, Python 3.9 and newer: a client host needs nothing but ``python3``.
Nothing in here knows of Ansible.
"""

from __future__ import annotations

__all__ = ["__version__"]

__version__ = "0.2.0"
