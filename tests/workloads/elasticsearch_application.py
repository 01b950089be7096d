# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An application with the official client: elasticsearch_application.py FUNCTION OPTIONS.

OPTIONS are those of the client, in JSON. The function prints its result in JSON.
"""

from __future__ import annotations

import importlib
import itertools
import json
import select
import sys
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from typing import Any

elasticsearch = importlib.import_module("elasticsearch")
helpers = importlib.import_module("elasticsearch.helpers")
WRITERS = 4
BULK_SIZE = 100


def describe(client: Any) -> object:
    """Return what each node that the client knows says about itself."""
    nodes = client.nodes.info()["nodes"].values()
    client.cluster.remote_info()
    return {
        "roles": {node["name"]: node["roles"] for node in nodes},
        "answers": sorted({client.info()["name"] for _ in range(12)}),
    }


def list_reserved(client: Any) -> object:
    """Return the built-in roles and users."""
    return [
        [name for name, body in response.items() if body["metadata"].get("_reserved")]
        for response in (client.security.get_role(), client.security.get_user())
    ]


def count(client: Any) -> object:
    """Return the documents and the primary shards of the orders."""
    client.indices.refresh(index="orders-1")
    response = client.count(index="orders-1")
    return {"documents": response["count"], "shards": response["_shards"]["total"]}


def close(client: Any) -> object:
    """Close the index of the orders."""
    return client.indices.close(index="orders-1")["acknowledged"]


def _write_until_input_ends(client: Any) -> list[float]:
    """Return the seconds that each bulk request took. Each document has an id, so a retry does not add it twice."""
    times = []
    while not select.select([sys.stdin], [], [], 0.5)[0]:
        started = time.monotonic()
        helpers.bulk(client, [{"_index": "orders-1", "_id": uuid.uuid4().hex, "text": "a"} for _ in range(BULK_SIZE)])
        times.append(time.monotonic() - started)
    return times


def write(client: Any) -> object:
    """Write until the standard input ends. An error that the client does not retry ends the program."""
    with ThreadPoolExecutor(WRITERS) as pool:
        times = list(itertools.chain(*pool.map(_write_until_input_ends, [client] * WRITERS)))
    return {"documents": len(times) * BULK_SIZE, "pauses_s": sorted(round(each, 1) for each in times if each > 3)}


if __name__ == "__main__":
    print(json.dumps(globals()[sys.argv[1]](elasticsearch.Elasticsearch(**json.loads(sys.argv[2])))))
