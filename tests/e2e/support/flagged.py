"""Rules, bills and accesses that give flags, for risk/flags.py and the console's story."""

import datetime
import json

from support.network import bundles, wait_for

STOPPED, MARKED = "示例白蛋白", "示例营养液"


def write_rules(net, name="rules.json", first_kind="needs"):
    """Two rules stop the same item. Returns the path; the list prices.json lies beside it."""
    def needs(rule, act, item):
        return {"id": rule, "kind": "needs", "act": act, "items": [{"name": item}],
                "diagnoses": [{"system": "", "first": "K70", "last": "K77"}]}

    named = {"zh": "本公司风控规则", "en": "Our own rules"}
    rules = [needs("albumin", "stop", STOPPED) | {"kind": first_kind, "public": True}, needs("blood-products", "stop", STOPPED),
             needs("nutrition", "mark", MARKED), {"id": "names", "kind": "name", "act": "mark", "list": "prices.json"},
             {"id": "browsing", "kind": "persons_read", "act": "mark", "most": 2, "minutes": 60}]
    (net.root / "prices.json").write_text(json.dumps({"kind": "prices", "name": named, "entries": [{"code": "X1", "name": "示例项目"}]}))
    (net.root / name).write_text(json.dumps({"name": named, "stop_from": "100.00", "rules": rules}, indent=1))
    return str(net.root / name)


def report(net, number, person, item, hospital="hospital-a", more=()):
    """A bill of 20,000 and, as its second item, 1,000. Returns its claim when the program has decided."""
    file = net.root / f"flagged-{number}.json"
    file.write_text(json.dumps(bundles.stay(number, person, [("自费材料", 20000, "C"), (item, 1000, "C")], ("C34.900", "肺恶性肿瘤"))))
    claim = net.cli(f"{hospital}-registrar", "discharge", file, *more)["discharges"][0]["claims"][0]["claim"]
    wait_for("the decision", 60, lambda: net.cli("insurer-a-adjuster", "claim", "show", claim)["state"] in ("in_review", "paid", "closed"), 0.3)
    return claim


def browse(net, login, persons):
    """This login of hospital B has just opened the records of these persons."""
    time = (datetime.datetime.now(datetime.timezone.utc) - datetime.timedelta(minutes=1)).isoformat(timespec="seconds")
    file = net.root / "browsed.csv"
    file.write_text("time,reader,person,action\n" + "".join(f"{time},{login},{person},R\n" for person in persons))
    net.cli("hospital-b-registrar", "access", "send", file, "--system", "ward")
