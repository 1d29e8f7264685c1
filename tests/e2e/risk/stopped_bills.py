"""An insurer's rules stop and mark bills, and decisions and corrections close the flags (docs/spec/risk.md)."""
from __future__ import annotations

import argparse
import itertools
import json
import shutil
import sys
from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from support import network
from support.network import check
from support.risk_bills import ANSWERED, bundle_of, publish_indemnity, unused_twin
from support.settlement_files import Json
from support.settlement_network import City, calendar

A, B, C = "hospital-a", "hospital-b", "hospital-c"
INSURER = "insurer-0"
ADJUSTER, OFFICER = f"{INSURER}-adjuster", f"{INSURER}-compliance"
FIRST_DAY = date(2026, 1, 5)
DAY_MS = 86_400_000
NUMBERS = itertools.count(1000)
BED = "普通病房床位费"


def day(number: int) -> str:
    return (FIRST_DAY + timedelta(number)).isoformat()


def item(name: str, yuan: int, quantity: int | None = 1, **more: str) -> Json:
    return {"name": name, "amount": str(yuan), "quantity": quantity, "class": "A", **more}


def beds(count: int) -> Json:
    return item(BED, 40 * count, count)


class Scene:
    def __init__(self, city: City) -> None:
        self.city = city
        used: set[str] = set()
        self.men = [unused_twin("99999919700101001", used) for _ in range(36)]
        self.woman = unused_twin("99999919700101002", used)
        self.twice_insured = [unused_twin("99999919700101001", used) for _ in range(2)]
        city.enrol(INSURER, publish_indemnity(city, INSURER, 1), [*self.men, self.woman, *self.twice_insured], day(0), day(300))
        city.enrol(INSURER, publish_indemnity(city, INSURER, 2), self.twice_insured, day(0), day(300))

    def publish(self, act: str = "stop", sample: str = "0") -> None:
        rule = {"id": "beds", "kind": "quantity", "act": act, "items": [{"name": BED}], "per": "day_of_stay", "most": "1"}
        oxygen = rule | {"id": "oxygen", "items": [{"name": "氧气吸入"}]}
        price = {"id": "price", "kind": "price", "act": act, "list": "prices.json"}
        prices = {"kind": "prices", "name": {"zh": "价格", "en": "prices"},
                  "entries": [{"code": "ZJ1", "name": "支架", "price": "1000"}, {"code": "YQ1", "name": "氧气吸入", "price": "100"}]}
        rules = {"name": {"zh": "床位", "en": "beds"}, "stop_from": "100.00", "sample": sample, "rules": [rule, oxygen, price]}
        self.city.ask(OFFICER, "/v1/risk/rules", {"rules": json.dumps(rules), "lists": [{"name": "prices.json", "text": json.dumps(prices)}]})


class Stay:
    """Of a new man, unless a person is named. The bill has a drug for 500.00 after the given items."""

    def __init__(self, scene: Scene, *items: Json, person: str = "", disease: str = "K35.800", days: tuple[int, int] = (1, 4), at: str = A) -> None:
        self.city, self.at, self.person, self.version = scene.city, at, person or scene.men.pop(), 0
        self.facts = {"stay": f"ZY-{next(NUMBERS)}", "person": self.person, "from": day(days[0]), "to": day(days[1]), "diagnoses": [[disease, "诊断"]]}
        self.send(*items)

    def send(self, *items: Json, is_reversal: bool = False) -> Stay:
        self.version += 1
        lines = [] if is_reversal else [*items, item("药品", 500, code="YP1")]
        split = self.city.settle(self.at, bundle_of(self.facts | {"items": lines}, self.version), anyway=True, bill_version=self.version - 1)
        self.id, self.claims = split["stay"], [one["claim"] for one in split["payers"]]
        self.waits()
        return self

    def waits(self, payer: int = 0) -> bool:
        def state() -> str | None:
            claim = self.city.claim(INSURER, self.claims[payer])
            return claim["state"] if claim.get("version") == self.version and claim["state"] in ANSWERED else None

        return self.city.wait(f"an answer for {self.facts['stay']}", state) == "in_review"

    def explained(self) -> Json:
        return self.city.ask(ADJUSTER, f"/v1/claims/{self.claims[0]}/explanation")

    def options(self) -> Json:
        return self.city.ask(ADJUSTER, f"/v1/claims/{self.claims[0]}/options", {})

    def has(self, what: str, *expected: str) -> list[Json]:
        flags = self.options()["flags"]
        check([f"{one['rule']} {one['act']} {one['state']}" for one in flags] == list(expected), f"{what}: {flags}")
        return flags

    def review(self, *options: str, payer: int = 0) -> int:
        return self.city.net.cli(ADJUSTER, "claim", "review", self.claims[payer], "--reason", "已核对", network.ACCEPT, *options)["payable_fen"]

    def closes(self, flag: Json, state: str, saved: int) -> Json:
        def shown() -> Json | None:
            answer = self.city.ask(ADJUSTER, f"/v1/risk/flags/{flag['flag']}")
            return answer if (answer["state"], answer["saved_fen"]) == (state, saved) else None

        return self.city.wait(f"the flag is {state} and has saved {saved}", shown)

    def accesses(self) -> int:
        return sum(one["operation"] == "records.read" for one in self.city.ask(ADJUSTER, f"/v1/claims/{self.claims[0]}/timeline")["entries"])


def default_marks(scene: Scene) -> None:
    stay = Stay(scene, beds(12), item("住院诊查费", 300, 12), item("特级护理", 100), item("一般专项护理", 20), item("人血白蛋白", 400),
                item(BED, 40, code="001109000030000"), disease="P22.000", days=(1, 8))
    found = {(one["rule"], one["act"]) for one in stay.explained()["flags"]}
    rules = ("empty-bed", "bed-days", "ward-round-days", "nursing-twice", "albumin", "swapped-bed", "only-newborns")
    check(found == {(rule, "mark") for rule in rules} and not stay.waits(), f"a marked bill is paid: {found}")


def default_stops(scene: Scene) -> None:
    for stay, rule in ((Stay(scene, disease="N80.000"), "only-women"), (Stay(scene, person=scene.woman, disease="N40.x00"), "only-men")):
        stay.has("a diagnosis of the other sex", f"{rule} stop open")
        check(stay.waits(), "a stop holds the claim")
    first = Stay(scene, days=(1, 5))
    flag, = Stay(scene, beds(1), person=first.person, days=(3, 7), at=B).has("two hospitals at once", "two-hospitals stop open")
    check("3 days" in flag["text_en"] and not any(name in json.dumps(flag) for name in (A, first.claims[0][:8])), flag)


def grown_overlap(scene: Scene) -> None:
    stay = Stay(scene, beds(1), person=Stay(scene, days=(1, 5)).person, days=(4, 6), at=B)
    flag, = stay.has("two days in common", "two-hospitals stop open")
    stay.review()
    stay.closes(flag, "unfounded", 0)
    stay.send(beds(1)).has("the accepted days get no new flag", "two-hospitals stop unfounded")
    stay.facts["from"] = day(2)
    opened = [one for one in stay.send(beds(1)).options()["flags"] if one["state"] == "open"]
    check(len(opened) == 1 and "4 days" in opened[0]["text_en"], f"more days with the same total do: {opened}")


def readmissions(scene: Scene) -> None:
    later = Stay(scene, beds(3), days=(20, 23))
    other = Stay(scene, person=later.person, disease="J18.900", days=(25, 27))
    earlier = Stay(scene, person=later.person, days=(13, 16))
    check([one.accesses() for one in (later, other, earlier)] == [1, 1, 1], "the program opens each bill once")
    flag, = earlier.has("the stay that is reported last", "split-stay mark open")
    check(flag["other_claim"] == later.claims[0] and earlier.explained()["flags"] == [flag], flag)
    other.has("another disease")
    later.send(beds(2)).has("a pair of stays has one flag")


def corrected_bill(scene: Scene) -> None:
    stay, net = Stay(scene, beds(8)), scene.city.net
    flag, = stay.has("eight beds in three days", "beds stop open")
    decision, = stay.explained()["decisions"]
    check(stay.waits() and flag["at_risk_fen"] == 20000 and "an adjuster checks the bill" in decision["explanation_en"], (flag, decision))
    for command in (["explain"], ["options"], ["review", "--preview", "--reason", "x"]):
        shown = net.run(net.programs.cli, "--profile", net.profile(ADJUSTER), "claim", *command, stay.claims[0]).stdout
        check("200.00 of 320.00" in shown, shown)
    payer, = scene.city.ask(f"{A}-registrar", f"/v1/stays/{stay.id}")["payers"]
    check(payer["state"] == "person_decides" and not payer.get("reason"), f"the hospital gets no reason: {payer}")
    check(stay.send(item(BED, 320, None)).waits(), "a bill without quantities lifts no stop")
    check(stay.has("the stop goes on", "beds stop open")[0]["flag"] == flag["flag"], "under its id")
    for reworded in (item(BED, 320, 3), item(BED, 320, 4), item("住宿", 320, 8)):
        check(stay.send(reworded).waits(), f"the same money lifts no stop: {reworded}")
    check("no other item rises" in stay.has("one stop", "beds stop open")[0]["text_en"], "the flag says why")
    check(not stay.send(beds(3)).waits(), "the program pays the corrected bill")
    stay.closes(flag, "confirmed", 20000)


def reissued_bill(scene: Scene) -> None:
    stay = Stay(scene, beds(8))
    flag, = stay.has("a stop", "beds stop open")
    stay.send(is_reversal=True).closes(flag, "confirmed", 0)
    check(stay.send(item(BED, 320, 3)).waits(), "the same money is stopped after a reversal too")
    stay.send(is_reversal=True).closes(flag, "confirmed", 0)
    stay.send(beds(3)).closes(flag, "confirmed", 20000)


def disguised_charges(scene: Scene) -> None:
    stay = Stay(scene, beds(8))
    check(not stay.send(beds(3)).waits(), "a true correction is paid")
    check(stay.send(beds(3), item("其他费用", 200)).waits(), "the money returns under another name")
    stay = Stay(scene, beds(8), item("氧气吸入", 320, 8))
    check(stay.send(beds(3), item("吸氧", 320, 8)).waits(), "one fall of the total ends no two stops")
    check(not stay.send(beds(3), item("氧气吸入", 120, 3)).waits(), "both items are corrected")
    stay = Stay(scene, beds(8)).send(is_reversal=True)
    check(stay.send(item(BED, 120, None)).waits(), "a bill without the quantity follows a reversal")
    stent, six_stents = (item("支架", 6000, count, code="ZJ1") for count in (1, 6))
    stay = Stay(scene, stent, item("检查费", 5000, code="JC1"))
    for reworded in (six_stents, item("材料", 6000, code="CL1")):
        check(stay.send(reworded).waits(), f"the fall of another item lifts no stop: {reworded}")
    check(not stay.send(item("支架", 1000, code="ZJ1")).waits(), "the listed price does")
    stay = Stay(scene, item("氧气吸入", 9600, 48, code="YQ1"), days=(1, 25))
    check(stay.send(item("氧气吸入", 2400, 24, code="YQ1"), item("材料", 2400, code="CL1")).waits(), "a larger fall excuses no new item")
    stay = Stay(scene, stent).send(is_reversal=True)
    again = Stay(scene, six_stents, person=stay.person)
    flag, = again.has("a new stay number lifts no stop", "price stop open")
    check(again.waits() and flag["other_claim"] == stay.claims[0] and "reversed" in flag["text_en"], flag)
    check(not Stay(scene, person=stay.person, days=(20, 23)).waits(), "other days are paid")


def stepwise_corrections(scene: Scene) -> None:
    added = item("其他费用", 200)
    stay = Stay(scene, beds(8)).send(beds(8), added)
    check(stay.send(beds(3), added).waits(), "an item that a flagged correction added is a rise")
    check(not stay.send(beds(3)).waits(), "the true correction is paid")
    stay = Stay(scene, beds(8), added).send(beds(8))
    check(stay.send(beds(3), added).waits(), "a later stopped version counts too")


def recoded_diagnoses(scene: Scene) -> None:
    stay = Stay(scene, disease="N80.000")
    stay.facts["diagnoses"] = [["K35.800", "诊断"]]
    flag, = stay.send().has("another code lifts no stop", "only-women stop open")
    stay.review()
    stay.closes(flag, "unfounded", 0)
    for code, count in (("N80.000", 1), ("O80.000", 2)):
        stay.facts["diagnoses"] = [[code, "诊断"]]
        check(len(stay.send().options()["flags"]) == count, f"only a new diagnosis gets a new flag: {code}")


def accepted_bill(scene: Scene) -> None:
    stay = Stay(scene, beds(8))
    flag, = stay.has("a stop", "beds stop open")
    unseen = stay.city.net.cli(ADJUSTER, "claim", "review", stay.claims[0], "--reason", "已核对", fine=(3,))["task"]
    check(any("200.00 of 320.00" in one["text"] for one in unseen["facts"] if one["name"] == "stop"), f"nobody accepts a stop unseen: {unseen}")
    check(stay.review() == 82000, "the adjuster pays what the program would")
    check(stay.closes(flag, "unfounded", 0)["closed_by"], "the flag names the adjuster")
    check(not stay.send(beds(8), item("检查费", 300)).waits(), "the same doubt stops no later version")
    stay.send(beds(18), item("检查费", 300)).has("a larger doubt does", "beds stop open", "beds stop unfounded")


def small_and_falling_amounts(scene: Scene) -> None:
    stay = Stay(scene, beds(5), item("检查费", 900))
    stay.has("80.00 is below stop_from", "beds mark open")
    check(not stay.send(beds(9)).waits(), "a falling payout is not stopped")
    check(stay.send(beds(15)).waits(), "a rise is")
    stay.send(is_reversal=True).has("a reversal", "beds stop confirmed")


def unchanged_bill_pays_more(scene: Scene) -> None:
    first = Stay(scene, item("手术费", 9500))
    stay = Stay(scene, beds(8), person=first.person, days=(30, 33))
    stay.has("the limit is used up, so nothing is at risk", "beds mark open")
    first.send()
    scene.city.wait("the rise is stopped", stay.waits)
    flag, = stay.has("the mark has become a stop", "beds stop open")
    stay.review()
    stay.closes(flag, "unfounded", 0)


def two_claims(scene: Scene) -> None:
    refused, accepted = (Stay(scene, beds(8), person=person) for person in scene.twice_insured)
    flag, = refused.has("one flag for the stay", "beds stop open")
    shown = scene.city.ask(OFFICER, f"/v1/risk/flags/{flag['flag']}")
    check(round((shown["due_ms"] - shown["opened_ms"]) / DAY_MS) == 3, f"a later payer waits for three days: {shown}")
    check(refused.review("--refuse-item", "1=多收") == 50000 and refused.waits(1), "the second policy does not pay what the adjuster refused")
    refused.review("--verdict", "decline", payer=1)
    refused.closes(flag, "confirmed", 32000)
    accepted.review()
    check(not accepted.waits(1), "an unfounded stop holds no claim")


def crash_and_restore(scene: Scene) -> None:
    city, net = scene.city, scene.city.net
    config = ("--config", net.directory / "nodes" / INSURER / "node.toml")
    decided = Stay(scene, beds(8))
    old, = decided.has("before the backup", "beds stop open")
    backup = net.cli(f"{INSURER}-system", "backup", *config, "--to", net.root / "backups")["backup"]
    lost = Stay(scene, beds(8))
    decided.review("--verdict", "decline")
    net.kill(INSURER)
    city.start(INSURER)
    flag, = lost.explained()["flags"]
    decided.closes(old, "confirmed", 82000)
    net.kill(INSURER)
    shutil.rmtree(net.data(INSURER) / "local")
    net.cli(f"{INSURER}-system", "restore", backup, "--missing", *config)
    city.start(INSURER)
    net.resume(INSURER)
    check(city.try_to_ask(ADJUSTER, f"/v1/risk/flags/{flag['flag']}")[1], "the backup lacks the newer flag")
    check(city.wait("the stop appears again", lambda: lost.options()["flags"]) == [flag], "as it was")
    decided.closes(old, "confirmed", 82000)


def wrong_rule_and_sample(scene: Scene) -> None:
    waiting = Stay(scene, beds(8))
    scene.publish("mark", sample="1")
    stay = Stay(scene, beds(8))
    check({one["rule"] for one in stay.explained()["flags"]} == {"beds", "sample"} and not stay.waits(), "the rule only marks now")
    waiting.has("an adjuster must still sign the waiting claim", "beds stop open")
    scene.publish()


def share_of_adjusters(scene: Scene) -> None:
    def counts() -> tuple[int, int]:
        scene.city.follow("bureau", INSURER)
        row, = scene.city.ask("bureau-compliance", "/v1/audit/counter")["insurers"]
        return row["settlements"], row["to_person"]

    claims, stopped = counts()
    Stay(scene, beds(3))
    Stay(scene, beds(8)).review()
    check(counts() == (claims + 2, stopped + 1), "the bureau sees how many claims went to a person")


def test(_make: Any, options: argparse.Namespace) -> None:
    with calendar(options, FIRST_DAY) as days, ThreadPoolExecutor(5) as threads:
        city = City(options, 1, dict.fromkeys((A, B, C), "hospital"))
        network.NODES[:] = city.nodes
        try:
            city.start()
            scene = Scene(city)
            days.go_to(FIRST_DAY + timedelta(40))
            probe = {"person": {"value": scene.woman}}
            city.wait("blocks after the jump", lambda: city.try_to_ask(f"{A}-registrar", "/v1/counter/cover", probe)[0])
            for stories in ([default_marks, default_stops, grown_overlap, recoded_diagnoses, readmissions], [Scene.publish],
                            [corrected_bill, reissued_bill, disguised_charges, stepwise_corrections, accepted_bill,
                             small_and_falling_amounts, unchanged_bill_pays_more, two_claims],
                            [wrong_rule_and_sample], [share_of_adjusters], [crash_and_restore]):
                for story, _ in zip(stories, threads.map(lambda story: story(scene), stories)):
                    print(f"{story.__name__}: ok", flush=True)
        except network.Failed:
            print(city.net.tail(INSURER))
            raise
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
