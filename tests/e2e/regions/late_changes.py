"""Bills and sums that change between two messages to an office."""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support.bill_facts import product_with_case, with_facts
from support.network import check
from support.region_scenes import A, B, BILL, BY_TOWN, BY_TOWN_LATER, SMALLER, TO_HOME, TOWN, Patient, World, expect, play
from support.settlement_files import text

REFUND = 700_000
PAID = SMALLER + REFUND


def changed_sum(w):
    patient, paid = Patient(w, TOWN), ("--paid", "Ningbo", "BANK-1")
    patient.settle_and_leave()
    expect(w.accounts(A)["Ningbo"], sum_fen=BY_TOWN)
    Patient(w, TOWN).settle_and_leave()
    for _ in range(2):
        patient.refused("has changed", "region", "account", "--month", f"{w.days.today:%Y-%m}", *paid)
    expect(w.accounts(A, None, *paid, "--amount", text(BY_TOWN))["Ningbo"], sum_fen=2 * BY_TOWN, paid_fen=BY_TOWN, state="open")
    w.accounts(A)
    expect(w.accounts(A, None, "--paid", "Ningbo", "BANK-2")["Ningbo"], state="paid")


def refund_in_silence(w, *first):
    patient = Patient(w, TOWN)
    w.proxy.set("cut", first=list(first))
    expect(patient.settle(), office="waiting")
    patient.leave(BILL)
    corrected = (patient.file(SMALLER), *patient.replacing(), "--refund", text(REFUND))
    patient.refused("--confirm-refund", "discharge", *corrected)
    patient.refused("--confirm-refund", "discharge", *corrected[:-1], "0.00")
    patient.run("discharge", *corrected, "--confirm-refund")
    w.proxy.set("pass")
    patient.until(patient.show, office="answered", complete=True, bill_version=2)
    return patient


def refund_after_lost_answer(w):
    patient = refund_in_silence(w, "pass", "lose_answer")
    expect(patient.show(), paid_fen=PAID, due_now_fen=-REFUND - BY_TOWN_LATER, receipt_missing=False)


def refund_after_lost_bill(w):
    patient = refund_in_silence(w, "pass")
    expect(patient.show(), paid_fen=PAID, receipt_missing=False, due_now_fen=-REFUND)


def faults_of_a_later_preview(w):
    first, second = Patient(w, TOWN), Patient(w, TOWN, hospital=B)
    first.settle_and_leave()
    second.number = first.number
    second.discharge()
    second.refused("confirmation_needed", "stay", "send", second.stay, *TO_HOME)
    check("invoice_already_reported" in second.open_point()["region"]["note"], "the fault is an open point")
    check(not w.accounts(B), "the hospital has exported no stay")
    second.accepted("stay", "send", second.stay, *TO_HOME)
    check(w.accounts(B), "the acceptance exports it")


def corrected_days(w):
    patient = Patient(w, TOWN)
    covered, patient.day = patient.day, "2026-01-05"
    patient.discharge()
    patient.refused("no policy", "stay", "send", patient.stay, *TO_HOME)
    patient.day = covered
    patient.discharge()
    patient.until(lambda: patient.run("counter", "show", patient.number), office="answered", bill_version=2, by_bank_fen=[BY_TOWN])


def fall_while_insurer_is_silent(w):
    patient, rest = Patient(w, TOWN), BY_TOWN // 2
    expect(patient.settle(), to_hospital_fen=[BY_TOWN])
    w.home.pause(TOWN)
    patient.run("counter", "settle", patient.file(rest), *patient.replacing(), "--wait-ms", 0)
    patient.until(patient.show, office="answered", bill_version=2, complete=False, to_hospital_fen=[BY_TOWN], due_now_fen=0)
    w.home.resume(TOWN)


def screen_of(patient, *command):
    return " ".join(patient.world.printed(f"{A}-registrar", "counter", *command).split())


def reversal_after_payout_by_bank(w):
    patient = Patient(w, TOWN)
    patient.run("counter", "settle", patient.file())
    patient.run("stay", "send", patient.stay, *TO_HOME)
    patient.until(patient.show, complete=True, at_counter=True, by_bank_fen=[BY_TOWN])
    screen = screen_of(patient, "show", patient.stay)
    check("now pays 25,000.00" in screen and "--paid 25000.00" in screen and "19,000.00" not in screen, screen)
    check(not patient.leave(BILL)["region"]["note"], "the right receipt gets no warning")
    patient.refused("refund_differs", "counter", "reverse", patient.stay, "--refund", text(BILL - BY_TOWN))
    patient.run("counter", "reverse", patient.stay)
    patient.until(patient.show, complete=True, due_now_fen=BY_TOWN - BILL)
    check("--paid 6000.00" in screen_of(patient, "show", patient.stay), "the screen names the total")
    leave = ("counter", "leave", patient.stay, "--paid")
    patient.refused("more than was due", *leave, "0")
    expect(patient.show(), paid_fen=BILL)
    expect(patient.run(*leave, "0", "--confirm-refund", "--receipt-tag", patient.show()["receipt_tag"]), paid_fen=0)
    patient.run(*leave, text(BY_TOWN), "--above-bill", "--receipt-tag", patient.show()["receipt_tag"])
    patient.until(patient.show, complete=True, paid_fen=BY_TOWN, due_now_fen=0, kept_fen=[0])


def other_person_with_form(w):
    wrong, right = Patient(w, TOWN), Patient(w, TOWN)
    wrong.settle()
    right.number = wrong.number
    expect(right.accepted("counter", "settle", right.file(), *TO_HOME, "--wait-ms", 20_000), office="answered", to_hospital_fen=[BY_TOWN], due_now_fen=BILL - BY_TOWN)
    expect(wrong.show(), reversed=True, to_hospital_fen=[0])


def facts_reach_the_home(w):
    """Chengdu has no product of format 4. The clearing centre knows better than the bill that the patient is out of town."""
    patient = Patient(w, TOWN, product=w.home.net.publish(product_with_case(away=["yes"], settled=["no"]), TOWN))
    file = w.file(with_facts(patient.bundle(100_000), away="no", settled="no"))
    expect(patient.run("counter", "preview", file, *TO_HOME), pays_fen=[60_000])
    expect(patient.run("counter", "settle", file, *TO_HOME, "--wait-ms", 20_000), pays_fen=[60_000])


SCENES = [changed_sum, refund_after_lost_answer, refund_after_lost_bill, faults_of_a_later_preview, corrected_days,
          fall_while_insurer_is_silent, reversal_after_payout_by_bank, other_person_with_form, facts_reach_the_home]

if __name__ == "__main__":
    network.main(lambda _, options: play(lambda *given: World(*given, insurers=1), SCENES, options), first=0)
