"""The ten questions of an auditor, each with one command, on a small network. Every answer is compared with what this
test did before. Evidence is verified offline. At the end the nodes get an older state back and go on from there: a saved
checkpoint tells."""

import contextlib
import datetime
import json
import pathlib
import re
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "tools" / "demo"))
import bundles  # noqa: E402  the demonstration's own made-up stays

PERSON, OTHER, UNINSURED = "999999198504040044", "999999198806150011", "999999197001010017"
ADJUSTER, AUDITOR, OFFICER = "insurer-a-adjuster", "bureau-auditor", "bureau-officer"
RIGHT = "99999919710202002X"
ZONE = datetime.timezone(datetime.timedelta(hours=8))
TODAY = datetime.datetime.now(ZONE).date()
REFUSED, INVALID = 3, 5
NODE = shutil.which("node")  # runs the second verifier


class Questions:
    """Asks as people do, and again with --json."""

    def __init__(self, net):
        self.net = net

    def ask(self, profile, *arguments, fine=(0,)):
        return self.net.cli(profile, "audit", *arguments, fine=fine)

    def text(self, profile, *arguments, fine=(0,)):
        return self.net.run(self.net.programs.cli, "--profile", self.net.profile(profile), "audit", *arguments,
                            fine=fine).stdout

    def proved(self, profile, *arguments):
        """The answer, once every evidence file that came with it was verified."""
        file = self.net.root / "proof.json"
        answer = self.ask(profile, *arguments, "--prove", file)
        network.check(answer["evidence"], f"no evidence: {answer}")
        for one in answer["evidence"]:
            self.net.verify(one)
            if NODE:
                self.net.run(NODE, ROOT / "tests" / "verifier" / "verify.mjs", one, self.net.genesis)
        return answer


# What happens --------------------------------------------------------------------------------------------------------


def bundle(net, number, person, stay=None, diagnosis=None):
    """A stay of today; `stay` changes the number of the stay and leaves that of the invoice."""
    made = bundles.stay(number, person, [("surgery", 4200.0, "A")], diagnosis=diagnosis)
    text = re.sub(r"2026-03-0\d", TODAY.isoformat(), json.dumps(made))
    if stay:
        text = text.replace(f"ZY-DEMO-{number:05}", stay)
    file = net.root / f"stay-{number}-{stay}.json"
    file.write_text(text)
    return file


def invoice_of(file):
    claim = bundles.resources(json.loads(file.read_text()), "Claim")[0]
    numbers = {one["system"].rsplit("-", 1)[-1]: one["value"] for one in claim["identifier"]}
    return numbers["code"], numbers["number"]


def insure(net, product, person):
    first, last = TODAY.isoformat(), (TODAY + datetime.timedelta(days=300)).isoformat()
    net.cli(ADJUSTER, "policy", "enrol", "--product", product, "--person", person, "--from", first, "--to", last,
            "--no-attest")
    return net.cli(OFFICER, "consent", "give", "--form", "2026-0117", "--person", person,
                   "--grantee", net.institution("insurer-a"), "--purpose", "HPAYMT",
                   "--class", "bill", "--class", "clinical_summary", "--class", "document")


def claim_of(net, file):
    report = net.cli("hospital-a-registrar", "discharge", file)["discharges"][0]
    network.check(len(report["claims"]) == 1, f"one claim was filed: {report}")
    return report["claims"][0]["claim"]


def wait_state(net, claim, wanted):
    network.wait_for(f"the claim is {wanted}", 90,
                     lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] == wanted)


def publish(net):
    net.cli(OFFICER, "catalog", "publish", ROOT / "examples/catalog/icd10-clinical-to-insurance.json")
    product = json.loads((ROOT / "examples/products/full-indemnity.json").read_text(encoding="utf-8"))
    product.update({"from": f"{TODAY.year}-01-01", "to": f"{TODAY.year + 1}-12-31"})
    return net.publish(product)


def read_elsewhere(net):
    """Hospital B reads a summary of hospital A with the person's consent, and again after he revoked it."""
    file = net.root / "summary.txt"
    file.write_text("summary")
    record = net.cli("hospital-a-doctor", "record", "put", file, "--person", PERSON, "--class", "document")["record"]
    read = ["record", "read", record, "--request", "--purpose", "TREAT"]
    before = net.cli("hospital-b-doctor", *read, fine=(REFUSED,))
    network.check(before["outcome"] == "denied", f"nobody consented yet: {before}")
    given = net.cli(OFFICER, "consent", "give", "--form", "2026-0117", "--person", PERSON,
                    "--grantee", net.institution("hospital-b"), "--purpose", "TREAT", "--class", "document")
    consent = given["consent"]
    found = net.cli(AUDITOR, "chain", "search", given["tx_id"])["operations"]
    network.check("consent.give" in [one["kind"] for one in found], f"the explorer finds the id of a receipt: {found}")
    network.check(net.cli("hospital-b-doctor", *read)["outcome"] in ("granted", "received"), "the consent allows it")
    net.cli(OFFICER, "consent", "revoke", consent, "--form", "2026-0118")
    after = net.cli("hospital-b-doctor", *read, fine=(REFUSED,))
    network.check(after["code"] == "consent_revoked", f"the consent ended: {after}")
    return record, consent


def open_bill_without_claim(net):
    """A stay of a person without insurance: two members of the hospital open the bill. Its record."""
    report = net.cli("hospital-a-registrar", "discharge", bundle(net, 3, UNINSURED))["discharges"][0]
    network.check(report["claims"] == [], f"nobody is insured: {report}")
    for profile, purpose in (("hospital-a-doctor", "TREAT"), ("hospital-a-registrar", "PATRQT")):
        net.cli(profile, "record", "read", report["record"], "--purpose", purpose)
    return report["record"]


# The questions -------------------------------------------------------------------------------------------------------


def ask_about_person(net, ask, record):
    number = net.root / "number.txt"
    number.write_text(f"\ufeff{PERSON}\r\n", encoding="utf-8")
    answer = ask.proved(AUDITOR, "person", "--number-file", number, "--reason", "complaint 7")
    rows = [row for row in answer["accesses"] if row["record"] == record]
    name = net.cli("hospital-b-compliance", "node", "status")["institution_name"]
    network.check([row["outcome"] for row in rows] == ["denied", "received", "denied"], f"one row a request: {rows}")
    read = rows[1]
    network.check((read["reader_name"], read["roles"], read["purpose"], read["basis"], read["read_by"]) ==
                  (name, ["clinician"], "TREAT", "consent", "person"), f"who, why, by what right: {read}")
    programs = [row for row in answer["accesses"] if row["read_by"] == "program" and row["basis"] == "claim"]
    network.check(programs, "the insurer's program read the bill")
    shown = ask.text(AUDITOR, "person", "--number", PERSON)
    network.check(name in shown and "+08:00" in shown and PERSON not in shown, f"a table for people: {shown}")

    named = ask.proved(AUDITOR, "person", "--number-file", number, "--show-number")
    for file in named["evidence"]:
        shown = net.run(net.programs.cli, "verify", file, "--genesis", net.genesis).stdout
        network.check(PERSON in shown, f"the bureau's statement: {shown}")
    ask.ask("hospital-a-registrar", "person", "--number", PERSON, "--prove", net.root / "n.json", "--show-number",
            fine=(REFUSED,))

    counter = ask.ask("hospital-a-registrar", "person", "--number", PERSON)
    network.check(len(counter["accesses"]) >= len(answer["accesses"]), "the same at the hospital's counter")
    for profile in ("hospital-a-doctor", "insurer-a-compliance"):
        network.check(ask.ask(profile, "person", "--number", PERSON, fine=(REFUSED,))["code"] == "not_authorized",
                      f"{profile} may not ask about a person")
    ask.ask(AUDITOR, "person", "--number", "999999199001010010", fine=(1,))
    empty = ask.text(AUDITOR, "person", "--number", PERSON, "--to", "2020-01-01")
    network.check("none found" in empty and "to 2020-01-01 (+08:00)" in empty, f"an empty answer names its period: {empty}")
    network.check("2 hospitals without an access log" in empty, f"and the systems that nobody has connected: {empty}")
    old_form = ask.ask(AUDITOR, "person", "--number", PERSON[:6] + PERSON[8:17])
    network.check(len(old_form["accesses"]) >= len(answer["accesses"]), f"the number's form until 1999: {old_form}")
    at = answer["recorded"]
    asked = ask.ask(OFFICER, "question", "--height", at["height"], "--leaf", at["leaf"])
    network.check((asked["about"], asked["reason"]) == (PERSON, "complaint 7"), f"the institution knows: {asked}")
    for node in network.NODES:
        for log in (net.root / f"{node}.out", *net.data(node).rglob("*.log")):
            with contextlib.suppress(FileNotFoundError):  # a database removes its log when the rows are written
                network.check(PERSON.encode() not in log.read_bytes(), f"the number stands in {log}")


def ask_about_bill(net, ask, bill):
    """Only the hospital knows whose a bill without a claim is. The bureau asks it."""
    at_hospital = ask.proved("hospital-a-registrar", "person", "--number", UNINSURED)
    network.check([row["record"] for row in at_hospital["accesses"]] == [bill, bill], f"both accesses: {at_hospital}")
    network.check(len({row["member"] for row in at_hospital["accesses"]}) == 2, "of two members")
    network.check([one["what"] for one in at_hospital["left_out"]] == ["other_hospitals"], f"no other gap: {at_hospital}")
    kinds = [one["kind"] for one in at_hospital["lists"]]
    network.check("reads_of_record" in kinds, f"the evidence has the list of the bill: {kinds}")

    other = net.cli("hospital-b-registrar", "discharge", bundle(net, 9, UNINSURED))["discharges"][0]["record"]
    net.cli("hospital-a-doctor", "record", "request", other, fine=(0, 3))
    whole = ask.proved(AUDITOR, "person", "--number", UNINSURED, "--single-file")
    network.check([row["record"] for row in whole["accesses"]] == [bill, bill, other] and whole["left_out"] == [],
                  f"the bureau asks both hospitals: {whole}")
    asked = [(row["institution"], row["topic"]) for row in whole["questions"]]
    network.check(asked == [(net.institution("hospital-a"), "audit")], f"who asked before: {asked}")
    denials = ask.proved(AUDITOR, "denials", "--number", UNINSURED, "--single-file")["accesses"]
    network.check([row["record"] for row in denials] == [other], f"also for refusals: {denials}")
    left_out = ask.ask("hospital-a-registrar", "person", "--number", PERSON)["left_out"]
    network.check(net.institution("hospital-b") not in str(left_out), f"a counter names no other hospital: {left_out}")
    shown = ask.text(AUDITOR, "person", "--number", PERSON, "--prove", net.root / "left-out.json")
    network.check("no claim was filed" not in shown and "institutions answered" in shown, f"no hospital is left to ask: {shown}")
    network.check("--single-file" in shown and not (net.root / "left-out.json").exists(), "a script finds no new file beside the lists")
    for one in ask.proved(AUDITOR, "denials", "--number", PERSON)["evidence"]:
        network.check(json.loads(pathlib.Path(one).read_bytes())["format"] == "baolian-evidence", "nor a new format for a single list")
    file = net.root / "left-out-reads_of_subject.json"
    shown = net.run(net.programs.cli, "verify", file, "--genesis", net.genesis, "--language", "en").stdout
    network.check("accesses to bills without a claim, and staff of an authority" in shown, f"and readers of the evidence: {shown}")

    corrected = net.cli("hospital-a-registrar", "discharge", bundle(net, 3, RIGHT), network.ACCEPT)["discharges"][0]
    network.check(corrected["corrected"], f"the stay was reported under a wrong number: {corrected}")
    at_hospital = ask.proved("hospital-a-registrar", "person", "--number", RIGHT)
    network.check([row["record"] for row in at_hospital["accesses"]] == [bill, bill],
                  f"the accesses to the first bill are about this person: {at_hospital}")
    network.check([row["record"] for row in ask.ask(AUDITOR, "person", "--number", RIGHT)["accesses"]] == [bill, bill], "also at the bureau")
    for profile in (AUDITOR, "hospital-a-registrar"):
        for number, mark in ((RIGHT, "from_other_person"), (UNINSURED, "to_other_person")):
            rows = ask.ask(profile, "person", "--number", number)["accesses"]
            network.check(rows and all(row.get("corrected") == (mark if row["record"] == bill else None) for row in rows), f"{mark}: {rows}")


def one_file(net, ask):
    """Both verifiers refuse the file after any change. It names a hospital that did not answer."""
    net.cli(ADJUSTER, "consent", "list", "--person", PERSON)
    net.equal_roots()
    net.kill("hospital-b")
    answer = ask.proved(AUDITOR, "person", "--number", PERSON, "--single-file", "--show-number")
    unknown = ask.ask(AUDITOR, "person", "--number", "999999197001010025", fine=(1,))
    away = next(one["institution_name"] for one in answer["left_out"] if one["what"] == "no_answer")
    network.check(unknown["code"] == "not_found" and away in str(unknown), f"a mistyped number, and who is silent: {unknown}")
    net.start("hospital-b")
    silent = [one["institution"] for one in answer["left_out"] if one["what"] == "no_answer"]
    network.check(silent == [net.institution("hospital-b")], f"who did not answer: {answer['left_out']}")
    asked = [row["institution"] for row in answer["questions"] if row["topic"] == "consents"]
    network.check(asked == [net.institution("insurer-a")], f"one row, though chain and staff log have it: {answer['questions']}")
    (file,) = answer["evidence"]
    shown = net.run(net.programs.cli, "verify", file, "--genesis", net.genesis, "--language", "en").stdout
    network.check(all(text in shown for text in (PERSON, "Visits on the chain", "did not answer", "asked for the consents")), shown)
    network.check("does not name" not in shown and "NOT for the person" not in shown, f"the parts agree with the top: {shown}")
    network.check(ask.ask(AUDITOR, "checkpoint", file)["checkpoint"] == "same", "the file is a checkpoint")
    whole = json.loads(pathlib.Path(file).read_text(encoding="utf-8"))
    parts, signed = whole["parts"], whole["statement"]
    changed = net.root / "changed-answer.json"
    question = net.root / "question.json"
    ask.ask(AUDITOR, "operation", "--height", answer["recorded"]["height"], "--leaf", answer["recorded"]["leaf"], "--prove", question)
    refused = net.post(AUDITOR, "/v1/audit/evidence", {"kind": "answer", "id": "1" * 64, "statement": whole["signature"]})
    network.check(refused[0] == 400, f"the node records only what it signed: {refused}")
    for change in ({}, {"parts": parts[:-1]}, {"parts": [parts[0], parts[2], *parts[2:]]},
                   {"parts": [part.replace("TREAT", "HRESCH") for part in parts]},
                   {"parts": [question.read_text(encoding="utf-8"), *parts[1:]]},  # the same key, but another operation
                   {"parts": parts[:1], "statement": signed | {"parts": [], "visits": 0}},
                   {"statement": signed | {"rows": signed["rows"][1:]}}, {"statement": signed | {"gaps": []}},
                   {"person": whole["person"] | {"number": OTHER}}):
        changed.write_text(json.dumps(whole | change))
        fine = (INVALID if change else 0,)
        net.run(net.programs.cli, "verify", changed, "--genesis", net.genesis, fine=fine)
        if NODE:
            net.run(NODE, ROOT / "tests" / "verifier" / "verify.mjs", changed, net.genesis, fine=fine)


def ask_about_institution(net):
    """The list lacks reads of copies, and says so."""
    file = net.root / "at-hospital.json"
    question = [net.programs.cli, "--profile", net.profile(AUDITOR), "audit", "log", "--kind", "reads_at_institution", "--id", "hospital-a"]
    network.check("reads of copies" in net.run(*question).stdout, "the answer names the gap")
    network.check({"what": "reads_of_copies"} in net.cli(AUDITOR, *question[3:])["left_out"], "also for programs")
    net.run(*question, "--prove", file)
    shown = net.run(net.programs.cli, "verify", file, "--genesis", net.genesis, "--language", "en").stdout
    network.check("Complete: yes, with two exceptions" in shown, f"so does the evidence: {shown}")
    if NODE:
        net.run(NODE, ROOT / "tests" / "verifier" / "verify.mjs", file, net.genesis)


def ask_without_right(net, ask, record):
    """Nobody follows a person through lists and operations who may not ask about persons."""
    lists = ask.ask(AUDITOR, "person", "--number", PERSON)["lists"]
    person = ["log", "--kind", "reads_of_subject", "--id", lists[0]["id"]]
    read = ask.ask(AUDITOR, "log", "--kind", "reads_of_record", "--id", record)["entries"][0]
    operation = ["operation", "--height", read["height"], "--leaf", read["leaf"], "--prove", net.root / "operation.json"]
    for question in (person, [*person, "--prove", net.root / "list.json"], operation, ["record", record],
                     ["log", "--kind", "reads_at_institution", "--id", "hospital-a"], ["payouts", "--insurer", "insurer-b"],
                     ["claims", "--insurer", "insurer-b"], ["denials", "--record", record]):
        refused = ask.ask("insurer-a-compliance", *question, fine=(REFUSED,))
        network.check(refused["code"] == "not_authorized", f"an insurer asks {question}: {refused}")
    ask.ask("hospital-a-compliance", *person, fine=(REFUSED,))
    ask.ask("hospital-a-compliance", "record", record)
    ask.ask("hospital-a-compliance", *operation)

    def questions():
        return ask.ask(OFFICER, "log", "--kind", "reads_by_institution", "--id", "bureau")["count"]

    before = questions()
    ask.ask(OFFICER, *person)
    ask.ask(OFFICER, *person, "--prove", net.root / "list.json")
    network.check(questions() == before + 1, "the question is recorded, once")


def ask_about_record(net, ask, record):
    answer = ask.proved(AUDITOR, "record", record[:12], "--from", TODAY.isoformat(), "--to", TODAY.isoformat())
    network.check([row["outcome"] for row in answer["accesses"]] == ["received"], f"one reading, today: {answer}")
    network.check(answer["refused"] == 2, f"and two refused ones: {answer}")
    shown = ask.text(AUDITOR, "record", record)
    network.check("0 refused" not in shown and "2 were refused" in shown, f"as people read it: {shown}")
    network.check(ask.ask(AUDITOR, "record", "0" * 64, fine=(1,))["code"] == "not_found", "an unknown record")
    for question in (["--institution", "hospital-b"], ["--record", record], ["--number", PERSON]):
        denials = [row["code"] for row in ask.proved(AUDITOR, "denials", *question)["accesses"]
                   if row["record"] == record]
        network.check(len(denials) == 2 and denials[1] == "consent_revoked", f"{question}: {denials}")
    network.check("no institution" in ask.ask(AUDITOR, "denials", "--institution", "hospital", fine=(1,))["message"],
                  "an unknown institution is an error")


def ask_after_revocation(net, ask, consent):
    answer = ask.proved(AUDITOR, "after-revocation", "--number", PERSON)
    found = {one["consent"]: one for one in answer["revocations"]}
    network.check(list(found) == [consent], f"one revocation: {answer}")
    network.check([row["outcome"] for row in found[consent]["accesses"]] == ["denied"], f"only refused: {found}")
    answer = ask.ask(AUDITOR, "person", "--number", PERSON)
    bases = {one["basis_id"]: one for one in answer["bases"]}
    network.check(bases[consent]["ended_ms"] == found[consent]["revoked_ms"], f"the end of the consent: {bases}")
    for row in answer["accesses"]:
        if row["outcome"] != "denied" and row["basis"] in ("consent", "claim"):
            basis = bases[row["basis_id"]]
            network.check(basis["from_ms"] <= row["time_ms"] < basis.get("ended_ms", answer["to_ms"]), f"{row} under {basis}")


def ask_overdue(net, ask, claim):
    def missed():
        net.cli(OFFICER, "consent", "give", "--form", "2026-0117", "--person", OTHER,
                "--grantee", net.institution("hospital-b"), "--purpose", "TREAT")  # a block: agents judge by block time
        rows = ask.ask(AUDITOR, "overdue")["deadlines"]
        return [row for row in rows if row["claim"] == claim]

    row = network.wait_for("the missed review is named", 90, missed, every=2)[0]
    network.check((row["debtor"], row["deadline"], row["open"]) ==
                  (net.institution("insurer-a"), "insurer_review", True), f"who missed what: {row}")
    answer = ask.proved(AUDITOR, "alarms")
    network.check(row["index"] in [one["index"] for one in answer["deadlines"]], "alarms shows the same")
    network.check(ask.ask(AUDITOR, "alarms", "--id", "0" * 64)["count"] >= 1, "the list as it was")
    ask.ask(ADJUSTER, "overdue")


def ask_payouts(net, ask, claim):
    month = f"{TODAY:%Y-%m}"
    own = ask.ask("insurer-a-compliance", "payouts", "--insurer", "insurer-a", "--month", month)
    network.check([(row["claim"], row["amount_fen"]) for row in own["entries"]] == [(claim, 420000)], f"paid: {own}")
    others = ask.proved(AUDITOR, "payouts", "--insurer", own["insurer_name"], "--month", month)
    network.check([row["claim"] for row in others["entries"]] == [claim], f"the regulator sees the claim: {others}")
    network.check("amount_fen" not in json.dumps(others), "and no amounts")
    zone = datetime.datetime.fromtimestamp(own["from_ms"] / 1000, ZONE)
    network.check((zone.day, zone.hour) == (1, 0), f"the month begins in the chain's zone: {zone}")
    ask.ask(AUDITOR, "payouts", "--insurer", "insurer-a", "--month", f"{TODAY.year + 1}-{TODAY:%m}", fine=(1, 2))
    for question in ("claims", "payouts"):
        refusal = net.cli(AUDITOR, "audit", question, "--insurer", "hospital-a", fine=(2,))
        network.check("is no insurer" in refusal["message"], f"a hospital has no list of {question}: {refusal}")
    received = ask.ask(AUDITOR, "claims", "--insurer", "insurer-a")["entries"]
    network.check(claim in [row["claim"] for row in received], f"the claims that the insurer received: {received}")


def ask_members(net, ask):
    answer = ask.ask("insurer-b-adjuster", "members", "--on", TODAY.isoformat())
    network.check(len(answer["institutions"]) == len(network.NODES), f"all institutions: {answer}")
    network.check(all(one["members"] for one in answer["institutions"]), "with their members")
    ask.ask(AUDITOR, "members", "--on", "2020-01-01", fine=(1, 2))


def ask_about_invoice(net, ask, file, other):
    code, number = invoice_of(file)
    answer = ask.ask(AUDITOR, "invoice", "--code", code, "--number", number)["invoices"][0]
    network.check(answer["submitted_twice"] and [one["code"] for one in answer["refused"]] ==
                  ["invoice_already_reported"], f"the second report was refused: {answer}")
    ask.proved(AUDITOR, "invoice", "--code", code, "--number", number)
    code, number = invoice_of(other)
    network.check(not ask.ask(AUDITOR, "invoice", "--code", code, "--number", number)["invoices"][0]["refused"],
                  "another invoice came once")
    ask.ask(AUDITOR, "invoice", "--code", code, "--number", "none", fine=(1,))


def ask_about_claim(net, ask, claim):
    opened = ask.proved(AUDITOR, "claim", claim)
    network.check([(one["payable_fen"], one["holds"]) for one in opened["decisions"]] == [(420000, True)],
                  f"the escrow opens: {opened}")
    file = net.root / "order.json"
    ask.ask(OFFICER, "request-bill", claim, "--order", "order 17", "--output", file)
    network.check("another person" in ask.ask(OFFICER, "approve", file, fine=(2,))["message"], "one person is not two")
    approved = ask.ask("bureau-compliance", "approve", file)["requests"]
    network.check([one["outcome"] for one in approved] == ["received"], f"the hospital sent the bill: {approved}")
    repeated = ask.ask("bureau-compliance", "approve", file)["requests"]
    network.check([one["outcome"] for one in repeated] == ["received"], f"an approval that is signed again is the same request: {repeated}")
    again = ask.ask(OFFICER, "claim", claim, "--recompute")
    network.check(again["holds"] and again["decisions"][0]["recomputed_fen"] == 420000, f"recomputed: {again}")
    not_run = [answer["decisions"][0]["not_run"] for answer in (opened, again)]
    network.check(not_run == [["the engine decides the same to the last byte"], []], f"only the bill allows every check: {not_run}")
    network.check(again["bill"]["items"][0]["amount_fen"] == 420000, f"the bill that came under the order: {again['bill']}")
    network.check("4,200.00" in again["decisions"][0]["explanation_en"], f"with its explanation: {again}")
    ask.ask("insurer-a-compliance", "claim", claim, fine=(REFUSED,))
    for member, outcome in ((OFFICER, "read"), ("bureau-compliance", "denied")):
        read = net.cli(member, "record", "read", again["record"], "--purpose", "HLEGAL", fine=(0, REFUSED))
        network.check(read["outcome"] == outcome, f"{member} opens what came under the order: {read}")
    file = net.root / "court.json"
    ask.ask(OFFICER, "claim", claim, "--recompute", "--prove", file, "--show-amounts")
    network.check(net.cli(OFFICER, "audit", "checkpoint", file)["checkpoint"] == "same", "the court's file is part of the chain")
    for encoding in ("utf-16", "utf-8-sig"):
        resaved = net.root / "resaved.json"
        resaved.write_text(file.read_text(encoding="utf-8"), encoding=encoding)
        net.verify(resaved)
    court = json.loads(file.read_text(encoding="utf-8"))
    network.check(set(court["decisions"][0]) == {"number", "decision", "salt"}, "the file has only what is proved")
    court["decisions"][0]["calculation_en"] = "9,999.00 is due"
    resaved.write_text(json.dumps(court), encoding="utf-8")
    shown = net.run(net.programs.cli, "verify", resaved, "--genesis", net.genesis, "--language", "en").stdout
    network.check("9,999.00" not in shown and "not verified, and not shown" in shown and "4,200.00 CNY after limits" in shown, shown)
    shortened = net.root / "shortened.json"
    shortened.write_text(json.dumps(json.loads(file.read_text(encoding="utf-8")) | {"decisions": []}), encoding="utf-8")
    shown = net.run(net.programs.cli, "verify", shortened, "--genesis", net.genesis, "--language", "en").stdout
    network.check("is missing in this file" in shown.splitlines()[0], f"a decision was removed: {shown}")
    for amount, fine in (("4,200.00 CNY of 4,200.00 CNY paid", 0), (None, INVALID)):
        shown = net.run(net.programs.cli, "verify", file, "--genesis", net.genesis, "--language", "en", fine=(fine,)).stdout
        network.check(amount is None or amount in shown, f"the court reads the amount: {shown}")
        if NODE:
            net.run(NODE, ROOT / "tests" / "verifier" / "verify.mjs", file, net.genesis, fine=(fine,))
        opened = json.loads(file.read_text(encoding="utf-8"))
        opened["decisions"][0]["decision"] = opened["decisions"][0]["decision"][:-2] + "ff"
        file.write_text(json.dumps(opened), encoding="utf-8")


def orders_for_a_shared_bill(net, ask, product):
    """Two insurers have a claim of one stay. A paper of the authority's own counter opens only under the approved order of its claim."""
    person = "999999199005050058"  # has no earlier stay, which would get a claim too
    insure(net, product, person)
    net.enrol([person], "insurer-b", net.publish(network.bundles.product("full-indemnity") | {"payer_rank": 90}, "insurer-b"))
    stay = net.cli("hospital-a-registrar", "discharge", bundle(net, 77, person, diagnosis=("K80.200", "gallstones")))
    claims = {one["insurer"]: one["claim"] for one in stay["discharges"][0]["claims"]}
    claim, other = (claims[net.institution(name)] for name in ("insurer-a", "insurer-b"))
    wait_state(net, claim, "in_review")
    net.cli("insurer-a-reviewer", "claim", "ask-paper", claim, "--reason", "请提供手术说明")
    wait_state(net, claim, "waiting_paper")
    paper = net.root / "paper.txt"
    paper.write_text("手术说明", encoding="utf-8")
    read = ["record", "read", net.cli(OFFICER, "claim", "supplement", claim, "--paper", paper)["record"], "--purpose", "HLEGAL"]

    def request(of, order):
        ask.ask(OFFICER, "request-bill", of, "--order", order, "--output", net.root / order)
        return net.root / order

    request(claim, "never-approved")
    net.cli(OFFICER, *read, fine=(REFUSED,))
    order, renamed = request(other, "order-18"), net.root / "renamed"
    renamed.write_text(order.read_text().replace(other, claim))
    network.check("another claim" in ask.ask("bureau-compliance", "approve", renamed, fine=(1,))["message"], "the file names its claim")
    ask.ask("bureau-compliance", "approve", order)
    net.cli(OFFICER, *read, fine=(REFUSED,))
    ask.ask(OFFICER, "claim", claim, "--recompute", fine=(1,))
    approved = ask.ask("bureau-compliance", "approve", request(claim, "order-19"))["requests"]
    network.check([one["outcome"] for one in approved] == ["received"], f"the bill is requested again: {approved}")
    network.check(net.cli(OFFICER, *read)["outcome"] == "read", "the officer opens the paper")
    ask.ask(OFFICER, "claim", claim, "--recompute")


def ask_while_cut_off(net, ask, record):
    """What others did since is not there, so "no access" would be wrong."""
    others = [name for name in network.NODES if name != "bureau"]
    network.check("node_is_behind" not in ask.ask(AUDITOR, "record", record), "the node follows the chain")
    net.kill(*others)
    network.wait_for("the answer says that it may lack entries", 30,
                     lambda: "validators vote" in ask.ask(AUDITOR, "record", record).get("node_is_behind", ""))
    net.start(*others)


def rewrite_history(net, ask, old):
    """All nodes get their old state back: what was certified since is gone."""
    saved = net.root / "checkpoint.json"
    saved.write_text(json.dumps(ask.ask(AUDITOR, "checkpoint")))
    network.check(ask.ask("insurer-b-compliance", "checkpoint", saved)["checkpoint"] == "same", "nothing was rewritten")
    changed = json.loads(saved.read_text())
    changed["header"]["state_root"] = "00" * 32
    forged = net.root / "forged.json"
    forged.write_text(json.dumps(changed))
    network.check("changed" in ask.ask(AUDITOR, "checkpoint", forged, fine=(INVALID,))["message"], "a changed file")
    net.stop()
    for node in network.NODES:
        shutil.rmtree(net.data(node))
        shutil.copytree(old / node, net.data(node))
    net.start()
    answer = ask.ask(AUDITOR, "checkpoint", saved, fine=(INVALID,))
    network.check(answer["checkpoint"] == "rewritten" and answer["newest_height"] < answer["height"], f"cut: {answer}")
    while net.status("bureau")["certified_height"] <= answer["height"]:
        net.cli(OFFICER, "consent", "give", "--form", "2026-0117", "--person", OTHER,
                "--grantee", net.institution("hospital-b"), "--purpose", "TREAT")
    answer = ask.ask(AUDITOR, "checkpoint", saved, fine=(INVALID,))
    network.check(answer["checkpoint"] == "rewritten", f"another block stands there: {answer}")


def test(make, _):
    net = make(parameters=("insurer_review_ms=4000",))
    ask = Questions(net)
    net.start()
    product = publish(net)
    net.equal_roots()
    net.wait_confirmed()
    net.stop()
    old = net.root / "old"
    for node in network.NODES:
        shutil.copytree(net.data(node), old / node)
    net.start()
    insure(net, product, PERSON)
    insure(net, product, OTHER)
    paid_file, late_file = bundle(net, 1, PERSON), bundle(net, 2, OTHER, diagnosis=("K80.200", "gallstones"))
    paid = claim_of(net, paid_file)
    late = claim_of(net, late_file)
    wait_state(net, late, "in_review")
    wait_state(net, paid, "closed")
    again = net.cli("hospital-a-registrar", "discharge", bundle(net, 1, PERSON, stay="ZY-AGAIN"), fine=(REFUSED,))
    network.check(again["discharges"][0]["code"] == "invoice_already_reported", f"one invoice, two stays: {again}")
    record, consent = read_elsewhere(net)
    bill = open_bill_without_claim(net)

    ask_about_person(net, ask, record)
    ask_about_bill(net, ask, bill)
    ask_about_institution(net)
    ask_without_right(net, ask, record)
    ask_about_record(net, ask, record)
    ask_after_revocation(net, ask, consent)
    ask_overdue(net, ask, late)
    ask_payouts(net, ask, paid)
    ask_members(net, ask)
    ask_about_invoice(net, ask, paid_file, late_file)
    ask_about_claim(net, ask, paid)
    orders_for_a_shared_bill(net, ask, product)
    one_file(net, ask)
    net.equal_roots()
    ask_while_cut_off(net, ask, record)
    rewrite_history(net, ask, old)
    print("ten questions, ten commands; the answers are what happened")


network.main(test)
