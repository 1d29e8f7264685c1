"""What the stories of auditors and emergencies need of the network."""

import json

from support import network


def report_invoice_twice(net, person):
    """Reports two stays with one invoice. Returns its code and number."""
    stay = network.bundles.stay(6900, person, [("surgery", 4200.0, "A")])
    file = net.root / "one-invoice.json"
    for number, exit_code in (("ZY-FIRST", 0), ("ZY-AGAIN", 3)):
        file.write_text(json.dumps(stay).replace("ZY-DEMO-06900", number), encoding="utf-8")
        net.cli("hospital-a-registrar", "discharge", file, fine=(exit_code,))
    claim = network.bundles.resources(stay, "Claim")[0]
    return {one["system"].rsplit("-", 1)[-1]: one["value"] for one in claim["identifier"]}


def report_with_code_map(net, person, items, diagnosis):
    """Reports a stay whose diagnosis a code map names. The map has its own code system, so it changes no other story's claim."""
    codes = json.loads((network.bundles.EXAMPLES / "catalog" / "icd10-clinical-to-insurance.json").read_text(encoding="utf-8"))
    stay = network.bundles.stay(6901, person, items, diagnosis)
    codes["source"]["system"] = network.bundles.resources(stay, "Condition")[0]["code"]["coding"][0]["system"] = "urn:example:diagnoses"
    for name, content in (("own-codes", codes), ("own-codes-stay", stay)):
        (net.root / f"{name}.json").write_text(json.dumps(content), encoding="utf-8")
    net.cli("bureau-officer", "catalog", "publish", net.root / "own-codes.json")
    net.cli("hospital-a-registrar", "discharge", net.root / "own-codes-stay.json")
