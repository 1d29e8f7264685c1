"""A bill goes to the wrong person and is corrected: what the two persons' lists, the letter and the counter say afterwards."""
from __future__ import annotations

import json
import re
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from support import network
from support.network import bundles, check, wait_for

CLERK, AUDITOR = "hospital-a-registrar", "bureau-auditor"
WRONG, RIGHT = "999999198504040046", "999999198806150011"
NAME = "示例患者"


def bill_file(net: network.Network, person: str, yuan: float) -> Path:
    bundle = bundles.stay(1, person, [("surgery", yuan, "A")])
    bundles.resources(bundle, "Patient")[0]["name"] = [{"text": NAME}]
    file = net.root / "bill.json"
    file.write_text(json.dumps(bundle), encoding="utf-8")
    return file


def check_lists(net: network.Network) -> None:
    for number, mark in (WRONG, "to_other_person"), (RIGHT, "from_other_person"):
        rows = net.cli(AUDITOR, "audit", "person", "--number", number)["accesses"]
        of_staff = [(row["opened"], row.get("corrected")) for row in rows if "opened" in row]
        check(of_staff == [("decision", mark), ("letter", mark)], f"the bureau's own readers: {rows}")
        check([row.get("corrected") for row in rows if row["purpose"] == "TREAT"] == [mark], f"the reader of the source: {rows}")
        file = net.root / f"{mark}.json"
        net.cli(AUDITOR, "fhir", "audit-event", "--person", number, "--output", file)
        check(file.read_text("utf-8").count(mark) == sum("corrected" in row for row in rows), "FHIR has the same marks")


def test(make, _options):
    net = make()
    net.start()
    net.enrol([WRONG], product=net.publish(bundles.product("full-indemnity")))
    consent = net.cli(CLERK, "consent", "list", "--person", WRONG)["consents"][0]["consent"]
    check(net.post("hospital-b-doctor", f"/v1/consents/{consent}/revoke", {"form": "F-1"})[0] == 403, "a doctor's word ends no insurer's consent")
    first = net.cli(CLERK, "counter", "settle", bill_file(net, WRONG, 4000.0), network.ACCEPT, "--wait-ms", 30000)
    claim = first["payers"][0]["claim"]
    records = net.cli("hospital-a-doctor", "record", "find", "--person", WRONG)["records"]
    net.cli("hospital-a-doctor", "record", "read", next(one["record"] for one in records if one["class"] == "document"))
    net.equal_roots()
    net.cli(AUDITOR, "audit", "claim", claim)
    settle = (net.programs.cli, "--profile", net.profile(CLERK), "counter", "settle", bill_file(net, RIGHT, 4000.0))
    done = net.run(*settle, fine=(3,))
    while asked := re.search(r"--accept (\w{64})", done.stderr):
        done = net.run(*settle, "--accept", asked[1], fine=(0, 3))
    screen = done.stdout
    check("for another person" in screen and "do not collect twice" in screen, f"the clerk is told of the first stay: {screen}")
    second = net.cli(CLERK, "counter", "settle", bill_file(net, RIGHT, 4000.0), network.ACCEPT)
    wait_for("the reversal is decided", 60, lambda: net.cli(CLERK, "counter", "show", first["stay"], fine=None).get("complete"))
    net.equal_roots()
    letter = net.cli("bureau-officer", "letter", "deliver", claim, "--language", "en")["letter"]
    check("another patient's bill" in letter and NAME not in letter and "Stay:" not in letter, f"the wrong person's letter: {letter}")
    check_lists(net)

    check(net.cli(CLERK, "counter", "show", second["stay"])["complete"], "the clerk sees a final split")
    net.cli(CLERK, "discharge", bill_file(net, RIGHT, 3000.0), network.ACCEPT)
    files = net.profile("hospital-a-cashier").with_suffix("")
    net.cli("hospital-a-security", "member", "new", files, "--role", "data_officer")
    net.cli("hospital-a-security", "member", "enrol", f"{files}.request.json")
    net.cli("hospital-a-cashier", "counter", "show", second["stay"])
    net.cli(CLERK, "counter", "show")
    left = net.cli(CLERK, "counter", "leave", second["stay"], fine=None)
    check(left.get("receipt_missing"), f"no amount is recorded that the clerk has not seen: {left}")

    net.cli(CLERK, "counter", "leave", second["stay"], "--paid=3000.00")
    moved, = net.cli(CLERK, "discharge", bill_file(net, "999999198001010070", 3000.0), network.ACCEPT)["discharges"]
    third = net.cli(CLERK, "counter", "show", moved["encounter"])
    check((third["paid_fen"], third["due_now_fen"]) == (0, 0) and not net.cli(CLERK, "journal", "list", "--stay", third["stay"])["entries"],
          f"nothing is assumed of a patient who has paid under another number, or asked again: {third}")


if __name__ == "__main__":
    network.main(test)
