"""An emergency access, an erasure and its receipts, as lists, feed, FHIR and evidence show them."""

import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import adapters, network, shifted_clock
from support.network import check, wait_for

PERSON = "999999198001010011"
AUDITOR, OFFICER = "bureau-auditor", "bureau-officer"
VERIFIER = pathlib.Path(__file__).resolve().parents[2] / "verifier" / "verify.mjs"


def check_words(net, profile, command, *words):
    text = net.run(net.programs.cli, "--profile", net.profile(profile), *command).stdout
    check(all(word in text for word in words), f"{words} in {text}")


def check_lists(net, record):
    answer = net.cli(AUDITOR, "audit", "person", "--number", PERSON)
    steps = {one["step"]: one["institution"] for one in answer["erasures"]}
    wanted = {"erased": "bureau", "kept": "hospital-a", "destroyed": "hospital-b"}
    check(steps == {step: net.institution(node) for step, node in wanted.items()}, steps)
    words = ("EMERGENCY", "ERASED", "COPY KEPT until", "COPY DESTROYED")
    check_words(net, AUDITOR, ("audit", "record", record), "\n1 access ", *words)
    check(not net.cli(AUDITOR, "audit", "record", record, "--to", "2020-01-01")["erasures"], "the period counts")
    (net.root / "words").write_text("eight or more")
    key = ("--person-key", net.root / "own.key", "--key-passphrase-file", net.root / "words")
    net.cli(OFFICER, "consent", "new-key", *key[1:])
    net.cli(OFFICER, "consent", "register-key", "--person", PERSON, "--form", "2", *key)
    check_words(net, OFFICER, ("my", "accesses", *key), *words)
    check(not any({"record", "member"} & one.keys() for one in net.cli(OFFICER, "my", "accesses", *key)["erasures"]), "a phone gets no ids")


def check_systems(net, record):
    entries = [one["resource"] for one in net.cli(AUDITOR, "fhir", "audit-event", "--record", record)["entry"]]
    events = {one["outcomeDesc"]: one for one in entries if one["resourceType"] == "AuditEvent"}
    check({name: one["action"] for name, one in events.items()} == {"received": "R", "erased": "U", "kept": "U", "destroyed": "D"}, events)
    check([one["coding"][0]["code"] for one in events["received"]["purposeOfEvent"]] == ["ETREAT", "BTG"], events)
    for node, wanted in (("hospital-a", "received erased kept destroyed"), ("hospital-b", "received erased destroyed"), ("insurer-a", "")):
        def types():
            return {one["type"] for one in net.questions.ask(net.profile(f"{node}-system"), "/v1/feed?after=0&kinds=record")[0]["events"]}
        wait_for(f"the feed of {node} has: {wanted}", 10, lambda: types() == {f"record.{name}" for name in wanted.split()})


def check_evidence(net, record):
    file = net.root / "proof.json"
    net.cli(AUDITOR, "audit", "record", record, "--prove", file)
    check_words(net, AUDITOR, ("verify", file, "--genesis", net.genesis), "1 in all; erasures and their receipts, 3 in all",
                "an emergency (stated)", "copy destroyed (stated)", "kept until")
    if shutil.which("node"):
        net.run("node", VERIFIER, file, net.genesis)


def test(make, _):
    net = make()
    adapters.send_notices(net, "bureau")
    clock = shifted_clock.install(net.programs, net.root)
    net.start(*network.NODES)
    (net.root / "note").write_text("allergic to penicillin")
    record = net.cli("hospital-a-doctor", "record", "put", net.root / "note", "--person", PERSON, "--level", 3)["record"]
    net.cli("hospital-b-doctor", "record", "request", record, "--person", PERSON, "--emergency", "unconscious")
    net.cli(OFFICER, "record", "erase", "--person", PERSON, "--form", "1")
    wait_for("the notice", 20, lambda: adapters.notices(net, "bureau", "erasure"))

    def is_answered():
        clock.move(86400)
        return len(net.cli(AUDITOR, "audit", "record", record)["erasures"]) == 3

    wait_for("the erasure and two receipts", 90, is_answered)
    for step in (check_lists, check_systems, check_evidence):
        step(net, record)


network.main(test)
