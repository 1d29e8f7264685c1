"""Indexes that a node builds in one pass answer as those that followed the blocks. Only a clean stop spares the next start its scans."""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays, local_rows, network
from support.network import bundles, check

INSURER, ADJUSTER, AUDITOR = "insurer-a", "insurer-a-adjuster", "bureau-compliance"
PERSON, SILENT = "999999198504040046", "999999198806150011"
INDEXED_UP_TO, HIGH_TABLES, INDEXES = 56, 255, range(285 - 256, 296 - 256)  # tables of local/
RESUMED = "continues its open work"


def report(net, stay_number):
    """The same invoice each time."""
    bundle = bundles.stay(1, PERSON, [("surgery", 4200.0, "A")])
    file = net.root / f"{stay_number}.json"
    file.write_text(json.dumps(bundle).replace("ZY-DEMO-00001", stay_number), encoding="utf-8")
    invoice = {one["system"].rsplit("-", 1)[-1]: one["value"] for one in bundles.resources(bundle, "Claim")[0]["identifier"]}
    return net.cli("hospital-a-registrar", "discharge", file, fine=None)["discharges"][0], invoice


def answers(net, product, record, invoice):
    found = net.cli(AUDITOR, "audit", "invoice", "--code", invoice["code"], "--number", invoice["number"])["invoices"][0]
    refusals, error = net.questions.ask(net.profile(AUDITOR), f"/v1/audit/denials?record={record}")
    check(refusals, error)
    return {"refused reports": [one["code"] for one in found["refused"]],
            "refused accesses": [one["reader"] for one in refusals["accesses"]],
            "open consents": net.cli(ADJUSTER, "product", "enrolment", product)["open"],
            "active": len(net.cli(ADJUSTER, "policy", "list", "--state", "active")["policies"]),
            "asked again": [one["state"] for one in net.cli(ADJUSTER, "policy", "confirm", fine=None)["lines"]]}


def resumes(net, meanwhile):
    log = net.root / f"{INSURER}.out"
    before = log.read_text().count(RESUMED)
    meanwhile()
    net.start()
    return log.read_text().count(RESUMED) > before


def test(make, _):
    net = make()
    net.start()
    product = insured_stays.publish(net, "full-indemnity")
    insured_stays.insure(net, PERSON, product)
    net.cli(ADJUSTER, "policy", "enrol", "--product", product, "--person", SILENT, *bundles.cover())
    first, invoice = report(net, "ZY-1")
    report(net, "ZY-2")
    net.cli("hospital-b-doctor", "record", "request", first["record"], "--purpose", "TREAT", fine=(3,))
    net.idle_roots()
    wanted = {"refused reports": ["invoice_already_reported"], "refused accesses": [net.institution("hospital-b")],
              "open consents": [{"reason": "no_evidence", "count": 1}], "active": 2, "asked again": ["no_evidence"]}
    got = answers(net, product, first["record"], invoice)
    check(got == wanted, f"from events: {got}")
    page = net.cli(ADJUSTER, "policy", "list", "--limit", "1")
    both = page["policies"] + net.cli(ADJUSTER, "policy", "list", "--behind", page["next"])["policies"]
    check(len(page["policies"]) == 1 and both == net.cli(ADJUSTER, "policy", "list")["policies"], f"a list in two parts: {both}")

    for node in (INSURER, "bureau"):
        height = net.status(node)["certified_height"]
        with local_rows.of_node(net, node) as rows:
            for key in rows.keys(INDEXED_UP_TO, HIGH_TABLES):
                if key[0] == INDEXED_UP_TO or key[1] in INDEXES:
                    rows.delete(key)
            (net.data(node) / "agents.cursor").write_text(f"{height}\n")  # so that no event comes again
    got = answers(net, product, first["record"], invoice)
    check(got == wanted, f"from one pass: {got}")

    check(resumes(net, net.stop), "the node scans after a clean stop")
    check(not resumes(net, lambda: net.kill(*network.NODES)), "the node does not scan after a crash")
    check(not resumes(net, lambda: (net.stop(), net.configure(INSURER, log_segment_mib=32))), "the node does not scan after a change of node.toml")


network.main(test)
