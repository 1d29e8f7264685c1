"""Products of format 4 on real nodes: each preview equals the decision, adjusters enter missing facts, and the audit agrees."""
from __future__ import annotations

import argparse
import itertools
import json
import sys
from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from support import network
from support.bill_facts import with_facts
from support.network import ACCEPT, bundles, check
from support.settlement_files import Json, fen
from support.settlement_network import City, bill, calendar, person_number

FIRST, SECOND, CLERK = "insurer-0", "insurer-1", "hospital-a-registrar"
NUMBERS = itertools.count(1000)


def group(deductible: int, ratio: str, *cases: Json, scope: str = "policy_year", more: tuple[Json, ...] = ()) -> Json:
    tiers = [{"above": f"{deductible}.00", "ratio": ratio}, *more]
    return {"id": 1, "amount": f"{deductible}.00", "scope": scope, "tiers": tiers} | ({"cases": list(cases)} if cases else {})


def case(*ratios: str, deductible: str = "", **when: list[Any]) -> Json:
    return {"when": when, "ratios": list(ratios)} | ({"deductible": deductible} if deductible else {})


def codes(code: str) -> list[Json]:
    return [{"system": "", "first": code, "last": code}]


def product(terms_of_group: Json, *liabilities: Json, **members: Any) -> Json:
    plain = {"name": {"zh": "医疗", "en": "medical"}, "decider": "engine", "base": "whole_bill", "group": 1, "limit": "1000000.00",
             "covered": [], "not_covered": []}
    terms = {"currency": "CNY", "cover_basis": "discharge", "authorization": "standing", "payer_rank": 30, "premium_sources": ["cash"],
             "from": "2026-01-01", "to": "2099-12-31", "waiting_days": 0, "rounding": "half_up", "total_limit": "1000000.00",
             "excluded_diagnoses": [], "groups": [terms_of_group],
             "liabilities": [plain | one | {"id": number} for number, one in enumerate(liabilities or [{}], 1)]} | members
    return terms | {"name": {"zh": "测试产品", "en": "Test product"}, "minor_digits": 2,
                    "provenance": [{"path": path, "kind": "assumed", "source": "invented for tests"} for path in terms]}


VISIT, SALE = {"reports": ["outpatient"]}, {"reports": ["pharmacy_sale"]}
BED_FEE = [{"liabilities": [1], "per": "bed_day", "expense": "200.00", "items": codes("1109")}]
PRODUCTS = {
    "million": product(group(10000, "1", case("0.6", settled=["no"], **{"class": [0]})), person_above="100000.00", classes=[
        {"id": number, "name": {"zh": f"{number} 类", "en": f"class {number}"}, "premium": "300.00"} for number in (0, 1)]),
    "away": product(group(15000, "0.7", case("0.6", "0.7", away=["yes"], referral=["yes"]), case("0.5", "0.6", away=["yes"], referral=["no"]),
                          more=({"above": "100000.00", "ratio": "0.8"},))),
    "grade": product(group(800, "0.8", case("0.9", deductible="400.00", hospital_grade=["2"]), scope="claim"), {"when": {"hospital_grade": ["2", "3"]}}),
    "visits": product(group(100, "0.8", scope="claim"), VISIT, sublimits=[
        {"liabilities": [1], "per": "bill", "payout": "300.00"}, {"liabilities": [1], "per": "day", "bills": 1},
        {"liabilities": [1], "per": "month", "payout": "400.00"}, {"liabilities": [1], "per": "year", "bills": 3}]),
    "bed": product(group(0, "0.9"), sublimits=BED_FEE),
    "manual bed": product(group(0, "0.9"), {"decider": "person"}, sublimits=BED_FEE),
    "drugs": product(group(0, "0.7"), SALE | {"covered": codes("XA"), "limit": "30000.00"}, SALE | {"covered": codes("XB"), "limit": "80000.00"},
                     sublimits=[{"liabilities": [1, 2], "per": "year", "payout": "100000.00"}]),
    "family": product(group(10000, "1", scope="family")),
    "earlier": product(group(0, "0.5", case("0.4", settled=["no"])), payer_rank=10),
}


class Insured:
    """Bills are named by their day of discharge. Amounts are in yuan."""

    def __init__(self, city: City, product_id: str, **line: str) -> None:
        self.city, self.number = city, person_number(next(NUMBERS))
        self.policies: dict[str, str] = {}
        self.stays: dict[str, Json] = {}
        self.numbers: dict[str, int] = {}
        self.enrol(FIRST, product_id, **line)

    def enrol(self, node: str, product_id: str, **line: str) -> None:
        self.city.agree(node, [self.number], "2026-12-31")
        lines = [{"person": {"value": self.number}, "from": "2026-01-01", "to": "2026-12-31", **line}]
        self.policies[node] = self.city.ask(f"{node}-registrar", "/v1/policies", {"product": product_id, "lines": lines, **self.city.consent_terms})["policies"][0]

    def bundle(self, name: str, items: int | list[tuple[str, str, int]], public: int, kind: str, days: int, facts: dict[str, str]) -> Json:
        last = date.fromisoformat(f"2026-{name[:5]}")
        lines = [("X1", "A", items)] if isinstance(items, int) else items
        step = {"from": str(last - timedelta(days)), "to": str(last), "kind": "special_outpatient" if kind == "outpatient" else kind, "invoices": [
            {"number": 1, "public": str(public), "items": [{"name": code, "code": code, "class": of, "amount": str(amount)} for code, of, amount in lines]}]}
        out = bill(f"S{self.numbers.setdefault(name, next(NUMBERS))}", self.number, step)
        if kind == "outpatient":
            bundles.resources(out, "Encounter")[0]["extension"][-1]["valueCode"] = kind
            hour = {"earlier": "08", "": "09", "again": "10"}[name[6:]]
            bundles.resources(out, "Encounter")[0]["period"] = {"start": f"{last}T{hour}:00:00+08:00", "end": f"{last}T{hour}:30:00+08:00"}
        return with_facts(out, **facts)

    def report(self, name: str, items: int | list[tuple[str, str, int]], public: int, pays: str | None, kind: str = "inpatient_discharge",
               days: int | None = None, **facts: str) -> None:
        """`pays`: by the preview and by the decision; None: an adjuster decides."""
        bundle = self.bundle(name, items, public, kind, (3 if kind == "inpatient_discharge" else 0) if days is None else days, facts)
        # A busy insurer may miss the two seconds of a preview.
        self.preview = self.city.wait("an answer to the preview", lambda: next((
            one for one in self.city.ask(CLERK, "/v1/counter/preview", bundle)["payers"] if one["policy"] == self.policies[FIRST] and one["state"] != "no_answer"), None))
        check((self.preview["state"], self.preview["pays_fen"]) == (("agreed", fen(pays)) if pays else ("person_decides", None)), f"{name}: {pays}, {self.preview}")
        self.stays[name] = self.city.settle("hospital-a", bundle, anyway=True)
        if pays:
            self.city.wait(f"{name} pays {pays}", lambda: self.payer(name).get("pays_fen") == fen(pays))
        else:
            self.in_review(name)

    def correct(self, name: str, total: int, **facts: str) -> None:
        self.city.settle("hospital-a", self.bundle(name, total, 0, "inpatient_discharge", 3, facts), anyway=True)

    def payer(self, name: str, node: str = FIRST) -> Json:
        return next(one for one in self.city.ask(CLERK, f"/v1/stays/{self.stays[name]['stay']}")["payers"] if one["policy"] == self.policies[node])

    def in_review(self, name: str, node: str = FIRST) -> str:
        claim = self.city.wait("the claim is filed", lambda: self.payer(name, node).get("claim"))
        self.city.wait(f"{name} waits for an adjuster", lambda: self.city.claim(node, claim).get("state") == "in_review")
        return str(claim)

    def options(self, name: str, *arguments: str) -> Json:
        return self.city.net.cli(f"{FIRST}-adjuster", "claim", "options", self.in_review(name), *arguments)

    def choices(self, name: str) -> dict[str, int]:
        return {" ".join(one["facts"]): one["payout"]["granted_fen"] // 100 for one in self.options(name)["fact_choices"]}

    def review(self, name: str, *entries: str, node: str = FIRST, stops: str = "") -> Json:
        answer = self.city.net.cli(f"{node}-adjuster", "claim", "review", self.in_review(name, node), "--reason=checked", *entries, fine=(1, 2, 3) if stops else (0,))
        check(stops in json.dumps(answer).replace('\\"', '"'), f"'{stops}' stops the signature: {answer}")
        return answer

    def is_granted(self, name: str, yuan: int, node: str = FIRST, version: int = 1) -> None:
        self.city.wait(f"{node} grants {yuan} for {name}", lambda: (found := self.payer(name, node)).get("granted_fen") == yuan * 100 and found["state"] == "agreed")
        check(self.audit(name, node)["decisions"][-1]["bill_version"] == version, f"{name} is decided on version {version}")

    def audit(self, name: str, node: str = FIRST) -> Json:
        self.city.follow(node, "hospital-a")
        answer = self.city.net.cli(f"{node}-compliance", "audit", "payout", self.payer(name, node)["claim"], "--open")
        check(answer["holds"], answer)
        return answer

    def terms(self, name: str) -> list[tuple[str, int, int | None]]:
        self.audit(name)
        shown = self.city.ask(f"{FIRST}-adjuster", f"/v1/claims/{self.payer(name)['claim']}/options", {})
        return [(one["what"], one["number"], one.get("cut_fen")) for one in shown["decisions"][-1].get("terms", [])]


def not_settled(with_basic: Insured, without: Insured) -> None:
    with_basic.report("03-05", 50000, 0, "24000", settled="no")
    without.report("03-05", 50000, 0, "40000", settled="no")
    without.report("05-05", 1000, 0, "1000")
    (payer,) = without.city.ask(CLERK, "/v1/counter/preview", without.bundle("06-05", 500, 0, "outpatient", 0, {}))["payers"]
    check((payer["state"], payer["pays_fen"]) == ("agreed", 0) and "no ordinary visits" in payer["reason"], payer)
    check((with_basic.terms("03-05"), without.terms("03-05")) == ([("case", 1, None)], []), "only class 0 has the case")


def one_deductible(one: Insured) -> None:
    one.report("04-20", 30000, 18000, "2000")
    one.report("02-10", 6000, 0, "0", settled="no")
    one.is_granted("04-20", 8000)
    one.report("06-15", 5000, 0, "3000", settled="no")
    one.report("08-03", 700, 0, "700", settled="yes")


def missing_fact(one: Insured) -> None:
    net = one.city.net
    one.report("03-05", 25000, 0, None)
    for said in one.preview, one.payer("03-05"):
        check("basic insurance" in said["reason"] and "医保" in said["reason_zh"], f"the counter names the fact: {said}")
    one.report("05-09", 20000, 7000, None, settled="no")
    one.report("07-01", 28000, 14000, "4000")
    check(one.choices("03-05") == {"settled=no": 9000, "settled=yes": 15000}, one.options("03-05"))
    check("selected" not in one.options("03-05") and one.options("03-05", "--fact=settled=no")["selected"]["granted_fen"] == 900_000, "a fact selects")
    one.review("03-05", stops="Enter settled")
    one.review("03-05", "--expense=1=20000.00", stops="Enter settled")
    one.review("03-05", "--fact=settled=maybe", stops="its values are no, yes")
    one.review("03-05", "--fact=settled=no", "--fact=settled=yes", stops="twice")
    one.review("03-05", "--fact=settled=no", "--fact=away=no", stops="depends on the fact away")
    claim = one.review("03-05", "--fact=settled=no")["claim"]
    one.is_granted("03-05", 9000)
    one.is_granted("07-01", 14000)
    one.report("01-10", 3000, 0, "0", settled="yes")
    one.is_granted("03-05", 10800)  # the entry outlasts a replay
    check(one.audit("03-05")["decisions"][-1]["entered_facts"] == ["settled=no"], "the insurer's audit shows the entry")
    order = net.root / "order.json"
    net.cli("bureau-officer", "audit", "request-bill", claim, "--order", "order 1", "--output", order)
    net.cli("bureau-compliance", "audit", "approve", order)
    for shown in net.cli("bureau-auditor", "audit", "claim", claim), net.cli("bureau-officer", "audit", "claim", claim, "--recompute"):
        last = shown["decisions"][-1]
        check(last["holds"] and (last["engine"], last["ruling"]["facts"], last["terms"][0]["what"]) == (6, ["settled=no"], "case"), last)
    check(last["recomputed_fen"] == 1_080_000, last)


def second_signature_and_correction(one: Insured) -> None:
    one.report("03-05", 210000, 0, None)
    first = one.review("03-05", "--fact=settled=no")
    check(first["outcome"] == "another_person_must_sign", first)
    second = one.city.net.cli(f"{FIRST}-reviewer", "claim", "review", first["claim"], "--proposal", first["content_hash"])
    check(second["entered_facts"] == ["settled=no"], f"the second adjuster sees the entry: {second}")
    one.is_granted("03-05", 120000)
    one.correct("03-05", 60000, settled="yes")
    one.review("03-05", stops="an adjuster entered")
    one.review("03-05", "--fact=settled=no", stops="the bill has another value")
    changes = one.city.net.cli(f"{FIRST}-adjuster", "claim", "changes", first["claim"])
    check((changes["before"].get("facts"), changes["after"]["facts"]) == (None, ["settled=yes"]), changes)
    one.review("03-05", ACCEPT)
    one.is_granted("03-05", 50000, version=2)


def two_insurers(one: Insured) -> None:
    def has_task() -> bool:
        return any(row["code"] == "facts_differ" for row in one.city.net.cli(CLERK, "stay", "rejected")["stays"] if row["number"] == one.stays["03-05"]["number"])

    one.report("01-10", 30000, 0, "4800", settled="no")  # 60 % of what is left after 12,000 and the deductible
    one.stays["03-05"] = one.city.settle("hospital-a", one.bundle("03-05", 50000, 0, "inpatient_discharge", 3, {}), anyway=True)
    one.review("03-05", "--fact=settled=no", node=SECOND)
    one.city.wait("the earlier payer grants", lambda: one.payer("03-05", SECOND).get("granted_fen") == 2_000_000)
    one.city.follow(FIRST, SECOND)
    one.review("03-05", "--fact=settled=no", stops="another insurer has got a supplement or made a ruling")
    one.review("03-05", "--fact=settled=no", ACCEPT)
    one.city.wait("the hospital is asked to check the bill", has_task)
    one.correct("03-05", 50000, settled="no")  # the bill confirms the entries, so no adjuster is needed
    one.city.wait("the task ends", lambda: not has_task())
    one.is_granted("03-05", 18000, version=2)
    one.is_granted("03-05", 20000, SECOND, version=2)


def out_of_town(one: Insured) -> None:
    one.report("02-01", 90000, 55000, "14000", away="no")
    one.report("04-01", 100000, 50000, "30000", away="yes", referral="yes")
    one.report("06-01", 70000, 30000, "22500", away="yes", referral="no")
    one.report("09-01", 10000, 4000, None, away="yes")
    check(one.choices("09-01") == {"referral=no": 3600, "referral=yes": 4200}, one.options("09-01"))
    one.correct("09-01", 6000, away="yes", referral="yes")
    one.is_granted("09-01", 4200, version=2)
    check(one.terms("06-01") == [("case", 2, None)], "the second case applied")


def hospital_grade(one: Insured) -> None:
    for name, grade, pays in ("02-01", "3", "2560"), ("04-01", "2", "3240"), ("06-01", "1", "0"):
        one.report(name, 10000, 6000, pays, hospital_grade=grade)
    one.report("08-01", 10000, 6000, None)
    check(list(one.choices("08-01").values()) == [0, 0, 3240, 2560], one.options("08-01"))
    check(one.options("08-01", "--fact=hospital_grade=2")["selected"]["lines"][0]["deductible_fen"] == 40_000, "the case has its own deductible")


def visits(one: Insured) -> None:
    for name, total, public, pays in (("01-10", 90, 0, "0"), ("02-03", 400, 150, "120"), ("02-03 again", 260, 0, "0"), ("02-12", 900, 200, "280"),
                                      ("03-12", 900, 200, "300"), ("06-18", 500, 0, "0")):
        one.report(name, total, public, pays, "outpatient")
    check(one.terms("02-12") == [("sublimit", 3, 20_000)], "the month's limit applied")


def visit_takes_place_of_later_one(one: Insured) -> None:
    one.report("02-03", 250, 0, "120", "outpatient")
    one.city.confirm(CLERK, f"/v1/stays/{one.stays['02-03']['stay']}/leave", {"paid_fen": 13_000})
    one.report("02-03 earlier", 300, 0, "40", "outpatient")  # 160, less the 120 that are no longer due


def bed_fee(one: Insured, manual: Insured) -> None:
    first = [("1109", "A", 3000), ("X1", "A", 17000)]
    one.report("03-11", first, 12000, "6300", days=10)
    one.report("05-06", [("1109", "A", 250), ("1109", "C", 2250), ("X1", "A", 6000)], 4000, "2700", days=5)
    one.report("07-08", [("1109", "A", 260), ("X1", "A", 1740)], 900, "936", days=0)
    check(one.terms("03-11") == [("sublimit", 1, 100_000)], "the bed fee was cut")
    manual.report("03-11", first, 12000, None, days=10)
    check(manual.options("03-11", "--answer=belongs")["selected"]["granted_fen"] == 630_000, "the expense that is offered to an adjuster is cut too")


def special_drugs(one: Insured) -> None:
    for name, items, pays in (("01-15", [("XA", "C", 28000)], "19600"), ("03-15", [("XA", "C", 28000)], "10400"),
                              ("06-15", [("XB", "C", 72000), ("XC", "C", 120)], "50400"), ("09-15", [("XB", "C", 72000)], "19600")):
        one.report(name, items, 0, pays, "pharmacy_sale")
    check(one.terms("09-15") == [("sublimit", 1, 1_000_000)], "the common limit applied")


def family(child: Insured, mother: Insured, father: Insured) -> None:
    child.report("02-10", 9000, 5000, "0")
    mother.report("05-12", 20000, 11000, "3000")
    father.report("09-08", 8000, 5500, "2500")


def test(_network: object, options: argparse.Namespace) -> None:
    with calendar(options, date(2025, 12, 31)) as days:
        city = City(options, 2, {"hospital-a": "hospital+pharmacy"})
        try:
            city.start()
            ids = {name: city.net.publish(terms, SECOND if name == "earlier" else FIRST) for name, terms in PRODUCTS.items()}

            def million(number: int = 0) -> Insured:
                return Insured(city, ids["million"], **{"class": str(number)})

            twice = million()
            twice.enrol(SECOND, ids["earlier"])
            stories = {not_settled: [million(), million(1)], one_deductible: [million()], missing_fact: [million()],
                       second_signature_and_correction: [million()], two_insurers: [twice],
                       family: [Insured(city, ids["family"], family="F1") for _ in range(3)]}
            stories |= {story: [Insured(city, ids[name]) for name in names] for story, *names in (
                (out_of_town, "away"), (hospital_grade, "grade"), (visits, "visits"), (bed_fee, "bed", "manual bed"), (special_drugs, "drugs"),
                (visit_takes_place_of_later_one, "visits"))}
            days.go_to(date(2026, 9, 20))
            with ThreadPoolExecutor(3) as pool:
                played = {story.__name__: pool.submit(story, *persons) for story, persons in stories.items()}
            failed = [f"{name}: {one.exception()!r}" for name, one in played.items() if one.exception()]
            check(not failed, "\n".join(failed))
        finally:
            city.close(options.keep)


network.main(test)
