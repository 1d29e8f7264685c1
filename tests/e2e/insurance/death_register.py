"""The bureau's register of deaths reaches each insurer, and a bill can state a death."""
from __future__ import annotations

import argparse
import itertools
import sys
from datetime import date
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from insurance import policy_import
from support import network
from support.network import ACCEPT, bundles, check
from support.region_scenes import back_up, restore
from support.settlement_files import ROOT, Json
from support.settlement_network import City, bill, calendar

A, B = "insurer-0", "insurer-1"
HOSPITAL, OFFICER, CLERK = "hospital-a", "bureau-officer", "hospital-a-registrar"
HEIR = "999999198505040046"
EXPIRED = {"hospitalization": {"dischargeDisposition": {"coding": [{"code": "exp"}]}}}
NUMBERS = itertools.count(1)


class Insured:
    """Insurer B pays 2,800.00 of the stay from 1 to 5 June. The cover at insurer A ran out before it."""

    def __init__(self, city: City, products: dict[str, str]) -> None:
        self.city, self.net, self.number = city, city.net, policy_import.number("19700101", next(NUMBERS))
        self.policies = {node: city.enrol(node, products[node], [self.number], "2026-01-01", last)[0] for node, last in ((A, "2026-05-20"), (B, "2026-12-31"))}
        self.claim = ""

    def file(self, text: str = "") -> Path:
        path = self.net.root / f"file-{next(NUMBERS)}.csv"
        if text:
            path.write_text(text, encoding="utf-8")
        return path

    def prepare(self, node: str, day: str) -> Path:
        file, reason = self.file(), ["--reason=alive"] if day == "alive" else ["--reason=death", "--last-day", day]
        self.net.cli(f"{node}-registrar", "policy", "end", self.policies[node], *reason, "--form=S-1", "--output", file)
        return file

    def record(self, node: str, day: str, *options: str) -> None:
        file = self.prepare(node, day)
        self.net.cli(OFFICER, "policy", "approve", file, *options)
        self.net.cli(f"{node}-registrar", "policy", "send", file)

    def stay(self, route: str = "discharges", patient: Json | None = None, encounter: Json | None = None, first: int = 1, amount: str = "20000") -> Json:
        """After `discharges` the payout goes by bank. `first` is the day of admission in June."""
        items = [{"name": "drug", "class": "C", "amount": amount}]
        days = {"from": f"2026-06-{first:02}", "to": f"2026-06-{max(5, first + 1):02}"}
        bundle = bill(f"S{first}-{self.number[-6:]}", self.number, {**days, "invoices": [{"number": first, "public": "0", "items": items}]})
        bundles.resources(bundle, "Patient")[0].update(patient or {})
        bundles.resources(bundle, "Encounter")[0].update(encounter or {})
        answer = self.city.ask(CLERK, f"/v1/{route}", bundle)
        claim, = answer.get("payers") or answer["discharges"][0]["claims"]
        self.claim = claim["claim"]
        return answer

    def task(self) -> Json:
        return self.city.try_to_ask(f"{B}-adjuster", f"/v1/tasks/possible_death-{self.claim}")[0] or {}

    def has_task(self, words: str, choices: list[str]) -> Json:
        task = self.city.wait(f"a task with '{words}'", lambda: words in str(self.task().get("facts")) and self.task())
        check(task["choices"] == choices and task["holds"] == ["bank_order"], task)
        self.city.wait("the task is listed", lambda: task["id"] in [one["id"] for one in tasks(self.city, f"{B}-adjuster", "possible_death")])
        return task

    def order(self) -> Json:
        return self.city.wait("the bank order", lambda: self.city.ask(f"{B}-adjuster", f"/v1/payments?amounts=0&claim={self.claim}")["payments"])[0]

    def is_held(self) -> None:
        self.city.wait("the order is held", lambda: self.order().get("held"))
        check(self.order()["attempts"] == 0, f"the bank never got the order: {self.order()}")

    def is_paid(self) -> None:
        self.city.wait("the order is paid", lambda: self.order()["state"] == "posted")
        check(not self.task(), "the task has ended")

    def registered(self) -> str | None:
        return next((one["died_on"] for one in self.net.cli(OFFICER, "death", "list")["deaths"] if one["person"] == self.number), None)

    def name_heir(self, number: str = HEIR) -> None:
        heir = self.file(number)
        for member in "registrar", "adjuster":
            self.net.cli(f"{B}-{member}", "policy", "payee", self.policies[B], "--person-file", heir, "--form=G-1")


def tasks(city: City, member: str, kind: str) -> list[Json]:
    return city.ask(member, f"/v1/tasks?kind={kind}")["tasks"]


def answer(city: City, member: str, task: str, *options: str) -> None:
    city.net.cli(member, "task", "answer", task, "--accept", city.net.cli(member, "task", "show", task)["fingerprint"], *options)


def stay_after_death(one: Insured) -> None:
    """The two insurers share no stay, so only the bureau can link their policies."""
    one.record(A, "2026-05-08")
    check(one.registered() == "2026-05-08", "the approval writes the register")
    one.stay()
    one.has_task("Decide the claim", [])
    one.city.pause(HOSPITAL)
    doubts = [doubt["code"] for doubt in one.city.ask(f"{B}-adjuster", f"/v1/claims/{one.claim}/options", {})["doubts"]]
    check("possible_death" in doubts, f"the adjusters need no hospital to learn of it: {doubts}")
    one.city.resume(HOSPITAL)
    one.net.cli(f"{B}-adjuster", "claim", "review", one.claim, "--reason=the day of discharge is wrong", ACCEPT)
    one.has_task("Name the heir", [])
    one.is_held()
    one.name_heir()
    one.is_paid()


def death_after_the_grant(one: Insured) -> None:
    check(one.stay("counter/settle?wait_ms=30000")["complete"], "nobody has died yet")
    one.city.pause(HOSPITAL)
    one.net.cli(OFFICER, "death", "import", one.file(f"身份证号,死亡日期\n{one.number},2026-05-30\n"))
    answer(one.city, f"{B}-adjuster", one.has_task("2026-05-30", ["grant_stands"])["id"], "--choice=grant_stands")
    check(not one.task(), "the grant stands")
    one.city.resume(HOSPITAL)


def death_in_the_stay(at_counter: Insured, by_bank: Insured, mistaken: Insured, earlier: Insured) -> None:
    split = at_counter.stay("counter/settle?wait_ms=30000", encounter=EXPIRED)
    check("name the heir" in str(split), f"the clerk can tell the family: {split}")
    check(split["complete"] and split["payers"][0]["pays_fen"] == 280_000 and not at_counter.task(), f"the counter settles at once: {split}")
    for one in by_bank, mistaken:
        one.stay(encounter=EXPIRED)
        one.has_task("Name the heir", ["alive"])
        one.is_held()
    by_bank.name_heir()
    by_bank.is_paid()
    answer(mistaken.city, f"{B}-adjuster", mistaken.task()["id"], "--choice=alive")
    mistaken.is_paid()
    earlier.stay(patient={"deceasedDateTime": "2026-06-04T23:00:00+08:00"})
    earlier.has_task("Decide the claim", ["alive"])


def silent_correction(one: Insured) -> None:
    one.stay(encounter=EXPIRED)
    one.has_task("Name the heir", ["alive"])
    one.stay("discharges?bill_version=1", amount="21000")
    one.city.wait("the correction is decided", lambda: any((fact["name"], fact.get("text")) == ("decision_number", "2") for fact in one.task().get("facts", [])))
    one.has_task("Name the heir", ["alive"])
    one.is_held()


def reversed_bill(one: Insured) -> None:
    one.stay(encounter=EXPIRED)
    one.has_task("Name the heir", ["alive"])
    one.net.cli(CLERK, "counter", "reverse", f"S1-{one.number[-6:]}")
    one.stay(first=8, amount="40000")
    one.has_task("Decide the claim", ["alive"])


def stay_after_a_stated_death(one: Insured) -> None:
    one.stay(encounter=EXPIRED)
    one.has_task("Name the heir", ["alive"])
    stating = one.claim
    one.stay(first=8)
    task = one.has_task("Decide the claim", ["alive"])
    check("2026-06-05" in str(task["facts"]) and stating in str(task["facts"]), f"the task names the day and the bill: {task}")
    answer(one.city, f"{B}-adjuster", task["id"], "--choice=alive")
    one.claim = stating
    one.is_paid()


def heir_of_the_living(one: Insured) -> None:
    def enter(*options: str) -> Json:
        return one.net.cli(OFFICER, "death", "import", *options, fine=(0, 1))

    enter(one.file(f"身份证号,死亡日期\n{one.number},2026-06-08\n"))
    one.name_heir()
    answer(one.city, OFFICER, enter("--alive", one.file(one.number))["tasks"][0], "--choice=enter")
    one.stay()
    one.has_task("A death was taken back", [])
    one.is_held()
    one.name_heir()
    one.is_paid()


def dead_heirs(one: Insured) -> None:
    """Neither heir has a policy."""
    earlier, later = "999999194001010013", "999999194001010021"
    one.net.cli(OFFICER, "death", "import", one.file(f"身份证号,死亡日期\n{earlier},2026-06-01\n"))
    refusal = one.net.cli(f"{B}-registrar", "policy", "payee", one.policies[B], "--person-file", one.file(earlier), "--form=G-1", fine=(1, 2, 3))
    check("recorded the death" in str(refusal), refusal)
    asked = one.net.cli("bureau-compliance", "audit", "staff", "--about", earlier, "--action", "death question")["entries"]
    check([entry["member"] for entry in asked] == [one.net.institution(B)], f"the bureau has recorded who asked: {asked}")
    one.name_heir(later)
    one.net.cli(OFFICER, "death", "import", one.file(f"身份证号,死亡日期\n{later},2026-06-09\n{one.number},2026-06-08\n"))
    one.stay()
    one.has_task("Name the heir", [])
    one.is_held()
    one.name_heir()
    one.is_paid()


def policy_of_a_stranger(customer: Insured) -> None:
    net, stranger = customer.net, "999999194001010048"

    def askers(number: str) -> list[str]:
        return [entry["member"] for entry in net.cli("bureau-compliance", "audit", "staff", "--about", number, "--action", "death question")["entries"]]

    product = net.cli(f"{B}-adjuster", "policy", "show", customer.policies[B])["product"]
    net.cli(f"{B}-registrar", "policy", "enrol", "--product", product, "--person", stranger, "--from=2026-06-11", "--to=2026-12-31", "--no-attest")
    net.cli(OFFICER, "death", "import", customer.file(f"身份证号,死亡日期\n{stranger},2026-06-01\n{customer.number},2026-06-01\n"))
    network.wait_for("the bureau records whom it has told", 90, lambda: askers(stranger) == [net.institution(B)])
    check(not askers(customer.number), "an insurer's own customer needs no entry")


def heir_after_a_changed_bill(corrected: Insured, stranger: Insured) -> None:
    for one in corrected, stranger:
        one.stay(encounter=EXPIRED, first=8)
        one.has_task("Name the heir", ["alive"])
        one.name_heir()
        one.is_paid()
    corrected.stay("discharges?bill_version=1", first=8)
    corrected.stay()
    corrected.has_task("its bill has changed", ["alive"])
    stranger.net.cli(CLERK, "counter", "reverse", f"S8-{stranger.number[-6:]}", "--wrong-person", "--wait-ms=30000")
    stranger.stay(amount="40000")
    stranger.has_task("its bill has changed", [])
    stranger.is_held()


def heir_dead_by_a_bill(one: Insured, early: Insured, spouse: Insured) -> None:
    early.name_heir(spouse.number)
    for each in spouse, one, early:
        each.stay(encounter=EXPIRED)
        each.has_task("Name the heir", ["alive"])
    early.is_held()
    refusal = one.net.cli(f"{B}-registrar", "policy", "payee", one.policies[B], "--person-file", one.file(spouse.number), "--form=G-1", fine=(1, 2, 3))
    check("a bill states the death" in str(refusal), refusal)


def stated_again(one: Insured) -> None:
    one.stay(encounter=EXPIRED, first=8)
    answer(one.city, f"{B}-adjuster", one.has_task("Name the heir", ["alive"])["id"], "--choice=alive")
    one.is_paid()
    one.stay("discharges?bill_version=1", {"deceasedDateTime": "2026-06-09"}, EXPIRED, first=8, amount="20001")
    one.stay()
    one.has_task("Name the heir", ["alive"])


def bill_lost_in_restore(one: Insured, paid: Insured) -> None:
    backup = back_up(one.city, B)
    paid.stay(encounter=EXPIRED, amount="100")
    paid.city.wait("the claim is closed", lambda: paid.city.claim(B, paid.claim).get("state") == "closed")
    one.stay(encounter=EXPIRED)
    one.has_task("Name the heir", ["alive"])
    restore(one.city, B, backup)
    one.has_task("lost the bill", ["alive"])
    one.city.wait("the order is held", lambda: one.order().get("held") == "possible_death")
    paid.stay(first=8)
    paid.has_task("lost the bill", ["alive"])


def old_list_after_alive(one: Insured, other: Insured) -> None:
    old_list = one.file(f"身份证号,死亡日期\n{one.number},2026-06-08\n")
    check(one.net.cli(OFFICER, "death", "import", old_list)["entered"] == 1, "the list is entered")
    one.stay()
    one.has_task("Name the heir", [])
    one.is_held()
    file = one.prepare(B, "alive")
    stop = one.net.cli(OFFICER, "policy", "approve", file, fine=(3,))
    check("2026-06-08 -> alive" in str(stop["task"]) and "cosignature" not in file.read_text() and one.registered() == "2026-06-08", stop)
    one.net.cli(OFFICER, "policy", "approve", file, "--accept", stop["fingerprint"])
    one.is_paid()
    again = one.net.cli(OFFICER, "death", "import", one.file(old_list.read_text("utf-8") + f"{other.number},2026-06-09\n"), fine=(1,))
    check((again["entered"], len(again["tasks"]), one.registered()) == (1, 1, "alive"), f"the person stays alive: {again}")
    check(again["tasks"] == [task["id"] for task in tasks(one.city, OFFICER, "reported_death")], "the officer has the task")
    answer(one.city, OFFICER, again["tasks"][0], "--choice=reject")
    check(one.registered() == "alive" and not tasks(one.city, OFFICER, "reported_death"), "the officer rejects the line")
    taken_back = one.net.cli(OFFICER, "death", "import", "--alive", one.file(other.number), fine=(1,))
    answer(one.city, OFFICER, taken_back["tasks"][0], "--choice=enter")
    check(other.registered() == "alive", "an officer corrects an imported line")


def bad_lines(one: Insured) -> None:
    lines = [{"person": {"value": one.number}, "died_on": day} for day in ("2026-06-11", "yesterday", "1970-01-01", "2026-06-01", "2026-06-02")]
    refused = one.city.ask(OFFICER, "/v1/deaths", {"lines": lines})["refused"]
    check([line["index"] for line in refused] == list(range(5)), f"no impossible day is entered, and no day of two is chosen: {refused}")
    check(one.city.try_to_ask(f"{B}-adjuster", "/v1/deaths")[1] and one.registered() is None, "only an officer reads the register")


def bureau_is_away(dead: Insured, early: Insured, late: Insured) -> None:
    """The bureau then returns from a backup without the death."""
    city = dead.city
    backup = back_up(city, "bureau")
    file = dead.prepare(A, "2026-06-07")
    dead.net.cli(OFFICER, "policy", "approve", file)
    city.net.kill("bureau")
    early.stay()
    early.is_paid()
    dead.net.cli(f"{A}-registrar", "policy", "send", file)
    task, = city.wait("the task", lambda: tasks(city, f"{B}-adjuster", "deaths_unchecked"))
    check(not tasks(city, f"{A}-adjuster", "deaths_unchecked"), "an insurer knows its own record")
    late.stay()
    late.is_held()
    city.net.kill(B)
    city.start(B)
    city.wait("the task outlasts a restart", lambda: tasks(city, f"{B}-adjuster", "deaths_unchecked"))
    late.is_held()
    answer(city, f"{B}-adjuster", task["id"])
    late.is_paid()
    city.start("bureau")
    restore(city, "bureau", backup)
    city.wait("the insurer reports its record again", lambda: dead.registered() == "2026-06-07")


def start_with_products(city: City) -> dict[str, str]:
    city.start()
    return {node: city.publish(node, ROOT / "examples/products/counter-city.json") for node in (A, B)}


def test(_network: object, options: argparse.Namespace) -> None:
    with calendar(options, date(2025, 12, 31)) as days:
        city = City(options, 2, dict.fromkeys((HOSPITAL, "hospital-b", "hospital-c"), "hospital"))
        try:
            products = start_with_products(city)
            scenes = [stay_after_death, death_in_the_stay, bad_lines, bureau_is_away, death_after_the_grant, old_list_after_alive,
                      silent_correction, reversed_bill, stay_after_a_stated_death, heir_of_the_living, dead_heirs, heir_after_a_changed_bill,
                      policy_of_a_stranger, heir_dead_by_a_bill, stated_again, bill_lost_in_restore]
            casts = [[Insured(city, products) for _ in range(scene.__code__.co_argcount)] for scene in scenes]
            days.go_to(date(2026, 6, 10))
            for scene, cast in zip(scenes, casts):
                scene(*cast)
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
