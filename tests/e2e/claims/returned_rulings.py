"""Protocol version 4: a claim returns to adjusters when the facts of its ruling change, and no entry is dropped unnoticed.
The audit names a grant that the insurer has not decided again."""
from __future__ import annotations

import argparse
import json
import re
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import date
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from support import network
from support.network import ACCEPT, bundles, check
from support.region_scenes import back_up, restore
from support.settlement_files import ROOT, Json
from support.settlement_network import City, bill, calendar, person_number

FIRST, SECOND, THIRD = "insurer-0", "insurer-1", "insurer-2"
BENEFIT = "--expense=2=10000.00"


class Patient:
    """Stays are named by their month. Amounts are in yuan."""

    def __init__(self, city: City, number: int, products: dict[str, str], last_day: str = "2026-12-31") -> None:
        self.city, self.number = city, person_number(number)
        self.stays: dict[int, Json] = {}
        self.policies = {node: city.enrol(node, one, [self.number], "2026-01-01", last_day)[0] for node, one in products.items()}

    def report(self, month: int, kind: str, *amounts: int, invoice: int = 1, days: tuple[str, str] = ("01", "05")) -> None:
        items = [{"name": f"item {i}", "class": kind, "amount": str(one)} for i, one in enumerate(amounts)]
        step = {"from": f"2026-0{month}-{days[0]}", "to": f"2026-0{month}-{days[1]}",
                "invoices": [{"number": invoice, "public": "0", "items": items}] if items else []}
        bundle = bill(f"S{self.number[-6:]}-{month}", self.number, step)
        bundles.resources(bundle, "Condition")[0]["code"]["coding"][0]["code"] = "C34.101"
        self.stays[month] = self.city.settle("hospital-a", bundle, anyway=True)

    def payer(self, node: str, month: int) -> Json:
        # A restored hospital answers "busy" until the insurers have sent their amounts again.
        split = self.city.wait("the split", lambda: self.city.try_to_ask("hospital-a-registrar", f"/v1/stays/{self.stays[month]['stay']}")[0])
        return next(one for one in split["payers"] if one["policy"] == self.policies[node])

    def review(self, node: str, month: int, *entries: str, doubt: str = "") -> None:
        claim = self.payer(node, month)["claim"]
        self.city.follow(node, "hospital-a")
        self.city.wait(f"{node} reviews stay {month} with {entries}", lambda: self.city.claim(node, claim).get("state") == "in_review")
        answer = self.city.net.cli(f"{node}-adjuster", "claim", "review", claim, "--reason=checked", *entries, fine=(1, 2, 3) if doubt else (0,))
        check(doubt in str(answer), f"the doubt '{doubt}' stops the signature: {answer}")

    def is_granted(self, node: str, month: int, yuan: int) -> None:
        self.city.wait(f"{node} grants {yuan} for stay {month}", lambda: self.payer(node, month).get("granted_fen") == yuan * 100)

    def end(self, node: str, reason: str, last_day: str = "") -> Json:
        return self.city.net.cli(f"{node}-registrar", "policy", "send", self.approved(node, reason, last_day))

    def approved(self, node: str, reason: str, last_day: str) -> Path:
        net = self.city.net
        file = net.root / f"end-{reason}{last_day}-{self.policies[node][:8]}-{time.monotonic_ns()}.json"
        day = ["--last-day", last_day] if last_day else []
        net.cli(f"{node}-registrar", "policy", "end", self.policies[node], "--reason", reason, *day, "--form=F-1", "--output", file)
        net.cli("bureau-officer", "policy", "approve", file, ACCEPT)
        return file

    def cases(self, node: str, claim: str) -> set[str]:
        return {one["work"] for one in self.city.ask(f"{node}-adjuster", f"/v1/cases?claim={claim}")["cases"]}

    def orders(self, claim: str, field: str) -> list[str]:
        return [order.get(field) for order in self.city.ask(f"{SECOND}-adjuster", f"/v1/payments?amounts=0&claim={claim}")["payments"]]

    def is_held(self, claim: str) -> None:
        self.city.wait("a case holds the order", lambda: self.orders(claim, "held") == ["payee_dead"] and "possible_death" in self.cases(SECOND, claim))

    def leaves_in_review(self) -> str:
        """The patient pays all, so the payout goes by bank. Returns the claim."""
        self.report(6, "C", 20000)
        claim = self.payer(SECOND, 6)["claim"]
        self.city.wait("the claim is in review", lambda: "decision" in self.cases(SECOND, claim))
        self.city.net.cli("hospital-a-registrar", "counter", "leave", self.stays[6]["stay"], "--paid=20000.00")
        return claim


def freed_benefit(one: Patient) -> None:
    one.report(5, "A", 1500)
    one.review(FIRST, 5, BENEFIT)
    one.is_granted(FIRST, 5, 11000)
    one.report(6, "A", 1500, 5000)
    one.review(FIRST, 6, "--refuse-item=2=cosmetic")
    one.is_granted(FIRST, 6, 1400)
    one.report(5, "A")
    one.review(FIRST, 6, BENEFIT, doubt="was refused (cosmetic)")
    one.review(FIRST, 6, "--verdict=decline", doubt="1,400.00")
    one.review(FIRST, 6, BENEFIT, "--refuse-item=2=cosmetic")
    one.is_granted(FIRST, 6, 11000)
    one.city.ask(f"{FIRST}-adjuster", "/v1/manual-reviews", {"policies": [one.policies[FIRST]], "end": True})
    one.report(6, "A")
    one.is_granted(FIRST, 6, 0)
    one.report(6, "A", 1500, 5000, invoice=2)
    one.review(FIRST, 6, BENEFIT, doubt="was refused (cosmetic)")


def entered_benefit(one: Patient) -> None:
    for month, granted in (5, 11000), (6, 1400):
        one.report(month, "A", 1500)
        one.review(FIRST, month, BENEFIT)
        one.is_granted(FIRST, month, granted)
    one.city.ask(f"{FIRST}-adjuster", "/v1/manual-reviews", {"policies": [one.policies[FIRST]], "end": True})
    one.report(5, "A")
    one.is_granted(FIRST, 6, 11000)


def entered_expense(one: Patient) -> None:
    for month, first, second in (5, 2800, 8600), (6, 16000, 2000):
        one.report(month, "C", 20000)
        one.review(FIRST, month)
        one.is_granted(FIRST, month, first)
        one.review(SECOND, month, f"--expense=1={20000 - first}.00")
        one.is_granted(SECOND, month, second)
    one.city.ask(f"{SECOND}-adjuster", "/v1/manual-reviews", {"policies": [one.policies[SECOND]], "end": True})
    one.report(5, "C")
    one.review(SECOND, 6, doubt="4,000.00")
    one.review(SECOND, 6, ACCEPT)
    one.is_granted(SECOND, 6, 8600)


def refused_by_both(one: Patient) -> None:
    refusals = "--refuse-item=2=cosmetic", "--refuse-item=3=television"
    one.report(5, "C", 20000, 10000, 1000)
    one.review(FIRST, 5, *refusals)
    one.is_granted(FIRST, 5, 2800)
    one.review(SECOND, 5, *refusals, doubt="17,200.00")
    one.review(SECOND, 5, *refusals, "--expense=1=17200.00")
    one.is_granted(SECOND, 5, 8600)
    one.report(5, "C", 20000, 10000, 900)
    one.review(FIRST, 5, refusals[1], doubt="(cosmetic); to keep that")


def time_without_cover(one: Patient) -> None:
    """The cover ends on 10 May, and one version of the bill has later days."""
    one.report(5, "C", 20000, 10000)
    one.review(FIRST, 5, "--refuse-item=2=cosmetic")
    one.is_granted(FIRST, 5, 2800)
    one.city.ask(f"{FIRST}-adjuster", "/v1/manual-reviews", {"policies": [one.policies[FIRST]], "end": True})
    one.report(5, "C", 20000, 10000, days=("21", "25"))
    one.is_granted(FIRST, 5, 0)
    one.report(5, "C", 20000, 10000, days=("01", "06"))
    one.review(FIRST, 5, doubt="(cosmetic)")
    one.review(FIRST, 5, "--refuse-item=2=cosmetic", ACCEPT)  # the item has another day now
    one.is_granted(FIRST, 5, 2800)


def audit_names(city: City, claim: str, standing: int, right: int) -> None:
    audit = city.net.cli(f"{FIRST}-compliance", "audit", "payout", claim, "--open", fine=None)
    text = json.dumps(audit, ensure_ascii=False).replace(",", "")
    check(audit.get("holds") is False and re.search(rf"{claim[:12]} \D*{standing}\.00\D*→\D*{right}\.00", text), f"the audit names both grants: {audit}")


def omitted_for_year(one: Patient) -> None:
    """An earlier bill arrives late, and the adjusters leave the later bill's rise undecided."""
    for month in 6, 5:
        one.report(month, "C", 20000)
        one.review(FIRST, month)
        one.is_granted(FIRST, month, 2800)
    one.city.follow(FIRST, "hospital-a")
    audit_names(one.city, one.payer(FIRST, 6)["claim"], 2800, 16000)


def omitted_for_cover(one: Patient) -> None:
    """The cover now ends during the stay. No decision can follow while the hospital is silent."""
    claim = one.payer(FIRST, 5)["claim"]
    one.city.pause("hospital-a")
    one.end(FIRST, "death", "2026-05-03")
    audit_names(one.city, claim, 2800, 0)
    one.city.resume("hospital-a")


def death_while_ruling_waits(one: Patient, recorder: str) -> None:
    """The insurer that records the death has no claim on this stay."""
    claim = one.leaves_in_review()
    one.city.net.kill("hospital-a")
    one.city.net.cli(f"{SECOND}-adjuster", "claim", "review", claim, "--reason=checked", fine=None)
    check("waits_for_hospital" in one.cases(SECOND, claim), "the ruling is signed")
    one.end(recorder, "death", "2026-05-08")
    one.city.follow(SECOND, recorder)
    one.city.start("hospital-a")
    one.city.wait("the claim returns to the adjusters", lambda: "decision" in one.cases(SECOND, claim))
    one.review(SECOND, 6, doubt="may have died")
    one.review(SECOND, 6, ACCEPT)
    one.is_granted(SECOND, 6, 10000)


def deaths_while_rulings_wait(linked: Patient, unlinked: Patient) -> None:
    """The payer has shared a stay with the first insurer, and none with the third."""
    linked.report(5, "C", 20000)
    linked.review(SECOND, 5)
    linked.is_granted(SECOND, 5, 8600)
    death_while_ruling_waits(linked, FIRST)
    death_while_ruling_waits(unlinked, THIRD)


def death_in_hospital(one: Patient) -> None:
    """Both grants are right, but only another insurer, with or without a claim, knows that the payee is dead.
    The payer's own cover has run out by then."""
    net = one.city.net
    one.report(5, "C", 20000)
    one.is_granted(FIRST, 5, 2800)
    claim = one.payer(SECOND, 5)["claim"]
    net.cli("hospital-a-registrar", "counter", "leave", one.stays[5]["stay"], "--paid=17200.00")
    recorder = THIRD if THIRD in one.policies else FIRST
    one.end(recorder, "death", "2026-05-05")
    one.review(SECOND, 5)
    one.is_held(claim)
    # For a second after the ruling, the node still lists the case of the review, which has no amount.
    one.city.wait("the order has its case", lambda: any(
        case["claim"] == claim and case.get("paid_fen") for case in net.cli(f"{SECOND}-adjuster", "claim", "cases")["cases"]))
    net.cli(f"{SECOND}-adjuster", "claim", "close-case", claim, "--case=possible_death", "--reason=alive", "--pay-in-full", fine=(1, 2, 3))
    one.is_held(claim)  # only an officer takes a registered death back
    one.end(recorder, "alive")
    one.city.wait("the order leaves", lambda: one.orders(claim, "state") == ["posted"])


def death_after_cover(one: Patient, stranger: Patient) -> None:
    """The first insurer's cover ran out on 10 May, and the two insurers share no stay."""
    one.report(6, "C", 20000)
    claim = one.payer(SECOND, 6)["claim"]
    one.city.net.cli("hospital-a-registrar", "counter", "leave", one.stays[6]["stay"], "--paid=20000.00")
    one.end(FIRST, "death", "2026-06-08")
    one.review(SECOND, 6)
    one.is_held(claim)
    policy = one.city.net.cli(f"{FIRST}-registrar", "policy", "show", one.policies[FIRST])
    check((policy["to"], policy["state"]) == ("2026-05-10", "active"), f"the cover stays as it was: {policy}")
    again = one.city.net.cli(f"{FIRST}-registrar", "policy", "end", one.policies[FIRST], "--reason=death", "--last-day=2026-06-08", "--form=F-1",
                             "--output", one.city.net.root / "again.json")
    check(again["unchanged"] == 1, f"the insurer knows the death: {again}")
    outdated, unrelated = one.approved(SECOND, "death", "2026-06-08"), stranger.approved(SECOND, "death", "2026-06-08")
    one.end(FIRST, "alive")
    one.city.wait("the order leaves", lambda: one.orders(claim, "state") == ["posted"])
    refusal = one.city.net.cli(f"{SECOND}-registrar", "policy", "send", outdated, fine=(1, 2, 3))
    check("this person's death back" in refusal["message"], refusal)
    sent = one.city.net.cli(f"{SECOND}-registrar", "policy", "send", unrelated)
    check(sent["policies"] == [stranger.policies[SECOND]], f"another person's death is recorded: {sent}")


def corrected_death(one: Patient) -> None:
    """Two stays lie between the mistaken day and the right one. The later one is reported meanwhile, so it has no claim."""
    net, clerk = one.city.net, f"{FIRST}-registrar"
    one.report(5, "C", 20000)
    one.is_granted(FIRST, 5, 2800)
    outdated = one.approved(FIRST, "death", "2026-04-01")
    one.end(FIRST, "death", "2026-04-28")
    one.is_granted(FIRST, 5, 0)
    one.report(6, "C", 20000)
    sent = one.end(FIRST, "death", "2026-06-08")
    check([(days["from"], days["to"]) for days in sent["restored_cover"]] == [("2026-04-29", "2026-06-08")] and "lost_cover" not in sent, sent)
    check("after the file was prepared" in net.cli(clerk, "policy", "send", outdated, fine=(1, 2, 3))["message"], "an old file undoes nothing")
    one.city.wait("the later stay gets its claim", lambda: net.cli("hospital-a-registrar", "counter", "show", one.stays[6]["stay"], fine=None)["payers"])
    one.is_granted(FIRST, 5, 2800)
    one.is_granted(FIRST, 6, 16000)
    one.end(FIRST, "death", "2026-04-27")
    one.is_granted(FIRST, 6, 0)
    one.end(FIRST, "alive")
    one.is_granted(FIRST, 5, 2800)
    one.is_granted(FIRST, 6, 16000)
    policy = net.cli(f"{FIRST}-adjuster", "policy", "show", one.policies[FIRST])
    check((policy["to"], policy["state"]) == ("2026-12-31", "active") and not policy.get("ended_ms"), policy)
    for month in 5, 6:
        audit = net.cli(f"{FIRST}-compliance", "audit", "payout", one.payer(FIRST, month)["claim"], "--open", fine=None)
        check(audit["holds"], audit)


def declined_for_death(one: Patient, recorder: str, *ruling: str) -> None:
    """The recorder has a claim on the stay, or none."""
    one.report(6, "C", 20000)
    claim = one.payer(SECOND, 6)["claim"]
    # An earlier death would leave the first payer's claim to its adjusters, and this payer would wait for them.
    one.city.wait("the claim is in review", lambda: "decision" in one.cases(SECOND, claim))
    one.end(recorder, "death", "2026-05-08")
    one.city.wait("the adjusters learn of the death", lambda: "possible_death" in one.cases(SECOND, claim))
    if recorder == FIRST:
        one.is_granted(FIRST, 6, 0)
    one.review(SECOND, 6, *ruling)
    one.is_granted(SECOND, 6, 0)
    one.end(recorder, "alive")
    if recorder == FIRST:
        one.is_granted(FIRST, 6, 2800)
    one.city.wait("the claim returns to the adjusters", lambda: "decision" in one.cases(SECOND, claim))
    options = json.dumps(one.city.net.cli(f"{SECOND}-adjuster", "claim", "options", claim))
    check("death_withdrawn" in options, f"the adjusters learn why: {options}")
    one.review(SECOND, 6, ACCEPT)
    one.is_granted(SECOND, 6, 8600 if recorder == FIRST else 10000)


def death_today(one: Patient) -> None:
    """Each insurer records the death on its own day, and takes it back."""
    one.report(5, "C", 20000)
    one.is_granted(FIRST, 5, 2800)
    claim = one.payer(SECOND, 5)["claim"]
    one.city.net.cli("hospital-a-registrar", "counter", "leave", one.stays[5]["stay"], "--paid=17200.00")
    one.end(FIRST, "death", "2026-06-10")
    one.review(SECOND, 5)
    one.is_held(claim)
    one.end(SECOND, "death", "2026-06-10")
    file = one.approved(FIRST, "alive", "")
    seen = one.city.net.cli("bureau-officer", "policy", "approve", file, "--check")["lines"][0]["form"]
    check("has also asked to record this death" in seen, f"the officer learns of the other record: {seen}")
    one.city.net.cli(f"{FIRST}-registrar", "policy", "send", file)
    one.city.wait("the order waits for the heir", lambda: one.orders(claim, "held") == ["payee_dead"])
    restored = [(days["from"], days["to"]) for days in one.end(SECOND, "alive")["restored_cover"]]
    check(restored == [("2026-06-11", "2026-12-31")], restored)
    one.city.follow(FIRST, SECOND)
    one.city.net.cli(f"{SECOND}-adjuster", "payment", "send")
    one.city.wait("the order leaves", lambda: one.orders(claim, "state") == ["posted"])


def death_beside_another_end(one: Patient) -> None:
    """The person has left the first insurer, which is no death. The third has no consent, and so no claim."""
    one.report(6, "C", 20000, days=("11", "12"))
    claim = one.payer(SECOND, 6)["claim"]
    one.is_granted(SECOND, 6, 10000)
    check("possible_death" not in one.cases(SECOND, claim), "an end of cover opens no case")
    one.end(THIRD, "death", "2026-06-09")
    one.city.wait("the death opens a case", lambda: "possible_death" in one.cases(SECOND, claim))


def death_lost_in_restore(one: Patient) -> None:
    """The payer's backup is older than the death."""
    city = one.city
    claim = one.leaves_in_review()
    backup = back_up(city, SECOND)
    one.end(THIRD, "death", "2026-05-08")
    city.wait("the death opens a case", lambda: "possible_death" in one.cases(SECOND, claim))
    restore(city, SECOND, backup)
    city.wait("the payer fetches the death again", lambda: "possible_death" in one.cases(SECOND, claim))
    one.review(SECOND, 6, doubt="may have died")


def audited_fall(one: Patient) -> None:
    net, claim = one.city.net, one.payer(FIRST, 6)["claim"]
    order = net.root / "order.json"
    net.cli("bureau-officer", "audit", "request-bill", claim, "--order", "order 17", "--output", order)
    net.cli("bureau-compliance", "audit", "approve", order)
    audit = net.cli("bureau-officer", "audit", "claim", claim, "--recompute")
    told = {"what": "the hospital was told no other overpayment or cause", "holds": True}
    check(audit["holds"] and told in audit["decisions"][-1]["checks"], f"the regulator asks the hospital: {audit}")


def enrol(city: City) -> list[Patient]:
    town, top_up, staff = ((ROOT / f"examples/products/{name}.json").read_text("utf-8") for name in ("counter-city", "counter-top-up", "employees"))
    half = json.loads(top_up.replace("10000.00", "500000.00").replace('"ratio": "1"', '"ratio": "0.5"'))
    cancer = json.loads(staff)
    del cancer["classes"]
    cancer["provenance"] = [one for one in cancer["provenance"] if not one["path"].startswith("classes")]
    cancer["liabilities"][1]["diagnoses"] = [{"system": "", "first": "C00", "last": "C97"}]
    alone = {FIRST: city.net.publish(cancer, FIRST)}
    both = {FIRST: city.net.publish(json.loads(town), FIRST), SECOND: city.net.publish(half, SECOND)}
    patients = [Patient(city, number, products) for number, products in enumerate([alone, alone, both, both])]
    patients += [Patient(city, 4, {FIRST: both[FIRST]}, "2026-05-10"), Patient(city, 5, {FIRST: both[FIRST]})]
    for node in both:
        policies = [one.policies[node] for one in patients if node in one.policies]
        city.ask(f"{node}-adjuster", "/v1/manual-reviews", {"policies": policies, "reason": "sample"})
    linked = Patient(city, 6, {FIRST: both[FIRST]}, "2026-05-10")
    linked.policies |= Patient(city, 6, {SECOND: both[SECOND]}).policies
    unlinked, leaving, restored = Patient(city, 7, {SECOND: both[SECOND]}), Patient(city, 8, both), Patient(city, 9, {SECOND: both[SECOND]})
    deceased = [Patient(city, number, {FIRST: both[FIRST]}) for number in (12, 13)]
    for number, one in enumerate(deceased, 12):
        one.policies |= Patient(city, number, {SECOND: both[SECOND]}, "2026-05-05").policies
    expired = Patient(city, 17, {FIRST: both[FIRST]}, "2026-05-10")
    expired.policies |= Patient(city, 17, {SECOND: both[SECOND]}).policies
    mistaken = Patient(city, 18, both)
    declined = [Patient(city, 21, both), Patient(city, 22, {SECOND: both[SECOND]})]
    reviewed = (*declined, expired, mistaken, *deceased, linked, unlinked, restored)
    city.ask(f"{SECOND}-adjuster", "/v1/manual-reviews", {"policies": [one.policies[SECOND] for one in reviewed], "reason": "sample"})
    dying = [deceased[1], declined[1], unlinked, leaving, restored]
    unconfirmed = {"product": city.net.publish(json.loads(town), THIRD), **city.consent_terms,
                   "lines": [{"person": {"value": one.number}, "from": "2026-01-01", "to": "2026-12-31"} for one in dying]}
    for one, policy in zip(dying, city.ask(f"{THIRD}-registrar", "/v1/policies", unconfirmed)["policies"]):
        one.policies[THIRD] = policy
    return [*patients, *deceased, expired, mistaken, Patient(city, 19, {FIRST: both[FIRST]}), *declined,
            Patient(city, 20, {SECOND: both[SECOND]}), linked, *dying[2:]]


def test(_network: object, options: argparse.Namespace) -> None:
    with calendar(options, date(2025, 12, 31)) as days:
        city = City(options, 3, {"hospital-a": "hospital", "hospital-b": "hospital"})
        try:
            city.start()
            *patients, linked, unlinked, leaving, restored = enrol(city)
            days.go_to(date(2026, 6, 10))
            stranger = patients.pop()
            plays = [freed_benefit, entered_benefit, entered_expense, refused_by_both, time_without_cover, omitted_for_year, death_in_hospital, death_in_hospital,
                     lambda one: death_after_cover(one, stranger), death_today, corrected_death,
                     lambda one: declined_for_death(one, FIRST, "--verdict=decline"),
                     lambda one: declined_for_death(one, THIRD, "--refuse-item=1=died", "--pay-nothing", ACCEPT)]
            with ThreadPoolExecutor(len(patients)) as threads:
                list(threads.map(lambda play, one: play(one), plays, patients))
            audited_fall(patients[2])
            omitted_for_cover(patients[4])
            deaths_while_rulings_wait(linked, unlinked)
            leaving.report(5, "C", 20000)
            leaving.is_granted(SECOND, 5, 8600)
            leaving.end(FIRST, "request", "2026-06-10")
            days.go_to(date(2026, 6, 13))
            death_beside_another_end(leaving)
            death_lost_in_restore(restored)
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
