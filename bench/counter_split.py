#!/usr/bin/env python3
"""How long does a patient wait at the counter? Three insurers settle one bill after the other.

Three hospitals and the bureau vote, and the insurers observe. Times are those of the requests, as the hospital's system sees them."""
from __future__ import annotations

import argparse
import contextlib
import math
import signal
import statistics
import subprocess
import sys
import time
from datetime import timedelta
from pathlib import Path
from typing import Iterator

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tests" / "e2e"))
from support.network import Failed, bundles, check, wait_for  # noqa: E402
from settlement_cases import find_programs  # noqa: E402
from support.settlement_files import BadFile, Json  # noqa: E402
from support.settlement_network import PROGRAMS, City, bill, person_number, programs_in, publish_examples  # noqa: E402

HOSPITALS = ("hospital-a", "hospital-b", "hospital-c")
CLERK = "hospital-a-registrar"
WARM_UP = 5
ITEMS = [{"name": f"item {number}", "class": "ABC"[number % 3], "amount": "1000.00"} for number in range(60)]


def count_accesses(city: City) -> int:
    logs = (f"/v1/audit/log?kind=reads_by_institution&id={city.net.institution(name)}&limit=1" for name in HOSPITALS)
    return sum(city.ask("bureau-compliance", log)["count"] for log in logs)


@contextlib.contextmanager
def accesses_beside(city: City, program: Path, rate: int) -> Iterator[None]:
    command = [program, "--network", city.net.directory, "--rate", rate, "--records", max(rate, 1000), "--subjects", 1000, "--other-records", 0,
               "--warm-up", 0, "--duration", 3600]
    log = city.net.root / "bench.out"
    with log.open("wb") as out, subprocess.Popen([str(part) for part in command], stdout=out, stderr=out) as load:
        try:
            wait_for("the load of accesses", 600, lambda: load.poll() is not None or count_accesses(city) > 3 * rate, every=0.5)
            check(load.poll() is None, f"baolian-bench has ended: {log.read_text()}")
            before, begin = count_accesses(city), time.monotonic()
            yield
            print(f"accesses beside them: {(count_accesses(city) - before) / (time.monotonic() - begin):,.0f} a second, of {rate:,} that were asked for")
        finally:
            load.send_signal(signal.SIGINT)


def timed(city: City, target: str, bundle: Json, times: list[float]) -> Json:
    begin = time.monotonic()
    split = city.ask(CLERK, target, bundle)
    times.append(1000 * (time.monotonic() - begin))
    return split


def settle_all(city: City, persons: list[str]) -> dict[str, list[float]]:
    today = bundles.today().isoformat()
    step = {"from": today, "to": today, "invoices": [{"number": "1", "public": "30000.00", "items": ITEMS}]}
    times: dict[str, list[float]] = {"preview": [], "complete split": []}
    for person in persons:
        bundle = bill(f"ZY-{person[-8:]}", person, step)
        preview = timed(city, "/v1/counter/preview", bundle, times["preview"])
        split = timed(city, "/v1/counter/settle?wait_ms=30000", bundle, times["complete split"])
        check(split["complete"] and len(split["payers"]) == 3 and all(one["to_hospital_fen"] for one in split["payers"]), f"all insurers pay: {split}")
        if preview["complete"]:
            check(preview["patient_pays_fen"] == split["patient_pays_fen"], f"the preview has all payouts: {preview}")
        else:
            print(f"the preview of {preview['number']} lacks a payer: {[one.get('reason') for one in preview['payers']]}")
        city.ask(CLERK, f"/v1/stays/{split['stay']}/leave", {})
    return times


def measure(city: City, folder: Path, options: argparse.Namespace) -> None:
    city.start()
    persons = [person_number(number) for number in range(WARM_UP + options.settlements)]
    cover = bundles.today().isoformat(), (bundles.today() + timedelta(364)).isoformat()
    for insurer, product in publish_examples(city, ["town", "copay", "indemnity"]).items():
        for first in range(0, len(persons), 1000):
            city.enrol(insurer, product, persons[first:first + 1000], *cover)
        city.follow(HOSPITALS[0], insurer)
    settle_all(city, persons[:WARM_UP])
    with accesses_beside(city, folder / "baolian-bench", options.accesses) if options.accesses else contextlib.nullcontext():
        for what, times in settle_all(city, persons[WARM_UP:]).items():
            p99 = sorted(times)[math.ceil(0.99 * len(times)) - 1]
            print(f"{what}: median {statistics.median(times):.0f} ms, p99 {p99:.0f} ms, slowest of {len(times)} {max(times):.0f} ms")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--settlements", type=int, default=200, metavar="N", help="default: %(default)s")
    parser.add_argument("--accesses", type=int, default=0, metavar="N", help="record accesses a second beside them (default: none)")
    parser.add_argument("--programs", type=Path, metavar="DIR", help="default: build/release/bin, then the other folders of build/")
    options = parser.parse_args()
    if options.settlements < 1 or options.accesses < 0:
        parser.error("--settlements must be at least 1, and --accesses at least 0")
    try:
        folder = find_programs(options.programs, PROGRAMS + ["baolian-bench"] * bool(options.accesses))
        with contextlib.closing(City(programs_in(folder), 3, dict.fromkeys(HOSPITALS, "hospital"),
                                     options=["--departments", "4"])) as city:
            measure(city, folder, options)
    except (BadFile, Failed) as error:
        print(error, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
