"""An insurer decided alone while a hospital and the regulator were away, and decided another claim of the policy after that.
Another insurer disputes the first decision, and it is voided. The policy's next claims are decided all the same."""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support import shifted_clock

PERSON = "999999198504040046"
ADJUSTER = "insurer-a-adjuster"
HOUR, DAY = 3600, 24 * 3600


def state(net, claim, adjuster=ADJUSTER):
    return net.cli(adjuster, "claim", "show", claim)["state"]


def challenges(net, claim):
    entries = net.cli(ADJUSTER, "claim", "timeline", claim)["entries"]
    return sum(entry["operation"] == "claims.challenge" for entry in entries)


def claim_at(net, insurer, discharge):
    return next(one["claim"] for one in discharge["claims"] if one["insurer"] == net.institution(insurer))


def test(make, _):
    net = make(parameters=["countersign_silence_ms=10000", "regulator_silence_ms=10000"],
               options=["--evaluators", "bureau,hospital-b,insurer-b"])  # two of them stay
    clock = shifted_clock.install(net.programs, net.root)
    net.start()
    net.cli("bureau-officer", "catalog", "publish", insured_stays.ROOT / "examples/catalog/icd10-clinical-to-insurance.json")
    for rank, insurer in enumerate(("insurer-a", "insurer-b"), 30):
        insured_stays.insure(net, PERSON, net.publish(network.bundles.product("full-indemnity") | {"payer_rank": rank}, insurer), insurer)

    # Two codes fit this diagnosis, so persons decide.
    stay = insured_stays.report(net, 1, PERSON, [("surgery", 8000.0, "A")], ("K80.200", "gallstones"))
    first = claim_at(net, "insurer-a", stay)
    network.wait_for("persons have the first claim", 60, lambda: state(net, first) == "in_review")
    network.wait_for("the second payer waits", 60, lambda: state(net, claim_at(net, "insurer-b", stay), "insurer-b-adjuster") == "opened")
    net.kill("hospital-a")
    net.kill("bureau")
    net.cli(ADJUSTER, "claim", "review", first, "--verdict", "accept", "--reason", "the record says which")
    network.wait_for("insurer-a decides alone", 120, lambda: state(net, first) in ("closed", "paid", "decided"), every=0.5)
    second = claim_at(net, "insurer-a", insured_stays.report(net, 2, PERSON, [("surgery", 500.0, "A")], hospital="hospital-b"))
    network.wait_for("the next claim is paid", 60, lambda: state(net, second) in ("closed", "paid"), every=0.5)

    clock.move(DAY + HOUR)
    network.wait_for("insurer-b disputes the lone decision", 90, lambda: challenges(net, first) == 1, every=1)
    clock.move(5 * DAY + HOUR)
    network.wait_for("nobody opened it, so it is void", 90, lambda: challenges(net, first) == 2, every=1)
    network.check(state(net, first) == "in_review", "persons decide the first claim again")

    net.start("hospital-a", "bureau")
    third = claim_at(net, "insurer-a", insured_stays.report(net, 3, PERSON, [("surgery", 100.0, "A")], hospital="hospital-b"))
    network.wait_for("the third claim is paid", 60, lambda: state(net, third) in ("closed", "paid"), every=0.5)
    policy = net.cli(ADJUSTER, "claim", "show", third)["policy"]

    def granted():
        return net.cli(ADJUSTER, "policy", "show", policy)["year"]["granted_fen"]

    network.check(granted() == 60_000, f"the voided decision does not count: {granted()}")
    net.cli(ADJUSTER, "claim", "review", first, "--verdict", "accept", "--reason", "again")
    network.wait_for("the year has all three bills", 60, lambda: granted() == 860_000, every=0.5)
    net.equal_roots()
    print("after a voided decision the policy's claims go on, and the year adds up")


network.main(test)
