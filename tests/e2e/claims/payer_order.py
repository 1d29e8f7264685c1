"""Two policies with the same rank and first day: the products give the order on protocol version 4, and a vote changes no stay."""
from __future__ import annotations

import argparse
import json
import sys
from datetime import date
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from claims.settlement_upgrade import vote
from support import network
from support.network import check
from support.settlement_files import ROOT
from support.settlement_network import City, bill, calendar, person_number

CLERK = "hospital-a-registrar"
PERSONS = 12  # random ids agree with the products for all of them once in 4,096 runs


def terms(deductible):
    out = json.loads((ROOT / "examples/products/counter-copayment.json").read_text("utf-8"))
    return out | {"groups": [{"id": 1, "amount": deductible, "scope": "policy_year", "tiers": [{"above": deductible, "ratio": "0.7"}]}]}


def insure(city, products, first, first_day):
    """Returns each person's policies, in the order of the products."""
    persons = [person_number(first + i) for i in range(PERSONS)]
    policies = {node: city.enrol(node, one, persons, first_day, "2026-12-31") for node, one in reversed(products.items())}
    return {person: [policies[node][i] for node in products] for i, person in enumerate(persons)}


def stay_of(person, month):
    invoice = {"number": 1, "public": "0", "items": [{"name": "surgery", "class": "A", "amount": "20000"}]}
    return bill(f"S{person[-6:]}-{month}", person, {"from": f"2026-0{month}-01", "to": f"2026-0{month}-05", "invoices": [invoice]})


def decided(city, stay):
    def split():
        found = city.ask(CLERK, f"/v1/stays/{stay}")
        return found["complete"] and found
    return city.wait("both insurers decide", split)


def shares(split):
    return [(one["policy"], one["pays_fen"]) for one in split["payers"]]


def before_vote(city, insured):
    splits = {}
    for person, policies in insured.items():
        split = splits[person] = decided(city, city.settle("hospital-a", stay_of(person, 5))["stay"])
        check([one["policy"] for one in split["payers"]] == sorted(policies) and split.get("equal_ranks"), split)
    return splits


def old_policies(city, splits):
    for split in splits.values():
        check(shares(decided(city, split["stay"])) == shares(split), f"the vote has changed {split}")
    person, split = next(iter(splits.items()))
    text = city.net.run(city.net.programs.cli, "--profile", city.net.profile(CLERK), "counter", "show", split["stay"]).stdout
    check("equal ranks" in text, text)
    answer = city.ask(CLERK, "/v1/discharges", stay_of(person, 6))
    check("equal ranks" in answer["discharges"][0]["message"], answer)


def new_policies(city, insured):
    totals = set()
    for person, policies in insured.items():
        preview = city.ask(CLERK, "/v1/counter/preview", stay_of(person, 7))
        split = decided(city, city.settle("hospital-a", stay_of(person, 7))["stay"])
        for one in preview, split:
            check([payer["policy"] for payer in one["payers"]] == policies and "equal_ranks" not in one, one)
        totals.add(split["patient_pays_fen"])
    check(len(totals) == 1, f"equal facts have different totals: {totals}")


def test(_network: object, options: argparse.Namespace) -> None:
    with calendar(options, date(2025, 12, 31)) as days:
        city = City(options, 2, {"hospital-a": "hospital", "hospital-b": "hospital"}, protocol_version=3)
        try:
            city.start()
            products = {node: city.net.publish(terms(amount), node) for node, amount in (("insurer-1", "2000.00"), ("insurer-0", "9000.00"))}
            insured = insure(city, products, 0, "2026-01-01")
            days.go_to(date(2026, 6, 10))
            splits = before_vote(city, insured)
            vote(city)
            old_policies(city, splits)
            insured = insure(city, products, PERSONS, "2026-07-01")
            days.go_to(date(2026, 7, 10))
            new_policies(city, insured)
        finally:
            city.close(options.keep)


network.main(test)
