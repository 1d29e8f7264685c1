"""Whatever its staff invent, a hospital's node does not tell where else a person was treated."""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import evaluators, insured_stays, network
from support.log_senders import report, send, write, yesterday
from support.network import check, wait_for

PERSON, STRANGER = "999999198504040046", "999999198806150011"
A, B, BUREAU, AUDITOR = "hospital-a-registrar", "hospital-b-registrar", "bureau-officer", "bureau-compliance"


def register_key(net, clerk):
    key = ["--person-key", net.root / f"{clerk}.key", "--key-passphrase-file", write(net, "passphrase.txt", "a passphrase of the person")]
    net.cli(clerk, "consent", "new-key", *key[1:])
    net.cli(clerk, "consent", "register-key", "--person", PERSON, "--form", "K-1", *key)
    return key


def treat(net, hospital, system):
    """Stores a record, reads it, and reports an access in the hospital's own system."""
    record = evaluators.put_record(net, PERSON, hospital)["record"]
    net.cli(f"{hospital}-doctor", "record", "read", record)
    send(net, f"time,reader,person,action\n{yesterday(9)},D1,{PERSON},R\n", officer=f"{hospital}-registrar", system=system)
    report(net, system, f"{hospital}-registrar")
    return record


def stay_at_a(net):
    net.enrol([PERSON], product=insured_stays.publish(net, "tyynb-demo-2026"))
    claim = insured_stays.report(net, 1, PERSON, [("drug", 500.0, None)])["claims"][0]["claim"]
    wait_for("the insurer has read the bill", 60, lambda: net.cli(A, "claim", "show", claim)["state"] == "waiting_paper")
    record = treat(net, "hospital-a", "system-of-a")
    for form in "T-1", "T-2":
        consent = net.cli(BUREAU, "consent", "give", "--person", PERSON, "--grantee", net.institution("hospital-a"), "--purpose", "TREAT",
                          "--form", form)
    net.cli(BUREAU, "consent", "revoke", consent["consent"], "--form", "R-9")
    register_key(net, A)
    net.cli(A, "phone", "remove", "--person", PERSON, "--form", "K-2")
    return record


def answers_at_b(net, key):
    for question in "person", "after-revocation", "denials":
        yield net.cli(B, "audit", question, "--number", PERSON)
    yield net.cli(B, "consent", "list", "--person", PERSON)
    yield net.cli(B, "fhir", "audit-event", "--person", PERSON)
    for view in "accesses", "consents", "claims", "policies", "reminders":
        yield net.cli(B, "my", view, *key)


def ended_consent(net, record):
    """B keeps a copy of A's record, and the bureau took the consent."""
    net.cli(BUREAU, "consent", "revoke", evaluators.consent_to_hospital(net, PERSON), "--form", "R-10")
    net.cli("hospital-b-doctor", "record", "read", record, fine=(0, 3))
    ended = net.cli(A, "audit", "after-revocation", "--number", PERSON)["revocations"]
    check([len(one["accesses"]) for one in ended if one["grantee"] == net.institution("hospital-b")] == [1], ended)


def insurers_view(net):
    auditor, b = "insurer-a-compliance", net.institution("hospital-b")
    bill = next(row["record"] for row in net.cli(A, "audit", "person", "--number", PERSON)["accesses"] if row["basis"] == "claim")
    net.cli("hospital-b-doctor", "record", "request", bill, fine=(3,))
    for question in ("record", bill), ("denials",), ("denials", "--record", bill):
        check(b not in str(net.cli(auditor, "audit", *question)), f"a refused request in {question}")
    net.cli(BUREAU, "consent", "give", "--person", PERSON, "--grantee", b, "--purpose", "TREAT", "--class", "bill", "--form", "B-11")
    net.cli("hospital-b-doctor", "record", "request", bill)
    net.cli(auditor, "audit", "record", bill, fine=(3,))
    for row in net.cli(AUDITOR, "audit", "record", bill)["accesses"]:
        place = ("--height", row["height"], "--leaf", row["leaf"], "--prove", net.root / "operation.json")
        net.cli(auditor, "audit", "operation", *place, fine=(3,) if row["reader"] == b else (0,))


def test(make, _options):
    net = make()
    net.start()
    of_a = stay_at_a(net)
    check("no record of this person" in net.cli(B, "audit", "person", "--number", PERSON, fine=(1,))["message"], "a stranger")
    of_b, key = treat(net, "hospital-b", "system-of-b"), register_key(net, B)
    evaluators.consent_to_hospital(net, PERSON)
    check(evaluators.request(net, of_a) == "granted", "a copy does not make the record one of B")
    net.cli("hospital-b-compliance", "audit", "record", of_a, fine=(3,))
    net.equal_roots()
    whole = net.cli(AUDITOR, "audit", "person", "--number", PERSON)
    name = next(row["reader_name"] for row in whole["accesses"] if row["record"] == of_a)
    check(len(whole["reported"]) == 2 and "other_hospitals" not in str(whole["left_out"]), whole)
    for answer in answers_at_b(net, key):
        text = json.dumps(answer, ensure_ascii=False)
        check(not any(word in text for word in (name, net.institution("hospital-a"), of_a, "system-of-a")), text)

    own = net.cli(B, "audit", "person", "--number", PERSON, "--prove", net.root / "at-b.json")
    check([row["record"] for row in own["accesses"]] == [of_b] and [row["system"] for row in own["reported"]] == ["system-of-b"], own)
    for file in own["evidence"]:
        text = net.run(net.programs.cli, "verify", file, "--genesis", net.genesis).stdout
        check(name not in text and of_a[:8] not in text, text)
    for one in whole["lists"]:
        if one["kind"] == "reads_of_subject":
            for kind in "reads_of_subject", "consents_of_subject":
                net.cli(B, "audit", "log", "--kind", kind, "--id", one["id"], fine=(3,))
    for command in ("audit", "person", "--number", PERSON), ("my", "accesses", *key), ("my", "consents", *key):
        text = net.run(net.programs.cli, "--profile", net.profile(B), *command).stdout
        check("NOT INCLUDED" in text and "other hospitals" in text, text)
    for number in PERSON, STRANGER:
        check(net.cli(B, "consent", "list", "--person", number)["only_own_part"], "the note does not depend on the person")

    at_a = {(row["height"], row["leaf"]) for row in net.cli(A, "audit", "person", "--number", PERSON)["accesses"]}
    check(at_a == {(row["height"], row["leaf"]) for row in whole["accesses"] if row["record"] != of_b}, "a hospital has all accesses to its records")
    ended_consent(net, of_a)
    insurers_view(net)


network.main(test)
