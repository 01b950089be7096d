# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""200 users with sessions in the demo application, by requests. Settings: ``url`` of the application, and ``host``."""

from __future__ import annotations

import itertools
import random
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import requests

from .load import Load

USERS = 200
#: Then a user gives up, and clicks again.
TIMEOUT_S = 15
PAUSE_S = (1, 3)


class _User:
    def __init__(self, load: Load) -> None:
        self._load = load
        self._session = requests.Session()
        self._session.trust_env = False
        self._session.headers["Host"] = load.settings["host"]
        self._acknowledged: set[int] = set()

    def get(self, path: str) -> str:
        response = self._session.get(self._load.settings["url"] + path, timeout=TIMEOUT_S)
        response.raise_for_status()
        return str(response.text)

    def click(self) -> None:
        for number in itertools.count(1):
            if self._load.has_ended.wait(random.uniform(*PAUSE_S)):
                return
            if self._load.measure(partial(self.get, f"count?n={number}"), (OSError,)):
                self._acknowledged.add(number)

    def count_lost(self) -> int:
        return len(self._acknowledged - set(map(int, self.get("numbers").split())))


def main() -> None:
    """Run the load. First all users ask a slow page at once, so that each pool is as large as it can be."""
    load = Load()
    users = [_User(load) for _number in range(USERS)]
    with ThreadPoolExecutor(USERS) as pool:
        list(pool.map(lambda user: user.get("count?n=0&ms=2000"), users))
    load.run([user.click for user in users], lambda: sum(user.count_lost() for user in users))


if __name__ == "__main__":
    main()
