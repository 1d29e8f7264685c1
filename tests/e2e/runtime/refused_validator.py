"""A validator whose data directory was removed, or restored from a backup, may have forgotten votes: its peers ignore its
votes. It says so in its log and in `node status`, the peers name it, and it serves its institution as an observer.
A node with another genesis is told to compare the files."""

import json
import pathlib
import re
import shutil
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network

LOST = "hospital-b"
REFUSED = "it may have forgotten votes"
NONE = {"warnings": []}


def check_named(net, how):
    """Both sides say it, in status and log. The node first opens its store again, as one that does not vote."""
    network.wait_for(f"{how}: it does not vote", 60,
                     lambda: any("does not vote" in text for text in (net.status(LOST, quiet=True) or NONE)["warnings"]))

    def says(node, words):
        return any(words in text and REFUSED in text for text in net.status(node)["warnings"])

    network.wait_for(f"{how}: {LOST} says that it is refused", 60, lambda: says(LOST, "refused by"), every=0.5)
    network.wait_for(f"{how}: its log says it", 10, lambda: REFUSED in net.tail(LOST, 200), every=0.5)
    name = net.status(LOST)["institution_name"]
    for peer in ("hospital-a", "insurer-a", "insurer-b"):
        network.wait_for(f"{how}: {peer} names {LOST}", 30, lambda: says(peer, f"refuses that of {name}"), every=0.5)
        network.wait_for(f"{how}: the log of {peer} names {LOST}", 10, lambda: name in net.tail(peer, 200))
    print(f"{how}: {[text for text in net.status(LOST)['warnings'] if REFUSED in text]}", flush=True)


def is_not_counted(net):
    """It is connected, but its vote is missing: the others have no reserve, and without one more no claim can be filed."""
    def seen():
        return net.status("hospital-a")

    network.wait_for("three of four vote", 30, lambda: (seen()["validators_voting"], seen()["reserve"]) == (3, 0))
    network.check(seen()["ready"], "three are enough")
    net.kill("insurer-b")
    status = network.wait_for("not ready, although three are connected", 30, lambda: not (told := seen())["ready"]
                              and (told["validators_voting"], told["validators_reachable"]) == (2, 3) and told)
    network.check(status["reason"] == "no_quorum", f"the reason: {status}")
    print(status["message"], [peer["no_vote_because"] for peer in status["peers"]], flush=True)
    net.start("insurer-b")


def serves_without_vote(net, how):
    """Its institution goes on: it has all blocks, and its staff can write."""
    network.wait_for(f"{how}: it does not vote", 60,
                     lambda: any("does not vote" in text for text in (net.status(LOST, quiet=True) or NONE)["warnings"]))
    net.equal_roots()
    text = net.root / "record.txt"
    text.write_text("a made-up record", encoding="utf-8")
    # Its key parts may be lost too, so it needs both other evaluators.
    network.wait_for(f"{how}: its staff can write", 60, lambda: "record" in net.cli(
        f"{LOST}-doctor", "record", "put", "--person", "999999198806150011", text, fine=(0, 1)), every=0.5)


def lose_log(net):
    """The chain is there, the votes are not."""
    shutil.rmtree(net.data(LOST) / "log")
    net.start(LOST)
    serves_without_vote(net, "a lost log")
    net.kill(LOST)


def run_other_genesis(net):
    """Somebody changed the file by hand."""
    config = net.directory / "nodes" / LOST / "node.toml"
    good = config.read_text(encoding="utf-8")
    genesis = json.loads(net.genesis.read_text(encoding="utf-8"))
    genesis["created"] = str(int(genesis["created"]) - 1)
    other = net.root / "other-genesis.json"
    other.write_text(json.dumps(genesis), encoding="utf-8")
    text = re.sub(r'(?m)^genesis = .*$', f'genesis = "{other}"', good)
    config.write_text(re.sub(r'(?m)^data_directory = .*$', f'data_directory = "{net.root / "other-data"}"', text))
    done = subprocess.run([net.programs.node, "--config", config, "--join"], capture_output=True, text=True, timeout=60)
    network.check(done.returncode == 1 and "compare the genesis files" in done.stderr,
                  f"another genesis: {done.returncode} {done.stdout}{done.stderr}")
    config.write_text(good, encoding="utf-8")


def others_keep_votes(make):
    """Two of four lose their disks: the other two must not give up their votes. So the chain works when the disks are back."""
    net = make()
    net.start()
    lost = (LOST, "insurer-b")
    net.cli("insurer-a-adjuster", "product", "register", "--from", "2026-01-01", "--to", "2026-12-31")
    net.equal_roots()
    net.kill(*lost)
    for node in lost:
        net.data(node).rename(net.root / f"disk-of-{node}")
    net.accept_data_loss(*lost)
    net.start(*lost)
    for node in ("hospital-a", "insurer-a"):
        network.wait_for(f"{node} refuses both", 60, lambda: sum(
            "this node refuses that of" in text for text in net.status(node)["warnings"]) == len(lost))  # noqa: B023
    net.kill(*lost)
    for node in lost:
        shutil.rmtree(net.data(node))
        (net.root / f"disk-of-{node}").rename(net.data(node))
    net.start(*lost)
    net.cli("insurer-b-adjuster", "product", "register", "--from", "2026-01-01", "--to", "2026-12-31")
    net.equal_roots()
    net.stop()


def test(make, _options):
    net = make()
    net.start()
    net.wait_confirmed()
    data, backup, current = net.data(LOST), net.root / "backup", net.root / "current"
    net.kill(LOST)
    shutil.copytree(data, backup)
    net.start(LOST)
    net.cli("insurer-a-adjuster", "product", "register", "--from", "2026-01-01", "--to", "2026-12-31")
    height, _ = net.equal_roots()
    network.wait_for("the chain is on the disk", 30, lambda: net.status(LOST)["durable_height"] >= height)
    net.kill(LOST)
    shutil.copytree(data, current)
    lose_log(net)
    shutil.rmtree(data)

    net.accept_data_loss(LOST)
    net.start(LOST)
    check_named(net, "an empty disk")
    is_not_counted(net)
    serves_without_vote(net, "an empty disk")
    net.kill(LOST)
    shutil.rmtree(data)

    backup.rename(data)
    net.start(LOST)
    check_named(net, "a backup")
    net.kill(LOST)
    shutil.rmtree(data)

    current.rename(data)
    net.start(LOST)
    net.equal_roots()
    for node in network.NODES:  # they connect again every 2 s
        network.wait_for(f"the right disk is back: {node} refuses nobody", 30,
                         lambda: not any(REFUSED in text for text in net.status(node)["warnings"]))  # noqa: B023
    net.kill(LOST)
    run_other_genesis(net)
    net.stop()
    others_keep_votes(make)


network.main(test)
