"""A network with any number of insurers, for the tests and the benchmark of settlements.

Hospitals, pharmacies and the bureau vote. Insurers observe, so that all of them can be silent at once.
"""
from __future__ import annotations

import argparse
import contextlib
import copy
import json
import shutil
import signal
import tempfile
import time
import zlib
from datetime import date, datetime
from pathlib import Path
from typing import Any, Callable, Iterator, Sequence

from support import network
from support import shifted_clock
from support.network import Failed, bundles, check
from support.questions import Questions
from support.settlement_files import Json, fen, fixed_products

PROGRAMS = ["baoliand", "baolian", "baolian-load"]
DAY_S = 86_400
ANSWER_MS = 70_000
STOPS = ("confirmation_needed", "bill_has_faults", "receipt_above_bill", "refund_differs", "not those that were accepted")
CONSENT_TERMS = {"purposes": ["HPAYMT"], "classes": ["bill"]}


def programs_in(folder: Path) -> argparse.Namespace:
    node, cli, load = (str(folder.resolve() / name) for name in PROGRAMS)
    return argparse.Namespace(node=node, cli=cli, load=load, consensus="pbft")


def person_number(number: int) -> str:
    return f"999999{1950 + number // 10_000}0312{number % 10_000:04}"


def bill(number: str, person: str, step: Json, version: int = 1, **details: Any) -> Json:
    """The FHIR bundle of a step `report` or `amend`. An invoice's number begins with that of the stay."""
    bundle = bundles.copy_for(0, person)
    encounter, prototype = (bundles.resources(bundle, kind)[0] for kind in ("Encounter", "Claim"))
    encounter["identifier"][0]["value"] = number
    encounter["serviceType"]["text"] = f"ward {version}"  # a node takes an equal bill for a repeated one
    encounter["period"] = {"start": f"{step['from']}T00:00:01+08:00", "end": f"{step['to']}T00:00:02+08:00"}
    if step["from"] == step["to"]:
        encounter["period"] = bundles.period_of(zlib.crc32(number.encode()), step["from"])
    bundle["entry"] = [entry for entry in bundle["entry"] if entry["resource"] is not prototype]
    # A reversal names an invoice that is cancelled.
    invoices = step["invoices"] or [{"number": "cancelled", "public": "0", "items": [{"name": "charge", "class": "A", "amount": "1"}]}]
    for index, invoice in enumerate(invoices):
        claim = copy.deepcopy(prototype) | {"id": f"invoice-{index}", "billablePeriod": dict(encounter["period"]), "item": []}
        del claim["created"]  # it is today, which is the future for nodes with an earlier clock
        claim["identifier"][1]["value"] = f"{number}-{invoice['number']}"
        for sequence, one in enumerate(invoice["items"], 1):
            item = bundles.item_of(prototype["item"][0], sequence, one["name"], fen(one["amount"]) / 100, one["class"], one.get("code"))
            item.update(servicedDate=one.get("day", step["to"]), quantity={"value": -1 if fen(one["amount"]) < 0 else 1})
            if "code" not in one:
                del item["productOrService"]["coding"]
            claim["item"].append(item)
        total = sum(fen(one["amount"]) for one in invoice["items"])
        claim["total"]["value"] = total / 100
        parts = {"basic-pool": fen(invoice["public"]), "other-funds": fen(invoice.get("other_funds", "0"))}
        parts["cash"] = total - sum(parts.values())
        claim["extension"][0]["extension"] = [{"url": name, "valueMoney": {"value": amount / 100, "currency": "CNY"}}
                                              for name, amount in parts.items() if amount or name != "other-funds"]
        bundle["entry"].append({"resource": claim})
    return bundles.with_details(bundle, kind=step.get("kind", "inpatient_discharge"), cancelled=not step["invoices"], **details)


class City:
    """Its nodes are `reporters` (name: hospital or pharmacy), `insurer-0` and so on, `bureau`, and `observers`: hospitals without a vote."""

    consent_terms = CONSENT_TERMS

    def __init__(self, programs: argparse.Namespace, insurers: int, reporters: dict[str, str], observers: Sequence[str] = (), **options: Any) -> None:
        voters = reporters | {"bureau": "medical_insurance+regulator"}
        self.insurers = [f"insurer-{index}" for index in range(insurers)]
        self.nodes = [*voters, *self.insurers, *observers]
        self.net = network.Network(programs, **options, institutions=[
            *(f"{name}:{name}:{kinds}:vote" for name, kinds in voters.items()), *(f"{name}:{name}:insurer:observe" for name in self.insurers),
            *(f"{name}:{name}:hospital:observe" for name in observers)])
        self.questions = Questions(programs.load, ANSWER_MS)
        self.patience = 60.0
        self.paused: set[str] = set()

    def start(self, *names: str) -> None:
        self.net.start(*(names or self.nodes))
        for name in names or self.nodes:
            self.wait(f"{name} is ready", lambda: (self.net.status(name, quiet=True) or {}).get("ready"))  # a restored validator restarts

    def close(self, keep: bool = False) -> None:
        for name in list(self.paused):
            self.resume(name)
        self.questions.close()
        self.net.stop()
        if keep:
            print(f"kept: {self.net.root}")
        else:
            shutil.rmtree(self.net.root, ignore_errors=True)

    def pause(self, name: str) -> None:
        """Silent as a node that hangs. It goes on much sooner than one that must start."""
        self.net.processes[name].send_signal(signal.SIGSTOP)
        self.paused.add(name)

    def resume(self, name: str) -> None:
        self.net.processes[name].send_signal(signal.SIGCONT)
        self.paused.discard(name)

    def city_of(self, profile: str) -> City:
        return self

    def try_to_ask(self, profile: str, target: str, body: Json | None = None) -> tuple[Any, str | None]:
        city = self.city_of(profile)
        return city.questions.ask(city.net.profile(profile), target, body)

    def ask(self, profile: str, target: str, body: Json | None = None) -> Json:
        answer, error = self.try_to_ask(profile, target, body)
        if error is not None:
            raise Failed(f"{target.split('?')[0]} at {profile}: {error}")
        return answer

    def wait(self, what: str, probe: Callable[[], Any]) -> Any:
        """Asks less and less often, because questions slow down a busy machine."""
        begin = time.monotonic()
        while not (value := probe()):
            waited = time.monotonic() - begin
            check(waited < self.patience, f"{what}: not within {self.patience:g} s")
            time.sleep(0.02 + min(waited / 3, 1))
        return value

    def follow(self, name: str, other: str) -> None:
        """Waits until a node has all blocks that the other one has now."""
        height = self.ask(f"{other}-compliance", "/v1/status")["certified_height"]
        self.wait(f"{name} has block {height}", lambda: self.try_to_ask(f"{name}-compliance", f"/v1/me?min_height={height}")[0])

    def publish(self, insurer: str, file: Path | str) -> str:
        return self.net.cli(f"{insurer}-adjuster", "product", "publish", file)["product"]

    def agree(self, insurer: str, persons: list[str], last: str) -> None:
        until = date(int(last[:4]) + 3, 1, 1).isoformat()
        self.ask("bureau-officer", "/v1/agreed-lists", {"persons": persons, "grantee": self.net.institution(insurer), "to": until, **self.consent_terms})

    def enrol(self, insurer: str, product: str, persons: list[str], first: str, last: str) -> list[str]:
        """Policies of persons who agreed."""
        self.agree(insurer, persons, last)
        lines = [{"person": {"value": person}, "from": first, "to": last} for person in persons]
        answer = self.ask(f"{insurer}-registrar", "/v1/policies", {"product": product, "lines": lines, **self.consent_terms})
        check(answer["attested"], f"the consents are not confirmed: {answer['lines']}")
        return answer["policies"]

    def confirm(self, profile: str, target: str, body: Json) -> Json:
        """As ask(), but a person accepts the facts with which the request stops."""
        asked, sent = target, body
        for _ in range(4):  # a bill can stop for its order and for its faults, and an insurer can change the facts
            answer, error = self.try_to_ask(profile, asked, sent)
            if error is None:
                rows = answer.get("discharges", [{}])
                fingerprint = rows[0].get("fingerprint") if len(rows) == 1 else None
            else:
                check(any(code in error for code in STOPS), f"{target.split('?')[0]} at {profile}: {error}")
                status, answer = self.city_of(profile).net.post(profile, asked, sent)  # only this answer has the fingerprint
                fingerprint = answer.get("fingerprint")
                check(fingerprint or status == 200, f"{target.split('?')[0]} at {profile}: {error}")
            if not fingerprint:
                return answer
            if "resourceType" in body:
                asked = f"{target}{'&' if '?' in target else '?'}accept={fingerprint}"
            else:
                sent = body | {"accept": fingerprint}
        return self.ask(profile, asked, sent)

    def settle(self, reporter: str, bundle: Json, wait_ms: int = 0, refund: int | None = None, anyway: bool = False, bill_version: int | None = None) -> Json:
        """`anyway`: the clerk accepts the bill's faults, and that it is the newest."""
        query = f"wait_ms={wait_ms}" + ("" if refund is None else f"&refund={refund}&confirm_refund=1") + (f"&bill_version={bill_version}" if bill_version else "")
        clerk, target = f"{reporter}-registrar", f"/v1/counter/settle?{query}"
        return self.confirm(clerk, target, bundle) if anyway else self.ask(clerk, target, bundle)

    def claim(self, node: str, claim: str) -> Json:
        """Empty while the node does not have it."""
        return self.try_to_ask(f"{node}-compliance", f"/v1/claims/{claim}")[0] or {}


def publish_examples(city: City, names: list[str]) -> dict[str, str]:
    """One of the calculator's fixed products for each insurer. Their covers may begin at any time."""
    products = {}
    for insurer, name in zip(city.insurers, names):
        file = city.net.root / f"{name}.json"
        file.write_text(json.dumps(fixed_products()[name] | {"to": "2099-12-31"}), encoding="utf-8")
        products[insurer] = city.publish(insurer, file)
    return products


class Calendar:
    """The day of all programs. It begins at one o'clock and moves by whole days, so three days later is after a wait of three days."""

    def __init__(self, clock: shifted_clock.Clock, today: date) -> None:
        self.clock = clock
        self.today = today
        clock.move(int(datetime(today.year, today.month, today.day, 1, tzinfo=bundles.ZONE).timestamp() - time.time()), pause=0)

    def go_to(self, day: date) -> None:
        self.clock.move((day - self.today).days * DAY_S, pause=0)
        self.today = day

    def pass_seconds(self, seconds: int) -> None:
        """All later days begin so much later. The sum must stay below 23 hours."""
        self.clock.move(seconds, pause=0)


@contextlib.contextmanager
def calendar(programs: argparse.Namespace, first_day: date) -> Iterator[Calendar]:
    with tempfile.TemporaryDirectory(prefix="baolian-clock-") as folder:
        try:
            yield Calendar(shifted_clock.install(programs, Path(folder)), first_day)
        finally:
            shifted_clock.uninstall()
