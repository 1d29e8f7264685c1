"""Random products of format 4, and random years of a household under them (README.md)."""
from __future__ import annotations

from random import Random

from calculator import INPATIENT, VISIT, Json, fen, text
from grants import later
from histories import CHANGE_DAY, FIRST_DAY, FIRST_STEP, LAST_DAY, interleaved
from random_years import CODES, PHARMACY, RANGES, code_ranges, group, liability, product, yuan

PRODUCTS = 200
YES_NO = ["yes", "no"]
STATED = {"settled": YES_NO, "hospital_grade": ["1", "2", "3", "none"], "away": YES_NO, "referral": YES_NO, "emergency": YES_NO}
CLASSES = [0, 1, 2]
KINDS = (INPATIENT, VISIT, PHARMACY)
RATIOS = ("0.125", "0.35", "0.5", "0.6667", "0.8", "1")
DEDUCTIBLES = (0, 100, 700, 2500)  # below each second tier
# Few days, so that bills share them; both sides of the end of a month, and of a change of policies.
DISCHARGES = ("2026-01-31", "2026-02-01", "2026-02-01", "2026-02-13", "2026-02-16", "2026-02-16", "2026-03-01")
MEASURES = [*(("payout", per) for per in ("bill", "day", "month", "year")), *(("bills", per) for per in ("day", "month", "year")),
            ("expense", "bill"), ("expense", "bed_day")]


class Dice(Random):
    def chance(self, probability: float) -> bool:
        return self.random() < probability

    def some(self, values: list, most: int) -> list:
        """At least one, in their order."""
        return sorted(self.sample(values, self.randint(1, min(most, len(values)))), key=values.index)


def random_when(dice: Dice) -> Json:
    facts: dict[str, list] = {**STATED, "basic_paid": YES_NO, "class": CLASSES}
    return {name: dice.some(facts[name], len(facts[name]) - 1) for name in dice.some(list(facts), 2)}


def random_group(dice: Dice, number: int) -> Json:
    scope, deductible = dice.choice(("claim", "policy_year", "policy_year", "family")), dice.choice(DEDUCTIBLES)

    def tiers() -> list[tuple[int, str]]:
        return [(above, dice.choice(RATIOS)) for above in (deductible, 3000, 7000)[:1 if scope == "family" else dice.randint(1, 3)]]

    out = group(number, tiers(), scope)
    if scope != "family" and dice.chance(0.3):
        out["pre_existing_tiers"] = group(number, tiers())["tiers"]
    named: set[str] = set()
    for _ in range(dice.choice((0, 1, 2, 3))):
        case: Json = {"when": random_when(dice)}
        # A case with a fact of its own in each earlier one is never hidden.
        if named.intersection(case["when"]):
            continue
        named.update(case["when"])
        for prefix in ("", "pre_existing_"):
            if f"{prefix}tiers" in out:
                case[f"{prefix}ratios"] = [dice.choice(("0", *RATIOS)) for _ in out[f"{prefix}tiers"]]
        if scope != "family" and dice.chance(0.4):
            case["deductible"] = yuan(dice.choice(DEDUCTIBLES))
        out.setdefault("cases", []).append(case)
    return out


def random_liability(dice: Dice, number: int, deductible: int, is_last: bool) -> Json:
    out = liability(number, dice.choice(("whole_bill", "whole_bill", "outside_catalogue", "inside_catalogue")), deductible,
                    dice.choice((3000, 20000, 100000)), reports=[kind for kind in (INPATIENT, PHARMACY, VISIT) if dice.chance(0.8)] or [VISIT])
    if not is_last and dice.chance(0.6):
        out["covered"] = code_ranges(*dice.some(list(RANGES), 2))
    return out | ({"when": random_when(dice)} if dice.chance(0.3) else {})


def random_sublimit(dice: Dice, liabilities: list[int]) -> Json:
    measure, per = dice.choice(MEASURES)
    most = 40_000 if per == "bed_day" else 300_000
    out: Json = {"liabilities": dice.some(liabilities, 3), "per": per, measure: dice.randint(1, 2) if measure == "bills" else text(dice.randint(1, most))}
    if measure == "expense" and dice.chance(0.5):
        out["items"] = code_ranges(*dice.some(list(RANGES), 3))
    return out | ({"when": random_when(dice)} if dice.chance(0.25) else {})


def random_product(number: int) -> Json:
    dice = Dice(f"terms {number}")
    groups = [random_group(dice, one) for one in range(1, dice.randint(1, 2) + 1)]
    numbers = list(range(1, len(groups) + dice.randint(0, 2) + 1))
    liabilities = [random_liability(dice, one, one if one <= len(groups) else dice.choice(groups)["id"], one == numbers[-1]) for one in numbers]
    classes: list[Json] = [{"id": one, "name": {"zh": f"版本{one}", "en": f"class {one}"}} for one in CLASSES]
    if groups[0]["scope"] != "family":
        classes[1]["deductibles"] = [{"group": 1, "amount": yuan(dice.choice(DEDUCTIBLES))}]
    classes[2]["limits"] = [{"liability": 1, "amount": yuan(dice.choice((0, 1000)) if len(numbers) > 1 else 1000)}]
    members: Json = {"classes": classes, "rounding": dice.choice(("half_up", "down", "half_even")),
                     "cover_basis": dice.choice(("admission", "discharge", "item_date"))}
    if sublimits := [random_sublimit(dice, numbers) for _ in range(dice.randint(0, 4))]:
        members["sublimits"] = sublimits
    if any("pre_existing_tiers" in one for one in groups):
        members["pre_existing"] = code_ranges(("C00", "C97"))
    if dice.chance(0.15):
        daily = liability(len(numbers) + 1, "", 0, 1000, reports=[INPATIENT], benefit={"per": "day", "amount": "80.00"}, when=random_when(dice))
        liabilities.append({key: value for key, value in daily.items() if key not in ("base", "group")})
    return product(f"terms_{number}", 10 + number % 4, max(fen(one["limit"]) for one in liabilities) // 100, groups, liabilities, **members)


def products() -> dict[str, Json]:
    """The same for every seed."""
    return {f"terms_{number}": random_product(number) for number in range(PRODUCTS)}


class TermsYear:
    def __init__(self, seed: int, terms: dict[str, Json]) -> None:
        self.seed, self.terms, self.dice = seed, terms, Dice(f"terms year {seed}")
        self.policies: dict[str, Json] = {}
        self.early: list[Json] = []

    def add_payer(self, insurer: str, persons: str) -> None:
        dice, ranks = self.dice, {self.terms[one["product"]]["payer_rank"] for one in self.policies.values()}
        chosen = dice.choice([name for name, one in self.terms.items() if one["payer_rank"] not in ranks])
        for person in persons:
            name = insurer + person
            policy = self.policies[name] = {"product": chosen, "insurer": insurer, "person": person, "class": dice.choice(CLASSES),
                                            "from": FIRST_DAY, "to": LAST_DAY, **({"family": "f"} if dice.chance(0.85) else {})}
            if dice.chance(0.15):
                self.policies[f"{name}2"] = policy | {"from": later(CHANGE_DAY, 1), "class": dice.choice(CLASSES)}
                self.early += [{"do": "end", "policy": name, "last_day": CHANGE_DAY}, {"do": "enrol", "policy": f"{name}2"}]

    def invoice(self, number: str, first: str, days: int) -> Json:
        dice, most = self.dice, self.dice.choice((30_000, 200_000, 600_000))
        items = [{"class": dice.choice("ABC"), "amount": text(dice.randint(100, most)), "code": code, "day": later(first, dice.randint(0, days))}
                 for code in dice.sample(CODES, dice.randint(1, 4))]
        if dice.chance(0.25):
            charge = dice.choice(items)
            items.insert(dice.randint(0, len(items)), charge | {"amount": text(-dice.randint(1, fen(charge["amount"]) - 1))})
        inside = sum(fen(item["amount"]) for item in items if item["class"] != "C")
        return {"number": number, "public": text(inside * dice.choice((0, 0, 30, 70)) // 100), "aid": dice.chance(0.15), "items": items}

    def stay(self, number: int, person: str) -> list[Json]:
        dice, kind, last = self.dice, self.dice.choice((INPATIENT, INPATIENT, VISIT, *KINDS)), self.dice.choice(DISCHARGES)
        days, facts = dice.randint(0, 9) if kind == INPATIENT else 0, {name: dice.choice(values) for name, values in STATED.items()}
        steps: list[Json] = []
        for version in range(dice.choice((1, 1, 1, 2, 3))):
            count = 0 if version and steps[-1]["invoices"] and dice.chance(0.3) else dice.choice((1, 1, 2, 3))
            steps.append({"do": "amend" if version else "report", "kind": kind, "from": later(last, -days), "to": last, "pre_existing": dice.chance(0.3),
                          "facts": {name: value for name, value in facts.items() if dice.chance(0.8)},
                          "invoices": [self.invoice(f"{number}{version}{index}", later(last, -days), days) for index in dice.sample(range(9), count)]})
        # While a correction waits, the decision on an older version stands. The calculator knows only the newest one.
        if len(steps) > 1 or dice.chance(0.6):
            steps.insert(dice.randint(1, len(steps)), {"do": "enter", "facts": facts})
        return [step | {"stay": f"s{number}", "person": person} for step in steps]

    def make(self) -> Json:
        dice = self.dice
        persons = "xyz"[:dice.choice((1, 1, 2, 3))]
        for insurer in "abc"[:dice.choice((1, 1, 2, 2, 3))]:
            self.add_payer(insurer, persons)
        steps = interleaved(dice, [self.stay(number, dice.choice(persons)) for number in dice.sample(range(1, 10), dice.randint(2, 7))])
        return {"id": f"terms-year-{self.seed}", "policies": self.policies,
                "steps": [step | {"on": CHANGE_DAY} for step in self.early] + [step | {"on": FIRST_STEP} for step in steps]}
