"""The sample logs give the results of their README: with `access try`, and on the chain."""

import csv
import datetime
import json
import pathlib
import re
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import log_senders
from support import network
from support import shifted_clock
from support.log_senders import OFFICER
from support.network import bundles, check

AT = "2026-12-22T12:00:00+08:00"
ISSUER = "HOSP-A"  # of the ids in patients.csv
COUNTS = ("accesses", "repeated", "ignored", "unassigned", "too_old", "waiting", "missing")


def expected(folder):
    """By file: system, counts, rows."""
    table = [[cell.strip() for cell in line.strip("|").split("|")] for line in (folder / "README.md").read_text().splitlines()
             if re.match(r"\| \d", line)]
    out = {}
    for name, system, _, *counts in (row for row in table if len(row) == 10):
        rows = [(first, patient, reader.split(",")[0].replace("not named", ""), "program" if "program" in reader else "person", kind, int(count))
                for file, first, patients, reader, kind, count in (row for row in table if len(row) == 6) if file == name[0]
                for patient in re.findall(r"P\d+", patients)]
        out[folder / name] = system, [int(count) if count.isdigit() else None for count in counts], sorted(rows)
    check(len(out) >= 5, "the README names the logs")
    return out


def check_trials(net, files):
    for system in {one[0] for one in files.values()}:
        names = [name for name, one in files.items() if one[0] == system]
        answer = json.loads(net.run(net.programs.cli, "access", "try", *names, "--issuer", ISSUER, "--at", AT, "--json").stdout)
        for name, tried in zip(names, answer["files"], strict=True):
            rows = sorted((row["first"][5:16].replace("T", " "), row["patient"], row["reader"], row["by"], row["kind"], row["count"])
                          for row in tried["rows"])
            check((system, [tried[count] for count in COUNTS], rows) == files[name], tried)


def check_chain(net, folder, files):
    for kind in ("patients", "staff"):
        net.cli(OFFICER, "access", kind, folder / f"{kind}.csv")
    for name, (system, counts, _) in files.items():
        net.cli(OFFICER, "access", "issuers", "--system", system, ISSUER)
        answer = net.cli(OFFICER, "access", "send", name, "--system", system)
        check([answer[count] for count in COUNTS] == counts, f"{name}: {answer}")
        log_senders.report(net, system)
    numbers = dict(csv.reader((folder / "patients.csv").read_text().splitlines()))
    wanted = sorted(row for one in files.values() for row in one[2])
    found = sorted((f"{datetime.datetime.fromtimestamp(row['time_ms'] / 1000, bundles.ZONE):%m-%d %H:%M}", patient, row["code"] or "",
                    row["read_by"], row["kind"], row["count"]) for patient in {row[1] for row in wanted}
                   for row in net.cli("bureau-compliance", "audit", "person", "--number", numbers[patient], "--all")["reported"])
    codes = {one[2]: other[2] for one, other in zip(found, wanted, strict=True)}
    check([(*row[:2], codes[row[2]], *row[3:]) for row in found] == wanted and len(set(codes.values())) == len(codes), found)


def check_stays(net, clock):
    """Two claimed stays, one of them without an access."""
    day = datetime.date.fromisoformat(AT[:10])
    bundles.today = lambda: day
    persons = ["999999198001010018", "999999197001010013"]
    net.enrol(persons)
    for number, person in enumerate(persons):
        insured_stays.report(net, number, person, [("surgery", 4200.0, "A")])
    log_senders.send(net, f"{log_senders.HEADING}1,{AT},D1,{persons[0]},R", system="ward")
    clock.move(3 * 86400)
    log_senders.send(net, log_senders.HEADING, "--now", system="ward")
    stays = net.cli(OFFICER, "audit", "reports")["stays"]
    check((stays["claimed"], stays["without_access"]) == (2, 1), stays)


def wait_for_sweep(net, clock):
    """After 31 days an access no longer waits for its person; after access_keep_days its line is erased."""
    def original():
        return net.cli(OFFICER, "access", "original", "--system", "his", "--report", 1, fine=None)

    clock.move(45 * 86400)
    check(original()["lines"], "the lines are kept until the next sweep")
    net.kill("hospital-a")
    net.start("hospital-a")
    network.wait_for("the sweep", 20, lambda: original().get("code") == "not_found")
    check(log_senders.report(net)["unassigned"] == 2, "accesses without a person stay counted")
    check(not net.cli(OFFICER, "access", "lines", "--system", "his", "--unassigned")["lines"], "they no longer wait")


def test(make, options):
    folder = pathlib.Path(options.data) / "access-logs"
    if not folder.exists():
        print(f"not run: there is no {folder}")
        return network.SKIPPED
    files = expected(folder)
    with tempfile.TemporaryDirectory() as root:
        clock = shifted_clock.install(options, pathlib.Path(root))
        clock.move(int(datetime.datetime.fromisoformat(AT).timestamp() - time.time()))
        net = make()
        check_trials(net, files)
        net.configure("hospital-a", access_keep_days=40)
        net.start()
        check_chain(net, folder, files)
        network.wait_for("the warning", 10, lambda: "lines from the future" in str(net.status("hospital-a")["warnings"]))
        before = log_senders.systems(net)["view"]
        clock.move(4 * 3600)
        network.wait_for("the line's time", 10, lambda: log_senders.systems(net)["view"]["at_node"]["queued"] == 1)
        check(log_senders.report(net, "view")["complete_until_ms"] > before["complete_until_ms"], "the line that waited is reported")
        check_stays(net, clock)
        check(log_senders.systems(net, "bureau-compliance")["his"]["state"] == "overdue", "a silent system is overdue")
        wait_for_sweep(net, clock)
    return 0


network.main(test)
