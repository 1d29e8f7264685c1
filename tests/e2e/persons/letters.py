"""Notices and letters: a decision counts as explained once its letter was handed over, each counter that a notice names
does what the notice says, and no fact of a claim stands in a notice or a log."""

import datetime
import json
import pathlib
import re
import stat
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import adapters, network

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "tools" / "demo"))
import bundles  # noqa: E402  the demonstration's own made-up stays

ADJUSTER, HOSPITAL, OFFICER = "insurer-a-adjuster", "hospital-a-registrar", "bureau-officer"
PERSONS = BELOW, ABOVE, ASKED, LEFT, SENT, LATE = (
    "999999198504040044", "999999198806150011", "999999199005050058", "999999197901011234", "999999196507073213",
    "999999197203034412")
DIAGNOSIS = ("K35.800", "急性阑尾炎CANARY")
ITEM = "植入材料CANARY"
REASON = "收据无法辨认CANARY"
TODAY = datetime.datetime.now(datetime.timezone(datetime.timedelta(hours=8))).date()  # in the chain's zone
EXPLAIN_MS = 45_000
ALARM_S = 120  # after the deadline, on a network on which nothing is written
# The way a delivery program might fail at first. It reads the letter from its stdin.
PROGRAM = """#!/bin/sh
if [ ! -e "$1/tried" ]; then : > "$1/tried"; exit 75; fi
cat > "$1/letter"
while [ -e "$1/hold" ]; do : > "$1/held"; sleep 0.1; done
: > "$1/sent"
"""


def publish(net, insurer):
    terms = json.loads((ROOT / "examples/products/tyynb-demo-2026.json").read_text(encoding="utf-8"))
    terms.update({"from": f"{TODAY.year}-01-01", "to": f"{TODAY.year + 1}-12-31"})
    return net.publish(terms, insurer)


def insure(net, person, product, insurer="insurer-a"):
    """A policy from today on, and the person's consent at the bureau's counter."""
    net.cli(f"{insurer}-registrar", "policy", "enrol", "--no-attest", "--product", product, "--person", person,
            "--from", str(TODAY), "--to", str(TODAY + datetime.timedelta(days=300)))
    net.cli(OFFICER, "consent", "give", "--person", person, "--grantee", net.institution(insurer),
            "--purpose", "HPAYMT", "--form", "2026-0117")


def report(net, number, person, amount, kind="C"):
    """A stay of today."""
    text = json.dumps(bundles.stay(number, person, [(ITEM, amount, kind)], diagnosis=DIAGNOSIS))
    for old, new in (("T09:20", "T00:01"), ("T10:05", "T00:02")):
        text = text.replace(old, new)
    file = net.root / f"stay-{number}.json"
    file.write_text(re.sub("2026-03-0[2-5]", str(TODAY), text))
    reported = net.cli(HOSPITAL, "discharge", file)["discharges"][0]
    network.check(len(reported["claims"]) == 1, f"one claim is filed: {reported}")
    return reported["claims"][0]["claim"]


def wait(net, claim, *wanted, adjuster=ADJUSTER):
    network.wait_for(f"the claim is {wanted}", 90,
                     lambda: net.cli(adjuster, "claim", "show", claim)["state"] in wanted)


def steps(net, claim):
    return [entry["operation"] for entry in net.cli(OFFICER, "claim", "timeline", claim)["entries"]]


def notices(net, node):
    """Texts by kind."""
    out = {}
    for kind, _, text in adapters.delivered(net, node):
        out.setdefault(kind, []).append(text)
    return out


def notice(net, node, kind, count=1):
    return network.wait_for(f"{count} notices {kind} of {node}", 60,
                            lambda: (found := notices(net, node).get(kind, [])) and len(found) >= count and found)


def check_withheld(net):
    """Below the deductible: nothing is paid, nobody is told of a payment, and the letter says why."""
    claim = report(net, 1, BELOW, 3799.72)
    wait(net, claim, "closed")
    text = notice(net, "insurer-a", "decided_in_letter")[0]
    network.check("就医医院的服务窗口" in text and "写在给您的信中" in text, f"it says where the letter is: {text}")
    told = notices(net, "insurer-a")
    network.check("paid" not in told and "decided" not in told, f"a payment of nothing was announced: {told}")
    listed = net.cli(ADJUSTER, "letter", "list")["letters"]
    network.check([(one["claim"], one["person"]) for one in listed] == [(claim, "********" + BELOW[-4:])],
                  f"the letter is on the work list: {listed}")
    network.check("claims.explained" not in steps(net, claim), "the chain says explained before anybody was told")

    found = net.cli(HOSPITAL, "letter", "list", "--person", BELOW)["letters"]
    network.check([(one["claim"], one["letter"]) for one in found] == [(claim, "waits")],
                  f"the hospital's counter finds the claim: {found}")
    refused = net.cli("hospital-b-registrar", "letter", "deliver", claim, fine=(3,))
    network.check("counters" in refused["message"], f"another hospital got the letter: {refused}")
    network.check("claims.explained" not in steps(net, claim), "a refused counter counts as an explanation")
    given = net.cli(HOSPITAL, "letter", "deliver", claim, "--reference", "领取单-0001")
    for words in (f"住院：{TODAY} 至 {TODAY}", "本次赔付 0.00 元", "复核", "没有截止日期", f"理赔编号：{claim[:12]}\n", "结论：本次不予赔付",
                  "您还未达到年免赔额 6,000.00 元，已累计 3,799.72 元"):
        network.check(words in given["letter"], f"the letter lacks {words}: {given['letter']}")
    network.check(steps(net, claim).count("claims.explained") == 1, "the receipt is not on the chain")
    network.check(net.cli(ADJUSTER, "letter", "list")["letters"] == [], "a letter that was given waits no more")
    copy = net.cli(OFFICER, "letter", "deliver", claim, "--language", "en")["letter"]
    network.check("you have not reached the deductible" in copy, f"the bureau's counter gives a copy: {copy}")
    network.check(steps(net, claim).count("claims.explained") == 1, "a copy is no second explanation")
    check_readers(net)
    ask_again(net, claim)
    return claim


def check_readers(net):
    """Whoever read the letter at a counter is in the person's list, with his institution."""
    accesses = net.cli("bureau-auditor", "audit", "person", "--number", BELOW)["accesses"]
    for profile in (HOSPITAL, OFFICER):
        member = json.loads(net.profile(profile).read_text())["member"]
        found = [one for one in accesses if one["member"] == member and one["read_by"] == "person"]
        network.check(len(found) == 1 and found[0]["reader"] == net.institution(profile.rsplit("-", 1)[0]),
                      f"{profile} read the letter: {accesses}")


def ask_again(net, claim):
    """A counter that asks for a copy makes the insurer's program write no second entry about the person."""
    def by_programs():
        accesses = net.cli("bureau-auditor", "audit", "person", "--number", BELOW)["accesses"]
        return sum(one["read_by"] == "program" for one in accesses)

    before = by_programs()
    net.cli(HOSPITAL, "letter", "deliver", claim)
    network.check(by_programs() == before, "one counter, one letter, one hour: one entry")


def check_staff(net, institution, action, claim):
    """The institution's auditors find who it was, whatever role he has."""
    entries = net.cli(f"{institution}-compliance", "audit", "staff")["entries"]
    network.check((action, claim) in [(one["action"], one["about"]) for one in entries], f"{action}: {entries}")


def check_paid(net):
    """Something is paid: letter and payment are told, the insurer's counter writes the letter to a file."""
    claim = report(net, 2, ABOVE, 50_000.0)
    wait(net, claim, "closed")
    notice(net, "insurer-a", "decided")
    notice(net, "insurer-a", "paid")
    network.check(len(notices(net, "insurer-a")["decided_in_letter"]) == 1, "a decision that pays has the other notice")
    file = net.root / "letter.txt"
    net.cli(ADJUSTER, "letter", "deliver", claim, "--output", file)
    network.check("账单合计 50,000.00 元" in file.read_text(encoding="utf-8"), "the file holds the letter")
    network.check(stat.S_IMODE(file.stat().st_mode) == 0o600, "others can read the letter")
    again = net.cli(ADJUSTER, "letter", "deliver", claim, "--output", file, fine=(1, 2, 3))
    network.check("letter" not in again, f"a file was overwritten: {again}")
    check_staff(net, "insurer-a", "letter deliver", claim)
    return claim


def check_counters(net, below, above):
    """Every counter that a notice names does what the notice says."""
    asked = report(net, 3, ASKED, 20_000.0, kind=None)  # its class is missing
    wait(net, asked, "waiting_paper")
    text = notice(net, "insurer-a", "needs_paper")[0]
    network.check("东海人寿保险的服务网点、就医医院的服务窗口或" in text, f"three counters take papers: {text}")
    letter = net.cli(HOSPITAL, "letter", "deliver", asked)["letter"]
    network.check("未注明甲、乙、丙类" in letter and "之前把材料交到" in letter, f"it says which paper: {letter}")
    facts = net.root / "facts.json"
    facts.write_text(json.dumps({"items": [{"item": 0, "class": "C"}]}))
    net.cli(ADJUSTER, "claim", "supplement", asked, "--facts", facts)
    wait(net, asked, "closed")

    left = report(net, 4, LEFT, 20_000.0, kind=None)
    wait(net, left, "waiting_paper")
    text = notice(net, "hospital-a", "filed", 4)[0]
    network.check("到就医医院的服务窗口或" in text and "撤回授权" in text, f"where a person can say no: {text}")
    net.cli(HOSPITAL, "claim", "withdraw", left, "--reference", "W-1")
    act, = net.cli(HOSPITAL, "audit", "who-acted", left, "--prove", net.root / "withdrawal.json")["acts"]
    clerk = json.loads(net.profile(HOSPITAL).read_text())["member"]
    network.check((act["operation"], act["employees"][0]["member"]) == ("claims.withdraw", clerk), f"who withdrew it: {act}")
    net.verify(net.root / "withdrawal.json")
    wait(net, left, "withdrawn")
    consent = net.cli(HOSPITAL, "consent", "list", "--person", LEFT)["consents"][0]["consent"]
    net.cli(HOSPITAL, "consent", "revoke", consent, "--form", "R-0")
    for node, kind in (("hospital-a", "withdrawn"), ("insurer-a", "revoked")):
        network.check("如果这不是您本人的要求" in notice(net, node, kind)[0], f"{node} tells the person")
    net.cli(HOSPITAL, "claim", "request-review", below, "--reference", "R-1")
    net.cli(OFFICER, "claim", "request-review", above, "--reference", "R-2")
    for claim in (below, above):
        wait(net, claim, "in_review")


def check_declined(net):
    """A person of the insurer declines: the claim stays open until the insured person has the reason."""
    claim = report(net, 7, ASKED, 8_000.0, kind=None)
    wait(net, claim, "waiting_paper")
    paper = net.root / "paper.txt"
    paper.write_text("a receipt that cannot be read\n")
    net.cli(HOSPITAL, "claim", "supplement", claim, "--paper", paper)
    check_staff(net, "hospital-a", "claim supplement", claim)
    wait(net, claim, "in_review")
    net.cli(ADJUSTER, "claim", "review", claim, "--verdict", "decline", "--reason", REASON)
    wait(net, claim, "paid")
    letter = net.cli(OFFICER, "letter", "deliver", claim)["letter"]
    network.check(REASON in letter and "本次不予赔付" in letter, f"the person reads why: {letter}")
    wait(net, claim, "closed")


def check_program(net, folder):
    """The second insurer's program fails once, then gets the letter; its exit code is the receipt."""
    insure(net, SENT, publish(net, "insurer-b"), "insurer-b")
    claim = report(net, 5, SENT, 4_321.09)
    network.wait_for("the letter was sent and recorded", 120, lambda: "claims.explained" in steps(net, claim))
    letter = (folder / "letter").read_text(encoding="utf-8")
    network.check(f"Recipient: {SENT}\n" in letter and "4,321.09 元" in letter, f"the program got: {letter}")
    network.check((folder / "tried").exists(), "the program did not fail first")
    network.wait_for("a letter that was sent waits no more", 30,
                     lambda: net.cli("insurer-b-adjuster", "letter", "list")["letters"] == [])


def check_both_ways(net, folder):
    """A counter hands a letter over while the program sends it: the letter waits no more, whoever ends last."""
    (folder / "sent").unlink()
    (folder / "hold").touch()
    claim = report(net, 8, SENT, 1_234.05)
    network.wait_for("the program works", 120, (folder / "held").exists)
    net.cli(OFFICER, "letter", "deliver", claim)
    (folder / "hold").unlink()
    network.wait_for("the program is done", 30, (folder / "sent").exists)
    for _ in range(10):
        left = net.cli("insurer-b-adjuster", "letter", "list")["letters"]
        network.check(left == [], f"the program's receipt replaced the counter's: {left}")


def check_privacy(net):
    """What was planted in bills, persons and letters stands in no notice and in no log."""
    texts = [*DIAGNOSIS, ITEM, "CANARY", *PERSONS, "3,799.72", "3799.72", "50,000", "4,321.09", "4321.09", "1,234.56",
             "ZY-DEMO"]
    amounts = ["379972", "5000000", "432109", "123456"]  # as minor units; not as a part of an id
    planted = re.compile("|".join([re.escape(text) for text in texts] +
                                  [f"(?<![0-9a-f]){amount}(?![0-9a-f])" for amount in amounts]))
    told = adapters.notices(net)
    logs = [(net.root / f"{node}.out").read_text(encoding="utf-8", errors="replace") for node in network.NODES]
    network.check(len(told) > 10, "there are notices to look at")
    for text in told + logs:
        found = planted.search(text)
        network.check(not found, f"a notice or log holds {found}")
    network.check(not any(str(TODAY) in text for text in told), "a notice holds a date")  # logs have times


def check_alarm(net, product):
    """Nobody fetches a letter, and nothing else is written: the missed deadline is an alarm all the same."""
    insure(net, LATE, product)
    claim = report(net, 6, LATE, 1_234.56)
    wait(net, claim, "closed")
    waiting = {one["claim"]: one["due_ms"] for one in net.cli(ADJUSTER, "letter", "list")["letters"]}
    due_s = waiting[claim] / 1000
    time.sleep(max(0.0, due_s - time.time()))
    network.wait_for("the alarm", ALARM_S, lambda: "system.sweep" in steps(net, claim), every=2)
    late = time.time() - due_s
    net.cli(ADJUSTER, "letter", "deliver", claim)  # late, but the person is owed it
    return late


def test(make, _):
    net = make(parameters=[f"insurer_explain_ms={EXPLAIN_MS}"])
    adapters.send_notices(net)
    folder = net.root / "sent"
    folder.mkdir()
    program = net.root / "send-letter"
    program.write_text(PROGRAM)
    program.chmod(0o700)
    net.configure("insurer-b", letter_program=json.dumps([str(program), str(folder)]))
    net.start()
    product = publish(net, "insurer-a")
    for person in (BELOW, ABOVE, ASKED, LEFT):
        insure(net, person, product)
    below = check_withheld(net)
    above = check_paid(net)
    check_counters(net, below, above)
    check_declined(net)
    check_program(net, folder)
    check_both_ways(net, folder)
    late = check_alarm(net, product)
    check_privacy(net)
    net.equal_roots()
    print(f"explained by letters handed over; on an idle chain a missed deadline was an alarm {late:.0f} s later")


network.main(test)
