"""A counter's money has moved only if the journal says so: totals, refunds, late requests, and the tasks about them."""

import csv
import datetime
import itertools
import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support.network import bundles, check, wait_for
from support.settlement_network import person_number

CLERK, CASHIER = "hospital-a-registrar", "hospital-a-cashier"
NUMBERS = itertools.count(1)


class Stay:
    """Of a new person. The insurer pays 20 % above 6,000.00 and 80 % above 20,000.00."""

    def __init__(self, net):
        self.net, self.serial = net, next(NUMBERS)
        self.person, self.number, self.id = person_number(self.serial), f"ZY-DEMO-{self.serial:05}", ""
        self.updated = {}  # each new amount is a later version

    def file(self, yuan, funds=0, interim=False):
        """`funds` None: the invoice does not say what they paid."""
        bundle = insured_stays.settled_bundle(self.net, self.serial, self.person, [("implant", yuan, "C", "X1")], {"basic-pool": funds or 0})
        claim, = bundles.resources(bundle, "Claim")
        if funds is None:
            del claim["extension"]
        claim["meta"] = {"lastUpdated": self.updated.setdefault((yuan, funds, interim), f"{bundles.today() - datetime.timedelta(1)}T12:00:{len(self.updated):02}+08:00")}
        file = self.net.root / f"bill-{self.serial}.json"
        file.write_text(json.dumps(bundles.with_details(bundle, interim=True) if interim else bundle), encoding="utf-8")
        return file

    def report(self, yuan, *options, **bill):
        self.net.cli(CLERK, "discharge", self.file(yuan, **bill), *options)
        self.id = self.net.cli(CLERK, "counter", "show", self.number)["stay"]
        self.expect()

    def refusal(self, yuan, *options):
        return str(self.net.cli(CLERK, "discharge", self.file(yuan), *options, fine=(1, 2, 3)))

    def settle(self, yuan):
        split = self.net.cli(CLERK, "counter", "settle", self.file(yuan), "--wait-ms", 30000)
        self.id = split["stay"]
        return split

    def leave(self, *options, clerk=CLERK, fine=(0,)):
        return self.net.cli(clerk, "counter", "leave", self.id, *options, fine=fine)

    def ask(self, target):
        return self.net.questions.ask(self.net.profile(CLERK), target)[0]

    def expect(self, **values):
        """Waits for these members of the split and its payer, once that has decided."""
        found, values = {}, {"state": "agreed"} | values

        def is_there():
            split = self.ask(f"/v1/stays/{self.id}") or {"payers": []}
            found.update({name: (split | (split["payers"] or [{}])[0]).get(name) for name in values})
            return found == values

        try:
            wait_for(f"{self.number} has {values}", 60, is_there, 0.2)
        except network.Failed as failed:
            raise network.Failed(f"{failed}: {found}") from None

    def cash(self):
        """What each entry brought in, in yuan."""
        return [one["amount_fen"] / 100 * (1 if one["debit"] == "cash" else -1) for one in self.ask(f"/v1/journal?stay={self.id}")["entries"]]

    def tasks(self):
        return [one["kind"] for one in self.ask("/v1/tasks")["tasks"] if one["subject"] == self.id]


def screen(net, *arguments):
    return net.run(net.programs.cli, "--profile", net.profile(CLERK), *arguments).stdout


def late_request(net):
    stay = Stay(net)
    check(stay.settle(100000)["due_now_fen"] == 3_320_000 and stay.tasks() == ["money_due"], "a patient at the counter is a task")
    first = ("--paid", "33200.00")
    stay.leave(*first)
    check(stay.settle(97000)["due_now_fen"] == -60_000, "the correction makes a refund due")
    stay.leave("--paid", "32600.00")
    stop = stay.leave(*first, fine=(3,))
    check({"name": "collect", "fen": 60_000}.items() <= stop["task"]["facts"][-1].items(), f"a person sees what the late request would book: {stop}")
    check(stay.cash() == [33200, -600] and not stay.tasks(), f"two entries, and nothing is open: {stay.cash()}")
    stay.expect(paid_fen=3_260_000, due_now_fen=0)
    check("Do not hand out" in str(stay.leave("--paid", "32600.00", clerk=CASHIER, fine=(1, 2, 3))), "a colleague does not pay the refund again")
    check(stay.leave("--paid", "32600.00")["unchanged"], "the clerk may repeat it")
    accepted = (*first, "--accept", stop["fingerprint"])
    check(stay.leave(*accepted)["due_now_fen"] == -60_000, "a wrong refund can be undone")
    stay.leave("--paid", "32600.00")
    check("request_conflict" in str(stay.leave(*accepted, fine=(1, 2, 3))), "an acceptance counts once")
    check(stay.cash() == [33200, -600, 600, -600], stay.cash())


def without_an_amount(net):
    stay = Stay(net)
    stay.settle(50000)
    check(stay.leave()["paid_fen"] == 2_320_000, "what settle answered is booked")
    stay.report(40000)
    stay.expect(due_now_fen=-200_000)
    check("receipt_missing" in str(stay.leave(fine=(3,))), "a repeated command records no refund")
    check("refund_differs" in stay.refusal(30000, "--paid", "20000.00"), "the next bill does not replace a clerk's total")
    unseen = Stay(net)
    unseen.settle(50000)
    unseen.report(40000)
    left = unseen.leave()
    check(left["receipt_missing"] and not left["at_counter"] and unseen.cash() == [], f"the clerk may have taken either amount: {left}")
    check(unseen.tasks() == ["receipt_missing"], unseen.tasks())


def nothing_is_assumed(net):
    mistyped, real = Stay(net), Stay(net)
    for stay in (mistyped, real):
        stay.report(50000)
        stay.expect(paid_fen=0, paid_is_assumed=True, due_now_fen=0, receipt_missing=False)
        check(not stay.tasks(), "a bill without a payment is no task")
        stay.report(10000)
        stay.expect(to_hospital_fen=0, kept_fen=2_600_000, due_now_fen=0, receipt_missing=True, patient_gets_back_fen=None)
        check(stay.tasks() == ["receipt_missing"], stay.tasks())
    check("--paid AMOUNT" in screen(net, "counter", "show", real.id), "the screen says what to do")
    check("receipt_missing" in str(real.leave(fine=(3,))), "a clerk must name the amount")
    check("receipt_above_bill" in str(mistyped.leave("--paid", "100000.00", fine=(3,))), "a slip is not recorded")
    mistyped.leave("--paid", "10000.00")
    real.leave("--paid", "50000.00")
    real.expect(to_hospital_fen=-2_600_000, kept_fen=0, due_now_fen=-1_400_000, receipt_missing=False)
    mistyped.expect(to_hospital_fen=0, kept_fen=2_600_000, due_now_fen=0, receipt_missing=False, patient_gets_back_fen=0)
    check((mistyped.tasks(), real.tasks()) == ([], ["money_due"]), "a total ends the task")
    claim = mistyped.ask(f"/v1/stays/{mistyped.id}")["payers"][0]["claim"]
    response = net.cli("insurer-a-adjuster", "fhir", "claim-response", "--claim", claim)["entry"][0]["resource"]
    check([(one["category"]["coding"][0]["code"], one["amount"]["value"]) for one in response["total"]] == [("benefit", 26800), ("kept", 26000), ("granted", 800)], response)


def funds_stated_later(net):
    stay = Stay(net)
    net.cli(CLERK, "discharge", stay.file(100000, funds=None))
    stay.report(100000, funds=40000)
    stay.expect(paid_fen=0, receipt_missing=True)
    split = stay.leave("--paid", "60000.00")
    check(-split["due_now_fen"] == split["patient_gets_back_fen"] == split["payers"][0]["pays_fen"] > 0, f"only the payout goes back: {split}")


def totals_with_a_bill(net):
    stay, denied = Stay(net), Stay(net)
    check("receipt_above_bill" in stay.refusal(50000, "--paid", "500000.00"), "a slip is not recorded")
    deposit = ("--paid", "60000.00", "--above-bill")
    stay.report(50000, *deposit)
    stay.expect(paid_fen=6_000_000, paid_is_assumed=False, due_now_fen=-1_000_000)
    stay.leave("--paid", "50000.00")
    stay.report(50000, *deposit)
    check("refund_differs" in stay.refusal(50000, "--paid", "45000.00"), "a late deposit would make the patient pay again")
    stay.report(50000, "--paid", "45000.00", "--confirm-refund")
    for command in (("discharge", stay.file(50000)), ("counter", "leave", stay.id)):
        refusal = net.cli(CASHIER, *command, "--paid", "45000.00", fine=(1, 2, 3))
        check("Do not hand out" in str(refusal), f"a second clerk is refused: {refusal}")
    stay.report(50000, *deposit)
    check(stay.cash() == [60000, -10000, -5000], f"a repeated message is booked once: {stay.cash()}")
    stay.report(40000)
    stay.expect(paid_fen=4_500_000, to_hospital_fen=-500_000, kept_fen=300_000, due_now_fen=0)
    denied.report(50000)
    denied.report(10000, "--refund", "0.00")
    denied.expect(paid_fen=1_000_000, to_hospital_fen=0, kept_fen=2_600_000, due_now_fen=0, receipt_missing=False)


def interim_bills(net):
    paid, unknown = Stay(net), Stay(net)
    paid.report(20000, "--paid", "20000.00", interim=True)
    check(paid.settle(30000)["due_now_fen"] == 200_000, "what was paid for the interim bill counts at the counter")
    paid.leave()
    check("receipt_above_bill" in paid.refusal(30000, "--paid", "30000.00"), "the open amount does not replace what the counter took")
    check("refund_differs" in paid.refusal(30000, "--paid", "10000.00"), "nor does a deposit")
    check(paid.cash() == [20000, 2000], paid.cash())
    unknown.report(20000, interim=True)
    split = unknown.settle(30000)
    check(split["receipt_missing"] and split["due_now_fen"] == 0, f"nobody is asked to pay an interim bill twice: {split}")
    check("receipt_missing" in str(unknown.leave(fine=(3,))), "the clerk must name the total")
    check(unknown.leave("--paid", "22000.00")["due_now_fen"] == 0, "which ends the task")


def whole_journal(net):
    entries = net.cli(CLERK, "journal", "list")["entries"]
    paged, after = [], ""
    while after is not None:
        page = net.questions.ask(net.profile(CLERK), "/v1/journal?limit=3" + (after and f"&after={after}"))[0]
        paged, after = paged + page["entries"], page["next"]
    check(paged == entries and len(entries) > 9, "the pages have each entry once")
    rows = list(csv.DictReader(screen(net, "journal", "list", "--csv").lstrip("\ufeff").splitlines()))
    check([(one["number"], one["debit"], one["amount"]) for one in rows[:2]] == [("ZY-DEMO-00001", "cash", "33200.00"), ("ZY-DEMO-00001", "patient", "600.00")], rows[:2])
    check("33,200.00" in screen(net, "journal", "list", "--stay", "ZY-DEMO-00001"), "a stay is found by its number")
    check(net.cli("hospital-a-doctor", "journal", "list", fine=None)["code"] == "not_authorized", "a doctor sees no amounts")


def test(make, _options):
    net = make()
    net.start()
    net.enrol([person_number(one) for one in range(1, 11)], "insurer-a", insured_stays.publish(net, "tyynb-demo-2026", "insurer-a"))
    files = net.profile(CASHIER).with_suffix("")
    net.cli("hospital-a-security", "member", "new", files, "--role", "data_officer")
    net.cli("hospital-a-security", "member", "enrol", f"{files}.request.json")
    for story in (late_request, without_an_amount, nothing_is_assumed, funds_stated_later, totals_with_a_bill, interim_bills, whole_journal):
        story(net)
        print(f"{story.__name__}: ok", flush=True)


if __name__ == "__main__":
    network.main(test)
