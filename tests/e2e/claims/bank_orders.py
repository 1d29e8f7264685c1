"""An order is paid only if the journal says so. insurer-a has an adapter that refuses, hangs and pays; insurer-b has none."""

import datetime
import itertools
import json
import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import evaluators
from support import insured_stays
from support import network
from support.network import bundles, check, wait_for
from support.settlement_network import person_number

CLERK = "hospital-a-registrar"
NUMBERS = itertools.count(1)
REAL_PERSONS = ["11010519491231002X", "440524188001010014"]  # the examples of GB 11643-1999
PAYOUT = 2_680_000
# Pays an order once. The file modes/PAYEE makes it refuse, stay pending, or hang before or after the payment.
ADAPTER = """import json, pathlib, sys, time
folder, order = pathlib.Path(sys.argv[1]), json.load(sys.stdin)
paid, file = folder / "paid" / order["decision"], folder / "modes" / order["payee"]
mode = file.read_text() if file.exists() else ""
if mode == "refuse" and not paid.exists():
    print(json.dumps({"outcome": "refused", "reason": "account closed"}))
    sys.exit()
if mode == "pending":
    print(json.dumps({"outcome": "pending"}))
    sys.exit()
if mode != "hang" and not paid.exists():
    paid.write_text(json.dumps(order))
while mode.endswith("hang") and file.exists():
    time.sleep(0.1)
if mode.endswith("hang"):
    sys.exit(1)
print(json.dumps({"outcome": "paid", "reference": "B-" + order["decision"][:8]}))
"""


class Claim:
    """Of a new person, for a bill of 50,000.00."""

    def __init__(self, net, mode=None, insurer="insurer-a"):
        self.net, self.insurer, self.number, self.versions = net, insurer, next(NUMBERS), itertools.count()
        self.person, self.policy = net.insured[insurer].pop()
        self.mode = net.root / "modes" / self.person
        if mode:
            self.mode.write_text(mode)
        self.id = self.report(50000)["claims"][0]["claim"]

    def report(self, yuan, *options, status="active"):
        bundle = insured_stays.settled_bundle(self.net, self.number, self.person, [("implant", yuan, "C", "X1")], {"basic-pool": 0})
        bundles.resources(bundle, "Patient")[0].pop("birthDate", None)
        changed = f"{bundles.today() - datetime.timedelta(1)}T12:00:{next(self.versions):02}+08:00"
        bundles.resources(bundle, "Claim")[0].update(status=status, meta={"lastUpdated": changed})
        file = self.net.root / "bill.json"
        file.write_text(json.dumps(bundle), encoding="utf-8")
        return self.net.cli(CLERK, "discharge", file, *options)["discharges"][0]

    def adjuster(self, *arguments, fine=(0,)):
        return self.net.cli(f"{self.insurer}-adjuster", *arguments, fine=fine)

    def text(self, *arguments):
        return self.net.run(self.net.programs.cli, "--profile", self.net.profile(f"{self.insurer}-adjuster"), *arguments).stdout

    def ask(self, target):
        return self.net.questions.ask(self.net.profile(f"{self.insurer}-adjuster"), target)[0] or {}

    def orders(self):
        return [one for one in self.ask(f"/v1/payments?amounts=0&claim={self.id}").get("payments", []) if "order" in one]

    def order(self, **values):
        """Waits until the newest order has these values."""
        return wait_for(f"the order for stay {self.number} has {values}", 90,
                        lambda: next((one for one in self.orders()[-1:] if values.items() <= one.items()), None), 0.2)

    def closed(self):
        wait_for("the chain has closed the order", 90, lambda: self.ask(f"/v1/claims/{self.id}").get("state") in ("paid", "closed"), 0.2)

    def tasks(self, kind):
        return [one for one in self.ask(f"/v1/tasks?kind={kind}")["tasks"] if kind == "no_bank" or one["label"].startswith(self.id[:12])]

    def task(self, kind):
        return self.adjuster("task", "show", wait_for(f"a task {kind}", 90, lambda: self.tasks(kind), 0.2)[0]["id"])

    def outcome(self, *options, fine=(0,)):
        return self.adjuster("payment", "outcome", self.id, "--decision", 1, *options, fine=fine)

    def entries(self):
        return [(one["debit"], one["credit"], one["amount_fen"]) for one in self.adjuster("journal", "list", "--claim", self.id)["entries"]]

    def transfers(self):
        orders = [json.loads(file.read_text()) for file in (self.net.root / "paid").iterdir()]
        return [one["amount_fen"] for one in orders if one["payee"] == self.person]

    def check_paid(self, paid, unpaid):
        policy = self.adjuster("policy", "show", self.policy)
        shown = [(one["paid_fen"], one["unpaid_fen"]) for one in (policy, policy["year"])]
        check(shown == [(paid, unpaid)] * 2, f"the policy of stay {self.number} shows {shown}")
        response = self.adjuster("fhir", "claim-response", "--claim", self.id)["entry"][0]["resource"]
        check(round(response.get("payment", {}).get("amount", {}).get("value", 0) * 100) == paid, f"FHIR: {response}")
        check(paid or response["disposition"] not in ("paid", "closed"), f"FHIR: {response}")
        check(paid or self.adjuster("claim", "timeline", self.id)["steps"]["paid_ms"] == 0, "the timeline has no payment")

    def notices(self):
        notices = [json.loads(line) for line in (self.net.root / "notices").read_text(encoding="utf-8").splitlines()]
        return [one["kind"] for one in notices if one["recipient"] == self.person]


def facts(task):
    return {one["name"]: one["text"] for one in task["facts"]}


def refused_and_cancelled(net):
    claim = Claim(net, "refuse")
    wait_for("a task with the bank's reason", 90, lambda: facts(claim.task("payment_failing"))["reason"] == "account closed")
    check(claim.order()["attempts"] >= 3, "from the third attempt on")
    claim.check_paid(0, PAYOUT)
    claim.report(50000, status="cancelled")
    claim.adjuster("payment", "send")
    claim.order(held="money_kept", may_be_paid=False)
    claim.adjuster("claim", "lower-payment", claim.id)
    claim.order(state="cancelled")
    claim.closed()
    claim.check_paid(0, 0)
    check(claim.adjuster("claim", "show", claim.id)["unpaid"] == "cancelled", "the claim says why it is not paid")
    for screen in (claim.text("claim", "list"), claim.text("claim", "show", claim.id), claim.text("payment", "list")):
        check("cancelled" in screen and not {"paid", "posted"} & set(screen.split()), screen)
    check("已支付" not in claim.text("claim", "explain", claim.id, "--language", "zh"), "nor in Chinese")
    check(claim.entries() == claim.transfers() == claim.tasks("payment_failing") == [], "no money has moved, and the task has ended")
    return claim


def crash_after_the_payment(net):
    claim = Claim(net, "pay and hang")
    wait_for("the bank has paid", 90, claim.transfers, 0.1)
    check(claim.entries() == [], "nothing is booked without an answer")
    net.kill(claim.insurer)
    claim.mode.unlink()
    net.start(claim.insurer)
    claim.order(state="posted", account="bank")
    check((claim.transfers(), claim.entries()) == ([PAYOUT], [("payee", "bank", PAYOUT)]), "one transfer, one entry")
    wait_for("the notice", 60, lambda: "paid" in claim.notices())
    return claim


def hanging_adapter(net):
    claim = Claim(net, "hang")
    claim.order(state="ordered")
    check("asks the bank itself" in claim.outcome("--reference", "B-1", fine=(1, 2))["message"], "the adapter answers for its order")
    wait_for("the time limit", 90, lambda: "time limit" in str(net.status(claim.insurer)["warnings"]), 0.5)
    check(claim.order()["state"] == "ordered", "no answer is neither a refusal nor a payment")
    claim.check_paid(0, PAYOUT)
    claim.mode.unlink()
    claim.adjuster("payment", "send")
    claim.order(state="posted")
    claim.check_paid(PAYOUT, 0)
    return claim


def returned_twice(claim):
    first = claim.order(state="posted")
    check("no payment with this reference" in claim.outcome("--returned", "--reference", "B-0", fine=(1, 2, 3))["message"], "a wrong reference")
    check("needs the 'reference'" in claim.outcome("--returned", fine=(1, 2))["message"], "none")
    returned = ("--returned", "--reference", first["reference"], "--reason", "户名不符")
    second = claim.outcome(*returned)
    check(second["held"] == "returned" and second["order"] != first["order"], f"a new order waits: {second}")
    claim.check_paid(0, PAYOUT)
    check(claim.adjuster("claim", "show", claim.id)["unpaid"] == "returned", "the claim says why it is not paid")
    check("has come back" in claim.outcome("--reference", first["reference"], fine=(1, 2, 3))["message"], "that transfer is not booked again")
    claim.net.kill(claim.insurer)
    claim.net.start(claim.insurer)
    task = claim.task("payment_returned")
    check(facts(task)["reason"] == "户名不符" and claim.transfers() == [PAYOUT], f"nothing is sent without an answer: {task}")
    claim.adjuster("task", "answer", task["id"], "--accept", task["fingerprint"], "--choice", "send_again")
    second = claim.order(state="posted", order=second["order"])
    check(claim.outcome(*returned)["state"] == "posted", "a repeated request does not reverse the second transfer")
    claim.check_paid(PAYOUT, 0)
    claim.outcome("--returned", "--reference", second["reference"])
    claim.report(10000)
    claim.order(held="money_kept")
    task = claim.task("overpayment")
    amounts = {one["name"]: one["fen"] for one in task["facts"]}
    check((amounts["paid"], amounts["unpaid"], amounts["overpayment"]) == (0, PAYOUT, 0), f"the person owes nothing that never arrived: {task}")
    check(facts(task)["lower_payment_of"] == claim.id and not claim.tasks("payment_returned"), f"the order is lowered first: {task}")
    owed = [(one["paid_fen"], one["overpayment_fen"]) for one in claim.adjuster("claim", "overpayments")["overpayments"] if one["claim"] == claim.id]
    check(owed == [(0, 0)], f"nor in the list: {owed}")
    claim.adjuster("claim", "lower-payment", claim.id)
    task = claim.task("payment_returned")
    claim.adjuster("task", "answer", task["id"], "--accept", task["fingerprint"], "--choice", "send_again")
    claim.order(state="posted")
    claim.check_paid(80_000, 0)
    there, back = ("payee", "bank", PAYOUT), ("bank", "payee", PAYOUT)
    check(claim.entries() == [there, back, there, back, ("payee", "bank", 80_000)], f"the journal: {claim.entries()}")
    listed = [(one["state"], one["amount_fen"]) for one in claim.adjuster("payment", "list")["payments"] if one["claim"] == claim.id]
    check(listed == [("returned", 0), ("returned", 0), ("posted", 80_000)], f"the list counts the money once: {listed}")
    sums = claim.text("journal", "list", "--claim", claim.id)
    check("bank: in 53,600.00 CNY, out 54,400.00 CNY" in sums, sums)
    check("54,400.00" not in claim.text("journal", "list", "--claim", claim.id, "--to", "2020-01-01"), "a period omits later entries")
    times = [one["at_ms"] for one in claim.ask(f"/v1/journal?claim={claim.id}")["entries"]]
    period = claim.ask(f"/v1/journal?from_ms={times[1]}&to_ms={times[3]}")["entries"]
    check([one["at_ms"] for one in period if one["claim"] == claim.id] == times[1:3], f"the entries of a period: {period}")


def never_answered(claim, booked):
    task = claim.task("payment_failing")
    check("may have been paid" in facts(task)["reason"] and claim.order()["may_be_paid"], f"no answer is a task too: {task}")
    stop = claim.outcome("--reference", booked.order()["reference"].lower(), fine=(1, 2, 3))
    check("confirmation_needed" in stop["message"] and booked.id[:12] in str(stop["task"]), f"the reference of another claim: {stop}")
    check(claim.entries() == [], "nothing is booked unasked")
    accept = ("--reference", booked.order()["reference"].lower(), "--accept", stop["task"]["fingerprint"])
    wait_for("the outcome, between two attempts", 30, lambda: claim.outcome(*accept, fine=(0, 1, 2, 3)).get("reference"))
    claim.order(state="posted", account="bank")
    check(not claim.tasks("payment_failing"), "the task has ended")


def repayment(claim):
    claim.report(10000)
    wait_for("the overpayment", 90, lambda: claim.adjuster("policy", "show", claim.policy, fine=(0, 3)).get("year", {}).get("overpayment_fen"), 0.5)
    claim.closed()
    for _ in range(2):
        booking = claim.adjuster("claim", "money-back", claim.id, "--amount", "26000.00", "--reference", "R-1")["decision"]
    claim.adjuster("claim", "cancel-money-back", claim.id, "--decision", booking, "--right-amount", "20000.00", "--reason", "mistyped")
    expected = [("payee", "bank", PAYOUT), ("bank", "payee", 2_600_000), ("payee", "bank", 600_000)]
    check(claim.entries() == expected, f"the journal: {claim.entries()}")
    claim.closed()
    claim.check_paid(680_000, 0)


def without_adapter(net):
    test_person, by_hand, later = (Claim(net, insurer="insurer-b") for _ in range(3))
    test_person.order(state="posted", account="test_bank")
    test_person.check_paid(PAYOUT, 0)
    for claim in (by_hand, later):
        claim.order(state="ordered", held="no_bank", attempts=0)
    wait_for("one task for both", 60, lambda: facts(later.task("no_bank")) == {"orders": "2"})
    later.check_paid(0, PAYOUT)
    by_hand.outcome("--reference", "HAND-1")
    by_hand.order(state="posted", account="bank", reference="HAND-1")
    net.kill("insurer-b")
    net.configure("insurer-b", payment_program=net.adapter)
    net.start("insurer-b")
    later.order(state="posted", account="bank")
    check([one.transfers() for one in (test_person, by_hand, later)] == [[], [], [PAYOUT]], "the adapter gets only the unpaid order")
    check(not later.tasks("no_bank"), "the task has ended")


def lost_journal(net, backup, cancelled, repaid):
    """The backup is older than all claims."""
    before = repaid.entries()
    evaluators.stop(net, "insurer-a")
    shutil.rmtree(net.data("insurer-a") / "local")
    net.cli("insurer-a-system", "restore", backup, "--missing", "--config", net.directory / "nodes/insurer-a/node.toml")
    net.start("insurer-a")
    cancelled.order(state="cancelled")
    repaid.order(state="posted", account="bank")
    wait_for("the entries follow from the chain", 90, lambda: repaid.entries() == before, 0.5)
    check(cancelled.entries() == [], "a cancelled order has none")
    check(repaid.outcome("--returned", "--reference", "B-LOST")["may_be_paid"], "the node may have sent the next order before its loss")
    task = repaid.task("payment_returned")
    check(task["choices"] == [] and "may_be_paid" in facts(task), f"so it is not offered again: {task}")


def test(make, _options):
    net = make()
    for folder in ("paid", "modes"):
        (net.root / folder).mkdir()
    (net.root / "notices").touch()
    net.adapter = json.dumps([sys.executable, "-SE", "-c", ADAPTER, str(net.root)])
    net.configure("insurer-a", payment_program=net.adapter, payment_program_limit='"8s"',
                  notice_program=json.dumps(["/bin/sh", "-c", 'cat >> "$0"', str(net.root / "notices")]))
    net.start()
    net.insured = {}
    for insurer, persons in (("insurer-a", [person_number(one) for one in (0, 1, 2, 4)]), ("insurer-b", [*REAL_PERSONS, person_number(3)])):
        net.insured[insurer] = list(zip(persons, net.enrol(persons, insurer, insured_stays.publish(net, "tyynb-demo-2026", insurer))))
    backup = net.cli("insurer-a-system", "backup", "--config", net.directory / "nodes/insurer-a/node.toml", "--to", net.root / "backups")["backup"]
    cancelled = refused_and_cancelled(net)
    paid = crash_after_the_payment(net)
    check("paid" not in cancelled.notices(), f"no notice says that a cancelled order is paid: {cancelled.notices()}")
    hanging = hanging_adapter(net)
    pending = Claim(net, "pending")
    returned_twice(hanging)
    never_answered(pending, paid)
    repayment(paid)
    without_adapter(net)
    lost_journal(net, backup, cancelled, paid)
    print("only what the bank paid counts as paid")


network.main(test)
