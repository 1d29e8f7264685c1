"""A network that begins with evaluators: any two suffice, a liar is named, questions are limited, and stolen disks name only
their own persons (docs/spec/pseudonyms.md)."""

import base64
import itertools
import json
import pathlib
import re
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import evaluators as steps
from support import insured_stays
from support import network
from support import operator_view
from support.network import bundles, check, wait_for

EVALUATORS = ("bureau", "hospital-a", "insurer-b")
LIMIT = 40
NUMBERS = (f"99999919750312{number:04}" for number in itertools.count(1))
SHARED, AT_A, AT_B, HEALTHY = itertools.islice(NUMBERS, 4)
PLANTED = ["某种特殊耗材", "某种罕见疾病", "Q87.418", "7654.32", "某项调查事由", "ZY-DEMO-", "99999919750312", bundles.made_up_name(AT_A), "示例医生甲"]


def serve_patients(net):
    """SHARED is a customer of both insurers, and has consented only to the first."""
    net.enrol([SHARED, AT_A, AT_B, HEALTHY], product=insured_stays.publish(net, "full-indemnity"))
    product = net.cli("insurer-b-adjuster", "product", "register", *bundles.cover())["product"]
    net.cli("insurer-b-adjuster", "policy", "enrol", "--product", product, *bundles.cover(), "--person", SHARED, "--no-attest")
    asked = net.cli("hospital-a-compliance", "audit", "pseudonyms")["questions"]
    counts = {row["institution"]: (row["persons"], row["customers"]) for row in asked}
    check(counts == {net.institution("insurer-a"): (0, 4), net.institution("insurer-b"): (0, 1)}, f"the bureau asked nothing: {asked}")
    steps.pay(net, 1, SHARED)
    steps.pay(net, 2, AT_B, "hospital-b")
    steps.wait_until_paid(net, insured_stays.report(net, 3, AT_A, [(PLANTED[0], 7654.32, "A")], diagnosis=("Q87.418", PLANTED[1])))
    net.cli("bureau-auditor", "audit", "person", "--number", AT_A, "--reason", PLANTED[5])


def steal(net):
    net.equal_roots()
    net.stop()
    city = net.root / "city.txt"
    city.write_text("".join(f"{number}\n" for number in (SHARED, AT_A, AT_B, HEALTHY)))
    for nodes, persons in {("bureau", "hospital-b"): {AT_B}, ("hospital-a", "hospital-b"): {SHARED, AT_A, AT_B},
                           ("bureau", "insurer-b"): {SHARED, AT_A, AT_B, HEALTHY}}.items():
        named = steps.stolen(net, city, *nodes)
        check(set(named) == persons, f"{nodes} name {named}")
        print(f"the disks of {' and '.join(nodes)} name {len(named)} of 4 persons", flush=True)
    named = steps.stolen(net, city, "insurer-b")
    check(named == {SHARED: {net.institution("insurer-b"): 1}}, f"an insurer finds its own policy only: {named}")
    texts = net.root / "planted.txt"
    texts.write_text("\n".join([*PLANTED, "甬江第一医院"]), encoding="utf-8")
    found = steps.stolen(net, texts, "bureau")
    check(found == {"甬江第一医院": {"as_text": True}}, f"blocks and state have only the hospital's name: {found}")


def check_order_of_list(net):
    """Only the third person has agreed."""
    persons = list(itertools.islice(NUMBERS, 12))
    net.enrol(persons[2:3])
    product = net.cli("insurer-a-adjuster", "product", "register", *bundles.cover())["product"]
    command = ["policy", "enrol", "--product", product, *bundles.cover(), "--request-id", "5e" * 16, *(f"--person={one}" for one in persons)]
    first, again = (net.cli("insurer-a-registrar", *command, fine=None) for _ in range(2))
    check([line["state"] == "confirmed" for line in first["lines"]] == [one == persons[2] for one in persons], f"the list's order: {first}")
    check((again["lines"], again["policies"]) == (first["lines"], first["policies"]), f"also in a repeated answer: {again}")
    file = net.root / "enrolment.json"
    net.cli("insurer-a-compliance", "audit", "operation", "--height", first["height"], "--leaf", first["leaf"], "--prove", file)
    pseudonyms = re.findall(net.institution("insurer-a") + "([0-9a-f]{64})", json.loads(file.read_text())["proofs"]["leaf"]["operation"])
    check(len(pseudonyms) == 12 and pseudonyms == sorted(pseudonyms), f"but not on the chain: {pseudonyms}")


def read_new_record(net):
    person = next(NUMBERS)
    record = steps.put_record(net, person, "hospital-b")["record"]
    net.cli("hospital-b-doctor", "record", "read", record)
    return person, record


def fail_in_turn(net):
    """Each evaluator is away, then lies, then has lost its parts."""
    records = []
    for count, name in enumerate(EVALUATORS, 1):
        steps.stop(net, name)
        records.append(read_new_record(net))
        steps.stolen(net, "spoil", name)
        net.start(name)

        def is_named(count=count):
            records.append(read_new_record(net))
            return len(net.cli("hospital-b-compliance", "audit", "pseudonyms")["wrong_answers"]) == count

        wait_for(f"the wrong answer of {name} is noticed", 40, is_named, every=1.5)
        wrong = net.cli("hospital-b-compliance", "audit", "pseudonyms")["wrong_answers"]
        check({one["institution"] for one in wrong} == {net.institution(one) for one in EVALUATORS[:count]}, f"{name} is named")
        check(not any(b"999999" in base64.b64decode(one["evidence_base64"]) for one in wrong), "a question has no number")
        steps.stop(net, name)
        steps.stolen(net, "lose", name)
        net.start(name)
        wait_for(f"{name} has its parts again", 30, lambda name=name: "has all its key parts" in net.tail(name, 100))
    check(steps.warns(net, "hospital-b", "wrong answers", net.status("bureau")["institution_name"]), "the status names a liar")
    for person, record in records:
        check(steps.accessed_records(net, person) == {record}, "all three give the pseudonym that two gave")


def lose_two(net):
    steps.stop(net, "bureau", "insurer-b")
    steps.put_record(net, AT_B, "hospital-b")
    file = net.root / "waiting.json"
    file.write_text(json.dumps(bundles.stay(4, HEALTHY, steps.BILL)))
    status, refusal = net.post("hospital-b-registrar", "/v1/discharges", json.loads(file.read_text()))
    check(status == 503 and "key holders" in refusal["message"] and "keeps the file" in refusal["message"], f"it waits: {refusal}")
    net.start("bureau", "insurer-b")
    wait_for("the node reports the stay by itself", 60, lambda: len(net.cli("insurer-a-adjuster", "claim", "list")["claims"]) == 4)
    return json.dumps(refusal, ensure_ascii=False)


def exceed_limit(net):
    status, refusal = net.post("hospital-a-registrar", "/v1/discharges/check",
                               insured_stays.many_stays(list(itertools.islice(NUMBERS, LIMIT + 1)), 100))
    check(status == 503 and "limit" in refusal["message"], f"more persons than a day allows: {refusal}")
    wait_for("the evaluator warns", 10, lambda: steps.warns(net, "bureau", "refused questions", "甬江第一医院"))
    return json.dumps(refusal, ensure_ascii=False)


def test(make, _options):
    net = make(parameters=[f"pseudonyms_a_day={LIMIT}"], options=["--evaluators", ",".join(EVALUATORS)])
    operator_view.give_metrics(net, *network.NODES)
    net.start()
    serve_patients(net)
    texts = [operator_view.metrics(net, name)[0] for name in network.NODES]
    steal(net)
    net.start()
    check_order_of_list(net)
    fail_in_turn(net)
    texts += [lose_two(net), exceed_limit(net), *(net.tail(name, 100_000) for name in network.NODES)]
    waiting = [one["notice"] for one in net.cli("bureau-officer", "notice", "list")["notices"]]
    notices = [one["text"] for one in net.post("bureau-officer", "/v1/notices/query", {"notices": waiting})[1].get("notices", [])]
    check(notices, "persons got notices")
    found = {word for word in PLANTED for text in texts + notices if word in text}
    check(not found, f"logs, metrics, errors or notices have {found}")


network.main(test)
