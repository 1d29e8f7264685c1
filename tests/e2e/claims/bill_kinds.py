"""Protocol version 3: a special outpatient visit, an interim bill and a pharmacy's sale share one deductible. The pharmacy takes down a
consent, hands over the letter and reverses its sale."""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support.network import bundles

KINDS = {"hospital-a": "hospital", "pharmacy": "pharmacy", "insurer-a": "insurer", "bureau": "medical_insurance+regulator"}
PERSON, CUSTOMER = "999999198504040046", "999999199203030034"
ADJUSTER, HOSPITAL, PHARMACY = "insurer-a-adjuster", "hospital-a-registrar", "pharmacy-registrar"


def send(net, clerk, number, amount, person=PERSON, fine=(0,), options=(), **details):
    file = net.root / "bill.json"
    file.write_text(json.dumps(bundles.stay(number, person, [("drug", amount, "C")], **details)))
    return net.cli(clerk, "discharge", file, *options, fine=fine)


def claim_of(answer):
    return answer["discharges"][0]["claims"][0]["claim"]


def wait_paid(net, policy, fen):
    """The sums are denied while a corrected bill has not reached the insurer."""
    network.wait_for(f"the policy has paid {fen}", 60, lambda: net.cli(ADJUSTER, "policy", "show", policy, fine=(0, 3)).get("paid_fen") == fen)


def test(make, _):
    network.NODES[:] = KINDS
    net = make(institutions=[f"{name}:Name of {name}:{kinds}:vote" for name, kinds in KINDS.items()])
    net.start()
    product = insured_stays.publish(net, "counter-city")
    policy = net.enrol([PERSON], product=product)[0]

    visit = {"kind": "special_outpatient", "registration": ("TB-1", "M07801"), "funds": {"other-funds": 500}}
    send(net, HOSPITAL, 1, 7500, **visit)
    wait_paid(net, policy, 20000)
    network.check(send(net, HOSPITAL, 1, 7500, **visit)["discharges"][0]["repeated"], "the same file changes nothing")
    interim = claim_of(send(net, HOSPITAL, 2, 1000, interim=True))
    wait_paid(net, policy, 40000)
    network.check(claim_of(send(net, HOSPITAL, 2, 3000, options=("--bill-version", 1))) == interim, "the final bill continues the interim one")
    wait_paid(net, policy, 80000)

    sale = {"kind": "pharmacy_sale", "prescription": "CF-1"}
    refused = send(net, HOSPITAL, 3, 5000, fine=(1, 3), **sale)
    network.check("only a pharmacy" in refused["message"], f"a hospital reports no sale: {refused}")
    claim = claim_of(send(net, PHARMACY, 3, 5000, options=("--paid", "5000.00"), **sale))
    wait_paid(net, policy, 180000)
    letter = net.cli(PHARMACY, "letter", "deliver", claim, "--reference", "L-1", "--language", "en")
    network.check("1,000.00" in json.dumps(letter), f"the pharmacy hands over the letter: {letter}")
    network.check(send(net, PHARMACY, 3, 5000, cancelled=True, **sale)["discharges"][0]["corrected"], "the sale is reversed")
    wait_paid(net, policy, 80000)

    other = net.cli("insurer-a-registrar", "policy", "enrol", "--product", product, *bundles.cover(), "--person", CUSTOMER)["policies"][0]
    waiting = send(net, PHARMACY, 4, 8000, person=CUSTOMER, kind="pharmacy_sale")["discharges"][0]
    network.check(waiting["outcome"] == "invited", f"no claim without a consent: {waiting}")
    net.cli(PHARMACY, "consent", "give", "--person", CUSTOMER, "--grantee", net.institution("insurer-a"), "--form", "F-1", "--attest")
    wait_paid(net, other, 40000)
    network.check(net.cli(PHARMACY, "consent", "list", "--person", CUSTOMER)["consents"], "the pharmacy lists the consent")


network.main(test)
