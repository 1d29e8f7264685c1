"""A disk that was rolled back to a copy of the running node, and a copy that runs beside the original: the copy never votes,
and the original stays connected. BAOLIAN_TRIALS sets how often each is tried."""

import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network

NODE = "hospital-b"
OTHERS = [name for name in network.NODES if name != NODE]
TRIALS = int(os.environ.get("BAOLIAN_TRIALS", "2"))


def warnings(net, node):
    return (net.status(node, quiet=True) or {"warnings": []})["warnings"]


def write(net, number):
    """One more block."""
    net.cli("insurer-a-adjuster", "product", "register", "--from", "2026-01-01", "--to", "2026-12-31",
            "--request-id", f"{number:032x}")


def lost_peers(net, node=NODE):
    return [peer["name"] for peer in net.status(node)["peers"] if not peer["connected"]]


def copy_running(net, target, node=NODE):
    """What a snapshot of a virtual machine contains."""
    process = net.processes[node]
    process.send_signal(signal.SIGSTOP)
    os.waitid(os.P_PID, process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)  # a thread may still rename a file
    try:
        shutil.copytree(net.data(node), target)
    finally:
        process.send_signal(signal.SIGCONT)


def rolled_back(net, trial):
    current, copy = net.root / "current", net.root / "copy"
    network.wait_for("the node is connected", 30, lambda: not lost_peers(net))
    copy_running(net, copy)
    for number in range(3):  # a node that has just started may miss the vote of one block
        write(net, 10 * trial + number)
        net.equal_roots()
    net.kill(NODE)
    net.data(NODE).rename(current)
    copy.rename(net.data(NODE))
    net.start(NODE)
    network.wait_for(f"trial {trial}: the rolled-back node does not vote", 30,
                     lambda: any("does not vote" in text for text in warnings(net, NODE)))
    net.equal_roots()
    net.kill(NODE)
    shutil.rmtree(net.data(NODE))
    current.rename(net.data(NODE))
    net.start(NODE)
    network.wait_for(f"trial {trial}: the right disk votes again", 30, lambda: not any(
        "may have forgotten votes" in text for node in network.NODES for text in warnings(net, node)))


def start_copy(net, data, node):
    config = net.directory / "nodes" / node / "node.toml"
    text = re.sub(r"(?m)^data_directory = .*$", f'data_directory = "{data}"', config.read_text(encoding="utf-8"))
    text = re.sub(r'(?m)^(mesh_listen|api_listen) = .*$', r'\1 = "127.0.0.1:0"', text)
    text = re.sub(r'(?m)^metrics_listen = .*$', 'metrics_listen = ""', text)
    copied = config.with_name("copy.toml")
    copied.write_text(text, encoding="utf-8")
    with open(net.root / "copy.out", "ab") as out:
        return subprocess.Popen([net.programs.node, "--config", copied], stdout=out, stderr=out)


def cloned(net, trial, node=NODE):
    """Also of an observer: its copy would take over the payments of its institution."""
    copy = net.root / "copy"
    network.wait_for("the node is connected", 30, lambda: not lost_peers(net, node))
    copy_running(net, copy, node)
    write(net, 10 * trial + 9)
    process = start_copy(net, copy, node)
    try:
        end = time.monotonic() + 2
        while time.monotonic() < end:
            network.check(not lost_peers(net, node), f"trial {trial}: the original stays connected: {lost_peers(net, node)}")
            refused = [text for text in warnings(net, node) if "vote" in text and node == NODE]
            network.check(not refused, f"trial {trial}: the original votes: {refused}")
            time.sleep(0.2)
        network.check(process.poll() is None, f"trial {trial}: the copy runs")
    finally:
        process.kill()
        process.wait()
    text = (net.root / "copy.out").read_text(encoding="utf-8")
    network.check("reaches a quorum" not in text, f"trial {trial}: no node accepts the copy: {text[-2000:]}")
    net.equal_roots()
    shutil.rmtree(copy)


def test(make, _options):
    net = make()
    net.start()
    net.wait_confirmed()
    write(net, 99999)
    net.equal_roots()
    for trial in range(TRIALS):
        rolled_back(net, trial)
        print(f"rolled back: {trial + 1} of {TRIALS}", flush=True)
    for trial in range(TRIALS):
        cloned(net, trial)
        cloned(net, trial + TRIALS, "bureau")
        print(f"copied: {trial + 1} of {TRIALS}", flush=True)
    net.stop()


network.main(test)
