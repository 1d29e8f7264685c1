"""The insurer gives a probable duplicate to an adjuster, also if the hospital overrides its own check, and pays honest stays
without one. A self-pay part goes to an adjuster if it changes the payout (docs/spec/claims.md)."""
from __future__ import annotations

import argparse
import itertools
import json
import shutil
import sys
from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta
from pathlib import Path
from random import Random
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from support import network
from support.network import bundles, check
from support.settlement_files import Json
from support.settlement_network import City, bill, calendar, person_number, publish_examples

A, B, C = "hospital-a", "hospital-b", "hospital-c"
TOWN, INDEMNITY = "insurer-0", "insurer-1"
ADJUSTER = f"{TOWN}-adjuster"
FIRST_DAY = date(2026, 1, 5)
NUMBERS = itertools.count(1000)


def day(number: int) -> str:
    return (FIRST_DAY + timedelta(number)).isoformat()


class Stay:
    """Days count from the first day of cover. `bundle` can be changed before `send`."""

    def __init__(self, city: City, person: str, first: int, last: int, yuan: int = 50000, at: str = A, number: str = "",
                 invoice: str = "", kind: str = "inpatient_discharge") -> None:
        self.city, self.person, self.at, self.kind = city, person, at, kind
        self.number, self.invoice = number or f"ZY-{next(NUMBERS)}", invoice or f"{next(NUMBERS):08}"
        self.version = 0
        self.claims: list[str] = []
        self.change(first, last, yuan)

    def change(self, first: int, last: int, yuan: int, **details: Any) -> Stay:
        items = [{"name": "drug", "class": "C", "amount": str(yuan)}]
        step = {"from": day(first), "to": day(last), "kind": self.kind, "invoices": [{"number": "1", "public": "0", "items": items}]}
        self.bundle = bill(self.number, self.person, step, self.version + 1, **details)
        self.invoice_of_bundle()["identifier"][1]["value"] = self.invoice
        return self

    def invoice_of_bundle(self) -> Json:
        return bundles.resources(self.bundle, "Claim")[0]

    def without_code(self) -> Stay:
        del self.invoice_of_bundle()["identifier"][0]
        return self

    def send(self) -> Stay:
        split = self.city.settle(self.at, self.bundle, anyway=True)
        self.id, self.version, self.claims = split["stay"], split["bill_version"], [one["claim"] for one in split["payers"]]
        return self

    def is_paid(self) -> bool:
        """As the counter is told, once each payer has decided or has given the bill to a person."""
        def states() -> set[str] | None:
            found = {one["state"] for one in self.city.ask(f"{self.at}-registrar", f"/v1/stays/{self.id}")["payers"]}
            return found if found == {"agreed"} or "person_decides" in found else None

        return self.city.wait(f"an answer for {self.number}", states) == {"agreed"}

    def paid(self, what: str) -> Stay:
        check(self.send().is_paid(), f"{what} is paid without a person")
        return self

    def stopped(self, what: str, insurer: str = TOWN) -> Json:
        check(not self.send().is_paid(), f"{what} goes to an adjuster")
        return self.options(insurer)

    def options(self, insurer: str = TOWN, **body: Any) -> Json:
        self.city.follow(insurer, self.at)
        return self.city.ask(f"{insurer}-adjuster", f"/v1/claims/{self.claims[0]}/options", body)

    def review(self, *options: str, fine: tuple[int, ...] = (0,)) -> Json:
        answer = self.city.net.cli(ADJUSTER, "claim", "review", self.claims[0], "--reason", "已核对", *options, fine=fine)
        self.city.follow(self.at, TOWN)
        return answer

    def accesses(self) -> int:
        entries = self.city.ask(ADJUSTER, f"/v1/claims/{self.claims[0]}/timeline")["entries"]
        return sum(one["operation"] == "records.read" for one in entries)


class Scene:
    def __init__(self, city: City) -> None:
        self.city = city
        self.products = publish_examples(city, ["town", "indemnity"])
        # This default rule would stop both of two overlapping stays, and so hide what the comparison finds.
        rules = json.loads((bundles.EXAMPLES / "risk" / "default.json").read_text(encoding="utf-8"))
        rules["rules"] = [one for one in rules["rules"] if one["id"] != "two-hospitals"]
        file = shutil.copytree(bundles.EXAMPLES / "risk", city.net.root / "risk") / "default.json"
        file.write_text(json.dumps(rules), encoding="utf-8")
        for insurer in city.insurers:
            city.net.cli(f"{insurer}-compliance", "risk", "publish", file)
        self.persons = [person_number(number) for number in range(1, 27)]
        self.renewing, self.twice_insured, self.buyer = map(person_number, (100, 101, 102))
        self.enrol(TOWN, [*self.persons, self.twice_insured], 0, 300)
        self.enrol(TOWN, [self.renewing, self.buyer], 0, 49)
        self.enrol(TOWN, [self.renewing, self.buyer], 50, 300)
        self.enrol(INDEMNITY, [self.twice_insured], 20, 300)

    def enrol(self, insurer: str, persons: list[str], first: int, last: int) -> None:
        self.city.enrol(insurer, self.products[insurer], persons, day(first), day(last))

    def stay(self, *facts: Any, **more: Any) -> Stay:
        """Of a new person."""
        return Stay(self.city, self.persons.pop(), *facts, **more)


def signs(look: Json) -> list[list[str]]:
    return [one["signs"] for one in look["similar_bills"]]


def codes(answer: Json) -> list[str]:
    return [one["code"] for one in answer["doubts"]]


def copy_from_another_hospital(scene: Scene) -> None:
    city = scene.city
    first = scene.stay(1, 30).paid("the first bill")
    copy = Stay(city, first.person, 1, 30, at=B, invoice=first.invoice.lstrip("0")).without_code()
    check(not copy.send().is_paid(), "the copy goes to an adjuster")
    check(first.accesses() == 1 and copy.accesses() == 1, "the program opens each bill once")
    look = copy.options()
    other, = look["similar_bills"]
    check(codes(look) == ["probable_duplicate"] and other["signs"] == ["overlap", "invoice_number", "items_and_time", "total_and_day"], look)
    check((other["claim"], other["common_days"], other["bill"]["encounter"]) == (first.claims[0], 30, first.number), other)
    check(first.accesses() == 2, "the adjuster's access to the other bill is recorded")
    again, = copy.options(access=look["access_height"])["similar_bills"]
    check(not {"bill", "signs", "common_days"} & again.keys() and first.accesses() == 2, f"no access, no facts: {again}")
    shown = city.net.run(city.net.programs.cli, "--profile", city.net.profile(ADJUSTER), "claim", "options", copy.claims[0]).stdout
    check(all(part in shown for part in (first.number, copy.number, "the same invoice number", "days in common: 30")), shown)
    check(codes(copy.review("--preview")) == ["probable_duplicate"], "who signs without a look at the options is told")
    check(copy.review(fine=(3,))["task"]["kind"] == "doubted_decision", "a script does not sign in spite of the doubt")
    payer, = city.ask(f"{B}-registrar", f"/v1/stays/{copy.id}")["payers"]
    check(not payer.get("reason"), f"the hospital learns nothing of the other stay: {payer}")
    first.change(1, 30, 51000).paid("a correction of the first bill, while the copy waits")
    check(copy.review("--verdict", "decline")["payable_fen"] == 0, "the adjuster declines the copy")
    first.change(1, 30, 52000).paid("a correction of the first bill, after the copy is declined")


def copies_of_one_hospital(scene: Scene) -> None:
    city = scene.city
    first = scene.stay(1, 5).paid("the first bill")
    check(signs(Stay(city, first.person, 1, 5, 49900).stopped("the same days with new numbers")) == [["overlap"]], "by its days")
    copy = Stay(city, first.person, 40, 44, 49000, invoice=first.invoice).without_code()
    check(signs(copy.stopped("the invoice without its code on other days")) == [["invoice_number"]], "by its invoice")
    copy = Stay(city, first.person, 32, 36, number=first.number)
    check(signs(copy.stopped("the same items and stay number in another month")) == [["items_and_number"]], "by its items")

    small = scene.stay(1, 5, 3000).paid("a bill below the deductible")
    Stay(city, small.person, 1, 5, 3000, at=B).stopped("its copy, which would use up the deductible")


def cases_of_copies(scene: Scene) -> None:
    city = scene.city

    def cases(stay: Stay) -> list[str]:
        answer = city.ask(ADJUSTER, f"/v1/cases?claim={stay.claims[0]}")
        return [one["case"] for one in answer["cases"]]

    first = scene.stay(1, 5).paid("the first bill")
    later = Stay(city, first.person, 31, 35, 50100, at=B).paid("a second stay")
    later.change(1, 5, 50000).paid("a correction that lowers the payout")
    city.wait("the case of the copy that it has made", lambda: "paid_duplicate" in cases(later))

    first = scene.stay(1, 5).paid("the first bill")
    copy = Stay(city, first.person, 1, 5, at=B)
    copy.stopped("its copy")
    copy.review("--verdict", "decline")
    city.wait("the checks", lambda: city.ask(ADJUSTER, "/v1/cases")["payouts_checked"])
    check(not cases(copy), "a declined copy is no case")
    city.ask(f"{A}-registrar", f"/v1/stays/{first.id}/reverse", {})
    city.wait("the case of a stay that nobody pays", lambda: "duplicate_gone" in cases(copy))


def copies_at_one_moment(scene: Scene) -> None:
    """Under two policies, so that nothing else makes the insurer decide one after the other."""
    city = scene.city
    stays = [Stay(city, scene.renewing, 40, last, 50000 + index, at=at) for index, (at, last) in enumerate(((A, 49), (B, 50), (C, 48)))]
    city.pause(TOWN)
    try:
        with ThreadPoolExecutor() as pool:
            list(pool.map(Stay.send, stays))
    finally:
        city.resume(TOWN)

    def states() -> list[str] | None:
        found = [city.claim(TOWN, claim).get("state", "filed") for stay in stays for claim in stay.claims]
        return found if not {"filed", "opened"} & set(found) else None

    city.wait("the insurer has looked at all", states)
    paying = 0
    for stay in stays:
        city.follow(stay.at, TOWN)
        paying += any(one["pays_fen"] for one in city.ask(f"{stay.at}-registrar", f"/v1/stays/{stay.id}")["payers"])
    check(paying == 1, f"one of three copies is paid, not {paying}")


def prescription_over_renewal(scene: Scene) -> None:
    def sale(number: int, yuan: int) -> Stay:
        return Stay(scene.city, scene.buyer, number, number, kind="pharmacy_sale", at=C).change(number, number, yuan, prescription="CF-1")

    sale(45, 8000).paid("the first sale")
    check("prescription_filled" in codes(sale(55, 9000).stopped("the prescription under the next policy")), "as filled before")


def stay_of_another_insurer(scene: Scene) -> None:
    """The second insurer's cover begins after the first stay, so it has only the chain's day tags."""
    city = scene.city
    first = Stay(city, scene.twice_insured, 2, 18).paid("the first stay")
    second = Stay(city, scene.twice_insured, 15, 25, 9000, at=B)
    check(not second.send().is_paid() and len(second.claims) == 2, "the second stay goes to an adjuster")
    check(second.review(network.ACCEPT)["payable_fen"] == 675000, "the first payer's adjuster accepts it, and it pays what the program would")
    second.claims.reverse()
    city.wait("the second payer answers", lambda: city.claim(INDEMNITY, second.claims[0]).get("state") == "in_review")
    look = second.options(INDEMNITY)
    check(look["similar_bills"] == [{"common_days": 4}] and codes(look) == ["stays_overlap"], look["similar_bills"])
    check(not any(name in json.dumps(look) for name in (first.number, first.claims[0][:8], A)), "nothing names the other stay")


def doubts_that_come_and_go(scene: Scene) -> None:
    city = scene.city
    first = scene.stay(1, 5).paid("the first stay")
    second = Stay(city, first.person, 10, 15, 30000, at=B).paid("the second stay")
    second.change(3, 15, 20000).paid("a correction that lowers the payout")
    check(signs(second.change(2, 15, 21000).stopped("a correction that overlaps and pays more")) == [["overlap"]], "by its days")
    city.settle(A, bundles.with_details(first.bundle, cancelled=True), anyway=True)
    check(codes(second.options()) == ["duplicate_gone"], "the adjuster learns that the other bill is reversed")
    second.change(2, 15, 22000).paid("its next version")

    visits = [Stay(city, first.person, number, number, 6000, number="MZ-1", kind="special_outpatient") for number in (30, 33, 36)]
    visits[0].paid("the first dialysis")
    visits[1].stopped("the second one with the same number and items")
    visits[1].review(network.ACCEPT)
    visits[2].paid("the third one")


def honest_stays(scene: Scene) -> None:
    def year_of(person: str) -> int:
        chance, first, at = Random(person), 1, A
        for _ in range(5):
            last, yuan = first + chance.randint(2, 9), chance.randint(6000, 9000)
            stay = Stay(scene.city, person, first, last, yuan, at=at)
            if chance.random() < 0.4:
                stay.change(first, first + 1, yuan // 2, interim=True).paid("an interim bill").change(first, last, yuan)
            stay.paid("an honest stay")
            check(stay.accesses() == stay.version, "the program opens each version once, and no other bill")
            if chance.random() < 0.3:
                stay.change(first, last, yuan + 100).paid("a correction")
            is_transfer = chance.random() < 0.5
            first, at = (last, B if at == A else A) if is_transfer else (last + chance.randint(1, 5), at)
        return 5

    with ThreadPoolExecutor() as pool:
        count = sum(pool.map(year_of, [scene.persons.pop() for _ in range(6)]))
    print(f"{count} honest stays were paid without an adjuster")


def self_pay_part(scene: Scene) -> None:
    """The product pays 30 % of class C above 5,000.00."""
    def stay_with(yuan: int, catalogue_class: str) -> Stay:
        stay = scene.stay(1, 5, 24000)
        stay.invoice_of_bundle()["item"][0]["extension"] = [
            {"url": bundles.CLASS_URL, "valueCode": catalogue_class},
            {"url": bundles.EXTENSIONS + "self-pay", "valueMoney": {"value": yuan, "currency": "CNY"}}]
        return stay

    stay = stay_with(20000, "B")
    checked, = scene.city.ask(f"{A}-registrar", "/v1/discharges/check", stay.bundle)["bills"]
    check(checked["problems"] == ["self_pay_part 1"], checked)
    payer, = scene.city.ask(f"{A}-registrar", "/v1/counter/preview", stay.bundle)["payers"]
    check(payer["state"] == "person_decides" and "class C" in payer["reason"], payer)
    doubt, = stay.stopped("a class B item with a self-pay part")["doubts"]
    check(doubt["code"] == "self_pay_part" and all(part in doubt["text_en"] for part in ("4,500.00", "20,000.00 CNY for coverage 1")), doubt)
    reported, = scene.city.ask(f"{A}-registrar", "/v1/discharges", stay.bundle)["discharges"]
    check(reported["problems"] == ["self_pay_part 1"], reported)
    check(codes(stay.review("--preview")) == ["self_pay_part"], "who accepts the bill as it is, is told")
    decided = stay.review("--expense", "1=20000.00")
    check(decided["payable_fen"] == 450000 and not decided["doubts"], decided)
    stay_with(24000, "C").paid("a class C item with a self-pay part")
    stay_with(0, "B").paid("a class B item whose self-pay part is 0")


def test(_make: Any, options: argparse.Namespace) -> None:
    with calendar(options, FIRST_DAY) as days:
        city = City(options, 2, dict.fromkeys((A, B), "hospital") | {C: "hospital+pharmacy"})
        network.NODES[:] = city.nodes
        try:
            city.start()
            scene = Scene(city)
            days.go_to(FIRST_DAY + timedelta(110))
            probe = {"person": {"value": scene.renewing}}
            city.wait("blocks after the jump", lambda: city.try_to_ask(f"{A}-registrar", "/v1/counter/cover", probe)[0])
            for story in (copy_from_another_hospital, copies_of_one_hospital, copies_at_one_moment, prescription_over_renewal, stay_of_another_insurer,
                          doubts_that_come_and_go, cases_of_copies, honest_stays, self_pay_part):
                story(scene)
                print(f"{story.__name__}: ok", flush=True)
        except network.Failed:
            print(*(f"--- {name}\n{city.net.tail(name)}" for name in city.nodes), sep="\n")
            raise
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
