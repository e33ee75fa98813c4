"""Searches the topic `events` with elasticsearch-py and opensearch-py, each with its defaults.

The topic has the records {"n": 0} to {"n": 2499}, each with a `parity` of "even" or "odd".

Usage: search.py URL
"""

import sys
import time
import warnings
from collections.abc import Iterable
from typing import Any

import elasticsearch
import elasticsearch.helpers
import opensearchpy
import opensearchpy.helpers

RECORDS = 2500
ODD = {"match": {"parity": "odd"}}


def numbers(hits: Iterable[Any]) -> list[int]:
    return [hit["_source"]["n"] for hit in hits]


def await_index(url: str) -> None:
    client = opensearchpy.OpenSearch(url)
    deadline = time.monotonic() + 60
    with warnings.catch_warnings(action="ignore"):
        while (result := client.count(index="events"))["count"] < RECORDS or "incomplete" in result["chronik"]:
            assert time.monotonic() < deadline, result
            time.sleep(0.1)


def check(client: Any, helpers: Any, not_found: type[Exception]) -> None:
    def search(**body: Any) -> Any:
        return client.search(index="events", body=body)["hits"]["hits"]

    assert client.ping()
    assert client.info()["version"]["number"]
    assert client.count(index="events")["count"] == RECORDS
    assert client.count(index="events", body={"query": ODD})["count"] == RECORDS // 2
    assert len(client.search(index="events")["hits"]["hits"]) == 10
    assert "n" in client.indices.get_mapping(index="events")["events"]["mappings"]["properties"]
    assert client.get(index="events", id="0-0")["found"]

    page = search(query=ODD, sort=["n"], size=2, **{"from": 2})
    assert numbers(page) == [5, 7]
    assert numbers(search(query=ODD, sort=["n"], size=2, search_after=page[-1]["sort"])) == [9, 11]

    assert sorted(numbers(helpers.scan(client, index="events"))) == list(range(RECORDS))
    ordered = helpers.scan(client, {"query": ODD, "sort": [{"n": "desc"}]}, index="events", preserve_order=True)
    assert numbers(ordered) == list(range(RECORDS - 1, 0, -2))

    with warnings.catch_warnings(record=True, action="always") as caught:
        search(query={"range": {"parity": {"gt": "now-1d"}}})
    assert any("may be incomplete" in str(warning.message) for warning in caught)

    try:
        client.search(index="missing")
    except not_found:
        return
    raise AssertionError("a missing topic was searched")


URL = sys.argv[1]
await_index(URL)
check(elasticsearch.Elasticsearch(URL), elasticsearch.helpers, elasticsearch.NotFoundError)
check(opensearchpy.OpenSearch(URL), opensearchpy.helpers, opensearchpy.NotFoundError)
for prefixed in elasticsearch.Elasticsearch(URL + "/v1/search"), opensearchpy.OpenSearch(URL + "/v1/search"):
    assert prefixed.info()["version"]["number"]
    assert prefixed.count(index="events")["count"] == RECORDS
