"""No hospital can block the invoices of another one, employees sign what they do for a person, a silent system raises an alarm, and
votes name the evaluators."""

import json
import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support import shifted_clock

PERSON, STRANGER = "999999198504040046", "999999197003030038"
ADJUSTER, AUDITOR, CLERK = "insurer-a-adjuster", "bureau-compliance", "hospital-a-registrar"
ITEMS = [("surgery", 420.0, "A")]


def decide(net, *options):
    """Returns the proposal in words."""
    net.cli("hospital-a-security", "gov", "propose", *options)
    proposal = next(one["proposal"] for one in net.cli("hospital-a-security", "gov", "list")["proposals"] if one["outcome"] == "open")
    shown = net.run(net.programs.cli, "--profile", net.profile("hospital-a-security"), "gov", "show", proposal).stdout
    for name in ("hospital-b", "insurer-a"):
        net.cli(f"{name}-security", "gov", "approve", proposal)
    return shown


def claim_of(net, number, hospital="hospital-a", yuan=ITEMS[0][1]):
    return insured_stays.report(net, number, PERSON, [("surgery", yuan, "A", f"S{number}")], hospital=hospital)["claims"][0]["claim"]


def wait(net, claim, *states):
    network.wait_for(f"the claim is {states}", 60, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] in states)


def proved(net, *question):
    """The evidence for a question, after both verifiers have accepted it."""
    file = net.root / "evidence.json"
    file.unlink(missing_ok=True)
    net.cli(AUDITOR, "audit", *question, "--prove", file)
    net.verify(file)
    if shutil.which("node"):
        net.run("node", insured_stays.ROOT / "tests/verifier/verify.mjs", file, net.genesis)
    return json.loads(file.read_text())


def double_invoices(net):
    """The invoice of stay 1 is paid. Returns paid claims of hospital A."""
    again = network.bundles.stay(1, STRANGER, ITEMS)
    network.bundles.resources(again, "Encounter")[0]["identifier"][0]["value"] = "ZY-OTHER-1"
    file = net.root / "again.json"
    file.write_text(json.dumps(again))
    refused = net.cli(CLERK, "discharge", file, fine=(3,))["discharges"][0]
    network.check(refused["code"] == "invoice_already_reported", f"an own invoice is a duplicate: {refused}")

    for number in (2, 3, 4):
        insured_stays.report(net, number, STRANGER, ITEMS, hospital="hospital-b")
    claims = [claim_of(net, number) for number in (2, 3, 4)]
    for claim in claims:
        wait(net, claim, "paid", "closed")

    double = claim_of(net, 1, "hospital-b")
    wait(net, double, "in_review")
    told = json.dumps(net.cli(ADJUSTER, "claim", "explain", double))
    network.check("another institution reported the same invoice" in told, f"the adjuster learns why: {told}")
    decided = net.cli(ADJUSTER, "claim", "review", double, "--verdict", "accept", "--reason", "the bills differ", network.ACCEPT)
    network.check(decided["payable_fen"] == 42000, f"an adjuster can pay it: {decided}")
    wait(net, double, "paid", "closed")

    a, b = net.institution("hospital-a"), net.institution("hospital-b")
    flags = net.cli(AUDITOR, "audit", "overdue")["flags"]
    network.check([(one["raised_on"], one["other"]) for one in flags] == [(a, b)] * 3 + [(b, a)], f"alarms name both: {flags}")
    network.check("other_reporter" in json.dumps(proved(net, "overdue")), "the evidence names both")
    code, number = (one["value"] for one in network.bundles.resources(again, "Claim")[0]["identifier"][:2])
    found = net.cli(AUDITOR, "audit", "invoice", "--code", code, "--number", int(number) + 1, "--prove", net.root / "invoice.json")
    network.check(found["invoices"][0]["submitted_twice"] and len(found["evidence"]) == 2, f"so does the auditor's question: {found}")
    network.check("other_reporter" in (net.root / found["evidence"][1]).read_text(), "with evidence")
    return claims


def employees(net, claims):
    def label_of(done, employee=CLERK):
        member = json.loads(net.profile(employee).read_text())["member"]
        facts = proved(net, "operation", "--height", done["height"], "--leaf", done["leaf"])["facts"][0]["facts"]
        return next(one["label"] for one in facts if (one["name"], one["value"]) == ("employee", member))

    asked = net.cli(CLERK, "claim", "request-review", claims[0], "--reference", "R-1")
    network.check(asked["due_ms"] and label_of(asked) == "enforced", "the command signs with the employee's key")
    _, asked = net.post(CLERK, f"/v1/claims/{claims[1]}/review", {"form": "R-2"})
    net.equal_roots()
    network.check(label_of(asked) == "stated", "the institution names the employee of a program that does not sign")
    _, prepared = net.post(CLERK, f"/v1/claims/{claims[2]}/review", {"form": "R-3", "employee_signs": True})
    unsigned = {name: prepared["to_sign"][name] for name in ("kind", "content", "cosignatures")}
    for who, why in (("hospital-a-doctor", "not prepared for you"), (CLERK, "originator_not_bound")):
        _, refused = net.post(who, "/v1/operations", unsigned)
        network.check(why in json.dumps(refused), f"{who} sends it without the signature: {refused}")

    waiting = claim_of(net, 5, yuan=430.0)  # the total of hospital B's paid stay would send it to an adjuster
    wait(net, waiting, "paid", "closed")
    waiting = claim_of(net, 5, "hospital-b", yuan=430.0)
    wait(net, waiting, "in_review")
    net.cli("hospital-b-registrar", "claim", "withdraw", waiting, "--reference", "R-4")
    listed = net.cli("hospital-a-doctor", "consent", "list", "--person", PERSON)
    network.check(listed["access_height"] > 0, f"a clinician's question is on the chain: {listed}")
    consent = net.cli("bureau-officer", "consent", "list", "--person", PERSON)["consents"][0]["consent"]
    revoked = net.cli("bureau-officer", "consent", "revoke", consent, "--form", "R-5")
    network.check(label_of(revoked, "bureau-officer") == "enforced", "the employee signs a revocation")


def evaluators(net):
    a, b, x, bureau = (net.institution(name) for name in ("hospital-a", "hospital-b", "insurer-a", "bureau"))
    network.check("the pseudonym key holders are" in decide(net, "--evaluators", f"hospital-b,{x},bureau"), "voters read what changes")
    places = [one["institution"] for one in net.cli(AUDITOR, "gov", "nodes")["evaluators"]]
    network.check(places == [bureau, x, b], f"those who stay keep their places: {places}")
    refused = net.cli("hospital-a-security", "gov", "propose", "--evaluators", f"{bureau},{x},{a}", fine=(1, 3))
    network.check("evaluators_invalid" in json.dumps(refused), f"hospital A would get the third part: {refused}")
    network.check("new pseudonym keys" in decide(net, "--new-pseudonym-keys"), "a vote asks for new keys")


def silent_system(net, clock):
    file = net.root / "quiet.csv"
    file.write_text("id,time,reader,person,action\n")
    net.cli(CLERK, "access", "send", file, "--system", "his", "--now")
    net.equal_roots()
    number = net.root / "person.txt"
    number.write_text(PERSON)
    lists = net.cli(AUDITOR, "audit", "person", "--number-file", number)["lists"]
    of_person = next(one["id"] for one in lists if one["kind"] == "reads_of_subject" and one["count"])
    for kind, of, limit in (("reads_by_institution", net.institution("hospital-a"), 78), ("reads_of_subject", of_person, 77)):
        limits = proved(net, "log", "--kind", kind, "--id", of)["limits"]
        network.check(limit in [one["text"] for one in limits], f"the evidence says what it does not prove: {limits}")
    clock.move(3 * 86400)
    missed = network.wait_for("the alarm", 60, lambda: [one for one in net.cli(AUDITOR, "audit", "overdue")["deadlines"] if "system" in one])
    network.check([(one["system"], one["open"]) for one in missed] == [("his", True)], f"the report is still owed: {missed}")
    network.check("access_report" in json.dumps(proved(net, "overdue")), "the evidence has the alarm")


def test(make, _options):
    net = make()
    clock = shifted_clock.install(net.programs, net.root)
    net.start()
    insured_stays.insure(net, PERSON, insured_stays.publish(net, "full-indemnity"))
    wait(net, claim_of(net, 1), "paid", "closed")
    net.equal_roots()
    employees(net, double_invoices(net))
    silent_system(net, clock)
    evaluators(net)
    net.equal_roots()


network.main(test)
