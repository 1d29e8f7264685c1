"""After kill -9 a node has lost the newest blocks from its store and reads them again from its log. Requests that come in
the meantime wait: none is judged by the old state, in which the record does not exist."""

import concurrent.futures
import json
import pathlib
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network

DOCTOR = "hospital-a-doctor"
ROUNDS = 3
READINGS = 300


def read_at_once(net, record):
    """The first answer of a node that has just been started."""
    deadline = time.monotonic() + 60
    while time.monotonic() < deadline:
        try:
            status, answer = net.post(DOCTOR, f"/v1/records/{record}/read", {"purpose": "TREAT"})
        except (network.Failed, ValueError):
            continue  # nobody listens yet
        if status == 200:
            return answer
        if status == 401 and "older than this node remembers" in answer["message"]:
            continue  # signed just before the node started; it no longer knows the nonces of that time
        network.check(status in (503, 504), f"{status} {answer}")
    raise network.Failed("the node never answered")


def list_at_once(net):
    """The records in the first list of a node that has just been started."""
    command = [net.programs.cli, "--profile", net.profile(DOCTOR), "--json", "record", "list"]

    def answer():
        done = net.run(*command, fine=None)
        return json.loads(done.stdout) if done.returncode == 0 else None

    return [one["record"] for one in network.wait_for("the node lists its records", 60, answer, every=0)["records"]]


def test(make, _):
    net = make()
    net.start()
    file = net.root / "document.txt"
    file.write_text("出院小结\n", encoding="utf-8")
    for turn in range(ROUNDS):
        net.equal_roots()  # the others may still read their logs
        record = net.cli(DOCTOR, "record", "put", file, "--person", "999999198001010018")["record"]
        net.finish_load(net.load("--clients", 8, "--count", READINGS), 60)  # without a pause in which the store is flushed
        net.kill(*network.NODES)
        with concurrent.futures.ThreadPoolExecutor() as clients:
            read, listed = clients.submit(read_at_once, net, record), clients.submit(list_at_once, net)
            net.start()
            network.check(read.result()["outcome"] == "read", f"round {turn}: {read.result()}")
            network.check(record in listed.result(), f"round {turn}: the list lacks the newest record")
    print(f"{ROUNDS} readings and lists right after a start, all by the newest state")


network.main(test)
