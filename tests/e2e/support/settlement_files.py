"""Reads files of settlement cases, and compares what was played with what they state (tests/settlement/README.md)."""
from __future__ import annotations

import json
import sys
from collections import Counter
from dataclasses import dataclass, field
from datetime import date
from itertools import zip_longest
from pathlib import Path
from random import Random
from typing import Any

ROOT = Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "tests" / "settlement"))
from calculator import INPATIENT, VISIT, fen, text  # noqa: E402
from grants import Calculation, current, years_of  # noqa: E402
from histories import History, products as history_products, shuffled  # noqa: E402
from random_years import fixed_products, open_amount  # noqa: E402
from terms_cases import worked_cases  # noqa: E402
from terms_years import TermsYear, products as terms_products  # noqa: E402

__all__ = ["ROOT", "BadFile", "Case", "Json", "Played", "differences", "fen", "fixed_products", "open_amount", "read_cases", "text", "years_of"]

Json = dict[str, Any]
SHARED_PRODUCTS = ROOT.parent / "shared/data/settlement/products"
BY_CLAIM = ("granted", "waiting")  # the totals that are the same in every order
AMOUNTS = ("pays", "difference", "kept", "patient_pays")
STEPS_OF_STAYS = ("report", "amend", "decide", "leave", "money_back", "enter")
STEPS_OF_HISTORIES = ("consent", "enrol", "end", "stop", "start")
KINDS = (INPATIENT, VISIT, "special_outpatient", "therapy_course", "pharmacy_sale")


class BadFile(Exception):
    """A file or a program cannot be used."""


@dataclass
class Case:
    """All defaults are filled in. Each policy has the `file` of its product, and each item a `name`."""
    name: str
    policies: dict[str, Json]
    steps: list[Json]
    totals: Json
    is_rushed: bool = False  # a step can come before the nodes are at rest
    hits: Counter[str] = field(default_factory=Counter)  # of the calculator

    @property
    def is_history(self) -> bool:
        return "granted" in self.totals

    def calculation(self, done: int) -> Calculation:
        """After so many steps."""
        return Calculation(*current(self.policies, self.steps, done))

    def grants(self, done: int) -> dict[str, int]:
        return self.calculation(done).granted

    def in_order(self, number: int) -> Case:
        name = f"{self.name}/{number}"
        totals = {part: sums for part, sums in self.totals.items() if part in BY_CLAIM}
        return Case(name, self.policies, shuffled(self.steps, Random(name)), totals, True, self.hits)


@dataclass
class Played:
    """In the form of the file, with amounts in fen. After an error, the later results and the totals are missing."""
    results: list[list[Json]] = field(default_factory=list)
    totals: Json | None = None
    error: str | None = None


def need(held: object, what: str) -> None:
    if not held:
        raise ValueError(what)


def complete_bill(step: Json, first: Json) -> None:
    step.setdefault("kind", first.get("kind", INPATIENT))
    step.setdefault("by", first.get("by", "hospital-a"))
    need(step["kind"] in KINDS, f"`kind` must be one of {', '.join(KINDS)}")
    for end in ("from", "to"):
        step.setdefault(end, first.get(end, step["on"]))
        date.fromisoformat(step[end])
    for invoice in step.setdefault("invoices", []):
        invoice["number"] = str(invoice["number"])
        fen(invoice.setdefault("public", "0.00"))
        for index, item in enumerate(invoice["items"], 1):
            need(item["class"] in ("A", "B", "C"), "`class` must be A, B or C")
            # A return with the name of a charge of another class would need an adjuster.
            item["name"] = f"{'return' if fen(item['amount']) < 0 else 'charge'} {index}"


def complete_step(step: Json, policies: Json, reports: dict[str, Json], is_history: bool) -> None:
    date.fromisoformat(step["on"])
    if is_history and step["do"] in STEPS_OF_HISTORIES:
        if "policy" in step or "by" not in step or step["do"] not in ("stop", "start"):
            need(step["policy"] in policies, f"there is no policy {step['policy']}")
        if step["do"] == "end":
            date.fromisoformat(step["last_day"])
        return
    for name in ("paid", "refund", "amount"):
        fen(step.get(name, "0"))
    need(step["do"] in STEPS_OF_STAYS and not (is_history and step["do"] == "decide"), f"`do` cannot be {step['do']}")
    need((step["stay"] in reports) != (step["do"] == "report"), f"stay {step['stay']} must be reported first, and once")
    if step["do"] in ("report", "amend"):
        complete_bill(step, reports.setdefault(step["stay"], step))
    elif step["do"] not in ("leave", "enter"):
        need(step["policy"] in policies, f"there is no policy {step['policy']}")
    for entry in step.get("result") or []:
        for name in AMOUNTS:
            fen(entry.get(name, "0"))


def read_case(raw: Json, folders: list[Path], products: dict[str, str]) -> Case:
    place = "policies"
    try:
        for name, policy in raw["policies"].items():
            product = policy["product"]
            if product not in products:
                found = [path for folder in folders if (path := folder / f"{product}.json").is_file()]
                need(found, f"{product}.json is not in {folders[0]}")
                products[product] = str(found[0].resolve())
            need(date.fromisoformat(policy["from"]) <= date.fromisoformat(policy["to"]), f"{name} ends before it begins")
            policy["file"] = products[product]
            policy.setdefault("insurer", name)
        reports: dict[str, Json] = {}
        for number, step in enumerate(raw["steps"], 1):
            place = f"step {number}"
            complete_step(step, raw["policies"], reports, "granted" in raw.get("totals", {}))
        place = "totals"
        stated = dict(raw.get("totals", {}))
        for part in BY_CLAIM if "granted" in stated else ():
            stated[part] = {f"{policy} {stay}": amount for policy, stays in stated.get(part, {}).items() for stay, amount in stays.items()}
        totals = {part: {key: fen(amount) for key, amount in sums.items()} for part, sums in stated.items()}
        return Case(str(raw["id"]), raw["policies"], raw["steps"], totals)
    except (KeyError, ValueError, TypeError, AttributeError) as error:
        raise ValueError(f"{place}: {error} is missing" if isinstance(error, KeyError) else f"{place}: {error}") from None


def read_cases(files: list[Path]) -> list[Case]:
    cases = []
    folders = [SHARED_PRODUCTS]
    for path in files:
        folders.insert(0, path.parent / "products")
        products: dict[str, str] = {}
        place = ""
        try:
            listed = json.loads(path.read_text(encoding="utf-8"))
            need(isinstance(listed, list) and all(isinstance(raw, dict) for raw in listed), "the file must be a list of cases")
            for number, raw in enumerate(listed, 1):
                place = f", case {raw.get('id', number)}"
                cases.append(read_case(raw, folders, products))
        except (OSError, ValueError) as error:
            raise BadFile(f"{path}{place}: {error}") from None
    return cases


def write_products(folder: Path, terms: dict[str, Json] | None = None) -> dict[str, Json]:
    """By default those of the random histories."""
    terms = terms or history_products()
    for name, one in terms.items():
        (folder / f"{name}.json").write_text(json.dumps(one), encoding="utf-8")
    return terms


def calculated(raw: Json, folder: Path) -> Case:
    """A history with the grants of the calculator. If the history states its own, they must be equal."""
    files = {one["product"]: f"{folder}/{one['product']}.json" for one in raw["policies"].values()}
    case = read_case({"totals": {"granted": {}}} | raw, [], files)
    result = case.calculation(len(case.steps))
    totals = case.totals | {"granted": result.granted, "waiting": result.waiting}
    if "totals" in raw and (wrong := differences(case, Played(totals=totals))):
        raise BadFile(f"the calculator fails {case.name}: {'; '.join(wrong)}")
    case.totals, case.hits = totals, result.hits
    return case


def random_histories(seeds: list[int], folder: Path) -> list[Case]:
    terms = write_products(folder)
    return [calculated(History(seed, terms).make(), folder) for seed in seeds]


def cases_of_format_4(seeds: range, folder: Path) -> list[Case]:
    """The worked cases, and random years."""
    products, worked = worked_cases()
    write_products(folder, products)
    terms = write_products(folder, terms_products())
    return [calculated(raw, folder) for raw in [*worked, *(TermsYear(seed, terms).make() for seed in seeds)]]


def shown(value: object) -> str:
    return text(value) if isinstance(value, int) else "nothing" if value is None else str(value)


def entry_differences(stated: Json | None, found: Json | None) -> list[str]:
    def summary(entry: Json | None) -> str:
        return " ".join(f"{name} {shown(value)}" for name, value in entry.items()) if entry else "no decision"

    if stated is None or found is None or stated.get("outcome") != found.get("outcome"):
        return [f"{summary(found)}, right: {summary(stated)}"]
    right = {name: fen(value) if name in AMOUNTS else value for name, value in stated.items()}
    if "pays" in right:
        right.setdefault("kept", 0)
    claim = f"{stated['policy']} {stated['stay']} " if "policy" in stated else ""
    return [f"{claim}{name} {shown(found.get(name))}, right: {shown(value)}" for name, value in right.items() if found.get(name) != value]


def by_claim(entries: list[Json]) -> dict[tuple[str, str], list[Json]]:
    """Decisions on different claims that follow from one step have no order."""
    out: dict[tuple[str, str], list[Json]] = {}
    for entry in entries:
        out.setdefault((entry.get("policy", ""), entry.get("stay", "")), []).append(entry)
    return out


def differences(case: Case, played: Played) -> list[str]:
    """Each wrong value beside the right one."""
    out = []
    for number, (step, result) in enumerate(zip(case.steps, played.results), 1):
        if "result" not in step:
            continue
        stated, found = by_claim(step["result"] or []), by_claim(result)
        for claim in stated | found:
            for pair in zip_longest(stated.get(claim, []), found.get(claim, [])):
                out += [f"WRONG in step {number} ({step['do']}): {line}" for line in entry_differences(*pair)]
    if played.totals is None:
        number = len(played.results) + 1
        return [*out, f"FAILED in {f'step {number}' if number <= len(case.steps) else 'the totals'}: {played.error}"]
    for part, sums in case.totals.items():
        totals = played.totals.get(part, {})
        out += [f"WRONG in the totals: {part} {key} {text(totals.get(key, 0))}, right: {text(sums.get(key, 0))}"
                for key in sums | totals if totals.get(key, 0) != sums.get(key, 0)]
    return out + ([f"WRONG at the end: {played.error}"] if played.error else [])
