"""The data laboratory: from a question to a simulated product, its budget, and what happens after crashes and a restore."""

import base64
import csv
import json
import os
import pathlib
import re
import shutil
import signal
import sys
from xml.etree import ElementTree

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network, shifted_clock
from support.network import check, wait_for

PRODUCT = pathlib.Path(__file__).resolve().parents[3] / "examples" / "products" / "tyynb-2023.json"
ACTUARY, OFFICER = "insurer-a-adjuster", "bureau-officer"
YEAR = 2024
CLASS_C = "10432.17"
ROW = 41  # from 10,000 yuan
NUMBER = "99999919800312"
CROWD = 900
NOISE_MAX = 25  # of `medium`; exceeded once in 10^10 cells
WAIT_S = 60


def table(persons, year=YEAR, equal_persons="", months=12):
    return "person,admitted,discharged,diagnosis,total,paid_by_basic,class_c,equal_persons\n" + "".join(
        f"{NUMBER}{serial:03}X,{year}-{serial % months + 1:02}-01,{year}-{serial % months + 1:02}-09,C34.9,30000.00,9000.00,{CLASS_C},{equal_persons}\n"
        for serial in range(persons))


class Lab:
    def __init__(self, net):
        self.net = net
        self.home = net.data("bureau").parent
        self.file = net.root / "bills" / f"{YEAR}.csv"
        self.file.parent.mkdir()
        net.configure("bureau", lab_folder=json.dumps(str(self.file.parent)), lab_budget=4.25)

    def get(self, profile, end=""):
        return self.net.questions.ask(self.net.profile(profile), "/v1/lab/questions" + end)[0] or {}

    def wait(self, profile, question, state):
        def reached():
            shown = self.get(profile, f"/{question}")
            check(state == "open" or not shown.get("error"), f"no answer: {shown}")
            return shown.get("state") == state and shown

        return wait_for(f"{profile} sees the question as {state}", WAIT_S, reached)

    def ask(self, by, *more, year=YEAR):
        question = self.net.cli(ACTUARY, "lab", "ask", "--year", year, "--by", by, *more)["question"]
        self.wait(OFFICER, question, "open")
        return question

    def approve(self, question, *more, by=OFFICER, fine=(0,), persons=200):
        """States the control totals of table(persons)."""
        if persons:
            more += ("--total", f"{30000 * persons:,}", "--class-c", f"{float(CLASS_C) * persons:.2f}")
        return self.net.cli(by, "lab", "approve", question[:8], *more, fine=fine).get("message")

    def spent(self, profile=OFFICER):
        bureau, = self.get(profile)["bureaus"]
        return None if bureau["unknown_files"] else sum(one["spent_hundredths"] for one in bureau["years"] if one["year"] == YEAR)

    def text(self, *arguments, by=ACTUARY):
        return self.net.run(self.net.programs.cli, "--profile", self.net.profile(by), "lab", *arguments).stdout

    def write(self, text):
        self.file.unlink(missing_ok=True)
        self.file.write_text(text, encoding="utf-8")

    def begin_reading(self, question, persons):
        """The year's file is a pipe, so the node reads until the caller closes it."""
        def opened():
            try:
                return open(os.open(self.file, os.O_WRONLY | os.O_NONBLOCK), "w")
            except OSError:
                return None

        self.file.unlink()
        os.mkfifo(self.file)
        self.approve(question, persons=persons)
        self.wait(OFFICER, question, "reading")
        return wait_for("the node opens the file", WAIT_S, opened)


def wrong_choices(lab):
    for name, body in (("year", {"year": 9000}), ("by", {"by": ["name"]}), ("by", {"by": ["open", "days"]}), ("by", {"by": ["open", "diagnosis"]}),
                       ("only", {"only": "C97-C00"}), ("noise", {"only": "C00-C97", "noise": "fine"}), ("counties", {"by": ["county"]}),
                       ("counties", {"by": ["county"], "counties": ["=1+1"]}), ("reason", {"reason": "x" * 201}),
                       ("to", {"to": lab.net.institution("insurer-b")})):
        _, error = lab.net.questions.ask(lab.net.profile(ACTUARY), "/v1/lab/questions", {"year": YEAR, "by": ["age"]} | body)
        check(f"'{name}'" in str(error), f"{body}: {error}")
    lab.net.cli("hospital-a-registrar", "lab", "ask", "--year", YEAR, "--by", "age", fine=(3,))
    check(lab.get(ACTUARY)["questions"] == [], "a wrong question is not published")


def first_answer(lab):
    question = lab.ask("outside_catalogue", "--noise", "fine", "--reason", "deductible")
    check("asked bureau" in wait_for("the hospital has the question", WAIT_S, lambda: lab.get("hospital-a-registrar", f"/{question}") and
                                     lab.approve(question, by="hospital-a-registrar", fine=(3,))), "only the bureau approves")
    lab.write(table(200, YEAR - 1))
    lab.approve(question)
    check("200 are of another year" in lab.wait(OFFICER, question, "open")["error"], "the officer sees why")
    check(lab.get("bureau-compliance", f"/{question}")["error"] is None and lab.spent() == 0, "nobody else does, and nothing is spent")
    lab.write(table(200, equal_persons=1000))
    lab.approve(question)
    check("equal_persons" in lab.wait(OFFICER, question, "open")["error"], "nobody counts several times")
    lab.write(table(192))
    lab.approve(question)
    check("below its control total" in lab.wait(OFFICER, question, "open")["error"] and lab.spent() == 0, "the file lacks lines")
    status, _ = lab.net.post(OFFICER, f"/v1/lab/questions/{question}/approval", {"rows": f"A={NUMBER}001X"})
    check(status == 400, f"an approval chooses no lines: {status}")
    lab.write(table(200).replace("total", "gross"))
    lab.approve(question)
    choices = lab.file.with_suffix(".choices.json")
    check(choices.name in lab.wait(OFFICER, question, "open")["error"], "the error names the place for choices")
    choices.write_text('{"columns": "total=E"}')
    accept = ()
    for repeated in (50, 100):  # the fingerprint of one file's doubt does not serve for the next file
        lab.write((table(200) + table(repeated)).replace("total", "gross"))
        lab.approve(question, *accept)
        shown = lab.wait(OFFICER, question, "open")
        doubt, = shown["doubts"]
        check("repeat another line" in doubt["en"] and lab.get("bureau-compliance", f"/{question}")["doubts"] == [], f"only for the officer: {doubt}")
        accept = ("--accept", shown["fingerprint"])
    check(" ".join(accept) in lab.text("show", question, by=OFFICER), "the command shows the way on")
    check("by outside_catalogue, noise fine" in lab.text("approve", question, *accept, "--class-c", "2,086,434", by=OFFICER), "the officer sees the choices")
    counts = lab.wait(ACTUARY, question, "answered")["table"]["counts"]
    noise = [count - 200 * (row == ROW) for row, count in enumerate(counts)]
    check(len(noise) == 82 and 0 < max(map(abs, noise)) <= NOISE_MAX, f"counts with noise: {counts}")
    check("nothing was sent" in lab.text("ask", "--year", YEAR, "--by", "outside_catalogue", "--noise", "fine"), "the answer serves again")
    check("2 of 4.25 spent" in lab.text("list") and str(counts[ROW]) in lab.text("show", question), "the texts for people")
    return question, counts


def chart_and_bills(lab, question, counts):
    net = lab.net
    chart, bills = net.root / "chart.svg", net.root / "city.csv"
    for language, title in (("zh", "人数"), ("en", "Persons")):
        text = lab.text("show", question, "--csv", "--chart", chart, "--language", language)
        heading, *rows = csv.reader(text.splitlines())
        bars = [one.text.split(": ") for one in ElementTree.parse(chart).findall(".//{*}title")]
        check(heading[1] == title and rows == bars and [int(row[1]) for row in rows] == counts, f"table and chart: {rows} {bars}")
        shown = lab.get(ACTUARY, f"/{question}?language={language}")
        check((shown["csv"], shown["chart_svg"]) == (text, chart.read_text(encoding="utf-8")), "the console gets the same files")
    net.cli(ACTUARY, "lab", "bills", question, "--output", lab.file, fine=(1,))
    made = net.cli(ACTUARY, "lab", "bills", question, "--output", bills)
    check(not made["suits_pricing"] and bills.read_text() == shown["bills"]["csv"], f"the bills: {made}")
    product, file = ({"file_base64": base64.b64encode(one.read_bytes()).decode()} for one in (PRODUCT, bills))
    status, report = net.post(ACTUARY, "/v1/products/simulate", {"products": [product], "bills": [file | {"name": bills.name}]})
    check(status == 200 and report["bills"] == report["designs"][0]["persons"] == made["persons"], f"the designer takes a city: {report}")
    refund = f"{NUMBER}000X,{YEAR}-01-01,{YEAR}-01-09,C34.9,-30000.00,-9000.00,-{CLASS_C},1\n"
    lab.write(table(2, equal_persons=1000) + refund)
    for command in (("product", "simulate", PRODUCT), ("lab", "try", "--year", YEAR, "--by", "sex", "--bills")):
        check("amounts are negative" in net.cli(ACTUARY, *command, lab.file, fine=(1, 2))["message"], "one refund does not cancel 1,000 bills")
    lab.write(table(200, equal_persons=1000))
    check("diagnoses C00-C97" in lab.text("try", "--year", YEAR, "--by", "open", "--only", "C00-C97", "--bills", lab.file, "--output", bills), "a part is named")
    paid = net.cli(ACTUARY, "product", "simulate", PRODUCT, lab.file)["designs"][0]["paid_fen"]
    check(paid == 200_000 * 88_643, f"each of the equal persons gets 20 % above 6,000.00: {paid}")
    tried = net.cli(ACTUARY, "lab", "try", "--year", YEAR, "--by", "sex", "--bills", lab.file)["file"]
    check((tried["lines"], tried["persons"], tried["class_c_fen"]) == (200, 200_000, 200_000 * 1_043_217), f"the file's sums: {tried}")


def incomplete_files(lab):
    whole = table(360)
    unnamed = re.sub(NUMBER + r"00\dX", "待补录", whole)

    def with_column(name, value):
        return whole.replace("equal_persons", name).replace(",\n", f",{value}\n")

    for text, by, expected in (
            (whole.replace(CLASS_C, ""), "outside_catalogue", "No line has a class_c"),
            (whole.replace(CLASS_C, "", 180), "inside_catalogue", "an empty class_c"),
            (whole.replace(CLASS_C, ""), "open", None),
            (table(360, months=9), "open", "discharges: 10, 11, 12."),
            (unnamed, "open", "placeholder"),
            (re.sub(NUMBER + r"0(\d)0X", r"9999991980031\g<1>0000", whole).replace("X,", "1,"), "sex", "unknown sex"),
            (with_column("birth", "1980-03-12"), "age", None),
            (with_column("birth", "1970-01-01"), "age", "contradicts"),
            (with_column("birth", "1900-01-01").replace(NUMBER, "P"), "age", "implausible"),
            (with_column("sex", "女"), "sex", "contradicts"),
            (whole.replace(f"{YEAR}-01-01", "1970-01-01"), "days", "over two years"),
            (whole.replace("30000.00", "3000000"), "open", "not be in yuan"),
            (whole.replace(f"30000.00,9000.00,{CLASS_C}", "3,0.9,1.04"), "open", "not be in yuan"),
            (table(20, months=3), "open", None),
            (whole + "合计,,,,21600000,,,\n", "open", "total in line 362"),
            (whole + "合计,,,,10800000,3240000,,\n", "open", None),
            (whole.replace("equal_persons", "医疗类别").replace(",\n", ",21\n"), "open", None),
            (whole + f"{NUMBER}000X,{YEAR - 1}-12-01,{YEAR - 1}-12-09,C34.9,-300,-90,-10,\n", "open", None)):
        lab.write(text)
        *doubts, last = lab.net.cli(ACTUARY, "lab", "try", "--year", YEAR, "--by", by, "--bills", lab.file)["doubts"]
        check("Nobody has compared" in last, last)
        check(len(doubts) == bool(expected) and all(expected in one for one in doubts), f"{expected}: {doubts}")


def simulation_warnings(lab):
    def simulated(file):
        report = lab.net.cli(ACTUARY, "product", "simulate", PRODUCT, file)
        return report["bills"], " ".join(one for one in report["notes"] if one.startswith("WARNING"))

    lab.write(re.sub(NUMBER + r"00\dX", "待补录", table(50)))
    check("placeholder: 10." in simulated(lab.file)[1], "a word among numbers merges patients")
    lab.write(table(5) + table(2))
    bills, said = simulated(lab.file)
    check(bills == 7 and "another line: 2," in said and "60000.00" in said.replace(",", ""), f"copies count, with a warning: {said}")
    lab.write(table(200))
    check(simulated(lab.file) == (200, ""), "equal bills of different persons are no copies")
    for by in ("open", "outside_catalogue"):
        made = lab.net.root / f"{by}.csv"
        lab.text("try", "--year", YEAR, "--by", by, "--only", "C00-C97", "--bills", lab.file, "--output", made)
        _, said = simulated(made)
        check(all(one in said for one in (f"sum of {by}", "C00-C97", "too much noise")), f"the file tells its question: {said}")
        check(("cannot price liability 1 " in said) == (by == "open"), f"only the asked amount can be priced: {said}")


def crashes(lab):
    net = lab.net
    question = lab.ask("outside_catalogue")
    with lab.begin_reading(question, CROWD):
        check(lab.spent() == 200, "reading spends nothing")
        net.kill("bureau")
    lab.write(table(CROWD))
    net.start("bureau")
    check(abs(lab.wait(OFFICER, question, "answered")["table"]["counts"][ROW] - CROWD) <= NOISE_MAX, "the node reads again")

    again = lab.ask("outside_catalogue", "--again")
    contents = set(lab.home.glob("data/contents/*"))
    validators = [net.processes[name] for name in network.NODES[:4]]
    pipe = lab.begin_reading(again, 500)
    try:
        for one in validators:
            one.send_signal(signal.SIGSTOP)
        with pipe:
            pipe.write(table(500))
        check(lab.wait(OFFICER, again, "publishing")["table"] is None, "not even the officer sees counts before the block")
        net.kill("bureau")
    finally:
        for one in validators:
            one.send_signal(signal.SIGCONT)
    check(set(lab.home.glob("data/contents/*")) == contents, "no node can fetch the answer before its block")
    lab.write(table(1))
    net.start("bureau")
    check(abs(lab.wait(ACTUARY, again, "answered")["table"]["counts"][ROW] - 500) <= NOISE_MAX, "the stored answer is published")
    check(lab.spent() == 400, "each answer costs once")
    return lab.wait(ACTUARY, question, "answered")["table"]["counts"]


def nothing_of_the_file(lab, published):
    secrets = [NUMBER, CLASS_C, "are of another year", "repeat another line", f"0,0,0,0,0,0,0,0,{CROWD},0,0,0,0,0,0,0,0"]
    has_answer = False
    for file in [*lab.net.root.glob("*.out"), *lab.home.rglob("*"), *lab.net.data("insurer-a").glob("contents/*")]:
        content = file.read_bytes() if file.is_file() else b""
        has_answer |= ",".join(map(str, published)).encode() in content
        check(not [one for one in secrets if one.encode() in content], f"{file} has data of the year's file")
    check(has_answer, "the search finds what is public")


def restore(lab, backup):
    net = lab.net
    lab.home.rename(net.root / "lost-disk")
    net.run(net.programs.cli, "restore", backup, "--to", lab.home)
    shutil.copy(next((net.root / "lost-disk").glob("*passphrase*")), lab.home / "passphrase")
    net.start("bureau")
    wait_for("the restored node knows what is spent", WAIT_S, lambda: lab.spent() == 400)


def last_of_the_budget(lab):
    """Each of two approvals fits, but not both."""
    first, second = (lab.ask(by, "--noise", "coarse") for by in ("sex", "days"))
    with lab.begin_reading(first, 1) as pipe:
        lab.approve(second)
        pipe.write(table(1))
    lab.wait(OFFICER, first, "answered")
    check("only 0 of the budget" in lab.wait(OFFICER, second, "open")["error"], "the second one gets no answer")
    lab.approve(second, "--refuse", "预算已用完")
    check(lab.wait(OFFICER, second, "refused")["refused"] == "预算已用完" and lab.spent() == 425, "a refusal costs nothing")


def small_cells(lab):
    year = YEAR - 1
    lab.file.with_name(f"{year}.csv").write_text(table(5, year))
    first = lab.ask("age,sex", "--noise", "fine", year=year)
    check("nothing was sent" in lab.text("ask", "--year", year, "--by", "sex,age", "--noise", "fine"), "the order makes no new question")
    lab.approve(first, persons=5)
    second = lab.ask("sex", "--only", "C50", year=year)
    lab.wait(OFFICER, first, "answered")
    refusal = lab.net.cli(OFFICER, "lab", "approve", second, fine=(3,))
    check("would cost 3 together" in str(refusal["task"]["facts"]), refusal)
    lab.approve(second, "--accept", refusal["fingerprint"], persons=None)
    shown = lab.wait(OFFICER, second, "open")
    _, doubt = shown["doubts"]
    check("Nobody has compared" in doubt["en"], f"without control totals: {doubt}")
    check("request_conflict" in lab.approve(second, "--accept", refusal["fingerprint"], persons=None, fine=None), "the first fingerprint lacks that doubt")
    lab.approve(second, "--accept", shown["fingerprint"], persons=None)
    lab.wait(OFFICER, second, "answered")


def test(make, options):
    net = make()
    clock = shifted_clock.install(options, net.root)
    lab = Lab(net)
    net.start()
    wrong_choices(lab)
    too_dear = lab.ask("age")
    backup = json.loads(net.run(options.cli, "--json", "backup", "--config", lab.home / "node.toml", "--to", net.root / "backups").stdout)["backup"]
    question, counts = first_answer(lab)
    chart_and_bills(lab, question, counts)
    incomplete_files(lab)
    simulation_warnings(lab)
    published = crashes(lab)
    check("only 0.25 of the budget" in lab.approve(too_dear, fine=(3,)), "an answer above the budget")
    net.kill("bureau")
    nothing_of_the_file(lab, published)
    restore(lab, backup)
    lab.wait(OFFICER, too_dear, "open")
    check("only 0.25 of the budget" in lab.approve(too_dear, fine=(3,)), "a restore renews no budget")
    check("already" in lab.approve(question, fine=(3,)) and lab.get(OFFICER, f"/{question}")["table"]["counts"] == counts, "an answer is final")
    last_of_the_budget(lab)
    small_cells(lab)
    clock.move(30 * 86400, pause=0)
    lab.wait(ACTUARY, too_dear, "ended")


network.main(test)
