"""The network that release 0.4 left behind opens with the same claims and amounts. It upgrades node by node, and that release's
command line works with today's nodes. The network and the programs are in the shared test data."""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from consortium import release
from consortium.release_b37aa018 import OLD_NODES, PERSONS, Client, open_completely, stored, unpack_network
from support import network
from support.network import bundles, check


def leaves_no_plain_files(net):
    for node in network.NODES:
        left = [file for folder in ("payment-service", "notices") for file in (net.data(node) / folder).rglob("*") if file.is_file()]
        check(not left, f"{node} still has {len(left)} unencrypted files, such as {left[:1]}")


def run_together(net, data):
    release.unpack(net, data / "programs.tar.zst")
    net.own_programs = {node: net.root / "baoliand" for node in OLD_NODES}
    release.start_stored(net, *network.NODES)
    old, new = Client(net, net.root / "baolian"), Client(net, net.programs.cli)
    listed = {one["claim"] for one in old("bureau-auditor", "claim", "list")["claims"]}
    check(listed == {one["claim"] for one in stored(data, "claims")["claims"]}, "the old command line lists the stored claims")
    for rank, insurer in enumerate(("insurer-a", "insurer-b"), 30):
        net.enrol(list(PERSONS.values()), insurer, net.publish(bundles.product("full-indemnity") | {"payer_rank": rank}, insurer))
    for amount in (15_000, 14_000):
        splits = [old.settle("hospital-a", amount), new.settle("hospital-b", amount)]
    old.prove("hospital-a-compliance", splits[0]["payers"][0]["claim"], (old.program, new.program))
    new.prove("hospital-b-compliance", splits[1]["payers"][0]["claim"], (old.program, new.program))

    net.kill(*OLD_NODES)
    net.own_programs.clear()
    release.start_stored(net, *OLD_NODES)
    for payer, insurer in zip(old.settle("hospital-b", 13_000)["payers"], ("insurer-a", "insurer-b")):
        check(old(f"{insurer}-compliance", "audit", "payout", payer["claim"], "--open")["holds"], "old and new decisions recompute")
    release.stop_cleanly(net)


def test(make, options):
    data = pathlib.Path(options.data) / "release-dbe27630"
    if not data.is_dir():
        print(f"not run: {data} is missing")
        return network.SKIPPED
    net = unpack_network(make, data)
    open_completely(net, data)
    leaves_no_plain_files(net)
    if network.old_programs_run(data / "programs.tar.zst"):
        run_together(unpack_network(make, data), data)
    return 0


network.main(test)
