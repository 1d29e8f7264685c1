#!/usr/bin/env python3
"""Settlement across regions: how long a patient waits, how many stays one office settles, and what each stay costs it.

By default, two insurers pay each bill of 60 items. The home and the first region of treatment have four validators each, and two more regions have one.
Times are those of the requests, as the hospital's system sees them.
For the office's rate, the home returns to a copy of its disks and gets the recorded messages again, while the other regions are stopped.
The exit code is 1 if a target is missed."""
from __future__ import annotations

import argparse
import contextlib
import hashlib
import json
import math
import os
import shutil
import statistics
import sys
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from pathlib import Path

from counter_split import ITEMS
from office_replay import Recorder

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tests" / "e2e"))
from settlement_cases import find_programs  # noqa: E402
from support.network import Failed, bundles, check  # noqa: E402
from support.regions import HOME, OFFICE, Region, Regions  # noqa: E402
from support.settlement_files import BadFile  # noqa: E402
from support.settlement_network import PROGRAMS, bill, programs_in, publish_examples  # noqa: E402
from traffic import made_up_person  # noqa: E402

HOSPITALS = ("hospital-a", "hospital-b", "hospital-c")
DIRECTORY = 300
P99_MS = 3000
STAYS_A_SECOND = 10
QUESTIONS_MAX = 1400  # of all hospitals; an office answers 500 a day for each
RECORDED_CLERKS = 12  # enough to keep two processors busy
CLERK_WAITS_S = 55  # after a minute, an office lets the insurers pay by bank
FORM = "F-1"
Desk = tuple[Region, str]  # with the hospital


def settle(desk: Desk, person: str, options: argparse.Namespace) -> float:
    """Milliseconds to the complete split."""
    region, clerk = desk[0], f"{desk[1]}-registrar"
    today = bundles.today().isoformat()
    bundle = bill(f"ZY-{person[-8:]}", person, {"from": today, "to": today, "invoices": [{"number": "1", "public": "30000.00", "items": ITEMS}]})
    if options.whole_visit:
        region.ask(clerk, "/v1/counter/cover", {"person": {"value": person}, "region": HOME, "form": FORM})
    begin = time.monotonic()
    split = region.ask(clerk, f"/v1/counter/settle?wait_ms=30000&region={HOME}&form={FORM}", bundle)
    waited = 1000 * (time.monotonic() - begin)
    check(split["complete"] and [one["to_hospital_fen"] > 0 for one in split["payers"]] == [True] * options.insurers,
          f"not all insurers pay at the counter: {split['region']['failure'] or split['payers']}")
    left = region.ask(clerk, f"/v1/stays/{split['stay']}/leave", {"paid_fen": split["due_now_fen"]})
    check(left["region"]["state"] == "answered" and left["due_now_fen"] == 0, f"the office lacks the receipt: {left['region']['failure']}")
    if options.whole_visit:
        printed = region.ask(clerk, f"/v1/stays/{split['stay']}/letters", {"form": FORM})
        check(len(printed["letters"]) == options.insurers, f"letters are missing: {printed['letters_missing']}")
    return waited


def settle_all(desks: list[Desk], persons: list[str], clerks: int, options: argparse.Namespace) -> list[float]:
    """The hospitals take turns. A clerk begins the next stay as soon as a patient has left."""
    with ThreadPoolExecutor(clerks) as threads:
        return list(threads.map(lambda index: settle(desks[index % len(desks)], persons[index], options), range(len(persons))))


def print_times(times: list[float]) -> float:
    p99 = sorted(times)[math.ceil(0.99 * len(times)) - 1]
    print(f"  complete split: median {statistics.median(times):.0f} ms, p99 {p99:.0f} ms, slowest of {len(times)} {max(times):.0f} ms", flush=True)
    return p99


def processor_ms(region: Region, nodes: list[str]) -> float:
    rows = (Path(f"/proc/{region.net.processes[node].pid}/stat").read_text().rpartition(")")[2].split() for node in nodes)
    return sum(int(row[11]) + int(row[12]) for row in rows) * 1000 / os.sysconf("SC_CLK_TCK")


def usage(regions: Regions) -> dict[str, float]:
    """So far. The bytes include TLS."""
    proxy = regions.proxy
    return {"messages": len(proxy.seen), "kB to the office": proxy.passed["request"] / 1000, "kB from the office": proxy.passed["answer"] / 1000}


def replay(home: Region, recorder: Recorder, visits: list[list[bytes]], clerks: int) -> float:
    """Stays a second."""
    def visit(requests: list[bytes]) -> None:
        for body in requests:
            status, signed = recorder.post(body)
            check(status == 200, f"the office refuses a message: {signed!r}")
            answer = json.loads(json.loads(signed)["answer"])
            check(not answer["refusal"], f"the office refuses a message: {answer}")
        split = answer["split"]
        check(split["complete"] and not split["at_counter"] and int(split["due_now_fen"]) == 0, f"the stay is not settled: {split}")

    groups = {"the office": [OFFICE], "the home's other nodes": [node for node in home.nodes if node != OFFICE]}
    before, begin = {name: processor_ms(home, nodes) for name, nodes in groups.items()}, time.monotonic()
    with ThreadPoolExecutor(clerks) as threads:
        list(threads.map(visit, visits))
    rate = len(visits) / (time.monotonic() - begin)
    print(f"  {rate:.1f} stays a second\nfor each stay")
    for name, nodes in groups.items():
        print(f"  processor ms of {name}: {(processor_ms(home, nodes) - before[name]) / len(visits):.1f}")
    return rate


def office_disk(home: Region) -> Counter[str]:
    """Bytes by folder. A restart first moves the databases' write-ahead logs into their compressed files."""
    process = home.net.processes.pop(OFFICE)
    process.terminate()
    process.wait(60)
    home.start(OFFICE)
    data = home.net.data(OFFICE)
    sizes: Counter[str] = Counter()
    for file in data.rglob("*"):
        with contextlib.suppress(FileNotFoundError):
            if file.is_file() and not file.name.startswith(("LOG", "OPTIONS")):  # these grow with each start
                sizes[file.relative_to(data).parts[0]] += min(file.stat().st_size, 512 * file.stat().st_blocks)
    return sizes


def prepare(regions: Regions, senders: list[Region], persons: list[str], recorder: Recorder) -> None:
    home = regions.home
    regions.start()
    regions.proxy.port, home.entry["office"]["fingerprint"] = recorder.server_port, recorder.fingerprint
    for one in senders[1:]:
        one.start()
    entries = [one.entry for one in (home, *senders)]
    entries += [home.entry | {"code": f"{100000 + number}", "name": f"Region {number}", "chain_id": hashlib.sha256(b"%d" % number).hexdigest()}
                for number in range(DIRECTORY - len(entries))]
    for one in (home, *senders):
        one.publish_directory(*entries)
    for insurer, product in publish_examples(home, ["town", "copay"][:len(home.insurers)]).items():
        for first in range(0, len(persons), 1000):
            home.enrol(insurer, product, persons[first:first + 1000], bundles.today().isoformat(), (bundles.today() + timedelta(364)).isoformat())
        home.follow(OFFICE, insurer)


def measure(regions: Regions, senders: list[Region], options: argparse.Namespace) -> list[str]:
    """The targets that were missed."""
    of_first, of_each = [(senders[0], name) for name in HOSPITALS], [(one, HOSPITALS[0]) for one in senders]
    warm_up = of_first + of_each[1:]
    persons = [made_up_person(number) for number in range(len(warm_up) + options.settlements + options.stays)]
    home, recorder = regions.home, Recorder(regions.office_port, regions.home.net.root)
    prepare(regions, senders, persons, recorder)
    disk_before = office_disk(regions.home)
    regions.proxy.delay_s = options.delay / 1000
    settle_all(warm_up, persons[:len(warm_up)], 1, options)

    clerks = min(options.clerks, len(of_first))
    print(f"{clerks} clerks in one region, {options.delay} ms in each direction, {DIRECTORY} regions in the directory", flush=True)
    p99 = print_times(settle_all(of_first, persons[len(warm_up):-options.stays], clerks, options))

    home.net.stop()
    copy = shutil.copytree(home.net.directory, home.net.root / "copy")
    home.start()
    clerks = min(options.clerks, RECORDED_CLERKS)
    print(f"{clerks} clerks in {len(senders)} regions, all nodes on this machine", flush=True)
    before, begin = usage(regions), time.monotonic()
    print_times(settle_all(of_each, persons[-options.stays:], clerks, options))
    print(f"  {options.stays / (time.monotonic() - begin):.1f} stays a second")

    for one in (*senders, home):
        one.net.stop()
    home.net.directory.rename(home.net.root / "recorded")
    copy.rename(home.net.directory)
    home.start()
    check(time.monotonic() - begin < CLERK_WAITS_S, "the office would take these patients for gone; lower --stays")
    visits = recorder.by_patient(persons[-options.stays:])
    print(f"the same messages from {options.clerks} clerks, only the home's nodes on this machine", flush=True)
    rate = replay(home, recorder, visits, options.clerks)
    for what, value in usage(regions).items():
        print(f"  {what}: {(value - before[what]) / options.stays:.1f}")
    status = Path(f"/proc/{regions.home.net.processes[OFFICE].pid}/status").read_text()
    grown = {folder: size / 1000 / len(persons) for folder, size in (office_disk(regions.home) - disk_before).most_common()}
    print(f"  kB on the office's disk: {sum(grown.values()):.1f} ({', '.join(f'{folder} {size:.1f}' for folder, size in grown.items())})")
    print(f"most memory of the office: {int(status.partition('VmHWM:')[2].split()[0]) / 1024:.0f} MiB")
    targets = {f"p99 of at most {P99_MS} ms": p99 <= P99_MS, f"{STAYS_A_SECOND} stays a second": rate >= STAYS_A_SECOND}
    return [target for target, is_met in targets.items() if not is_met]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--settlements", type=int, default=100, metavar="N", help="for the time at the counter (default: %(default)s)")
    parser.add_argument("--stays", type=int, default=120, metavar="N", help="for the office's rate and costs (default: %(default)s)")
    parser.add_argument("--clerks", type=int, default=24, metavar="N", help="who settle these stays at once (default: %(default)s)")
    parser.add_argument("--delay", type=int, default=40, metavar="MS", help="between hospital and office, in each direction (default: %(default)s)")
    parser.add_argument("--insurers", type=int, default=2, choices=(1, 2), help="of each patient (default: %(default)s)")
    parser.add_argument("--one-validator", action="store_true", help="in each region, which leaves the office more of this machine")
    parser.add_argument("--whole-visit", action="store_true", help="each stay also asks for the cover and fetches the letters")
    parser.add_argument("--programs", type=Path, metavar="DIR", help="default: build/release/bin, then the other folders of build/")
    options = parser.parse_args()
    if min(options.settlements, options.stays, options.clerks) < 1 or options.delay < 0:
        parser.error("--settlements, --stays and --clerks must be at least 1, and --delay at least 0")
    if options.settlements + options.stays > (most := QUESTIONS_MAX // (1 + options.whole_visit)):
        parser.error(f"--settlements and --stays may add up to {most}, because an office limits a hospital's questions of a day")
    try:
        programs = programs_in(find_programs(options.programs, PROGRAMS))
        with contextlib.ExitStack() as stack:
            regions = stack.enter_context(contextlib.closing(
                Regions(programs, options.insurers, dict.fromkeys(HOSPITALS, "hospital"), all_vote=not options.one_validator)))
            others = [stack.enter_context(contextlib.closing(Region(programs, code, name, 0, {HOSPITALS[0]: "hospital"})))
                      for code, name in (("420100", "Wuhan"), ("610100", "Xi'an"))]
            missed = measure(regions, [regions.away, *others], options)
    except (BadFile, Failed) as error:
        print(error, file=sys.stderr)
        return 1
    print(f"MISSED: {'; '.join(missed)}" if missed else "both targets are met")
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main())
