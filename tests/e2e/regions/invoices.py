"""Invoices of hospitals outside the network: handed in at an insurer or the bureau, reported by the clearing centre, and paid once by bank."""
from __future__ import annotations

import argparse
import base64
import json
import random
import re
import shutil
import sys
from datetime import date
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from support import network
from support.network import bundles, check
from support.regions import HOME, OFFICE, Region
from support.settlement_files import ROOT
from support.settlement_network import bill, calendar, person_number

FIRST, SECOND, HOSPITAL, LATE = "insurer-0", "insurer-1", "hospital-a", "pharmacy-a"
CLERK, OFFICER = f"{OFFICE}-registrar", "bureau-officer"
CHILD, TRAVELLER, CAREFUL, STRANGER = (person_number(one) for one in range(4))
MARK = b"a scan that no disk shows"


def terms(rank, deductible, ratio, **more):
    out = json.loads((ROOT / "examples/products/counter-copayment.json").read_text("utf-8"))
    return out | {"payer_rank": rank, "groups": [{"id": 1, "amount": deductible, "scope": "policy_year", "tiers": [{"above": deductible, "ratio": ratio}]}]} | more


def stay(person, day, total, public, number, code="33060126", **more):
    invoice = {"number": 1, "public": str(public), "items": [{"name": more.pop("item", "surgery"), "class": "A", "amount": str(total)}]}
    out = bill(f"S{number}", person, {"from": f"2026-{day}", "to": f"2026-{day}", "invoices": [invoice], **more})
    identifiers = bundles.resources(out, "Claim")[0]["identifier"]
    identifiers[0]["value"], identifiers[1]["value"] = code, f"{number:010}"
    if not code:
        del identifiers[0]
    return out


def make_office(net):
    """For the console's stories, whose network has no clearing centre."""
    net.kill("hospital-b", "insurer-a", "bureau")
    net.configure("hospital-b", region_office="true")
    for node in ("insurer-a", "bureau"):
        net.configure(node, invoice_office=json.dumps(net.institution("hospital-b")))


class Desk:
    def __init__(self, city):
        self.city, self.net, self.files = city, city.net, 0

    def file(self, content):
        self.files += 1
        path = self.net.root / f"file-{self.files}"
        path.write_bytes(content if isinstance(content, bytes) else json.dumps(content).encode())
        return path

    def scan(self, size=0):
        return self.file(b"%PDF-1.7\n" + MARK + str(self.files).encode() + random.Random(1).randbytes(size))

    def submit(self, person, node=FIRST, scan=None, *more, fine=(0,)):
        return self.net.cli(f"{node}-registrar", "invoice", "submit", "--person", person, "--scan", scan or self.scan(), *more, fine=fine)

    def row(self, invoice, node=OFFICE):
        return next((one for one in self.city.ask(f"{node}-registrar", "/v1/invoices")["invoices"] if one["invoice"] == invoice), {})

    def reaches(self, invoice, state, node=OFFICE):
        return self.city.wait(f"the invoice is {state} at {node}", lambda: (row := self.row(invoice, node)).get("state") == state and row)

    def waiting(self, person, node=FIRST):
        return self.reaches(self.submit(person, node)["invoice"], "waiting")["invoice"]

    def accept(self, invoice, bundle, *more, fine=(0,)):
        return self.net.cli(CLERK, "invoice", "accept", invoice[:8], "--bill", self.file(bundle), "--checked", "CY-1", *more, fine=fine)

    def decided(self, encounter, node=OFFICE):
        return self.city.wait("all insurers decide", lambda: (split := self.city.ask(f"{node}-registrar", f"/v1/stays/{encounter}"))["complete"] and split)

    def by_bank(self, node, claim):
        return [one["amount_fen"] for one in self.city.ask(f"{node}-adjuster", f"/v1/payments?claim={claim}")["payments"] if one["state"] in ("paid", "posted") and one.get("amount_fen")]

    def overpaid(self, node):
        return {one["claim"]: one["overpayment_fen"] for one in self.net.cli(f"{node}-adjuster", "claim", "overpayments")["overpayments"]}

    def tasks(self):
        return [(one["kind"], one["subject"]) for one in self.city.ask(CLERK, "/v1/tasks")["tasks"]]

    def notices(self, node, person, kind):
        return [one["text"] for one in self.net.cli(f"{node}-registrar", "notice", "list", "--person", person)["notices"] if one["kind"] == kind]

    def referred(self, claim):
        self.city.wait("an adjuster has the claim", lambda: any(one["subject"] == claim for one in self.city.ask(f"{FIRST}-adjuster", "/v1/tasks")["tasks"]))
        return json.dumps(self.city.ask(f"{FIRST}-adjuster", f"/v1/claims/{claim}/options", {}))


def refused(answer, code, words=""):
    check(answer.get("node_code", answer.get("code")) == code and words in answer["message"], answer)


def names_no_hospital(text):
    check(not re.search("就医医院|医院[已更重或结]|that treated you|[Tt]he hospital (has|or|whose)", text), text)


def bad_input(desk):
    good = stay(CHILD, "08-14", 6000, 2500, 3)
    refused(desk.submit(CHILD, FIRST, desk.file(b"<svg onload='alert(1)'/>"), fine=None), "bad_argument", "scan 1 is no PDF")
    check("code" in desk.submit(CHILD, FIRST, desk.scan(16 << 20), fine=None), "a scan above 16 MiB is refused")
    large = base64.b64encode(b"%PDF-" + bytes(9 << 20)).decode()
    refused(desk.net.post(f"{FIRST}-registrar", "/v1/invoices", {"person": {"value": CHILD}, "scans": [large, large]})[1], "bad_argument", "16 MiB")
    refused(desk.submit(STRANGER, fine=None), "not_found", "no policy")
    refused(desk.submit(CHILD, HOSPITAL, fine=None), "not_authorized", "only an insurer")
    refused(desk.submit(TRAVELLER, FIRST, None, "--bill", desk.file(good), fine=None), "bad_argument", "another person")
    refused(desk.submit(CHILD, FIRST, None, "--bill", desk.file(stay(CHILD, "08-14", 6000, 2500, 3, code="")), fine=None), "bad_argument", "needs its code")
    refused(desk.submit(CHILD, SECOND, fine=None), "config_invalid", "invoice_office")
    for node in (FIRST, SECOND, OFFICE):
        check(not desk.city.ask(f"{node}-registrar", "/v1/invoices")["invoices"], f"{node} has stored nothing")
    desk.net.kill(SECOND)
    desk.net.configure(SECOND, invoice_office=f'"{OFFICE}"')
    desk.city.start(SECOND)


def absent_office(desk):
    """Returns a submission that has outlasted restarts of both nodes."""
    net, scan, typed = desk.net, desk.scan(1_200_000), desk.file(stay(CHILD, "08-14", 6000, 2500, 3))
    net.kill(OFFICE)
    first, again = (desk.submit(CHILD, FIRST, scan, "--bill", typed) for _ in range(2))
    invoice = first["invoice"]
    check(first["state"] == "sending" and again["invoice"] == invoice and again["repeated"], again)
    listed = net.cli(f"{FIRST}-adjuster", "invoice", "list")
    check(len(listed["invoices"]) == 1 and not listed["current"] and CHILD not in json.dumps(listed), listed)
    net.kill(FIRST)
    desk.city.start(FIRST, OFFICE)
    desk.reaches(invoice, "waiting", FIRST)
    check(desk.tasks() == [("invoice_waits", invoice)], desk.tasks())
    saved = net.cli(CLERK, "invoice", "show", invoice[:8], "--output", net.root / "scans")["files"]
    check([Path(one).read_bytes() for one in saved] == [scan.read_bytes(), typed.read_bytes()], saved)
    check("invoice show" in json.dumps(net.cli(f"{OFFICE}-compliance", "audit", "staff")), "the access is logged")
    refused(net.cli(f"{FIRST}-registrar", "invoice", "show", invoice, "--output", net.root / "scans", fine=None), "not_authorized")
    for path in (one for node in (FIRST, OFFICE) for one in net.data(node).rglob("*") if one.is_file()):
        check(MARK not in path.read_bytes(), f"{path} shows the scan")
    return invoice


def paid_by_bank(desk, invoice):
    """The first insurer pays 80 % above 5,000.00 a year, and the second one half of what is left."""
    for number, day, total, public in ((1, "02-09", 7000, 3000), (2, "04-22", 9000, 5000)):
        desk.decided(desk.city.settle(HOSPITAL, stay(CHILD, day, total, public, number))["stay"], HOSPITAL)
    refused(desk.accept(invoice, stay(CHILD, "04-22", 9000, 5000, 2), fine=None), "invoice_already_reported")
    wrong_sum = stay(CHILD, "08-14", 6000, 2500, 3)
    bundles.resources(wrong_sum, "Claim")[0]["item"][0]["net"]["value"] = 600
    refused(desk.accept(invoice, wrong_sum, fine=None), "bill_has_faults")
    refused(desk.accept(invoice, json.loads(json.dumps(stay(CHILD, "08-14", 6000, 2500, 3)).replace("2026-08", "2025-08")), fine=None), "bad_argument", "covers the days")

    refused(desk.accept(invoice, stay(CHILD, "08-14", 6000, 2500, 3, kind="outpatient"), fine=None), "bad_argument", "pays ordinary visits")

    row = desk.accept(invoice, stay(CHILD, "08-14", 6000, 2500, 3))  # although the node LATE has never connected
    split = desk.decided(row["encounter"])
    check([one["pays_fen"] for one in split["payers"]] == [280_000, 35_000], split)
    for node, claim, amount in zip((FIRST, SECOND), row["claims"], (280_000, 35_000)):
        desk.city.wait(f"the bank pays for {node}", lambda: desk.by_bank(node, claim) == [amount])
    source = desk.net.root / "source.json"
    record = desk.net.cli(f"{FIRST}-adjuster", "claim", "bill", row["claims"][0])["bill"]["source_records"][0]
    desk.net.cli(CLERK, "record", "read", record, "--purpose", "HOPERAT", "--output", source)
    scans = bundles.resources(json.loads(source.read_text("utf-8")), "DocumentReference")[0]
    check(MARK in base64.b64decode(scans["content"][0]["attachment"]["data"]) and "CY-1" in scans["description"], "the source record has scan and check")
    check(desk.reaches(invoice, "accepted", FIRST)["claims"] == row["claims"][:1], "an insurer is told only its own claim")
    check(desk.accept(invoice, stay(CHILD, "08-14", 6000, 2500, 3))["bill_version"] == 1, "the same bill is no correction")
    check(not desk.tasks(), desk.tasks())
    return row


def paid_once(desk):
    again = desk.waiting(CHILD, SECOND)
    refused(desk.accept(again, stay(CHILD, "08-15", 6100, 2500, 3), fine=None), "invoice_already_reported")
    divided = stay(CHILD, "08-15", 6100, 2500, 3, code="3306012600")
    bundles.resources(divided, "Claim")[0]["identifier"][1]["value"] = "00000003"
    refused(desk.accept(again, divided, fine=None), "invoice_already_reported")
    bundles.resources(divided, "Claim")[0]["identifier"][1]["value"] = "0000000003"
    refused(desk.accept(again, divided, fine=None), "invoice_already_reported")
    desk.net.cli(CLERK, "invoice", "return", again[:8], "--reason", "该票据已报销")
    notice = desk.city.wait("the person gets a notice", lambda: desk.notices(SECOND, CHILD, "invoice_returned"))
    check(len(notice) == 1 and "已被退回" in notice[0] and "was returned" in notice[0], notice)
    check(desk.row(again, SECOND)["reason"] == "该票据已报销", "the sender has the reason")
    refused(desk.accept(again, stay(CHILD, "08-20", 100, 0, 9), fine=None), "request_conflict", "was returned")

    twins = [desk.waiting(TRAVELLER) for _ in range(2)]
    queue = lambda more: desk.city.ask(CLERK, f"/v1/invoices?waiting=1&limit=1{more}")  # noqa: E731
    pages = [queue(""), queue(f"&after={twins[0]}")]
    check([(page["invoices"][0]["invoice"], page["next"]) for page in pages] == [(twins[0], twins[0]), (twins[1], None)], pages)
    calls = [desk.net.begin_post(CLERK, f"/v1/invoices/{one}/accept", {"bill": json.dumps(stay(TRAVELLER, "07-01", 7000 + index, 0, 4)), "checked": "CY-2"})
             for index, one in enumerate(twins)]
    answers = sorted((desk.net.answer_of(call) for call in calls), key=lambda one: one[0])
    check(answers[0][0] == 200 and answers[1][1].get("code") == "invoice_already_reported", answers)
    total = 7000 + twins.index(answers[0][1]["invoice"])
    desk.city.wait("it is paid", lambda: desk.by_bank(FIRST, answers[0][1]["claims"][0]))

    # Its hospital reports the invoice. It then reports an equal bill of that day without a code, with another number and other items.
    for bundle, sign in ((stay(TRAVELLER, "07-03", total, 0, 4), "invoice_doubled"),
                         (stay(TRAVELLER, "07-01", total, 0, 55, code="", item="ward", kind="special_outpatient"), "total_and_day")):
        claim = desk.city.ask(f"{HOSPITAL}-registrar", "/v1/discharges", bundle)["discharges"][0]["claims"][0]["claim"]
        check(sign in desk.referred(claim) and not desk.by_bank(FIRST, claim), f"no {sign}: {desk.referred(claim)}")
    return next(one for one in twins if one != answers[0][1]["invoice"])


def erased(desk, invoice):
    answer = desk.net.cli(f"{FIRST}-registrar", "record", "erase", "--person", TRAVELLER, "--form", "SC-1", "--only-drafts")
    check(answer["deleted_drafts"] == 2 and not desk.row(invoice, FIRST), answer)
    desk.city.wait("the clearing centre erases its copy", lambda: not desk.row(invoice))
    check(not desk.net.cli(CLERK, "invoice", "show", invoice, "--output", desk.net.root / "none")["files"] and not desk.tasks(), "no scan and no task are left")


def consents(desk):
    """One insurer lacks any consent, and the other needs one for each stay. The person has an own key."""
    net = desk.net
    own = ["--person-key", net.root / "my.key", "--key-passphrase-file", desk.file(b"eight or more letters")]
    net.run(net.programs.cli, "consent", "new-key", *own[1:])
    net.cli(OFFICER, "consent", "register-key", "--person", CAREFUL, *own, "--form", "K-1")
    mine = lambda: net.cli(OFFICER, "my", "invoices", *own)["invoices"]  # noqa: E731
    by_phone = net.cli(OFFICER, "my", "invoice", desk.scan(), *own)["invoice"]
    desk.accept(desk.reaches(by_phone, "waiting")["invoice"], stay(CAREFUL, "06-01", 6000, 0, 6))
    row = mine()[0]
    waits = {one["insurer_name"]: one for one in row["waits_for"]}
    check({name: one["what"] for name, one in waits.items()} == {FIRST: "consent", SECOND: "stay_consent"} and not row["claims"], row)
    names_no_hospital(desk.city.wait("the person is invited", lambda: desk.notices(OFFICE, CAREFUL, "invited"))[0])
    net.cli(OFFICER, "my", "consent", waits[FIRST]["policy"], *own)
    net.cli(OFFICER, "my", "consent", waits[SECOND]["policy"], "--encounter", row["encounter"], *own)
    desk.city.wait("both claims are filed", lambda: len((now := mine()[0])["claims"]) == 2 and not now["waits_for"])

    at_insurer = desk.waiting(CAREFUL)
    desk.accept(at_insurer, stay(CAREFUL, "06-20", 1000, 0, 7))
    check(not desk.reaches(at_insurer, "accepted", FIRST)["waits_for"], "an insurer does not learn what another one lacks")
    row = net.cli(OFFICER, "invoice", "find", "--person", CAREFUL)["invoices"][0]
    check(row["invoice"] == at_insurer and [one["what"] for one in row["waits_for"]] == ["stay_consent"] and len(mine()) == 2, row)
    net.cli(OFFICER, "consent", "give", "--person", CAREFUL, "--grantee", SECOND, "--encounter", row["encounter"], "--form", "SQ-2")
    desk.city.wait("the second claim is filed", lambda: len(desk.row(at_insurer)["claims"]) == 2)
    check([one["pays_fen"] for one in desk.decided(row["encounter"])["payers"]] == [80_000, 10_000], "both pay")
    for node, kind in ((OFFICE, "filed"), (FIRST, "decided")):
        names_no_hospital("".join(desk.city.wait(f"a notice '{kind}'", lambda: desk.notices(node, CAREFUL, kind))))


def corrections(desk, row):
    net, invoice, (first, second) = desk.net, row["invoice"], row["claims"]
    higher = stay(CHILD, "08-14", 7000, 2500, 33)  # the clerk had mistyped the number too
    refused(desk.accept(invoice, higher, fine=None), "request_conflict", "version 1")
    desk.accept(invoice, higher, "--bill-version", 1)
    for node, claim, amounts in ((FIRST, first, [280_000, 80_000]), (SECOND, second, [35_000, 10_000])):
        desk.city.wait(f"{node} pays the rise by bank", lambda: desk.by_bank(node, claim) == amounts)
    desk.accept(invoice, stay(CHILD, "08-14", 5000, 2500, 33), "--bill-version", 2)
    for node, claim, amount in ((FIRST, first, 160_000), (SECOND, second, 20_000)):
        desk.city.wait(f"{node} has an overpayment", lambda: desk.overpaid(node) == {claim: amount})
    refused(net.cli(CLERK, "counter", "leave", row["encounter"], "--paid", "100.00", fine=None), "bad_argument", "handed in")
    refused(net.cli(CLERK, "invoice", "return", invoice, "--reason", "票据已冲红", fine=None), "request_conflict", "version 3")
    net.cli(CLERK, "invoice", "return", invoice, "--reason", "票据已冲红", "--bill-version", 3)
    for node, claim, amount in ((FIRST, first, 360_000), (SECOND, second, 45_000)):
        desk.city.wait(f"all of {node}'s payout is overpaid", lambda: desk.overpaid(node) == {claim: amount})
        net.cli(f"{node}-compliance", "audit", "payout", claim, "--open")
    desk.reaches(invoice, "reversed", FIRST)
    for language, words in (("zh", "该账单已冲销"), ("en", "The bill was reversed")):
        letter = net.cli(OFFICER, "letter", "deliver", first, "--language", language)["letter"]
        names_no_hospital(letter)
        check(words in letter, letter)
    split = desk.decided(row["encounter"])
    check(not split["receipt_missing"] and split["due_now_fen"] == 0 and not desk.tasks(), split)
    check(not net.cli(CLERK, "account", "list")["accounts"], "no money went through the clearing centre")


def expired(desk, days, reversed_one):
    scans = lambda invoice: desk.city.ask(CLERK, f"/v1/invoices/{invoice}")["scans"]  # noqa: E731
    accepted = next(one["invoice"] for one in desk.city.ask(CLERK, "/v1/invoices")["invoices"] if one["state"] == "accepted")
    check(scans(reversed_one), "the scans stay for 30 days")
    files = [desk.scan(), desk.scan()]
    old = [desk.reaches(desk.submit(CHILD, FIRST, one)["invoice"], "waiting")["invoice"] for one in files]
    for index, invoice in enumerate(old):
        desk.decided(desk.accept(invoice, stay(CHILD, f"08-2{index}", 100, 0, 10 + index))["encounter"])
        desk.reaches(invoice, "accepted", FIRST)
    days.go_to(date(2026, 10, 5))
    desk.net.cli(CLERK, "invoice", "show", accepted, "--output", desk.net.root / "scans")  # its block shows that the time has come
    desk.net.kill(OFFICE, FIRST)
    desk.city.start(OFFICE, FIRST)
    desk.city.wait("the scans are deleted", lambda: not scans(reversed_one))
    check(scans(accepted), "those of an accepted invoice stay for corrections")

    # The sender has deleted its scans, and still learns of reversals.
    returns = lambda: len(desk.notices(FIRST, CHILD, "invoice_returned"))  # noqa: E731
    before = returns()
    for invoice in old:
        desk.net.cli(CLERK, "invoice", "return", invoice, "--reason", "票据已冲红", "--bill-version", 1)
    again = desk.submit(CHILD, FIRST, files[0])
    check(not again["repeated"] and again["invoice"] != old[0], again)
    desk.net.kill(FIRST)  # for its daily question
    desk.city.start(FIRST)
    desk.city.wait("each reversal gives a notice", lambda: returns() == before + 2)


def restored_office(desk):
    """Two submissions were accepted after the backup, which has one as waiting and lacks the other."""
    net, folder = desk.net, desk.net.directory / "nodes" / OFFICE
    known = desk.waiting(CAREFUL)
    backup = net.cli(CLERK, "backup", "--config", folder / "node.toml", "--to", net.root / "backups")["backup"]
    invoice = desk.waiting(CAREFUL)
    encounter = desk.accept(invoice, stay(CAREFUL, "07-20", 500, 0, 8))["encounter"]
    desk.reaches(invoice, "accepted", FIRST)
    desk.accept(known, stay(CAREFUL, "07-25", 400, 0, 12))
    net.kill(OFFICE, SECOND)
    lost = folder.rename(net.root / "lost")
    net.run(net.programs.cli, "restore", backup, "--to", folder)
    shutil.copy(lost / "passphrase", folder)
    desk.city.start(OFFICE)
    desk.city.wait("the sender brings it again", lambda: desk.row(invoice, FIRST) and desk.row(invoice).get("state") == "accepted")
    check(desk.row(invoice)["encounter"] == encounter and ("invoice_waits", invoice) not in desk.tasks(), "it is the same stay, and no clerk is asked again")
    row = desk.reaches(known, "accepted")
    check(row["bill_version"] == 1 and ("invoice_waits", known) not in desk.tasks(), row)
    refused(net.cli(CLERK, "counter", "leave", row["encounter"], "--paid", "100.00", fine=None), "bad_argument", "handed in")
    corrected = desk.accept(known, stay(CAREFUL, "07-25", 450, 0, 12), "--bill-version", 1)
    check(corrected["bill_version"] == 2, f"neither an insurer that is off nor a pharmacy that never connected stops a correction: {corrected}")
    desk.city.start(SECOND, LATE)


def visit_and_sale(desk, days):
    """The product pays 80 % above 100.00 of each bill."""
    product = json.loads((ROOT / "examples/products/group-outpatient.json").read_text("utf-8"))
    product["liabilities"][0]["reports"].append("pharmacy_sale")
    file = desk.file(product)
    published = desk.city.wait("all nodes read format 4", lambda: desk.net.cli(f"{FIRST}-adjuster", "product", "publish", file, fine=None).get("product"))
    desk.city.enrol(FIRST, published, [STRANGER], "2026-10-06", "2026-12-31")
    days.go_to(date(2026, 10, 9))
    for number, day, kind, total, payout in ((13, "10-07", "outpatient", 400, 12_000), (14, "10-08", "pharmacy_sale", 450, 16_000)):
        row = desk.accept(desk.waiting(STRANGER), stay(STRANGER, day, total, 150, number, kind=kind))
        desk.city.wait(f"the bank pays for the {kind}", lambda: desk.by_bank(FIRST, row["claims"][0]) == [payout])
    at_counter = stay(STRANGER, "10-07", 400, 150, 56, code="", item="ward", kind="outpatient")
    claim = desk.city.ask(f"{HOSPITAL}-registrar", "/v1/discharges", at_counter)["discharges"][0]["claims"][0]["claim"]
    check("total_and_day" in desk.referred(claim), f"a visit has no day tags, and is compared all the same: {desk.referred(claim)}")


def test(_network: object, options: argparse.Namespace) -> None:
    with calendar(options, date(2025, 12, 31)) as days:
        city = Region(options, HOME, "Ningbo", 2, {OFFICE: "hospital+pharmacy", HOSPITAL: "hospital", LATE: "pharmacy"})
        net = city.net
        try:
            net.configure(OFFICE, region_office="true")
            for node in (FIRST, "bureau"):
                net.configure(node, invoice_office=f'"{OFFICE}"')
            city.start(*(node for node in city.nodes if node != LATE))
            first, second = net.publish(terms(10, "5000.00", "0.8"), FIRST), net.publish(terms(20, "0.00", "0.5"), SECOND)
            city.enrol(FIRST, first, [CHILD, TRAVELLER, CAREFUL], "2026-01-01", "2026-12-31")
            city.enrol(SECOND, second, [CHILD], "2026-01-01", "2026-12-31")
            city.enrol(SECOND, net.publish(terms(20, "0.00", "0.5", authorization="per_claim"), SECOND), [CAREFUL], "2026-01-01", "2026-12-31")
            city.ask(OFFICER, "/v1/consents/revoke", {"person": {"value": CAREFUL}, "grantee": net.institution(FIRST), "form": "CH-1"})
            days.go_to(date(2026, 9, 1))
            desk = Desk(city)
            bad_input(desk)
            row = paid_by_bank(desk, absent_office(desk))
            erased(desk, paid_once(desk))
            consents(desk)
            corrections(desk, row)
            expired(desk, days, row["invoice"])
            restored_office(desk)
            visit_and_sale(desk, days)
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
