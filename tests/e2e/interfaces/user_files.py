"""Files as people, spreadsheets and other programs save them: lists of persons, one-time codes, and bills in XML and in
Invoice resources. Each gives the same result as the plain form, or says why not."""

import json
import os
import pathlib
import sys
from xml.sax.saxutils import quoteattr

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support.network import bundles

PERSONS = ["999999198806150011", "999999198505040046", "999999197003030038"]
CONSENT_TO = "2099-12-31"


def wide(number):
    return "".join(chr(ord(c) + 0xFEE0) for c in number)


def lists():
    """The same three persons, by what is unusual about the list."""
    a, b, c = PERSONS
    rows = [f"{i},陈示例,{number},1988-06-15" for i, number in enumerate(PERSONS)]
    table = "\r\n".join(["序号,姓名,证件号码,出生日期", *rows]) + "\r\n"
    yield "a table", table.encode()
    yield "UTF-8 with its mark", table.encode("utf-8-sig")
    yield "GB18030", table.encode("gb18030")
    yield "UTF-16", table.encode("utf-16")
    today = network.bundles.today()
    yield "rows above the heading", (f"# 导出时间: {today} 10:00:00\n截至 {today:%Y/%m/%d}\n\n" + table).encode()
    yield "forms of a spreadsheet", f"'{a}\n=\"{b}\"\n\"{wide(c)}\"\n".encode()
    yield "spaces in the number", f"{a[:6]} {a[6:14]} {a[14:]}\n{b}\n{c}".encode()


def take_lists(net):
    insurer = net.institution("insurer-a")

    def take(name, content, *more, fine=(0,)):
        file = net.root / "list.csv"
        file.write_bytes(content)
        answer = net.cli("bureau-officer", "consent", "agreed", file, "--grantee", insurer, "--to", CONSENT_TO, *more, fine=fine)
        return name, answer

    for name, answer in (take(*one) for one in lists()):
        network.check((answer["taken"], answer["refused"]) == (3, 0), f"{name}: {answer}")
    named = "{}|陈示例\n{};陈示例\n{}\t陈示例\n".format(*PERSONS).encode()
    network.check("fingerprint" in take("", named, fine=(2,))[1], "a column without a heading is not known")
    network.check(take("", named, "--columns", "name=B")[1]["taken"] == 3, "the user says what it is")
    for content, word in ((b"9.99999E+17\n", "spreadsheet"), (f"{PERSONS[0]} {PERSONS[1]}".encode(), "number is wrong"),
                          (b"", "no line"), (b"1\0\0\0", "UTF-16")):
        _, answer = take("", content, fine=(1, 2))
        network.check(word in answer["message"], f"{content}: {answer}")


def take_codes(net):
    insurer = net.institution("insurer-a")
    number = "999999195409090031"
    code = net.cli("bureau-officer", "consent", "authorize", "--person", number, "--grantee", insurer, "--to", CONSENT_TO)["code"]
    product = net.cli("insurer-a-adjuster", "product", "register", *bundles.cover())["product"]
    file = net.root / "codes.csv"
    file.write_bytes(f"导出 2026-12-01\n姓名,证件号码,授权码\n欧阳示例,{number},{code.lower()}\n".encode("gb18030"))
    answer = net.cli("insurer-a-adjuster", "policy", "enrol", "--product", product, *bundles.cover(), "--person", number,
                     "--codes", file)
    network.check(answer["attested"], f"a code below two headings: {answer}")
    refuse_names(net, product)
    reason = os.fsdecode("投诉".encode("gb18030"))
    refused = net.cli("bureau-auditor", "audit", "person", "--number", number, "--reason", reason, fine=(2,))
    network.check("is not UTF-8" in refused["message"], f"an argument in another encoding: {refused}")


def refuse_names(net, product):
    """A name in place of a number enrols nobody, also if a program sends it."""
    cover = bundles.cover()
    refused = net.cli("insurer-a-adjuster", "policy", "enrol", "--product", product, *cover, "--person", "王小明", fine=(1, 2))
    network.check("no person's number" in refused["message"], f"a name: {refused}")
    file = net.root / "enrolment.json"
    line = {"person": {"value": "王小明"}, "class": "adult", "from": cover[1], "to": cover[3], "premium_source": "cash"}
    file.write_text(json.dumps({"request_id": "07" * 16, "product": product, "purposes": ["HPAYMT"], "classes": ["bill"],
                                "lines": [line]}), encoding="utf-8")
    posted = net.run(net.programs.load, "--network", net.directory, "--post", file, "--target", "/v1/policies", "--profile",
                     net.profile("insurer-a-adjuster"))
    answer = json.loads(posted.stdout)
    network.check(answer["status"] == 400 and "no person's number" in answer["message"], f"a name from a program: {answer}")


def xml_of(name, value):
    """One member of a JSON object as FHIR writes it in XML."""
    if isinstance(value, list):
        return "".join(xml_of(name, one) for one in value)
    if not isinstance(value, dict):
        return f"<{name} value={quoteattr(str(value))}/>"
    if "resourceType" in value:
        kind = value["resourceType"]
        inner = "".join(xml_of(k, v) for k, v in value.items() if k != "resourceType")
        return f"<{name}><{kind}>{inner}</{kind}></{name}>"
    url = f" url={quoteattr(value['url'])}" if name == "extension" else ""
    return f"<{name}{url}>" + "".join(xml_of(k, v) for k, v in value.items() if k != "url" or not url) + f"</{name}>"


def saved_as_xml(bundle, encoding):
    inner = "".join(xml_of(name, value) for name, value in bundle.items() if name != "resourceType")
    text = f'<?xml version="1.0" encoding="{encoding}"?>\n<Bundle xmlns="http://hl7.org/fhir">{inner}</Bundle>'
    return text.encode(encoding)


def as_invoice(bundle):
    """The bundle with an Invoice and ChargeItems in place of its Claim."""
    claim = bundles.resources(bundle, "Claim")[0]
    encounter = claim["item"][0]["encounter"][0]
    charges = [{"resourceType": "ChargeItem", "id": f"c{i}", "status": "billed", "subject": claim["patient"],
                "context": encounter, "code": item["productOrService"]} for i, item in enumerate(claim["item"])]
    lines = [{"extension": item["extension"], "chargeItemReference": {"reference": f"ChargeItem/c{i}"},
              "priceComponent": [{"type": "base", "amount": item["net"]}]} for i, item in enumerate(claim["item"])]
    invoice = {"resourceType": "Invoice", "id": "i", "status": "issued", "identifier": claim["identifier"],
               "subject": claim["patient"], "lineItem": lines, "totalGross": claim["total"],
               "extension": claim["extension"]}
    entries = [entry for entry in bundle["entry"] if entry["resource"] is not claim]
    return bundle | {"entry": entries + [{"resource": one} for one in (*charges, invoice)]}


def file_bills(net):
    """Bills of 100.00 and 250.50 in two formats are filed and paid."""
    product = insured_stays.publish(net, "full-indemnity")
    for person in PERSONS[:2]:
        insured_stays.insure(net, person, product)
    bills = [bundles.as_of_today(bundles.stay(number, person, [("bed", amount, "A")]))
             for number, (person, amount) in enumerate(zip(PERSONS, (100.0, 250.5)), 1)]
    invoice = json.dumps(as_invoice(bills[1]), ensure_ascii=False).encode()
    for name, content in (("bill.xml", saved_as_xml(bills[0], "gb18030")), ("invoice.json", invoice)):
        (net.root / name).write_bytes(content)
    answer = net.cli("hospital-a-registrar", "discharge", net.root / "bill.xml", net.root / "invoice.json")["discharges"]
    network.check([one["outcome"] for one in answer] == ["filed", "filed"], f"both files in one call: {answer}")

    posted = net.run(net.programs.load, "--network", net.directory, "--post", net.root / "bill.xml", "--target",
                     "/v1/discharges", "--profile", net.profile("hospital-a-registrar"))
    network.check(json.loads(posted.stdout)["status"] == 200, f"a program sends XML as XML: {posted.stdout}")

    def paid():
        payments = net.cli("insurer-a-adjuster", "payment", "list")["payments"]
        return sorted(payment["amount_fen"] for payment in payments) if len(payments) == 2 else None

    network.check(network.wait_for("both are paid", 60, paid) == [10000, 25050], "the amounts of both bills")


def test(make, options):
    net = make()
    net.start()
    take_lists(net)
    take_codes(net)
    file_bills(net)
    return 0


network.main(test)
