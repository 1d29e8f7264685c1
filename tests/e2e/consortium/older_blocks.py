"""An observer that lost its disk joins with a snapshot, gets the older blocks from the others while it runs, and answers
questions about that time after --reindex."""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from consortium import join
from support import network
from consortium.verify_node import Verifier, stop

OBSERVER = "bureau"
AUDITOR = "bureau-compliance"


def test(make, _):
    net = make()
    for name in network.NODES:
        net.configure(name, snapshot_heights=16, snapshot_gap_s=0)
    net.start()
    net.finish_load(net.load("--clients", 4, "--count", 200), 120)
    with open(net.receipts, encoding="utf-8") as file:
        record = json.loads(file.readline())["record"]
    evidence = net.root / "reads.json"
    question = ["record", "log", record, "--prove", evidence]
    net.cli(AUDITOR, *question)
    before = net.cli(AUDITOR, "record", "log", record)
    network.wait_for("the others hold a snapshot", 60,
                     lambda: all(join.has_snapshot(net, name) for name in network.NODES[:4]))

    join.lose(net, OBSERVER, "store", "log", "snapshots", "archive")
    net.start(OBSERVER, options=["--join"])
    status = join.wait_joined(net, OBSERVER, 60)
    join.reach_tip(net, OBSERVER)
    refused = net.cli(AUDITOR, *question, fine=(3,))
    network.check(refused["code"] == "pruned", f"older entries are not here: {refused}")
    network.wait_for("the older blocks arrive", 60, lambda: "run baoliand --reindex" in net.tail(OBSERVER, 100))
    base = net.status(OBSERVER)["base_height"]
    print(f"began with block {status['base_height']}, has all blocks up to {base}", flush=True)

    stop(net, OBSERVER)
    verifier = Verifier(net, OBSERVER)
    done = net.run(net.programs.node, "--reindex", "--config", verifier.config)
    print(done.stdout.strip(), flush=True)
    verifier.whole()
    net.start(OBSERVER)
    net.equal_roots()
    after = net.cli(AUDITOR, "record", "log", record)
    network.check(after["entries"] == before["entries"], "the list is as it was before the loss")
    net.cli(AUDITOR, *question)
    net.verify(evidence)
    network.check(net.status(OBSERVER)["base_height"] == 0, "the chain begins with the genesis again")


if __name__ == "__main__":
    network.main(test)
