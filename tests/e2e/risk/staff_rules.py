"""The rules on staff: late logs, visits, corrected lists, the chain's accesses, forms, adjusters without a task, and notices."""

import datetime
import functools
import json
import pathlib
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import adapters, evaluators, insured_stays, network, shifted_clock
from support.log_senders import MIDNIGHT, OFFICER, person, write, yesterday
from support.network import check, wait_for
from support.staff_cases import COMPLIANCE, member_of, send_table, staff_flags, take_form

DOCTOR, ADJUSTER, INSURER = "hospital-a-doctor", "insurer-a-adjuster", "insurer-a-compliance"
DAY = MIDNIGHT.date() - datetime.timedelta(days=1)
RULES = [{"id": "many", "kind": "persons_read", "most": 2, "minutes": 60},
         {"id": "stranger", "kind": "no_visit", "days": 30, "at_least": 2},
         {"id": "idle", "kind": "no_task", "days": 1},
         {"id": "forms", "kind": "forms", "most": 2, "minutes": 60}]


def publish(net, officer, rules):
    text = json.dumps({"name": {"zh": "试验", "en": "Trial"}, "stop_from": "100.00", "rules": [one | {"act": "mark"} for one in rules]})
    net.cli(officer, "risk", "publish", write(net, "rules.json", text))


def found(net, who, officer=COMPLIANCE):
    """The open flags of a login or member after a run, by rule."""
    net.cli(officer, "risk", "run")
    flags = [net.cli(officer, "risk", "show", one["flag"]) for one in staff_flags(net, officer) if who in (one.get("login"), one.get("member"))]
    check(len({one["rule"] for one in flags}) == len(flags), f"one flag for each rule: {flags}")
    return {one["rule"]: one for one in flags}


def expect(net, who, counts, why, officer=COMPLIANCE):
    flags = found(net, who, officer)
    check({rule: one["count"] for rule, one in flags.items()} == counts, f"{why}: {flags}")
    return flags


def read(net, login, patients, at=yesterday(10), action="R"):
    send_table(net, "send", "time reader patient action", [(at, login, f"P{n}", action) for n in patients], "--system", "his")


def visit(net, numbers, to=DAY, fine=(0,)):
    rows = [(person(n), "钱二", "内科", DAY - datetime.timedelta(days=90), to) for n in numbers]
    return send_table(net, "visits", "身份证号 姓名 科室 入院日期 出院日期", rows, fine=fine)


def logs(net, clock):
    send_table(net, "patients", "patient number", [(f"P{n}", person(n)) for n in range(1, 30)])
    read(net, "D1", [1, 2, 3])
    read(net, "D1", [8, 9], action="E")
    clock.move(3_601)
    first, = wait_for("the hourly check of a log that is three days late", 30, lambda: staff_flags(net))
    check(first["day"] == str(DAY), first)
    refused = visit(net, [1], to="2001-01-01", fine=(1,))
    check(refused["notes"] == ["line 2: 'to' is before 'from'"], refused)
    read(net, "D1", [4])
    flags = expect(net, "D1", {"many": 4}, "the flag grows; lists do not count; there are no visits yet")
    check(flags["many"]["flag"] == first["flag"], flags)
    check(net.cli(COMPLIANCE, "risk", "run")["accesses"] == 0, "an unchanged day is not read again")
    visit(net, [1])
    long_ago = [DAY - datetime.timedelta(days=100 + n) for n in range(8)]  # so many visits stay in memory
    send_table(net, "visits", "number name department from to", [(person(3), "钱二", "内科", day, day) for day in long_ago])
    expect(net, "D1", {"many": 4, "stranger": 3}, "one person was a patient")
    visit(net, [28], to="")
    visit(net, [28])
    send_table(net, "patients", "patient number", [("P1", person(1)), ("P50", person(50))])
    check(net.cli(COMPLIANCE, "risk", "run")["accesses"] == 0, "lists about other persons change no day")
    visit(net, [2, 3], to="")
    expect(net, "D1", {"many": 4}, "later visits close the flag")
    visit(net, [3], to=DAY - datetime.timedelta(days=31))
    publish(net, COMPLIANCE, [RULES[0] | {"most": 99}, RULES[1]])
    expect(net, "D1", {"many": 4, "stranger": 2}, "a line replaces a visit; new rules close no flag")
    publish(net, COMPLIANCE, RULES)


def send_visits(net, heading, rows, *more, fine=(0,)):
    rows = [(person(n), "内科", DAY - datetime.timedelta(days=ago), *rest) for n, ago, *rest in rows]
    return str(send_table(net, "visits", f"number department from {heading}", rows, *more, fine=fine))


def ends_of_visits(net):
    send = functools.partial(send_visits, net)
    read(net, "D4", [17, 18])
    ended, running = (17, 50, DAY - datetime.timedelta(days=42)), (17, 50, "")
    for rows in ([ended, running], [running]):
        check("keep their end" in send("to", rows), "the answer names the outdated line")
    check("got another end" in send("to", [(17, 50, DAY - datetime.timedelta(days=43))]), "the answer names a changed end")
    check("line 2: a stay without 'to'" in send("to", [(18, 300, "")]), "the answer names the long stay")
    unknown = [(18, 0, "待定"), (19, 0, "正常")]
    check("--rows D=正常" in send("状态", unknown, fine=None), "a status stops the command")
    send("状态", unknown, "--rows", "D=正常")
    send("", [(18, 40)])
    flag = expect(net, "D4", {"stranger": 2}, "none of these lines excuses an access")["stranger"]
    send("to", [(18, 40, "")])
    send("", [(18, 40)])
    expect(net, "D4", {}, "a stay replaces a registration, but not the reverse")
    check("finds nothing" in net.cli(COMPLIANCE, "risk", "show", flag["flag"])["closing_reason"], "the node gives its reason")
    total = net.cli(COMPLIANCE, "risk", "report")["total"]
    check(total["unfounded"] > 0 and total["confirmed_percent"] is None, f"nobody has reviewed a flag: {total}")


def cancelled_visits(net):
    send = functools.partial(send_visits, net)
    read(net, "D6", [10, 20])
    send("状态", [(10, 0, "已挂号"), (10, 0, "已退号")])
    expect(net, "D6", {}, "the patient registered again")
    for heading, valid, cancelled in (("状态", "已就诊", "已退号"), ("退号时间", "", f"{DAY} 09:00"), ("作废标志", "0", "1")):
        check(("had been cancelled" in send(heading, [(10, 0, valid)])) == (heading != "状态"), "the answer names a visit that returns")
        check("withdrawn: 1" in send(heading, [(10, 0, cancelled)]), f"{heading} withdraws the visit")
    expect(net, "D6", {"stranger": 2}, "the day of a withdrawn visit is checked again")
    for heading, cell in (("备注", "患者退号"), ("退号人", "王五"), ("发票状态", "作废"), ("退号时间", "1900-01-01")):
        check("ignore=D" in send(heading, [(10, 0, cell)], fine=None), f"{heading} stops the command")
    check("stays that go on: 1." in send("to 状态", [(10, 45, "", "已就诊"), (19, 1, "", "在院")]), "a finished visit is no running stay")
    send("to", [(10, 200, "9999-12-31"), (20, 40, DAY - datetime.timedelta(days=39))])
    check("keep their end" in send("to", [(20, 40, DAY + datetime.timedelta(days=15))]), "a plan changes no known end")
    expect(net, "D6", {"stranger": 2}, "an end in the future is no known end")
    send("to", [(10, 50, DAY), (10, 50, DAY - datetime.timedelta(days=50))])
    expect(net, "D6", {}, "the later end in a file counts")


def growing_flag(net):
    read(net, "D5", [24, 25, 26])
    flag = found(net, "D5")["many"]["flag"]
    read(net, "D5", [27])
    closing = (COMPLIANCE, "risk", "close", flag, "--result", "unfounded", "--reason", "a ward round")
    check("has changed" in str(net.cli(*closing, fine=None)), "nobody clears an unseen access")
    net.cli(COMPLIANCE, "risk", "show", flag)
    net.cli(*closing)


def notices(net):
    def told():
        return [n for n in (1, 2, 3, 4, 43, 44) for _ in adapters.notices(net, "hospital-a", "improper_access", person(n))]

    net.cli(OFFICER, "access", "report", "--system", "his")
    send_table(net, "patients", "patient number", [("P4", person(43))])
    flags = expect(net, "D1", {"many": 4, "stranger": 2}, "a corrected patient counts once")
    send_table(net, "patients", "patient number", [("P4", person(44))])  # no run follows: closing must find it
    for flag in flags.values():
        net.cli(COMPLIANCE, "risk", "close", flag["flag"], "--result", "confirmed", "--reason", "no reason to look")
    net.kill("hospital-a")
    net.start("hospital-a")
    expect(net, "D1", {}, "closed flags stay closed")
    wait_for("one notice for each right person", 30, lambda: told() == [1, 2, 3, 44])
    read(net, "D1", [5, 6, 7])
    expect(net, "D1", {"many": 3, "stranger": 3}, "a closed flag does not excuse further accesses of its day")
    officer = member_of(net, COMPLIANCE)
    send_table(net, "staff", "login member name", [("D1", officer, "孙三")])
    own = found(net, "D1")["many"]
    check((own["member"], own["cannot_close"]) == (officer, "own"), f"the login counts as its member: {own}")


def vault_and_forms(net, clock):
    doctor = member_of(net, DOCTOR)
    send_table(net, "staff", "login member name", [("D2", doctor, "李四")])
    net.cli(DOCTOR, "record", "read", evaluators.put_record(net, person(11))["record"])
    foreign = evaluators.put_record(net, person(13), "hospital-b")["record"]
    evaluators.consent_to_hospital(net, person(13), "hospital-a")
    net.cli(DOCTOR, "record", "request", foreign, "--purpose", "TREAT")
    read(net, "D2", [11, 12], at=datetime.datetime.fromtimestamp(time.time() + clock.shift_s - 1, MIDNIGHT.tzinfo).isoformat(timespec="seconds"))
    clock.move(3_601)
    hourly = wait_for("the hourly check", 30, lambda: [one["rule"] for one in staff_flags(net) if one.get("member") == doctor])
    check(hourly == ["many"], f"no_visit waits for tomorrow's visits: {hourly}")
    expect(net, doctor, {"many": 3, "stranger": 2}, "vault and log count together; the receipt has no number")
    consent = take_form(net, OFFICER, person(21), "F-1")["consent"]
    net.cli(OFFICER, "consent", "revoke", consent, "--form", "F-2")
    net.cli(OFFICER, "consent", "give", "--person", person(22), "--grantee", net.institution("hospital-b"), "--purpose", "TREAT",
            "--class", "document", "--form", "F-3", "--from", "2001-01-01", "--to", "2001-01-02", fine=(1, 2, 3))
    expect(net, member_of(net, OFFICER), {}, "a refused form does not count")
    take_form(net, OFFICER, person(23), "F-4")
    check(expect(net, member_of(net, OFFICER), {"forms": 3}, "three forms")["forms"]["persons_to_notify"] == 0, "forms cause no notice")


def old_flags(net, clock):
    read(net, "D3", [14, 15, 16])
    flag = found(net, "D3")["many"]["flag"]
    clock.move(35 * 86_400)
    send_table(net, "patients", "patient number", [("P16", person(46))])
    shown = json.dumps(wait_for("blocks after the jump", 30, lambda: net.cli(COMPLIANCE, "risk", "show", flag, fine=None).get("accesses")))
    check(person(46) in shown and person(16) not in shown, f"an old flag follows the list: {shown}")
    forms = expect(net, member_of(net, OFFICER), {"forms": 3}, "an old flag on forms stays")["forms"]
    check(forms["state"] == "open", forms)


def look_at_claims(net):
    """The adjuster lists all claims, and opens a paid one and one that waits."""
    persons = [person(n) for n in range(31, 35)]
    policies = net.enrol(persons, product=insured_stays.publish(net, "full-indemnity"))
    net.cli(ADJUSTER, "policy", "manual-review", policies[0], "--reason", "a trial")
    claims = [insured_stays.report(net, n, one, [("surgery", 900.0, "A")])["claims"][0]["claim"] for n, one in enumerate(persons)]
    for claim in claims:
        decisions = wait_for("a decision", 60, lambda: net.cli(INSURER, "claim", "explain", claim, fine=None).get("decisions"), every=0.5)
        check(decisions[0]["outcome"] == ("needs_person" if claim == claims[0] else "payable"), decisions)
    listed = net.questions.ask(net.profile(ADJUSTER), "/v1/claims?amounts=1")[0]
    check(json.dumps(listed).count("payable_fen") >= 3, f"the list shows amounts: {listed}")
    for claim in claims[:2]:
        net.cli(ADJUSTER, "claim", "explain", claim)


def test(make, options):
    with tempfile.TemporaryDirectory() as root:
        clock = shifted_clock.install(options, pathlib.Path(root))
        net = make()
        adapters.send_notices(net, "hospital-a")
        net.start()
        for officer in (COMPLIANCE, INSURER):
            publish(net, officer, RULES)
        look_at_claims(net)
        expect(net, member_of(net, ADJUSTER), {}, "the adjuster has a day for the work", INSURER)
        clock.move(int(MIDNIGHT.timestamp() + 56 * 3_600 - time.time()))  # a morning, so that the rest happens on one day
        expect(net, member_of(net, ADJUSTER), {"idle": 1}, "only the paid bill counts", INSURER)
        logs(net, clock)
        ends_of_visits(net)
        cancelled_visits(net)
        growing_flag(net)
        notices(net)
        vault_and_forms(net, clock)
        old_flags(net, clock)
        print("ok")


network.main(test)
