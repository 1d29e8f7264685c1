"""A claim whose bill is destroyed keeps its grant, but not an overpayment that its year has ended."""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from erasure.destruction import ADJUSTER, OFFICER, PAID, World
from support.network import bundles
from support import insured_stays
from support import network
from support import shifted_clock
from support.network import check, wait_for

CLERK = "hospital-a-registrar"


def late_first_bill(w, first_yuan, returned=0):
    """`returned`: the yuan that the patient transfers after the destruction. Returns a function that reads the destroyed bill's first payer."""
    net = w.net
    net.enrol([PAID], product=insured_stays.publish(net, "tyynb-demo-2026"))
    stays = []
    files = [net.root / f"bill-{number}.json" for number in (1, 2, 3)]  # the year's first bill arrives last
    for number, file in enumerate(files, 1):
        items = [(f"implant {number}", first_yuan if number == 1 else 23000 - 1000 * number, "C", f"X{number}")]
        file.write_text(json.dumps(insured_stays.settled_bundle(net, number, PAID, items, {"basic-pool": 0})))
    for file in files[1:]:
        before = w.files("insurer-a")
        stays.append(net.cli(CLERK, "counter", "settle", file, network.ACCEPT, "--wait-ms", 30000)["stay"])
        net.cli(CLERK, "counter", "leave", stays[-1])
    bill = min(w.files("insurer-a") - before).split(".")[0]

    def payer():
        return net.cli(CLERK, "counter", "show", stays[1])["payers"][0]

    net.cli(CLERK, "counter", "reverse", stays[0])
    wait_for("the second bill bears the deductible", 60, lambda: payer()["kept_fen"] == 1_320_000, 0.3)
    claim = payer()["claim"]
    w.wait_state(claim, "closed")
    net.cli(OFFICER, "record", "erase", "--person", PAID, "--record", bill, "--form", "E-1")
    wait_for("the notice", 30, lambda: all(row["reason"] != "notice" for row in net.cli(OFFICER, "audit", "erasure", "--person", PAID)["records"]))
    w.move(4)
    wait_for("the insurer destroys the bill", 60, lambda: w.answers(PAID, bill).get("insurer-a") == "destroyed", 0.5)
    if returned:
        booked = net.cli(ADJUSTER, "claim", "money-back", claim, "--amount", f"{returned}.00", "--reference", "B-1")
        check(booked["kept_fen"] == 1_320_000 - 100 * returned, f"a repayment needs no bill: {booked}")
    first, *_ = net.cli(CLERK, "counter", "settle", files[0], network.ACCEPT, "--wait-ms", 30000)["payers"]
    # Nobody can compare it with the destroyed bill of the same day.
    net.cli(ADJUSTER, "claim", "review", first["claim"], "--verdict", "accept", "--reason", "another stay", network.ACCEPT)
    return payer


def whole_rise(w, returned):
    net, payer = w.net, late_first_bill(w, 22000, returned)
    wait_for("the overpayment ends", 60, lambda: payer()["kept_fen"] == 0, 0.3)
    check((payer()["granted_fen"], payer()["pays_fen"]) == (280_000, 1_600_000 - 100 * returned), payer())

    def is_only_debt_left():
        return [f"owes {returned}.00" in one.get("held_because", "") for one in net.cli(ADJUSTER, "claim", "cases")["cases"]] == ([True] if returned else [])

    wait_for("the only case is that of the returned money", 60, is_only_debt_left, 0.3)
    letter = net.cli(ADJUSTER, "letter", "deliver", payer()["claim"])["letter"]
    check(f"{13_200 - returned:,}.00 元应归您所有" in letter, letter)
    if returned:
        booking, = (one for one in net.cli(ADJUSTER, "payment", "list")["payments"] if one["state"] == "returned")
        done = net.cli(ADJUSTER, "claim", "cancel-money-back", booking["claim"], "--decision", booking["decision"], "--right-amount", "0", "--reason", "typo")
        check((done["payable_fen"], done["kept_fen"]) == (1_600_000, 0), f"the year grants the cancelled money: {done}")
    net.stop()


def partial_rise_before_later_payer(w):
    net, later = w.net, bundles.product("counter-top-up")
    # It pays nothing, so the hospital never has money to return.
    later["groups"][0].update(amount="900000.00", tiers=[{"above": "900000.00", "ratio": "1"}])
    net.enrol([PAID], product=net.publish(later))
    payer = late_first_bill(w, 10000)
    # The terms give 10,800 for 30,000, and 16,000 are paid.
    wait_for("the overpayment falls", 60, lambda: payer()["kept_fen"] == 520_000, 0.3)
    wait_for("the year is held", 60, lambda: any(one.get("held_by") == "bill_destroyed" for one in net.cli(ADJUSTER, "claim", "cases")["cases"]), 0.3)
    check(payer()["pays_fen"] == 1_600_000, payer())
    net.stop()


def test(make, _options):
    partial_rise_before_later_payer(World(make))
    shifted_clock.uninstall()
    for returned in (0, 200):
        whole_rise(World(make), returned)
        shifted_clock.uninstall()


if __name__ == "__main__":
    network.main(test)
