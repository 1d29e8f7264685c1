"""Calls of the national insurance interface on real nodes: payouts, receipts, corrections, and files in the wrong order."""

import datetime
import decimal
import http.client
import itertools
import json
import pathlib
import re
import ssl
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import evaluators
from support import insured_stays
from support import network
from support import operator_view
from support import settlement_network
from support.network import bundles, check, wait_for

CLERK, ADMIN = "hospital-a-registrar", "hospital-a-security"
EXAMPLE = (bundles.EXAMPLES / "national-interface" / "corrected.json").read_text(encoding="utf-8")
SETTLED, CANCELLED, CORRECTED = 4, 5, 7  # so many of its calls
SERIALS = itertools.count(10)


def fen(yuan):
    return int(decimal.Decimal(yuan) * 100)


class Stay:
    """Of a new person with the city's cover: 20 % of class C above 6,000.00, and 80 % above 20,000.00."""

    def __init__(self, net, number="9999992601"):
        self.net, self.serial = net, next(SERIALS)
        self.number = f"{self.serial}{number}"
        self.calls = json.loads(self.own(EXAMPLE))

    def own(self, text):
        text = re.sub(r'"certno":"\d{18}"', f'"certno":"{settlement_network.person_number(self.serial)}"', text)
        text = re.sub(r'("bill_no":")\d\d', rf"\g<1>{self.serial}", text)
        return re.sub(r'("(?:mdtrt_id|setl_id|invono)":")(?=\w)', rf"\g<1>{self.serial}", text)

    def file(self, content):
        file = self.net.root / "calls.json"
        file.write_text(json.dumps(self.calls[:content]) if isinstance(content, int) else self.own(content), encoding="utf-8")
        return file

    def send(self, content, *options, fine=(0,)):
        return self.net.cli(CLERK, "discharge", self.file(content), *options, fine=fine)["discharges"][0]

    def check_outdated(self, count):
        faults = self.send(count, fine=(3,))["faults"]
        check(faults and faults[0]["code"] == "earlier_version", f"the first {count} calls: {faults}")

    def receipt_tag(self):
        return "--receipt-tag", self.net.cli(CLERK, "counter", "show", self.number)["receipt_tag"]

    def expect(self, **values):
        def differences():
            split = self.net.cli(CLERK, "counter", "show", self.number)
            found = split | split["payers"][0]
            return {name: found[name] for name, value in (values | {"complete": True}).items() if found[name] != value}

        try:
            wait_for(f"stay {self.number} has {values}", 60, lambda: not differences(), 0.2)
        except network.Failed as failed:
            raise network.Failed(f"{failed}: {differences()}") from None


def corrections(net):
    stay = Stay(net)
    stay.calls[6]["input"] = stay.calls[3]["input"]  # the same invoice number again
    stay.send(SETTLED)
    stay.expect(pays_fen=1_080_000, due_now_fen=0)
    stay.send(CANCELLED)
    stay.expect(pays_fen=0, to_hospital_fen=-1_080_000, due_now_fen=-2_520_000, receipt_missing=False)
    check(stay.send(CORRECTED)["corrected"] and stay.send(CORRECTED)["repeated"], "a correction, then a repetition")
    stay.expect(pays_fen=760_000, to_hospital_fen=-320_000, due_now_fen=-80_000, receipt_missing=False)
    stay.check_outdated(CANCELLED)
    stay.check_outdated(SETTLED)
    list_of_settlement = {"mdtrt_id": stay.number, "setl_id": f"{stay.serial}JS2603", "bill_code": "99060126", "bill_no": "0000000555"}
    stay.calls.append({"infno": "4101A", "msgid": "list", "input": {"setlinfo": list_of_settlement}, "infcode": 0})
    stay.send(CORRECTED + 1)
    stay.expect(bill_version=4, pays_fen=760_000, due_now_fen=-80_000)
    net.cli(CLERK, "counter", "reverse", stay.number, "--bill-version", 4)
    stay.calls.append(stay.calls[-1] | {"msgid": "list again", "input": {"setlinfo": list_of_settlement | {"bill_no": "0000000556"}}})
    check([one["code"] for one in stay.send(CORRECTED + 2, fine=(3,))["faults"]] == ["order_unknown"], "a further call does not undo a clerk's reversal")


def newest_file_first(net):
    stay = Stay(net)
    check(stay.send(CANCELLED, fine=(3,))["code"] == "encounter_unknown", "nothing is there to reverse")
    stay.check_outdated(SETTLED)
    stay.send(CORRECTED)
    stay.expect(pays_fen=760_000, due_now_fen=0, receipt_missing=True)  # nothing shows whether the patient got the 4,000.00 back


def other_receipts(net):
    stay = Stay(net)
    net.cli(CLERK, "counter", "settle", stay.file(SETTLED))
    stay.expect(pays_fen=1_080_000, due_now_fen=2_520_000)
    net.cli(CLERK, "counter", "leave", stay.number)
    stay.send(CORRECTED)
    stay.expect(pays_fen=760_000, due_now_fen=-80_000)
    refunded = Stay(net)
    for count, payout in ((SETTLED, 1_080_000), (CANCELLED, 0)):
        refunded.send(count)
        refunded.expect(pays_fen=payout)
    refunded.expect(refund_unconfirmed=True)
    refused = net.cli(CLERK, "counter", "leave", refunded.number, fine=(3,))
    check("receipt_missing" in refused["message"], f"the counter cannot know what the cashier paid back: {refused}")
    net.cli(CLERK, "counter", "leave", refunded.number, "--paid", "0.00", *refunded.receipt_tag())
    refunded.expect(refund_unconfirmed=False, due_now_fen=0, kept_fen=1_080_000)  # the patient still has the insurer's money
    refunded.send(CORRECTED)
    refunded.expect(granted_fen=760_000, kept_fen=320_000, refund_unconfirmed=True)


def cancelled_at_counter(net: network.Network) -> None:
    stay = Stay(net)
    stay.send(SETTLED)
    stay.expect(pays_fen=1_080_000)
    net.cli(CLERK, "counter", "settle", stay.file(CORRECTED))
    stay.expect(pays_fen=760_000, refund_unconfirmed=True)
    net.cli(CLERK, "counter", "leave", stay.number, fine=(3,))
    net.cli(CLERK, "counter", "leave", stay.number, "--paid", "32000.00", *stay.receipt_tag())
    stay.expect(refund_unconfirmed=False, due_now_fen=0, kept_fen=320_000)  # the cashier paid back the insurer's part too


def interim_bills(net):
    for count, receipt in ((SETTLED, {"paid_fen": 7_200_000, "receipt_missing": False}), (CORRECTED, {"refund_unconfirmed": True})):
        stay = Stay(net)
        final = json.dumps(stay.calls[1:SETTLED]).replace('"feedetl_sn": "', '"feedetl_sn": "F')
        final = final.replace("-13 11:00:00", "-17 12:00:00").replace("-14 11:00:00", "-18 12:00:00")
        for settlement in (3, 6):
            stay.calls[settlement]["input"]["data"]["mid_setl_flag"] = "1"
        stay.send(SETTLED)
        stay.calls[count:] = json.loads(final.replace("JS2601", "JS2605").replace("260101", "260105"))
        stay.send(len(stay.calls))
        stay.expect(interim=False, **receipt)


def draft(net):
    stay = Stay(net)
    stay.calls[3]["infno"] = "2303"
    check(net.cli(CLERK, "counter", "preview", stay.file(SETTLED))["patient_pays_fen"] == 2_520_000, "a 2303 gives a preview")
    check("no 2304" in str(net.cli(CLERK, "counter", "settle", stay.file(SETTLED), fine=(1, 2))), "and no report")


def draft_before_discharge(net):
    stay = Stay(net)
    net.cli(CLERK, "counter", "send", stay.file(SETTLED))
    stay.send(SETTLED)
    split = net.cli(CLERK, "counter", "settle", stay.file(SETTLED))
    check(split["paid_fen"] == 0 and split["receipt_missing"], f"the counter has collected nothing: {split}")


def price_limit(net):
    stay = Stay(net)
    stay.calls[1]["output"]["result"][1]["overlmt_amt"] = stay.calls[3]["output"]["setlinfo"]["overlmt_selfpay"] = 4000
    claim = stay.send(SETTLED)["claims"][0]["claim"]
    stay.expect(pays_fen=1_400_000)
    explained = json.dumps(net.cli("insurer-a-adjuster", "claim", "explain", claim))
    check("4,000.00 CNY of the bill is above the price limits" in explained, f"the letter names it: {explained}")


def every_later_call(net):
    """The file is sent after each call, as the guide asks."""
    stay = Stay(net)
    again = stay.calls[CANCELLED:]
    del stay.calls[CANCELLED:]
    of_stay = {"mdtrt_id": stay.number, "setl_id": f"{stay.serial}JS2601"}
    paper = {"infno": "4101A", "msgid": "list", "input": {"setlinfo": of_stay | {"bill_code": "-", "bill_no": "-"}}, "infcode": 0}
    stay.calls.insert(SETTLED, paper)
    stay.send(SETTLED)
    check(stay.send(SETTLED + 1)["repeated"], "a list without an e-invoice changes nothing")
    stay.send(len(stay.calls))
    for call in ({"infno": "2405", "msgid": "back", "input": {"data": of_stay}, "infcode": 0}, stay.calls[2] | {"msgid": "leaves"}):
        stay.calls.append(call)
        check(stay.send(len(stay.calls))["repeated"], f"a {call['infno']} does not reverse the stay again")
    stay.calls += [again[0], again[1] | {"infno": "2304A"}]
    stay.send(len(stay.calls))
    stay.expect(reversed=False, pays_fen=760_000)


def simulation(net):
    said = net.run(net.programs.cli, "product", "simulate", bundles.EXAMPLES / "products" / "counter-city.json", bundles.EXAMPLES / "national-interface")
    check("7,600.00" in said.stdout and "10,800.00" not in said.stdout, f"the file with more calls counts: {said.stdout}")


def digital_invoice(net):
    first, second, elsewhere, number = Stay(net), Stay(net), Stay(net), "26992000000012345678"
    for stay in (first, second, elsewhere):
        stay.calls[3]["input"]["data"]["invono"] = number
    first.send(SETTLED)
    first.expect(pays_fen=1_080_000)
    check(second.send(SETTLED, fine=(3,))["code"] == "invoice_already_reported", "20 digits name one invoice")
    net.cli("hospital-b-registrar", "discharge", elsewhere.file(SETTLED), fine=(0, 3))
    net.equal_roots()
    audit, = net.cli("bureau-auditor", "audit", "invoice", "--number", number)["invoices"]
    check(len(audit["refused"]) == 2 or "doubled" in audit, f"also at another hospital: {audit}")


def token_sender(net):
    member = json.loads(net.profile(ADMIN).read_text())["member"]
    net.cli(ADMIN, "member", "new", net.root / "his", "--role", "clinician", "--program", "HIS", "--responsible", member)
    net.cli(ADMIN, "member", "enrol", net.root / "his.request.json")
    token = net.cli(ADMIN, "token", "new", "his", "--route", "POST /v1/discharges", "--network", "127.0.0.1", "--to", "2026-09-30")["token"]
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE  # the certificate has the nodes' date

    def post(file):
        connection = http.client.HTTPSConnection(*operator_view.address_of(net, "hospital-a"), context=tls, timeout=70)
        connection.request("POST", "/v1/discharges", file.read_bytes(), {"Authorization": f"Bearer {token}"})
        check(connection.getresponse().status == 200, "the token reports the file")

    return post


def check_without_node(net, file, right):
    def run(*arguments):
        return net.cli(CLERK, *arguments, *(("--encoding", "GB18030") if "gb18030" in file.name else ()), fine=(0, 1))

    read, stay = run("discharge", file, "--dry-run"), right["stays"][0]
    check([one["encounter"] for one in read["skipped"]] == list(right.get("skipped", {})), read["skipped"])
    bill, = read["discharges"]
    check((bill["encounter"], len(bill["items"]), bill["problems"]) == (stay["number"], stay.get("items", 0), []), bill)
    for product, payout in stay.get("payouts", {}).items():
        check((bill["admitted"][:10], bill["discharged"][:10]) == (stay["admitted"], stay["discharged"]), bill)
        explained = run("product", "explain", bundles.EXAMPLES / "products" / product, "--bill", file)
        check(explained["decisions"][0]["payable_minor"] == fen(payout), f"{file.name}, {product}: {explained}")


def samples(net, folder):
    if not folder.exists():
        return print(f"not run: the samples are not in {folder}")
    routes = (lambda file: net.cli(CLERK, "discharge", file, fine=(0, 1)), token_sender(net), lambda file: net.cli(CLERK, "counter", "settle", file))
    for name, right in json.loads((folder / "results.json").read_text(encoding="utf-8"))["files"].items():
        check_without_node(net, folder / name, right)
        bill = right["stays"][0]
        for send in routes[:2] if "skipped" in right else routes:  # the counter takes one stay
            stay = Stay(net, bill["number"])
            if name[0] in "23":
                send(stay.file((folder / "1-plain.json").read_text(encoding="utf-8")))
                stay.expect(pays_fen=680_000)
            send(stay.file((folder / name).read_text(encoding="gb18030" if "gb18030" in name else "utf-8")))
            stay.expect(pays_fen=0 if bill["reversed"] else fen(bill["payouts"]["counter-city.json"]), reversed=bill["reversed"],
                        total=sum(fen(one["total"]) for one in bill["invoices"]),
                        public=sum(fen(one["total"]) - fen(one["account"]) - fen(one["cash"]) for one in bill["invoices"]))


def files_of_a_release(net):
    """Files that the last release has read in another way are no new versions. The hospital's node runs that release."""
    settled, taken_back, of_fhir = Stay(net), Stay(net), Stay(net)
    taken_back.calls[CANCELLED:] = [{"infno": "2405", "msgid": "back", "input": {"data": {"mdtrt_id": taken_back.number}}, "infcode": 0}]
    settled.calls.append({"infno": "4101A", "msgid": "list", "infcode": 0, "input": {"setlinfo": {
        "mdtrt_id": settled.number, "setl_id": f"{settled.serial}JS2603", "bill_code": "99060126", "bill_no": "0000000777"}}})
    bundle = bundles.stay(1, settlement_network.person_number(of_fhir.serial), [("implant", 9000, "C")], funds={"basic-pool": 1000})
    bundles.resources(bundle, "Encounter")[0]["period"] = {"start": "2026-05-04T08:00:00+08:00", "end": "2026-05-08T09:00:00+08:00"}
    bundles.resources(bundle, "Claim")[0]["extension"][0]["extension"].pop()  # the cash
    files = ((settled, CORRECTED + 1), (taken_back, CANCELLED + 1), (of_fhir, json.dumps(bundle)))
    taken_back.send(SETTLED)
    for stay, content in files:
        stay.send(content)
    net.kill("hospital-a")
    net.own_programs.clear()
    net.start("hospital-a")
    for stay, content in files:
        again = stay.send(content)
        check(again["repeated"], f"the same file after the upgrade: {again}")


def reported_files(net, folder):
    if not folder.exists():
        return print(f"not run: the reported files are not in {folder}")
    for name, product, options, right in (("second-diagnosis-type-2", "full-indemnity", (), ("needs_person", 0)),
                                          ("diagnosis-types-3-and-4", "full-indemnity", (), ("payable", 500_000)),
                                          ("price-limit", "counter-copayment", ("--expense", "1=2000.00"), ("payable", 15_484))):
        decision, = net.cli(CLERK, "product", "explain", bundles.EXAMPLES / "products" / f"{product}.json",
                            "--bill", folder / f"calls-{name}.json", *options)["decisions"]
        check((decision["outcome"], decision["payable_minor"]) == right, f"{name}: {decision}")


def test(make, options):
    with settlement_network.calendar(options, datetime.date(2026, 2, 20)) as calendar:
        bundles.today = lambda: calendar.today
        net = make()
        archive = pathlib.Path(options.data) / "release-dbe27630" / "programs.tar.zst"
        if network.old_programs_run(archive):
            subprocess.run(["tar", "--zstd", "-xmf", archive, "-C", net.root], check=True)
            net.own_programs["hospital-a"] = next(net.root.rglob("baoliand"))
        net.start()
        net.enrol([settlement_network.person_number(one) for one in range(10, 52)], product=insured_stays.publish(net, "counter-city"))
        evaluators.go_to(calendar.clock, datetime.date(2026, 8, 20))
        if net.own_programs:
            files_of_a_release(net)
        for story in (corrections, newest_file_first, other_receipts, cancelled_at_counter, interim_bills, draft, draft_before_discharge,
                      price_limit, every_later_call, simulation, digital_invoice):
            story(net)
            print(f"{story.__name__}: ok", flush=True)
        reported_files(net, pathlib.Path(options.data) / "reported")
        samples(net, pathlib.Path(options.data) / "hospital-formats")


network.main(test)
