"""Half of a network's validators run `--other`, the node of another processor. All pay a claim, and reach the same state roots."""

import contextlib
import sys
from datetime import timedelta
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from support import network
from support.network import bundles
from support.settlement_network import City, bill
from traffic import made_up_person

INSURER = "insurer-0"
HOSPITALS = {"hospital-a": "hospital", "hospital-b": "hospital"}


def test(_network, options):
    day = bundles.today()
    with contextlib.closing(City(options, 1, HOSPITALS)) as city:
        city.net.own_programs = dict.fromkeys(("hospital-b", INSURER), options.other)
        city.start()
        product = city.net.publish(bundles.product("full-indemnity"), INSURER)
        persons = [made_up_person(9_500_000 + number) for number in range(200)]
        city.enrol(INSURER, product, persons, day.isoformat(), (day + timedelta(300)).isoformat())
        invoice = {"number": "1", "public": "0", "items": [{"name": "手术费", "class": "A", "amount": "1000.00"}]}
        for hospital, person in zip(HOSPITALS, persons):
            city.follow(hospital, INSURER)
            stay = bill(f"ZY-{hospital}", person, {"from": day.isoformat(), "to": day.isoformat(), "invoices": [invoice]})
            city.wait("a claim is settled", lambda: [one["pays_fen"] for one in city.settle(hospital, stay, wait_ms=10_000)["payers"]] == [100_000])
        print(f"equal roots: {city.net.equal_roots()}")


network.main(test, other="")
