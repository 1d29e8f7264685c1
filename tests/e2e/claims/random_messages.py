"""Random versions of stays arrive in any order, repeated, by both routes and across kills. Bills, grants and money end the same."""

import pathlib
import random
import sys
from concurrent.futures import ThreadPoolExecutor

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from claims.bill_gate import CLERK, REPORT, SETTLE, ask, codes, new_person, replacing, stay, updated
from support import network
from support.network import bundles, check

ADJUSTER = "insurer-a-adjuster"
LIMIT_FEN = 10_000_00  # the product pays the whole bill up to it


class History:
    """One person's stay. Its versions state their order, by replaced invoices or by times."""

    def __init__(self, serial, amounts):
        self.person, self.number, self.id, self.versions = new_person(), f"R{serial}", "", []
        by_time = amounts.random() < 0.5
        for version, yuan in enumerate(amounts.sample(range(500, 14_000), amounts.randint(1, 4))):
            invoice = f"6{serial:04}{0 if by_time else version}"
            bundle = stay(self.person, self.number, {invoice: yuan}, first=(0, "00:01"), last=(0, "00:02"))
            if by_time:
                bundle = updated(bundle, 9 - version)
            elif version:
                bundle = replacing(bundle, f"6{serial:04}{version - 1}")
            self.versions.append((bundle, yuan * 100))
        self.total = self.versions[-1][1]

    def split(self, net):
        return net.questions.ask(net.profile(CLERK), f"/v1/stays/{self.id}")[0]

    def send(self, net, bundle, total, at_counter):
        status, answer = net.post(CLERK, SETTLE + "?wait_ms=30000" if at_counter else f"{REPORT}?paid={total}", bundle)
        row, = answer.get("discharges", [answer])
        if status == 200 and at_counter and not row["receipt_missing"]:
            net.post(CLERK, f"/v1/stays/{row['stay']}/leave", {"paid_fen": row["paid_fen"] + row["due_now_fen"]})
        elif not at_counter and status != 200:  # the total is older than the counter's, so the bill comes without it
            row, = ask(net, REPORT, bundle)["discharges"]
        check(not row.get("code") or codes(row) in (["earlier_version"], ["order_unknown"]), f"{self.number}: {answer}")

    def settled_split(self, net):
        """A clerk does what the tasks about money ask for."""
        split = self.split(net)
        if split["total"] != self.total:
            return None
        if split["receipt_missing"] or (split["complete"] and (split["due_now_fen"] or split["at_counter"])):
            net.cli(CLERK, "counter", "leave", self.id, f"--paid={(split['paid_fen'] + split['due_now_fen']) / 100:.2f}", network.ACCEPT, fine=None)
            return None
        return split if split["complete"] else None


def balance(entries, account):
    return sum(one["amount_fen"] * ((one["credit"] == account) - (one["debit"] == account)) for one in entries)


def check_money(net, history):
    history.id = net.cli(CLERK, "counter", "show", history.number)["stay"]
    split = network.wait_for(f"{history.number} is settled with its newest bill", 90, lambda: history.settled_split(net), 0.3)
    payer, = split["payers"]
    grant = min(history.total, LIMIT_FEN)
    check(payer["granted_fen"] == grant, f"{history.number} is granted {grant}: {split}")
    cash = net.cli(CLERK, "journal", "list", "--stay", history.id)["entries"]
    check(balance(cash, "patient") == -balance(cash, "cash") == history.total - payer["to_hospital_fen"], f"the hospital has the bill: {cash} {split}")
    found = {}

    def has_moved():
        bank = net.cli(ADJUSTER, "journal", "list", "--claim", payer["claim"])["entries"]
        owed = sum(one["overpayment_fen"] for one in net.cli(ADJUSTER, "claim", "overpayments")["overpayments"] if one["claim"] == payer["claim"])
        found.update(bank=bank, owed=owed)
        return balance(bank, "test_bank") == -balance(bank, "payee") == grant + owed - payer["to_hospital_fen"]

    try:
        network.wait_for(f"the money of {history.number}, less overpayments, is its grant", 60, has_moved, 0.3)
    except network.Failed as failed:
        raise network.Failed(f"{failed}: {found} {split}") from None


def test(make, options):
    net, chance = make(), random.Random(options.seed)
    net.start()
    # Three persons have each history, and their messages take different ways.
    histories = [History(serial, random.Random(options.seed * 1000 + serial // 3)) for serial in range(options.stays)]
    net.enrol([one.person for one in histories], product=net.publish(bundles.product("full-indemnity")))
    queues = []
    for one in histories:
        messages = one.versions + chance.choices(one.versions, k=chance.randint(0, 2))
        queues.append([(one, net, *version, chance.random() < 0.4) for version in chance.sample(messages, len(messages))])
    with ThreadPoolExecutor(6) as pool:
        for turn in range(max(map(len, queues))):
            list(pool.map(lambda message: History.send(*message), [one[turn] for one in queues if turn < len(one)]))
            if turn < 3:
                net.kill(killed := chance.choice(("hospital-a", "insurer-a")))
                net.start(killed)
                network.wait_for("the node is back", 60, lambda: (net.status(killed, quiet=True) or {}).get("ready"))
        list(pool.map(lambda one: check_money(net, one), histories))
    tasks = net.cli(CLERK, "task", "list")["tasks"]
    check(not tasks, f"no task remains: {tasks}")
    print(f"{len(histories)} stays in {sum(map(len, queues))} messages end with their newest bills and grants")


network.main(test, seed=1, stays=24)
