"""Steps that the tests of pseudonyms and their evaluators share."""

import datetime
import json
import time

from support import insured_stays
from support import network
from support.network import bundles

BILL = [("surgery", 4200.0, "A")]


def stop(net, *names):
    for name in names:
        process = net.processes.pop(name)
        process.terminate()
        network.check(process.wait(timeout=30) == 0, f"{name} stops cleanly")


def stolen(net, task, *names):
    """load_theft.cpp on stopped nodes."""
    configs = [net.directory / "nodes" / name / "node.toml" for name in names]
    return json.loads(net.run(net.programs.load, "--stolen", task, *configs).stdout)


def vote(net, *options):
    net.cli("hospital-a-security", "gov", "propose", "--reason", "pseudonyms", *options)
    proposal = next(one["proposal"] for one in net.cli("hospital-a-security", "gov", "list")["proposals"]
                    if one["outcome"] == "open" and one["reason"] == "pseudonyms")
    for name in ("hospital-b", "insurer-a"):
        net.cli(f"{name}-security", "gov", "approve", proposal)


def key_states(net, node="bureau"):
    return [one["state"] for one in net.cli(f"{node}-compliance", "audit", "pseudonyms")["keys"]]


def wait_for_keys(net, count):
    for node in net.processes:
        network.wait_for(f"{node} knows {count} complete keys", 60,
                         lambda node=node: sum(state != "incomplete" for state in key_states(net, node)) >= count)


def go_to(clock, day):
    """Noon of that day, for all programs and for the bills of the test."""
    noon = datetime.datetime.combine(day, datetime.time(12), bundles.ZONE).timestamp()
    clock.move(int(noon - time.time()) - clock.shift_s)
    bundles.today = lambda: day


def wait_until_paid(net, report, insurer="insurer-a"):
    claims = [one["claim"] for one in report["claims"] if one["insurer"] == net.institution(insurer)]
    network.check(claims, f"a claim at {insurer}: {report}")
    network.wait_for("the claim is paid", 60,
                     lambda: net.cli(f"{insurer}-adjuster", "claim", "show", claims[0])["state"] in ("paid", "closed"))
    return claims[0]


def pay(net, number, person, hospital="hospital-a", insurer="insurer-a"):
    return wait_until_paid(net, insured_stays.report(net, number, person, BILL, hospital=hospital), insurer)


def put_record(net, person, hospital="hospital-a", fine=(0,)):
    text = net.root / "record.txt"
    text.write_text("出院小结", encoding="utf-8")
    return net.cli(f"{hospital}-doctor", "record", "put", "--person", person, text, fine=fine)


def consent_to_hospital(net, person, grantee="hospital-b"):
    return net.cli("bureau-officer", "consent", "give", "--person", person, "--grantee", net.institution(grantee), "--purpose", "TREAT",
                   "--class", "document", "--form", "form-1")["consent"]


def request(net, record, reader="hospital-b"):
    return net.cli(f"{reader}-doctor", "record", "read", record, "--request", fine=(0, 3))["outcome"]


def accessed_records(net, person, profile="bureau-auditor"):
    return {row["record"] for row in net.cli(profile, "audit", "person", "--number", person)["accesses"]}


def warns(net, node, *words):
    return any(all(word in text for word in words) for text in net.status(node)["warnings"])
