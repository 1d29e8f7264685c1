"""Stays for the console's stories of the claims desk."""

import json

from support.bill_facts import with_facts
from support.network import bundles


def publish_million(net):
    """With its first class alone, so that an enrolment need not name one."""
    terms = bundles.product("million-medical")
    return net.publish(terms | {"classes": terms["classes"][:1]})


def report(net, number, person, items, basic=0, facts=None):
    """Reports a stay of which basic insurance paid `basic`. With a number that was used before, it is a correction."""
    stay = bundles.stay(number, person, items, ("C34.900", "肺恶性肿瘤"))
    claim = bundles.resources(stay, "Claim")[0]
    payment = next(one for one in claim["extension"] if one["url"] == bundles.PAYMENT_URL)
    payment["extension"] = [{"url": part, "valueMoney": {"value": value, "currency": "CNY"}}
                            for part, value in (("basic-pool", basic), ("cash", claim["total"]["value"] - basic))]
    with_facts(stay, **facts or {})
    file = net.root / f"desk-stay-{number}.json"
    file.write_text(json.dumps(stay), encoding="utf-8")
    return net.cli("hospital-a-registrar", "discharge", file, fine=None)["discharges"][0]
