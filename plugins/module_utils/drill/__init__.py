# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drills: break a running cluster on purpose, measure what a client saw, keep the proof.

The parts::

    model      what all of them share: Outcome, Sample
    probe/     touches the network: the probes, and the runner that schedules them
    analysis/  pure: samples and logs -> outages, events, measures, verdicts
    report/    pure: a versioned JSON document -> text, pictures, JUnit
    fault/     touches the node: the faults, and the auto-heal timer
    profile    what a drill needs to know about a system
    engine/    pure: the state machine of a series

Standard library only, Python 3.9 and newer: a client host needs nothing but ``python3``.
Nothing here imports Ansible.
"""

from __future__ import annotations

__version__ = "4.0.0"
