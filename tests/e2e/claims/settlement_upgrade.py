"""Years that protocol version 3 has paid wrongly are right after the vote for version 4, and the work that was open goes on.
The network is tests/golden/open-work."""
from __future__ import annotations

import argparse
import contextlib
import itertools
import json
import sys
import tempfile
import time
from datetime import date, timedelta
from pathlib import Path
from typing import Any, Iterator

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from claims import open_work
from consortium import release
from support import network, stored_networks
from support.network import check
from support.settlement_files import ROOT, Case, Json, calculated, complete_step, differences, text, write_products
from support.settlement_histories import HOSPITALS, LAST_QUIET_S, Person, Rounds, day_before_cover, granted, place_nodes
from support.settlement_network import City, calendar
from support.settlement_properties import money_faults
from support.settlement_site import Site, Stay


def bill(action: str, number: int, yuan: int, **more: str) -> Json:
    invoices = [{"number": number, "items": [{"class": "C", "amount": str(yuan)}]}] if yuan else []
    return {"do": action, "stay": f"s{number}", "from": f"2026-0{number}-01", "to": f"2026-0{number}-05", "invoices": invoices, **more}


def wrong_years(folder: Path) -> list[Case]:
    """The first payer comes late, an earlier bill is reversed, and a correction leaves a kept part."""
    def year(name: str, products: list[str], *steps: Json) -> Case:
        policies = {one: {"product": one, "from": "2026-01-01", "to": "2026-12-31"} for one in products}
        return calculated({"id": name, "policies": policies, "steps": [step | {"on": "2026-03-10"} for step in steps]}, folder)

    write_products(folder)
    return [year("two payers", ["town", "remainder"], bill("report", 2, 50000), {"do": "consent", "policy": "town"}, bill("report", 1, 20000),
                 bill("report", 3, 40000), bill("amend", 1, 0), bill("amend", 3, 10000, refund="0.00")),
            year("one payer", ["town"], bill("report", 1, 20000), bill("report", 2, 20000), bill("amend", 1, 0))]


@contextlib.contextmanager
def network_of_years(programs: argparse.Namespace, keep: bool = False, **options: Any) -> Iterator[Rounds]:
    """The nodes do not run yet."""
    with tempfile.TemporaryDirectory() as folder:
        cases = wrong_years(Path(folder))
        insurers, _, _, places = place_nodes(cases)
        with calendar(programs, day_before_cover(cases)) as days:
            city = City(programs, insurers, dict.fromkeys([*HOSPITALS, open_work.AWAY], "hospital"), **options)
            site = Site(city, {name: name for name in HOSPITALS})
            try:
                yield Rounds(site, days, [Person(site, case, nodes) for case, nodes in zip(cases, places)])
            finally:
                city.close(keep)


def return_to_years(rounds: Rounds) -> Json:
    """The stored network has played both histories. Returns what its release has written down."""
    known = stored_networks.unpack_network(rounds.city.net, stored_networks.GOLDEN / "open-work")
    rounds.days.go_to(open_work.DAY)
    rounds.days.pass_seconds(int(known["ended_ms"] / 1000 - time.time()) - rounds.days.clock.shift_s + 60)
    rounds.site.numbers = itertools.count(known["next_number"])
    for person, was in zip(rounds.persons, known["years"]):
        person.policies, person.decisions = was["policies"], dict(was["decisions"])
        person.stays = {name: Stay(**stay) for name, stay in was["stays"].items()}
        person.done, person.today = len(person.case.steps), open_work.DAY
    return known


def adjuster(person: Person, *arguments: object, policy: str = "town", fine: tuple[int, ...] | None = (0,)) -> Json:
    return person.city.net.cli(f"{person.node(policy)}-adjuster", *arguments, fine=fine)


def payer_of(person: Person, stay: str, policy: str = "town") -> Json:
    return next(payer for name, of_stay, payer in person.claims() if (name, of_stay) == (policy, stay))


def case_of(person: Person, kind: str, policy: str = "town") -> Json:
    return person.city.wait(f"the case {kind}", lambda: next((one for one in person.city.ask(f"{person.node(policy)}-adjuster", "/v1/cases?amounts=1")["cases"]
                                                              if (one["case"], one["policy"]) == (kind, person.policies[policy])), None))


def order_of(person: Person, stay: str, **values: str) -> Json:
    target = f"/v1/payments?amounts=0&claim={payer_of(person, stay)['claim']}"
    return person.city.wait(f"an order of {stay} has {values}", lambda: next(
        (one for one in person.city.ask(f"{person.node('town')}-adjuster", target)["payments"] if values.items() <= one.items()), None))


def state_outside(person: Person, paid: int, collected: int, *more: str) -> None:
    answer = adjuster(person, "policy", "recompute", person.policies["town"], "--paid-outside", text(paid), "--collected-outside", text(collected), *more)
    check(answer["held"] == (paid + collected > 0), f"the year is held while there is money to book: {answer}")


def stays_held(person: Person, advice: str) -> None:
    refusal = adjuster(person, "policy", "recompute", person.policies["town"], "--paid-outside=0", "--collected-outside=0", network.ACCEPT, fine=None)
    check(advice in refusal.get("message", ""), f"stated money must be booked first: {refusal}")


def book_collected(person: Person, collected: int) -> None:
    refusal = adjuster(person, "policy", "recompute", person.policies["town"], network.ACCEPT, fine=None)
    check("--collected-outside" in refusal.get("message", ""), f"the node asks for the amounts: {refusal}")
    state_outside(person, 0, collected * 10)
    state_outside(person, 0, collected, "--correction=mistyped")
    person.city.wait("the money can be booked", lambda: payer_of(person, "s2")["kept_fen"] == collected)
    for part in (collected - 100, 100):
        stays_held(person, "claim money-back")
        adjuster(person, "claim", "money-back", payer_of(person, "s2")["claim"], "--amount", text(part), "--reference", f"OUT-{part}")
    state_outside(person, 0, 0)


def take(rounds: Rounds, person: Person, step: Json) -> None:
    step["on"] = rounds.days.today.isoformat()
    complete_step(step, person.case.policies, {one["stay"]: one for one in person.case.steps if one["do"] == "report"}, True)
    person.case.steps.append(step)
    getattr(person, step["do"])(step)
    rounds.catch_up()


def held_orders(rounds: Rounds, person: Person) -> None:
    city, node = rounds.city, person.node("town")
    city.net.kill(node)
    city.net.configure(node, payment_program=json.dumps([sys.executable, "-c", "exit(1)"]))
    city.start(node)
    rounds.days.go_to(date(2026, 6, 10))
    for number in (4, 5):
        take(rounds, person, bill("report", number, 20000))
        check("held" not in order_of(person, f"s{number}"), "nothing holds the order yet")
    check(payer_of(person, "s4")["pays_fen"] == granted(payer_of(person, "s4")), "money that was collected outside is not set off")
    state_outside(person, payer_of(person, "s5")["pays_fen"], 0)
    order = order_of(person, "s5", held="overpayment")
    for outcome in ("--unpaid", "--reference=OUT-2"):
        stays_held(person, "payment outcome")
        adjuster(person, "payment", "outcome", order["claim"], "--decision", order["decision"], outcome)
    order_of(person, "s5", reference="OUT-2")
    state_outside(person, 0, 0)
    check("held" not in order_of(person, "s4"), "the other order is free again")
    take(rounds, person, bill("amend", 5, 1000, refund="0.00"))
    close = ("claim", "close-case", case_of(person, "overpayment")["claim"], "--case", "overpayment", "--reason", "waived")
    order_of(person, "s4", held="overpayment")
    check("--pay-in-full" in adjuster(person, *close, fine=None).get("message", ""), "closing does not free the order silently")
    adjuster(person, *close, "--pay-in-full")
    check("held" not in order_of(person, "s4"), "the adjuster has freed the order")


def asks_about_death(person: Person, stay: str) -> bool:
    target = f"/v1/cases?claim={payer_of(person, stay, 'remainder')['claim']}"
    return any(one["case"] == "possible_death" for one in person.city.ask(f"{person.node('remainder')}-adjuster", target)["cases"])


def review_opens_split(person: Person, stay: str) -> None:
    before = payer_of(person, stay, "remainder")
    check(person.split(stay)["complete"], "all payers have decided")
    person.city.net.cli("bureau-officer", "claim", "request-review", before["claim"], "--reference", "R-1")
    person.city.wait("the review shows at the counter", lambda: payer_of(person, stay, "remainder")["state"] == "person_decides")
    check(not person.split(stay)["complete"] and payer_of(person, stay, "remainder")["pays_fen"] == before["pays_fen"], "the payout stands, but is not final")


def end_on_its_own_day(rounds: Rounds, person: Person) -> None:
    person.end({"policy": "town", "last_day": rounds.days.today.isoformat()})
    day = rounds.days.today + timedelta(days=2)
    rounds.days.go_to(day)
    take(rounds, person, bill("report", 6, 90000) | {"from": (day - timedelta(days=1)).isoformat(), "to": day.isoformat()})
    person.city.wait("the program has granted the later stay", lambda: payer_of(person, "s6", "remainder")["state"] == "agreed")
    claim = payer_of(person, "s6", "remainder")["claim"]
    orders = (f"{person.node('remainder')}-adjuster", f"/v1/payments?amounts=0&claim={claim}")
    person.city.wait("the order is sent", lambda: any(one["attempts"] for one in person.city.ask(*orders)["payments"]))
    check(not asks_about_death(person, "s6"), "an end of cover is no death")


def death_at_first_payer(person: Person) -> None:
    target = (f"{person.node('remainder')}-adjuster", f"/v1/policies/{person.policies['remainder']}")

    def decided() -> int:
        policy = person.city.ask(*target)
        return policy["paid_fen"] + policy["unpaid_fen"]

    paid = decided()
    person.end({"policy": "town", "last_day": "2026-02-20"})
    person.city.wait("the higher grant waits", lambda: payer_of(person, "s3", "remainder")["state"] == "person_decides")
    person.city.wait("the open and the paid claim are asked about", lambda: asks_about_death(person, "s3") and asks_about_death(person, "s6"))
    check(not asks_about_death(person, "s2"), "the stay before the death is not")
    check(decided() == paid, "the second payer pays no more by itself")
    claim = payer_of(person, "s3", "remainder")["claim"]
    options: tuple[str, str, Json] = (target[0], f"/v1/claims/{claim}/options", {})
    person.city.wait("the options name the doubt", lambda: any(one["code"] == "possible_death" for one in person.city.ask(*options)["doubts"]))
    refused = person.city.net.cli(target[0], "claim", "review", claim, "--reason", "ok", fine=None)
    check("may have died" in json.dumps(refused) and "fingerprint" in refused, f"signing needs a confirmation: {refused}")
    review_opens_split(person, "s2")


def stay_after_death(rounds: Rounds, person: Person) -> None:
    """The insurer that recorded the death gets no claim on this stay."""
    take(rounds, person, bill("report", 4, 50000))
    payer, = person.city.wait("the claim is filed", lambda: person.split("s4")["payers"])
    target = (f"{person.node('remainder')}-adjuster", f"/v1/cases?claim={payer['claim']}")
    person.city.wait("the only payer asks about the death", lambda: any(one["case"] == "possible_death" for one in person.city.ask(*target)["cases"]))


def publish_with_run_off(city: City) -> None:
    terms = json.loads((ROOT / "examples/products/counter-city.json").read_text("utf-8")) | {"run_off_days": 30}
    terms["provenance"].append({"path": "run_off_days", "kind": "assumed", "source": "for the test"})
    city.net.publish(terms, "insurer-0")


def upgrade(rounds: Rounds) -> None:
    """The first year is recomputed without a command. The second one is held, because an adjuster has closed its case."""
    city, persons, known = rounds.city, rounds.persons, return_to_years(rounds)
    open_work.connect_bank(city)
    release.open_completely(city.net, known, city.nodes)
    open_work.wait_for_the_vote(city, known)
    stored_networks.upgrade(city.net, [*HOSPITALS, "bureau"])
    publish_with_run_off(city)
    open_work.finish(city, known)
    persons[0].wait()
    rounds.quiet(LAST_QUIET_S)
    persons[1].record()
    check(persons[1].decisions == known["years"][1]["decisions"], "the vote decides nothing in a held year")
    book_collected(persons[1], known["collected_fen"])
    rounds.finish()
    for person in persons:
        case, played = person.case, person.played
        wrong = differences(case, played) or list(money_faults(case, played.totals or {}, played.results[-1]))
        check(not wrong, f"{case.name}: {wrong}")


def test(_network: object, options: argparse.Namespace) -> None:
    with network_of_years(options, options.keep) as rounds:
        upgrade(rounds)
        end_on_its_own_day(rounds, rounds.persons[0])
        death_at_first_payer(rounds.persons[0])
        held_orders(rounds, rounds.persons[1])
        stay_after_death(rounds, rounds.persons[0])


if __name__ == "__main__":
    network.main(test)
