"""A person withdraws from an insurer, but stays on each new list of the bureau. No later enrolment gets a consent from it, also under
the keys of later years, until the person signs again."""

import datetime
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import evaluators as steps
from support import network
from support import shifted_clock
from support.network import bundles, check

WITHDRAWS, STAYS = "999999198001010011", "999999198504040044"
OFFICER = "bureau-officer"


def renew(net):
    """Today's list has both persons. Returns the states of their new consents."""
    numbers = net.root / "agreed.txt"
    numbers.write_text(f"{WITHDRAWS}\n{STAYS}\n")
    today = bundles.today()
    net.cli(OFFICER, "consent", "agreed", numbers, "--grantee", "insurer-a", "--to", today + datetime.timedelta(1500), "--agreed-on", today)
    product = net.cli("insurer-a-adjuster", "product", "register", *bundles.cover())["product"]
    enrolled = net.cli("insurer-a-registrar", "policy", "enrol", "--product", product, *bundles.cover(), "--person-file", numbers)
    return [line["state"] for line in enrolled["lines"]]


def test(make, _options):
    year = bundles.today().year + 1
    first = make()
    clock = shifted_clock.install(first.programs, first.root)

    def go_to(years, day):
        steps.go_to(clock, datetime.date(year + years, 12, day))

    go_to(0, 10)
    net = make()
    net.start()
    person = ["--person", WITHDRAWS, "--grantee", "insurer-a"]
    steps.wait_for_keys(net, 2)
    check(renew(net) == ["confirmed"] * 2, "both have agreed")
    net.cli("hospital-a-registrar", "consent", "revoke", *person, "--form", "11")
    go_to(0, 11)
    check(renew(net) == ["revoked_since", "confirmed"], "a list of the next day")
    for years in (1, 2):
        go_to(years, 10)
        steps.wait_for_keys(net, 2 + years)
    check(renew(net) == ["revoked_since", "confirmed"], "the insurer no longer shows the pseudonym of the revocation")
    net.cli(OFFICER, "consent", "give", *person, "--form", "22", "--after-revocation")
    go_to(2, 11)
    check(renew(net) == ["confirmed"] * 2, "after a new form, the list counts again")
    go_to(3, 10)
    steps.wait_for_keys(net, 5)
    check(renew(net) == ["confirmed"] * 2, "and at the next renewal")
    net.cli(OFFICER, "consent", "revoke", *person, "--form", "33")
    states = [one["state"] for one in net.cli(OFFICER, "consent", "list", "--person", WITHDRAWS)["consents"]]
    check(states == ["revoked"] * 6, f"one form ends the consents of all years: {states}")


network.main(test)
