"""Plays a city's hour on N nodes of this machine, and prints what it costs an observer and a validator.

The bureau, the regulator, three hospitals and two insurers vote; the others have no address. Of 77 nodes, 53 are hospitals and 22 are insurers.
The load is the same for each N: single accesses to four records a hospital, bills of 60 items at the counter, and 53 access logs
of 2,104 lines an hour. Requests are due at random times, and a latency counts from that time.
At the end all nodes are killed and started at once. They must have lost nothing, and settle a further claim.

Exit code 0: all is well. 1: a step or a check failed. 3: nothing is lost, but the machine did not carry the load."""
from __future__ import annotations

import argparse
import contextlib
import dataclasses
import math
import random
import shutil
import signal
import statistics
import subprocess
import sys
import time
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path
from typing import Callable, Iterator

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tests" / "e2e"))
from city_work import Work  # noqa: E402
from node_costs import Counters, print_costs, size_of  # noqa: E402
from settlement_cases import find_programs  # noqa: E402
from support import network  # noqa: E402
from support.network import Failed, check  # noqa: E402
from support.settlement_files import BadFile  # noqa: E402
from support.settlement_network import PROGRAMS, City, programs_in  # noqa: E402

VALIDATORS = 7
LOGS_AN_HOUR = 53
UNDER_WAY_MAX = 256
GIVE_UP_S = 60  # the load ends when a request is unanswered for so long
CATCH_UP_S = 10
PATIENCE_S = 300
NOT_CARRIED = 3
SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


@dataclasses.dataclass
class Load:
    name: str
    send: Callable[[int], None]
    count: int
    p99_max_s: float
    latencies: list[float] = dataclasses.field(default_factory=list)
    errors: list[str] = dataclasses.field(default_factory=list)

    def send_one(self, number: int, due: float) -> None:
        try:
            self.send(number)
            self.latencies.append(time.monotonic() - due)
        except (Failed, subprocess.TimeoutExpired) as error:
            self.errors.append(str(error))

    def p99(self) -> float:
        return sorted(self.latencies)[math.ceil(0.99 * len(self.latencies)) - 1]

    def summary(self, seconds: float) -> str:
        done = len(self.latencies)
        rate = f"{done / seconds:.1f} a second" if done >= seconds else f"{3600 * done / seconds:,.0f} an hour"
        text = f"{self.name}: {done:,} of {self.count:,}, {rate}"
        if done:
            text += f"; median {1000 * statistics.median(self.latencies):,.0f} ms, p99 {1000 * self.p99():,.0f} ms, slowest {1000 * max(self.latencies):,.0f} ms"
        return text

    def shortfalls(self) -> Iterator[str]:
        if unsent := self.count - len(self.latencies) - len(self.errors):
            yield f"{self.name}: {unsent:,} were not sent, because a request had waited for {GIVE_UP_S} s"
        if self.errors:
            yield f"{self.name}: {len(self.errors):,} failed. The first: {self.errors[0]}"
        if self.latencies and self.p99() > self.p99_max_s:
            yield f"{self.name}: p99 is above {self.p99_max_s} s"


def play(pool: ThreadPoolExecutor, loads: list[Load], seconds: float) -> float:
    """Sends each request when it is due, whether or not earlier ones are answered. Returns the seconds that it took."""
    draw = random.Random(1)
    plan = [(at, load, number) for load in loads for number, at in enumerate(sorted(draw.uniform(0, seconds) for _ in range(load.count)))]
    plan.sort(key=lambda request: request[0])
    waiting: list[tuple[float, Future[None]]] = []
    begin, minutes = time.monotonic(), 0
    for at, load, number in plan:
        time.sleep(max(0.0, begin + at - time.monotonic()))
        while waiting and waiting[0][1].done():
            waiting.pop(0)[1].result()
        if waiting and at - waiting[0][0] > GIVE_UP_S:
            waiting = [request for request in waiting if not request[1].cancel()]
            break
        waiting.append((at, pool.submit(load.send_one, number, begin + at)))
        if at // 60 > minutes:
            minutes = int(at // 60)
            print(f"minute {minutes}, {loads[0].summary(at)}", file=sys.stderr)
    else:
        time.sleep(max(0.0, begin + seconds - time.monotonic()))
    for _, future in waiting:
        future.result()
    return time.monotonic() - begin


def catch_up(city: City) -> int:
    """Waits until all nodes have the newest block. Returns its height."""
    def height_of(name: str) -> int:
        if (code := city.net.processes[name].poll()) is not None:
            raise Failed(f"{name} ended with {code}: {city.net.tail(name)}")
        return city.net.status(name)["certified_height"]

    height = max(map(height_of, city.nodes[:VALIDATORS]))
    for name in city.nodes:
        city.wait(f"{name} has block {height}", lambda: height_of(name) >= height)
    return height


def compacted_size(city: City, name: str) -> int:
    """Stops the node cleanly. After a kill, its newest blocks would be only in its log."""
    process = city.net.processes.pop(name)
    process.terminate()
    check(process.wait(timeout=PATIENCE_S) == 0, f"{name} stops cleanly")
    data = city.net.data(name)
    city.net.run(city.net.programs.node, "--config", data.parent / "node.toml", "--compact", timeout=PATIENCE_S)
    return size_of(data / "store", (".sst", ".blob"))


def measure(city: City, pool: ThreadPoolExecutor, loads: list[Load], seconds: float) -> list[str]:
    """Returns the signs that the machine did not carry the load."""
    first = catch_up(city)
    before = Counters(city.net)
    took = play(pool, loads, seconds)
    end = time.monotonic()
    shortfalls = [text for load in loads for text in load.shortfalls()]
    print("", *(load.summary(took) for load in loads), sep="\n", flush=True)
    if shortfalls:
        print("NOT carried: the costs below are those of an overloaded network.", flush=True)
    blocks = catch_up(city) - first
    if (behind := time.monotonic() - end) > CATCH_UP_S:
        shortfalls.append(f"the slowest node was {behind:.0f} s behind")
    print_costs({"observer": city.nodes[VALIDATORS:], "validator": city.nodes[:VALIDATORS]}, before, Counters(city.net), blocks)
    return shortfalls


def run(work: Work, pool: ThreadPoolExecutor, options: argparse.Namespace) -> list[str]:
    city, observer = work.city, work.insurers[0]
    accesses, claims, logs = (math.ceil(an_hour * options.minutes / 60) for an_hour in (3600 * options.rate, options.claims, LOGS_AN_HOUR))
    begin = time.monotonic()
    city.start()
    print(f"all nodes are ready after {time.monotonic() - begin:.0f} s", flush=True)
    work.prepare(pool, claims + 1)
    catch_up(city)
    size = compacted_size(city, observer)
    city.start(observer)
    print(f"policies and records are made after {time.monotonic() - begin:.0f} s", flush=True)

    shortfalls = measure(city, pool, [Load("single accesses", work.access, accesses, p99_max_s=2),
                                      Load("claims, until the patient leaves", work.settle, claims, p99_max_s=10),
                                      Load("access logs, until reported", work.report, logs, p99_max_s=GIVE_UP_S)], 60 * options.minutes)
    city.net.kill(*city.nodes)
    begin = time.monotonic()
    city.start()
    print(f"all nodes were killed and started at once: ready after {time.monotonic() - begin:.0f} s", flush=True)
    catch_up(city)
    work.settle(claims)
    print(f"a further claim is settled after {time.monotonic() - begin:.0f} s", flush=True)
    catch_up(city)
    work.check_kept()
    print(f"all nodes have the same state at block {city.net.equal_roots(PATIENCE_S)[0]:,}")
    growth, done = compacted_size(city, observer) - size, sum(map(len, work.accesses.values()))
    print(f"an observer's compacted chain grew by {growth / 1000:,.0f} kB"
          + (f": {growth / done:,.0f} bytes for each single access, claims and logs included" if done else ""), flush=True)
    return shortfalls


@contextlib.contextmanager
def founded(options: argparse.Namespace) -> Iterator[tuple[Work, ThreadPoolExecutor]]:
    insurers = max(3, round((options.nodes - 2) * 22 / 75))
    hospitals = [f"hospital-{number:03}" for number in range(options.nodes - 2 - insurers)]
    voting_insurers = ["insurer-a", "insurer-b"]
    voters = dict.fromkeys(hospitals[:3], "hospital") | dict.fromkeys(voting_insurers, "insurer") | {"regulator": "regulator"}
    city = City(programs_in(find_programs(options.programs, PROGRAMS)), insurers - len(voting_insurers), voters, hospitals[3:], options=["--observers-only-dial"])
    # A client is a process. Without a limit, slow answers would start more and more of them.
    clients_max = 3 + int(options.rate / len(hospitals))
    # Observers come first, so that a short run has the usual claim: one between two observers.
    work, pool = Work(city, hospitals[::-1], city.insurers + voting_insurers, clients_max), ThreadPoolExecutor(UNDER_WAY_MAX)
    try:
        # An overloaded machine shall give figures, so all waits are longer than those of tests.
        city.patience = network.READY_S = PATIENCE_S
        city.net.questions = city.questions
        for name in city.nodes:
            city.net.configure(name, metrics_listen='""')
        print(f"{options.nodes} nodes: {len(hospitals)} hospitals, {insurers} insurers, bureau and regulator; "
              f"{VALIDATORS} validators", flush=True)
        yield work, pool
    finally:
        for number in SIGNALS:
            signal.signal(number, signal.SIG_IGN)
        city.net.kill(*city.net.processes)  # this also ends the requests that are under way
        pool.shutdown(cancel_futures=True)
        for clients in work.clients.values():
            clients.close()
        city.close(options.keep)


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="bench/city.sh", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("nodes", type=int, metavar="N", help="9 to 500; a city has 77")
    parser.add_argument("--minutes", type=float, default=60, help="of load (default: %(default)s)")
    parser.add_argument("--rate", type=float, default=31, help="single accesses a second, of all hospitals together (default: %(default)s)")
    parser.add_argument("--claims", type=int, default=60, help="claims an hour (default: %(default)s; a city's mean over day and night is 10)")
    parser.add_argument("--programs", type=Path, metavar="DIR", help="default: build/release/bin, then the other folders of build/")
    parser.add_argument("--keep", action="store_true", help="keep the nodes' files and logs")
    options = parser.parse_args()
    if not 9 <= options.nodes <= 500:
        parser.error("N must be from 9 to 500")
    if not (0 < options.minutes < math.inf and 0 <= options.rate < math.inf and options.claims >= 0):
        parser.error("--minutes must be above 0, and --rate and --claims at least 0")
    return options


def main() -> int:
    options = parse_options()
    for number in SIGNALS:
        if signal.getsignal(number) != signal.SIG_IGN:  # as under nohup
            signal.signal(number, lambda received, _: sys.exit(128 + received))
    try:
        check(shutil.which("ss"), "ss is missing: apt install iproute2")
        with founded(options) as (work, pool):
            shortfalls = run(work, pool, options)
    except (BadFile, Failed, subprocess.TimeoutExpired) as error:
        print(f"FAILED with {options.nodes} nodes: {error}", file=sys.stderr)
        return 1
    load = f"{options.nodes} nodes with {options.rate:g} single accesses a second"
    if shortfalls:
        print(f"\nThis machine did NOT carry {load}. Try fewer nodes or a lower --rate.", *shortfalls, sep="\n- ")
        return NOT_CARRIED
    print(f"\nThis machine carried {load}.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
