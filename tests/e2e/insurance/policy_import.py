"""Lists of persons: checked without a node, imported, interrupted, uploaded."""

import base64
import datetime
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import urllib.parse
import zipfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support.network import check
from support.settlement_files import ROOT
from support.settlement_network import calendar

YEAR = ["--from", "2027-01-01", "--to", "2027-12-31"]
OFFICE = "insurer-a-registrar"
SCHOOL = "第一实验小学"
CLASSES = [{"id": 1, "name": {"zh": "成人", "en": "adult"}, "age_from": 18, "age_to": 120, "premium": "100.00"},
           {"id": 2, "name": {"zh": "少儿", "en": "minor"}, "age_from": 0, "age_to": 17, "premium": "60.00"}]
# The first letter of the result of each line.
SAMPLES = {"1-community.xlsx": "---iir-giri-", "2-school-gbk.csv": "--iirigri--", "3-employer-semicolons.csv": "-iiiirrri",
           "4-rounded-numbers.csv": "-rrrii", "5-family-account.csv": "-igiir", "6-village-unicode-text.txt": "-ri-irr-"}
IMPORTED = SAMPLES | {"1-community.xlsx": "---ipr-giri-", "5-family-account.csv": "-ppppr"}


def number(born, serial):
    digits = f"999999{born}{serial:03}"
    return digits + "10X98765432"[sum(int(digit) << 17 - place for place, digit in enumerate(digits)) % 11]


def letters(answer):
    check([line["line"] for line in answer["lines"]] == list(range(1, len(answer["lines"]) + 1)), f"every line has a result: {answer}")
    return "".join("-" if line["result"] == "row" else line["result"][0] for line in answer["lines"])


def product_of(year):
    product = json.loads((ROOT / "examples/products/full-indemnity.json").read_text(encoding="utf-8")) | {"from": f"{year}-01-01", "to": f"{year}-12-31"}
    return product | {"classes": CLASSES, "premium_sources": ["cash", "own_account", "lineal_account", "policyholder"],
                      "provenance": [*product["provenance"], {"path": "classes", "kind": "assumed", "source": "for this test"}]}


def write_workbook(path, sheets, properties=""):
    """`sheets`: the attributes of each and the XML of its rows. Style 1 is a date."""
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as book:
        book.writestr("xl/workbook.xml", f'<workbook xmlns:r="r"><workbookPr {properties}/><sheets>' + "".join(
            f'<sheet {attributes} r:id="s{i}"/>' for i, (attributes, _) in enumerate(sheets)) + "</sheets></workbook>")
        book.writestr("xl/_rels/workbook.xml.rels", '<Relationships><Relationship Id="t" Type="x/styles" Target="styles.xml"/>' + "".join(
            f'<Relationship Id="s{i}" Type="x/worksheet" Target="/xl/{i}.xml"/>' for i in range(len(sheets))) + "</Relationships>")
        book.writestr("xl/styles.xml", '<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="31"/></cellXfs></styleSheet>')
        for i, (_, rows) in enumerate(sheets):
            book.writestr(f"xl/{i}.xml", f"<worksheet><sheetData>{rows}</sheetData></worksheet>")


def row(*cells):
    return "<row>" + "".join(cell if cell.startswith("<") else f'<c t="inlineStr"><is><t>{cell}</t></is></c>' for cell in cells) + "</row>"


def checked(options, folder, file, product):
    done = subprocess.run([options.cli, "policy", "import", file, "--check", "--product", product, *YEAR, "--json",
                           "--refused", folder / "refused.xlsx"], capture_output=True, text=True, timeout=60)
    answer = json.loads(done.stdout)
    check((done.returncode == 0) == ("lines" in answer and "r" not in letters(answer)), f"{file}: exit {done.returncode}, {answer}")
    return letters(answer) if "lines" in answer else answer["message"]


def check_workbooks(options, folder):
    product, file = folder / "product.json", folder / "list.xlsx"
    product.write_text(json.dumps(product_of(2027)))
    days = (datetime.date(2027, 1, 1) - datetime.date(1904, 1, 1)).days
    table = row("身份证号", "生效日期") + row(number(19800105, 1), f'<c s="1"><v>{days}</v></c>') + row("<c><v>9.99999198001050E+17</v></c>")
    for sheets, wanted in (([('name="说明"', row("请填写下一页")), ('name="名单"', table)], "-ir"),
                           ([('name="空"', ""), ('name="名单"', table), ('name="旧" state="hidden"', table)], "-ir"),
                           ([('name="甲"', table), ('name="乙"', table)], "sheet 1 甲 and sheet 2 乙: both"),
                           ([('name="甲"', table + f"<row><c>{' ' * 200_000}</c></row>" * 500)], "unpacks to far more"),
                           ([('name="甲"', table + "<row>")], "damaged")):
        write_workbook(file, sheets, 'date1904="1"')
        found = checked(options, folder, file, product)
        check(wanted in found, f"a workbook: {found}, not {wanted}")


def check_samples(options, folder, samples):
    for name, wanted in SAMPLES.items():
        product = samples / ("product-6.json" if name[0] == "6" else "product.json")
        files = [samples / name]
        if not name.endswith(".xlsx"):
            text = files[0].read_bytes().decode({"2": "gbk", "6": "utf-16"}.get(name[0], "utf-8-sig"))
            for encoding, mark in (("utf-8", ""), ("gb18030", ""), ("utf-16-le", "\ufeff"), ("utf-16-be", "\ufeff")):
                files.append(folder / f"{encoding}.csv")
                files[-1].write_bytes((mark + text).encode(encoding))
        for file in files:
            found = checked(options, folder, file, product)
            check(found == wanted, f"{name} as {file.name}: {found}, not {wanted}")
    check("Excel 97 to 2003" in checked(options, folder, samples / "7-old-workbook.xls", samples / "product.json"), "an old workbook is named")


class Office:
    def __init__(self, net):
        self.net = net
        self.product = net.publish(product_of(2027))
        self.said = ""  # by all commands

    def write(self, name, lines, encoding="utf-8"):
        (self.net.root / name).write_text("\n".join(lines) + "\n", encoding=encoding)
        return self.net.root / name

    def agree(self, file):
        self.net.cli("bureau-officer", "consent", "agreed", file, "--grantee", self.net.institution("insurer-a"), "--to", "2031-01-01")

    def take(self, file, *more, product=None, days=YEAR):
        answer = self.net.cli(OFFICE, "policy", "import", file, "--product", product or self.product, *days, *more, fine=(0, 1))
        self.said += json.dumps(answer, ensure_ascii=False)
        check("lines" in answer, f"{file}: {answer}")
        return answer

    def listed(self, *filters):
        return self.net.cli("insurer-a-system", "policy", "list", *filters)["policies"]

    def enrolled(self, product):
        days, after = [], ""
        while after is not None:
            page, error = self.net.questions.ask(self.net.profile(OFFICE), f"/v1/products/{product}/enrolment?limit=2000{after}")
            check(page, error)
            days += page["days"]
            after = page.get("next") and f"&after={page['next']}"
        return [sum(day[name] for day in days) for name in ("enrolled", "confirmed")]


def import_school(office):
    net, mother, father = office.net, number(19850214, 2), number(19830101, 1)
    pupils = [number(20170903, serial) for serial in range(1, 5)]
    heading = ["投保名单", "学生姓名,学生身份证号,家长身份证号,区县"]
    rows = [f"欧阳甲,{pupils[0]},{mother},东区", f"欧阳乙,{pupils[1]},{father},东区", f"欧阳丙,{pupils[2]},,西区", f"欧阳丁,{pupils[3][:-1]},{mother},西区"]
    # The father is not the one who agreed at the bureau.
    office.agree(office.write("agreed.csv", heading + [line.replace(father, mother) for line in rows], "gbk"))
    file = office.write("school.csv", heading + rows, "gbk")
    strict = net.cli(OFFICE, "policy", "enrol", "--product", office.product, "--person-file", file, *YEAR, fine=(2,))
    check("line 6" in strict["message"] and not office.listed(), f"policy enrol sends nothing: {strict}")
    answer = office.take(file, "--holder", SCHOOL)
    check(letters(answer) == "--iigr", f"the school's list: {answer}")
    check(answer["counts"]["without_consent"] == 2, f"only the guardian who agreed consents: {answer}")

    refused = pathlib.Path(f"{file}.refused.xlsx")
    check(refused.stat().st_mode & 0o777 == 0o600, "only its owner reads the file of refused lines")
    corrected = net.root / "corrected.xlsx"
    with zipfile.ZipFile(refused) as old, zipfile.ZipFile(corrected, "w") as new:
        for name in old.namelist():
            new.writestr(name, old.read(name).replace(pupils[3][:-1].encode(), pupils[3].encode()))
    check(letters(office.take(corrected, "--holder", SCHOOL)) == "-i", "the corrected line is taken")
    again = office.take(file)["counts"]
    check((again["already"], again["without_consent"]) == (3, answer["counts"]["without_consent"]), f"a second import counts them: {again}")

    policies = office.listed("--holder", SCHOOL)
    check(len(policies) == 4 and not office.listed("--holder", "别的学校"), f"the school's policies: {policies}")
    check({(one["class_name"]["en"], one["premium_source"]) for one in policies} == {("minor", "policyholder")}, policies)
    check(sorted((one["county"], one["by_guardian"]) for one in policies)
          == [("东区", True), ("东区", True), ("西区", False), ("西区", True)], policies)
    target = f"/v1/policies?limit=3&holder={urllib.parse.quote(SCHOOL)}"
    page = net.questions.ask(net.profile(OFFICE), target)[0]
    paged = page["policies"] + net.questions.ask(net.profile(OFFICE), f"{target}&after={page['next']}")[0]["policies"]
    check(len(page["policies"]) == 3 and paged == policies, f"pages: {paged}")
    shown = net.cli(OFFICE, "policy", "show", policies[0]["policy"])
    check(policies[0].items() <= shown.items(), f"policy show: {shown}")
    return file, policies


def end_early(office, file, policies):
    net = office.net
    left = next(one for one in policies if one["county"] == "东区")
    notice = net.root / "left.json"

    def state_at(person):
        return {one["policy"]: one["state"] for one in net.cli(OFFICE, "policy", "list", "--person", person)["policies"]}.get(left["policy"])
    pupil = next(filter(state_at, (number(20170903, 1), number(20170903, 2))))

    def end(heading, cells, *more, fine=(0,)):
        leavers = office.write("leavers.csv", [f"身份证号,{heading}", f"{pupil},{cells}"])
        return net.run(net.programs.cli, "--profile", net.profile(OFFICE), "policy", "end", "--person-file", leavers, "--reason", "left",
                       "--product", office.product, "--form", "L-1", "--output", notice, *more, fine=fine)
    for heading, cells, shown in (("变动类型,生效日期", "减员,2027-03-31", "C 生效日期"), ("退休日期", "2027-03-31", "B 退休日期")):
        check(f"unknown column: {shown}: “2027-03-31”" in end(heading, cells, fine=(2,)).stderr and not notice.exists(), f"{heading} stops the end")
    check("another change" in end("部门", "增员", fine=(1,)).stdout and not notice.exists(), "nobody who joins is ended")
    check("--last-day" in end("离职时间", "2027-03-31", "--last-day", "2027-01-31", fine=(1,)).stdout, "two last days are refused")
    said = end("变动类型,变动日期,办理日期", "减员,2027-03-31,2027-01-02", "--columns", "ignore=D").stderr
    check("C 变动日期 (to)" in said and "not read: D 办理日期" in said, f"the columns are named: {said}")
    for command in (["received"], ["set-balances", "--output", net.root / "no.json"], ["payee", left["policy"], "--person-file"]):
        table = office.write("dated.csv", ["身份证号,累计费用,已赔付,某日", f"{pupil},0,0,2027-02-01"])
        check("D 某日" in json.dumps(net.cli(OFFICE, "policy", *command, table, fine=(2,))["task"], ensure_ascii=False), f"a day stops {command[0]}")
    net.cli("bureau-officer", "policy", "approve", notice)
    looks = net.cli("bureau-auditor", "audit", "staff", "--action", "policy approve")["entries"]
    check(pupil in [one["about"] for one in looks], f"the officer has seen this person: {looks}")
    net.cli(OFFICE, "policy", "send", notice)
    check([one["to"] for one in office.listed("--state", "ended")] == ["2027-03-31"], "the ended policy is listed")
    check(state_at(pupil) == "ended", "the person's policy has ended")
    summer = ["--from", "2027-07-01", "--to", "2027-12-31"]
    for days, more, wanted in ((summer, [], "ended"), (YEAR, ["--again"], "overlaps"), (summer, ["--again"], ""), (summer, [], "already")):
        codes = sorted(line["code"] for line in office.take(file, *more, days=days)["lines"][2:5])
        check(codes == sorted([wanted, "already", "already"]), f"{days} {more}: {codes}")


def renew(office, file, clock):
    clock.go_to(datetime.date(2027, 1, 5))
    next_year = office.write("2028.json", [json.dumps(product_of(2028) | {"from": "2027-12-01"})])
    office.net.cli("insurer-a-adjuster", "product", "publish", next_year, "--product", office.product, "--version-number", 2)
    early = office.take(file, "--again", days=["--from", "2027-12-15", "--to", "2028-12-14"])
    check([line["code"] for line in early["lines"][2:5]] == ["overlaps"] * 3, f"no day is covered twice: {early}")
    renewed = office.take(file, days=["--from", "2028-01-01", "--to", "2028-12-31"])["counts"]
    check(renewed["insured"] + renewed["guardian"] == 3, f"next year's version renews: {renewed}")
    autumn = ["--from", "2027-11-01", "--to", "2027-12-31"]
    office.net.cli(OFFICE, "policy", "enrol", "--product", office.product, "--person", number(19900101, 1), *autumn)
    # More open consents than one request has, and more ids than fit into the address of one.
    joiners = office.write("joiners.txt", [number(19910101 + i // 600, 101 + i % 600) for i in range(1_100)])
    check(office.take(joiners, days=autumn)["counts"]["without_consent"] == 1_100, "this year's version takes those who join late")
    command = [office.net.programs.cli, "--profile", office.net.profile(OFFICE), "policy"]
    check(re.search("\n1[0-9]{3} policies", office.net.run(*command, "list", "--product", office.product).stdout), "a long table is printed")
    office.agree(joiners)
    said = office.net.run(*command, "confirm").stdout
    check(said.startswith("1100 consents have effect"), f"all are confirmed: {said}")


def say_no(office: Office) -> None:
    net = office.net
    file = office.write("no.csv", ["证件号码,是否同意", f"{number(19610101, 1)},1", f"{number(19610101, 2)},0"])
    agreed = ["bureau-officer", "consent", "agreed", "--grantee", net.institution("insurer-a"), "--to", "2031-01-01"]
    for command in ([OFFICE, "policy", "received"], [OFFICE, "policy", "enrol", "--product", office.product, *YEAR, "--person-file"]):
        net.cli(*command, file, fine=(2,))
    for more, refused in (([], 1), (["--rows", "B=1"], 0)):
        answer = net.cli(*agreed, file, *more)
        check((answer["taken"], answer["refused"]) == (1, refused), f"only the person who agreed is taken: {answer}")


def upload(office):
    payer = number(19700707, 1)
    lines = ["姓名;证件号码;缴费方式;缴费人证件号", f"司马甲;{payer};个人账户;", f"司马乙;{number(19720202, 2)};微信;", "司马丙;不详;;"]
    body = {"file_base64": base64.b64encode("\n".join(lines).encode()).decode(), "product": office.product, "from": YEAR[1], "to": YEAR[3]}
    before = len(office.listed())
    for is_check, wanted, written in ((True, "-iir", 0), (False, "-pir", 2)):
        _, answer = office.net.post(OFFICE, "/v1/policies/import", body | {"check": is_check})
        check(letters(answer) == wanted and len(office.listed()) == before + written, f"an upload: {answer}")
        check(answer["lines"][3]["cells"][0] == "司马丙" and base64.b64decode(answer["refused_base64"])[:2] == b"PK", f"its cells: {answer}")
    waiting = office.listed("--state", "pending")
    check([one["waits_since_ms"] > 0 for one in waiting] == [True], f"one waits for its premium: {waiting}")
    _, answer = office.net.post(OFFICE, "/v1/policies/import", body | {"check": True, "rows": "C=微信"})
    check(letters(answer) == "--i-" and answer["left_out"] == ["lines 2, 4 (by column C)"], f"chosen rows: {answer}")
    _, answer = office.net.post(OFFICE, "/v1/policies/import", body | {"file_base64": base64.b64encode((lines[0] + "\n" * 10_002).encode()).decode()})
    check("10000 lines" in answer["message"], f"a long list is refused: {answer}")

    # Other programs send lines that no list would.
    def line(born, **more):
        return {"person": {"value": number(born, 5)}, "from": YEAR[1], "to": YEAR[3]} | more
    cases = {"wrong_number": line(196001), "unknown_class": line(19600101, **{"class": "9"}), "wrong_class": line(19600102, **{"class": "minor"}),
             "wrong_cover": line(19600103, to="2027-01-02"), "wrong_guardian": line(20200101, guardian="1"),
             "wrong_payer": line(19600104, payer=payer), "outside_product": line(19600105, **{"from": "2026-12-25"})}
    _, answer = office.net.post(OFFICE, "/v1/policies", {"product": office.product, "purposes": ["HPAYMT"], "classes": ["bill"], "refuse_lines": True,
                                                        "lines": [*cases.values(), line(19600106), line(19600106)]})
    office.said += json.dumps(answer)
    check([one["code"] for one in answer["refused"]] == list(cases) and answer["skipped"] == [9] and len(answer["policies"]) == 1, answer)


def interrupt(office, persons):
    net, product = office.net, office.net.publish(product_of(2027) | {"payer_rank": 20})
    first = datetime.date(1950, 1, 1)
    file = office.write("city.csv", ["姓名,身份证号", *(f"诸葛{i},{number(f'{first + datetime.timedelta(i // 900):%Y%m%d}', 100 + i % 900)}" for i in range(persons))])
    office.agree(file)
    for victim in ("command", "insurer-a", "command"):
        before = office.enrolled(product)[0]
        command = subprocess.Popen([net.programs.cli, "--profile", net.profile(OFFICE), "policy", "import", file, "--product", product, *YEAR],
                                   stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        network.wait_for("a part", 180, lambda: office.enrolled(product)[0] > before or command.poll() is not None, every=0.05)
        if victim == "command":
            command.kill()
        else:
            net.kill(victim)
        said = command.communicate(timeout=90)[0]
        office.said += said
        check(command.returncode != 0 or before > 0, f"the first run is interrupted: {said}")
        if victim != "command":
            net.start(victim)
            network.wait_for("the node is ready", 60, lambda: net.status(victim)["ready"])
    counts = net.cli(OFFICE, "policy", "import", file, "--product", product, *YEAR, timeout=180 + persons / 100)["counts"]
    check(counts["already"] > 0 and counts["already"] + counts["insured"] == persons, f"the last run goes on: {counts}")
    network.wait_for("one confirmed policy for each person", 30, lambda: office.enrolled(product) == [persons, persons])


def import_samples(office, samples):
    for name, wanted in IMPORTED.items():
        if name[0] in "16":
            product = office.net.publish(json.loads((samples / ("product-6.json" if name[0] == "6" else "product.json")).read_text()))
        found = letters(office.take(samples / name, "--refused", office.net.root / "refused.xlsx", product=product))
        check(found == wanted, f"{name}: {found}, not {wanted}")


def check_privacy(office):
    personal = re.compile("999999(19|20)[0-9]{9}|欧阳|司马|诸葛".encode())
    check(not personal.search(office.said.encode()), "the commands name no person")
    files = [*office.net.root.glob("*.out"), *(file for name in network.NODES for file in office.net.data(name).rglob("*") if file.is_file())]
    for file in files:
        check(not personal.search(file.read_bytes().rstrip(b"\0")), f"{file} names a person")


def test(make, options):
    samples = pathlib.Path(options.data) / "enrolment"
    has_samples = samples.is_dir()
    with calendar(options, datetime.date(2026, 12, 22)) as clock, tempfile.TemporaryDirectory() as folder:
        check_workbooks(options, pathlib.Path(folder))
        if has_samples:
            check_samples(options, pathlib.Path(folder), samples)
        net = make()
        net.start()
        office = Office(net)
        file, policies = import_school(office)
        upload(office)
        say_no(office)
        if has_samples:
            import_samples(office, samples)
        interrupt(office, options.persons)
        end_early(office, file, policies)
        renew(office, file, clock)
        net.stop()
        check_privacy(office)
    print(f"{options.persons} persons insured once after three interruptions; sample lists: {has_samples}")


if __name__ == "__main__":
    network.main(test, persons=4_000)
