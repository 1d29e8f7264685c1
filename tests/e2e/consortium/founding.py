"""Five institutions found a network without a machine that knows everyone's keys. Each makes its own in a directory of
its own, and gives away only its card. All build the same genesis. Employees then make their own keys, and a claim is paid."""

import json
import os
import pathlib
import pty
import random
import select
import shutil
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import first_staff
from support import network
from support import operator_view
from support import payouts
from support import ports
from support.questions import Questions

KINDS = {"hospital-a": "hospital", "hospital-b": "hospital", "insurer-a": "insurer", "insurer-b": "insurer",
         "bureau": "medical_insurance+regulator"}
CODES = {"hospital-a": "H99999900001", "hospital-b": "H99999900002"}
INSURED = "999999198806150011"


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
        options = ["--observer"] if name == "bureau" else ["--provider-code", CODES[name]] if name in CODES else []
        made = net.tool("keys", "new", net.root / name, "--short-name", name, "--name", f"Name of {name}", "--kind", kind,
                        "--host", "127.0.0.1", "--mesh-port", port + 2 * number, "--api-port", port + 2 * number + 1,
                        "--region", "999999", "--test-keystores", *network.SUITE_OPTION, *options)
        network.check([pathlib.Path(one).stem for one in made["profiles"]] == [f"{name}-{one}" for one in ("security", "system", "compliance")],
                      f"only administrators get keys: {made}")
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
        network.check(shown["person_id_systems"] == [network.bundles.CHINESE_ID], f"only resident numbers name persons: {shown}")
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


def typing(net, answers, *arguments):
    """A command at a terminal, with these answers to its questions; its exit code."""
    process, terminal = pty.fork()
    if process == 0:
        os.execv(net.programs.cli, [str(part) for part in (net.programs.cli, *arguments)])
    answers, shown = list(answers), b""
    while select.select([terminal], [], [], 120)[0]:
        try:
            shown += os.read(terminal, 4096)
        except OSError:  # the command has ended
            break
        if answers and shown.endswith(b": "):
            os.write(terminal, answers.pop(0).encode() + b"\n")
    os.close(terminal)
    network.check(not answers, f"{arguments} asks too little: {shown}")
    return os.waitstatus_to_exitcode(os.waitpid(process, 0)[1])


def unattended(net, *arguments):
    """A command without a terminal; its answer as JSON."""
    return json.loads(subprocess.run([str(part) for part in (net.programs.cli, "--json", *arguments)], capture_output=True,
                                     stdin=subprocess.DEVNULL, start_new_session=True, timeout=180, check=False).stdout)


def stored_passphrases(folder):
    return [file.name for file in folder.rglob("*passphrase")]


def real_keys(net):
    """Without the options for trials."""
    home, own = net.root / "real", net.root / "own.txt"
    own.write_text("words of a script\n")
    new = ["keys", "new", home, "--short-name", "real", "--name", "Real", "--kind", "pharmacy", "--host", "127.0.0.1"]
    region, code = ["--region", "999999"], ["--provider-code", "P99999900001"]
    network.check("--region" in str(net.run(net.programs.cli, *new, *code, fine=(2,))), "no region is assumed")
    for options, missing in ((region, "--provider-code"), (region + ["--provider-code", "ward-7"], "--provider-code"),
                             (region + code, "--security-passphrase-file")):
        network.check(missing in unattended(net, *new, *options)["message"], f"the refusal names {missing}")
    network.check(typing(net, ["first words", "other words"], *new, *region, *code) == 2 and not home.exists(), "a typing error leaves no file")
    answers = ["words of security"] * 2 + ["words of compliance"] * 2
    network.check(typing(net, answers, *new, *region, *code, "--system-passphrase-file", own) == 0, "two administrators type")
    network.check(stored_passphrases(home) == ["passphrase"], "only the node's passphrase is stored")
    network.check(json.loads((home / "profiles/real-system.json").read_text())["passphrase_file"] == str(own), "a script's file stays where it is")
    keystore = home / "profiles/real-security.keystore"
    network.check(typing(net, ["words of security", "newer words", "newer words"], "keys", "passphrase", keystore) == 0, "its holder changes it")
    network.check([typing(net, [one], "keys", "show", keystore) == 0 for one in ("words of security", "newer words")] == [False, True], "only the new one opens it")


def real_employee(net):
    """On a computer that has only a colleague's profile, without its keystore, and the genesis."""
    folder = net.root / "computer" / "profiles"
    folder.mkdir(parents=True)
    shutil.copy(net.root / "hospital-a" / "genesis.json", folder.parent)
    new = ["--profile", shutil.copy(net.profile("hospital-a-security"), folder), "member", "new", folder / "li", "--role", "clinician"]
    network.check("--passphrase-file" in unattended(net, *new)["message"], "a script must name a file")
    network.check(typing(net, ["words of Li"] * 2, *new) == 0 and not stored_passphrases(folder), "the passphrase is not stored")
    net.cli("hospital-a-security", "member", "enrol", folder / "li.request.json")
    as_li = ["--profile", folder / "li.json"]
    network.check(typing(net, ["words of Li"], *as_li, "node", "status") == 0, "a command asks once")
    network.check("passphrase_file" in unattended(net, *as_li, "node", "status")["message"], "nobody else can sign")
    network.check(typing(net, ["words of Li"], *as_li, "member", "new-keys", "--request", folder / "li.keys.json") == 0, "new keys")
    network.check(not stored_passphrases(folder), "also they store no passphrase")


def discharge(net, code, fine=(0,)):
    file = net.root / "stay.json"
    stay = network.bundles.stay(1, INSURED, [("surgery", 4200.0, "A")])
    network.bundles.resources(stay, "Organization")[0]["identifier"] = [{"value": code}]
    file.write_text(json.dumps(stay, ensure_ascii=False), encoding="utf-8")
    return net.cli("hospital-a-registrar", "discharge", file, fine=fine)


def test(make, _):
    net = make()
    real_keys(net)
    make_keys(net)
    build_genesis(net)
    net.run(net.programs.cli, "keys", "passphrase", net.config("insurer-b").parent / "node.keystore")
    older = net.config("hospital-b")
    older.write_text(older.read_text().partition("provider_codes")[0])
    net.start(*KINDS)
    print("five institutions exchanged cards and built one genesis", flush=True)
    asked = [name for name in KINDS if "provider" in operator_view.doctor(net, name)[1]]
    network.check(asked == ["hospital-b"], f"the doctor asks a hospital without codes for them: {asked}")

    first_staff.enrol(net, "hospital-a", "registrar")
    first_staff.enrol(net, "insurer-a", "registrar", "adjuster")
    first_staff.enrol(net, "bureau", "officer")
    real_employee(net)
    product = net.publish(payouts.example_product())
    refused = net.cli("insurer-a-registrar", "policy", "enrol", "--product", product, *network.bundles.cover(), "--person", "202600417", fine=(1, 2))
    network.check("18 characters" in str(refused), f"nine digits name nobody: {refused}")
    net.enrol([INSURED], product=product)
    refused = discharge(net, CODES["hospital-b"], fine=(1,))
    network.check("another provider" in refused["message"], f"the bill of another hospital: {refused}")
    network.check(discharge(net, CODES["hospital-a"])["discharges"][0]["outcome"] == "filed", "its own bill")
    payouts.wait_all(net, "insurer-a-adjuster", 1, "closed", 90)
    net.equal_roots()
    print("employees made their own keys, and a claim was paid", flush=True)


network.Network = Founded  # main() makes this one
network.main(test)
