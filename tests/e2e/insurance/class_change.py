"""Policies that continue a year under protocol version 4 (docs/spec/policies.md)."""

import argparse
import json
import pathlib
import sys
from datetime import date

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from insurance.policy_life import HOSPITAL, INSURER, OFFICER, Scene, product
from support import network
from support.network import check
from support.settlement_network import City, calendar

FIRST, LAST = "2027-07-01", "2027-12-20"
CLASSES = [{"id": number, "name": {"zh": f"{number}档", "en": f"plan {number}"}, "age_from": 0, "age_to": 120, "premium": f"{number}00.00"}
           for number in (1, 2)]


def changes(scene: Scene) -> None:
    plans = scene.city.publish(INSURER, scene.file(json.dumps(product("full-indemnity", ["cash"], classes=CLASSES))))
    for way in ("code", "officer", "interrupted"):
        person = scene.person()
        old, = scene.enrol([person], plans, last=LAST, **{"class": "1"})
        change = ("change-class", old, "--premium-class", "2", "--without-consent-code", "--from")
        code = ("--code-file", scene.file(scene.code(person, "--for", "end")))
        scene.refused("cannot be enrolled", *change, "2027-12-10", *code)
        scene.expect(old, state="active", to=LAST)
        if way == "officer":
            path = scene.net.root / "change.json"
            scene.policy(*change, FIRST, "--form", "B-17", "--output", path)
            scene.policy("approve", path, profile=OFFICER)
            scene.policy("send", path)
            scene.refused("already", "enrol", "--person", person, "--product", plans, "--premium-class", "2", "--from", FIRST, "--to", LAST)
        if way == "interrupted":
            scene.policy("end", old, "--reason", "request", "--last-day", "2027-06-30", *code)
            enrol = ("enrol", "--person", person, "--product", plans, "--premium-class", "2", "--from", FIRST, "--to")
            scene.refused(f"the year ends on {LAST}", *enrol, "2027-12-21")
            scene.refused("leave out --new-policy-year", *enrol, LAST, "--new-policy-year")
        new = scene.policy(*change, FIRST, *code)
        check(new["has_consent"] and (new["old_premium_fen"], new["new_premium_fen"]) == (10000, 20000), f"{way}: {new}")
        scene.expect(old, state="ended", to="2027-06-30")
        scene.expect(new["policy"], state="active", to=LAST, **{"from": FIRST})
        check(scene.policy(*change, FIRST, *code)["policy"] == new["policy"], f"{way}: a repeat names the same policy")


def test(_make: object, options: argparse.Namespace) -> None:
    with calendar(options, date(2026, 12, 22)) as days:
        city = City(options, 1, dict.fromkeys((HOSPITAL, "hospital-b", "hospital-c"), "hospital"))
        network.NODES[:] = city.nodes
        try:
            city.start()
            changes(Scene(city, days, options.data))
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
