"""The terms of product format 4 for one bill: facts, cases and sublimits. Written from the specification, without a look at the engine's code."""
from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, replace
from fractions import Fraction
from math import floor

from calculator import Bill, Json, Policy, fen, in_ranges, read_ranges

Facts = dict[str, object]
Tiers = list[tuple[int, Fraction]]


def facts_of(bill: Bill, policy_class: int) -> Facts:
    """Without the missing ones."""
    is_paid = any(invoice.is_basic and invoice.public > 0 for invoice in bill.invoices)
    out: Facts = {**bill.facts, "basic_paid": "yes" if is_paid else "no", "class": policy_class}
    if is_paid and out.setdefault("settled", "yes") == "no":
        del out["settled"]
    return out


def fails(term: Json, facts: Facts) -> bool:
    return any(name in facts and facts[name] not in values for name, values in term.get("when", {}).items())


def is_open(term: Json, facts: Facts) -> bool:
    return not fails(term, facts) and any(name not in facts for name in term.get("when", {}))


def case_of(group: Json, facts: Facts) -> Json:
    """The first one that holds or is open."""
    return next((case for case in group.get("cases", []) if not fails(case, facts)), {})


def class_value(terms: Json, policy_class: int, member: str, key: str, number: int) -> str | None:
    return next((entry["amount"] for one in terms.get("classes", []) if one["id"] == policy_class
                 for entry in one.get(member, []) if entry[key] == number), None)


def exact(tiers: Tiers, expense: int) -> Fraction:
    ends = [above for above, _ in tiers[1:]] + [expense]
    return sum((ratio * (min(end, expense) - above) for (above, ratio), end in zip(tiers, ends) if expense > above), Fraction())


@dataclass(frozen=True)
class Scale:
    """A group under one class and one case."""
    tiers: Tiers
    pre_existing: Tiers
    rounding: str

    def payout(self, ordinary: int, pre_existing: int) -> int:
        amount = exact(self.tiers, ordinary) + exact(self.pre_existing, ordinary + pre_existing) - exact(self.pre_existing, ordinary)
        return round(amount) if self.rounding == "half_even" else floor(amount if self.rounding == "down" else amount + Fraction(1, 2))


def scale_of(terms: Json, group: Json, policy_class: int, case: Json) -> Scale:
    deductible = case.get("deductible") or class_value(terms, policy_class, "deductibles", "group", group["id"])

    def tiers(prefix: str) -> Tiers:
        own = group.get(f"{prefix}tiers", [])
        starts = [fen(tier["above"]) for tier in own]
        if deductible:
            starts = [fen(deductible), *(max(start, fen(deductible)) for start in starts[1:])]
        return list(zip(starts, map(Fraction, case.get(f"{prefix}ratios") or [tier["ratio"] for tier in own])))

    return Scale(tiers(""), tiers("pre_existing_"), terms["rounding"])


def for_bill(policy: Policy, terms: Json, policy_class: int, facts: Facts) -> Policy:
    """With the limits of the class, and with the liabilities that hold or are open."""
    limits = {one["id"]: fen(class_value(terms, policy_class, "limits", "liability", one["id"]) or one["limit"])
              for one in terms["liabilities"] if not fails(one, facts)}
    liabilities = tuple(replace(one, limit=limits[one.number]) for one in policy.product.liabilities if limits.get(one.number))
    return replace(policy, product=replace(policy.product, liabilities=liabilities))


def lacks_a_fact(policy: Policy, terms: Json, bill: Bill, facts: Facts) -> bool:
    takers = {policy.liability_of(bill, item, None) for invoice in bill.invoices for item in invoice.items if item.amount > 0}
    groups = {group["id"]: group for group in terms["groups"]}
    return (any(is_open(one, facts) or is_open(case_of(groups[one["group"]], facts), facts) for one in terms["liabilities"] if one["id"] in takers)
            or any(is_open(one, facts) and takers.intersection(one["liabilities"]) for one in terms.get("sublimits", [])))


def excesses(policy: Policy, sublimits: list[Json], bill: Bill, bed_days: int, hits: set[str]) -> list[Counter[int]]:
    """For each invoice, by the position of an item: what the sublimits of expenses leave to no liability."""
    out: list[Counter[int]] = [Counter() for _ in bill.invoices]
    for sublimit in sublimits:
        if "expense" not in sublimit:
            continue
        codes = read_ranges(sublimit.get("items", []))
        lines = [(item.outside, number, position, item) for number, invoice in enumerate(bill.invoices) for position, item in enumerate(invoice.items)
                 if policy.liability_of(bill, item, None) in sublimit["liabilities"] and (not codes or in_ranges(item.code, codes))]
        # What was returned is no longer charged, so no excess can be taken from it.
        charged: Counter[tuple[bool, int, str]] = Counter()
        for outside, number, position, item in lines:
            charged[outside, number, item.code] += item.amount - out[number][position]
        excess = charged.total() - fen(sublimit["expense"]) * (bed_days if sublimit["per"] == "bed_day" else 1)
        for outside, number, position, item in sorted(lines, reverse=True):
            taken = min(excess, item.amount - out[number][position], charged[outside, number, item.code])
            if taken > 0:
                out[number][position] += taken
                charged[outside, number, item.code] -= taken
                excess -= taken
                hits.add(f"expense per {sublimit['per']}")
    return out


class Allowances:
    """The sublimits of grants and of bills in one policy year."""

    def __init__(self) -> None:
        self.granted: dict[tuple[int, object], Counter[object]] = {}  # by sublimit and period, then by claim

    def grant(self, sublimits: list[Json], liability: int, claim: object, day: str, amount: int, hits: set[str]) -> int:
        counted = []
        for one in sublimits:
            if liability not in one["liabilities"] or "expense" in one:
                continue
            period = {"bill": claim, "day": day, "month": day[:7], "year": ""}[one["per"]]
            claims = self.granted.setdefault((id(one), period), Counter())
            counted.append(claims)
            most = fen(one["payout"]) - claims.total() if "payout" in one else amount if claim in claims or len(claims) < one["bills"] else 0
            if most < amount:
                amount = most
                hits.add(f"{'payout' if 'payout' in one else 'bills'} per {one['per']}")
        for claims in counted if amount else []:
            claims[claim] += amount
        return amount
