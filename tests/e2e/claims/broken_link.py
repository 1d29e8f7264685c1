"""An insurer and a hospital cannot reach each other; everybody else reaches both. The insurer says that the released bill
did not arrive, the hospital deposits it with the bureau, and the bureau's node delivers it and countersigns."""

import json
import pathlib
import socket
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support import shifted_clock

PERSON = "999999196001010001"
ENDS = ("hospital-a", "insurer-a")


def keys(net):
    """Consensus keys of the nodes at both ends."""
    genesis = json.loads(net.genesis.read_text(encoding="utf-8"))
    nodes = {one["id"]: one["nodes"][0]["consensus_key"] for one in genesis["institutions"]}
    return [nodes[net.institution(end)] for end in ENDS]


def operations(net, claim):
    entries = net.cli("insurer-a-adjuster", "claim", "timeline", claim)["entries"]
    return [entry["operation"] for entry in entries]


def test(make, _):
    net = make()
    clock = shifted_clock.install(net.programs, net.root)
    silent = socket.create_server(("127.0.0.1", 0))  # a server of this test that never answers
    address = f"127.0.0.1:{silent.getsockname()[1]}"
    for end, other in zip(ENDS, reversed(keys(net))):
        net.configure(end, peer_addresses=f'{{ "{other}" = "{address}" }}')
    net.start()
    insured_stays.insure(net, PERSON, insured_stays.publish(net, "full-indemnity"))
    clock.move(600)
    claim = insured_stays.report(net, 1, PERSON, [("surgery", 4_200.0, "A")])["claims"][0]["claim"]
    network.wait_for("the bill is released", 60, lambda: "records.release" in operations(net, claim), every=1)
    network.check("claims.not_received" not in operations(net, claim), "the hospital has an hour")
    clock.move(3600)
    network.wait_for("the bill comes by way of the bureau", 240,
                     lambda: "records.receive" in operations(net, claim), every=1)
    seen = operations(net, claim)
    network.check("claims.not_received" in seen and "records.deposit" in seen, f"it was deposited: {seen}")
    network.wait_for("the hospital's signature is asked for", 60, lambda: "claims.ask" in operations(net, claim), every=1)
    clock.move(24 * 3600 + 60)
    network.wait_for("the claim is closed", 240,
                     lambda: net.cli("insurer-a-adjuster", "claim", "show", claim)["state"] == "closed", every=1)
    net.equal_roots()
    print("a bill came by way of the bureau, whose node countersigned too")
    return 0


network.main(test)
