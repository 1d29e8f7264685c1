"""A discharge that is reported twice, and a product whose claims need a consent for the very stay: the second report
changes nothing, and when the person has consented, the claim is filed by itself. And a stay that is insured twice: the
second insurer gets its claim when the person consents to it."""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "tools" / "demo"))
import bundles  # noqa: E402  the demonstration's own made-up stays

PERSON = "999999198806150011"
STAY = "ZY2026030500017"
PRODUCT = {"cover_basis": "discharge", "per_claim_authorization": True, "payer_rank": 10, "premium_sources": ["cash"],
           "from": bundles.cover()[1], "to": bundles.cover()[3]}
INSURED_TWICE = "999999198504040046"
YEAR = bundles.cover()


def insured_twice(net):
    net.enrol([INSURED_TWICE])
    product = net.cli("insurer-b-adjuster", "product", "register", *YEAR)["product"]
    enrolled = net.cli("insurer-b-adjuster", "policy", "enrol", "--product", product, *YEAR, "--person", INSURED_TWICE)
    network.check(not enrolled["attested"], f"this person did not agree to the second insurer: {enrolled}")
    file = net.root / "insured-twice.json"
    file.write_text(json.dumps(bundles.stay(1, INSURED_TWICE, [("surgery", 4200.0, "A")])))
    report = net.cli("hospital-a-registrar", "discharge", file)["discharges"][0]
    network.check([claim["insurer"] for claim in report["claims"]] == [net.institution("insurer-a")],
                  f"filed where the person consented: {report}")
    net.cli("hospital-a-registrar", "consent", "give", "--person", INSURED_TWICE, "--grantee", net.institution("insurer-b"),
            "--purpose", "HPAYMT", "--class", "bill", "--form", "counter-1")
    claims = network.wait_for("the other insurer has its claim", 60,
                              lambda: net.cli("insurer-b-adjuster", "claim", "list")["claims"])
    network.check([claim["record"] for claim in claims] == [report["record"]], f"one claim, of the same bill: {claims}")
    network.wait_for("nothing is left to file", 60, lambda: net.status("hospital-a")["pending_stays"] == 0)
    later_policy(net, report["record"])


def later_policy(net, record):
    """A policy that is enrolled after the claims gets one too, but only under its own consent."""
    def claims():
        return [one for one in net.cli("insurer-a-adjuster", "claim", "list")["claims"] if one["record"] == record]

    terms = bundles.product("full-indemnity")
    enrolled = net.cli("insurer-a-adjuster", "policy", "enrol", "--product", net.publish(terms), *YEAR, "--person", INSURED_TWICE, "--no-attest")
    network.wait_for("the stay waits again", 60, lambda: net.status("hospital-a")["pending_stays"] == 1)
    net.equal_roots()
    network.check(len(claims()) == 1, f"the consent of the first policy does not serve it: {claims()}")
    net.cli("insurer-a-adjuster", "policy", "confirm", enrolled["policies"][0])
    network.wait_for("the later policy has its claim", 60, lambda: len(claims()) == 2)
    listed = net.cli("insurer-a-adjuster", "consent", "list", "--person", INSURED_TWICE)["consents"]
    names = {one["policy"]: one.get("product_name") for one in listed if "policy" in one}
    network.check(names[enrolled["policies"][0]] == terms["name"]["zh"], f"the list names the product: {listed}")
    revoked = net.cli("bureau-officer", "consent", "revoke", enrolled["consents"][0], "--form", "counter-3")
    network.check(revoked["other_consents"] == 1, f"the first policy's consent remains: {revoked}")


def test(make, options):
    net = make()
    net.start()
    status, product = net.post("insurer-a-adjuster", "/v1/products", PRODUCT)
    network.check(status == 200, f"product: {product}")
    net.enrol([PERSON], product=product["product"])
    stay = net.root / "published_case.json"
    stay.write_text(json.dumps(bundles.read("published_case"), ensure_ascii=False), encoding="utf-8")
    report = net.cli("hospital-a-registrar", "discharge", stay)["discharges"][0]
    network.check(report["outcome"] == "invited", f"no consent for this stay yet: {report}")
    again = net.cli("hospital-a-registrar", "discharge", stay)["discharges"][0]
    network.check(again["repeated"] and again["outcome"] == "invited" and again["record"] == report["record"],
                  f"the same stay again returns the first result: {again}")

    insurer = net.institution("insurer-a")
    give = ["consent", "give", "--person", PERSON, "--grantee", insurer, "--purpose", "HPAYMT", "--class", "bill",
            "--form", "counter-2"]
    other = net.cli("hospital-a-registrar", *give, "--encounter", "another stay")
    network.check(other["attestation"] == "attested", f"the hospital's counter vouches: {other}")
    net.equal_roots()
    claims = net.cli("insurer-a-adjuster", "claim", "list")["claims"]
    network.check(claims == [], f"a consent for another stay files nothing: {claims}")

    net.cli("hospital-a-registrar", *give, "--encounter", STAY)
    claims = network.wait_for("the claim is filed", 60,
                              lambda: net.cli("insurer-a-adjuster", "claim", "list")["claims"])
    network.check([claim["record"] for claim in claims] == [report["record"]], f"one claim, of the first report: {claims}")
    network.wait_for("the claim is opened", 60,
                     lambda: net.cli("insurer-a-adjuster", "claim", "show", claims[0]["claim"])["state"] != "filed")
    insured_twice(net)
    net.equal_roots()


network.main(test)
