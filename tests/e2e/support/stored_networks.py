"""Networks that earlier releases wrote: they start again at the time when they ended, and reach protocol version 4.

Their ports stand in the genesis, so two tests of one network need a RESOURCE_LOCK (release.cmake)."""

import datetime
import json
import os
import pathlib
import shutil
import signal
import time

from support import local_rows, network
from support import shifted_clock
from support.network import bundles, check, wait_for

GOLDEN = pathlib.Path(__file__).resolve().parents[2] / "golden"
EVALUATORS = ("bureau", "hospital-a", "hospital-b")


def unpack(net, archive):
    net.run("tar", "-xf", archive, "-C", net.root)


def unpack_network(net, folder, name="pbft"):
    """Makes the stored network that of `net`. Returns what its release has written down."""
    archive, = folder.glob(f"{name}.tar.*")
    net.run("tar", "-xf", archive, "-C", net.root, "--one-top-level=stored")
    net.directory, = (net.root / "stored").iterdir()
    net.genesis = net.directory / "genesis.json"
    return json.loads((folder / f"{name}.claims.json").read_text(encoding="utf-8"))


def return_to(net, folder, name="pbft"):
    """Also sets the clocks to the minute after the network ended. Returns what was written down, and the clock."""
    known = unpack_network(net, folder, name)
    ended_s = (known.get("ended_ms") or max(claim["filed_ms"] for claim in known["claims"]) + 600_000) / 1000
    day = datetime.datetime.fromtimestamp(ended_s, bundles.ZONE).date()
    bundles.today = lambda: day
    clock = shifted_clock.install(net.programs, net.root)
    clock.move(int(ended_s - time.time()) + 60, pause=0)
    return known, clock


def start(net, *names):
    """Another program may hold one of their ports for a moment."""
    names = names or network.NODES
    for _ in range(10):
        try:
            return net.start(*names)
        except network.Failed as failed:
            time.sleep(3)
            names = [name for name in names if net.processes[name].poll() is not None]
            check(names, str(failed))
    raise network.Failed(f"the stored node does not start: {net.tail(names[0])}")


def kill_during_migration(net, nodes=network.NODES):
    """Starts each node alone, and kills it after each commit that its start makes (crash_points.cpp), until it answers. Leaves the
    nodes stopped. Returns how often each was killed with new rows."""
    library = shutil.copy(pathlib.Path(net.programs.load).resolve().parent / "libbaolian-crash-points.so", net.root / "crash.so")
    usual, kills = net.node_environment, dict.fromkeys(nodes, 0)

    def keys(node):
        if not (net.data(node) / "local" / "CURRENT").exists():
            return set()
        rows = local_rows.Rows(net.data(node) / "local")
        try:
            return rows.keys(*range(256))
        finally:
            rows.call("close", rows.database)

    def answers(node, commit):
        net.node_environment = usual | {"LD_PRELOAD": f"{os.environ.get('LD_PRELOAD', '')} {library}", "BAOLIAN_CRASH_COMMIT": str(commit)}
        try:
            net.start(node)
        except network.Failed:
            if net.processes[node].poll() != -signal.SIGKILL:
                raise
            del net.processes[node]
            return False
        net.kill(node)
        return True

    for node in nodes:
        commit, before = 1, keys(node)
        while not answers(node, commit):
            check(commit + kills[node] < 100, f"the migration of {node} does not end")
            if (now := keys(node)) == before:
                commit += 1  # each start makes this commit
            else:
                before, kills[node] = now, kills[node] + 1
    net.node_environment = usual
    print("kills during the migration:", kills, flush=True)
    return kills


def stop_cleanly(net):
    codes = net.stop()
    check(set(codes.values()) == {0}, f"the nodes of {net.directory} end with {codes}")


def protocol_version(net, node="bureau"):
    return net.cli(f"{node}-security", "gov", "nodes")["protocol_version"]


def sign_next_step(net, node):
    """Repeats `gov upgrade` while nodes that have just started connect."""
    def answer():
        evaluators = ",".join(net.institution(name) for name in EVALUATORS)
        out = json.loads(net.run(net.programs.cli, "--profile", net.profile(f"{node}-security"), "--json", "gov", "upgrade",
                                 "--evaluators", evaluators, fine=None, cwd=net.root).stdout)
        check("step" in out or out["code"] in ("not_certified", "busy") or "have not reported" in out["message"], f"{node}: {out}")
        return "step" in out and out

    return wait_for(f"{node} can take the next step", 90, answer)


def upgrade(net, voters=network.NODES[:4], after_signing=lambda node, answer: None):
    """The voters run `gov upgrade` in turn until the chain has version 4. Returns the steps that they signed."""
    steps = []

    def is_done():
        answers = []
        for node in voters:
            answers.append(answer := sign_next_step(net, node))
            if answer["signed"]:
                steps.append(answer["step"])
                after_signing(node, answer)
        return all(one["state"] == "done" for one in answers)

    wait_for("protocol version 4", 300, is_done)
    for node in net.processes:
        wait_for(f"{node} is ready", 60, lambda node=node: net.status(node)["ready"])
    return list(dict.fromkeys(steps))
