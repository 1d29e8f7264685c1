"""Turns a settlement case into what a test must do with real nodes, day by day (tests/settlement/README.md).

Nodes decide by themselves, in the order of payers. So the plan stops an insurer that the case lets decide later, and waits three days for
a payer that goes before an earlier one. An insurer that would have to decide one claim and be silent about another cannot be stopped.
Its policies are listed for its staff instead, and an adjuster accepts each bill in its step.
"""
from __future__ import annotations

import json
from dataclasses import dataclass, field
from datetime import date, timedelta
from pathlib import Path
from typing import Any, NamedTuple

from support.settlement_files import Case, Json

EARLIER_PAYER = timedelta(days=3)
Claim = tuple[str, str]  # stay, policy


class Action(NamedTuple):
    day: date
    what: str  # a method of settlement_nodes.Player
    arguments: tuple[Any, ...]


@dataclass
class Days:
    """When one case needs one insurer's node."""
    running: set[date] = field(default_factory=set)
    stopped: set[date] = field(default_factory=set)

    def disturbs(self, other: Days) -> bool:
        return bool(self.stopped & (other.running | other.stopped) or self.running & other.stopped)


class CannotStop(Exception):
    """The insurer that it names."""


def persons_of(case: Case) -> dict[str, set[str]]:
    """For each policy, those of the same person: policies that decide on one stay belong together."""
    out = {name: {name} for name in case.policies}
    first: dict[str, str] = {}
    for step in case.steps:
        if "policy" in step:
            joined = out[first.setdefault(step["stay"], step["policy"])] | out[step["policy"]]
            out.update(dict.fromkeys(joined, joined))
    return out


class Plan:
    def __init__(self, case: Case, by_staff: frozenset[str]) -> None:
        self.case = case
        self.by_staff = by_staff
        self.persons = persons_of(case)
        self.actions: list[Action] = []
        self.days = {policy["insurer"]: Days() for policy in case.policies.values()}
        self.places = {name: (json.loads(Path(policy["file"]).read_text(encoding="utf-8"))["payer_rank"], policy["from"], name)
                       for name, policy in case.policies.items()}
        self.today = date.min
        self.payers: dict[str, list[str]] = {}  # by stay, in their order
        self.undecided: dict[Claim, date | None] = {}  # with the day on which the insurer received the bill
        self.held: set[Claim] = set()  # undecided, and the program must not decide yet
        self.stopped: dict[str, date] = {}
        self.prompt: set[int] = set()  # steps that follow from a bill without a pause
        enrolments = sorted((self.enrolment_day(name), name) for name in case.policies)
        for index, step in enumerate(case.steps):
            day = date.fromisoformat(step["on"])
            while enrolments and enrolments[0][0] <= day:
                self.enrol(*enrolments.pop(0))
            if index not in self.prompt:
                self.today = max(self.today, day)
            getattr(self, "bill" if step["do"] in ("report", "amend") else step["do"])(index, step)
        for insurer in list(self.stopped):
            self.resume(insurer)

    def add(self, what: str, *arguments: Any) -> None:
        self.actions.append(Action(self.today, what, arguments))

    def insurer(self, policy: str) -> str:
        return self.case.policies[policy]["insurer"]

    def policies_of(self, stay: str) -> set[str]:
        return next((self.persons[step["policy"]] for step in self.case.steps if step["stay"] == stay and "policy" in step), set())

    def covers(self, policy: str, bill: Json) -> bool:
        cover = self.case.policies[policy]
        return policy in self.policies_of(bill["stay"]) and bill["from"] <= cover["to"] and cover["from"] <= bill["to"]

    def enrolment_day(self, policy: str) -> date:
        """A stay that began before the enrolment would go to an adjuster."""
        admissions = [step["from"] for step in self.case.steps if "invoices" in step and self.covers(policy, step)]
        return date.fromisoformat(min([self.case.policies[policy]["from"], *admissions]))

    def stop(self, policy: str) -> None:
        insurer = self.insurer(policy)
        if insurer not in self.stopped and insurer not in self.by_staff:
            self.stopped[insurer] = self.today
            self.add("stop", insurer)

    def resume(self, insurer: str) -> None:
        since = self.stopped.pop(insurer)
        self.days[insurer].stopped.update(since + timedelta(days) for days in range((self.today - since).days + 1))
        self.add("resume", insurer)

    def run(self, policy: str, stay: str = "") -> None:
        """The policy's insurer must work now, on this stay."""
        insurer = self.insurer(policy)
        if insurer not in self.by_staff and any(self.insurer(other) == insurer for _, other in self.held - {(stay, policy)}):
            raise CannotStop(insurer)
        if insurer in self.stopped:
            self.resume(insurer)
        self.days[insurer].running.add(self.today)

    def enrol(self, day: date, policy: str) -> None:
        self.today = max(self.today, day)
        self.run(policy)
        self.add("enrol", policy)

    def count_prompt(self, index: int, payers: list[str]) -> int:
        """How many payers decide as nodes do if nobody interferes. After an adjuster or a chain of decisions, the next one is held."""
        stay = self.case.steps[index]["stay"]
        for count, (policy, step) in enumerate(zip(payers, self.case.steps[index + 1:])):
            is_next = (step["do"], step["stay"], step.get("policy")) == ("decide", stay, policy)
            if not is_next or not step["on"].startswith(self.today.isoformat()[:7]) or self.insurer(policy) in self.by_staff:
                return count
            self.prompt.add(index + 1 + count)
            result = step.get("result") or [{}]
            if len(result) > 1 or "outcome" in result[0]:
                return count + 1
        return min(len(payers), len(self.case.steps) - index - 1)

    def bill(self, index: int, step: Json) -> None:
        stay = step["stay"]
        filed = {*self.payers.get(stay, []), *(policy for policy in self.case.policies if self.covers(policy, step))}
        payers = self.payers[stay] = sorted(filed, key=self.places.__getitem__)
        count = self.count_prompt(index, payers)
        self.undecided.update({(stay, policy): None for policy in payers})
        self.held = {claim for claim in self.held if claim[0] != stay} | {(stay, policy) for policy in payers[count:]}
        for policy in payers:
            if self.insurer(policy) in self.by_staff:
                self.run(policy)
                self.add("list_for_staff", policy, True)
        if count < len(payers):
            self.stop(payers[count])
        self.add("bill", step)
        for policy in payers[:count]:
            self.run(policy, stay)
        # The others wait for the first one that is held. All receive the bill now, so that one wait of three days serves them all.
        following = self.case.steps[index + 1 + count:][:1]
        for policy in payers[count + 1:]:
            self.receive(stay, policy)
            month = (self.today + EARLIER_PAYER).isoformat()[:7]
            if [(one["do"], one["stay"], one.get("policy"), one["on"][:7]) for one in following] != [("decide", stay, policy, month)]:
                self.stop(policy)

    def receive(self, stay: str, policy: str) -> date:
        day = self.undecided[stay, policy] or self.today
        if not self.undecided[stay, policy]:
            self.run(policy, stay)
            self.add("receive", stay, policy)
        self.undecided[stay, policy] = day
        return day

    def decide(self, _index: int, step: Json) -> None:
        stay, policy = claim = step["stay"], step["policy"]
        if claim not in self.undecided:
            raise ValueError(f"{policy} has no undecided claim for {stay} on {step['on']}")
        payers = self.payers[stay]
        if any((stay, earlier) in self.undecided for earlier in payers[:payers.index(policy)]):
            self.today = max(self.today, self.receive(stay, policy) + EARLIER_PAYER)
        self.run(policy, stay)
        self.held.discard(claim)
        is_by_staff = self.insurer(policy) in self.by_staff
        if "outcome" in (step.get("result") or [{}])[0]:
            self.undecided[claim] = self.undecided[claim] or self.today
        else:
            del self.undecided[claim]
        self.add("decide", step, is_by_staff, is_by_staff and all(other != policy for _, other in self.undecided))
        self.follow(step)

    def follow(self, step: Json) -> None:
        for entry in (step.get("result") or [])[1:]:
            self.run(entry["policy"])
        self.add("observe", step)

    def money_back(self, _index: int, step: Json) -> None:
        self.run(step["policy"])
        self.add("money_back", step)
        self.follow(step)

    def leave(self, _index: int, step: Json) -> None:
        self.add("leave", step)


def plan(case: Case) -> Plan:
    """Raises ValueError for steps that no node would take."""
    by_staff: frozenset[str] = frozenset()
    while True:
        try:
            return Plan(case, by_staff)
        except CannotStop as insurer:
            by_staff |= set(insurer.args)


@dataclass
class Batch:
    """Cases that share a network. They share an insurer's node if neither stops it on a day on which the other needs it."""
    members: list[tuple[Plan, dict[str, int]]] = field(default_factory=list)  # with the node of each insurer
    nodes: list[Days] = field(default_factory=list)

    def take(self, new: Plan, nodes_max: int) -> bool:
        chosen: dict[str, int] = {}
        count = len(self.nodes)
        for insurer, days in new.days.items():
            free = [node for node, taken in enumerate(self.nodes) if node not in chosen.values() and not taken.disturbs(days)]
            chosen[insurer] = free[0] if free else count
            count += not free
        if count > max(nodes_max, len(self.nodes)) and self.members:
            return False
        self.nodes += [Days() for _ in range(count - len(self.nodes))]
        for insurer, node in chosen.items():
            self.nodes[node].running |= new.days[insurer].running
            self.nodes[node].stopped |= new.days[insurer].stopped
        self.members.append((new, chosen))
        return True


def batches(plans: list[Plan], nodes_max: int) -> list[Batch]:
    out: list[Batch] = []
    for one in sorted(plans, key=lambda one: -sum(len(days.stopped) for days in one.days.values())):
        if not any(batch.take(one, nodes_max) for batch in out):
            out.append(Batch())
            out[-1].take(one, nodes_max)
    return out
