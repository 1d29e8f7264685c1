"""The access with which the insurer opens a letter for a counter expires without a quorum. Afterwards the counter gets the letter."""

import pathlib
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network

PERSON = "999999198001010018"
REGISTRAR = "hospital-a-registrar"
STOPPED = ("hospital-b", "insurer-b")
EXPIRY_S = 70  # a transaction holds for 60 s


def test(make, _):
    net = make()
    net.start()
    insured_stays.insure(net, PERSON, insured_stays.publish(net, "full-indemnity"))
    claim = insured_stays.report(net, 1, PERSON, [("surgery", 4200.0, "A")])["claims"][0]["claim"]
    network.wait_for("paid", 60, lambda: net.cli("insurer-a-adjuster", "claim", "show", claim)["state"] == "closed")
    net.kill(*STOPPED)
    first = net.begin_post(REGISTRAR, f"/v1/claims/{claim}/letter", {})
    time.sleep(EXPIRY_S)
    network.check("4,200.00" not in first.communicate()[0], "a letter without a recorded access")
    net.start(*STOPPED)
    network.wait_for("ready again", 90, lambda: all(net.status(name)["ready"] for name in network.NODES))

    def letter():
        status, answer = net.post(REGISTRAR, f"/v1/claims/{claim}/letter", {})
        network.check(status in (200, 503), f"{status} {answer}")
        return answer.get("letter")

    network.check("4,200.00" in network.wait_for("the letter", 90, letter, every=1), "the letter has the payout")
    accesses = net.cli("bureau-auditor", "audit", "person", "--number", PERSON)["accesses"]
    network.check(sum("letter_for_name" in one for one in accesses) == 1, f"one entry for the letter: {accesses}")


network.main(test)
