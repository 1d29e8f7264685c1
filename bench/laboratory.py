"""The data laboratory with a city's invented bills: time on real nodes, accuracy of payouts, and a file ten times as large.

    python3 bench/laboratory.py --programs build/release/bin [--parts scale nodes accuracy]

The large file takes 450 MB in TMPDIR. The exit code is 1 if a target is missed; the targets are for 500,000 bills."""
from __future__ import annotations

import argparse
import collections
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from bisect import bisect_right
from pathlib import Path
from shutil import rmtree
from typing import Any

from simulated_bills import PRODUCT, ROOT

sys.path.insert(0, str(ROOT / "tests" / "e2e"))
from support.network import Network, check, wait_for  # noqa: E402
from support.settlement_network import programs_in  # noqa: E402

QUESTION = ("--year", "2026", "--by", "outside_catalogue", "--noise", "fine")
DEDUCTIBLES = ("6000.00", "10000.00", "20000.00")
ACTUARY, OFFICER = "insurer-a-adjuster", "bureau-officer"


def run(cli: str, *arguments: object) -> tuple[Any, float, float]:
    """The answer, seconds and MiB."""
    with tempfile.TemporaryFile() as output:
        begin = time.monotonic()
        process = subprocess.Popen([cli, "--json", *map(str, arguments)], stdout=output)
        _, status, used = os.wait4(process.pid, 0)
        seconds = time.monotonic() - begin
        output.seek(0)
        check(status == 0, f"{arguments[:2]}: {output.read(2000).decode(errors='replace')}")
        output.seek(0)
        return json.load(output), seconds, used.ru_maxrss / 1024


def payouts(cli: str, bills: Path) -> list[int]:
    report = run(cli, "product", "simulate", PRODUCT, bills, "--change", "groups/1/amount=" + ",".join(DEDUCTIBLES))[0]
    return [design["paid_fen"] for design in report["designs"]]


def scale(cli: str, bills: Path) -> bool:
    """Each copy has other persons: a test person's number may have any last digit."""
    large = bills.with_name("large.csv")
    with bills.open() as lines, large.open("w") as out:
        out.write(next(lines))
        for line in lines:
            out.writelines(f"{line[:17]}{copy}{line[18:]}" for copy in range(10))
    runs = [run(cli, "lab", "try", *QUESTION, "--bills", file) for file in (bills, large)]
    large.unlink()
    for answer, seconds, memory in runs:
        print(f"{answer['file']['lines']:,} bills of {answer['file']['persons']:,} persons: {seconds:.1f} s, {memory:.0f} MiB")
    print(f"{runs[1][1] / runs[0][1]:.1f} times as long (targets: 12 times, 1,024 MiB)", flush=True)
    return runs[1][1] <= 12 * runs[0][1] and runs[1][2] < 1024


def nodes(programs: argparse.Namespace, bills: Path) -> bool:
    net = Network(programs)
    try:
        net.configure("bureau", lab_folder=json.dumps(str(bills.parent)))
        net.start()
        question = net.cli(ACTUARY, "lab", "ask", *QUESTION)["question"]

        def shown(profile: str) -> Any:
            return net.questions.ask(net.profile(profile), f"/v1/lab/questions/{question}")[0]

        wait_for("the bureau has the question", 30, lambda: shown(OFFICER))
        sums = run(programs.cli, "lab", "try", *QUESTION, "--bills", bills)[0]["file"]  # generated bills have no accounts
        totals = [f"--{name.replace('_', '-')}={sums[name + '_fen'] // 100}" for name in ("total", "paid_by_basic", "class_c")]
        begin = time.monotonic()
        net.cli(OFFICER, "lab", "approve", question, *totals)
        wait_for("the answer", 600, lambda: shown(ACTUARY)["table"] or shown(OFFICER)["error"], every=0.25)
        seconds = time.monotonic() - begin
        check(not shown(OFFICER)["error"], shown(OFFICER)["error"])
        made = net.cli(ACTUARY, "lab", "bills", question, "--output", net.root / "city.csv")
        print(f"from the approval to the answer at the insurer: {seconds:.1f} s (target: 20 s); {made['persons']:,} persons, "
              f"payouts in fen {payouts(programs.cli, net.root / 'city.csv')}", flush=True)
        return seconds < 20
    finally:
        net.stop()
        rmtree(net.root)


def accuracy(cli: str, bills: Path, draws: int) -> bool:
    """The draws read a file with one line for each cell. It has the same exact counts as the bills."""
    expenses: collections.Counter[str] = collections.Counter()
    with bills.open() as lines:
        column = next(lines).split(",").index("class_c")
        for line in lines:
            cells = line.split(",")
            expenses[cells[0]] += int(cells[column].replace(".", ""))
    table = run(cli, "lab", "try", *QUESTION, "--bills", bills)[0]["table"]
    starts = [int(cell["key"]) for cell in table["axes"][0]["cells"]]
    counts = collections.Counter(bisect_right(starts, fen // 100) - 1 for fen in expenses.values())
    check(all(abs(counts[row] - count) <= 10 for row, count in enumerate(table["counts"])), "the program counts as this script does")
    small, drawn = bills.with_name("cells.csv"), bills.with_name("drawn.csv")
    small.write_text("person,admitted,discharged,diagnosis,total,paid_by_basic,class_c,equal_persons\n" + "".join(
        f"P{row},2026-07-01,2026-07-01,,{starts[row]},0,{starts[row]},{count}\n" for row, count in counts.items()))
    exact = payouts(cli, bills)
    errors = []
    for _ in range(draws):
        run(cli, "lab", "try", *QUESTION, "--bills", small, "--output", drawn)
        errors.append(max(100 * abs(paid / right - 1) for paid, right in zip(payouts(cli, drawn), exact)))
    median, most = statistics.median(errors), statistics.quantiles(errors, n=10)[-1]
    print(f"error of the payouts in {draws} draws, the worst of three deductibles: median {median:.2f} %, "
          f"90 % below {most:.2f} % (targets: 0.5 %, 1 %)", flush=True)
    return median < 0.5 and most < 1


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--programs", type=Path, required=True, help="folder of baolian, baoliand and baolian-load")
    parser.add_argument("--parts", nargs="+", choices=["scale", "nodes", "accuracy"], help="default: all")
    parser.add_argument("--bills", type=int, default=500_000)
    parser.add_argument("--draws", type=int, default=200)
    options = parser.parse_args()
    programs = programs_in(options.programs)
    with tempfile.TemporaryDirectory(prefix="baolian-laboratory-") as folder:
        bills = Path(folder, "2026.csv")
        # In a process of its own, because this one's memory counts for its children.
        subprocess.run([sys.executable, str(ROOT / "bench" / "simulated_bills.py"), "--bills", str(options.bills), "--table", str(bills)], check=True)
        parts = {"scale": lambda: scale(programs.cli, bills), "nodes": lambda: nodes(programs, bills),
                 "accuracy": lambda: accuracy(programs.cli, bills, options.draws)}
        met = [part() for name, part in parts.items() if name in (options.parts or parts)]
    return int(not all(met))


if __name__ == "__main__":
    sys.exit(main())
