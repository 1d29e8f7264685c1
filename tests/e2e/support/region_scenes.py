"""Patients who are insured in Ningbo and treated in Chengdu, for scenes that share the two networks."""
from __future__ import annotations

import itertools
import json
import shutil
import time
import traceback
from datetime import date, timedelta

from support.network import bundles, check
from support.regions import HOME, OFFICE, Regions
from support.settlement_files import text
from support.settlement_network import bill, calendar, publish_examples
from traffic import made_up_person

A, B = "hospital-a", "hospital-b"
TOWN, INDEMNITY = "insurer-0", "insurer-1"
# Of 25,000.00 outside the catalogue, the first pays 6,000.00 and the second its limit. Of 15,000.00, the first pays 3,000.00.
BILL, SMALLER, BY_TOWN, BY_INDEMNITY, BY_TOWN_LATER = 2_500_000, 1_500_000, 600_000, 1_500_000, 300_000
FORM = "异地-0412"
TO_HOME = ("--region", HOME, "--form", FORM)
NUMBERS = itertools.count(1)


class World(Regions):
    def __init__(self, programs, days, **options):
        super().__init__(programs, hospitals={A: "hospital", B: "hospital"}, **options)
        self.days = days
        self.home.consent_terms = self.home.consent_terms | {"classes": ["bill", "document"]}

    def start(self):
        super().start()
        self.products = publish_examples(self.home, ["town", "indemnity"])
        self.home.patience = self.away.patience = 30

    def mend(self):
        """Undoes what a failed scene has left."""
        self.proxy.set("pass")
        for region in (self.home, self.away):
            for name in region.nodes:
                if name in region.paused:
                    region.resume(name)
                if name not in region.net.processes or region.net.processes[name].poll() is not None:
                    region.start(name)
            region.publish_directory(self.home.entry, self.away.entry)

    def pass_days(self, count):
        self.days.go_to(self.days.today + timedelta(count))

    def file(self, content):
        path = self.away.net.root / f"{next(NUMBERS)}.json"
        path.write_text(json.dumps(content), encoding="utf-8")
        return path

    def clerk(self, node, *command, fine=(0,)):
        return (self.home if node == OFFICE else self.away).net.cli(f"{node}-registrar", *command, fine=fine)

    def printed(self, profile, *command):
        net = self.away.net
        return net.run(net.programs.cli, "--profile", net.profile(profile), *command).stdout

    def accounts(self, node, month=None, *more):
        return {one["name"]: one for one in self.clerk(node, "region", "account", "--month", month or f"{self.days.today:%Y-%m}", *more)["accounts"]}

    def staff_log(self):
        return self.home.net.cli(f"{OFFICE}-compliance", "audit", "staff")["entries"]


class Patient:
    """A new person with policies at home, and one stay."""

    def __init__(self, world, *insurers, hospital=A, product=None):
        self.world, self.hospital, self.day = world, hospital, world.days.today.isoformat()
        self.person = made_up_person(9_200_000 + next(NUMBERS))
        self.number = f"ZY-{next(NUMBERS):06}"
        self.stay, self.has_invoice_code, self.details = "", True, {}
        self.version = 0  # of the reported bill, as the last answer stated it
        for insurer in insurers:
            world.home.enrol(insurer, product or world.products[insurer], [self.person], self.day, "2026-12-31")
            world.home.follow(OFFICE, insurer)

    def bundle(self, amount=BILL, inside=0, public=0):
        """`amount` is outside the catalogue."""
        items = [{"name": f"项目{kind}", "class": kind, "amount": text(value)} for kind, value in (("C", amount), ("A", inside)) if value]
        invoices = [{"number": "1", "public": text(public), "items": items}]
        out = bill(self.number, self.person, {"from": self.day, "to": self.day, "invoices": invoices}, **self.details)
        if not self.has_invoice_code:
            del bundles.resources(out, "Claim")[0]["identifier"][0]
        return out

    def file(self, *amounts):
        return self.world.file(self.bundle(*amounts))

    def run(self, *command, fine=(0,)):
        answer = self.world.clerk(self.hospital, *command, fine=fine)
        self.stay = answer.get("stay", self.stay)
        self.version = answer.get("discharges", [answer])[0].get("bill_version") or self.version
        return answer

    def accepted(self, *command):
        """The clerk accepts the order of the versions, and then the bill's faults."""
        accept = ()
        for _ in range(2):
            answer = self.run(*command, *accept, fine=(0, 3))
            row = answer.get("discharges", [answer])[0]
            if not row.get("fingerprint"):
                check(answer.get("code") != "rejected" and row.get("outcome") != "rejected", f"{command[:2]}: {answer}")
                return answer
            accept = ("--accept", row["fingerprint"])
        return self.run(*command, *accept)

    def replacing(self):
        """The option with which a correction names the reported bill."""
        return ("--bill-version", self.version) if self.version else ()

    def refused(self, words, *command):
        answer = self.run(*command, fine=(1, 2, 3, 4))
        check(words in json.dumps(answer, ensure_ascii=False), f"{command[:2]} does not say '{words}': {answer}")

    def settle(self, *amounts, wait_ms=20_000):
        return self.run("counter", "settle", self.file(*amounts), *TO_HOME, "--wait-ms", wait_ms)

    def discharge(self, *amounts):
        self.accepted("discharge", self.file(*amounts), *self.replacing())
        if not self.stay:
            self.run("counter", "show", self.number)

    def leave(self, paid):
        return self.run("counter", "leave", self.stay, "--paid", text(paid))

    def settle_and_leave(self, amount=BILL):
        return self.leave(expect(self.settle(amount), complete=True)["due_now_fen"])

    def show(self):
        """The node asks the office."""
        return self.world.away.ask(f"{self.hospital}-registrar", f"/v1/stays/{self.stay}")

    def open_point(self):
        """What the node has learned by itself; empty if nothing is open."""
        listed = self.world.away.ask(f"{self.hospital}-registrar", "/v1/stays?state=open")["stays"]
        return next((one for one in listed if one["stay"] == self.stay), {})

    def until(self, look, **values):
        end = time.monotonic() + self.world.away.patience
        while found_in(split := look(), values) != values and time.monotonic() < end:
            time.sleep(0.25)
        return expect(split, **values)


def found_in(split, values):
    """A list has a value for each payer. `office` is the state of the region."""
    split = split | {"office": split["region"]["state"]} if isinstance(split.get("region"), dict) else split
    return {name: [one[name] for one in split.get("payers", [])] if isinstance(value, list) else split.get(name) for name, value in values.items()}


def expect(split, **values):
    found = found_in(split, values)
    check(found == values, f"found {found}, not {values}, in {json.dumps(split, ensure_ascii=False)[:1800]}")
    return split


def back_up(region, name):
    net = region.net
    config = net.data(name).parent / "node.toml"
    return json.loads(net.run(net.programs.cli, "--json", "backup", "--config", config, "--to", net.root / f"backups-{name}").stdout)["backup"]


def restore(region, name, backup):
    """Returns what the command printed. The region keeps the task that its staff accepted."""
    net, folder = region.net, region.net.data(name).parent
    net.kill(name)
    lost = folder.rename(net.root / f"lost-{next(NUMBERS)}")
    printed = net.run(net.programs.cli, "restore", backup, "--to", folder).stdout
    shutil.copy(lost / "passphrase", folder)
    region.start(name)
    region.follow(name, "bureau")
    region.recovery_task = net.resume(name)
    return printed


def play(make_world, scenes, options):
    """Goes on after a failed scene. Returns the exit code."""
    failed = []
    with calendar(options, date(2026, 3, 2)) as days:
        world = make_world(options, days)
        try:
            world.start()
            for scene in scenes[options.first:]:
                begin = time.monotonic()
                try:
                    scene(world)
                    print(f"{scene.__name__}: ok, {time.monotonic() - begin:.1f} s", flush=True)
                except Exception as error:
                    failed.append(scene)
                    print(f"{scene.__name__}: FAILED in line {traceback.extract_tb(error.__traceback__)[1].lineno}: {error!r}", flush=True)
                    world.mend()
            for region, name in ((world.home, OFFICE), (world.away, A)) if failed else ():
                print(f"--- {name}\n{region.net.tail(name)}")
        finally:
            world.close(options.keep)
    return int(bool(failed))
