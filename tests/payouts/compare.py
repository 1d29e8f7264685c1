"""Compares the payouts of the engine with those of calculator.py on random cases. README.md in this folder describes cases and answers.

A case depends on its seed alone, so that a difference can be repeated by its seed.
"""

from __future__ import annotations

import argparse
import collections
import datetime
import json
import random
import shlex
import subprocess
import sys
from typing import Any, Callable, Counter, Dict, List, Optional, Sequence

import calculator

Json = Dict[str, Any]

YEAR = 2026
SYSTEMS = ("YB-2023", "ICD-10", "H1")
OTHERS_PARTS = ("basic_pool", "serious_illness", "aid")
OWN_PARTS = ("account", "cash")

PAYABLE = "payable"
PAPER = "needed a paper"
PERSON = "needed a person"
RULED = "were decided by a ruling"
KINDS = (PAYABLE, PAPER, PERSON, RULED)


# --- values -------------------------------------------------------------------------------------------------------------------------------


def chance(rng: random.Random, percent: int) -> bool:
    return rng.randrange(100) < percent


def text_of(minor_units: int) -> str:
    return f"{minor_units // 100}.{minor_units % 100:02}"


def minor_units_of(text: str) -> int:
    return calculator.minor_units(text, 2)


def draw_code(rng: random.Random) -> str:
    code = rng.choice("ABC") + str(rng.randrange(10)) + str(rng.randrange(10))
    return code + "." + rng.choice(("x0", "")) + str(rng.randrange(10)) if chance(rng, 40) else code


def draw_codes(rng: random.Random) -> str:
    """A code in one of its forms, with another dot or none, or a pair of codes."""
    code = draw_code(rng)
    if chance(rng, 20):
        code = code.replace(".", rng.choice(("", ",", "。")))
    return code + "+" + draw_code(rng) + "*" if chance(rng, 10) else code


def wide(text: str) -> str:
    """The text in full width."""
    return "".join(chr(ord(letter) - ord("!") + ord("\uff01")) if letter.isascii() else letter for letter in text)


def spelled(rng: random.Random, text: str) -> str:
    """The text as some hospital writes it: with spaces, in lower case, or in full width."""
    if chance(rng, 50):
        return text
    letters = []
    for letter in text:
        if chance(rng, 30):
            letter = letter.lower()
        if chance(rng, 30):
            letter = wide(letter)
        if chance(rng, 10):
            letter = rng.choice((" ", "\u3000")) + letter
        letters.append(letter)
    return "".join(letters) + (" " if chance(rng, 10) else "")


# --- products -----------------------------------------------------------------------------------------------------------------------------


def draw_range(rng: random.Random, narrow: bool) -> Json:
    first = draw_code(rng)
    last = first[:2] if narrow else draw_code(rng)[: rng.randint(1, 5)]
    if last < first[: len(last)]:
        first, last = last, first
    system = rng.choice(SYSTEMS) if chance(rng, 20) else ""
    # Both ends are written in one way: the check of a product compares them as they are written.
    ways: Sequence[Callable[[str], str]] = (str, str.lower, wide)
    written = rng.choice(ways)
    return {"system": spelled(rng, system), "first": written(first), "last": written(last)}


def draw_group(rng: random.Random, number: int, scale: int) -> Json:
    deductible = rng.choice((0, rng.randrange(scale), rng.randrange(4 * scale)))
    above = deductible + (rng.randint(0, scale) if chance(rng, 20) else 0)
    tiers = []
    for _ in range(rng.randint(1, 3)):
        ratio = rng.choice(("1", "0.8", "0.5", "0.2", "0.35", "0.125", f"0.{rng.randint(1, 9999):04}"))
        tiers.append({"above": text_of(above), "ratio": ratio})
        above += rng.randint(1, 3 * scale)
    return {"id": number, "amount": text_of(deductible), "scope": rng.choice(("claim", "policy_year", "policy_year")), "tiers": tiers}


def draw_limit(rng: random.Random, scale: int) -> int:
    return rng.choice((rng.randint(1, scale), rng.randint(1, 2 * scale), rng.randint(1, 10 * scale), 1000 * scale))


def draw_liability(rng: random.Random, number: int, groups: int, scale: int) -> Json:
    by_person = chance(rng, 25)
    covered = [draw_range(rng, by_person) for _ in range(rng.randint(1, 2))]
    if chance(rng, 5 if by_person else 50):
        covered = []
    return {
        "id": number,
        "name": {"zh": f"责任{number}", "en": f"liability {number}"},
        "decider": "person" if by_person else "engine",
        "base": rng.choice(("whole_bill", "outside_catalogue")),
        "group": 0 if by_person and chance(rng, 50) else rng.randint(1, groups),
        "limit": text_of(draw_limit(rng, scale)),
        "covered": covered,
        "not_covered": [draw_range(rng, True) for _ in range(rng.choice((0, 0, 1, 2)))],
    }


def draw_product(rng: random.Random, position: int, scale: int) -> Json:
    groups = rng.randint(1, 3)
    liabilities = [draw_liability(rng, number, groups, scale) for number in range(1, rng.randint(1, 4) + 1)]
    limits = [minor_units_of(liability["limit"]) for liability in liabilities]
    product: Json = {
        "name": {"zh": f"产品{position + 1}", "en": f"product {position + 1}"},
        "currency": "CNY",
        "minor_digits": 2,
        "cover_basis": rng.choice(("admission", "discharge", "item_date")),
        "authorization": rng.choice(("standing", "per_claim")),
        "payer_rank": 10 * (position + 1),
        "premium_sources": ["cash"],
        "from": f"{YEAR}-01-01",
        "to": f"{YEAR}-12-31",
        "waiting_days": rng.randint(1, 180) if chance(rng, 10) else 0,
        "rounding": rng.choice(("half_up", "down", "half_even")),
        "total_limit": text_of(rng.choice((max(limits), max(limits), rng.randint(max(limits), sum(limits)), sum(limits)))),
        "groups": [draw_group(rng, number, scale) for number in range(1, groups + 1)],
        "liabilities": liabilities,
        "excluded_diagnoses": [],
    }
    if chance(rng, 25):
        # A payout cut to a limit of the same amount shows that "above" does not include the amount itself.
        product["person_above"] = text_of(rng.choice(limits) if chance(rng, 50) else rng.randint(1, min(max(limits), 3 * scale)))
    paths = [path for path in product if path not in ("name", "minor_digits")]
    product["provenance"] = [{"path": path, "kind": "assumed", "source": "drawn"} for path in paths]
    return product


# --- bills --------------------------------------------------------------------------------------------------------------------------------


def draw_items(rng: random.Random, invoices: int, scale: int) -> List[Json]:
    """Every invoice has an item."""
    owners = list(range(invoices)) + [rng.randrange(invoices) for _ in range(rng.randint(0, 8 - invoices))]
    rng.shuffle(owners)
    unknown = chance(rng, 15)
    items = []
    for invoice in owners:
        codes = [
            {"system": spelled(rng, rng.choice(SYSTEMS)), "code": spelled(rng, draw_codes(rng))} for _ in range(rng.choice((1, 1, 1, 2, 3)))
        ]
        items.append(
            {
                "invoice": invoice,
                "codes": codes,
                "amount": text_of(rng.choice((rng.randrange(10), rng.randrange(scale), rng.randrange(scale), rng.randrange(3 * scale)))),
                "class": "unknown" if unknown and chance(rng, 40) else rng.choice("ABCC"),
                "credit": chance(rng, 8),
            }
        )
    for item in items:
        if item["credit"] and chance(rng, 70):
            charged = rng.choice([other for other in items if other["invoice"] == item["invoice"]])
            item["codes"] = charged["codes"]
            item["class"] = rng.choice((charged["class"], "unknown"))
    return items


def total_of(items: Sequence[Json]) -> int:
    """The total of an invoice with these items. Credits that exceed the charges become charges: no invoice has a total below 0."""
    total = sum(-minor_units_of(item["amount"]) if item["credit"] else minor_units_of(item["amount"]) for item in items)
    if total >= 0:
        return total
    for item in items:
        item["credit"] = False
    return sum(minor_units_of(item["amount"]) for item in items)


def draw_parts(rng: random.Random, total: int) -> Dict[str, str]:
    """A payment split that gives the total, except for a few that lack a part. Parts of 0 may be absent."""
    parts = dict.fromkeys(OTHERS_PARTS + OWN_PARTS, 0)
    rest = total
    if chance(rng, 60):
        for part in OTHERS_PARTS:
            parts[part] = rng.choice((0, rng.randint(0, rest), rng.randint(0, rest // 2)))
            rest -= parts[part]
    parts["account"] = rng.choice((0, rng.randint(0, rest)))
    parts["cash"] = rest - parts["account"]
    stated = [part for part, amount in parts.items() if amount or chance(rng, 50)]
    if stated and chance(rng, 5):
        stated.remove(rng.choice(stated))
    return {part: text_of(parts[part]) for part in stated}


def draw_ruling(rng: random.Random, product: Json, bill: Json) -> Optional[Json]:
    """What a person enters. The expenses together are at most the whole bill."""
    if chance(rng, 40):
        return None
    rest = sum(minor_units_of(invoice["total"]) for invoice in bill["invoices"])
    classes = []
    refused = []
    for number, item in enumerate(bill["items"]):
        if chance(rng, 60 if item["class"] == "unknown" else 5):
            classes.append({"item": number, "class": rng.choice("ABC")})
        # A return follows its charge; ruling_test.cpp has the rule for refusing it.
        if chance(rng, 10) and not item["credit"]:
            refused.append(number)
    expenses = []
    for liability in product["liabilities"]:
        if chance(rng, 60 if liability["decider"] == "person" else 10):
            amount = rng.choice((rest, rng.randint(0, rest), rng.randint(0, rest // 4), rng.randint(0, rest // 4)))
            rest -= amount
            expenses.append({"liability": liability["id"], "amount": text_of(amount)})
    return {"item_classes": classes, "refused_items": refused, "expenses": expenses}


def draw_bill(rng: random.Random, products: Sequence[Json], discharged: datetime.date, scale: int) -> Json:
    invoices = []
    count = rng.choice((1, 1, 2, 3))
    items = draw_items(rng, count, scale)
    numbers = rng.sample(range(80, 120), count)
    for invoice, number in enumerate(numbers):
        total = total_of([item for item in items if item["invoice"] == invoice])
        stated_total = total + rng.randint(1, scale) if chance(rng, 2) else total
        if chance(rng, 5):
            stated_total = max(total + rng.randint(-3, 3), 0)
        code = rng.choice(("033010", "033020", "0330"))
        invoices.append({"code": code, "number": str(number), "total": text_of(stated_total), **draw_parts(rng, stated_total)})
    for item in items:
        if chance(rng, 50 if minor_units_of(item["amount"]) == 0 else 1):
            del item["amount"]
    bill: Json = {
        "admitted": (discharged - datetime.timedelta(days=rng.randint(0, 20))).isoformat(),
        "discharged": discharged.isoformat(),
        "invoices": invoices,
        "items": items,
    }
    bill["rulings"] = [draw_ruling(rng, product, bill) for product in products]
    return bill


def draw_case(seed: int) -> Json:
    rng = random.Random(seed)
    scale = rng.choice((100, 10000, 1000000, 100000000))
    products = [draw_product(rng, position, scale) for position in range(rng.randint(1, 2))]
    days = sorted(rng.sample(range(365), rng.randint(1, 6)))
    first_day = datetime.date(YEAR, 1, 1)
    return {
        "engine": rng.choice((2, 3, 3)),
        "products": products,
        "bills": [draw_bill(rng, products, first_day + datetime.timedelta(days=day), scale) for day in days],
    }


# --- comparison ---------------------------------------------------------------------------------------------------------------------------


def ask_engine(program: str, cases: Sequence[Json]) -> List[str]:
    """The engine's line for each case. The last ones are missing if the program ended early."""
    lines = "".join(json.dumps(case, ensure_ascii=False) + "\n" for case in cases)
    result = subprocess.run([program], input=lines, stdout=subprocess.PIPE, encoding="utf-8", check=False)
    if result.returncode != 0:
        print(f"{program} ended with exit code {result.returncode}")
    return result.stdout.splitlines()


def parsed(line: str) -> Any:
    try:
        return json.loads(line)
    except json.JSONDecodeError:
        return line


def kinds_of(case: Json, answer: Json) -> Counter[str]:
    kinds: Counter[str] = collections.Counter()
    for bill, results in zip(case["bills"], answer["bills"]):
        for ruling, result in zip(bill["rulings"], results):
            kinds[{"payable": PAYABLE, "needs_paper": PAPER, "needs_person": PERSON}[result["outcome"]]] += 1
            if result["outcome"] != "payable" and ruling is not None and "refused" not in result:
                kinds[RULED] += 1
    return kinds


def print_case(title: str, case: Json, engine: Any, expected: Json) -> None:
    print(title)
    print("  case:       " + json.dumps(case, ensure_ascii=False))
    print("  engine:     " + json.dumps(engine, ensure_ascii=False))
    print("  calculator: " + json.dumps(expected, ensure_ascii=False))


def print_difference(program: str, seed: int, case: Json, engine: Any, expected: Json) -> None:
    print_case(f"seed {seed}: the answers differ", case, engine, expected)
    command = ["python3", sys.argv[0], "--program", program, "--first-seed", str(seed), "--cases", "1", "--show"]
    print("  repeat:     " + " ".join(shlex.quote(word) for word in command))


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description="Compares the engine's payouts with those of calculator.py on random cases.")
    parser.add_argument("--program", required=True, help="path of baolian_payout_cases")
    parser.add_argument("--cases", type=int, default=1000, help="number of cases (default: %(default)s)")
    parser.add_argument("--first-seed", type=int, default=1, help="seed of the first case; the next ones follow (default: %(default)s)")
    parser.add_argument("--show", action="store_true", help="print each case and both answers; do not require that every kind occurs")
    return parser.parse_args()


def main() -> int:
    options = parse_options()
    seeds = range(options.first_seed, options.first_seed + options.cases)
    cases = [draw_case(seed) for seed in seeds]
    agreed = 0
    kinds: Counter[str] = collections.Counter()
    lines = ask_engine(options.program, cases)
    for seed, case, line in zip(seeds, cases, lines):
        engine = parsed(line)
        expected = calculator.answer(case)
        if engine != expected:
            print_difference(options.program, seed, case, engine, expected)
            continue
        agreed += 1
        kinds.update(kinds_of(case, expected))
        if options.show:
            print_case(f"seed {seed}: both agree", case, engine, expected)
    if len(lines) < len(cases):
        print(f"The program gave {len(lines)} answers to {len(cases)} cases. It ended at this one:")
        print_difference(options.program, seeds[len(lines)], cases[len(lines)], "no answer", calculator.answer(cases[len(lines)]))
    missing = [kind for kind in KINDS if not kinds[kind]]
    if missing and not options.show:
        print("The cases do not test enough. No decision of these kinds: " + ", ".join(missing))
    decisions = kinds[PAYABLE] + kinds[PAPER] + kinds[PERSON]
    counts = ", ".join(f"{kinds[kind]} {kind}" for kind in KINDS)
    print(f"{agreed} of {len(cases)} cases agreed, with {decisions} decisions: {counts}")
    return 0 if agreed == len(cases) and (options.show or not missing) else 1


if __name__ == "__main__":
    sys.exit(main())
