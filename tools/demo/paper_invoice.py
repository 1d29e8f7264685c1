"""A scene of the demonstration of two regions: a bill from a hospital that belongs to no network (docs/guides/invoices.md)."""
from __future__ import annotations

import json
from typing import Callable

import bundles
from scenario import Network, Story, expect
from settlement import yuan

PERSON = "999999196804120019"
OFFICE = "office-registrar"
# Both deductibles and ratios are those of examples/products/README.md.
ITEMS = [("手术费", 56000, "A"), ("进口耗材", 40000, "C")]
PAYOUTS_FEN = [1880000, 1000000]


def play(story: Story, home: Network, wait_until: Callable[[str, Callable[[], object]], None]) -> None:
    story.chapter("零星报销 Another patient has paid a hospital outside both networks, and hands in the invoice")
    scan, bill = home.directory / "invoice.pdf", home.directory / "invoice.json"
    typed = bundles.stay(3, PERSON, ITEMS, funds={"basic-pool": 44000})
    bill.write_text(json.dumps(typed, ensure_ascii=False), encoding="utf-8")

    def hand_in(insurer: str) -> str:
        scan.write_text(f"%PDF-1.4\n% an empty page, scanned at {insurer}\n", encoding="utf-8")
        invoice: str = home.ask(f"{insurer}-adjuster", "invoice", "submit", "--person", PERSON, "--scan", str(scan), "--bill", str(bill))["invoice"]
        wait_until("the clearing centre has the invoice", lambda: home.ask(OFFICE, "invoice", "list", "--waiting")["invoices"])
        return invoice

    accept = ("--bill", str(bill), "--checked", "CY-0001")
    stay = home.ask(OFFICE, "invoice", "accept", hand_in("insurer-a"), *accept)["encounter"]
    wait_until("both insurers decide", lambda: home.ask(OFFICE, "counter", "show", stay)["complete"])
    payers = home.ask(OFFICE, "counter", "show", stay)["payers"]
    expect([one["pays_fen"] for one in payers] == PAYOUTS_FEN, f"the payouts are {payers}")
    for one in payers:
        story.tell(f"{yuan(one['pays_fen']):>10}  {one['insurer_name']}, by bank")
    again = hand_in("insurer-b")
    refusal = home.ask(OFFICE, "invoice", "accept", again, *accept, check=False) or {}
    expect(refusal.get("node_code", refusal.get("code")) == "invoice_already_reported", f"the second submission got {refusal}")
    home.ask(OFFICE, "invoice", "return", again, "--reason", "该票据已报销")
    story.conclude("One submission reached both insurers. Handed in again at the other insurer, the invoice was refused.")
