"""Only recorded money moves: amounts outlast an outage and a restore, and an insurer checks bill and payee before each attempt at the bank."""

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
# Pays a decision once. The file modes/PAYEE makes it fail before or after the payment, or leave the order open.
BANK = """import json, pathlib, sys
folder, asked = pathlib.Path(sys.argv[1]), json.load(sys.stdin)
with open(folder / sys.argv[2], "a") as log:
    log.write(json.dumps(asked) + "\\n")
number = asked.get("decision") or asked["order"]
paid, is_open, mode = folder / "paid" / number, folder / f"open-{number}", ""
if sys.argv[2] == "inquiries":
    if asked["request"] == "cancel":
        is_open.unlink()
elif not paid.exists():
    file = folder / "modes" / asked["payee"]
    mode = file.read_text() if file.exists() else ""
    if mode != "down":
        (is_open if mode == "open" else paid).write_text(json.dumps(asked))
if mode in ("down", "crash"):
    sys.exit(1)
print(json.dumps({"outcome": "paid" if paid.exists() else "pending" if is_open.exists() else "unpaid", "reference": "B-" + number[:8]}))
"""


class Stay:
    """Of a new person. insurer-a has only a payment program, insurer-b also one for inquiries. Both pay 20 % above 6,000.00 and 80 % above 20,000.00."""

    def __init__(self, net, insurer="insurer-a"):
        self.net, self.insurer, self.clerk, self.number = net, insurer, CLERK, next(NUMBERS)
        self.person, self.policy = net.insured[insurer].pop()
        self.id = self.claim = ""
        self.exports = {}  # each new amount is a later version

    def file(self, yuan):
        bundle = insured_stays.settled_bundle(self.net, self.number, self.person, [("implant", yuan, "C", "X1")], {"basic-pool": 0})
        updated = self.exports.setdefault(yuan, f"{bundles.today() - datetime.timedelta(1)}T12:00:{len(self.exports):02}+08:00")
        bundles.resources(bundle, "Claim")[0]["meta"] = {"lastUpdated": updated}
        file = self.net.root / f"bill-{self.number}.json"
        file.write_text(json.dumps(bundle), encoding="utf-8")
        return file

    def report(self, yuan, *options):
        report = self.net.cli(self.clerk, "discharge", self.file(yuan), *options)["discharges"][0]
        self.claim = report["claims"][0]["claim"]
        self.id = self.net.cli(self.clerk, "counter", "show", f"ZY-DEMO-{self.number:05}")["stay"]

    def send_again(self, yuan):
        """A lost bill, while the node is recovering."""
        check("task_open" in str(self.net.cli(self.clerk, "discharge", self.file(yuan), fine=(3,))), "the bill waits for the acceptance")

    def expect(self, **values):
        """Waits for these members of the complete split and its payer."""
        found = {}

        def is_there():
            split = self.net.questions.ask(self.net.profile(self.clerk), f"/v1/stays/{self.id}")[0] or {"payers": [{}]}
            found.update({name: (split | (split["payers"] or [{}])[0]).get(name) for name in (*values, "complete")})
            # A missing receipt says nothing about the insurers.
            return found == {"complete": found["complete"] if values.get("receipt_missing") else True} | values

        try:
            wait_for(f"stay {self.number} has {values}", 60, is_there, 0.2)
        except network.Failed as failed:
            raise network.Failed(f"{failed}: {found}") from None

    def leave(self, *options, fine=(0,)):
        return self.net.cli(self.clerk, "counter", "leave", self.id, *options, fine=fine)

    def adjuster(self, *arguments, fine=(0,)):
        return self.net.cli(f"{self.insurer}-adjuster", *arguments, fine=fine)

    def order(self, **values):
        def probe():
            answer = self.net.questions.ask(self.net.profile(f"{self.insurer}-adjuster"), f"/v1/payments?amounts=0&claim={self.claim}")[0]
            return answer and next((one for one in answer["payments"] if values.items() <= one.items()), None)

        return wait_for(f"the order for stay {self.number} has {values}", 60, probe, 0.2)

    def report_and_pay(self, yuan, *options):
        self.report(yuan, *options)
        self.order(state="posted")

    def report_without_answer(self, mode):
        (self.net.root / "modes" / self.person).write_text(mode)
        self.report(50000)
        wait_for("the first attempt", 60, lambda: self.person in (self.net.root / "orders").read_text())


def screen(net, *arguments):
    return net.run(net.programs.cli, "--profile", net.profile(CLERK), *arguments).stdout


def by_bank(net, person):
    orders = [json.loads(file.read_text()) for file in (net.root / "paid").iterdir()]
    return sum(one["amount_fen"] for one in orders if one["payee"] == person)


def wrong_person(net):
    stay, right = Stay(net), Stay(net)
    stay.report_without_answer("down")
    right.number, right.exports = stay.number, {0: ""}
    right.report(50000, "--paid", "50000.00")
    right.expect(paid_fen=5_000_000, paid_is_assumed=False)
    stay.order(held="money_kept", may_be_paid=True)
    (net.root / "modes" / stay.person).unlink()
    stay.adjuster("payment", "send")
    wait_for("the warning", 30, lambda: "payment orders are held: 1" in str(net.status(stay.insurer)["warnings"]))
    stay.expect(kept_fen=2_680_000, untransferred_fen=2_680_000, receipt_missing=True)
    shown = screen(net, "counter", "show", stay.id)
    check("26,800.00 of that transfer is not due" in shown and "no longer due" not in shown, f"the person has received nothing: {shown}")
    check("payment outcome" in stay.adjuster("claim", "lower-payment", stay.claim, fine=(1, 2))["message"], "it may have been paid")
    outcome = ("payment", "outcome", stay.claim, "--decision", 1)
    check("either" in stay.adjuster(*outcome, fine=(1, 2))["message"], "an outcome is needed")
    stay.adjuster(*outcome, "--unpaid")
    check("another outcome" in stay.adjuster(*outcome, "--reference", "B-1", fine=(1, 2, 3))["message"], "an order has one outcome")
    check(stay.adjuster("claim", "lower-payment", stay.claim)["payable_fen"] == 0, "nothing is owed")
    stay.order(state="cancelled")
    right.order(state="posted")
    check((by_bank(net, stay.person), by_bank(net, right.person)) == (0, 2_680_000), "only the right person is paid")
    response = stay.adjuster("fhir", "claim-response", "--claim", stay.claim)["entry"][0]["resource"]
    check(response["adjudication"][0]["category"]["coding"][0]["code"] == "reversed", response)


def inquiries(net):
    paid, waiting = Stay(net, "insurer-b"), Stay(net, "insurer-b")
    for stay, mode in ((paid, "crash"), (waiting, "open")):
        stay.report_without_answer(mode)
        stay.report(10000, "--refund", "0.00")
        stay.expect(kept_fen=2_600_000)
    (net.root / "modes" / waiting.person).unlink()
    paid.adjuster("payment", "send")
    paid.order(state="posted")
    waiting.order(held="money_kept", may_be_paid=False)
    check(not list(net.root.glob("open-*")), "the open order is cancelled")
    waiting.adjuster("claim", "lower-payment", waiting.claim)
    waiting.order(state="posted")
    listed = [one["amount_fen"] for one in waiting.adjuster("payment", "list")["payments"] if one["claim"] == waiting.claim]
    check(listed == [80_000], f"a lowered order is not also a repayment: {listed}")
    check((by_bank(net, paid.person), by_bank(net, waiting.person)) == (2_680_000, 80_000), "the bank pays only what is due, or had left")
    check("request" not in (net.root / "orders").read_text() and "payee" not in (net.root / "inquiries").read_text(), "an inquiry is no order")


def dead_payee(net):
    stay, heir, file = Stay(net), "999999198505040046", net.root / "end.json"
    net.cli("insurer-a-registrar", "policy", "end", stay.policy, "--reason", "death", "--last-day", bundles.today(), "--form", "S-1", "--output", file)
    net.cli("bureau-officer", "policy", "approve", file)
    net.cli("insurer-a-registrar", "policy", "send", file)
    stay.report(50000)
    check("policy payee" in stay.order(held="payee_dead", may_be_paid=False)["reason"], "the list says what to do")
    file.write_text(heir)
    net.cli("insurer-a-registrar", "policy", "payee", stay.policy, "--person-file", file, "--form", "G-1")
    stay.adjuster("policy", "payee", stay.policy, "--person-file", file)
    stay.order(state="posted")
    check((by_bank(net, stay.person), by_bank(net, heir)) == (0, 2_680_000), "the heir is paid")
    wait_for("the end of the warning", 30, lambda: "are held" not in str(net.status(stay.insurer)["warnings"]))


def death_on_last_day(net):
    person, today = person_number(900), bundles.today()
    product = net.cli("insurer-a-registrar", "policy", "show", net.insured["insurer-a"][0][1])["product"]
    file = net.root / "agreed.txt"
    file.write_text(person)
    net.cli("bureau-officer", "consent", "agreed", file, "--grantee", net.institution("insurer-a"), "--to", today + datetime.timedelta(days=1200))
    policy, = net.cli("insurer-a-registrar", "policy", "enrol", "--product", product, "--person", person, "--from", today, "--to", today)["policies"]
    net.cli("insurer-a-registrar", "policy", "end", policy, "--reason", "death", "--last-day", today, "--form", "S-9", "--output", net.root / "alone.json")
    done = net.cli("insurer-a-registrar", "policy", "send", net.root / "alone.json", fine=(1, 2, 3))
    check("no officer's signature" in str(done), f"no clerk records a death alone: {done}")


def order_without_cover(net):
    stay, file = Stay(net), net.root / "early-end.json"
    stay.report_without_answer("down")
    yesterday = bundles.today() - datetime.timedelta(days=1)
    net.cli("insurer-a-registrar", "policy", "end", stay.policy, "--reason", "death", "--last-day", yesterday, "--form", "S-2", "--output", file)
    net.cli("bureau-officer", "policy", "approve", file)
    net.cli("insurer-a-registrar", "policy", "send", file)
    stay.order(held="money_kept")
    wait_for("the year's case", 60, lambda: (stay.claim, "overpayment") in [(one.get("claim"), one["case"]) for one in stay.adjuster("claim", "cases")["cases"]], 0.2)
    close = ("claim", "close-case", stay.claim, "--case", "overpayment", "--reason", "身故在入院之前")
    refusal = stay.adjuster(*close, fine=(1,))["message"]
    check("--pay-in-full" in refusal, f"closing the case would release the money: {refusal}")
    stay.adjuster(*close, "--pay-in-full")
    stay.order(held="payee_dead")
    check(by_bank(net, stay.person) == 0, "nothing has left")
    alive = ("insurer-a-registrar", "policy", "end", stay.policy, "--reason", "alive", "--form", "S-3", "--output", net.root / "none.json")
    check(net.cli(*alive)["policies"] == [stay.policy], "a mistaken death is taken back")
    net.cli("bureau-officer", "policy", "approve", alive[-1], network.ACCEPT)
    net.cli("insurer-a-registrar", "policy", "send", alive[-1])
    net.cli("insurer-a-registrar", "policy", "send", file, fine=None)
    again = net.cli(*alive[:-1], net.root / "alive-again.json", fine=None)
    check(not again.get("policies"), f"a repeated file does not record it again: {again}")
    (net.root / "modes" / stay.person).unlink()
    stay.adjuster("payment", "send")
    stay.order(state="posted")


def kept_files(net):
    """The amounts wait with their files, also over a restart."""
    new, corrected, overtaken = Stay(net), Stay(net), Stay(net)
    corrected.report_and_pay(50000)
    evaluators.stop(net, "insurer-a", "insurer-b")
    wait_for("no quorum", 60, lambda: not net.status("hospital-a")["ready"])
    for file, *options in ((new.file(50000), "--paid", "30000.00"), (corrected.file(10000), "--refund", "5000.00")):
        check("keeps the file" in net.cli(CLERK, "discharge", file, *options, fine=None)["message"], "the file is kept")
    for yuan, *options in ((10000, "--paid", "10000.00"), (6000,)):
        net.cli(CLERK, "discharge", overtaken.file(yuan), *options, fine=(1,))
    net.kill("hospital-a")
    net.start("hospital-a", "insurer-a", "insurer-b")
    corrected.expect(bill_version=2, to_hospital_fen=-500_000, receipt_missing=False)
    new.id = wait_for("the new stay", 60, lambda: net.cli(CLERK, "counter", "show", f"ZY-DEMO-{new.number:05}", fine=None).get("stay"), 0.5)
    new.expect(paid_fen=3_000_000, paid_is_assumed=False, due_now_fen=2_000_000)
    overtaken.id = wait_for("the overtaken stay", 60, lambda: net.cli(CLERK, "counter", "show", f"ZY-DEMO-{overtaken.number:05}", fine=None).get("stay"), 0.5)
    overtaken.expect(receipt_missing=True, due_now_fen=0)
    check(overtaken.id in [one["stay"] for one in net.cli(CLERK, "counter", "show")["stays"]], "it is an open point of the counter")
    net.cli(CLERK, "counter", "leave", overtaken.id, "--paid", "10000.00", "--above-bill")
    overtaken.expect(receipt_missing=False, due_now_fen=-400_000)


def back_up(net, node):
    """Returns a function that loses local/ and restores it from this backup. The vault is then newer than the store."""
    config = ("--config", net.directory / "nodes" / node / "node.toml")
    made = net.cli(f"{node}-system", "backup", *config, "--to", net.root / "backups" / node)

    def restore():
        evaluators.stop(net, node)
        shutil.rmtree(net.data(node) / "local")
        net.cli(f"{node}-system", "restore", made["backup"], "--missing", *config)
        net.start(node)
        wait_for(f"{node} is ready", 60, lambda: net.status(node)["ready"] and "local/ lacks" not in str(net.status(node)["warnings"]))

    return restore


def restored_hospital(net):
    waiting, later = Stay(net), Stay(net)
    waiting.id = net.cli(CLERK, "counter", "settle", waiting.file(30000))["stay"]
    waiting.expect(at_counter=True, due_now_fen=1_920_000)
    refunded = Stay(net)
    refunded.report_and_pay(30000, "--paid", "30000.00")
    debtor = Stay(net)
    debtor.report_and_pay(30000, "--paid", "25000.00")
    debtor.expect(due_now_fen=500_000, receipt_missing=False)
    restore = back_up(net, "hospital-a")
    debtor.leave("--paid", "30000.00")
    refunded.report(20000)
    refunded.expect(bill_version=2, due_now_fen=-200_000)
    waiting.leave()
    later.report_and_pay(30000)
    undecided = Stay(net, "insurer-b")
    evaluators.stop(net, undecided.insurer)
    undecided.report(30000)
    restore()
    net.start(undecided.insurer)
    for stay, yuan in ((undecided, 30000), (refunded, 20000), (later, 30000)):
        stay.send_again(yuan)
    debtor.expect(receipt_missing=True, due_now_fen=0)  # the backup has a debt that was paid since
    debtor.leave("--paid", "30000.00")
    waiting.expect(receipt_missing=True, due_now_fen=0)
    waiting.leave("--paid", "19200.00")
    net.resume("hospital-a")
    debtor.expect(receipt_missing=False, due_now_fen=0)
    refunded.expect(bill_version=3, receipt_missing=True, due_now_fen=0)  # the refund may have been paid since the backup
    refunded.leave("--paid", "30000.00")
    refunded.expect(bill_version=3, paid_fen=3_000_000, due_now_fen=-200_000)  # the refund of a lost correction is still owed
    undecided.expect(to_hospital_fen=0, by_bank_fen=1_080_000)
    waiting.report(10000)
    waiting.expect(bill_version=2, at_counter=False, receipt_missing=False, due_now_fen=-1_000_000)
    later.expect(bill_version=2)
    net.cli(CLERK, "counter", "reverse", later.id, "--bill-version", 2)
    later.expect(bill_version=3, reversed=True)


def restored_insurer(net):
    stay = Stay(net)
    restore = back_up(net, stay.insurer)
    stay.report_without_answer("down")
    stay.report(10000, "--refund", "0.00")

    def lower():
        stay.order(held="money_kept")
        stay.adjuster("payment", "outcome", stay.claim, "--decision", 1, "--unpaid")
        check(stay.adjuster("claim", "lower-payment", stay.claim)["payable_fen"] == 80_000, "the payout of the right bill")

    lower()
    restore()
    (net.root / "modes" / stay.person).unlink()
    net.resume(stay.insurer)
    lower()
    stay.order(state="posted")
    check(by_bank(net, stay.person) == 80_000, "the order that came back with its first amount was held")


def death_after_a_restore(net):
    """The disk is full too."""
    stay, file = Stay(net), net.root / "death.json"
    end = ("insurer-a-registrar", "policy", "end", stay.policy, "--reason", "death", "--last-day", bundles.today(), "--form", "S-3", "--output")
    restore = back_up(net, stay.insurer)
    evaluators.stop(net, stay.insurer)
    net.configure(stay.insurer, disk_reserve_mib=100_000_000)
    net.start(stay.insurer)
    wait_for("a full disk", 60, lambda: "refuses new work" in str(net.status(stay.insurer)["warnings"]))
    net.cli(*end, file)
    net.cli("bureau-officer", "policy", "approve", file)
    net.cli("insurer-a-registrar", "policy", "send", file)
    net.configure(stay.insurer, disk_reserve_mib=100)
    restore()
    check("policy end" in net.cli("insurer-a-registrar", "policy", "send", file, fine=(1,))["message"], "the file does not bring the death back")
    net.cli(*end, net.root / "death-again.json")
    net.resume(stay.insurer)
    stay.report(50000)
    stay.order(held="payee_dead")


def test(make, _options):
    net = make(parameters=["cover_days_min=1"])
    for folder in ("paid", "modes"):
        (net.root / folder).mkdir()
    (net.root / "orders").touch()
    (net.root / "bank.py").write_text(BANK)
    pay, ask = (json.dumps([sys.executable, "-SE", str(net.root / "bank.py"), str(net.root), log]) for log in ("orders", "inquiries"))
    net.configure("insurer-a", payment_program=pay)
    net.configure("insurer-b", payment_program=pay, payment_inquiry_program=ask)
    net.start()
    net.insured = {}
    for insurer, serials in (("insurer-a", range(24)), ("insurer-b", range(24, 27))):
        persons = [person_number(one) for one in serials]
        net.insured[insurer] = list(zip(persons, net.enrol(persons, insurer, insured_stays.publish(net, "tyynb-demo-2026", insurer))))
    for story in (wrong_person, inquiries,
                  dead_payee, death_on_last_day, order_without_cover, kept_files, restored_hospital, restored_insurer, death_after_a_restore):
        story(net)
        print(f"{story.__name__}: ok", flush=True)


if __name__ == "__main__":
    network.main(test)
