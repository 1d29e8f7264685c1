"""A hospital hangs while the insurer requests its bill. The claim goes on, although nothing else happens on the chain."""

import pathlib
import sys
from datetime import date

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support.settlement_network import City, bill, calendar, person_number, publish_examples

HOSPITAL, INSURER, DAY = "hospital-0", "insurer-0", "2027-02-01"


def report(city, person, amount, version=1):
    invoice = {"number": "1", "public": "0", "items": [{"name": "implant", "class": "C", "amount": amount}]}
    bundle = bill(f"ZY-{person[-4:]}", person, {"from": DAY, "to": DAY, "invoices": [invoice]}, version)
    return city.settle(HOSPITAL, bundle)["payers"][0]["claim"]


def wait_for_operation(city, claim, operation):
    city.wait(operation, lambda: any(one["operation"] == operation for one in city.ask("bureau-compliance", f"/v1/claims/{claim}/timeline")["entries"]))


def requested_in_vain(city, person):
    city.pause(INSURER)
    claim = report(city, person, "500")
    city.follow("bureau", HOSPITAL)
    city.pause(HOSPITAL)
    city.resume(INSURER)
    wait_for_operation(city, claim, "records.request")
    return claim


def test(_make, options):
    with calendar(options, date(2026, 12, 31)) as days:
        city = City(options, 1, dict.fromkeys(("hospital-a", "hospital-b", "hospital-c"), "hospital"), [HOSPITAL])
        try:
            city.start()
            city.patience = 30
            persons = [person_number(1), person_number(2)]
            city.enrol(INSURER, publish_examples(city, ["indemnity"])[INSURER], persons, "2027-01-01", "2027-12-31")
            days.go_to(date.fromisoformat(DAY))
            wait_for_operation(city, report(city, persons[0], "400"), "claims.decide")
            claim = requested_in_vain(city, persons[1])
            # A late release would be an operation, after which the chain erases the grant.
            days.pass_seconds(310)
            city.wait("the insurer asks again", lambda: sum(one["operation"] == "records.request" for one in city.ask("bureau-compliance", f"/v1/claims/{claim}/timeline")["entries"]) > 1)
            city.resume(HOSPITAL)
            wait_for_operation(city, claim, "claims.decide")
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
