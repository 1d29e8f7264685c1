"""Families, further identity numbers, deaths, letters and the month end. Most steps return the questions whose answers must stay."""

import json

from claims import accounts
import release_steps as steps
from release_steps import ADJUSTER, OFFICER, REGISTRAR, UNTIL, day, person
from release_steps_version4 import CLERK, HOSPITAL
from insurance import policy_life
from support.log_senders import write
from support.network import bundles, check, wait_for

EXPIRED, LISTED = steps.PATIENTS[6:8]
MOTHER, FATHER, RENEWED = (person(number) for number in range(80, 83))
CERTIFICATE, NEWBORN = "BIRT123456789", person(85, 2026)


def product_with_deductible(net, scope):
    """It pays all above 1,000.00."""
    group = {"id": 1, "amount": "1000.00", "scope": scope, "tiers": [{"above": "1000.00", "ratio": "1"}]}
    return net.publish(bundles.product("full-indemnity") | {"groups": [group], "name": {"zh": scope, "en": scope}})


def family(net):
    """The mother's stay uses 600.00 of the family's deductible."""
    policies = steps.enrol(net, product_with_deductible(net, "family"), [MOTHER, FATHER], family="F-1")
    net.equal_roots()
    check(accounts.settle(net, accounts.bill_of(80, MOTHER, 600.0), HOSPITAL) == 0, "the bill is below the deductible")
    return [(ADJUSTER, ["policy", "show", one], None) for one in policies]


def added_number(net):
    """A child's stay under the birth certificate uses 700.00 of the deductible. Then the child gets a resident number."""
    accounts.post(net, OFFICER, "/v1/agreed-lists", {"persons": [{"value": one, "guardian": MOTHER} for one in (CERTIFICATE, NEWBORN)],
                                                    "grantee": net.institution("insurer-a"), "to": UNTIL, **policy_life.TERMS})
    (policy,) = steps.enrol(net, product_with_deductible(net, "policy_year"), [CERTIFICATE], agreed=False, birth="2026-01-01", guardian=MOTHER)
    net.equal_roots()
    bill = accounts.bill_of(85, NEWBORN, 700.0)
    bundles.resources(bill, "Patient")[0]["identifier"] = [{"system": "https://baolian.example/fhir/NamingSystem/birth-certificate", "value": "T123456789"}]
    check(accounts.settle(net, bill, HOSPITAL) == 0, "the bill is below the deductible")
    steps.by_officer(net, "add-number", "--person-file", write(net, "old.txt", CERTIFICATE), "--new-file", write(net, "new.txt", NEWBORN))
    return [(ADJUSTER, ["policy", "show", policy], None)]


def new_policy_year(net, full):
    net.cli(OFFICER, "consent", "agreed", write(net, "agreed.txt", RENEWED), "--grantee", net.institution("insurer-a"), "--to", UNTIL)
    net.cli(REGISTRAR, "policy", "enrol", "--product", full, "--person", RENEWED, "--from", day(), "--to", day(300), "--new-policy-year")


def deaths(net):
    """The bureau imports one. A bill states another, so its bank order waits for an heir."""
    net.cli(OFFICER, "death", "import", write(net, "deaths.csv", f"身份证号,死亡日期\n{LISTED},{day()}\n"))
    bill = accounts.bill_of(82, EXPIRED, 800.0)
    bundles.resources(bill, "Encounter")[0]["hospitalization"] = {"dischargeDisposition": {"coding": [{"code": "exp"}]}}
    net.cli(CLERK, "discharge", write(net, "bill.json", json.dumps(bill)))
    wait_for("the task is listed", 60, lambda: net.cli(ADJUSTER, "task", "list", "--kind", "possible_death")["tasks"])
    wait_for("the order is held", 60, lambda: "possible_death" in [one.get("held") for one in net.cli(ADJUSTER, "payment", "list")["payments"]])
    return [(OFFICER, ["death", "list"], "deaths"), (ADJUSTER, ["task", "list", "--kind", "possible_death"], "tasks")]


def posted_letters(net):
    """Those of the second insurer. The letters of the first one wait."""
    net.cli("insurer-b-adjuster", "letter", "send", "--output", net.root / "letters.txt", "--reference", "挂号-1")


def closed_month(net, month):
    report = ["finance", "report", "--month", month, "--register"]
    check(net.cli(ADJUSTER, *report)["is_complete"], "the report is complete")
    return [(ADJUSTER, report, "products"), (ADJUSTER, report, "register"), (ADJUSTER, ["journal", "list"], "entries")]
