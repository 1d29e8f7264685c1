#!/usr/bin/env python3
"""A settlement_program for a bureau that exports its settlements as a table: settlement.py SETTLEMENTS.csv

The file is in UTF-8 and has the columns number, hospital, person, total, basic_pool, serious_illness, aid, other_funds and class_c.
`hospital` is the name on the chain; amounts are in yuan. Adapt find() to ask your settlement system instead.
"""

import csv
import json
import sys
from decimal import Decimal
from typing import Any

AMOUNTS = ("total", "basic_pool", "serious_illness", "aid", "other_funds", "class_c")


def find(table: str, number: str, hospital: str) -> dict[str, str] | None:
    """A hospital gets an answer only about its own settlements. The last line of a number counts."""
    with open(table, encoding="utf-8-sig", newline="") as file:
        rows = [row for row in csv.DictReader(file) if (row["number"], row["hospital"]) == (number, hospital)]
    return rows[-1] if rows else None


def answer(table: str, question: dict[str, str]) -> dict[str, Any]:
    row = find(table, question["number"], question["hospital_name"])
    if row is None:
        return {"found": False}
    return {"found": True, "person": row["person"], **{f"{name}_fen": int(Decimal(row[name] or 0) * 100) for name in AMOUNTS}}


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    print(json.dumps(answer(sys.argv[1], json.load(sys.stdin.buffer))))
