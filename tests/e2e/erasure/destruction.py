"""Nodes destroy their copies of erased records: not before their day, completely, and again after a restore."""

import json
import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import adapters, insured_stays
from support import network
from support import shifted_clock
from support.network import check

PAID, OPEN, REVIEWED, SHARED, LOST = (f"99999919880615{number:04}" for number in range(1, 6))
UNFILED, STAYING = "999999198001010011", "999999196709120030"
ADJUSTER, OFFICER = "insurer-a-adjuster", "bureau-officer"
DAY_S = 86400


class World:
    def __init__(self, make):
        self.net = net = make(parameters=[f"filing_lapse_ms={DAY_S * 1000}"])
        adapters.send_notices(net, "bureau", "hospital-a")
        self.other_clock = shifted_clock.install(net.programs, net.root, "clock-b")
        self.clock = shifted_clock.install(net.programs, net.root)
        for node, own, claim in (("hospital-a", 0, 0), ("insurer-a", 0, 0), ("hospital-b", 10, 60), ("bureau", 0, 10)):
            net.configure(node, keep_own_days=own, keep_claim_days=claim)
        self.other_clock.use()
        net.start("hospital-b")
        self.clock.use()
        net.start(*(node for node in network.NODES if node != "hospital-b"))
        self.nodes = {net.institution(node): node for node in network.NODES}
        self.home = net.data("hospital-a").parent

    def move(self, days):
        self.other_clock.move(days * DAY_S, pause=0)
        self.clock.move(days * DAY_S)

    def vault(self, node):
        return self.net.data(node) / "vault" / "records"

    def files(self, node, record=""):
        return secret_files(self.vault(node), record)

    def answers(self, person, record):
        asker = "hospital-a-registrar" if person == UNFILED else "bureau-compliance"
        self.last_answer = self.net.cli(asker, "audit", "erasure", "--person", person, fine=None)
        listed = self.last_answer.get("records", [])
        return {self.nodes[copy["institution"]]: copy["state"] for one in listed if one["record"] == record for copy in one["copies"]}

    def expect(self, person, record, wanted):
        """The receipts, and that the vaults agree with them."""
        try:
            network.wait_for(f"{record}: {wanted}", 40, lambda: self.answers(person, record) == wanted, every=0.5)
        except network.Failed as failed:
            raise network.Failed(f"{failed}: {self.last_answer}") from None
        for node, state in wanted.items():
            check(bool(self.files(node, record)) == (state == "kept"), f"{node} says {state}: {self.files(node, record)}")

    def wait_state(self, claim, *states):
        network.wait_for(f"a claim is {states}", 60, lambda: self.net.cli(ADJUSTER, "claim", "show", claim)["state"] in states)

    def paid_claim(self, number, person, hospital="hospital-a"):
        """The claim and its bill."""
        before = self.files("insurer-a")
        report = insured_stays.report(self.net, number, person, [("surgery", 4200.0 + number, "A")], hospital=hospital)
        claim = report["claims"][0]["claim"]
        self.wait_state(claim, "closed")
        return claim, min(self.files("insurer-a") - before).split(".")[0]

    def review(self, claim):
        proposal = self.net.root / "proposal.json"
        proposal.write_text(json.dumps(self.net.cli(ADJUSTER, "claim", "review", claim, "--verdict", "accept", "--reason", "as before")))
        self.net.cli("insurer-a-reviewer", "claim", "review", claim, "--proposal", proposal)
        self.wait_state(claim, "closed")

    def document(self, hospital, person):
        file = self.net.root / "document.txt"
        file.write_text("findings")
        return self.net.cli(f"{hospital}-doctor", "record", "put", file, "--person", person)["record"]

    def program(self, *arguments):
        return self.net.run(self.net.programs.cli, "--json", *arguments).stdout

    def backup(self):
        made = self.program("backup", "--config", self.home / "node.toml", "--to", self.net.root / "backups")
        return pathlib.Path(json.loads(made)["backup"])


def secret_files(folder, record=""):
    return {file.name for file in folder.glob(f"{record}*") if file.suffix != ".erased"}


def refused_report(w, refused, person=UNFILED, files=4):
    """The files that a stay leaves when it comes with the invoice of stay 1."""
    stays = [network.bundles.stay(number, person, [("drug", 90.0, "A")]) for number in (1, refused)]
    taken, own = (network.bundles.resources(stay, "Claim")[0] for stay in stays)
    own["identifier"] = taken["identifier"]
    file = w.net.root / "refused.json"
    file.write_text(json.dumps(stays[1]))
    before = w.files("hospital-a")
    send = ("hospital-a-registrar", "discharge", file)
    answer, = w.net.cli(*send, fine=(3,))["discharges"]
    while answer["code"] != "invoice_already_reported":  # to accept that one too would be a second report
        answer, = w.net.cli(*send, "--accept", answer["fingerprint"], fine=(3,))["discharges"]
    left = w.files("hospital-a") - before
    check(len(left) == files, f"a bill and its source, with their keys: {left}, {answer}")
    return left


def add_and_remove_node(net, owner):
    def change(*options):
        net.cli("hospital-a-security", "gov", "propose", "--reason", "a spare node", *options)
        proposal, = (one["proposal"] for one in net.cli("hospital-a-security", "gov", "list")["proposals"] if one["outcome"] == "open")
        for voter in ("hospital-b", "insurer-a"):
            net.cli(f"{voter}-security", "gov", "approve", proposal)

    def spare_nodes():
        return [one["node"] for one in net.cli("hospital-a-security", "gov", "nodes")["nodes"] if one["duty"] == "syncs"]

    home, file = net.data(owner).parent, net.root / "spare.json"
    before = set(home.rglob("*.next"))
    net.run(net.programs.cli, "gov", "renew-node", "--config", home / "node.toml", "--file", file)
    for keys in set(home.rglob("*.next")) - before:
        keys.unlink()
    change("--file", file)
    change("--remove-node", *network.wait_for("the node is added", 30, spare_nodes))
    network.wait_for("the node is removed", 30, lambda: not spare_nodes())


def prepare(w):
    net = w.net
    add_and_remove_node(net, "hospital-b")
    w.policy = net.enrol([PAID, OPEN, REVIEWED], product=insured_stays.publish(net, "full-indemnity"))[0]
    w.claim, w.bill = w.paid_claim(1, PAID)
    check("4,201.00" in net.cli(ADJUSTER, "letter", "deliver", w.claim)["letter"], "the letter has the bill's figures")
    net.cli(OFFICER, "audit", "request-bill", w.claim, "--order", "order 17", "--output", net.root / "order.json")
    net.cli("bureau-compliance", "audit", "approve", net.root / "order.json")
    w.unaccepted = refused_report(w, 2) | refused_report(w, 9)  # the chain never gets stay 9
    for amount in (100.0, 120.0):
        file = net.root / "corrected.json"
        file.write_text(json.dumps(network.bundles.stay(2, UNFILED, [("drug", amount, "A")])))
        corrected, = net.cli("hospital-a-registrar", "discharge", file, network.ACCEPT)["discharges"]
    net.cli("hospital-a-registrar", "counter", "leave", corrected["encounter"], "--paid", "120.00")  # a debt would hold the erasure
    w.unfiled = next(w.vault("hospital-a").glob("*.2.sealed")).name.split(".")[0]
    before = w.files("hospital-a")
    insured_stays.report(net, 8, STAYING, [("drug", 70.0, "A")])
    staying = w.files("hospital-a") - before
    w.unaccepted |= refused_report(w, 8, STAYING, files=2)  # a correction of a stay that nobody erases
    w.open_claim, w.open_bill = w.paid_claim(3, OPEN)
    w.sibling = w.paid_claim(4, OPEN)[1]
    net.cli(OFFICER, "claim", "request-review", w.open_claim, "--reference", "R-1")
    w.reviewed_claim, w.reviewed_bill = w.paid_claim(5, REVIEWED, "hospital-b")
    w.shared = w.document("hospital-b", SHARED)
    net.cli(OFFICER, "consent", "give", "--form", "C-1", "--person", SHARED, "--grantee", net.institution("hospital-a"),
            "--purpose", "TREAT", "--class", "document")
    net.cli("hospital-a-doctor", "record", "request", w.shared, "--purpose", "TREAT")
    w.lost = w.document("hospital-a", LOST)
    w.not_erased = staying | w.files("hospital-a", w.document("hospital-a", "999999198806150099"))
    net.cli("bureau-security", "member", "new", net.root / "second", "--role", "gateway", "--program", "second node",
            "--responsible", json.loads(net.profile(OFFICER).read_text())["member"])
    net.cli("bureau-security", "member", "enrol", net.root / "second.request.json")
    w.old_backup = w.backup()
    for name in w.files("hospital-a", w.lost):
        (w.vault("hospital-a") / name).unlink()


def draft_numbers(w):
    return {one["number"] for one in w.net.cli("hospital-a-registrar", "counter", "drafts")["drafts"]}


def erase(w):
    def is_found_by_name():
        stays = w.net.cli("hospital-a-registrar", "stay", "list", "--name", network.bundles.made_up_name(UNFILED))["stays"]
        return any(one["number"] == "ZY-DEMO-00002" for one in stays)

    check(is_found_by_name(), "the hospital knows the name")
    for person in (PAID, OPEN, REVIEWED, SHARED, LOST):
        w.net.cli(OFFICER, "record", "erase", "--person", person, "--form", "E-1")
    w.net.cli("hospital-a-registrar", "record", "erase", "--person", UNFILED, "--form", "E-2")
    unreported = "999999197003030038"
    for number, person in ((85, UNFILED), (86, STAYING), (87, unreported)):
        status, draft = w.net.post("hospital-a-registrar", "/v1/drafts", network.bundles.copy_for(number, person))
        check(status == 200, draft)
    for options, wanted in ((["--check"], (1, 0)), (["--form", "E-3"], (0, 1))):
        answer = w.net.cli("hospital-a-registrar", "record", "erase", "--person", unreported, *options)
        check((answer["drafts"], answer["deleted_drafts"]) == wanted, f"a person with nothing but a draft: {answer}")
    for profile, person in [(OFFICER, one) for one in (PAID, OPEN, REVIEWED, SHARED, LOST)] + [("hospital-a-registrar", UNFILED)]:
        network.wait_for("the notice, with which the time to object begins", 30, lambda: all(
            row["reason"] != "notice" for row in w.net.cli(profile, "audit", "erasure", "--person", person)["records"]))
    w.move(4)
    w.expect(PAID, w.bill, {"hospital-a": "destroyed", "insurer-a": "destroyed", "bureau": "kept"})
    w.expect(UNFILED, w.unfiled, {"hospital-a": "destroyed"})
    check(not is_found_by_name(), "the name goes with the bill")
    check(draft_numbers(w) == {"ZY-DEMO-00086"}, "so do the drafts of that person")
    check(not w.unaccepted & w.files("hospital-a"), "refused reports go with the bill, whatever their stay")
    w.expect(SHARED, w.shared, {"hospital-b": "kept", "hospital-a": "destroyed"})
    network.wait_for("a warning of the missing file", 30, lambda: f"{w.lost}.1.erased" in json.dumps(w.net.status("hospital-a")))
    w.expect(LOST, w.lost, {"hospital-a": "waits"})


def nothing_opens(w):
    for profile, *command in ((ADJUSTER, "claim", "bill", w.claim), (OFFICER, "claim", "request-review", w.claim, "--reference", "R-2")):
        refused = w.net.cli(profile, *command, fine=None)
        check("was erased on 2" in refused.get("message", ""), f"{command}: {refused}")
    for command in (("letter", "deliver"), ("claim", "explain")):
        shown = json.dumps(w.net.cli(ADJUSTER, *command, w.claim, fine=None), ensure_ascii=False)
        check("账单合计" not in shown and ("销毁" in shown or "was erased on" in shown), f"{command}: {shown}")
    again = w.net.cli(ADJUSTER, "policy", "recompute", w.policy)
    check(not again["claims"], f"the claim keeps its grant: {again}")


def claims_come_first(w):
    for bill in (w.open_bill, w.sibling):
        w.expect(OPEN, bill, {"hospital-a": "kept", "insurer-a": "kept"})
    w.review(w.open_claim)
    w.expect(OPEN, w.open_bill, {"hospital-a": "destroyed", "insurer-a": "destroyed"})
    w.expect(REVIEWED, w.reviewed_bill, {"hospital-b": "kept", "insurer-a": "destroyed"})
    w.net.cli(OFFICER, "claim", "request-review", w.reviewed_claim, "--reference", "R-3")
    w.expect(REVIEWED, w.reviewed_bill, {"hospital-b": "kept", "insurer-a": "kept"})
    w.review(w.reviewed_claim)
    w.expect(REVIEWED, w.reviewed_bill, {"hospital-b": "kept", "insurer-a": "destroyed"})


def days_come(w):
    w.net.idle_roots()
    w.move(8)
    # No command meanwhile: its block would tell the time.
    network.wait_for("kept copies go", 60, lambda: not (w.files("hospital-b", w.shared) or w.files("bureau") or w.files("insurer-a")))
    officer = "hospital-b-registrar"
    network.wait_for("a removed node holds the answer", 30, lambda: {"record": w.shared, "doubt": "other_nodes"} in w.net.cli(officer, "audit", "erasure")["held"])
    w.net.cli(officer, "record", "erase", "--confirm-destruction", "other_nodes", "--record", w.shared)
    w.expect(SHARED, w.shared, {"hospital-b": "destroyed", "hospital-a": "destroyed"})
    w.expect(OPEN, w.sibling, {"hospital-a": "destroyed", "insurer-a": "destroyed"})


def officer_answers_for_other_nodes(w):
    def confirm(profile, doubt):
        return w.net.cli(profile, "record", "erase", "--confirm-destruction", doubt, "--record", w.bill, fine=None).get("changed")

    held = {"record": w.bill, "doubt": "other_nodes"}
    network.wait_for("the bureau holds its answer", 30, lambda: held in w.net.cli(OFFICER, "audit", "erasure")["held"])
    check(not confirm("bureau-compliance", "other_nodes") and not confirm(OFFICER, "other_person"), "another role or doubt")
    check(w.answers(PAID, w.bill)["bureau"] == "waits", f"one node does not answer for two: {w.last_answer}")
    check(confirm(OFFICER, "other_nodes") == 1, "the data officer confirms")
    w.expect(PAID, w.bill, {"hospital-a": "destroyed", "insurer-a": "destroyed", "bureau": "destroyed"})
    check("--confirm-destruction other_nodes" in json.dumps(w.net.cli("bureau-compliance", "audit", "staff")), "the staff log has it")


def restores(w):
    def start_and_destroy(is_recovering=False):
        net.start("hospital-a")
        if is_recovering:
            net.resume("hospital-a")
        network.wait_for("only the record that is not erased stays", 60, lambda: w.files("hospital-a") == w.not_erased)

    net = w.net
    net.kill("hospital-a")
    before = w.files("hospital-a")
    w.program("restore", w.old_backup, "--missing", "--config", w.home / "node.toml")
    check(w.files("hospital-a") - before == {f"{w.lost}.1.key", f"{w.lost}.1.sealed"}, "only the lost record comes back")
    start_and_destroy()
    w.expect(LOST, w.lost, {"hospital-a": "destroyed"})

    net.kill("hospital-a")
    w.home.rename(net.root / "lost-disk")
    w.program("restore", w.old_backup, "--to", w.home)
    shutil.copy(next((net.root / "lost-disk").glob("*passphrase*")), w.home / "passphrase")
    # As a crash leaves them: after the marker, and between the two files.
    for record in (w.unfiled, w.bill):
        (w.vault("hospital-a") / f"{record}.1.erased").touch()
    (w.vault("hospital-a") / f"{w.bill}.1.sealed").unlink()
    start_and_destroy(is_recovering=True)
    check(secret_files(w.backup() / "data" / "vault" / "records") == w.not_erased, "a new backup has no erased record")


def wrong_clock(w):
    """Under Raft the leader's clock is also that of the chain."""
    net = w.net
    while net.programs.consensus == "raft" and (leader := net.primary()) != "hospital-b":
        net.kill(leader)
        net.primary()
        net.start(leader)
    w.other_clock.move(100 * DAY_S, pause=5)
    check(w.files("hospital-b", w.reviewed_bill), "a wrong clock destroyed a bill")


def report_after_last_erasure(w):
    late = refused_report(w, 10)
    w.move(3)
    w.document("hospital-b", STAYING)  # a block of the new day
    w.move(1)
    network.wait_for("a refused report goes without an erasure", 30, lambda: not late & w.files("hospital-a"))


def test(make, _):
    w = World(make)
    for step in (prepare, erase, nothing_opens, claims_come_first, days_come, officer_answers_for_other_nodes, restores,
                 report_after_last_erasure, wrong_clock):
        step(w)
        print(f"{step.__name__}: ok", flush=True)
    w.net.stop()
    for node in ("hospital-a", "insurer-a", "bureau"):
        w.program("audit", "verify-node", "--config", w.net.data(node).parent / "node.toml")


if __name__ == "__main__":
    network.main(test)
