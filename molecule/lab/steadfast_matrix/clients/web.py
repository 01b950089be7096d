# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""100 connections with keep-alive, by requests. Settings: ``url``."""

from __future__ import annotations

import random

import requests

from .load import Load

CONNECTIONS = 100
TIMEOUT_S = 1
LONGEST_PAUSE_S = 1


def main() -> None:
    """Run the load."""
    load = Load()

    def ask() -> None:
        with requests.Session() as session:
            session.trust_env = False
            while not load.has_ended.wait(random.uniform(0, LONGEST_PAUSE_S)):
                load.measure(
                    lambda: session.get(load.settings["url"], timeout=TIMEOUT_S).raise_for_status(), (OSError,)
                )

    load.run([ask] * CONNECTIONS)


if __name__ == "__main__":
    main()
