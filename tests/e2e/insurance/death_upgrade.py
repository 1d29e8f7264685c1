"""Release 0.4 has recorded deaths, and its hospital has warned of them. Then the nodes upgrade one by one, an insurer too early.
The old programs are in the shared test data."""
from __future__ import annotations

import argparse
import sys
from datetime import date
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from insurance.death_register import HOSPITAL, A, B, Insured, answer, start_with_products, tasks
from support import network, stored_networks
from support.network import check
from support.settlement_network import City, calendar


def record_with_old_programs(one: Insured, day: str) -> None:
    file = one.prepare(A, day)
    one.city.follow("bureau", A)
    one.net.run(one.net.root / "baolian", "--profile", one.net.profile("bureau-officer"), "policy", "approve", file)
    one.net.cli(f"{A}-registrar", "policy", "send", file)


def has_case(one: Insured) -> bool:
    return any(case["case"] == "possible_death" for case in one.city.ask(f"{B}-adjuster", f"/v1/cases?claim={one.claim}")["cases"])


def upgrade(city: City, node: str) -> None:
    city.net.kill(node)
    del city.net.own_programs[node]
    city.start(node)


def play(city: City, warned: Insured, closed: Insured, later: Insured) -> None:
    for one in warned, closed:
        one.stay("counter/settle?wait_ms=30000")
        record_with_old_programs(one, "2026-05-08")
        city.wait("the warning opens a case", lambda one=one: has_case(one))
    city.net.cli(f"{B}-adjuster", "claim", "close-case", closed.claim, "--case=possible_death", "--reason=checked")
    record_with_old_programs(later, "2026-06-08")
    upgrade(city, B)
    warned.has_task("warning", ["grant_stands", "alive"])
    city.wait("a bureau of release 0.4 has no register", lambda: tasks(city, f"{B}-adjuster", "deaths_unchecked"))
    upgrade(city, "bureau")
    upgrade(city, A)
    city.wait("the insurer reports its records", lambda: [one.registered() for one in (warned, closed, later)] == ["2026-05-08", "2026-05-08", "2026-06-08"])
    check(not tasks(city, "bureau-officer", "reported_death"), "no officer looks at a death twice")
    upgrade(city, HOSPITAL)
    task = warned.has_task("The stay ended", ["grant_stands"])
    answer(city, f"{B}-adjuster", task["id"], "--choice=grant_stands")
    later.stay()
    later.has_task("2026-06-08", [])
    later.is_held()
    check(not warned.task() and not closed.task() and not tasks(city, f"{B}-adjuster", "deaths_unchecked"), "answered cases stay closed")


def test(_network: object, options: argparse.Namespace) -> int:
    programs = Path(options.data) / "release-dbe27630" / "programs.tar.zst"
    if not network.old_programs_run(programs):
        return network.SKIPPED
    with calendar(options, date(2025, 12, 31)) as days:
        city = City(options, 2, dict.fromkeys((HOSPITAL, "hospital-b", "hospital-c"), "hospital"))
        try:
            stored_networks.unpack(city.net, programs)
            city.net.own_programs = dict.fromkeys(city.nodes, city.net.root / "baoliand")
            products = start_with_products(city)
            cast = [Insured(city, products) for _ in range(3)]
            days.go_to(date(2026, 6, 10))
            play(city, *cast)
        finally:
            city.close(options.keep)
    return 0


if __name__ == "__main__":
    network.main(test)
