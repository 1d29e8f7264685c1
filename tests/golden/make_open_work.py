#!/usr/bin/env python3
"""Writes a network of protocol version 3 with the work that can be open at the vote for version 4.

    python3 tests/golden/make_open_work.py --programs FOLDER --out tests/golden/open-work

It needs the programs of release 0.4: later ones do no business on version 3. tests/e2e/claims/settlement_upgrade.py goes on."""

import argparse
import dataclasses
import json
import pathlib
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "e2e"))
from claims import open_work, payer_order, settlement_upgrade  # noqa: E402
from claims.open_work import AWAY, CLERK, INSURER, bill_of, person_of  # noqa: E402
import make_release  # noqa: E402
from support import evaluators, ports, settlement_network  # noqa: E402
from support.network import bundles, check  # noqa: E402
from support.settlement_histories import Person, granted  # noqa: E402

PORTS = 18920  # stand in the genesis; no other test or stored network uses them
ADJUSTER = f"{INSURER}-adjuster"


def pay_years_wrongly(rounds):
    """An adjuster closes the case of the second year, as after collecting the difference outside baolian."""
    Person.unfinished = Person.undecided  # version 3 does not reach the right amounts
    rounds.play()
    for person in rounds.persons:
        check(not person.played.error, person.played.error)
        found = granted(settlement_upgrade.payer_of(person, "s2"))
        check(found != person.case.totals["granted"]["town s2"], f"version 3 pays another amount than the terms give: {found}")
    check(any(payer["kept_fen"] for _, _, payer in rounds.persons[0].claims()), "a part is kept")
    case = settlement_upgrade.case_of(rounds.persons[1], "year_differs")
    settlement_upgrade.adjuster(rounds.persons[1], "claim", "close-case", case["claim"], "--case", "year_differs", "--reason", "collected")
    return {"collected_fen": case["paid_fen"] - case["by_terms_fen"], "next_number": next(rounds.site.numbers), "years": [
        {"policies": one.policies, "decisions": one.decisions, "stays": {name: dataclasses.asdict(stay) for name, stay in one.stays.items()}}
        for one in rounds.persons]}


def equal_ranks(city, insured):
    """Returns the splits of two persons whose policies' ids give another order than their products."""
    splits = {}
    for person in [person for person, policies in insured.items() if policies != sorted(policies)][:2]:
        split = payer_order.decided(city, city.settle("hospital-a", payer_order.stay_of(person, 2))["stay"])
        check(payer_order.order(split) == sorted(insured[person]) and split.get("equal_ranks"), split)
        splits[person] = {"stay": split["stay"], "patient_pays_fen": split["patient_pays_fen"],
                          "payers": [{"policy": one} for one in payer_order.order(split)]}
    check(splits, "all ids agree with the products: run this again")
    return splits


def report(city, work, clerk=CLERK):
    return city.ask(clerk, "/v1/discharges", bill_of(work))["discharges"][0]["claims"][0]["claim"]


def close_kept_case(city):
    claim = report(city, "collected")
    city.wait("the claim is paid", lambda: city.claim(INSURER, claim).get("state") in ("paid", "closed"))
    city.settle("hospital-a", bill_of("collected", less=500), wait_ms=30000, refund=0, anyway=True)
    city.wait("money is kept", lambda: "money_kept" in [one["case"] for one in city.ask(ADJUSTER, f"/v1/cases?claim={claim}")["cases"]])
    city.net.cli(ADJUSTER, "claim", "close-case", claim, "--case", "money_kept", "--reason", "collected")


def leave_work_open(city, policies):
    """Stops one node after the other."""
    net = city.net
    check(city.settle("hospital-a", bill_of("at the counter"), wait_ms=30000)["complete"], "the insurer has decided")
    evaluators.stop(net, INSURER)
    net.configure(INSURER, payment_program=json.dumps([sys.executable, "-c", "exit(1)"]))
    city.start(INSURER)
    target = f"/v1/payments?amounts=0&claim={report(city, 'unpaid')}"
    city.wait("the bank fails", lambda: [one for one in (city.try_to_ask(ADJUSTER, target)[0] or {}).get("payments", []) if one["attempts"]])

    net.cli(ADJUSTER, "policy", "manual-review", policies["signed"], "--reason", "抽查")
    signed = report(city, "signed", f"{AWAY}-registrar")
    city.wait("the claim is in review", lambda: city.claim(INSURER, signed).get("state") == "in_review")
    evaluators.stop(net, AWAY)
    net.cli(ADJUSTER, "claim", "review", signed, "--reason", "已核对病历")
    check(city.claim(INSURER, signed)["state"] == "in_review", "the ruling is not posted")

    evaluators.stop(net, INSURER)
    report(city, "undecided")
    net.idle_roots()
    claims = net.cli("bureau-auditor", "claim", "list")["claims"]

    evaluators.stop(net, "hospital-b")  # two of four validators are left
    for work in ("on its way", "queued"):
        _, error = city.try_to_ask(CLERK, "/v1/discharges", bill_of(work))
        check("not_certified" in str(error), f"the node keeps the file '{work}': {error}")
    return {"signed": signed, "claims": claims}


def write_network(rounds, out):
    city = rounds.city
    city.start()
    insured = payer_order.insure(city, [settlement_network.person_number(one) for one in range(100, 108)])
    product = city.publish(INSURER, bundles.EXAMPLES / "products/full-indemnity.json")
    policies = city.enrol(INSURER, product, [person_of(work) for work in open_work.YUAN], "2026-01-01", "2026-12-31")
    known = pay_years_wrongly(rounds)
    check(rounds.days.today == open_work.DAY, "the histories end on the day of the open work")
    known["equal_ranks"] = equal_ranks(city, insured)
    close_kept_case(city)
    known |= leave_work_open(city, dict(zip(open_work.YUAN, policies)))
    known["ended_ms"] = int((time.time() + rounds.days.clock.shift_s) * 1000)
    evaluators.stop(city.net, *city.net.processes)
    make_release.pack(city.net, "pbft", out, known, ("payment_program",))


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--programs", type=pathlib.Path, required=True, help="folder of baoliand, baolian, baolian-load and the tests' clock")
    parser.add_argument("--out", type=pathlib.Path, required=True)
    options = parser.parse_args()
    ports.free_range = lambda _count: PORTS
    with settlement_upgrade.network_of_years(settlement_network.programs_in(options.programs), options=["--protocol-version", 3]) as rounds:
        write_network(rounds, options.out)


if __name__ == "__main__":
    main()
