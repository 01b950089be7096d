# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets the client of the first example of Elasticsearch call its API, with the secrets that the nodes have made."""

from __future__ import annotations

import json
from typing import Any

from steadfast_examples import read_elasticsearch_password
from steadfast_user import UserExample

CERTS = "/etc/elasticsearch/certs"
_REQUEST = """
import base64, ssl, sys, urllib.request as web
method, url, body = sys.argv[1:]
login = base64.b64encode(b"elastic:" + open("/root/password", "rb").read()).decode()
headers = {"Authorization": "Basic " + login, "Content-Type": "application/json"}
request = web.Request(url, body.encode() or None, headers, method=method)
print(web.urlopen(request, timeout=60, context=ssl.create_default_context(cafile="/root/ca.crt")).read().decode())
"""


def prepare_client(example: UserExample) -> None:
    """Give the client the present password and CA."""
    give_client(example, "password", read_elasticsearch_password(example))
    give_client(example, "ca.crt", read_ca(example))


def read_ca(example: UserExample) -> str:
    """Return the certificates that the nodes trust."""
    return example.shell("es1", f"cat {CERTS}/generated-ca.crt") + "\n"


def give_client(example: UserExample, name: str, text: str) -> None:
    """Write a file into /root of the client."""
    example.lab.execute("client", "sh", "-c", f'printf %s "$1" >/root/{name}', "sh", text)


def call(example: UserExample, method: str, path: str, body: object = None) -> Any:
    """Return the answer of the first node. Raises RuntimeError."""
    url = f"https://{example.lab.state.plan.node('es1').cable('service').ipv4}:9200/{path}"
    code, output = example.lab.execute(
        "client", "python3", "-c", _REQUEST, method, url, json.dumps(body) if body else ""
    )
    if code:
        raise RuntimeError(f"{method} {path} has failed:\n{output}")
    return json.loads(output)
