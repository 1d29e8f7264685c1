"""Gives the network a past of three months. Public figures show only days and months that are over, so a new network has empty charts."""
from __future__ import annotations

import datetime
import json
import os
import pathlib
import struct
import tempfile
import time
from typing import Any

import bundles
import heart_patient
from city_product import CLASSES, COUNTIES, OFFICER
from traffic import made_up_person

LIBRARY = "libbaolian-shifted-clock.so"
PRODUCT = "0000" + "5a" * 30  # the console's page of figures opens with the lowest id
ENROLLED = [180, 120, 90]  # in each month; a row of the figures needs 10 persons
PAYOUTS = [10, 11, 13]  # a month with fewer than 10 is not published


class Clock:
    """The calendar of the programs that are started with `environment()`. The chain accepts no entry with an earlier date."""

    def __init__(self, binaries: pathlib.Path) -> None:
        if not (binaries / LIBRARY).exists():
            raise FileNotFoundError(f"{binaries / LIBRARY} is missing; build the target baolian-shifted-clock, as tools/demo.sh does")
        self.binaries = binaries
        self.file = tempfile.NamedTemporaryFile(prefix="baolian-clock-")  # a node maps it once, and outlives its name
        outer = os.environ.get("BAOLIAN_CLOCK_SHIFT")  # the whole demonstration may be tried on another day
        self.present_ms = struct.unpack("<q", pathlib.Path(outer).read_bytes())[0] if outer else 0

    def environment(self) -> dict[str, str]:
        # LD_PRELOAD is divided at spaces, which the folder's path may have.
        folders = filter(None, [str(self.binaries), os.environ.get("LD_LIBRARY_PATH")])
        return {**os.environ, "LD_LIBRARY_PATH": ":".join(folders), "LD_PRELOAD": LIBRARY, "BAOLIAN_CLOCK_SHIFT": self.file.name}

    def go_to(self, day: datetime.date | None) -> None:
        """Noon of that day, or the present."""
        seconds = datetime.datetime.combine(day, datetime.time(12), bundles.ZONE).timestamp() - time.time() if day else 0
        os.pwrite(self.file.fileno(), struct.pack("<q", self.present_ms + int(seconds) * 1000), 0)


class Past:
    def __init__(self, story: Any) -> None:
        """Sets the clock back: call it before the network is made."""
        self.story = story
        self.network = story.network
        self.days = [bundles.today()]
        for _ in ENROLLED:
            self.days.insert(0, self.days[0].replace(day=1) - datetime.timedelta(days=5))
        self.day = self.days[0]
        self.clock = Clock(self.network.binaries)
        self.clock.go_to(self.day)
        self.network.environment = self.clock.environment()

    def write(self, name: str, text: str) -> str:
        path = self.network.directory / f"past-{name}"
        path.write_text(text, encoding="utf-8")
        return str(path)

    def after(self, days: int) -> str:
        return (self.day + datetime.timedelta(days=days)).isoformat()

    def publish(self) -> None:
        terms = bundles.product("counter-city") | {"name": {"zh": "示范市居民补充医疗保险", "en": "Example residents' cover"},
                                                   "from": self.after(0), "classes": CLASSES}
        terms["provenance"].append({"path": "classes", "kind": "assumed", "source": "for the demonstration"})
        self.network.ask(OFFICER, "product", "publish", self.write("product.json", json.dumps(terms)), "--product", PRODUCT,
                         "--version-number", "1")

    def agree(self, persons: list[str]) -> None:
        self.network.ask("bureau-officer", "consent", "agreed", self.write("agreed.txt", "\n".join(persons)), "--grantee",
                         self.network.institution("insurer-a"), "--to", self.after(1200))

    def enrol(self, numbers: range) -> list[str]:
        """Persons of three counties, born in 1955, 1980 and 2000."""
        persons = [made_up_person((5_500_000, 14_700_000, 22_000_000)[number % 3] + number) for number in numbers]
        counties = [county for county, inhabitants in COUNTIES.items() for _ in range(inhabitants // 100)]
        self.agree(persons)
        lines = [f"{person},{counties[index % len(counties)]}" for index, person in enumerate(persons)]
        self.network.ask(OFFICER, "policy", "import", self.write("list.csv", "\n".join(["身份证号,区县", *lines])), "--product", PRODUCT,
                         "--from", self.after(0), "--to", self.after(364))
        return persons

    def insure_heart_patient(self) -> None:
        """His stay begins some days before today, and no cover begins in the past."""
        terms = bundles.product("full-indemnity") | {"name": {"zh": "示范住院医疗保险", "en": "Example hospital cover"}, "from": self.after(0)}
        product = self.story.payments.publish("hospital-cover", terms)
        self.agree([heart_patient.PERSON])
        self.network.ask(OFFICER, "policy", "enrol", "--product", product, "--person", heart_patient.PERSON,
                         "--from", self.after(0), "--to", self.after(364))

    def pay(self, persons: list[str], first_stay: int) -> None:
        claims = []
        for index, person in enumerate(persons):
            bill = json.dumps(bundles.stay(first_stay + index, person, [("自费药品", 8000.0 + 1300 * (index % 10), "C")]))
            file = self.write("stay.json", bill.replace(bundles.today().isoformat(), self.after(0)))
            clerk = f"hospital-{'ab'[index % 2]}-registrar"
            claims += [(clerk, one["claim"]) for one in self.network.ask(clerk, "discharge", file)["discharges"][0]["claims"]]
        for clerk, claim in claims:
            self.story.payments.wait(claim, "closed")
            self.network.ask(clerk, "letter", "deliver", claim, "--reference", f"counter-{claim[:6]}")  # or it would be overdue today

    def move(self, day: datetime.date | None) -> None:
        self.clock.go_to(day)
        time.sleep(1)  # for the nodes' threads to notice

    def play(self) -> None:
        self.publish()
        self.insure_heart_patient()
        for index, count in enumerate(ENROLLED):
            if index:
                self.day = self.days[index]
                self.move(self.day)
            persons = self.enrol(range(1000 * index, 1000 * index + count))
            self.pay(persons[:PAYOUTS[index]], 500 + sum(PAYOUTS[:index]))
        self.move(None)
        self.network.environment = None
        self.story.detail(f"in the last three months, {sum(ENROLLED)} persons were insured, and {sum(PAYOUTS)} claims paid")
