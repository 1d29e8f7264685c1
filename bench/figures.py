#!/usr/bin/env python3
"""Measures the figures of the manual, and writes the table of docs/benchmarks.md. The machine should do nothing else meanwhile.
With --suite sm, it measures both suites in turns, and writes the table of docs/reference/suite-speed.md."""
from __future__ import annotations

import argparse
import itertools
import math
import os
import re
import statistics
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
PAGE = ROOT / "docs" / "benchmarks.md"
SUITE_PAGE = ROOT / "docs" / "reference" / "suite-speed.md"
BEGIN, END = "<!-- bench/figures.py writes from here -->\n", "<!-- to here -->\n"
NUMBER = r"([\d,.]+)"


@dataclass(frozen=True)
class Figure:
    load: str
    unit: str
    pattern: str  # its groups in the command's output add up to the figure


@dataclass(frozen=True)
class Benchmark:
    command: str
    figures: list[Figure]
    is_repeated: bool = True  # sizes hardly vary, and take long to measure


RATE, LATENCY = rf"{NUMBER} /s\n", rf"latency p50_ms +{NUMBER}"
SHORT = "--warm-up 2 --duration 6"
BENCHMARKS = [
    Benchmark("bench/counter_split.py --settlements 40 --programs $BIN", [
        Figure("settle a bill of 60 items with three insurers", "ms", rf"complete split: median {NUMBER}"),
        Figure("preview that bill", "ms", rf"preview: median {NUMBER}")]),
    Benchmark(f"baolian-bench --workload paid --clients 1 --subjects 400 {SHORT}", [
        Figure("from discharge to the recorded payment, without a bank", "ms", LATENCY)]),
    Benchmark(f"baolian-bench --records 20000 --other-records 0 --subjects 2000 {SHORT}", [
        Figure("accesses, 100 per signature", "a second", RATE)]),
    Benchmark(f"baolian-bench --workload gateway --clients 128 --subjects 500 --records 100 {SHORT}", [
        Figure("accesses, one a request", "a second", RATE)]),
    # On a slow machine, one call takes longer than a short run.
    Benchmark("baolian-bench --workload enrolment --clients 8 --warm-up 2 --duration 24", [Figure("persons enrolled", "a second", RATE)]),
    Benchmark("baolian-bench --workload gateway --rate 31 --clients 8 --subjects 100 --records 100 --warm-up 0 --duration 40 --compact", [
        Figure("compacted chain for each of 31 accesses a second", "bytes", rf"compacted +{NUMBER}")], False),
    Benchmark("bench/reported_accesses.py --years 0 --vault 0 --node $BIN/baoliand --cli $BIN/baolian --load $BIN/baolian-load", [
        Figure("chain and index for a reported access", "bytes", rf"chain: {NUMBER} .*\nindex: {NUMBER}"),
        Figure("its original, at the hospital", "bytes", rf"only at the hospital: {NUMBER}")], False),
    Benchmark("bench/city.sh 30 --minutes 0.5 --claims 120 --programs $BIN", [
        Figure("30 nodes, 31 accesses a second: an observer receives", "kB/s", rf"download from nodes, kB/s +{NUMBER}"),
        Figure("a validator sends", "kB/s", rf"upload to nodes, kB/s +\S+ +\S+ +{NUMBER}")], False),
    Benchmark("bench/regions.py --settlements 20 --stays 48 --programs $BIN", [
        Figure("a stay in another region: traffic of the clearing centre", "kB", rf"kB to the office: {NUMBER}\n +kB from the office: {NUMBER}"),
        Figure("its processor time", "ms", rf"processor ms of the office: {NUMBER}"),
        Figure("its disk", "kB", rf"kB on the office's disk: {NUMBER}")], False),
]


def measure(benchmark: Benchmark, programs: Path, suite: str) -> list[float]:
    """One run. Some commands end with 1 after a missed target, so only a missing figure is an error."""
    words = benchmark.command.replace("$BIN", str(programs)).split()
    runner = {".py": [sys.executable, "-B"], ".sh": ["bash"]}.get(Path(words[0]).suffix)
    command = [*runner, *words] if runner else [str(programs / words[0]), *words[1:], "--suite", suite]
    done = subprocess.run(command, cwd=ROOT, env=os.environ | {"BAOLIAN_SUITE": suite}, capture_output=True, text=True, check=False)
    if "NOT carried" in done.stdout:
        print(f"this machine did not carry the load of {benchmark.command}:\n{done.stdout}", file=sys.stderr)
        return [math.nan] * len(benchmark.figures)
    values = []
    for figure in benchmark.figures:
        found = re.search(figure.pattern, done.stdout)
        if not found:
            sys.exit(f"{benchmark.command} printed no figure for '{figure.load}':\n{done.stdout}{done.stderr}")
        values.append(sum(float(one.replace(",", "")) for one in found.groups()))
    return values


def shown(value: float, figure: Figure) -> str:
    return "not carried" if math.isnan(value) else f"{value:,.0f} {figure.unit}"


def rows_of(benchmark: Benchmark, runs: list[list[float]]) -> list[str]:
    rows: list[str] = []
    for figure, values in zip(benchmark.figures, zip(*runs)):
        spread = f"{min(values):,.0f}–{max(values):,.0f}" if len(values) > 1 else "one run"
        command = "the same" if rows else f"`{benchmark.command}`"
        rows.append(f"| {figure.load} | {shown(statistics.median(values), figure)} | {spread} | {command} |")
    return rows


def compared_rows(benchmark: Benchmark, default: list[list[float]], other: list[list[float]]) -> list[str]:
    rows = []
    for figure, usual, national in zip(benchmark.figures, zip(*default), zip(*other)):
        first, second = statistics.median(usual), statistics.median(national)
        ratio = "" if math.isnan(second / first) else f"{second / first:.2f}"
        rows.append(f"| {figure.load} | {shown(first, figure)} | {shown(second, figure)} | {ratio} | {len(usual)} |")
    return rows


def write_table(page: Path, lines: list[str]) -> None:
    before, _, rest = page.read_text(encoding="utf-8").partition(BEGIN)
    page.write_text(before + BEGIN + "\n" + "\n".join(lines) + "\n\n" + END + rest.partition(END)[2], encoding="utf-8")
    print(*lines, sep="\n")


def heading(programs: Path) -> str:
    version = subprocess.run([programs / "baoliand", "--version"], capture_output=True, text=True, check=True).stdout.splitlines()[0]
    processor = re.findall(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text(encoding="utf-8")) or [os.uname().machine]
    memory = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 2**30
    return f"Measured with `{version}` on {os.cpu_count()} cores ({processor[0]}) and {memory:.0f} GiB."


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--programs", type=Path, default=ROOT / "build/release/bin", metavar="DIR", help="default: build/release/bin")
    parser.add_argument("--runs", type=int, default=3, metavar="N", help="of each timed load, in turns (default: %(default)s)")
    parser.add_argument("--suite", choices=["sm"], help="compare it with the default")
    options = parser.parse_args()
    if options.runs < 1:
        parser.error("--runs must be at least 1")
    programs = options.programs.resolve()
    suites = ["default", options.suite] if options.suite else ["default"]
    results: dict[str, list[list[list[float]]]] = {suite: [[] for _ in BENCHMARKS] for suite in suites}
    for run, (place, benchmark), suite in itertools.product(range(options.runs), enumerate(BENCHMARKS), suites):
        if run == 0 or benchmark.is_repeated:
            results[suite][place].append(measure(benchmark, programs, suite))
            print(f"run {run + 1}, {suite}, {benchmark.figures[0].load}: {results[suite][place][-1]}", file=sys.stderr)
    if options.suite:
        rows = [row for one in zip(BENCHMARKS, results["default"], results[options.suite]) for row in compared_rows(*one)]
        write_table(SUITE_PAGE, [heading(programs), "", "| load | default | `sm` | ratio | runs |", "|---|---|---|---|---|", *rows])
        return
    rows = [row for benchmark, runs in zip(BENCHMARKS, results["default"]) for row in rows_of(benchmark, runs)]
    write_table(PAGE, [f"{heading(programs)} The spread is the lowest and highest of {options.runs} runs.", "",
                       "| load | median | spread | command |", "|---|---|---|---|", *rows])


if __name__ == "__main__":
    main()
