"""Classes, waiting periods, lists, pre-existing diseases and fixed benefits on a network, over two years (docs/spec/products.md)."""
from __future__ import annotations

import argparse
import csv
import itertools
import json
import shutil
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from support import network
from support.network import bundles, check
from support.settlement_files import Json, fen, text
from support.settlement_network import Calendar, City, bill, calendar

HOSPITAL, CLERK = "hospital-c", "hospital-c-registrar"
INSURER, ADJUSTER, REVIEWER, OFFICER = "insurer-0", "insurer-0-adjuster", "insurer-0-reviewer", "insurer-0-registrar"
CLASSES = {"standard": "1", "two_years": "2", "three_years": "3"}
# The cover before the one that begins on 2026-09-01: without a gap, and with gaps of 30 and 31 days.
EARLIER_COVER = {"S2": ("2025-09-01", "2026-08-31"), "S3": ("2025-08-02", "2026-08-01"), "S4": ("2025-08-01", "2026-07-31")}
OLD_DRUG, NEW_DRUG = "XL01AA01", "XL01BB02"
NUMBERS = itertools.count(1)


class Scene:
    def __init__(self, city: City, days: Calendar, data: Path) -> None:
        self.city, self.net, self.days = city, city.net, days
        self.folder = Path(shutil.copytree(data, city.net.root / "products", copy_function=shutil.copyfile))
        self.folder.chmod(0o700)
        with open(data / "payouts.tsv", encoding="utf-8") as file:
            self.rows = list(csv.DictReader(file, delimiter="\t"))
        self.persons: dict[str, str] = {}
        self.products: dict[str, str] = {}
        self.stays: dict[tuple[str, str], Stay] = {}

    def person(self, case: str) -> str:
        return self.persons.setdefault(case, f"99999920050312{len(self.persons) + 1:04}")

    def terms(self, name: str) -> Json:
        return json.loads((self.folder / f"{name}.json").read_text(encoding="utf-8"))

    def write(self, name: str, content: Json) -> Path:
        file = self.folder / f"{name}.json"
        file.write_text(json.dumps(content), encoding="utf-8")
        return file

    def enrol(self, product: str, covers: dict[str, Json], version: int = 1) -> None:
        terms = {"purposes": ["HPAYMT"], "classes": ["bill"]}
        persons = [self.person(case) for case in covers]
        self.city.ask("bureau-officer", "/v1/agreed-lists", {"persons": persons, "grantee": self.net.institution(INSURER), "to": "2031-01-01", **terms})
        lines = [{"person": {"value": person}, **cover} for person, cover in zip(persons, covers.values())]
        answer = self.city.ask(OFFICER, "/v1/policies", {"product": self.products[product], "version": version, "lines": lines, **terms})
        check(answer["attested"], f"the consents are not confirmed: {answer['lines']}")
        self.city.follow(HOSPITAL, INSURER)

    def go_to(self, day: str) -> None:
        """The evaluators make the keys of a new year when it has come."""
        self.days.go_to(date.fromisoformat(day))
        probe = {"person": {"value": "999999198504040044"}}
        self.city.wait("pseudonyms after the jump", lambda: self.city.try_to_ask(CLERK, "/v1/counter/cover", probe)[0])

    def pass_days(self, count: int) -> None:
        self.days.go_to(self.days.today + timedelta(count))


class Stay:
    def __init__(self, scene: Scene, case: str, admitted: str, discharged: str, diagnosis: str, items: list[Json], public: str = "0") -> None:
        self.scene, self.city, self.person = scene, scene.city, scene.person(case)
        self.number, self.diagnosis = f"ZY-{next(NUMBERS):06}", diagnosis
        self.step: Json = {"from": admitted, "to": discharged, "invoices": [{"number": "1", "public": public, "items": items}]}
        self.version = 1
        self.id = self.claim = ""

    def bundle(self) -> Json:
        out = bill(self.number, self.person, self.step, self.version)
        bundles.resources(out, "Condition")[0]["code"]["coding"][0]["code"] = self.diagnosis
        return out

    def preview(self) -> Json:
        return self.city.ask(CLERK, "/v1/counter/preview", self.bundle())

    def settle(self) -> Stay:
        split = self.city.settle(HOSPITAL, self.bundle(), anyway=True)  # stays of one person may overlap
        self.id, self.claim = split["stay"], split["payers"][0]["claim"]
        return self

    def correct(self, items: list[Json], **step: str) -> Stay:
        self.step |= step
        self.step["invoices"][0]["items"] = items
        self.version += 1
        return self.settle()

    def split(self) -> Json:
        return self.city.ask(CLERK, f"/v1/stays/{self.id}")

    def payer(self, state: str = "agreed", **values: int) -> Json:
        def probe() -> Json | None:
            payer = self.split()["payers"][0]
            return payer if payer["state"] == state else None

        try:
            found = self.city.wait(f"the payer of {self.number} is {state}", probe)
        except network.Failed:
            print(self.city.try_to_ask(ADJUSTER, f"/v1/claims/{self.claim}/explanation"))
            raise
        check(all(found[name] == value for name, value in values.items()), f"{self.number}: {found}, not {values}")
        return found

    def leave(self) -> Json:
        """The patient pays what is due."""
        split = self.split()
        total = split["paid_fen"] + split["due_now_fen"]
        return self.city.ask(CLERK, f"/v1/stays/{self.id}/leave", {"paid_out_fen" if total < 0 else "paid_fen": abs(total)})

    def review(self, *options: Any, by: str = ADJUSTER, fine: tuple[int, ...] = (0,)) -> Json:
        self.city.wait("the claim is in review", lambda: self.city.claim(INSURER, self.claim).get("state") == "in_review")
        return self.scene.net.cli(by, "claim", "review", self.claim, *options, fine=fine)

    def options(self) -> Json:
        self.city.follow(INSURER, HOSPITAL)
        return self.city.ask(ADJUSTER, f"/v1/claims/{self.claim}/options", {})

    def recompute(self) -> list[Json]:
        self.city.follow(INSURER, HOSPITAL)
        answer = self.city.ask(ADJUSTER, f"/v1/claims/{self.claim}/recompute", {})
        failed = [one["what"] for decision in answer["decisions"] for one in decision["checks"] if not one["holds"]]
        check(answer["holds"] and answer["decisions"], f"{self.number}: {failed}")
        return answer["decisions"]


def charge(amount: str, catalogue_class: str = "C", **more: str) -> Json:
    return {"name": f"费用 {catalogue_class}", "class": catalogue_class, "amount": amount, **more}


def payouts_of(options: Json) -> dict[str, int]:
    (question,) = options["questions"]
    return {one["choice"]: one["payable_fen"] for one in question["choices"]}


def play(scene: Scene, *products: str) -> None:
    """The bills of a person in their order, and the persons side by side."""
    def play_case(rows: list[Json]) -> None:
        for row in rows:
            amounts = {"A": fen(row["total"]) - fen(row["class_c"]), "C": fen(row["class_c"])}
            items = [charge(text(amount), name) for name, amount in amounts.items() if amount]
            stay = Stay(scene, row["case"], row["admitted"], row["discharged"], row["diagnosis"], items, row["paid_by_basic"])
            scene.stays[row["case"], row["bill"]] = stay
            benefit = 0 if row["liability_2"] == "-" else fen(row["liability_2"])
            stay.settle().payer(pays_fen=fen(row["pays"]), benefit_fen=benefit)
            stay.leave()
            check(stay.recompute()[-1]["benefit_fen"] == benefit, f"the insurer has the benefit of {row}")

    rows = [row for row in scene.rows if row["product"] in products]
    with ThreadPoolExecutor(3) as threads:
        list(threads.map(play_case, [list(case) for _, case in itertools.groupby(rows, lambda row: row["case"])]))
    print(f"{len(rows)} payouts of {', '.join(products)}", flush=True)


def drug_list(*codes: str) -> Json:
    return {"kind": "items", "name": {"zh": "特药目录", "en": "drugs"}, "entries": [{"system": "", "first": code, "last": code} for code in codes]}


def publish(scene: Scene) -> None:
    net = scene.net
    scene.products["city"] = net.cli(ADJUSTER, "product", "publish", scene.folder / "huhuibao-2025.json")["product"]
    first = net.cli(ADJUSTER, "product", "publish", scene.write("student-2025", scene.terms("student-2026") | {"from": "2025-08-01", "to": "2026-08-31"}))
    scene.products["student"] = first["product"]
    diseases = first["lists"][0]["catalog"]
    drugs = scene.terms("employer-2027") | {"from": "2026-01-01", "to": "2026-01-01"}
    for name, problem in (("1" * 64, "is not published"), (diseases, "is of the kind diagnoses")):
        drugs["liabilities"][0]["lists"] = {"items": name}
        refused = net.cli(ADJUSTER, "product", "publish", scene.write("drugs", drugs), fine=(1, 2, 3))
        check(problem in refused["message"], f"a product with a wrong list: {refused}")
    drugs["liabilities"][0]["lists"] = {"items": scene.write("list-drugs", drug_list(OLD_DRUG)).name}
    scene.products["drugs"] = net.cli(ADJUSTER, "product", "publish", scene.write("drugs", drugs))["product"]
    net.cli(OFFICER, "catalog", "publish", bundles.EXAMPLES / "catalog" / "icd10-clinical-to-insurance.json", fine=(3,))

    classes = {row["case"]: CLASSES[row["policy"]] for row in scene.rows if row["policy"] in CLASSES} | {"silent": "1"}
    scene.enrol("city", {case: {"from": "2025-07-01", "to": "2026-06-30", "class": one} for case, one in classes.items()})
    scene.enrol("student", {case: {"from": begin, "to": end} for case, (begin, end) in EARLIER_COVER.items()})
    scene.enrol("drugs", {"drugs": {"from": "2026-01-01", "to": "2026-12-31"}})
    treated = {row["case"] for row in scene.rows if row["pre_existing"] == "yes"}
    # A treatment on the first day of cover is not an earlier one.
    lines = [f"{scene.person(case)},{'2025-06-30' if case in treated else '2025-07-01'},E11.900" for case in classes]
    (net.root / "treatments.csv").write_text("\n".join(["person,day,diagnosis", *lines]), encoding="utf-8")


def city_insurance(scene: Scene) -> None:
    scene.go_to("2026-02-05")
    play(scene, "huhuibao-2025")
    asked = json.dumps(scene.net.cli("bureau-auditor", "audit", "staff"))
    with_disease = {key for key, stay in scene.stays.items() if stay.diagnosis in ("I25", "C34", "J44")}
    check({key for key, stay in scene.stays.items() if stay.claim in asked} == with_disease, "the bureau is asked, and records it, only for a listed disease")
    preview = Stay(scene, "H4", "2026-02-01", "2026-02-03", "K80", [charge("1000.00")]).preview()
    check(preview["payers"][0]["pays_fen"] == 70_000, f"a preview knows the class: {preview}")


def review_overrules_bureau(scene: Scene) -> None:
    stay = scene.stays["H1", "2"]
    scene.net.cli(CLERK, "claim", "request-review", stay.claim, "--reference", "R-1")
    options = stay.options()
    check(options["pre_existing"] and payouts_of(options) == {"no": 700_000, "yes": 500_000}, f"the desk asks again: {options['questions']}")
    shown = scene.net.run(scene.net.programs.cli, "--profile", scene.net.profile(ADJUSTER), "claim", "options", stay.claim).stdout
    check("--pre-existing no" in shown and "--pre-existing yes" in shown, f"each answer has its option: {shown}")
    first = stay.review("--reason", "此前的就诊记录属于他人", "--pre-existing", "no")
    stay.review("--proposal", first["content_hash"], by=REVIEWER)
    scene.city.wait("the review pays", lambda: stay.split()["payers"][0]["pays_fen"] == 700_000)
    stay.recompute()
    later = Stay(scene, "H1", "2026-02-02", "2026-02-04", stay.diagnosis, [charge("1000.00")]).settle()
    later.payer("person_decides")
    later.leave()
    told = [one["text_en"] for one in later.options()["doubts"] if one["code"] == "history_ruled"]
    check(len(told) == 1 and stay.claim[:8] in told[0] and "was not treated" in told[0], f"the desk names the ruling: {told}")
    refused = str(later.review("--reason", "已核对", fine=(1, 2, 3)))
    check(f"{stay.claim[:8]} of this person, adjusters ruled --pre-existing no" in refused, f"the bureau's answer is not used: {refused}")
    later.review("--reason", "沿用复核结论", "--pre-existing", "no")
    later.payer(pays_fen=70_000)
    later.recompute()


def silent_bureau(scene: Scene) -> None:
    scene.city.pause("bureau")
    stay = Stay(scene, "silent", "2026-02-01", "2026-02-03", "I25", [charge("22000.00")])
    check(stay.preview()["payers"][0]["state"] == "person_decides", "a preview cannot know the history")
    stay.settle().leave()
    scene.city.wait("the insurer says why it waits",
                    lambda: "no bureau has answered" in json.dumps(scene.city.try_to_ask(ADJUSTER, f"/v1/claims/{stay.claim}/explanation")))
    scene.pass_days(2)
    time.sleep(1.5)
    stay.payer("no_answer")
    scene.pass_days(2)
    stay.payer("person_decides")
    check("--pre-existing" in str(stay.review("--reason", "已核对", fine=(1, 2, 3))), "the adjuster must answer")
    stay.review("--reason", "病历记载两年前已确诊", "--pre-existing", "yes")
    stay.payer(pays_fen=500_000, by_bank_fen=500_000)
    # The bureau would say no.
    scene.city.resume("bureau")
    scene.net.kill(INSURER)
    scene.net.start(INSURER)
    stay.correct([charge("24000.00")]).payer(pays_fen=600_000)
    stay.recompute()


def drug_joins_in_june(scene: Scene) -> None:
    scene.go_to("2026-06-10")
    net, file = scene.net, scene.write("list-drugs", drug_list(OLD_DRUG, NEW_DRUG))
    net.cli(ADJUSTER, "catalog", "publish", file, fine=(3,))
    net.cli("bureau-officer", "catalog", "publish", file, fine=(3,))
    check(net.cli(OFFICER, "catalog", "publish", file)["version"] == 2, "the next version")
    check(net.cli(OFFICER, "catalog", "publish", file)["unchanged"], "the same entries make no version")
    old = scene.write("list-drugs", drug_list(OLD_DRUG))
    net.cli(OFFICER, "product", "publish", scene.write("more-drugs", scene.terms("drugs") | {"payer_rank": 21}))
    check(len(net.cli(CLERK, "catalog", "show", old)["versions"]) == 2, "an old file beside a product takes nothing out of the list")

    def sale(day: str, code: str) -> Stay:
        return Stay(scene, "drugs", day, day, "K35", [charge("1300.00", code=code)]).settle()

    scene.go_to("2026-06-11")
    for stay in (sale("2026-06-08", OLD_DRUG), sale("2026-06-11", NEW_DRUG)):
        stay.payer(pays_fen=90_000)
        stay.recompute()
    early = sale("2026-06-10", NEW_DRUG)
    early.payer("person_decides")
    check("item_not_listed" in [one["code"] for one in early.options()["doubts"]], "the day of the publication has the old list")


def students_and_employees(scene: Scene) -> None:
    net = scene.net
    net.cli(ADJUSTER, "product", "publish", scene.folder / "student-2026.json", "--product", scene.products["student"], "--version-number", 2)
    scene.products["employer"] = net.cli(ADJUSTER, "product", "publish", scene.folder / "employer-2027.json")["product"]
    scene.enrol("student", {case: {"from": "2026-09-01", "to": "2027-08-31"} for case in (*(f"S{n}" for n in range(1, 6)), "injured", "ill", "twice")}, version=2)
    scene.enrol("employer", {"E1": {"from": "2027-01-01", "to": "2027-12-31"}})
    scene.products["later"] = net.cli(ADJUSTER, "product", "publish", scene.write("later", scene.terms("employer-2027") | {"payer_rank": 40}))["product"]
    scene.enrol("later", {"twice": {"from": "2027-01-01", "to": "2027-12-31"}})
    automatic = scene.terms("student-2026")
    automatic["liabilities"][2]["decider"] = "engine"
    scene.products["automatic"] = net.cli(ADJUSTER, "product", "publish", scene.write("automatic", automatic))["product"]
    scene.enrol("automatic", {"again": {"from": "2026-09-01", "to": "2027-08-31"}})
    scene.go_to("2027-06-25")
    play(scene, "student-2026", "employer-2027")
    for case, pays in (("S3", 81_000), ("S4", 0)):
        preview = Stay(scene, case, "2026-10-20", "2026-10-21", "J18", [charge("1000.00")]).preview()
        check(preview["payers"][0]["pays_fen"] == pays, f"a preview knows the unbroken cover of {case}: {preview}")


def corrected_benefit(scene: Scene) -> None:
    """90 % above 100.00, and 50.00 a day."""
    stay = Stay(scene, "injured", "2027-06-01", "2027-06-11", "S52", [charge("1100.00")])
    preview = stay.preview()
    check((preview["payers"][0]["pays_fen"], preview["payers"][0]["benefit_fen"], preview["patient_pays_fen"]) == (140_000, 50_000, 0), f"{preview}")
    stay.settle().payer(pays_fen=140_000, benefit_fen=50_000)
    check(stay.split()["due_now_fen"] == -30_000, "the counter pays out what exceeds the bill")
    stay.leave()
    # The hospital refunds 200.00. The payout would fall by 180.00 and by four days.
    stay.correct([charge("900.00")], to="2027-06-07").payer(pays_fen=120_000, benefit_fen=30_000, kept_fen=18_000)
    check([one["benefit_fen"] for one in stay.recompute()] == [50_000, 30_000], "both decisions open")
    later = Stay(scene, "injured", "2027-06-15", "2027-06-16", "S52", [charge("100.00")]).settle()
    later.payer(pays_fen=0, benefit_fen=5_000)  # set off against the 180.00
    later.recompute()


def benefit_by_person(scene: Scene) -> None:
    stay = Stay(scene, "ill", "2027-06-01", "2027-06-05", "C91", [charge("1100.00")]).settle()
    scene.stays["ill", "1"] = stay
    stay.payer("person_decides")
    stay.leave()
    check(payouts_of(stay.options()) == {"belongs": 3_090_000, "accept": 90_000}, "the desk offers the benefit")
    stay.review("--reason", "病理报告已核对", "--expense", "3=30000.01", fine=(1, 2, 3))
    stay.review("--reason", "病理报告已核对", "--expense", "3=30000.00")
    stay.payer(by_bank_fen=3_090_000, benefit_fen=3_000_000)
    scene.city.wait("the bank pays", lambda: scene.city.claim(INSURER, stay.claim)["state"] in ("paid", "closed"))
    scene.city.follow("bureau", INSURER)
    (opened,) = [one for one in scene.net.cli("bureau-auditor", "audit", "claim", stay.claim)["decisions"] if "holds" in one]
    check(opened["holds"] and opened["benefit_fen"] == 3_000_000, f"the regulator opens the benefit: {opened}")


def later_payer(scene: Scene) -> None:
    """The second payer gets the 1,100.00 that the first one left, and pays 90 % above 300.00."""
    stay = Stay(scene, "twice", "2027-06-01", "2027-06-03", "S52", [charge("10100.00")])
    previewed = stay.preview()
    stay.settle()
    split = scene.city.wait("both have decided", lambda: (found := stay.split())["complete"] and found)
    for one in (previewed, split):
        check([payer["pays_fen"] for payer in one["payers"]] == [910_000, 72_000] and one["patient_pays_fen"] == 28_000, f"{one}")
    stay.claim = split["payers"][1]["claim"]
    stay.recompute()


def others_see_benefits(scene: Scene) -> None:
    net, city = scene.net, scene.city
    city.follow(INSURER, HOSPITAL)
    accounts = [city.ask(f"{own}-compliance", f"/v1/accounts/{net.institution(other)}/2027-06") for own, other in ((HOSPITAL, INSURER), (INSURER, HOSPITAL))]
    from_table = sum(fen(row["pays"]) for row in scene.rows if row["product"] != "huhuibao-2025")
    check([one["sum_fen"] for one in accounts] == [from_table + 120_000 + 982_000] * 2, f"both sides have the account with its benefits: {accounts}")
    (entry,) = city.ask(ADJUSTER, "/v1/fhir/ExplanationOfBenefit/_search", {"claim": scene.stays["S1", "1"].claim})["entry"]
    paid = [one["amount"]["value"] for one in entry["resource"]["adjudication"] if "amount" in one]
    check(paid == [4410, 400], f"FHIR has the benefit under its liability: {paid}")
    claim, order = scene.stays["S3", "1"].claim, net.root / "order.json"
    net.cli("bureau-officer", "audit", "request-bill", claim, "--order", "order 1", "--output", order)
    net.cli("bureau-compliance", "audit", "approve", order)
    again = net.cli("bureau-officer", "audit", "claim", claim, "--recompute")
    check(again["holds"] and again["decisions"][0]["recomputed_fen"] == 216_000, f"a regulator finds the same unbroken cover: {again}")


def benefit_of_two_stays(scene: Scene) -> None:
    """The benefit of 30,000.00 a year was paid for the first of two stays, and that one changes."""
    def treated(case: str, day: int, benefit: int) -> Stay:
        stay = Stay(scene, case, f"2027-06-{day}", f"2027-06-{day + 2}", "C91", [charge("1100.00")]).settle()
        stay.payer(benefit_fen=benefit)
        stay.leave()
        stay.recompute()
        return stay
    first = treated("again", 10, 3_000_000)
    second = treated("again", 20, 0)
    first.diagnosis = "J18"
    first.correct([charge("1100.00")])
    scene.city.wait("the second bill takes the benefit over", lambda: second.split()["payers"][0]["benefit_fen"] == 3_000_000)
    policy = scene.city.claim(INSURER, second.claim)["policy"]
    year = scene.net.cli(ADJUSTER, "policy", "show", policy)["year"]
    check(year["paid_fen"] == year["granted_fen"] < 6_000_000, f"the benefit is paid once: {year}")

    second = treated("ill", 20, 0)
    scene.net.cli(CLERK, "counter", "reverse", scene.stays["ill", "1"].id)
    scene.city.wait("an adjuster gets the second bill", lambda: scene.city.claim(INSURER, second.claim)["state"] == "in_review")


STORIES = [publish, city_insurance, review_overrules_bureau, silent_bureau, drug_joins_in_june, students_and_employees, corrected_benefit, benefit_by_person,
           later_payer, others_see_benefits, benefit_of_two_stays]


def test(_make: Any, options: argparse.Namespace) -> int:
    data = Path(options.data) / "products"
    if not (data / "payouts.tsv").exists():
        print("SKIPPED: the shared data folder has no products here")
        return network.SKIPPED
    with calendar(options, date(2025, 6, 25)) as days:
        city = City(options, 1, dict.fromkeys(("hospital-a", "hospital-b", HOSPITAL), "hospital"))
        network.NODES[:] = city.nodes
        try:
            program = [sys.executable, str(bundles.EXAMPLES / "ports" / "history.py"), str(city.net.root / "treatments.csv")]
            city.net.configure("bureau", history_program=json.dumps(program))
            city.start()
            scene = Scene(city, days, data)
            for story in STORIES:
                story(scene)
                print(f"{story.__name__}: ok", flush=True)
        except network.Failed:
            print(*(f"--- {name}\n{city.net.tail(name)}" for name in city.nodes), sep="\n")
            raise
        finally:
            city.close(options.keep)
    return 0


if __name__ == "__main__":
    network.main(test)
