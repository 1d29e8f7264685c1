"""`product simulate` without a node, and the same simulation as a request to an insurer's node."""

import base64
import csv
import json
import pathlib
import subprocess
import sys
import xml.etree.ElementTree as ElementTree
import zipfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support.network import bundles, check

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "bench"))
import simulated_bills  # noqa: E402

PRODUCTS = ROOT / "examples" / "products"
CITY, TABLE = PRODUCTS / "tyynb-2023.json", PRODUCTS / "bills.csv"
HEADING = "person,birth,admitted,discharged,diagnosis,total,paid_by_basic,class_c,class,pre_existing\n"
ADULT = "999999198001010018"
OFFICER = "insurer-a-registrar"


class Actuary:
    def __init__(self, cli, folder):
        self.cli, self.folder = cli, folder

    def file(self, name, content, encoding="utf-8"):
        path = self.folder / name
        path.parent.mkdir(exist_ok=True)
        path.write_text(content if isinstance(content, str) else json.dumps(content, ensure_ascii=False), encoding=encoding)
        return path

    def run(self, *arguments, code=0):
        done = subprocess.run([self.cli, *map(str, arguments)], capture_output=True, text=True, timeout=120)
        check(done.returncode == code, f"{arguments} ended with {done.returncode}: {done.stdout[:2000]} {done.stderr}")
        return done.stdout

    def simulate(self, *arguments, code=0):
        return json.loads(self.run("--json", "product", "simulate", *arguments, code=code))

    def design(self, product, lines, *options):
        return self.simulate(product, self.file("lines.csv", HEADING + "\n".join(lines)), *options)["designs"][0]

    def refused(self, words, *arguments):
        done = subprocess.run([self.cli, "product", "simulate", *map(str, arguments)], capture_output=True, text=True, timeout=120)
        check(done.returncode in (1, 2) and words in done.stderr and not done.stdout, f"{words}: {done.returncode} {done.stderr}")


def with_terms(**terms):
    product = json.loads(CITY.read_text(encoding="utf-8")) | terms
    return product | {"provenance": [{"path": path, "kind": "assumed", "source": "test"} for path in product
                                     if path not in ("name", "minor_digits", "provenance")]}


def name(text):
    return {"zh": text, "en": text}


def codes(first, last):
    return [{"system": "", "first": first, "last": last}]


def line(class_c, person=ADULT, birth="", day="2026-03-10", diagnosis="J18", last=","):
    return f"{person},{birth},{day},{day},{diagnosis},{class_c + 1000},700,{class_c},{last}"


def published_sums(actuary, data):
    expected = pathlib.Path(data, "products", "simulate-tyynb-2023.tsv")
    if not expected.exists():
        return print("no shared test data: its sums are not compared")
    answer = actuary.simulate(CITY, expected.with_name("bills-2026.csv"), "--change", "groups/1/amount=6000,8000,10000")
    rows = []
    for design in answer["designs"]:
        for row in [design, *design["by_age"], *design["by_size"]]:
            rows.append([design["values"][0], row.get("persons", row["persons_paid"]), row["persons_paid"], row["paid_fen"]])
    with expected.open(encoding="utf-8") as file:
        wanted = [[row["deductible"], int(row["persons"]), int(row["persons_paid"]), int(row["paid"].replace(".", ""))]
                  for row in csv.DictReader(file, delimiter="\t")]
    check(rows == wanted, f"sums: {rows}")


def persons_of_a_file(actuary):
    """Each person bears the deductible once."""
    product = actuary.file("2026.json", with_terms(**{"from": "2026-01-01", "to": "2026-12-31"}))
    lines = [line(20000), line(20000, "999999198504040044", day="2026-03-11"), line(20000, day="2026-04-10")]
    stays = [simulated_bills.as_bundle(number, bill) for number, bill in enumerate(csv.DictReader([HEADING, *lines]))]
    texts = [json.dumps(one["entry"]).replace("published-case", f"stay-{number}").replace("uuid:00000001", f"uuid:0000000{number}")
             for number, one in enumerate(stays)]
    file = actuary.file("persons.json", stays[0] | {"entry": [entry for text in texts for entry in json.loads(text)]})
    explain = "--json", "product", "explain", product, "--bill", file
    paid = [one["payable_minor"] for one in json.loads(actuary.run(*explain))["decisions"]]
    check(paid == [2800_00, 2800_00, 16000_00], paid)
    for option in "--expense=1=100.00", "--paid=1=100.00", "--pre-existing=no", "--unbroken-from=2025-01-01":
        check("several persons" in actuary.run(*explain, option, code=2), option)
    return product, file, paid


def conditions(actuary, persons):
    """Facts, visits and families. `persons`: three bills that leave 20,300.00 each, the first and the last of one person."""
    million, group = PRODUCTS / "million-medical.json", PRODUCTS / "group-outpatient.json"

    def simulated(product, titles, lines, *options):
        table = actuary.file("facts.csv", "\n".join([f"person,discharged,total,paid_by_basic,{titles},diagnosis,class_c", *(one + ",,0" for one in lines)]))
        answer = actuary.simulate(product, table, *options)
        return [(one["paid_fen"], one["paid_if_declined_fen"]) for one in answer["designs"]], " ".join(answer["notes"])

    stays = ["a,2026-03-05,50000,0,2026-03-01,否", "b,2026-03-05,25000,0,2026-03-01,"]
    sums, notes = simulated(million, "admitted,settled", stays, "--change", "groups/1/cases/1/ratios/1=0.6,0.5")
    check(sums == [(39000_00, 24000_00), (35000_00, 20000_00)] and "the fact settled" in notes and "no item codes" in notes, f"{sums} {notes}")
    visits = [f"a,2026-02-03,{total},0,{kind}" for total, kind in ((900, "普通门诊"), (600, "急诊"), (400, "11"), (400, "药店购药"))]
    sums, notes = simulated(group, "医疗类别", visits, "--columns", "kind=E", "--change", "sublimits/3/bills=20,1")
    check(sums == [(500_00, 500_00), (300_00, 300_00)] and "WARNING" not in notes, f"{sums} {notes}")
    check("no bill is one" in simulated(group, "admitted,settled", stays)[1], "stays cannot price visits")

    terms = json.loads(million.read_text(encoding="utf-8"))
    terms["groups"][0]["scope"] = "family"
    family = actuary.file("family.json", terms)
    bills = ["m,2026-05-12,20000,11000,2026-05-10,F1", "c,2026-02-10,9000,0,2026-02-08,F1", "f,2026-09-08,8000,5500,2026-09-01,F1",
             "x,2026-01-09,9000,1000,2026-01-02,无", "y,2026-01-09,9000,1000,2026-01-02,无"]
    check(simulated(family, "admitted,家庭号", bills)[0] == [(10500_00, 1500_00)], "the child's bill waits for its fact")
    table = actuary.file("no-families.csv", "\n".join(["person,discharged,total,paid_by_basic,admitted,other,diagnosis,class_c", *(one + ",,0" for one in bills)]))
    actuary.refused("no bill names a family", family, table)

    def explained(product, file, *options):
        decisions = json.loads(actuary.run("--json", "product", "explain", product, "--bill", file, *options))["decisions"]
        return [one["payable_minor"] if one["outcome"] == "payable" else one["reasons"][0]["code"] for one in decisions]

    check(explained(family, persons, "--fact", "settled=no") == [10300_00, 20300_00, 20300_00], "one deductible, and the bills' own facts")
    unsettled = actuary.file("unsettled.json", bundles.stay(1, ADULT, [("x", 50000, "C")], funds={"basic-pool": 0}))
    paid = [explained(million, unsettled, *options) for options in ([], ["--fact", "settled=no"], ["--class", "无社保"])]
    check(paid == [["fact_unknown"], [24000_00], [40000_00]], paid)
    for option, words in ("--fact=settled", "NAME=VALUE"), ("--fact=away=far", "no, yes"), ("--engine=5", "--engine 6"):
        check(words in actuary.run("--json", "product", "explain", million, "--bill", unsettled, option, code=2), option)


def as_explain(actuary):
    """The same bills as a table, as lines of FHIR, as a folder, and one by one in `product explain`."""
    with TABLE.open(encoding="utf-8") as file:
        bills = sorted(csv.DictReader(file), key=lambda bill: bill["person"])[:60]
    product = actuary.file("2026.json", with_terms(**{"from": "2026-01-01", "to": "2026-12-31"}))
    expense, paid = {}, {}
    for number, bill in sorted(enumerate(bills), key=lambda one: one[1]["discharged"]):
        person = bill["person"]
        file = actuary.file(f"folder/{number}.json", simulated_bills.as_bundle(number, bill))
        [decision] = json.loads(actuary.run("--json", "product", "explain", product, "--bill", file, "--expense",
                                            f"1={expense.get(person, 0) / 100:.2f}", "--paid", f"1={paid.get(person, 0) / 100:.2f}"))["decisions"]
        expense[person] = max([expense.get(person, 0)] + [one["expense_after_minor"] for one in decision["lines"]])
        paid[person] = decision["total_paid_after_minor"]
    check(len(paid) < len(bills) and sum(paid.values()) > 0, "the sample has persons with several bills, and payouts")
    table, lines = actuary.folder / "sample.csv", actuary.folder / "sample.ndjson"
    simulated_bills.write_table(table, bills)
    simulated_bills.write_fhir(lines, bills)
    [own] = actuary.simulate(product, table)["designs"]
    check((own["paid_fen"], own["persons"], own["is_moved"]) == (sum(paid.values()), len(paid), False), f"{own}, not {sum(paid.values())}")
    for bills_file in (lines, actuary.folder / "folder"):
        check(actuary.simulate(product, bills_file)["designs"] == [own], f"{bills_file.name} differs from the table")
    twice = actuary.simulate(CITY, lines, actuary.folder / "folder")
    check(twice["repeated_bills"] == 60 and twice["designs"][0]["paid_fen"] == own["paid_fen"], "each stay counts once, in a moved year")
    grown = [actuary.simulate(product, file, "--growth", "0.0837")["designs"] for file in (table, lines)]
    check(grown[0] == grown[1] and grown[0][0]["adjuster_bills"] == 0, "grown bills still add up")
    entries = bundles.stay(1, ADULT, [("x", 7000, "C")], funds={"basic-pool": 0})["entry"]
    bulk = "\n".join(json.dumps(entry["resource"] | {"id": f"r{i}"}) for i, entry in enumerate(entries))
    for i, entry in enumerate(entries):
        bulk = bulk.replace(entry["fullUrl"], f"{entry['resource']['resourceType']}/r{i}")
    check(actuary.simulate(CITY, actuary.file("bulk.ndjson", bulk))["designs"][0]["paid_fen"] == 200_00, "one resource in a line")


def options(actuary):
    classes = [{"id": 1, "name": name("adult"), "age_from": 18, "age_to": 99, "premium": "100.00"},
               {"id": 2, "name": name("minor"), "age_to": 17, "premium": "60.00", "deductibles": [{"group": 1, "amount": "1000.00"}]},
               {"id": 3, "name": name("优选版"), "age_to": 99, "premium": "150.00", "deductibles": [{"group": 1, "amount": "0.00"}]}]
    product = actuary.file("classes.json", with_terms(classes=classes, name=name("<b>A & B</b>")))
    one = actuary.design(product, [line(20000)], "--growth", "0.5", "--weight", "4.6", "--insured", "adult=900,2=100")
    check((one["paid_fen"], one["persons_paid"], one["premium_fen"], one["payout_ratio_ppm"]) == (49680_00, 5, 96000_00, 517500), f"{one}")
    for lines, paid, uninsured in [([line(7000, "a", "2008-01-01")], 200_00, 0), ([line(7000, "a", "2008-01-02")], 1200_00, 0),
                                   ([line(7000, last="优选版,")], 1400_00, 0), ([line(7000, last="other,")], 0, 1),
                                   ([line(7000, "a", "1920-01-01")], 0, 1), ([line(4000), line(4000, day="2026-12-31")], 400_00, 0),
                                   ([line(4000), line(4000, day="2027-01-01")], 0, 0)]:
        one = actuary.design(product, lines)
        check((one["paid_fen"], one["uninsured_bills"]) == (paid, uninsured), f"{lines}: {one}")
    two_years = [line(1, day=f"{year}-{month:02}-10") for year in (2025, 2026) for month in range(1, 13)]
    check(actuary.design(product, two_years, "--insured", "adult=1")["premium_fen"] == 200_00, "two years of premium")
    check(actuary.design(CITY, [line(1)], "--insured", "adult=1")["premium_fen"] is None, "a product without premiums")
    changes = ["--change", "groups/1/amount=8000.00,25000.00", "--change", "liabilities/1/limit=5000.00,90000.00"]
    table, chart = actuary.file("one.csv", HEADING + line(30000)), actuary.folder / "chart.svg"
    paid = [design["paid_fen"] for design in actuary.simulate(product, *changes, table, "--chart", chart)["designs"]]
    check(paid == [5000_00, 10400_00, 4000_00, 4000_00], f"two changes: {paid}")
    drawn = ElementTree.parse(chart).getroot()
    check({"<b>A & B</b>", "10,400"} <= set(drawn.itertext()) and len(drawn.findall("{*}polyline")) == 4, "the chart")
    text = actuary.run("product", "simulate", product, table, *changes, "--insured", "adult=200")
    check("10,400.00" in text and "52.0 %" in text and "moved" in text and ADULT not in text, text)
    return product


def adjusters(actuary):
    drug = bundles.stay(1, ADULT, [("drug", 30000, "C", "XL01A")], funds={"basic-pool": 0})
    files = actuary.file("drug.json", drug), actuary.file("later.csv", HEADING + line(7000, day=bundles.today().isoformat()))
    [one] = actuary.simulate(CITY, *files)["designs"]
    check([row["paid_fen"] for row in one["by_liability"]] == [200_00, 10800_00, 0, 0] and one["paid_if_declined_fen"] == 200_00, f"{one}")
    check(one["adjuster_reasons"] == [{"reason": "liability_by_person", "bills": 1}], f"{one['adjuster_reasons']}")
    group = {"id": 1, "amount": "12000.00", "scope": "policy_year", "tiers": [{"above": "12000.00", "ratio": "0.7"}],
             "pre_existing_tiers": [{"above": "12000.00", "ratio": "0.5"}]}
    expenses = with_terms()["liabilities"][0]
    benefit = expenses | {"id": 2, "decider": "person", "base": "whole_bill", "group": 0, "limit": "30000.00", "diagnoses": "list.json",
                          "benefit": {"per": "year", "amount": "30000.00"}}
    actuary.file("list.json", {"kind": "diagnoses", "name": name("list"), "entries": codes("I21", "I21")})
    product = actuary.file("terms.json", with_terms(groups=[group], liabilities=[expenses, benefit], pre_existing=codes("C00", "C97"),
                                                    waiting_days=30))
    for lines, sums in [([line(20000), line(10000, diagnosis="C34", last=",是")], (10600_00, 10600_00, 0)),
                        ([line(10000, diagnosis="C34"), line(20000)], (12600_00, 5600_00, 0)),
                        ([line(0, diagnosis="I21.9"), line(0, diagnosis="I21.9")], (30000_00, 0, 0)),
                        ([line(20000, day="2026-01-30")], (0, 0, 1))]:
        one = actuary.design(product, lines)
        check((one["paid_fen"], one["paid_if_declined_fen"], one["waiting_bills"]) == sums, f"{lines}: {one}")
    return product


def office_files(actuary):
    rows = [["2026年住院结算"], ["身份证号", "入院日期", "出院日期", "诊断编码", "医疗总费用（元）", "医保支付", "自费金额"],
            [ADULT, "2026/3/1", "2026年3月9日", "I63.9；E11", "12,000.00", "3000", "7000"], [], ["合计", "", "", "", "12000", "3000", "7000"]]
    sheet = "".join(f'<row r="{i + 1}">' + "".join(f'<c r="{"ABCDEFG"[j]}{i + 1}" t="inlineStr"><is><t>{cell}</t></is></c>'
                                                  for j, cell in enumerate(row)) + "</row>" for i, row in enumerate(rows))
    main, links = "http://schemas.openxmlformats.org/spreadsheetml/2006/main", "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
    with zipfile.ZipFile(actuary.folder / "office.xlsx", "w") as book:
        book.writestr("xl/workbook.xml", f'<workbook xmlns="{main}" xmlns:r="{links}"><sheets><sheet name="a" r:id="r1"/></sheets></workbook>')
        book.writestr("xl/_rels/workbook.xml.rels",
                      f'<Relationships><Relationship Id="r1" Type="{links}/worksheet" Target="worksheets/sheet1.xml"/></Relationships>')
        book.writestr("xl/worksheets/sheet1.xml", f'<worksheet xmlns="{main}"><sheetData>{sheet}</sheetData></worksheet>')
    for file in (actuary.file("office.CSV", "\r\n".join("\t".join(row) for row in rows), "gb18030"), actuary.folder / "office.xlsx"):
        [one] = actuary.simulate(CITY, file)["designs"]
        check(one["by_age"][2] == {"group": "45-59", "persons": 1, "persons_paid": 1, "paid_fen": 200_00}, f"{file.name}: {one}")


def doubtful_tables(actuary: Actuary) -> None:
    """A bill of 50,000.00, of which funds paid 40,000.00, pays 4,200.00."""
    def table(titles: str, *lines: str) -> tuple[pathlib.Path, pathlib.Path]:
        rows = [f"2026-03-01,2026-03-05,K35.8,{one}" for one in lines]
        text = "\n".join([f"入院日期,出院日期,诊断编码,身份证号,医疗总费用,自费金额,{titles}", *rows])
        return PRODUCTS / "counter-copayment.json", actuary.file("doubt.csv", text)

    def pays(fen: int, *arguments: object, code: int = 0) -> None:
        answer = actuary.simulate(*arguments, code=code)
        check(answer["designs"][0]["paid_fen"] == fen, f"{arguments}: {answer}")

    amounts, funds = "50000,2000,40000", "基金支付总额"
    bill, parts = f"{ADULT},{amounts}", f"{ADULT},50000,2000,28000,9000,3000"
    pays(4200_00, *table("统筹基金支付,大病保险支付,医疗救助支付,个人账户支付", parts + ",500"))
    pays(4200_00, *table(f"统筹基金支付,大病保险支付,医疗救助支付,{funds}", parts + ",40000"))
    pays(4200_00, *table(funds, f"{ADULT},-50000,(2000),-40000", bill, bill))
    pays(4200_00, *table(funds, f"{ADULT},48000,,40000"))
    pays(4200_00, *table(funds, bill, f"无,{amounts}", f"NULL,{amounts}"), code=1)
    for words, titles, lines, way in [
            ("大病保险支付", "医保支付,大病保险支付,民政兜底", [parts], ["--columns", "other_fund=H,other_fund=I"]),
            ("结算状态", f"{funds},结算状态", [f"{bill},已撤销", f"{bill},正常"], ["--rows", "H=正常"]),
            ("as a stay", f"{funds},医疗类别", [f"{bill},普通门诊", f"{bill},普通住院"], ["--rows", "H=普通住院"]),
            ("退费标志", f"{funds},退费标志", [f"{bill},1", f"{bill},0"], ["--rows", "H=0"]),
            ("是否冲正", f"{funds},是否冲正", [f"{bill},是"], ["--columns", "ignore=H"]),
            ("negative", funds, [bill, f"{ADULT},-100,0,-80"], ["--rows", "ignore=3"]),
            ("万元", f"{funds}（万元）", [bill], []), ("分", f"{funds}(分)", [bill], []),
            ("masked", funds, [f"999999**********11,{amounts}"], []), ("rounded", funds, [f"999999198001010000,{amounts}"], []),
            ("day of birth", f"{funds},出生日期", [f"0011,{amounts},1980-01-01", f"0011,{amounts},1995-07-20"], [])]:
        actuary.refused(words, *table(titles, *lines), TABLE)
        if way:
            pays(4200_00, *table(titles, *lines), *way)


def bad_input(actuary):
    wrong = {"person": line(1, "9.99999E+17"), "admitted": line(1, day="2/1/2026"), "class_c": line(-5), "diagnosis": line(1, diagnosis="肺炎"),
             "birth": line(1, birth="2027-01-01"), "pre_existing": line(1, last=",maybe"), "paid_by_basic": f"{ADULT},,20260101,20260102,,5,6,0",
             "discharged": f"{ADULT},,20260102,20260101,,5,1,0", "total": f"{ADULT},,20260101,20260102"}
    table = actuary.file("wrong.csv", HEADING + "\n".join([*wrong.values(), line(7000)]))
    lines = actuary.file("wrong.ndjson", json.dumps(bundles.stay(1, ADULT, [("x", 1, "A")])) + '\n\n{"resourceType":"Bundle"\n')
    answer = actuary.simulate(CITY, table, lines, actuary.file("empty.json", ""), code=1)
    named = [(pathlib.Path(one["place"]).name, one["message"].split(":")[0]) for one in answer["unreadable"]]
    check(named[:9] == [(f"wrong.csv, line {i + 2}", column) for i, column in enumerate(wrong)], f"{answer['unreadable']}")
    check([place for place, _ in named[9:]] == ["wrong.ndjson, line 3", "empty.json"] and answer["bills"] == 2, f"{answer['unreadable']}")
    check(ADULT not in json.dumps(answer), "an error names no person")
    many = actuary.run("product", "simulate", CITY, actuary.file("many.csv", HEADING + "x,y\n" * 150 + line(1)), code=1)
    check("figures: 150" in many and "and 50 more" in many, many[-300:])
    for words, *arguments in [("cannot be read", actuary.folder / "none.csv"), ("must end in", ROOT / "README.md"),
                              ("class_c (自费金额)", actuary.file("short.csv", HEADING.replace("class_c", "x") + line(1))),
                              ("both mean total", actuary.file("double.csv", HEADING.replace("birth", "总费用") + line(1))),
                              ("no bill", actuary.file("heading.csv", HEADING)),
                              ("weight", TABLE, "--weight", "0"), ("0.08", TABLE, "--growth", "8"), ("0 (adult)", TABLE, "--insured", "old=5"),
                              ("no such value", TABLE, "--change", "groups/9/amount=1"), ("PATH=VALUE", TABLE, "--change", "total_limit"),
                              ("not 6,000.00", TABLE, "--change", "groups/1/amount=6,000.00"),
                              ("ratio=1.5", TABLE, "--change", "groups/1/tiers/1/ratio=0.5,1.5"),
                              ("single value", TABLE, "--change", "groups/1=2"), ("whole number", TABLE, "--change", "waiting_days=x"),
                              ("at most two", TABLE, *["--change", "waiting_days=1"] * 3), (".svg", TABLE, "--chart", table),
                              ("too large", actuary.file("huge.csv", HEADING + line(10 ** 12)), "--weight", "1000000")]:
        actuary.refused(words, CITY, *arguments)


def on_a_node(net, actuary, classes, terms):
    def content(path):
        return {"file_base64": base64.b64encode(path.read_bytes()).decode()}

    def named(path):
        return content(path) | {"name": path.name}

    with_list = content(terms) | {"lists": [named(actuary.folder / "list.json")]}
    change = "groups/1/amount=6000.00,8000.00"
    request = {"products": [content(classes), with_list], "bills": [named(TABLE)], "weight": "2.5", "growth": "-0.1", "changes": [change]}
    status, answer = net.post(OFFICER, "/v1/products/simulate", request)
    alone = [design for product in (classes, terms)
             for design in actuary.simulate(product, TABLE, "--weight", "2.5", "--growth=-0.1", "--change", change)["designs"]]
    check(status == 200 and answer["designs"] == alone, f"the node and the command differ: {answer}")
    on_disk = json.loads(terms.read_text(encoding="utf-8"))
    on_disk["liabilities"][1]["diagnoses"] = str(actuary.folder / "list.json")
    large = actuary.file("large.json", " " * (16 * 2 ** 20 + 1))
    for profile, other, wanted, words in [("bureau-compliance", {}, 403, "insurer"), (OFFICER, {"products": [with_list] * 3}, 400, "one or two"),
                                          (OFFICER, {"products": [content(actuary.file("disk.json", on_disk))]}, 400, "send it too"),
                                          (OFFICER, {"bills": []}, 400, "no bill"), (OFFICER, {"bills": [named(large)]}, 413, "16 MiB")]:
        status, answer = net.post(profile, "/v1/products/simulate", request | other)
        check(status == wanted and words in json.dumps(answer), f"{words}: {status} {answer}")
    checked = net.post(OFFICER, "/v1/products/check", with_list)[1]["terms"]
    by_id = actuary.file("by-id.json", checked["file"])
    published = request | {"products": [content(by_id)]}
    check(net.post(OFFICER, "/v1/products/simulate", published)[0] == 404, "the list is not published yet")
    net.cli(OFFICER, "catalog", "publish", actuary.folder / "list.json")
    check(net.post(OFFICER, "/v1/products/simulate", published)[1]["designs"] == alone[2:], "a published list")
    check(actuary.simulate(by_id, "--list", actuary.folder / "list.json", TABLE) == actuary.simulate(terms, TABLE), "--list")
    check(checked["benefits"] == [{"liability": 2, "per": "year", "amount_fen": 30000_00, "days_of_stay": 0}], f"{checked}")
    ends = [checked["classes"][0][kind][0]["points"][-1] for kind in ("curves", "pre_existing_curves")]
    check(ends == [{"expense_fen": 100000_00, "payout_fen": payout} for payout in (61600_00, 44000_00)], f"{ends}")
    checked = net.post(OFFICER, "/v1/products/check", content(classes))[1]["terms"]
    check({"expense_fen": 20000_00, "payout_fen": 3800_00} in checked["classes"][1]["curves"][0]["points"], f"{checked['classes']}")


def test(make, programs):
    net = make()
    actuary = Actuary(programs.cli, net.root / "actuary")
    actuary.folder.mkdir()
    published_sums(actuary, programs.data)
    as_explain(actuary)
    product, bills, paid = persons_of_a_file(actuary)
    conditions(actuary, bills)
    office_files(actuary)
    doubtful_tables(actuary)
    bad_input(actuary)
    products = options(actuary), adjusters(actuary)
    net.start()
    on_a_node(net, actuary, *products)
    files = {f"{kind}_base64": base64.b64encode(file.read_bytes()).decode() for kind, file in (("file", product), ("bill", bills))}
    check([one["payable_fen"] for one in net.post(OFFICER, "/v1/products/check", files)[1]["stays"]] == paid, "the console's sample bills")


network.main(test)
