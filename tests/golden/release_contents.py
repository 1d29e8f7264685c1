"""What a network of make_release.py must contain: operations, files and rows."""

import itertools
import pathlib
import re
import shutil
import struct

from support import local_rows, network
from support.network import check

SOURCES = pathlib.Path(__file__).resolve().parents[2] / "src" / "node"
# The chain must have applied these: kind, and the version of the content, which is 2 with a field of protocol version 3.
OPERATIONS = {
    "membership.propose with keys": (10, 2), "membership.pseudonym_keys": (20, 1), "consents.revoke by an employee": (103, 2),
    "records.request": (203, 1), "records.list": (206, 1), "records.report": (209, 1), "product.register with a sharer": (301, 2),
    "product.report": (302, 1), "policies.enrol with a guardian": (311, 2), "policies.end": (312, 1), "policies.set_balances": (315, 1),
    "policies.premium": (316, 1), "catalog.publish of a list": (321, 2), "claims.report with the bureau": (401, 2),
    "claims.decide that replaces": (403, 2), "claims.withdraw by an employee": (406, 2), "claims.request_review by an employee": (407, 2),
    "claims.amend": (417, 1), "accounts.settle": (501, 1), "records.export": (207, 1), "records.erase": (211, 1),
    "records.erase_receipt": (212, 1)}
# Some node must have these files or folders in `data`.
FILES = ["agents.cursor", "agreed-lists", "archive", "contents", "key-evidence", "local", "log", "log.key", "network-card.json",
         "outbox.log", "peers.bin", "report-index", "snapshots", "staff-log", "store", "vault/records"]
# Some node must have a row in each table of the classes `permanent` and `work`, except in these.
MAY_BE_EMPTY = {
    "only earlier releases, or work that they left, write them": """
        asked_reporters bill_confirmations bill_senders bookings_due call_histories cancelled_invoices charges_of_bills closed_cases
        closed_kept_cases closed_payout_cases counter_receipts death_warnings file_doubts held_claims late_bills receipt_changes receipt_times
        receipt_totals rejected_stays reported_deaths same_persons seen_by_clerks settled_outside shown_amounts source_times stated_receipts
        stated_refunds stays_of_consents superseded unfetched_notices unrecorded_statements unsent_statements""",
    "they need lost data or a faulty node": "days_without_blocks forgotten_rows rebuilt_payments store_gaps wrong_answers",
    "their rows last until another node answers": "lab_approvals unanswered unplaced_bills",
    "they need an insurer that is a hospital, or a city's portal": "own_stays portal_questions"}
TRANSIENT_TABLES = {"codes", "tokens"}  # that need a row too
NOT_WITH_RAFT = {"records.export", "export_tasks", "export_homes", "home_accounts"}  # an office takes no stays from a Raft network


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


def missing_operations(net):
    applied = applied_operations(net)
    return {name for name, operation in OPERATIONS.items() if operation not in applied}


def missing_files(net):
    def has(place):
        return place.is_file() or any(file.is_file() for file in place.rglob("*"))

    return {kind for kind in FILES if not any(has(net.data(node) / kind) for node in network.NODES)}


def table_numbers(net, node):
    """Of a stopped node. No command lists them. Opening a database changes it, so this reads a copy."""
    rows = local_rows.Rows(shutil.copytree(net.data(node) / "local", net.root / f"rows-of-{node}"))
    try:
        return {256 + key[1] if key[0] == 255 and len(key) > 1 else key[0] for key in rows.keys(*range(256))}
    finally:
        rows.call("close", rows.database)


def missing_tables(net):
    stored = set().union(*(table_numbers(net, node) for node in network.NODES))
    declared = [one for file in (*SOURCES.rglob("*.h"), *SOURCES.rglob("*.cpp"))
                for one in re.findall(r'\{\s*(\d+),\s*"(\w+)",\s*TableClass::(\w+)', file.read_text(encoding="utf-8"))]
    empty = {name for number, name, kind in declared if (kind in ("permanent", "work") or name in TRANSIENT_TABLES) and int(number) not in stored}
    print("tables without a row:", *sorted(empty))
    return empty.difference(*(names.split() for names in MAY_BE_EMPTY.values()))
