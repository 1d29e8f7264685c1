"""What the terms grant under protocol version 4. It sees only the current bills and cover, and shares no code with the program."""
from __future__ import annotations

import json
from collections import Counter
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cache
from pathlib import Path

from calculator import INPATIENT, Bill, Claim, Item, Json, Line, Policy, Product, Stay, fen, invoice_expenses, read_bill, read_product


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
    return (one["insurer"], one["file"]) == (other["insurer"], other["file"])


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
        self.expenses: Counter[int] = Counter()  # by group
        self.granted: Counter[int] = Counter()  # by liability

    def grant(self, product: Product, liability: int, limit: int, due: int) -> int:
        amount = min(due, limit - self.granted[liability], product.total_limit - sum(self.granted.values()))
        self.granted[liability] += amount
        return amount

    def reimburse(self, claim: Claim, of_stay: Counter[int]) -> int:
        product, earlier = claim.policy.product, claim.stay.claims
        for invoice in claim.stay.bill.invoices:
            left = invoice_expenses(claim, invoice, earlier)
            for liability in product.liabilities:
                due = expense = left.get(liability.number, 0)
                if group := product.groups.get(liability.group):
                    sums = of_stay if group.per_claim else self.expenses
                    due = group.payout(sums[liability.group] + expense) - group.payout(sums[liability.group])
                    sums[liability.group] += expense
                claim.lines.append(Line(invoice.number, liability, expense, due, self.grant(product, liability.number, liability.limit, due)))
        return sum(line.paid for line in claim.lines)

    def daily_benefits(self, cover: Cover, terms: Json, bill: Bill) -> int:
        days = (date.fromisoformat(bill.last_day) - date.fromisoformat(bill.first_day)).days
        return sum(self.grant(cover.product, one["id"], fen(one["limit"]), days * fen(one["benefit"]["amount"])) for one in terms["liabilities"]
                   if "benefit" in one and bill.kind in one["reports"] and cover.covers_day(bill, Item(False, 0, "", bill.last_day)))


def grants(policies: dict[str, Json], bills: dict[str, Bill]) -> dict[str, int]:
    """By "policy stay", without amounts of 0."""
    covers = sorted((cover_of(name, policies) for name in policies if policies[name]["has_consent"]), key=lambda cover: cover.place)
    first_of_year = years_of(policies)
    years = {name: YearSums() for name in first_of_year.values()}
    out = {}
    for _, _, name in sorted((bill.last_day, bill.invoices[0].number, name) for name, bill in bills.items() if bill.invoices):
        stay = Stay(name, "", bills[name], False, 0)
        of_stay: dict[tuple[str, str], Counter[int]] = {}
        for cover in covers:
            claim, year, file = Claim(cover, stay), years[first_of_year[cover.name]], policies[cover.name]["file"]
            amount = year.reimburse(claim, of_stay.setdefault((cover.insurer, file), Counter()))
            amount += year.daily_benefits(cover, terms_in(file)[0], stay.bill)
            stay.claims.append(claim)
            if amount:
                out[f"{cover.name} {name}"] = amount
    return out


def current(policies: dict[str, Json], steps: list[Json], done: int) -> tuple[dict[str, Json], dict[str, Bill]]:
    """Cover and bills after so many steps."""
    to_come = {(step["do"], step.get("policy")) for step in steps[done:]}
    ends = {step["policy"]: step["last_day"] for step in steps[:done] if step["do"] == "end"}
    bills = {step["stay"]: step for step in steps[:done] if "invoices" in step}
    return ({name: one | {"last_day": ends.get(name, one["to"]), "has_consent": ("consent", name) not in to_come}
             for name, one in policies.items() if ("enrol", name) not in to_come}, {name: read_bill(step, INPATIENT) for name, step in bills.items()})
