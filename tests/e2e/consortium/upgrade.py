"""A network of commit 90ad32a gets today's programs node by node under load, then protocol versions 2 to 4. Nothing that was
acknowledged is lost, all nodes have one chain, and the old `baolian verify` takes evidence made after the change."""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import evaluators
from support import network
from support.insured_stays import OldReport
from support.paid_claims import Claims
from consortium.verify_node import Verifier, save_checkpoint, stop

LAST = network.NODES[-1]  # the last node to be upgraded
VOTERS = network.NODES[:4]
READINGS = 20  # that show that the load goes on


def begin_with_old_programs(make, archive):
    net = make(options=network.old_chain(1))
    net.seal_for_old_programs(*network.NODES)
    net.run("tar", "--zstd", "-xf", archive, "-C", net.root)
    for node in network.NODES:
        net.own_programs[node] = str(net.root / "baoliand")
    net.start()
    return net


def wait_for_readings(net, when):
    before = net.count()
    network.wait_for(f"readings go on {when}", 60, lambda: net.count() >= before + READINGS, every=0.05)


def wait_until_it_votes(net, node, peer):
    """The peer has a new certificate with this validator's signature, although the others suffice."""
    genesis = json.loads(net.genesis.read_text(encoding="utf-8"))
    own = next(one for one in genesis["institutions"] if one["id"] == net.institution(node))
    index = genesis["epoch"]["validators"].index(own["nodes"][0]["consensus_key"])
    height = net.status(peer)["certified_height"]

    def signs():
        newest = net.cli(f"{peer}-compliance", "audit", "checkpoint")
        signers = [one["validator"] for one in newest["certificate"]["signatures"]]
        return int(newest["header"]["height"]) > height and index in signers

    network.wait_for(f"{peer} has a certificate that {node} signed", 60, signs)


def restart(net, node):
    """Three of four validators must vote. So readings without this one need the vote of each that was upgraded before."""
    peer = next(name for name in VOTERS if name != node)
    stop(net, node)
    wait_for_readings(net, f"without {node}")
    height = net.status(peer)["certified_height"]
    net.own_programs.pop(node, None)
    net.start(node)
    network.wait_for(f"{node} follows the chain", 60, lambda: net.status(node)["certified_height"] > height)
    print(f"{node} runs today's program since block {height}", flush=True)


def sign_switch(net, node, file):
    return net.cli(f"{node}-security", "gov", "upgrade", file, fine=None)


def check_refused(net, file):
    """One node runs the old program. The others tell their version a moment after they are connected."""
    name = net.status(LAST)["institution_name"]

    def only_one_is_named():
        answer = sign_switch(net, VOTERS[0], file)
        network.check(answer.get("code") == "not_certified" and name in answer["message"], f"{LAST} is old: {answer}")
        return f"not connected: {name}." in answer["message"]

    network.wait_for(f"only {LAST} is named", 30, only_one_is_named)
    network.check(not file.exists(), "a refused signature is not written")


def switch_version(net, file):
    """Nothing else is written meanwhile, so the first block of version 2 is still to come when the nodes are asked."""
    def sign_when_all_can_follow(node):
        def sign():
            answer = sign_switch(net, node, file)
            return None if answer.get("code") == "not_certified" else answer

        return network.wait_for(f"{node} knows that all nodes can follow", 30, sign)

    sign_when_all_can_follow(LAST)  # it has no validator: its signature may be refused, but must do no harm
    for node in VOTERS[:3]:
        answer = sign_when_all_can_follow(node)
        network.check("signatures" in answer, f"{node} signs the step to version 2: {answer}")
    network.check("height" in answer, f"the third of four institutions sends it: {answer}")
    for node in network.NODES:
        network.wait_for(f"{node} has version 2", 30,
                         lambda: net.cli(f"{node}-security", "gov", "nodes")["protocol_version"] == 2)  # noqa: B023
    print(f"protocol version 2 was decided in block {answer['height']}", flush=True)


def verify_with_old_program(net):
    """The old program knows evidence of version 1 only, which the API gives to who asks for no other."""
    empty = net.root / "empty"
    empty.write_text("")
    claims = net.cli("bureau-auditor", "claim", "list")["claims"]
    lists = {"claim": claims[0]["claim"], "payouts_of_insurer": net.institution("insurer-a"),
             "reads_of_record": net.targets()[0]["record"]}
    for kind, of in lists.items():
        done = net.run(net.programs.load, "--network", net.directory, "--method", "GET", "--post", empty, "--profile",
                       net.profile("bureau-compliance"), "--target", f"/v1/audit/evidence?kind={kind}&id={of}")
        answer = json.loads(done.stdout)
        network.check(answer["status"] == 200, f"evidence of {kind}: {answer}")
        file = net.root / f"{kind}.json"
        file.write_text(answer["body"], encoding="utf-8")
        net.run(net.root / "baolian", "verify", file, "--genesis", net.genesis)
        net.verify(file)


def check_one_chain(net):
    """A header names its parent and the root of the state. `verify-node` checks that on every node from the genesis on,
    so one equal header stands for equal roots at all heights below it."""
    height, _ = net.equal_roots()
    checkpoint = save_checkpoint(net, "hospital-a-compliance", net.root / "checkpoint.json")
    codes = net.stop()
    network.check(set(codes.values()) == {0}, f"all nodes stop cleanly: {codes}")
    for node in network.NODES:
        answer = Verifier(net, node).whole("--checkpoint", checkpoint)
        blocks = next(one["checked"] for one in answer["checks"] if one["name"] == "blocks and certificates")
        network.check(answer["checkpoint"] == "same" and blocks > height, f"{node} has all {height} blocks: {answer}")
    print(f"one chain of {height} blocks on all nodes", flush=True)


def upgrade_under_load(net, file):
    load = net.load("--clients", 2, "--seconds", 600)
    try:
        wait_for_readings(net, "with the old programs")
        for node in network.NODES:
            if node == LAST:
                check_refused(net, file)
            restart(net, node)
        # Programs of 90ad32a do not pass on a new view to a validator that catches up under load. Today's do.
        for node in VOTERS:
            restart(net, node)
            wait_until_it_votes(net, node, next(name for name in VOTERS if name != node))
    finally:
        load.terminate()
        load.wait()


def version4_under_load(net):
    load = net.load("--clients", 2, "--seconds", 600)
    try:
        wait_for_readings(net, "on version 3")
        evaluators.vote(net, "--protocol-version", 4)
        network.wait_for("all nodes have version 4", 60,
                         lambda: all(net.cli(f"{node}-security", "gov", "nodes")["protocol_version"] == 4 for node in network.NODES))
        wait_for_readings(net, "on version 4")
    finally:
        load.terminate()
        load.wait()


def test(make, options):
    archive = pathlib.Path(options.data) / "release-90ad32a" / "programs.tar.zst"
    if not network.old_programs_run(archive):
        return network.SKIPPED
    net = begin_with_old_programs(make, archive)
    file = net.root / "version2.json"
    old = OldReport(net, "hospital-a", 700, "999999198806150011")
    upgrade_under_load(net, file)
    switch_version(net, file)
    old.check_recognized()
    Claims(net).pay_one("after the change")
    verify_with_old_program(net)
    evaluators.change_to_version3(net)
    old.check_recognized()
    version4_under_load(net)
    print(f"{net.check_receipts()['receipts']} acknowledged readings are there", flush=True)
    check_one_chain(net)
    return 0


network.main(test)
