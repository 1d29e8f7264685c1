"""Worked cases for the terms of product format 4. Their amounts, in yuan, were known before the engine and the calculator were written."""
from __future__ import annotations

from calculator import INPATIENT, VISIT, Json
from random_years import PHARMACY, code_ranges, group, liability, product, yuan

BED, DRUG_A, DRUG_B, OTHER_DRUG, TEST = "110900001", "XL01A", "XL01B", "XB05", "250101"
WAITS = None
YEAR = {"from": "2026-01-01", "to": "2026-12-31"}


def when(**facts: object) -> Json:
    return {name: [value] for name, value in facts.items()}


def products() -> dict[str, Json]:
    def terms(name: str, deductible: Json, kind: str, *liabilities: Json, **members: object) -> tuple[str, Json]:
        listed = [liability(number, "whole_bill", 1, 1_000_000, reports=[kind]) | one for number, one in enumerate(list(liabilities) or [{}], 1)]
        return name, product(name, 20, 1_000_000, [deductible], listed, **members)

    def only(code: str) -> Json:
        return {"covered": code_ranges((code, code))}

    return dict([
        terms("million", group(1, [(10000, "1")]) | {"cases": [{"when": when(settled="no") | {"class": [0]}, "ratios": ["0.6"]}]}, INPATIENT),
        terms("away", group(1, [(15000, "0.7"), (100000, "0.8")]) | {"cases": [
            {"when": when(away="yes", referral="yes"), "ratios": ["0.6", "0.7"]},
            {"when": when(away="yes", referral="no"), "ratios": ["0.5", "0.6"]}]}, INPATIENT, {"base": "inside_catalogue"}),
        terms("grade", group(1, [(800, "0.8")], "claim") | {"cases": [{"when": when(hospital_grade="2"), "ratios": ["0.9"], "deductible": yuan(400)}]},
              INPATIENT, {"when": {"hospital_grade": ["2", "3"]}}),
        terms("visits", group(1, [(100, "0.8")], "claim"), VISIT, sublimits=[
            {"liabilities": [1], "per": "bill", "payout": yuan(300)}, {"liabilities": [1], "per": "day", "bills": 1},
            {"liabilities": [1], "per": "year", "bills": 3}]),
        terms("daily", group(1, [(0, "0.9")]), VISIT, only("X"), {}, sublimits=[
            {"liabilities": [1], "per": "day", "payout": yuan(200)}, {"liabilities": [1, 2], "per": "day", "payout": yuan(500)}]),
        terms("bed", group(1, [(0, "0.9")]), INPATIENT, sublimits=[
            {"liabilities": [1], "per": "bed_day", "expense": yuan(200), "items": code_ranges(("1109", "1109"))}]),
        terms("drugs", group(1, [(0, "0.7")]), PHARMACY, only(DRUG_A) | {"limit": yuan(30000)}, only(DRUG_B) | {"limit": yuan(80000)},
              sublimits=[{"liabilities": [1, 2], "per": "year", "payout": yuan(100000)}]),
        terms("family", group(1, [(10000, "1")], "family"), INPATIENT)])


def bill(day: str, items: int | list[tuple[str, str, int]], public: int = 0, **members: object) -> Json:
    """`items`: a total of class A, or code, class and amount of each."""
    listed = [(TEST, "A", items)] if isinstance(items, int) else items
    invoice = {"public": yuan(public), "items": [{"code": code, "class": kind, "amount": yuan(amount)} for code, kind, amount in listed]}
    return {"do": "report", "on": "2026-12-01", "from": f"2026-{day}", "to": f"2026-{day}", "invoices": [invoice], **members}


def step(action: str, stay: int, **members: object) -> Json:
    return {"do": action, "on": "2026-12-02", "stay": str(stay), **members}


def case(name: str, policy: Json, bills: list[Json], results: list[int | None], *later: Json, **totals: Json) -> Json:
    """Bills are numbered from 1. Each person has one policy, with the person's name."""
    steps = [one | {"stay": str(number), "person": one.get("person", "p"), "invoices": [one["invoices"][0] | {"number": str(number)}]}
             for number, one in enumerate(bills, 1)]
    stated: Json = {"granted": {}, "waiting": {}}
    for one, result in zip(steps, results, strict=True):
        part, amount = ("waiting", one["invoices"][0]["items"][0]["amount"]) if result is WAITS else ("granted", yuan(result or 0))
        stated[part].setdefault(one["person"], {})[one["stay"]] = amount
    policies = {one["person"]: YEAR | {"insurer": "i", "person": one["person"]} | policy for one in steps}
    amounts = {part: {key: yuan(amount) for key, amount in sums.items()} for part, sums in totals.items()}
    return {"id": f"terms-{name}", "policies": policies, "steps": [*steps, *later], "totals": stated | amounts}


def cases_of_facts() -> list[Json]:
    million, no, yes = {"product": "million"}, {"settled": "no"}, {"settled": "yes"}
    mixed = [bill("02-10", 6000, facts=no), bill("04-20", 30000, 18000), bill("06-15", 5000, facts=no), bill("08-03", 700, facts=yes)]
    unclear = [bill("03-05", 25000), bill("05-09", 20000, 7000, facts=no), bill("07-01", 28000, 14000)]
    return [
        case("1-class-0", million, [bill("03-05", 50000, facts=no)], [24000]),
        case("1-class-1", million | {"class": 1}, [bill("03-05", 50000, facts=no)], [40000]),
        case("2", million, mixed, [0, 8000, 3000, 700]),
        case("2-alone", million, [mixed[1]], [2000]),
        case("2-backwards", million, mixed[::-1], [700, 3000, 8000, 0]),
        case("3", million, unclear, [WAITS, WAITS, 4000]),
        case("3-entered", million, unclear, [9000, WAITS, 14000], step("enter", 1, facts=no)),
        case("3-class-1", million | {"class": 1}, unclear, [15000, 13000, 14000]),
        case("4", {"product": "away"}, [
            bill("02-01", 90000, 55000, facts={"away": "no"}), bill("04-01", 100000, 50000, facts={"away": "yes", "referral": "yes"}),
            bill("06-01", 70000, 30000, facts={"away": "yes", "referral": "no"}), bill("09-01", 10000, 4000, facts={"away": "yes"})],
            [14000, 30000, 22500, WAITS]),
        case("5", {"product": "grade"}, [
            *(bill(day, 10000, 6000, facts={"hospital_grade": grade}) for day, grade in (("02-01", "3"), ("04-01", "2"), ("06-01", "1"))),
            bill("08-01", 10000, 6000)], [2560, 3240, 0, WAITS])]


def cases_of_limits() -> list[Json]:
    visits = [bill(day, total, public, kind=VISIT) for day, total, public in (
        ("01-10", 90, 0), ("02-03", 400, 150), ("02-03", 260, 0), ("03-12", 900, 200), ("05-06", 350, 0), ("06-18", 500, 0))]
    family = {"product": "family", "family": "f"}
    relatives = [bill("02-10", 9000, 5000, person="child"), bill("05-12", 20000, 11000, person="mother"), bill("09-08", 8000, 5500, person="father")]
    return [
        case("6", {"product": "visits"}, visits, [0, 120, 0, 300, 200, 0]),
        case("6-late", {"product": "visits"}, [*visits, bill("01-20", 200, kind=VISIT)], [0, 120, 0, 300, 0, 0, 80],
             overpayments={"p": 120}, policies={"p": 620}, bank={"p": 620}),
        case("6-other-product", {"product": "million"}, [bill("01-10", 20000, kind=VISIT)], [0]),
        case("7", {"product": "daily"}, [bill(day, [(OTHER_DRUG, "A", drugs), (TEST, "A", tests)], kind=VISIT)
                                         for day, drugs, tests in (("03-02", 300, 100), ("03-02", 50, 400), ("03-03", 50, 400))], [290, 210, 405]),
        case("8", {"product": "bed"}, [
            bill("03-11", [(BED, "A", 3000), (TEST, "A", 17000)], 12000) | {"from": "2026-03-01"},
            bill("05-06", [(BED, "A", 250), (BED, "C", 2250), (TEST, "A", 6000)], 4000) | {"from": "2026-05-01"},
            bill("07-08", [(BED, "A", 260), (TEST, "A", 1740)], 900)], [6300, 2700, 936]),
        case("9", {"product": "drugs"}, [bill(day, items, kind=PHARMACY) for day, items in (
            ("01-15", [(DRUG_A, "C", 28000)]), ("03-15", [(DRUG_A, "C", 28000)]), ("06-15", [(DRUG_B, "C", 72000), (OTHER_DRUG, "C", 120)]),
            ("09-15", [(DRUG_B, "C", 72000)]))], [19600, 10400, 50400, 19600]),
        case("10", family, relatives, [0, 3000, 2500]),
        case("10-reversed", family, relatives, [0, 0, 1500], step("amend", 1, person="child"), overpayments={"mother": 3000, "father": 1000}),
        case("10-no-family", {"product": "family"}, relatives, [0, 0, 0])]


def worked_cases() -> tuple[dict[str, Json], list[Json]]:
    return products(), cases_of_facts() + cases_of_limits()
