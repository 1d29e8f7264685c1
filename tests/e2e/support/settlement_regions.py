"""Plays histories with all insurers on one network and all hospitals on another. Splits and accounts are the answers of those hospitals."""
from __future__ import annotations

import argparse
import contextlib
import json
from pathlib import Path
from typing import Iterator

from support import settlement_histories
from support.network import check
from support.regions import HOME, OFFICE, Regions
from support.settlement_files import Case, Json, Played
from support.settlement_histories import Person, Rounds, day_before_cover, place_nodes
from support.settlement_network import City, calendar
from support.settlement_site import Site
from traffic import made_up_person

FORM = "F-1"
FIRST_SPLIT_MS = 20_000  # a hospital that gives up on a busy machine lets insurers pay by bank


def reason_to_skip(case: Case) -> str | None:
    """At home, the office is the reporter of all stays."""
    if any(step["do"] == "stop" and "policy" not in step for step in case.steps):
        return "it stops one reporter, and the office answers the insurers for all hospitals"
    for policy in case.policies.values():
        if any(one.get("reporters") for one in json.loads(Path(policy["file"]).read_text(encoding="utf-8"))["liabilities"]):
            return f"the product {policy['product']} has a list of reporters"
    return None


class Home(City):
    """The home's network. Requests of a hospital's staff go to the other one."""

    def __init__(self, regions: Regions) -> None:
        vars(self).update(vars(regions.home))
        self.regions = regions

    def start(self, *names: str) -> None:
        if names:
            super().start(*names)
        else:
            self.regions.start()

    def city_of(self, profile: str) -> City:
        return self.regions.home if profile.rpartition("-")[0] in self.nodes else self.regions.away


class RemoteSite(Site):
    def read_accounts(self) -> None:
        """As the hospitals have them. Together they must have the payouts of the office's accounts with the insurers."""
        def differences(site: Site) -> list[tuple[str, str, str, int, int]]:
            return sorted((insurer, month, one["claim"], one["decision"], one["difference_fen"])
                          for (insurer, _, month), payouts in site.accounts.items() for one in payouts if one["difference_fen"])

        office = Site(self.city, {OFFICE: OFFICE})
        office.read_accounts()
        for month in sorted({month for _, _, month in office.accounts}):
            target = f"/v1/regions/accounts?month={month}"
            owed = {one["name"]: one["sum_fen"] for one in self.city.ask(f"{OFFICE}-registrar", target)["accounts"]}
            for hospital in self.reporters.values():
                for account in self.city.ask(f"{hospital}-registrar", target)["accounts"]:
                    check(not account["failure"] and account["sum_fen"] == owed.get(hospital, 0),
                          f"account for {month}: the office owes {owed}, and {hospital} has {account['sum_fen']} {account['failure']}")
                    for row in account["rows"]:
                        self.accounts.setdefault((row["insurer_name"], hospital, month), []).append(row)
        check(differences(self) == differences(office), f"the hospitals' accounts have {differences(self)}, and the insurers' {differences(office)}")


class Traveller(Person):
    """Only a stay's first bill names the region. The hospital's node must pass on corrections and receipts by itself."""

    def __init__(self, site: Site, case: Case, nodes: dict[str, str]) -> None:
        super().__init__(site, case, nodes)
        self.number = made_up_person(self.serial)  # a hospital tests the check digit of a person whom its chain does not know

    def settle_first(self, reporter: str, bundle: Json) -> Json:
        wait_ms = 0 if self.city.paused & set(self.nodes.values()) else FIRST_SPLIT_MS
        split = self.city.confirm(f"{reporter}-registrar", f"/v1/counter/settle?wait_ms={wait_ms}&region={HOME}&form={FORM}", bundle)
        check(split["region"]["state"] == "answered", f"the office does not answer at the counter: {split['region']['failure'] or split['region']['note']}")
        return split

    def report(self, step: Json) -> None:
        super().report(step)
        if not step.get("at_counter"):
            stay = self.stays[step["stay"]]
            self.city.confirm(f"{stay.reporter}-registrar", f"/v1/stays/{stay.id}/send", {"region": HOME, "form": FORM})

    def split(self, name: str) -> Json:
        """With the claims of the home chain, which show whether an adjuster must act."""
        if super().split(name)["region"]["state"] == "waiting":
            self.city.wait(f"the office answers about {name} ({self.splits[name]['region']['failure']})",
                           lambda: Person.split(self, name)["region"]["state"] != "waiting")
        split = self.splits[name]
        check(split["region"]["state"] == "answered", f"{name} is {split['region']['state']}: {split['region']['note']}")
        check(not split["claims"], f"{name} has a claim on the hospital's chain")
        split["claims"] = [{"claim": one["claim"], "state": self.city.claim(OFFICE, one["claim"]).get("state")} for one in split["payers"]]
        return split


@contextlib.contextmanager
def networks_for(cases: list[Case], programs: argparse.Namespace, keep: bool = False) -> Iterator[Rounds]:
    insurers, hospitals, _, places = place_nodes(cases)
    with calendar(programs, day_before_cover(cases)) as days:
        regions = Regions(programs, insurers, dict.fromkeys(hospitals, "hospital"))
        site = RemoteSite(Home(regions), {name: name for name in hospitals})
        try:
            yield Rounds(site, days, [Traveller(site, case, nodes) for case, nodes in zip(cases, places)])
        finally:
            regions.close(keep)


def play(cases: list[Case], folder: Path, options: argparse.Namespace) -> Iterator[tuple[Case, Played]]:
    return settlement_histories.play(cases, folder, options, networks_for)
