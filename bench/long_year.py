#!/usr/bin/env python3
"""How long do three insurers need after the first of a person's many bills is corrected, and how long do other patients wait meanwhile?

The first bill is mistyped, so that it uses up the first payer's limit, and then put right. Each correction changes the grants of all later bills."""
from __future__ import annotations

import argparse
import math
import statistics
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tests" / "e2e"))
from settlement_cases import find_programs  # noqa: E402
from support.network import Failed, check  # noqa: E402
from support.settlement_files import BadFile, Case, Json, calculated, differences, write_products  # noqa: E402
from support.settlement_histories import LAST_QUIET_S, Person, Rounds, network_for  # noqa: E402
from support.settlement_network import PROGRAMS, City, bill, person_number, programs_in  # noqa: E402

COVER = {"from": "2026-01-01", "to": "2026-12-31"}
TODAY = date(2026, 12, 1)
PATIENTS = 1000
CORRECTIONS_MAX = 40
PATIENT_EVERY_S = 0.25
LOOK_EVERY_S = 0.5


def long_year(bills: int, corrections: int, folder: Path) -> Case:
    def step(action: str, number: int, yuan: int) -> Json:
        first = date(2026, 1, 2) + timedelta(3 * number)
        items = [{"class": "C", "amount": str(yuan)}, {"class": "A", "amount": "2000"}]
        return {"on": TODAY.isoformat(), "do": action, "stay": f"s{number}", "from": first.isoformat(), "to": (first + timedelta(1)).isoformat(),
                "invoices": [{"number": number, "items": items}]}

    write_products(folder)
    steps = [step("report", number, 5000 + number if number else 1_100_000) for number in range(bills)]
    steps += [step("amend", 0, 1_100_000 if number % 2 else 11_000) for number in range(corrections)]
    return calculated({"id": "long year", "policies": {name: {"product": name, **COVER} for name in ("town", "copay", "remainder")}, "steps": steps}, folder)


def serve(city: City, patients: list[str], step: Json, ended: threading.Event) -> list[tuple[float, float]]:
    """When each split was asked for, and the milliseconds that it took."""
    times = []
    while patients and not ended.wait(PATIENT_EVERY_S):
        patient = patients.pop()
        bundle = bill(f"MZ-{patient[-8:]}", patient, step)
        begin = time.monotonic()
        split = city.settle("hospital-a", bundle, wait_ms=30_000)
        times.append((begin, 1000 * (time.monotonic() - begin)))
        check(split["complete"] and len(split["payers"]) == 3, f"all insurers decide: {split}")
    return times


def seconds_to_rest(person: Person) -> float:
    """Until the last change of an amount is seen."""
    begin = changed = time.monotonic()
    person.take_step(TODAY)
    seen: Json = {}
    while True:
        is_right = not person.unfinished()
        if seen != person.splits:
            seen, changed = dict(person.splits), time.monotonic()
        if is_right and time.monotonic() - changed > LAST_QUIET_S:
            return changed - begin
        check(time.monotonic() - begin < person.city.patience, f"no rest within {person.city.patience:g} s")
        time.sleep(LOOK_EVERY_S)


def measure(rounds: Rounds, options: argparse.Namespace, folder: Path) -> None:
    city, person = rounds.city, rounds.persons[0]
    city.start()
    city.patience = 300
    person.begin()
    patients = [person_number(1000 + number) for number in range(PATIENTS)]
    for name, policy in person.case.policies.items():
        city.enrol(person.node(name), rounds.site.product(person.node(name), policy["file"]), patients, *COVER.values())
    rounds.catch_up()
    rounds.days.go_to(TODAY)
    for _ in range(options.bills):
        person.take_step(TODAY)
    rounds.rest([person], asks_again=False)
    check(not person.played.error, person.played.error)
    times: list[float] = []
    for number in range(1, CORRECTIONS_MAX + 1):
        before, ended, begin = sum(person.decisions.values()), threading.Event(), time.monotonic()
        with ThreadPoolExecutor(1) as thread:
            served = thread.submit(serve, city, patients, person.case.steps[1], ended)
            try:
                seconds = seconds_to_rest(person)
            finally:
                ended.set()
        meanwhile = [ms for asked, ms in served.result() if asked <= begin + seconds]  # later ones meet an idle network
        times += meanwhile
        person.record()
        print(f"correction {number}: {sum(person.decisions.values()) - before} decisions, at rest after {seconds:.1f} s; "
              f"slowest of {len(meanwhile)} splits {max(meanwhile, default=0):.0f} ms", flush=True)
        if number >= options.corrections and len(times) >= options.splits:
            break
    check(len(times) >= options.splits, f"only {len(times)} splits in {CORRECTIONS_MAX} corrections; raise --bills or lower --splits")
    person.case = long_year(options.bills, number, folder)  # its totals depend on the last correction
    p99 = sorted(times)[math.ceil(0.99 * len(times)) - 1]
    print(f"other patients' splits: median {statistics.median(times):.0f} ms, p99 {p99:.0f} ms, slowest of {len(times)} {max(times):.0f} ms", flush=True)
    person.audit_step = options.bills  # each audit replays the whole year
    rounds.finish()
    wrong = differences(person.case, person.played)
    check(not wrong, "\n".join(wrong))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bills", type=int, default=40, choices=range(2, 101), metavar="N", help="2 to 100 (default: %(default)s)")
    parser.add_argument("--corrections", type=int, default=5, choices=range(1, 11), metavar="N", help="at least so many; 1 to 10 (default: %(default)s)")
    parser.add_argument("--splits", type=int, default=100, choices=range(1, 301), metavar="N",
                        help="correct again until other patients got so many splits; 1 to 300 (default: %(default)s)")
    parser.add_argument("--programs", type=Path, metavar="DIR", help="default: build/release/bin, then the other folders of build/")
    options = parser.parse_args()
    try:
        programs = programs_in(find_programs(options.programs, PROGRAMS))
        with tempfile.TemporaryDirectory() as folder, network_for([long_year(options.bills, CORRECTIONS_MAX, Path(folder))], programs) as rounds:
            measure(rounds, options, Path(folder))
    except (BadFile, Failed) as error:
        print(error, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
