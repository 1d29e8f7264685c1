"""What happens in the networks that make_release.py writes. Each step has its own persons."""

import datetime
import json

from claims import accounts
from support import adapters
from support import evaluators
from support import insured_stays
from support import log_senders
from insurance import policy_life
from support import settlement_network
from support.log_senders import write
from support.network import bundles, check, wait_for

CLERK, OFFICER = "hospital-a-registrar", "bureau-officer"
REGISTRAR, ADJUSTER = "insurer-a-registrar", "insurer-a-adjuster"
UNTIL = "2030-12-31"  # of consents


def person(number, born=1950):
    """A number of nobody, with its check character."""
    first = f"999999{born}0101{number:03}"
    rest = (12 - sum(int(digit) * pow(2, 17 - at) for at, digit in enumerate(first)) % 11) % 11
    return first + "0123456789X"[rest]


# Persons of the shared product. The chain opens a month's sum only with ten payouts, so the steps of the other files use it too.
PATIENTS = [person(number) for number in range(20, 30)]
STUDENT, CHILD, GUARDIAN = person(30, 2005), person(31, 2021), person(32)
STARTER, OVERPAID, DEAD, HEIR, REVOKER = (person(number) for number in range(33, 38))


def day(after=0):
    return (bundles.today() + datetime.timedelta(days=after)).isoformat()


def wait(net, claim, *states):
    wait_for(f"{claim[:12]} is {states}", 90, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] in states, every=0.3)
    return claim


def report(net, number, of_person, items, hospital="hospital-a"):
    return insured_stays.report(net, number, of_person, items, hospital=hospital)["claims"][0]["claim"]


def enrol(net, product, persons, insurer="insurer-a", agreed=True, holder=None, **line):
    if agreed:
        accounts.post(net, OFFICER, "/v1/agreed-lists", {"persons": persons, "grantee": net.institution(insurer), "to": UNTIL, **policy_life.TERMS})
    lines = [{"person": {"value": one}, "from": day(), "to": day(300)} | line for one in persons]
    body = {"product": product, "lines": lines, **policy_life.TERMS} | ({"holder": holder} if holder else {})
    return accounts.post(net, f"{insurer}-registrar", "/v1/policies", body)["policies"]


def wait_for_policy(net, policy, **wanted):
    wait_for(f"a policy has {wanted}", 90, lambda: wanted.items() <= net.cli(REGISTRAR, "policy", "show", policy).items(), every=1)


def with_terms(terms, **more):
    return terms | more | {"provenance": terms["provenance"] + [{"path": path, "kind": "assumed", "source": "for this network"} for path in more]}


def configure(net):
    """Returns the names of the settings, which have paths of this machine."""
    for name in ("settlement", "history"):
        adapters.use(net, "bureau", f"{name}_program", f"{name}.py", net.root / f"{name}.csv")
    adapters.keep_accounts(net)
    return ("settlement_program", "history_program", "premium_program")


def claims_of_every_state(net):
    city = net.publish(with_terms(bundles.product("tyynb-demo-2026"), person_above="50000.00"))
    full = insured_stays.publish(net, "full-indemnity")
    net.enrol([person(1), person(2)], product=city)
    net.enrol([person(3)], product=full)
    wait(net, report(net, 1, person(1), [("surgery", 30000.0, "C")]), "paid", "closed")
    drug = wait(net, report(net, 2, person(2), [("drug", 90000.0, "C", "XL01FD01")]), "in_review")
    signed = net.cli(ADJUSTER, "claim", "review", drug, "--reason", "属于特定药品目录", "--expense", "2=90000.00")
    check(signed["outcome"] == "another_person_must_sign", f"one of two adjusters signed: {signed}")
    paid = wait(net, report(net, 3, person(3), evaluators.BILL), "paid", "closed")
    doubled = wait(net, report(net, 3, person(3), evaluators.BILL, "hospital-b"), "in_review")
    net.cli(OFFICER, "claim", "withdraw", doubled, "--reference", "R-1")
    net.cli(CLERK, "claim", "request-review", paid, "--reference", "R-2")
    policy = net.cli(ADJUSTER, "policy", "enrol", "--product", full, "--person", person(5), *bundles.cover())["policies"][0]
    net.cli(ADJUSTER, "policy", "manual-review", policy, "--reason", "重复投保")
    insured_stays.report(net, 6, person(6), [("surgery", 500.0, "A")])  # waits for a policy
    return full


def code_of(net, of_person, *options):
    return net.cli(OFFICER, "consent", "authorize", "--person", of_person, "--grantee", net.institution("insurer-a"), *options)["code"]


def counters(net, product):
    """A code that is not used yet, a wrong one, a person's own key, a revocation, and a question of an auditor."""
    code = code_of(net, person(7), "--to", UNTIL)
    net.cli(ADJUSTER, "policy", "enrol", "--product", product, "--person", person(8), *bundles.cover(), "--codes",
            write(net, "codes.txt", f"{person(8)} {code}\n"))
    key = [net.root / "own.key", "--key-passphrase-file", write(net, "own.passphrase", "of a person\n")]
    net.cli("hospital-a-doctor", "consent", "new-key", *key)
    net.cli(OFFICER, "consent", "register-key", "--person", person(3), "--form", "1", "--person-key", *key)
    record = evaluators.put_record(net, person(3))["record"]
    consent = evaluators.consent_to_hospital(net, person(3))
    net.cli("hospital-b-doctor", "record", "read", record, "--request")
    net.cli(OFFICER, "consent", "revoke", consent, "--form", "2")
    net.cli("hospital-a-doctor", "consent", "list", "--person", person(3))
    net.cli("bureau-auditor", "audit", "person", "--number", person(3))
    return {"person": person(7), "code": code}


def reported_accesses(net):
    """Returns the person of some of them."""
    for kind in ("patients", "staff"):
        net.cli(CLERK, "access", kind, log_senders.EXAMPLES / f"{kind}.csv")
    log_senders.send(net, (log_senders.EXAMPLES / "his.csv").read_text(encoding="utf-8").replace("2026-12-14", day(-1)))
    log_senders.report(net)
    log_senders.new_token(net)
    net.cli("hospital-a-security", "member", "name", CLERK, "医保办一岗")
    return (log_senders.EXAMPLES / "patients.csv").read_text(encoding="utf-8").split()[1].split(",")[1]


def shared_product(net):
    """It pays the whole bill up to 10,000.00 a year, and has classes for adults and minors."""
    sharer = json.loads(net.profile("insurer-b-registrar").read_text(encoding="utf-8"))["institution_name"]
    terms = with_terms(policy_life.FAMILY | {"from": day()}, sharers=[{"institution": sharer, "share": "0.3"}])
    file = net.root / "shared.json"
    product = net.cli(REGISTRAR, "product", "publish", write(net, "terms.json", json.dumps(terms)), "--output", file)["product"]
    net.cli("insurer-b-registrar", "product", "approve", file, "--sign")
    net.cli(REGISTRAR, "product", "send", file)
    return product


def by_officer(net, *arguments):
    file = net.root / f"{arguments[0]}.json"
    file.unlink(missing_ok=True)
    net.cli(REGISTRAR, "policy", *arguments, "--output", file)
    net.cli(OFFICER, "policy", "approve", file)
    net.cli(REGISTRAR, "policy", "send", file)


def policies(net, product):
    """Returns the ids of some."""
    enrol(net, product, PATIENTS, county="海曙区", holder="示例公司", premium_source="policyholder")
    starter, _, dead, _, student = enrol(net, product, [STARTER, OVERPAID, DEAD, REVOKER, STUDENT])
    (child,) = enrol(net, product, [CHILD], agreed=False, guardian=GUARDIAN, code=code_of(net, CHILD, "--guardian", GUARDIAN, "--to", UNTIL))
    by_officer(net, "set-balances", write(net, "balances.csv", f"person,expense,paid\n{STARTER},3000.00,3000.00\n"))
    by_officer(net, "end", "--person-file", write(net, "died.txt", DEAD), "--reason", "death", "--last-day", day(), "--form", "S-1")
    heirs = write(net, "heir.txt", HEIR)
    net.cli(REGISTRAR, "policy", "payee", dead, "--person-file", heirs, "--form", "G-1")
    net.cli(ADJUSTER, "policy", "payee", dead, "--person-file", heirs)
    consent = net.cli(OFFICER, "consent", "list", "--person", REVOKER)["consents"][0]["consent"]
    net.cli(OFFICER, "consent", "revoke", consent, "--form", "F-1")
    return [starter, dead, student, child]


def premiums(net, product):
    """Returns policies whose premium is debited, returned, received in cash, refused, and waits for a consent."""
    persons = debited, returned, received, _, waiting = [person(number) for number in range(40, 45)]
    folder = net.root / "personal-accounts"
    (folder / "balances.csv").write_text("holder,balance\n" + "".join(f"{one},500\n" for one in persons))
    (folder / "relatives.csv").write_text("holder,person,relation,product,year,agreed\n" + "".join(
        f"{one},{one},,{product},{bundles.today().year},100.00\n" for one in (debited, returned, waiting)))
    later = {"premium_source": "own_account", "from": day(20)}
    out = enrol(net, product, persons[:4], **later) + enrol(net, product, [waiting], agreed=False, **later)
    for policy, wanted in zip(out, [{"state": "active"}] * 2 + [{"premium_refusal": "not_agreed"}] * 2):
        wait_for_policy(net, policy, **wanted)
    net.cli(REGISTRAR, "policy", "end", out[1], "--reason", "request", "--code-file", write(net, "code.txt", code_of(net, returned, "--for", "end")))
    net.cli(REGISTRAR, "policy", "received", write(net, "paid.txt", received))
    wait_for_policy(net, out[1], state="refunded")
    return out


def open_debit(net, product):
    """The bureau's adapter gives no answer without its table."""
    (net.root / "personal-accounts" / "balances.csv").unlink()
    enrol(net, product, [person(45)], premium_source="own_account", **{"from": day(20)})


def products_of_second_insurer(net):
    """One with a list and a daily benefit, and one that asks the bureau about bills and earlier diseases."""
    write(net, "list-critical-illnesses.json", (bundles.EXAMPLES / "products/list-critical-illnesses.json").read_text(encoding="utf-8"))
    enrol(net, net.publish(bundles.product("students") | {"payer_rank": 40}, "insurer-b"), [STUDENT], "insurer-b")
    residents = net.publish(with_terms(bundles.product("residents-shanghai"), public_settlement="confirmed"), "insurer-b")
    enrol(net, residents, [person(50)], "insurer-b", **{"class": "2"})


def injury(amount):
    """The student's stay of two days that ends today."""
    invoice = {"number": "1", "public": "0", "items": [{"name": "surgery", "class": "A", "amount": amount}]}
    bundle = settlement_network.bill("ZY-INJURY", STUDENT, {"from": day(-2), "to": day(), "invoices": [invoice]})
    bundles.resources(bundle, "Condition")[0]["code"]["coding"][0]["code"] = "S52"
    return bundle


def two_insurers(net):
    """The second one pays 90 % of the rest above 100.00, and 50.00 a day. Returns the last bill."""
    accounts.post(net, CLERK, "/v1/counter/preview", injury("12000.00"))
    for version, (amount, second) in enumerate((("12000.00", 181_000), ("11500.00", 136_000))):
        accounts.settle(net, injury(amount), corrects=version)
        payers = net.cli(CLERK, "counter", "show", "ZY-INJURY")["payers"]
        check([(one["pays_fen"], one["benefit_fen"]) for one in payers] == [(1_000_000, 0), (second, 10_000)], f"{amount}: {payers}")
    net.cli(CLERK, "counter", "print", "ZY-INJURY")
    return injury("11500.00")


def confirmed_by_bureau(net):
    hospital = json.loads(net.profile(CLERK).read_text(encoding="utf-8"))["institution_name"]
    write(net, "settlement.csv", "number,hospital,person,total,basic_pool,serious_illness,aid,other_funds,class_c\n"
                                 f"JS-1,{hospital},{person(50)},21000.00,0,0,0,0,21000.00\n")
    write(net, "history.csv", f"person,day,diagnosis\n{person(50)},{day(-400)},E11.900\n")
    bill = bundles.stay(50, person(50), [("stent", 21000.0, "C")], ("I25", "冠心病"), settlement_number="JS-1")
    check(accounts.settle(net, bill) == 500_000, "half of what exceeds the deductible of the class")


def money_back(net):
    """The bank has paid too much, and the person returns a part of it."""
    claim = wait(net, report(net, 34, OVERPAID, [("surgery", 900.0, "A")]), "paid", "closed")
    accounts.post(net, CLERK, "/v1/counter/settle?refund=0&bill_version=1", bundles.stay(34, OVERPAID, [("surgery", 600.0, "A")]))
    wait_for("the money is kept", 90, lambda: "overpayment" in [one["case"] for one in net.cli(ADJUSTER, "claim", "cases")["cases"]], every=0.5)
    net.cli(ADJUSTER, "claim", "money-back", claim, "--amount", "100.00", "--reference", "B-1")


def end_of_month(net, product, month):
    """The account with the second insurer stays due."""
    wait_for("the month's payouts are opened", 90, lambda: net.cli(CLERK, "product", "statistics", product)["paid_fen"], every=0.5)
    figures = net.cli(CLERK, "product", "statistics", product)
    check(figures["counties"] and not figures["not_reported"], f"the persons are reported: {figures}")
    accounts.confirm(net, CLERK, "insurer-a", month)
