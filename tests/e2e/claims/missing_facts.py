"""Protocol version 4: the insurers of a stay do not decide on different classes of an item unless a person was stopped."""
from __future__ import annotations

import argparse
import base64
import json
import sys
from concurrent.futures import ThreadPoolExecutor
from datetime import date
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from claims.returned_rulings import FIRST, SECOND, Patient
from support import network, ports
from support.network import bundles, check
from support.operator_view import metrics
from support.settlement_files import ROOT
from support.settlement_network import City, bill, calendar

# Of 20,000.00, the first insurer pays 2,800.00 for class C, and the second 12,600.00 for class B.
PRODUCTS = {FIRST: "counter-city", SECOND: "counter-copayment"}


def waiting_claim(one, node):
    claim = one.payer(node, 6)["claim"]
    for at in node, "hospital-a":
        one.city.wait(f"{node} asks for the class", lambda: one.city.claim(at, claim).get("state") == "waiting_paper")
    return claim


def supply(one, node, item_class, is_refused=False):
    net = one.city.net
    file = net.root / f"facts-{node}.json"
    file.write_text(json.dumps({"items": [{"item": 0, "class": item_class}], "note": node}), encoding="utf-8")
    answer = net.cli("hospital-a-registrar", "claim", "supplement", waiting_claim(one, node), "--facts", file, fine=(3,) if is_refused else (0,))
    check(not is_refused or "facts_elsewhere" in answer["message"], answer)


def take_over(one, node):
    one.city.net.cli(f"{node}-adjuster", "claim", "to-person", waiting_claim(one, node))


def is_listed(one, wanted):
    """Whether the counter is told that the insurers may have decided on different facts."""
    net, stay = one.city.net, one.stays[6]
    codes = [row["code"] for row in net.cli("hospital-a-registrar", "stay", "rejected")["stays"] if row["number"] == stay["number"]]
    check(set(codes) == ({"facts_differ"} if wanted else set()), codes)
    split = one.city.ask("hospital-a-registrar", f"/v1/stays/{stay['stay']}")
    check(split["complete"] != wanted and ("different classes" in str(split["payers"])) == wanted, split)


def facts_after_ruling(one):
    take_over(one, FIRST)
    one.review(FIRST, 6, "--set-class=1=C")
    one.is_granted(FIRST, 6, 2800)
    supply(one, SECOND, "B", is_refused=True)
    one.report(6, "B", 20000)
    one.review(FIRST, 6, "--pay-nothing", network.ACCEPT)
    one.is_granted(FIRST, 6, 0)
    one.is_granted(SECOND, 6, 12600)


def facts_after_facts(one):
    supply(one, FIRST, "B")
    one.is_granted(FIRST, 6, 0)
    supply(one, SECOND, "C", is_refused=True)
    claim, file = waiting_claim(one, SECOND), one.city.net.root / "empty.json"
    file.write_text("{}", encoding="utf-8")
    answer = one.city.net.cli("hospital-a-registrar", "claim", "supplement", claim, "--facts", file, fine=(2,))
    check("has no items" in answer["message"], answer)
    as_json = base64.b64encode(b'{"items": [{"item": 0, "class": "B"}]}').decode()
    one.city.ask("hospital-a-registrar", f"/v1/claims/{claim}/supplement", {"content_base64": as_json})
    one.is_granted(SECOND, 6, 12600)
    is_listed(one, False)


def correction_after_facts(one):
    supply(one, FIRST, "C")
    one.is_granted(FIRST, 6, 2800)
    one.report(6, "", 20000, days=("01", "06"))
    one.city.follow(FIRST, "hospital-a")
    waiting_claim(one, FIRST)


def facts_on_corrected_bill(one):
    supply(one, SECOND, "B", is_refused=True)  # the first payout still rests on class C


def pool_size(city):
    return metrics(city.net, "hospital-a")[1]["baolian_pool_transactions"]


def supply_at_once(one, classes):
    """While the chain stands still, neither request can see the other."""
    city = one.city
    for node in classes:
        waiting_claim(one, node)
    city.pause("bureau")
    with ThreadPoolExecutor() as threads:
        requests = []
        for node, item_class in classes.items():
            before = pool_size(city)
            requests.append(threads.submit(supply, one, node, item_class))
            city.wait("the request waits for a block", lambda before=before: pool_size(city) > before)
        city.resume("bureau")
    for request in requests:
        request.result()


def other_facts_at_once(one):
    supply_at_once(one, {FIRST: "C", SECOND: "B"})
    one.city.wait("the first insurer decides or stops", lambda: one.payer(FIRST, 6)["state"] in ("agreed", "person_decides"))
    if one.payer(FIRST, 6)["state"] == "person_decides":  # unless its facts were a block ahead
        one.review(FIRST, 6, doubt="another insurer has got a supplement")
        one.review(FIRST, 6, network.ACCEPT)
    one.review(SECOND, 6, doubt="another insurer has got a supplement")


def same_facts_at_once(one):
    supply_at_once(one, {FIRST: "B", SECOND: "B"})
    one.is_granted(SECOND, 6, 12600)


def facts_before_confirmed_ruling(one):
    supply(one, SECOND, "B")
    take_over(one, FIRST)
    one.review(FIRST, 6, "--set-class=1=C", network.ACCEPT)
    one.is_granted(FIRST, 6, 2800)
    one.review(SECOND, 6, doubt="or made a ruling")
    claim = one.payer(SECOND, 6)["claim"]
    doubts = one.city.ask(f"{SECOND}-adjuster", f"/v1/claims/{claim}/options", {})["doubts"]
    check("facts_elsewhere" in [doubt["code"] for doubt in doubts], doubts)


def ruling_after_facts(one):
    supply(one, FIRST, "C")
    one.is_granted(FIRST, 6, 2800)
    take_over(one, SECOND)
    one.review(SECOND, 6, "--set-class=1=B", doubt="another insurer has got a supplement")
    one.review(SECOND, 6, "--set-class=1=C", "--pay-nothing", network.ACCEPT)
    one.is_granted(SECOND, 6, 0)
    is_listed(one, True)
    one.city.net.cli("hospital-a-registrar", "stay", "rejected", "--close", one.stays[6]["number"])
    is_listed(one, False)


def entered_expense(one):
    confirmed_override(one, "--expense=1=20000.00")


def confirmed_override(one, entry="--set-class=1=C"):
    one.city.ask(f"{FIRST}-adjuster", "/v1/manual-reviews", {"policies": [one.policies[FIRST]], "reason": "sample"})
    one.report(6, "B", 20000)
    one.review(FIRST, 6, entry, network.ACCEPT)
    one.is_granted(FIRST, 6, 2800)
    one.city.wait("the second insurer pays on class B", lambda: one.payer(SECOND, 6).get("granted_fen"))
    is_listed(one, True)
    one.report(6, "C", 20000)
    one.review(FIRST, 6, network.ACCEPT)
    one.is_granted(SECOND, 6, 0)
    is_listed(one, False)


def ruling_after_ruling(one):
    take_over(one, FIRST)
    one.review(FIRST, 6, "--set-class=1=C")
    take_over(one, SECOND)
    one.review(SECOND, 6, "--set-class=1=B", doubt="or made a ruling")


def old_entry_after_newer_ruling(one):
    take_over(one, FIRST)
    one.review(FIRST, 6, "--set-class=1=B", "--pay-nothing")
    take_over(one, SECOND)
    one.review(SECOND, 6, "--set-class=1=B", network.ACCEPT)
    one.is_granted(SECOND, 6, 12600)
    one.report(6, "", 20000, days=("01", "06"))
    one.review(FIRST, 6, "--set-class=1=C", network.ACCEPT)
    one.is_granted(FIRST, 6, 2800)
    one.review(SECOND, 6, "--set-class=1=B", doubt="or made a ruling")


def ruling_against_facts(one):
    hold_with_facts(one, "B")
    one.review(FIRST, 6, "--set-class=1=C", doubt='gives "item 0" another class')
    one.report(6, "A", 20000)
    one.review(FIRST, 6, "--set-class=1=C", doubt='gives "item 0" another class')
    one.review(FIRST, 6, "--set-class=1=A", "--pay-nothing")
    one.is_granted(SECOND, 6, 12600)


def hold_with_facts(one, item_class):
    claim = waiting_claim(one, FIRST)  # under manual review the node would not ask
    one.city.ask(f"{FIRST}-adjuster", "/v1/manual-reviews", {"policies": [one.policies[FIRST]], "reason": "sample"})
    supply(one, FIRST, item_class)
    one.city.wait("an adjuster has the claim", lambda: one.city.claim(FIRST, claim)["state"] == "in_review")
    return claim


def facts_that_were_not_applied(one):
    claim = hold_with_facts(one, "C")
    one.city.net.cli(f"{FIRST}-adjuster", "claim", "ask-paper", claim, "--reason=confirm the class")
    supply(one, FIRST, "B")
    one.review(FIRST, 6)
    one.is_granted(FIRST, 6, 2800)
    supply(one, SECOND, "B")
    one.review(SECOND, 6, doubt="or made a ruling")


def facts_that_were_overridden(one):
    hold_with_facts(one, "B")
    one.review(FIRST, 6, "--set-class=1=C", network.ACCEPT)
    one.is_granted(FIRST, 6, 2800)
    supply(one, SECOND, "B")
    one.review(SECOND, 6, doubt="or made a ruling")


def proposal_for_earlier_bill(one):
    city, adjuster = one.city, f"{FIRST}-adjuster"
    claim = waiting_claim(one, FIRST)
    take_over(one, FIRST)
    proposal = city.ask(adjuster, f"/v1/claims/{claim}/proposal", {"verdict": "accept", "reason": "checked"})
    invoices = [{"number": number, "public": "0", "items": [{"name": f"item {number}", "class": "", "amount": f"{number}000"}]} for number in (1, 7)]
    city.settle("hospital-a", bill(f"S{one.number[-6:]}-6", one.number, {"from": "2026-06-01", "to": "2026-06-05", "invoices": invoices}), anyway=True)
    city.follow(FIRST, "hospital-a")
    city.wait("the insurer has the new bill", lambda: city.claim(FIRST, claim)["state"] in ("waiting_paper", "in_review"))
    status, answer = city.net.post(adjuster, f"/v1/claims/{claim}/proposal", {"content_hash": proposal["content_hash"]})
    check(status == 409 and "was corrected" in answer["message"], answer)


def missing_fund_payment(one):
    """Public funds have paid 40,000.00, which the bill does not say."""
    invoice = {"number": 1, "public": "0", "items": [{"name": "surgery", "class": "A", "amount": "50000"}]}
    bundle = bill("NO-FUNDS", one.number, {"from": "2026-06-01", "to": "2026-06-05", "invoices": [invoice]})
    del bundles.resources(bundle, "Claim")[0]["extension"]
    one.stays[6] = one.city.settle("hospital-a", bundle, anyway=True)
    take_over(one, SECOND)
    one.review(SECOND, 6, doubt="What is missing counts as zero")
    one.review(SECOND, 6, "--expense=1=10000.00")
    one.is_granted(SECOND, 6, 5600)


def test(_network: object, options: argparse.Namespace) -> None:
    stories = (facts_after_ruling, facts_after_facts, ruling_after_facts, ruling_after_ruling, ruling_against_facts,
               old_entry_after_newer_ruling, facts_that_were_not_applied, facts_that_were_overridden, proposal_for_earlier_bill,
               confirmed_override, entered_expense, correction_after_facts,
               other_facts_at_once, same_facts_at_once, facts_before_confirmed_ruling)
    with calendar(options, date(2025, 12, 31)) as days:
        city = City(options, 2, {"hospital-a": "hospital"})
        try:
            city.net.configure("hospital-a", metrics_listen=f'"127.0.0.1:{ports.free_range(1)}"')
            city.start()
            products = {node: city.net.publish(json.loads((ROOT / f"examples/products/{name}.json").read_text("utf-8")), node)
                        for node, name in PRODUCTS.items()}
            patients = [Patient(city, number, products) for number in range(len(stories))]
            single = Patient(city, len(stories), {SECOND: products[SECOND]})
            days.go_to(date(2026, 6, 10))
            missing_fund_payment(single)
            for one in patients:
                one.report(6, "", 20000)
            for story, one in zip(stories, patients):
                if story is other_facts_at_once:
                    days.go_to(date(2026, 6, 14))  # the second insurer stops waiting for the first, and asks too
                    facts_on_corrected_bill(patients[stories.index(correction_after_facts)])
                story(one)
                print(f"{story.__name__}: ok", flush=True)
        finally:
            city.close(options.keep)


network.main(test)
