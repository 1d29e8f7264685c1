"""Does a hospital's bulk delay the others? One hospital reports 10,000 stays, 1,000 in a file. Meanwhile another hospital settles
single stays at its counter with the same insurer, one after the other.

    bench/bulk_stays.py --node build/release/bin/baoliand --cli build/release/bin/baolian --load build/release/bin/baolian-load

Five nodes on this machine, nothing else at work. Printed is the time of `baolian counter settle`, which ends when
the insurer has agreed: alone, then beside the bulk. For a slow stay, the times of its blocks show which step waited."""
import argparse
import concurrent.futures
import json
import os
import pathlib
import statistics
import sys
import time
from typing import Callable

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests" / "e2e"))
from support import insured_stays  # noqa: E402
from support import network  # noqa: E402

BULK = int(os.environ.get("BAOLIAN_BULK_STAYS", "10000"))
FILE = 1000  # stays
ALONE = 10
SINGLE = 1000
PAUSE_S = 1
SLOW_S = 1


def person(number: int) -> str:
    return f"999999{number:012}"


def seconds_to_settle(net: network.Network, number: int) -> float:
    file = net.root / f"stay-{number}.json"
    bill = insured_stays.settled_bundle(net, number, person(BULK + number), [("surgery", 4200.0, "A")], {"basic-pool": 0})
    file.write_text(json.dumps(bill, ensure_ascii=False), encoding="utf-8")
    begin, called = time.monotonic(), time.time()
    settled = net.cli("hospital-b-registrar", "counter", "settle", file, "--wait-ms", 30_000)
    seconds = time.monotonic() - begin
    network.check(settled["complete"] and settled["payers"][0]["state"] == "agreed", f"the insurer agrees: {settled}")
    if seconds > SLOW_S:
        entries = net.cli("insurer-a-adjuster", "claim", "timeline", settled["payers"][0]["claim"])["entries"]
        print("         " + ", ".join(f"{one['operation']} {one['time_ms'] / 1000 - called:.2f}" for one in entries))
    return seconds


def bulk_files(folder: pathlib.Path) -> list[pathlib.Path]:
    """A node takes at most 1,000 stays in one file."""
    files = []
    for first in range(0, BULK, FILE):
        files.append(folder / f"bulk-{first}.json")
        stays = insured_stays.many_stays([person(number) for number in range(first, min(first + FILE, BULK))], first)
        files[-1].write_text(json.dumps(stays, ensure_ascii=False), encoding="utf-8")
    return files


def report_bulk(net: network.Network, files: list[pathlib.Path]) -> int:
    """How many of the stays were filed."""
    answers = [net.run(net.programs.cli, "--profile", net.profile("hospital-a-registrar"), "--json", "discharge", file, timeout=3600)
               for file in files]
    return sum(bool(one.get("claims")) for answer in answers for one in json.loads(answer.stdout)["discharges"])


def has_open_claims(net: network.Network) -> bool:
    pages = (net.questions.ask(net.profile("insurer-a-adjuster"), f"/v1/claims?state={state}&limit=1")[0] for state in ("filed", "opened"))
    return any(page["claims"] for page in pages)


def show(what: str, times: list[float]) -> None:
    ordered = sorted(times)
    print(f"{what}: {len(times)} single stays, settled after {statistics.median(times):.2f} s (median), "
          f"{ordered[int(0.95 * (len(ordered) - 1))]:.2f} s (95 %), {ordered[-1]:.2f} s at most", flush=True)


def test(make: Callable[..., network.Network], options: argparse.Namespace) -> int:
    net = make()
    net.start()
    product = insured_stays.publish(net, "full-indemnity")
    net.enrol([person(number) for number in range(BULK + SINGLE)], product=product)
    show("alone", [seconds_to_settle(net, number) for number in range(ALONE)])
    files = bulk_files(net.root)
    begin = time.monotonic()
    times: list[float] = []
    with concurrent.futures.ThreadPoolExecutor(1) as reporter:
        bulk = reporter.submit(report_bulk, net, files)
        while (not bulk.done() or has_open_claims(net)) and ALONE + len(times) < SINGLE:
            times.append(seconds_to_settle(net, ALONE + len(times)))
            print(f"{time.monotonic() - begin:7.1f} s: {times[-1]:.2f}", flush=True)
            time.sleep(PAUSE_S)
        filed = bulk.result()
    print(f"{filed} of {BULK} stays were filed and decided in {time.monotonic() - begin:.0f} s")
    network.check(filed == BULK, "each stay of the bulk was filed")
    show("beside the bulk", times)
    return 0


network.main(test)
