"""Settlements in which somebody is silent or states something wrong (docs/spec/counter.md). The lies of an insurer's node are in
tests/node/claims/lying_insurer_test.cpp."""
from __future__ import annotations

import argparse
import itertools
import json
import pathlib
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import evaluators
from support import network
from support import operator_view
from insurance import policy_import
from support.network import bundles, check
from support.settlement_files import Json, text
from support.settlement_network import Calendar, City, bill, calendar, person_number, publish_examples

HOSPITAL, CLERK = "hospital-c", "hospital-c-registrar"
TOWN, INDEMNITY = "insurer-0", "insurer-1"
# Of 25,000.00 outside the catalogue, the first pays 6,000.00 and the second its limit. Of 15,000.00, the first pays 3,000.00.
BILL, SMALLER, BY_TOWN, BY_INDEMNITY, BY_TOWN_LATER = 2_500_000, 1_500_000, 600_000, 1_500_000, 300_000
FIRST_DAY = date(2026, 3, 2)
NUMBERS = itertools.count(1)
UPDATES: dict[str, int] = {}


@dataclass
class Scene:
    city: City
    days: Calendar
    products: dict[str, str]

    def pass_days(self, count: int) -> None:
        self.days.go_to(self.days.today + timedelta(count))

    def alarms(self, claim: str) -> set[str]:
        return {one["deadline"] for one in self.city.ask("bureau-auditor", "/v1/audit/overdue")["deadlines"] if one["claim"] == claim}


class Patient:
    """A new person with one stay."""

    def __init__(self, scene: Scene, *insurers: str) -> None:
        self.city, self.day = scene.city, scene.days.today.isoformat()
        self.person = person_number(next(NUMBERS))
        self.number = f"ZY-{next(NUMBERS):06}"
        self.policies = {one: self.city.enrol(one, scene.products[one], [self.person], self.day, "2026-12-31")[0] for one in insurers}
        for insurer in insurers:
            self.city.follow(HOSPITAL, insurer)
        self.stay = ""
        self.claims: dict[str, str] = {}

    def bundle(self, amount: int, other_funds: int = 0) -> Json:
        items = [{"name": "某种特殊耗材", "class": "C", "amount": text(amount)}]
        invoice = {"number": "1", "public": "0", "other_funds": text(other_funds), "items": items}
        out = bill(self.number, self.person, {"from": self.day, "to": self.day, "invoices": [invoice]})
        update = UPDATES.setdefault(f"{self.number} {self.person} {amount} {other_funds}", len(UPDATES))  # each new bill is later
        bundles.resources(out, "Claim")[0]["meta"] = {"lastUpdated": f"{self.day}T00:{update // 60:02}:{update % 60:02}+08:00"}
        return out

    def settle(self, amount: int = BILL, other_funds: int = 0, **options: Any) -> Json:
        split = self.city.settle(HOSPITAL, self.bundle(amount, other_funds), anyway=True, **options)
        self.stay = split["stay"]
        self.claims = {one["insurer_name"]: one["claim"] for one in split["payers"]}
        return split

    def split(self) -> Json:
        return self.city.ask(CLERK, f"/v1/stays/{self.stay}")

    def wait(self, *states: str) -> Json:
        """For these states of the payers; without any, until all have agreed."""
        def probe() -> Json | None:
            split = self.city.try_to_ask(CLERK, f"/v1/stays/{self.stay}")[0]
            if not split or states:
                return split if split and of_payers(split, "state") == list(states) else None
            # After a restore, or for the wrong person, a split is not complete until a clerk has recorded a receipt.
            lacks_receipt = split["reversed"] or split["receipt_missing"]
            return split if split["complete"] or (lacks_receipt and set(of_payers(split, "state")) == {"agreed"}) else None

        return self.city.wait(f"the payers of {self.number} are {states or 'agreed'}", probe)

    def leave(self, **members: Any) -> Json:
        """Without members, the patient pays what the split shows."""
        if not members:
            split = self.split()
            members = {"paid_fen": split["paid_fen"] + split["due_now_fen"]}
        return self.city.confirm(CLERK, f"/v1/stays/{self.stay}/leave", members)

    def leave_without_amount(self) -> Json:
        return self.city.ask(CLERK, f"/v1/stays/{self.stay}/leave", {})

    def reverse(self, **members: Any) -> Json:
        return self.city.ask(CLERK, f"/v1/stays/{self.stay}/reverse", {"bill_version": self.split()["bill_version"], **members})

    def settle_and_leave(self, amount: int = BILL) -> Json:
        self.settle(amount)
        self.wait()
        return self.leave()

    def operations(self, insurer: str) -> list[str]:
        return [entry["operation"] for entry in self.city.ask("bureau-auditor", f"/v1/claims/{self.claims[insurer]}/timeline")["entries"]]

    def wait_for_bill(self, insurer: str) -> None:
        self.city.wait(f"{insurer} has the bill", lambda: self.city.claim(HOSPITAL, self.claims[insurer]).get("state") == "opened")


def of_payers(split: Json, name: str) -> list[Any]:
    return [one[name] for one in split["payers"]]


def expect(split: Json, **values: Any) -> None:
    """A list has a value for each payer."""
    found = {name: of_payers(split, name) if isinstance(value, list) else split[name] for name, value in values.items()}
    check(found == values, f"the split has {found}, not {values}")


def silent_insurer(scene: Scene) -> None:
    patient = Patient(scene, TOWN, INDEMNITY)
    scene.city.pause(INDEMNITY)
    patient.settle()
    patient.wait("agreed", "no_answer")
    begin = time.monotonic()
    expect(patient.settle(wait_ms=1000), complete=False, patient_pays_fen=BILL - BY_TOWN)
    answered = time.monotonic()
    expect(patient.leave_without_amount(), paid_fen=BILL - BY_TOWN, paid_is_assumed=False, at_counter=False)
    check(answered - begin >= 1 and time.monotonic() - answered < 7, "settle waits as long as it is told, and leave a few seconds at most")
    scene.city.resume(INDEMNITY)
    expect(patient.wait(), to_hospital_fen=[BY_TOWN, 0], by_bank_fen=[0, BY_INDEMNITY], due_now_fen=0)
    unseen = Patient(scene, TOWN)
    scene.city.pause(TOWN)
    expect(unseen.settle(), due_now_fen=BILL)
    scene.city.resume(TOWN)
    scene.city.wait("a decision that the clerk has not seen", lambda: "claims.decide" in unseen.operations(TOWN))
    scene.city.net.kill(HOSPITAL)
    scene.city.net.start(HOSPITAL)
    scene.city.follow(HOSPITAL, "bureau")
    expect(unseen.leave_without_amount(), receipt_missing=True)
    expect(unseen.leave(paid_fen=BILL), receipt_missing=False, due_now_fen=-BY_TOWN)


def earlier_payer_needs_person(scene: Scene) -> None:
    patient = Patient(scene, TOWN, INDEMNITY)
    scene.city.ask(f"{TOWN}-adjuster", "/v1/manual-reviews", {"policies": [patient.policies[TOWN]], "reason": "抽查"})
    patient.settle()
    patient.wait("person_decides", "waits_for_earlier")
    expect(patient.leave(), paid_fen=BILL)
    scene.pass_days(2)
    time.sleep(1)
    expect(patient.split(), pays_fen=[None, None])
    scene.pass_days(1)
    expect(patient.wait("person_decides", "agreed"), by_bank_fen=[0, BY_INDEMNITY])
    scene.city.net.cli(f"{TOWN}-adjuster", "claim", "review", patient.claims[TOWN], "--verdict", "accept", "--reason", "已核对")
    expect(patient.wait(), by_bank_fen=[0, BY_INDEMNITY], due_now_fen=-BY_TOWN)  # the hospital hands it on


def undecided_corrections(scene: Scene) -> None:
    """The insurer is silent while the hospital corrects again and again."""
    patient = Patient(scene, TOWN)
    patient.settle_and_leave()
    claim = patient.claims[TOWN]
    scene.city.pause(TOWN)
    dues = []
    for amount in (BILL - 100, SMALLER, SMALLER):
        split = patient.settle(amount)
        dues.append(scene.city.claim(HOSPITAL, claim)["due_ms"])
    check(dues[0] < dues[1] == dues[2], f"the insurer's time begins anew only with a new version: {dues}")
    certain = BILL - SMALLER - BY_TOWN
    expect(split, bill_version=3, complete=False, patient_gets_back_fen=BILL - SMALLER, certain_fen=certain, due_now_fen=-certain)
    scene.pass_days(2)
    scene.city.wait("the alarm for the insurer", lambda: "insurer_request" in scene.alarms(claim))
    check(patient.operations(TOWN).count("claims.amend") == 2, "each version is in the claim's log")
    scene.city.resume(TOWN)
    expect(patient.wait(), pays_fen=[BY_TOWN_LATER], due_now_fen=SMALLER - BILL + BY_TOWN - BY_TOWN_LATER)


def patient_pays_twice(scene: Scene) -> None:
    """The hospital has countersigned the payout, and takes it from the patient too."""
    patient = Patient(scene, TOWN)
    patient.settle()
    patient.wait()
    expect(patient.leave(paid_fen=BILL), to_hospital_fen=[BY_TOWN], due_now_fen=-BY_TOWN)
    check(patient.stay in [one["stay"] for one in scene.city.ask(CLERK, "/v1/stays?state=open")["stays"]], "the stay remains on the counter's list")
    claim = patient.claims[TOWN]
    scene.city.follow(TOWN, HOSPITAL)
    check("6,000.00" in scene.city.ask(f"{TOWN}-adjuster", f"/v1/claims/{claim}/letter", {})["letter"], "the person's letter names the amount")
    check(scene.city.ask("bureau-auditor", f"/v1/claims/{claim}/timeline")["steps"]["countersigned"], "the regulator has the signature")


def revoked_consent(scene: Scene) -> None:
    patient = Patient(scene, TOWN)
    patient.settle_and_leave()
    scene.city.net.cli("bureau-officer", "consent", "revoke", scene.city.claim(HOSPITAL, patient.claims[TOWN])["consent"], "--form", "form-1")
    scene.city.follow(HOSPITAL, "bureau")
    patient.settle(SMALLER)
    expect(patient.wait(), pays_fen=[BY_TOWN_LATER], kept_fen=[0])


def insurer_outside(scene: Scene) -> None:
    patient = Patient(scene, TOWN)
    patient.settle_and_leave()
    patient.settle(other_funds=BILL - SMALLER)
    expect(patient.wait(), public=BILL - SMALLER, pays_fen=[BY_TOWN_LATER], to_hospital_fen=[BY_TOWN_LATER])


def refusal(patient: Patient, bundle: Json, query: str = "") -> str:
    return patient.city.try_to_ask(CLERK, f"/v1/counter/settle?wait_ms=0{query}", bundle)[1] or "it was reported"


def paid_by_bank(scene: Scene, patient: Patient, late: str, paid: int) -> None:
    """The patient leaves before this insurer has decided."""
    scene.city.pause(late)
    patient.settle()
    patient.wait(*("no_answer" if one == late else "agreed" for one in patient.policies))
    patient.leave(paid_fen=paid)
    scene.city.resume(late)
    patient.wait()


def no_refund(scene: Scene) -> None:
    credited = Patient(scene, TOWN)
    credited.settle_and_leave()
    why = refusal(credited, credited.bundle(SMALLER), "&refund=0")
    check("at least 6,000.00" in why, f"a hospital cannot deny what it was credited: {why}")
    credited.settle(SMALLER, refund=BY_TOWN)
    expect(credited.wait(), pays_fen=[BY_TOWN_LATER], paid_fen=SMALLER, due_now_fen=-BY_TOWN_LATER)
    patient = Patient(scene, TOWN)
    paid_by_bank(scene, patient, TOWN, paid=SMALLER)
    patient.settle(SMALLER, refund=0)
    expect(patient.wait(), pays_fen=[BY_TOWN], kept_fen=[BY_TOWN - BY_TOWN_LATER], paid_fen=SMALLER, due_now_fen=0)
    scene.city.wait("a case for the adjusters", lambda: patient.claims[TOWN] in [one["claim"] for one in scene.city.ask(f"{TOWN}-adjuster", "/v1/cases")["cases"]])
    time.sleep(2)  # the insurer has found that no money is available
    expect(patient.leave(paid_fen=SMALLER + BY_TOWN - BY_TOWN_LATER, above_bill=True), due_now_fen=0)
    expect(patient.wait(), pays_fen=[BY_TOWN_LATER], kept_fen=[0], due_now_fen=0)


def wrong_person(scene: Scene) -> None:
    wrong, right = Patient(scene, TOWN), Patient(scene, TOWN)
    wrong.settle()
    wrong.wait()
    right.number = wrong.number
    right.settle(wait_ms=30_000)
    check(right.stay != wrong.stay, "the right person has a stay of its own")
    expect(right.wait(), to_hospital_fen=[BY_TOWN])
    expect(wrong.wait(), reversed=True, pays_fen=[0], to_hospital_fen=[0])
    reissued = wrong.bundle(BILL)
    bundles.resources(reissued, "Claim")[0]["identifier"][1]["value"] += "-2"
    why = refusal(wrong, reissued)
    check("bill_has_faults" in why, f"both persons are not paid unnoticed: {why}")
    right.reverse()
    expect(right.wait(), reversed=True, pays_fen=[0])
    wrong.settle(bill_version=wrong.split()["bill_version"])  # the first person was right after all
    expect(wrong.wait(), reversed=False, to_hospital_fen=[BY_TOWN])
    paid, other = Patient(scene, TOWN), Patient(scene, TOWN)
    paid.settle_and_leave()
    other.number = paid.number
    scene.city.ask(CLERK, "/v1/discharges", other.bundle(BILL))
    expect(paid.wait(), reversed=True, due_now_fen=BY_TOWN - BILL)


def repeats_of_right_person(scene: Scene) -> None:
    """A repeat arrives while the first request reverses one stay and reports the other."""
    settle = "/v1/counter/settle?wait_ms=30000"
    for target in (settle, f"{settle}&refund={BILL}", "/v1/discharges"):
        wrong, right = Patient(scene, TOWN), Patient(scene, TOWN)
        wrong.settle_and_leave()
        right.number = wrong.number
        net = scene.city.net
        requests = [net.begin_post(CLERK, target, right.bundle(BILL)) for _ in range(2)]
        answers = [net.answer_of(one)[1] for one in requests]
        repeated = [one.get("discharges", [one])[0].get("repeated") for one in answers]
        check(set(repeated) == {False, True}, f"one request reports, the other repeats: {answers}")
    wrong, right = Patient(scene, TOWN), Patient(scene, TOWN)
    wrong.settle_and_leave()
    right.number = wrong.number
    scene.city.pause(TOWN)
    for _ in ("reversed", "repeated"):
        why = refusal(right, right.bundle(BILL))
        check("this node then reports the bill" in why, f"the invoice is not free yet: {why}")
    scene.city.resume(TOWN)
    wrong.wait()
    check(refusal(right, right.bundle(BILL)) == "it was reported", "the invoice is free")


def outage(scene: Scene) -> None:
    """The node keeps the bill for the right person until the wrong person's insurer frees the invoice. It keeps no reversal."""
    city = scene.city
    wrong, right, reissued = (Patient(scene, TOWN) for _ in range(3))
    wrong.settle_and_leave()
    reissued.settle_and_leave()
    right.number = wrong.number
    city.pause(TOWN)
    evaluators.stop(city.net, "hospital-a", "hospital-b")
    why = city.try_to_ask(CLERK, "/v1/discharges", right.bundle(BILL))[1] or ""
    check("keeps the file" in why and "Nothing was done" not in why, f"the file is kept: {why}")
    city.wait("no quorum", lambda: not city.net.status(HOSPITAL)["ready"])
    reversal = (CLERK, f"/v1/stays/{reissued.stay}/reverse", {"request_id": "5a" * 16})
    check("quorum" in (city.try_to_ask(*reversal)[1] or ""), "a reversal is not kept")
    city.net.start("hospital-a", "hospital-b")
    city.wait("the bill waits for its invoice", lambda: (city.try_to_ask(CLERK, f"/v1/stays/{wrong.stay}")[0] or {}).get("reversed"))
    city.resume(TOWN)
    city.wait("the right person's claim", lambda: any(one["policy"] == right.policies[TOWN] for one in city.ask(f"{TOWN}-adjuster", "/v1/claims")["claims"]))
    reissued.settle(SMALLER)
    check("another change came after it" in (city.try_to_ask(*reversal)[1] or ""), "the repeated reversal spares the newer bill")


def copies_of_wrong_person(scene: Scene) -> None:
    """The first person's consent opens neither copies nor originals, however the hospital corrects the stay."""
    city, net = scene.city, scene.city.net

    def access(how: str, record: str, **more: Any) -> Json:
        return city.ask("hospital-b-doctor", f"/v1/records/{record}/{how}", {"purpose": "TREAT", **more})

    def own_records() -> dict[str, str]:
        return {one["record"]: one["class"] for one in city.ask(CLERK, "/v1/records")["records"]}

    def give(patient: Patient, *terms: str) -> str:
        given = net.cli("bureau-officer", "consent", "give", "--person", patient.person, "--grantee", net.institution("hospital-b"),
                        "--purpose", "TREAT", *terms)
        for node in (HOSPITAL, "hospital-b"):
            city.follow(node, "bureau")
        return given["consent"]

    for is_moved in (True, False):
        wrong, right, before = Patient(scene, TOWN), Patient(scene, TOWN), own_records()
        wrong.settle()
        wrong.wait()
        records = {kind: record for record, kind in own_records().items() if record not in before}
        give(wrong, "--class", "document", "--form", "2")
        answer = access("request", records["document"])
        check(answer["outcome"] == "denied" and "whole bill" in answer["advice"], f"a source needs the class bill: {answer.keys()}")
        consent = give(wrong, "--class", "document", "--class", "bill", "--form", "1")
        check([access("request", one)["outcome"] for one in records.values()] == ["granted"] * 2, "the consent opens bill and source")
        wrong.settle(SMALLER)
        wrong.wait()
        city.follow("hospital-b", HOSPITAL)
        check(access("read", records["document"])["outcome"] == "read", "a correction of amounts leaves the copy open")
        newest = access("read", records["bill"])
        check("a newer version exists" in newest["advice"], f"the reader learns of the correction: {newest}")
        right.number = wrong.number
        if is_moved:
            right.settle(SMALLER, wait_ms=30_000)
            moved = right
        else:
            wrong.reverse(wrong_person=True)
        city.follow("hospital-b", HOSPITAL)
        for how, record in itertools.product(("read", "request"), records.values()):
            answer = access(how, record, version=1)
            check(answer.get("code") == "consent_unknown" and "content_base64" not in answer, f"{how} after the correction: {answer.keys()}")
    listed = net.cli("bureau-auditor", "audit", "person", "--number", moved.person)["accesses"]
    check({one["record"] for one in listed} == audited(moved)[0], f"the bureau's list has what the hospital's has: {listed}")
    check(net.cli(CLERK, "stay", "payers", wrong.claims[TOWN][:8])["id"] == wrong.stay, "a stay by the first digits of its claim")
    why = city.try_to_ask("hospital-b-registrar", f"/v1/consents/{consent}/form")[1]
    check("Ask bureau" in str(why), f"the keeper of a form is named: {why}")


def reversal_of_stranger(scene: Scene) -> None:
    """It has the number and the days of another patient's reversed stay."""
    first, stranger = Patient(scene, TOWN), Patient(scene, TOWN)
    first.settle_and_leave()
    scene.city.ask(CLERK, "/v1/discharges", bundles.with_details(first.bundle(BILL), cancelled=True))
    before = first.wait()
    stranger.number = first.number
    cancelled = bundles.with_details(stranger.bundle(SMALLER), cancelled=True)
    bundles.resources(cancelled, "Claim")[0]["identifier"][1]["value"] += "-2"
    answer, = scene.city.ask(CLERK, "/v1/discharges", cancelled)["discharges"]
    check(answer["code"] == "encounter_unknown", f"there is nothing to reverse: {answer}")
    expect(first.split(), bill_version=before["bill_version"], due_now_fen=before["due_now_fen"])


def unexplained_money(scene: Scene) -> None:
    patient = Patient(scene, TOWN)
    bundle = patient.bundle(BILL)
    bundles.resources(bundle, "Claim")[0]["extension"][0]["extension"].pop()  # the patient's cash
    scene.city.ask(CLERK, "/v1/discharges", bundle)
    listed = [one["number"] for one in scene.city.ask(CLERK, "/v1/stays?state=open")["stays"]]
    check(patient.number in listed, f"a claim that waits for the hospital is an open point: {listed}")


def wrong_person_paid_by_bank(scene: Scene) -> None:
    """The real patient gets back all that was paid, and the wrong person owes the insurer."""
    wrong, right = Patient(scene, TOWN, INDEMNITY), Patient(scene, TOWN)
    paid_by_bank(scene, wrong, INDEMNITY, paid=BILL - BY_TOWN)
    right.number = wrong.number
    right.settle(wait_ms=30_000)
    expect(wrong.wait(), reversed=True, to_hospital_fen=[0, 0], kept_fen=[0, BY_INDEMNITY], due_now_fen=BY_TOWN - BILL)


def wrong_person_after_refund(scene: Scene) -> None:
    """The hospital gets back what it returned of the wrong person's bank payment."""
    wrong, right = Patient(scene, TOWN), Patient(scene, TOWN)
    paid_by_bank(scene, wrong, TOWN, paid=BILL)
    wrong.settle(SMALLER)
    expect(wrong.wait(), to_hospital_fen=[BY_TOWN_LATER - BY_TOWN])
    wrong.leave()
    right.number = wrong.number
    right.settle(SMALLER, wait_ms=30_000)
    still_paid = SMALLER + BY_TOWN - BY_TOWN_LATER
    expect(wrong.wait(), reversed=True, to_hospital_fen=[0], kept_fen=[BY_TOWN], due_now_fen=-still_paid)


def wrong_person_and_invoice(scene: Scene) -> None:
    """Only the number and the days connect the two bills, so the clerk must say what happened."""
    for is_reversed_before in (False, True):
        wrong, right = Patient(scene, TOWN), Patient(scene, TOWN)
        scene.city.ask(CLERK, f"/v1/discharges?paid={BILL}", wrong.bundle(BILL))
        wrong.stay = scene.city.ask(CLERK, "/v1/stays/query", {"number": wrong.number})["stays"][0]["id"]
        expect(wrong.wait(), pays_fen=[BY_TOWN], to_hospital_fen=[0])
        if is_reversed_before:
            wrong.reverse()
            expect(wrong.wait(), to_hospital_fen=[-BY_TOWN])
        right.number = wrong.number
        reissued = right.bundle(BILL - 100)
        bundles.resources(reissued, "Claim")[0]["identifier"][1]["value"] += "-2"
        why = refusal(right, reissued)
        check("--wrong-person" in why, f"both persons are not paid unnoticed: {why}")
        wrong.reverse(wrong_person=True)
        expect(wrong.wait(), reversed=True, to_hospital_fen=[0], kept_fen=[BY_TOWN])
        check(refusal(right, reissued) == "it was reported", "the right person's bill follows")
        first = scene.city.ask(CLERK, f"/v1/claims/{wrong.split()['payers'][0]['claim']}")["record"]
        check(first in audited(right)[0], "the right person's list has the accesses to the first bill")


def audited(patient: Patient) -> tuple[set[str], set[str]]:
    """The records in the person's list at the hospital, and the reversed bills that it leaves out."""
    answer = patient.city.net.cli(CLERK, "audit", "person", "--number", patient.person)
    return {one["record"] for one in answer["accesses"]}, {record for one in answer["left_out"] for record in one.get("records", [])}


def wrong_person_without_claim(scene: Scene) -> None:
    """The accesses to the first bill are in the right person's list, or the list names that bill."""
    city = scene.city
    wrong, right, stranger = Patient(scene), Patient(scene), Patient(scene)
    for serial, patient in enumerate((wrong, right, stranger), 101):  # without a policy, the check digit must fit
        patient.person = policy_import.number("19700101", serial)
    stranger.settle(SMALLER - 100)
    wrong.settle()
    city.ask(f"{HOSPITAL}-doctor", f"/v1/stays/{wrong.stay}/payers", {})
    looks = [one for one in city.net.cli(CLERK, "audit", "person", "--number", wrong.person)["accesses"] if "clinician" in one["roles"]]
    check([one["purpose"] for one in looks] == ["TREAT"], f"nobody has said that the patient asked: {looks}")
    first = looks[0]["record"]
    city.follow("hospital-b", HOSPITAL)
    answer = city.ask("hospital-b-doctor", f"/v1/records/{first}/request", {"purpose": "TREAT"})
    check("no claim was filed" in answer["advice"], f"the cause of the refusal: {answer}")
    wrong.reverse(wrong_person=True)
    check(first in audited(stranger)[1], "without a second bill it may be anybody's")
    right.number = wrong.number
    reissued = right.bundle(SMALLER)
    bundles.resources(reissued, "Claim")[0]["identifier"][1]["value"] += "-2"
    check(refusal(right, reissued) == "it was reported", "the right person's bill follows")
    listed, left_out = audited(right)
    check(first in listed and first not in left_out, "the right person has the accesses")
    check(all(first not in some for some in audited(stranger)), "and no other person")


def right_person_after_reversal(scene: Scene) -> None:
    wrong, right = Patient(scene, TOWN), Patient(scene, TOWN)
    paid_by_bank(scene, wrong, TOWN, paid=BILL)
    net = scene.city.net
    screen = net.run(net.programs.cli, "--profile", net.profile(CLERK), "counter", "reverse", wrong.number, "--wait-ms", "30000").stdout
    check(f"counter leave {wrong.stay[:12]}" in screen, f"the next command names this stay: {screen}")
    right.number = wrong.number
    check("which is the newest" in refusal(right, right.bundle(BILL)), "the reversal has cancelled an invoice with this number")
    answer, = scene.city.confirm(CLERK, "/v1/discharges?bill_version=2", right.bundle(BILL))["discharges"]
    check(answer["outcome"] != "rejected", f"the clerk names the reversal: {answer}")
    expect(wrong.wait(), reversed=True, to_hospital_fen=[0], kept_fen=[BY_TOWN])
    third = Patient(scene, TOWN)
    third.number = wrong.number
    other_bill = third.bundle(SMALLER)
    bundles.resources(other_bill, "Claim")[0]["identifier"][1]["value"] += "-2"
    file = net.root / "other_bill.json"
    file.write_text(json.dumps(other_bill))
    stop = net.cli(CLERK, "discharge", file, fine=(3,))["discharges"][0]
    for accept in (("--accept", stop["fingerprint"]), ()):
        screen = net.run(net.programs.cli, "--profile", net.profile(CLERK), "discharge", file, *accept).stdout
        check("--wrong-person" in screen, f"a second person under one number is noted: {screen}")


def unintended_versions(scene: Scene) -> None:
    patient = Patient(scene, TOWN)
    interim = bundles.with_details(patient.bundle(SMALLER), interim=True)
    scene.city.settle(HOSPITAL, interim)
    second = patient.bundle(BILL)
    bundles.resources(second, "Claim")[0]["identifier"][1]["value"] += "-2"
    check("which is the newest" in refusal(patient, second), "a final bill has all invoices")
    scene.city.net.cli(CLERK, "stay", "rejected", "--close", patient.number)
    patient.settle()
    check("an earlier version" in refusal(patient, interim), "an old file does not replace a newer one")
    other = bundles.with_details(patient.bundle(SMALLER + 100), interim=True)
    check("the final bill is reported" in refusal(patient, other), "nor does an interim bill the final one")
    task = f"/v1/tasks/bill_faults-{patient.stay}"
    scene.city.ask(CLERK, f"{task}/answer", {"accept": scene.city.ask(CLERK, task)["fingerprint"], "choice": "discard"})
    check(scene.city.settle(HOSPITAL, interim, anyway=True, bill_version=2)["interim"], "unless the clerk insists")


def leave_during_decisions(scene: Scene) -> None:
    """Whenever the patient leaves, what was deducted is what the hospital gets."""
    patients = [Patient(scene, TOWN, INDEMNITY) for _ in range(6)]
    patients[0].settle()
    begin = time.monotonic()
    patients[0].wait()
    duration = time.monotonic() - begin
    for fifths, patient in enumerate(patients[1:]):
        shown = patient.settle()["due_now_fen"]
        time.sleep(duration * fifths / 5)
        left = patient.leave_without_amount()
        rest = BILL - sum(of_payers(left, "to_hospital_fen"))
        expect(left, at_counter=False, receipt_missing=rest != shown, paid_fen=rest if rest == shown else 0)
        patient.leave(paid_fen=rest)
        expect(patient.wait(), pays_fen=[BY_TOWN, BY_INDEMNITY], to_hospital_fen=of_payers(left, "to_hospital_fen"), due_now_fen=0)


def failing_hospital(scene: Scene) -> None:
    """Its node fails while one patient waits at the counter, and before a replacement for another one is countersigned."""
    city = scene.city
    corrected, waiting = Patient(scene, TOWN, INDEMNITY), Patient(scene, TOWN, INDEMNITY)
    corrected.settle_and_leave()
    city.pause(TOWN)
    corrected.settle(SMALLER)
    corrected.wait_for_bill(INDEMNITY)
    with ThreadPoolExecutor() as threads:
        call = threads.submit(waiting.settle, wait_ms=30_000)
        split = city.wait("the report is on the chain", lambda: next(
            (one for one in city.ask(CLERK, "/v1/stays?state=open")["stays"] if one["number"] == waiting.number), None))
        waiting.stay, waiting.claims = split["stay"], {one["insurer_name"]: one["claim"] for one in split["payers"]}
        waiting.wait_for_bill(INDEMNITY)
        city.net.kill(HOSPITAL)
        check(isinstance(call.exception(), network.Failed), "the clerk gets an error")
    scene.pass_days(3)
    city.wait("the hospital is asked on the chain", lambda: all("claims.ask" in one.operations(INDEMNITY) for one in (corrected, waiting)))
    scene.days.clock.move(60, pause=0)
    scene.pass_days(1)
    city.wait("the regulator signs the first payout", lambda: "claims.decide" in waiting.operations(INDEMNITY))
    city.wait("the alarm for the hospital", lambda: "hospital_countersign" in scene.alarms(corrected.claims[INDEMNITY]))
    scene.pass_days(2)
    time.sleep(2)
    check(corrected.operations(INDEMNITY).count("claims.decide") == 1, "nobody signs a replacement for the hospital")
    city.net.start(HOSPITAL)
    city.follow(HOSPITAL, "bureau")
    expect(waiting.wait("no_answer", "agreed"), at_counter=True, paid_fen=0, by_bank_fen=[0, BY_INDEMNITY])
    waiting.leave(paid_fen=BILL)
    city.resume(TOWN)
    expect(waiting.wait(), by_bank_fen=[0, BY_INDEMNITY], due_now_fen=-BY_TOWN)
    split = corrected.wait()
    check(sum(of_payers(split, "pays_fen")) == SMALLER and of_payers(split, "by_bank_fen") == [0, 0], f"the replacements are made: {split}")


def contradicting_bill(scene: Scene) -> None:
    """The hospital's node reports the bill of a stranger under the pseudonym of an insured person."""
    city = scene.city
    insured, stranger = Patient(scene, TOWN), Patient(scene)
    insured.settle_and_leave()
    evaluators.stop(city.net, HOSPITAL)
    evaluators.stolen(city.net, f"mistake:{stranger.person}={insured.person}", HOSPITAL)
    city.net.start(HOSPITAL)
    city.wait("the hospital is ready", lambda: city.net.status(HOSPITAL)["ready"])
    stranger.settle()
    expect(stranger.wait("needs_paper"), pays_fen=[None])
    reason = city.wait("the counter is told why", lambda: of_payers(stranger.split(), "reason")[0])
    check("report" in reason, f"it names the difference: {reason}")
    stranger.person = insured.person
    stranger.settle(SMALLER)  # that person's second stay of the day
    check(of_payers(stranger.wait(), "pays_fen")[0] > 0, "the next version settles it")


def visit(patient: Patient, number: str, day: str, invoice: str, has_code: bool = True) -> Json:
    """The same items each time, as in dialysis."""
    items = [{"name": "透析耗材", "class": "C", "amount": text(SMALLER)}]
    bundle = bill(number, patient.person, {"from": day, "to": day, "invoices": [{"number": invoice, "public": "0", "items": items}]})
    identifiers = bundles.resources(bundle, "Claim")[0]["identifier"]
    identifiers[1]["value"] = f"{patient.number}-{invoice}"
    if not has_code:
        del identifiers[0]
    return bundle


def bills_like_lost_ones(scene: Scene, regular: Patient, other: Patient, lost: dict[str, str]) -> None:
    """`lost`: the stays U, K and M of `regular` by number. U is of the first day, the others of today."""
    city, today = scene.city, scene.days.today.isoformat()
    between = (scene.days.today - timedelta(1)).isoformat()
    faults = []
    for invoice in ("1", "9"):
        why = refusal(regular, visit(regular, f"U{invoice}", regular.day, invoice, has_code=invoice == "9"))
        if "same days" not in why:
            faults.append(f"a copy with invoice {invoice}: {why}")
    new = {"the person's next visit": visit(regular, "K", between, "4"), "another person": visit(other, "M", today, "5"),
           "an equal bill of another day": visit(regular, "V", (scene.days.today - timedelta(2)).isoformat(), "6")}
    for what, bundle in new.items():
        split = city.settle(HOSPITAL, bundle)
        if split["stay"] in lost.values() or split["bill_version"] != 1:
            faults.append(f"{what} has replaced a lost stay")
    check(not faults, f"{faults}")
    readmission = bill("K", regular.person, {"from": between, "to": today, "invoices": [
        {"number": "7", "public": "0", "items": [{"name": "床位", "class": "C", "amount": "1"}]}]})
    bundles.resources(readmission, "Encounter")[0]["period"]["start"] = f"{between}T12:00:00+08:00"
    why = refusal(regular, readmission)
    check(lost["K"][:12] in why, f"a stay that only touches a lost one is refused: {why}")
    for number, day, invoice in (("M", today, "3"), ("U", regular.day, "1"), ("K", today, "2")):
        expect(city.settle(HOSPITAL, visit(regular, number, day, invoice), anyway=True, bill_version=1), stay=lost[number], bill_version=2)


def restored_hospital(scene: Scene) -> None:
    """The stays are newer than its backup. One was corrected before the loss, and one has no decision."""
    city, net = scene.city, scene.city.net
    regular, other = Patient(scene, TOWN), Patient(scene, TOWN)
    scene.pass_days(3)
    patient, corrected, undecided = Patient(scene, TOWN, INDEMNITY), Patient(scene, TOWN), Patient(scene, TOWN)
    refunded = Patient(scene, TOWN)
    refunded.settle_and_leave()
    refunded.settle(SMALLER)
    check(refunded.wait()["due_now_fen"] < 0, "the backup has a refund that is still owed")
    config = net.directory / "nodes" / HOSPITAL / "node.toml"
    backup = json.loads(net.run(net.programs.cli, "--json", "backup", "--config", config, "--to", net.root / "backups").stdout)["backup"]
    refunded.leave()
    paid = patient.settle_and_leave()["paid_fen"]
    corrected.settle_and_leave()
    corrected.settle(SMALLER)
    corrected.wait()
    corrected.leave()
    city.ask(f"{TOWN}-adjuster", "/v1/manual-reviews", {"policies": [undecided.policies[TOWN]], "reason": "抽查"})
    undecided.settle()
    undecided.wait("person_decides")
    undecided.leave()
    mistaken = Patient(scene, TOWN)
    mistaken.settle_and_leave()
    mistaken.reverse(wrong_person=True)
    mistaken.wait()
    uninsured = Patient(scene)
    uninsured.person = "999999198505040046"  # a person whom no insurer knows needs the right check digit
    uninsured.stay = city.settle(HOSPITAL, visit(uninsured, "W", uninsured.day, "1"))["stay"]
    lost = {}
    for number, day, invoice in (("U", regular.day, "1"), ("K", patient.day, "2"), ("M", patient.day, "3")):
        lost[number] = regular.stay = city.settle(HOSPITAL, visit(regular, number, day, invoice), anyway=True)["stay"]
        regular.wait()
    evaluators.stop(net, HOSPITAL)
    for folder in ("local", "vault"):
        (net.data(HOSPITAL) / folder).rename(net.root / f"lost-{folder}")
    hints = net.run(net.programs.cli, "restore", backup, "--missing", "--config", config).stdout
    check(all(one in hints for one in ("node resume", "network_card")), f"the next steps are named: {hints}")
    city.pause(INDEMNITY)
    net.start(HOSPITAL)
    city.wait("the hospital is ready", lambda: net.status(HOSPITAL)["ready"])
    check("task_open" in refusal(patient, patient.bundle(BILL)), "a lost bill waits for the acceptance")
    city.resume(INDEMNITY)
    expect(refunded.wait(), receipt_missing=True, due_now_fen=0)
    expect(patient.wait("agreed", "agreed"), to_hospital_fen=[BY_TOWN, BY_INDEMNITY], paid_fen=0, paid_is_assumed=True, due_now_fen=0, total=0)
    screen = net.run(net.programs.cli, "--profile", net.profile(CLERK), "counter", "show", patient.stay).stdout
    check("public funds: not known" in screen, f"no figure is invented: {screen}")
    expect(undecided.split(), share_is_unknown=True, due_now_fen=0)
    check("what is due" in str(city.try_to_ask(CLERK, f"/v1/stays/{undecided.stay}/leave", {})[1]), "an unknown share is not recorded as 0.00")
    for one in (corrected, undecided):
        check("task_open" in refusal(one, one.bundle(SMALLER if one is corrected else BILL)), "so do the others")
    for stay in lost.values():
        city.wait("the amounts are back", lambda: city.try_to_ask(CLERK, f"/v1/stays/{stay}")[0])
    net.resume(HOSPITAL)
    city.wait("the resent bills are reported", lambda: all(one.split()["total"] for one in (patient, corrected, undecided)))
    expect(patient.wait(), bill_version=2, total=BILL, to_hospital_fen=[BY_TOWN, BY_INDEMNITY], due_now_fen=0)
    patient.settle(SMALLER)
    expect(patient.wait(), receipt_missing=True, due_now_fen=0)
    patient.leave(paid_fen=paid)
    expect(patient.wait(), to_hospital_fen=[BY_TOWN_LATER, SMALLER - BY_TOWN_LATER], kept_fen=[0, 0], due_now_fen=-paid)
    expect(corrected.wait(), pays_fen=[BY_TOWN_LATER], paid_fen=0, due_now_fen=0)
    check("an earlier version" in refusal(corrected, corrected.bundle(BILL)), "an outdated bill is no correction")
    expect(corrected.split(), receipt_missing=True)
    corrected.leave(paid_fen=SMALLER - BY_TOWN_LATER)
    corrected.reverse()
    expect(corrected.wait(), reversed=True, to_hospital_fen=[0], kept_fen=[0], due_now_fen=BY_TOWN_LATER - SMALLER)
    expect(undecided.split(), paid_fen=0, paid_is_assumed=True, due_now_fen=0)
    why = json.dumps(net.cli(CLERK, "counter", "show", mistaken.number, fine=(1, 2)))
    check("wrong person" in why and mistaken.stay[:12] in why, f"the number does not open a reversed stay that was lost: {why}")
    bills_like_lost_ones(scene, regular, other, lost)
    # Without a claim the chain does not show the person, so the copy is taken.
    copy = city.settle(HOSPITAL, visit(uninsured, "W9", uninsured.day, "1", has_code=False))["stay"]
    original = visit(uninsured, "W", uninsured.day, "1")
    why = refusal(uninsured, original)
    check("nothing was reported" in why, f"the bill counts once: {why}")
    city.ask(CLERK, f"/v1/stays/{copy}/reverse", {})
    expect(city.settle(HOSPITAL, original, anyway=True, bill_version=1), stay=uninsured.stay, bill_version=2)


def nothing_is_published(scene: Scene) -> None:
    """Ends the network."""
    city, net = scene.city, scene.city.net
    patient = Patient(scene, TOWN, INDEMNITY)
    first = patient.settle_and_leave(1_987_653)
    patient.settle(1_765_431)
    splits = [first, patient.wait()]
    amounts = {abs(value) for split in splits for value in (split["total"], *of_payers(split, "pays_fen"), *of_payers(split, "difference_fen"))}
    amounts = {amount for amount in amounts if amount % 100}
    check(len(amounts) >= 5, f"amounts that stand out: {amounts}")
    planted = ["某种特殊耗材", "K35.800", "急性阑尾炎", patient.person, patient.number,
               *(form for amount in amounts for form in (text(amount), f"{amount // 100:,}.{amount % 100:02}"))]
    filed = str(city.claim(HOSPITAL, patient.claims[TOWN])["filed_ms"])
    texts = [operator_view.metrics(net, name)[0] for name in city.nodes] + [operator_view.log(net, name) for name in city.nodes]
    found = [word for word in [*planted, *(f" {amount}{end}" for amount in amounts for end in " ,")] if any(word in one for one in texts)]
    check(not found, f"logs or metrics have {found}")
    net.equal_roots()
    net.stop()
    file = net.root / "planted.txt"
    file.write_text("\n".join([*planted, *map(str, amounts), filed, HOSPITAL]), encoding="utf-8")
    in_blocks = evaluators.stolen(net, file, "hospital-b")
    check(in_blocks == {filed: {"as_number": True}, HOSPITAL: {"as_text": True}}, f"blocks and state have only a time and a name: {json.dumps(in_blocks)}")


STORIES = [silent_insurer, earlier_payer_needs_person, undecided_corrections, patient_pays_twice, revoked_consent, insurer_outside, no_refund,
           reversal_of_stranger, unexplained_money, wrong_person, copies_of_wrong_person, wrong_person_paid_by_bank, wrong_person_after_refund, wrong_person_and_invoice,
           wrong_person_without_claim, repeats_of_right_person, outage, right_person_after_reversal, unintended_versions,
           leave_during_decisions, contradicting_bill, failing_hospital, restored_hospital, nothing_is_published]


def test(_make: Any, options: argparse.Namespace) -> None:
    with calendar(options, FIRST_DAY) as days:
        city = City(options, 2, dict.fromkeys(("hospital-a", "hospital-b", HOSPITAL), "hospital"))
        network.NODES[:] = city.nodes
        try:
            operator_view.give_metrics(city.net, *city.nodes)
            city.start()
            scene = Scene(city, days, publish_examples(city, ["town", "indemnity"]))
            for story in STORIES[options.first:]:
                story(scene)
                print(f"{story.__name__}: ok", flush=True)
        except network.Failed:
            print(*(f"--- {name}\n{city.net.tail(name)}" for name in city.nodes), sep="\n")
            raise
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test, first=0)
