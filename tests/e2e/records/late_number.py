"""A hospital corrects a patient's ID number after the chain has stopped taking that day's accesses."""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network, shifted_clock
from support.log_senders import OFFICER, person, report, send, write, yesterday
from support.network import check

WRONG, RIGHT, OTHER = person(9001), person(9002), person(9003)
DAY = yesterday(0)[:10]


def assign(net, number):
    return net.cli(OFFICER, "access", "patients", write(net, "patients.csv", f"patient,number\nQ1,{number}\nQ2,{OTHER}"))


def ask(net, number):
    return net.cli("bureau-compliance", "audit", "person", "--number", number, "--from", DAY, "--to", DAY)


def test(make, _):
    net = make()
    clock = shifted_clock.install(net.programs, net.root)
    net.start()
    assign(net, WRONG)
    net.cli("hospital-a-doctor", "record", "put", write(net, "findings", "findings"), "--person", RIGHT)
    send(net, "id,time,reader,patient,action\n" + "".join(f"{n},{yesterday(n)},D1,Q{n},R\n" for n in (1, 2)))
    report(net)
    clock.move(35 * 86400)
    answer = assign(net, RIGHT)
    check((answer["corrected"], answer["moved"], answer["misreported"]) == (1, 0, 1) and "as missing" in str(answer["notes"]), answer)
    check(report(net)["missing"] == 1, "the next report has the gap")
    marks = [[row.get("corrected") for row in ask(net, one)["reported"]] for one in (WRONG, RIGHT, OTHER)]
    check(marks == [["to_other_person"], [], [None]], f"only the wrong person's row is marked: {marks}")
    check([one["missing"] for one in ask(net, RIGHT)["systems"]] == [1], "the right person's answer has the gap")
    lines = net.cli(OFFICER, "access", "lines", "--system", "his", "--number", RIGHT, "--from", DAY, "--to", DAY)["lines"]
    check([one["corrected"] for one in lines] == [False], f"the hospital finds the line: {lines}")


network.main(test)
