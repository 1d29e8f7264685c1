"""Two nodes of release 0.4 and three of today settle claims together, and the other way round. Then the network upgrades node by
node. Each command line works with both kinds of node. The network and the programs are in the shared test data."""

import datetime
import json
import pathlib
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network, stored_networks
from support.network import bundles, check

TWO = ("hospital-b", "insurer-b")
THREE = ("hospital-a", "insurer-a", "bureau")
# The stored network has insured the persons of the examples.
PERSONS = {"hospital-a": "999999199005050058", "hospital-b": "999999197003030038"}


class Client:
    """One of the two command lines."""

    def __init__(self, net, program, clock):
        self.net, self.program, self.clock = net, program, clock

    def __call__(self, profile, *arguments):
        self.net.equal_roots()
        return json.loads(self.net.run(self.program, "--profile", self.net.profile(profile), "--json", *arguments).stdout)

    def settle(self, hospital, amount):
        """The first call for a hospital reports its stay, a later one corrects it. Returns the split."""
        file = self.net.root / "bill.json"
        number = 7000 + list(PERSONS).index(hospital)
        bundle = bundles.stay(number, PERSONS[hospital], [("surgery", amount, "A")])
        updated = datetime.datetime.now(bundles.ZONE) + datetime.timedelta(seconds=self.clock.shift_s)
        bundles.resources(bundle, "Claim")[0]["meta"] = {"lastUpdated": updated.isoformat(timespec="milliseconds")}
        file.write_text(json.dumps(bundle), encoding="utf-8")
        split = self(f"{hospital}-registrar", "counter", "settle", file, "--wait-ms", 30000)
        paid = [one["pays_fen"] for one in split["payers"]]
        check(paid == [1_000_000, amount * 100 - 1_000_000], f"the first insurer pays its limit, the second one the rest: {split}")
        self(f"{hospital}-registrar", "counter", "leave", split["stay"])
        return split

    def prove(self, profile, claim, verifiers):
        file = self.net.root / f"evidence-{time.monotonic_ns()}.json"
        self(profile, "audit", "log", "--kind", "claim", "--id", claim, "--prove", file)
        for program in verifiers:
            self.net.run(program, "verify", file, "--genesis", self.net.genesis)


def run_together(net, data, old_nodes):
    known, clock = stored_networks.return_to(net, data)
    stored_networks.unpack(net, data / "programs.tar.zst")
    net.own_programs = {node: net.root / "baoliand" for node in old_nodes}
    stored_networks.start(net)
    old, new = Client(net, net.root / "baolian", clock), Client(net, net.programs.cli, clock)
    listed = {one["claim"] for one in old("bureau-auditor", "claim", "list")["claims"]}
    check(listed == {one["claim"] for one in known["claims"]}, "the old command line lists the stored claims")
    for rank, insurer in enumerate(("insurer-a", "insurer-b"), 30):
        net.enrol(list(PERSONS.values()), insurer, net.publish(bundles.product("full-indemnity") | {"payer_rank": rank}, insurer))
    for amount in (15_000, 14_000):
        splits = [old.settle("hospital-a", amount), new.settle("hospital-b", amount)]
    old.prove("hospital-a-compliance", splits[0]["payers"][0]["claim"], (old.program, new.program))
    new.prove("hospital-b-compliance", splits[1]["payers"][0]["claim"], (old.program, new.program))

    for node in old_nodes:
        net.kill(node)
        del net.own_programs[node]
        stored_networks.start(net, node)
    for node in network.NODES:
        network.wait_for(f"{node} is ready", 60, lambda node=node: net.status(node)["ready"])
    for payer, insurer in zip(old.settle("hospital-b", 13_000)["payers"], ("insurer-a", "insurer-b")):
        check(old(f"{insurer}-compliance", "audit", "payout", payer["claim"], "--open")["holds"], "old and new decisions recompute")
    stored_networks.stop_cleanly(net)


def test(make, options):
    data = pathlib.Path(options.data) / "release-dbe27630"
    if not network.old_programs_run(data / "programs.tar.zst"):
        return network.SKIPPED
    for old_nodes in (TWO, THREE):
        run_together(make(), data, old_nodes)
    return 0


network.main(test)
