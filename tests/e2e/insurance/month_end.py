"""An insurer's month end: the figures of four months to the fen, their agreement with journal, accounts and chain, that a past month
stays as it was, and the differences to a bank statement. Ten persons at 36,500.00 stand for a thousand at 365.00."""

import ctypes
import json
import pathlib
import sys
import zipfile
from datetime import date
from xml.etree import ElementTree

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import local_rows
from support import network
from support.network import bundles, check
from support.settlement_network import City, bill, calendar, person_number

INSURER, ADJUSTER, REGISTRAR, CLERK = "insurer-0", "insurer-0-adjuster", "insurer-0-registrar", "hospital-registrar"
PERSONS = [*map(person_number, range(11)), "999999198504040044"]
A, B, C, D, E, F, LEAVER, LATER, UNSETTLED = 0, 1, 2, 3, 4, 5, 6, 10, 11
# The bank pays at once, unless a file has the payee's name.
ADAPTER = """import json, os, sys
order = json.load(sys.stdin)
is_late = os.path.exists(os.path.join(sys.argv[1], order["payee"]))
print(json.dumps({"outcome": "pending"} if is_late else {"outcome": "paid", "reference": "B-" + order["decision"][:8]}))
"""
SUMS = ("paid_in_month_fen", "paid_fen", "payable_fen", "pending_fen", "overpaid_fen")
DECISIONS_BY_COMMITMENT, JOURNAL, CLOSED_MONTHS = 12, 99, {bytes([255, table - 256]) for table in (278, 279, 280)}


class Scene:
    def __init__(self, city, days):
        self.city, self.net, self.days = city, city.net, days
        self.claims = {}

    def file(self, name, text, encoding="utf-8"):
        (self.net.root / name).write_text(text, encoding=encoding)
        return self.net.root / name

    def publish(self):
        terms = json.loads((insured_stays.ROOT / "examples/products/full-indemnity.json").read_text(encoding="utf-8"))
        terms["name"]["en"] = "=1+1"
        terms["total_limit"] = terms["liabilities"][0]["limit"] = "100000.00"
        terms["classes"] = [{"id": 0, "name": {"zh": "全体", "en": "all"}, "premium": "36500.00"}]
        terms["sharers"] = [{"institution": "insurer-1", "share": "0.11"}]
        terms["provenance"] += [{"path": path, "kind": "assumed", "source": "test"} for path in ("classes", "sharers")]
        signed = self.net.root / "shared.json"
        self.product = self.net.cli(REGISTRAR, "product", "publish", self.file("terms.json", json.dumps(terms)), "--output", signed)["product"]
        self.net.cli("insurer-1-compliance", "product", "approve", signed, "--sign")
        self.net.cli(REGISTRAR, "product", "send", signed)

    def bill(self, person, amount, discharged=None, version=1):
        day = (discharged or self.days.today).isoformat()
        invoices = [{"number": "1", "public": "0", "items": [{"name": "surgery", "class": "A", "amount": amount}]}] if amount else []
        return bill(f"ZY-{person}", PERSONS[person], {"from": day, "to": day, "invoices": invoices}, version)

    def report_stay(self, person, bundle, *states, insurer=INSURER):
        answer = self.net.cli(CLERK, "discharge", self.file("bill.json", json.dumps(bundle)), network.ACCEPT)["discharges"][0]
        self.claims.setdefault(person, (answer["claims"] or [{}])[0].get("claim"))
        self.city.wait(f"the claim is {states}", lambda: not states or self.city.claim(insurer, self.claims[person]).get("state") in states)

    def settle(self, person, amount):
        split = self.city.settle("hospital", self.bill(person, amount), wait_ms=30_000)
        check(split["complete"], f"the insurer has decided: {split}")
        self.claims[person] = split["payers"][0]["claim"]

    def reference(self, person):
        return self.net.cli(ADJUSTER, "journal", "list", "--claim", self.claims[person])["entries"][0]["reference"]

    def by_officer(self, *arguments):
        request = self.net.root / f"{arguments[0]}.json"
        self.net.cli(REGISTRAR, "policy", *arguments, "--output", request)
        self.city.follow("bureau", INSURER)
        self.net.cli("bureau-officer", "policy", "approve", request, network.ACCEPT)
        self.net.cli(REGISTRAR, "policy", "send", request)

    def month(self, month, *options, fine=(0,), profile=ADJUSTER):
        """After a start, the node refuses until it has caught up."""
        def report():
            answer = self.net.cli(profile, "finance", "report", "--month", month, "--register", *options, fine=None)
            check(answer.get("code") in (None, "busy", "not_certified"), f"the report of {month}: {answer}")
            return "code" not in answer and answer

        found = self.city.wait("the report", report)
        self.net.cli(profile, "finance", "report", "--month", month, fine=fine)
        return found

    def rows(self, report):
        persons = {claim: person for person, claim in self.claims.items()}
        return {persons[one["claim"]]: one for one in report["register"]["claims"]}


def expect(report, sums, earned, ratio):
    (product,) = report["products"]
    found = ([product[name] for name in SUMS], [(one["year"], one["earned_fen"], one["loss_ratio_ppm"]) for one in product["years"]])
    check(report["is_complete"] and found == (sums, [(2026, earned, ratio)]), f"{report['month']}: {found}")
    check(all(sum(one[name] for one in product["insurers"]) == product[name] for name in SUMS), f"the parts add up: {product['insurers']}")
    return product


def january_and_february(scene):
    scene.city.enrol(INSURER, scene.product, PERSONS[:10], "2026-01-01", "2026-12-31")
    scene.days.go_to(date(2026, 1, 20))
    scene.report_stay(A, scene.bill(A, "8000.00"), "paid", "closed")
    for profile, month, words in ((ADJUSTER, "2026-01", "ask from 2026-02-01 on"), (ADJUSTER, "1月", "such as 2027-03"),
                                  (REGISTRAR, "2025-12", "claims_adjuster"), ("hospital-compliance", "2025-12", "only an insurer's node")):
        answer = scene.net.cli(profile, "finance", "report", "--month", month, fine=(1, 2, 3))
        check(words in answer["message"], f"{answer} instead of '{words}'")
    scene.days.go_to(date(2026, 2, 10))
    scene.settle(C, "12000.01")
    scene.days.go_to(date(2026, 2, 27))
    scene.report_stay(D, scene.bill(D, "3000.00"), "paid", "closed")
    late = scene.file(PERSONS[B], "")
    scene.report_stay(B, scene.bill(B, "5000.00", date(2026, 1, 30)), "decided")
    scene.days.go_to(date(2026, 3, 1))
    report = scene.month("2026-02")
    expect(report, [300000, 1100000, 1700001, 0, 0], 5900000, 474576)
    check(set(scene.rows(report)) == {B, C, D}, f"A was closed in January: {report['register']}")
    late.unlink()
    scene.net.cli(ADJUSTER, "payment", "send")
    scene.city.wait("B is paid", lambda: scene.city.claim(INSURER, scene.claims[B])["state"] != "decided")
    return report


def march(scene):
    net = scene.net
    scene.days.go_to(date(2026, 3, 4))
    net.cli(ADJUSTER, "payment", "outcome", scene.claims[D], "--decision", 1, "--returned", "--reference", scene.reference(D))
    scene.days.go_to(date(2026, 3, 12))
    net.cli(CLERK, "account", "confirm", INSURER, "--month", "2026-02", "--reference", "BANK-C")
    scene.settle(E, "7000.00")
    excluded = scene.bill(F, "10000.00")
    bundles.resources(excluded, "Condition")[0]["code"]["coding"][0]["code"] = "O80.000"
    scene.report_stay(F, excluded, "in_review")
    scene.days.go_to(date(2026, 4, 1))
    report = scene.month("2026-03")
    product = expect(report, [1400001, 2500001, 1000000, 1000000, 0], 9000000, 500000)
    check([one["paid_in_month_fen"] for one in product["insurers"]] == [1246001, 154000], f"11 % is rounded down: {product['insurers']}")
    triangle = [(one["month"], one["paid_fen"], one["incurred_fen"]) for one in product["triangle"]]
    check(triangle == [("2026-01", [800000, 800000, 1300000], [800000, 1300000, 1300000]), ("2026-02", [300000, 1200001], [1500001, 1500001]),
                       ("2026-03", [0], [1700000])], f"the triangle: {triangle}")
    rows = {person: (one["state"], *(one["amounts"][name] for name in ("discharged_on", "billed_fen", "granted_fen", *SUMS[:4])))
            for person, one in scene.rows(report).items()}
    check(rows == {B: ("decided", "2026-01-30", 500000, 500000, 500000, 500000, 0, 0), C: ("decided", "2026-02-10", 1200001, 1200001, 1200001, 1200001, 0, 0),
                   D: ("decided", "2026-02-27", 300000, 300000, -300000, 0, 300000, 0), E: ("decided", "2026-03-12", 700000, 700000, 0, 0, 700000, 0),
                   F: ("waiting", "2026-03-12", 1000000, 0, 0, 0, 0, 1000000)}, f"the register: {rows}")
    entries = net.cli(ADJUSTER, "journal", "list", "--from", "2026-03-01", "--to", "2026-03-31")["entries"]
    check(product["bank_in_month_fen"] == sum(one["amount_fen"] * (1 if one["credit"] == "bank" else -1) for one in entries), f"the journal: {entries}")
    first = net.cli(ADJUSTER, "journal", "list", "--from", "2026-03-01", "--to", "2026-03-31", "--limit", "1")
    rest = net.cli(ADJUSTER, "journal", "list", "--to", "2026-03-31", "--after", first["next"])
    check(len(first["entries"]) == 1 and first["entries"] + rest["entries"] == entries, f"the journal in two parts: {first} {rest}")
    (account,) = net.cli(ADJUSTER, "account", "list", "--month", "2026-02")["accounts"]
    check((product["accounts_in_month_fen"], product["countersigned_fen"]) == (account["sum_fen"], 700000), f"account and chain: {product}")
    return report


def sheets_of(path):
    """The rows of each sheet, with numbers as numbers."""
    def value(cell):
        text = "".join(cell.itertext())
        check(cell.find("{*}f") is None, f"a formula: {text}")
        return text if cell.get("t") else float(text)

    with zipfile.ZipFile(path) as book:
        names = [one.get("name") for one in ElementTree.fromstring(book.read("xl/workbook.xml")).iterfind(".//{*}sheet")]
        return {name: [[value(cell) for cell in row] for row in ElementTree.fromstring(book.read(f"xl/worksheets/sheet{number}.xml")).iterfind(".//{*}row")]
                for number, name in enumerate(names, 1)}


def workbooks(scene):
    def accesses():
        scene.city.follow("bureau", INSURER)
        return scene.net.cli("bureau-compliance", "audit", "log", "--kind", "reads_by_institution", "--id", INSURER)["count"]

    file, before = scene.net.root / "march.xlsx", accesses()
    scene.net.cli(ADJUSTER, "finance", "report", "--month", "2026-03", "--product", scene.product[:8], "--output", file)
    check(accesses() == before + 1 + 5, "the question and the access to each claim of the register are recorded")
    sheets = sheets_of(file)
    check(sheets["Summary"][1] == ["=1+1", "all", 1, 14000.01, 2000, 12000.01, 25000.01, 10000, 10000, 0, 0, 7000], f"{sheets['Summary']}")
    check(sheets["Loss ratio"][1][1:] == ["2026", 90000, 0, 25000.01, 10000, 10000, 0.5], f"{sheets['Loss ratio']}")
    check(sheets["Triangle"][4][1:] == ["with payable and pending", "2026-01", 8000, 13000, 13000], f"{sheets['Triangle']}")
    check([row[0] for row in sheets["Register"][1:]] == [scene.claims[one] for one in (C, D, B, E, F)], f"{sheets['Register']}")
    check(file.stat().st_mode & 0o077 == 0, "only the owner reads the file")
    scene.net.cli("insurer-0-compliance", "finance", "report", "--month", "2026-03", "--output", file, "--language", "zh")
    sheets = sheets_of(file)
    check(list(sheets) == ["汇总", "赔付率", "流量三角形", "赔案清单"] and sheets["赔案清单"][5][-3] == 10000, f"in Chinese: {sheets}")
    text = scene.net.run(scene.net.programs.cli, "--profile", scene.net.profile(ADJUSTER), "finance", "report", "--month", "2026-03").stdout
    check("14,000.01" in text and "50.00 %" in text, f"on the screen: {text}")
    first = scene.city.ask(ADJUSTER, "/v1/finance/register?month=2026-03&limit=3")
    rest = scene.city.ask(ADJUSTER, f"/v1/finance/register?month=2026-03&limit=3&after={first['next']}")
    check([one["claim"] for one in first["claims"] + rest["claims"]] == [row[0] for row in sheets["赔案清单"][1:]] and not rest["next"], "two pages")
    refused = scene.net.cli("insurer-1-adjuster", "finance", "report", "--month", "2026-03", "--product", scene.product, fine=(1, 2, 3))
    check("leads no such product" in refused["message"], f"a co-insurer has no claims: {refused}")


def statements(scene):
    def reconcile(*lines, fine):
        table = "\r\n".join(["账户交易明细", "交易日期,交易流水号,借方发生额,贷方发生额,摘要", *lines])
        return scene.net.cli(ADJUSTER, "finance", "reconcile", scene.file("bank.csv", table, "gbk"), "--month", "2026-03", fine=fine)

    paid, back = f"20260301,{scene.reference(B)},5000.00,,赔款", f"20260304,{scene.reference(D)},,3000.00,退票"
    answer = reconcile(paid, back, '20260311,BANK-C,"12,000.01",,月结', "20260401,X,1.00,,手续费", fine=(0,))
    check((answer["matched"], answer["statement_fen"], answer["books_fen"]) == (3, 1400001, 1400001), f"all agrees: {answer}")
    answer = reconcile(paid, paid, "20260311,BANK-C,12000.00,,月结", "20260304,OTHER,,3000.00,退票", f"20260302,{scene.reference(A)},8000.00,,赔款", fine=(1,))
    found = [(one["kind"], one["lines"], one["statement_fen"], one["books_fen"]) for one in answer["differences"]]
    check(found == [("other_amount", [5], 1200000, 1200001), ("repeated", [3, 4], 1000000, 500000), ("other_month", [7], 800000, 800000),
                    ("only_statement", [6], -300000, None), ("only_books", [], None, -300000)], f"each kind of difference: {found}")
    text = scene.net.run(scene.net.programs.cli, "--profile", scene.net.profile(ADJUSTER), "finance", "reconcile", scene.net.root / "bank.csv",
                         "--month", "2026-03", fine=(1,)).stdout
    check("account 2026-02 with hospital" in text and f"claim {scene.claims[D][:8]}" in text, f"on the screen: {text}")
    check("has no references" in reconcile("20260301,,5000.00,,赔款", fine=(1, 2))["message"], "amounts alone match nothing")


def april(scene):
    """A reversal, a repayment, a withdrawal, a death in February, and an enrolment with an opening balance."""
    net = scene.net
    scene.days.go_to(date(2026, 4, 2))
    scene.report_stay(A, scene.bill(A, None, date(2026, 1, 20), version=2))
    scene.city.wait("the overpayment", lambda: net.cli(ADJUSTER, "claim", "overpayments")["overpayments"])
    net.cli(ADJUSTER, "claim", "money-back", scene.claims[A], "--amount", "3000.00", "--reference", "R-1")
    net.cli("bureau-officer", "claim", "withdraw", scene.claims[F], "--reference", "W-1")
    scene.by_officer("end", "--person-file", scene.file("leaver.txt", PERSONS[LEAVER]), "--reason", "death", "--last-day", "2026-02-10", "--form", "M-1")
    scene.city.enrol(INSURER, scene.product, [PERSONS[LATER]], "2026-04-02", "2027-04-01")
    scene.by_officer("set-balances", scene.file("balances.csv", f"person,expense,paid\n{PERSONS[LATER]},2000,2000"))
    scene.days.go_to(date(2026, 5, 1))


def as_it_was(scene, earlier):
    for report in earlier:
        for one in report["register"]["claims"]:
            if one["claim"] == scene.claims[F]:
                one["amounts"] = None  # the chain refuses each access to a withdrawn claim
        again = scene.month(report["month"])
        check(again == report, f"{report['month']} has changed: {again} instead of {report}")


def take_rows(rows, keys):
    size, out = ctypes.c_size_t(), {}
    for key in keys:
        value = rows.call("get", rows.database, rows.call("readoptions_create"), key, ctypes.c_size_t(len(key)), ctypes.byref(size), can_fail=True)
        out[key] = ctypes.string_at(value, size.value)
        rows.delete(key)
    return out


def put_rows(rows, taken):
    for key, value in taken.items():
        rows.put(key, value)


def lost_rows(scene, earlier):
    """Without its decisions or its journal the node cannot close a month. With them, and without the closed months, it finds the same figures."""
    keepers = ("hospital", "bureau", INSURER)  # each would give the decisions to the others
    scene.net.kill(*keepers)
    for node in keepers:
        rows = local_rows.Rows(scene.net.data(node) / "local")
        lost = take_rows(rows, rows.keys(DECISIONS_BY_COMMITMENT))
        rows.call("close", rows.database)
    scene.city.start(*keepers)
    file = scene.net.root / "april.xlsx"
    report = scene.month("2026-04", "--output", file, fine=(1,))
    check(report["products"][0]["incomplete_months"] == ["2026-04"] and "Summary INCOMPLETE" in sheets_of(file), f"INCOMPLETE: {report}")
    as_it_was(scene, earlier)
    with local_rows.of_node(scene.net, INSURER) as rows:
        put_rows(rows, lost)
        take_rows(rows, [key for key in rows.keys(255) if key[:2] in CLOSED_MONTHS])
        lost = take_rows(rows, rows.keys(JOURNAL))
    report = scene.month("2026-01", fine=(1,))
    check(report["products"][0]["incomplete_months"] == ["2026-01"], f"the chain has a payment that the journal lacks: {report}")
    with local_rows.of_node(scene.net, INSURER) as rows:
        put_rows(rows, lost)
    report = scene.month("2026-04")
    # 9 policies for 120 days, one for 41 and one for 29. The losses have the opening balance of 2,000.00.
    product = expect(report, [-300000, 2200001, 1000000, 0, 500000], 11500000, 295652)
    states = {person: one["state"] for person, one in scene.rows(report).items()}
    check(states == {A: "decided", D: "decided", E: "decided", F: "withdrawn"} and product["countersigned_fen"] == -300000, f"April: {report}")
    as_it_was(scene, earlier)


def missing_fact(scene):
    """The other insurer's product pays 60 % if basic insurance did not settle the bill, and the bill does not say whether it did."""
    terms = json.loads((insured_stays.ROOT / "examples/products/million-medical.json").read_text(encoding="utf-8"))
    del terms["classes"][1:]
    product = scene.city.publish("insurer-1", scene.file("million.json", json.dumps(terms)))
    scene.city.enrol("insurer-1", product, [PERSONS[UNSETTLED]], "2026-05-01", "2027-04-30")
    scene.days.go_to(date(2026, 5, 20))
    scene.report_stay(UNSETTLED, scene.bill(UNSETTLED, "25000.00"), "in_review", insurer="insurer-1")
    scene.net.cli("insurer-1-adjuster", "invoice", "submit", "--person-file", scene.file("person.txt", PERSONS[UNSETTLED]),
                  "--scan", scene.file("scan.pdf", "%PDF-1.4\n%%EOF\n"))
    scene.days.go_to(date(2026, 6, 1))
    report = scene.month("2026-05", profile="insurer-1-adjuster")
    check((scene.month("2026-04", profile="insurer-1-adjuster")["invoices"], report["invoices"]) == (0, 1), f"a submitted invoice is counted: {report}")
    (found,) = report["products"]
    check((found["pending_fen"], found["amount_unknown"], found["insurers"]) == (1500000, 0, []), f"the highest payout is pending: {found}")
    invoices = [{"number": "1", "public": "0", "items": [{"name": "drug", "class": "A", "amount": "8000.00"}]}]
    scene.report_stay("second", bill("ZY-second", PERSONS[UNSETTLED], {"from": "2026-06-01", "to": "2026-06-01", "invoices": invoices}), "in_review", insurer="insurer-1")
    scene.days.go_to(date(2026, 7, 1))
    (found,) = scene.month("2026-06", profile="insurer-1-adjuster")["products"]
    check(found["pending_fen"] == 2300000, f"two waiting claims bear one deductible: {found}")


def test(_make, options):
    with calendar(options, date(2026, 1, 1)) as days:
        city = City(options, 2, {"hospital": "hospital"}, observers=["office"])
        try:
            city.net.configure(INSURER, payment_program=json.dumps([sys.executable, "-SE", "-c", ADAPTER, str(city.net.root)]))
            city.net.configure("insurer-1", invoice_office='"office"')
            city.net.configure("office", region_office="true")
            city.start()
            scene = Scene(city, days)
            scene.publish()
            earlier = [january_and_february(scene), march(scene)]
            workbooks(scene)
            statements(scene)
            april(scene)
            lost_rows(scene, earlier)
            missing_fact(scene)
        finally:
            city.close(options.keep)
    print("the month end adds up, and stays")


network.main(test)
