"""A hospital comes back from a backup. It reports no bill of the backup's queue, offers no refund that it may have paid, and takes its
lost bills again with one acceptance. New stays settle meanwhile."""

import datetime
import json
import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays, network
from support.network import bundles, check, wait_for

HOSPITAL, CLERK, ADJUSTER = "hospital-a", "hospital-a-registrar", "insurer-a-adjuster"
QUEUED, REFUNDED, NEW = "999999198504040046", "999999198806150011", "999999199005050058"


class Hospital:
    def __init__(self, net):
        self.net, self.config = net, ("--config", net.data(HOSPITAL).with_name("node.toml"))

    def send(self, command, bundle, *options, fine=(0,)):
        file = self.net.root / "bill.json"
        file.write_text(json.dumps(bundle), encoding="utf-8")
        return self.net.cli(CLERK, *command.split(), file, *options, fine=fine, timeout=400)

    def back_up(self):
        return self.net.cli(f"{HOSPITAL}-system", "backup", *self.config, "--to", self.net.root / "backups")["backup"]

    def restore(self, backup):
        """Returns the facts of the task."""
        self.net.kill(HOSPITAL)
        for folder in ("local", "vault"):
            shutil.rmtree(self.net.data(HOSPITAL) / folder)
        self.net.run(self.net.programs.cli, "restore", backup, "--missing", *self.config)
        self.net.start(HOSPITAL)
        check(self.net.status(HOSPITAL)["recovering"] and "recovering" in self.tasks(), "the first answers have the task")
        return wait_for("the amounts are back", 300, lambda: (facts := self.facts()) and "owes_amounts" not in facts and facts, every=2)

    def facts(self):
        out = {}
        for one in self.net.cli(CLERK, "node", "resume", fine=None).get("task", {}).get("facts", []):
            out.setdefault(one["name"], []).append(one)
        return out

    def tasks(self):
        return sorted(one["kind"] for one in self.net.cli(CLERK, "task", "list", "--limit", 1000)["tasks"])

    def split(self, stay):
        return self.net.cli(CLERK, "counter", "show", stay)

    def claims(self):
        return self.net.cli(ADJUSTER, "claim", "list", "--amounts", "--limit", 1000)["claims"]

    def wait_until_closed(self, count):
        wait_for(f"{count} claims are closed", 400, lambda: [one["state"] for one in self.claims()] == ["closed"] * count, every=2)


def stay(number, person, amount):
    return bundles.stay(number, person, [("surgery", amount, "A")])


def queued_bill(hospital):
    """The backup has a queued bill that was corrected later."""
    net = hospital.net
    net.kill("hospital-b", "bureau")
    hospital.send("discharge", stay(1, QUEUED, 9000.0), fine=None)
    backup = hospital.back_up()
    net.start("hospital-b", "bureau")
    hospital.wait_until_closed(1)
    report, = hospital.send("discharge", stay(1, QUEUED, 9500.0), "--bill-version", 1)["discharges"]
    wait_for("the correction is paid", 90, lambda: hospital.split(report["encounter"])["payers"][0]["granted_fen"] == 950_000)
    hospital.wait_until_closed(1)
    before = hospital.claims()
    check("queued_bill" in hospital.restore(backup), "the task names the bill of the queue")
    net.resume(HOSPITAL)
    wait_for("the queued bill is a task", 30, hospital.tasks)
    net.idle_roots()
    check(hospital.claims() == before, "it is not reported")
    hospital.send("discharge", stay(1, QUEUED, 9500.0), fine=None)


def lost_refund(hospital):
    """The backup has a patient who is owed 600.00, and got them afterwards."""
    net = hospital.net
    settled = hospital.send("counter settle", stay(2, REFUNDED, 14_000.0), "--wait-ms", 30_000)
    net.cli(CLERK, "counter", "leave", settled["stay"], "--paid", "4000.00")
    corrected = hospital.send("counter settle", stay(2, REFUNDED, 13_400.0), "--bill-version", 1, "--wait-ms", 30_000)
    check(corrected["due_now_fen"] == -60_000, f"a refund is due: {corrected}")
    backup = hospital.back_up()
    net.cli(CLERK, "counter", "leave", settled["stay"], "--paid", "3400.00")
    facts = hospital.restore(backup)
    check(-60_000 in [one["fen"] for one in facts["money_due"]], f"the task names the stay: {facts}")
    check(hospital.split(settled["stay"])["due_now_fen"] == 0, "no refund is offered")

    new = stay(3, NEW, 700.0)
    now = datetime.datetime.now(bundles.ZONE)
    for resource, period in (("Encounter", "period"), ("Claim", "billablePeriod")):
        bundles.resources(new, resource)[0][period]["end"] = now.isoformat(timespec="milliseconds")
    check(hospital.send("counter settle", new, "--wait-ms", 30_000)["payers"][0]["pays_fen"] == 70_000, "a new stay settles")

    net.cli(CLERK, "counter", "leave", settled["stay"], "--paid", "3400.00")
    net.resume(HOSPITAL)
    split = hospital.split(settled["stay"])
    check((split["paid_fen"], split["due_now_fen"]) == (340_000, 0), f"the cash book counts: {split}")


def lost_reversal(hospital):
    """The patient got everything back after the backup, and nobody enters that again."""
    net = hospital.net
    backup = hospital.back_up()
    stay_id = net.cli(CLERK, "counter", "show", "ZY-DEMO-00002")["stay"]
    net.cli(CLERK, "counter", "reverse", stay_id, "--bill-version", 2, "--wait-ms", 30_000)
    net.cli(CLERK, "counter", "leave", stay_id, "--paid", "0.00")
    hospital.restore(backup)
    net.resume(HOSPITAL)
    split = wait_for("the split", 60, lambda: net.cli(CLERK, "counter", "show", stay_id, fine=None).get("number") and hospital.split(stay_id))
    check(split["receipt_missing"] and split["due_now_fen"] == 0, f"the refund is not offered again: {split}")


def lost_bills(hospital, persons):
    net = hospital.net
    known = len(hospital.claims())
    backup = hospital.back_up()
    bills = insured_stays.many_stays(persons)
    hospital.send("discharge", bills)
    hospital.wait_until_closed(known + len(persons))

    def payouts():
        return net.cli(ADJUSTER, "payment", "list", "--amounts", "--limit", 1000)["payments"]

    paid, tasks = [one for one in payouts() if one["amount_fen"]], hospital.tasks()
    missing = len(hospital.restore(backup)["missing_bill"])
    hospital.send("discharge", bills, fine=None)
    facts = hospital.facts()
    check(len(facts["resent_bill"]) == len(persons) == missing - len(facts.get("missing_bill", [])), f"each bill has come again: {facts}")
    net.resume(HOSPITAL)
    wait_for("no bill waits", 400, lambda: not any(one["state"] == "waiting" and one["number"].startswith("ZY-MANY")
                                                   for message in net.cli(CLERK, "inbox", "list")["messages"] for one in message["stays"]), every=2)
    hospital.wait_until_closed(known + len(persons))
    check([one for one in payouts() if one["amount_fen"]] == paid, "no payout changes")
    check(hospital.tasks() == tasks, f"one acceptance was enough: {hospital.tasks()}")


def test(make, options):
    net = make()
    net.start()
    many = [f"99999919600101{number:04}" for number in range(options.bills)]
    net.enrol([QUEUED, REFUNDED, NEW, *many], product=insured_stays.publish(net, "full-indemnity"))
    hospital = Hospital(net)
    queued_bill(hospital)
    lost_refund(hospital)
    lost_bills(hospital, many)
    lost_reversal(hospital)


network.main(test, bills=200)
