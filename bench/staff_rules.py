"""Time and memory of the rules on staff over a hospital's day, with the default rules.

    bench/staff_rules.py --node build/release/bin/baoliand --cli build/release/bin/baolian --load build/release/bin/baolian-load

--lines: accesses of the day, about an eighth as many patients. --days: earlier days before the second measurement, each with
--earlier accesses. `risk run` does the hourly work, so its time is measured, with the start of the command."""
import argparse
import datetime
import os
import pathlib
import random
import re
import sys
import tempfile
import time
from typing import Callable

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests" / "e2e"))
from support import log_senders, network, shifted_clock  # noqa: E402
from support.staff_cases import COMPLIANCE, send_table  # noqa: E402

READERS, DEPARTMENTS, DAYS_AT_ONCE = 800, 40, 28


def send_visits(net: network.Network, days: range, lines: int) -> None:
    """Day 0 is yesterday."""
    dates = [log_senders.MIDNIGHT.date() + datetime.timedelta(days=day - 1) for day in days]
    rows = [(log_senders.person(n), "钱二", f"科室{n % DEPARTMENTS}", date, date) for date in dates for n in range(lines // 8)]
    send_table(net, "visits", "number name department from to", rows)


def send_day(net: network.Network, day: int, lines: int) -> None:
    """Readers open their own patients, and one reads many."""
    draw = random.Random(day)
    patients = [draw.randrange(lines // 8) for _ in range(lines)]
    rows = [(n, log_senders.yesterday(24 * day + 7 + 12 * n / lines), f"D{0 if n < 100 else one % READERS}", log_senders.person(one))
            for n, one in enumerate(patients)]
    taken = send_table(net, "send", "id time reader person", rows, "--system", "his")
    network.check(taken["accesses"] == lines, taken)


def run(net: network.Network, what: str, at_least: int) -> None:
    process = pathlib.Path("/proc") / str(net.processes["hospital-a"].pid)

    def peak_mib() -> float:
        return int(re.findall(r"VmHWM:\s*(\d+)", (process / "status").read_text())[0]) / 1024

    (process / "clear_refs").write_text("5")  # the peak begins anew
    before, begin = peak_mib(), time.monotonic()
    answer = net.cli(COMPLIANCE, "risk", "run")
    print(f"{what}: {answer['accesses']:,} accesses, {time.monotonic() - begin:.2f} s, {peak_mib() - before:.0f} MiB more, "
          f"new flags: {answer['opened']}", flush=True)
    network.check(answer["accesses"] >= at_least, "the hourly check came first; measure again")


def measure_day(net: network.Network, day: int, lines: int, what: str) -> None:
    send_visits(net, range(day, day + 1), lines)
    run(net, "the earlier days, after new visits", 0)
    send_day(net, day, lines)
    log_senders.report(net)
    run(net, what, lines)


def measure(make: Callable[..., network.Network], options: argparse.Namespace) -> None:
    del os.environ["BAOLIAN_MISFITS"]  # nodes would check each of their answers
    with tempfile.TemporaryDirectory() as root:
        clock = shifted_clock.install(options, pathlib.Path(root))
        net = make()
        net.start()
        staff = [(f"D{n}", f"赵{n}", f"科室{n % DEPARTMENTS}", log_senders.person(10**7 + n)) for n in range(READERS)]
        send_table(net, "staff", "login name department number", staff)
        measure_day(net, 0, options.lines, "the first day")
        clock.move(86_400)
        for first in range(1, options.days + 1, DAYS_AT_ONCE):
            days = range(first, min(first + DAYS_AT_ONCE, options.days + 1))
            clock.move(len(days) * 86_400)
            send_visits(net, days, options.earlier)
            for day in days:
                send_day(net, day, options.earlier)
            log_senders.report(net)
        measure_day(net, options.days + 1, options.lines, f"a day after {options.days} days of {options.earlier:,} accesses")


network.main(measure, lines=50_000, days=365, earlier=2_000)
