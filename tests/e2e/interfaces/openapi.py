"""The OpenAPI document suits code generators, and the reference has each of its routes and fields."""

import json
import pathlib
import re
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support.network import check

DOCS = pathlib.Path(__file__).resolve().parents[3] / "docs"


def check_manual(operations):
    manual = (DOCS / "reference" / "api.md").read_text(encoding="utf-8")
    sections = {part.partition("\n")[0]: part for part in manual.split("\n### ")}
    lacks = []
    for name, operation in operations.items():
        members = {one["name"] for one in operation.get("parameters", []) if "name" in one}
        for part in (operation.get("requestBody", {}), operation["responses"]["200"]):
            members.update(part.get("content", {}).get("application/json", {}).get("schema", {}).get("properties", {}))
        words = {"request_id", *re.findall(r"\w+", sections.get(name, ""))}
        if name not in sections:
            lacks.append(name)
        if members - words:
            lacks.append(f"{name}: {', '.join(sorted(members - words))}")
    check(not lacks, "docs/reference/api.md does not name:\n" + "\n".join(lacks))


def check_for_generators(text, operations):
    """What tools for OpenAPI need, and what makes a generated client work."""
    document = json.loads(text)
    check(document["servers"], "no servers")
    used = set(re.findall(r'"#/components/schemas/(\w+)"', text))
    check(used == set(document["components"]["schemas"]), f"unused or unknown: {used ^ set(document['components']['schemas'])}")
    for name, one in operations.items():
        check({"token": []} not in one["security"][1:], f"{name}: a client takes the first scheme")
        check(all("maximum" in part["schema"] for part in one.get("parameters", []) if part.get("name") == "wait_ms"), f"{name}: wait_ms")
    for name in ("patients", "staff"):
        check(list(operations[f"POST /v1/accesses/{name}"]["requestBody"]["content"]) == ["text/csv"], f"{name} is a table")


def test(_make, options):
    done = subprocess.run([options.node, "--openapi"], capture_output=True, timeout=120)
    check(done.returncode == 0 and not done.stderr, f"baoliand --openapi: {done.stderr.decode()}")
    operations = {f"{method.upper()} {path}": operation
                  for path, methods in json.loads(done.stdout)["paths"].items() for method, operation in methods.items()}
    empty = [name for name, one in operations.items() if {"schema": {"type": "object"}} in one["responses"]["200"]["content"].values()]
    check(not empty, f"answers without members: {empty}")
    check(len({one["operationId"] for one in operations.values()}) == len(operations), "two operations have one id")
    by_hand = r"/v1/(audit|tokens|members|governance|operations|consents|proposals|my)\b|/(decision|proposal)$|GET .*AuditEvent"
    opened = [name for name, one in operations.items() if {"token": []} in one["security"] and re.search(by_hand, name)]
    check(not opened, f"these need a key, and allow a token: {opened}")
    check_for_generators(done.stdout.decode(), operations)
    check_manual(operations)
    print(f"{len(operations)} operations")


network.main(test)
