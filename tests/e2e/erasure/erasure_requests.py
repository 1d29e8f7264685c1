"""Requests for erasure: whose records they cover, when they are sent, that a cancelled one never is, and what the lists say."""

import json
import pathlib
import shutil
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import adapters, insured_stays, network, shifted_clock
from support.network import bundles, check, wait_for
from traffic import made_up_person

ASKS, OBJECTS, TWO_VISITS, WRONG, RIGHT, REVERSED, LATE_CLAIM, ORPHAN, RESTORED, NOBODY = (made_up_person(9_100_000 + n) for n in range(10))
SILENT, LATE_WRONG, LATE_RIGHT, OWES, TWO_FORMS = (made_up_person(9_100_010 + n) for n in range(5))
BUREAU, CLERK, CLERK_B = "bureau-officer", "hospital-a-registrar", "hospital-b-registrar"
FORM = "SC-7781-删除"
DAY_S = 86400


class World:
    def __init__(self, make):
        self.net = net = make(parameters=[f"filing_lapse_ms={20 * DAY_S * 1000}"])
        adapters.send_notices(net, "bureau", "hospital-a", "hospital-b")
        self.clock = shifted_clock.install(net.programs, net.root)
        net.start()
        self.product = insured_stays.publish(net, "full-indemnity")
        net.enrol([ASKS, WRONG, REVERSED, SILENT, LATE_WRONG], product=self.product)

    def erase(self, profile, person, *more, fine=(0,)):
        return self.net.cli(profile, "record", "erase", "--person", person, *more, fine=fine)

    def ask(self, profile, person, *more):
        changed = self.erase(profile, person, "--form", FORM, *more)["changed"]
        wait_for("the notice", 20, lambda: all(row["reason"] != "notice" for row in self.rows(profile, person).values()))
        return changed

    def rows(self, profile, person):
        return {row["record"]: row for row in self.net.cli(profile, "audit", "erasure", "--person", person)["records"]}

    def states(self, profile, person):
        return sorted(row["state"] for row in self.rows(profile, person).values())

    def expect(self, profile, person, *states):
        wait_for(f"{person} has {states}", 40, lambda: self.states(profile, person) == list(states), every=0.3)

    def overdue(self):
        return {(row["record"], copy["institution"]) for row in self.net.cli("bureau-auditor", "audit", "erasure")["records"]
                for copy in row["copies"] if copy["state"] == "overdue"}

    def put(self, person, doctor="hospital-a-doctor"):
        file = self.net.root / "document"
        file.write_text("findings")
        return self.net.cli(doctor, "record", "put", file, "--person", person)["record"]

    def report(self, number, person, amount=4200.0):
        file = self.net.root / "stay.json"
        file.write_text(json.dumps(bundles.stay(number, person, [("surgery", amount + number, "A")])))
        return self.net.cli(CLERK, "discharge", file, network.ACCEPT, fine=None)["discharges"][0]

    def paid(self, number, person):
        stay = self.report(number, person)
        wait_for("the payout", 40, lambda: self.net.cli("insurer-a-adjuster", "claim", "show", stay["claims"][0]["claim"])["state"] == "closed")
        return stay


def requests(w):
    net = w.net
    w.bill, w.note, w.elsewhere = w.paid(1, ASKS)["record"], w.put(ASKS), w.put(ASKS, "hospital-b-doctor")
    net.cli(BUREAU, "consent", "give", "--form", "C-1", "--person", ASKS, "--grantee", net.institution("hospital-b"), "--purpose", "TREAT", "--class", "document")
    net.cli("hospital-b-doctor", "record", "request", w.note, "--purpose", "TREAT")
    listed = w.erase(BUREAU, ASKS, "--check")
    source = next(row["record"] for row in listed["records"] if row["source_of"] == w.bill)
    check({row["record"]: row["reason"] for row in listed["records"]} == {w.bill: "in_use", source: "in_use", w.note: None, w.elsewhere: None}, listed)
    check(listed["left_out"] == ["bills_without_claim"] and set(w.rows(CLERK_B, ASKS)) == {w.elsewhere}, "a hospital lists its own records")
    kept, dropped = w.put(OBJECTS), w.put(OBJECTS)
    for profile, person, more, words in ((BUREAU, ASKS, ("--record", kept), "not in this person's list"),
                                         (CLERK, ASKS, ("--record", w.elsewhere), "not in this person's list"),
                                         (BUREAU, ASKS, ("--record", source), "goes with its bill"),
                                         (BUREAU, ASKS, ("--cancel",), "nothing was cancelled"),
                                         (BUREAU, NOBODY, (), "finds no record"),
                                         ("insurer-a-registrar", ASKS, (), "finds no record"),
                                         ("hospital-a-doctor", ASKS, (), "data_officer")):
        refused = w.erase(profile, person, "--form", FORM, *more, fine=None)
        check(words in refused.get("message", ""), f"{words}: {refused}")
    check([w.ask(BUREAU, ASKS), w.ask(BUREAU, ASKS)] == [3, 0], "a repeated request adds nothing")
    notices = adapters.notices(net, "bureau", "erasure")
    check(len(notices) == 1 and "服务窗口" in notices[0], f"one notice says where to object: {notices}")
    check(FORM in json.dumps(net.cli("bureau-compliance", "audit", "staff"), ensure_ascii=False), "the staff log has the form")

    first = ("--request-id", "ab" * 16, "record", "erase", "--person", OBJECTS, "--form", FORM)
    net.cli(CLERK, *first)
    check(w.erase(CLERK, OBJECTS, "--cancel", "--record", kept[:8])["changed"] == 1, "one task is cancelled")
    net.cli(CLERK, *first)
    check({id: row["state"] for id, row in w.rows(CLERK, OBJECTS).items()} == {kept: "cancelled", dropped: "waits"}, "a retry revives no task")

    w.report(2, TWO_VISITS)
    w.put(TWO_VISITS)
    check(len(w.rows(BUREAU, TWO_VISITS)) == 1 and w.ask(CLERK, TWO_VISITS) == 2, "only the hospital finds a bill without a claim")

    (net.root / "owes.json").write_text(json.dumps(bundles.stay(8, OWES, [("surgery", 4208.0, "A")])))
    w.owes = net.cli(CLERK, "counter", "settle", net.root / "owes.json", network.ACCEPT)
    w.ask(CLERK, OWES)
    w.put(TWO_FORMS)
    for profile in (CLERK, BUREAU):
        w.ask(profile, TWO_FORMS)
    w.erase(CLERK, TWO_FORMS, "--cancel")


def changes_after_the_request(w):
    net = w.net
    w.misreported = w.paid(3, WRONG)["record"]
    for profile in (BUREAU, CLERK):
        w.ask(profile, WRONG)
    check(w.report(3, RIGHT)["outcome"] != "rejected", "the stay goes to the right person")
    for profile in (BUREAU, CLERK):
        check(set(w.states(profile, WRONG)) == {"stopped"} and w.ask(profile, WRONG) == 0, "another person's bill is not erased")
        check("another person's" in w.erase(profile, WRONG, "--form", FORM, "--record", w.misreported, fine=None)["message"], "nor if it is named")
    row = w.rows(CLERK, RIGHT)[w.misreported]
    check(row["reason"] == "doubtful" and row["can_ask"], f"the right person can name it: {row}")

    stay = w.paid(4, REVERSED)
    net.cli(CLERK, "counter", "reverse", stay["encounter"], "--wait-ms", 0)
    w.reversed = stay["encounter"]
    net.cli(CLERK, "counter", "leave", w.reversed, "--paid", "4204.00", "--above-bill")
    check([w.ask(CLERK, REVERSED), w.ask(CLERK, REVERSED, "--record", stay["record"])] == [0, 1], "a reversed stay must be named")

    w.report(5, LATE_CLAIM)
    w.ask(CLERK, LATE_CLAIM)
    net.enrol([LATE_CLAIM], product=w.product)
    w.expect(CLERK, LATE_CLAIM, "waits", "waits")

    leaver = net.profile("hospital-a-leaver")
    net.cli("hospital-a-security", "member", "new", leaver.with_suffix(""), "--role", "data_officer")
    net.cli("hospital-a-security", "member", "enrol", leaver.with_suffix(".request.json"))
    w.orphan = w.put(ORPHAN)
    w.ask("hospital-a-leaver", ORPHAN)
    net.cli("hospital-a-security", "member", "suspend", json.loads(leaver.read_text())["member"])
    stopped = {row["record"]: row["reason"] for row in net.cli(CLERK, "audit", "erasure")["records"]}
    check(stopped == {w.misreported: "doubtful", w.orphan: "officer"} and w.ask(CLERK, ORPHAN) == 1, f"stopped tasks are listed: {stopped}")


def third_day(w):
    net = w.net
    w.late = w.paid(6, LATE_WRONG)["record"]
    (net.root / "late.json").write_text(json.dumps(bundles.stay(6, LATE_RIGHT, [("surgery", 4206.0, "A")])))
    w.unconfirmed = insured_stays.report(net, 7, SILENT, [("surgery", 4207.0, "A")], hospital="hospital-b")["record"]
    wait_for("the bureau finds the bill", 20, lambda: w.erase(BUREAU, SILENT, "--check", fine=None).get("records"))
    w.ask(BUREAU, SILENT)
    w.put(RESTORED, "hospital-b-doctor")
    w.ask(CLERK_B, RESTORED)
    w.home = net.data("hospital-b").parent
    w.backup = json.loads(net.run(net.programs.cli, "--json", "backup", "--config", w.home / "node.toml", "--to", net.root / "backups").stdout)["backup"]
    w.erase(CLERK_B, RESTORED, "--cancel")
    net.kill("hospital-b")
    w.clock.move(2 * DAY_S - 900)
    check(set(w.states(BUREAU, ASKS)) == {"waits"}, "nothing is erased in the time to object")
    w.clock.move(DAY_S + 900)
    w.expect(BUREAU, ASKS, "erased", "erased", "waits", "waits")
    w.expect(CLERK, OBJECTS, "cancelled", "erased")
    w.expect(CLERK, ORPHAN, "erased")
    w.expect(CLERK, TWO_VISITS, "erased", "waits")
    time.sleep(1)
    check(w.states(CLERK, TWO_VISITS) == ["erased", "waits"], "two visits that are due are not sent together")
    w.clock.move(DAY_S)
    w.expect(CLERK, TWO_VISITS, "erased", "erased")
    check(net.cli("hospital-a-doctor", "record", "read", w.note, "--purpose", "TREAT", fine=None)["code"] == "record_erased", "it does not open")
    files = set(net.data("hospital-a").glob("vault/records/*"))
    check(w.report(2, TWO_VISITS, 4300.0)["code"] == "record_erased", "an erased bill gets no correction")
    check(files == set(net.data("hospital-a").glob("vault/records/*")), "and leaves no file")
    check(not any(row["copies"] for row in net.cli(BUREAU, "audit", "erasure")["records"]), "nobody is overdue yet")


def two_forms(w):
    for profile, form in ((BUREAU, FORM), (CLERK, None)):
        w.expect(profile, TWO_FORMS, "erased")
        check([row["form"] for row in w.rows(profile, TWO_FORMS).values()] == [form], "a cancelled form is not the cause")
    w.erase(BUREAU, TWO_FORMS, "--cancel", fine=(1,))


def open_money(w):
    net, stay = w.net, w.owes["stay"]
    check([(row["state"], row["reason"]) for row in w.rows(CLERK, OWES).values()] == [("waits", "counter")], "a debt holds the erasure")
    for one in (stay, w.reversed):
        net.cli(CLERK, "counter", "leave", one)
    w.clock.move(DAY_S)
    w.expect(CLERK, OWES, "erased")
    due = w.owes["due_now_fen"] - 100
    tag = net.cli(CLERK, "counter", "show", stay)["receipt_tag"]
    check(net.cli(CLERK, "counter", "leave", stay, "--paid", "1.00", "--receipt-tag", tag)["due_now_fen"] == due, "the books of an erased bill take a receipt")
    row = next(row for row in net.cli(CLERK, "counter", "show")["stays"] if row["id"] == stay)
    check((row["erased"], row["waits_for"], row["due_now_fen"]) == (True, "nothing", due), row)
    check(all(row["id"] != stay for row in net.cli(CLERK, "stay", "list", "--waiting")["stays"]), "it waits for no claim")


def after_the_lapse(w):
    net = w.net
    w.clock.move(42 * DAY_S)
    w.expect(BUREAU, ASKS, *["erased"] * 4)
    w.expect(CLERK, LATE_CLAIM, "erased", "erased")
    w.expect(CLERK, REVERSED, *["erased"] * 3)
    check(set(w.states(BUREAU, WRONG)) == {"stopped"}, "the other person's bill is still there")
    # A receipt that was on its way when the clock moved is overdue too, until its node has sent it again.
    silent = {(record, net.institution("hospital-b")) for record in (w.note, w.elsewhere)}
    wait_for("only the silent holder is named", 60, lambda: w.overdue() == silent, every=0.3)


def custodian_is_asked(w):
    wait_for("the silent custodian is listed", 40, lambda: any((row["record"], row["reason"]) == (w.unconfirmed, "custodian")
                                                               for row in w.net.cli(BUREAU, "audit", "erasure")["records"]))
    late = w.net.cli(CLERK, "discharge", w.net.root / "late.json", network.ACCEPT, fine=None)
    check(w.ask(BUREAU, LATE_WRONG, "--record", w.late) == 1, f"the chain does not show a correction after the lapse: {late}")
    w.clock.move(3 * DAY_S + 900)
    wait_for("the custodian stops the task", 40, lambda: w.rows(BUREAU, LATE_WRONG)[w.late]["state"] == "stopped")
    check(set(w.states(BUREAU, SILENT)) == {"waits"}, "no bill is erased without an answer")


def restore_and_proof(w):
    net = w.net
    w.home.rename(net.root / "lost-disk")
    check("cancellations since that backup are lost" in net.run(net.programs.cli, "restore", w.backup, "--to", w.home).stdout, "restore warns")
    shutil.copy(next((net.root / "lost-disk").glob("*passphrase*")), w.home / "passphrase")
    net.start("hospital-b")
    wait_for("the restored node has the chain", 60, lambda: net.cli(CLERK_B, "node", "resume", fine=None).get("fingerprint"))
    w.clock.move(4 * DAY_S)
    check([(row["state"], row["reason"]) for row in w.rows(CLERK_B, RESTORED).values()] == [("waits", "restore")], "no time ends the wait")
    check(w.rows(BUREAU, ASKS)[w.note]["copies"][1]["state"] != "destroyed", "a recovering node destroys nothing")
    check(w.erase(CLERK_B, RESTORED, "--cancel")["changed"] == 1, "the officer repeats the cancellation")
    net.resume("hospital-b")
    wait_for("both answers", 40, lambda: [copy["state"] for copy in w.rows(BUREAU, ASKS)[w.note]["copies"]] == ["kept", "destroyed"], every=0.3)
    check(w.states(CLERK_B, RESTORED) == ["cancelled"] and w.ask(CLERK_B, RESTORED) == 1, "the cancelled request was not carried out")
    files = net.cli(BUREAU, "audit", "erasure", "--person", ASKS, "--prove", net.root / "proof.json")["evidence"]
    check(len(files) == 4, f"a file for each record: {files}")
    for file in files:
        check("records.erase" in pathlib.Path(file).read_text(encoding="utf-8"), "the evidence has the erasure")
        net.verify(file)
        if shutil.which("node"):
            net.run("node", insured_stays.ROOT / "tests/verifier/verify.mjs", file, net.genesis)
    printed = net.run(net.programs.cli, "--profile", net.profile(BUREAU), "audit", "erasure", "--person", ASKS).stdout
    print(printed)
    check("kept until 2" in printed and "What remains" in printed, "the printed answer")
    check("the chain never accepted" in printed, "it names the files that no erasure finds")
    net.kill("hospital-a", "bureau")
    check(w.erase(CLERK_B, RESTORED, "--cancel")["changed"] == 1, "a cancellation needs no quorum")
    net.stop()
    for file in (*net.data("bureau").parent.rglob("*"), *net.root.glob("*.out")):
        check(not file.is_file() or not any(text.encode() in file.read_bytes() for text in (FORM, ASKS)), f"{file} has the form or the number")


def test(make, _):
    w = World(make)
    for step in (requests, changes_after_the_request, third_day, two_forms, open_money, after_the_lapse, custodian_is_asked, restore_and_proof):
        step(w)
        print(f"{step.__name__}: ok", flush=True)


network.main(test)
