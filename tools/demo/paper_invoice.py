"""The scene of a bill from a hospital outside the network (docs/guides/invoices.md)."""
from __future__ import annotations

import time
from typing import Callable

import bundles
from settlement import POLICIES, Settlement, yuan

PERSON = "999999196804120019"
OFFICE_NAME = "宁波异地结算中心"
OFFICE = "office-registrar"
# Both deductibles and ratios are those of examples/products/README.md.
ITEMS = [("手术费", 56000, "A"), ("进口耗材", 40000, "C")]
PAYOUTS_FEN = [1880000, 1000000]


class PaperInvoice(Settlement):
    def wait(self, what: str, holds: Callable[[], object]) -> None:
        deadline = time.monotonic() + 60
        while not holds():
            self.expect(time.monotonic() < deadline, f"not within 60 s: {what}")
            time.sleep(0.1)

    def hand_in(self, insurer: str) -> str:
        scan = self.network.directory / "invoice.pdf"
        scan.write_text(f"%PDF-1.4\n% an empty page, scanned at {insurer}\n", encoding="utf-8")
        invoice: str = self.network.ask(f"{insurer}-adjuster", "invoice", "submit", "--person", PERSON, "--scan", str(scan))["invoice"]
        self.wait("the clearing centre has the invoice", lambda: self.network.ask(OFFICE, "invoice", "list", "--waiting")["invoices"])
        return invoice

    def play_with(self, products: dict[str, str]) -> None:
        """`products` are those of the first scene."""
        self.story.chapter("零星报销 A patient has paid a hospital outside the network, and hands in the invoice")
        ask = self.network.ask
        for name, insurer in (POLICIES[0], POLICIES[2]):
            bundles.enrol(ask, self.network.directory, insurer, self.network.institution(insurer), products[name], [PERSON])
        accept = ("--bill", self.write("invoice", bundles.stay(43, PERSON, ITEMS, funds={"basic-pool": 44000})), "--checked", "CY-0001")
        stay = ask(OFFICE, "invoice", "accept", self.hand_in("insurer-a"), *accept)["encounter"]
        self.wait("both insurers decide", lambda: ask(OFFICE, "counter", "show", stay)["complete"])
        payers = ask(OFFICE, "counter", "show", stay)["payers"]
        self.expect([one["pays_fen"] for one in payers] == PAYOUTS_FEN, f"the payouts are {payers}")
        for one in payers:
            self.story.detail(f"{yuan(one['pays_fen']):>10}  {one['insurer_name']}, by bank")
        again = self.hand_in("insurer-b")
        refusal = ask(OFFICE, "invoice", "accept", again, *accept, check=False) or {}
        self.expect(refusal.get("node_code", refusal.get("code")) == "invoice_already_reported", f"the second submission got {refusal}")
        ask(OFFICE, "invoice", "return", again, "--reason", "该票据已报销")
        self.story.conclude(f"Handed in once, it got {yuan(sum(PAYOUTS_FEN))} from two insurers by bank. Handed in again, it was refused.")
