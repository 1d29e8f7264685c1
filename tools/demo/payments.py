"""Chapters of the demonstration from the opened bill to the payment: deductible and tiers over a year, a limit, a
missing paper, an ambiguous diagnosis, a refused payment. Amounts are those worked by hand in examples/products."""
import json
import pathlib
import time

import bundles
from traffic import FOR_ADJUSTER, made_up_person, reviewed_product

ROOT = pathlib.Path(__file__).resolve().parents[2]
CATALOG = ROOT / "examples" / "catalog" / "icd10-clinical-to-insurance.json"
WORDS = {"filed": "自动报案 claim filed", "granted": "授权 request granted", "released": "放行 key released",
         "opened": "账单已收到 bill received", "record_read": "调阅 bill read", "claim_decided": "理算 decided",
         "claim_paid": "赔款支付 paid", "claim_explained": "已作说明 explained",
         "claim_supplemented": "补充材料 document supplied"}
MAIN_STEPS = ("opened", "filed", "claim_decided", "claim_paid")


class Payments:
    """What the story needs beyond filing: `network`, `tell`, `chapter`, `expect` come from it."""

    def __init__(self, story, expect):
        self.story = story
        self.network = story.network
        self.expect = expect
        self.number = 0

    # ------------------------------------------------------------ steps

    def publish(self, name, terms=None):
        file = self.network.directory / f"{name}.json"
        file.write_text(json.dumps(terms or bundles.product(name), ensure_ascii=False), encoding="utf-8")
        return self.network.ask("insurer-a-adjuster", "product", "publish", str(file))["product"]

    def publish_map(self):
        return self.network.ask("bureau-officer", "catalog", "publish", str(CATALOG))["catalog"]

    def enrol(self, person, product):
        return self.story.enrol_agreed(person, product)["policies"][0]

    def report(self, name, bundle, hospital="hospital-a"):
        self.number += 1
        path = self.network.directory / f"{name}-{self.number}.json"
        path.write_text(json.dumps(bundle, ensure_ascii=False), encoding="utf-8")
        report = self.story.discharge(name, hospital=hospital, path=path)
        self.expect(report["outcome"] == "filed" and len(report["claims"]) == 1, f"{name}: one claim was expected")
        return report

    def state(self, claim):
        return self.network.ask("insurer-a-adjuster", "claim", "show", claim)["state"]

    def wait(self, claim, *states, seconds=30):
        """Waits until the claim is in one of these states; nobody asks anybody to do anything."""
        deadline = time.monotonic() + seconds
        while True:
            state = self.state(claim)
            if state in states:
                return state
            self.expect(time.monotonic() < deadline, f"the claim is {state}, not {' or '.join(states)}, after {seconds} s")
            time.sleep(0.03)

    def timeline(self, claim, started_ms, is_shown: bool):
        """Each step with the time since the discharge. `is_shown`: the main steps also without --verbose."""
        stages = {}
        for entry in self.network.ask("insurer-a-adjuster", "claim", "timeline", claim)["entries"]:
            events = entry["event"].split(", ")
            name = next((word for word in MAIN_STEPS if word in events), events[0])
            ms = entry["time_ms"] - started_ms
            say = self.story.tell if is_shown and name in MAIN_STEPS and name not in stages else self.story.detail
            say(f"{ms:>6} ms  {WORDS.get(name, name.replace('_', ' '))}, by {entry['institution_name']} (block {entry['height']})")
            stages.setdefault(name, ms)
        return {{"claim_decided": "decided", "claim_paid": "paid"}.get(name, name): ms for name, ms in stages.items()}

    def decisions(self, claim):
        return self.network.ask("insurer-a-adjuster", "claim", "explain", claim)["decisions"]

    def settled(self, name, report, payable_fen, shows_steps: bool = False, payee: str = "person"):
        """The claim is closed, and the decision pays what was worked out by hand."""
        claim = report["claims"][0]["claim"]
        self.wait(claim, "closed", "paid")
        self.wait(claim, "closed")
        stages = self.timeline(claim, report["started_ms"], shows_steps)
        stages["reported"] = report["stages_ms"]["certified"]
        paid = [decision for decision in self.decisions(claim) if decision["outcome"] == "payable"]
        self.expect(len(paid) == 1, f"{name}: one payable decision was expected")
        amount = paid[0]["payable_fen"]
        self.story.detail(f"赔付 {amount / 100:,.2f} of {paid[0]['billed_fen'] / 100:,.2f} CNY")
        self.expect(amount == payable_fen, f"{name}: {payable_fen} fen were expected, not {amount}")
        self.expect(paid[0]["payee"] == payee, f"{name}: the payee is {paid[0]['payee']}")
        if amount and payee == "person":
            self.expect(paid[0]["payment"]["state"] == "posted", f"{name}: the payment is not settled")
        self.story.discharges.append({"name": name, "outcome": "paid", "payable_fen": amount, "stages_ms": stages})
        return claim

    # ------------------------------------------------------------ chapters

    def published(self, report):
        """The published case goes on by itself."""
        claim = self.settled("published_case", report, 311290, shows_steps=True)
        answer = self.network.ask("insurer-a-compliance", "audit", "payout", claim, "--open")
        self.expect(answer["holds"], "the payout does not recompute")
        self.story.detail("复算 audit payout --open: an auditor computes the payout again and gets the same amount")
        self.prove(claim)
        return claim

    def prove(self, claim):
        """The claim's whole story as evidence: each fact says whether it was enforced, agreed or stated."""
        path = self.network.directory / "claim-evidence.json"
        time.sleep(0.3)  # a closing block: the window ends after the last step
        self.network.ask("bureau-auditor", "audit", "log", "--kind", "claim", "--id", claim, "--prove", str(path))
        self.expect(self.story.verify(path), "the evidence of the claim does not verify")
        labels = {}
        for group in json.loads(path.read_text(encoding="utf-8"))["facts"]:
            for fact in group["facts"]:
                labels[fact["label"]] = labels.get(fact["label"], 0) + 1
        self.expect(labels.get("enforced") and labels.get("agreed") and labels.get("stated"), f"labels: {labels}")
        self.story.evidence.append({"path": str(path), "verified": True})
        self.story.detail("evidence of the claim verified offline: " + ", ".join(
            f"{count} facts {label}" for label, count in sorted(labels.items())))

    def deductible(self):
        self.story.chapter("天一甬宁保 2023: two bills of one year; the second continues where the first ended")
        product = self.publish("tyynb-demo-2026")
        person = "999999197001010013"
        policy = self.enrol(person, product)
        first = self.report("year_1", bundles.stay(1, person, [("床位费", 2850.0, "A"), ("自费材料", 9150.0, "C")]))
        self.settled("year_1", first, 63000)
        second = self.report("year_2", bundles.stay(2, person, [("床位费", 750.0, "A"), ("自费药品", 9250.0, "C")]),
                             hospital="hospital-b")
        self.settled("year_2", second, 185000)
        shown = self.network.ask("insurer-a-adjuster", "policy", "show", policy)
        self.expect(shown["paid_fen"] == 248000, "the policy's total is not the sum of its payouts")
        self.story.detail(f"policy show: paid {shown['paid_fen'] / 100:,.2f} CNY in this year")
        self.story.conclude("The patient bears the deductible of 6,000.00 CNY only once a year, also with bills of two hospitals.")
        return product

    def limit(self, product):
        self.story.chapter("A limit: 10,000.00 a year, of a bill of 10,000.01", is_minor=True)
        person = "999999197502020024"
        self.enrol(person, product)
        report = self.report("limit", bundles.stay(3, person, [("手术费", 10000.01, "A")]))
        self.settled("limit", report, 1000000)
        self.story.conclude("The policy pays at most 10,000.00 CNY a year, to the fen.")

    def paper(self, product):
        self.story.chapter("补充材料 The class of an item is unknown: the claim waits for a document", is_minor=True)
        person = "999999198003030035"
        self.enrol(person, product)
        report = self.report("paper", bundles.stay(4, person, [("床位费", 850.0, "A"), ("进口耗材", 9150.0, None)]))
        claim = report["claims"][0]["claim"]
        self.wait(claim, "waiting_paper")
        reasons = [reason["code"] for reason in self.decisions(claim)[-1]["reasons"]]
        self.expect(reasons == ["class_unknown"], f"the insurer asks for {reasons}")
        self.story.detail("the insurer asks the hospital for the item's class")
        facts = self.network.directory / "classes.json"
        facts.write_text(json.dumps({"items": [{"item": 1, "class": "C"}], "lines": [], "note": "目录类别：丙类"},
                                    ensure_ascii=False), encoding="utf-8")
        brought = self.network.ask("hospital-a-registrar", "claim", "supplement", claim, "--facts", str(facts))
        self.settled("paper", report, 63000)
        opened = self.network.ask("insurer-a-adjuster", "record", "read", brought["record"], "--purpose", "HPAYMT")
        self.expect(opened["outcome"] == "read", "the insurer's person cannot open the paper that was brought")
        self.story.conclude("Something was missing on the bill. The hospital added it, and the patient had nothing to do.")

    def ambiguous(self, product):
        self.story.chapter("转码歧义 A diagnosis code has two meanings: the claim goes to manual review")
        person = "999999198504040046"
        self.enrol(person, product)
        report = self.report("ambiguous", bundles.stay(5, person, [("手术费", 4200.0, "A")],
                                                       diagnosis=("K80.200", "胆囊结石")))
        claim = report["claims"][0]["claim"]
        self.wait(claim, "in_review")
        time.sleep(1.0)
        self.expect(self.state(claim) == "in_review", "the claim left review without a person")
        self.network.ask("insurer-a-adjuster", "claim", "review", claim, "--verdict", "accept", "--reason",
                         "已核对病历，两种编码均在保障范围内")
        self.story.detail("人工审核 an adjuster decided and signed with a personal key")
        self.settled("ambiguous", report, 420000)
        self.story.conclude("The insurer's node decides only what is clear. Everything else is decided and signed by an adjuster.")

    def refused(self, product):
        self.story.chapter("The bank refuses a transfer", is_minor=True)
        person = "999999199005050057"
        self.enrol(person, product)
        service = self.network.directory / "nodes" / "insurer-a" / "data" / "payment-service"
        (service / "refuse").write_text("收款账户暂不可用\n", encoding="utf-8")
        report = self.report("refused", bundles.stay(6, person, [("手术费", 1200.0, "A")]))
        claim = self.settled("refused", report, 120000)
        payment = [one for one in self.network.ask("insurer-a-adjuster", "payment", "list")["payments"]
                   if one["claim"] == claim][0]
        self.expect(payment["attempts"] >= 2, "the payment was not refused first")
        self.story.detail(f"attempts {payment['attempts']}, last refusal: {payment['reason']}, reference {payment['reference']}")
        self.story.conclude("The insurer's node tried again, and the money was paid exactly once.")

    def leave_waiting(self, city: str) -> None:
        """Cases of different kinds, for a visitor who signs in as adjuster or clerk."""
        full = self.publish("reviewed", reviewed_product())
        cases = [(full, item, diagnosis, "in_review") for item, diagnosis in FOR_ADJUSTER[1:]]
        cases.append((city, ("人工晶体", 7800.0, None), None, "waiting_paper"))
        for number, (product, item, diagnosis, state) in enumerate(cases, start=10):
            person = made_up_person(number)
            self.enrol(person, product)
            self.wait(self.report("waiting", bundles.stay(number, person, [item], diagnosis))["claims"][0]["claim"], state)
        self.story.detail(f"these {len(cases)} claims are left waiting at insurer-a, for you to decide")

    def notices(self):
        """Each step told the person something, and nothing medical."""
        for node, words in (("hospital-a", "filed"), ("insurer-a", "paid")):
            self.network.wait_for_notices(node, words)
        self.story.detail("通知 notices are ready for the persons, without medical content")
