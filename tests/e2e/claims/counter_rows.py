"""The counter's own rows: what an answer says was recorded, a row that cannot be read, and the hashes that go with an erasure."""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from erasure.destruction import PAID, World
from support import insured_stays, local_rows, network
from support.network import bundles, check, wait_for

HOSPITAL, CLERK = "hospital-a", "hospital-a-registrar"
BILL_CONFLICTS, STAY_INBOXES = 177, 78
OLD_MARKS = (225, 226, 227)  # of release 0.4, by stay


def bill(net, number, yuan=50000, **details):
    bundle = insured_stays.settled_bundle(net, number, PAID, [(f"implant {number}", yuan, "C", f"X{number}")], {"basic-pool": 0})
    return bundles.with_details(bundle, **details)


def file_of(net, bundle):
    file = net.root / "bill.json"
    file.write_text(json.dumps(bundle))
    return file


def screen(net, *arguments):
    return net.run(net.programs.cli, "--profile", net.profile(CLERK), *arguments).stdout


def show(net, number):
    return net.cli(CLERK, "counter", "show", f"ZY-DEMO-{number:05}")


def stated_amounts(net):
    status, refusal = net.post(CLERK, "/v1/discharges?paid=50000.00", bill(net, 1))
    check(status == 400 and "in fen" in refusal["message"], refusal)
    answer, = net.post(CLERK, "/v1/discharges?paid=50000", bill(net, 1))[1]["discharges"]
    check((answer["outcome"], answer["reversed"], answer["paid_fen"]) == ("filed", False, 50_000), answer)
    text = screen(net, "discharge", file_of(net, bill(net, 1)), "--paid", "50000.00")
    check("has paid in all: 50,000.00" in text, text)


def reversal(net, number):
    """Returns the record of the bill."""
    wait_for("the decision", 60, lambda: show(net, number)["complete"], 0.3)
    cancelled = file_of(net, bill(net, number, cancelled=True))
    for is_repeated in (False, True):
        answer, = net.cli(CLERK, "discharge", cancelled)["discharges"]
        check((answer["outcome"], answer["reversed"], answer["repeated"]) == ("filed", True, is_repeated) and "paid_fen" not in answer, answer)
    for command in (("discharge", cancelled), ("stay", "list")):
        text = screen(net, *command)
        check("  reversed  " in text and "  filed  " not in text, text)
    return answer["record"]


def unreadable_split(net):
    stay = net.cli(CLERK, "counter", "settle", file_of(net, bill(net, 2)), network.ACCEPT, "--wait-ms", 30000)["stay"]
    damaged = bytes([BILL_CONFLICTS]) + bytes.fromhex(stay) + bytes(32)
    with local_rows.of_node(net, HOSPITAL) as rows:
        rows.put(damaged, bytes(80))
    refusal = net.cli(CLERK, "counter", "leave", stay, "--paid", "1.00", fine=(1, 2, 3, 4))
    with local_rows.of_node(net, HOSPITAL) as rows:
        rows.delete(damaged)
    split = show(net, 2)
    check(split["at_counter"] and split["paid_fen"] == 0, f"a refused request stores no receipt: {refusal}, {split}")
    net.cli(CLERK, "counter", "leave", stay)


def marks(net, number=None):
    """`number`: this stay first gets the marks that release 0.4 left."""
    stay = number and bytes.fromhex(show(net, number)["stay"])
    with local_rows.of_node(net, HOSPITAL) as rows:
        for table in OLD_MARKS if stay else ():
            rows.put(bytes([table]) + stay + bytes(32), bytes(80))
        return rows.keys(STAY_INBOXES, *OLD_MARKS)


def erasure(w, record, of_erased):
    """The person's other stay keeps its marks."""
    net, before = w.net, marks(w.net, 2)
    check({STAY_INBOXES, *OLD_MARKS} <= {key[0] for key in of_erased} & {key[0] for key in before - of_erased}, "both stays have marks")
    net.cli(CLERK, "record", "erase", "--person", PAID, "--record", record, "--form", "E-1")
    wait_for("the notice", 30, lambda: all(row["reason"] != "notice" for row in net.cli(CLERK, "audit", "erasure", "--person", PAID)["records"]))
    w.move(4)
    wait_for("the hospital's receipt", 90, lambda: w.answers(PAID, record).get(HOSPITAL) in ("kept", "destroyed"), 0.5)
    after = marks(net)
    check(after == before - of_erased, f"left: {[key[0] for key in after & of_erased]}, lost: {[key[0] for key in before - of_erased - after]}")


def settle_refund(net, number):
    wait_for("the decision on the reversal", 60, lambda: show(net, number)["complete"], 0.3)
    net.cli(CLERK, "counter", "leave", (split := show(net, number))["stay"], f"--paid={(split['paid_fen'] + split['due_now_fen']) / 100:.2f}")


def test(make, _options):
    w = World(make)
    net = w.net
    net.enrol([PAID], product=insured_stays.publish(net, "tyynb-demo-2026"))
    stated_amounts(net)
    record = reversal(net, 1)
    settle_refund(net, 1)
    of_first = marks(net, 1)
    unreadable_split(net)
    reversal(net, 2)
    net.cli(CLERK, "discharge", file_of(net, bill(net, 3, cancelled=True)), fine=(3,))  # overtakes its bill
    erasure(w, record, of_first)
    answer, = net.cli(CLERK, "discharge", file_of(net, bill(net, 3)), fine=(3,))["discharges"]
    check("earlier_version" in [one["code"] for one in answer["faults"]], f"the cancellation outlasts another stay's erasure: {answer}")


if __name__ == "__main__":
    network.main(test)
