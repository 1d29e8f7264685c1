#!/usr/bin/env python3
"""Plays settlement cases on real nodes, or on the engine alone, and compares with the results that they state.

tests/settlement/README.md has the format. Exit code 0: all are right; 1: not all; 2: a file or a program cannot be used.
"""
from __future__ import annotations

import argparse
import fnmatch
import json
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path
from typing import Iterator

from support import settlement_histories, settlement_properties, settlement_regions
from support.settlement_files import ROOT, BadFile, Case, Played, cases_of_format_4, differences, random_histories, read_cases
from support.settlement_network import PROGRAMS

ENGINE = "baolian_engine_cases"
SKIPPED = 77


def find_programs(named: Path | None, names: list[str]) -> Path:
    folders = [named] if named else [ROOT / "build/release/bin", *sorted(ROOT.glob("build/*/bin")), ROOT / "build/bin"]
    for folder in folders:
        if all((folder / name).is_file() for name in names):
            return folder
    raise BadFile(f"{', '.join(names)}: not in {named or ROOT / 'build/*/bin'}. Build the target `programs`, or name its folder with --programs")


def play_on_engine(cases: list[Case], folder: Path) -> Iterator[tuple[Case, Played]]:
    lines = "".join(json.dumps({"policies": case.policies, "steps": case.steps, "name": case.name, "history": case.is_history, "rushed": case.is_rushed}) + "\n"
                    for case in cases)
    done = subprocess.run([folder / ENGINE], input=lines, stdout=subprocess.PIPE, text=True, check=False)
    answers = done.stdout.splitlines()
    for index, case in enumerate(cases):
        yield case, Played(**json.loads(answers[index])) if index < len(answers) else Played(error=f"{ENGINE} ended with {done.returncode}")


def selected(cases: list[Case], patterns: list[str]) -> list[Case]:
    for pattern in patterns:
        if not any(fnmatch.fnmatchcase(case.name, pattern) for case in cases):
            raise BadFile(f"no case is named {pattern}")
    return [case for case in cases if not patterns or any(fnmatch.fnmatchcase(case.name, pattern) for pattern in patterns)]


def chosen_cases(options: argparse.Namespace, scratch: Path) -> list[Case]:
    files = list(options.cases)
    if options.years:
        subprocess.run([sys.executable, ROOT / "tests/settlement/random_years.py", "--years", str(options.years), "--seed", str(options.seed),
                        "--output", scratch], check=True)
        files.append(scratch / "years.json")
    cases = read_cases(files) + random_histories([*range(options.seed, options.seed + options.histories), *options.seeds], scratch)
    if options.terms:
        cases += cases_of_format_4(range(options.seed, options.seed + options.terms), scratch)
    cases = selected(cases, options.only)
    if not cases:
        raise BadFile("the files have no case")
    old = next((case for case in cases if not case.is_history), None)
    if old and (options.orders or not options.engine):
        raise BadFile(f"{old.name} is a case of protocol version 3, which plays only with --engine and without --orders")
    return [case.in_order(number + 1) for case in cases for number in range(options.orders)] or cases


def for_two_regions(cases: list[Case]) -> list[Case]:
    out = []
    for case in cases:
        if reason := settlement_regions.reason_to_skip(case):
            print(f"{case.name} skipped: {reason}", flush=True)
        else:
            out.append(case)
    if not out:
        raise BadFile("no case is left for --region")
    return out


def play(options: argparse.Namespace, scratch: Path) -> int:
    cases = chosen_cases(options, scratch)
    if options.engine:
        outcomes = play_on_engine(cases, find_programs(options.programs, [ENGINE]))
    elif options.region:
        cases = for_two_regions(cases)
        outcomes = settlement_regions.play(cases, find_programs(options.programs, PROGRAMS), options)
    else:
        outcomes = settlement_histories.play(cases, find_programs(options.programs, PROGRAMS), options)
    right = 0
    for case, played in outcomes:
        found = differences(case, played) + (settlement_properties.faults(case, played) if case.is_history else [])
        right += not found
        for line in found or ([] if options.quiet else ["ok"]):
            print(f"{case.name} {line}", flush=True)
    if options.terms:
        hits = sum((case.hits for case in cases), Counter[str]())
        print("".join(f"{count:7} {name}\n" for name, count in hits.most_common()), end="")
    print(f"{right} of {len(cases)} cases are right")
    return 0 if right == len(cases) else 1


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cases", metavar="FILE", nargs="+", type=Path, default=[], help="case files; their products are in products/ beside them")
    parser.add_argument("--engine", action="store_true", help="play on the engine alone, without nodes")
    parser.add_argument("--region", action="store_true", help="version 4: the hospitals are on a second network, and settle through an office")
    parser.add_argument("--only", metavar="NAME", nargs="+", default=[], help="names of cases; * stands for any text")
    parser.add_argument("--years", metavar="N", type=int, default=0, help="also play so many random years of the second calculator")
    parser.add_argument("--histories", metavar="N", type=int, default=0, help="version 4: also play so many random histories")
    parser.add_argument("--terms", metavar="N", type=int, default=0, help="product format 4: also play the worked cases and so many random years")
    parser.add_argument("--seeds", metavar="S", nargs="+", type=int, default=[], help="version 4: also play the histories of these seeds")
    parser.add_argument("--orders", metavar="N", type=int, default=0, help="version 4: play each case in N shuffled orders, without rests and with kills")
    parser.add_argument("--seed", type=int, default=1, help="of the first random year or history (default: %(default)s)")
    parser.add_argument("--programs", metavar="DIR", type=Path, help="default: build/release/bin, then the other folders of build/")
    parser.add_argument("--patience", metavar="SECONDS", type=float, default=60, help="for each decision of a node (default: %(default)s)")
    parser.add_argument("--networks", type=int, choices=range(1, 9), default=1, metavar="N", help="that run at a time (default: %(default)s)")
    parser.add_argument("--keep", action="store_true", help="keep the directories of the networks")
    parser.add_argument("--quiet", action="store_true", help="print only the cases that are wrong")
    parser.add_argument("--skip-missing", action="store_true", help=f"end with {SKIPPED} if a case file does not exist")
    options = parser.parse_args()
    if not options.cases and not options.seeds and options.years < 1 and options.histories < 1 and options.terms < 1:
        parser.error("name case files with --cases, or a number of --years, --histories or --terms")
    if options.terms and not options.engine:
        parser.error("--terms plays only with --engine")
    if options.region and (options.engine or options.orders or options.histories or options.seeds):
        parser.error("--region plays case files on real nodes; leave out --engine, --orders, --histories and --seeds")
    if options.skip_missing and (missing := [str(path) for path in options.cases if not path.exists()]):
        print(f"not run: {', '.join(missing)} not found")
        return SKIPPED
    try:
        with tempfile.TemporaryDirectory(prefix="baolian-years-") as scratch:
            return play(options, Path(scratch))
    except BadFile as error:
        print(error, file=sys.stderr)
        return 2


if __name__ == "__main__":
    sys.exit(main())
