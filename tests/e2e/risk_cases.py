#!/usr/bin/env python3
"""Plays cases of risk control on real nodes, and prints `ok` or the difference for each.

A file is a list of cases. Each has an `id`, the right `flags`, and `bills` or else `accesses` and `attestations`.
The rules are in rules.json beside the file. They run without the sample."""
from __future__ import annotations

import argparse
import fnmatch
import json
import shutil
import subprocess
import sys
import tempfile
from datetime import date
from pathlib import Path
from typing import Iterator

from settlement_cases import find_programs
from support import risk_bills, staff_cases
from support.network import NODES, SKIPPED, Failed, Network
from support.settlement_files import BadFile, Json
from support.settlement_network import PROGRAMS, calendar, programs_in

SHARED_RULES = Path(__file__).resolve().parents[2] / "../shared/data/risk/rules.json"


def without_sample(file: Path, folder: Path) -> Path:
    rules = json.loads(file.read_text(encoding="utf-8"))
    rules.pop("sample", None)
    for name in {one["list"] for one in rules["rules"] if "list" in one}:
        shutil.copyfile(file.parent / name, folder / Path(name).name)
    copy = folder / file.name
    copy.write_text(json.dumps(rules), encoding="utf-8")
    return copy


def play_staff(programs: argparse.Namespace, case: Json, rules: Path, keep: bool) -> list[str]:
    """Lists of staff and visits are for a whole hospital, so each case has its own network."""
    with calendar(programs, date.today()) as days:
        net = Network(programs)
        try:
            net.start(*NODES)
            net.cli(staff_cases.COMPLIANCE, "risk", "publish", rules)
            found = staff_cases.play(net, days.clock, case)
        except (Failed, subprocess.TimeoutExpired) as error:
            return [str(error)]
        finally:
            net.stop()
            if keep:
                print(f"kept: {net.root}")
            else:
                shutil.rmtree(net.root, ignore_errors=True)
    out = []
    for expected in sorted(case["flags"], key=len, reverse=True):
        if flag := next((one for one in found if expected.items() <= one.items()), None):
            found.remove(flag)
        else:
            out.append(f"missing: {expected}")
    return out + [f"not expected: {one}" for one in found]


def play_file(file: Path, options: argparse.Namespace) -> Iterator[tuple[Json, list[str]]]:
    programs = programs_in(find_programs(options.programs, PROGRAMS))
    with tempfile.TemporaryDirectory(prefix="baolian-risk-") as folder:
        try:
            cases = [one for one in json.loads(file.read_text(encoding="utf-8")) if any(fnmatch.fnmatch(one["id"], name) for name in options.only)]
            beside = [path for path in (one.parent / "rules.json" for one in (file, *options.cases)) if path.exists()]
            rules = without_sample(options.rules or (beside[0] if beside else SHARED_RULES), Path(folder))
        except (OSError, ValueError, KeyError, TypeError) as error:
            raise BadFile(f"{file} or its rules (--rules) cannot be read: {error}") from error
        if with_bills := [one for one in cases if "bills" in one]:
            yield from zip(with_bills, risk_bills.play(programs, with_bills, rules, options.keep))
        yield from ((one, play_staff(programs, one, rules, options.keep)) for one in cases if "bills" not in one)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cases", metavar="FILE", nargs="+", type=Path, required=True, help="case files")
    parser.add_argument("--rules", metavar="FILE", type=Path, help="default: rules.json beside the cases, or that of the shared test data")
    parser.add_argument("--only", metavar="ID", nargs="+", default=["*"], help="ids of cases; * stands for any text")
    parser.add_argument("--programs", metavar="DIR", type=Path, help="default: build/release/bin, then the other folders of build/")
    parser.add_argument("--keep", action="store_true", help="keep the directories of the networks")
    parser.add_argument("--skip-missing", action="store_true", help=f"end with {SKIPPED} if a case file does not exist")
    options = parser.parse_args()
    if options.skip_missing and (missing := [str(path) for path in options.cases if not path.exists()]):
        print(f"not run: {', '.join(missing)} not found")
        return SKIPPED
    right = []
    try:
        for file in options.cases:
            for case, found in play_file(file, options):
                right.append(not found)
                for line in found or ["ok"]:
                    print(f"{case['id']} {line}", flush=True)
    except (BadFile, Failed) as error:
        print(error, file=sys.stderr)
        return 2
    print(f"{sum(right)} of {len(right)} cases are right")
    return 0 if right and all(right) else 1


if __name__ == "__main__":
    sys.exit(main())
