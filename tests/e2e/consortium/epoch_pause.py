"""How long the chain pauses when its validators change under load: at most 2 s, and 5 s if the first primary of the new epoch is
down. The pause is the longest time without an acknowledged reading."""

import json
import pathlib
import sys
import threading
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network

MEASURED_S = 12


def longest_gap(net, change):
    """Seconds without a new receipt while `change` happens."""
    counts, done = [], threading.Event()

    def watch():
        while not done.is_set():
            counts.append((time.monotonic(), net.count()))
            time.sleep(0.02)

    load = net.load("--clients", "8", "--seconds", str(MEASURED_S), "--give-up-s", "3")
    network.wait_for("readings are acknowledged", 30, lambda: net.count() > 50)
    watcher = threading.Thread(target=watch)
    watcher.start()
    change()
    net.finish_load(load, MEASURED_S + 60)
    done.set()
    watcher.join()
    last = counts[-1][1]
    gap, since = 0.0, counts[0][0]
    for (_, before), (at, now) in zip(counts, counts[1:], strict=False):
        if now > before:
            gap, since = max(gap, at - since), at
        if now == last:
            break
    return gap


def propose(net, *options):
    """Enough of the institutions whose nodes run agree."""
    first, *others = [name for name in ("hospital-a", "hospital-b", "insurer-a", "insurer-b") if name in net.processes]
    net.cli(f"{first}-security", "gov", "propose", "--reason", "a test", "--confirm", *options)
    proposal = next(one["proposal"] for one in net.cli(f"{first}-security", "gov", "list")["proposals"] if one["outcome"] == "open")
    for name in (*others, "bureau"):
        done = net.cli(f"{name}-security", "gov", "approve", proposal, fine=(0, 3))
        if "proposal_closed" in json.dumps(done):
            return


def change_two_parameters(net):
    """If the second change is decided before the epoch of the first begins, it waits. A node then carries it out."""
    for option in ("challenge_ms=400000000", "person_paper_ms=500000000"):
        net.cli("hospital-a-security", "gov", "propose", "--reason", "a test", "--parameter", option)

    def outcomes():
        return {one["proposal"]: one["outcome"] for one in net.cli("hospital-a-security", "gov", "list")["proposals"]}

    both = [proposal for proposal, outcome in outcomes().items() if outcome == "open"]
    for name in ("hospital-b", "insurer-a", "insurer-b"):
        for proposal in both:
            net.cli(f"{name}-security", "gov", "approve", proposal, fine=(0, 3))  # 3: decided already
    network.wait_for("both changes are carried out", 30, lambda: all(outcomes()[one] == "applied" for one in both))


def first_primary(net):
    """The node whose key comes first leads view 0 of each epoch."""
    nodes = net.cli("hospital-a-security", "gov", "nodes")["nodes"]
    return min((one for one in nodes if one["duty"] == "votes"), key=lambda one: one["node"])


def node_of(net, row):
    return next(name for name in network.NODES if net.status(name)["institution_name"] == row["institution_name"])


def test(make, _options):
    net = make()
    net.start()
    bureau = next(one["node"] for one in net.cli("hospital-a-security", "gov", "nodes")["nodes"] if one["duty"] == "observes")
    gap = longest_gap(net, lambda: propose(net, "--validator", bureau))
    network.wait_for("five validators", 30, lambda: net.status("hospital-a")["validators"] == 5)
    print(f"the longest pause with a new validator: {gap:.2f} s", flush=True)
    network.check(gap <= 2, f"the chain paused {gap:.2f} s")

    change_two_parameters(net)
    leader = node_of(net, first_primary(net))
    net.kill(leader)
    gap = longest_gap(net, lambda: propose(net, "--observer", bureau))
    network.wait_for("four validators", 30, lambda: net.status("bureau")["validators"] == 4)
    print(f"the same while the first primary of the epoch ({leader}) is down: {gap:.2f} s", flush=True)
    network.check(gap <= 5, f"the chain paused {gap:.2f} s")


network.main(test)
