"""What the auditor's stories need of the network (web/tests/stories/audit.ts)."""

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
