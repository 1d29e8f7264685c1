"""What a payout depends on and nobody knows goes to an adjuster, and the preview says so (docs/spec/products.md)."""
from __future__ import annotations

import argparse
import itertools
import json
import sys
from datetime import date
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from support import network
from support.network import bundles, check
from support.settlement_files import Json
from support.settlement_network import Calendar, City, bill, calendar, person_number

HOSPITAL, INSURER, OTHER = "hospital-a", "insurer-0", "insurer-1"
CLERK, ADJUSTER = f"{HOSPITAL}-registrar", f"{INSURER}-adjuster"
CHINESE, INTERNATIONAL = "urn:oid:2.16.156.10011.2.3.3.11", "http://hl7.org/fhir/sid/icd-10"
CANCERS = [{"system": CHINESE, "first": "C00", "last": "C97"}]
NUMBERS = itertools.count(1)


class Scene:
    def __init__(self, city: City, days: Calendar) -> None:
        self.city, self.net, self.days = city, city.net, days

    def file(self, content: Json) -> Path:
        path = self.net.root / f"file-{next(NUMBERS)}.json"
        path.write_text(json.dumps(content), encoding="utf-8")
        return path

    def product(self, diagnoses: Any = None, **terms: Any) -> Path:
        out = bundles.product("full-indemnity") | {"from": "2026-01-01", "to": "2026-12-31", "cover_basis": "discharge"} | terms
        out["liabilities"][0] |= {"diagnoses": diagnoses} if diagnoses else {}
        return self.file(out)

    def insure(self, product: Path, *covers: tuple[str, str], person: str = "", insurer: str = INSURER) -> str:
        person, published = person or person_number(next(NUMBERS)), self.city.publish(insurer, product)
        for cover in covers or [("2026-01-01", "2026-12-31")]:
            self.city.enrol(insurer, published, [person], *cover)
        return person

    def bill(self, person: str, first: str, last: str, system: str = CHINESE) -> Json:
        items = [{"name": "drug", "class": "C", "amount": "1000"}]
        out = bill(f"ZY-{next(NUMBERS)}", person, {"from": first, "to": last, "invoices": [{"number": "1", "public": "0", "items": items}]})
        bundles.resources(out, "Condition")[0]["code"]["coding"] = [{"system": system, "code": "C34.101"}]
        return out

    def go_to(self, month: int, day: int) -> None:
        self.days.go_to(date(2026, month, day))
        self.city.wait("blocks after the jump", lambda: self.city.try_to_ask(CLERK, "/v1/counter/cover", {"person": {"value": "999999198504040044"}})[0])

    def preview(self, bundle: Json) -> Json:
        self.city.follow(HOSPITAL, INSURER)
        return self.city.ask(CLERK, "/v1/counter/preview", bundle)

    def report(self, bundle: Json) -> str:
        return self.city.settle(HOSPITAL, bundle, anyway=True)["stay"]

    def payer(self, stay: str, state: str) -> Json:
        def probe() -> Json | None:
            found = self.city.ask(CLERK, f"/v1/stays/{stay}")["payers"][0]
            return found if found["state"] == state else None

        return self.city.wait(f"the payer is {state}", probe)

    def doubt(self, claim: str) -> Json:
        self.city.follow(INSURER, HOSPITAL)
        return self.city.ask(ADJUSTER, f"/v1/claims/{claim}/options", {})["doubts"][0]

    def review(self, claim: str, *options: str, fine: tuple[int, ...] = (0,)) -> Json:
        return self.net.cli(ADJUSTER, "claim", "review", claim, "--reason=checked", *options, fine=fine)

    def recomputes(self, claim: str) -> None:
        self.city.follow(INSURER, HOSPITAL)
        answer = self.city.ask(ADJUSTER, f"/v1/claims/{claim}/recompute", {})
        check(answer["holds"] and answer["decisions"], answer)


def other_code_system(scene: Scene, person: str) -> None:
    check(scene.payer(scene.report(scene.bill(person, "2026-03-01", "2026-03-02")), "agreed")["pays_fen"] == 1000_00, "the system of the terms")
    bundle = scene.bill(person, "2026-04-01", "2026-04-02", INTERNATIONAL)
    check(scene.preview(bundle)["payers"][0]["state"] == "person_decides", "the preview does not promise 0.00")
    stay = scene.report(bundle)
    claim = scene.payer(stay, "person_decides")["claim"]
    doubt = scene.doubt(claim)
    check(doubt["code"] == "diagnosis_not_comparable" and "1,000.00 CNY for coverage 1" in doubt["text_en"], doubt)
    check("cannot be compared" in str(scene.review(claim, "--pay-nothing", fine=(3,))["task"]), "nobody pays 0.00 unawares")
    check(scene.review(claim, "--expense=1=1000.00")["payable_fen"] == 1000_00, "the adjuster pays")
    scene.payer(stay, "agreed")
    scene.recomputes(claim)


def renewal(scene: Scene, seamless: str, with_gap: str) -> None:
    """The product's file has a waiting period, and no `renewal_gap_days`."""
    for person, fen in (seamless, 1000_00), (with_gap, 0):
        paid = scene.payer(scene.report(scene.bill(person, "2026-04-10", "2026-04-11")), "agreed")
        check(paid["pays_fen"] == fen, f"in the first days of a renewal: {paid}")


def death_in_hospital(scene: Scene, person: str, twice_insured: str) -> None:
    """The discharge is booked on the day after the death."""
    net = scene.net
    persons, request = net.root / "dead.txt", net.root / "death.json"
    persons.write_text(f"{person}\n{twice_insured}\n", encoding="utf-8")
    net.cli(f"{INSURER}-registrar", "policy", "end", "--person-file", persons, "--reason=death", "--last-day=2026-06-05", "--form=F-1", "--output", request)
    scene.city.follow("bureau", INSURER)
    net.cli("bureau-officer", "policy", "approve", request)
    net.cli(f"{INSURER}-registrar", "policy", "send", request)
    for one, last, states in ((person, "05", ["agreed"]), (person, "06", ["person_decides"]), (twice_insured, "06", ["person_decides"] * 2)):
        preview = scene.preview(scene.bill(one, "2026-06-01", f"2026-06-{last}"))
        check([payer["state"] for payer in preview["payers"]] == states and preview["complete"] == (last == "05"), preview)
    scene.report(scene.bill(person, "2026-06-01", "2026-06-06"))
    scene.city.wait("adjusters get the case", lambda: "cover_ends_in_stay" in json.dumps(scene.city.ask(ADJUSTER, "/v1/cases")))


def publish_unsent_list(scene: Scene) -> str:
    """The second version is lost before the insurer has it. Returns a person whose product names the list."""
    city, net = scene.city, scene.net

    def publish(last: str) -> Json:
        entries = [{"system": "", "first": "C00", "last": last}]
        return net.cli(f"{OTHER}-registrar", "catalog", "publish", scene.file({"kind": "diagnoses", "name": {"zh": "重疾", "en": "serious"}, "entries": entries}))

    named = publish("C20")["catalog"]
    city.follow(INSURER, OTHER)
    person = person_number(next(NUMBERS))
    product = city.wait("the list arrives", lambda: net.cli(ADJUSTER, "product", "publish", scene.product(named), "--foreign-lists", fine=(0, 1, 2, 3)).get("product"))
    city.enrol(INSURER, product, [person], "2026-01-01", "2026-12-31")
    known = set((net.data(OTHER) / "contents").iterdir())
    net.kill(INSURER)
    publish("C97")
    for file in set((net.data(OTHER) / "contents").iterdir()) - known:
        if b"C97" in file.read_bytes() and b"serious" in file.read_bytes():
            for name in city.nodes:
                (net.data(name) / "contents" / file.name).unlink(missing_ok=True)
    net.start(INSURER)
    return person


def missing_list(scene: Scene, person: str) -> None:
    """Version 1 would pay 0.00 for a disease that version 2 covers."""
    stay = scene.report(scene.bill(person, "2026-03-01", "2026-03-02"))
    claim = scene.payer(stay, "no_answer")["claim"]
    scene.city.wait("the insurer says why it waits",
                    lambda: "has not arrived" in json.dumps(scene.city.try_to_ask(ADJUSTER, f"/v1/claims/{claim}/explanation")))
    scene.go_to(6, 12)
    check(scene.city.claim(INSURER, claim)["state"] == "opened", "the claim waits on the second day")
    scene.go_to(6, 14)
    scene.payer(stay, "person_decides")
    check(scene.doubt(claim)["code"] == "content_missing", "the adjuster is told")
    check("has not arrived" in str(scene.review(claim, "--expense=1=1000.00", fine=(3,))["task"]), "and must confirm it")
    check(scene.review(claim, "--expense=1=1000.00", network.ACCEPT)["payable_fen"] == 1000_00, "the adjuster can pay")
    scene.payer(stay, "agreed")
    scene.recomputes(claim)


def test(_make: Any, options: argparse.Namespace) -> None:
    with calendar(options, date(2025, 12, 31)) as days:
        city = City(options, 2, dict.fromkeys((HOSPITAL, "hospital-b"), "hospital"))
        network.NODES[:] = city.nodes
        try:
            city.start()
            scene = Scene(city, days)
            with_cancer = scene.insure(scene.product(CANCERS))
            renewed = [scene.insure(scene.product(waiting_days=days_of_waiting), ("2026-01-01", "2026-03-31"), (first, "2026-12-31"))
                       for days_of_waiting, first in ((30, "2026-04-01"), (31, "2026-04-02"))]
            dying = [scene.insure(scene.product(payer_rank=rank)) for rank in (11, 12)]
            scene.insure(scene.product(payer_rank=40), person=dying[1], insurer=OTHER)
            with_list = publish_unsent_list(scene)
            scene.go_to(6, 10)
            other_code_system(scene, with_cancer)
            renewal(scene, *renewed)
            death_in_hospital(scene, *dying)
            missing_list(scene, with_list)
        except network.Failed:
            print(*(f"--- {name}\n{city.net.tail(name)}" for name in (INSURER, HOSPITAL)), sep="\n")
            raise
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
