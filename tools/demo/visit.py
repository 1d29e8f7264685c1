"""The scene of an ordinary visit: a group product pays at the cashier, and the visit of a patient without such cover stays off the chain."""
from __future__ import annotations

import bundles
from settlement import CLERK, Settlement, yuan
from traffic import made_up_person

ITEMS = [("门诊诊查费", 30.0, "A"), ("胸部X线", 170.0, "B"), ("西药费", 200.0, "B")]
PAYOUT_FEN = 12000  # 80 % of 400.00, less 150.00 of the basic insurance and a deductible of 100.00


class OrdinaryVisit(Settlement):
    def bill(self, number: int, person: str) -> str:
        return self.write("visit", bundles.stay(number, person, ITEMS, ("J20.900", "急性支气管炎"), funds={"basic-pool": 150}, kind="outpatient"))

    def play(self) -> None:
        self.story.chapter("门诊直赔 An employer's group cover pays for an ordinary visit at the cashier")
        only_stays, self.person = self.person, made_up_person(5_300_417)
        product = self.network.ask("insurer-a-registrar", "product", "publish", self.write("group-outpatient", bundles.product("group-outpatient")))["product"]
        bundles.enrol(self.network.ask, self.network.directory, "insurer-a", self.network.institution("insurer-a"), product, [self.person])
        self.cover(["ready"])
        split, ms = self.counter("settle", self.bill(41, self.person), "--wait-ms", "20000")
        self.expect([payer["pays_fen"] for payer in split["payers"]] == [PAYOUT_FEN], f"the visit's breakdown is {split}")
        paid = self.counter("leave", split["number"])[0]["paid_fen"]
        self.story.tell(f"bill {yuan(split['total'])}: public funds {yuan(split['public'])}, group cover {yuan(PAYOUT_FEN)}, patient {yuan(paid)} ({ms} ms)")
        other, = self.network.ask(CLERK, "discharge", self.bill(42, only_stays))["discharges"]
        self.expect(other["outcome"] == "not_covered", f"the visit without cover gives {other}")
        self.story.conclude("The visit of a patient who is insured only for stays was not reported, and no insurer learned of it.")
