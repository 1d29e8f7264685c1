"""The stored networks of protocol version 4 pass the checks of release_version3.py, and what version 4 left open in them goes on.
tests/golden/release_steps_version4.py has what happened in them."""

import argparse
import json
import pathlib
import shutil
import sys
from typing import Any, Callable

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from claims import accounts
from consortium import release, release_version3
from support import network, shifted_clock
from support.network import Network, check, wait_for


def replay_old_year(net: Network, known: dict[str, Any]) -> None:
    """The first of two stays falls by another 1,000.00. In the Raft network, their first decisions are of version 3."""
    accounts.settle(net, json.loads(json.dumps(known["earlier_bill"]).replace("7000.0", "6000.0")), "hospital-b")
    wait_for("both payers decide again on the second stay", 60, lambda: [400_000, 100_000] == [
        one.get("granted_fen") for one in net.cli("hospital-b-registrar", "counter", "show", "ZY-61")["payers"]])


def set_off_the_rest(net: Network, known: dict[str, Any]) -> None:
    paid = accounts.settle(net, accounts.bill_of(101, known["overpaid"], 2500.0), "hospital-b")
    check(paid == 65_000, f"an old overpayment of 1,850.00 is set off: {paid}")


def fetch_notices(net: Network, _known: dict[str, Any]) -> None:
    """As a printer did before the upgrade. These notices stay delivered."""
    shutil.rmtree(net.data("bureau") / "notices")


def leave_notices(net: Network, known: dict[str, Any]) -> None:
    """Nobody has fetched the notice of the erasure, so its answer changes. The file of one payment is damaged."""
    known["answers"] = [one for one in known["answers"] if one["command"] != ["audit", "erasure", "--person", known["to_erase"]]]
    folder = net.data("insurer-a") / "payment-service"
    known["payments"] = [json.loads(file.read_text(encoding="utf-8")) for file in folder.glob("*.json")]
    (folder / f"{'0' * 64}.json").write_text("{")


def check_plain_files(net: Network, known: dict[str, Any]) -> None:
    left = [file for pattern in ("payment-service/*", "notices") for file in net.directory.glob(f"nodes/*/data/{pattern}")]
    check(not left, f"files are still there: {left}")
    listed = {(one["reference"], one.get("payee")) for one in net.cli("insurer-a-adjuster", "payment", "list", "--payees")["payments"]}
    check(known["payments"] and {(one["reference"], one["instruction"]["payee"]) for one in known["payments"]} <= listed, f"payments: {listed}")
    check("personal-accounts/" in str(net.status("bureau")["warnings"]), "the bureau is told to move its tables")
    person = ("--person", known["to_erase"])
    check(net.cli("bureau-officer", "audit", "erasure", *person)["records"][0]["reason"] == "notice", "a file that nobody fetched is no delivery")
    wait_for("a clerk delivers the notice", 30,
             lambda: "erasure" in [one["kind"] for one in net.cli("bureau-officer", "notice", "deliver", *person)["notices"]])


def finish_erasure(net: Network, known: dict[str, Any], clock: shifted_clock.Clock) -> None:
    clock.move(4 * accounts.DAY_S)  # past the time to object
    wait_for("an old request is carried out", 60,
             lambda: net.cli("bureau-officer", "audit", "erasure", "--person", known["to_erase"])["records"][0]["state"] == "erased")


def test(make: Callable[[], Network], _options: argparse.Namespace) -> None:
    for consensus in ("pbft", "raft"):
        net = make()
        known, clock = release_version3.open_stored(net, "version4", consensus, leave_notices if consensus == "pbft" else fetch_notices)
        if consensus == "pbft":
            check_plain_files(net, known)
            release_version3.go_on(net, known)
        replay_old_year(net, known)
        set_off_the_rest(net, known)
        finish_erasure(net, known, clock)
        release.stop_cleanly(net)


if __name__ == "__main__":
    network.main(test)
