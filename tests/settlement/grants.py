"""What the terms grant under protocol version 4. It sees only the current bills and cover, and shares no code with the program."""
from __future__ import annotations

import json
from collections import Counter, defaultdict
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import cache
from pathlib import Path

from calculator import INPATIENT, VISIT, Bill, Claim, Item, Json, Line, Policy, Product, Stay, fen, invoice_expenses, read_bill, read_product
from conditions import Allowances, Facts, case_of, excesses, facts_of, fails, for_bill, is_open, lacks_a_fact, scale_of

Expenses = Counter[tuple[int, bool]]  # by group, and whether they are for pre-existing diseases


def later(day: str, days: int) -> str:
    return (date.fromisoformat(day) + timedelta(days)).isoformat()


@cache
def terms_in(file: str) -> tuple[Json, Product]:
    """The second one has no fixed benefits."""
    terms = json.loads(Path(file).read_text(encoding="utf-8"))
    return terms, read_product(terms | {"liabilities": [one for one in terms["liabilities"] if "benefit" not in one]})


def years_of(policies: dict[str, Json]) -> dict[str, str]:
    """For each policy, the first one of its policy year."""
    out: dict[str, str] = {}
    for name, own in sorted(policies.items(), key=lambda pair: pair[1]["from"]):
        out[name] = next((out[other] for other in out if is_same_product(policies[other], own) and own["from"] <= policies[other]["to"]), name)
    return out


def is_same_product(one: Json, other: Json) -> bool:
    return all(one.get(key) == other.get(key) for key in ("insurer", "file", "person"))


@dataclass(eq=False)
class Cover(Policy):
    run_off_days: int = 0
    unbroken_from: str = ""
    others: tuple[tuple[str, str], ...] = ()  # the days of the product's other policies

    def covers_day(self, bill: Bill, item: Item) -> bool:
        return super().covers_day(bill, item) or (
            self.run_off_days > 0 and (self.unbroken_from or self.first_covered_day) <= bill.first_day <= self.last_day < bill.last_day <= later(self.last_day, self.run_off_days)
            and not any(first <= bill.last_day <= last for first, last in self.others))


def cover_of(name: str, policies: dict[str, Json]) -> Cover:
    own = policies[name]
    terms, product = terms_in(own["file"])
    others = sorted((one["from"], one["last_day"]) for one in policies.values() if one is not own and is_same_product(one, own))
    since = own["from"]
    for first, last in reversed(others):
        if first < since <= later(last, terms.get("renewal_gap_days", 0) + 1):
            since = first
    return Cover(name, own["insurer"], product, own["from"], max(own["from"], later(since, product.waiting_days)), own["last_day"],
                 run_off_days=terms.get("run_off_days", 0), unbroken_from=since, others=tuple(others))


class YearSums:
    def __init__(self) -> None:
        self.expenses: Expenses = Counter()
        self.granted: Counter[int] = Counter()  # by liability
        self.allowances = Allowances()

    def room(self, product: Product, liability: int, limit: int) -> int:
        return max(0, min(limit - self.granted[liability], product.total_limit - self.granted.total()))


def bed_days(cover: Policy, bill: Bill) -> int:
    days = max(1, (date.fromisoformat(bill.last_day) - date.fromisoformat(bill.first_day)).days)
    return sum(cover.covers_day(bill, Item(False, 0, "", later(bill.first_day, day))) for day in range(days))


@dataclass
class Valuation:
    """One claim, after all earlier ones of its policy year and family."""
    claim: Claim
    terms: Json
    policy_class: int
    facts: Facts
    year: YearSums
    expenses: dict[str, Expenses]  # by the scope of a group
    hits: set[str]  # the terms that mattered

    def due(self, number: int, expense: int) -> int:
        group = next(one for one in self.terms["groups"] if one["id"] == number)
        case, sums = case_of(group, self.facts), self.expenses[group["scope"]]
        is_pre_existing = self.claim.stay.bill.is_pre_existing and "pre_existing_tiers" in group
        scale = scale_of(self.terms, group, self.policy_class, case)
        before = scale.payout(sums[number, False], sums[number, True])
        has_relatives = group["scope"] == "family" and sums[number, False] > self.year.expenses[number, False]
        sums[number, is_pre_existing] += expense
        if group["scope"] == "family":
            self.year.expenses[number, False] += expense
        self.hits.update(name for name, is_hit in (
            ("case", case), ("deductible of a case", "deductible" in case), ("pre-existing ratios of a case", case and is_pre_existing),
            ("expenses of relatives", has_relatives)) if is_hit)
        return max(0, min(expense, scale.payout(sums[number, False], sums[number, True]) - before))

    def reimburse(self) -> int:
        claim, bill, product = self.claim, self.claim.stay.bill, self.claim.policy.product
        sublimits = [one for one in self.terms.get("sublimits", []) if not fails(one, self.facts)]
        for invoice, excess in zip(bill.invoices, excesses(claim.policy, sublimits, bill, bed_days(claim.policy, bill), self.hits)):
            left = invoice_expenses(claim, invoice, claim.stay.claims, excess)
            for liability in product.liabilities:
                if expense := left.get(liability.number, 0):
                    due = self.due(liability.group, expense) if liability.group else expense
                    amount = min(due, self.year.room(product, liability.number, liability.limit))
                    amount = self.year.allowances.grant(sublimits, liability.number, claim, bill.last_day, amount, self.hits)
                    self.year.granted[liability.number] += amount
                    claim.lines.append(Line(invoice.number, liability, expense, due, amount))
        return sum(line.paid for line in claim.lines)

    def benefits(self) -> list[Json]:
        """The daily ones that the bill may get."""
        bill = self.claim.stay.bill
        return [one for one in self.terms["liabilities"]
                if "benefit" in one and bill.kind in one["reports"] and not fails(one, self.facts) and bed_days(self.claim.policy, bill)]

    def pay_benefit(self, one: Json) -> int:
        policy = self.claim.policy
        amount = min(bed_days(policy, self.claim.stay.bill) * fen(one["benefit"]["amount"]), self.year.room(policy.product, one["id"], fen(one["limit"])))
        self.year.granted[one["id"]] += amount
        return amount

    def waits(self) -> bool:
        return lacks_a_fact(self.claim.policy, self.terms, self.claim.stay.bill, self.facts) or any(is_open(one, self.facts) for one in self.benefits())


class Calculation:
    """`granted` and `waiting` are by "policy stay", without amounts of 0. `hits` counts the claims for which a term mattered."""

    def __init__(self, policies: dict[str, Json], bills: dict[str, Bill], entered: dict[str, Facts]) -> None:
        self.granted: dict[str, int] = {}
        self.waiting: dict[str, int] = {}  # the total of a bill that lacks a fact
        self.hits: Counter[str] = Counter()
        self.policies, self.entered, self.first_of_year = policies, entered, years_of(policies)
        self.years: dict[str, YearSums] = defaultdict(YearSums)
        self.shared: dict[object, Expenses] = defaultdict(Counter)  # by family, or by stay and product
        covers = sorted((cover_of(name, policies) for name in policies if policies[name]["has_consent"]), key=lambda cover: cover.place)
        for _, _, name in sorted((bill.last_day, bill.invoices[0].number, name) for name, bill in bills.items() if bill.invoices):
            stay = Stay(name, "", bills[name], False, 0)
            for cover in covers:
                if policies[cover.name].get("person", "") == stay.bill.person:
                    self.add(cover, stay)

    def valuation(self, cover: Cover, stay: Stay, entered: Facts) -> Valuation:
        own, year = self.policies[cover.name], self.first_of_year[cover.name]
        terms, policy_class, product = terms_in(own["file"])[0], own.get("class", 0), (cover.insurer, own["file"])
        facts = entered | facts_of(stay.bill, policy_class)
        family = (product, own["to"], own["family"]) if "family" in own else year
        expenses = {"claim": self.shared[product, stay.name], "policy_year": self.years[year].expenses, "family": self.shared[family]}
        return Valuation(Claim(for_bill(cover, terms, policy_class, facts), stay), terms, policy_class, facts, self.years[year], expenses, {"claims"})

    def add(self, cover: Cover, stay: Stay) -> None:
        key, bill = f"{cover.name} {stay.name}", stay.bill
        own = stated = self.valuation(cover, stay, {})
        if stated.waits():
            own = self.valuation(cover, stay, self.entered.get(stay.name, {}))
        if own.waits():
            self.waiting[key] = sum(invoice.open + invoice.public for invoice in bill.invoices)
            self.hits.update(("claims", "waits for a fact"))
            return
        if amount := own.reimburse() + sum(map(own.pay_benefit, own.benefits())):
            self.granted[key] = amount
        items = [item for invoice in bill.invoices for item in invoice.items]
        is_passed_on = any(cover.liability_of(bill, item, None) != own.claim.policy.liability_of(bill, item, None) for item in items)
        self.hits.update(own.hits | {name for name, is_hit in (
            ("entered fact", own is not stated), ("liability that takes nothing", is_passed_on), ("paid visit", amount and bill.kind == VISIT),
            ("paid after an earlier payer", amount and any(line.paid for other in stay.claims for line in other.lines)),
            ("paid with a return", amount and any(item.amount < 0 for item in items)), ("paid on several invoices", amount and len(bill.invoices) > 1),
            ("paid in a further class", amount and own.policy_class)) if is_hit})
        # Later payers know only what the bill states, so an open liability covers its items for them.
        stay.claims.append(replace(stated.claim, lines=own.claim.lines))


def current(policies: dict[str, Json], steps: list[Json], done: int) -> tuple[dict[str, Json], dict[str, Bill], dict[str, Facts]]:
    """Cover, bills and the adjusters' facts after so many steps."""
    to_come = {(step["do"], step.get("policy")) for step in steps[done:]}
    ends = {step["policy"]: step["last_day"] for step in steps[:done] if step["do"] == "end"}
    bills = {step["stay"]: step for step in steps[:done] if "invoices" in step}
    return ({name: one | {"last_day": ends.get(name, one["to"]), "has_consent": ("consent", name) not in to_come}
             for name, one in policies.items() if ("enrol", name) not in to_come}, {name: read_bill(step, INPATIENT) for name, step in bills.items()},
            {step["stay"]: step["facts"] for step in steps[:done] if step["do"] == "enter"})
