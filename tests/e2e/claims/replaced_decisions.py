"""At the claims desk, for the person and for auditors: decisions that replace each other, versions of a bill,
payouts to the hospital, overpayments, and an insurer that has lost local/."""

import datetime
import json
import os
import pathlib
import pty
import shutil
import subprocess
import sys
import threading

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import adapters, evaluators
from support import insured_stays
from support import network
from support.network import bundles, check
from consortium.verify_node import Verifier

CORRECTED, OVERPAID, RULED, BUYER, DOUBTFUL = ("999999198504040046", "999999198806150011", "999999199005050066", "999999195907030023",
                                               "999999197003030038")
UNPAID = "999999198202020013"
ADJUSTER, REVIEWER, COMPLIANCE = "insurer-a-adjuster", "insurer-a-reviewer", "insurer-a-compliance"
CLERK, OFFICER = "hospital-a-registrar", "bureau-officer"
FIGURES = ("payable_fen", "difference_fen", "kept_fen", "bill_version", "payee")
KINDS = {"hospital-a": "hospital:vote", "hospital-b": "hospital+pharmacy:vote", "insurer-a": "insurer:vote", "insurer-b": "insurer:vote",
         "bureau": "medical_insurance+regulator:observe"}
EXCLUDED = ("O80.000", "顺产")


def changed_now(bundle):
    """As a billing system that dates its invoices sends it, so that the bill follows the earlier ones."""
    for claim in bundles.resources(bundle, "Claim"):
        claim["meta"] = {"lastUpdated": datetime.datetime.now(bundles.ZONE).isoformat(timespec="milliseconds")}
    return bundle


def saved(net, bundle):
    file = net.root / "bill.json"
    file.write_text(json.dumps(bundle, ensure_ascii=False), encoding="utf-8")
    return file


def send(net, bundle, clerk=CLERK, *options):
    """The claims by insurer."""
    sent = net.cli(clerk, "discharge", saved(net, changed_now(bundle)), *options)["discharges"][0]
    return {one["insurer"]: one["claim"] for one in sent["claims"]}


def file_claim(net, bundle, clerk=CLERK, *options):
    return send(net, bundle, clerk, *options)[net.institution("insurer-a")]


def reversal(bundle):
    bundles.resources(bundle, "Claim")[0]["status"] = "cancelled"
    return bundle


def wait(net, claim, version, *states, adjuster=ADJUSTER):
    last = {}

    def is_there():
        last.update(net.questions.ask(net.profile(adjuster), f"/v1/claims/{claim}")[0] or {})
        return last.get("bill_version") == version and last["state"] in (states or ("paid", "closed"))

    try:
        network.wait_for(f"version {version} is {states or 'paid'}", 60, is_there)
    except network.Failed as failed:
        raise network.Failed(f"{failed}: {net.cli(adjuster, 'claim', 'explain', claim)}") from None


def text(net, profile, *arguments):
    return net.run(net.programs.cli, "--profile", net.profile(profile), *arguments).stdout


def figures(decision):
    return tuple(decision[name] for name in FIGURES)


def payouts(net, claim, adjuster=ADJUSTER):
    return [figures(one) for one in net.cli(adjuster, "claim", "explain", claim)["decisions"] if one["outcome"] == "payable"]


def payments(net, claim):
    return [one["amount_fen"] for one in net.cli(ADJUSTER, "payment", "list")["payments"] if one["claim"] == claim]


def notices(net, kind):
    return adapters.notices(net, "insurer-a", kind)


def readings(net, claim):
    return sum(one["operation"] == "records.read" for one in net.cli(ADJUSTER, "claim", "timeline", claim)["entries"])


def recomputed(net, claim, count, profile=COMPLIANCE):
    again = net.cli(profile, "audit", "payout", claim, "--open")
    check(again["holds"] and len(again["decisions"]) == count, f"all decisions are recomputed: {again}")


def sign_twice(net, claim, *ruling):
    first = net.cli(ADJUSTER, "claim", "review", claim, "--reason", "复核", *ruling)
    check(first["outcome"] == "another_person_must_sign", f"a review needs two: {first}")
    return net.cli(REVIEWER, "claim", "review", claim, "--proposal", first["content_hash"])


def corrected_bill(net):
    """A drug is returned after two insurers have paid."""
    drugs = [("靶向药", 27000.0, "C"), ("止吐药", 3000.0, "C")]
    claims = send(net, bundles.stay(1, CORRECTED, drugs), CLERK, "--paid", "30000.00")
    claim, later = (claims[net.institution(name)] for name in ("insurer-a", "insurer-b"))
    wait(net, claim, 1)
    wait(net, later, 1, adjuster="insurer-b-adjuster")
    letter = net.cli(CLERK, "letter", "deliver", claim, "--language", "en")["letter"]
    check("goes to your bank account" in letter and "A review can raise the payout" in letter, letter)
    wait(net, claim, 1, "closed")
    check("no two versions" in net.cli(ADJUSTER, "claim", "changes", claim, fine=None)["message"], "nothing to compare yet")

    send(net, bundles.stay(1, CORRECTED, drugs[:1], diagnosis=("C34.900", "肺恶性肿瘤")))
    wait(net, claim, 2)
    wait(net, later, 2, adjuster="insurer-b-adjuster")
    expected = [(1080000, 1080000, 0, 1, "person"), (840000, -240000, 0, 2, "hospital")]
    check(payouts(net, claim) == expected, f"the second decision replaces the first: {payouts(net, claim)}")
    check("difference -2,400.00 CNY, settled with the hospital" in text(net, ADJUSTER, "claim", "explain", claim), "in words")
    options = net.cli(ADJUSTER, "claim", "options", claim)
    check([figures(one) for one in options["decisions"]] == expected and options["bill"]["kind"] == "inpatient_discharge", options)

    before = readings(net, claim)
    check("payable_fen" not in json.dumps(net.cli(ADJUSTER, "claim", "list")), "a plain list has no amounts")
    listed = net.cli(ADJUSTER, "claim", "list", "--amounts")["claims"]
    check([figures(one) for one in listed] == expected[1:] and readings(net, claim) == before + 1, f"a recorded list: {listed}")
    changes = net.cli(ADJUSTER, "claim", "changes", claim)
    check(readings(net, claim) == before + 3, "both versions are recorded")
    check([(one["change"], one["name"], one["before"]["amount_fen"]) for one in changes["items"]] == [("removed", "止吐药", 300000)]
          and [(one["change"], one["before_fen"], one["after_fen"]) for one in changes["invoices"]] == [("changed", 3000000, 2700000)]
          and {"change": "added", "code": "C34.900"} in changes["diagnoses"]
          and (changes["payout_before_fen"], changes["payout_after_fen"]) == (1080000, 840000), changes)
    check("止吐药" in text(net, COMPLIANCE, "claim", "changes", claim), "auditors compare too")
    for wrong in (("--from", 2), ("--to", 3)):
        check("must be below" in net.cli(ADJUSTER, "claim", "changes", claim, *wrong, fine=None)["message"], f"{wrong} is refused")
    return claim, later


def person_and_other_systems(net, claim):
    _, old = net.post(CLERK, f"/v1/claims/{claim}/letter", {"decision": 1})
    check("replaced" in json.dumps(old), f"the first letter is void: {old}")
    waiting = net.cli(ADJUSTER, "letter", "list")["letters"]
    check([(one["claim"], one["decision"]) for one in waiting] == [(claim, 2)], f"the closed claim has a new letter: {waiting}")
    letter = net.cli(CLERK, "letter", "deliver", claim, "--language", "en")["letter"]
    check("2,400.00 CNY less" in letter and "settled with the hospital" in letter and "collect" in letter, letter)
    told = network.wait_for("the notice", 30, lambda: notices(net, "settled"))
    check("8,400.00 元，比此前减少 2,400.00 元" in told[0] and len(notices(net, "paid")) == 1, f"only the bank pays: {told}")

    for profile in (ADJUSTER, CLERK):
        response = net.cli(profile, "fhir", "claim-response", "--claim", claim)["entry"][0]["resource"]
        check(response["total"][0]["amount"]["value"] == 8400 == response["payment"]["amount"]["value"], f"no sum of both: {response}")
    found = net.cli(ADJUSTER, "claim", "search", "--amount", "2400.00")["claims"]
    check([one["claim"] for one in found] == [claim], f"the difference finds the claim: {found}")
    events = [one["type"] for one in net.questions.ask(net.profile(ADJUSTER), "/v1/feed?after=0&kinds=stay,claim")[0]["events"]]
    check(events[events.index("stay.corrected"):][:4] == ["stay.corrected", "claim.received", "claim.decided", "claim.paid"], events)
    overview = net.cli(ADJUSTER, "overview")
    check([overview[step]["count"] for step in ("received", "decided", "paid")] == [1, 1, 1], f"one claim: {overview}")


def audits(net, claim, later):
    recomputed(net, claim, 2)
    recomputed(net, later, 2, "insurer-b-compliance")
    order, court = net.root / "order.json", net.root / "court.json"
    net.cli(OFFICER, "audit", "request-bill", later, "--order", "order 17", "--output", order)
    arrived = net.cli("bureau-compliance", "audit", "approve", order)["requests"]
    check([one["outcome"] for one in arrived] == ["received"] * 2, f"the order brings both versions: {arrived}")
    again = net.cli(OFFICER, "audit", "claim", later, "--recompute", "--prove", court, "--show-amounts")
    check(again["holds"] and [one["bill_version"] for one in again["decisions"] + again["earlier_bills"]] == [1, 2, 1], again)
    shown = net.run(net.programs.cli, "verify", court, "--genesis", net.genesis, "--language", "en").stdout
    check("replaces the earlier payout of 10,000.00" in shown, shown)
    number = net.root / "person.txt"
    number.write_text(CORRECTED)
    accesses = net.cli("bureau-compliance", "audit", "person", "--number-file", number)["accesses"]
    check({one["version"] for one in accesses if one["record"] == again["record"]} == {1, 2}, "the person's list has both versions")


def kept_money(net):
    claim = file_claim(net, bundles.stay(2, OVERPAID, [("靶向药", 50000.0, "C")]))
    wait(net, claim, 1)
    status, split = net.post(CLERK, "/v1/counter/settle?refund=0&bill_version=1", bundles.stay(2, OVERPAID, [("靶向药", 10000.0, "C")]))
    check(status == 200, f"only the report was wrong: {split}")
    wait(net, claim, 2)

    def kept():
        return [one["overpayment_fen"] for one in net.cli(ADJUSTER, "claim", "cases")["cases"] if one["case"] == "overpayment"]

    def back(amount, reference, **options):
        return net.cli(ADJUSTER, "claim", "money-back", claim, "--amount", amount, "--reference", reference, **options)

    network.wait_for("the case has its amount", 30, lambda: kept() == [2600000])
    check("_fen" not in json.dumps(net.questions.ask(net.profile(ADJUSTER), "/v1/cases")[0]), "only on request")
    for amount, reference, why in (("26000.01", "B-1", "at most"), ("0", "B-1", "above 0"), ("1", "x" * 129, "128")):
        check(why in back(amount, reference, fine=None)["message"], f"{amount} under {reference} is refused")
    before = readings(net, claim)
    booked = back("20000.00", "B-1")
    check(figures(booked) == (680000, -2000000, 600000, 2, "person") and readings(net, claim) > before, booked)
    check(back("20000.00", "B-1")["decision"] == booked["decision"], "the same reference books nothing")
    check("another amount" in back("5.00", "B-1", fine=None)["message"], "and takes no other amount")
    wait(net, claim, 2)
    check(payments(net, claim) == [2680000, -2000000], f"returned money is negative: {payments(net, claim)}")
    network.wait_for("the rest is still kept", 30, lambda: kept() == [600000])

    net.cli(OFFICER, "claim", "request-review", claim, "--reference", "R-1")
    confirmed = sign_twice(net, claim)
    check(figures(confirmed)[:3] == (680000, 0, 600000), f"adjusters sign a kept part: {confirmed}")
    wait(net, claim, 2)
    network.wait_for("the case is that of the new decision", 30, lambda: net.cli(ADJUSTER, "claim", "cases")["payouts_checked"] and kept())
    net.cli(ADJUSTER, "claim", "close-case", claim, "--reason", "抵扣以后的账单")
    check(not kept(), "the case is closed")
    recomputed(net, claim, 4)
    return claim


def order_of(net, claim):
    return next((one for one in net.cli(ADJUSTER, "payment", "list")["payments"] if one["claim"] == claim), {})


def hold(net, number, corrected):
    """The bank refuses the order for a bill of 50,000.00, and a correction shows that it is too high."""
    def refuse_all():
        while not enough.wait(0.005):
            refuse.touch()

    refuse, enough = net.data("insurer-a") / "payment-service/refuse", threading.Event()
    bank = threading.Thread(target=refuse_all, daemon=True)
    bank.start()
    claim = file_claim(net, bundles.stay(number, UNPAID, [("靶向药", 50000.0, "C")]))
    network.wait_for("the order is refused", 30, lambda: order_of(net, claim).get("state") == "refused")
    net.post(CLERK, "/v1/counter/settle?refund=0", changed_now(bundles.stay(number, UNPAID, [("靶向药", corrected, "C")])))
    wait(net, claim, 2, "decided")
    network.wait_for("the order is held", 30, lambda: "held" in order_of(net, claim)["reason"])
    network.wait_for("its case is listed", 30, lambda: claim in [one["claim"] for one in net.cli(ADJUSTER, "claim", "cases")["cases"]])
    enough.set()
    bank.join()
    refuse.unlink(missing_ok=True)
    return claim


def held_order(net):
    claim = hold(net, 7, 1000.0)
    net.cli(ADJUSTER, "claim", "lower-payment", claim)
    wait(net, claim, 2)
    check(payments(net, claim) == [0] and order_of(net, claim)["state"] == "cancelled", f"nothing was due: {order_of(net, claim)}")

    claim = hold(net, 17, 9000.0)
    net.cli(ADJUSTER, "payment", "send")
    early = net.cli(ADJUSTER, "claim", "money-back", claim, "--amount", "1.00", "--reference", "B-9", fine=None)
    check("still open" in early.get("message", ""), f"what never left cannot come back: {early}")
    closed = net.cli(ADJUSTER, "claim", "close-case", claim, "--reason", "抵扣以后的账单", fine=None)
    check("--pay-in-full" in closed.get("message", ""), f"closing the case sends nothing unnoticed: {closed}")
    lowered = net.cli(ADJUSTER, "claim", "lower-payment", claim)
    check((lowered["payable_fen"], lowered["kept_fen"]) == (80000, 0), f"the payout of the right bill: {lowered}")
    wait(net, claim, 2)
    check(payments(net, claim) == [80000], f"the bank pays only that: {payments(net, claim)}")
    moved = [one["amount_fen"] for one in net.cli(ADJUSTER, "audit", "payouts", "--insurer", "insurer-a")["entries"] if one["claim"] == claim]
    check(sorted(moved) == [0, 0, 80000], f"the audit lists no money that never moved: {moved}")
    check(net.cli(ADJUSTER, "claim", "lower-payment", claim)["decision"] == lowered["decision"], "a repetition books nothing")

    claim = hold(net, 18, 1000.0)
    ordered = order_of(net, claim)["amount_fen"]
    net.cli(ADJUSTER, "claim", "close-case", claim, "--reason", "抵扣以后的账单", "--pay-in-full")
    net.cli(ADJUSTER, "payment", "send")
    wait(net, claim, 2)
    check(payments(net, claim) == [ordered], f"the adjuster chose to pay: {payments(net, claim)}")


def rulings(net):
    def bill(*items):
        return bundles.stay(3, RULED, list(items), diagnosis=EXCLUDED)

    surgery, bed, cosmetic = ("手术", 3000.0, "A", "S1"), ("床位", 200.0, "A", "B1"), ("整形", 500.0, "A", "C1")
    claim = file_claim(net, bill(surgery, cosmetic), CLERK, "--paid", "3500.00")
    wait(net, claim, 1, "in_review")
    net.cli(ADJUSTER, "claim", "review", claim, "--reason", "已核对", "--refuse-item", "2=整形项目")
    wait(net, claim, 1)
    send(net, bill(bed, surgery, cosmetic))
    wait(net, claim, 2)
    carried = net.cli(ADJUSTER, "claim", "explain", claim)["decisions"][-1]
    check(figures(carried) == (320000, 20000, 0, 2, "hospital") and not carried["adjusters"], f"the ruling is carried over: {carried}")

    dearer = bill(bed, surgery, ("整形", 600.0, "A", "C1"))
    send(net, dearer)
    wait(net, claim, 3, "in_review")
    check("ruling_outdated" in json.dumps(net.cli(ADJUSTER, "claim", "options", claim)["doubts"]), "its item has changed")
    check("waits for a new decision" in net.cli(CLERK, "letter", "deliver", claim, fine=None)["message"], "no letter holds now")
    check(claim not in json.dumps(net.cli(ADJUSTER, "letter", "list")), "and none waits")
    net.cli(ADJUSTER, "claim", "review", claim, "--reason", "已核对", "--refuse-item", "3=整形项目", network.ACCEPT)
    wait(net, claim, 3)

    net.cli(OFFICER, "claim", "request-review", claim, "--reference", "R-2")
    more = sign_twice(net, claim, network.ACCEPT)  # it drops the refusal
    check(figures(more) == (380000, 60000, 0, 3, "person"), f"a review pays more: {more}")
    wait(net, claim, 3)
    check(payments(net, claim) == [300000, 60000], f"the bank gets the difference: {payments(net, claim)}")

    net.cli(OFFICER, "claim", "request-review", claim, "--reference", "R-3")
    send(net, bill(bed, surgery))
    wait(net, claim, 4, "in_review")
    declined = net.cli(ADJUSTER, "claim", "review", claim, "--reason", "维持原决定", "--verdict", "decline", fine=None)
    check("corrected during the review" in declined.get("message", ""), f"a rejected complaint does not cancel the payout: {declined}")
    send(net, reversal(bill(bed, surgery)))
    wait(net, claim, 5, "in_review")
    nothing = sign_twice(net, claim)
    # The hospital holds 3,500.00 of the first bill and a credit of 200.00. The rest is an overpayment.
    check(figures(nothing) == (10000, -370000, 10000, 5, "hospital"), f"adjusters sign a decision without lines: {nothing}")
    recomputed(net, claim, 5)


def two_results(net):
    """The drug may belong to a liability that persons decide, with a deductible of its own."""
    claim = file_claim(net, bundles.stay(4, DOUBTFUL, [("靶向药", 30000.0, "C", "XL01A"), ("耗材", 30000.0, "C", "H1")]))
    wait(net, claim, 1, "in_review")
    keyboard, terminal = pty.openpty()
    os.write(keyboard, b"n\n")
    asked = subprocess.run([net.programs.cli, "--profile", net.profile(ADJUSTER), "claim", "review", claim, "--reason", "已核对"],
                           stdin=terminal, capture_output=True, text=True, timeout=60, check=False)
    check(asked.returncode != 0 and "34,800.00" in asked.stdout and "'--expense 2=30000.00' it pays 21,600.00" in asked.stdout, asked)
    check(not payouts(net, claim), "nothing is signed without a yes")


def prescription_twice(net):
    def sale(number):
        bundle = bundles.read("pharmacy_sale")
        bundles.resources(bundle, "Patient")[0]["identifier"][0]["value"] = BUYER
        for identifier in bundles.resources(bundle, "Claim")[0]["identifier"][1:]:
            identifier["value"] += str(number)
        return file_claim(net, bundle, "hospital-b-registrar", network.ACCEPT)

    wait(net, sale(1), 1)
    second = sale(2)
    wait(net, second, 1, "in_review")
    shown = net.cli(ADJUSTER, "claim", "options", second)
    check("prescription_filled" in json.dumps(shown["doubts"]) and shown["bill"]["prescription"]["days_of_supply"] == 30, shown)
    check(shown["bill"]["prescription"]["number"] in text(net, ADJUSTER, "claim", "bill", second), "the bill names it")


def invoice_of_a_correction(net):
    """Hospital B reports an invoice that a correction of hospital A then brings too."""
    other = bundles.stay(6, "99999919910404004X", [("床位", 100.0, "A")])
    send(net, other, "hospital-b-registrar")
    own = bundles.stay(7, "999999199203030031", [("床位", 100.0, "A")])
    send(net, own)
    code, number = (one["value"] for one in bundles.resources(other, "Claim")[0]["identifier"][:2])
    bundles.resources(own, "Claim")[0]["identifier"][1]["value"] = number
    send(net, own, CLERK, network.ACCEPT)  # it drops its first invoice
    net.equal_roots()
    found = net.cli("bureau-compliance", "audit", "invoice", "--code", code, "--number", number)["invoices"][0]
    check(len(found["doubled"]) == 2, f"the report and the correction: {found}")


def month_end(net):
    """Returns what the bank moved."""
    month = bundles.today().strftime("%Y-%m")
    by_bank = sum(one["amount_fen"] for one in net.cli(ADJUSTER, "payment", "list")["payments"])
    on_chain = net.cli(COMPLIANCE, "audit", "payouts", "--insurer", "insurer-a", "--month", month)["entries"]
    standing = sum(one.get("payable_fen", 0) for one in net.cli(ADJUSTER, "claim", "list", "--amounts")["claims"])
    with_hospital = -240000 + 20000 - 370000
    check(by_bank + with_hospital == standing, f"bank {by_bank} and account are the payouts {standing}")
    check(sum(one["amount_fen"] for one in on_chain) == standing, f"the chain has both: {on_chain}")
    return by_bank


def lost_store(net, corrected, overpaid, by_bank):
    before = payouts(net, overpaid)
    Verifier(net, "insurer-a").whole()
    evaluators.stop(net, "insurer-a")
    shutil.rmtree(net.data("insurer-a") / "local")
    net.start("insurer-a")
    network.wait_for("the list of payments is whole again", 120, lambda: by_bank == sum(
        one["amount_fen"] for one in net.cli(ADJUSTER, "payment", "list", fine=None).get("payments", [])), every=1)
    network.wait_for("the openings are back", 120, lambda: "local/ lacks" not in str(net.status("insurer-a")["warnings"]), every=0.5)
    check(payouts(net, overpaid) == before, "the decisions are as before")
    net.resume("insurer-a")
    rest = net.cli(ADJUSTER, "claim", "money-back", overpaid, "--amount", "6000.00", "--reference", "B-2")
    check(figures(rest)[:3] == (80000, -600000, 0), f"the kept part is known: {rest}")
    send(net, reversal(bundles.stay(1, CORRECTED, [("靶向药", 27000.0, "C")])))
    wait(net, corrected, 3)
    check(payouts(net, corrected)[-1] == (0, -840000, 0, 3, "hospital"), "a recovered payout is replaced")
    recomputed(net, corrected, 3)
    Verifier(net, "hospital-a").whole()


def test(make, _options):
    net = make(institutions=[f"{name}:Name of {name}:{kinds}" for name, kinds in KINDS.items()])
    adapters.send_notices(net, "insurer-a")
    net.start()
    full = bundles.product("full-indemnity") | {"payer_rank": 30}
    net.enrol([CORRECTED, OVERPAID, DOUBTFUL, UNPAID], product=insured_stays.publish(net, "tyynb-demo-2026"))
    net.enrol([CORRECTED], "insurer-b", net.publish(full, "insurer-b"))
    full["liabilities"][0]["reports"] = ["inpatient_discharge", "pharmacy_sale"]
    net.enrol([RULED, BUYER], product=net.publish(full))
    corrected, later = corrected_bill(net)
    person_and_other_systems(net, corrected)
    audits(net, corrected, later)
    overpaid = kept_money(net)
    held_order(net)
    rulings(net)
    two_results(net)
    prescription_twice(net)
    invoice_of_a_correction(net)
    lost_store(net, corrected, overpaid, month_end(net))
    net.equal_roots()


network.main(test)
