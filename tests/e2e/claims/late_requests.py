"""Protocol version 4: a late or repeated request undoes nothing (docs/spec/tasks.md, Confirming)."""

import datetime
import pathlib
import sys
from concurrent.futures import ThreadPoolExecutor

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from claims.recorded_money import CLERK, Stay
from support import evaluators, insured_stays
from support import network
from support.network import bundles, check
from support.settlement_network import person_number

CASHIER = "hospital-a-cashier"


def refused(net, text, member, *command):
    refusal = net.cli(member, *command, fine=(1, 2, 3))
    message = " ".join([refusal["message"], *(one["text"] for one in refusal.get("task", {}).get("facts", []))])
    check(text in message, f"{command}: {message}")
    return message


def tag_of(net, stay):
    return "--receipt-tag", net.cli(CLERK, "counter", "show", stay.id, fine=None)["receipt_tag"]


def corrected_stay(net):
    """The patient has paid 23,200.00, and gets 2,000.00 back."""
    stay = Stay(net)
    stay.id = net.cli(CLERK, "counter", "settle", stay.file(50000), "--wait-ms", 30000)["stay"]
    stay.leave()
    net.cli(CLERK, "counter", "settle", stay.file(40000), "--wait-ms", 30000)
    stay.expect(due_now_fen=-200_000)
    return stay


def receipts(net):
    stay = corrected_stay(net)
    leave = ("counter", "leave", stay.id)
    refused(net, "may be older", CLERK, *leave, "--paid", "22600.00")
    old_tag = tag_of(net, stay)
    stay.leave("--paid", "22600.00", *old_tag)
    refused(net, "receipt_missing", CASHIER, *leave)  # its screen has the whole refund
    refused(net, "collected has changed", CASHIER, *leave, "--paid", "21200.00", *old_tag)
    stay.leave("--paid", "21200.00")
    for total in ("5000.00", "22000.00"):
        refused(net, "may be older", CLERK, *leave, "--paid", total)
    for member in (CLERK, CASHIER):
        refused(net, "recorded one of 21,200.00", member, *leave, "--paid", "23200.00")
    stay.expect(paid_fen=2_120_000, due_now_fen=0)
    net.cli(CASHIER, *leave, "--paid", "23200.00", *tag_of(net, stay))
    stay.expect(due_now_fen=-200_000)
    refused(net, "receipt_missing", CLERK, *leave)
    refused(net, "bill_has_faults", CLERK, "counter", "settle", stay.file(50000))
    stay.expect(bill_version=2)


def deposits(net):
    stay = Stay(net)
    stay.report_and_pay(50000, "--paid", "70000.00", "--above-bill")
    refused(net, "refund_differs", CLERK, "discharge", stay.file(50000), "--paid", "60000.00", "--above-bill")
    stay.expect(due_now_fen=-2_000_000)


def reversals(net):
    stay = corrected_stay(net)
    reverse, settle = ("counter", "reverse", stay.id), ("counter", "settle", stay.file(40000))
    for member in (CLERK, CASHIER):
        refused(net, "--bill-version 2", member, *reverse)
    check(net.cli(CLERK, *reverse, "--bill-version", 2)["reversed"], "a named bill is reversed")
    refused(net, "bill_has_faults", CLERK, *settle)
    net.cli(CLERK, *settle, "--bill-version", 3, network.ACCEPT)
    for options in ((), ("--bill-version", 2)):
        net.cli(CLERK, *reverse, *options, fine=None)
        stay.expect(bill_version=4, reversed=False)
    check(not net.cli(CLERK, "task", "list", "--kind", "order_unknown")["tasks"], "late reversals leave no task")
    check(net.cli(CASHIER, *reverse, "--bill-version", 4, network.ACCEPT)["reversed"], "a person can go back to the reversal")


def repayments(net):
    first, second = Stay(net), Stay(net)
    for stay in (first, second):
        stay.report_and_pay(50000)
        stay.report(10000, "--refund", "0.00")
        stay.expect(kept_fen=2_600_000)
    book = ("claim", "money-back", "--amount", "1000.00", "--reference")
    for spelling in ("BANK-71", "bank-71 "):
        check(first.adjuster(*book, spelling, first.claim)["kept_fen"] == 2_500_000, "a transfer counts once")
    for spelling in ("BANK 71", "BANK－71", "BANK—071。", "BANK/71"):
        refused(net, first.claim[:12], "insurer-a-adjuster", *book, spelling, second.claim)
    check(second.adjuster(*book, "BANK-71/2", second.claim)["kept_fen"] == 2_500_000, "a further part is booked")
    with ThreadPoolExecutor() as pool:
        answers = list(pool.map(lambda stay: stay.adjuster(*book, "BANK-72", network.ACCEPT, stay.claim, fine=None), (first, second)))
    check(sum("kept_fen" in one for one in answers) == 1, f"one of two at the same time: {answers}")
    refused(net, "confirmation_needed", "insurer-a-adjuster", *book, "工行 20270102-71", first.claim)
    first.adjuster(*book, "20270102-71", network.ACCEPT, first.claim)
    check("BANK-71 (" in refused(net, "20270102-71 (", "insurer-a-adjuster", *book, "20270102-17", first.claim), "all candidates are named")
    refused(net, "20270102-71 (", "insurer-a-adjuster", *book, "No.20270102-71", second.claim)
    refused(net, "20270102-71 (", "insurer-a-adjuster", "claim", "money-back", "--amount", "900.00", "--reference", "20270102 071", second.claim)


def cancelled_repayment(net):
    stay, adjuster = Stay(net), "insurer-a-adjuster"
    stay.report_and_pay(50000)
    stay.report(10000, "--refund", "0.00")
    stay.expect(kept_fen=2_600_000)
    book = ("claim", "money-back", stay.claim, "--reference", "T-5", "--amount")
    cancel = ("claim", "cancel-money-back", stay.claim, "--reason", "mistyped", "--decision")
    wrong = stay.adjuster(*book, "26000.00")["decision"]
    refused(net, "may be booked already", adjuster, "claim", "money-back", stay.claim, "--reference", "T 5", "--amount", "26000.00")
    refused(net, f"--decision {wrong}", adjuster, *book, "2600.00")
    done = stay.adjuster(*cancel, wrong, "--right-amount", "2600.00")
    check((done["payable_fen"], done["kept_fen"]) == (2_420_000, 2_340_000), f"the rest of the debt is back: {done}")
    letter = stay.adjuster("letter", "deliver", stay.claim)["letter"]
    check("误登记的退款 23,400.00" in letter and "转入您的银行账户" not in letter, letter)
    refused(net, "was cancelled", adjuster, *book, "26000.00", network.ACCEPT)
    check(stay.adjuster(*book, "2600.00") == stay.adjuster(*cancel, wrong, "--right-amount", "2600.00") == done, "a repetition changes nothing")
    for number in (1, done["decision"], 99):
        refused(net, "booked no repayment", adjuster, *cancel, number, "--right-amount", "0")
    stay.adjuster(*cancel, wrong, "--right-amount", "0")
    refused(net, "must be below", adjuster, *cancel, wrong, "--right-amount", "2600.00")
    stay.adjuster(*book, "260.00")
    check("累计 26,000.00" in stay.adjuster("letter", "deliver", stay.claim)["letter"], "a later letter names the cancellations")
    stay.expect(kept_fen=2_574_000, by_bank_fen=2_654_000, to_hospital_fen=0)
    rows = [(one["state"], one["amount_fen"] // 100) for one in stay.adjuster("payment", "list")["payments"] if one["claim"] == stay.claim]
    check(rows == [("posted", 26800), ("returned", -26000), ("return_cancelled", 23400), ("return_cancelled", 2600), ("returned", -260)], rows)
    entries = net.cli("insurer-a-compliance", "audit", "payouts", "--insurer", "insurer-a")["entries"]
    check(sorted(one["amount_fen"] for one in entries if one.get("cancels_repayment")) == [260_000, 2_340_000], entries)
    payment = stay.adjuster("fhir", "claim-response", "--claim", stay.claim)["entry"][0]["resource"]["payment"]
    check(payment["amount"]["value"] == 26540 and "T-5" not in str(payment), f"a repayment changes only the sum: {payment}")
    audit = net.cli("insurer-a-compliance", "audit", "payout", stay.claim, "--open")
    check(audit["holds"], audit)


def overpaid_at_counter(net):
    net.insured["insurer-a"].append(net.insured["insurer-a"][-1])
    first, second = Stay(net), Stay(net)
    for stay, yuan in ((first, 21000), (second, 20000)):
        stay.id = net.cli(CLERK, "counter", "settle", stay.file(yuan), network.ACCEPT, "--wait-ms", 30000)["stay"]
        stay.claim = stay.leave()["payers"][0]["claim"]
    net.cli(CLERK, "counter", "reverse", first.id)
    second.expect(kept_fen=1_320_000, paid_fen=400_000)
    return second


def is_undone(net, stay):
    """The split may still wait for the clerk."""
    network.wait_for("the reversal's decision", 30, lambda: net.cli(CLERK, "counter", "show", stay.id, fine=None)["payers"][0].get("pays_fen") == 0)


def receipt_of_two_persons(net):
    stay = overpaid_at_counter(net)
    stay.leave("--paid", "7000.00", "--above-bill", network.ACCEPT)
    net.cli(CLERK, "counter", "reverse", stay.id, "--wrong-person")
    is_undone(net, stay)
    shown = net.cli(CLERK, "counter", "show", stay.id)
    check(shown["due_now_fen"] == -700_000 and not shown["complete"], f"the refund waits for its owners: {shown}")
    check("share was 4,000.00" in net.cli(CLERK, "counter", "show", stay.id)["payers"][0]["reason"], "the clerk learns the patient's part")
    refused(net, "of two persons", CLERK, "counter", "leave", stay.id)
    refused(net, "parts of both persons", CLERK, "counter", "leave", stay.id, "--paid=3000.00", "--wrong-person-paid=3000.00")
    refused(net, "confirmation_needed", CLERK, "counter", "leave", stay.id, "--paid=4000.00", "--wrong-person-paid=-3000.00")
    check(stay.leave("--paid", "0.00")["due_now_fen"] == 0, "a stated total is recorded")


def settle_with(net, stay, whom):
    """Runs the command that the counter suggests."""
    advice = refused(net, "of two persons", CLERK, "counter", "leave", stay.id)
    return stay.leave(*advice.split(whom + ": ")[1].replace(". ", " ").split()[:4])


def repaid_by_wrong_person(net, reference, *receipt):
    """The patient has paid 4,000.00, and the named person has repaid 3,000.00."""
    stay = overpaid_at_counter(net)
    booking = stay.adjuster("claim", "money-back", stay.claim, "--amount", "3000.00", "--reference", reference)["decision"]
    if receipt:
        stay.leave(*receipt, *tag_of(net, stay))
    net.cli(CLERK, "counter", "reverse", stay.id, "--wrong-person")
    is_undone(net, stay)
    return stay, ("claim", "cancel-money-back", stay.claim, "--decision", booking, "--reason", "typo", "--right-amount", "1200.00")


def letter_of(stay):
    return stay.adjuster("letter", "deliver", stay.claim)["letter"]


def patient_comes_first(net):
    stay, cancel = repaid_by_wrong_person(net, "W-1")
    check("退给保险公司的 3,000.00" in letter_of(stay), "the letter names the refund")
    for total in ("--paid=0", "--paid=-3000.00"):
        refused(net, "of two persons", CLERK, "counter", "leave", stay.id, total)
    refused(net, "parts of both persons", CLERK, "counter", "leave", stay.id, "--paid", "1000.00", "--wrong-person-paid", "3000.00")
    check("person still gets 3,000.00" in settle_with(net, stay, "patient")["payers"][0]["reason"], "the clerk learns whose money is left")
    stay.adjuster(*cancel)
    stay.expect(pays_fen=0, to_hospital_fen=120_000, due_now_fen=-120_000)
    check(stay.adjuster(*cancel)["kept_fen"] == 0, "a repetition names the present debt")
    letter = letter_of(stay)
    check("退给保险公司的 1,200.00" in letter and "他人的账单" in letter and "共多付" not in letter and "就医日期" not in letter, letter)
    check(stay.leave("--paid=-1200.00")["wrong_person_paid_fen"] == -120_000, "the last total needs no parts")
    stay.expect(due_now_fen=0, reason=None)


def wrong_person_comes_first(net):
    stay, cancel = repaid_by_wrong_person(net, "X-22")
    settle_with(net, stay, "named person")
    stay.adjuster(*cancel)
    stay.expect(kept_fen=180_000, to_hospital_fen=300_000, due_now_fen=-400_000)
    check("owes the insurer 1,800.00" in settle_with(net, stay, "patient")["payers"][0]["reason"], "the patient gets all")
    stay.leave("--paid=-1200.00", "--wrong-person-paid=-1200.00", "--above-bill", network.ACCEPT)
    stay.expect(kept_fen=0, to_hospital_fen=120_000, due_now_fen=0)


def unknown_parts(net):
    stay, cancel = repaid_by_wrong_person(net, "Y-333", "--paid", "2500.00")
    stay.adjuster(*cancel)
    refused(net, "the letter waits", "insurer-a-adjuster", "letter", "deliver", stay.claim)
    shown = net.cli(CLERK, "counter", "show", stay.id)
    check(not shown["complete"] and shown["payers"][0]["kept_fen"] == 180_000, f"the charge waits for the clerk: {shown}")
    stay.leave("--paid", "2500.00", "--wrong-person-paid", "0")
    stay.expect(kept_fen=0, due_now_fen=-250_000)
    letter = letter_of(stay)
    check("退给保险公司的 1,200.00" in letter and "共多付" not in letter, letter)


def bank_payout_repaid_at_counter(net):
    stay = Stay(net)
    stay.report_and_pay(50000, "--paid", "50000.00")
    net.cli(CLERK, "counter", "reverse", stay.id, "--wrong-person")
    stay.expect(kept_fen=2_680_000)
    refused(net, "parts of both persons", CLERK, "counter", "leave", stay.id, "--paid=50000.00", "--wrong-person-paid=4000.00", "--above-bill")
    refused(net, "receipt_above_bill", CLERK, "counter", "leave", stay.id, "--paid=90000.00", "--wrong-person-paid=40000.00")
    stay.leave("--paid=54000.00", "--wrong-person-paid=4000.00", "--above-bill", network.ACCEPT)
    stay.expect(kept_fen=2_280_000, to_hospital_fen=-400_000, due_now_fen=-5_000_000)
    check("22,800.00" in letter_of(stay), "the letter deducts the repayment")
    for part, total in (1000, 51000), (0, 50000):
        mistyped = (f"--paid={total}.00", f"--wrong-person-paid={part}.00")
        stay.leave(*mistyped, *tag_of(net, stay))
        stay.expect(kept_fen=(26800 - part) * 100, to_hospital_fen=-part * 100, due_now_fen=-5_000_000)
        letter = letter_of(stay)
        check(f"共多付 {26800 - part:,}.00" in letter and "由医院退还" not in letter, letter)
    check(stay.leave("--paid=0")["due_now_fen"] == 0, "the patient gets all back, and the named person owes only the insurer")
    audit = net.cli("insurer-a-compliance", "audit", "payout", stay.claim, "--open")
    check(audit["holds"], audit)


def repaid_before_reversal(net):
    """The receipt does not say that 4,000.00 of it are the named person's."""
    stay = Stay(net)
    stay.report_and_pay(50000, "--paid", "50000.00")
    more = ("--paid=54000.00", "--above-bill")
    stay.leave(*more, *tag_of(net, stay))
    net.cli(CLERK, "counter", "reverse", stay.id, "--wrong-person")
    network.wait_for("the reversal's decision", 30, lambda: net.cli(CLERK, "counter", "show", stay.id, fine=None)["payers"][0].get("kept_fen"))
    check(not net.cli(CLERK, "counter", "show", stay.id, fine=None)["complete"], "the counter asks for the parts")
    refused(net, "the letter waits", "insurer-a-adjuster", "letter", "deliver", stay.claim)
    refused(net, "parts of both persons", CLERK, "counter", "leave", stay.id, "--paid=54000.00", "--wrong-person-paid=4000.00")
    stay.leave("--paid=54000.00", "--wrong-person-paid=4000.00", "--above-bill")
    stay.expect(kept_fen=2_280_000)
    check("共多付 22,800.00" in letter_of(stay), "the letter deducts the repayment")


def revoked_enrolment(net):
    person = ("--person", person_number(8))
    _, first, _, last = bundles.cover()
    line = {"person": {"value": person[1]}, "from": str(first), "to": str(last), "form": "E-55"}
    enrolled = net.post("insurer-a-registrar", "/v1/policies", {"product": net.product, "lines": [line], "purposes": ["HPAYMT"], "classes": ["bill"]})[1]
    check("policies" in enrolled, enrolled)
    consent = network.wait_for("the enrolment", 30, lambda: net.cli(CLERK, "consent", "list", *person)["consents"])[0]["consent"]
    net.cli(CLERK, "consent", "revoke", consent, "--form", "R-3")
    give = ("consent", "give", *person, "--grantee", net.institution("insurer-a"), "--form")
    refused(net, "this number looks like", CLERK, *give, "E-55")
    check(net.cli(CLERK, *give, "E-56")["attestation"] == "attested", "a new form needs no option")


def replaced_consent(net):
    """A revocation ends the claim of an insurer that is away. The person's other consent files it again."""
    def shown(number):
        return net.cli(CLERK, "counter", "show", number)

    stay = Stay(net)
    old, = net.cli(CLERK, "consent", "list", "--person", stay.person)["consents"]
    evaluators.stop(net, "insurer-a")
    stay.id = net.cli(CLERK, "counter", "settle", stay.file(50000), "--wait-ms", 0)["stay"]
    net.cli(CLERK, "consent", "give", "--person", stay.person, "--grantee", net.institution("insurer-a"), "--purpose", "HPAYMT", "--form", "N-31",
            "--to", bundles.today() + datetime.timedelta(900))
    net.cli(CLERK, "consent", "revoke", old["consent"], "--form", "N-42")
    unwanted = Stay(net)
    number = net.cli(CLERK, "counter", "settle", unwanted.file(50000), "--wait-ms", 0)["number"]
    withdrawal = "claim", "withdraw", shown(number)["claims"][0]["claim"], "--reference", "N-53"
    refused(net, "data_officer", "hospital-a-doctor", *withdrawal)
    net.cli(CLERK, *withdrawal)
    check("was withdrawn" in net.cli(CLERK, "counter", "settle", unwanted.file(50000), "--wait-ms", 0)["message"], "the counter says why nobody pays")
    again = net.cli(CLERK, "consent", "give", "--person", unwanted.person, "--grantee", net.institution("insurer-a"), "--encounter", number, "--form", "N-64")
    network.wait_for("the claim is filed again", 30, lambda: shown(number)["claims"])
    net.cli(CLERK, "consent", "revoke", again["consent"], "--form", "N-75")
    check(shown(number)["waits_for"] == "consent", "the general consent does not bring back a claim that the person has withdrawn")
    net.start("insurer-a")
    stay.expect(patient_pays_fen=2_320_000)
    check(not shown(number)["claims"], "also later")


def consents(net):
    give = ("consent", "give", "--person", person_number(9), "--grantee", net.institution("insurer-a"), "--purpose", "HPAYMT", "--class", "bill", "--form")
    consent = net.cli(CLERK, *give, "F-1")["consent"]
    revoked = net.cli("bureau-officer", "consent", "revoke", consent, "--form", "R-7")
    for member in (CLERK, "hospital-b-registrar"):
        net.questions.ask(net.profile(member), f"/v1/status?min_height={revoked['height']}")
    refused(net, "has revoked", CLERK, *give, "f—01", "--after-revocation")
    for spelling in ("No.F 001", "第1号", "Form 1", "07", "F-1 (2)", "2027/F-1"):
        refused(net, "this number looks like", CLERK, *give, spelling)
    for form in ("F-1", "R-7"):
        refused(net, "this number looks like", "hospital-b-registrar", *give, form)
    net.cli("hospital-b-registrar", *give, "F-11")
    net.cli("hospital-b-registrar", *give, "B-1", "--after-revocation")
    net.cli(CLERK, "consent", "revoke", net.cli(CLERK, *give, "2027-0117 (2)")["consent"], "--form", "R-9")
    for spelling in ("2027-0117 (3)", "20270117 (4)", "scan_117_20270104.pdf", "270117", "2027"):
        refused(net, "this number looks like", CLERK, *give, spelling)
    net.cli(CLERK, *give, "2027-0118")
    check(net.cli(CLERK, *give, "F-10")["attestation"] == "attested", "a new form counts")


def test(make, _options):
    net = make()
    net.start()
    persons = [person_number(one) for one in range(10, 24)]
    net.product = insured_stays.publish(net, "tyynb-demo-2026")
    net.insured = {"insurer-a": list(zip(persons, net.enrol(persons, product=net.product)))}
    files = net.profile(CASHIER).with_suffix("")
    net.cli("hospital-a-security", "member", "new", files, "--role", "data_officer")
    net.cli("hospital-a-security", "member", "enrol", f"{files}.request.json")
    for story in (receipts, deposits, reversals, repayments, cancelled_repayment, receipt_of_two_persons, patient_comes_first,
                  wrong_person_comes_first, unknown_parts, bank_payout_repaid_at_counter, repaid_before_reversal, revoked_enrolment, consents,
                  replaced_consent):
        story(net)
        print(f"{story.__name__}: ok", flush=True)


if __name__ == "__main__":
    network.main(test)
