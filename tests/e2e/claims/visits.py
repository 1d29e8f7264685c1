"""Ordinary visits on real nodes: limits for each visit, day and year, visits without cover, and the calls of the national interface."""

import datetime
import itertools
import json
import pathlib
import re
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import evaluators, local_rows, network, settlement_network
from support.network import bundles, check, wait_for
from support.settlement_network import person_number

CLERK = "hospital-a-registrar"
COUNTED, DAILY, STAYS_ONLY, BOTH, NO_CONSENT, OF_CALLS, OF_COUNTER, WAITING, STRANGER = (person_number(one) for one in range(10, 19))
REFUNDED, PARTLY_REFUNDED = (person_number(one) for one in range(19, 21))
SERIALS = itertools.count(1)
INBOX_MESSAGES, INBOX_FILES = 75, 76


def product(**terms):
    return bundles.product("group-outpatient") | terms


def counted_product():
    """80 % above 100.00 of each visit, at most 300.00; one visit a day, and three a year."""
    return product(sublimits=[{"liabilities": [1], "per": "bill", "payout": "300.00"},
                              {"liabilities": [1], "per": "day", "bills": 1}, {"liabilities": [1], "per": "year", "bills": 3}])


def daily_product():
    """90 %; a day pays at most 200.00 for drugs, and 500.00 in all."""
    rest, = product()["liabilities"]
    drugs = rest | {"covered": [{"system": "", "first": "DRUG", "last": "DRUG"}]}
    return product(groups=[{"id": 1, "amount": "0.00", "scope": "claim", "tiers": [{"above": "0.00", "ratio": "0.9"}]}],
                   liabilities=[drugs, rest | {"id": 2}],
                   sublimits=[{"liabilities": [1], "per": "day", "payout": "200.00"}, {"liabilities": [1, 2], "per": "day", "payout": "500.00"}])


def visit(person, day, tests, pool=0, drugs=0):
    """All visits of a day overlap, as those of a patient who registers with two departments. A later one has a lower invoice number."""
    serial = next(SERIALS)
    items = [{"name": code, "code": code, "class": "A", "amount": str(amount)} for code, amount in (("DRUG", drugs), ("TEST", tests)) if amount]
    step = {"kind": "outpatient", "from": f"2026-{day}", "to": f"2026-{day}", "invoices": [{"number": 1, "public": str(pool), "items": items}]}
    bundle = settlement_network.bill(f"MZ-{9999 - serial}", person, step)
    bundles.resources(bundle, "Encounter")[0]["period"] = {"start": f"2026-{day}T08:{serial:02}:00+08:00", "end": f"2026-{day}T11:00:00+08:00"}
    return bundle


def file_of(net, content):
    file = net.root / "visit.json"
    file.write_text(json.dumps(content), encoding="utf-8")
    return file


def send(net, content, fine=(0,)):
    return net.cli(CLERK, "discharge", file_of(net, content), fine=fine)["discharges"][0]


def settle(net, content):
    return net.cli(CLERK, "counter", "settle", file_of(net, content), "--wait-ms", 30_000)


def expect(net, number, **values):
    """Of the breakdown and its last payer."""
    found = {}

    def is_right():
        split = net.cli(CLERK, "counter", "show", number)
        found.update(split | (split["payers"] or [{}])[-1])
        return all(found.get(name) == value for name, value in (values | {"complete": True}).items())

    try:
        wait_for(f"visit {number} has {values}", 40, is_right, 0.2)
    except network.Failed as failed:
        raise network.Failed(f"{failed}: {found}") from None


def visits_are_counted(net):
    numbers = []
    for day, total, pool, fen in (("01-10", 90, 0, 0), ("02-03", 400, 150, 12_000), ("02-03", 260, 0, 0), ("03-12", 900, 200, 30_000),
                                  ("05-06", 350, 0, 20_000), ("06-18", 500, 0, 0)):
        bundle = visit(COUNTED, day, total, pool)
        if day == "03-12":
            bundles.resources(bundle, "Encounter")[0]["class"]["code"] = "EMER"
        numbers.append(send(net, bundle)["encounter"])
        expect(net, numbers[-1], pays_fen=fen, visit=True)
    late = send(net, visit(COUNTED, "01-20", 200))["encounter"]
    expect(net, late, granted_fen=8_000, set_off_fen=8_000, pays_fen=0)
    expect(net, numbers[4], granted_fen=0, kept_fen=12_000)


def daily_limits_at_the_counter(net):
    for day, drugs, tests, fen in (("03-02", 300, 100, 29_000), ("03-02", 50, 400, 21_000), ("03-03", 50, 400, 40_500)):
        bundle = visit(DAILY, day, tests, drugs=drugs)
        rest = 100 * (drugs + tests) - fen
        preview = net.cli(CLERK, "counter", "preview", file_of(net, bundle))
        check(preview["visit"] and preview["patient_pays_fen"] == rest and not preview["faults"], f"the preview of {day}: {preview}")
        split = settle(net, bundle)
        check(split["complete"] and split["due_now_fen"] == rest and not split["warnings"], f"the visit of {day}: {split}")
        net.cli(CLERK, "counter", "leave", split["number"])
    shown = net.run(net.programs.cli, "--profile", net.profile(CLERK), "counter", "show", split["number"]).stdout
    check(f"visit {split['number']}" in shown, f"the counter calls it a visit: {shown}")
    twice = visit(DAILY, "03-04", 70)
    bundles.resources(twice, "Claim")[0]["identifier"] = bundles.resources(bundle, "Claim")[0]["identifier"]
    check(send(net, twice, fine=(3,))["outcome"] == "rejected", "an invoice is paid once")


def other_products_get_no_claim(net):
    bundle = visit(BOTH, "04-01", 300)
    preview = net.cli(CLERK, "counter", "preview", file_of(net, bundle))
    check(preview["complete"] and preview["patient_pays_fen"] == 14_000, f"the preview: {preview}")
    split = settle(net, bundle)
    check(split["complete"] and [one["pays_fen"] for one in split["payers"]] == [16_000], f"only the cover for visits gets a claim: {split}")
    net.cli(CLERK, "counter", "reverse", split["number"])
    expect(net, split["number"], reversed=True, visit=True, patient_pays_fen=0)


def visit_in_two_parts(net):
    """Each part alone is below the deductible."""
    first, second = visit(BOTH, "05-04", 90), visit(BOTH, "05-04", 95)
    bundles.resources(second, "Encounter")[0]["period"] = bundles.resources(first, "Encounter")[0]["period"]
    expect(net, send(net, first)["encounter"], pays_fen=0)
    claim, = send(net, second)["claims"]
    wait_for("an adjuster gets the second part", 40, lambda: net.cli("insurer-a-adjuster", "claim", "show", claim["claim"])["state"] == "in_review")


def check_not_covered(net, *command):
    answer = net.cli(CLERK, "counter", *command, fine=(3,))
    check(answer["node_code"] == "not_covered", f"counter {command[0]}: {answer}")


def stored_messages(net):
    with local_rows.of_node(net, "hospital-a") as rows:
        out = rows.keys(INBOX_MESSAGES, INBOX_FILES)
    wait_for("the hospital follows the chain again", 60, lambda: net.status("hospital-a")["ready"])
    return out


def give_consent(net, person):
    net.cli(CLERK, "consent", "give", "--person", person, "--grantee", net.institution("insurer-a"), "--purpose", "HPAYMT", "--form", f"F-{next(SERIALS)}", "--attest")


def visits_without_cover(net):
    before = stored_messages(net)
    reported = len(net.cli(CLERK, "stay", "list")["stays"])
    for bundle in (visit(STRANGER, "04-01", 300), visit(STAYS_ONLY, "04-01", 300), visit(NO_CONSENT, "04-01", 300)):
        answer = send(net, bundle)
        check(answer["outcome"] == "not_covered" and not answer["claims"], f"a visit without cover: {answer}")
        check_not_covered(net, "settle", file_of(net, bundle))
    asked = [one["about"] for one in net.cli(CLERK, "audit", "staff")["entries"] if one["action"] == "discharge not covered"]
    check(len(asked) >= 3, f"the staff log shows each answer about a person's cover: {asked}")
    check("no consent" in answer["message"], f"what the clerk can mend: {answer}")
    check_not_covered(net, "send", file_of(net, visit(STRANGER, "04-02", 300)))
    check(len(net.cli(CLERK, "stay", "list")["stays"]) == reported, "nothing was reported")
    check(stored_messages(net) <= before, "no message is kept")

    draft = net.cli(CLERK, "counter", "send", file_of(net, bundle))["id"]
    notes = net.cli(CLERK, "counter", "preview", "--draft", draft)["notes"]
    check([one["code"] for one in notes] == ["not_covered"], f"the preview asks for the consent: {notes}")
    check_not_covered(net, "settle", "--draft", draft)
    give_consent(net, NO_CONSENT)
    expect(net, net.cli(CLERK, "counter", "settle", "--draft", draft)["number"], pays_fen=16_000)


def product_is_away(net):
    contents = net.data("hospital-a") / "contents"
    contents.rename(net.root / "contents")
    answer = net.cli(CLERK, "discharge", file_of(net, bundle := visit(WAITING, "04-01", 300)), fine=(1, 3, 4, 5))
    (net.root / "contents").rename(contents)
    check("cannot tell yet" in answer.get("message", ""), f"the visit is neither dropped nor reported: {answer}")
    number = bundles.resources(bundle, "Encounter")[0]["identifier"][0]["value"]
    wait_for("the node reports it by itself", 60, lambda: net.cli(CLERK, "stay", "list", "--number", number)["stays"], 0.5)
    expect(net, number, pays_fen=16_000)


def calls_of(person, count):
    text = (bundles.EXAMPLES / "national-interface" / "visit.json").read_text(encoding="utf-8")
    text = re.sub(r'("(?:mdtrt_id|setl_id|invono)":")', rf"\g<1>{person[-2:]}", re.sub(r'"certno":"\w+"', f'"certno":"{person}"', text))
    return json.loads(text)[:count]


def national_calls(net):
    number = send(net, calls_of(OF_CALLS, 4))["encounter"]
    expect(net, number, pays_fen=3_200, paid_fen=14_000, by_bank_fen=3_200)
    check(send(net, calls_of(OF_CALLS, 6))["corrected"], "a further invoice makes the next version")
    expect(net, number, pays_fen=17_600, paid_fen=32_000, bill_version=2, receipt_missing=False, to_hospital_fen=14_400, due_now_fen=-14_400)
    send(net, calls_of(OF_CALLS, 10))
    expect(net, number, granted_fen=11_200, total=34_000, refund_unconfirmed=True)
    faults = send(net, calls_of(OF_CALLS, 8), fine=(3,))["faults"]
    check([one["code"] for one in faults] == ["earlier_version"], f"a late file: {faults}")

    for count, due in ((4, 10_800), (6, 3_600), (10, -1_600)):
        split = settle(net, calls_of(OF_COUNTER, count))
        check(split["complete"] and split["due_now_fen"] == due, f"the cashier after {count} calls: {split}")
        net.cli(CLERK, "counter", "leave", split["number"], *(["--paid", "128.00"] if due < 0 else []))
    expect(net, split["number"], pays_fen=11_200, paid_fen=12_800, due_now_fen=0)


def cancellations_outlast_missing_consent(net):
    whole = calls_of(REFUNDED, 7)
    whole[6]["input"]["data"]["setl_id"] = whole[3]["output"]["setlinfo"]["setl_id"]
    del whole[4:6]
    for person, old, new in ((REFUNDED, whole[:4], whole), (PARTLY_REFUNDED, calls_of(PARTLY_REFUNDED, 6), calls_of(PARTLY_REFUNDED, 10))):
        for calls in (old, new, old):
            check((answer := send(net, calls))["outcome"] == "not_covered", f"without a consent: {answer}")
        give_consent(net, person)
        answer = send(net, old, fine=(0, 3))
        check([one["code"] for one in answer.get("faults", [])] == ["earlier_version"], f"a refunded invoice is not reported: {answer}")
    expect(net, send(net, new)["encounter"], granted_fen=11_200, total=34_000)


def special_visit_keeps_waiting(net):
    ordinary = visit(STRANGER, "05-01", 30)
    step = {"kind": "special_outpatient", "from": "2026-05-01", "to": "2026-05-01",
            "invoices": [{"number": 2, "public": "0", "items": [{"name": "TEST", "code": "TEST", "class": "A", "amount": "950"}]}]}
    encounter, = bundles.resources(ordinary, "Encounter")
    special = settlement_network.bill(encounter["identifier"][0]["value"], STRANGER, step)
    bundles.resources(special, "Encounter")[0]["period"] = encounter["period"]
    draft = net.cli(CLERK, "counter", "send", file_of(net, special))["id"]
    answer = send(net, ordinary, fine=(0, 3))
    check([one["code"] for one in answer.get("faults", [])] == ["order_unknown"], f"a clerk chooses between the two bills: {answer}")
    split = net.cli(CLERK, "counter", "settle", "--draft", draft, network.ACCEPT)
    check(split["total"] == 95_000 and not split.get("visit"), f"the special visit is still there: {split}")


def visitor_counts_once(net):
    def asked():
        rows = net.cli("bureau-compliance", "audit", "pseudonyms")["questions"]
        return sum(one["persons"] for one in rows if one["institution"] == net.institution("hospital-a"))

    before = asked()
    for day in ("05-02", "05-03"):
        send(net, visit("999999195003120931", day, 300))
    check(asked() == before + 1, f"two visits of an uninsured person are one question: {before}, then {asked()}")


def test(make, options):
    with settlement_network.calendar(options, datetime.date(2026, 1, 5)) as calendar:
        bundles.today = lambda: calendar.today
        net = make()
        net.start()
        group = net.publish(product())
        net.enrol([BOTH, OF_CALLS, OF_COUNTER, WAITING], product=group)
        for person in (NO_CONSENT, REFUNDED, PARTLY_REFUNDED):
            net.cli("insurer-a-registrar", "policy", "enrol", "--product", group, "--person", person, *bundles.cover())
        net.enrol([COUNTED], product=net.publish(counted_product()))
        net.enrol([DAILY], product=net.publish(daily_product()))
        net.enrol([STAYS_ONLY, BOTH], "insurer-b", net.publish(bundles.product("counter-city"), "insurer-b"))
        evaluators.go_to(calendar.clock, datetime.date(2026, 7, 1))
        for story in (visits_are_counted, daily_limits_at_the_counter, other_products_get_no_claim, national_calls, product_is_away,
                      visits_without_cover, cancellations_outlast_missing_consent, special_visit_keeps_waiting, visitor_counts_once, visit_in_two_parts):
            story(net)
            print(f"{story.__name__}: ok", flush=True)


network.main(test)
