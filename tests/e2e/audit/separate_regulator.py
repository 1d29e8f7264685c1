"""A bureau that is no regulator cannot show a bill with its decisions, and names the regulator. Two persons there request
the bill under an order and see it. Both authorities, and a phone at the bureau, get a bill without a claim from its hospital."""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support.phone import Phone

KINDS = {"hospital-a": "hospital", "insurer-a": "insurer", "bureau": "medical_insurance", "regulator": "regulator"}
PERSON, UNINSURED = "999999198504040046", "999999197001010017"


def bill_without_claim(net):
    items = [("surgery", 900.0, "A")]
    bill = insured_stays.report(net, 2, UNINSURED, items)["record"]
    net.cli("hospital-a-doctor", "record", "read", bill, "--purpose", "TREAT")
    net.cli("hospital-a-registrar", "stay", "list", "--person", UNINSURED)
    for authority, topics in (("regulator", ["stays"]), ("bureau", ["stays", "audit"])):
        file = net.root / f"{authority}.json"
        answer = net.cli(f"{authority}-compliance", "audit", "person", "--number", UNINSURED, "--prove", file, "--single-file")
        found = [row["record"] for row in answer["accesses"]], [row["topic"] for row in answer["questions"]], answer["left_out"]
        network.check(found == ([bill], topics, []), f"{authority}: {answer}")
        signer = net.cli(f"{authority}-compliance", "verify", file, "--genesis", net.genesis)["signed_by"]
        network.check(signer == f"Name of {authority}", signer)
    phone = Phone(net, "bureau-officer").admit(UNINSURED).register()
    answer = phone.ask("accesses")
    network.check([row["roles"] for row in answer["accesses"]] == [["clinician"]], f"the phone has the access: {answer}")
    asked = [(row["topic"], "member" in row) for row in answer["questions"]]
    network.check(asked == [("stays", False), ("audit", False), ("audit", False)], f"no ids, and no own look: {answer}")
    network.check(insured_stays.report(net, 2, "999999197001010025", items, corrects=True)["corrected"], "the stay was another person's")
    answer = phone.ask("accesses")
    network.check(answer["accesses"] == [] and "corrected_stays" in str(answer["left_out"]), f"so the phone hides it: {answer}")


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
    bill_without_claim(net)
    net.cli("hospital-a-registrar", "stay", "list", "--person", PERSON)  # so the hospital states this person's bills
    answer = net.cli("regulator-compliance", "audit", "person", "--number", PERSON)
    network.check(answer["accesses"] and "reversed_bills" not in str(answer["left_out"]), f"they agree with the chain: {answer}")


network.main(test)
