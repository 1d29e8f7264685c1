"""A file that may be newer than the reported bill keeps its stay listed, and a file that may be older stops or is checked by a clerk."""

import datetime
import gzip
import json
import os
import pathlib
import pty
import re
import shutil
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from claims.bill_gate import CLERK, REPORT, SETTLE, ask, codes, enrol_program, file_of, new_person, passes, stay, totals
from support import evaluators, network, shifted_clock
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


def expect(net, number, *listed):
    found = [one["code"] for one in net.cli(CLERK, "stay", "rejected")["stays"] if one["number"] == number]
    check(found == list(listed), f"{number} is listed with {found}, not with {listed}")
    split, is_refused = net.cli(CLERK, "counter", "show", number), bool(set(listed) - {"may_be_older"})
    check((split["complete"], "file_refused" in split, "may_be_older" in split) == (not listed, is_refused, "may_be_older" in listed), split)
    check(not listed or number in [one["number"] for one in net.cli(CLERK, "counter", "show")["stays"]], f"{number} is an open point")


def unread_files(net):
    for serial, route in enumerate((REPORT, SETTLE, "/v1/drafts")):
        person, number, invoices = new_person(), f"U{serial}", {f"10{serial}": 900}
        faults(net, stay(person, number, invoices))
        net.post(PROGRAM, REPORT + "/check", credit_note(stay(person, number, invoices)))
        net.post(PROGRAM, route, credit_note(stay(person, number, {"99": 900}, first=(5, "08:00"), last=(4, "08:00"))))
        expect(net, number)  # a check sends nothing, and the other days are another stay
        for _ in range(2):
            check(net.post(PROGRAM, route, credit_note(stay(person, number, invoices)))[0] == 400, "a credit note needs its original")
        faults(net, exported(stay(person, number, invoices)))
        expect(net, number, "bad_amount")
    net.cli(CLERK, "counter", "reverse", "U0")
    net.cli(CLERK, "stay", "rejected", "--close", "U1")
    faults(net, exported(stay(person, "U2", invoices, cancelled=True)))
    for number in "U0", "U1", "U2":
        expect(net, number)
    person = new_person()
    net.post(PROGRAM, REPORT, credit_note(stay(person, "U3", {"103": 900})))
    check(faults(net, stay(person, "U3", {"103": 900})) == UNKNOWN, "a credit note that comes first stops its original")


def refused_corrections(net):
    person = new_person()
    faults(net, exported(stay(person, "R", {"201": 900}), 9))
    check(faults(net, exported(stay(person, "R", {"201": 950}), 10)) == ["earlier_version"], "an old export, or a slow clock")
    expect(net, "R", "earlier_version")
    net.cli(CLERK, "stay", "rejected", "--close", "R")
    faults(net, stay(person, "R", {"201": 700}))
    check(not faults(net, exported(stay(person, "R", {"201": 800}), 8)), "this is newer than the first bill, but perhaps not the newest")
    expect(net, "R", "order_unknown")
    check(faults(net, exported(stay(person, "R", {"201": 900}), 7)) == ["earlier_version"], "the first bill with a later time")
    expect(net, "R", "order_unknown", "earlier_version")
    ask(net, "/v1/counter/preview", stay(person, "R", {"201": 700}))
    check("2 entries" in net.cli(CLERK, "stay", "rejected", "--close", "R", fine=(2,))["message"], "the clerk may have seen only one")
    passes(net, stay(person, "R", {"201": 700}), "?anyway=1")
    expect(net, "R", "earlier_version")  # it came after the confirmed file
    net.cli(CLERK, "stay", "rejected", "--close", "R")
    check(faults(net, exported(stay(person, "R", {"201": 800}), 8), CLERK) == ["earlier_version"], "a bill that was replaced")
    expect(net, "R")


def with_text_as_total(bundle):
    bundles.resources(bundle, "Claim")[0]["total"]["value"] = "700"
    return bundle


def unread_first_files(net):
    for number, hours_ago, stopped in ("F1", 2, ["earlier_version"]), ("F2", 0, []), ("F3", None, []):
        person, invoice = new_person(), f"7{number[1]}"
        check(net.post(PROGRAM, REPORT, exported(with_text_as_total(stay(person, number, {invoice: 700})), 1))[0] == 400, "unread")
        bill = stay(person, number, {invoice: 900})
        check(faults(net, bill if hours_ago is None else exported(bill, hours_ago)) == stopped, number)
    person = new_person()
    faulty = exported(stay(person, "F4", {"74": 700}), 1)
    del bundles.resources(faulty, "Claim")[0]["item"]
    check(net.post(CLERK, SETTLE, faulty)[0] != 200, "the counter refuses a bill without items")
    faults(net, exported(stay(person, "F4", {"74": 900}), 2))
    net.cli(CLERK, "counter", "leave", "F4", "--paid", "900.00")  # this clerk has not seen the warning
    expect(net, "F4", "may_be_older")  # two senders can have different clocks
    expect(net, "F2")
    expect(net, "F3", "may_be_older")


def other_numbers(net):
    person = new_person()
    faults(net, stay(person, "0077", {"801": 900}))
    faults(net, stay(person, "X77", {"801": 900}))
    expect(net, "0077")  # a mere copy
    answer, = net.post(PROGRAM, REPORT, stay(person, "77", {"801": 900}, cancelled=True))[1]["discharges"]
    check("stay 0077" in answer["message"], answer)
    expect(net, "0077", "encounter_unknown")
    person = new_person()
    faults(net, stay(person, "N1", {"802": 900}))
    second = stay(person, "N2", {"803": 900})
    check(faults(net, second, CLERK) == ["second_stay"], "perhaps a correction under a new number")
    expect(net, "N1", "second_stay")
    passes(net, second, "?anyway=1")
    check("N1" not in [one["number"] for one in net.cli(CLERK, "stay", "rejected")["stays"]], "it is another stay")


def whole_files(net):
    def withdrawn(bundle):
        bundles.resources(bundle, "Encounter")[0]["status"] = "entered-in-error"
        return bundle

    person = new_person()
    faults(net, stay(person, "W1", {"901": 900}))
    page = {"type": "searchset", "link": [{"relation": "next", "url": "https://his.example/2"}]}
    check(net.post(PROGRAM, REPORT, stay(person, "W1", {"901": 900}) | page)[0] == 400, "one page of a search")
    expect(net, "W1", "not_reported")
    faults(net, exported(stay(person, "W1", {"901": 900})))
    expect(net, "W1")
    faults(net, file_of(withdrawn(stay(person, "W1", {"901": 900})), stay(new_person(), "W2", {"902": 50})))
    expect(net, "W1", "fhir_no_encounter")
    person = new_person()
    net.post(PROGRAM, REPORT, withdrawn(stay(person, "W3", {"903": 900})))
    check(faults(net, stay(person, "W3", {"903": 900})) == UNKNOWN, "a cancelled Encounter that comes first stops its bill")


def mentioned_stays(net):
    def changed(bundle, kind, **elements):
        bundles.resources(bundle, kind)[0].update(elements)
        return bundle

    def without_encounter(bundle):
        return bundle | {"entry": [one for one in bundle["entry"] if one["resource"]["resourceType"] != "Encounter"]}

    defects = (lambda person, number, invoice: changed(stay(person, number, {"1" + invoice: 700}), "Encounter", status="unknown"),
               lambda person, number, invoice: changed(stay(person, number, {"1" + invoice: 700}), "Claim", item=[]),
               lambda person, _, invoice: with_text_as_total(stay(person, "NEW", {"1" + invoice: 700})),
               lambda person, number, invoice: without_encounter(stay(person, number, {invoice: 900}, cancelled=True)))
    for serial, defect in enumerate(defects):
        person, number, invoice = new_person(), f"D{serial}", f"95{serial}"
        faults(net, stay(person, number, {invoice: 900}))
        check(net.post(PROGRAM, REPORT, defect(person, number, invoice))[0] == 400, number)
        check(net.cli(CLERK, "counter", "show", number).get("file_refused"), f"{number} is listed")
    person = new_person()
    faults(net, stay(person, "0096", {"9600001": 900}))
    net.post(PROGRAM, REPORT, stay("9.99999E+17", "96", {"9600001": 700}))
    expect(net, "0096", "not_reported")  # a spreadsheet has damaged both numbers
    person = new_person()
    faults(net, stay(person, "0095", {"9500001": 900}))
    net.post(PROGRAM, REPORT, stay(person[:-1] + ("1" if person[-1] == "0" else "0"), "95", {"9500001": 700}))
    expect(net, "0095", "not_reported")  # only the check digit is wrong
    person = new_person()
    check(faults(net, exported(stay(person, "0095", {"941": 700}), 1)) != [], "the number of another person's stay")
    check(faults(net, exported(stay(person, "94", {"940": 900}), 2)) == ["earlier_version"], "its original under the right number")
    for serial, is_reported in enumerate((True, False)):
        person, number = new_person(), f"E{serial}"
        original = exported(stay(person, number, {f"97{serial}": 900}), 2)
        if is_reported:
            faults(net, original)
        cancellation = without_encounter(stay(person, number, {f"97{serial}": 900}, cancelled=True))
        check(not faults(net, exported(file_of(cancellation, stay(new_person(), f"G{serial}", {f"98{serial}": 50})), 1)), "the other stay")
        check(net.cli(CLERK, "counter", "show", number).get("file_refused") if is_reported else faults(net, original) == ["earlier_version"], number)
    partial = stay(new_person(), "E2", {"972": 900, "973": 50})
    del bundles.resources(partial, "Claim")[1]["item"][0]["encounter"]
    check("names no Encounter" in net.post(PROGRAM, REPORT, partial)[1]["message"], "a bill without one of its invoices is not reported")
    person = new_person()
    net.post(PROGRAM, REPORT, exported(with_text_as_total(stay(person, "D7", {"954": 700})), 1))
    check(faults(net, exported(stay(person, "D8", {"955": 900}), 2)) == ["earlier_version"], "its correction came under another number")
    person = new_person()
    for bundle in exported(stay(person, "D6", {"956": 900}), 2), exported(stay(person, "D6", {"956": 700}), 1), stay(person, "D6", {"956": 900}):
        faults(net, bundle)
    expect(net, "D6", "earlier_version")  # the correction may be taken back


def send_file(net, content, sender=PROGRAM):
    file = net.root / "sent.json"
    file.write_bytes(content)
    return net.cli(sender, "discharge", file, fine=None)


def close_unnumbered(net):
    listed = [one["id"] for one in net.cli(CLERK, "stay", "rejected")["stays"] if not one["number"]]
    check(listed, "an entry stands for the unreadable files")
    for one in listed:
        net.cli(CLERK, "stay", "rejected", "--close", one)


def files_without_stay(net):
    def is_complete(number):
        split = net.cli(CLERK, "counter", "show", number)
        check(split["complete"] != ("file_refused" in split), split)
        return split["complete"]

    faults(net, stay(new_person(), "J1", {"871001": 900}))
    send_file(net, b'{"resourceType": "Bun', CLERK)
    check(is_complete("J1"), "the clerk knows which stay the file was for")
    draft = net.post(PROGRAM, "/v1/drafts", stay(new_person(), "J3", {"871003": 900}))[1]["id"]
    net.cli(CLERK, "counter", "show")
    send_file(net, b'{"resourceType": "Bun')
    check(net.cli(CLERK, "counter", "show")["has_unread_files"], "the daily list names the file")
    check("file_refused" in net.cli(CLERK, "counter", "settle", "--draft", draft), "the draft came before the file")
    faults(net, stay(new_person(), "J2", {"871002": 900}))
    check(not is_complete("J1") and is_complete("J2"), "a program's file may correct any earlier bill")
    close_unnumbered(net)
    check(is_complete("J1"), "a clerk has checked")


def cut_lines(net):
    def lines(bundle, suffix):
        text = json.dumps([entry["resource"] for entry in bundle["entry"]])
        for entry in bundle["entry"]:
            one = entry["resource"]
            text = text.replace(entry.get("fullUrl", "no URL"), f"{one['resourceType']}/{one['id']}{suffix}")
        meta = {"lastUpdated": exported({})["timestamp"]}
        return [json.dumps(one | {"id": one["id"] + suffix, "meta": meta}).encode() + b"\n" for one in json.loads(text)]

    def marked(resources):
        bills = sum(json.loads(one)["resourceType"] == "Claim" for one in resources)
        return b"".join(resources) + f'{{"id": "resources-{len(resources)}-bills-{bills}", "resourceType": "Basic"}}\r\n'.encode()

    person = new_person()
    faults(net, exported(stay(person, "CUT", {"881001": 900}), 1))
    first = lines(stay(new_person(), "CUT0", {"881000": 50}), "-a")
    whole = first + lines(stay(person, "CUT", {"881001": 700}), "-b")
    for end in range(len(first) + 1, len(whole)):
        answer = send_file(net, b"".join(whole[:end]))
        check("skipped" in answer and not net.cli(CLERK, "counter", "show", "CUT")["complete"], f"cut after line {end}: {answer}")
        for one in net.cli(CLERK, "stay", "rejected")["stays"]:
            if one["number"] in ("", "CUT"):
                net.cli(CLERK, "stay", "rejected", "--close", one["id"])
    patient = lines(stay(new_person(), "CUT1", {"881002": 50}), "-c")[0]
    check(not send_file(net, marked([*whole, patient]))["skipped"], "a whole file may have further patients")
    expect(net, "CUT")
    check("no end mark" in str(send_file(net, marked(first[:1]) + marked(first[1:]))), "a further file of this export may be missing")
    check(send_file(net, marked([*whole, patient]).replace(patient, b""))["skipped"], "a line is missing")
    close_unnumbered(net)
    expect(net, "CUT", "may_be_older")  # this copy may be a correction that has lost its second invoice
    net.cli(CLERK, "stay", "rejected", "--close", "CUT")
    check(not send_file(net, b"".join([*whole[::-1], patient]))["skipped"], "a table of all patients comes last")
    net.cli(CLERK, "stay", "rejected", "--close", "CUT")
    two_invoices = lines(stay(new_person(), "CUT2", {"881003": 900, "881004": 50}), "-d")
    for instead in two_invoices[-2].replace(b", ", b",  ", 1), b'{"resourceType": "Organization", "id": "other"}\n':
        answer = send_file(net, marked(two_invoices).replace(two_invoices[-1], instead))
        check("no end mark" in str(answer), f"{instead} stands in for the lost invoice: {answer}")
    short = marked(two_invoices).replace(two_invoices[-1], b"")
    (net.root / "short.json").write_bytes(short)
    check("cut off" in net.cli(CLERK, "counter", "preview", net.root / "short.json", fine=None)["message"], "the counter names the cause")
    expect(net, "CUT2", "may_be_older")
    send_file(net, b"".join([*lines(stay(person, "CUT", {"881001": 700}, cancelled=True), "-b")]))
    expect(net, "CUT", "may_be_older")  # the new invoice may have followed


def waiting_draft(net):
    def is_listed():
        return "WAITS" in [one["number"] for one in net.cli(CLERK, "counter", "show")["stays"]]

    person = new_person()
    faults(net, stay(person, "WAITS", {"885": 900}))
    check(not is_listed(), "the stay is finished")
    net.post(PROGRAM, "/v1/drafts", stay(person, "WAITS", {"885": 700}))
    check(is_listed(), "its correction waits")
    person = new_person()
    faults(net, stay(person, "FIRST", {"887": 900}))
    net.post(PROGRAM, "/v1/drafts", stay(person, "RENUMBERED", {"888": 700}))
    expect(net, "FIRST", "not_reported")


def untrusted_times(net):
    """A converter can give an old bill the time at which it sends it."""
    first = person = new_person()
    faults(net, exported(stay(person, "T", {"891": 700}), 2))
    faults(net, exported(stay(person, "T", {"891": 700}), 1.5))
    expect(net, "T")
    check(not faults(net, exported(stay(person, "T", {"891": 900}), 1)), "most such bills are corrections")
    expect(net, "T", "may_be_older")
    net.cli(CLERK, "stay", "rejected", "--close", "T")
    replacing, (old,) = stay(person, "T", {"892": 800}), bundles.resources(stay(person, "T", {"891": 900}), "Claim")
    bundles.resources(replacing, "Claim")[0]["related"] = [{"claim": {"identifier": old["identifier"][1]},
                                                            "relationship": {"coding": [{"code": "prior"}]}}]
    check(not faults(net, exported(replacing)), "its invoices show the order")
    expect(net, "T")
    person = new_person()
    net.post(PROGRAM, REPORT, exported(with_text_as_total(stay(person, "T2", {"893": 700})), 1))
    faults(net, exported(stay(person, "T2", {"893": 900})))
    expect(net, "T2", "may_be_older")  # it may be the original of the refused bill
    close_unnumbered(net)
    visit = stay(new_person(), "T4", {"895": 20})
    bundles.resources(visit, "Encounter")[0]["class"]["code"] = "AMB"
    faults(net, file_of(stay(new_person(), "T3", {"894": 50}), visit))
    check("has_unread_files" not in net.cli(CLERK, "counter", "show"), "an export may have ordinary visits")
    net.stop()
    net.configure("hospital-a", trust_bill_times="true")
    net.start()
    faults(net, exported(stay(first, "T", {"892": 750})))
    expect(net, "T")


def damaged_files(net):
    def as_xml(bundle):
        return f'<Bundle xmlns="http://hl7.org/fhir"><entry><resource><Invoice><identifier><value value="{invoice_of(bundle)}"/>'.encode()

    def invoice_of(bundle):
        return bundles.resources(bundle, "Claim")[0]["identifier"][1]["value"]

    damages = (lambda bundle: json.dumps(bundle).encode()[:-40],
               lambda bundle: json.dumps(bundle).encode("utf-16")[:-41],
               lambda bundle: json.dumps(bundle).replace(",", ",,", 1).encode(),
               lambda bundle: json.dumps(bundle).encode() + bytes(4096),
               lambda bundle: json.dumps(bundles.resources(bundle, "Claim")[0]).encode(),
               lambda bundle: b"Warning: export slow\n" + json.dumps(bundle).encode()[40:],
               lambda bundle: json.dumps(json.dumps(bundle)).encode(),
               lambda bundle: f"MSH|^~\\&\rPID|||{person}\rPV1|||{number}".encode(),
               as_xml)
    for serial, damage in enumerate(damages):
        person, number, invoice = new_person(), f"K{serial}", f"880000{serial}"
        faults(net, exported(stay(person, number, {invoice: 900}), 2))
        send_file(net, damage(exported(stay(person, number, {invoice: 700}), 1)))
        expect(net, number, "not_reported")
        check(not faults(net, exported(stay(person, number, {invoice: 700}))), "the whole file")
        expect(net, number)
    close_unnumbered(net)
    send_file(net, f'"stay","invoice"\n"{number}","{invoice}"\n'.encode())
    send_file(net, json.dumps(stay(new_person(), number, {"1": 50}, first=(9, "08:00"), last=(8, "08:00"))).encode()[:-40])
    listed = [one["number"] for one in net.cli(CLERK, "stay", "rejected")["stays"]]
    check(number not in listed, "a table is no bill, and the short number is that of another patient's stay")
    for content in (gzip.compress(json.dumps(stay(person, number, {invoice: 600})).encode()),
                    json.dumps(stay("9.99999E+17", "2.02604E+15", {"3.30602E+17": 600})).encode()):
        seen, = (one["id"] for one in net.cli(CLERK, "stay", "rejected")["stays"] if not one["number"])
        send_file(net, content)
        net.cli(CLERK, "stay", "rejected", "--close", seen, fine=(1, 2, 3))  # the clerk has not seen this file
    close_unnumbered(net)
    check(all(one["number"] for one in net.cli(CLERK, "stay", "rejected")["stays"]), "the clerk has seen them all")
    calls = (bundles.EXAMPLES / "national-interface" / "corrected.json").read_text(encoding="utf-8")
    rounded = re.sub(r'("(?:mdtrt_id|invono)": ?)"[^"]*"', r'\1"7.78874E+06"', calls)
    for sender, content in (PROGRAM, rounded), (CLERK, calls[:-40]):
        send_file(net, content.encode(), sender)
        close_unnumbered(net)
    person = new_person()
    send_file(net, json.dumps({"timestamp": None} | exported(stay(person, "K99", {"889": 700}), 1)).encode()[:-40])
    check(faults(net, exported(stay(person, "K99", {"889": 900}), 2)) == ["earlier_version"], "its correction was cut off")


def refused_requests(net):
    for serial, route in enumerate((REPORT + "?anway=1", REPORT + "?paid=1.5", SETTLE + "?wait_ms=x", "/v1/drafts?x=1")):
        person, number, invoice = new_person(), f"P{serial}", f"87{serial}"
        first, correction = exported(stay(person, number, {invoice: 900}), 2), exported(stay(person, number, {invoice: 700}), 1)
        faults(net, first)
        check(net.post(PROGRAM, route, first)[0] == 400, route)
        check(net.post("hospital-a-compliance", route, correction)[0] == 400, route)
        expect(net, number)  # the same bill, and a member who may report nothing
        net.post(PROGRAM, route, correction)
        expect(net, number, "not_reported")
        check(not faults(net, correction), "the right request")
        expect(net, number)
    bare = stay(person, number, {invoice: 600})
    bare["entry"] = [one for one in bare["entry"] if one["resource"]["resourceType"] != "Claim"]
    faults(net, file_of(bare, stay(new_person(), "P9", {"879": 50})))
    expect(net, number, "not_reported")  # the export has lost this stay's bill
    person = new_person()
    correction = exported(stay(person, "P10", {"861": 700}), 1)
    net.post(PROGRAM, REPORT + "?anway=1", correction)
    check(faults(net, exported(stay(person, "P10", {"860": 900}), 2)) == ["earlier_version"], "its correction came first")
    for number, refused, listed in ("P11", [900, 900], []), ("P12", [900, 700], ["may_be_older"]):
        person = new_person()
        for yuan in refused:
            net.post(PROGRAM, REPORT + "?anway=1", stay(person, number, {"85" + number[1:]: yuan}))
        check(not faults(net, stay(person, number, {"85" + number[1:]: 900})), "a retry without a time")
        expect(net, number, *listed)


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
    check("Report this bill?" in shown, shown)
    return done.returncode


def own_files(net):
    person = new_person()
    first, second, third, fourth = (stay(person, "O", {"301": yuan}) for yuan in (900, 800, 700, 600))
    for bundle in first, second, second:
        passes(net, bundle)
    expect(net, "O", "may_be_older")
    net.cli(CLERK, "counter", "leave", "O", "--paid", "800.00")
    expect(net, "O", "may_be_older")  # a receipt shows no check
    net.cli(CLERK, "stay", "rejected", "--close", "O")
    expect(net, "O")
    for command in ["discharge"], ["counter", "settle"]:
        check(in_terminal(net, b"\n", third, *command) == 2 and totals(net, "O") == [800], "the clerk declines")
    check(in_terminal(net, b"y\n", third, "discharge") == 0 and totals(net, "O") == [700], "the clerk agrees")
    expect(net, "O")
    check(faults(net, file_of(fourth, stay(new_person(), "O2", {"302": 50})), CLERK) == UNKNOWN, "nobody has chosen one bill of many")


def cancelled_first(net):
    person, visit = new_person(), {"first": (3, "08:00"), "last": (3, "09:00"), "kind": "special_outpatient"}
    faults(net, stay(person, "C1", {"401": 900}, cancelled=True, **visit))
    check(faults(net, stay(person, "C2", {"400": 950}, **visit)) == UNKNOWN, "an outpatient's old bill under another number")
    later = visit | {"first": (3, "14:00"), "last": (3, "15:00")}
    check(not faults(net, stay(person, "C4", {"404": 60}, **later)), "another visit on that day")
    calls = json.loads((bundles.EXAMPLES / "national-interface" / "corrected.json").read_text(encoding="utf-8"))[:4]
    bill, = ask(net, REPORT + "/check", calls)["bills"]
    first, last = (((bundles.today() - datetime.date.fromisoformat(bill[day])).days, "09:00") for day in ("admitted", "discharged"))
    faults(net, stay(bill["person"], "C3", {"403": 900}, first, last, cancelled=True))
    check(faults(net, calls) == UNKNOWN, "national calls after a cancellation in FHIR")


def without_network(net):
    """The request fails before the gate sees the bill, because no evaluator answers."""
    person, others = new_person(), [name for name in net.processes if name != "hospital-a"]
    faults(net, exported(stay(person, "Q", {"601": 900}), 2))
    evaluators.stop(net, "hospital-a", *others)
    net.start("hospital-a")
    network.wait_for("no quorum", 60, lambda: any("no quorum" in text for text in net.status("hospital-a")["warnings"]))
    correction = exported(stay(person, "Q", {"601": 800}), 1)
    check(net.post(PROGRAM, SETTLE + "?refund=100", correction)[0] == 503, "a request with a refund is not queued")
    net.start(*others)
    network.wait_for("the network is back", 60, lambda: (status := net.status("hospital-a"))["ready"] and status["evaluators_answering"] == 3)
    expect(net, "Q", "not_reported")
    check(not faults(net, correction), "the correction comes again")
    expect(net, "Q")


def lost_cancellation(net):
    person, folder = new_person(), net.data("hospital-a").parent
    backup = net.cli(CLERK, "backup", "--config", folder / "node.toml", "--to", net.root / "backups")["backup"]
    old = exported(stay(person, "L", {"501": 900}), 1)
    faults(net, stay(person, "L", {"501": 900}, cancelled=True))
    height = net.status("hospital-a")["certified_height"]
    net.kill("hospital-a")
    lost = folder.rename(net.root / "lost")
    net.run(net.programs.cli, "restore", backup, "--to", folder)
    shutil.copy(lost / "passphrase", folder)
    net.start("hospital-a")
    network.wait_for("the chain is back", 60, lambda: (net.status("hospital-a", quiet=True) or {}).get("certified_height", 0) >= height)
    network.wait_for("the node reads bills", 60, lambda: net.post(PROGRAM, REPORT + "/check", old)[0] == 200)
    check(faults(net, old) == UNKNOWN, "a file from before the restore may be cancelled")
    check(not faults(net, exported(stay(new_person(), "L2", {"502": 900}))), "a new export passes")


def expired_draft(net):
    person = new_person()
    faults(net, exported(stay(person, "EXPIRES", {"886": 900})))
    net.post(PROGRAM, "/v1/drafts", stay(person, "EXPIRES", {"886": 700}))
    net.stop()
    clock = shifted_clock.install(net.programs, net.root)
    net.start()
    clock.move(14 * 86400 - 200, pause=2)  # the node looks for expired drafts now, and again in ten minutes
    clock.move(400)
    check(not net.cli(CLERK, "counter", "show", "EXPIRES")["complete"], "the draft counts until the node has listed it")
    clock.move(600)
    network.wait_for("the draft expires", 30, lambda: "timed_out" in str(net.cli(CLERK, "stay", "rejected")))
    expect(net, "EXPIRES", "timed_out")


def test(make_network, _):
    net = make_network()
    net.start()
    enrol_program(net, PROGRAM)
    for story in (untrusted_times, unread_files, refused_corrections, unread_first_files, other_numbers, whole_files, mentioned_stays,
                  damaged_files, files_without_stay, cut_lines, waiting_draft, refused_requests, own_files, cancelled_first, without_network,
                  lost_cancellation, expired_draft):
        story(net)
        print(f"{story.__name__}: ok", flush=True)


network.main(test)
