"""Reads files of settlement cases, and compares what was played with what they state (tests/settlement/README.md)."""
from __future__ import annotations

import json
import sys
from dataclasses import dataclass, field
from datetime import date
from itertools import zip_longest
from pathlib import Path
from random import Random
from typing import Any

ROOT = Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "tests" / "settlement"))
from calculator import INPATIENT, fen, text  # noqa: E402
from grants import current, grants, years_of  # noqa: E402
from histories import History, products as history_products, shuffled  # noqa: E402
from random_years import fixed_products, open_amount  # noqa: E402

__all__ = ["ROOT", "BadFile", "Case", "Json", "Played", "differences", "fen", "fixed_products", "open_amount", "read_cases", "text", "years_of"]

Json = dict[str, Any]
SHARED_PRODUCTS = ROOT.parent / "shared/data/settlement/products"
AMOUNTS = ("pays", "difference", "kept", "patient_pays")
STEPS_OF_STAYS = ("report", "amend", "decide", "leave", "money_back")
STEPS_OF_HISTORIES = ("consent", "enrol", "end", "stop", "start")
KINDS = (INPATIENT, "special_outpatient", "therapy_course", "pharmacy_sale")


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

    @property
    def is_history(self) -> bool:
        return "granted" in self.totals

    def grants(self, done: int) -> dict[str, int]:
        """By the calculator, after so many steps."""
        return grants(*current(self.policies, self.steps, done))

    def in_order(self, number: int) -> Case:
        name = f"{self.name}/{number}"
        return Case(name, self.policies, shuffled(self.steps, Random(name)), {"granted": self.totals["granted"]}, is_rushed=True)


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
    elif step["do"] != "leave":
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
        if "granted" in stated:
            stated["granted"] = {f"{policy} {stay}": amount for policy, stays in stated["granted"].items() for stay, amount in stays.items()}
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


def write_products(folder: Path) -> dict[str, Json]:
    """Those of the random histories."""
    terms = history_products()
    for name, one in terms.items():
        (folder / f"{name}.json").write_text(json.dumps(one), encoding="utf-8")
    return terms


def calculated(raw: Json, folder: Path) -> Case:
    """A history with the grants of the calculator."""
    files = {one["product"]: f"{folder}/{one['product']}.json" for one in raw["policies"].values()}
    case = read_case(raw | {"totals": {"granted": {}}}, [], files)
    case.totals["granted"] = case.grants(len(case.steps))
    return case


def random_histories(seeds: list[int], folder: Path) -> list[Case]:
    terms = write_products(folder)
    return [calculated(History(seed, terms).make(), folder) for seed in seeds]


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
