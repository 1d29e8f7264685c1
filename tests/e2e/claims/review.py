"""A claim in review: an adjuster declines, the person asks for a review, two adjusters accept. And a review of what has
counted already can only confirm it."""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import adapters, insured_stays
from support import network

PERSON = "999999198504040046"
ADJUSTER, REVIEWER, OFFICER = "insurer-a-adjuster", "insurer-a-reviewer", "bureau-officer"


def state(net, claim):
    return net.cli(ADJUSTER, "claim", "show", claim)["state"]


def wait(net, claim, wanted):
    network.wait_for(f"the claim is {wanted}", 30, lambda: state(net, claim) == wanted)


def report(net, number, diagnosis=None):
    return insured_stays.report(net, number, PERSON, [("surgery", 4200.0, "A", f"S{number}")], diagnosis)["claims"][0]["claim"]


def payable(net, claim):
    decisions = net.cli(ADJUSTER, "claim", "explain", claim)["decisions"]
    return [one["payable_fen"] for one in decisions if one["outcome"] == "payable"]


def reads(net):
    """Number of recorded accesses of the insurer."""
    return net.cli("insurer-a-compliance", "audit", "log", "--kind", "reads_by_institution", "--id",
                   net.institution("insurer-a"))["count"]


def look_at_payments(net):
    before = reads(net)
    page = net.cli(ADJUSTER, "payment", "list", "--limit", "1")
    network.check(len(page["payments"]) == 1 and page["older_to_ms"], f"one page: {page}")
    network.check(reads(net) == before + 1, "only what the page shows is an access")


def request_elsewhere(net, claim):
    """Staff of a hospital where the person never was can end nothing of his without his one-time code, and is named."""
    stranger, before = "hospital-b-doctor", state(net, claim)
    net.cli(stranger, "consent", "list", "--person", PERSON)
    consent = net.cli("hospital-b-registrar", "consent", "list", "--person", PERSON)["consents"][0]
    for profile, evidence in ((stranger, []), ("hospital-b-registrar", ["--form", "none"])):
        refused = net.cli(profile, "consent", "revoke", consent["consent"], *evidence, fine=(1, 2, 3))
        network.check("nothing shows that the person wants this" in refused["message"], f"no evidence: {refused}")
    for profile, request in (("hospital-b-registrar", "withdraw"), (stranger, "request-review")):
        refused = net.cli(profile, "claim", request, claim, "--reference", "R-0009", fine=(1, 2, 3))
        network.check("the hospital that reported the claim" in refused["message"], f"another hospital's claim: {refused}")
    listed = net.cli("bureau-officer", "consent", "list", "--person", PERSON)
    network.check(listed["access_height"] > 0 and listed["consents"][0] == consent, f"an officer's question: {listed}")
    network.check(state(net, claim) == before, "a refused request changed the claim")

    code = net.cli(OFFICER, "consent", "authorize", "--person", PERSON, "--grantee", net.institution("insurer-a"),
                   "--for", "review")["code"]
    file = net.root / "code.txt"
    file.write_text(code)
    refused = net.cli(stranger, "claim", "withdraw", claim, "--code-file", file, fine=(1, 2, 3))
    network.check("never given out" in refused["message"], f"a code for another request: {refused}")
    net.cli(stranger, "claim", "request-review", claim, "--code-file", file)

    member = json.loads(net.profile(stranger).read_text())["member"]
    entries = [one for one in net.cli("hospital-b-compliance", "audit", "staff")["entries"] if one["member"] == member]
    network.check((entries[0]["action"], entries[0]["about"]) == ("consent list", PERSON), f"who asked: {entries}")
    last = entries[-1]
    network.check((last["action"], last["about"], last["evidence"]) == ("claim request-review", claim, "one-time code"),
                  f"who acted: {last}")
    form = net.cli("hospital-b-compliance", "consent", "form", last["commitment"])
    network.check(form["taken_by"] == member, f"the evidence names the employee: {form}")


def refuse_to_pay_nothing(net):
    """An item without catalogue class would be accepted for 0.00, and the claim be over."""
    person = "999999197003030038"
    insured_stays.insure(net, person, insured_stays.publish(net, "tyynb-demo-2026"))
    claim = insured_stays.report(net, 9, person, [("device", 29150.0, None)])["claims"][0]["claim"]
    wait(net, claim, "waiting_paper")
    net.cli(ADJUSTER, "claim", "to-person", claim)
    accept = ["claim", "review", claim, "--verdict", "accept", "--reason", "a letter says so"]
    refused = net.cli(ADJUSTER, *accept, network.ACCEPT, fine=(1, 2, 3))
    network.check("would pay 0.00" in refused["message"] and state(net, claim) == "in_review", f"nothing is signed: {refused}")
    net.cli(ADJUSTER, *accept, "--pay-nothing", network.ACCEPT)
    network.check(payable(net, claim) == [0], "who wants it may decide it so")


def test(make, _):
    net = make()
    adapters.send_notices(net, "insurer-a")
    net.start()
    net.cli(OFFICER, "catalog", "publish",
            insured_stays.ROOT / "examples/catalog/icd10-clinical-to-insurance.json")
    insured_stays.insure(net, PERSON, insured_stays.publish(net, "full-indemnity"))
    claim = report(net, 1, diagnosis=("K80.200", "gallstones"))
    wait(net, claim, "in_review")
    before = reads(net)
    shown, again = (net.cli(ADJUSTER, "claim", "review", claim, "--verdict", "accept", "--reason", reason, "--preview")
                    for reason in ("to see", "to see it again"))
    network.check(0 < shown["access_height"] == again["access_height"] and reads(net) == before + 1, "one look, one access")
    network.check(shown["payable_fen"] == 420000 and state(net, claim) == "in_review", f"a preview: {shown}")
    net.cli(ADJUSTER, "claim", "review", claim, "--verdict", "decline", "--reason", "the code is not clear")
    wait(net, claim, "paid")
    network.check(payable(net, claim) == [0], "a declined bill pays nothing")
    net.cli(ADJUSTER, "letter", "deliver", claim)
    wait(net, claim, "closed")

    refused = net.cli(ADJUSTER, "claim", "request-review", claim, fine=(3,))
    network.check("roles" in refused["message"], f"an insurer does not speak for the person: {refused}")
    request_elsewhere(net, claim)
    network.check(state(net, claim) == "in_review", "a requested review opens the claim again")
    proposal = net.root / "proposal.json"
    proposal.write_text(json.dumps(net.cli(ADJUSTER, "claim", "review", claim, "--verdict", "decline", "--reason", "by mistake")))
    first = net.cli(ADJUSTER, "claim", "review", claim, "--verdict", "accept", "--reason", "the record says which", network.ACCEPT)
    refused = net.cli(REVIEWER, "claim", "review", claim, "--proposal", proposal, fine=(1, 2, 3))
    network.check("no such proposal" in refused["message"], f"the later verdict took the first one back: {refused}")
    network.check(first["outcome"] == "another_person_must_sign", f"one person is not enough: {first}")
    network.check(state(net, claim) == "in_review", "one signature decided a review")
    proposal.write_text(json.dumps(first))
    again = net.cli(ADJUSTER, "claim", "review", claim, "--proposal", proposal)
    network.check(again["outcome"] == "another_person_must_sign", "the same person signed twice")
    keys = net.root / "adjuster.keys.json"
    net.run(net.programs.cli, "--profile", net.profile(ADJUSTER), "member", "new-keys", "--request", keys)
    net.cli("insurer-a-security", "member", "rotate-key", keys)
    finished = net.run(net.programs.cli, "--profile", net.profile(ADJUSTER), "member", "new-keys", "--finish")
    network.check("warning" not in finished.stderr, finished.stderr)
    again = net.cli(ADJUSTER, "claim", "review", claim, "--proposal", proposal)
    network.check(again["outcome"] == "another_person_must_sign", "the same person signed with an old and a new key")
    proposal.write_text(json.dumps(first | {"payable_fen": 1, "explanation_en": "This decision pays 0.01 CNY."}))
    second = net.cli(REVIEWER, "claim", "review", claim, "--proposal", proposal)
    network.check(second["outcome"] == "decided", f"two persons decide: {second}")
    network.check((second["payable_fen"], second["explanation_en"]) == (420000, first["explanation_en"]),
                  f"the second one sees what he signs, not what the file says: {second}")
    wait(net, claim, "closed")
    network.check(payable(net, claim) == [0, 420000], f"the review adds what was declined: {payable(net, claim)}")
    refused = net.cli("hospital-b-doctor", "claim", "request-review", claim, "--code-file", net.root / "code.txt", fine=(1, 2, 3))
    network.check("used before" in refused["message"], f"the code of the first review for a second one: {refused}")

    refuse_to_pay_nothing(net)

    # What has counted in the policy year is not counted twice.
    paid = report(net, 2)
    wait(net, paid, "closed")
    network.check(payable(net, paid) == [420000], "the second bill is paid by itself")
    net.cli("hospital-a-registrar", "claim", "request-review", paid, "--reference", "R-0001")
    first = net.cli(ADJUSTER, "claim", "review", paid, "--verdict", "accept", "--reason", "confirmed")
    network.check((first["payable_fen"], first["difference_fen"]) == (420000, 0), f"the bill counts once: {first}")
    proposal.write_text(json.dumps(first))
    net.cli(REVIEWER, "claim", "review", paid, "--proposal", proposal)
    wait(net, paid, "closed")  # the whole bill is paid, so the claim waits for no letter
    network.check(payable(net, paid) == [420000, 420000], "a confirming decision replaces the first one")
    for one in (claim, paid):
        network.check(net.cli("insurer-a-compliance", "audit", "payout", one, "--open")["holds"],
                      "the payouts of both decisions recompute")
    look_at_payments(net)

    def told():
        return len(adapters.notices(net, "insurer-a", "in_review"))

    before = told()
    net.cli(OFFICER, "claim", "request-review", paid, "--reference", "R-0002")
    network.wait_for("the person is told of the second review too", 30, lambda: told() == before + 1)
    net.equal_roots()
    print("declined, reviewed by two persons, paid once; a counted bill is only confirmed")


network.main(test)
