"""Reported accesses: disk space, rate beside accesses to the vaults, and a person's list over ten years.

    bench/reported_accesses.py --node build/release/bin/baoliand --cli build/release/bin/baolian --load build/release/bin/baolian-load

Four validators and the bureau's observer on this machine. An invented day has 50,000 lines about 6,250 persons. --days: of each
measurement, at most 15; --vault: accesses a second of baolian-bench beside them, 0 for none; --years: of the person's list."""
import argparse
import datetime
import os
import pathlib
import random
import statistics
import subprocess
import sys
import tempfile
import time
from typing import Callable

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests" / "e2e"))
from support import log_senders  # noqa: E402
from support import network  # noqa: E402
from support import shifted_clock  # noqa: E402

LINES, ROWS, PERSONS, READERS = 50_000, 27_100, 6_250, 800
RATE = 5_000  # the load of the vaults lasts as long as the logs need at this rate


def log_of_day(day: int) -> str:
    """Day 0 is 30 days ago. The persons are the same each day, so the evaluators' daily limit is not reached."""
    draw = random.Random(day)
    rows = [(draw.randrange(7, 19), draw.randrange(READERS), n % PERSONS, draw.choice("RRRRUE")) for n in range(ROWS)]
    lines = sorted((hour + draw.random(), reader, person, kind) for hour, reader, person, kind in rows + draw.choices(rows, k=LINES - ROWS))
    return log_senders.HEADING + "".join(f"{n},{log_senders.yesterday(24 * (day - 29) + hour)},D{reader},{log_senders.person(person)},{kind}\n"
                                         for n, (hour, reader, person, kind) in enumerate(lines, day * LINES))


def rate_of(net: network.Network, token: str, logs: list[str]) -> float:
    """From the first request until the last report is certified."""
    begin = time.monotonic()
    for log in logs:
        answer = log_senders.post(net, token, "his", log)[1]
        network.check(answer.get("accesses") == LINES, answer)
    log_senders.report(net)
    return len(logs) * LINES / (time.monotonic() - begin)


def sizes(net: network.Network) -> dict[str, int]:
    net.equal_roots()
    time.sleep(2)  # for the index
    net.stop()
    net.run(net.programs.node, "--config", net.data("bureau").parent / "node.toml", "--compact")
    places = {"chain": ("bureau", "store"), "index": ("bureau", "report-index"), "originals, only at the hospital": ("hospital-a", "local")}
    out = {what: sum(file.stat().st_size for file in (net.data(node) / folder).rglob("*") if file.suffix in (".sst", ".blob"))
           for what, (node, folder) in places.items()}
    net.start()
    return out


def measure_load(net: network.Network, days: int, vault: int) -> None:
    token = log_senders.new_token(net)
    before = sizes(net)
    print(f"alone: {rate_of(net, token, [log_of_day(day) for day in range(days)]):,.0f} reported accesses/s", flush=True)
    for what, size in sizes(net).items():
        print(f"{what}: {(size - before[what]) / days / LINES:.1f} bytes an access", flush=True)
    if not vault:
        return
    logs = [log_of_day(day) for day in range(days, 2 * days)]
    command = [pathlib.Path(net.programs.node).with_name("baolian-bench"), "--network", net.directory, "--rate", vault, "--records", vault,
               "--subjects", 1000, "--other-records", 0, "--warm-up", 2, "--duration", days * LINES // RATE]

    def entries() -> int:
        target = f"/v1/audit/log?kind=reads_by_institution&id={net.institution('hospital-b')}&limit=1"
        return net.questions.ask(net.profile("bureau-compliance"), target)[0]["count"]

    with subprocess.Popen([str(part) for part in command]) as bench:
        network.wait_for("accesses to the vaults", 600, lambda: bench.poll() is not None or entries() > vault, every=0.5)
        network.check(bench.poll() is None, "baolian-bench has ended")
        begin, rates = time.monotonic(), []
        for log in logs:
            time.sleep(max(0.0, begin - time.monotonic()))
            begin += LINES / RATE
            rates.append(rate_of(net, token, [log]))
    print(f"beside that load, a day every {LINES // RATE} s: {statistics.harmonic_mean(rates):,.0f} reported accesses/s while it is sent", flush=True)


def measure_list(net: network.Network, clock: shifted_clock.Clock, years: int) -> None:
    """The person visits both hospitals twice a year. The clock ends at the present time."""
    for _ in range(2 * years):
        clock.move(183 * 86_400)
        at = datetime.datetime.fromtimestamp(time.time() + clock.shift_s - 60, datetime.timezone.utc).isoformat()
        log = log_senders.HEADING + "".join(f"{n},{at},D{n % 5},{log_senders.person(n // 5)},R\n" for n in range(1000))
        for officer in ("hospital-a-registrar", "hospital-b-registrar"):
            log_senders.send(net, log, officer=officer)
            log_senders.report(net, officer=officer)

    def request(person: str) -> dict:
        return net.questions.ask(net.profile("bureau-compliance"), "/v1/audit/person", {"person": {"value": person}})[0]

    def command(person: str) -> dict:
        return net.cli("bureau-compliance", "audit", "person", "--number", person)

    print(f"audit person over {years} years, {20 * years} rows of two hospitals, with the recording of the question:")
    for what, ask, first in (("request", request, 0), ("the same person again", request, 0), ("command, with its start", command, 50)):
        times = []
        for number in range(first, first + 50):
            begin = time.monotonic()
            answer = ask(log_senders.person(number))
            times.append(1000 * (time.monotonic() - begin))
            network.check(len(answer["reported"]) == 20 * years, answer)
        print(f"  {what}: median {statistics.median(times):.0f} ms, slowest of 50 persons {max(times):.0f} ms")


def measure(make: Callable[..., network.Network], options: argparse.Namespace) -> None:
    del os.environ["BAOLIAN_MISFITS"]  # nodes would check each of their answers
    if options.days:
        net = make(options=["--departments", "4"])
        net.start()
        measure_load(net, options.days, options.vault)
        net.stop()
    if options.years:
        with tempfile.TemporaryDirectory() as root:
            clock = shifted_clock.install(options, pathlib.Path(root))
            clock.move(-2 * options.years * 183 * 86_400)
            net = make()
            net.start()
            measure_list(net, clock, options.years)


network.main(measure, days=6, vault=10_000, years=10)
