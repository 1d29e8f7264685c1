"""A hospital is offline for three days, with every time limit and pause as in production; the clock is moved on. Meanwhile
nothing is asked of it, an adjuster decides and need not come back. When the
hospital is back, all claims are completed, and each person's list of accesses has one request for a bill."""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support import shifted_clock

PERSONS = [f"99999919600101{number:04}" for number in range(1, 7)]
ADJUSTER = "insurer-a-adjuster"
GALLSTONES = ("K80.200", "gallstones")
HOURS = 72


def state(net, claim):
    return net.cli(ADJUSTER, "claim", "show", claim)["state"]


def wait(net, claims, wanted, seconds=180):
    network.wait_for(f"{len(claims)} claims are {wanted}", seconds,
                     lambda: all(state(net, claim) == wanted for claim in claims), every=1)


def requests(net, record):
    """Requests for a bill in the log of its accesses."""
    entries = net.cli("bureau-compliance", "record", "log", record)["entries"]
    return [entry["operation"] for entry in entries].count("records.request")


def pass_time(net, clock, records):
    for hour in range(1, HOURS + 1):
        clock.move(3600)
        if hour % 12 == 0:
            counts = [requests(net, record) for record in records]
            network.check(max(counts) == 0, f"a hospital that is away is asked after {hour} h: {counts}")


def test(make, _):
    net = make()
    clock = shifted_clock.install(net.programs, net.root)
    net.start()
    net.cli("bureau-officer", "catalog", "publish",
            insured_stays.ROOT / "examples/catalog/icd10-clinical-to-insurance.json")
    product = insured_stays.publish(net, "full-indemnity")
    for person in PERSONS:
        insured_stays.insure(net, person, product)
    surgery = [("surgery", 4_200.0, "A")]
    reviewed = insured_stays.report(net, 1, PERSONS[0], surgery, GALLSTONES)
    wait(net, [reviewed["claims"][0]["claim"]], "in_review")

    # Friday evening: the insurer's node is restarted while the last bills are reported, then the hospital's stops.
    net.kill("insurer-a")
    late = [insured_stays.report(net, 2 + i, person, surgery) for i, person in enumerate(PERSONS[1:])]
    net.kill("hospital-a")
    net.start("insurer-a")
    for verdict in ("decline", "accept"):  # the last one counts
        signed = net.cli(ADJUSTER, "claim", "review", reviewed["claims"][0]["claim"], "--verdict", verdict, "--reason",
                         "the record says which")
        network.check(signed["outcome"] == "signed", f"the adjuster's signature is kept: {signed}")
    cases = net.cli(ADJUSTER, "claim", "cases")["cases"]
    network.check([one["signed"] for one in cases] == [True], f"nothing is left to decide: {cases}")
    pass_time(net, clock, [one["record"] for one in late])

    net.start("hospital-a")
    claims = [one["claims"][0]["claim"] for one in (reviewed, *late)]
    wait(net, claims, "closed", 300)
    counts = [requests(net, one["record"]) for one in (reviewed, *late)]
    network.check(counts == [1] * len(claims), f"one request for each bill: {counts}")
    net.equal_roots()
    print(f"{len(claims)} claims completed after {HOURS} h without the hospital; one request for each bill")
    return 0


network.main(test)
