"""Plays histories of protocol version 4 on real nodes. In a round, each history takes one step; then the network comes to rest."""
from __future__ import annotations

import argparse
import contextlib
import itertools
import json
import subprocess
import time
from collections import Counter
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor
from datetime import date, timedelta
from pathlib import Path
from random import Random
from typing import Any, Callable, Iterator

from support.network import ACCEPT, Failed, bundles, check
from support.settlement_files import Case, Json, Played, fen, open_amount, text, years_of
from support.settlement_network import CONSENT_TERMS, Calendar, City, bill, calendar, person_number, programs_in
from support.settlement_site import Site, Stay

EARLIER_PAYER = timedelta(days=3)  # that later payers wait

HOSPITALS = ("hospital-a", "hospital-b")
OWN_NODES_MAX = 5  # of one network, for histories that stop them
HISTORIES_MAX = 30  # of one network
HISTORIES_AT_ONCE = 6
QUIET_S = 0.4  # nodes that have work change the chain sooner
LAST_QUIET_S = 2.0
ASKS_AGAIN_S = 310  # within which an insurer asks a hospital for available money
KILL_CHANCE = 0.3
HEIR = "999999198001010011"


def party(case: Case, step: Json) -> str:
    return case.policies[step["policy"]]["insurer"] if "policy" in step else step["by"]


def stopped_in(case: Case) -> list[str]:
    return sorted({party(case, step) for step in case.steps if step["do"] == "stop"})


def insurers_in(case: Case) -> list[str]:
    return sorted({policy["insurer"] for policy in case.policies.values()})


class Person:
    """One history. `nodes`: of its insurers and hospitals. The methods for steps have the steps' names."""

    def __init__(self, site: Site, case: Case, nodes: dict[str, str]) -> None:
        self.site, self.city, self.case, self.nodes = site, site.city, case, nodes
        self.serial = next(site.numbers)
        self.number = person_number(self.serial)
        self.played = Played()
        self.done = 0
        self.audit_step = 1  # 1: every claim is audited at the end
        self.today = date.min
        self.policies: dict[str, str] = {}
        self.without_heir: set[str] = set()  # policies that a death has ended
        self.stays: dict[str, Stay] = {}
        self.splits: dict[str, Json] = {}
        self.decisions: dict[str, int] = {}  # by claim
        self.waits_until: date | None = None  # for an earlier payer that is stopped

    def node(self, policy: str) -> str:
        return self.nodes[self.case.policies[policy]["insurer"]]

    def has_step(self, action: str, policy: str) -> bool:
        return any((step["do"], step.get("policy")) == (action, policy) for step in self.case.steps)

    def next_day(self) -> date:
        if self.played.error or self.done == len(self.case.steps):
            return date.max
        return self.waits_until or date.fromisoformat(self.case.steps[self.done]["on"])

    def attempt(self, work: Callable[[Person], object]) -> None:
        try:
            if not self.played.error:
                work(self)
        except (Failed, subprocess.TimeoutExpired) as error:
            self.played.error = str(error)
            for node in self.city.paused & set(self.nodes.values()):
                self.city.resume(node)

    def begin(self) -> None:
        for name in self.case.policies:
            if not self.has_step("enrol", name):
                self.enrol({"policy": name})

    def take_step(self, today: date) -> None:
        if self.waits_until:
            self.waits_until = None
            return
        self.today, step = today, self.case.steps[self.done]
        getattr(self, step["do"])(step)
        self.done += 1
        if step["do"] != "stop" and any(self.node(name) in self.city.paused for name in self.policies):
            self.waits_until = today + EARLIER_PAYER

    def agree(self, policy: str) -> None:
        self.city.agree(self.node(policy), [self.number], max(one["to"] for one in self.case.policies.values()))

    def enrol(self, step: Json) -> None:
        name = step["policy"]
        terms, node = self.case.policies[name], self.node(name)
        if not self.has_step("consent", name):
            self.agree(name)
        line = {"person": {"value": self.number}, "from": terms["from"], "to": terms["to"]}
        body = {"product": self.site.product(node, terms["file"]), "lines": [line], **CONSENT_TERMS}
        self.policies[name], = self.city.ask(f"{node}-registrar", "/v1/policies", body)["policies"]

    def consent(self, step: Json) -> None:
        self.agree(step["policy"])
        self.city.net.cli(f"{self.node(step['policy'])}-registrar", "policy", "confirm", self.policies[step["policy"]])

    def end(self, step: Json) -> None:
        net, registrar = self.city.net, f"{self.node(step['policy'])}-registrar"
        reason = "death" if step["last_day"] < self.today.isoformat() else "request"  # no other one ends cover in the past
        if reason == "death":
            self.without_heir.add(step["policy"])
        file = net.root / f"end-{next(self.site.numbers)}.json"
        net.cli(registrar, "policy", "end", self.policies[step["policy"]], "--reason", reason, "--last-day", step["last_day"], "--form", "F-1", "--output", file)
        net.cli("bureau-officer", "policy", "approve", file)
        net.cli(registrar, "policy", "send", file)

    def stop(self, step: Json) -> None:
        self.city.pause(self.nodes[party(self.case, step)])

    def start(self, step: Json) -> None:
        self.city.resume(self.nodes[party(self.case, step)])

    def bundle(self, step: Json) -> Json:
        """The invoices' numbers order the bills of one day, so they do not begin with that of the stay."""
        stay = self.stays[step["stay"]]
        stay.version += 1
        out = bill(stay.number, self.number, step, stay.version)
        for claim, invoice in zip(bundles.resources(out, "Claim"), step["invoices"]):
            claim["identifier"][1]["value"] = f"{self.serial}-{invoice['number']}"
        return out

    def settle_first(self, reporter: str, bundle: Json) -> Json:
        return self.city.settle(reporter, bundle, anyway=True)

    def report(self, step: Json) -> None:
        stay = self.stays[step["stay"]] = Stay(f"ZY-{next(self.site.numbers):06}", self.number, self.nodes[step["by"]])
        if step.get("at_counter"):
            stay.id = self.settle_first(stay.reporter, self.bundle(step))["stay"]
            return
        clerk = f"{stay.reporter}-registrar"
        report, = self.city.confirm(clerk, f"/v1/discharges?paid={open_amount(step['invoices'])}", self.bundle(step))["discharges"]
        check(report["outcome"] != "rejected" and report.get("record"), f"the bill is not reported: {report}")
        stay.id = self.city.ask(clerk, f"/v1/stays/{report['record']}")["id"]

    def amend(self, step: Json) -> None:
        refund, split = None, self.split(step["stay"])
        if "refund" in step:
            refund = max(fen(step["refund"]), sum(one["to_hospital_fen"] for one in split["payers"]))
            refund = refund if refund < split["total"] - split["public"] - open_amount(step["invoices"]) else None
        self.city.settle(self.stays[step["stay"]].reporter, self.bundle(step), refund=refund, anyway=True, bill_version=split["bill_version"])

    def leave(self, step: Json) -> None:
        stay = self.stays[step["stay"]]

        def receipt(paid: int) -> Json:
            return self.city.confirm(f"{stay.reporter}-registrar", f"/v1/stays/{stay.id}/leave", {"paid_fen": max(paid, 0), "paid_out_fen": max(-paid, 0)})

        if "paid" in step:
            receipt(fen(step["paid"]))
            return
        shown = self.split(step["stay"])
        left = receipt(shown["paid_fen"] + shown["due_now_fen"])
        if shown["at_counter"] and left["due_now_fen"] > 0:  # the share rose after the look, and the patient is still there
            receipt(left["paid_fen"] + left["due_now_fen"])

    def money_back(self, step: Json) -> None:
        for payer in self.split(step["stay"])["payers"]:
            amount = fen(step["amount"]) if "amount" in step else payer["kept_fen"] * (payer["state"] == "agreed")
            if payer["policy"] == self.policies[step["policy"]] and amount:
                with contextlib.suppress(*[Failed] * self.case.is_rushed):  # the overpayment may just have changed
                    self.city.confirm(f"{self.node(step['policy'])}-adjuster", f"/v1/claims/{payer['claim']}/money-back",
                                      {"amount_fen": amount, "reference": f"BANK-{next(self.site.numbers)}"})

    def split(self, name: str) -> Json:
        stay = self.stays[name]
        if stay.reporter not in self.city.paused:
            self.splits[name] = self.city.ask(f"{stay.reporter}-registrar", f"/v1/stays/{stay.id}")
        return self.splits[name]

    def claims(self) -> list[tuple[str, str, Json]]:
        """Policy, stay and the payer's row of the split."""
        names = {policy: name for name, policy in self.policies.items()}
        return [(names[payer["policy"]], stay, payer) for stay in self.stays for payer in self.split(stay)["payers"]]

    def accept_overlap(self, policy: str, claim: str) -> None:
        """The stays of a case may overlap, and its amounts are those after an adjuster has accepted that."""
        adjuster = f"{self.node(policy)}-adjuster"
        options = self.city.try_to_ask(adjuster, f"/v1/claims/{claim}/options", {})[0]
        if options and self.city.claim(self.node(policy), claim).get("state") == "in_review":
            doubts = {one["code"] for one in options["doubts"]}
            accept = [ACCEPT] if "possible_death" in doubts else []
            if any(step["do"] == "end" and step["last_day"] < self.today.isoformat() for step in self.case.steps[:self.done]):
                doubts -= {"policy_under_review", "possible_death"}  # such an end looks like a death to other insurers
            check(doubts <= {"probable_duplicate", "stays_overlap"}, f"{policy} asks an adjuster: {sorted(doubts)}")
            self.city.net.cli(adjuster, "claim", "review", claim, "--reason", "both stays are real", "--pay-nothing", *accept, fine=None)

    def undecided(self) -> list[str]:
        out = []
        for policy, stay, payer in self.claims():
            state = payer["state"]
            if not self.city.paused & {self.node(policy), self.stays[stay].reporter} and state != "agreed":
                if state == "person_decides":
                    self.accept_overlap(policy, payer["claim"])
                if state != "waits_for_earlier":
                    out.append(f"{policy} {stay} is {state}")
        return out

    def unfinished(self) -> list[str]:
        """What the nodes visibly still owe. On a busy machine, a quiet chain alone does not show that they are done."""
        if (out := self.undecided()) or self.city.paused & set(self.nodes.values()):
            return out
        right, found = self.case.grants(self.done), {f"{policy} {stay}": granted(payer) for policy, stay, payer in self.claims()}
        return [f"granted {key} {text(found.get(key, 0))}, right: {text(right.get(key, 0))}" for key in right | found
                if right.get(key, 0) != found.get(key, 0)] + [f"the split of {name} is not final" for name, one in self.splits.items() if not one["complete"]]

    def wait(self) -> None:
        try:
            self.city.wait("rest", lambda: not self.unfinished())
        except Failed:
            left = self.unfinished()
            check(not left, f"after {self.city.patience:g} s: {'; '.join(left)}")

    def record(self) -> None:
        """The result of the last step (settlement_properties.py)."""
        for policy, _, payer in self.claims():
            if self.node(policy) not in self.city.paused:
                timeline = self.city.ask(f"{self.node(policy)}-adjuster", f"/v1/claims/{payer['claim']}/timeline")
                self.decisions[payer["claim"]] = sum(entry["operation"] == "claims.decide" for entry in timeline["entries"])
        result = []
        for name, split in self.splits.items():
            payers, amount = split["payers"], split["total"] - split["public"]
            result.append({"stay": name, "open": amount, "due": split["due_now_fen"], "overpaid": sum(one["kept_fen"] for one in payers),
                           "paid": split["paid_fen"], "held": split["paid_fen"] + sum(one["to_hospital_fen"] for one in payers) - amount,
                           "claims": len(payers), "decisions": sum(self.decisions.get(one["claim"], 0) for one in payers)})
        self.played.results = (self.played.results + [[]] * self.done)[:self.done - 1] + [result]

    def eventually(self, read: Callable[[], int], expected: int) -> int:
        """Orders and cases follow their decision. The caller compares the answer."""
        with contextlib.suppress(Failed):
            self.city.wait("the amount", lambda: read() == expected)
            return expected
        return read()

    def name_heir(self, policy: str, claim: str) -> None:
        """If an order of the claim waits for one."""
        node, net = self.node(policy), self.city.net
        orders = self.city.ask(f"{node}-adjuster", "/v1/payments")["payments"] if policy in self.without_heir else []
        if any(one["claim"] == claim and one.get("held") == "payee_dead" for one in orders):
            self.without_heir.remove(policy)
            file = net.root / f"heir-{next(self.site.numbers)}.txt"
            file.write_text(HEIR + "\n", encoding="utf-8")
            for member in ("registrar", "adjuster"):
                net.cli(f"{node}-{member}", "policy", "payee", self.policies[policy], "--person-file", file, "--form", "H-1")

    def by_bank(self, policy: str, claim: str) -> int:
        """What the insurer's journal shows as moved."""
        self.name_heir(policy, claim)
        entries = self.city.ask(f"{self.node(policy)}-adjuster", f"/v1/journal?claim={claim}")["entries"]
        check(balance(entries, "payee") == -balance(entries, "bank", "test_bank"), f"the journal of {policy} does not balance: {entries}")
        return -balance(entries, "payee")

    def check_cash(self, name: str) -> None:
        stay = self.stays[name]
        entries = self.city.ask(f"{stay.reporter}-registrar", f"/v1/journal?stay={stay.id}")["entries"]
        check(balance(entries, "patient", "wrong_person") == -balance(entries, "cash") == self.split(name)["paid_fen"],
              f"the journal of {name} does not have what the patient has paid: {entries}")

    def overpayment(self, year: str) -> int:
        own = {self.policies[name] for name, first in years_of(self.case.policies).items() if first == year}
        cases = self.city.ask(f"{self.node(year)}-adjuster", "/v1/cases?amounts=1")["cases"]
        return sum(one["overpayment_fen"] for one in cases if one["case"] == "overpayment" and one["policy"] in own)

    def read_totals(self) -> None:
        """Grants are the hospitals' answers. Paid amounts, orders and cases are the insurers'."""
        totals: dict[str, Counter[str]] = {part: Counter() for part in ("granted", "overpayments", "policies", "bank", "accounts")}
        balances: Counter[str] = Counter()
        years, names, claims = years_of(self.case.policies), {node: name for name, node in self.nodes.items()}, self.claims()
        for policy, stay, payer in claims:
            totals["granted"][f"{policy} {stay}"] = granted(payer)
            decisions = self.city.ask(f"{self.node(policy)}-adjuster", f"/v1/claims/{payer['claim']}/explanation")["decisions"]
            totals["policies"][policy] += decisions[-1]["payable_fen"]
            totals["bank"][policy] += self.eventually(lambda: self.by_bank(policy, payer["claim"]), payer["by_bank_fen"])
            balances[years[policy]] += payer["pays_fen"] - granted(payer)
        for year, excess in balances.items():
            totals["overpayments"][year] = self.eventually(lambda: self.overpayment(year), max(0, excess))
        for (insurer, reporter, month), payouts in self.site.accounts.items():
            for payout in payouts:
                if payout["claim"] in self.decisions:
                    totals["accounts"][f"{names[insurer]} {names[reporter]} {month}"] += payout["difference_fen"]
        self.played.totals = totals
        for name in self.stays:
            self.check_cash(name)
        for policy, stay, payer in claims[::self.audit_step]:
            audit = self.city.net.cli(f"{self.node(policy)}-compliance", "audit", "payout", payer["claim"], "--open", fine=None)
            check(audit.get("holds"), f"the audit of {policy} {stay} fails: {failed_checks(audit) or audit}")


def balance(entries: list[Json], *accounts: str) -> int:
    """Their credits less their debits."""
    return sum(one["amount_fen"] * ((one["credit"] in accounts) - (one["debit"] in accounts)) for one in entries)


def granted(payer: Json) -> int:
    """A decision of engine 4 states no grant."""
    return payer["pays_fen"] - payer["kept_fen"] if payer.get("granted_fen") is None else payer["granted_fen"]


def failed_checks(audit: Json) -> list[str]:
    return [one["what"] for part in [audit, *audit.get("decisions", [])] for one in part.get("checks", []) if not one["holds"]]


class Rounds:
    def __init__(self, site: Site, days: Calendar, persons: list[Person]) -> None:
        self.site, self.city, self.days, self.persons = site, site.city, days, persons
        self.killed: str | None = None

    def each(self, persons: list[Person], work: Callable[[Person], object]) -> None:
        with ThreadPoolExecutor(HISTORIES_AT_ONCE) as threads:
            list(threads.map(lambda person: person.attempt(work), persons))

    def catch_up(self) -> None:
        for node in self.city.net.processes.keys() - self.city.paused:
            self.city.follow(node, "bureau")

    def quiet(self, seconds: float) -> None:
        since: dict[str, float] = {}

        def is_quiet() -> bool:
            return time.monotonic() - since.setdefault(self.city.ask("bureau-compliance", "/v1/status")["state_root"], time.monotonic()) >= seconds

        self.catch_up()
        self.city.wait("the network comes to rest", is_quiet)
        self.catch_up()

    def rest(self, persons: list[Person], asks_again: bool) -> None:
        if asks_again:
            self.quiet(QUIET_S)
            self.days.pass_seconds(ASKS_AGAIN_S)
        self.catch_up()
        self.each(persons, Person.wait)
        self.quiet(3 * QUIET_S if asks_again or self.city.paused else QUIET_S)
        self.each(persons, Person.record)

    def revive(self) -> None:
        if self.killed:
            self.city.start(self.killed)
        self.killed = None

    def rush(self, due: list[Person], random: Random) -> None:
        """Kills a node while it works. An insurer stays away until a step needs it."""
        steps = [(person, person.case.steps[person.done]) for person in due]
        if any("policy" in step and person.node(step["policy"]) == self.killed for person, step in steps):
            self.revive()
        self.catch_up()
        self.each(due, lambda person: person.take_step(self.days.today))
        for person in due:
            person.played.results = [[]] * person.done
        if random.random() < KILL_CHANCE:
            node = random.choice([one for one in self.city.nodes if one != self.killed])
            self.city.net.kill(node)
            if node in self.city.insurers:
                node, self.killed = self.killed or "", node
            if node:
                self.city.start(node)

    def play(self, random: Random | None = None) -> None:
        """With `random`, no step waits for the rest."""
        self.each(self.persons, Person.begin)
        self.catch_up()
        while (day := min(person.next_day() for person in self.persons)) != date.max:
            self.days.go_to(max(day, self.days.today))
            due = [person for person in self.persons if person.next_day() <= self.days.today]
            if random:
                self.rush(due, random)
                continue
            asks_again = any(step["do"] in ("start", "consent") or "paid" in step for step in (person.case.steps[person.done] for person in due))
            self.each(due, lambda person: person.take_step(self.days.today))
            self.rest(due, asks_again)
        self.revive()

    def activity(self) -> list[int]:
        """Each decision and each access of an institution adds to one of these logs."""
        logs = [("reads_by_institution", node) for node in self.city.nodes] + [("claims_of_insurer", node) for node in self.city.insurers]
        return [self.city.ask("bureau-compliance", f"/v1/audit/log?kind={kind}&id={self.city.net.institution(node)}&limit=1")["count"] for kind, node in logs]

    def finish(self) -> None:
        self.rest(self.persons, asks_again=True)
        self.quiet(LAST_QUIET_S)
        before = self.activity()
        self.days.pass_seconds(2 * ASKS_AGAIN_S)
        self.quiet(LAST_QUIET_S)
        after, decisions = self.activity(), {person: dict(person.decisions) for person in self.persons}
        self.each(self.persons, Person.record)
        self.site.read_accounts()
        self.each(self.persons, Person.read_totals)
        self.each(self.persons, lambda person: check(person.decisions == decisions[person], "a claim was decided again after the rest"))
        check(before == after, f"at rest, the logs of accesses and claims grew from {before} to {after}")


def place_nodes(cases: list[Case]) -> tuple[int, list[str], list[str], list[dict[str, str]]]:
    """The number of insurers, the shared hospitals, the other hospitals, and each history's nodes. Histories share the nodes that they never stop."""
    insurers = max(len(insurers_in(case)) for case in cases)
    hospitals = sorted({*HOSPITALS, *(step["by"] for case in cases for step in case.steps if "by" in step)})
    observers: list[str] = []
    places = []
    for case in cases:
        nodes = {name: f"insurer-{index}" for index, name in enumerate(insurers_in(case))} | {name: name for name in hospitals}
        for name in stopped_in(case):
            if name in hospitals:
                nodes[name] = f"hospital-{len(observers)}"
                observers.append(nodes[name])
            else:
                nodes[name] = f"insurer-{insurers}"
                insurers += 1
        places.append(nodes)
    return insurers, hospitals, observers, places


def day_before_cover(cases: list[Case]) -> date:
    return date.fromisoformat(min(one["from"] for case in cases for one in case.policies.values())) - timedelta(1)


@contextlib.contextmanager
def network_for(cases: list[Case], programs: argparse.Namespace, keep: bool = False, **options: Any) -> Iterator[Rounds]:
    """The nodes do not run yet. `options`: of the City."""
    insurers, hospitals, observers, places = place_nodes(cases)
    with calendar(programs, day_before_cover(cases)) as days:
        city = City(programs, insurers, dict.fromkeys(hospitals, "hospital"), observers, **options)
        site = Site(city, {name: name for name in hospitals + observers})
        try:
            yield Rounds(site, days, [Person(site, case, nodes) for case, nodes in zip(cases, places)])
        finally:
            city.close(keep)


def mark_overlaps(city: City) -> None:
    """A history may have stays at two hospitals at once. The default rules would leave those to an adjuster."""
    rules = {"name": {"zh": "重叠住院", "en": "overlaps"}, "rules": [{"id": "two-hospitals", "kind": "overlap", "act": "mark", "days": 2}]}
    for insurer in city.insurers:
        city.ask(f"{insurer}-compliance", "/v1/risk/rules", {"rules": json.dumps(rules)})


def play_batch(cases: list[Case], folder: Path, options: argparse.Namespace, network: Callable = network_for) -> list[Played]:
    with network(cases, programs_in(folder), options.keep) as rounds:
        try:
            rounds.city.start()
            rounds.city.patience = options.patience
            mark_overlaps(rounds.city)
            rounds.play(Random(options.seed) if cases[0].is_rushed else None)
            rounds.finish()
        except (Failed, subprocess.TimeoutExpired) as error:
            for person in rounds.persons:
                person.played.error = person.played.error or str(error)
        return [person.played for person in rounds.persons]


def play(cases: list[Case], folder: Path, options: argparse.Namespace, network: Callable = network_for) -> Iterator[tuple[Case, Played]]:
    batches: list[list[Case]] = []
    for case in cases:
        fitting = [batch for batch in batches if len(batch) < HISTORIES_MAX and sum(len(stopped_in(one)) for one in [*batch, case]) <= OWN_NODES_MAX]
        if fitting:
            fitting[0].append(case)
        else:
            batches.append([case])
    # Each network has its own clock, which is set in the environment of a process.
    with ProcessPoolExecutor(options.networks) as processes:
        for batch, results in zip(batches, processes.map(play_batch, batches, itertools.repeat(folder), itertools.repeat(options), itertools.repeat(network))):
            yield from zip(batch, results)
