# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Occupies all workers of the web server that has the VIP, with users whom it still answers."""

from __future__ import annotations

import time

from steadfast_examples import Example

from .load import SHOP, find_vip, run_client

#: Debian's nginx has 768 connections for each core. With one process, 2,000 users are too many on any machine.
_SLOW_NGINX = """
cp /etc/nginx/nginx.conf /run/nginx.conf.before
sed -i 's/^worker_processes .*/worker_processes 1;/' /etc/nginx/nginx.conf
echo 'server { listen 8081; root /var/www/html; limit_rate 1k; }' > /etc/nginx/conf.d/slow.conf
truncate --size 20k /var/www/html/slow
systemctl reload nginx
"""
_USUAL_NGINX = """
cp /run/nginx.conf.before /etc/nginx/nginx.conf
rm /etc/nginx/conf.d/slow.conf /var/www/html/slow
systemctl reload nginx
"""
#: A health check has failed after three tries. So it is proof only if the page was out of reach for so long.
_STARVED_TRIES = 3


def occupy_workers(example: Example, node: str, seconds: float) -> None:
    """Raises RuntimeError if the workers were not all busy, or if no user was answered."""
    if example.system == "tomcat":
        users = {"users": 400, "port": 80, "path": "/shop/count?ms=20000"}
        _run_crowd(example, node, users, "http://127.0.0.1:8019/jk-status", seconds)
        return
    example.lab.execute(node, "sh", "-ec", _SLOW_NGINX)
    try:
        _run_crowd(example, node, {"users": 2000, "port": 8081, "path": "/slow"}, "http://127.0.0.1/", seconds)
    finally:
        example.lab.execute(node, "sh", "-ec", _USUAL_NGINX)


def _run_crowd(example: Example, node: str, users: dict[str, object], checked_url: str, seconds: float) -> None:
    ask = f"import urllib.request; urllib.request.urlopen({checked_url!r}, timeout=1.5)"
    results = ""
    deadline = time.monotonic() + seconds
    with run_client(example, "crowd", {**users, "address": find_vip(example), "host": SHOP}) as crowd:
        while (started := time.monotonic()) < deadline:
            results += "-" if example.lab.execute(node, "python3", "-c", ask)[0] else "+"
            time.sleep(max(0, started + 2 - time.monotonic()))
    if "-" * _STARVED_TRIES not in results or not crowd["answers"]:
        raise RuntimeError(f"The users got {crowd['answers']} answers, and tries of {checked_url} went {results}")
