"""A message that cannot be read, or that may be newer than the reported bill, is a task. It holds only the stays that it names."""

import datetime
import gzip
import json
import os
import pathlib
import pty
import shutil
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from claims.bill_gate import CLERK, REPORT, SETTLE, ask, close, codes, enrol_program, file_of, listed, new_person, passes, stay, stays_of, totals, updated
from support import network, shifted_clock
from support.network import bundles, check

PROGRAM, UNKNOWN = "hospital-a-his", ["order_unknown"]


def faults(net, bundle, sender=PROGRAM):
    return [code for one in net.post(sender, REPORT, bundle)[1]["discharges"] for code in codes(one)]


def exported(bundle, hours_ago=0):
    return bundle | {"timestamp": (datetime.datetime.now(bundles.ZONE) - datetime.timedelta(hours=hours_ago)).isoformat()}


def credit_note(bundle):
    claim, = bundles.resources(bundle, "Claim")
    for money in claim["total"], claim["item"][0]["net"]:
        money["value"] = -money["value"]
    return bundle


def send_file(net, content, sender=PROGRAM):
    file = net.root / "sent.json"
    file.write_bytes(content)
    return net.cli(sender, "discharge", file, fine=None)


def expect(net, number, *wanted):
    check(listed(net, number) == list(wanted), f"{number} is listed with {listed(net, number)}, not with {wanted}")
    split = net.cli(CLERK, "counter", "show", number)
    check((split["complete"], "file_refused" in split) == (not wanted, bool(wanted)), split)
    check(not wanted or number in [one["number"] for one in net.cli(CLERK, "counter", "show")["stays"]], f"{number} is an open point")


def unread_files(net):
    for serial, route in enumerate((REPORT, SETTLE, "/v1/drafts")):
        person, number, invoices = new_person(), f"U{serial}", {f"10{serial}": 900}
        faults(net, stay(person, number, invoices))
        net.post(PROGRAM, REPORT + "/check", credit_note(stay(person, number, invoices)))
        expect(net, number)  # a check sends nothing
        for _ in range(2):
            check(net.post(PROGRAM, route, credit_note(stay(person, number, invoices)))[0] == 400, "a credit note needs its original")
        faults(net, exported(stay(person, number, invoices)))
        expect(net, number, "bad_amount")
        net.cli(CLERK, "stay", "rejected", "--close", number)
        expect(net, number)
    person = new_person()
    net.post(PROGRAM, REPORT, credit_note(stay(person, "U3", {"103": 900})))
    faults(net, stay(person, "U3", {"103": 900}))
    expect(net, "U3", "bad_amount")  # a credit note that comes first holds its original
    close(net)


def repaired_files(net):
    person = new_person()
    faults(net, updated(stay(person, "F", {"71": 900}), 2))
    correction = updated(stay(person, "F", {"71": 700}), 1)
    damaged = json.loads(json.dumps(correction))
    bundles.resources(damaged, "Claim")[0]["total"]["value"] = 700.005
    check(net.post(PROGRAM, REPORT, damaged)[0] == 400, "unread")
    expect(net, "F", "bad_amount")
    check(not faults(net, updated(stay(person, "F", {"71": 800}), 1.5)), "an older correction comes late")
    expect(net, "F", "bad_amount")
    check(not faults(net, correction), "the repaired file")
    expect(net, "F")
    bundles.resources(correction, "Encounter")[0]["status"] = "entered-in-error"
    faults(net, file_of(correction, stay(new_person(), "F2", {"72": 50})))
    expect(net, "F", "fhir_invalid")
    close(net)


def reissued_invoices(net):
    person = new_person()
    first, second = updated(stay(person, "V", {"731": 900}), 3), updated(stay(person, "V", {"732": 800}), 2)
    check([faults(net, one) for one in (first, second)] == [[], UNKNOWN], "the new invoice may be a further one")
    faults(net, updated(stay(person, "V", {"731": 900}, cancelled=True), 1))
    network.wait_for("the new invoice stands after the old one is cancelled", 30, lambda: totals(net, "V") == [800])
    net.cli(CLERK, "counter", "reverse", "V", "--bill-version", 2)
    check(faults(net, updated(stay(person, "V", {"732": 700}))) == UNKNOWN, "a reversal outdates no bill that the clerk has not seen")
    close(net)


def files_without_stay(net):
    bundle = stay(new_person(), "J1", {"871001": 900})
    faults(net, bundle)
    for content in (json.dumps(bundle).encode()[:-40], gzip.compress(json.dumps(bundle).encode())):
        for _ in range(2):
            send_file(net, content)
        check(len(listed(net, "")) == 1 and net.cli(CLERK, "counter", "show")["has_unread_files"], "one task, and the daily list names it")
        expect(net, "J1")
        close(net)
    check("has_unread_files" not in net.cli(CLERK, "counter", "show"), "a clerk has checked")
    visit = stay(new_person(), "T4", {"895": 20})
    bundles.resources(visit, "Encounter")[0]["class"]["code"] = "AMB"
    faults(net, file_of(stay(new_person(), "T3", {"894": 50}), visit))
    check(not listed(net), "an export may have ordinary visits")


def end_marks(net):
    def lines(bundle):
        text = json.dumps([entry["resource"] for entry in bundle["entry"]])
        for entry in bundle["entry"]:
            one = entry["resource"]
            text = text.replace(entry.get("fullUrl", "no URL"), f"{one['resourceType']}/{one['id']}")
        return [json.dumps(one).encode() + b"\n" for one in json.loads(text)]

    whole = lines(stay(new_person(), "CUT0", {"881000": 50}))
    mark = f'{{"id": "resources-{len(whole)}-bills-1", "resourceType": "Basic"}}\n'.encode()
    check(send_file(net, b"".join(whole) + mark)["discharges"] and not listed(net), "an export with its end mark")
    stopped = send_file(net, b"".join(lines(stay(new_person(), "CUT1", {"881001": 900, "881002": 50}))))
    check("no end mark" in stopped["message"] and not stays_of(net, "CUT1") and listed(net) == ["end_mark_missing"], stopped)
    net.cli(PROGRAM, "discharge", net.root / "sent.json", "--accept", stopped["fingerprint"])
    expect(net, "CUT1")
    send_file(net, b"".join(lines(stay(new_person(), "CUT2", {"881003": 70}))))
    task, = net.cli(CLERK, "task", "list", "--kind", "end_mark_missing")["tasks"]
    net.cli(CLERK, "task", "answer", task["id"], "--accept", net.cli(CLERK, "task", "show", task["id"])["fingerprint"], "--choice", "accept")
    network.wait_for("the accepted export is reported", 30, lambda: stays_of(net, "CUT2"))
    person = new_person()
    faults(net, stay(person, "CUT4", {"881005": 70}))
    send_file(net, b"".join(lines(stay(person, "CUT4", {"881005": 60}))))
    expect(net, "CUT4", "end_mark_missing")
    close(net)
    expect(net, "CUT4")
    send_file(net, b"".join(lines(stay(person := new_person(), "CUT3", {"881004": 70}))))
    check(net.cli(CLERK, "record", "erase", "--person", person, "--form", "E-1")["deleted_drafts"] == 1, "an erasure finds the waiting export")
    task, = net.cli(CLERK, "task", "list", "--kind", "unreadable")["tasks"]
    check("CUT3" not in str(net.cli(CLERK, "inbox", "list")) and listed(net) != ["end_mark_missing"], "nothing of it is left to report")
    net.cli(CLERK, "task", "answer", task["id"], "--accept", net.cli(CLERK, "task", "show", task["id"])["fingerprint"])


def trusted_times(net):
    """A converter can give an old bill the time at which it sends it."""
    person = new_person()
    faults(net, exported(stay(person, "T", {"891": 700}), 2))
    check(faults(net, exported(stay(person, "T", {"891": 900}), 1)) == UNKNOWN, "the time of the envelope shows nothing")
    expect(net, "T", "order_unknown")
    close(net)
    check(faults(net, exported(stay(person, "T", {"891": 900}))) == ["earlier_version"], "a clerk has chosen the reported bill")
    expect(net, "T")
    net.stop()
    net.configure("hospital-a", trust_bill_times="true")
    net.start()
    person = new_person()
    for yuan, hours_ago, wanted in (700, 2, []), (750, 1, []), (900, 3, ["earlier_version"]):
        check(faults(net, exported(stay(person, "T2", {"892": yuan}), hours_ago)) == wanted, f"the hospital vouches for the time of {yuan}")
    check(faults(net, exported(stay(person, "T2", {"892": 800})), CLERK) == UNKNOWN, "two senders can have different clocks")
    close(net)


def in_terminal(net, answer, bundle, *command):
    file = net.root / "selected.json"
    file.write_text(json.dumps(bundle), encoding="utf-8")
    keyboard, terminal = pty.openpty()
    os.write(keyboard, answer)
    done = subprocess.run([net.programs.cli, "--profile", net.profile(CLERK), *command, file], stdin=terminal, stderr=terminal,
                          stdout=subprocess.DEVNULL, timeout=120, check=False)
    os.close(terminal)
    shown = os.read(keyboard, 65536).decode()
    os.close(keyboard)
    check("800.00" in shown and "700.00" in shown, shown)
    return done.returncode


def terminals(net):
    person = new_person()
    passes(net, stay(person, "O", {"301": 800}))
    other = stay(person, "O", {"301": 700})
    for command in ["discharge"], ["counter", "settle"]:
        check(in_terminal(net, b"\n", other, *command) == 3 and totals(net, "O") == [800], "the clerk declines")
    check(in_terminal(net, b"y\n", other, "discharge") == 0 and totals(net, "O") == [700], "the clerk agrees")
    expect(net, "O")


def lost_bills(net):
    folder = net.data("hospital-a").parent
    backup = net.cli(CLERK, "backup", "--config", folder / "node.toml", "--to", net.root / "backups")["backup"]
    resent, missing = (stay(new_person(), f"L{serial}", {f"50{serial}": 900}) for serial in range(2))
    for bundle in resent, missing:
        faults(net, bundle)
    height = net.status("hospital-a")["certified_height"]
    net.kill("hospital-a")
    lost = folder.rename(net.root / "lost")
    net.run(net.programs.cli, "restore", backup, "--to", folder)
    shutil.copy(lost / "passphrase", folder)
    net.start("hospital-a")
    network.wait_for("the chain is back", 60, lambda: (net.status("hospital-a", quiet=True) or {}).get("certified_height", 0) >= height)
    network.wait_for("the node reads bills", 60, lambda: net.post(PROGRAM, REPORT + "/check", resent)[0] == 200)
    check(ask(net, REPORT, resent)["discharges"][0]["code"] == "task_open", "the inbox stores the bill")
    net.resume("hospital-a")
    network.wait_for("the bill is reported", 30, lambda: stays_of(net, "L0")[0]["number"] == "L0")
    check(listed(net) == ["missing_bill"], f"the other bill remains a task: {listed(net)}")
    close(net)


def old_drafts(net):
    person = new_person()
    faults(net, stay(person, "OLD", {"886": 900}))
    net.post(PROGRAM, "/v1/drafts?bill_version=1", stay(person, "OLD", {"886": 700}))
    net.post(PROGRAM, "/v1/drafts", stay(new_person(), "ESTIMATE", {"887": 200}, first=(1, "08:00"), last=(-3, "10:00")))
    check(not net.cli(CLERK, "task", "list", "--kind", "draft_waits")["tasks"], "a new draft is no task")
    net.stop()
    clock = shifted_clock.install(net.programs, net.root)
    net.start()
    clock.move(14 * 86400 + 700, pause=2)
    check([one["label"] for one in net.cli(CLERK, "task", "list", "--kind", "draft_waits")["tasks"]] == ["OLD"], "after 14 days it is")
    network.wait_for("the estimate expires", 30, lambda: [one["number"] for one in net.cli(CLERK, "counter", "drafts")["drafts"]] == ["OLD"])
    check(not net.cli(CLERK, "counter", "show", "OLD")["complete"], "the draft still counts")


def test(make_network, _):
    net = make_network()
    net.start()
    enrol_program(net, PROGRAM)
    for story in (unread_files, repaired_files, reissued_invoices, files_without_stay, end_marks, terminals, trusted_times, lost_bills, old_drafts):
        story(net)
        print(f"{story.__name__}: ok", flush=True)


network.main(test)
