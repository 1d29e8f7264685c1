"""Three scenes with one patient: a risk rule stops his bill, another hospital opens it in an emergency, and he sees both."""
from __future__ import annotations

import datetime
import json
import time
from typing import Any, Callable

import bundles
from settlement import Json, yuan
from traffic import made_up_person

RULES = bundles.EXAMPLES / "risk" / "demo.json"
PERSON = made_up_person(7_000_021)
DAYS = 3
BED_YUAN = 40.0
DRUG = "硫酸氢氯吡格雷片"
ADJUSTER, DOCTOR, BUREAU = "insurer-a-adjuster", "hospital-b-doctor", "bureau-officer"


def bill(beds: int) -> Json:
    items = [("普通病房床位费", beds * BED_YUAN, "A"), ("动态心电图", 240.0, "A"), (DRUG, 60.0, "A")]
    bundle: Json = bundles.stay(20, PERSON, items, diagnosis=("I21.900", "急性心肌梗死"))
    period = bundles.resources(bundle, "Encounter")[0]["period"]
    period["start"] = f"{bundles.today() - datetime.timedelta(days=DAYS)}T09:00:00+08:00"
    claim = bundles.resources(bundle, "Claim")[0]
    claim["billablePeriod"] = dict(period)
    for item, units in zip(claim["item"], (beds, 1, 1)):
        item["quantity"] = {"value": units}
        del item["productOrService"]["coding"]
    return bundle


class HeartPatient:
    def __init__(self, story: Any, expect: Callable[[object, str], None]) -> None:
        self.story = story
        self.network = story.network
        self.expect = expect

    def wait(self, what: str, probe: Callable[[], Any]) -> Any:
        deadline = time.monotonic() + 20
        while not (found := probe()):
            self.expect(time.monotonic() < deadline, f"{what}: not within 20 s")
            time.sleep(0.1)
        return found

    def flags(self, profile: str, state: str, **wanted: str) -> list[Json]:
        return [one for one in self.network.ask(profile, "risk", "list", "--state", state)["flags"] if wanted.items() <= one.items()]

    def stopped_bill(self) -> None:
        self.story.chapter("区块链风控 A risk rule stops a bill before it is paid")
        report = self.story.payments.report("stopped", bill(beds=8))
        claim = report["claims"][0]["claim"]
        self.story.payments.wait(claim, "in_review")
        stops = self.flags(ADJUSTER, "open", claim=claim, act="stop")
        self.expect(len(stops) == 1, f"one stop was expected: {stops}")
        self.story.tell(self.network.ask(ADJUSTER, "risk", "show", stops[0]["flag"])["sentence_en"])
        corrected = self.network.directory / "stopped-corrected.json"
        corrected.write_text(json.dumps(bill(beds=DAYS), ensure_ascii=False), encoding="utf-8")
        self.network.ask("hospital-a-registrar", "discharge", str(corrected), "--bill-version", "1")
        self.story.payments.settled("stopped", report, 42000, payee="hospital")  # 3 × 40.00 + 240.00 + 60.00
        # A correction is settled at the counter, where the patient gets back all that he had paid.
        self.network.ask("hospital-a-registrar", "counter", "leave", "ZY-DEMO-00020", "--paid", "0.00")
        self.wait("the flag closes", lambda: self.flags(ADJUSTER, "confirmed", claim=claim))
        saved = self.wait("the saving", lambda: self.network.ask(ADJUSTER, "risk", "show", stops[0]["flag"])["saved_fen"])
        self.expect(saved == 20000, f"the stop saved {saved} fen")
        self.story.conclude(f"The hospital corrected the bill. The insurer paid {yuan(saved)} less, and the flag closed by itself.")

    def emergency(self) -> None:
        self.story.chapter("紧急调阅 At night the same patient arrives unconscious at hospital B, and can give no consent")
        stated = ("--person", PERSON, "--emergency", "昏迷，无家属陪同")
        start = time.monotonic()
        bills = [one for one in self.network.ask(DOCTOR, "record", "find", *stated)["records"] if one["class"] == "bill"]
        self.expect(len(bills) == 1, f"one bill was expected: {bills}")
        treatment = self.network.ask(DOCTOR, "record", "request", bills[0]["record"], *stated)["treatment"]
        self.expect(DRUG in [item["name"] for item in treatment["items"]], f"the doctor reads {treatment}")
        self.story.tell(f"the doctor reads the bill of {bills[0]['custodian_name']}: diagnosis {treatment['diagnoses'][0]['code']}, "
                        f"and the blood thinner {DRUG} ({round((time.monotonic() - start) * 1000)} ms)")
        self.network.wait_for_notices("hospital-*", "emergency_access", 2)
        self.wait("the flag", lambda: self.flags("hospital-b-compliance", "open", topic="emergency"))
        self.story.conclude("The record opened without a consent. The patient is told, and hospital B's compliance officer must review it.")

    def own_view(self) -> None:
        self.story.chapter("健康管家 After his recovery he registers a key at the bureau's counter, as a phone would, and looks at his data")
        key, passphrase = self.network.directory / "patient.key", self.network.directory / "patient.passphrase"
        passphrase.write_text("words of the demonstration", encoding="utf-8")
        own = ("--person-key", str(key), "--key-passphrase-file", str(passphrase))
        self.network.ask("bureau-officer", "consent", "new-key", *own[1:])
        self.network.ask(BUREAU, "consent", "register-key", "--person", PERSON, *own, "--form", "counter-0021")
        policies, claims, accesses = (self.network.ask(BUREAU, "my", what, *own)[what] for what in ("policies", "claims", "accesses"))
        self.expect(len(policies) == 1 and len(claims) == 1, f"one policy and one claim were expected: {policies} {claims}")
        self.expect(any(one["basis"] == "break_glass" for one in accesses), f"the emergency is not among his accesses: {accesses}")
        self.story.conclude(f"He sees his policy, his claim, and {len(accesses)} accesses to his data, with that of the emergency.")
