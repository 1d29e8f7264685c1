"""What single stored networks have left open goes on with today's programs. release.py takes these steps, and
tests/golden/README.md says what happened in each network."""

import datetime
import json
import pathlib
import shutil
from typing import Any

from claims import accounts
from support import evaluators, insured_stays, network
from support.dashboard import counted
from support.log_senders import write
from support.network import Network, bundles, check, wait_for

CLERK, ADJUSTER = "hospital-a-registrar", "insurer-a-adjuster"
CENTRE = "hospital-b-registrar"  # since release 0.5, hospital B is also a clearing centre


def pay_under_old_policy(net, known):
    evaluators.wait_until_paid(net, insured_stays.report(net, 50, known["insured"], [("surgery", 300.0, "A")]))


def use_letter_and_code(net, known):
    waiting = net.cli("insurer-a-adjuster", "letter", "list")["letters"]
    check(waiting, "letters of that time wait")
    net.cli("insurer-a-adjuster", "letter", "deliver", waiting[0]["claim"])
    codes = net.root / "codes.txt"
    codes.write_text(f"{known['unused_code']['person']} {known['unused_code']['code']}\n", encoding="utf-8")
    product = net.cli("insurer-a-adjuster", "product", "register", *bundles.cover())["product"]
    enrolled = net.cli("insurer-a-adjuster", "policy", "enrol", "--product", product, *bundles.cover(), "--person",
                       known["unused_code"]["person"], "--codes", codes)
    check(enrolled["attested"], f"the code of that time counts: {enrolled}")
    net.equal_roots()


def correct_final_payout(net, _known):
    """Version 2 has paid 4,200.00 for stay 3. A correction cannot lower that, so it becomes a case."""
    file = net.root / "corrected.json"
    file.write_text(json.dumps(bundles.stay(3, "999999195001010034", [("surgery", 3200.0, "A")])), encoding="utf-8")
    net.cli(CLERK, "discharge", file, network.ACCEPT, fine=(3,))
    wait_for("the insurer has a case", 60, lambda: "bill_corrected" in [one["case"] for one in net.cli("insurer-a-adjuster", "claim", "cases")["cases"]])


def correct(net, bill, amount, new_amount, hospital="hospital-a"):
    number = bundles.resources(bill, "Encounter")[0]["identifier"][0]["value"]
    version = net.cli(f"{hospital}-registrar", "counter", "show", number)["bill_version"]
    accounts.settle(net, json.loads(json.dumps(bill).replace(amount, new_amount)), hospital, corrects=version)


def correct_old_stay(net, known):
    """The bill falls by 500.00, of which the second insurer had paid 90 %. Its benefit stays."""
    correct(net, known["bill"], "11500.0", "11000.0")
    split = net.cli(CLERK, "counter", "show", "ZY-INJURY")
    check([(one["pays_fen"], one["benefit_fen"]) for one in split["payers"]] == [(1_000_000, 0), (91_000, 10_000)], f"the third bill: {split}")
    check(net.cli("insurer-b-compliance", "audit", "payout", split["payers"][1]["claim"], "--open")["holds"], "old and new decisions recompute")
    accounts.expect(net, CLERK, "insurer-b", f"{bundles.today():%Y-%m}", sum_fen=-45_000, state="open")


def count_old_claims(net, known):
    """The program of version 3 kept no totals, so there the dashboard begins with the state."""
    year = int(known["month"][:4])
    total = counted(net, "insurer-b-adjuster", f"?from={year - 1}-01&to={year + 1}-12")["total"]
    claims = [one for one in net.cli("insurer-b-adjuster", "claim", "list")["claims"] if one["state"] not in ("withdrawn", "void")]
    check(total["claims"] == len(claims) > 0 and total["automatic"] is not None, f"{len(claims)} claims: {total}")


def use_opening_balance(net, known):
    paid = accounts.settle(net, accounts.bill_of(100, known["insured"], 8000.0))
    check(paid == 700_000, f"an opening balance of 3,000.00 counts against the limit of 10,000.00: {paid}")


def settle_old_month(net, known):
    accounts.confirm(net, CLERK, "insurer-b", known["month"], reference="BANK-2")
    accounts.expect(net, "insurer-b-adjuster", "hospital-a", known["month"], state="settled", sum_fen=636_000)


def replay_old_year(net: Network, known: dict[str, Any]) -> None:
    """The first of two stays falls by another 1,000.00. In the Raft network, their first decisions are of version 3."""
    correct(net, known["earlier_bill"], "7000.0", "6000.0", "hospital-b")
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


def finish_erasure(net: Network, known: dict[str, Any]) -> None:
    evaluators.go_to(known["clock"], bundles.today() + datetime.timedelta(days=4))  # past the time to object
    wait_for("an old request is carried out", 60,
             lambda: net.cli("bureau-officer", "audit", "erasure", "--person", known["to_erase"])["records"][0]["state"] == "erased")


def leave_no_plain_files(net: Network, _known: dict[str, Any]) -> None:
    left = [file for folder in ("payment-service", "notices") for file in net.directory.glob(f"nodes/*/data/{folder}/**/*") if file.is_file()]
    check(not left, f"{len(left)} files are still unencrypted, such as {left[:1]}")


def end_doubt(net: Network, _known: dict[str, Any]) -> None:
    """The clerk discards the second bill of a stay, so the insurer can decide on the first."""
    (task,) = net.cli(CENTRE, "task", "list", "--kind", "order_unknown")["tasks"]
    net.cli(CENTRE, "task", "answer", task["id"], "--choice", "discard", "--accept", net.cli(CENTRE, "task", "show", task["id"])["fingerprint"])


def settle_draft(net: Network, _known: dict[str, Any]) -> None:
    draft = net.cli(CENTRE, "counter", "preview", "--draft", "ZY-70")["draft_id"]
    split = net.cli(CENTRE, "counter", "settle", "--draft", draft, "--wait-ms", 30000)
    check(split["payers"][0]["pays_fen"] == 60_000, f"the old draft is paid: {split}")


def use_shared_deductibles(net: Network, known: dict[str, Any]) -> None:
    """Of 1,000.00 each, the mother has used 600.00, and the child 700.00 under its birth certificate."""
    paid = [accounts.settle(net, accounts.bill_of(number, known[who], 900.0), "hospital-b") for number, who in ((102, "father"), (103, "newborn"))]
    check(paid == [50_000, 60_000], f"the rest of each deductible counts: {paid}")


def pay_heir(net: Network, known: dict[str, Any]) -> None:
    (task,) = net.cli(ADJUSTER, "task", "list", "--kind", "possible_death")["tasks"]
    policy, heir = net.cli(ADJUSTER, "claim", "show", task["subject"])["policy"], write(net, "heir.txt", known["heir"])
    for profile in ("insurer-a-registrar", ADJUSTER):
        net.cli(profile, "policy", "payee", policy, "--person-file", heir, "--form", "G-2")
    wait_for("the held order is paid", 60, lambda: net.cli(ADJUSTER, "claim", "show", task["subject"])["state"] in ("paid", "closed"))


def settle_at_outlet(net: Network, known: dict[str, Any]) -> None:
    bill = write(net, "bill.json", json.dumps(accounts.bill_of(104, known["at_outlet"], 200.0)))
    split = json.loads(net.run(net.programs.cli, "--profile", net.directory / "outlet" / "outlet.json", "--json", "counter", "settle", bill,
                               "--wait-ms", 30000).stdout)
    check(split["payers"][0]["pays_fen"] == 20_000, f"the outlet's key still counts: {split}")


def accept_invoice(net: Network, known: dict[str, Any]) -> None:
    (invoice,) = (one["invoice"] for one in net.cli(CENTRE, "invoice", "list", "--waiting")["invoices"])
    (scan,) = net.cli(CENTRE, "invoice", "show", invoice, "--output", net.root / "scans")["files"]
    check(pathlib.Path(scan).read_bytes() == b"%PDF-1.7\nwaits", "the scan is the one that was handed in")
    bill = write(net, "bill.json", json.dumps(accounts.bill_of(105, known["traveller"], 450.0)))
    (claim,) = net.cli(CENTRE, "invoice", "accept", invoice, "--bill", bill, "--checked", "CY-2")["claims"]
    wait_for("the invoice is paid", 60, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] in ("paid", "closed"))


OF_VERSION_3 = (count_old_claims, correct_old_stay, use_opening_balance, settle_old_month, use_letter_and_code)
OF_VERSION_4 = (replay_old_year, set_off_the_rest, finish_erasure)
OF_RELEASE_5 = (settle_draft, use_shared_deductibles, pay_heir, settle_at_outlet, accept_invoice)
NETWORKS_OF_5 = [f"golden 0.5 {name}" for name in ("pbft", "raft", "sm")]
BEFORE_CLAIMS_END = dict.fromkeys(NETWORKS_OF_5, end_doubt)
BEFORE_THE_START = {"golden version4 pbft": leave_notices, "golden version4 raft": fetch_notices}
ON_VERSION_4 = {
    "golden 91201db pbft": (pay_under_old_policy, use_letter_and_code, correct_final_payout),
    "golden version3 pbft": OF_VERSION_3,
    "golden version4 pbft": (check_plain_files, *OF_VERSION_3, *OF_VERSION_4),
    "golden version4 raft": OF_VERSION_4,
    **dict.fromkeys(NETWORKS_OF_5, (*OF_VERSION_3, *OF_RELEASE_5, *OF_VERSION_4)),
    "shared dbe27630 pbft": (leave_no_plain_files,)}
