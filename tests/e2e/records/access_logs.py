"""From a hospital's systems to a person's list: the three ways to connect, gaps, originals, the check of an export, evidence."""

import contextlib
import datetime
import json
import pathlib
import shutil
import socket
import sqlite3
import ssl
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import evaluators
from consortium import join
from interfaces.city_portal import aged
from support import network
from support import operator_view
from support.log_senders import EXAMPLES, HEADING, OFFICER, new_token, person, post, report, send, systems, write, yesterday
from support.network import check, wait_for
from support.phone import Phone

AUDITOR = "bureau-compliance"
NUMBERS = dict(line.split(",") for line in (EXAMPLES / "patients.csv").read_text().splitlines())
PERSON = NUMBERS["ZY2041"]


def example(name):
    return (EXAMPLES / name).read_text(encoding="utf-8").replace("2026-12-14", yesterday(0)[:10])


def ask(net, profile=AUDITOR, number=PERSON, *more):
    return net.cli(profile, "audit", "person", "--number", number, *more)


def brief(answer):
    return [(row["system"], row["kind"], row["count"]) for row in answer["reported"]]


def for_people(net, profile, *arguments):
    return net.run(net.programs.cli, "--profile", net.profile(profile), *arguments).stdout


def configure(net):
    for node in network.NODES:
        net.configure(node, snapshot_heights=16, snapshot_gap_s=0)
    for name in ("sender", "stranger"):
        net.run("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", f"/CN={name}",
                "-keyout", net.root / f"{name}.key", "-out", net.root / f"{name}.pem")
    net.configure("hospital-a", access_syslog=json.dumps([f"127.0.0.1:{operator_view.port_of(net, 9)}", str(net.root / "sender.pem")]))
    net.configure("hospital-b", access_programs=json.dumps([f"lis={shutil.copy(EXAMPLES / 'read_log.py', net.root)}"]),
                  access_report_every='"2s"')


def check_requests(net):
    token = new_token(net)
    doctor = json.loads(net.profile("hospital-a-doctor").read_text())["member"]
    net.cli(OFFICER, "access", "staff", write(net, "staff.csv", example("staff.csv").replace(",林", f"{doctor[:8]},林")))
    status, answer = post(net, token, "his", example("his.csv"))
    check((status, answer["unassigned"], answer["missing"]) == (200, 4, 1), answer)
    check(net.cli(OFFICER, "access", "patients", EXAMPLES / "patients.csv")["assigned"] == 3, "accesses waited for their persons")
    check([report(net)[name] for name in ("missing", "unassigned")] == [1, 1], "the chain has the gap")
    waiting = net.cli(OFFICER, "access", "lines", "--system", "his", "--unassigned")["lines"]
    check([line["patient"] for line in waiting] == ["ZY2063"], waiting)
    answer = send(net, example("his.csv") + f"7004,{yesterday(9)},linsl,ZY2041,查询,,XN-03\n", "--now")
    check((answer["accesses"], answer["repeated"], answer["reported"]["missing"]) == (1, 4, 0), answer)
    check(post(net, token, "emr/AuditEvent", example("audit_event.json"), "application/fhir+json")[0] == 201, "a FHIR client")
    report(net, "emr")
    for path, text, wanted in (("his", "a,b\n1,2", 400), ("a%20b", "", 400), ("patients", "", 403), ("his/lines", "{}", 403)):
        check(post(net, token, path, text)[0] == wanted, f"{path} is refused")
    answer = ask(net)
    check(brief(answer) == [("his", "opened", 2), ("emr", "changed", 1)] and answer["reported_listed"] == 1, answer)
    check(answer["hospitals_without_log"] == 2 - len({one["institution"] for one in answer["systems"]}), f"a hospital with a log is no gap: {answer}")
    check({row["member"] for row in answer["reported"]} == {doctor}, "two logins of one member")
    check(len(ask(net, AUDITOR, PERSON, "--all")["reported"]) == 3, "--all shows the search")
    check(brief(ask(net, AUDITOR, PERSON, "--from", yesterday(10))) == [("emr", "changed", 1)], "a period")


def check_syslog(net):
    net.cli(OFFICER, "access", "issuers", "--system", "sender", "RIS")
    for name in ("stranger", "sender"):
        message = b'<85>1 - host pacs - - [meta sequenceId="1"] ' + example("audit_message.xml").replace("pacs", name).encode()
        stream = b"%d %s" % (len(message), message) * 2
        tls = ssl.create_default_context(cafile=net.root / "node.pem")
        tls.load_cert_chain(net.root / f"{name}.pem", net.root / f"{name}.key")
        with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", operator_view.port_of(net, 9))) as plain, \
                tls.wrap_socket(plain, server_hostname="127.0.0.1") as connection:
            for at in range(0, len(stream), 100):
                connection.sendall(stream[at:at + 100])
        if name == "stranger":
            wait_for("the warning", 10, lambda: "127.0.0.1 was refused" in str(net.status("hospital-a")["warnings"]))
    wait_for("the message", 10, lambda: "sender" in systems(net))
    report(net, "sender")
    check(brief(ask(net, number=NUMBERS["ZY2057"])) == [("sender", "copied", 1), ("his", "copied", 1)], "once, and only of the sender")


def check_program(net):
    wait_for("the warning", 10, lambda: "access_programs, lis: exit code" in str(net.status("hospital-b")["warnings"]))
    net.cli("hospital-b-registrar", "access", "patients", EXAMPLES / "patients.csv")
    with contextlib.closing(sqlite3.connect(net.root / "his.db", isolation_level=None)) as database:
        database.execute("CREATE TABLE access_log (id INTEGER, time, reader, patient, action)")
        for count in (1, 2):
            database.execute("INSERT INTO access_log VALUES (?, ?, 'L1', 'ZY2041', 'R')", (count, yesterday(20 + count)))
            wait_for("the program's line", 30, lambda n=count: brief(ask(net))[2:] == [("lis", "opened", 1)] * n, every=1)
        database.execute("INSERT INTO access_log VALUES (500, ?, 'L1', '', 'LOGIN')", (yesterday(23),))
        wait_for("the jump", 30, lambda: systems(net)["lis"]["missing"] == 497, every=0.5)
        database.execute("DELETE FROM access_log")
        database.execute("INSERT INTO access_log VALUES (1, ?, 'L1', 'ZY2057', 'U')", (yesterday(23.5),))
        wait_for("a table that begins again", 30, lambda: ("lis", "changed", 1) in brief(ask(net, number=NUMBERS["ZY2057"])), every=1)


def check_evidence(net):
    answer = ask(net, AUDITOR, PERSON, "--prove", net.root / "proof.json")
    verdicts = [json.loads(net.run(net.programs.cli, "verify", file, "--genesis", net.genesis, "--json").stdout) for file in answer["evidence"]]
    facts = [fact for verdict in verdicts for group in verdict["facts"] for fact in group]
    of_rows = [fact for fact in facts if fact["name"] in ("reported_person", "reported_reader", "first_access", "access_kind", "accesses")]
    check({fact["label"] for fact in of_rows} == {"stated"}, of_rows)
    values = {fact["value"] for fact in facts}
    check(all({row["pseudonym"], row["code"]} <= values for row in answer["reported"]), "the evidence has each row")
    check(len({row["pseudonym"] for row in answer["reported"]}) == 2, "each hospital has its own pseudonym")
    asked = net.cli(AUDITOR, "audit", "log", "--id", net.institution("hospital-a"))["count"]
    lines = net.cli(OFFICER, "access", "lines", "--system", "his", "--number", PERSON)["lines"]
    check(len(lines) == 3 and lines[1]["text"].endswith("心电图,XN-03") and lines[1]["name"] == "林示例", lines)
    opened = net.cli(OFFICER, "access", "original", "--system", "his", "--report", answer["reported"][0]["report"])
    hashes = b"".join(network.digest(line.encode()) for line in opened["lines"])
    check(network.digest(b"salted" + bytes.fromhex(opened["salt"]) + hashes).hex() in values, "the original opens the hash")
    wait_for("both looks on the chain", 10, lambda: net.cli(AUDITOR, "audit", "log", "--id", net.institution("hospital-a"))["count"] == asked + 2)
    topics = [one["topic"] for one in net.cli(AUDITOR, "audit", "person", "--number", PERSON)["questions"]]
    check(topics.count("other") == 1, f"the original shows the person, so that look is listed: {topics}")
    text = for_people(net, AUDITOR, "audit", "person", "--number", PERSON)
    check("REPORTED: opened, 2 times" in text and "3 only reported by" in text, text)
    for_people(net, AUDITOR, "audit", "person", "--number", PERSON, "--prove", net.root / "unnamed.json", "--show-number", "--single-file")
    text = net.run(net.programs.cli, "verify", net.root / "unnamed.json", "--genesis", net.genesis, "--language", "en").stdout
    check(PERSON in text and all(row["pseudonym"] in text for row in answer["reported"]), f"one file has person and rows: {text}")
    check(for_people(net, OFFICER, "audit", "reports").count("reporting") == 4, "the systems of both hospitals")


def check_employees(net):
    """A member with two logins, and a reader who is no member and whose second login is listed after its report."""
    def of_his(profile, *who):
        return [row for row in brief(net.cli(profile, "audit", "employee", *who)) if row[0] == "his"]

    doctor = json.loads(net.profile("hospital-a-doctor").read_text())["member"]
    check(sorted(of_his(AUDITOR, doctor)) == [("his", "listed", 1), ("his", "opened", 2)], "both logins")
    code = net.cli(OFFICER, "audit", "employee", "何示例")["employee"]["code"]
    check(of_his(AUDITOR, code[:8], "--institution", "hospital-a") == [("his", "copied", 1)], "by the code in a person's list")
    net.cli(OFFICER, "access", "patients", write(net, "more.csv", example("patients.csv") + f"ZY9900,{person(9900)}\n"))
    send(net, example("his.csv") + f"7007,{yesterday(15)},hesl,ZY9900,浏览,,BA-01\n", "--now")
    net.cli(OFFICER, "access", "staff", write(net, "second.csv", "member,name,department,login\n,何示例,病案室,0952 hesl\n"))
    check(of_his(OFFICER, "何示例") == [("his", "copied", 1), ("his", "opened", 1)], "the hospital knows the second login")
    answer = net.cli(AUDITOR, "audit", "reports", "--prove", net.root / "systems.json")
    check(len(answer["lists"]) == len(answer["systems"]), f"the newest report of each system: {answer}")
    for file in answer["evidence"]:
        net.verify(file)


def check_export(net, count):
    lines = [f"{n},{yesterday(n * 24 / count)},D{n % 7},{person(n // 100)},R\n" for n in range(count)]
    gone = count // 3
    check(send(net, HEADING + "".join(lines[:gone] + lines[gone + 1:]), system="large")["accesses"] == count - 1, "all parts arrive")
    for heading in (HEADING.replace("id", "other"), HEADING):
        command = ["access", "check", write(net, "export.csv", heading + "".join(lines)), "--system", "large"]
        answer = net.cli("hospital-a-compliance", *command, fine=(1,))
        check([line["line"] for line in answer["lines"]] == [gone + 2] and answer["only_at_node"] == 0, answer)
    replacing = "access", "send", write(net, "one.csv", HEADING + lines[gone]), "--system", "large", "--replace"
    check(net.cli("hospital-a-compliance", *replacing, fine=None)["code"] == "not_authorized", "a compliance officer replaces no line")
    check(net.cli("hospital-a-compliance", *command, "--send")["sent"] == 1, "the line is sent")
    report(net, "large")
    ended = net.cli(OFFICER, "access", "end", "--system", "large")
    check((ended["state"], ended["missing"], ended["due_ms"]) == ("ended", 0, None), ended)
    check(sum(row["count"] for row in ask(net, number=person(gone // 100))["reported"]) == 100, "the person's list is whole")


def check_replaced_lines(net):
    wrong, right = person(9111), person(9112)

    def log(number, *lines):
        return HEADING + "".join(f"{n},{yesterday(hour)},D1,{number},R\n" for n, hour in lines)

    def marks():
        return [[row.get("corrected") for row in ask(net, number=one)["reported"]] for one in (wrong, right)]

    mistyped = ((1, 1.1), (2, 2.1))
    check("with_other_patient" not in send(net, log(wrong, *mistyped, (3, 2.2), (4, 3.1)), "--now", system="endo"), "new lines")
    check(send(net, log(right, *mistyped), "--now", system="endo")["with_other_patient"] == 2, "the sender is asked")
    check(send(net, log(right, *mistyped), "--now", "--replace", system="endo")["misreported"] == 2, "and answers")
    check(marks() == [["to_other_person", "in_part", None], [None, None]], f"one row also counts a true access: {marks()}")
    export = write(net, "export.csv", log(right, *mistyped) + log(wrong, (5, 1.5)).removeprefix(HEADING))
    check(net.cli(OFFICER, "access", "check", export, "--system", "endo", "--send")["sent"] == 1, "a replaced line stands for no other")
    report(net, "endo")
    check(marks()[0] == ["to_other_person", None, "in_part", None], f"a later row of that hour is true: {marks()}")
    lines = net.cli(OFFICER, "access", "lines", "--system", "endo", "--number", wrong)["lines"]
    check([one["corrected"] for one in lines] == [True, False, True, False, False], lines)
    rows = net.cli("hospital-a-compliance", "audit", "employee", lines[0]["code"], "--institution", net.institution("hospital-a"))["reported"]
    check([row["corrected"] for row in rows if row["system"] == "endo" and "corrected" in row].count("in_part") == 1, "the employee's list has the marks")
    shown = net.run(net.programs.cli, "--profile", net.profile("bureau-compliance"), "audit", "person", "--number", wrong, "--prove", net.root / "endo.json")
    check("NOT IN THE EVIDENCE: that 2 of these rows were corrected" in shown.stdout, shown.stdout)
    send(net, log(wrong, *mistyped), "--now", system="endo")
    check(marks()[0][0] == "to_other_person", "the old file undoes nothing")
    send(net, log(wrong, *mistyped), "--now", "--replace", system="endo")
    check(marks() == [[None] * 4, ["to_other_person"] * 2], f"a wrong correction can be replaced: {marks()}")
    send(net, log(person(9113), (4, 3.1)), "--now", system="endo")
    refusal = net.cli(OFFICER, "access", "send", write(net, "one.csv", log(right, (4, 3.1))), "--system", "endo", "--replace", fine=None)
    check("several patients" in refusal["message"] and marks()[0] == [None] * 4, f"one of the two may be right: {refusal}")


def check_corrected_number(net):
    wrong, right = person(9001), person(9002)

    def assign(number, *options, code=0):
        answer = net.cli(OFFICER, "access", "patients", write(net, "patients.csv", f"patient,number\nQ1,{number}\nQ2,{person(9003)}"), *options, fine=(code,))
        return answer["corrected"], answer["moved"], answer["misreported"]

    def counts():
        report(net, "ris")
        return [sum(row["count"] for row in ask(net, number=one)["reported"]) for one in (wrong, right, person(9003))]

    def marks():
        return [{row.get("corrected") for row in ask(net, number=one)["reported"]} for one in (wrong, right, person(9003))]

    def log(*lines, shift=0):
        return "id,time,reader,patient,action\n" + "".join(f"{n + shift},{yesterday(n / 10)},D1,Q{1 + n % 2},R\n" for n in lines)

    check(assign(wrong) == (0, 0, 0), "new patients")
    send(net, log(2, 3), "--now", system="ris")
    send(net, log(4, 5), system="ris")
    check(assign(right) == (1, 2, 1), "the reported access is repeated, and the queued one moves")
    waiting, known = (net.cli(AUDITOR, "audit", "person", "--number", one, fine=(0, 1)) for one in (right, wrong))
    check(waiting.get("reported") or ("late or corrected" in waiting["message"] and "late_accesses" in str(known["left_out"])),
          f"until the next report, that is a gap: {waiting} {known}")
    check(counts() == [1, 2, 2], "then the right person has both")
    net.cli(OFFICER, "access", "lines", "--system", "ris", "--number", wrong)
    looked = ask(net, number=right)
    check("other" in [one["topic"] for one in looked["questions"]], f"a look at the corrected line is about the right person too: {looked}")
    check("looks_at_log_lines" in str(looked["left_out"]) and "late_accesses" not in str(looked["left_out"]), f"earlier looks are a gap: {looked}")
    check(marks() == [{"to_other_person"}, {None}, {None}], "only the wrong person's row is marked")
    answer = net.cli(OFFICER, "access", "check", write(net, "export.csv", log(2, 3, 4, 5, 7, shift=900)), "--system", "ris", "--send")
    check(answer["sent"] == 1 and report(net, "ris")["missing"] == 0, f"other numbers of an export open no gap: {answer}")
    check(assign(wrong, code=1) == (0, 0, 0) and counts() == [1, 2, 3], "an old list undoes no correction")
    check(assign(wrong, "--replace") == (1, 1, 2) and counts() == [2, 2, 3], "the way back doubles nothing")
    check(marks() == [{None}, {"to_other_person"}, {None}], "and moves the mark")


def check_changed_lines(net):
    """The system merges patients or corrects a number, and exports its old lines again."""
    merged, wrong, right = person(9011), person(9012), person(9013)

    def log(*lines):
        return "id,time,reader,patient,person\n" + "".join(f"{n},{yesterday(n / 10)},D1,{who}\n" for n, who in lines)

    def assign(*patients):
        net.cli(OFFICER, "access", "patients", write(net, "patients.csv", "patient,number\n" + "".join(f"{one},{merged}\n" for one in patients)))

    assign("M1", "M2")
    send(net, log((21, "M1,"), (22, "T1,"), (23, f"N1,{wrong}")), system="ecg")
    send(net, log((21, "M2,"), (22, "M2,"), (23, f"N1,{right}")), system="ecg")
    assign("T1")
    answer = net.cli(OFFICER, "access", "check", write(net, "export.csv", log((24, "M2,"))), "--system", "ecg", "--send")
    check(answer["sent"] == 1 and report(net, "ecg")["unassigned"] == 0, f"lines before the export stand for none of it: {answer}")
    counts = [sum(row["count"] for row in ask(net, number=one)["reported"]) for one in (merged, right)]
    check(counts == [3, 1], counts)

    assign("BABY")
    send(net, log((30, "M1,"), (30, "BABY,"), (31, "T2,"), (60, "M1,"), (90, "M1,")), "--now", system="ecg")
    moved = net.cli(OFFICER, "access", "patients", write(net, "patients.csv", f"patient,number\nBABY,{person(9014)}"))["moved"]
    check(moved == 1, "a newborn that had its mother's number gets its access")
    until = next(one["complete_until_ms"] for one in ask(net, OFFICER, merged)["systems"] if one["system"] == "ecg")
    check(until == datetime.datetime.fromisoformat(yesterday(3)).timestamp() * 1000, "the list is complete only until that queued access")
    rows = ((3.1, "R"), (6.5, "导出"), (9 - 1 / 3600, "R"))
    export = write(net, "export.csv", "time,reader,patient,action\n" + "".join(f"{yesterday(hour)},D1,M1,{kind}\n" for hour, kind in rows))
    answer = net.cli(OFFICER, "access", "check", export, "--system", "ecg", "--send", fine=(1,))
    check([line["line"] for line in answer["lines"]] == [2, 3] and answer["sent"] == 1 and "line 2" in answer["notes"][0],
          f"T2 waits for its number, a view stands for no copy, and a second makes no other access: {answer}")


def check_old_lines(net):
    """A list says where a log begins, and counts what came too late since."""
    def lines(*days):
        return HEADING + "".join(f"{100 - day},{yesterday(9 - 24 * day)},D1,{person(9020)},R\n" for day in days)

    send(net, lines(41), "--now", system="pacs")
    for _ in range(2):
        check(send(net, lines(41, 40, 39), "--now", system="pacs")["too_old"] == 3, "all three are too old")
    send(net, f"{HEADING}62,{yesterday(9)},D1,{person(9020)},R\n", "--now", system="pacs")
    said = for_people(net, OFFICER, "audit", "person", "--number", person(9020))
    day = yesterday(0)[:10]
    check(f"pacs: log from {day} until {day} 09:00, at least 2 lines missing" in said, said)


def check_passed_login(net):
    def name(holder, since=""):
        return net.cli(OFFICER, "access", "staff", write(net, "staff.csv", f"login,name,since\n0600,{holder},{since}"))["notes"]

    def readers(hour):
        send(net, f"{HEADING}{hour},{yesterday(hour)},0600,{person(9004)},R", system="ris")
        lines = net.cli(OFFICER, "access", "lines", "--system", "ris", "--number", person(9004))["lines"]
        return [line["name"] for line in lines], len({line["code"] for line in lines})

    check(not name("示例甲") and name("示例乙") and not name("示例乙"), "one note when the login changes hands")
    check(readers(8) == (["示例甲"], 1), "an earlier access is the first holder's")
    name("示例乙", yesterday(9))
    check(readers(9) == (["示例甲", "示例乙"], 2), "each holder has a code")
    check(not name("示例丙", f"{yesterday(10)}\n0600,示例甲,\n0600,示例乙,{yesterday(9)}"), "a list with all holders")
    check(readers(10) == (["示例甲", "示例乙", "示例丙"], 3), "in the order of their times")
    check(name("示例乙", yesterday(9.5)) and name("示例丁", yesterday(8.5)), "a corrected time, and a holder in between")
    check(readers(9.75)[0] == ["示例甲", "示例丁", "示例乙", "示例丙"], "the later holders stay")


def check_other_lists(net):
    """Each list of a person has the reported accesses, and evidence of one visit says that it is no more."""
    number = person(9005)
    consent = evaluators.consent_to_hospital(net, number, "hospital-a")
    net.cli("hospital-b-doctor", "record", "read", evaluators.put_record(net, number, "hospital-b")["record"])
    net.cli("bureau-officer", "consent", "revoke", consent, "--form", "form-2")
    now = datetime.datetime.now(datetime.timezone.utc).isoformat()
    send(net, f"{HEADING}10,{yesterday(9)},D1,{number},R\n11,{now},,{number},导出", "--now", system="ris")
    answer = net.cli(AUDITOR, "audit", "after-revocation", "--number", number)
    check(brief(answer) == brief(answer["revocations"][0]) == [("ris", "copied", 1)], answer)
    check("also 1 reported" in for_people(net, AUDITOR, "audit", "after-revocation", "--number", number), "the text has it too")
    check([one["basis_id"] for one in ask(net, number=number)["bases"]] == [consent], "the console gets the consent of a reporter")
    events = [one["resource"] for one in net.cli(AUDITOR, "fhir", "audit-event", "--person", number)["entry"]]
    reported = [(one["type"]["code"], len(one["agent"])) for one in events if one.get("outcomeDesc") == "reported"]
    check(reported == [("110110", 2), ("110106", 1)], events)
    key = ["--person-key", net.root / "own.key", "--key-passphrase-file", write(net, "passphrase.txt", "a passphrase of the person")]
    net.cli("bureau-officer", "consent", "new-key", *key[1:])
    net.cli("bureau-officer", "consent", "register-key", "--person", number, "--form", "form-3", *key)
    check("REPORTED: copied" in for_people(net, "bureau-officer", "my", "accesses", *key), "the person's own command")
    for file in net.cli(AUDITOR, "audit", "after-revocation", "--number", number, "--prove", net.root / "after.json")["evidence"]:
        text = net.run(net.programs.cli, "verify", file, "--genesis", net.genesis).stdout
        check(("Complete: only for one pseudonym" in text) != ("after-report" in file), text)
        net.run("node", EXAMPLES.parents[1] / "tests/verifier/verify.mjs", file, net.genesis)


def check_counter(net):
    whole = brief(ask(net))
    own = ask(net, "hospital-b-registrar")
    check(brief(own) == whole[2:] and "other_hospitals" in str(own["left_out"]), own)
    net.kill("bureau")
    shutil.rmtree(net.data("bureau") / "report-index")
    net.start("bureau")
    wait_for("the bureau is ready", 30, lambda: net.status("bureau")["ready"])
    check(brief(ask(net)) == whole, "the index is made again")
    join.lose(net, "bureau", "store", "log", "snapshots", "archive", "report-index")
    net.start("bureau", options=["--join"])
    join.wait_joined(net, "bureau", 60)
    wait_for("the bureau is ready", 30, lambda: net.status("bureau")["ready"])
    joined = ask(net)
    print("after joining, left out:", [one["what"] for one in joined["left_out"]])
    check(brief(joined) == whole or "reported_in_older_blocks" in str(joined["left_out"]), f"a short list says so: {joined}")


def check_share_of_limit(net):
    """With a limit of 40, the portal gets 20 of the bureau's questions to the evaluators."""
    portal = "bureau-officer"
    net.configure("bureau", phone_portal=json.dumps([json.loads(net.profile(portal).read_text())["member"], "https://portal.example/"]))
    net.start()
    answers = [net.post(portal, "/v1/phones", {"person": {"value": aged(30, n)}, "key": Phone(net, portal).key(), "form": "1"}) for n in range(100, 121)]
    check([status for status, _ in answers] == [200] * 20 + [503] and answers[-1][1]["code"] == "busy", f"the portal's half: {answers}")
    other = net.post(portal, "/v1/person-keys", {"person": {"value": aged(30, 121)}, "key": Phone(net, portal).key(), "form": "1"})
    check(other[1].get("code") == "busy", f"the half holds on every route: {other}")
    unknown = net.cli(AUDITOR, "audit", "person", "--number", person(41), fine=(1,))
    check(unknown["code"] == "not_found", f"the auditor is served after that: {unknown}")


def test(make, options):
    net = make()
    configure(net)
    net.start()
    check_requests(net)
    check_syslog(net)
    check_program(net)
    check_evidence(net)
    check_employees(net)
    check_export(net, options.lines)
    check_corrected_number(net)
    check_replaced_lines(net)
    check_changed_lines(net)
    check_old_lines(net)
    check_passed_login(net)
    check_other_lists(net)
    check_counter(net)
    check(set(net.stop().values()) == {0}, "all nodes stop")
    for file in [*net.directory.glob("nodes/*/data/**/*"), *net.root.glob("*.out")]:
        content = file.read_bytes() if file.is_file() else b""
        check(not any(word.encode() in content for word in (PERSON, "ZY2041", "心电图", "林示例")), f"{file} has plain text of a log")
    check_share_of_limit(make(parameters=["pseudonyms_a_day=40"]))


network.main(test, lines=50_000)
