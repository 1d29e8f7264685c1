"""The stored networks of protocol version 3 open completely: every block is executed again to the same header, and all reads as it
was written down. The PBFT network goes on. tests/golden/release_steps.py has what happened in them."""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from claims import accounts
from support import network, shifted_clock
from consortium import release
from support.dashboard import counted
from support.network import check

CLERK = "hospital-a-registrar"


def as_far_as_known(found, known):
    """Without the fields that later programs have added."""
    if isinstance(found, dict) and isinstance(known, dict):
        return {name: as_far_as_known(value, known[name]) for name, value in found.items() if name in known}
    if isinstance(found, list) and isinstance(known, list) and len(found) == len(known):
        return [as_far_as_known(*pair) for pair in zip(found, known)]
    return found


def same_answers(net, known):
    for one in known["answers"]:
        found = as_far_as_known(net.cli(one["profile"], *one["command"]), one["answer"])
        check(found == one["answer"], f"{one['command']} answers {found}, it was {one['answer']}")


def open_stored(net: network.Network, name: str, consensus: str, before_start=lambda net, known: None) -> tuple[dict, shifted_clock.Clock]:
    """Leaves the nodes running. Returns what was written down, and their clock."""
    known = release.written_down(name, consensus)
    clock = release.return_to_network(net, name, consensus, known)
    before_start(net, known)
    release.open_network(net, f"{name} {consensus}", known)
    same_answers(net, known)
    return known, clock


def correct_old_stay(net, known):
    """The bill falls by 500.00, of which the second insurer had paid 90 %. Its benefit stays."""
    accounts.settle(net, json.loads(json.dumps(known["bill"]).replace("11500.0", "11000.0")))
    split = net.cli(CLERK, "counter", "show", "ZY-INJURY")
    check([(one["pays_fen"], one["benefit_fen"]) for one in split["payers"]] == [(1_000_000, 0), (91_000, 10_000)], f"the third bill: {split}")
    check(net.cli("insurer-b-compliance", "audit", "payout", split["payers"][1]["claim"], "--open")["holds"], "old and new decisions recompute")
    accounts.expect(net, CLERK, "insurer-b", f"{network.bundles.today():%Y-%m}", sum_fen=-45_000, state="open")


def count_old_claims(net, known):
    """The program of version 3 kept no totals, so there the dashboard begins with the state."""
    year = int(known["month"][:4])
    total = counted(net, "insurer-b-adjuster", f"?from={year - 1}-01&to={year + 1}-12")["total"]
    claims = [one for one in net.cli("insurer-b-adjuster", "claim", "list")["claims"] if one["state"] not in ("withdrawn", "void")]
    check(total["claims"] == len(claims) > 0 and total["automatic"] is not None, f"{len(claims)} claims: {total}")


def go_on(net, known):
    count_old_claims(net, known)
    correct_old_stay(net, known)
    paid = accounts.settle(net, accounts.bill_of(100, known["insured"], 8000.0))
    check(paid == 700_000, f"an opening balance of 3,000.00 counts against the limit of 10,000.00: {paid}")
    accounts.confirm(net, CLERK, "insurer-b", known["month"], reference="BANK-2")
    accounts.expect(net, "insurer-b-adjuster", "hospital-a", known["month"], state="settled", sum_fen=636_000)
    release.use_letter_and_code(net, known)


def test(make, _options):
    for consensus in ("pbft", "raft"):
        net = make()
        known, _ = open_stored(net, "version3", consensus)
        if consensus == "pbft":
            go_on(net, known)
        release.stop_cleanly(net)


if __name__ == "__main__":
    network.main(test)
