"""The scene at the hospital's counter: three policies settle one bill, the bill is corrected, and the month's account has the result."""
from __future__ import annotations

import json
import time
from typing import Any, Callable

import bundles
from traffic import made_up_person

Json = dict[str, Any]

# In the order of payers. examples/products/README.md has the amounts, worked out by hand.
POLICIES = [("counter-city", "insurer-b"), ("counter-copayment", "insurer-a"), ("counter-top-up", "insurer-a")]
FIRST_FEN = [1880000, 700000, 1000000]
CORRECTED_FEN = [1640000, 700000, 1000000]
CLERK = "hospital-a-registrar"
# Items, and what the basic insurance paid.
DRAFTS = [([("手术费", 31200.0, "A"), ("进口耗材", 24800.0, "C")], 23400),
          ([("治疗费", 8650.0, "A"), ("自费药品", 2140.0, "C")], 6480),
          ([("手术费", 14300.0, "A"), ("自费材料", 19600.0, "C")], 10720)]


def yuan(fen: int) -> str:
    return f"{fen / 100:,.2f}"


class Settlement:
    def __init__(self, story: Any, expect: Callable[[object, str], None]) -> None:
        self.story = story
        self.network = story.network
        self.expect = expect
        self.products: dict[str, str] = {}
        self.person = bundles.person_of(bundles.read("counter_bill"))

    def write(self, name: str, content: Json) -> str:
        path = self.network.directory / f"{name}.json"
        path.write_text(json.dumps(content, ensure_ascii=False), encoding="utf-8")
        return str(path)

    def counter(self, *arguments: str) -> tuple[Json, int]:
        """The answer of a command at the counter, and its time in ms."""
        start = time.monotonic()
        answer = self.network.ask(CLERK, "counter", *arguments)
        return answer, round((time.monotonic() - start) * 1000)

    def cover(self, wanted: list[str], *options: str) -> list[Json]:
        """The hospital's node learns of a policy or consent a moment after the node that wrote it."""
        deadline = time.monotonic() + 10
        while True:
            policies: list[Json] = self.counter("cover", "--person", self.person, *options)[0]["policies"]
            if [policy["state"] for policy in policies] == wanted:
                return policies
            self.expect(time.monotonic() < deadline, f"the cover is {policies}")
            time.sleep(0.1)

    def admit(self) -> None:
        for name, insurer in POLICIES:
            product = self.network.ask(f"{insurer}-registrar", "product", "publish", self.write(name, bundles.product(name)))["product"]
            self.products[name] = product
            if insurer == "insurer-b":  # the person has not agreed with this one yet
                self.network.ask(f"{insurer}-registrar", "policy", "enrol", "--product", product, "--person", self.person, *bundles.cover())
            else:
                bundles.enrol(self.network.ask, self.network.directory, insurer, self.network.institution(insurer), product, [self.person])
        for policy in self.cover(["consent_missing", "ready", "ready"]):
            self.story.detail(f"入院 counter cover: {policy['product_name_en']}, {policy['state'].replace('_', ' ')}")
        self.network.ask(CLERK, "consent", "give", "--person", self.person, "--grantee", self.network.institution("insurer-b"),
                         "--purpose", "HPAYMT", "--form", "counter-0014", "--attest")
        self.cover(["ready"] * 3)
        self.story.detail("the patient signs the missing consent at once, not on the day of discharge")

    def settle(self, example: str, wanted: list[int], say: Callable[[str], None], *options: str) -> Json:
        split, ms = self.counter("settle", self.write(example, bundles.read(example)), "--wait-ms", "20000", *options)
        self.expect([payer["pays_fen"] for payer in split["payers"]] == wanted, f"{example}: the split is {split}")
        say(f"结算 bill {yuan(split['total'])}, public funds {yuan(split['public'])} ({ms} ms)")
        for payer in split["payers"]:
            change = f" ({payer['difference_fen'] / 100:+,.2f})" if payer["difference_fen"] else ""
            say(f"{yuan(payer['pays_fen']):>10}{change}  {payer['product_name_en']}")
        return split

    def play(self) -> None:
        self.story.chapter("一站式结算 Three policies settle at the counter; then the patient returns a drug")
        self.admit()
        preview, ms = self.counter("preview", self.write("draft", bundles.read("counter_bill")))
        self.expect(preview["patient_pays_fen"] == 1620000, f"the preview is {preview}")
        self.story.detail(f"预结算 counter preview: about {yuan(preview['patient_pays_fen'])} remain to be paid; nothing is filed ({ms} ms)")
        number = self.settle("counter_bill", FIRST_FEN, self.story.tell)["number"]
        left = self.counter("leave", number)[0]
        self.expect(left["paid_fen"] == 1620000 and not left["at_counter"], f"the patient left with {left}")
        self.story.tell(f"{yuan(left['paid_fen']):>10}  the patient, who then leaves")
        corrected = self.settle("counter_corrected", CORRECTED_FEN, self.story.detail)
        self.expect(corrected["patient_gets_back_fen"] == 60000, f"the correction gives {corrected}")
        self.story.tell("退费 of the 3,000.00 returned, 2,400.00 go back to the city insurance and 600.00 to the patient")
        self.counter("leave", number)
        letter = self.network.ask(CLERK, "letter", "deliver", corrected["payers"][0]["claim"], "--reference", "counter-0015", "--language", "en")
        named = [line for line in letter["letter"].splitlines() if "2,400.00" in line]
        self.expect(named, f"the letter does not name the difference: {letter}")
        self.story.detail(f"the patient's letter: {named[0]}")
        self.accounts()
        self.leave_drafts()
        self.story.conclude("The patient paid only the rest. After the correction, hospital and insurer have the same monthly account.")

    def leave_drafts(self) -> None:
        """For a visitor who signs in as clerk."""
        persons = [made_up_person(9_100_031 + 2_400_107 * index) for index in range(len(DRAFTS))]
        for name, insurer in POLICIES[:2]:
            bundles.enrol(self.network.ask, self.network.directory, insurer, self.network.institution(insurer), self.products[name], persons)
        for index, (items, pool) in enumerate(DRAFTS):
            self.counter("send", self.write("waiting-draft", bundles.stay(31 + index, persons[index], items, funds={"basic-pool": pool})))
        waiting = self.counter("drafts")[0]
        self.expect(waiting["found"] == len(DRAFTS), f"the drafts are {waiting}")
        self.story.detail(f"待结算 the hospital's system has sent {len(DRAFTS)} more bills, for you to settle")

    def accounts(self) -> None:
        city = self.network.institution("insurer-b")
        for side, profile in (("hospital", CLERK), ("insurer", "insurer-b-compliance")):
            accounts = self.network.ask(profile, "account", "list")["accounts"]
            # The scene may run over the end of a month.
            owed = sum(one["sum_fen"] for one in accounts if side == "insurer" or one["institution"] == city)
            self.expect(owed == CORRECTED_FEN[0], f"the {side}'s accounts are {accounts}")
            self.story.detail(f"月结 account list at the {side}: the city insurance owes the hospital {yuan(owed)}, due next month")
