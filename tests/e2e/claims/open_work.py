"""The work that is open in tests/golden/open-work waits for protocol version 4, and then ends. settlement_upgrade.py takes these steps."""
from __future__ import annotations

import json
import sys
from datetime import date

from claims import payer_order
from consortium import release
from support.network import check
from support.settlement_files import Json
from support.settlement_network import City, bill, person_number

DAY = date(2026, 3, 10)  # on which the stored network ended
INSURER, CLERK = "insurer-0", "hospital-a-registrar"
AWAY = "hospital-c"  # was down when an adjuster signed the ruling
# Each has one person with one stay, which the product pays in full.
YUAN = {"at the counter": 1100, "unpaid": 1200, "signed": 1300, "undecided": 1400, "on its way": 1500, "queued": 1600, "refused": 1700,
        "collected": 1800}
# Unlike a real bank, this one pays an order as often as it gets it.
BANK = """import json, sys
order = json.load(sys.stdin)
with open(sys.argv[1], "a") as paid: paid.write(json.dumps(order) + "\\n")
print(json.dumps({"outcome": "paid", "reference": order["decision"]}))"""


def person_of(work: str) -> str:
    return person_number(YUAN[work])


def bill_of(work: str, less: int = 0) -> Json:
    invoice = {"number": 1, "public": "0", "items": [{"name": "surgery", "class": "A", "amount": str(YUAN[work] - less)}]}
    return bill(f"ZY-{YUAN[work]}", person_of(work), {"from": "2026-03-01", "to": "2026-03-05", "invoices": [invoice]})


def split_of(city: City, work: str) -> Json:
    """Empty while the node does not have the stay."""
    clerk = f"{AWAY}-registrar" if work == "signed" else CLERK
    split = city.net.cli(clerk, "counter", "show", f"ZY-{YUAN[work]}", fine=None)
    return split if split.get("payers") else {}


def connect_bank(city: City) -> None:
    file = city.net.root / "bank.jsonl"
    file.touch()
    city.net.configure(INSURER, payment_program=json.dumps([sys.executable, "-c", BANK, str(file)]))


def paid_by_bank(city: City) -> list[Json]:
    return [json.loads(line) for line in (city.net.root / "bank.jsonl").read_text(encoding="utf-8").splitlines()]


def wait_for_the_vote(city: City, known: Json) -> None:
    """A report that was on its way may reach the chain before the refusal is tried."""
    net = city.net
    unpaid = [one["amount_fen"] for one in release.orders(net, [INSURER]).values() if one["state"] == "ordered"]
    check(unpaid == [120_000], f"the unpaid order is listed: {unpaid}")
    net.idle_roots()
    release.refuse_discharge(net, bill_of("refused"))
    states = {one["claim"]: one["state"] for one in net.cli("bureau-auditor", "claim", "list")["claims"]}
    check(all(states[one["claim"]] == one["state"] for one in known["claims"]), f"no claim moves before the vote: {states}")
    check(not paid_by_bank(city), "the bank gets no order before the vote")


def leave_counter(city: City) -> None:
    split = split_of(city, "at the counter")
    check(split["at_counter"] and split["payers"][0]["to_hospital_fen"] == 110_000, f"the patient is still at the counter: {split}")
    left = city.net.cli(CLERK, "counter", "leave", split["stay"])
    check((left["at_counter"], left["paid_fen"], left["due_now_fen"]) == (False, 0, 0), f"and leaves without paying: {left}")


def sign_again(city: City, claim: str) -> None:
    def is_with_adjusters() -> bool:
        return any(one["work"] == "decision" for one in city.ask(f"{INSURER}-adjuster", f"/v1/cases?claim={claim}")["cases"])

    city.wait("the ruling returns to the adjusters", is_with_adjusters)
    release.rule_on(city.net, INSURER, claim)


def keep_order_of_payers(city: City, splits: dict[str, Json]) -> None:
    """Version 3 has ordered payers of equal rank by their policies' ids."""
    for person, split in splits.items():
        now = payer_order.decided(city, split["stay"])
        check((payer_order.order(now), now["patient_pays_fen"]) == (payer_order.order(split), split["patient_pays_fen"]), f"the vote has changed {split}")
        corrected = payer_order.stay_of(person, 2, "19000")
        preview = city.ask(CLERK, "/v1/counter/preview", corrected)
        check(payer_order.order(preview) == payer_order.order(split), f"a correction keeps the order: {preview}")
    text = city.net.run(city.net.programs.cli, "--profile", city.net.profile(CLERK), "counter", "show", split["stay"]).stdout
    check("equal ranks" in text, text)
    answer = city.confirm(CLERK, "/v1/discharges", corrected)
    check("equal ranks" in answer["discharges"][0]["message"], answer)


def hold_collected_year(city: City) -> None:
    """An adjuster has collected an overpayment outside baolian and closed its case. A later bill must not set it off again."""
    claim = split_of(city, "collected")["payers"][0]["claim"]
    cases = city.wait("the year is held", lambda: city.ask(f"{INSURER}-adjuster", f"/v1/cases?claim={claim}")["cases"])
    check([one["case"] for one in cases] == ["year_differs"] and "settled_outside" in str(cases[0]["held_by"]), f"the closed case holds the year: {cases}")


def finish(city: City, known: Json) -> None:
    leave_counter(city)
    sign_again(city, known["signed"])
    check(not split_of(city, "refused"), "the node has not kept the refused file")
    city.ask(CLERK, "/v1/discharges", bill_of("refused"))
    hold_collected_year(city)
    by_bank = [work for work in YUAN if work not in ("at the counter", "collected")]
    for work in by_bank:
        payer, = city.wait(f"the stay '{work}' has a claim", lambda: split_of(city, work))["payers"]
        city.wait(f"the claim '{work}' is paid", lambda: city.claim(INSURER, payer["claim"]).get("state") in ("paid", "closed"))
    paid = [one for one in paid_by_bank(city) if one["payee"] in map(person_of, YUAN)]
    check(sorted(one["amount_fen"] for one in paid) == [YUAN[work] * 100 for work in by_bank], f"the bank has paid each stay once: {paid}")
    keep_order_of_payers(city, known["equal_ranks"])
