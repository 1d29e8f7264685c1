"""Stays in Chengdu of persons who are insured in Ningbo: the counter, corrections, failures and the monthly money."""

import copy
import csv
import json
import pathlib
import random
import sys
import time
from datetime import date

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import adapters, network
from support.network import check
from support.region_scenes import (A, B, BILL, BY_INDEMNITY, BY_TOWN, BY_TOWN_LATER, FORM, INDEMNITY, SMALLER, TO_HOME, TOWN, Patient, World,
                                   back_up, expect, play, restore)
from support.regions import AWAY, HOME, OFFICE
from support.settlement_network import DAY_S, publish_examples

AT_HOME, LOCAL = "hospital-home", "insurer-0"
LAPSE_DAYS = 60


class Cities(World):
    def __init__(self, programs, days):
        super().__init__(programs, days, away_insurers=1, home_hospitals={AT_HOME: "hospital"},
                         parameters=[f"filing_lapse_ms={LAPSE_DAYS * DAY_S * 1000}"])

    def start(self):
        adapters.send_notices(self.away.net, A)
        super().start()
        self.local_product = publish_examples(self.away, ["indemnity"])[LOCAL]

    def waiting(self, hospital=A):
        return {one["stay"]: one["waits_for"] for one in self.away.ask(f"{hospital}-registrar", "/v1/regions")["waiting"]}

    def reconnect(self):
        """Returns when the node has sent all by itself."""
        self.proxy.set("pass")
        self.days.pass_seconds(30)
        self.away.wait("no message waits", lambda: "office" not in self.waiting().values())

    def version_at_home(self, split):
        return self.home.claim(OFFICE, split["payers"][0]["claim"])["bill_version"]


def story(w):
    patient, amounts = Patient(w, TOWN, INDEMNITY), (3_540_000, 6_060_000, 4_400_000)
    check("Ningbo" in w.printed(f"{A}-registrar", "region", "list"), "the clerk finds the region")
    policies = patient.run("counter", "cover", "--person", patient.person, *TO_HOME)["policies"]
    check([one["insurer_name"] for one in policies] == [TOWN, INDEMNITY], policies)
    expect(patient.run("counter", "preview", patient.file(*amounts), *TO_HOME), patient_pays_fen=2_320_000)
    expect(patient.settle(*amounts), total=9_600_000, public=4_400_000, to_hospital_fen=[1_380_000, 1_500_000], due_now_fen=2_320_000,
           complete=True, office="answered", number=patient.number)
    expect(patient.settle(*amounts), repeated=True, bill_version=1, due_now_fen=2_320_000)
    screen = w.printed(f"{A}-registrar", "counter", "show", patient.number)
    check("Ningbo" in screen and "23,200.00" in screen, screen)
    patient.refused("--paid", "counter", "leave", patient.number)
    expect(patient.leave(2_320_000), at_counter=False, due_now_fen=0, paid_is_assumed=False, complete=True)
    letters = [one["letter"] for one in patient.run("counter", "print", patient.number)["letters"]]
    check(len(letters) == 2 and "13,800.00" in letters[0] and "15,000.00" in letters[1], letters)
    check(not patient.open_point(), "nothing is open")
    w.pass_days(4)
    patient.discharge(3_340_000, *amounts[1:])
    patient.until(patient.open_point, bill_version=2, complete=True, to_hospital_fen=[1_230_000, 1_500_000], due_now_fen=-50_000)
    expect(patient.leave(2_270_000), due_now_fen=0, complete=True)
    rows = [one["difference_fen"] for one in w.accounts(A)["Ningbo"]["rows"] if one["stay_number"] == patient.number]
    check(sum(rows) == 2_730_000, rows)
    check(any(A in one["evidence"] and FORM in one["evidence"] for one in w.staff_log()), "the office's log names hospital and form")
    audit = w.printed(f"{A}-registrar", "audit", "person", "--number", patient.person)
    check("sent to Ningbo" in audit, audit)


def nothing_to_send(w):
    patient = Patient(w)
    for words, code in (("no policy in Ningbo", HOME), ("own region", AWAY), ("no such region", "110000")):
        patient.refused(words, "counter", "settle", patient.file(), "--region", code, "--form", FORM)
    patient.refused("no stay has this number", "counter", "show", patient.number)


def insure_locally(w, *patients):
    """Returns when the node has filed a later stay, which no export prevents."""
    control = Patient(w)
    control.discharge()
    w.away.enrol(LOCAL, w.local_product, [one.person for one in (*patients, control)], control.day, "2026-12-31")
    control.until(control.show, insurer_name=[LOCAL])


def has_local_claim(w, patient):
    return any(one["encounter"] == patient.stay for one in w.away.net.cli(f"{LOCAL}-adjuster", "claim", "list")["claims"])


def one_region_for_each_stay(w):
    exported, local = Patient(w, TOWN), Patient(w, TOWN)
    exported.settle_and_leave()
    insure_locally(w, exported, local)
    exported.discharge(SMALLER)
    exported.until(exported.show, pays_fen=[BY_TOWN_LATER], complete=True)
    split = expect(local.settle(), office="not_sent", pays_fen=[BY_INDEMNITY])
    check("on paper" in split["region"]["note"], split)
    local.refused("stay_has_claims", "stay", "send", local.number, *TO_HOME)
    check(has_local_claim(w, local) and not has_local_claim(w, exported), "only the stay without an export has a claim here")


def silent_at_preview(w):
    patient, uninsured = Patient(w, TOWN), Patient(w)
    w.proxy.set("silent")
    begin = time.monotonic()
    expect(patient.settle(wait_ms=2000), office="waiting", complete=False, due_now_fen=BILL)
    check(5 <= time.monotonic() - begin < 10, "the clerk waits for one message only")
    w.proxy.set("cut")
    uninsured.settle()
    expect(patient.leave(BILL), at_counter=False, office="waiting")
    patient.discharge(SMALLER)
    w.pass_days(2)
    w.away.wait("the warning", lambda: "more than a day" in json.dumps(w.away.net.status(A)["warnings"]))
    w.reconnect()
    split = patient.until(patient.show, complete=True, by_bank_fen=[BY_TOWN_LATER], bill_version=2, paid_fen=BILL, due_now_fen=SMALLER - BILL)
    check(w.version_at_home(split) == 1, "the outdated version did not travel")
    expect(uninsured.show(), office="not_sent", due_now_fen=BILL)


def lost_bill(w):
    patient = Patient(w, TOWN)
    w.proxy.set("cut", first=["pass"])
    expect(patient.settle(), office="waiting", due_now_fen=BILL)
    w.reconnect()
    patient.until(patient.open_point, by_bank_fen=[BY_TOWN], to_hospital_fen=[0], due_now_fen=BILL)
    expect(patient.leave(BILL), due_now_fen=0, complete=True)
    check(not patient.open_point(), "the receipt ends the open point")


def lost_answer(w):
    patient = Patient(w, TOWN)
    w.proxy.set("cut", first=["pass", "lose_answer"])
    expect(patient.settle(), office="waiting", due_now_fen=BILL)
    patient.leave(BILL)
    w.reconnect()
    patient.until(patient.open_point, to_hospital_fen=[BY_TOWN], paid_fen=BILL, due_now_fen=-BY_TOWN)
    expect(patient.leave(BILL - BY_TOWN), due_now_fen=0, complete=True, pays_fen=[BY_TOWN])


def late_insurer(w):
    patient = Patient(w, TOWN)
    w.home.pause(TOWN)
    expect(patient.settle(wait_ms=0), office="answered", complete=False, due_now_fen=BILL)
    expect(patient.leave(BILL), office="answered")
    check(patient.open_point(), "the missing decision is an open point")
    w.home.resume(TOWN)
    w.away.wait("the node learns of the decision", lambda: not patient.open_point())
    expect(patient.show(), by_bank_fen=[BY_TOWN], due_now_fen=0)


def decision_before_receipt_arrives(w):
    patient = Patient(w, TOWN)
    w.home.pause(TOWN)
    claim = patient.settle(wait_ms=0)["payers"][0]["claim"]
    w.proxy.set("cut")
    patient.leave(BILL)
    w.home.resume(TOWN)
    w.home.wait("the insurer decides", lambda: w.home.claim(OFFICE, claim)["state"] in ("decided", "paid", "closed"))
    w.reconnect()
    patient.until(patient.show, complete=True, to_hospital_fen=[BY_TOWN], due_now_fen=-BY_TOWN)
    check(patient.open_point(), "the hospital owes the patient what it was credited")
    patient.leave(BILL - BY_TOWN)


def corrections_in_order(w):
    patient = Patient(w, TOWN)
    patient.settle_and_leave()
    w.proxy.set("cut")
    patient.discharge(SMALLER)
    for amount in (BILL, SMALLER):
        patient.run("discharge", patient.file(amount), fine=(3,))  # the clerk sees that it is an earlier version
        patient.discharge(amount)
    expect(patient.show(), office="waiting", complete=False, due_now_fen=0)
    w.reconnect()
    split = patient.until(patient.show, complete=True, to_hospital_fen=[BY_TOWN_LATER], due_now_fen=-700_000)
    check(w.version_at_home(split) == 4, "each version arrived, also one that equals an earlier one")
    patient.run("counter", "reverse", patient.stay, *patient.replacing())
    patient.until(patient.show, complete=True, reversed=True, to_hospital_fen=[0], due_now_fen=BY_TOWN - BILL)


def wrong_person(w):
    wrong, right = Patient(w, TOWN), Patient(w, INDEMNITY)
    wrong.settle_and_leave()
    w.home.pause(TOWN)
    right.number = wrong.number
    right.discharge()
    wrong.until(wrong.open_point, reversed=True, office="answered")
    expect(right.show(), office=None, pays_fen=[])
    held = expect(right.run("stay", "send", right.stay, *TO_HOME), office="waiting")
    check("invoice_held" in held["region"]["failure"], held)
    w.home.resume(TOWN)
    wrong.until(wrong.show, complete=True, pays_fen=[0], to_hospital_fen=[0])
    w.reconnect()
    right.until(right.show, complete=True, by_bank_fen=[BY_INDEMNITY])


def two_persons(w):
    wrong, share = Patient(w, TOWN), BILL - BY_TOWN
    wrong.settle()
    wrong.leave(share + 30_000)
    wrong.run("counter", "reverse", wrong.number, "--wrong-person")
    shown = wrong.until(wrong.show, complete=False, pays_fen=[0], two_persons=True)
    wrong.run("counter", "leave", wrong.stay, f"--paid={shown['paid_fen'] / 100:.2f}", "--wrong-person-paid=300.00", "--above-bill")
    shown = wrong.until(wrong.show, complete=True)
    leave = ("counter", "leave", wrong.stay, "--paid=300.00", "--receipt-tag", shown["receipt_tag"])
    wrong.refused("of two persons", *leave)
    done = expect(wrong.run(*leave, "--wrong-person-paid=300.00"), wrong_person_paid_fen=30_000, due_now_fen=-30_000)
    check("person still gets 300.00" in done["payers"][0]["reason"], f"the office has both parts: {done}")
    expect(wrong.run("counter", "leave", wrong.stay, "--paid=0"), due_now_fen=0)


def invoice_of_another_hospital(w):
    first, second = Patient(w, TOWN), Patient(w, TOWN, hospital=B)
    first.settle_and_leave()
    second.number = first.number
    second.refused("reported with another stay", "counter", "settle", second.file(), *TO_HOME)
    expect(second.accepted("counter", "settle", second.file(), *TO_HOME), office="rejected", due_now_fen=BILL)
    check("reported with another stay" in second.open_point()["region"]["note"], "the open point has the reason")
    w.away.wait("after one `show`, the node leaves it to the clerk", lambda: w.waiting(B)[second.stay] == "clerk")


def reversal_at_home(w):
    """The stay at home has used up the deductible."""
    patient = Patient(w, TOWN)
    earlier = copy.copy(patient)
    earlier.number += "-H"
    w.home.follow(AT_HOME, TOWN)
    stay = w.home.settle(AT_HOME, earlier.bundle(500_000), wait_ms=20_000)["stay"]
    w.pass_days(1)
    patient.day = w.days.today.isoformat()
    claim = expect(patient.settle_and_leave(SMALLER), granted_fen=[450_000])["payers"][0]["claim"]
    shows = count_shows(w)
    w.home.ask(f"{AT_HOME}-registrar", f"/v1/stays/{stay}/reverse", {})
    arrives_within_a_day(w, patient, claim, shows, granted_fen=[BY_TOWN_LATER])


def rise_at_home(w):
    """An earlier stay takes over the deductible. The rise goes by bank, so it changes no sum."""
    patient = Patient(w, TOWN)
    earlier = copy.copy(patient)
    earlier.number += "-H"
    w.pass_days(1)
    patient.day = w.days.today.isoformat()
    claim = expect(patient.settle_and_leave(SMALLER), granted_fen=[BY_TOWN_LATER])["payers"][0]["claim"]
    w.home.follow(AT_HOME, TOWN)
    shows = count_shows(w)
    w.home.settle(AT_HOME, earlier.bundle(500_000), wait_ms=20_000)
    arrives_within_a_day(w, patient, claim, shows, by_bank_fen=[450_000 - BY_TOWN_LATER])


def count_shows(w):
    return sum(one["action"] == "region show" for one in w.staff_log())


def arrives_within_a_day(w, patient, claim, shows, **amounts):
    """`shows` is from before the change, because today's fetch of the accounts can already find it."""
    at_office = w.home.claim(OFFICE, claim)["encounter"]
    patient.until(lambda: w.home.ask(f"{OFFICE}-registrar", f"/v1/stays/{at_office}"), **amounts)
    w.pass_days(1)
    w.home.wait("the node asks", lambda: count_shows(w) > shows)
    w.reconnect()
    w.proxy.set("cut")
    expect(patient.show(), **amounts)
    w.reconnect()


def losses_and_crashes(w):
    chance, patients = random.Random(4), [Patient(w, TOWN) for _ in range(3)]
    for patient in patients:
        patient.settle_and_leave()
    w.proxy.set("pass", "pass", "cut", "lose_answer", "lose_answer")
    for step, (region, node) in enumerate([(w.home, OFFICE), (w.away, A)] * 2, 1):
        for patient in patients:
            patient.discharge(BILL - step * 250_000)
        time.sleep(chance.random() / 5)
        region.net.kill(node)
        region.start(node)
    w.reconnect()
    for patient in patients:
        split = patient.until(patient.show, complete=True, bill_version=5, total=SMALLER, to_hospital_fen=[BY_TOWN_LATER], due_now_fen=-700_000)
        check(w.version_at_home(split) == 5, "the office took each version once")


def restored_hospital(w):
    backup, patient = back_up(w.away, A), Patient(w, TOWN)
    patient.settle_and_leave()
    check("stay send" in restore(w.away, A, backup), "restore says that tasks are lost")
    patient.until(patient.show, office="answered", to_hospital_fen=[BY_TOWN], paid_fen=0, receipt_missing=True, due_now_fen=0)
    insure_locally(w, patient)
    patient.discharge(SMALLER)
    # The receipt is lost, and the office's word alone must not open the till.
    patient.until(patient.show, office="answered", to_hospital_fen=[BY_TOWN_LATER], receipt_missing=True, due_now_fen=0)
    expect(patient.run("counter", "leave", patient.stay, "--paid", "19000.00", "--above-bill"), receipt_missing=False, due_now_fen=-700_000)
    check(not has_local_claim(w, patient), "the mark outlasts the restore")


def monthly_money(w):
    patient = Patient(w, TOWN, hospital=B)
    patient.settle_and_leave()
    w.days.go_to(date(2026, 4, 1))
    patient.discharge(SMALLER)
    patient.until(patient.show, complete=True, bill_version=2)
    for month in ("2026-03", "2026-04"):
        owed = w.accounts(OFFICE, month)
        from_insurers = [one["sum_fen"] for insurer in w.home.insurers for one in w.home.ask(f"{insurer}-compliance", f"/v1/accounts?month={month}")["accounts"]
                         if one["institution_name"] == OFFICE]
        check(sum(one["sum_fen"] for one in owed.values()) == sum(from_insurers) != 0, f"{owed} against {from_insurers}")
        for hospital, account in owed.items():
            check(w.accounts(hospital, month)["Ningbo"]["rows"] == account["rows"], f"{hospital} has its own rows")
    expect(owed[B], sum_fen=BY_TOWN_LATER - BY_TOWN, state="open")
    (row,) = csv.DictReader(w.printed(f"{B}-registrar", "region", "account", "--csv").splitlines())
    expect(row, stay=patient.number, payout="3000.00", difference="-3000.00")
    looks = w.away.net.cli(f"{B}-compliance", "audit", "staff", "--action", "region account")["entries"]
    check(patient.person in [one["about"] for one in looks], f"the clerk has seen this patient's payout: {looks}")
    for day, state in ((25, "due"), (26, "overdue")):
        w.days.go_to(date(2026, 4, day))
        expect(w.accounts(B, "2026-03")["Ningbo"], state=state, sum_fen=BY_TOWN)
    for node, party in ((OFFICE, B), (B, "Ningbo")):
        expect(w.accounts(node, "2026-03", "--paid", party, "BANK-72")[party], state="paid", paid_fen=BY_TOWN)


def erasure(w):
    exported, erased, lapsed = Patient(w, TOWN), Patient(w, TOWN), Patient(w, TOWN)

    def states(patient):
        return {(one["state"], one["reason"]) for one in patient.run("audit", "erasure", "--person", patient.person)["records"]}

    exported.settle_and_leave()
    erased.discharge()
    lapsed.discharge()
    for patient in (exported, erased):
        patient.run("record", "erase", "--person", patient.person, "--form", "SC-1")
        w.away.wait("the notice", lambda: ("waits", "notice") not in states(patient))
    w.pass_days(5)
    w.away.wait("the bill without an export is erased", lambda: states(erased) == {("erased", None)})
    check(states(exported) == {("waits", "in_use")}, f"an exported bill waits with its source: {states(exported)}")
    erased.refused("record_erased", "stay", "send", erased.stay, *TO_HOME)
    w.pass_days(LAPSE_DAYS)
    w.away.wait("the exported bill is erased", lambda: states(exported) == {("erased", None)})
    expect(exported.show(), to_hospital_fen=[BY_TOWN], due_now_fen=0)
    lapsed.refused("on paper", "stay", "send", lapsed.stay, *TO_HOME)


def record_death(w, policy, last_day, insurer=INDEMNITY, reason="death"):
    net, registrar, file = w.home.net, f"{insurer}-registrar", w.home.net.root / f"death-{policy[:8]}.json"
    net.cli(registrar, "policy", "end", policy, "--reason", reason, "--last-day", last_day, "--form", "F-1", "--output", file)
    net.cli("bureau-officer", "policy", "approve", file)
    net.cli(registrar, "policy", "send", file)


def has_death_case(w, payer):
    return any(one["case"] == "possible_death" for one in w.home.ask(f"{TOWN}-adjuster", f"/v1/cases?claim={payer['claim']}")["cases"])


def first_stay_after_death(w, patient):
    """The two insurers have never had a claim on one stay."""
    patient.day = w.days.today.isoformat()
    patient.run("counter", "settle", patient.file(), *TO_HOME, "--wait-ms", 20_000)
    payer, = patient.until(patient.show, pays_fen=[None], complete=False)["payers"]
    options = (f"{TOWN}-adjuster", f"/v1/claims/{payer['claim']}/options", {})
    w.home.wait("the claim waits for adjusters", lambda: w.home.claim(TOWN, payer["claim"]).get("state") == "in_review")
    check("possible_death" in [one["code"] for one in w.home.ask(*options)["doubts"]], "the adjuster learns of the death")


def death_after_the_report(w, patient, ended, last_day):
    """The insurer that records the death has no consent, and so no claim."""
    patient.day = w.days.today.isoformat()
    payer, = expect(patient.settle(), pays_fen=[BY_TOWN], complete=True)["payers"]
    check(not has_death_case(w, payer), "nobody has recorded a death yet")
    record_death(w, ended, last_day)
    w.home.wait("the payer gets a case although nobody reads the split", lambda: has_death_case(w, payer))
    record_death(w, payer["policy"], last_day, TOWN)
    w.home.wait("the case ends with the payer's policy", lambda: not has_death_case(w, payer))
    patient.until(patient.show, pays_fen=[0], complete=True)


def end_recorded_on_its_day(w, patient):
    """An end of cover is no death."""
    patient.day = w.days.today.isoformat()
    payer, = expect(patient.settle(), pays_fen=[BY_TOWN], complete=True)["payers"]
    check(not w.home.try_to_ask(f"{TOWN}-adjuster", f"/v1/tasks/possible_death-{payer['claim']}")[0], "the payer has no task")


def death_at_first_payer(w, patient, last_day):
    """The second payer has reached its limit, so its program repeats the grant."""
    patient.day = w.days.today.isoformat()
    first, second = expect(patient.settle(), complete=True)["payers"]
    record_death(w, first["policy"], last_day, TOWN)
    w.home.wait("the second payer decides again", lambda: [(one["state"], one["pays_fen"]) for one in patient.show()["payers"]]
                == [("agreed", 0), ("agreed", second["pays_fen"])])
    w.home.wait("its adjusters check the grant", lambda: w.home.try_to_ask(f"{INDEMNITY}-adjuster", f"/v1/tasks/possible_death-{second['claim']}")[0])


def death_at_the_counter(w):
    patient, other, last_day = Patient(w, TOWN, INDEMNITY), Patient(w, TOWN), w.days.today.isoformat()
    ended, = w.home.enrol(INDEMNITY, w.products[INDEMNITY], [other.person], last_day, "2026-12-31")
    third, fourth = Patient(w, TOWN), Patient(w, TOWN, INDEMNITY)
    lines = [{"person": {"value": third.person}, "from": last_day, "to": "2026-12-31"}]
    unconfirmed, = w.home.ask(f"{INDEMNITY}-registrar", "/v1/policies", {"product": w.products[INDEMNITY], "lines": lines, **w.home.consent_terms})["policies"]
    fifth = Patient(w, TOWN)
    record_death(w, w.home.enrol(INDEMNITY, w.products[INDEMNITY], [fifth.person], last_day, "2026-12-31")[0], last_day, reason="request")
    sixth = Patient(w, TOWN)
    record_death(w, w.home.enrol(INDEMNITY, w.products[INDEMNITY], [sixth.person], last_day, "2026-12-31")[0], last_day)
    w.pass_days(1)
    end_recorded_on_its_day(w, fifth)
    first_stay_after_death(w, sixth)
    patient.day = w.days.today.isoformat()
    record_death(w, expect(patient.settle(), complete=True)["payers"][1]["policy"], last_day)
    split = patient.until(patient.show, pays_fen=[BY_TOWN, 0], complete=True)
    w.home.wait("the other payer checks its grant", lambda: has_death_case(w, split["payers"][0]))
    expect(patient.leave(BILL - BY_TOWN), at_counter=False)
    record_death(w, ended, last_day)
    w.home.follow(OFFICE, INDEMNITY)
    first_stay_after_death(w, other)
    death_after_the_report(w, third, unconfirmed, last_day)
    death_at_first_payer(w, fourth, last_day)


SCENES = [story, nothing_to_send, one_region_for_each_stay, silent_at_preview, lost_bill, lost_answer, late_insurer, corrections_in_order,
          wrong_person, two_persons,
          invoice_of_another_hospital, reversal_at_home, rise_at_home, losses_and_crashes, restored_hospital, monthly_money, erasure,
          decision_before_receipt_arrives, death_at_the_counter]

if __name__ == "__main__":
    network.main(lambda _, options: play(Cities, SCENES, options), first=0)
