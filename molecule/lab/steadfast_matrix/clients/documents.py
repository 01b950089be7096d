# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bulk writes by the official client of Elasticsearch. Settings: ``addresses``, ``password``."""

from __future__ import annotations

import itertools
import uuid
from functools import partial

from elasticsearch import ApiError, Elasticsearch, TransportError, helpers

from .load import Load

DOCUMENTS = 50
TIMEOUT_S = 2
PAUSE_S = 0.1


def main() -> None:
    """Run the load. Each bulk has documents for all three shards."""
    load = Load()
    client = Elasticsearch(
        [f"https://{address}:9200" for address in load.settings["addresses"]],
        basic_auth=("elastic", load.settings["password"]),
        verify_certs=False,
        ssl_show_warn=False,
        request_timeout=TIMEOUT_S,
        retry_on_timeout=True,
    )
    patient = client.options(request_timeout=60)
    index = f"load-{uuid.uuid4().hex}"
    patient.indices.create(index=index, settings={"number_of_shards": 3}, wait_for_active_shards="all")
    acknowledged: list[str] = []

    def write() -> None:
        for bulk in itertools.count():
            if load.has_ended.wait(PAUSE_S):
                return
            # With ids of its own, a bulk can be sent twice.
            ids = [f"{bulk}-{number}" for number in range(DOCUMENTS)]
            documents = [{"_index": index, "_id": name, "text": uuid.uuid4().hex * 6} for name in ids]
            errors = (ApiError, TransportError, helpers.BulkIndexError)
            if load.measure(partial(helpers.bulk, client, documents), errors):
                acknowledged.extend(ids)

    def count_lost() -> int:
        patient.indices.refresh(index=index)
        stored = {hit["_id"] for hit in helpers.scan(patient, index=index, source=False, size=5000)}
        patient.indices.delete(index=index)
        return len(set(acknowledged) - stored)

    load.run([write], count_lost)


if __name__ == "__main__":
    main()
