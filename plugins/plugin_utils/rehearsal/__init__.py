# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rehearses a user's inventory on a twin in containers. ``docs/rehearse.md`` is its page.

``cli`` has the commands: ``whole`` is a rehearsal, ``again`` one playbook on a twin that ``kept`` has recorded.
``repository`` copies the user's files, and ``sandbox`` runs Ansible on that copy. ``survey`` reads the inventory there.
``networks``, ``boards`` and ``limits`` plan the twin, and ``twin`` builds it. ``story`` plays the steps.
``watch`` runs a change while ``clients`` ask the clusters, and ``change`` reads what it has done.
"""
