"""The scene of the data laboratory: an actuary asks about all patients of the city, and gets only counts with noise."""
from __future__ import annotations

import random
import time
from typing import Any, Callable

import bundles
from settlement import Json
from traffic import made_up_person

ACTUARY, OFFICER = "insurer-a-adjuster", "bureau-officer"
FOLDER = "laboratory"  # in the network's directory; the bureau's `lab_folder`
PERSONS = 3_000
FIRST_PERSON = 20_000_000
DEDUCTIBLE_YUAN = 6_000


class Laboratory:
    def __init__(self, story: Any, expect: Callable[[object, str], None]) -> None:
        self.story = story
        self.network = story.network
        self.expect = expect
        self.year = bundles.today().year - 1

    def write_bills(self) -> list[int]:
        """One made-up bill for each person. Returns their expenses outside the catalogue, in yuan."""
        chance = random.Random(1)
        expenses = [round(chance.lognormvariate(8.0, 1.0)) for _ in range(PERSONS)]
        lines = [f"{made_up_person(FIRST_PERSON + index)},{self.year}-{index % 12 + 1:02}-10,{self.year}-{index % 12 + 1:02}-15,K35.8,{4 * one},{2 * one},{one}"
                 for index, one in enumerate(expenses)]
        (self.network.directory / FOLDER / f"{self.year}.csv").write_text(
            "\n".join(["person,admitted,discharged,diagnosis,total,paid_by_basic,class_c", *lines]), encoding="utf-8")
        return expenses

    def shown(self, profile: str, question: str, member: str) -> Json:
        """Waits until the question has this member at the profile's node."""
        deadline = time.monotonic() + 30
        while not (answer := self.network.ask(profile, "lab", "show", question, check=False) or {}).get(member):
            self.expect(time.monotonic() < deadline, f"{profile} sees no {member} within 30 s: {answer}")
            time.sleep(0.1)
        return answer

    def play(self) -> None:
        self.story.chapter("大数据实验室 An actuary asks the bureau how many patients of the city would exceed a deductible")
        expenses = self.write_bills()
        question = self.network.ask(ACTUARY, "lab", "ask", "--year", str(self.year), "--by", "outside_catalogue", "--noise", "fine",
                                    "--reason", "deductible of the city product")["question"]
        self.shown(OFFICER, question, "question")
        self.network.ask(OFFICER, "lab", "approve", question, "--class-c", str(sum(expenses)))
        table = self.shown(ACTUARY, question, "table")["table"]
        starts = [int(cell["key"]) for cell in table["axes"][0]["cells"]]
        deductible = min(start for start in starts if start >= DEDUCTIBLE_YUAN)  # a count is of a whole cell
        above = sum(count for start, count in zip(starts, table["counts"]) if start >= deductible)
        exact = sum(one >= deductible for one in expenses)
        self.expect(abs(above - exact) < 40, f"the answer is {above}, and the file has {exact}")
        self.story.conclude(f"About {above} of {PERSONS:,} made-up patients reach {deductible:,}.00. The counts have noise, and no bill left the bureau.")
