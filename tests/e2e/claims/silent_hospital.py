"""A hospital that falls silent after its reports. Persons decide meanwhile and sign once. When the hospital's time is over,
the regulator's node countersigns in its place, and tells another insurer what remains of the invoice; when both are
silent, the insurer decides alone. Back again, the hospital has the openings of everything."""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network

PERSONS = ("999999198504040046", "999999198806150011")
SILENCE_MS = 20_000
GALLSTONES = ("K80.200", "gallstones")
STATES = {"insurer-a": "insurer-a-adjuster", "insurer-b": "insurer-b-adjuster"}


def wait(net, insurer, claim, wanted, seconds=120):
    network.wait_for(f"the claim is {wanted}", seconds,
                     lambda: net.cli(STATES[insurer], "claim", "show", claim)["state"] == wanted, every=0.5)


def steps(net, claim):
    return [entry["operation"] for entry in net.cli("insurer-a-adjuster", "claim", "timeline", claim)["entries"]]


def payable(net, insurer, claim):
    decisions = net.cli(STATES[insurer], "claim", "explain", claim)["decisions"]
    return [one["payable_fen"] for one in decisions if one["outcome"] == "payable"]


def review(net, insurer, claim, verdict="accept", profile=None):
    return net.cli(profile or STATES[insurer], "claim", "review", claim, "--verdict", verdict, "--reason",
                   "the record says which")


def sign_and_wait(net, insurer, claim):
    answer = review(net, insurer, claim)
    network.check(answer["outcome"] == "signed", f"the signature is kept: {answer}")
    wait(net, insurer, claim, "closed")


def confirm(net, claim):
    """A requested review of insurer-b that changes nothing: the hospital must know what remained of the invoice."""
    net.cli("bureau-officer", "claim", "request-review", claim, "--reference", "R-0001")
    first = review(net, "insurer-b", claim, "decline")
    proposal = net.root / "proposal.json"
    proposal.write_text(json.dumps(first))
    second = net.cli("insurer-b-reviewer", "claim", "review", claim, "--proposal", proposal)
    network.check(second["outcome"] in ("decided", "signed"), f"two persons signed: {second}")
    wait(net, "insurer-b", claim, "paid", 180)  # a letter is due; the openings may still be on their way to the hospital
    network.check(payable(net, "insurer-b", claim) == [500_000, 500_000], "the review has a decision of its own")


def test(make, _):
    net = make(parameters=[f"countersign_silence_ms={SILENCE_MS}", f"regulator_silence_ms={SILENCE_MS}"])
    net.start()
    net.cli("bureau-officer", "catalog", "publish",
            insured_stays.ROOT / "examples/catalog/icd10-clinical-to-insurance.json")
    products = {insurer: net.publish(network.bundles.product("full-indemnity") | {"payer_rank": rank}, insurer)
                for rank, insurer in enumerate(STATES, 30)}
    for insurer, person in (("insurer-a", PERSONS[0]), ("insurer-b", PERSONS[0]), ("insurer-a", PERSONS[1])):
        insured_stays.insure(net, person, products[insurer], insurer)
    twice = insured_stays.report(net, 1, PERSONS[0], [("surgery", 15_000.0, "A")], GALLSTONES)
    claims = {insurer: next(one["claim"] for one in twice["claims"] if one["insurer"] == net.institution(insurer))
              for insurer in STATES}
    alone = insured_stays.report(net, 2, PERSONS[1], [("surgery", 4_200.0, "A")], GALLSTONES)["claims"][0]["claim"]
    for claim in (claims["insurer-a"], alone):
        wait(net, "insurer-a", claim, "in_review")
    wait(net, "insurer-b", claims["insurer-b"], "opened")  # it waits for the first payer
    net.kill("hospital-a")

    sign_and_wait(net, "insurer-a", claims["insurer-a"])
    network.check("claims.ask" in steps(net, claims["insurer-a"]), "the hospital's time runs from a question")
    wait(net, "insurer-b", claims["insurer-b"], "in_review")
    sign_and_wait(net, "insurer-b", claims["insurer-b"])
    paid = {insurer: payable(net, insurer, claim) for insurer, claim in claims.items()}
    network.check(paid == {"insurer-a": [1_000_000], "insurer-b": [500_000]}, f"the second pays what remains: {paid}")
    net.kill("bureau")
    sign_and_wait(net, "insurer-a", alone)
    network.check("claims.late_countersign" not in steps(net, alone), "nobody signed for the hospital")

    net.start("hospital-a", "bureau")
    network.wait_for("it is signed late", 120, lambda: "claims.late_countersign" in steps(net, alone), every=1)
    for claim in (claims["insurer-a"], alone):
        network.check(net.cli("insurer-a-compliance", "audit", "payout", claim, "--open")["holds"], "the payout recomputes")
    confirm(net, claims["insurer-b"])
    net.equal_roots()
    print("decided without a silent hospital: by the regulator's node, then alone; back again, it has all openings")


network.main(test)
