#!/usr/bin/env python3
"""Writes a network of protocol version 4 that later programs must open completely (tests/e2e/consortium/release.py).

    python3 tests/golden/make_release.py --programs build/release/bin --consensus pbft --out tests/golden/release-NAME

A released network never changes: adapt this script for the next release."""

import argparse
import ctypes
import ctypes.util
import datetime
import itertools
import json
import os
import pathlib
import re
import shutil
import struct
import sys
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests" / "e2e"))
from support import evaluators  # noqa: E402
from support import network  # noqa: E402
from support import ports  # noqa: E402
import release_steps as steps  # noqa: E402
import release_steps_version4 as version4  # noqa: E402
from support import settlement_network  # noqa: E402
from support.network import bundles, check  # noqa: E402

PORTS = {"pbft": 18840, "raft": 18880}  # stand in the genesis; no other test or stored network uses them
JOINING_PORTS, HOME_PORTS = 20, 30  # within that range, because the stored nodes go on calling these addresses
FIRST_DAY = datetime.date(2026, 10, 27)  # five days before a month ends
# The chain must have applied these: kind, and the version of the content, which is 2 with a field of protocol version 3.
OPERATIONS = {
    "membership.propose with keys": (10, 2), "membership.pseudonym_keys": (20, 1), "consents.revoke by an employee": (103, 2),
    "records.request": (203, 1), "records.list": (206, 1), "records.report": (209, 1), "product.register with a sharer": (301, 2),
    "product.report": (302, 1), "policies.enrol with a guardian": (311, 2), "policies.end": (312, 1), "policies.set_balances": (315, 1),
    "policies.premium": (316, 1), "catalog.publish of a list": (321, 2), "claims.report with the bureau": (401, 2),
    "claims.decide that replaces": (403, 2), "claims.withdraw by an employee": (406, 2), "claims.request_review by an employee": (407, 2),
    "claims.amend": (417, 1), "accounts.settle": (501, 1), "records.export": (207, 1), "records.erase": (211, 1),
    "records.erase_receipt": (212, 1)}
# Some node must have these files or folders in `data`, and rows of these tables in `local`.
FILES = ["agents.cursor", "agreed-lists", "archive", "contents", "enrolled", "key-evidence", "local", "log", "log.key", "notices",
         "outbox.log", "payment-service", "peers.bin", "personal-accounts/debits.csv", "report-index", "snapshots", "staff-log", "store",
         "vault/records"]
TABLES = ["secrets", "persons_of_pseudonyms", "key_parts", "question_counts", "lists_of_pseudonyms", "subjects_of_keys",
          "log_systems", "patient_numbers", "log_readers", "log_marks", "log_parts", "log_openings", "held_log_parts",
          "bill_totals", "counter_receipts", "counter_stays", "previews", "money_back", "account_receipts",
          "history_answers", "enrolled_policies", "policies_of_holders", "bureau_errands", "premium_refusals", "payees", "opening_totals",
          "reported_deaths", "member_names", "persons", "bills", "stays", "filed_stays", "held_policies", "audit_questions", "decisions",
          "sums", "signed_proposals", "forms", "codes", "used_codes", "wrong_codes", "posted_payments", "waiting_letters",
          "given_letters", "waiting_notices", "notice_receipts", "tokens", "death_warnings", "erased_records", "erasure_tasks",
          "export_tasks", "export_homes", "home_accounts", "flags", "risk_rules", "screened_bills", "stopped_stays"]
ONLY_PBFT = {"records.export", "export_tasks", "export_homes", "home_accounts"}  # an office takes no stays from a Raft network


def play(net, clock, consensus):
    """Returns what the test needs to go on, and the questions whose answers must stay: profile, command, member of the answer."""
    def go_to(days):
        evaluators.go_to(clock, FIRST_DAY + datetime.timedelta(days=days))

    def step(function, *arguments):
        print(function.__name__, flush=True)
        return function(net, *arguments)

    go_to(1)
    evaluators.wait_for_keys(net, 1)
    full = step(steps.claims_of_every_state)
    shared = step(steps.shared_product)
    policies = step(steps.policies, shared) + step(steps.premiums, shared)
    step(steps.products_of_second_insurer)
    ending = step(version4.first_stays, full)
    earlier_bill = version4.bill_for_two_payers(60, 7000.0)  # made now, since a correction keeps the day of its stay
    step(version4.ask_for_erasure, version4.ERASED)
    keys = len(evaluators.key_states(net))
    step(evaluators.vote, "--new-pseudonym-keys")
    evaluators.wait_for_keys(net, keys + 1)
    go_to(3)
    known = {"month": f"{FIRST_DAY:%Y-%m}", "bill": step(steps.two_insurers), "insured": steps.STARTER,
             "earlier_bill": earlier_bill, "overpaid": version4.OVERPAID, "to_erase": version4.TO_ERASE}
    for function in (steps.confirmed_by_bureau, steps.money_back, steps.stays_of_a_month):
        step(function)
    questions = step(version4.reopened_payer, earlier_bill) + step(version4.set_off, full) + step(version4.second_end_and_warning, ending)
    go_to(5)
    step(steps.end_of_month, shared, known["month"])
    known["unused_code"] = step(steps.counters, full)
    reader = step(steps.reported_accesses)
    for function in (version4.erasures, version4.emergency_access, version4.risk_flags, version4.laboratory):
        questions += step(function)
    if consensus == "pbft":
        questions += step(version4.exported_stay)
    questions += step(version4.several_join, PORTS[consensus] + JOINING_PORTS)
    questions += [(steps.ADJUSTER, ["policy", "show", policy], None) for policy in policies]
    questions += [(profile, ["account", "list", "--month", known["month"]], "accounts") for profile in (steps.CLERK, steps.ADJUSTER)]
    questions += [("insurer-b-adjuster", ["product", "statistics", shared], None),
                  (steps.CLERK, ["counter", "show", "ZY-INJURY"], None),
                  ("bureau-compliance", ["audit", "person", "--number", reader], "reported")]
    return known, questions, step(steps.undelivered_notices, full)


def without_letters(fields: dict) -> dict:
    """Later programs may word them better."""
    return {name: value for name, value in fields.items() if not name.startswith("explanation_")}


def answers(net, questions):
    out = []
    for profile, command, member in questions:
        answer = json.loads(json.dumps(net.cli(profile, *command)), object_hook=without_letters)
        answer.pop("access_height", None)
        check(answer[member] if member else answer, f"{command[:2]} has an empty answer")
        out.append({"profile": profile, "command": command, "answer": {member: answer[member]} if member else answer})
    return out


def applied_operations(net):
    """Kind and version of the content of each; docs/spec/formats.md has the bytes of Operation and Receipt."""
    found = set()
    for height in range(1, net.equal_roots()[0] + 1):
        for leaf in itertools.count():
            evidence, error = net.questions.ask(net.profile("bureau-compliance"), f"/v1/audit/evidence?height={height}&leaf={leaf}")
            if error:
                check("no such operation" in error, f"block {height}, leaf {leaf}: {error}")
                break
            operation, receipt = (bytes.fromhex(evidence["proofs"]["leaf"][name]) for name in ("operation", "receipt"))
            if receipt[1] == 0:
                found.add(struct.unpack_from("<H16x4xB", operation))
    return found


def table_numbers(directory):
    """The first bytes of the keys in a stopped node's database. No command lists them."""
    library = ctypes.CDLL(ctypes.util.find_library("rocksdb"))

    def call(name, *arguments):
        function = getattr(library, f"rocksdb_{name}")
        function.restype = ctypes.c_void_p
        return ctypes.c_void_p(function(*arguments))

    error, size, found = ctypes.c_char_p(), ctypes.c_size_t(), set()
    database = call("open_for_read_only", call("options_create"), bytes(directory), 0, ctypes.byref(error))
    check(error.value is None, f"{directory}: {error.value}")
    rows = call("create_iterator", database, call("readoptions_create"))
    library.rocksdb_iter_valid.restype = ctypes.c_bool
    call("iter_seek_to_first", rows)
    while library.rocksdb_iter_valid(rows):
        found.add(ctypes.string_at(call("iter_key", rows, ctypes.byref(size)), 1)[0])
        call("iter_next", rows)
    call("iter_destroy", rows)
    call("close", database)
    return found


def kinds_missing(net):
    def has(place):
        return place.is_file() or any(file.is_file() for file in place.rglob("*"))

    declared = {name: int(number) for header in (ROOT / "src/node/runtime").rglob("*.h")
                for number, name in re.findall(r'\{\s*(\d+),\s*"(\w+)"\};', header.read_text(encoding="utf-8"))}
    stored = set().union(*(table_numbers(net.data(node) / "local") for node in network.NODES))
    print("tables without a row:", *sorted(name for name, number in declared.items() if number not in stored))
    return ([kind for kind in FILES if not any(has(net.data(node) / kind) for node in network.NODES)]
            + [name for name in TABLES if declared[name] not in stored])


def pack(net, consensus, out, known, own_settings, node="bureau"):
    """`own_settings` are removed from the configuration of `node`."""
    folder = net.root / consensus
    net.directory.rename(folder)
    config = folder / "nodes" / node / "node.toml"
    lines = config.read_text(encoding="utf-8").splitlines(keepends=True)
    config.write_text("".join(line for line in lines if not line.startswith(own_settings)), encoding="utf-8")
    # The zeros at the end of a log become a hole, so that xz finds the blocks that all nodes share.
    for segment in folder.glob("nodes/*/data/log/*.log"):
        content = segment.read_bytes()
        os.truncate(segment, len(content.rstrip(b"\0")))
        os.truncate(segment, len(content))
    out.mkdir(parents=True, exist_ok=True)
    archive = out / f"{consensus}.tar.xz"
    net.run("tar", "--sparse", "--sort=name", "--owner=0", "--group=0", "--exclude=LOCK", "--exclude=LOG*", "-I", "xz -9",
            "-cf", archive, "-C", net.root, consensus)
    (out / f"{consensus}.claims.json").write_text(json.dumps(known, indent=1, ensure_ascii=False) + "\n", encoding="utf-8")
    print(f"{archive}: {archive.stat().st_size} bytes")


def write_network(net, clock, options):
    own_settings = steps.configure(net) + version4.configure(net)
    net.configure("hospital-a", retention='"2s"', archive_span=20, snapshot_heights=200, snapshot_gap_s=0)
    net.start()
    known, questions, mend_folders = play(net, clock, options.consensus)
    known["answers"] = answers(net, questions)
    applied = applied_operations(net)
    missing = [name for name, operation in OPERATIONS.items() if operation not in applied]
    known["claims"] = net.cli("bureau-auditor", "claim", "list")["claims"]
    known["ended_ms"] = int((time.time() + clock.shift_s) * 1000)
    net.kill("insurer-b")  # its newest rows are only in RocksDB's logs
    codes = net.stop()
    mend_folders()
    check(set(codes.values()) == {0}, f"the nodes end with {codes}")
    missing = [name for name in missing + kinds_missing(net) if options.consensus == "pbft" or name not in ONLY_PBFT]
    check(not missing, f"the network has none of these: {missing}")
    pack(net, options.consensus, options.out, known, own_settings)


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--programs", type=pathlib.Path, required=True, help="folder of baoliand, baolian, baolian-load and the tests' clock")
    parser.add_argument("--consensus", choices=["pbft", "raft"], default="pbft")
    parser.add_argument("--out", type=pathlib.Path, required=True)
    options = parser.parse_args()
    programs = settlement_network.programs_in(options.programs)
    ranges = iter((PORTS[options.consensus], PORTS[options.consensus] + HOME_PORTS))
    ports.free_range = lambda _count: next(ranges)
    bundles.today = lambda: FIRST_DAY
    with settlement_network.calendar(programs, FIRST_DAY) as days:
        net = network.Network(programs, consensus=options.consensus)
        try:
            write_network(net, days.clock, options)
        except network.Failed as failed:
            sys.exit(f"FAILED: {failed}\nThe nodes' data and output are in {net.root}")
        finally:
            net.stop()
    shutil.rmtree(net.root)


if __name__ == "__main__":
    main()
