"""A bureau that is no regulator cannot show a bill with its decisions, and names the regulator. Two persons there request
the bill under an order and see it."""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network

KINDS = {"hospital-a": "hospital", "insurer-a": "insurer", "bureau": "medical_insurance", "regulator": "regulator"}
PERSON = "999999198504040046"


def test(make, _):
    network.NODES[:] = KINDS
    net = make(institutions=[f"{name}:Name of {name}:{kinds}:vote" for name, kinds in KINDS.items()])
    net.start()
    insured_stays.insure(net, PERSON, insured_stays.publish(net, "full-indemnity"))
    claim = insured_stays.report(net, 1, PERSON, [("surgery", 4200.0, "A")])["claims"][0]["claim"]
    network.wait_for("the claim is paid", 60, lambda: net.cli("insurer-a-adjuster", "claim", "show", claim)["state"] == "closed")

    order = net.root / "order.json"
    request = ("audit", "request-bill", claim, "--order", "order 17", "--output", order)
    refused = net.cli("bureau-officer", *request, fine=(3,))
    network.check("Name of regulator" in refused["message"], f"the bureau names the regulator: {refused}")
    network.check(not order.exists(), "nothing is asked of the hospital")
    net.cli("regulator-officer", *request)
    net.cli("regulator-compliance", "audit", "approve", order)
    shown = net.cli("regulator-officer", "audit", "claim", claim, "--recompute")
    network.check(shown["holds"] and shown["bill"]["items"][0]["amount_fen"] == 420000, f"the bill: {shown}")


network.main(test)
