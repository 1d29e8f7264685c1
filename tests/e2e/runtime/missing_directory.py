"""A node whose data directory is missing takes no write and stops. Only a restore or an administrator's decision lets it go on."""

import json
import pathlib
import shutil
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support.network import check, wait_for

NODE, PERSON = "hospital-a", "999999198001010018"


def put(net, fine=(0,)):
    file = net.root / "summary.txt"
    file.write_text("a made-up record", encoding="utf-8")
    return net.cli(f"{NODE}-doctor", "record", "put", "--person", PERSON, file, fine=fine)


def start(net):
    net.start(NODE)
    wait_for("the node is ready", 90, lambda: (net.status(NODE, quiet=True) or {}).get("ready"))


def is_refused(net, config):
    done = subprocess.run([net.programs.node, "--config", config], capture_output=True, text=True, timeout=90)
    check(done.returncode == 1 and f"{net.data(NODE)} is new" in done.stderr, f"the node names the directory: {done}")


def alone(net):
    """Without the others it cannot know whether it is new. A node that knows would queue this bill."""
    net.stop()
    net.data(NODE).rename(net.root / "disk")
    net.start(NODE)
    bill = net.root / "bill.json"
    bill.write_text(json.dumps(network.bundles.stay(1, PERSON, [("surgery", 800.0, "A")])), encoding="utf-8")
    refused = net.cli(f"{NODE}-registrar", "discharge", bill, fine=None)
    check("Nothing was done" in refused.get("message", ""), f"no write: {refused}")
    check(not net.cli(f"{NODE}-registrar", "inbox", "list")["messages"], "no bill is kept")
    net.start(*network.NODES[1:])
    check(net.processes.pop(NODE).wait(timeout=90) == 1 and "is new" in net.tail(NODE), net.tail(NODE))


def test(make, _):
    net = make()
    net.start()
    data, config = net.data(NODE), net.data(NODE).with_name("node.toml")
    record = wait_for("a new node takes a record", 90, lambda: put(net, fine=None).get("record"))
    backup = net.cli(f"{NODE}-system", "backup", "--config", config, "--to", net.root / "backups")["backup"]
    net.equal_roots()
    alone(net)
    is_refused(net, config)  # also at each further start

    net.run(net.programs.cli, "restore", backup, "--missing", "--config", config)
    start(net)
    wait_for("the restored node reads its record", 60, lambda: net.cli(
        f"{NODE}-doctor", "record", "read", record, fine=None).get("outcome") == "read")
    net.kill(NODE)
    check("nothing was changed" in net.run(net.programs.node, "--config", config, "--accept-data-loss", fine=(1,)).stderr, "a used directory")

    shutil.rmtree(data)
    is_refused(net, config)
    shutil.rmtree(data)
    net.accept_data_loss(NODE)
    start(net)
    wait_for("the node misses its record without a restart", 60, lambda: "missing in vault/" in str(net.status(NODE, quiet=True)))
    wait_for("and takes new ones", 90, lambda: put(net, fine=None).get("record"))


network.main(test)
