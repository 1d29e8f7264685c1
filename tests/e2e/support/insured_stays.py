"""Persons who are insured from today on, and their stays of today, for the tests of claims."""

import json
import pathlib

from support.network import ACCEPT, bundles

ROOT = pathlib.Path(__file__).resolve().parents[3]


def publish(net, example, insurer="insurer-a"):
    """One of examples/products, with cover that may start today."""
    return net.publish(bundles.product(example), insurer)


def insure(net, person, product, insurer="insurer-a"):
    """A policy, and the consent to pay by it, which the bureau confirms."""
    net.enrol([person], insurer=insurer, product=product)


def report(net, number, person, items, diagnosis=None, hospital="hospital-a", corrects=False):
    """Reports a stay of today; its discharge as the hospital's node answers. `corrects`: the clerk chooses it over the reported bill."""
    file = net.root / f"stay-{number}.json"
    file.write_text(json.dumps(bundles.stay(number, person, items, diagnosis=diagnosis), ensure_ascii=False),
                    encoding="utf-8")
    return net.cli(f"{hospital}-registrar", "discharge", file, *[ACCEPT] * corrects)["discharges"][0]


def settled_bundle(_net, number, person, items, funds):
    """A stay of today of whose bill these public funds have paid a part."""
    bundle = bundles.stay(number, person, items)
    claim = bundles.resources(bundle, "Claim")[0]
    parts = funds | {"cash": claim["total"]["value"] - sum(funds.values())}
    payment = next(one for one in claim["extension"] if one["url"] == bundles.PAYMENT_URL)
    payment["extension"] = [{"url": name, "valueMoney": {"value": value, "currency": "CNY"}} for name, value in parts.items()]
    return bundle


def many_stays(persons, first_number=0):
    """One bundle with a stay for each of these persons, of whom one may occur again; each stay has numbers and a time of its own."""
    first = bundles.stay(0, "PERSON", [("bed", 120.0, "A"), ("drug", 80.5, "B")])
    text = json.dumps(first["entry"], ensure_ascii=False)
    entries = []
    for number, person in enumerate(persons, first_number):
        entries += json.loads(text.replace("urn:uuid:0000", f"urn:uuid:{number + 1:04x}").replace("PERSON", person)
                              .replace(bundles.made_up_name("PERSON"), bundles.made_up_name(person))
                              .replace("published-case", f"stay-{number}").replace("ZY-DEMO-00000", f"ZY-MANY-{number}")
                              .replace('"90000000"', f'"{91000000 + number}"')
                              .replace(json.dumps(bundles.period_of(0)), json.dumps(bundles.period_of(number))))
    return first | {"entry": entries}
