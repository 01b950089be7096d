# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts faults on a node, and heals them.

A planner is a pure function. It takes arguments and facts, and returns the steps that start, heal and check a fault.
``kinds`` lists the planners. ``facts`` reads the machine, ``executor`` runs steps, and ``record`` stores them.
``heal_timer`` heals a fault if the controller does not. ``engine`` joins these parts.
"""
