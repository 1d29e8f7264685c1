"""Two of four validators lose their disks, which is one too many: the chain stops. With a plan signed by three institutions the
two that are left go on. No acknowledged operation is lost, and a lost validator returns by vote."""

import json
import os
import pathlib
import shutil
import sys
import unittest.mock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support import shifted_clock
from support.paid_claims import Claims

LOST = ("hospital-b", "insurer-b")
LEFT = ("hospital-a", "insurer-a")


def config_of(net, node):
    return net.directory / "nodes" / node / "node.toml"


def emergency(net, *arguments, fine=(0,), profile=None):
    who = ("--profile", net.profile(profile)) if profile else ()
    done = net.run(net.programs.cli, *who, "--json", "emergency", *arguments, fine=fine)
    return json.loads(done.stdout)


def make_plan(net):
    """The plan with the signatures that it needs."""
    reports = []
    for node in LEFT:
        reports.append(net.root / f"{node}.report")
        emergency(net, "report", "--config", config_of(net, node), "-o", reports[-1])
    plan = net.root / "plan.json"
    one = emergency(net, "plan", reports[0], "-o", plan, fine=(2,))
    network.check("too few" in json.dumps(one), f"one survivor is not enough: {one}")
    emergency(net, "plan", *reports, "-o", plan)
    for name in ("hospital-a", "insurer-a"):
        emergency(net, "approve", plan, profile=f"{name}-security")
    return plan


def make_block(net, plan):
    """The block is made on the survivor with the newest block; both can have it."""
    block = net.root / "plan.block"
    heights = {one["institution"]: one["height"] for one in emergency(net, "approve", plan, profile="hospital-a-security")["survivors"]}
    base = LEFT[0] if list(heights.values())[0] == max(heights.values()) else LEFT[1]
    for node in (base, *LEFT):  # the order of the reports is that of the keys
        made = emergency(net, "block", plan, "--config", config_of(net, node), "-o", block, fine=(0, 1, 2, 3))
        if "needed" in made or "plan_invalid" in json.dumps(made):
            return made, block, node
    raise network.Failed(f"no survivor has the base: {made}")


def refuse_other_blocks(net, plan, node, other):
    """A second block of the plan could split the chain, and one from the future would set its time for good."""
    config, second = config_of(net, node), net.root / "second.block"
    again = emergency(net, "block", plan, "--config", config, "-o", second, fine=None)
    network.check("another emergency block" in json.dumps(again), f"a key signs one block: {again}")
    signed = config.with_name("node.keystore.block.plan")
    kept = signed.rename(net.root / "kept.plan")
    with unittest.mock.patch.dict(os.environ):
        shifted_clock.install(net.programs, net.root).move(86400)
        emergency(net, "block", plan, "--config", config, "-o", second)
    kept.replace(signed)
    ahead = emergency(net, "sign", second, "--config", config_of(net, other), fine=None)
    network.check("s ahead of this machine" in json.dumps(ahead), f"nobody signs a block of tomorrow: {ahead}")


def refuse_changed_blocks(net, block, other):
    """The maker is dishonest. A signer that refuses can still sign the right block."""
    right, changed = block.read_bytes(), net.root / "changed.block"
    certificate = right[-119:-1]  # with the maker's signature; the last byte says that no epoch has ended
    header_hash = certificate[16:48]
    start = next(at for at in range(len(right) - 4, 0, -1) if network.digest(
        b"header" + right[at:at + int.from_bytes(right[at - 4:at], "little")]) == header_hash)
    header = right[start:start + int.from_bytes(right[start - 4:start], "little")]
    forged = header[:153] + bytes(32) + header[185:]  # state_root
    changed.write_bytes(right.replace(header, forged).replace(header_hash, network.digest(b"header" + forged)))
    refused = emergency(net, "sign", changed, "--config", config_of(net, other), fine=None)
    network.check("has another result here" in json.dumps(refused), f"a survivor executes the block: {refused}")

    # The file ends with the transaction's signature, the certificate and one byte.
    changed.write_bytes(right[:-183] + bytes(64) + right[-119:])
    refused = emergency(net, "sign", changed, "--config", config_of(net, other), fine=None)
    network.check("wrong batch or transaction" in json.dumps(refused), f"signatures are checked: {refused}")

    changed.write_bytes(right[:34] + (7).to_bytes(8, "little") + right[42:])  # the number of the epoch
    refused = emergency(net, "sign", changed, "--config", config_of(net, other), fine=None)
    network.check("does not fit its plan" in json.dumps(refused), f"the epoch is that of the header: {refused}")

    backup = net.directory / "nodes" / LOST[0]
    refused = emergency(net, "sign", block, "--keystore", backup / "node.keystore", "--passphrase-file", backup / "passphrase", fine=None)
    network.check("survivors must sign first" in json.dumps(refused), f"a key without a chain cannot check it: {refused}")


def return_by_vote(net, node):
    config = config_of(net, node)
    net.accept_data_loss(node)
    net.start(node)
    height = net.status("bureau")["certified_height"]
    network.wait_for("the lost validator has all blocks", 60, lambda: (  # it opens its store again in between
        net.status(node, quiet=True) or {"certified_height": 0})["certified_height"] >= height, every=0.5)
    def next_step():
        return net.cli(f"{node}-security", "gov", "renew-node", "--config", config, "--validator")["step"]

    next_step()
    proposal = next(one["proposal"] for one in net.cli(f"{node}-security", "gov", "list")["proposals"]
                    if one["outcome"] == "open")
    for name in LEFT:
        net.cli(f"{name}-security", "gov", "approve", proposal)
    network.wait_for("the node has its new key", 30, lambda: next_step() == "installed")
    net.kill(node)
    net.start(node)
    network.wait_for("three validators vote", 90, lambda: net.status("bureau")["validators"] == 3)


def chain_time_ahead_during_a_renewal(net):
    """All clocks were a day ahead once. A survivor has installed a new key that does not vote yet."""
    with unittest.mock.patch.dict(os.environ):
        shifted_clock.install(net.programs, net.root).move(86400)
        net.start()
        net.wait_confirmed()
        config = config_of(net, LEFT[0])
        renew = (f"{LEFT[0]}-security", "gov", "renew-node", "--config", config)
        net.cli(*renew)
        proposal = net.cli(f"{LEFT[0]}-security", "gov", "list")["proposals"][0]["proposal"]
        for name in LOST:
            net.cli(f"{name}-security", "gov", "approve", proposal)
        network.wait_for("the node has its new key", 60, lambda: net.cli(*renew, fine=None).get("step") == "installed")
        net.equal_roots()
        net.stop()
    refused = emergency(net, "report", "--config", config, "-o", net.root / "none.report", fine=(2,))
    network.check("needs its old one" in refused["message"], f"it names the way: {refused}")
    keystore = config.with_name("node.keystore")
    keystore.rename(f"{keystore}.next")
    shutil.copy(f"{keystore}.old", keystore)
    plan = make_plan(net)
    emergency(net, "approve", plan, profile="insurer-b-security")
    _, block, node = make_block(net, plan)
    emergency(net, "sign", block, "--config", config_of(net, next(name for name in LEFT if name != node)))
    backup = net.directory / "nodes" / LOST[0]
    emergency(net, "sign", block, "--keystore", backup / "node.keystore", "--passphrase-file", backup / "passphrase")
    for name in LEFT:
        emergency(net, "install", block, "--config", config_of(net, name))
    net.start(*LEFT)
    network.wait_for("the survivors write again", 60, lambda: "product" in net.cli(
        "insurer-a-adjuster", "product", "register", *network.bundles.cover(), fine=None), every=1)
    net.stop()


def test(make, _options):
    chain_time_ahead_during_a_renewal(make())
    net = make()
    net.start()
    claims = Claims(net)
    claims.pay_one("at first")
    before, _ = net.equal_roots()
    net.kill(*LOST)
    for node in LOST:
        shutil.rmtree(net.data(node))
    network.wait_for("the others say that there is no quorum", 60, lambda: not net.status("hospital-a")["ready"])
    net.kill("hospital-a")
    stopped = net.processes.pop("insurer-a")
    stopped.terminate()
    stopped.wait(timeout=30)

    plan = make_plan(net)
    refused, _, _ = make_block(net, plan)
    network.check("plan_invalid" in json.dumps(refused), f"two of four institutions are too few: {refused}")
    for profile, options in (("bureau-security", ()), ("hospital-a-system", ("--config", config_of(net, LEFT[0])))):
        refused = emergency(net, "approve", plan, *options, profile=profile, fine=(3,))
        network.check("would not count" in refused["message"], f"{profile} has no vote: {refused}")
    counted = emergency(net, "approve", plan, "--config", config_of(net, LEFT[0]), profile="insurer-b-security")
    network.check((counted["signatures"], counted["approvals"], counted["approvals_needed"]) == (3, 3, 3), f"three count: {counted}")
    made, block, node = make_block(net, plan)
    network.check(made["signatures"] == 1 and made["needed"] == 3, f"one signature: {made}")
    early = emergency(net, "install", block, "--config", config_of(net, node), fine=(1,))
    network.check("bad_certificate" in json.dumps(early), f"signatures are missing: {early}")
    other = next(name for name in LEFT if name != node)
    refuse_other_blocks(net, plan, node, other)
    refuse_changed_blocks(net, block, other)
    emergency(net, "sign", block, "--config", config_of(net, other))
    backup = net.directory / "nodes" / LOST[0]
    emergency(net, "sign", block, "--keystore", backup / "node.keystore", "--passphrase-file", backup / "passphrase")
    for name in LEFT:
        emergency(net, "install", block, "--config", config_of(net, name))
    net.start(*LEFT)
    net.equal_roots()
    network.wait_for("the observer is connected", 30,
                     lambda: all(peer["connected"] for peer in net.status("insurer-a")["peers"] if not peer["validator"] and peer["answers"]))
    claims.pay_one("two validators go on")
    network.check(net.status("bureau")["validators"] == 2, "the observer follows")
    return_by_vote(net, "hospital-b")
    claims.pay_one("a lost validator is back")
    network.check(net.status("bureau")["certified_height"] > before, "no block is lost")


network.main(test)
