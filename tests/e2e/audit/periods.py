"""An answer about a period has each access of its days, and names what it cannot cover."""

import datetime
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays, network, settlement_network
from support.network import bundles, check

PERSON = "999999198001010018"
CLERK, AUDITOR = "hospital-a-registrar", "bureau-auditor"
DAY = datetime.date(2026, 3, 10)


def day(offset):
    return DAY + datetime.timedelta(offset)


def answer_text(net, *options):
    return net.run(net.programs.cli, "--profile", net.profile(AUDITOR), "audit", "person", "--number", PERSON, *options).stdout


def look_across_midnight(net, calendar):
    stay = insured_stays.report(net, 1, PERSON, [("surgery", 4200.0, "A")])["encounter"]
    for seconds in (22 * 3600 + 52 * 60, 10 * 60):
        calendar.pass_seconds(seconds)
        net.cli(CLERK, "counter", "show", stay)
        net.cli(CLERK, "counter", "show", stay)
    for offset in (0, 1):
        accesses = net.cli(AUDITOR, "audit", "person", "--number", PERSON, "--from", day(offset), "--to", day(offset))["accesses"]
        looks = [one for one in accesses if one["reader"] == net.institution("hospital-a") and one["read_by"] == "person"]
        check(len(looks) == 1, f"one entry for the looks of {day(offset)}: {accesses}")


def log_that_begins_later(net):
    patients, log = net.root / "patients.csv", net.root / "log.csv"
    patients.write_text("patient,number\nP,999999196709120129\n", encoding="utf-8")
    log.write_text(f"time,reader,patient\n{day(-2)} 08:00:00,2,P\n{day(-1)} 23:00:00,2,P\n", encoding="utf-8")
    net.cli("hospital-b-registrar", "access", "patients", patients)
    net.cli("hospital-b-registrar", "access", "send", log, "--system", "emr", "--now")
    net.equal_roots()
    gap = "before the start or after the end of 1 access log"
    check(gap in answer_text(net, "--from", day(-9), "--to", day(-3)), "the log does not cover these days")
    check(gap not in answer_text(net, "--from", day(-2), "--to", day(-2)), "it covers this one")


def other_numbers(net):
    file = net.root / "answer.json"
    check("every number of the person" in answer_text(net, "--prove", file, "--single-file"), "the screen says so")
    report = net.run(net.programs.cli, "verify", file, "--genesis", net.genesis, "--language", "en").stdout
    check("another ID number" in " ".join(report.replace("|", " ").split()), f"and so does the file for a court: {report}")


def test(make, options):
    with settlement_network.calendar(options, DAY) as calendar:
        bundles.today = lambda: DAY
        net = make()
        net.start()
        insured_stays.insure(net, PERSON, insured_stays.publish(net, "full-indemnity"))
        look_across_midnight(net, calendar)
        log_that_begins_later(net)
        other_numbers(net)


network.main(test)
