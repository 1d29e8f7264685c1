#!/usr/bin/env python3
"""Writes a network that later programs must open completely (tests/e2e/consortium/release.py).

    python3 tests/golden/make_release.py --programs build/release/bin --network pbft --out tests/golden/release-NAME

A released network never changes: adapt this script for the next release, and give it new ports."""

import argparse
import datetime
import json
import os
import pathlib
import shutil
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "e2e"))
import release_contents as contents  # noqa: E402
import release_steps as steps  # noqa: E402
import release_steps_hospital as hospital  # noqa: E402
import release_steps_insurer as insurer  # noqa: E402
import release_steps_office as office  # noqa: E402
import release_steps_version4 as version4  # noqa: E402
from support import evaluators, network, ports, settlement_network, stored_networks  # noqa: E402
from support.network import check  # noqa: E402

PORTS = {"pbft": 18960, "raft": 19000, "sm": 19040}  # stand in the genesis; no other test or stored network uses them
JOINING_PORTS, HOME_PORTS = 20, 30  # within that range, because the stored nodes go on calling these addresses
DAY_ZERO = datetime.date(2026, 10, 27)  # five days before a month ends


def play(net, clock, name):
    """Returns what the test needs to go on, and the questions whose answers must stay: profile, command, member of the answer."""
    def go_to(days):
        evaluators.go_to(clock, DAY_ZERO + datetime.timedelta(days=days))

    def step(function, *arguments):
        print(function.__name__, flush=True)
        return function(net, *arguments)

    go_to(-2)
    evaluators.wait_for_keys(net, 1)
    questions = step(hospital.silent_hospital, lambda: go_to(1))
    full = step(steps.claims_of_every_state)
    shared = step(steps.shared_product)
    policies = step(steps.policies, shared) + step(steps.premiums, shared)
    step(steps.open_debit, shared)
    step(steps.products_of_second_insurer)
    ending = step(version4.first_stays, shared)
    earlier_bill = version4.bill_for_two_payers(60, 7000.0)  # made now, since a correction keeps the day of its stay
    step(version4.ask_for_erasure, version4.ERASED)
    keys = len(evaluators.key_states(net))
    step(evaluators.vote, "--new-pseudonym-keys")
    evaluators.wait_for_keys(net, keys + 1)
    go_to(3)
    known = {"month": f"{DAY_ZERO:%Y-%m}", "bill": step(steps.two_insurers), "insured": steps.STARTER,
             "earlier_bill": earlier_bill, "overpaid": version4.OVERPAID, "to_erase": version4.TO_ERASE, "father": insurer.FATHER,
             "newborn": insurer.NEWBORN, "at_outlet": office.AT_OUTLET, "traveller": office.TRAVELLER, "heir": steps.HEIR}
    for function in (steps.confirmed_by_bureau, steps.money_back):
        step(function)
    questions += step(version4.reopened_payer, earlier_bill) + step(version4.set_off, shared) + step(version4.second_end, ending)
    step(insurer.new_policy_year, full)
    for function in (hospital.partial_refund, hospital.mistaken_patient, hospital.keys_of_persons, hospital.ordinary_visit, insurer.deaths,
                     insurer.family, insurer.added_number, office.outlet, office.invoices):
        questions += step(function)
    go_to(5)
    step(steps.end_of_month, shared, known["month"])
    known["unused_code"] = step(steps.counters, full)
    reader = step(steps.reported_accesses)
    step(insurer.posted_letters)
    questions += step(insurer.closed_month, known["month"])
    for function in (hospital.logs_and_lists, version4.erasures, version4.emergency_access, version4.risk_flags, version4.laboratory):
        questions += step(function)
    if name != "raft":
        questions += step(version4.exported_stay)
    questions += step(version4.several_join, PORTS[name] + JOINING_PORTS) + step(hospital.open_inbox)
    net.cli("bureau-auditor", "audit", "members")  # fills a table
    questions += [(steps.ADJUSTER, ["policy", "show", policy], None) for policy in policies]
    questions += [(profile, ["account", "list", "--month", known["month"]], "accounts") for profile in (steps.CLERK, steps.ADJUSTER)]
    questions += [("insurer-b-adjuster", ["product", "statistics", shared], None),
                  (steps.CLERK, ["counter", "show", "ZY-INJURY"], None),
                  ("bureau-compliance", ["audit", "person", "--number", reader], "reported")]
    return known, questions


def lasting(fields: dict) -> dict:
    """Without the time of the answer, and without texts that later programs may word better."""
    return {name: value for name, value in fields.items() if not name.startswith(("explanation_", "summary", "as_of_ms", "access_height"))}


def answers(net, questions):
    out = []
    for profile, command, member in questions:
        answer = json.loads(json.dumps(net.cli(profile, *command)), object_hook=lasting)
        check(answer[member] if member else answer, f"{command[:2]} has an empty answer")
        out.append({"profile": profile, "command": command, "answer": {member: answer[member]} if member else answer})
    return out


def pack(net, name, out, known, own_settings):
    """`own_settings` are removed from the nodes' configurations."""
    folder = net.root / name
    net.directory.rename(folder)
    for config in folder.glob("nodes/*/node.toml"):
        lines = config.read_text(encoding="utf-8").splitlines(keepends=True)
        config.write_text("".join(line for line in lines if not line.startswith(own_settings)), encoding="utf-8")
    # The zeros at the end of a log become a hole, so that xz finds the blocks that all nodes share.
    for segment in folder.glob("nodes/*/data/log/*.log"):
        content = segment.read_bytes()
        os.truncate(segment, len(content.rstrip(b"\0")))
        os.truncate(segment, len(content))
    out.mkdir(parents=True, exist_ok=True)
    archive = out / f"{name}.tar.xz"
    net.run("tar", "--sparse", "--sort=name", "--owner=0", "--group=0", "--exclude=LOCK", "--exclude=LOG*", "-I", "xz -9",
            "-cf", archive, "-C", net.root, name)
    (out / f"{name}.claims.json").write_text(json.dumps(known, indent=1, ensure_ascii=False) + "\n", encoding="utf-8")
    print(f"{archive}: {archive.stat().st_size} bytes")


def write_network(net, clock, options):
    own_settings = steps.configure(net) + version4.configure(net) + hospital.configure(net)
    office.configure(net)
    # Only the first blocks get an archive and a snapshot, since xz cannot share these files with those of other nodes.
    net.configure("hospital-a", retention='"5d"', archive_span=10, snapshot_heights=20, snapshot_gap_s=30 * 86400)
    net.start()
    known, questions = play(net, clock, options.network)
    known["answers"] = answers(net, questions)
    missing = contents.missing_operations(net)
    known["claims"] = net.cli("bureau-auditor", "claim", "list")["claims"]
    known["ended_ms"] = int((time.time() + clock.shift_s) * 1000)
    net.kill("insurer-b")  # its newest rows are only in RocksDB's logs
    stored_networks.stop_cleanly(net)
    missing |= contents.missing_files(net) | contents.missing_tables(net)
    if options.network == "raft":
        missing -= contents.NOT_WITH_RAFT
    check(not missing, f"the network has none of these: {sorted(missing)}")
    pack(net, options.network, options.out, known, own_settings)


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--programs", type=pathlib.Path, required=True, help="folder of baoliand, baolian, baolian-load and the tests' clock")
    parser.add_argument("--network", choices=PORTS, required=True, help="sm is PBFT with the suite sm")
    parser.add_argument("--out", type=pathlib.Path, required=True)
    options = parser.parse_args()
    programs = settlement_network.programs_in(options.programs)
    ranges = iter((PORTS[options.network], PORTS[options.network] + HOME_PORTS))
    ports.free_range = lambda _count: next(ranges)
    network.SUITE = "sm" if options.network == "sm" else "default"
    network.SUITE_OPTION = ["--suite", network.SUITE]
    with settlement_network.calendar(programs, DAY_ZERO - datetime.timedelta(days=3)) as days:
        net = network.Network(programs, consensus="raft" if options.network == "raft" else "pbft")
        try:
            write_network(net, days.clock, options)
        except network.Failed as failed:
            sys.exit(f"FAILED: {failed}\nThe nodes' data and output are in {net.root}")
        finally:
            net.stop()
    shutil.rmtree(net.root)


if __name__ == "__main__":
    main()
