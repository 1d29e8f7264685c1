"""A hospital joins a network that began with protocol version 2: it makes its own keys, the others vote on its card and pass it the
old pseudonym keys, its node gets all blocks, votes, and minutes later a claim of it is paid."""

import json
import pathlib
import shutil
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import first_staff
from support import insured_stays
from support import network
from support import ports
from support import stored_networks

NEW = "hospital-c"
PERSON = "999999198806150011"


def make_keys(net):
    home = net.root / NEW
    port = ports.free_range()
    made = net.cli("hospital-a-security", "keys", "new", home, "--short-name", NEW, "--name", "Third Hospital", "--kind",
                   "hospital", "--host", "127.0.0.1", "--mesh-port", port, "--api-port", port + 1, "--joins", net.genesis,
                   "--region", "999999", "--provider-code", "H99999900003", "--test-keystores")
    for profile in (home / "profiles").iterdir():  # beside those of the others, so that net.cli() finds them
        shutil.copy(profile, net.directory / "profiles")
    return home, made["card"]


def admit(net, card):
    net.cli("hospital-a-security", "gov", "propose", "--add", card, "--reason", "joins")
    proposal = next(one["proposal"] for one in net.cli("hospital-a-security", "gov", "list")["proposals"] if one["outcome"] == "open")
    shown = net.run(net.programs.cli, "--profile", net.profile("hospital-b-security"), "gov", "show", proposal).stdout
    network.check("Third Hospital joins (hospital)" in shown and "4 now, 5 afterwards" in shown, f"in words: {shown}")
    for name in ("hospital-b", "insurer-a"):
        net.cli(f"{name}-security", "gov", "approve", proposal)
    late = net.cli("insurer-b-security", "gov", "approve", proposal, fine=(3,))
    network.check("proposal_closed" in json.dumps(late), f"it is decided: {late}")


def start(net, home):
    config = home / "nodes" / NEW / "node.toml"
    out = open(net.root / f"{NEW}.out", "ab")
    net.processes[NEW] = subprocess.Popen([net.programs.node, "--config", str(config)], stdout=out, stderr=out)
    out.close()
    net.wait_ready(NEW)


def test(make, _):
    net = make()
    stored_networks.return_to(net, stored_networks.GOLDEN / "release-91201db", "raft")
    stored_networks.start(net)
    stored_networks.upgrade(net)
    product = insured_stays.publish(net, "full-indemnity")
    home, card = make_keys(net)
    early = net.cli("hospital-a-security", "keys", "pass", "all", "--to", card, "--config",
                    net.directory / "nodes" / "hospital-a" / "node.toml", "--output", net.root / "early.json", fine=(2,))
    network.check("must vote" in early["message"], f"a card alone gets no keys: {early}")
    admit(net, card)
    config = home / "nodes" / NEW / "node.toml"
    net.cli("hospital-a-system", "network", "card", home / "network.json")
    config.write_text(f'network_card = "{home / "network.json"}"\n' + config.read_text())
    keys = net.root / "passed.keys.json"
    net.cli("hospital-a-security", "keys", "pass", "all", "--to", card, "--config",
            net.directory / "nodes" / "hospital-a" / "node.toml", "--output", keys, "--fingerprint",
            net.cli("hospital-a-security", "keys", "show", card)["fingerprint"])
    net.cli("hospital-a-security", "keys", "accept", keys, "--config", config)
    start(net, home)
    network.wait_for("five validators", 60, lambda: net.status("hospital-a")["validators"] == 5, every=0.5)
    print("the new node votes", flush=True)

    first_staff.enrol(net, NEW, "registrar")
    insured_stays.insure(net, PERSON, product)
    report = insured_stays.report(net, 101, PERSON, [("surgery", 4200.0, "A")], hospital=NEW)
    claim = report["claims"][0]["claim"]
    network.wait_for("its claim is paid", 60,
                     lambda: net.cli("insurer-a-adjuster", "claim", "show", claim)["state"] in ("paid", "closed"))
    net.equal_roots()
    print("its first claim was paid", flush=True)


network.main(test)
