#!/usr/bin/env python3
"""How long does a patient wait for an ordinary visit, does that grow with the year's visits, and what does a visit add to the chain?

Three hospitals and the bureau vote, and the insurer observes. Times are those of the requests, as the hospital's system sees them."""
from __future__ import annotations

import argparse
import contextlib
import itertools
import json
import statistics
import sys
import time
from datetime import date, timedelta
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tests" / "e2e"))
from city import compacted_size  # noqa: E402
from settlement_cases import find_programs  # noqa: E402
from support.network import Failed, bundles, check  # noqa: E402
from support.settlement_files import BadFile  # noqa: E402
from support.settlement_network import PROGRAMS, Calendar, City, bill, calendar, person_number, programs_in  # noqa: E402

HOSPITALS = ("hospital-a", "hospital-b", "hospital-c")
CLERK, INSURER = "hospital-a-registrar", "insurer-0"
WARM_UP = 5
COMPARED = 10
FIRST_DAY, TODAY, LAST_DAY = date(2026, 1, 1), date(2026, 12, 1), date(2026, 12, 31)
ITEMS = [{"name": f"item {number}", "class": "ABC"[number % 3], "amount": "60.00"} for number in range(5)]
PAYOUT_FEN = 8000


def settle(city: City, number: int, person: str, day: date) -> float:
    """Milliseconds until the insurer has agreed."""
    step = {"kind": "outpatient", "from": str(day), "to": str(day), "invoices": [{"number": "1", "public": "100.00", "items": ITEMS}]}
    bundle = bill(f"MZ-{number:06}", person, step)
    begin = time.monotonic()
    split = city.settle(HOSPITALS[0], bundle, wait_ms=30_000)
    out = 1000 * (time.monotonic() - begin)
    check(split["complete"] and [one["to_hospital_fen"] for one in split["payers"]] == [PAYOUT_FEN], f"the insurer pays: {split}")
    city.ask(CLERK, f"/v1/stays/{split['stay']}/leave", {})
    return out


def chain_bytes(city: City) -> int:
    city.follow(INSURER, HOSPITALS[0])
    out = compacted_size(city, INSURER)
    city.start(INSURER)
    return out


def measure(city: City, days: Calendar, options: argparse.Namespace) -> None:
    city.start()
    file = city.net.root / "product.json"
    terms = json.loads((bundles.EXAMPLES / "products" / "group-outpatient.json").read_text(encoding="utf-8"))
    terms["total_limit"] = terms["liabilities"][0]["limit"] = "100000.00"
    terms["sublimits"][-1]["bills"] = 1000
    file.write_text(json.dumps(terms), encoding="utf-8")
    regular, *others = (person_number(number) for number in range(1 + 2 * WARM_UP + options.patients + COMPARED))
    city.enrol(INSURER, city.publish(INSURER, file), [regular, *others], str(FIRST_DAY), str(LAST_DAY))
    city.follow(HOSPITALS[0], INSURER)
    days.go_to(TODAY)
    numbers = itertools.count(1)

    def first_visits(count: int) -> list[float]:
        return [settle(city, next(numbers), others.pop(), TODAY) for _ in range(count)]

    before = chain_bytes(city)
    first_visits(WARM_UP)
    times = first_visits(options.patients)
    print(f"a first visit: median {statistics.median(times):.0f} ms, slowest of {len(times)} {max(times):.0f} ms", flush=True)
    growth = (chain_bytes(city) - before) / (WARM_UP + options.patients)
    print(f"an observer's compacted chain grew by {growth:,.0f} bytes for each visit, with its claim, decision and accesses", flush=True)
    first_visits(WARM_UP)
    last, first = [], []
    for index in range(options.visits):
        took = settle(city, next(numbers), regular, FIRST_DAY + timedelta(index))
        if index >= options.visits - COMPARED:  # in turns, so that both meet the same load
            last.append(took)
            first += first_visits(1)
    late, early = statistics.median(last), statistics.median(first)
    print(f"the last {COMPARED} of a policy's {options.visits} visits: median {late:.0f} ms, {late / early:.2f} times the {early:.0f} ms of a first visit")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--patients", type=int, default=200, choices=range(1, 901), metavar="N", help="with one visit each; 1 to 900 (default: %(default)s)")
    parser.add_argument("--visits", type=int, default=300, choices=range(COMPARED, 331), metavar="N", help="of one policy; 10 to 330 (default: %(default)s)")
    parser.add_argument("--programs", type=Path, metavar="DIR", help="default: build/release/bin, then the other folders of build/")
    options = parser.parse_args()
    try:
        programs = programs_in(find_programs(options.programs, PROGRAMS))
        with calendar(programs, FIRST_DAY) as days, contextlib.closing(City(programs, 1, dict.fromkeys(HOSPITALS, "hospital"))) as city:
            measure(city, days, options)
    except (BadFile, Failed) as error:
        print(error, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
