"""Plays settlement cases on real nodes, many side by side, each with persons of its own. All results are answers of the nodes."""
from __future__ import annotations

import argparse
import itertools
import subprocess
import threading
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor
from dataclasses import dataclass, field
from datetime import date
from pathlib import Path
from typing import Callable, Iterator

from support.network import Failed, check
from support.settlement_files import Case, Json, Played, fen, text
from support.settlement_network import PROGRAMS, City, bill, calendar, person_number, programs_in
from support.settlement_plan import Batch, Plan, batches, plan

__all__ = ["PROGRAMS", "play"]

INSURERS_MAX = 8  # of one network; its range of ports has room for few more nodes
CASES_AT_ONCE = 12
ENROLMENTS_MAX = 200


@dataclass
class Site:
    """What the cases of one network share."""
    city: City
    reporters: dict[str, str]  # node by name in the cases
    numbers: Iterator[int] = field(default_factory=itertools.count)
    products: dict[tuple[str, str], str] = field(default_factory=dict)  # by insurer and file
    accounts: dict[tuple[str, str, str], list[Json]] = field(default_factory=dict)  # payouts by insurer, reporter and month
    lock: threading.Lock = field(default_factory=threading.Lock)

    def product(self, insurer: str, file: str) -> str:
        with self.lock:
            if (insurer, file) not in self.products:
                self.products[insurer, file] = self.city.publish(insurer, file)
            return self.products[insurer, file]

    def read_accounts(self) -> None:
        """As the hospitals have them. Both sides must have the sum of these payouts."""
        city = self.city
        insurers = {city.net.institution(name): name for name in city.insurers}
        for reporter in self.reporters.values():
            for account in city.ask(f"{reporter}-compliance", "/v1/accounts")["accounts"]:
                insurer, month = insurers[account["institution"]], account["month"]
                payouts = self.accounts[insurer, reporter, month] = []
                after: str | None = ""
                while after is not None:
                    page = city.ask(f"{reporter}-registrar", f"/v1/accounts/{account['institution']}/{month}" + (after and f"?after={after}"))
                    payouts += page["payouts"]
                    after = page["next"]
                sums = [one["sum_fen"] for one in city.ask(f"{insurer}-compliance", f"/v1/accounts?month={month}")["accounts"]
                        if one["institution"] == city.net.institution(reporter)]
                check(sums == [account["sum_fen"]] == [sum(one["difference_fen"] for one in payouts)],
                      f"account of {insurer} and {reporter} for {month}: the insurer has {sums}, the hospital {account['sum_fen']} with {payouts}")


@dataclass
class Stay:
    number: str
    person: str
    reporter: str
    id: str = ""
    version: int = 0


@dataclass
class Claim:
    id: str
    policy: str
    stay: str
    decisions: list[Json] = field(default_factory=list)  # of all outcomes
    compared: list[Json] = field(default_factory=list)  # the first payable ones
    is_reviewed: bool = False  # in this step

    def new(self) -> list[Json]:
        return [one for one in self.decisions if one["outcome"] == "payable"][len(self.compared):]


class Player:
    """Carries out the actions of one plan."""

    def __init__(self, site: Site, of_case: Plan, nodes: dict[str, int]) -> None:
        self.site, self.city, self.plan = site, site.city, of_case
        self.nodes = {insurer: site.city.insurers[index] for insurer, index in nodes.items()}
        self.actions = list(of_case.actions)
        self.played = Played()
        self.persons: dict[frozenset[str], str] = {}  # by their policies
        self.policies: dict[str, str] = {}
        self.stays: dict[str, Stay] = {}
        self.claims: dict[tuple[str, str], Claim] = {}
        self.stopped: set[str] = set()

    def node(self, policy: str) -> str:
        return self.nodes[self.plan.insurer(policy)]

    def attempt(self, work: Callable[[], None]) -> None:
        if self.played.error:
            return
        try:
            work()
        except (Failed, subprocess.TimeoutExpired) as error:
            self.played.error = str(error)
            for insurer in list(self.stopped):
                self.resume(insurer)

    def play_day(self, day: date) -> None:
        while self.actions and self.actions[0].day == day:
            action = self.actions.pop(0)
            self.attempt(lambda: getattr(self, action.what)(*action.arguments))

    def stop(self, insurer: str) -> None:
        self.stopped.add(insurer)
        self.city.pause(self.nodes[insurer])

    def resume(self, insurer: str) -> None:
        self.stopped.discard(insurer)
        self.city.resume(self.nodes[insurer])

    def person(self, policies: set[str]) -> str:
        if not policies or frozenset(policies) not in self.persons:
            self.persons[frozenset(policies)] = person_number(next(self.site.numbers))
        return self.persons[frozenset(policies)]

    def enrol(self, policy: str) -> None:
        """Ids are random, and order the policies that are equal otherwise. So another person is tried until they follow the names."""
        own, places = self.plan.persons[policy], self.plan.places
        wanted = [policy]
        for _ in range(ENROLMENTS_MAX):
            for name in wanted:
                terms, node = self.plan.case.policies[name], self.node(name)
                self.city.follow(node, "bureau")
                self.policies[name], = self.city.enrol(node, self.site.product(node, terms["file"]), [self.person(own)], terms["from"], terms["to"])
            wanted = sorted(own & self.policies.keys(), key=places.__getitem__)
            if wanted == sorted(wanted, key=lambda name: (places[name][:2], self.policies[name])):
                for reporter in self.site.reporters.values():
                    self.city.follow(reporter, self.node(policy))
                return
            if any(name in own for _, name in self.claims):
                break
            del self.persons[frozenset(own)]
        raise Failed(f"{policy} has the rank and first day of another policy, and their ids are not in the order of their names")

    def list_for_staff(self, policy: str, is_listed: bool) -> None:
        members: Json = {"reason": "decided in its step"} if is_listed else {"end": True}
        self.city.ask(f"{self.node(policy)}-adjuster", "/v1/manual-reviews", {"policies": [self.policies[policy]], **members})

    def hand_over_refund(self, stay: Stay) -> None:
        """In a case the patient gets it once all insurers have answered. Unless that is recorded, it remains available to them."""
        clerk, target = f"{stay.reporter}-registrar", f"/v1/stays/{stay.id}"
        split = self.city.ask(clerk, target)
        have_answered = all(one["state"] == "agreed" or one["pays_fen"] is None for one in split["payers"])
        if have_answered and not split["at_counter"]:
            self.city.ask(clerk, f"{target}/leave", {})

    def bill(self, step: Json) -> None:
        name = step["stay"]
        if step["do"] == "report":
            self.stays[name] = Stay(f"ZY-{next(self.site.numbers):06}", self.person(self.plan.policies_of(name)), self.site.reporters[step["by"]])
        stay = self.stays[name]
        if stay.version > 1:
            self.hand_over_refund(stay)
        stay.version += 1
        bundle = bill(stay.number, stay.person, step, stay.version)
        if step["do"] == "amend" or step.get("at_counter"):
            # In the cases, stays overlap and invoices are issued again.
            split = self.city.settle(stay.reporter, bundle, refund=fen(step["refund"]) if "refund" in step else None, anyway=True)
            check(split["bill_version"] == stay.version, f"the hospital has version {split['bill_version']} of the bill, not {stay.version}")
            stay.id, claims = split["stay"], split["payers"]
        else:
            paid = sum(sum(fen(item["amount"]) for item in one["items"]) - fen(one["public"]) - fen(one.get("other_funds", "0")) for one in step["invoices"])
            report, = self.city.ask(f"{stay.reporter}-registrar", f"/v1/discharges?anyway=1&paid={paid}", bundle)["discharges"]
            check(report["outcome"] != "rejected", f"the bill is refused: {report}")
            claims = [self.city.claim(stay.reporter, one["claim"]) for one in report["claims"]]
            stay.id = self.city.ask(f"{stay.reporter}-registrar", f"/v1/stays/{report['record']}")["id"]
        names = {policy: key for key, policy in self.policies.items()}
        for one in claims:
            self.claims.setdefault((name, names[one["policy"]]), Claim(one["claim"], names[one["policy"]], name))
        self.played.results.append([])

    def claim(self, stay: str, policy: str) -> Claim:
        check((stay, policy) in self.claims, f"the hospital filed no claim under {policy} for {stay}")
        return self.claims[stay, policy]

    def state(self, claim: Claim) -> str:
        """Empty until the insurer knows of the newest bill."""
        found = self.city.claim(self.node(claim.policy), claim.id)
        return found["state"] if found.get("version") == self.stays[claim.stay].version else ""

    def receive(self, stay: str, policy: str) -> None:
        claim = self.claim(stay, policy)
        self.city.wait(f"{policy} receives the bill of {stay}", lambda: self.state(claim) not in ("", "filed"))

    def read_decisions(self, claim: Claim) -> list[Json]:
        """The payable ones that were not compared yet. Amounts are a recorded access, so they are read only if there are new ones."""
        adjuster = f"{self.node(claim.policy)}-adjuster"
        timeline = self.city.try_to_ask(adjuster, f"/v1/claims/{claim.id}/timeline")[0] or {"entries": []}
        if sum(entry["operation"] == "claims.decide" for entry in timeline["entries"]) > len(claim.decisions):
            answer = self.city.try_to_ask(adjuster, f"/v1/claims/{claim.id}/explanation")[0]
            check(not answer or answer.get("outcome") != "denied", f"the adjuster may not read the decisions of {claim.policy} on {claim.stay}")
            claim.decisions = answer["decisions"] if answer else claim.decisions
        return claim.new()

    def accept_overlap(self, claim: Claim) -> bool:
        """The stays of a case may overlap, and its amounts are those after an adjuster has accepted that."""
        adjuster = f"{self.node(claim.policy)}-adjuster"
        doubts = {one["code"] for one in self.city.ask(adjuster, f"/v1/claims/{claim.id}/options", {})["doubts"]}
        if not doubts or doubts - {"probable_duplicate", "stays_overlap"}:
            return False
        self.city.net.cli(adjuster, "claim", "review", claim.id, "--reason", "both stays are real", "--pay-nothing")
        claim.is_reviewed = True
        return True

    def next_outcome(self, claim: Claim) -> str:
        def probe() -> str | None:
            state = self.state(claim)
            if claim.new() or self.read_decisions(claim):
                return "payable"
            if claim.is_reviewed or (state == "in_review" and self.accept_overlap(claim)):
                return None
            return {"in_review": "person", "waiting_paper": "paper"}.get(state)

        return self.city.wait(f"{claim.policy} decides on {claim.stay}", probe)

    def decide(self, step: Json, is_by_staff: bool, ends_listing: bool) -> None:
        claim = self.claim(step["stay"], step["policy"])
        is_adjusted = "ruling" in step or (is_by_staff and "outcome" not in (step.get("result") or [{}])[0])
        needs_person = is_adjusted and self.next_outcome(claim) == "person"
        if ends_listing:
            self.list_for_staff(claim.policy, False)
        if needs_person:
            expenses = [f"--expense={liability}={amount}" for liability, amount in step.get("ruling", {}).items()]
            self.city.net.cli(f"{self.node(claim.policy)}-adjuster", "claim", "review", claim.id, "--verdict", "accept", "--reason", "checked", *expenses)
            claim.is_reviewed = True

    def money_back(self, step: Json) -> None:
        claim = self.claim(step["stay"], step["policy"])
        self.city.follow(self.node(claim.policy), self.stays[claim.stay].reporter)
        self.city.ask(f"{self.node(claim.policy)}-adjuster", f"/v1/claims/{claim.id}/money-back",
                      {"amount_fen": fen(step["amount"]), "anyway": True, "reference": f"BANK-{len(self.played.results)}"})

    def wait_for_bank(self, claim: Claim, number: int) -> None:
        """In a case the money has left before the next step. A correction would hold an order that is still here."""
        def has_paid() -> bool:
            rows = self.city.ask(f"{self.node(claim.policy)}-adjuster", f"/v1/payments?amounts=0&claim={claim.id}")["payments"]
            return any(row["decision"] == number and row["reference"] for row in rows)

        self.city.wait(f"{claim.policy} pays for {claim.stay}", has_paid)

    def observe(self, step: Json) -> None:
        """Waits for the step's own decision, and for those that the case says follow from it."""
        result = []
        for named in [step, *(step.get("result") or [])[1:]]:
            claim = self.claim(named["stay"], named["policy"])
            entry: Json = {"policy": claim.policy, "stay": claim.stay}
            outcome = self.next_outcome(claim)
            claim.is_reviewed = False
            if outcome != "payable":
                result.append(entry | {"outcome": outcome})
                continue
            decision = claim.new()[0]
            claim.compared.append(decision)
            payee = decision["payee"] if decision["difference_fen"] else "none"
            result.append(entry | {"pays": decision["payable_fen"], "difference": decision["difference_fen"], "kept": decision["kept_fen"],
                                   "settled_with": payee})
            if payee == "person" and decision["difference_fen"] > 0:
                self.wait_for_bank(claim, decision["number"])
            self.city.follow(self.stays[claim.stay].reporter, self.node(claim.policy))
        self.played.results.append(result)

    def leave(self, step: Json) -> None:
        stay = self.stays[step["stay"]]
        split = self.city.ask(f"{stay.reporter}-registrar", f"/v1/stays/{stay.id}/leave", {})
        self.played.results.append([{"patient_pays": split["patient_pays_fen"]}])

    def by_bank(self, claim: Claim) -> int:
        """The payment orders, less what the person returned."""
        def amounts() -> list[int] | None:
            rows = self.city.ask(f"{self.node(claim.policy)}-adjuster", f"/v1/payments?claim={claim.id}")["payments"]
            found = {row["decision"]: row["amount_fen"] for row in rows}
            is_complete = all(one["number"] in found for one in claim.compared if one["payee"] == "person" and one["difference_fen"])
            return [0, *(found.get(one["number"], 0) for one in claim.compared)] if is_complete else None

        return sum(self.city.wait(f"{claim.policy} orders the payments for {claim.stay}", amounts))

    def read_totals(self) -> None:
        """Without the decisions that a case leaves open: an insurer makes them as soon as it is no longer stopped."""
        totals: dict[str, dict[str, int]] = {"policies": {}, "bank": {}, "accounts": {}}
        for name, policy in self.policies.items():
            totals["policies"][name] = self.city.ask(f"{self.node(name)}-adjuster", f"/v1/policies/{policy}")["paid_fen"]
        unstated = []
        for claim in self.claims.values():
            for later in self.read_decisions(claim):
                totals["policies"][claim.policy] -= later["difference_fen"]
                if not any(policy in self.plan.persons[claim.policy] for _, policy in self.plan.undecided):
                    unstated.append(f"{claim.policy} decided again on {claim.stay}, and pays {text(later['payable_fen'])}")
            totals["bank"][claim.policy] = totals["bank"].get(claim.policy, 0) + self.by_bank(claim)
        hospitals = {node: name for name, node in self.site.reporters.items()}
        decisions = {(claim.id, one["number"]): claim for claim in self.claims.values() for one in claim.compared}
        for (_, reporter, month), payouts in self.site.accounts.items():
            for payout in payouts:
                if found := decisions.get((payout["claim"], payout["decision"])):
                    account = f"{self.plan.insurer(found.policy)} {hospitals[reporter]} {month}"
                    totals["accounts"][account] = totals["accounts"].get(account, 0) + payout["difference_fen"]
        self.played.totals, self.played.error = totals, "; ".join(unstated) or None

    def finish(self) -> None:
        """Waits until the insurers have done what the case leaves open, unless they wait for staff."""
        for stay in {stay for stay, _ in self.plan.undecided}:
            def is_still() -> bool:
                states = {self.state(claim) for claim in self.claims.values() if claim.stay == stay}
                return bool(states & {"in_review", "waiting_paper"} or not states & {"", "filed", "opened"})

            self.city.wait(f"the insurers decide on {stay} after the case", is_still)


def play_days(site: Site, players: list[Player], go_to: Callable[[date], None]) -> None:
    city = site.city
    with ThreadPoolExecutor(CASES_AT_ONCE) as threads:
        for day in sorted({action.day for player in players for action in player.actions}):
            go_to(day)
            list(threads.map(lambda player: player.play_day(day), players))
        list(threads.map(lambda player: player.attempt(player.finish), players))
        for node in city.nodes:
            city.follow(node, "bureau")
        site.read_accounts()
        list(threads.map(lambda player: player.attempt(player.read_totals), players))


def play_batch(batch: Batch, folder: Path, options: argparse.Namespace) -> list[Played]:
    programs = programs_in(folder)
    steps = [step for one, _ in batch.members for step in one.case.steps if step["do"] == "report"]
    kinds = {name: "pharmacy" if all(step["kind"] == "pharmacy_sale" for step in steps if step["by"] == name) else "hospital"
             for name in sorted({"hospital-a", "hospital-b", *(step["by"] for step in steps)})}
    kinds["hospital-a"] = kinds["hospital-b"] = "hospital"  # with the bureau, they are the evaluators
    reporters = {name: f"{kind}-{index}" for index, (name, kind) in enumerate(kinds.items())}
    with calendar(programs, min(action.day for one, _ in batch.members for action in one.actions)) as days:
        city = City(programs, len(batch.nodes), {node: kinds[name] for name, node in reporters.items()})
        city.patience = options.patience
        site = Site(city, reporters)
        players = [Player(site, *member) for member in batch.members]
        try:
            city.start()
            play_days(site, players, days.go_to)
        except (Failed, subprocess.TimeoutExpired) as error:
            for player in players:
                player.played.error = player.played.error or str(error)
        finally:
            city.close(options.keep)
    return [player.played for player in players]


def play(cases: list[Case], folder: Path, options: argparse.Namespace) -> Iterator[tuple[Case, Played]]:
    plans = []
    for case in cases:
        try:
            plans.append(plan(case))
        except ValueError as error:
            yield case, Played(error=f"nodes cannot play this case: {error}")
    networks = batches(plans, INSURERS_MAX)
    # Each network has its own clock, which is set in the environment of a process.
    with ProcessPoolExecutor(options.networks) as processes:
        for batch, results in zip(networks, processes.map(play_batch, networks, itertools.repeat(folder), itertools.repeat(options))):
            yield from sorted(zip((one.case for one, _ in batch.members), results), key=lambda pair: cases.index(pair[0]))
