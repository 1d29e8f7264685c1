"""Bills for the tests of risk control, and the player of the cases that consist of bills."""
from __future__ import annotations

import argparse
import json
import re
import subprocess
from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta
from pathlib import Path

from support.network import Failed, bundles, check
from support.settlement_files import Json, fen
from support.settlement_network import City, bill, calendar

INDEMNITY = Path(__file__).resolve().parents[3] / "examples/products/full-indemnity.json"
CHECKING = "insurer-a"
ANSWERED = {"waiting_paper", "in_review", "decided", "paid", "closed"}
CASES_AT_ONCE = 8


def bundle_of(stay: Json, version: int = 1) -> Json:
    """`stay` is a bill of a case. Without items it is a reversal."""
    invoices = [{"number": "1", "public": "0", "items": stay["items"]}] if stay["items"] else []
    bundle = bill(stay["stay"], stay["person"], stay | {"invoices": invoices}, version, interim=stay.get("interim", False))
    for item, given in zip(bundles.resources(bundle, "Claim")[0]["item"], stay["items"]):
        item.pop("unitPrice", None)
        item["quantity"] = {"value": given.get("quantity")}
        if given.get("quantity") is None:
            del item["quantity"]
    encounter = bundles.resources(bundle, "Encounter")[0]
    bundle["entry"] = [one for one in bundle["entry"] if one["resource"]["resourceType"] != "Condition"]
    bundles.resources(bundle, "Claim")[0].pop("diagnosis", None)
    encounter["diagnosis"] = []
    for rank, (code, name) in enumerate(stay["diagnoses"], 1):
        coding = {"system": "urn:oid:2.16.156.10011.2.3.3.11", "code": code, "display": name}
        bundle["entry"].append({"resource": {"resourceType": "Condition", "id": f"disease-{rank}", "subject": encounter["subject"],
                                             "code": {"coding": [coding]}}})
        encounter["diagnosis"].append({"condition": {"reference": f"Condition/disease-{rank}"}, "rank": rank})
    return bundle


def publish_indemnity(city: City, insurer: str, rank: int, **terms: str) -> str:
    """The product pays the whole bill, so the part in doubt is the amount at risk."""
    product = json.loads(INDEMNITY.read_text(encoding="utf-8")) | {"payer_rank": rank, "from": "2000-01-01", **terms}
    product["name"] = {language: f"{name} {rank}" for language, name in product["name"].items()}
    file = city.net.root / f"indemnity-{rank}.json"
    file.write_text(json.dumps(product), encoding="utf-8")
    return city.publish(insurer, file)


def unused_twin(number: str, used: set[str]) -> str:
    """A resident number with the same day of birth and sex. Cases share a network, and must not see each other's stays."""
    for serial in range(int(number[16]) % 2, 1000, 2):
        digits = f"{number[:14]}{serial:03}"
        twin = digits + "10X98765432"[sum(int(digit) << (17 - place) for place, digit in enumerate(digits)) % 11]
        if twin not in used:
            used.add(twin)
            return twin
    raise Failed(f"more than 500 cases have persons like {number}")


def differences(expected: list[Json], found: list[Json]) -> list[str]:
    def names(flags: list[Json]) -> list[str]:
        return sorted(f"{one['rule']} ({one['act']})" for one in flags)

    if names(expected) != names(found):
        return [f"expected the flags {names(expected)}, found {names(found)}"]
    out = []
    for one in expected:
        flag = next(other for other in found if other["rule"] == one["rule"])
        if "excess" in one and fen(one["excess"]) != flag["in_doubt_fen"]:
            out.append(f"{one['rule']}: expected {one['excess']} in doubt, found {flag['in_doubt_fen'] / 100:.2f}")
        out += [f"{one['rule']}: expected {one[name]} {name} in: {text}" for name in ("days", "policies") if name in one
                for text in (flag["text_zh"], flag["text_en"]) if str(one[name]) not in re.findall(r"\d+(?:\.\d+)?", text)]
    return out


class Case:
    """Its policies need a consent for each stay, so only the insurers that a bill names get a claim."""

    def __init__(self, case: Json, number: int, used: set[str], long_ago: date) -> None:
        persons = {person: unused_twin(person, used) for person in sorted({one["person"] for one in case["bills"]})}
        self.bills = [one | {"person": persons[one["person"]], "stay": f"{number}-{one['stay']}"} for one in case["bills"]]
        first = date.fromisoformat(min(one["from"] for one in self.bills))
        self.cover = str(first), max(str(first + timedelta(364)), *(one["to"] for one in self.bills))
        self.expected = case["flags"]
        self.policies = [(self.bills[-1]["person"], one["insurer"], date.fromisoformat(one["enrolled"])) for one in case.get("policies", [])]
        needed = {(one["person"], insurer) for one in self.bills for insurer in one["insurers"]}
        self.policies += [(*pair, long_ago) for pair in sorted(needed - {one[:2] for one in self.policies})]

    def report(self, city: City, nodes: dict[str, str], stay: Json) -> list[str]:
        """The claims at the checking insurer, once it has answered the first."""
        hospital, own = stay["hospital"], nodes[CHECKING]
        for insurer in stay["insurers"]:
            city.net.cli(f"{hospital}-registrar", "consent", "give", "--person", stay["person"], "--grantee", city.net.institution(nodes[insurer]),
                         "--encounter", stay["stay"], "--form", f"F-{stay['stay']}-{insurer}")
        payers = city.settle(hospital, bundle_of(stay), anyway=True)["payers"]
        city.follow(own, hospital)
        claims = [one["claim"] for one in payers if one.get("claim") and city.claim(own, one["claim"])]
        check(bool(claims) == (CHECKING in stay["insurers"]), f"{CHECKING} has {len(claims)} claims for {stay['stay']}: {payers}")
        if claims:
            city.wait(f"an answer for {stay['stay']}", lambda: city.claim(own, claims[0])["state"] in ANSWERED)
        return claims

    def play(self, city: City, nodes: dict[str, str]) -> list[str]:
        try:
            claims = [self.report(city, nodes, stay) for stay in self.bills][-1]
            check(claims, f"the last bill does not name {CHECKING}")
            answer = city.ask(f"{nodes[CHECKING]}-adjuster", f"/v1/claims/{claims[0]}/explanation")
            check(all(one["act"] == "mark" for one in answer["flags"]) or answer["decisions"][-1]["outcome"] != "payable", "a stopped bill was paid")
            return differences(self.expected, answer["flags"])
        except (Failed, subprocess.TimeoutExpired) as error:
            return [str(error)]


def play(programs: argparse.Namespace, cases: list[Json], rules: Path, keep: bool = False) -> list[list[str]]:
    """The differences of each case."""
    stays = [one for case in cases for one in case["bills"]]
    looks_back = max((one["days"] for one in json.loads(rules.read_text(encoding="utf-8"))["rules"] if one["kind"] == "policies"), default=0)
    long_ago = date.fromisoformat(min(one["from"] for one in stays)) - timedelta(looks_back + 1)
    used: set[str] = set()
    played = [Case(case, number, used, long_ago) for number, case in enumerate(cases, 1)]
    others = sorted({insurer for case in played for _, insurer, _ in case.policies} - {CHECKING})
    nodes = {name: f"insurer-{index}" for index, name in enumerate([CHECKING, *others])}
    enrolments = sorted((day, index, place) for index, case in enumerate(played) for place, (_, _, day) in enumerate(case.policies))
    hospitals = sorted({"hospital-a", "hospital-b", "hospital-c", *(one["hospital"] for one in stays)})
    with calendar(programs, enrolments[0][0]) as days:
        city = City(programs, len(nodes), dict.fromkeys(hospitals, "hospital"))
        try:
            city.start()
            city.net.cli(f"{nodes[CHECKING]}-compliance", "risk", "publish", rules)
            products: dict[int, str] = {}
            for day, index, place in enrolments:
                case = played[index]
                person, insurer, _ = case.policies[place]
                days.go_to(day)
                # The checking insurer pays first, so it waits for nobody.
                rank = 1 + 20 * list(nodes).index(insurer) + sum(one[:2] == (person, insurer) for one in case.policies[:place])
                if rank not in products:
                    products[rank] = publish_indemnity(city, nodes[insurer], rank, authorization="per_claim")
                city.enrol(nodes[insurer], products[rank], [person], *case.cover)
            days.go_to(max(days.today, date.fromisoformat(max(one["to"] for one in stays))) + timedelta(1))
            with ThreadPoolExecutor(CASES_AT_ONCE) as threads:
                return list(threads.map(lambda case: case.play(city, nodes), played))
        finally:
            city.close(keep)
