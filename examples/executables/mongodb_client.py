"""Uses MongoDB's own library, with writes to a majority, and without retries. The client of n1 creates the replica set."""
from __future__ import annotations

import sys
from typing import Any

from pymongo import MongoClient, errors  # type: ignore
from pymongo.read_concern import ReadConcern  # type: ignore
from raftsim_client import Refused, serve

client: Any = MongoClient("127.0.0.1", directConnection=True, connect=False, retryWrites=False, retryReads=False,
                          w="majority", timeoutMS=8000)
committed = client.test.values.with_options(read_concern=ReadConcern("majority"))
linearizable = committed.with_options(read_concern=ReadConcern("linearizable"))


def ready() -> bool:
    hello = client.admin.command("hello")
    if sys.argv[1] == "1" and "setName" not in hello:
        members = [{"_id": number, "host": name} for number, name in enumerate(sys.argv[2].split(","))]
        settings = {"electionTimeoutMillis": 2000, "heartbeatIntervalMillis": 500}
        client.admin.command("replSetInitiate", {"_id": "rs", "members": members, "settings": settings})
    return "primary" in hello and bool(hello["isWritablePrimary"] or hello["secondary"])


def get(key: str, values: Any = linearizable) -> str | None:
    try:
        document = values.find_one({"_id": key})
    except errors.NotPrimaryError as error:
        raise Refused("not the primary") from error
    return str(document["value"]) if document else None


serve(lambda key, value: committed.replace_one({"_id": key}, {"value": value}, upsert=True), get, ready=ready,
      delete=lambda key: committed.delete_one({"_id": key}), local_get=lambda key: get(key, committed))
