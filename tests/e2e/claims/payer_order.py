"""Two policies with the same rank and first day: the products give the order."""
from __future__ import annotations

import argparse
import json
import sys
from datetime import date
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from support import network
from support.network import check
from support.settlement_files import ROOT
from support.settlement_network import City, bill, calendar, person_number

CLERK = "hospital-a-registrar"
FIRST, SECOND = "insurer-1", "insurer-0"
PERSONS = [person_number(one) for one in range(12)]  # random ids agree with the products for all of them once in 4,096 runs


def terms(deductible):
    out = json.loads((ROOT / "examples/products/counter-copayment.json").read_text("utf-8"))
    return out | {"groups": [{"id": 1, "amount": deductible, "scope": "claim", "tiers": [{"above": deductible, "ratio": "0.7"}]}]}


def insure(city, persons):
    """Returns each person's policies, in the order of the products. The first product also has the newest version."""
    products = {FIRST: city.net.publish(terms("2000.00"), FIRST), SECOND: city.net.publish(terms("9000.00"), SECOND)}
    file = city.net.root / "second-version.json"
    file.write_text(json.dumps(terms("2000.00") | {"total_limit": "300000.00"}), encoding="utf-8")
    newest = city.net.cli(f"{FIRST}-adjuster", "product", "publish", file, "--product", products[FIRST], "--version-number", 2)
    check(newest["version"] == 2, newest)
    policies = {node: city.enrol(node, products[node], persons, "2026-01-01", "2026-12-31") for node in (SECOND, FIRST)}
    return dict(zip(persons, map(list, zip(policies[FIRST], policies[SECOND]))))


def stay_of(person, month, amount="20000"):
    invoice = {"number": 1, "public": "0", "items": [{"name": "surgery", "class": "A", "amount": amount}]}
    return bill(f"S{person[-6:]}-{month}", person, {"from": f"2026-0{month}-01", "to": f"2026-0{month}-05", "invoices": [invoice]})


def decided(city, stay):
    return city.wait("both insurers decide", lambda: (split := city.ask(CLERK, f"/v1/stays/{stay}"))["complete"] and split)


def order(split):
    return [one["policy"] for one in split["payers"]]


def new_stays(city, insured):
    for person, policies in insured.items():
        split = decided(city, city.settle("hospital-a", stay_of(person, 6))["stay"])
        check(order(split) == policies and split["patient_pays_fen"] == 740_000 and "equal_ranks" not in split, split)
        check(order(city.ask(CLERK, "/v1/counter/preview", stay_of(person, 4))) == policies, "a preview has the same order")


def test(_network: object, options: argparse.Namespace) -> None:
    with calendar(options, date(2025, 12, 31)) as days:
        city = City(options, 2, {"hospital-a": "hospital", "hospital-b": "hospital"})
        try:
            city.start()
            insured = insure(city, PERSONS)
            days.go_to(date(2026, 6, 10))
            new_stays(city, insured)
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
