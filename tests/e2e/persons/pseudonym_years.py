"""A stored network of protocol version 2 gets evaluators, and works under its old keys for the rest of that day. Then the clock goes
through the life of the keys: their first day, a new year, the replacement of an evaluator, the end of the old keys, and destruction."""

import datetime
import json
import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import evaluators as steps
from support import insured_stays
from support import network
from support import stored_networks
from support.network import bundles, check, wait_for

LI, WANG, ZHAO = "999999198001010018", "999999198504040044", "999999197003030038"
STRANGER, SUN = "999999197003030011", "999999197203090035"
DAY = datetime.timedelta(days=1)


def check_duplicates(net, stay, other):
    again = net.cli("hospital-a-registrar", "discharge", net.root / f"stay-{stay}.json")["discharges"][0]
    check(again.get("repeated"), f"the same bill is known: {again}")
    check_invoice_is_taken(net, stay, other)


def check_invoice_is_taken(net, stay, other):
    bundle = bundles.stay(other, WANG, [("bed", 300.0, "A")])
    bundles.resources(bundle, "Claim")[0]["identifier"][1]["value"] = f"00{90000000 + stay}"
    file = net.root / "copy.json"
    file.write_text(json.dumps(bundle))
    copy = net.cli("hospital-a-registrar", "discharge", file, fine=None)
    check("invoice_already_reported" in json.dumps(copy), f"its invoice under another person, stay and day: {copy}")


def report_without_code(net, stay, person, hospital="hospital-a"):
    bundle = bundles.at_time_of(20, bundles.stay(stay, person, [("bed", 300.0 + stay, "A")]))
    claim = bundles.resources(bundle, "Claim")[0]
    claim["identifier"] = [claim["identifier"][1] | {"value": "77"}]
    file = net.root / "local.json"
    file.write_text(json.dumps(bundle))
    return net.cli(f"{hospital}-registrar", "discharge", file, fine=None)["discharges"][0].get("code")


def check_consents(net, old_record):
    """The custodian has no number for the old record, so the attestor compares the persons."""
    stranger = steps.put_record(net, ZHAO)["record"]
    check(steps.request(net, old_record) == "denied", "no consent yet")
    consent = steps.consent_to_hospital(net, LI)
    check(steps.request(net, old_record) == "granted", "a consent of today opens a record under the old keys")
    check(steps.request(net, stranger) == "denied", "and none of another person")
    forced = json.loads(net.run(net.programs.load, "--request", net.profile("hospital-b-doctor"), stranger, consent).stdout)
    check(forced["status"] == "applied", f"validators cannot tell: {forced}")
    wait_for("the custodian withholds the record", 20, lambda: "the consent is of another person" in net.tail("hospital-a"))
    outcomes = [row["outcome"] for row in net.cli("bureau-auditor", "audit", "person", "--number", ZHAO)["accesses"]]
    check(outcomes == ["denied", "granted"], f"the attempt is listed, and nothing was sent: {outcomes}")
    return consent


def enrol(net, product, person, fine=(0,)):
    return net.cli("insurer-a-registrar", "policy", "enrol", "--product", product, *bundles.cover(), "--person", person, fine=fine)


def check_revocation_ahead(net, product, new_year):
    numbers = net.root / "agreed.txt"
    numbers.write_text(SUN)
    net.cli("bureau-officer", "consent", "agreed", numbers, "--grantee", net.institution("insurer-a"), "--to", new_year + 1500 * DAY)
    other = net.cli("insurer-a-adjuster", "product", "register", *bundles.cover())["product"]
    ahead = net.cli("insurer-a-registrar", "policy", "enrol", "--product", other, "--person", SUN, "--from", new_year, "--to", new_year + 99 * DAY)
    check(ahead["attested"], ahead)
    net.cli("bureau-officer", "consent", "revoke", ahead["consents"][0], "--form", "form-3")
    check(enrol(net, product, SUN)["lines"][0]["state"] == "revoked_since", "a revocation under next year's keys counts today")


def check_new_year(net, product, consent):
    steps.pay(net, 104, WANG, "hospital-b")
    check_duplicates(net, 102, 111)
    twice = enrol(net, product, WANG, fine=None)
    check("have a policy of this product" in twice.get("message", ""), f"a policy under last year's keys is found: {twice}")
    renewed = enrol(net, net.cli("insurer-a-adjuster", "product", "register", *bundles.cover())["product"], ZHAO)
    check(renewed["lines"][0]["state"] == "revoked_since", f"and so is a revocation: {renewed}")
    record = steps.put_record(net, LI)["record"]
    check(steps.request(net, record) == "granted", "last year's consent opens this year's record")
    code = net.root / "code.txt"
    code.write_text(net.cli("bureau-officer", "consent", "authorize", "--person", LI, "--grantee", net.institution("hospital-b"),
                            "--for", "revoke")["code"])
    net.cli("hospital-b-doctor", "consent", "revoke", consent, "--code-file", code)
    check(steps.request(net, record) == "denied", "a code of this year revokes it")
    proved = net.cli("bureau-auditor", "audit", "person", "--number", LI, "--prove", net.root / "li.json", "--show-number")
    check(len(proved["statements"]) == 3, f"the old pseudonym and two visits: {proved['lists']}")
    for file in proved["evidence"]:
        net.verify(file)


def check_denial_links_nothing(net):
    """The record is of a later day than the revoked consent and the record that it opened."""
    record = steps.put_record(net, LI)["record"]
    check(steps.request(net, record) == "denied", "the consent was revoked")
    denials = [row for row in net.cli("bureau-auditor", "audit", "person", "--number", LI)["accesses"] if row["outcome"] == "denied"]
    named = [(row["code"], row["basis_id"] is not None) for row in denials[-2:]]
    check(named == [("consent_revoked", True), ("consent_unknown", False)], f"only the visit that was read shows the consent: {named}")


def replace_evaluator(net, clock):
    steps.vote(net, "--evaluators", ",".join(net.institution(name) for name in ("insurer-b", "hospital-a", "hospital-b")))
    steps.wait_for_keys(net, 3)
    steps.go_to(clock, bundles.today() + DAY)
    check(steps.key_states(net) == ["earlier", "earlier", "in_use"], f"new keys at once: {steps.key_states(net)}")
    steps.stop(net, "hospital-a")
    steps.pay(net, 105, LI, "hospital-b")
    check(len(steps.accessed_records(net, WANG)) == 2, "the new evaluator has the parts of earlier years")
    net.start("hospital-a")
    net.equal_roots()
    wait_for("all evaluators answer again", 60, lambda: all(net.status(one)["evaluators_answering"] == 3 for one in ("hospital-a", "hospital-b")))


def lose_two_disks(net, clock):
    """The copies of two evaluators are older than the keys of the next year."""
    lost, year = ("insurer-b", "hospital-b"), bundles.today().year
    steps.stop(net, *lost)
    for name in lost:
        shutil.copytree(net.data(name) / "local", net.root / f"local-{name}")
    net.start(*lost)
    steps.go_to(clock, datetime.date(year, 6, 2))
    steps.wait_for_keys(net, 4)
    steps.stop(net, *lost)
    for name in lost:
        shutil.rmtree(net.data(name) / "local")
        shutil.copytree(net.root / f"local-{name}", net.data(name) / "local")
    steps.go_to(clock, datetime.date(year + 1, 1, 2))
    net.start(*lost)
    wait_for("a pseudonym under the new keys", 60, lambda: "record" in steps.put_record(net, LI, fine=None))


def forget_old(net, node):
    return json.loads(net.run(net.programs.cli, "--json", "keys", "forget-old", "--config", net.directory / "nodes" / node / "node.toml",
                              fine=None).stdout)


def end_keys(net, clock):
    steps.stop(net, "hospital-b")
    check("can still get claims" in forget_old(net, "hospital-b")["message"], "the old keys are needed for three years")
    steps.go_to(clock, bundles.today() + 1465 * DAY)
    check("newest block" in forget_old(net, "hospital-b")["message"], "this machine's clock alone removes no key")
    net.start("hospital-b")
    wait_for("a block of that day", 60, lambda: "product" in net.cli("insurer-a-adjuster", "product", "register", *bundles.cover(), fine=None))
    net.equal_roots()
    steps.stop(net, "hospital-b")
    check(forget_old(net, "hospital-b") == {"removed": 5}, "then they go")
    check("keeps the old keys" in forget_old(net, "bureau")["message"], "but not at the bureau")
    net.start("hospital-b")
    check(insured_stays.report(net, 101, WANG, steps.BILL, hospital="hospital-b")["outcome"] == "unfiled", "the hospital works without them")
    check_invoice_is_taken(net, 101, 112)  # although hospital B has just reported it under the new key
    wait_for("keys are destroyed", 60, lambda: steps.key_states(net, "hospital-b")[:2] == ["destroyed"] * 2)
    left_out = {one["what"] for one in net.cli("hospital-b-registrar", "audit", "person", "--number", WANG)["left_out"]}
    check({"visits_under_old_keys", "visits_under_destroyed_keys"} <= left_out, f"a list says what it lacks: {left_out}")


def test(make, _options):
    net = make()
    _, clock = stored_networks.return_to(net, stored_networks.GOLDEN / "release-91201db")
    year = bundles.today().year + 1
    steps.go_to(clock, datetime.date(year, 12, 20))
    stored_networks.start(net)
    stored_networks.upgrade(net)
    product = insured_stays.publish(net, "full-indemnity")
    net.enrol([LI], product=product)
    steps.pay(net, 101, LI)
    old_record = steps.put_record(net, LI)["record"]
    report_without_code(net, 20, STRANGER, "hospital-b")
    steps.wait_for_keys(net, 2)
    steps.vote(net, "--parameter", "pseudonym_key_years=4")

    steps.go_to(clock, bundles.today() + DAY)
    check_duplicates(net, 101, 110)
    codes = [report_without_code(net, stay, STRANGER) for stay in (21, 22)]
    check(codes == ["", "invoice_already_reported"], f"another hospital's equal number blocks nothing, and hides nothing: {codes}")
    steps.pay(net, 102, LI)
    revoked = net.enrol([WANG, ZHAO], product=product)[1]
    net.cli("bureau-officer", "consent", "revoke", revoked, "--form", "form-2")
    steps.pay(net, 103, WANG)
    check_revocation_ahead(net, product, datetime.date(year + 1, 1, 1))
    consent = check_consents(net, old_record)

    steps.go_to(clock, datetime.date(year + 1, 1, 2))
    check_new_year(net, product, consent)
    replace_evaluator(net, clock)
    check_denial_links_nothing(net)
    lose_two_disks(net, clock)
    end_keys(net, clock)
    net.equal_roots()


network.main(test)
