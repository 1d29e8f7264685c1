"""A signature or a repeated request settles no question that nobody has answered."""
from __future__ import annotations

import argparse
import json
import sys
from datetime import date
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from support import network
from support.network import bundles, check
from support.settlement_files import ROOT, Json
from support.settlement_network import City, bill, calendar, person_number

HOSPITAL, INSURER = "hospital-a", "insurer-0"
CLERK, ADJUSTER = f"{HOSPITAL}-registrar", f"{INSURER}-adjuster"
PERSONS = [person_number(number) for number in range(4)]


def item(name: str, yuan: int, kind: str = "C", day: str = "2026-03-01") -> Json:
    return {"name": name, "class": kind, "amount": str(yuan), "day": day}


def stay(person: int, *invoices: list[Json], version: int = 1) -> Json:
    lines = [{"number": number, "public": "0", "items": items} for number, items in enumerate(invoices)]
    return bill(f"S{person}", PERSONS[person], {"from": "2026-03-01", "to": "2026-03-04", "invoices": lines}, version)


def in_review(city: City, bundle: Json) -> str:
    claim = city.settle(HOSPITAL, bundle, anyway=True)["payers"][0]["claim"]
    city.follow(INSURER, HOSPITAL)
    city.wait("the claim is in review", lambda: city.claim(INSURER, claim).get("state") == "in_review")
    return claim


def review(city: City, claim: str, *entries: str, fine: tuple[int, ...] = (0,)) -> Json:
    return city.net.cli(ADJUSTER, "claim", "review", claim, "--reason=checked", *entries, fine=fine)


def doubts(city: City, claim: str, *entries: str) -> str:
    return " ".join(one["text"] for one in review(city, claim, *entries, fine=(3,))["task"]["facts"])


def unclear_return(city: City) -> None:
    """The product pays 20 % of class C from 6,000, and 80 % from 20,000."""
    claim = in_review(city, stay(0, [item("drug", 30000), item("beauty", 10000)], [item("bed", 20000, "A"), item("drug", -5000)]))
    refusal = doubts(city, claim, "--refuse-item=2=cosmetic")
    check("pays 6,800.00" in refusal and "25,000.00 CNY for coverage 1" in refusal, refusal)
    check(review(city, claim, "--refuse-item=2=cosmetic", "--expense=1=25000.00")["granted_fen"] == 680000, "the return is deducted")


def unknown_class(city: City) -> None:
    bundle = stay(1, [item("drug", 20000), item("stent", 10000)])
    del bundles.resources(bundle, "Claim")[0]["item"][1]["extension"]
    city.ask(ADJUSTER, "/v1/manual-reviews", {"policies": [policy_of(city, 1)], "reason": "sample"})
    claim = in_review(city, bundle)
    refusal = doubts(city, claim)
    check("lacks its catalogue class" in refusal and "10,800.00" in refusal, refusal)
    check(review(city, claim, "--set-class=2=A")["granted_fen"] == 280000, "an entered class needs no confirmation")


def more_of_a_refused_item(city: City) -> None:
    items = [item("drug", 30000), item("beauty", 10000)]
    policy = policy_of(city, 2)
    city.net.cli(ADJUSTER, "policy", "manual-review", policy, "--reason=sample")
    check(review(city, in_review(city, stay(2, items)), "--refuse-item=2=cosmetic")["granted_fen"] == 1080000, "the item is refused")
    city.net.cli(ADJUSTER, "policy", "manual-review", policy, "--end")
    city.follow(HOSPITAL, INSURER)
    in_review(city, stay(2, [*items, item("beauty", 10000, day="2026-03-02")], version=2))


def settlement_of_a_reported_bill(city: City) -> None:
    """A node reports a queued settlement like this discharge."""
    bundle = stay(3, [item("drug", 20000)])
    city.ask(CLERK, "/v1/discharges", bundle)
    answer = city.ask(CLERK, "/v1/counter/settle", bundle)
    check(answer["paid_is_assumed"] and (answer["paid_fen"], answer["due_now_fen"], answer["at_counter"]) == (0, 0, False), answer)
    tasks = city.net.cli(CLERK, "task", "list", "--kind", "receipt_missing")["tasks"]
    check(answer["receipt_missing"] and answer["stay"] in [one["subject"] for one in tasks], f"the clerk is asked for the total: {tasks}")
    shown = city.net.run(city.net.programs.cli, "--profile", city.net.profile(CLERK), "counter", "show", answer["stay"]).stdout
    check("the amount collected is missing" in shown, shown)
    refusal = city.net.cli(CLERK, "counter", "leave", answer["stay"], fine=(1, 2, 3))
    check("does not know what is due" in refusal["message"], refusal)
    left = city.net.cli(CLERK, "counter", "leave", answer["stay"], "--paid=20000.00")
    check((left["paid_is_assumed"], left["due_now_fen"]) == (False, 0), left)


def policy_of(city: City, person: int) -> str:
    return city.net.cli(ADJUSTER, "policy", "list", "--person", PERSONS[person])["policies"][0]["policy"]


def test(_make: object, options: argparse.Namespace) -> None:
    with calendar(options, date(2025, 12, 31)) as days:
        city = City(options, 1, dict.fromkeys((HOSPITAL, "hospital-b", "hospital-c"), "hospital"))
        try:
            city.start()
            product = city.net.publish(json.loads((ROOT / "examples/products/counter-city.json").read_text("utf-8")), INSURER)
            city.enrol(INSURER, product, PERSONS, "2026-01-01", "2026-12-31")
            days.go_to(date(2026, 3, 5))
            for story in (unclear_return, unknown_class, more_of_a_refused_item, settlement_of_a_reported_bill):
                story(city)
                print(f"{story.__name__}: ok", flush=True)
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
