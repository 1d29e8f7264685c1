"""Five institutions found a network without a machine that knows everyone's keys. Each makes its own in a directory of
its own, and gives away only its card. All build the same genesis. Keys for pseudonyms are passed on; a hospital that
still lacks an insurer's key reports a stay, and the claim is filed and paid when the key has arrived."""

import json
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support import payouts
from support import ports
from support.questions import Questions

KINDS = {"hospital-a": "hospital", "hospital-b": "hospital", "insurer-a": "insurer", "insurer-b": "insurer",
         "bureau": "medical_insurance+regulator"}
INSURED_TWICE = "999999198806150011"
INSURED_AT_B = "999999198504040044"  # with the right check character: hospital-a cannot see that an insurer knows it


class Founded(network.Network):
    """Each node in the directory of its institution; `mail` is all that they exchange."""

    def __init__(self, programs):  # pylint: disable=super-init-not-called  that runs `network init`
        self.programs = programs
        self.own_programs = {}
        self.root = pathlib.Path(tempfile.mkdtemp(prefix="baolian-e2e-"))
        self.mail = self.root / "mail"
        self.mail.mkdir()
        self.processes, self.reached, self.written = {}, {}, 0
        self.questions = Questions(programs.load)

    def tool(self, *arguments, fine=(0,)):
        """A command on files; its answer as JSON."""
        return json.loads(self.run(self.programs.cli, "--json", *arguments, fine=fine).stdout)

    def config(self, name):
        return self.root / name / "nodes" / name / "node.toml"

    def profile(self, name):
        node = next(node for node in KINDS if name.startswith(node))
        return self.root / node / "profiles" / f"{name}.json"

    def start(self, *names, options=()):
        for name in names:
            with open(self.root / f"{name}.out", "ab") as out:
                self.processes[name] = subprocess.Popen(
                    [self.programs.node, "--config", str(self.config(name)), *options], stdout=out, stderr=out)
        for name in names:
            self.wait_ready(name)

    def log(self, name):
        return (self.root / f"{name}.out").read_text(encoding="utf-8")


def make_keys(net):
    """All cards are then in the mail, and nothing else."""
    port = ports.free_range()
    for number, (name, kind) in enumerate(KINDS.items()):
        options = ["--observer"] if name == "bureau" else ["--creates-shared-keys"] if name == "hospital-a" else []
        made = net.tool("keys", "new", net.root / name, "--short-name", name, "--name", f"Name of {name}", "--kind", kind,
                        "--host", "127.0.0.1", "--mesh-port", port + 2 * number, "--api-port", port + 2 * number + 1,
                        "--test-keystores", *options)
        shown = net.tool("keys", "show", made["card"])
        network.check(shown["fingerprint"] == made["fingerprint"], f"a card has one fingerprint: {made} {shown}")
        shutil.copy(made["card"], net.mail)


def build_genesis(net):
    """Each institution builds it from the cards, in an order of its own."""
    cards = sorted(net.mail.glob("*.card.json"))
    published = net.tool("genesis", "build", net.mail, "--name", "Founded", "--output", net.root / "published.json")["fingerprint"]
    built = set()
    for seed, name in enumerate(KINDS):
        random.Random(seed).shuffle(cards)
        file = net.root / f"{name}-genesis.json"
        shown = net.tool("genesis", "build", *cards, "--name", "Founded", "--output", file)
        network.check(shown["warnings"] == [], f"nothing is missing: {shown}")
        network.check(shown["protocol_version"] == 2, "a card with shared keys is one for `keys pass`")
        net.tool("genesis", "adopt", file, net.root / name, "--fingerprint", published[::-1], fine=(2,))
        network.check(not (net.root / name / "genesis.json").exists(), "a genesis with another fingerprint is not installed")
        adopted = net.tool("genesis", "adopt", file, net.root / name, "--fingerprint", published.lower())
        network.check(adopted["fingerprint"] == shown["fingerprint"], f"{adopted} {shown}")
        built.add(file.read_bytes())
    network.check(len(built) == 1, f"{len(built)} different genesis files")
    changed = net.root / "changed.card.json"
    changed.write_text(cards[0].read_text(encoding="utf-8").replace("127.0.0.1", "127.0.0.2"), encoding="utf-8")
    refused = net.tool("genesis", "build", changed, *cards[1:], fine=(1,))
    network.check(refused["code"] == "bad_signature", f"a changed card: {refused}")


def pass_key(net, sender, receiver, key):
    file = net.mail / f"{sender}-{receiver}.keys.json"
    net.tool("keys", "pass", key, "--to", net.mail / f"{receiver}.card.json", "--config", net.config(sender), "--output", file)
    return net.tool("keys", "accept", file, "--config", net.config(receiver))


def insure(net, insurer, persons):
    return net.enrol(persons, insurer=insurer, product=net.publish(payouts.example_product(), insurer))


def discharge(net, number, person):
    file = net.root / f"stay-{number}.json"
    stay = network.bundles.stay(number, person, [("surgery", 4200.0, "A")])
    file.write_text(json.dumps(stay, ensure_ascii=False), encoding="utf-8")
    return net.cli("hospital-a-registrar", "discharge", file)["discharges"][0]


def test(make, _):
    net = make()
    make_keys(net)
    build_genesis(net)
    pass_key(net, "hospital-a", "hospital-b", "all")
    pass_key(net, "hospital-b", "bureau", "all")
    pass_key(net, "insurer-a", "hospital-a", "own")
    for insurer in ("insurer-a", "insurer-b"):
        for receiver in ("hospital-b", "bureau"):
            last = pass_key(net, insurer, receiver, "own")
    network.check(last["missing"] == [], f"the bureau has all keys: {last}")
    net.run(net.programs.cli, "keys", "passphrase", net.config("insurer-b").parent / "node.keystore")
    net.start(*KINDS)
    network.check("the pseudonym key of Name of insurer-b is missing" in net.log("hospital-a"), "the log names the missing key")
    network.check(any("of Name of insurer-b is missing" in one for one in net.status("hospital-a")["warnings"]),
                  "the status names the missing key")
    network.check("is missing" not in net.log("hospital-b"), "hospital-b has all keys")
    print("five institutions exchanged cards and built one genesis", flush=True)

    insure(net, "insurer-a", [INSURED_TWICE])
    insure(net, "insurer-b", [INSURED_TWICE, INSURED_AT_B])
    twice = discharge(net, 1, INSURED_TWICE)
    network.check([claim["insurer"] for claim in twice["claims"]] == [net.institution("insurer-a")], f"one claim: {twice}")
    waiting = discharge(net, 2, INSURED_AT_B)
    network.check(waiting["outcome"] == "unfiled" and "Name of insurer-b" in waiting["message"], f"it waits: {waiting}")
    payouts.wait_all(net, "insurer-a-adjuster", 1, "closed", 90)
    network.check(net.cli("insurer-b-adjuster", "claim", "list")["claims"] == [], "no claim without the key")

    accepted = pass_key(net, "insurer-b", "hospital-a", "own")
    network.check(accepted["missing"] == [], f"hospital-a has all keys: {accepted}")
    net.kill("hospital-a")
    net.start("hospital-a")
    claims = payouts.wait_all(net, "insurer-b-adjuster", 2, "closed", 90)
    network.check({claim["record"] for claim in claims} == {twice["record"], waiting["record"]}, f"of both stays: {claims}")
    payments = net.cli("insurer-b-adjuster", "payment", "list")["payments"]
    network.check(payments and all(one["state"] == "posted" for one in payments), f"paid: {payments}")
    net.equal_roots()
    print("the claims that waited for a key were filed and paid when it had arrived", flush=True)


network.Network = Founded  # main() makes this one
network.main(test)
