#!/usr/bin/env python3
"""Plays settlement cases and computes every payout, independently of the engine. README.md has the format and the rules.

All amounts are integers in fen. Days stay ISO texts, which sort like days.
"""
from __future__ import annotations

import argparse
import json
import sys
from collections import defaultdict
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from fractions import Fraction
from functools import cache
from pathlib import Path
from typing import Any, Callable, NamedTuple

Json = dict[str, Any]
INPATIENT = "inpatient_discharge"
VISIT = "outpatient"
NO_LIABILITY = 0
OTHER_DAYS = -1  # in place of a liability: the items of days without cover
BEFORE, COVERED, AFTER = PERIODS = range(3)


def fen(amount: str) -> int:
    whole, _, fraction = amount.lstrip("-").partition(".")
    if len(fraction) > 2:
        raise ValueError(f"{amount} has more than two digits after the point")
    value = int(whole) * 100 + int(fraction.ljust(2, "0"))
    return -value if amount.startswith("-") else value


def text(amount: int) -> str:
    return f"{'-' if amount < 0 else ''}{abs(amount) // 100}.{abs(amount) % 100:02d}"


@dataclass(frozen=True)
class Group:
    per_claim: bool
    tiers: tuple[tuple[int, int], ...]  # lower end, and ratio as a numerator over `denominator`
    denominator: int
    rounding: str

    def payout(self, expense: int) -> int:
        """F: the tiers are added up exactly and rounded once."""
        exact = 0
        for above, ratio in reversed(self.tiers):
            if expense > above:
                exact += (expense - above) * ratio
                expense = above
        whole, rest = divmod(exact, self.denominator)
        if self.rounding == "down" or 2 * rest < self.denominator:
            return whole
        if self.rounding == "half_even" and 2 * rest == self.denominator:
            return whole + whole % 2
        return whole + 1


class Item(NamedTuple):
    outside: bool  # class C
    amount: int
    code: str
    day: str


@dataclass(frozen=True, eq=False)
class Liability:
    number: int
    by_person: bool
    base: str
    group: int
    limit: int
    reports: tuple[str, ...] | None
    covered: tuple[tuple[str, str], ...]
    not_covered: tuple[tuple[str, str], ...]

    def takes(self, item: Item, kind: str) -> bool:
        if kind == VISIT if self.reports is None else kind not in self.reports:
            return False
        if self.base != "whole_bill" and item.outside != (self.base == "outside_catalogue"):
            return False
        return (not self.covered or in_ranges(item.code, self.covered)) and not in_ranges(item.code, self.not_covered)

    def needs_person(self, kind: str) -> bool:
        return self.by_person or (self.reports is None and kind != INPATIENT)


@dataclass(frozen=True)
class Product:
    rank: int
    cover_basis: str
    waiting_days: int
    total_limit: int
    groups: dict[int, Group]
    liabilities: tuple[Liability, ...]


def normal_code(code: str) -> str:
    return code.replace(" ", "").upper()


def in_ranges(code: str, ranges: tuple[tuple[str, str], ...]) -> bool:
    return bool(code) and any(first <= code and code[:len(last)] <= last for first, last in ranges)


def read_ranges(ranges: list[Json]) -> tuple[tuple[str, str], ...]:
    return tuple((normal_code(entry["first"]), normal_code(entry["last"])) for entry in ranges)


def read_group(group: Json, rounding: str) -> Group:
    denominator = 10 ** max((len(tier["ratio"]) for tier in group["tiers"]), default=0)
    tiers = sorted((fen(tier["above"]), int(Fraction(tier["ratio"]) * denominator)) for tier in group["tiers"])
    return Group(group["scope"] == "claim", tuple(tiers), denominator, rounding)


def read_product(product: Json) -> Product:
    liabilities = tuple(
        Liability(entry["id"], entry["decider"] == "person", entry["base"], entry["group"], fen(entry["limit"]),
                  tuple(entry["reports"]) if "reports" in entry else None, read_ranges(entry["covered"]), read_ranges(entry["not_covered"]))
        for entry in product["liabilities"])
    groups = {group["id"]: read_group(group, product["rounding"]) for group in product["groups"]}
    return Product(product["payer_rank"], product["cover_basis"], product["waiting_days"], fen(product["total_limit"]), groups, liabilities)


@dataclass(frozen=True)
class Invoice:
    number: str
    public: int
    items: tuple[Item, ...]
    open: int
    is_basic: bool  # basic insurance paid `public`


@dataclass(frozen=True, eq=False)
class Bill:
    """One version. Versions are compared by identity: a new one must be decided even if its content is the same."""
    kind: str
    first_day: str
    last_day: str
    invoices: tuple[Invoice, ...]
    person: str
    facts: dict[str, str]  # as stated
    is_pre_existing: bool

    @property
    def open(self) -> int:
        return sum(invoice.open for invoice in self.invoices)


def read_bill(step: Json, kind: str) -> Bill:
    invoices = []
    for entry in sorted(step["invoices"], key=lambda invoice: str(invoice["number"])):
        items = tuple(Item(item["class"] == "C", fen(item["amount"]), normal_code(item.get("code", "")), item.get("day", step["to"]))
                      for item in entry["items"])
        public = fen(entry["public"])
        invoices.append(Invoice(entry["number"], public, items, sum(item.amount for item in items) - public, not entry.get("aid")))
    return Bill(step.get("kind", kind), step["from"], step["to"], tuple(invoices), step.get("person", ""), step.get("facts", {}), step.get("pre_existing", False))


@dataclass(eq=False)
class Policy:
    name: str
    insurer: str
    product: Product
    first_day: str
    first_covered_day: str
    last_day: str
    claims: list[Claim] = field(default_factory=list)  # oldest first

    @property
    def place(self) -> tuple[int, str, str]:
        return self.product.rank, self.first_day, self.name

    def covers_day(self, bill: Bill, item: Item) -> bool:
        basis = self.product.cover_basis
        day = item.day if basis == "item_date" else bill.first_day if basis == "admission" else bill.last_day
        return self.first_covered_day <= day <= self.last_day

    def period_of(self, item: Item) -> int:
        if self.product.cover_basis != "item_date":
            return COVERED
        return BEFORE if item.day < self.first_covered_day else AFTER if item.day > self.last_day else COVERED

    def insures_other_days(self, other: Policy) -> bool:
        return self.product.cover_basis == "item_date" and (self.last_day < other.first_day or self.first_day > other.last_day)

    def liability_of(self, bill: Bill, item: Item, ruling: dict[int, int] | None) -> int:
        if not self.covers_day(bill, item):
            return NO_LIABILITY
        for liability in self.product.liabilities:
            if ruling and liability.by_person and liability.number in ruling and liability.takes(item, bill.kind):
                return liability.number
        for liability in self.product.liabilities:
            if not liability.by_person and liability.takes(item, bill.kind):
                return liability.number
        return NO_LIABILITY

    def ruled_items(self, bill: Bill, ruling: dict[int, int]) -> list[Item]:
        """The items that an adjuster has seen: those of the entered liabilities and those that made the adjuster necessary."""
        ruled = [liability for liability in self.product.liabilities if liability.number in ruling or liability.needs_person(bill.kind)]
        return sorted(item for invoice in bill.invoices for item in invoice.items
                      if self.covers_day(bill, item) and any(liability.takes(item, bill.kind) for liability in ruled))

    def needs_person(self, bill: Bill) -> bool:
        doubtful = [liability for liability in self.product.liabilities if liability.needs_person(bill.kind)]
        return any(liability.takes(item, bill.kind) and self.covers_day(bill, item)
                   for liability in doubtful for invoice in bill.invoices for item in invoice.items)


class Line(NamedTuple):
    invoice: str
    liability: Liability
    expense: int
    due: int  # before limits
    paid: int


@dataclass(eq=False)
class Claim:
    policy: Policy
    stay: Stay
    bill: Bill | None = None  # the version that the standing decision is about
    lines: list[Line] = field(default_factory=list)
    kept: dict[Liability, int] = field(default_factory=dict)
    pays: int = 0
    unpaid: dict[str, int] = field(default_factory=dict)  # what others had left of each invoice for the standing decision
    year_changed: bool = False  # another payout of the policy was replaced since the last look
    ruling: dict[int, int] | None = None
    ruled_items: list[Item] = field(default_factory=list)
    # Every decision makes its neighbours compute again, and their expenses seldom change.
    expenses_basis: object = None
    expenses: list[dict[int, int]] = field(default_factory=list)

    @property
    def current(self) -> bool:
        return self.bill is self.stay.bill

    def paid_on(self, invoice: str) -> int:
        return sum(line.paid for line in self.lines if line.invoice == invoice)


@dataclass(eq=False)
class Stay:
    name: str
    hospital: str
    bill: Bill
    at_counter: bool
    number: int
    corrected: bool = False
    available: int = 0  # what the hospital would hand to the patient for the corrections that are being settled; negative: would ask for
    claims: list[Claim] = field(default_factory=list)  # in the order of payers

    @property
    def patient_share(self) -> int:
        return self.bill.open - sum(claim.pays for claim in self.claims)


@dataclass(slots=True)
class Part:
    """What is still unpaid of one item, as one payer sees it."""
    amount: int
    outside: bool
    liability: int
    period: int
    earlier: tuple[bool, ...]  # whether each earlier payer covers the item


def deduct(parts: list[Part], amount: int, order: Callable[[Part], tuple[object, ...]]) -> None:
    if amount <= 0:
        return
    for part in sorted(parts, key=order):
        taken = min(amount, part.amount)
        part.amount -= taken
        amount -= taken


def deduct_return(parts: list[Part], returned: Part) -> None:
    deduct(parts, -returned.amount, lambda part: (
        part.period != returned.period, part.period, part.liability != returned.liability,
        part.liability == returned.liability and part.outside != returned.outside, part.earlier != returned.earlier))


def deduct_public(parts: list[Part], amount: int) -> None:
    for outside in (False, True):
        periods = [[part for part in parts if part.outside == outside and part.period == period] for period in PERIODS]
        sums = [sum(part.amount for part in period) for period in periods]
        taken = min(amount, sum(sums))
        amount -= taken
        until = [taken * sum(sums[:count]) // max(1, sum(sums)) for count in range(len(PERIODS) + 1)]
        for period in PERIODS:
            deduct(periods[period], until[period + 1] - until[period], lambda part: (part.liability == NO_LIABILITY, part.liability, part.earlier))


def deduct_payer(parts: list[Part], amount: int, place: int, of_other_days: list[int]) -> None:
    """`of_other_days`: the places of the earlier payers that insure only other days than the deciding policy."""
    deduct(parts, amount, lambda part: (
        not part.earlier[place], part.period != COVERED and any(part.earlier[later] for later in of_other_days if later > place),
        part.liability != NO_LIABILITY, part.liability, part.outside, part.earlier))


def invoice_expenses(claim: Claim, invoice: Invoice, earlier: list[Claim], excess: dict[int, int] | None = None) -> dict[int, int]:
    """What public funds and earlier payers leave of the items of each liability. `excess`, by the position of an item, belongs to none."""
    policy, bill = claim.policy, claim.stay.bill
    everything = [Part(item.amount, item.outside, policy.liability_of(bill, item, claim.ruling), policy.period_of(item),
                       tuple(other.policy.liability_of(bill, item, other.ruling) != NO_LIABILITY for other in earlier))
                  for item in invoice.items]
    for position, amount in (excess or {}).items():
        everything[position].amount -= amount
        everything.append(replace(everything[position], amount=amount, liability=NO_LIABILITY))
    parts = [part for part in everything if part.amount > 0]
    for part in everything:
        if part.amount < 0:
            deduct_return(parts, part)
    deduct_public(parts, invoice.public)
    of_other_days = [place for place, other in enumerate(earlier) if other.policy.insures_other_days(policy)]
    for place, other in enumerate(earlier):
        deduct_payer(parts, other.paid_on(invoice.number), place, of_other_days)
    left: dict[int, int] = defaultdict(int)
    for part in parts:
        left[part.liability if part.period == COVERED else OTHER_DAYS] += part.amount
    return left


def bill_expenses(claim: Claim) -> list[dict[int, int]]:
    stay = claim.stay
    earlier = [other for other in stay.claims[:stay.claims.index(claim)] if other.current]
    basis = (stay.bill, claim.ruling, [(other, other.ruling, other.lines) for other in earlier])
    if basis != claim.expenses_basis:
        claim.expenses_basis = basis
        claim.expenses = [invoice_expenses(claim, invoice, earlier) for invoice in stay.bill.invoices]
    return claim.expenses


class Year:
    """The sums of a policy year without one claim, to which this claim's lines are added one by one."""

    def __init__(self, claim: Claim) -> None:
        self.product = claim.policy.product
        self.expense: dict[int, int] = defaultdict(int)  # by group
        self.granted: dict[int, int] = defaultdict(int)  # by group
        self.paid: dict[int, int] = defaultdict(int)  # by liability
        for other in claim.policy.claims:
            if other is not claim:
                for line in other.lines:
                    self.add(line)
                for liability, amount in other.kept.items():
                    self.add(Line("", liability, 0, amount, amount))
        for number, group in self.product.groups.items():
            if group.per_claim:
                self.expense[number] = self.granted[number] = 0

    def add(self, line: Line) -> None:
        self.expense[line.liability.group] += line.expense
        # The due amount counts, not the paid one: a later bill does not make up for what a limit or another insurer cut.
        self.granted[line.liability.group] += line.due
        self.paid[line.liability.number] += line.paid

    def due(self, liability: Liability, expense: int) -> int:
        if not liability.group:
            return expense
        whole = self.product.groups[liability.group].payout(self.expense[liability.group] + expense)
        return max(0, min(expense, whole - self.granted[liability.group]))

    def room(self, liability: Liability) -> int:
        return min(liability.limit - self.paid[liability.number], self.product.total_limit - sum(self.paid.values()))


def compute_lines(claim: Claim) -> list[Line]:
    """Expense, due and limits on the newest bill. What was paid on this claim before plays no part here."""
    year = Year(claim)
    entered = dict(claim.ruling or {})
    by_others = unpaid_by_others(claim)
    lines = []
    for invoice, left in zip(claim.stay.bill.invoices, bill_expenses(claim)):
        unpaid = by_others[invoice.number]
        free = sum(amount for number, amount in left.items() if number == NO_LIABILITY or number in entered) if entered else 0
        for liability in claim.policy.product.liabilities:
            expense = left.get(liability.number, 0)
            if liability.number in entered:
                expense = min(entered[liability.number], free)
                entered[liability.number] -= expense
                free -= expense
            if expense > 0:
                due = year.due(liability, expense)
                line = Line(invoice.number, liability, expense, due, max(0, min(due, year.room(liability), unpaid)))
                year.add(line)
                unpaid -= line.paid
                lines.append(line)
    return lines


def paid(lines: list[Line]) -> int:
    return sum(line.paid for line in lines)


def unpaid_by_others(claim: Claim) -> dict[str, int]:
    others = [other for other in claim.stay.claims if other is not claim and other.current]
    return {invoice.number: invoice.open - sum(other.paid_on(invoice.number) for other in others) for invoice in claim.stay.bill.invoices}


def year_pays_more(claim: Claim) -> bool:
    """Whether the sums of the year alone let the claim pay more: expenses and other insurers count as in its decision."""
    year, left, payout = Year(claim), dict(claim.unpaid), 0
    for old in claim.lines:
        due = year.due(old.liability, old.expense)
        line = old._replace(due=due, paid=max(0, min(due, year.room(old.liability), left[old.invoice])))
        year.add(line)
        left[line.invoice] -= line.paid
        payout += line.paid
    return payout > claim.pays


def has_reason(claim: Claim) -> bool:
    """To decide again on an unchanged bill: a correction released something of the year, or money is available for a kept part."""
    is_released, claim.year_changed = claim.year_changed and year_pays_more(claim), False
    return is_released or bool(claim.kept and (claim.stay.at_counter or claim.stay.available > 0))


def propose(claim: Claim) -> tuple[list[Line], int]:
    """The lines and the whole payout of a decision made now."""
    lines = compute_lines(claim)
    if claim.current and paid(lines) <= paid(claim.lines):
        lines = claim.lines  # On an unchanged bill only a kept part can fall.
    lowest = 0 if claim.stay.at_counter else claim.pays - max(0, claim.stay.available)
    return lines, max(paid(lines), lowest)


def spread_kept(claim: Claim, lines: list[Line], amount: int) -> dict[Liability, int]:
    """A kept part stays with the liabilities that paid it, so that it goes on counting against their groups and limits."""
    fallen = defaultdict(int, claim.kept)
    for line in claim.lines:
        fallen[line.liability] += line.paid
    for line in lines:
        fallen[line.liability] -= line.paid
    kept = {}
    for liability in claim.policy.product.liabilities:
        part = min(amount, fallen[liability])
        if part > 0:
            kept[liability] = part
            amount -= part
    return kept


class Ledger:
    """One case: its policies, its stays and all money that has moved."""

    def __init__(self, policies: dict[str, Json], products: Callable[[str], Product]) -> None:
        self.policies: dict[str, Policy] = {}
        for name, entry in policies.items():
            self.enrol(name, entry, products(entry["product"]))
        self.stays: dict[str, Stay] = {}
        self.bank: dict[str, int] = {}
        self.accounts: dict[str, int] = {}
        self.today = ""

    def enrol(self, name: str, entry: Json, product: Product) -> None:
        covered_from = date.fromisoformat(entry["from"]) + timedelta(days=product.waiting_days)
        self.policies[name] = Policy(name, entry.get("insurer", name), product, entry["from"], covered_from.isoformat(), entry["to"])

    def play(self, step: Json) -> list[Json] | None:
        """Carries out one step and returns its result, if it has one."""
        self.today = step["on"]
        if step["do"] == "report":
            bill = read_bill(step, INPATIENT)
            self.stays[step["stay"]] = Stay(step["stay"], step.get("by", "hospital-a"), bill, step.get("at_counter", False), len(self.stays))
            return None
        stay = self.stays[step["stay"]]
        if step["do"] == "amend":
            self.amend(stay, step)
            return None
        if step["do"] == "leave":
            if stay.at_counter:
                stay.available = 0  # The patient has paid exactly the rest, so the hospital holds nothing.
            stay.at_counter = False
            return [{"patient_pays": text(stay.patient_share)}]
        if step["do"] == "decide":
            return self.decide(self.claim(self.policies[step["policy"]], stay), step)
        if step["do"] == "money_back":
            return self.money_back(self.claim(self.policies[step["policy"]], stay), fen(step["amount"]))
        raise ValueError(f"unknown step {step['do']}")

    def totals(self) -> Json:
        return {"policies": {name: text(sum(claim.pays for claim in policy.claims)) for name, policy in self.policies.items()},
                "bank": {name: text(amount) for name, amount in self.bank.items()},
                "accounts": {name: text(amount) for name, amount in sorted(self.accounts.items())}}

    def claim(self, policy: Policy, stay: Stay) -> Claim:
        for claim in stay.claims:
            if claim.policy is policy:
                return claim
        claim = Claim(policy, stay)
        stay.claims = sorted([*stay.claims, claim], key=lambda other: other.policy.place)
        policy.claims = sorted([*policy.claims, claim], key=lambda other: other.stay.number)
        return claim

    def amend(self, stay: Stay, step: Json) -> None:
        bill = read_bill(step, stay.bill.kind)
        if all(claim.current or claim.bill is None for claim in stay.claims):
            stay.available = 0  # No insurer owes an answer, so the hospital has settled the earlier corrections with the patient.
        stay.available += fen(step["refund"]) if "refund" in step else stay.bill.open - bill.open
        stay.bill = bill
        stay.corrected = True
        stay.at_counter = stay.at_counter or step.get("at_counter", False)

    def decide(self, claim: Claim, step: Json) -> list[Json]:
        policy, bill = claim.policy, claim.stay.bill
        if "ruling" in step:
            claim.ruling = {int(number): fen(amount) for number, amount in step["ruling"].items()}
            claim.ruled_items = policy.ruled_items(bill, claim.ruling)
        elif claim.ruling is not None and policy.ruled_items(bill, claim.ruling) != claim.ruled_items:
            claim.ruling = None
        if claim.ruling is None and policy.needs_person(bill):
            return [{"policy": policy.name, "stay": claim.stay.name, "outcome": "person"}]
        return [self.post(claim, *propose(claim)), *self.follow_up(claim)]

    def money_back(self, claim: Claim, amount: int) -> list[Json]:
        if not claim.current or not 0 < amount <= sum(claim.kept.values()):
            raise ValueError(f"{claim.policy.name} has not kept {text(amount)} on the newest bill of {claim.stay.name}")
        return [self.post(claim, claim.lines, claim.pays - amount, by_bank=True), *self.follow_up(claim)]

    def post(self, claim: Claim, lines: list[Line], pays: int, by_bank: bool = False) -> Json:
        """Replaces the claim's decision and moves the difference."""
        stay, difference, kept = claim.stay, pays - claim.pays, pays - paid(lines)
        answers_correction = stay.corrected and (not claim.current or difference < 0)
        to_hospital = not by_bank and (stay.at_counter or answers_correction)
        claim.kept = spread_kept(claim, lines, kept) if kept else {}
        for other in claim.policy.claims:
            other.year_changed = other is not claim and (other.year_changed or claim.bill is not None)
        claim.unpaid = unpaid_by_others(claim)
        claim.bill, claim.lines, claim.pays = stay.bill, lines, pays
        if difference and to_hospital:
            stay.available += difference
            account = f"{claim.policy.insurer} {stay.hospital} {self.today[:7]}"
            self.accounts[account] = self.accounts.get(account, 0) + difference
        elif difference:
            self.bank[claim.policy.name] = self.bank.get(claim.policy.name, 0) + difference
        entry = {"policy": claim.policy.name, "stay": stay.name, "pays": text(pays), "difference": text(difference),
                 "settled_with": "none" if not difference else "hospital" if to_hospital else "person"}
        return {**entry, "kept": text(kept)} if kept else entry

    def follow_up(self, first: Claim) -> list[Json]:
        """Decides again whatever would now pay another amount. This ends, because lines only rise and kept parts only fall."""
        entries = []
        waiting = neighbours(first)
        while waiting:
            claim = min(waiting, key=lambda other: (other.policy is not first.policy, other.stay.number, other.policy.place))
            waiting.remove(claim)
            if not has_reason(claim):
                continue
            lines, pays = propose(claim)
            if pays != claim.pays:
                entries.append(self.post(claim, lines, pays))
                waiting |= neighbours(claim)
        return entries


def neighbours(claim: Claim) -> set[Claim]:
    """The claims whose result depends on this one. Those that have not answered the newest bill wait for their own step."""
    return {other for other in claim.policy.claims + claim.stay.claims if other is not claim and other.current}


def differences(case: Json, products: Callable[[str], Product]) -> list[str]:
    ledger = Ledger(case["policies"], products)
    found = []
    for number, step in enumerate(case["steps"], 1):
        result = ledger.play(step)
        if result != step.get("result"):
            found.append(f"{case['id']}, step {number}: computed {json.dumps(result)}, stated {json.dumps(step.get('result'))}")
    if ledger.totals() != case["totals"]:
        found.append(f"{case['id']}, totals: computed {json.dumps(ledger.totals())}, stated {json.dumps(case['totals'])}")
    return found


def check(path: Path) -> bool:
    @cache
    def product(name: str) -> Product:
        return read_product(json.loads((path.parent / "products" / f"{name}.json").read_text(encoding="utf-8")))

    cases = json.loads(path.read_text(encoding="utf-8"))
    wrong = 0
    for case in cases:
        try:
            found = differences(case, product)
        except (KeyError, ValueError) as error:
            found = [f"{case.get('id')}: cannot be played: {error!r}"]
        wrong += bool(found)
        for line in found:
            print(line)
    print(f"{path}: {wrong} of {len(cases)} cases differ" if wrong else f"{path}: ok, {len(cases)} cases")
    return not wrong


def main() -> int:
    parser = argparse.ArgumentParser(description="Computes settlement cases and compares with the results that they state.")
    parser.add_argument("--check", metavar="FILE", nargs="+", type=Path, required=True, help="case files, each with a folder products/ beside it")
    try:
        agreed = [check(path) for path in parser.parse_args().check]
    except (OSError, json.JSONDecodeError) as error:
        print(error, file=sys.stderr)
        return 2
    return 0 if all(agreed) else 1


if __name__ == "__main__":
    sys.exit(main())
